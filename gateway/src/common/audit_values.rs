//! The settings of a record as texts. The differences between two such lists become audit notes.

use super::audit_notes::{self, Note};
use std::collections::BTreeMap;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{Millis, Money, TaxRate, Timestamp};

/// What the audit log shows instead of a secret.
pub(crate) const MASK: &str = "***";

/// A value as a note stores it. The text is empty if the value is not set.
pub(crate) trait AuditValue {
    fn audit_text(&self) -> String;
}

macro_rules! audit_values {
    ($($type:ty: |$it:ident| $text:expr;)+) => {$(
        impl AuditValue for $type {
            fn audit_text(&self) -> String {
                let $it = self;
                $text
            }
        }
    )+};
}

audit_values! {
    str: |it| it.to_owned();
    String: |it| it.clone();
    Vec<String>: |it| it.join(", ");
    u16: |it| it.to_string();
    u32: |it| it.to_string();
    bool: |it| if *it { "on" } else { "off" }.to_owned();
    Millis: |it| (it.0 / 1_000).to_string();
    Timestamp: |it| it.0.to_string();
    Money: |it| audit_notes::money_text(*it);
    TaxRate: |it| TaxPercent::from(*it).to_string();
}

impl<T: AuditValue> AuditValue for Option<T> {
    fn audit_text(&self) -> String {
        self.as_ref().map(T::audit_text).unwrap_or_default()
    }
}

impl<T: AuditValue + ?Sized> AuditValue for &T {
    fn audit_text(&self) -> String {
        (**self).audit_text()
    }
}

/// An item of a list, such as a ticket type.
#[derive(Default)]
pub(crate) struct Item {
    /// Identifies the item before and after a change.
    pub(crate) key: String,
    pub(crate) label: String,
}

impl Item {
    pub(crate) fn named(name: &str) -> Self {
        Self { key: name.to_owned(), label: name.to_owned() }
    }

    /// A part of this item, such as a ticket type's price in one band.
    pub(crate) fn part(&self, name: &str) -> Self {
        Self { key: format!("{}/{name}", self.key), label: format!("{}, {name}", self.label) }
    }
}

struct Setting {
    field: String,
    key: String,
    label: String,
    /// Only compared, never stored.
    value: String,
    shown: String,
}

/// The settings of one record, in the order in which an entry lists their changes.
#[derive(Default)]
pub(crate) struct AuditValues(Vec<Setting>);

impl AuditValues {
    /// Adds a setting. Its field needs the text `audit-field-{field}`.
    pub(crate) fn add(&mut self, field: &str, value: impl AuditValue) {
        self.add_for(&Item::default(), field, value);
    }

    pub(crate) fn add_for(&mut self, item: &Item, field: &str, value: impl AuditValue) {
        let value = value.audit_text();
        self.push(item, field, value.clone(), value);
    }

    /// Adds a setting whose change is noted with `shown` instead of its value.
    pub(crate) fn add_masked(&mut self, field: &str, value: impl AuditValue, shown: &str) {
        let value = value.audit_text();
        let shown = if value.is_empty() { String::new() } else { shown.to_owned() };
        self.push(&Item::default(), field, value, shown);
    }

    fn push(&mut self, item: &Item, field: &str, value: String, shown: String) {
        self.0.push(Setting {
            field: field.to_owned(),
            key: item.key.clone(),
            label: item.label.clone(),
            value,
            shown,
        });
    }

    fn by_key(&self) -> BTreeMap<(&str, &str), &Setting> {
        self.0.iter().map(|it| ((it.field.as_str(), it.key.as_str()), it)).collect()
    }

    /// Notes every setting that differs in `after`. A setting that one side lacks counts as not set.
    pub(crate) fn note_changes_to(&self, after: &Self) {
        let old = self.by_key();
        let new = after.by_key();
        let removed = self.0.iter().filter(|it| !new.contains_key(&(it.field.as_str(), it.key.as_str())));
        for Setting { field, key, label, .. } in after.0.iter().chain(removed) {
            let sides = [&old, &new].map(|side| side.get(&(field.as_str(), key.as_str())).copied());
            let [old_value, new_value] = sides.map(|side| side.map_or("", |it| it.value.as_str()));
            if old_value != new_value {
                let [before, after] = sides.map(|side| side.map_or("", |it| it.shown.as_str()));
                audit_notes::add(&Note { field, before, after, label });
            }
        }
    }
}

/// Notes how a record has changed. `describe` lists its settings. `None` is a record that does not exist.
pub(crate) fn note_changes<T: ?Sized>(before: Option<&T>, after: Option<&T>, describe: impl Fn(&mut AuditValues, &T)) {
    let [before, after] = [before, after].map(|record| {
        let mut values = AuditValues::default();
        if let Some(record) = record {
            describe(&mut values, record);
        }
        values
    });
    before.note_changes_to(&after);
}
