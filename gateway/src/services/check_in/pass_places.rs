//! The ids and place names of passes, as door staff see them.

use crate::cache::Layout;
use vestibule_api::pass_id::PassId;
use vestibule_engine::{LineId, OrderId};

/// The place that a pass admits to.
#[derive(Debug, Clone)]
pub(crate) struct PassPlace {
    pub(crate) pass_id: String,
    pub(crate) order: OrderId,
    /// The seat's label, or the name of the standing area.
    pub(crate) seat: String,
    pub(crate) category: String,
    /// The name of the ticket type, unless it is the full price.
    pub(crate) type_name: Option<String>,
    /// What the holder must show at the door.
    pub(crate) condition: Option<String>,
}

impl PassPlace {
    /// Returns `None` if the layout has no such place.
    pub(super) fn new(layout: &Layout, order: OrderId, line_id: LineId) -> Option<Self> {
        let (seat, category) = match line_id.as_seat() {
            Some(seat) => (layout.index.label(seat)?, layout.index.category(seat)?),
            None => layout.map.area(line_id.as_standing()?.0).map(|area| (area.name.as_str(), area.category))?,
        };
        Some(Self {
            pass_id: PassId::new(order, line_id).to_string(),
            order,
            seat: seat.to_owned(),
            category: layout.map.category(category)?.name.clone(),
            type_name: None,
            condition: None,
        })
    }

    /// Adds a ticket type. Either text may be empty.
    pub(super) fn with_type(self, name: &str, condition: &str) -> Self {
        let [type_name, condition] = [name, condition].map(|text| (!text.is_empty()).then(|| text.to_owned()));
        Self { type_name, condition, ..self }
    }
}
