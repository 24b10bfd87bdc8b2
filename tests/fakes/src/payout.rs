//! Payout reports: Stripe's itemised payout reconciliation, and Mollie's settlement export.

use crate::Service;
use crate::books::{Books, OutflowState, Payment, Stage};
use crate::text::{decimal, time};
use std::collections::BTreeMap;

const STRIPE_HEAD: &str = "automatic_payout_id,automatic_payout_effective_at,balance_transaction_id,created,\
    available_on,currency,gross,fee,net,reporting_category,source_id,description,charge_id,payment_intent_id";
const MOLLIE_HEAD: &str = "Date,Payment method,Currency,Amount,Status,ID,Description,Consumer name,\
    Consumer bank account,Consumer BIC,Settlement currency,Settlement amount,Settlement reference,Amount refunded";
const SETTLEMENT: &str = "1234567.0001.01";
const DISPUTE_FEE: i64 = 2_000;

/// A credit or debit on the account.
struct Movement<'a> {
    of: &'a Payment,
    at: u64,
    /// Stripe's reporting category.
    kind: &'static str,
    id: &'a str,
    description: &'a str,
    gross: i64,
    fee: i64,
}

pub(crate) fn csv(books: &Books) -> String {
    let mut all: Vec<_> = books.payments.iter().filter(|it| it.stage == Stage::Paid).flat_map(movements).collect();
    all.sort_by_key(|movement| movement.at);
    match books.service {
        Service::Stripe => stripe(&all, books.now),
        Service::Mollie => mollie(&all, books.now),
    }
}

fn movements(of: &Payment) -> Vec<Movement<'_>> {
    let id = if of.charge.is_empty() { &of.id } else { &of.charge };
    let description = &of.description;
    let fee = of.amount * 15 / 1_000 + 25;
    let mut all = vec![Movement { of, at: of.changed_at, kind: "charge", id, description, gross: of.amount, fee }];
    let kinds =
        [(&of.refunds, "refund", "refund_failure", 0), (&of.disputes, "dispute", "dispute_reversal", DISPUTE_FEE)];
    for (outflows, kind, undone, fee) in kinds {
        // A refund that failed at once has moved no money.
        for it in outflows.iter().filter(|it| it.flow != OutflowState::Undone || it.undone_at.is_some()) {
            let id = &it.id;
            let description = &it.description;
            all.push(Movement { of, at: it.created_at, kind, id, description, gross: -it.amount, fee });
            all.extend(it.undone_at.map(|at| Movement {
                of,
                at,
                kind: undone,
                id,
                description,
                gross: it.amount,
                fee: 0,
            }));
        }
    }
    all
}

fn stripe(all: &[Movement<'_>], now: u64) -> String {
    let mut csv = format!("{STRIPE_HEAD}\n");
    for (number, &Movement { of, at, kind, id, description, gross, fee }) in all.iter().enumerate() {
        let description = match kind {
            "charge" => description.to_owned(),
            "refund" => format!("REFUND FOR CHARGE ({})", of.description),
            "refund_failure" => format!("REFUND FAILURE FOR CHARGE ({})", of.description),
            "dispute" => format!("Chargeback withdrawal for {}", of.charge),
            _ => format!("Chargeback reversal for {}", of.charge),
        };
        let [gross, fee, net] = [gross, fee, gross - fee].map(|amount| decimal(amount, &of.currency));
        let at = time(at);
        let now = time(now);
        let txn = format!("txn_{number:024}");
        let currency = of.currency.to_lowercase();
        let charge = &of.charge;
        let intent = &of.intent;
        csv += &row(&[
            "po_1",
            &now,
            &txn,
            &at,
            &at,
            &currency,
            &gross,
            &fee,
            &net,
            kind,
            id,
            &description,
            charge,
            intent,
        ]);
    }
    csv
}

/// Mollie reports its total fees in a separate row.
fn mollie(all: &[Movement<'_>], now: u64) -> String {
    let line = |at: u64, method: &str, currency: &str, amount: i64, [status, id, text]: [&str; 3]| {
        let at = time(at);
        let amount = decimal(amount, currency);
        row(&[&at, method, currency, &amount, status, id, text, "", "", "", currency, &amount, SETTLEMENT, ""])
    };
    let mut csv = format!("{MOLLIE_HEAD}\n");
    let mut fees = BTreeMap::<&str, i64>::new();
    for it in all {
        let status = match it.kind {
            "charge" => "paidout",
            "refund" => "refunded",
            "refund_failure" => "failed",
            "dispute" => "chargeback",
            _ => "reversed",
        };
        *fees.entry(&it.of.currency).or_default() += it.fee;
        csv += &line(it.at, "creditcard", &it.of.currency, it.gross, [status, it.id, it.description]);
    }
    for (currency, fee) in fees {
        csv += &line(now, "", currency, -fee, ["", "", "Withheld fees MOL-NL-R0000.0000000001"]);
    }
    csv
}

fn row(cells: &[&str]) -> String {
    let cell = |text: &&str| {
        if text.contains([',', '"', '\r', '\n']) {
            format!("\"{}\"", text.replace('"', "\"\""))
        } else {
            (*text).to_owned()
        }
    };
    cells.iter().map(cell).collect::<Vec<_>>().join(",") + "\n"
}
