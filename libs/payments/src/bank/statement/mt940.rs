//! Parses SWIFT MT940 statements. Each entry is a `:61:` field, followed by an `:86:` field with the remittance text.

use super::entries::{Entries, with_references};
use super::{BadFile, Statement};
use crate::amounts::from_decimal;
use jiff::civil::Date;
use vestibule_engine::{Currency, Money};

/// Only these tags start a field, because a line of free text may also start with a colon.
const TAGS: [&str; 14] = ["20", "21", "25", "28", "28C", "60F", "60M", "61", "62F", "62M", "64", "65", "86", "NS"];
/// The subfield markers that Dutch banks use.
const DUTCH_MARKS: [&str; 18] = [
    "/TRTP/", "/IBAN/", "/BIC/", "/NAME/", "/REMI/", "/EREF/", "/MARF/", "/CSID/", "/ORDP/", "/BENM/", "/ADDR/",
    "/CNTP/", "/PURP/", "/ISDT/", "/RTRN/", "/ULTD/", "/ULTC/", "/PREF/",
];

struct Field<'a> {
    line: usize,
    tag: &'a str,
    value: String,
}

/// Whether a field `:20:` comes before anything that looks like a table.
pub(super) fn is_mt940(text: &str) -> bool {
    let mut head =
        text.lines().take(20).take_while(|line| split_tag(line).is_some() || !line.contains([';', ',', '\t']));
    head.any(|line| matches!(split_tag(line), Some(("20", _))))
}

pub(super) fn read(text: &str) -> Result<Statement, BadFile> {
    let mut entries = Entries::default();
    // Set between a statement's opening and closing balance.
    let mut currency = None;
    let mut is_closed = false;
    let mut fields = fields(text).peekable();
    while let Some(field) = fields.next() {
        let bad = || BadFile::Line(field.line);
        match field.tag {
            "20" => is_closed = false,
            "60F" | "60M" => {
                (currency, is_closed) = (Some(field.value.get(7..10).and_then(Currency::new).ok_or_else(bad)?), false);
            }
            "62F" | "62M" => (currency, is_closed) = (None, true),
            "61" => {
                let (day, amount, rest) = currency.and_then(|it| parse_entry(&field.value, it)).ok_or_else(bad)?;
                let mut details = Vec::new();
                while let Some(next) = fields.next_if(|next| matches!(next.tag, "86" | "NS")) {
                    details.push(next.value);
                }
                let (payer, text) = payer_and_text(&details.join("\n"));
                entries.add_booked(day, amount, &payer, &with_references(text, rest))?;
            }
            _ => {}
        }
    }
    // A truncated file may have lost part of its last remittance text, including the reference.
    if is_closed { Ok(entries.statement) } else { Err(BadFile::Line(text.lines().count())) }
}

fn fields(text: &str) -> impl Iterator<Item = Field<'_>> {
    let mut lines = text.lines().zip(1..).peekable();
    std::iter::from_fn(move || {
        let ((tag, value), line) = lines.find_map(|(text, line)| Some((split_tag(text)?, line)))?;
        let mut value = value.to_owned();
        while let Some((more, _)) = lines.next_if(|(text, _)| split_tag(text).is_none()) {
            value.extend(["\n", more]);
        }
        Some(Field { line, tag, value })
    })
}

/// Splits a line that starts a field into tag and value. A SWIFT envelope may precede the first field.
fn split_tag(line: &str) -> Option<(&str, &str)> {
    let line = line.trim_start_matches(char::is_control);
    let line = if line.starts_with('{') || line.starts_with("-}") { line.split_once("{4:")?.1 } else { line };
    line.strip_prefix(':')?.split_once(':').filter(|(tag, _)| TAGS.contains(tag))
}

/// Parses a `:61:` field into date, amount and remainder. The amount is positive only for a credit that is not a
/// reversal.
fn parse_entry(value: &str, currency: Currency) -> Option<(Date, Money, &str)> {
    let pair = |at: usize| value.get(at..at + 2)?.parse::<i8>().ok();
    let (mut year, mut month, mut day) = (2_000 + i16::from(pair(0)?), pair(2)?, pair(4)?);
    let mut rest = value.get(6..)?.trim_start();
    if let (Some(booked_month), Some(booked_day)) = (pair(6), pair(8)) {
        // The booking date has no year. It is close to the value date, but may fall in an adjacent year.
        year += (i16::from(month) - i16::from(booked_month)) / 7;
        (month, day, rest) = (booked_month, booked_day, value.get(10..)?);
    }
    // Banks that count 30 days in every month write 30 February.
    let day = if month == 2 && day <= 30 { day.min(Date::new(year, 2, 1).ok()?.days_in_month()) } else { day };
    let (mark, rest) = ["RC", "RD", "C", "D"].iter().find_map(|&mark| Some((mark, rest.strip_prefix(mark)?)))?;
    // Skip the optional funds code.
    let rest = rest.strip_prefix(|it: char| it.is_ascii_alphabetic()).unwrap_or(rest);
    let (number, rest) = rest.split_at(rest.find(|it: char| it.is_ascii_alphabetic())?);
    let amount = from_decimal(&number.trim_end().replace(',', "."), currency)?.amount;
    let amount = Money { amount: if mark == "C" { amount } else { -amount }, currency };
    Some((Date::new(year, month, day).ok()?, amount, rest))
}

fn payer_and_text(details: &str) -> (String, String) {
    // Lines wrap at a fixed length, even inside a marker.
    let joined = details.replace('\n', "");
    parse_german_details(&joined)
        .or_else(|| parse_dutch_details(&joined))
        .unwrap_or_else(|| (String::new(), details.to_owned()))
}

/// Parses the German format: a three-digit code, then subfields that each start with `?` and two digits.
fn parse_german_details(details: &str) -> Option<(String, String)> {
    let subfields = details.trim_start_matches(|it: char| it.is_ascii_digit() || it == ' ').strip_prefix('?')?;
    let number = |piece: &str| piece.get(..2).filter(|it| !it.starts_with('+'))?.parse::<u8>().ok();
    let (mut payer, mut text, mut current) = (String::new(), String::new(), number(subfields)?);
    for piece in subfields.split('?') {
        let content = match number(piece) {
            Some(next) => {
                current = next;
                ["", &piece[2..]]
            }
            None => ["?", piece],
        };
        match current {
            20..=29 | 60..=63 => text.extend(content),
            32 | 33 => payer.extend(content),
            _ => {}
        }
    }
    Some((payer, text))
}

fn parse_dutch_details(details: &str) -> Option<(String, String)> {
    let part = |mark: &str| {
        let rest = details.split_once(mark)?.1;
        Some(&rest[..DUTCH_MARKS.iter().filter_map(|next| rest.find(next)).min().unwrap_or(rest.len())])
    };
    // The counterparty is given as account, bank, name and town.
    let payer = part("/NAME/").or_else(|| part("/CNTP/")?.split('/').nth(2));
    let text = part("/REMI/").map(|it| it.trim_start_matches("USTD/").trim_start_matches("STRD/"));
    payer.or(text)?;
    let bare = |part: Option<&str>| part.unwrap_or_default().trim_matches('/').to_owned();
    Some((bare(payer), with_references(bare(text), details)))
}
