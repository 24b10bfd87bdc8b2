//! Standing areas: their capacity and blocked places in a showtime.

use super::service::InventoryService;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_engine::{AreaCounts, AreaSize, GetSeats, Patch, SettingValue, ShowtimeId};

/// The organiser's view of a standing area.
pub(crate) struct StandingAreaStatus {
    pub(crate) name: String,
    pub(crate) size: AreaSize,
    pub(crate) counts: AreaCounts,
}

impl InventoryService {
    /// The areas of a showtime, in the order of the layout. Capacities and counts include the places that are taken in replaced
    /// sales.
    pub(crate) async fn list_areas(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Vec<StandingAreaStatus>, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        if showtime.layout.map.areas.is_empty() {
            return Ok(Vec::new());
        }
        let seats = self.ctx.cluster.read(GetSeats(id)).await?.ok_or_else(no_such_showtime)?;
        let mut sizes = self.ctx.read_settings(id).await?.settings.area_sizes().into_iter();
        let areas = showtime.layout.map.areas.iter().zip(seats.areas).map(|(area, counts)| {
            let size = sizes.next().unwrap_or(AreaSize { capacity: counts.capacity, kept_back: 0 });
            StandingAreaStatus { name: area.name.clone(), size, counts }
        });
        let mut areas: Vec<_> = areas.collect();
        for (_, earlier) in self.sales.seats_of_replaced_sales(id).await? {
            for (area, AreaCounts { held, sold, .. }) in areas.iter_mut().zip(earlier.areas) {
                area.size.capacity += held + sold;
                area.counts.capacity += held + sold;
                area.counts.held += held;
                area.counts.sold += sold;
            }
        }
        Ok(areas)
    }

    /// Updates an area's capacity, its number of blocked places, or both. With `read`, a size from
    /// [`Self::list_areas`], it does so only if they still have those values.
    pub(crate) async fn size_area(
        &self,
        caller: Caller,
        id: ShowtimeId,
        name: &str,
        [capacity, blocked]: [Option<u32>; 2],
        read: Option<AreaSize>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let area =
            showtime.layout.map.area_id(name).ok_or_else(|| ServiceError::UnknownArea { area: name.to_owned() })?;
        let earlier = if capacity.is_some() { self.sales.seats_of_replaced_sales(id).await? } else { Vec::new() };
        let earlier = earlier.iter().filter_map(|(_, seats)| seats.areas.get(usize::from(area.0)));
        let taken: u32 = earlier.map(|counts| counts.held + counts.sold).sum();
        let too_small =
            || out_of_bounds("capacity", format!("{taken} places are taken in the sales that this one replaced"));
        let capacity = capacity.map(|all| all.checked_sub(taken).ok_or_else(too_small)).transpose()?;

        let mut patch = Patch::new([]);
        if let Some(capacity) = capacity {
            patch.values.push(SettingValue::AreaCapacity(area, capacity));
            patch.expected.extend(read.map(|it| SettingValue::AreaCapacity(area, it.capacity.saturating_sub(taken))));
        }
        if let Some(blocked) = blocked {
            patch.values.push(SettingValue::AreaBlock(area, blocked));
            patch.expected.extend(read.map(|it| SettingValue::AreaBlock(area, it.kept_back)));
        }
        Ok(self.sales.patch_settings(caller, id, key, patch).await?.map(drop))
    }
}
