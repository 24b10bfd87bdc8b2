//! Reads the fields of the forms whose released view models take a [`PlannerFieldError`].

use crate::common::error::ServiceError;
use crate::pages::shared::form::Form;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_picture::ImageError;
use vestibule_seatlist::whole_number as whole;
use vestibule_web::views::PlannerFieldError;

/// Errors by field.
pub(super) type PlannerErrors = BTreeMap<String, PlannerFieldError>;

/// The submitted value of a field, or the saved value if no form was submitted.
pub(super) fn submitted_or_saved(form: Option<&Form>, name: &str, kept: impl FnOnce() -> String) -> String {
    form.map_or_else(kept, |form| form.text(name).to_owned())
}

/// Parses an integer in `1..=max`. On failure, records a field error and returns 1.
pub(super) fn parse_number_field(form: &Form, name: &str, max: u32, wrong: &mut PlannerErrors) -> u32 {
    match whole(form.text(name)).filter(|number| (1..=max).contains(number)) {
        Some(number) => number,
        None => {
            let what = if form.text(name).is_empty() { PlannerFieldError::Needed } else { PlannerFieldError::Number };
            wrong.insert(name.to_owned(), what);
            1
        }
    }
}

/// The reason that a form shows for a rejected image. Any other error is passed on.
pub(super) fn image_error_reason(error: ServiceError) -> Result<&'static str, ServiceError> {
    match error {
        ServiceError::InvalidImage(ImageError::Kind | ImageError::Damaged) => Ok("no-picture"),
        ServiceError::InvalidImage(ImageError::TooLarge) => Ok("large"),
        ServiceError::InvalidImage(ImageError::TooSmall) => Ok("small"),
        error if matches!(error.code(), Code::AtCapacity | Code::LimitReached) => Ok("quota"),
        error => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use super::whole;

    #[test]
    fn numbers_accept_thousands_separators() {
        for text in ["1204", "1,204", "1.204", "1 204", "1\u{202f}204", "1’204"] {
            assert_eq!(whole(text), Some(1_204), "{text}");
        }
        for text in ["", "1,2", "12,04", "1204,500", "-1", "six", "1,,204", "99999999999"] {
            assert_eq!(whole(text), None, "{text}");
        }
    }
}
