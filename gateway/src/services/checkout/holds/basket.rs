//! The basket: a buyer's hold that has no order yet. All tabs of a browser share it.

use super::HoldWithShowtime;
use super::offers::{BuyerSeatView, Offer, SeatPreferences};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::checkout::service::CheckoutService;
use crate::services::inventory::channels::Channel;
use crate::services::inventory::seat_request::SeatRequest;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BestSeats, GetBuyer, HoldView, InGroup, Refusal, RemembersRequest, SEATS_PER_HOLD_MAX, SeatId, SeatState,
    ShowtimeId,
};

/// The maximum number of attempts when other buyers take the chosen seats first.
const ATTEMPTS_MAX: usize = 4;

/// The parameters common to all basket operations.
#[derive(Clone, Copy)]
pub(crate) struct BasketRequest<'a> {
    pub(crate) caller: Caller,
    pub(crate) showtime: ShowtimeId,
    /// The channel for which the buyer has a code.
    pub(crate) channel: Option<&'a Channel>,
    pub(crate) key: &'a IdempotencyKey,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SeatSearchOutcome {
    /// The seats are in the basket as of this log index.
    Held(u64),
    /// Nothing changed: the buyer must accept or decline an [`Offer`].
    NeedsOffer,
}

impl CheckoutService {
    /// Adds seats to the basket, creating it if needed. Returns the log index of the change.
    pub(crate) async fn add_to_basket(
        &self,
        caller: Caller,
        id: ShowtimeId,
        wanted: SeatRequest,
        channel: Option<Channel>,
        key: &IdempotencyKey,
    ) -> Result<u64, ServiceError> {
        let shopper = BasketRequest { caller, showtime: id, channel: channel.as_ref(), key };
        let (basket, index) = self.get_basket(shopper).await?;
        if let Some(current) = basket {
            let changed = match &wanted {
                SeatRequest::Seats { labels, accessible } => {
                    let held = current.showtime.layout.labels(&current.hold.places.seats);
                    let add = labels.iter().filter(|label| !held.contains(&label.as_str())).cloned().collect();
                    self.update_basket_seats(shopper, &current, (add, Vec::new()), *accessible).await
                }
                more => {
                    let changed =
                        self.change_hold(shopper.caller, current.hold.hold, Some(more.clone()), None, shopper.key);
                    changed.await.map(|written| Some(written.index))
                }
            };
            match changed {
                // An earlier attempt of this request created the hold.
                Err(ServiceError::Refused { refusal: Refusal::RequestIdReused, .. }) => {}
                changed => return changed.map(|changed| changed.unwrap_or(index)),
            }
        }
        self.create_basket(shopper, wanted).await.map(|(_, index)| index)
    }

    /// Atomically replaces the seats in the basket. Standing places are kept.
    pub(crate) async fn replace_basket_seats(
        &self,
        shopper: BasketRequest<'_>,
        labels: &[String],
        accessible: bool,
    ) -> Result<u64, ServiceError> {
        let (Some(current), index) = self.get_basket(shopper).await? else {
            let wanted = SeatRequest::Seats { labels: labels.to_vec(), accessible };
            return self.create_basket(shopper, wanted).await.map(|(_, index)| index);
        };
        let held = seat_labels(&current, &current.hold.places.seats);
        let add = labels.iter().filter(|label| !held.contains(label)).cloned().collect();
        let remove = held.iter().filter(|label| !labels.contains(label)).cloned().collect();
        Ok(self.update_basket_seats(shopper, &current, (add, remove), accessible).await?.unwrap_or(index))
    }

    /// Holds the best seats that match the preferences exactly, unless the basket already has seats.
    pub(crate) async fn find_and_hold_seats(
        &self,
        shopper: BasketRequest<'_>,
        preferences: &SeatPreferences,
    ) -> Result<SeatSearchOutcome, ServiceError> {
        if preferences.quantity > SEATS_PER_HOLD_MAX {
            return Ok(SeatSearchOutcome::NeedsOffer);
        }
        // The engine's own search handles simple preferences and cannot race with other buyers.
        let mut use_engine_search = !preferences.wheelchair && shopper.channel.is_none();
        let mut lost = Vec::new();
        for attempt in 0..ATTEMPTS_MAX {
            let key = shopper.key.step(&format!("find {attempt}"));
            let (basket, index) = self.get_basket(shopper).await?;
            if basket.as_ref().is_some_and(|current| !current.hold.places.seats.is_empty()) {
                // After a double click, the basket contains the seats found by the first click.
                let request = key.request_id(&*self.ctx.ids, shopper.caller.user);
                let is_repeated = attempt > 0
                    || self.ctx.cluster.read(InGroup(shopper.showtime.group(), RemembersRequest(request))).await?;
                return Ok(if is_repeated { SeatSearchOutcome::Held(index) } else { SeatSearchOutcome::NeedsOffer });
            }
            let wanted = if use_engine_search {
                SeatRequest::Best(to_best_seats(preferences))
            } else {
                let seat_view = self.buyer_seat_view(shopper.showtime, shopper.channel, None, &lost).await?;
                let wished = preferences.clone();
                let layout = Arc::clone(&seat_view.layout);
                let Some(seats) = self.ctx.blocking_pool.run(move || seat_view.find_exact_match(&wished)).await? else {
                    break;
                };
                let labels = layout.labels(&seats).into_iter().map(str::to_owned).collect();
                SeatRequest::Seats { labels, accessible: preferences.wheelchair }
            };
            let shopper = BasketRequest { key: &key, ..shopper };
            let held = match basket {
                Some(_) => {
                    self.add_to_basket(shopper.caller, shopper.showtime, wanted, shopper.channel.cloned(), &key).await
                }
                None => self.create_basket(shopper, wanted).await.map(|(_, index)| index),
            };
            match held {
                Ok(index) => return Ok(SeatSearchOutcome::Held(index)),
                Err(ServiceError::Refused { refusal: Refusal::SeatsUnavailable { seats }, .. }) => lost.extend(seats),
                Err(ServiceError::Refused { refusal: Refusal::RequestIdReused, .. }) => {}
                // The engine's own selection is allowed to leave an orphan seat.
                Err(error) if error.code() == Code::LeavesOrphan && preferences.wheelchair && !use_engine_search => {
                    use_engine_search = true
                }
                Err(error) if matches!(error.code(), Code::NoSeatsFit | Code::LeavesOrphan) => break,
                Err(error) => return Err(error),
            }
        }
        Ok(SeatSearchOutcome::NeedsOffer)
    }

    /// Adds one seat adjacent to those in the basket, provided the basket still has `count` seats. A duplicate request
    /// therefore adds nothing.
    pub(crate) async fn add_adjacent_seat(
        &self,
        shopper: BasketRequest<'_>,
        count: usize,
    ) -> Result<SeatSearchOutcome, ServiceError> {
        let mut lost = Vec::new();
        for attempt in 0..ATTEMPTS_MAX {
            let key = shopper.key.step(&format!("beside {attempt}"));
            let (basket, index) = self.get_basket(shopper).await?;
            let Some(current) = basket.filter(|current| current.hold.places.seats.len() == count) else {
                return Ok(SeatSearchOutcome::Held(index));
            };
            let seat_view = self.buyer_seat_view(shopper.showtime, shopper.channel, Some(&current.hold), &lost).await?;
            let Some(seats) = self.ctx.blocking_pool.run(move || seat_view.find_adjacent_seat()).await? else { break };
            // No confirmation is needed: a companion seat is only picked if the buyer holds a wheelchair space.
            match self
                .update_basket_seats(
                    BasketRequest { key: &key, ..shopper },
                    &current,
                    (seat_labels(&current, &seats), Vec::new()),
                    true,
                )
                .await
            {
                Ok(changed) => return Ok(SeatSearchOutcome::Held(changed.unwrap_or(index))),
                Err(ServiceError::Refused { refusal: Refusal::SeatsUnavailable { seats }, .. }) => lost.extend(seats),
                Err(ServiceError::Refused { refusal: Refusal::RequestIdReused, .. }) => {}
                Err(error) if error.code() == Code::LeavesOrphan => break,
                Err(error) => return Err(error),
            }
        }
        Ok(SeatSearchOutcome::NeedsOffer)
    }

    /// Offers the closest match to the preferences. Without preferences, offers one more seat near the held ones.
    pub(crate) async fn offer_seats(
        &self,
        id: ShowtimeId,
        channel: Option<&Channel>,
        held: Option<&HoldView>,
        preferences: Option<SeatPreferences>,
    ) -> Result<Offer, ServiceError> {
        let seat_view = self.buyer_seat_view(id, channel, held, &[]).await?;
        self.ctx
            .blocking_pool
            .run(move || {
                preferences.map_or_else(|| seat_view.offer_one_more(), |preferences| seat_view.offer(&preferences))
            })
            .await
    }

    /// Builds the buyer's view from the cached seat states. Seats `lost` to other buyers count as taken.
    async fn buyer_seat_view(
        &self,
        id: ShowtimeId,
        channel: Option<&Channel>,
        held: Option<&HoldView>,
        lost: &[SeatId],
    ) -> Result<BuyerSeatView, ServiceError> {
        let showtime = self.ctx.cache.seats(id).await?;
        showtime.wait_for_feed(None).await;
        let is_strict = showtime.status().await?.view.sale.prevent_orphans;
        let mut opened = match channel {
            Some(channel) => self.inventory.list_channel_seats(id, channel).await?,
            None => Vec::new(),
        };
        opened.sort_unstable();
        let seats = showtime
            .seats_view()
            .ok_or_else(|| ServiceError::Unavailable("the seats are not loaded yet".to_owned()))?;
        let mut states = seats.states;
        for seat in lost {
            if let Some(state) = states.get_mut(seat.0 as usize) {
                *state = SeatState::Held as u8;
            }
        }
        let mut mine = held.map(|hold| hold.places.seats.to_vec()).unwrap_or_default();
        mine.sort_unstable();
        Ok(BuyerSeatView {
            layout: Arc::clone(&showtime.layout),
            states,
            channel_seats: opened,
            basket_seats: mine,
            prevents_orphans: is_strict,
        })
    }

    /// The basket, and the log index at which it was read.
    async fn get_basket(
        &self,
        BasketRequest { caller, showtime, .. }: BasketRequest<'_>,
    ) -> Result<(Option<HoldWithShowtime>, u64), ServiceError> {
        self.ctx.cache.showtime(showtime).await?;
        let query = GetBuyer { showtime, user: caller.user };
        let (buyer, position) = self.ctx.cluster.ask_with_position(query, Consistency::Linearizable).await?;
        let newest = buyer.and_then(|buyer| buyer.holds.last().copied());
        let basket = match newest {
            Some(hold) => self.get_hold(caller, hold).await.ok().filter(|current| current.hold.order.is_none()),
            None => None,
        };
        Ok((basket, position.index))
    }

    async fn create_basket(
        &self,
        shopper: BasketRequest<'_>,
        wanted: SeatRequest,
    ) -> Result<(HoldWithShowtime, u64), ServiceError> {
        let BasketRequest { caller, showtime, channel, key } = shopper;
        self.hold_seats(caller, showtime, wanted, channel.cloned(), key)
            .await
            .map(|written| (written.value, written.index))
    }

    /// Atomically adds and removes seats. Returns the log index of the change, or `None` if there is nothing to change.
    async fn update_basket_seats(
        &self,
        shopper: BasketRequest<'_>,
        current: &HoldWithShowtime,
        (add, remove): (Vec<String>, Vec<String>),
        accessible: bool,
    ) -> Result<Option<u64>, ServiceError> {
        let named = |labels: &[String]| {
            (!labels.is_empty()).then(|| SeatRequest::Seats { labels: labels.to_vec(), accessible })
        };
        if add.is_empty() && remove.is_empty() {
            return Ok(None);
        }
        let changed =
            self.change_hold(shopper.caller, current.hold.hold, named(&add), named(&remove), shopper.key).await;
        if let (Err(ServiceError::Refused { refusal: Refusal::SeatsUnavailable { seats }, .. }), Some(channel)) =
            (&changed, shopper.channel)
        {
            let opened = self.inventory.list_channel_seats(shopper.showtime, channel).await?;
            if seats.iter().all(|seat| opened.contains(seat)) {
                let kept = seat_labels(current, &current.hold.places.seats)
                    .into_iter()
                    .filter(|label| !remove.contains(label));
                return self.recreate_hold_in_channel(shopper, current, kept.chain(add).collect()).await.map(Some);
            }
        }
        changed.map(|written| Some(written.index))
    }

    /// Releases a hold created before the buyer entered an access code, and recreates it with these seats, because a
    /// hold's channel is fixed. If the new seats are refused, the original seats are held again.
    async fn recreate_hold_in_channel(
        &self,
        shopper: BasketRequest<'_>,
        old: &HoldWithShowtime,
        labels: Vec<String>,
    ) -> Result<u64, ServiceError> {
        let step = |name: &str| shopper.key.step(name);
        self.release_hold(shopper.caller, old.hold.hold, &step("release")).await?;
        // The refused change had already passed the accessible-seat check.
        let seats = |labels| SeatRequest::Seats { labels, accessible: true };
        let made = self.create_basket(BasketRequest { key: &step("anew"), ..shopper }, seats(labels)).await;
        let mut again = Vec::new();
        if made.is_err() && !old.hold.places.seats.is_empty() {
            again.push(seats(seat_labels(old, &old.hold.places.seats)));
        }
        again.extend(old.hold.places.areas.iter().filter_map(|&(area, quantity)| {
            Some(SeatRequest::Area { area: old.showtime.layout.map.area(area)?.name.clone(), quantity })
        }));
        let (mut hold, mut index) =
            made.as_ref().map_or((None, 0), |(current, index)| (Some(current.hold.hold), *index));
        for (number, wanted) in again.into_iter().enumerate() {
            let key = step(&format!("again {number}"));
            if let Some(id) = hold {
                index = self.change_hold(shopper.caller, id, Some(wanted), None, &key).await?.index;
            } else {
                let (current, created_at) = self.create_basket(BasketRequest { key: &key, ..shopper }, wanted).await?;
                hold = Some(current.hold.hold);
                index = created_at;
            }
        }
        made.map(|_| index)
    }
}

/// Converts preferences to the engine's best-available request.
pub(crate) fn to_best_seats(preferences: &SeatPreferences) -> BestSeats {
    BestSeats {
        quantity: preferences.quantity,
        category: preferences.category.clone(),
        section: preferences.section.clone(),
        accessible: preferences.wheelchair,
        companion: preferences.wheelchair && preferences.quantity > 1,
        together: true,
    }
}

fn seat_labels(current: &HoldWithShowtime, seats: &[SeatId]) -> Vec<String> {
    current.showtime.layout.labels(seats).into_iter().map(str::to_owned).collect()
}
