//! A list that a form shows as numbered rows, such as sale phases. Each input's name ends with the number of its row.

use super::form_state::{RejectedForm, form_state};
use crate::pages::shared::edits::Field;
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::visit::Visit;
use vestibule_engine::Timestamp;
use vestibule_web::views::Forms;

/// The names of one row's inputs, without its number, and their values.
pub(super) type Row = Vec<(String, String)>;

/// The saved rows of a list. The button `remove` names the row that it removes.
pub(super) struct RowList {
    pub(super) name: &'static str,
    /// The key of the list's label.
    pub(super) label: &'static str,
    /// How the names of all inputs begin.
    pub(super) prefixes: &'static [&'static str],
    /// The inputs that tell rows apart.
    pub(super) identity: [&'static str; 2],
    pub(super) rows_max: usize,
    pub(super) rows: Vec<Row>,
    /// The rows as a conflict names them.
    pub(super) summaries: Vec<String>,
}

fn numbered(row: &Row, number: usize) -> impl Iterator<Item = (String, String)> {
    row.iter().map(move |(name, value)| (format!("{name}-{number}"), value.clone()))
}

/// Parses a time. A form shows only minutes, so a `saved` time that it shows as this text keeps its exact value.
pub(super) fn parse_time(
    text: &str,
    zone: &VenueTimeZone,
    mut saved: impl Iterator<Item = Timestamp>,
) -> Option<Timestamp> {
    saved.find(|at| zone.format(*at) == text).or_else(|| zone.parse_earlier(text))
}

impl RowList {
    pub(super) fn field(&self) -> Field {
        let inputs = self.rows.iter().enumerate().flat_map(|(number, row)| numbered(row, number)).collect();
        // Removing is an edit: in a list that has changed, the number may be that of another row.
        let prefixes = [self.prefixes, &["remove"]].concat();
        Field::list(self.name, &prefixes, inputs, self.summaries.join("; ")).labelled(self.label)
    }

    /// Like [`form_state`]. After a conflict, it also has the rows that somebody else has added, so that saving again keeps them.
    pub(super) fn form_state(
        &self,
        visit: &mut Visit,
        fields: &[Field],
        rejected: Option<RejectedForm<'_>>,
        done: Option<&str>,
    ) -> Forms {
        let Some(RejectedForm { form, errors }) = rejected else { return form_state(visit, fields, None, done) };
        let mut form = form.clone();
        form.set("remove", Vec::new());
        let mut forms = form_state(visit, fields, Some(RejectedForm { form: &form, errors }), done);
        if visit.has_conflicts() {
            self.add_missing_rows(&mut forms);
        }
        forms
    }

    fn add_missing_rows(&self, forms: &mut Forms) {
        let typed = self.filled_rows(forms);
        let is_typed = |row: &&Row| {
            let mut identity = row.iter().filter(|(name, _)| self.identity.contains(&name.as_str()));
            identity.any(|(name, value)| (0..typed).any(|it| forms.values.get(&format!("{name}-{it}")) == Some(value)))
        };
        let missing: Vec<_> = self.rows.iter().filter(|row| !is_typed(row)).collect();
        for (row, number) in missing.into_iter().zip(typed..self.rows_max) {
            forms.values.extend(numbered(row, number));
        }
    }

    /// The number of rows up to the last one that has a value.
    pub(super) fn filled_rows(&self, forms: &Forms) -> usize {
        let is_input = |name: &str| self.prefixes.iter().any(|prefix| name.starts_with(prefix));
        let filled = forms.values.iter().filter(|(name, value)| is_input(name) && !value.trim().is_empty());
        let numbers = filled.filter_map(|(name, _)| name.rsplit_once('-')?.1.parse::<usize>().ok());
        numbers.filter(|number| *number < self.rows_max).max().map_or(0, |last| last + 1)
    }
}
