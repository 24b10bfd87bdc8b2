//! The form parameters of a Stripe request. An endpoint consumes those that it supports, and any others are rejected.

use crate::call::{Call, Refusal};
use serde_json::{Map, Value};

pub(super) struct Form(Vec<(String, String)>);

pub(super) fn invalid(code: &'static str, message: impl Into<String>) -> Refusal {
    Refusal::new(400, code, message)
}

pub(super) fn missing(name: &str) -> Refusal {
    invalid("parameter_missing", format!("Missing required param: {name}."))
}

impl Form {
    pub(super) fn of(call: &Call<'_>) -> Result<Self, Refusal> {
        if !call.body.is_empty() && !call.is_of_type("application/x-www-form-urlencoded") {
            return Err(invalid("", "The body must be form-encoded."));
        }
        let fields = form_urlencoded::parse(call.query.as_bytes()).chain(form_urlencoded::parse(call.body));
        Ok(Self(fields.map(|(name, value)| (name.into_owned(), value.into_owned())).collect()))
    }

    pub(super) fn text(&mut self, name: &str, len_max: usize) -> Result<Option<String>, Refusal> {
        let Some(place) = self.0.iter().position(|field| field.0 == name) else { return Ok(None) };
        match self.0.remove(place).1 {
            text if text.is_empty() => Err(invalid("parameter_invalid_empty", format!("{name} cannot be empty."))),
            text if text.chars().count() > len_max => Err(invalid("", format!("{name} is longer than {len_max}."))),
            text => Ok(Some(text)),
        }
    }

    pub(super) fn required(&mut self, name: &str, len_max: usize) -> Result<String, Refusal> {
        self.text(name, len_max)?.ok_or_else(|| missing(name))
    }

    /// A whole number that is not negative.
    pub(super) fn number(&mut self, name: &str) -> Result<Option<i64>, Refusal> {
        let read = |text: String| {
            let number = text.parse().ok().filter(|number: &i64| *number >= 0);
            number.ok_or_else(|| invalid("parameter_invalid_integer", format!("Invalid integer for {name}.")))
        };
        self.text(name, 12)?.map(read).transpose()
    }

    /// All fields `name[key]`, as keys and values.
    pub(super) fn nested(&mut self, name: &str) -> Vec<(String, String)> {
        let key = |field: &str| Some(field.strip_prefix(name)?.strip_prefix('[')?.strip_suffix(']')?.to_owned());
        let found = self.0.iter().filter_map(|(field, value)| Some((key(field)?, value.clone()))).collect();
        self.0.retain(|(field, _)| key(field).is_none());
        found
    }

    pub(super) fn metadata(&mut self, name: &str) -> Result<Value, Refusal> {
        let all = self.nested(name);
        let is_unfit = |(key, value): &(String, String)| key.len() > 40 || key.contains('[') || value.len() > 500;
        if all.len() > 50 || all.iter().any(is_unfit) {
            return Err(invalid("", format!("Invalid {name}.")));
        }
        Ok(all.into_iter().map(|(key, value)| (key, value.into())).collect::<Map<_, _>>().into())
    }

    pub(super) fn reject_unknown(self) -> Result<(), Refusal> {
        let unknown = |name| invalid("parameter_unknown", format!("Received unknown parameter: {name}"));
        self.0.into_iter().next().map_or(Ok(()), |(name, _)| Err(unknown(name)))
    }
}
