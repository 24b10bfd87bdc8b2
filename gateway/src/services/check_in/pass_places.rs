//! The ids and place names of passes, as door staff see them.

use crate::cache::Layout;
use vestibule_engine::{OrderId, SpotId};

/// The place that a pass admits to.
#[derive(Debug, Clone)]
pub(crate) struct PassPlace {
    pub(crate) pass_id: String,
    pub(crate) order: OrderId,
    /// The seat's label, or the name of the standing area.
    pub(crate) seat: String,
    pub(crate) category: String,
}

impl PassPlace {
    /// Returns `None` if the layout has no such place.
    pub(super) fn new(layout: &Layout, order: OrderId, spot: SpotId) -> Option<Self> {
        let (seat, category) = match spot.as_seat() {
            Some(seat) => (layout.index.label(seat)?, layout.index.category(seat)?),
            None => layout.map.area(spot.as_standing()?.0).map(|area| (area.name.as_str(), area.category))?,
        };
        Some(Self {
            pass_id: format!("pass_{}{:08x}", order.to_string().trim_start_matches("order_"), spot.0),
            order,
            seat: seat.to_owned(),
            category: layout.map.category(category)?.name.clone(),
        })
    }
}

/// Splits a pass id into its order and line.
pub(super) fn parse_pass_id(text: &str) -> Option<(OrderId, SpotId)> {
    let (order, spot) = text.strip_prefix("pass_")?.split_at_checked(13)?;
    let is_hex = spot.len() == 8 && spot.bytes().all(|byte| byte.is_ascii_hexdigit());
    let spot = u32::from_str_radix(spot, 16).ok().filter(|_| is_hex)?;
    Some((format!("order_{order}").parse().ok()?, SpotId(spot)))
}
