//! Third-party JSON fields on zones, rows and seats, such as `"wheelchair": true` or `"soldTo": "…"`.

use super::format::{Others, Plan, Seat};
use super::json::Item;
use super::json::{Members, Part};
use super::problems::PlanProblems;
use super::remarks::{Answers, Question, Remarks};
use crate::seat_map::{SEAT_BLOCKED, SEAT_COMPANION, SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE, SEAT_WHEELCHAIR};
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::Range;

/// Fields that only affect drawing.
const DRAWING_FIELDS: [&str; 3] = ["number_of_seats", "displayed", "color"];
/// The `x-vestibule` fields for seat flags.
const FLAG_FIELDS: [(&str, u8); 4] = [
    ("wheelchair", SEAT_WHEELCHAIR),
    ("companion", SEAT_COMPANION),
    ("restrictedView", SEAT_RESTRICTED_VIEW),
    ("stepFree", SEAT_STEP_FREE),
];

/// The seat flags implied by third-party fields, keyed by zone, row and seat. Empty if there are none.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct ThirdPartyFlags(BTreeMap<[usize; 3], u8>);

impl ThirdPartyFlags {
    pub(super) fn read(plan: &Plan, answers: &Answers, warnings: &mut PlanProblems) -> (Self, Vec<Question>) {
        let mut remarks = Remarks::default();
        let mut seats = Vec::new();
        let mut rows = Vec::new();
        let name = |name: &super::json::Scalar| super::problems::excerpt(&name.text().unwrap_or_default());
        for Item { index: z, value: zone } in &plan.zones.items {
            let of_zone = seats.len();
            let section = name(&zone.name);
            for Item { index: r, value: row } in &zone.rows.items {
                let of_row = seats.len();
                for Item { index: s, value: seat } in
                    row.seats.items.iter().filter(|seat| !has_explicit_sale_flag(&seat.value))
                {
                    collect_remarks(&mut remarks, &seat.others, seats.len()..seats.len() + 1);
                    seats.push(([*z, *r, *s], rows.len(), name(&seat.seat_number)));
                }
                collect_remarks(&mut remarks, &row.others, of_row..seats.len());
                rows.push([section.clone(), name(&row.row_number)]);
            }
            collect_remarks(&mut remarks, &zone.others, of_zone..seats.len());
        }
        let name = |at: usize| {
            let (_, row, number) = &seats[at];
            [&*rows[*row][0], &*rows[*row][1], &**number]
        };
        let (flags, questions) = remarks.finish(seats.len(), name, answers, warnings);
        if questions.is_empty() && flags.iter().all(|flags| *flags == 0) {
            return Default::default();
        }
        (Self(seats.into_iter().map(|(at, ..)| at).zip(flags).collect()), questions)
    }

    pub(super) fn flags(&self, at: [usize; 3]) -> u8 {
        self.0.get(&at).copied().unwrap_or_default()
    }

    /// Returns the plan with these flags written as `x-vestibule` fields. `None` if there are none.
    pub(super) fn write_into(&self, json: &str) -> Option<String> {
        self.0.first_key_value()?;
        let mut file: Value = serde_json::from_str(json).ok()?;
        let plan = if file["zones"].is_null() { file.get_mut("layout")? } else { &mut file };
        for (&[z, r, s], flags) in &self.0 {
            let seat = plan.pointer_mut(&format!("/zones/{z}/rows/{r}/seats/{s}"))?.as_object_mut()?;
            let mut ours = seat.get("x-vestibule").and_then(Value::as_object).cloned().unwrap_or_default();
            ours.insert("keptBack".into(), (flags & SEAT_BLOCKED != 0).into());
            ours.extend(
                FLAG_FIELDS.iter().filter(|(_, flag)| flags & flag != 0).map(|&(name, _)| (name.into(), true.into())),
            );
            seat.insert("x-vestibule".into(), ours.into());
        }
        Some(file.to_string())
    }
}

/// Whether `x-vestibule` states if the seat is for sale, in which case third-party fields are ignored.
fn has_explicit_sale_flag(seat: &Seat) -> bool {
    matches!(&seat.ours, Part::Is(Members(ours)) if ours.iter().any(|(name, _)| name == "keptBack"))
}

fn collect_remarks(remarks: &mut Remarks, members: &Others, seats: Range<usize>) {
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    for (name, value) in members.iter().filter(|(name, _)| !DRAWING_FIELDS.contains(&name.as_str())) {
        match value {
            Value::Object(inner) => collect_remarks(remarks, inner, seats.clone()),
            Value::Array(values) => {
                remarks.note(name, &values.iter().map(text).collect::<Vec<_>>().join(", "), seats.clone())
            }
            value => remarks.note(name, &text(value), seats.clone()),
        }
    }
}
