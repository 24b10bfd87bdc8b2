//! The basket: the hold that a buyer has not ordered yet. All tabs of a browser have the same one.

use super::offers::{Offer, Sight, Wishes};
use super::{HeldHere, SeatRequest};
use crate::services::channels::Channel;
use crate::services::state::Desk;
use crate::common::error::Fault;
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BestSeats, HoldView, Refusal, SEATS_PER_HOLD_MAX, SeatId, SeatState, ShardAnswer, ShardQuery, ShowtimeId,
};

/// How often seats are chosen anew because somebody else was faster.
const TRIES_MAX: usize = 4;

/// Who fills a basket, and by which request.
#[derive(Clone, Copy)]
pub(crate) struct Shopper<'a> {
    pub(crate) caller: Caller,
    pub(crate) showtime: ShowtimeId,
    /// The channel for which the buyer has a code.
    pub(crate) channel: Option<&'a Channel>,
    pub(crate) key: &'a IdempotencyKey,
}

/// How a search ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Found {
    /// The basket has the seats, as of this index in the log.
    Held(u64),
    /// Nothing was changed: the buyer has to decide about an [`Offer`].
    ToOffer,
}

impl Desk {
    /// Adds seats to the basket, or makes one. Gives the log index of the change.
    pub(crate) async fn put_in_basket(
        &self,
        caller: Caller,
        id: ShowtimeId,
        wanted: SeatRequest,
        channel: Option<Channel>,
        key: &IdempotencyKey,
    ) -> Result<u64, Fault> {
        let shopper = Shopper { caller, showtime: id, channel: channel.as_ref(), key };
        let (basket, index) = self.basket(shopper).await?;
        if let Some(here) = basket {
            let changed = match &wanted {
                SeatRequest::Seats { labels, accessible } => {
                    let held = here.showtime.layout.labels(&here.hold.places.seats);
                    let add = labels.iter().filter(|label| !held.contains(&label.as_str())).cloned().collect();
                    self.exchange(shopper, &here, (add, Vec::new()), *accessible).await
                }
                more => {
                    let changed =
                        self.change_hold(shopper.caller, here.hold.hold, Some(more.clone()), None, shopper.key);
                    changed.await.map(|done| Some(done.index))
                }
            };
            match changed {
                // This very request has made the hold.
                Err(Fault::Refused { refusal: Refusal::RequestIdReused, .. }) => {}
                changed => return changed.map(|changed| changed.unwrap_or(index)),
            }
        }
        self.begin_basket(shopper, wanted).await.map(|(_, index)| index)
    }

    /// Puts these seats in place of those in the basket, all or nothing. Places of areas stay.
    pub(crate) async fn swap_seats(
        &self,
        shopper: Shopper<'_>,
        labels: &[String],
        accessible: bool,
    ) -> Result<u64, Fault> {
        let (Some(here), index) = self.basket(shopper).await? else {
            let wanted = SeatRequest::Seats { labels: labels.to_vec(), accessible };
            return self.begin_basket(shopper, wanted).await.map(|(_, index)| index);
        };
        let held = names(&here, &here.hold.places.seats);
        let add = labels.iter().filter(|label| !held.contains(label)).cloned().collect();
        let remove = held.iter().filter(|label| !labels.contains(label)).cloned().collect();
        Ok(self.exchange(shopper, &here, (add, remove), accessible).await?.unwrap_or(index))
    }

    /// Holds the best seats that are exactly as wished, unless the basket has seats already.
    pub(crate) async fn find_seats(&self, shopper: Shopper<'_>, wishes: &Wishes) -> Result<Found, Fault> {
        if wishes.quantity > SEATS_PER_HOLD_MAX {
            return Ok(Found::ToOffer);
        }
        // The engine's search meets plain wishes, and nobody can be faster than it.
        let mut asks_engine = !wishes.wheelchair && shopper.channel.is_none();
        let mut lost = Vec::new();
        for attempt in 0..TRIES_MAX {
            let key = shopper.key.step(&format!("find {attempt}"));
            let (basket, index) = self.basket(shopper).await?;
            if basket.as_ref().is_some_and(|here| !here.hold.places.seats.is_empty()) {
                // After a double click they are the seats that the first click found.
                let request = key.request(&*self.ids, shopper.caller.user);
                let is_repeated = attempt > 0 || self.cluster.remembers(shopper.showtime.group(), request).await?;
                return Ok(if is_repeated { Found::Held(index) } else { Found::ToOffer });
            }
            let wanted = if asks_engine {
                SeatRequest::Best(best_of(wishes))
            } else {
                let (sight, wished) =
                    (self.sight(shopper.showtime, shopper.channel, None, &lost).await?, wishes.clone());
                let layout = Arc::clone(&sight.layout);
                let Some(seats) = self.heavy.run(move || sight.as_wished(&wished)).await? else { break };
                let labels = layout.labels(&seats).into_iter().map(str::to_owned).collect();
                SeatRequest::Seats { labels, accessible: wishes.wheelchair }
            };
            let shopper = Shopper { key: &key, ..shopper };
            let held = match basket {
                Some(_) => {
                    self.put_in_basket(shopper.caller, shopper.showtime, wanted, shopper.channel.cloned(), &key).await
                }
                None => self.begin_basket(shopper, wanted).await.map(|(_, index)| index),
            };
            match held {
                Ok(index) => return Ok(Found::Held(index)),
                Err(Fault::Refused { refusal: Refusal::SeatsUnavailable { seats }, .. }) => lost.extend(seats),
                Err(Fault::Refused { refusal: Refusal::RequestIdReused, .. }) => {}
                // Seats that the engine chooses itself may leave a single one free.
                Err(fault) if fault.code() == Code::LeavesOrphan && wishes.wheelchair && !asks_engine => {
                    asks_engine = true
                }
                Err(fault) if matches!(fault.code(), Code::NoSeatsFit | Code::LeavesOrphan) => break,
                Err(fault) => return Err(fault),
            }
        }
        Ok(Found::ToOffer)
    }

    /// Adds one seat directly beside those in the basket, if it still has the `count` of seats that the buyer saw. So a
    /// request that comes twice adds one.
    pub(crate) async fn add_beside(&self, shopper: Shopper<'_>, count: usize) -> Result<Found, Fault> {
        let mut lost = Vec::new();
        for attempt in 0..TRIES_MAX {
            let key = shopper.key.step(&format!("beside {attempt}"));
            let (basket, index) = self.basket(shopper).await?;
            let Some(here) = basket.filter(|here| here.hold.places.seats.len() == count) else {
                return Ok(Found::Held(index));
            };
            let sight = self.sight(shopper.showtime, shopper.channel, Some(&here.hold), &lost).await?;
            let Some(seats) = self.heavy.run(move || sight.one_beside()).await? else { break };
            // It is a companion seat only beside a wheelchair space that the buyer has.
            match self.exchange(Shopper { key: &key, ..shopper }, &here, (names(&here, &seats), Vec::new()), true).await
            {
                Ok(changed) => return Ok(Found::Held(changed.unwrap_or(index))),
                Err(Fault::Refused { refusal: Refusal::SeatsUnavailable { seats }, .. }) => lost.extend(seats),
                Err(Fault::Refused { refusal: Refusal::RequestIdReused, .. }) => {}
                Err(fault) if fault.code() == Code::LeavesOrphan => break,
                Err(fault) => return Err(fault),
            }
        }
        Ok(Found::ToOffer)
    }

    /// What comes nearest to the wishes or, without any, to one more seat beside those that are held.
    pub(crate) async fn offer_seats(
        &self,
        id: ShowtimeId,
        channel: Option<&Channel>,
        held: Option<&HoldView>,
        wishes: Option<Wishes>,
    ) -> Result<Offer, Fault> {
        let sight = self.sight(id, channel, held, &[]).await?;
        self.heavy.run(move || wishes.map_or_else(|| sight.offer_one_more(), |wishes| sight.offer(&wishes))).await
    }

    /// The seats as this gateway knows them. Those that were `lost` to others count as taken.
    async fn sight(
        &self,
        id: ShowtimeId,
        channel: Option<&Channel>,
        held: Option<&HoldView>,
        lost: &[SeatId],
    ) -> Result<Sight, Fault> {
        let showtime = self.mirror.seats(id).await?;
        showtime.caught_up(None).await;
        let is_strict = showtime.status().await?.view.sale.prevent_orphans;
        let mut opened = match channel {
            Some(channel) => self.seats_of_channel(id, channel).await?,
            None => Vec::new(),
        };
        opened.sort_unstable();
        let seats =
            showtime.seats_view().ok_or_else(|| Fault::Unavailable("the seats are not loaded yet".to_owned()))?;
        let mut states = seats.states;
        for seat in lost {
            if let Some(state) = states.get_mut(seat.0 as usize) {
                *state = SeatState::Held as u8;
            }
        }
        let mut mine = held.map(|hold| hold.places.seats.to_vec()).unwrap_or_default();
        mine.sort_unstable();
        Ok(Sight { layout: Arc::clone(&showtime.layout), states, opened, mine, is_strict })
    }

    /// The basket, and the log index at which it was read.
    async fn basket(&self, Shopper { caller, showtime, .. }: Shopper<'_>) -> Result<(Option<HeldHere>, u64), Fault> {
        self.mirror.showtime(showtime).await?;
        let query = ShardQuery::Buyer { showtime, user: caller.user };
        let (answer, position) = self.cluster.ask_shard(showtime.group(), &query, Consistency::Linearizable).await?;
        let newest = if let ShardAnswer::Buyer(Some(buyer)) = answer { buyer.holds.last().copied() } else { None };
        let basket = match newest {
            Some(hold) => self.see_hold(caller, hold).await.ok().filter(|here| here.hold.order.is_none()),
            None => None,
        };
        Ok((basket, position.index))
    }

    async fn begin_basket(&self, shopper: Shopper<'_>, wanted: SeatRequest) -> Result<(HeldHere, u64), Fault> {
        let Shopper { caller, showtime, channel, key } = shopper;
        self.hold_seats(caller, showtime, wanted, channel.cloned(), key).await.map(|done| (done.value, done.index))
    }

    /// Adds and removes seats, all or nothing. Gives the log index of the change; `None` if there is nothing to change.
    async fn exchange(
        &self,
        shopper: Shopper<'_>,
        here: &HeldHere,
        (add, remove): (Vec<String>, Vec<String>),
        accessible: bool,
    ) -> Result<Option<u64>, Fault> {
        let named = |labels: &[String]| {
            (!labels.is_empty()).then(|| SeatRequest::Seats { labels: labels.to_vec(), accessible })
        };
        if add.is_empty() && remove.is_empty() {
            return Ok(None);
        }
        let changed = self.change_hold(shopper.caller, here.hold.hold, named(&add), named(&remove), shopper.key).await;
        if let (Err(Fault::Refused { refusal: Refusal::SeatsUnavailable { seats }, .. }), Some(channel)) =
            (&changed, shopper.channel)
        {
            let opened = self.seats_of_channel(shopper.showtime, channel).await?;
            if seats.iter().all(|seat| opened.contains(seat)) {
                let kept = names(here, &here.hold.places.seats).into_iter().filter(|label| !remove.contains(label));
                return self.hold_anew(shopper, here, kept.chain(add).collect()).await.map(Some);
            }
        }
        changed.map(|done| Some(done.index))
    }

    /// A hold keeps the channel that it was made through. So one from before the buyer gave a code is released, and
    /// made again with these seats. If they are refused, it is made again as it was.
    async fn hold_anew(&self, shopper: Shopper<'_>, old: &HeldHere, labels: Vec<String>) -> Result<u64, Fault> {
        let step = |name: &str| shopper.key.step(name);
        self.release_hold(shopper.caller, old.hold.hold, &step("release")).await?;
        // The refusal of the change came after the check of the need.
        let seats = |labels| SeatRequest::Seats { labels, accessible: true };
        let made = self.begin_basket(Shopper { key: &step("anew"), ..shopper }, seats(labels)).await;
        let mut again = Vec::new();
        if made.is_err() && !old.hold.places.seats.is_empty() {
            again.push(seats(names(old, &old.hold.places.seats)));
        }
        again.extend(old.hold.places.areas.iter().filter_map(|&(area, quantity)| {
            Some(SeatRequest::Area { area: old.showtime.layout.map.area(area)?.name.clone(), quantity })
        }));
        let (mut hold, mut index) = made.as_ref().map_or((None, 0), |(here, index)| (Some(here.hold.hold), *index));
        for (number, wanted) in again.into_iter().enumerate() {
            let key = step(&format!("again {number}"));
            (hold, index) = match hold {
                Some(id) => (hold, self.change_hold(shopper.caller, id, Some(wanted), None, &key).await?.index),
                None => {
                    let (here, index) = self.begin_basket(Shopper { key: &key, ..shopper }, wanted).await?;
                    (Some(here.hold.hold), index)
                }
            };
        }
        made.map(|_| index)
    }
}

/// The wishes as the engine's search knows them.
pub(crate) fn best_of(wishes: &Wishes) -> BestSeats {
    BestSeats {
        quantity: wishes.quantity,
        category: wishes.category.clone(),
        section: wishes.section.clone(),
        accessible: wishes.wheelchair,
        companion: wishes.wheelchair && wishes.quantity > 1,
        together: true,
    }
}

fn names(here: &HeldHere, seats: &[SeatId]) -> Vec<String> {
    here.showtime.layout.labels(seats).into_iter().map(str::to_owned).collect()
}
