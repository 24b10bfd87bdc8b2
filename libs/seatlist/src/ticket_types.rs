//! Reads columns with reduced prices as ticket types.

use crate::columns::{Column, Columns, Field};
use crate::line::Line;
use crate::prices::{self, Price};
use std::collections::BTreeMap;
use vestibule_engine::plan::PlanProblems;
use vestibule_engine::{TICKET_TYPE_NAME_LEN_MAX, TICKET_TYPES_MAX, check_text};

/// A ticket type that a seat list names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedTicketType {
    /// The column's title, without words such as “price”.
    pub name: String,
    /// The prices by category name. Categories with no price, or with conflicting prices, are left out.
    pub prices: BTreeMap<String, Price>,
}

#[derive(Default)]
pub(crate) struct TicketTypeColumns(Vec<TypeColumn>);

struct TypeColumn {
    column: Column,
    name: String,
    /// Each category's price, which is `None` after a conflict, and the line where it first appeared.
    prices: BTreeMap<String, (Option<Price>, u64)>,
}

impl TicketTypeColumns {
    /// A list without full prices has no ticket types.
    pub(crate) fn new(columns: &Columns) -> Self {
        let mut found: Vec<TypeColumn> = Vec::new();
        let reduced = columns.reduced_price_columns().filter(|_| columns.at(Field::Price).is_some());
        for column in reduced.take(TICKET_TYPES_MAX) {
            let is_usable = |name: &String| {
                check_text(name, TICKET_TYPE_NAME_LEN_MAX).is_ok()
                    && !found.iter().any(|known| known.name.eq_ignore_ascii_case(name))
            };
            if let Some(name) = column.ticket_type_name().filter(is_usable) {
                found.push(TypeColumn { column: column.clone(), name, prices: BTreeMap::new() });
            }
        }
        Self(found)
    }

    pub(crate) fn reads(&self, column: &Column) -> bool {
        self.0.iter().any(|known| known.column.at == column.at)
    }

    /// Records the reduced prices of a line whose seats are in `category`.
    pub(crate) fn record(&mut self, line: &Line, category: &str, warnings: &mut PlanProblems) {
        for TypeColumn { column, prices: by_category, .. } in &mut self.0 {
            let message = match prices::of_cell(column, line) {
                Some(Ok(_)) if line.cell(column.at).text() == "1" && !column.names_price() => {
                    "1 may mark these seats: add “price” to the title if it is a price".to_owned()
                }
                Some(Ok(price)) => {
                    let entry = by_category.entry(category.to_owned());
                    let (stored, first) = entry.or_insert_with(|| (Some(price.clone()), line.number));
                    let Some(known) = stored.take_if(|known| !known.agrees_with(&price)) else { continue };
                    format!("“{category}” costs {price} here and {known} in line {first}")
                }
                // A text without digits is a remark about the seats.
                Some(Err(reason)) if line.cell(column.at).text().contains(char::is_numeric) => reason,
                _ => continue,
            };
            let place = format!("line {}, column {}", line.number, column.title);
            warnings.push(format!("lines[{}]", line.number), place, message);
        }
    }

    pub(crate) fn finish(self) -> Vec<ListedTicketType> {
        let listed = |TypeColumn { name, prices, .. }| ListedTicketType {
            name,
            prices: prices.into_iter().filter_map(|(category, (price, _))| Some((category, price?))).collect(),
        };
        self.0.into_iter().filter(|column| !column.prices.is_empty()).map(listed).collect()
    }
}
