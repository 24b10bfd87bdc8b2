//! The XML statements of ISO 20022: CAMT.053, and .052 and .054, which have the same entries.
//!
//! Elements are found by their local names, so that every version is read.

use super::entries::{Entries, with_references};
use super::{BadFile, Statement, dates};
use crate::amounts::from_decimal;
use roxmltree::{Document, Node};
use vestibule_engine::{Currency, Money};

const MESSAGES: [&str; 3] = ["BkToCstmrStmt", "BkToCstmrAcctRpt", "BkToCstmrDbtCdtNtfctn"];
const DEPTH_MAX: usize = 40;
/// The maximum number of attributes on an element and its ancestors combined.
const ATTRIBUTES_MAX: usize = 32;

pub(super) fn read(text: &str) -> Result<Statement, BadFile> {
    let xml = text.trim_start();
    let lines_before = text[..text.len() - xml.len()].matches('\n').count();
    check_xml_limits(xml).ok_or(BadFile::Format)?;
    let document = Document::parse(xml).map_err(|_| BadFile::Format)?;
    let is_message = |node: &Node<'_, '_>| MESSAGES.contains(&node.tag_name().name());
    let messages: Vec<_> = document.descendants().filter(is_message).collect();
    if messages.is_empty() {
        return Err(BadFile::Format);
    }
    let mut entries = Entries::default();
    for entry in messages.iter().flat_map(Node::children).flat_map(|account| find_all(account, "Ntry")) {
        let bad = || BadFile::Line(lines_before + document.text_pos_at(entry.range().start).row as usize);
        add_entry(&mut entries, entry, bad)?;
    }
    Ok(entries.statement)
}

fn add_entry(entries: &mut Entries, entry: Node<'_, '_>, bad: impl Fn() -> BadFile) -> Result<(), BadFile> {
    let status = first_text(entry, &["Sts/Cd", "Sts/Prtry", "Sts"]).ok_or_else(&bad)?;
    let direction = first_text(entry, &["CdtDbtInd"]).ok_or_else(&bad)?;
    if status != "BOOK"
        || direction != "CRDT"
        || matches!(first_text(entry, &["RvslInd"]).as_deref(), Some("true" | "1"))
    {
        return entries.count_other();
    }
    let day = first_text(entry, &["BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"]);
    // A date may have a time zone suffix.
    let day = day.and_then(|day| dates::parse_date(day.get(..10)?)).ok_or_else(&bad)?;
    let amount = money(entry, "Amt").ok_or_else(&bad)?;
    let details = find_all(entry, "NtryDtls/TxDtls");
    if let Some(parts) = parts(&details, amount) {
        let mut parts = details.iter().zip(parts);
        return parts.try_for_each(|(&it, part)| entries.add_booked(day, part, &payer(it), &remittance(it)));
    }
    let text: Vec<_> = details.iter().map(|&it| remittance(it)).chain(texts(entry, "AddtlNtryInf")).collect();
    let payers: Vec<_> = details.iter().map(|&it| payer(it)).filter(|name| !name.is_empty()).collect();
    entries.add_booked(day, amount, &payers.join(", "), &text.join(" "))
}

/// The amounts of the transfers in a batch, if they add up to the booked total.
fn parts(details: &[Node<'_, '_>], whole: Money) -> Option<Vec<Money>> {
    let part = |&detail: &Node<'_, '_>| {
        let mut amounts =
            ["Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt"].iter().filter_map(|it| money(detail, it));
        let part = amounts.find(|part| part.currency == whole.currency)?;
        let is_debit = first_text(detail, &["CdtDbtInd"]).is_some_and(|it| it == "DBIT");
        Some(if is_debit { Money { amount: -part.amount, ..part } } else { part })
    };
    let parts: Vec<Money> = details.iter().map(part).collect::<Option<_>>()?;
    let sum = parts.iter().try_fold(0_i64, |sum, part| sum.checked_add(part.amount))?;
    (parts.len() > 1 && sum == whole.amount).then_some(parts)
}

fn payer(detail: Node<'_, '_>) -> String {
    first_text(detail, &["RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm"]).unwrap_or_default()
}

fn remittance(detail: Node<'_, '_>) -> String {
    let paths = ["RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf"];
    let text: Vec<_> = paths.iter().flat_map(|path| texts(detail, path)).collect();
    with_references(text.join(" "), &first_text(detail, &["Refs/EndToEndId"]).unwrap_or_default())
}

fn money(node: Node<'_, '_>, path: &str) -> Option<Money> {
    let amount = *find_all(node, path).first()?;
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

/// Returns `None` if the XML has a DTD, deep nesting or too many attributes. Real statements have none of these, and
/// they make parsing expensive.
fn check_xml_limits(mut rest: &str) -> Option<()> {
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
            return None;
        } else if tag.starts_with('/') {
            open.pop()?;
        } else if !is_empty {
            open.push(attributes);
        }
    }
    Some(())
}
