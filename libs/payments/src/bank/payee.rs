//! The payee's bank account, and the EPC QR code (EPC069-12) from which a banking app fills in a transfer.

use crate::amounts::decimal;
use vestibule_engine::Money;

/// The maximum length of the account holder's name, in characters.
pub const HOLDER_LEN_MAX: usize = 70;

/// A bank account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Payee {
    /// The holder's name as registered with the bank, which checks it against the name that the buyer enters.
    pub holder: String,
    /// The IBAN, without spaces.
    pub iban: String,
    /// The BIC, or empty. It is optional within the European Economic Area.
    pub bic: String,
}

fn normalise(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_whitespace()).collect::<String>().to_ascii_uppercase()
}

/// Normalises an IBAN. Returns `None` if its checksum or country format is invalid.
pub fn iban(typed: &str) -> Option<String> {
    Some(normalise(typed)).filter(|plain| plain.parse::<iban::Iban>().is_ok())
}

/// Normalises a BIC. Returns `None` if its format is invalid.
pub fn bic(typed: &str) -> Option<String> {
    let is_bic = |bic: &String| {
        matches!(bic.len(), 8 | 11)
            && bic.bytes().all(|byte| byte.is_ascii_alphanumeric())
            && bic.bytes().skip(4).take(2).all(|byte| byte.is_ascii_alphabetic())
    };
    Some(normalise(typed)).filter(is_bic)
}

impl Payee {
    /// Returns the EPC QR payload for a transfer with this creditor reference, or `None` if the format cannot represent
    /// it. The format allows only euros and at most 331 bytes.
    pub fn code(&self, amount: Money, reference: &str) -> Option<String> {
        let Self { holder, iban, bic } = self;
        let fits = amount.currency.0 == *b"EUR" && (1..100_000_000_000).contains(&amount.amount);
        let is_one_line = holder.chars().count() <= HOLDER_LEN_MAX && !holder.contains(char::is_control);
        let text = format!("BCD\n002\n1\nSCT\n{bic}\n{holder}\n{iban}\nEUR{}\n\n{reference}", decimal(amount));
        Some(text).filter(|text| fits && is_one_line && text.len() <= 331)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::Currency;

    #[test]
    fn epc_code_has_one_field_per_line() {
        let iban = iban(" de89 3704 0044 0532 0130 00").unwrap();
        let payee = Payee { holder: "Theater Müller".into(), iban, bic: bic("cobadeff").unwrap() };
        let euros = Money { amount: 9_550, currency: Currency(*b"EUR") };
        let wanted = "BCD\n002\n1\nSCT\nCOBADEFF\nTheater Müller\nDE89370400440532013000\nEUR95.50\n\nRF18539007547034";
        assert_eq!(payee.code(euros, "RF18539007547034").as_deref(), Some(wanted));
        assert_eq!(payee.code(Money { currency: Currency(*b"CHF"), ..euros }, "RF18"), None);
        assert_eq!(Payee { holder: "a\nb".into(), ..payee }.code(euros, "RF18"), None);
    }

    #[test]
    fn invalid_iban_and_bic_are_rejected() {
        assert_eq!(
            [iban("DE89370400440532013001"), iban("DE8937"), bic("COBADEF"), bic("COBA12FF")],
            [None, None, None, None]
        );
    }
}
