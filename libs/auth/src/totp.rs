//! TOTP (RFC 6238): six digits, 30-second steps and HMAC-SHA-1, the only parameters that every authenticator app
//! supports.

use aws_lc_rs::hmac;
use data_encoding::BASE32_NOPAD;

/// Returns the code for a time step.
pub fn at(secret: &[u8; 20], step: u64) -> String {
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, secret), &step.to_be_bytes());
    let from = usize::from(tag.as_ref()[19] & 15);
    let number = tag.as_ref()[from..from + 4].iter().fold(0, |number, &byte| number << 8 | u32::from(byte));
    format!("{:06}", (number & 0x7fff_ffff) % 1_000_000)
}

/// Verifies a code against the current and adjacent time steps, and returns the step that matches.
pub fn step_of(secret: &[u8; 20], typed: &str, now_secs: u64) -> Option<u64> {
    let typed = typed.replace([' ', '-'], "");
    let now = now_secs / 30;
    let is_match = |step: &u64| {
        aws_lc_rs::constant_time::verify_slices_are_equal(at(secret, *step).as_bytes(), typed.as_bytes()).is_ok()
    };
    (now.saturating_sub(1)..=now + 1).rfind(is_match)
}

/// Encodes a secret in base 32, as authenticator apps expect.
pub fn write_secret(secret: &[u8; 20]) -> String {
    BASE32_NOPAD.encode(secret)
}

/// Decodes a base 32 secret.
pub fn read_secret(text: &str) -> Option<[u8; 20]> {
    BASE32_NOPAD.decode(text.replace(' ', "").to_ascii_uppercase().as_bytes()).ok()?.try_into().ok()
}

/// Returns the `otpauth://` URI for the enrolment QR code.
pub fn provisioning_uri(secret: &str, site: &str, account: &str) -> String {
    let [site, account] = [site, account]
        .map(|it| form_urlencoded::byte_serialize(it.as_bytes()).collect::<String>().replace('+', "%20"));
    format!("otpauth://totp/{site}:{account}?secret={secret}&issuer={site}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_match_rfc_6238_vectors() {
        let secret = b"12345678901234567890";
        for (secs, code) in [(59, "287082"), (1_111_111_109, "081804"), (20_000_000_000, "353 130")] {
            assert_eq!(
                [0, 30, 61].map(|late| step_of(secret, code, secs + late)),
                [Some(secs / 30), Some(secs / 30), None]
            );
        }
        assert_eq!(read_secret(&write_secret(secret).to_lowercase()), Some(*secret));
    }
}
