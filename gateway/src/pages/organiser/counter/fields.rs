//! The values of the box office form. They come from a submission, or from the page's URL.

use crate::pages::shared::form::Form;
use std::collections::BTreeMap;
use std::str::FromStr;
use vestibule_engine::{LineId, SEATS_PER_HOLD_MAX, ShowtimeId, TicketSelection, TicketTypeId};

/// `type-{line_id}` is the ticket type of a place in the basket.
const TYPE_PREFIX: &str = "type-";
/// `old-{line_id}` marks a ticket to be exchanged.
const OLD_PREFIX: &str = "old-";
/// The other fields that the page's URL keeps. Personal data stays out of it.
const IN_URL: [&str; 10] = ["hold", "order", "chosen", "sold", "paid", "only", "last", "promo", "from", "channel"];

#[derive(Debug, Clone, Default)]
pub(super) struct Fields(pub(super) BTreeMap<String, String>);

impl Fields {
    pub(super) fn of_form(form: &Form) -> Self {
        Self(form.fields_with_prefix("").map(|(name, value)| (name.to_owned(), value.to_owned())).collect())
    }

    pub(super) fn of_query(query: &str) -> Self {
        Self(form_urlencoded::parse(query.as_bytes()).into_owned().filter(|(name, _)| is_in_url(name)).collect())
    }

    /// The URL at which a GET shows these values.
    pub(super) fn url(&self, id: ShowtimeId) -> String {
        let kept = self.0.iter().filter(|(name, value)| is_in_url(name) && !value.is_empty());
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(kept).finish();
        format!("/organiser/box-office/{id}{}{query}", if query.is_empty() { "" } else { "?" })
    }

    /// A field's value, unless it is missing or empty.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str).filter(|value| !value.is_empty())
    }

    pub(super) fn parsed<T: FromStr>(&self, name: &str) -> Option<T> {
        self.get(name)?.parse().ok()
    }

    pub(super) fn set(&mut self, name: &str, value: impl ToString) {
        self.0.insert(name.to_owned(), value.to_string());
    }

    pub(super) fn remove(&mut self, name: &str) {
        self.0.remove(name);
    }

    /// Keeps only the named fields.
    pub(super) fn keep(&mut self, names: &[&str]) {
        self.0.retain(|name, _| names.contains(&name.as_str()));
    }

    pub(super) fn ticket_type(&self, line_id: LineId) -> Option<TicketTypeId> {
        self.parsed(&type_field(line_id)).map(TicketTypeId)
    }

    /// Replaces the types of all places.
    pub(super) fn set_types(&mut self, types: &[(LineId, TicketTypeId)]) {
        self.0.retain(|name, _| !name.starts_with(TYPE_PREFIX));
        self.0.extend(types.iter().map(|&(line_id, chosen)| (type_field(line_id), chosen.0.to_string())));
    }

    /// Gives each standing place after a released one the type that it had, since their numbers move up.
    pub(super) fn remove_standing_type(&mut self, line_id: LineId) {
        let Some((area, first)) = line_id.as_standing() else { return };
        for index in first..SEATS_PER_HOLD_MAX as u16 {
            let name = type_field(LineId::standing(area, index));
            match self.ticket_type(LineId::standing(area, index + 1)) {
                Some(next) => self.set(&name, next.0),
                None => self.remove(&name),
            }
        }
    }

    pub(super) fn selection(&self) -> TicketSelection {
        let types =
            self.line_ids(TYPE_PREFIX).into_iter().filter_map(|line_id| Some((line_id, self.ticket_type(line_id)?)));
        TicketSelection { types: types.collect(), promo_code: self.get("promo").map(str::to_owned) }
    }

    /// The tickets to be exchanged.
    pub(super) fn old_line_ids(&self) -> Vec<LineId> {
        self.line_ids(OLD_PREFIX)
    }

    fn line_ids(&self, prefix: &str) -> Vec<LineId> {
        self.0.keys().filter_map(|name| name.strip_prefix(prefix)?.parse().ok().map(LineId)).collect()
    }
}

fn type_field(line_id: LineId) -> String {
    format!("{TYPE_PREFIX}{}", line_id.0)
}

fn is_in_url(name: &str) -> bool {
    IN_URL.contains(&name) || name.starts_with(TYPE_PREFIX) || name.starts_with(OLD_PREFIX)
}

/// Parses the numbers of places, separated by commas.
pub(super) fn parse_line_ids(list: &str) -> Vec<LineId> {
    list.split(',').filter_map(|line_id| line_id.parse().ok().map(LineId)).collect()
}
