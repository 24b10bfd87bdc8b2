//! Replacing and copying showtimes. When a showtime replaces others, their sales end and their buyers keep their seats
//! in the new one. A copy inherits its original's blocked seats.
//!
//! Only the directory records which showtime replaces which. So the gateway or controller that sets up the new showtime
//! first fetches its [`Inheritance`].

use crate::admin::AdminError;
use crate::{Cluster, Consistency};
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    AREA_CAPACITY_MAX, AreaCounts, AreaId, AreaSize, BlockView, CloseQueue, ENDED_BLOCK_REASON, Envelope, GetAreaSizes,
    GetBlocks, GetSeats, GetSoldByChannel, GetSuccession, OCCUPIED_BLOCK_REASON, Outcome, PLAN_BLOCK_REASON, Refusal,
    RoutedQuery, SeatId, SeatMap, Shard, ShardCommand, ShowtimeChange, ShowtimeId, Succession,
};

/// The block reason for seats that were sold in the replaced sale.
pub const SOLD_BEFORE: &str = "sold in the sale that this one replaced";
/// The maximum number of seats that one command blocks.
const SEATS_MAX: usize = 10_000;
/// The state bytes that mark a seat as held or sold: see [`SeatsView`](vestibule_engine::SeatsView).
const TAKEN_STATES: [u8; 2] = [1, 2];

/// The blocked and taken seats that a showtime inherits from the showtimes it replaces.
#[derive(Debug, Default)]
pub struct Inheritance {
    /// The blocked seats, followed by the held or sold seats.
    blocks: Vec<BlockView>,
    /// The held or sold places of each standing area.
    areas: Vec<u32>,
    /// The total and blocked places of each standing area.
    sizes: Vec<AreaSize>,
    /// The sales that have ended, and the log index of each end.
    ended: Vec<(ShowtimeId, u64)>,
}

/// Ends the sales that a new showtime replaces, so that no more seats can be taken there, and returns what it inherits.
/// Idempotent.
pub async fn inherit(
    cluster: &dyn Cluster,
    showtime: ShowtimeId,
    timeout: Duration,
) -> Result<Inheritance, AdminError> {
    let (replaced, original) = query_origins(cluster, showtime, timeout).await?;
    let mut inheritance = match original {
        Some(original) => inherit_from_original(cluster, original, timeout).await?,
        None => Inheritance::default(),
    };
    for old in replaced {
        let close = Envelope { request: None, command: ShardCommand::CloseQueue(CloseQueue { showtime: old }) };
        let (reply, position) = cluster.propose::<Shard>(old.group(), &close, timeout).await?;
        reply.result.map_err(AdminError::Refused)?;
        inheritance.ended.push((old, position.index));
        inheritance.blocks.extend(read(cluster, GetBlocks(old), timeout).await?.into_iter().flatten());
        inheritance.merge_area_sizes(read(cluster, GetAreaSizes(old), timeout).await?);
        if let Some(seats) = read(cluster, GetSeats(old), timeout).await? {
            inheritance.add_taken_seats(&seats.states, &seats.areas);
        }
    }
    Ok(inheritance)
}

/// The showtimes that this one replaces, and the original if it is a copy.
async fn query_origins(
    cluster: &dyn Cluster,
    showtime: ShowtimeId,
    timeout: Duration,
) -> Result<(Vec<ShowtimeId>, Option<ShowtimeId>), AdminError> {
    let Succession { replaced, original, .. } = read(cluster, GetSuccession(showtime), timeout).await?;
    Ok((replaced, original))
}

async fn read<Q: RoutedQuery>(cluster: &dyn Cluster, query: Q, timeout: Duration) -> Result<Q::Answer, AdminError> {
    Ok(cluster.ask(query, Consistency::Linearizable, timeout).await?)
}

/// Returns the inheritance of a copied showtime. Seats that the original blocks because a replaced sale had sold them
/// are free in the copy, which has a different date.
async fn inherit_from_original(
    cluster: &dyn Cluster,
    id: ShowtimeId,
    timeout: Duration,
) -> Result<Inheritance, AdminError> {
    let mut inheritance = Inheritance::default();
    inheritance.blocks.extend(read(cluster, GetSoldByChannel(id), timeout).await?.into_iter().flatten());
    inheritance.blocks.extend(read(cluster, GetBlocks(id), timeout).await?.into_iter().flatten());
    inheritance.sizes = read(cluster, GetAreaSizes(id), timeout).await?;
    inheritance.blocks.retain(|block| {
        ![SOLD_BEFORE, PLAN_BLOCK_REASON, OCCUPIED_BLOCK_REASON, ENDED_BLOCK_REASON].contains(&&*block.reason)
    });
    let mut earlier = query_origins(cluster, id, timeout).await?.0;
    while let Some(old) = earlier.pop().filter(|_| !inheritance.sizes.is_empty()) {
        if let Some(seats) = read(cluster, GetSeats(old), timeout).await? {
            for (size, area) in inheritance.sizes.iter_mut().zip(seats.areas) {
                size.capacity = (size.capacity + area.sold).min(AREA_CAPACITY_MAX);
            }
        }
        earlier.extend(query_origins(cluster, old, timeout).await?.0);
    }
    Ok(inheritance)
}

impl Inheritance {
    /// What a copy of this showtime inherits: its blocks and area sizes, but not its sales.
    pub async fn of_copy(cluster: &dyn Cluster, original: ShowtimeId, timeout: Duration) -> Result<Self, AdminError> {
        inherit_from_original(cluster, original, timeout).await
    }

    fn merge_area_sizes(&mut self, mut sizes: Vec<AreaSize>) {
        for (size, known) in sizes.iter_mut().zip(&self.sizes).filter(|(size, known)| known.on_sale() < size.on_sale())
        {
            *size = *known;
        }
        self.sizes = sizes;
    }

    fn add_taken_seats(&mut self, states: &[u8], areas: &[AreaCounts]) {
        let seats: Vec<SeatId> = (0..)
            .map(SeatId)
            .zip(states)
            .filter(|(_, state)| TAKEN_STATES.contains(state))
            .map(|(seat, _)| seat)
            .collect();
        if !seats.is_empty() {
            self.blocks.push(BlockView { reason: SOLD_BEFORE.to_owned(), channel: None, seats });
        }
        self.areas.resize(self.areas.len().max(areas.len()), 0);
        for (taken, area) in self.areas.iter_mut().zip(areas) {
            *taken = taken.saturating_add(area.held).saturating_add(area.sold);
        }
    }

    /// The replaced sales, and the log index at which each ended.
    pub fn ended(&self) -> &[(ShowtimeId, u64)] {
        &self.ended
    }

    /// The new showtime's layout. Standing places cannot be blocked individually, so held or sold ones are subtracted
    /// from the capacity.
    pub fn layout(&self, map: &Arc<SeatMap>) -> Arc<SeatMap> {
        if self.areas.iter().all(|taken| *taken == 0) {
            return Arc::clone(map);
        }
        let mut map = SeatMap::clone(map);
        for (area, taken) in map.areas.iter_mut().zip(&self.areas) {
            area.capacity = area.capacity.saturating_sub(*taken);
        }
        Arc::new(map)
    }

    /// Whether the reply to the creation command means that the showtime exists. Another caller may already have
    /// created it with a lower capacity, at a time when the old sale had more holds.
    pub fn is_created(&self, reply: &Result<Outcome, Refusal>) -> bool {
        let by_others = matches!(reply, Err(Refusal::AlreadyExists | Refusal::RequestIdReused));
        reply.is_ok() || by_others && !self.areas.is_empty()
    }

    /// The commands that block seats and standing places in the new showtime. Apply them in order before the sale
    /// opens. `map` is the venue's layout.
    pub fn blocks(&self, showtime: ShowtimeId, map: &SeatMap) -> impl Iterator<Item = ShardCommand> {
        self.changes(map).into_iter().filter_map(move |change| change.to_command(showtime))
    }

    /// Like [`blocks`](Self::blocks), as the changes of a job.
    pub fn changes(&self, map: &SeatMap) -> Vec<ShowtimeChange> {
        let sizes = self.sizes.iter().zip(&map.areas).zip(0..);
        let changed = sizes.filter(|((size, area), _)| size.capacity != area.capacity || size.kept_back > 0);
        let sizes = changed.map(|((size, _), area)| {
            let capacity = size.capacity.saturating_sub(self.areas.get(usize::from(area)).copied().unwrap_or(0));
            ShowtimeChange::AreaSize(AreaId(area), AreaSize { capacity, kept_back: size.kept_back.min(capacity) })
        });
        let blocks = self.blocks.iter().flat_map(|block| {
            block.seats.chunks(SEATS_MAX).map(|seats| {
                let reason = block.reason.clone();
                let channel = block.channel.clone();
                ShowtimeChange::Block(BlockView { seats: seats.to_vec(), reason, channel })
            })
        });
        blocks.chain(sizes).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{Area, Category, CategoryId};

    #[test]
    fn taken_seats_are_not_resold() {
        let category = Category { name: "all".into(), color: String::new() };
        let area = |name: &str| Area { name: name.into(), capacity: 10, category: CategoryId(0) };
        let map = SeatMap::new("Hall".into(), vec![category], Vec::new(), vec![area("floor"), area("gallery")]);
        let map = Arc::new(map.expect("a layout"));
        let counts = |held, sold| AreaCounts { capacity: 10, held, sold };
        let mut inheritance = Inheritance::default();
        assert!(Arc::ptr_eq(&inheritance.layout(&map), &map) && !inheritance.is_created(&Err(Refusal::AlreadyExists)));
        inheritance.add_taken_seats(&[0, 1, 2, 3], &[counts(0, 0), counts(2, 3)]);
        inheritance.add_taken_seats(&[2, 0, 0, 0], &[counts(0, 0), counts(0, 5)]);
        let left: Vec<u32> = inheritance.layout(&map).areas.iter().map(|area| area.capacity).collect();
        assert_eq!(left, [10, 0]);
        inheritance.layout(&map).check().expect("a layout that can be stored");
        let blocked = inheritance.blocks(ShowtimeId(7), &map).map(|command| match command {
            ShardCommand::BlockSeats(request) => request.seats,
            other => panic!("{other:?} blocks nothing"),
        });
        assert_eq!(blocked.collect::<Vec<_>>(), [vec![SeatId(1), SeatId(2)], vec![SeatId(0)]]);
        assert!(inheritance.is_created(&Err(Refusal::AlreadyExists)) && inheritance.is_created(&Ok(Outcome::Done)));
        assert!(!inheritance.is_created(&Err(Refusal::NoSuchVenue)));
    }
}
