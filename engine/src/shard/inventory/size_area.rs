//! `SizeArea`: changes an area's capacity during a sale.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::{AREA_CAPACITY_MAX, AreaId, AreaSize, Event, Outcome, Refusal, ShowtimeId, SizeArea};

impl Shard {
    pub(crate) fn size_area(&mut self, args: &SizeArea, events: &mut Events) -> Result<Outcome, Refusal> {
        let (before, size) = self.check_area_size(args)?;

        if size != before {
            self.forget_withheld_places(args.showtime, args.area);
            self.resize_area(args.showtime, args.area, size, events);
            self.freed.insert(args.showtime);
        }
        Ok(Outcome::Done)
    }

    /// The size before and after the change.
    pub(in crate::shard) fn check_area_size(&self, args: &SizeArea) -> Result<(AreaSize, AreaSize), Refusal> {
        if let Some(capacity) = args.capacity.filter(|capacity| *capacity > AREA_CAPACITY_MAX) {
            return Err(Refusal::out_of_bounds("capacity", format!("{capacity} is more than {AREA_CAPACITY_MAX}")));
        }
        let showtime = self.showtime(args.showtime)?;
        let area = self.own_area_sizes(args.showtime).into_iter().zip(&showtime.areas).nth(args.area.0.into());
        let (before, counts) = area.ok_or(Refusal::NoSuchArea(args.area))?;
        let capacity = args.capacity.unwrap_or(before.capacity);
        let blocked = args.kept_back.unwrap_or(before.kept_back);
        let taken = counts.held + counts.sold;
        if capacity < taken.saturating_add(blocked) {
            let reason = format!("{capacity} places are too few for {taken} held or sold and {blocked} kept back");
            return Err(Refusal::out_of_bounds("capacity", reason));
        }
        Ok((before, AreaSize { capacity, kept_back: blocked }))
    }

    pub(super) fn resize_area(&mut self, id: ShowtimeId, area: AreaId, size: AreaSize, events: &mut Events) {
        self.showtime_mut(id).size_area(area, size);
        events.push(id, Event::AreaSized { area, size });
    }
}
