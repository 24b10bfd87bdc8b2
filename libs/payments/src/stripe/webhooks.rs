//! Verifies Stripe webhook signatures and extracts the affected payment.

use crate::{InvalidWebhook, WebhookEvent};
use aws_lc_rs::hmac;
use data_encoding::HEXLOWER_PERMISSIVE;
use vestibule_engine::Timestamp;

/// The tolerance for a signature's timestamp, in seconds.
const TOLERANCE_SECS: u64 = 300;
/// The maximum number of signatures checked. There are two during a secret rotation.
const SIGNATURES_MAX: usize = 4;

/// Checks the header `t=…,v1=…` against the bytes of the body.
pub(super) fn verify_signature(
    header: &str,
    body: &[u8],
    secrets: &[String],
    now: Timestamp,
) -> Result<(), InvalidWebhook> {
    let values = |name| header.split(',').filter_map(move |part| part.trim().split_once('=').filter(|it| it.0 == name));
    let time = values("t").next().ok_or(InvalidWebhook::Forged)?.1;
    let signed = [time.as_bytes(), b".", body].concat();
    let is_ours = |signature: Vec<u8>| {
        let mut keys = secrets.iter().map(|secret| hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes()));
        keys.any(|key| hmac::verify(&key, &signed, &signature).is_ok())
    };
    let signatures = values("v1").take(SIGNATURES_MAX);
    if !signatures.filter_map(|(_, hex)| HEXLOWER_PERMISSIVE.decode(hex.as_bytes()).ok()).any(is_ours) {
        return Err(InvalidWebhook::Forged);
    }
    let is_fresh = time.parse().is_ok_and(|time: u64| time.abs_diff(now.0 / 1_000) <= TOLERANCE_SECS);
    if is_fresh { Ok(()) } else { Err(InvalidWebhook::Old) }
}

pub(super) fn parse_event(body: &[u8]) -> Result<Option<WebhookEvent>, InvalidWebhook> {
    let event: serde_json::Value = serde_json::from_slice(body).map_err(|_| InvalidWebhook::Malformed)?;
    let kind = event["type"].as_str().unwrap_or_default();
    let of_returns = ["refund.", "charge.refund", "charge.dispute."].iter().any(|start| kind.starts_with(start));
    if !of_returns && !kind.starts_with("checkout.session.") {
        return Ok(None);
    }
    let reference = event["data"]["object"][if of_returns { "payment_intent" } else { "id" }].as_str();
    Ok(reference.map(|reference| WebhookEvent { reference: reference.to_owned(), of_returns }))
}

#[cfg(test)]
mod tests {
    use super::*;

    const BODY: &[u8] = br#"{"id":"evt_test","object":"event"}"#;
    const SIGNATURE: &str = "8042376f6ca064adbe037642a718227dfd59047137eb49497a54c49eb0cfb724";

    fn checked(header: &str, body: &[u8], secs: u64) -> Result<(), InvalidWebhook> {
        verify_signature(
            header,
            body,
            &["whsec_old".to_owned(), "whsec_test_secret".to_owned()],
            Timestamp(secs * 1_000),
        )
    }

    #[test]
    fn valid_signature_is_accepted_for_five_minutes() {
        let header = format!("t=1700000000,v1={SIGNATURE}");
        for (secs, wanted) in [
            (1_700_000_300, Ok(())),
            (1_700_000_301, Err(InvalidWebhook::Old)),
            (1_699_999_699, Err(InvalidWebhook::Old)),
        ] {
            assert_eq!(checked(&header, BODY, secs), wanted);
        }
        assert_eq!(checked(&format!("t=1700000000, v1=00, v0=1, v1={SIGNATURE}"), BODY, 1_700_000_000), Ok(()));
        assert_eq!(parse_event(BODY), Ok(None));
    }

    #[test]
    fn invalid_signatures_are_rejected() {
        let others = [
            format!("t=1700000001,v1={SIGNATURE}"),
            format!("t=1700000000,v0={SIGNATURE}"),
            format!("t=1700000000,v1={}", &SIGNATURE[..62]),
            format!("v1={SIGNATURE}"),
            "t=1700000000,v1=".to_owned(),
            "t=1700000000,v1=aé".to_owned(),
        ];
        for header in others {
            assert_eq!(checked(&header, BODY, 1_700_000_000), Err(InvalidWebhook::Forged), "{header}");
        }
        let header = format!("t=1700000000,v1={SIGNATURE}");
        assert_eq!(checked(&header, &[BODY, b" "].concat(), 1_700_000_000), Err(InvalidWebhook::Forged));
    }
}
