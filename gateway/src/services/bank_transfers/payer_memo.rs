//! The memo of an imported transfer, which keeps the payer's name and IBAN for refunds.

use vestibule_engine::{BY_TRANSFER, CreditDetails, PaymentHistory, TransactionKind, TransactionState};
use vestibule_payments::bank::payee;

const IBAN_LABEL: &str = "IBAN ";

/// Formats a memo such as `Ann Byrne, IBAN DE02120300000000202051`.
pub(crate) fn payer_memo(payer: &str, iban: Option<&str>) -> String {
    match iban {
        Some(iban) if payer.is_empty() => format!("{IBAN_LABEL}{iban}"),
        Some(iban) => format!("{payer}, {IBAN_LABEL}{iban}"),
        // A payer chooses the name, which must not pass for the account.
        None => payer.replace(IBAN_LABEL, "iban "),
    }
}

/// The payer and IBAN that a memo names.
pub(super) fn payer_of_memo(memo: &str) -> CreditDetails {
    let parts = memo.rsplit_once(IBAN_LABEL).and_then(|(payer, iban)| Some((payer, payee::iban(iban)?)));
    match parts {
        Some((payer, iban)) => {
            CreditDetails { payer: payer.trim_end_matches(", ").to_owned(), iban: Some(iban), text: String::new() }
        }
        None => CreditDetails { payer: memo.to_owned(), ..CreditDetails::default() },
    }
}

/// The distinct accounts from which an order's transfers came.
pub(crate) fn payer_ibans(history: &PaymentHistory) -> Vec<String> {
    let transfers = history.transactions.iter().filter(|it| {
        it.kind == TransactionKind::Payment && it.payment_method == BY_TRANSFER && it.state == TransactionState::Done
    });
    let mut ibans: Vec<_> = transfers.filter_map(|it| payee::iban(it.memo.rsplit_once(IBAN_LABEL)?.1)).collect();
    ibans.sort();
    ibans.dedup();
    ibans
}
