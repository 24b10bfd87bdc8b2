//! The bank account in an organisation's profile.

use vestibule_payments::bank::payee::Payee;

pub(in crate::services) fn payee_from_profile(text: impl Fn(&str) -> Option<String>) -> Option<Payee> {
    Some(Payee { holder: text("accountHolder")?, iban: text("iban")?, bic: text("bic").unwrap_or_default() })
}
