//! Matches the rows of a payout report to ledger lines.
//!
//! A *return* is any line other than a payment: a refund or a dispute, in either direction. Matching runs in several
//! passes, from the most to the least certain, so that a weak match never takes a line from a stronger one.

use super::{Comparison, PAYPAL_CHARGE_PREFIX, Row, Verdict};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use vestibule_engine::{LedgerLine, Money, OrderId, TransactionKind};

/// A key by which a row can refer to a ledger line.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key<'a> {
    Return(&'a str),
    Payment(&'a str),
    ReturnOf(OrderId),
    /// A return without a provider reference in the ledger.
    UnnamedReturnOf(OrderId),
    PaymentOf(OrderId),
}

/// How the amount must match, in addition to the key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum AmountMatch {
    Amount(Money),
    Sign(i64),
}

#[derive(Default)]
struct Index<'a> {
    lines: BTreeMap<(Key<'a>, AmountMatch), VecDeque<usize>>,
    /// The order that each key belongs to.
    orders: BTreeMap<Key<'a>, OrderId>,
    is_used: Vec<bool>,
}

pub(super) fn compare(rows: &[Row], ledger: &[LedgerLine]) -> Comparison {
    let ids: Vec<String> = ledger.iter().map(|line| line.id.to_string()).collect();
    let mut index = Index::new(ledger, &ids);
    let keys: Vec<_> = rows.iter().map(|row| index.keys(row)).collect();
    let mut verdicts: Vec<_> =
        rows.iter().map(|row| if row.is_of_account { Verdict::OfAccount } else { Verdict::Unknown }).collect();
    for (is_exact, rank) in [(true, 0), (true, 1), (false, 0), (false, 1)] {
        for ((row, keys), verdict) in rows.iter().zip(&keys).zip(&mut verdicts) {
            let fit =
                if is_exact { AmountMatch::Amount(row.gross) } else { AmountMatch::Sign(row.gross.amount.signum()) };
            if *verdict == Verdict::Unknown
                && let Some(at) = keys[rank].iter().find_map(|&key| index.take(key, fit))
            {
                *verdict = if is_exact { Verdict::Same(at) } else { Verdict::Differs(at) };
            }
        }
    }
    Comparison { verdicts, missing: find_missing(ledger, &index.is_used) }
}

impl<'a> Index<'a> {
    fn new(ledger: &'a [LedgerLine], ids: &'a [String]) -> Self {
        let mut index = Self { is_used: vec![false; ledger.len()], ..Self::default() };
        for (at, (line, id)) in ledger.iter().zip(ids).enumerate() {
            let is_payment = line.kind == TransactionKind::Payment;
            let names = [id, &line.reference, &line.charge].into_iter().filter(|name| !name.is_empty());
            let mut keys: Vec<_> =
                names.map(|it| if is_payment { Key::Payment(it) } else { Key::Return(it) }).collect();
            index.orders.extend(keys.iter().map(|&key| (key, line.order)));
            keys.push(if is_payment { Key::PaymentOf(line.order) } else { Key::ReturnOf(line.order) });
            if !is_payment && line.reference.is_empty() {
                keys.push(Key::UnnamedReturnOf(line.order));
            }
            for key in keys {
                for fit in [AmountMatch::Amount(line.amount), AmountMatch::Sign(line.amount.amount.signum())] {
                    index.lines.entry((key, fit)).or_default().push_back(at);
                }
            }
        }
        index
    }

    /// Returns the keys of the lines that a row references directly, then those of other lines of the same order.
    fn keys(&self, row: &'a Row) -> [Vec<Key<'a>>; 2] {
        let names = || row.names.iter().map(String::as_str);
        let known = |key: fn(&'a str) -> Key<'a>| names().map(key).filter(|key| self.orders.contains_key(key));
        let has = |prefixes: &[&str]| names().any(|name| prefixes.iter().any(|prefix| name.starts_with(prefix)));

        // A return's id takes precedence over any other id in the row.
        let returns: Vec<_> = known(Key::Return).collect();
        if !returns.is_empty() {
            return [returns, Vec::new()];
        }
        let payments: Vec<_> = known(Key::Payment).collect();
        let by_payment = payments.iter().filter_map(|key| self.orders.get(key).copied());
        let by_order = names().filter_map(|name| name.parse::<OrderId>().ok());
        let label = row.label.to_lowercase();
        let is_return = row.gross.amount < 0
            || has(&["du_", "dp_"])
            || ["refund", "dispute", "chargeback", "adjustment"].iter().any(|word| label.contains(word));
        if has(&["re_", "pyr_", "chb_"]) {
            // A return with a different reference never matches, even if the amount is equal.
            [Vec::new(), by_payment.chain(by_order).map(Key::UnnamedReturnOf).collect()]
        } else if is_return {
            [Vec::new(), by_payment.chain(by_order).map(Key::ReturnOf).collect()]
        } else if !payments.is_empty() || has(&["pay_", "tr_"]) {
            // Do not match by order id: a second payment must not be mistaken for the first.
            let relatives = by_payment.map(Key::ReturnOf).collect();
            [payments, relatives]
        } else {
            [Vec::new(), by_order.flat_map(|order| [Key::PaymentOf(order), Key::ReturnOf(order)]).collect()]
        }
    }

    fn take(&mut self, key: Key<'a>, fit: AmountMatch) -> Option<usize> {
        let lines = self.lines.get_mut(&(key, fit))?;
        let at = std::iter::from_fn(|| lines.pop_front()).find(|&at| !self.is_used[at])?;
        self.is_used[at] = true;
        Some(at)
    }
}

fn find_missing(ledger: &[LedgerLine], is_used: &[bool]) -> Vec<usize> {
    let used = || ledger.iter().zip(is_used).filter(|(_, is_used)| **is_used).map(|(line, _)| line);
    let accounts: BTreeSet<_> = used().map(|line| &line.payment_method).collect();
    let span = used().map(|line| line.at).min()..=used().map(|line| line.at).max();
    let is_missing = |&at: &usize| {
        !is_used[at] && accounts.contains(&ledger[at].payment_method) && span.contains(&Some(ledger[at].at))
    };
    (0..ledger.len()).filter(is_missing).filter(|&at| !ledger[at].charge.starts_with(PAYPAL_CHARGE_PREFIX)).collect()
}
