//! Interprets the response of an SMS or push service.
//!
//! Only error codes are quoted from a response, because its messages often contain the recipient's number.

use crate::deliverer::{Failure, Sent};
use serde_json::Value;
use std::collections::BTreeMap;

/// Where Vonage reports the outcome. It answers 200 even if the message failed, and 0 means success.
const VONAGE_STATUS: &str = "/messages/0/status";
/// Vonage's codes for an invalid, barred or deactivated recipient or message.
const VONAGE_FINAL: [&str; 4] = ["3", "6", "7", "33"];
/// Where common services put their error code, as JSON pointers.
const ERROR_CODES: [&str; 6] = ["/code", "/error_code", "/errorCode", "/error/code", "/errors/0/code", "/error"];
const CODE_LEN_MAX: usize = 40;

/// The string, number or boolean at a JSON pointer.
fn scalar(body: &Value, pointer: &str) -> Option<String> {
    match body.pointer(pointer)? {
        Value::String(text) => Some(text.clone()),
        value @ (Value::Number(_) | Value::Bool(_)) => Some(value.to_string()),
        _ => None,
    }
}

fn is_code(text: &str) -> bool {
    (1..=CODE_LEN_MAX).contains(&text.len())
        && text.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-".contains(&it))
}

/// `success` maps JSON pointers to the values that a successful response has there.
pub(super) fn interpret(success: &BTreeMap<String, String>, status: u16, body: &[u8]) -> Result<Sent, Failure> {
    let body: Value = serde_json::from_slice(body).unwrap_or_default();
    let why = |code: Option<String>| match code.filter(|code| is_code(code)) {
        Some(code) => format!("it answered {status} with the code {code}"),
        None => format!("it answered {status}"),
    };
    if !(200..300).contains(&status) {
        let why = why(ERROR_CODES.into_iter().find_map(|pointer| scalar(&body, pointer)));
        // Other failures are retried until the buyer's turn ends, which makes the message obsolete.
        return if matches!(status, 400 | 404 | 410 | 422) { Ok(Sent::Lost(why)) } else { Err(Failure::Later(why)) };
    }
    if let Some((pointer, wanted)) = success.iter().find(|(at, wanted)| scalar(&body, at).as_ref() != Some(*wanted)) {
        return Err(Failure::Later(format!(
            "{}, but `success` expects {wanted} at {pointer}",
            why(scalar(&body, pointer))
        )));
    }
    let is_error = |code: &String| success.is_empty() && code.parse::<u16>().is_ok_and(|code| code > 0);
    match scalar(&body, VONAGE_STATUS).filter(is_error) {
        Some(code) if VONAGE_FINAL.contains(&code.as_str()) => Ok(Sent::Lost(why(Some(code)))),
        Some(code) => Err(Failure::Later(why(Some(code)))),
        None => Ok(Sent::All(String::new())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome(success: &[(&str, &str)], status: u16, body: &str) -> String {
        let success = success.iter().map(|&(pointer, value)| (pointer.to_owned(), value.to_owned())).collect();
        match interpret(&success, status, body.as_bytes()) {
            Ok(Sent::Lost(why)) => format!("final: {why}"),
            Ok(_) => "sent".to_owned(),
            Err(failure) => format!("retry: {}", failure.why()),
        }
    }

    #[test]
    fn rejected_message_is_final_and_only_its_code_is_quoted() {
        let twilio = r#"{"code": 21610, "message": "+447700900123 has unsubscribed"}"#;
        assert_eq!(outcome(&[], 400, twilio), "final: it answered 400 with the code 21610");
        assert_eq!(outcome(&[], 410, r#"{"error": "no device +447700900123"}"#), "final: it answered 410");
        assert_eq!(outcome(&[], 401, r#"{"errors": [{"code": 2}]}"#), "retry: it answered 401 with the code 2");
        assert_eq!(outcome(&[], 503, "<html>"), "retry: it answered 503");
        assert_eq!(outcome(&[], 201, "OK"), "sent");
    }

    #[test]
    fn failure_in_a_200_response_is_detected() {
        let vonage = |code| outcome(&[], 200, &format!(r#"{{"messages": [{{"status": "{code}"}}]}}"#));
        let wanted = ["sent", "retry: it answered 200 with the code 4", "final: it answered 200 with the code 7"];
        assert_eq!([0, 4, 7].map(vonage), wanted);
        let success = [("/ok", "true")];
        assert_eq!(outcome(&success, 200, r#"{"ok": true, "messages": [{"status": 1}]}"#), "sent");
        assert_eq!(outcome(&success, 200, "<html>"), "retry: it answered 200, but `success` expects true at /ok");
    }
}
