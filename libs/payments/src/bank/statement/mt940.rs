//! Parses SWIFT MT940 statements. Each entry is a `:61:` field, followed by an `:86:` field with the remittance text.

use super::entries::{Entries, Line, with_references};
use super::{BadFile, EntryPart};
use crate::amounts::from_decimal;
use crate::bank::line_report::{LineKind, SkippedLine};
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

pub(super) fn read(text: &str) -> Result<Entries, BadFile> {
    let mut entries = Entries::default();
    // Set between a statement's opening and closing balance.
    let mut currency = None;
    let mut is_closed = false;
    let mut opening = None;
    let mut sum = 0;
    let mut fields = fields(text).peekable();
    while let Some(field) = fields.next() {
        let bad = |part| BadFile::Entry(field.line, part);
        match field.tag {
            "20" => is_closed = false,
            "60F" | "60M" => {
                opening = parse_balance(&field.value);
                sum = 0;
                currency = field.value.get(7..10).and_then(Currency::new);
                if currency.is_none() && fields.peek().is_some() {
                    return Err(bad(EntryPart::Currency));
                }
                is_closed = false;
            }
            "62F" | "62M" => {
                entries.check_balances(opening.take(), sum, parse_balance(&field.value));
                currency = None;
                is_closed = true;
            }
            "61" if fields.peek().is_none() => is_closed = false,
            "61" => {
                let (line, rest) =
                    parse_entry(&field, currency.ok_or_else(|| bad(EntryPart::Currency))?).map_err(bad)?;
                sum += i128::from(line.amount.amount);
                let mut details = Vec::new();
                while let Some(next) = fields.next_if(|next| matches!(next.tag, "86" | "NS")) {
                    details.push(next.value);
                }
                entries.add(with_details(line, &details.join("\n"), rest))?;
            }
            _ => {}
        }
        // Such a text may have lost its entry, or have swallowed one whose tag is damaged.
        if field.tag != "61" {
            let stray = SkippedLine::new(field.line, LineKind::TextOnly, &field.value);
            if !stray.orders.is_empty() {
                entries.skip(stray)?;
            }
        }
    }
    // A truncated file may have lost part of its last remittance text, including the reference.
    if is_closed { Ok(entries) } else { Err(BadFile::Truncated(text.trim_end().lines().count())) }
}

/// Parses a balance such as `D270102EUR45,10` into minor units.
fn parse_balance(value: &str) -> Option<i128> {
    let number = value.get(10..)?.split(|it: char| !it.is_ascii_digit() && !",.".contains(it)).next()?;
    let amount = i128::from(from_decimal(&number.replace(',', "."), Currency::new(value.get(7..10)?)?)?.amount);
    Some(if value.starts_with('D') { -amount } else { amount })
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
    // An indented entry would otherwise pass for text of the entry before it.
    let line = if line.trim_start().starts_with(":61:") { line.trim_start() } else { line };
    let line = if line.starts_with('{') || line.starts_with("-}") { line.split_once("{4:")?.1 } else { line };
    line.strip_prefix(':')?.split_once(':').filter(|(tag, _)| TAGS.contains(tag))
}

/// Parses a `:61:` field into a line without texts, and the remainder.
fn parse_entry<'a>(field: &'a Field<'_>, currency: Currency) -> Result<(Line, &'a str), EntryPart> {
    let (day, rest) = parse_booking_date(&field.value).ok_or(EntryPart::Date)?;
    let marked = ["RC", "RD", "C", "D"].iter().find_map(|&mark| Some((mark, rest.strip_prefix(mark)?)));
    let (mark, rest) = marked.ok_or(EntryPart::Sign)?;
    // Skip the optional funds code.
    let rest = rest.strip_prefix(|it: char| it.is_ascii_alphabetic()).unwrap_or(rest);
    let (number, rest) = rest.split_at(rest.find(|it: char| it.is_ascii_alphabetic()).ok_or(EntryPart::Amount)?);
    let amount = from_decimal(&number.trim_end().replace(',', "."), currency).ok_or(EntryPart::Amount)?.amount;
    let amount = Money { amount: if matches!(mark, "C" | "RD") { amount } else { -amount }, currency };
    let line = Line::new(field.line, day, amount, String::new(), String::new());
    Ok((Line { is_reversal: mark.starts_with('R'), ..line }, rest))
}

/// Parses the dates at the start of a `:61:` field, and also returns the remainder.
fn parse_booking_date(value: &str) -> Option<(Date, &str)> {
    let pair = |at: usize| value.get(at..at + 2)?.parse::<i8>().ok();
    let mut year = 2_000 + i16::from(pair(0)?);
    let mut month = pair(2)?;
    let mut day = pair(4)?;
    let mut rest = value.get(6..)?.trim_start();
    if let (Some(booked_month), Some(booked_day)) = (pair(6), pair(8)) {
        // The booking date has no year. It is close to the value date, but may fall in an adjacent year.
        year += (i16::from(month) - i16::from(booked_month)) / 7;
        rest = value.get(10..)?;
        month = booked_month;
        day = booked_day;
    }
    // Banks that count 30 days in every month write 30 February.
    let day = if month == 2 && day <= 30 { day.min(Date::new(year, 2, 1).ok()?.days_in_month()) } else { day };
    Some((Date::new(year, month, day).ok()?, rest))
}

/// The parts of an `:86:` field.
#[derive(Default)]
struct Details {
    payer: String,
    text: String,
    iban: String,
}

/// Completes a line from its `:86:` field and the `rest` of its `:61:` field.
fn with_details(line: Line, field: &str, rest: &str) -> Line {
    // Lines wrap at a fixed length, even inside a marker.
    let joined = field.replace('\n', "");
    let plain = parse_numbered_details(&joined, '?')
        .or_else(|| parse_dutch_details(&joined))
        .unwrap_or_else(|| Details { text: field.to_owned(), ..Details::default() });
    let identity = Some((plain.payer.clone(), with_references(plain.text.clone(), rest)));
    // The character after the three-digit code is the subfield separator.
    let separator = joined.trim_start_matches(is_code).chars().next().filter(|it| !it.is_alphanumeric() && *it != '/');
    let has_code = joined.trim_start().bytes().take_while(u8::is_ascii_digit).count() == 3;
    let details = separator.filter(|_| has_code).and_then(|it| parse_numbered_details(&joined, it)).unwrap_or(plain);
    let text = with_references(with_references(details.text, rest), &joined);
    // The booking text, which labels a batch, is not part of `text`.
    let is_batch_total = super::signs::mentions_batch(&joined) && !crate::bank::reference::orders_in(&text).is_empty();
    Line { payer: details.payer, text, iban: details.iban, identity, is_batch_total, ..line }
}

fn is_code(letter: char) -> bool {
    letter.is_ascii_digit() || letter == ' '
}

/// Parses a three-digit code, then subfields that each start with `separator` and two digits.
fn parse_numbered_details(details: &str, separator: char) -> Option<Details> {
    let subfields = details.trim_start_matches(is_code).strip_prefix(separator)?;
    let number = |piece: &str| piece.get(..2).filter(|it| !it.starts_with('+'))?.parse::<u8>().ok();
    let mut parsed = Details::default();
    let mut current = number(subfields)?;
    let literal = separator.to_string();
    for piece in subfields.split(separator) {
        let content = match number(piece) {
            Some(next) => {
                current = next;
                ["", &piece[2..]]
            }
            None => [&*literal, piece],
        };
        match current {
            20..=29 | 60..=63 => parsed.text.extend(content),
            31 | 38 => parsed.iban = content.concat(),
            32 | 33 => parsed.payer.extend(content),
            _ => {}
        }
    }
    Some(parsed)
}

fn parse_dutch_details(details: &str) -> Option<Details> {
    let part = |mark: &str| {
        let rest = details.split_once(mark)?.1;
        Some(&rest[..DUTCH_MARKS.iter().filter_map(|next| rest.find(next)).min().unwrap_or(rest.len())])
    };
    // The counterparty is given as account, bank, name and town.
    let payer = part("/NAME/").or_else(|| part("/CNTP/")?.split('/').nth(2));
    let text = part("/REMI/").map(|it| it.trim_start_matches("USTD/").trim_start_matches("STRD/"));
    payer.or(text)?;
    let bare = |part: Option<&str>| part.unwrap_or_default().trim_matches('/').to_owned();
    let iban = part("/IBAN/").or_else(|| part("/CNTP/")?.split('/').next());
    Some(Details { payer: bare(payer), text: with_references(bare(text), details), iban: bare(iban) })
}
