//! The names and conditions that ticket types had when their tickets were sold. A type keeps its id when it is edited.

use crate::shard::Shard;
use crate::shard::attributes::FormerType;
use crate::{
    FORMER_TICKET_TYPES_MAX, LineId, OrderView, Refusal, ShowtimeId, TICKET_TYPES_MAX, TicketType, TicketTypeId,
};

/// A line's type as it was sold. The texts are empty for the full price.
#[derive(Default)]
pub(crate) struct SoldType<'a> {
    /// The id in the scanners' list, where former types follow all possible current ones.
    pub(crate) listed_id: TicketTypeId,
    pub(crate) name: &'a str,
    pub(crate) condition: &'a str,
}

impl Shard {
    pub(in crate::shard) fn former_types(&self, id: ShowtimeId) -> &[FormerType] {
        self.attributes.get(&id).map_or(&[], |it| &it.former_types)
    }

    /// All former types once `new` has replaced the present ones. `None` if the showtime has no orders that need them.
    pub(super) fn former_types_after(
        &self,
        showtime: ShowtimeId,
        new: &[TicketType],
    ) -> Result<Option<Vec<FormerType>>, Refusal> {
        if !self.state.rules().freezes_documents {
            return Ok(None);
        }
        let Some(&last_order) = self.showtimes[&showtime].orders.last() else { return Ok(None) };
        let mut all = self.former_types(showtime).to_vec();
        for ((old, new), id) in self.pricing.types_of(showtime).iter().zip(new).zip((1..).map(TicketTypeId)) {
            if old.name != new.name || old.condition != new.condition {
                all.push(FormerType { id, last_order, name: old.name.clone(), condition: old.condition.clone() });
            }
        }
        if all.len() > FORMER_TICKET_TYPES_MAX {
            return Err(Refusal::AtCapacity { what: "former ticket types".into() });
        }
        Ok(Some(all))
    }

    pub(crate) fn sold_type(&self, order: &OrderView, line_id: LineId, id: TicketTypeId) -> SoldType<'_> {
        let Some(current) = id.find_in(self.pricing.types_of(order.showtime)) else { return SoldType::default() };
        let version =
            self.attributes_of(order.order).and_then(|it| it.type_versions.get(&line_id).copied()).unwrap_or(0);
        let mut former =
            self.former_types(order.showtime).iter().zip(TICKET_TYPES_MAX as u8 + 1..u8::MAX).skip(version as usize);
        match former.find(|(it, _)| it.id == id && it.last_order >= order.order.counter()) {
            Some((it, number)) => {
                SoldType { listed_id: TicketTypeId(number), name: &it.name, condition: &it.condition }
            }
            None => SoldType { listed_id: id, name: &current.name, condition: &current.condition },
        }
    }
}
