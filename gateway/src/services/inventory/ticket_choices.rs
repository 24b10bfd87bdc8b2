//! Resolves the ticket types that a request names for seats and standing areas.

use crate::cache::Layout;
use crate::common::error::{ServiceError, out_of_bounds};
use std::collections::BTreeMap;
use vestibule_api::bodies::quotes::TicketChoice;
use vestibule_engine::{AreaId, LineId, SEATS_PER_HOLD_MAX, TicketTypeId};

/// Converts choices to the types of a [`TicketSelection`](vestibule_engine::TicketSelection). An area's places are
/// assigned in the order of the choices. Places without a type are left out. The engine checks that the hold has
/// the others.
pub(crate) fn ticket_types_by_line(
    choices: &[TicketChoice],
    layout: &Layout,
) -> Result<Vec<(LineId, TicketTypeId)>, ServiceError> {
    let mut types = Vec::new();
    let mut assigned = BTreeMap::<AreaId, u16>::new();
    for choice in choices {
        let ticket_type = choice.ticket_type.map(TicketTypeId);
        let quantity = choice.quantity.unwrap_or(1);
        if quantity == 0 || quantity.saturating_add(types.len() as u32) > SEATS_PER_HOLD_MAX {
            let reason = format!("each quantity must be positive, and their sum at most {SEATS_PER_HOLD_MAX}");
            return Err(out_of_bounds("tickets", reason));
        }
        match (&choice.seat, &choice.area) {
            (Some(label), None) if quantity == 1 => {
                let unknown = || ServiceError::UnknownSeats { seats: vec![label.clone()] };
                types.push((LineId::seat(layout.index.seat_id(label).ok_or_else(unknown)?), ticket_type));
            }
            (None, Some(name)) => {
                let area = layout.map.area_id(name).ok_or_else(|| ServiceError::UnknownArea { area: name.clone() })?;
                let next = assigned.entry(area).or_default();
                let indexes = *next..*next + quantity as u16;
                *next = indexes.end;
                types.extend(indexes.map(|index| (LineId::standing(area, index), ticket_type)));
            }
            _ => return Err(out_of_bounds("tickets", "each element needs either a seat, or an area and a quantity")),
        }
    }
    Ok(types.into_iter().filter_map(|(line_id, ticket_type)| Some((line_id, ticket_type?))).collect())
}
