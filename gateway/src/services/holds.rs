//! Holds: seats kept for a buyer for a while.
//!
//! `basket`: the one hold that pages fill. `offers`: what is proposed if wishes are not simply met. `search`: chooses
//! seats for both.

mod basket;
mod offers;
mod search;

pub(crate) use basket::{Found, Shopper, best_of};
pub(crate) use offers::{Reason, Wishes};

use super::channels::Channel;
use super::write_result::{Conclude, Done};
use super::state::Desk;
use crate::common::error::{Fault, no_such_hold, no_such_showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::cache::{Fact, Layout, Showtime};
use crate::tokens::{Caller, Grant};
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BestSeats, ChangeHold, ExtendHold, HoldAnswer, HoldId, HoldSeats, HoldView, Outcome, Refusal, ReleaseHold,
    SeatChoice, SeatId, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId, TicketNumber, UserId,
};

/// The most seats that a request may name. No sale allows a hold of more than a tenth of this.
const SEATS_NAMED_MAX: usize = 1_000;

/// What a buyer wants to hold, with seats and areas by name.
#[derive(Debug, Clone)]
pub(crate) enum SeatRequest {
    /// These seats, by name; and whether the buyer confirms the need for a wheelchair space or companion seat.
    Seats { labels: Vec<String>, accessible: bool },
    /// The best seats that are free.
    Best(BestSeats),
    /// This many places of an area.
    Area { area: String, quantity: u32 },
}

impl SeatRequest {
    pub(super) fn choice(self, layout: &Layout) -> Result<SeatChoice, Fault> {
        match self {
            Self::Seats { labels, .. } if labels.len() > SEATS_NAMED_MAX => {
                Err(Fault::TooManyNamed { max: SEATS_NAMED_MAX })
            }
            Self::Seats { labels, .. } => {
                let mut seen = BTreeSet::new();
                let mut twice: Vec<&str> =
                    labels.iter().map(String::as_str).filter(|label| !seen.insert(*label)).collect();
                twice.dedup();
                if !twice.is_empty() {
                    // Dropping the duplicate would hold fewer seats than the buyer wants.
                    return Err(Fault::NamedTwice { seats: twice.into_iter().map(str::to_owned).collect() });
                }
                seat_ids(&labels, layout).map(SeatChoice::Named)
            }
            Self::Best(best) => Ok(SeatChoice::Best(best)),
            Self::Area { area, quantity } => {
                let area = layout.map.area_id(&area).ok_or(Fault::UnknownArea { area })?;
                Ok(SeatChoice::Area { area, quantity })
            }
        }
    }
}

/// A hold, with the showtime that names its seats and prices.
pub(crate) struct HeldHere {
    pub(crate) hold: Box<HoldView>,
    pub(crate) showtime: Arc<Showtime>,
}

/// A hold that was made or changed, with a showtime that knows its prices.
async fn held_in(done: Done<Box<HoldView>>, showtime: Arc<Showtime>) -> Done<HeldHere> {
    showtime.know_prices(done.value.hold, &done.value.places, done.value.total).await;
    done.map(|hold| HeldHere { hold, showtime })
}

impl Desk {
    /// Keeps seats for the caller.
    pub(crate) async fn hold_seats(
        &self,
        caller: Caller,
        id: ShowtimeId,
        wanted: SeatRequest,
        channel: Option<Channel>,
        key: &IdempotencyKey,
    ) -> Result<Done<HeldHere>, Fault> {
        key.required()?;
        let ticket = match caller.grant {
            Grant::Admission { showtime, number } if showtime == id => Some(number),
            Grant::Admission { .. } => {
                return Err(Fault::NotAdmitted("this admission is to another showtime"));
            }
            Grant::Place { .. } if !caller.opens(id) => {
                return Err(Fault::NotAdmitted("this token is for another line"));
            }
            // Pages send no admission token. The engine checks whether this ticket was admitted.
            Grant::Access { .. } | Grant::Place { .. } if caller.by_cookie => self.ticket_of(caller.user, id).await?,
            // Without a ticket the engine allows a hold only if there is no line.
            Grant::Access { .. } | Grant::Place { .. } => None,
            Grant::Ticket { .. } => {
                return Err(Fault::NotAdmitted("holding needs the admission token: claim it first"));
            }
        };
        let user = caller.buyer()?;
        let showtime = self.mirror.showtime(id).await?;
        let choice = self.choice(caller, &showtime, wanted, key).await?;
        let channel = channel.map(Channel::into_name);
        let is_accessible = matches!(&choice, SeatChoice::Best(best) if best.accessible || best.companion);
        let command = ShardCommand::HoldSeats(HoldSeats { showtime: id, user, ticket, channel, choice });
        let again = caller.has_credentials().then(|| command.clone());
        let mut applied = self.cluster.shard(id.group(), key.request(&*self.ids, user), command).await?;
        if let Some(command) = again.filter(|_| applied.result == Err(vestibule_engine::Denial::NotEligible.into())) {
            Box::pin(self.pass_gate(caller, id, Default::default())).await?;
            applied = self.cluster.shard(id.group(), key.step("passed").request(&*self.ids, user), command).await?;
        }
        if applied.result == Err(vestibule_engine::Refusal::NoSeatsFit)
            && !is_accessible
            && let Ok(status) = showtime.status().await
            && self.is_only_accessible_left(&showtime, &status).await
        {
            return Err(Fault::OnlyAccessible { replayed: applied.replayed });
        }
        let done = applied.done(Some(&showtime.layout), held)?;
        if !done.replayed {
            self.mirror.hold_made(done.value.hold, user, &showtime);
        }
        Ok(held_in(done, showtime).await)
    }

    /// The seats that a buyer wants, unless they are reserved for others.
    async fn choice(
        &self,
        caller: Caller,
        showtime: &Showtime,
        wanted: SeatRequest,
        key: &IdempotencyKey,
    ) -> Result<SeatChoice, Fault> {
        let needs_accessible = matches!(wanted, SeatRequest::Seats { accessible: true, .. });
        let choice = wanted.choice(&showtime.layout)?;
        if let SeatChoice::Named(seats) = &choice
            && !needs_accessible
            && let Err(fault) = self.check_need(caller, showtime, seats).await
            // They may have been reserved only since. A request that comes again gets its first answer.
            && !self.cluster.remembers(showtime.group(), key.request(&*self.ids, caller.user)).await?
        {
            return Err(fault);
        }
        Ok(choice)
    }

    /// The number of the user's newest ticket.
    async fn ticket_of(&self, user: UserId, showtime: ShowtimeId) -> Result<Option<TicketNumber>, Fault> {
        self.mirror.check_group(showtime.group(), no_such_showtime).await?;
        let query = ShardQuery::TicketOf { showtime, user };
        match self.cluster.ask_shard(showtime.group(), &query, Consistency::Linearizable).await? {
            (ShardAnswer::Ticket(ticket), _) => Ok(ticket.map(|ticket| ticket.number)),
            _ => Err(Fault::internal("asking for a ticket gave something else")),
        }
    }

    /// The showtime of a live hold; `None` if the hold has ended.
    pub(crate) async fn showtime_of_hold(&self, id: HoldId) -> Result<Option<ShowtimeId>, Fault> {
        if self.mirror.check_group(id.group(), no_such_hold).await.is_err() {
            return Ok(None);
        }
        match self.cluster.ask_shard(id.group(), &ShardQuery::Hold(id), Consistency::Linearizable).await? {
            (ShardAnswer::Hold(HoldAnswer::Live(hold)), _) => Ok(Some(hold.showtime)),
            _ => Ok(None),
        }
    }

    /// The user who asks about a hold. Refuses if the hold is known to be somebody else's; if not, the engine decides.
    pub(super) async fn buyer_of_hold(&self, caller: Caller, id: HoldId) -> Result<UserId, Fault> {
        let user = caller.buyer()?;
        self.mirror.check_group(id.group(), no_such_hold).await?;
        let holder = match self.mirror.holder(id) {
            Some(holder) => Some(holder),
            None => self.cluster.holder(id).await?,
        };
        // The engine would reveal that a hold of somebody else has ended.
        match holder {
            Some(holder) if holder.user == user && caller.opens(holder.showtime) => Ok(user),
            Some(_) => Err(no_such_hold()),
            // The holder is not known: the hold ended long ago, or on a level below 2, or never existed.
            None => Ok(user),
        }
    }

    /// A live hold of the caller.
    pub(crate) async fn see_hold(&self, caller: Caller, id: HoldId) -> Result<HeldHere, Fault> {
        let user = self.buyer_of_hold(caller, id).await?;
        let query = ShardQuery::Hold(id);
        let (answer, _) = self.cluster.ask_shard(id.group(), &query, Consistency::Linearizable).await?;
        match answer {
            ShardAnswer::Hold(HoldAnswer::Live(hold)) if hold.user == user && caller.opens(hold.showtime) => {
                let showtime = self.mirror.showtime(hold.showtime).await?;
                showtime.know_prices(id, &hold.places, hold.total).await;
                Ok(HeldHere { hold, showtime })
            }
            ShardAnswer::Hold(HoldAnswer::Gone) => Err(Fault::HoldGone),
            _ => Err(no_such_hold()),
        }
    }

    /// Adds and removes seats of a hold, all or nothing.
    ///
    /// The hold is looked up first, because its showtime is needed to read the names of seats. So a request that is
    /// repeated after the hold has ended gets `hold_gone`, and not the remembered reply.
    pub(crate) async fn change_hold(
        &self,
        caller: Caller,
        id: HoldId,
        add: Option<SeatRequest>,
        remove: Option<SeatRequest>,
        key: &IdempotencyKey,
    ) -> Result<Done<HeldHere>, Fault> {
        key.required()?;
        let HeldHere { hold, showtime } = self.see_hold(caller, id).await?;
        let of = |field: &'static str| move |fault: Fault| fault.of_field(field);
        let add = match add {
            Some(wanted) => Some(self.choice(caller, &showtime, wanted, key).await.map_err(of("add"))?),
            None => None,
        };
        let remove = remove.map(|wanted| wanted.choice(&showtime.layout)).transpose().map_err(of("remove"))?;
        let user = hold.user;
        let command = ShardCommand::ChangeHold(ChangeHold { hold: id, user, add, remove });
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, user), command).await?;
        // The names were found in the layout above, so it is the hold that does not have them.
        let replayed = applied.replayed;
        match applied.result {
            Err(Refusal::NoSuchSeat(seat)) => {
                let seats = showtime.layout.index.label(seat).into_iter().map(str::to_owned).collect();
                return Err(Fault::SeatNotHeld { seats, replayed });
            }
            Err(Refusal::NoSuchArea(_)) => return Err(Fault::AreaNotHeld { replayed }),
            _ => {}
        }
        let done = applied.done(Some(&showtime.layout), held)?;
        // The best free seats may be the ones just given back. Then nothing changed, and the feed delivers no event.
        if !done.replayed && done.value.places != hold.places {
            showtime.answered(Fact::Changed(id));
        }
        Ok(held_in(done, showtime).await)
    }

    /// Extends a hold of the caller.
    pub(crate) async fn extend_hold(
        &self,
        caller: Caller,
        id: HoldId,
        key: &IdempotencyKey,
    ) -> Result<Done<HeldHere>, Fault> {
        let user = self.buyer_of_hold(caller, id).await?;
        let command = ShardCommand::ExtendHold(ExtendHold { hold: id, user });
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, user), command).await?;
        let done = applied.done(None, held)?;
        // A remembered reply may be about a hold that has ended since, whose showtime was not checked above.
        if !caller.opens(done.value.showtime) {
            return Err(no_such_hold());
        }
        let showtime = self.mirror.showtime(done.value.showtime).await?;
        Ok(held_in(done, showtime).await)
    }

    /// Releases a hold.
    pub(crate) async fn release_hold(
        &self,
        caller: Caller,
        id: HoldId,
        key: &IdempotencyKey,
    ) -> Result<Done<()>, Fault> {
        let user = self.buyer_of_hold(caller, id).await?;
        let command = ShardCommand::ReleaseHold(ReleaseHold { hold: id, user });
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, user), command).await?;
        let done = applied.done(None, |_| Ok(()))?;
        if !done.replayed {
            self.mirror.hold_released(id);
        }
        Ok(done)
    }
}

fn held(outcome: Outcome) -> Result<Box<HoldView>, Outcome> {
    if let Outcome::Held { hold } = outcome { Ok(hold) } else { Err(outcome) }
}

/// The ids of seats that are given by name.
pub(crate) fn seat_ids(labels: &[String], layout: &Layout) -> Result<Vec<SeatId>, Fault> {
    let (mut seats, mut unknown) = (Vec::with_capacity(labels.len()), Vec::new());
    for label in labels {
        match layout.index.seat_id(label) {
            Some(seat) => seats.push(seat),
            None => unknown.push(label.clone()),
        }
    }
    if unknown.is_empty() {
        return Ok(seats);
    }
    unknown.truncate(SEATS_NAMED_MAX);
    Err(Fault::UnknownSeats { seats: unknown })
}
