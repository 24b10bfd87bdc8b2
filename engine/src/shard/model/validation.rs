//! The model's checks of texts.

use crate::Refusal;

pub(super) fn bounds(field: &str, reason: impl Into<String>) -> Refusal {
    Refusal::out_of_bounds(field, reason)
}

/// Refuses a text that is not `min` to `max` bytes long.
pub(super) fn check_len(field: &str, text: &str, min: usize, max: usize) -> Result<(), Refusal> {
    let len = text.len();
    if len < min || len > max {
        return Err(bounds(field, format!("{len} bytes are not between {min} and {max}")));
    }
    Ok(())
}

pub(super) fn check_text_len(field: &str, text: &str, min: usize, max: usize) -> Result<(), Refusal> {
    let len = text.chars().count();
    if len < min || len > max {
        return Err(bounds(field, format!("{len} characters are not between {min} and {max}")));
    }
    Ok(())
}

pub(super) fn check_line(field: &str, text: &str, max: usize) -> Result<(), Refusal> {
    check_text_len(field, text, 1, max)?;
    if text.contains(char::is_control) { Err(bounds(field, "it has a control character")) } else { Ok(()) }
}

pub(super) fn check_address(email: &str) -> Result<(), Refusal> {
    check_len("email", email, 3, 254)?;
    if email.contains('@') { Ok(()) } else { Err(bounds("email", "it is no address")) }
}

pub(super) fn check_buyer(name: &str) -> Result<(), Refusal> {
    check_text_len("name", name, 1, 200)?;
    if name.contains(char::is_control) { Err(bounds("name", "it has a control character")) } else { Ok(()) }
}
