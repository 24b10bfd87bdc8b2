//! No receipt series has a gap or a duplicate. An order's documents add up to the money that it keeps, and their tax to
//! the tax on that sum. A document that a client has read never changes or disappears.

use super::replica::Replica;
use super::{Checker, Observation, accepted_command};
use crate::history::{Answer, Happening};
use crate::order_query::GetOrder;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, GroupId, OrderId, OrderReceipts, OrderView, ReceiptKind, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId,
    TaxRate, TaxReceipt, order_part,
};

/// Checks the numbers and the sums of receipts and credit notes.
#[derive(Default)]
pub(super) struct Receipts {
    /// The showtimes with tax terms.
    taxed: BTreeSet<ShowtimeId>,
    /// The orders that were completed under tax terms.
    owed: BTreeSet<OrderId>,
    /// The orders with a billing address.
    invoiced: BTreeSet<OrderId>,
    /// The documents that clients have read, by number.
    read: BTreeMap<String, TaxReceipt>,
}

/// All orders of a group, with their documents.
pub(crate) fn stored(replica: &dyn Replica, group: GroupId) -> Result<Vec<(OrderView, OrderReceipts)>, String> {
    let mut all = Vec::new();
    loop {
        let id = OrderId::new(group, all.len() as u64 + 1);
        let Some(order) = replica.ask(GetOrder(id, order_part::View))? else { return Ok(all) };
        // `GetOrderReceipts` would turn an unknown order into one without documents.
        match replica.query(&ShardQuery::OrderReceipts(id))? {
            ShardAnswer::OrderReceipts(Some(documents)) => all.push((*order, *documents)),
            other => return Err(format!("the receipts of {id} are {other:?}")),
        }
    }
}

/// Checks that every series counts from 1 in order of time, and that printed numbers are unique.
pub(crate) fn check_series<'a>(receipts: impl Iterator<Item = &'a TaxReceipt>) -> Result<(), String> {
    let mut receipts: Vec<_> = receipts.collect();
    receipts.sort_by_key(|it| (it.showtime, it.series, it.at, it.sequence));
    let mut counts = BTreeMap::<_, u64>::new();
    let mut numbers = BTreeSet::new();
    for it in receipts {
        let count = counts.entry((it.showtime, it.series)).or_default();
        *count += 1;
        if it.sequence != *count || !it.number.ends_with(&format!("-{count:05}")) || !numbers.insert(&it.number) {
            return Err(format!("a series has a gap or a duplicate: {} should be number {count}", it.number));
        }
    }
    Ok(())
}

/// Checks the sums of an order's documents. Unless `is_owed`, the order may have none.
pub(crate) fn check_documents(order: &OrderView, documents: &OrderReceipts, is_owed: bool) -> Result<(), String> {
    let mut balance = BTreeMap::<TaxRate, (i64, i64)>::new();
    for (receipt, terms) in &documents.receipts {
        let is_sale = receipt.kind == ReceiptKind::Sale;
        let mut are_right = receipt.order == order.order
            && receipt.lines.iter().map(|line| line.gross).sum::<i64>() == receipt.gross()
            && receipt.lines.iter().all(|line| match is_sale {
                true => {
                    line.gross >= 0
                        && (!line.type_name.is_empty() || !receipt.corrects.is_empty() || line.rate == terms.rate)
                }
                false => line.gross <= 0,
            });
        for total in &receipt.taxes {
            let (gross, tax) = balance.entry(total.rate).or_default();
            *gross += total.gross;
            *tax += total.tax;
            let lines = receipt.lines.iter().filter(|line| line.rate == total.rate);
            // The tax is within half a minor unit of gross × rate / (100 % + rate), and a tie is rounded up.
            let rate = i64::from(total.rate.0);
            let whole = 100_000 + i64::from(total.rate.0);
            let is_rounded = (-whole..whole).contains(&(2 * (*gross * rate - *tax * whole)));
            are_right &= *gross >= 0 && is_rounded && lines.map(|line| line.gross).sum::<i64>() == total.gross;
        }
        if !are_right {
            return Err(format!("the lines or the tax do not add up, leaving {balance:?} after {receipt:?}"));
        }
    }
    let gross: i64 = balance.values().map(|(gross, _)| gross).sum();
    let kept = order.captured.amount - order.refunded.amount - order.refund_due.amount;
    // An order that was paid before the tax terms has receipts only for its surcharges.
    if gross > kept || is_owed && gross != kept {
        return Err(format!("{} keeps {kept}, but its receipts add up to {gross}", order.order));
    }
    Ok(())
}

impl Receipts {
    fn check_replica(&self, replica: &dyn Replica, group: GroupId) -> Result<(), String> {
        let all = stored(replica, group)?;
        for (order, documents) in &all {
            check_documents(order, documents, self.owed.contains(&order.order))?;
            if documents.invoice.is_some() != self.invoiced.contains(&order.order) {
                return Err(format!("the billing address of {} differs from the log", order.order));
            }
        }
        let receipts = || all.iter().flat_map(|(_, documents)| &documents.receipts).map(|(receipt, _)| receipt);
        let mut read = self.read.values().filter(|it| it.order.group() == group);
        if let Some(lost) = read.find(|read| receipts().all(|stored| stored != *read)) {
            return Err(format!("a client has read a document that was since lost or changed: {lost:?}"));
        }
        check_series(receipts())
    }
}

impl Checker for Receipts {
    fn name(&self) -> &'static str {
        "receipts"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for reported in observation.played.iter().flat_map(|played| &played.commands) {
            match accepted_command(reported) {
                Some(ShardCommand::SetTaxTerms(request)) => _ = self.taxed.insert(request.showtime),
                Some(ShardCommand::SetBillingAddress(request)) => _ = self.invoiced.insert(request.order),
                _ => {}
            }
            for record in reported.events.iter().filter(|it| it.showtime.is_some_and(|id| self.taxed.contains(&id))) {
                if let Event::OrderCompleted { order, .. } = record.event {
                    self.owed.insert(order);
                }
            }
        }
        for happening in &observation.happenings {
            let Happening::Answered { answer: Answer::Read(answer, _), .. } = happening else { continue };
            let ShardAnswer::OrderReceipts(Some(documents)) = &**answer else { continue };
            for (receipt, _) in &documents.receipts {
                let first = self.read.entry(receipt.number.clone()).or_insert_with(|| receipt.clone());
                if first != receipt {
                    return Err(format!("clients have read two documents with one number: {first:?} and {receipt:?}"));
                }
            }
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for ((node, group), replica) in &last.replicas {
            if self.taxed.iter().any(|showtime| showtime.group() == *group) {
                self.check_replica(&**replica, *group).map_err(|what| format!("node {node}: {what}"))?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;

    /// An order with a receipt, and the credit note and the receipt of its exchange.
    fn order() -> (OrderView, OrderReceipts) {
        let (stage, observation) = Stage::box_office();
        let mut checker = Receipts::default();
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.observe(&observation).and_then(|()| checker.finish(&last)).expect("the unmodified history is valid");
        stored(&*last.replicas[&(1, stage.group())], stage.group()).expect("the replica answers").remove(0)
    }

    #[test]
    fn detects_gap_and_duplicate() {
        let (_, documents) = order();
        let check = |indexes: &[usize]| check_series(indexes.iter().map(|&index| &documents.receipts[index].0));
        check(&[2, 0, 1]).expect("the series is complete");
        check(&[0, 2]).expect_err("a gap must fail");
        check(&[0, 1, 1, 2]).expect_err("a duplicate must fail");
    }

    #[test]
    fn detects_wrong_sums() {
        let (order, documents) = order();
        let check = |change: fn(&mut OrderReceipts)| {
            let mut documents = documents.clone();
            change(&mut documents);
            check_documents(&order, &documents, true)
        };
        check(|it| it.receipts[0].0.taxes[0].tax += 1).expect_err("a wrong tax must fail");
        check(|it| it.receipts[0].0.lines[0].gross += 1).expect_err("a wrong line must fail");
        check(|it| it.receipts.truncate(2)).expect_err("a missing receipt must fail");
        check(|it| it.receipts.clear()).expect_err("an order without receipts must fail");
    }
}
