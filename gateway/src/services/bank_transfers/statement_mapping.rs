//! Column mappings of CSV statements: their parameters, and the mappings that an organisation has saved.

use super::service::BankTransferService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::optimistic::retry_on_conflict;
use std::collections::BTreeMap;
use vestibule_engine::{Currency, GetSettings, OrganisationId};
use vestibule_payments::bank::statement::{DateFormat, Mapping};

const SETTING: &str = "statement-mappings";
/// With these limits, all saved mappings fit into one setting.
const LAYOUTS_MAX: usize = 8;
const CREDIT_VALUES_LEN_MAX: usize = 200;
const COLUMN_MAX: usize = 256;
const DATE_FORMATS: [(&str, DateFormat); 3] =
    [("dmy", DateFormat::DayFirst), ("mdy", DateFormat::MonthFirst), ("ymd", DateFormat::YearFirst)];
const DECIMAL_SEPARATORS: [(&str, char); 2] = [("point", '.'), ("comma", ',')];

fn columns(mapping: &mut Mapping) -> [(&'static str, &mut Option<usize>); 8] {
    [
        ("dateColumn", &mut mapping.date_column),
        ("amountColumn", &mut mapping.amount_column),
        ("debitColumn", &mut mapping.debit_column),
        ("signColumn", &mut mapping.sign_column),
        ("currencyColumn", &mut mapping.currency_column),
        ("textColumn", &mut mapping.text_column),
        ("payerColumn", &mut mapping.payer_column),
        ("ibanColumn", &mut mapping.iban_column),
    ]
}

/// Parses a mapping from query parameters or form fields, which have the same names. An empty value is not set.
pub(crate) fn parse_mapping<'a>(parameter: impl Fn(&str) -> &'a str) -> Result<Mapping, ServiceError> {
    fn optional<T>(
        (name, text): (&'static str, &str),
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>, ServiceError> {
        let error = || out_of_bounds(name, format!("expected {expected}"));
        Some(text).filter(|text| !text.is_empty()).map(|text| parse(text).ok_or_else(error)).transpose()
    }
    let mut mapping = Mapping::default();
    let named = |name| (name, parameter(name));
    for (name, column) in columns(&mut mapping) {
        let number = |text: &str| text.parse().ok().filter(|&number| number <= COLUMN_MAX);
        *column = optional(named(name), &format!("a column number from 1 to {COLUMN_MAX}, or 0 for none"), number)?;
    }
    mapping.date_format = optional(named("dateFormat"), "dmy, mdy or ymd", |text| {
        DATE_FORMATS.iter().find(|it| it.0 == text).map(|it| it.1)
    })?;
    mapping.decimal_separator = optional(named("decimalSeparator"), "point or comma", |text| {
        DECIMAL_SEPARATORS.iter().find(|it| it.0 == text).map(|it| it.1)
    })?;
    mapping.currency =
        optional(named("currency"), "an ISO 4217 code such as EUR", |text| Currency::new(&text.to_uppercase()))?;
    let values = optional(named("creditValues"), &format!("at most {CREDIT_VALUES_LEN_MAX} characters"), |text| {
        let values = text.split(',').map(str::trim).filter(|value| !value.is_empty()).map(str::to_owned);
        (text.chars().count() <= CREDIT_VALUES_LEN_MAX).then(|| values.collect())
    });
    mapping.credit_values = values?.unwrap_or_default();
    Ok(mapping)
}

/// The inverse of [`parse_mapping`].
pub(crate) fn mapping_parameters(mapping: &Mapping) -> BTreeMap<String, String> {
    let date_format = DATE_FORMATS.iter().find(|it| Some(it.1) == mapping.date_format);
    let separator = DECIMAL_SEPARATORS.iter().find(|it| Some(it.1) == mapping.decimal_separator);
    let others = [
        ("dateFormat", date_format.map(|it| it.0.to_owned())),
        ("decimalSeparator", separator.map(|it| it.0.to_owned())),
        ("currency", mapping.currency.map(|it| it.to_string())),
        ("creditValues", Some(mapping.credit_values.join(","))),
    ];
    let numbers = columns(&mut mapping.clone()).map(|(name, column)| (name, column.map(|it| it.to_string())));
    numbers.into_iter().chain(others).map(|(name, value)| (name.to_owned(), value.unwrap_or_default())).collect()
}

impl BankTransferService {
    /// The saved mappings by layout, newest first.
    pub(super) async fn saved_mappings(
        &self,
        organisation: OrganisationId,
    ) -> Result<Vec<(String, Mapping)>, ServiceError> {
        Ok(self.read_mappings(organisation).await?.0)
    }

    /// The saved mappings, and the version of their setting.
    async fn read_mappings(&self, organisation: OrganisationId) -> Result<(Vec<(String, Mapping)>, u64), ServiceError> {
        let setting = self.ctx.cluster.read(GetSettings(organisation)).await?.remove(SETTING);
        Ok(setting.map(|it| (serde_json::from_str(&it.value.0).unwrap_or_default(), it.version)).unwrap_or_default())
    }

    /// Saves the mapping for files of this layout. An empty mapping removes the saved one.
    pub(super) async fn save_mapping(
        &self,
        organisation: OrganisationId,
        layout: &str,
        mapping: &Mapping,
    ) -> Result<(), ServiceError> {
        retry_on_conflict(|_| async {
            let (before, version) = self.read_mappings(organisation).await?;
            let new = (*mapping != Mapping::default()).then(|| (layout.to_owned(), mapping.clone()));
            let others = before.iter().filter(|(other, _)| other != layout).cloned();
            let all: Vec<_> = new.into_iter().chain(others).take(LAYOUTS_MAX).collect();
            if all == before {
                return Ok(());
            }
            self.ctx.write_setting(organisation, SETTING, version, &all).await
        })
        .await
    }
}
