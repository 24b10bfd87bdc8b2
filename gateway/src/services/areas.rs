//! Areas for standing: how many places each has in one showtime, and how many of them are kept back.

use super::write_result::{Conclude, Done};
use super::state::Desk;
use crate::common::error::{Fault, no_such_showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use vestibule_cluster::Consistency;
use vestibule_engine::{AreaCounts, AreaSize, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId, SizeArea};

/// An area as its house sees it.
pub(crate) struct AreaNow {
    pub(crate) name: String,
    pub(crate) size: AreaSize,
    pub(crate) counts: AreaCounts,
}

impl Desk {
    /// The areas of a showtime, in the order of the layout.
    pub(crate) async fn see_areas(&self, caller: Caller, id: ShowtimeId) -> Result<Vec<AreaNow>, Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        if showtime.layout.map.areas.is_empty() {
            return Ok(Vec::new());
        }
        let (answer, _) = self.cluster.ask_shard(id.group(), &ShardQuery::Seats(id), Consistency::Linearizable).await?;
        let ShardAnswer::Seats(Some(seats)) = answer else { return Err(no_such_showtime()) };
        let mut sizes = self.cluster.area_sizes(id).await?.into_iter();
        let areas = showtime.layout.map.areas.iter().zip(seats.areas).map(|(area, counts)| {
            let size = sizes.next().unwrap_or(AreaSize { capacity: counts.capacity, kept_back: 0 });
            AreaNow { name: area.name.clone(), size, counts }
        });
        Ok(areas.collect())
    }

    /// Changes the capacity of an area, what is kept back of it, or both.
    pub(crate) async fn size_area(
        &self,
        caller: Caller,
        id: ShowtimeId,
        name: &str,
        [capacity, kept_back]: [Option<u32>; 2],
        key: &IdempotencyKey,
    ) -> Result<Done<()>, Fault> {
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        let area = showtime.layout.map.area_id(name).ok_or_else(|| Fault::UnknownArea { area: name.to_owned() })?;
        let command = ShardCommand::SizeArea(SizeArea { showtime: id, area, capacity, kept_back });
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, organiser.user), command).await?;
        showtime.changed(applied.position.index);
        applied.done(None, |_| Ok(()))
    }
}
