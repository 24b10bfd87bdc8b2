//! Holds: temporary seat reservations.
//!
//! `basket` manages the single hold used by the web pages, `offers` proposes alternatives when a request cannot be met
//! exactly, and `search` selects seats for both.

mod basket;
mod offers;
mod search;

pub(crate) use basket::{BasketRequest, SeatSearchOutcome, to_best_seats};
pub(crate) use offers::{SeatOfferReason, SeatPreferences};

use super::service::CheckoutService;
use crate::cache::{SeatWrite, Showtime};
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::inventory::channels::Channel;
use crate::services::inventory::seat_request::SeatRequest;
use crate::tokens::{Caller, Grant};
use futures::FutureExt;
use std::sync::Arc;
use vestibule_cluster::Applied;
use vestibule_engine::{
    ChangeHold, Denial, ExtendHold, GetHold, GetHolder, HoldAnswer, HoldId, HoldView, HoldWithLatestTicket, InGroup,
    Outcome, Refusal, ReleaseHold, RemembersRequest, RequestId, SeatChoice, ShardCommand, ShowtimeId, TicketNumber,
    UserId,
};

/// A hold with its showtime, which provides seat labels and prices.
pub(crate) struct HoldWithShowtime {
    pub(crate) hold: Box<HoldView>,
    pub(crate) showtime: Arc<Showtime>,
}

/// The queue ticket on which a hold relies.
#[derive(Clone, Copy)]
enum QueueTicket {
    Given(Option<TicketNumber>),
    /// Pages send no admission token. The engine checks whether the user's latest ticket was admitted.
    Latest,
}

impl QueueTicket {
    /// The ticket that the caller's token gives for this showtime.
    fn of(caller: Caller, id: ShowtimeId) -> Result<Self, ServiceError> {
        let refuse = |reason| Err(ServiceError::NotAdmitted(reason));
        match caller.grant {
            Grant::Admission { showtime, number } if showtime.is_same_sale(id) => Ok(Self::Given(Some(number))),
            Grant::Admission { .. } => refuse("this admission token is for another showtime"),
            Grant::DeviceLink { .. } if !caller.covers_showtime(id) => refuse("this token is for another queue"),
            Grant::Access { .. } | Grant::DeviceLink { .. } if caller.by_cookie => Ok(Self::Latest),
            // Without a queue ticket, the engine allows a hold only if the sale has no queue.
            Grant::Access { .. } | Grant::DeviceLink { .. } => Ok(Self::Given(None)),
            Grant::Ticket { .. } => refuse("holding seats requires an admission token: claim it first"),
        }
    }
}

/// Pairs a new or changed hold with its showtime, and loads the hold's prices if needed.
async fn attach_showtime(
    written: WriteResult<Box<HoldView>>,
    showtime: Arc<Showtime>,
) -> WriteResult<HoldWithShowtime> {
    showtime.ensure_prices(written.value.hold, &written.value.places, written.value.total).await;
    written.map(|hold| HoldWithShowtime { hold, showtime })
}

impl CheckoutService {
    /// Creates a hold for the caller.
    pub(crate) async fn hold_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        wanted: SeatRequest,
        channel: Option<Channel>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<HoldWithShowtime>, ServiceError> {
        key.required()?;
        let ticket = QueueTicket::of(caller, id)?;
        let user = caller.buyer()?;
        let showtime = self.ctx.cache.showtime(id).await?;
        let choice = self.resolve_seat_request(caller, &showtime, wanted, key).await?;
        let channel = channel.map(Channel::into_name);
        let wants_accessible = matches!(&choice, SeatChoice::Best(best) if best.accessible || best.companion);

        let hold = HoldWithLatestTicket { showtime: id, user, channel, choice };
        let applied = self.send_hold_through_gate(caller, hold, ticket, key).await?;
        if applied.result == Err(Refusal::NoSeatsFit)
            && !wants_accessible
            && let Ok(status) = showtime.status().await
            && status.sale.has_only_accessible
        {
            return Err(ServiceError::OnlyAccessible { replayed: applied.replayed });
        }

        let written = applied.into_write_result(Some(&showtime.layout), extract_hold)?;
        if !written.replayed {
            self.ctx.cache.record_hold(written.value.hold, user, &showtime);
        }
        Ok(attach_showtime(written, showtime).await)
    }

    /// Sends the hold. If the sale is restricted, and the caller's account or shop qualifies them, it passes the gate
    /// and sends the hold again.
    async fn send_hold_through_gate(
        &self,
        caller: Caller,
        hold: HoldWithLatestTicket,
        ticket: QueueTicket,
        key: &IdempotencyKey,
    ) -> Result<Applied, ServiceError> {
        let request = key.request_id(&*self.ctx.ids, hold.user);
        if !caller.has_credentials() {
            return self.send_hold(hold, ticket, request).await;
        }
        let applied = self.send_hold(hold.clone(), ticket, request).await?;
        if applied.result != Err(Denial::NotEligible.into()) {
            return Ok(applied);
        }
        self.queue.pass_gate(caller, hold.showtime, Default::default()).boxed().await?;
        let second_request = key.step("passed").request_id(&*self.ctx.ids, hold.user);
        self.send_hold(hold, ticket, second_request).await
    }

    async fn send_hold(
        &self,
        hold: HoldWithLatestTicket,
        ticket: QueueTicket,
        request: RequestId,
    ) -> Result<Applied, ServiceError> {
        let group = hold.showtime.group();
        let command = match ticket {
            QueueTicket::Given(ticket) => ShardCommand::HoldSeats(hold.with_ticket(ticket)),
            QueueTicket::Latest => ShardCommand::HoldWithLatestTicket(hold),
        };
        Ok(self.ctx.cluster.shard(group, request, command).await?)
    }

    /// Resolves a seat request. Rejects reserved accessible seats unless the buyer confirmed the need.
    async fn resolve_seat_request(
        &self,
        caller: Caller,
        showtime: &Showtime,
        wanted: SeatRequest,
        key: &IdempotencyKey,
    ) -> Result<SeatChoice, ServiceError> {
        let needs_accessible = matches!(wanted, SeatRequest::Seats { accessible: true, .. });
        let choice = wanted.into_choice(&showtime.layout)?;
        if let SeatChoice::Named(seats) = &choice
            && !needs_accessible
            && let Err(error) = self.sales.check_accessible_seats(caller, showtime, seats).await
        {
            // The seats may have become reserved after the first attempt, and a retry must get the original response.
            let request = key.request_id(&*self.ctx.ids, caller.user);
            if !self.ctx.cluster.read(InGroup(showtime.group(), RemembersRequest(request))).await? {
                return Err(error);
            }
        }
        Ok(choice)
    }

    /// The showtime of a live hold; `None` if the hold has ended.
    pub(crate) async fn showtime_of_hold(&self, id: HoldId) -> Result<Option<ShowtimeId>, ServiceError> {
        if self.ctx.cache.check_group(id.group(), no_such_hold).await.is_err() {
            return Ok(None);
        }
        match self.ctx.cluster.read(GetHold(id)).await? {
            HoldAnswer::Live(hold) => Ok(Some(hold.showtime)),
            _ => Ok(None),
        }
    }

    /// Returns the caller's user id, unless the hold is known to belong to another user. If the owner is unknown, the
    /// engine decides.
    pub(super) async fn require_hold_owner(&self, caller: Caller, id: HoldId) -> Result<UserId, ServiceError> {
        let user = caller.buyer()?;
        self.ctx.cache.check_group(id.group(), no_such_hold).await?;
        let holder = match self.ctx.cache.holder(id) {
            Some(holder) => Some(holder),
            None => self.ctx.cluster.read(GetHolder(id)).await?,
        };
        // Checked here because the engine's refusal would reveal that another user's hold has ended.
        match holder {
            Some(holder) if holder.user == user && caller.covers_showtime(holder.showtime) => Ok(user),
            Some(_) => Err(no_such_hold()),
            // The owner is unknown: the hold ended long ago, ended before cluster level 2, or never existed.
            None => Ok(user),
        }
    }

    /// A live hold of the caller.
    pub(crate) async fn get_hold(&self, caller: Caller, id: HoldId) -> Result<HoldWithShowtime, ServiceError> {
        let user = self.require_hold_owner(caller, id).await?;
        match self.ctx.cluster.read(GetHold(id)).await? {
            HoldAnswer::Live(hold) if hold.user == user && caller.covers_showtime(hold.showtime) => {
                let showtime = self.ctx.cache.showtime(hold.showtime).await?;
                showtime.ensure_prices(id, &hold.places, hold.total).await;
                Ok(HoldWithShowtime { hold, showtime })
            }
            HoldAnswer::Gone => Err(ServiceError::HoldGone),
            _ => Err(no_such_hold()),
        }
    }

    /// Atomically adds seats to and removes seats from a hold.
    ///
    /// The hold is read first, because resolving seat labels needs its showtime. A retry after the hold has ended
    /// therefore gets `hold_gone` instead of the original response.
    pub(crate) async fn change_hold(
        &self,
        caller: Caller,
        id: HoldId,
        add: Option<SeatRequest>,
        remove: Option<SeatRequest>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<HoldWithShowtime>, ServiceError> {
        key.required()?;
        let HoldWithShowtime { hold, showtime } = self.get_hold(caller, id).await?;
        let of = |field: &'static str| move |error: ServiceError| error.for_field(field);
        let add = match add {
            Some(wanted) => Some(self.resolve_seat_request(caller, &showtime, wanted, key).await.map_err(of("add"))?),
            None => None,
        };
        let remove = remove.map(|wanted| wanted.into_choice(&showtime.layout)).transpose().map_err(of("remove"))?;
        let user = hold.user;
        let command = ShardCommand::ChangeHold(ChangeHold { hold: id, user, add, remove });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, user), command).await?;
        // The labels exist in the layout, so these refusals mean that the hold does not contain them.
        let replayed = applied.replayed;
        match applied.result {
            Err(Refusal::NoSuchSeat(seat)) => {
                let seats = showtime.layout.index.label(seat).into_iter().map(str::to_owned).collect();
                return Err(ServiceError::SeatNotHeld { seats, replayed });
            }
            Err(Refusal::NoSuchArea(_)) => return Err(ServiceError::AreaNotHeld { replayed }),
            _ => {}
        }
        let written = applied.into_write_result(Some(&showtime.layout), extract_hold)?;
        // The best available seats may be the ones just released. Then nothing changed, and the feed emits no event.
        if !written.replayed && written.value.places != hold.places {
            showtime.record_write(SeatWrite::Changed(id));
        }
        Ok(attach_showtime(written, showtime).await)
    }

    /// Extends a hold of the caller.
    pub(crate) async fn extend_hold(
        &self,
        caller: Caller,
        id: HoldId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<HoldWithShowtime>, ServiceError> {
        let user = self.require_hold_owner(caller, id).await?;
        let command = ShardCommand::ExtendHold(ExtendHold { hold: id, user });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, user), command).await?;
        let written = applied.into_write_result(None, extract_hold)?;
        // A remembered reply may be about a hold that has ended since, whose showtime was not checked above.
        if !caller.covers_showtime(written.value.showtime) {
            return Err(no_such_hold());
        }
        let showtime = self.ctx.cache.showtime(written.value.showtime).await?;
        Ok(attach_showtime(written, showtime).await)
    }

    pub(crate) async fn release_hold(
        &self,
        caller: Caller,
        id: HoldId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let user = self.require_hold_owner(caller, id).await?;
        let command = ShardCommand::ReleaseHold(ReleaseHold { hold: id, user });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, user), command).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        if !written.replayed {
            self.ctx.cache.record_release(id);
        }
        Ok(written)
    }
}

fn extract_hold(outcome: Outcome) -> Result<Box<HoldView>, Outcome> {
    if let Outcome::Held { hold } = outcome { Ok(hold) } else { Err(outcome) }
}
