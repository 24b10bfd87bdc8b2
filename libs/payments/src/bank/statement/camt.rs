//! The XML statements of ISO 20022: CAMT.053, and .052 and .054, which have the same entries.
//!
//! Elements are found by their local names, so that every version is read.

use super::entries::{Entries, Line, with_references};
use super::{BadFile, EntryPart, dates};
use crate::amounts::{decimal, from_decimal};
use crate::bank::line_report::{LineKind, SkippedLine};
use roxmltree::{Document, Node};
use vestibule_engine::{Currency, Money};

const MESSAGES: [&str; 3] = ["BkToCstmrStmt", "BkToCstmrAcctRpt", "BkToCstmrDbtCdtNtfctn"];
/// The start of the messages' namespaces, which a file names even if it ends before its message.
const NAMESPACE: &str = "urn:iso:std:iso:20022:tech:xsd:camt.05";
/// The share of a batch, in percent, that a bank may deduct as charges without listing them.
const UNLISTED_CHARGES_PERCENT_MAX: i64 = 2;
const DEPTH_MAX: usize = 40;
/// The maximum number of attributes on an element and its ancestors combined.
const ATTRIBUTES_MAX: usize = 32;

pub(super) fn is_camt(text: &str) -> bool {
    text.trim_start().starts_with('<') && MESSAGES.iter().chain([&NAMESPACE]).any(|name| text.contains(name))
}

pub(super) fn read(text: &str) -> Result<Entries, BadFile> {
    let xml = text.trim_start();
    let lines_before = text[..text.len() - xml.len()].matches('\n').count();
    if !is_camt(xml) {
        return Err(BadFile::Format);
    }
    let truncated = || BadFile::Truncated(text.trim_end().lines().count());
    if !is_within_xml_limits(xml).ok_or_else(truncated)? {
        return Err(BadFile::Format);
    }
    let document = Document::parse(xml).map_err(|error| match error {
        roxmltree::Error::UnclosedRootNode | roxmltree::Error::UnexpectedEndOfStream => truncated(),
        _ => BadFile::Xml(lines_before + error.pos().row as usize),
    })?;
    let is_message = |node: &Node<'_, '_>| MESSAGES.contains(&node.tag_name().name());
    let messages: Vec<_> = document.descendants().filter(is_message).collect();
    if messages.is_empty() {
        return Err(BadFile::Format);
    }
    let mut entries = Entries::default();
    let mut line = lines_before + 1;
    let mut counted_len = 0;
    for entry in document.descendants().filter(|node| node.tag_name().name() == "Ntry") {
        let start = entry.range().start;
        line += xml.get(counted_len..start).unwrap_or_default().matches('\n').count();
        counted_len = start;
        add_entry(&mut entries, entry, line)?;
    }
    for account in messages.iter().flat_map(Node::children) {
        let balance = |codes: &[&str]| {
            let is_wanted =
                |it: &Node<'_, '_>| first_text(*it, &["Tp/CdOrPrtry/Cd"]).is_some_and(|code| codes.contains(&&*code));
            find_all(account, "Bal").into_iter().find(is_wanted).and_then(signed_amount)
        };
        let booked = find_all(account, "Ntry").into_iter().filter(|it| status_of(*it).is_some_and(|it| it == "BOOK"));
        entries.check_balances(balance(&["OPBD", "PRCD"]), booked.filter_map(signed_amount).sum(), balance(&["CLBD"]));
    }
    Ok(entries)
}

fn status_of(entry: Node<'_, '_>) -> Option<String> {
    first_text(entry, &["Sts/Cd", "Sts/Prtry", "Sts"])
}

/// The amount of a balance or an entry, which is negative for a debit.
fn signed_amount(node: Node<'_, '_>) -> Option<i128> {
    let amount = i128::from(money(node, "Amt")?.amount);
    Some(if first_text(node, &["CdtDbtInd"])? == "CRDT" { amount } else { -amount.abs() })
}

/// Adds the entry that starts in the line `number`.
fn add_entry(entries: &mut Entries, entry: Node<'_, '_>, number: usize) -> Result<(), BadFile> {
    let status = status_of(entry).ok_or(BadFile::Entry(number, EntryPart::Status))?;
    let is_debit = match first_text(entry, &["CdtDbtInd"]).as_deref() {
        Some("CRDT") => false,
        Some("DBIT") => true,
        _ => return Err(BadFile::Entry(number, EntryPart::Sign)),
    };
    let is_reversal = matches!(first_text(entry, &["RvslInd"]).as_deref(), Some("true" | "1"));
    let day = first_text(entry, &["BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"]);
    // A date may have a time zone suffix.
    let day = day.and_then(|day| dates::parse_date(day.get(..10)?));
    let is_credit = !is_debit && !is_reversal;
    let mut skip = |kind| entries.skip(SkippedLine::new(number, kind, &all_text(entry)));
    let (day, total) = match (&*status, day, money(entry, "Amt")) {
        ("BOOK", Some(day), Some(total)) => (day, total),
        ("BOOK", _, None) if is_credit => return Err(BadFile::Entry(number, invalid_part_of_amount(entry))),
        ("BOOK", None, _) if is_credit => return Err(BadFile::Entry(number, EntryPart::Date)),
        ("BOOK", _, None) => return skip(LineKind::NoAmount),
        ("BOOK", None, _) => return skip(LineKind::NoDate),
        ("PDNG" | "FUTR", ..) => return skip(LineKind::Pending),
        ("INFO", ..) => return skip(LineKind::NotBooked),
        _ => return skip(LineKind::UnclearStatus),
    };
    let line = |amount: Money, details: &[Node<'_, '_>], text: String| {
        let amount = if is_debit { Money { amount: -amount.amount.abs(), ..amount } } else { amount };
        let names: Vec<_> = details.iter().filter_map(|&it| party(it, is_debit && !is_reversal)).collect();
        let is_return = is_debit && details.iter().any(|&it| !find_all(it, "RtrInf").is_empty());
        let iban = match details {
            [detail] if !is_debit => first_text(*detail, &["RltdPties/DbtrAcct/Id/IBAN"]).unwrap_or_default(),
            _ => String::new(),
        };
        Line { iban, is_reversal: is_reversal || is_return, ..Line::new(number, day, amount, names.join(", "), text) }
    };
    let details = find_all(entry, "NtryDtls/TxDtls");
    let text: Vec<_> = details.iter().map(|&it| remittance(it)).chain(texts(entry, "AddtlNtryInf")).collect();
    let whole = line(total, &details, text.join(" "));
    let is_part = |&detail: &Node<'_, '_>| {
        money(detail, "Amt").is_some_and(|it| it.currency == total.currency && it.amount < total.amount)
    };
    let is_batch = details.len() > 1
        || (!is_debit && details.iter().any(is_part))
        || texts(entry, "NtryDtls/Btch/NbOfTxs").iter().any(|count| count.parse().is_ok_and(|count: u64| count > 1));
    if !is_batch {
        return entries.add(whole);
    }
    let amounts: Option<Vec<_>> = details.iter().map(|&it| detail_amount(it, total.currency, is_debit)).collect();
    let sum = amounts.iter().flatten().try_fold(0_i64, |sum, part| sum.checked_add(part.amount));
    let (Some(amounts), Some(sum)) = (amounts, sum.filter(|&sum| is_covered(entry, sum, total))) else {
        return entries.add(Line { is_batch_total: true, ..whole });
    };
    let mut parts = details.iter().zip(amounts).map(|(&it, amount)| line(amount, &[it], remittance(it)));
    if sum == total.amount && details.len() > 1 {
        return parts.try_for_each(|part| entries.add(part));
    }
    entries.add_parts(&whole, parts)?;
    if sum < total.amount {
        let rest = decimal(Money { amount: total.amount - sum, ..total });
        let sign = if is_debit { "-" } else { "" };
        let text = format!("{day} {sign}{rest} {} {}", total.currency, texts(entry, "AddtlNtryInf").join(" "));
        entries.skip(SkippedLine::new(number, LineKind::BatchRest, &text))?;
    }
    Ok(())
}

/// Why an entry's amount cannot be read.
fn invalid_part_of_amount(entry: Node<'_, '_>) -> EntryPart {
    let lacks_currency = |amount: &Node<'_, '_>| amount.attribute("Ccy").and_then(Currency::new).is_none();
    if find_all(entry, "Amt").first().is_some_and(lacks_currency) { EntryPart::Currency } else { EntryPart::Amount }
}

fn all_text(node: Node<'_, '_>) -> String {
    node.descendants().filter(Node::is_text).filter_map(|it| it.text()).collect::<Vec<_>>().join(" ")
}

/// The amount of one transfer in a batch. It is negative for a debit within a credit entry.
fn detail_amount(detail: Node<'_, '_>, currency: Currency, is_debit_entry: bool) -> Option<Money> {
    let paths = ["Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt", "AmtDtls/CntrValAmt/Amt"];
    let part = paths.iter().filter_map(|path| money(detail, path)).find(|part| part.currency == currency)?;
    let is_debit = !is_debit_entry && first_text(detail, &["CdtDbtInd"]).is_some_and(|it| it == "DBIT");
    Some(if is_debit { Money { amount: -part.amount, ..part } } else { part })
}

/// Whether the booked total and the bank's charges cover the `sum` of a batch's transfers.
fn is_covered(entry: Node<'_, '_>, sum: i64, total: Money) -> bool {
    let listed = |path: &str| {
        let amounts = find_all(entry, path).into_iter().filter_map(money_of);
        amounts.filter(|it| it.currency == total.currency).fold(0_i64, |sum, it| sum.saturating_add(it.amount))
    };
    let charges = ["Chrgs/TtlChrgsAndTaxAmt", "Chrgs/Rcrd/Amt", "Chrgs/Amt"]
        .iter()
        .flat_map(|path| [listed(path), listed(&format!("NtryDtls/TxDtls/{path}"))])
        .fold(sum / 100 * UNLISTED_CHARGES_PERCENT_MAX, i64::max);
    sum > 0 && sum <= total.amount.saturating_add(charges)
}

/// The name of the debtor or, for an outgoing payment, of the creditor.
fn party(detail: Node<'_, '_>, is_outgoing: bool) -> Option<String> {
    let role = if is_outgoing { "Cdtr" } else { "Dbtr" };
    first_text(detail, &[&format!("RltdPties/{role}/Nm"), &format!("RltdPties/{role}/Pty/Nm")])
}

fn remittance(detail: Node<'_, '_>) -> String {
    let paths = ["RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf"];
    let text: Vec<_> = paths.iter().flat_map(|path| texts(detail, path)).collect();
    with_references(text.join(" "), &first_text(detail, &["Refs/EndToEndId"]).unwrap_or_default())
}

fn money(node: Node<'_, '_>, path: &str) -> Option<Money> {
    money_of(*find_all(node, path).first()?)
}

fn money_of(amount: Node<'_, '_>) -> Option<Money> {
    from_decimal(amount.text()?.trim(), Currency::new(amount.attribute("Ccy")?)?)
}

/// The first text at any of these paths.
fn first_text(node: Node<'_, '_>, paths: &[&str]) -> Option<String> {
    paths.iter().find_map(|path| texts(node, path).into_iter().next())
}

fn texts(node: Node<'_, '_>, path: &str) -> Vec<String> {
    find_all(node, path)
        .iter()
        .filter_map(Node::text)
        .map(str::trim)
        .filter(|it| !it.is_empty())
        .map(String::from)
        .collect()
}

fn find_all<'a, 'input>(node: Node<'a, 'input>, path: &str) -> Vec<Node<'a, 'input>> {
    path.split('/').fold(vec![node], |nodes, name| {
        nodes.iter().flat_map(Node::children).filter(|child| child.tag_name().name() == name).collect()
    })
}

/// Whether the XML is free of a DTD, deep nesting and too many attributes. Real statements have none of these, and they
/// make parsing expensive. `None` if the XML ends within a tag.
fn is_within_xml_limits(mut rest: &str) -> Option<bool> {
    // The cumulative attribute count of each open element.
    let mut open: Vec<usize> = Vec::new();
    while let Some((_, tag)) = rest.split_once('<') {
        let skipped = [("!--", "-->"), ("![CDATA[", "]]>"), ("?", "?>")];
        if let Some((inside, end)) = skipped.iter().find_map(|&(start, end)| Some((tag.strip_prefix(start)?, end))) {
            rest = inside.split_once(end)?.1;
            continue;
        }
        let mut attributes = open.last().copied().unwrap_or(0);
        rest = tag;
        let is_empty = loop {
            let (before, from) = rest.split_at(rest.find(['>', '"', '\''])?);
            let (mark, after) = from.split_at(1);
            if mark == ">" {
                rest = after;
                break before.ends_with('/');
            }
            rest = after.split_once(mark)?.1;
            attributes += 1;
        };
        if tag.starts_with('!') || attributes > ATTRIBUTES_MAX || open.len() > DEPTH_MAX {
            return Some(false);
        } else if tag.starts_with('/') {
            open.pop();
        } else if !is_empty {
            open.push(attributes);
        }
    }
    Some(true)
}
