//! Payment checks for a load test with redirects: compares sandbox charges with orders, the ledger and the report.

use super::check_input::LedgerSnapshot;
use super::record::PaymentVisit;
use super::report::Findings;
use crate::MoneyBody;
use crate::bodies::ledger::LedgerLineBody;
use crate::bodies::reports::SaleReport;
use std::collections::BTreeMap;

const PAYMENT_KINDS: &[&str] = &["payment"];
const REFUND_KINDS: &[&str] = &["refund", "bounce"];

/// Runs all payment checks. Without a ledger snapshot, the ledger checks report zero observations.
pub(super) fn check_payments(visits: &[PaymentVisit], snapshot: Option<&LedgerSnapshot>, findings: &mut Findings) {
    check_fulfilled_or_refunded(visits, findings);
    check_charged_once(visits, findings);
    let (observations, found) =
        snapshot.map(|snapshot| check_ledger_matches_charges(visits, snapshot)).unwrap_or_default();
    findings.add("the ledger has what was paid on the page", observations, true, found);
    let (observations, found) = snapshot.map(check_ledger_matches_report).unwrap_or_default();
    findings.add("the ledger adds up to the report", observations, true, found);
}

/// Every sandbox charge resulted in tickets or was refunded.
fn check_fulfilled_or_refunded(visits: &[PaymentVisit], findings: &mut Findings) {
    let paid = || visits.iter().filter(|visit| !visit.paid.is_empty());
    let found =
        paid().filter(|visit| !visit.is_settled()).map(|PaymentVisit { order, fetched: found, .. }| match found {
            Some(Ok(now)) => {
                format!(
                    "{order} is {:?} with no tickets: {} captured, {} refunded",
                    now.state, now.captured, now.refunded
                )
            }
            Some(Err(error)) => format!("failed to fetch paid order {order}: {error}"),
            None => format!("{order} was not checked"),
        });
    findings.add("a payment has its tickets or went back", paid().count(), false, found.collect());
}

/// The sandbox charged each order at most once, and the order captured no more than that charge.
fn check_charged_once(visits: &[PaymentVisit], findings: &mut Findings) {
    let mut found = Vec::new();
    for visit in visits {
        let order = &visit.order;
        let charged = charged_amount(visit);
        if visit.paid.len() > 1 {
            found.push(format!("{order} was charged {} times", visit.paid.len()));
        }
        match &visit.fetched {
            Some(Ok(now)) if now.captured > charged => {
                found.push(format!("{order} shows {} captured, but the sandbox charged {charged}", now.captured));
            }
            Some(Err(error)) if visit.paid.is_empty() => found.push(format!("{order} cannot be read: {error}")),
            _ => {}
        }
    }
    findings.add("nobody pays twice, or without the page", visits.len(), false, found);
}

/// For every order, the ledger matches the sandbox's charges.
fn check_ledger_matches_charges(visits: &[PaymentVisit], snapshot: &LedgerSnapshot) -> (usize, Vec<String>) {
    let mut booked = BTreeMap::new();
    for line in snapshot.ledger.items.iter().filter(|line| PAYMENT_KINDS.contains(&line.kind.as_str())) {
        *booked.entry(&line.order_id).or_insert(0) += line.amount.amount;
    }
    let found = visits.iter().filter_map(|visit| {
        let booked = booked.get(&visit.order).copied().unwrap_or(0);
        let charged = charged_amount(visit);
        (booked != charged)
            .then(|| format!("the sandbox charged {charged} for {}, but the ledger shows {booked}", visit.order))
    });
    (visits.len(), found.collect())
}

/// The showtime's ledger entries add up to its report, and all entries add up to the ledger's totals.
fn check_ledger_matches_report(snapshot: &LedgerSnapshot) -> (usize, Vec<String>) {
    let LedgerSnapshot { ledger, reports } = snapshot;
    let mut found = Vec::new();
    let showtime_entries: Vec<_> =
        ledger.items.iter().filter(|line| line.showtime_id == reports[0].showtime_id).collect();
    let [paid, refunded] = paid_and_refunded(&showtime_entries, &reports[0].captured);
    let reported = |of: fn(&SaleReport) -> i64| reports.each_ref().map(of);
    for (what, sum, [before, after]) in
        [("paid", paid, reported(|it| it.captured.amount)), ("refunded", refunded, reported(|it| it.refunded.amount))]
    {
        if !(before.min(after)..=before.max(after)).contains(&sum) {
            found.push(format!("the total {what} is {sum} in the ledger but {after} in the report"));
        }
    }
    let all: Vec<_> = ledger.items.iter().collect();
    for sums in ledger.sums.iter().filter(|sums| sums.way.is_none()) {
        let counted = paid_and_refunded(&all, &sums.paid);
        let claimed = [sums.paid.amount, sums.refunded.amount];
        if counted != claimed {
            found.push(format!("ledger entries sum to {counted:?} (paid, refunded), but the totals are {claimed:?}"));
        }
    }
    (showtime_entries.len(), found)
}

/// The paid and refunded totals of these entries, counting only those in the same currency as `currency_of`.
fn paid_and_refunded(lines: &[&LedgerLineBody], currency_of: &MoneyBody) -> [i64; 2] {
    let sum = |kinds: &[&str]| -> i64 {
        let lines = lines.iter().filter(|line| line.amount.currency == currency_of.currency);
        lines.filter(|line| kinds.contains(&line.kind.as_str())).map(|line| line.amount.amount).sum()
    };
    [sum(PAYMENT_KINDS), -sum(REFUND_KINDS)]
}

fn charged_amount(visit: &PaymentVisit) -> i64 {
    visit.paid.iter().map(|_| visit.total.amount).sum()
}

#[cfg(test)]
mod tests {
    use super::super::record::OrderPayments;
    use super::super::redirect::{RedirectBehaviour, WebhookTiming};
    use super::*;
    use crate::{OrderState, Token};
    use serde_json::{from_value, json};

    /// Returns the checks that fail for an order with a total of 10 that was charged `charges` times. The three pairs
    /// are the paid and refunded amounts according to the order, the ledger and the report.
    fn failed_checks(charges: usize, has_tickets: bool, [order, ledger, report]: [[i64; 2]; 3]) -> Vec<&'static str> {
        let euros = |amount: i64| MoneyBody { amount, currency: "EUR".to_owned() };
        let [captured, refunded] = order;
        let visit = PaymentVisit {
            buyer: 0,
            order: "order_1".into(),
            access: Token::new("token"),
            total: euros(10),
            hold: 0,
            behaviour: RedirectBehaviour {
                webhooks: WebhookTiming::AtOnce,
                pays_later: false,
                has_two_tabs: true,
                departure: None,
            },
            declined: false,
            departure: None,
            paid: (0..charges).map(|page| page.to_string()).collect(),
            saw_completed: false,
            fetched: Some(Ok(OrderPayments {
                state: OrderState::Unknown,
                captured,
                refunded,
                has_tickets,
                is_late: false,
            })),
        };
        let line = |kind, amount| {
            json!({"at": "2027-03-13T19:30:00Z", "kind": kind, "way": "sandbox", "amount": euros(amount),
                "orderId": "order_1", "showtimeId": "showtime_1", "paymentId": "pay_1", "reference": ""})
        };
        let items = [line("payment", ledger[0]), line("refund", -ledger[1])];
        let ledger =
            from_value(json!({"from": "", "to": "", "timeZone": "", "items": items, "sums": [], "taxes": []})).unwrap();
        let report: SaleReport = from_value(json!({
            "showtimeId": "showtime_1", "categories": [], "orders": {}, "holds": 0, "captured": euros(report[0]),
            "refundDue": euros(0), "refunded": euros(report[1]),
            "totals": {"gross": euros(0), "refunded": euros(0), "refundDue": euros(0), "unallocated": euros(0),
                "writtenOff": euros(0), "net": euros(0), "chargebacks": euros(0)},
            "queue": {"joined": 0, "called": 0, "claimed": 0, "done": 0, "left": 0, "missed": 0, "expired": 0},
        }))
        .unwrap();
        let mut findings = Findings::default();
        check_payments(&[visit], Some(&LedgerSnapshot { ledger, reports: [report.clone(), report] }), &mut findings);
        findings.violations.into_iter().map(|violation| violation.check).collect()
    }

    #[test]
    fn each_payment_check_can_fail() {
        let none = [0, 0];
        let kept = [10, 0];
        let refunded = [10, 10];
        assert_eq!(failed_checks(0, false, [none; 3]), [""; 0]);
        assert_eq!(failed_checks(1, true, [kept; 3]), [""; 0]);
        assert_eq!(failed_checks(1, false, [refunded; 3]), [""; 0]);
        assert_eq!(failed_checks(1, false, [kept; 3]), ["a payment has its tickets or went back"]);
        assert_eq!(failed_checks(2, true, [[20, 0]; 3]), ["nobody pays twice, or without the page"]);
        assert_eq!(failed_checks(0, true, [kept, none, none]), ["nobody pays twice, or without the page"]);
        assert_eq!(failed_checks(1, true, [kept, none, none]), ["the ledger has what was paid on the page"]);
        assert_eq!(failed_checks(1, false, [refunded, refunded, kept]), ["the ledger adds up to the report"]);
    }
}
