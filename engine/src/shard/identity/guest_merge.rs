//! `Adopt`: merges a guest into the account to which they sign in. The guest's tickets, holds and orders keep their
//! ids. An account and its merged guests share one queue position and one seat limit per sale.
//!
//! They also share one waitlist entry, which gets no offer that would exceed the limit. Seats acquired
//! before the merge are kept, even above the limit.

use super::IdentityState;
use crate::group_state::Events;
use crate::incremental::QueryBudget;
use crate::protocol::validation::check_capacity;
use crate::row::split_u128;
use crate::shard::Shard;
use crate::shard::queue::TicketStanding;
use crate::shard::showtime::Showtime;
use crate::{
    Denial, IdentityAnswer, LeaveQueue, Outcome, QueryStep, Refusal, ResourceId, ShardAnswer, ShowtimeId, UserId,
};
use std::collections::BTreeSet;

/// The maximum number of merged guests per account in one group.
pub(crate) const MERGED_GUESTS_MAX: usize = 64;
const USER_SHOWTIMES_MAX: usize = 200;

impl IdentityState {
    /// The account into which `user` was merged, or else `user`.
    pub(in crate::shard) fn canonical_id(&self, user: UserId) -> UserId {
        self.merged_into.get(&user).copied().unwrap_or(user)
    }

    /// `user`, followed by the guests merged into it.
    pub(crate) fn with_merged_guests(&self, user: UserId) -> impl Iterator<Item = UserId> {
        std::iter::once(user).chain(self.merged_guests.get(&split_u128(user.0)).into_iter().flatten().copied())
    }

    pub(in crate::shard) fn linked_ids(&self, user: UserId) -> impl Iterator<Item = UserId> {
        self.with_merged_guests(self.canonical_id(user))
    }
}

impl Showtime {
    /// Whether the user has an active queue ticket.
    pub(crate) fn has_active_ticket(&self, user: UserId) -> bool {
        self.queue.ticket_of(user).is_some_and(|number| !self.queue.standing(number).is_over())
    }

    /// Ranks a user id by its progress in this sale. A buyer with several ids acts under the one with the lowest value.
    fn id_priority(&self, user: UserId) -> (u8, u64) {
        let ticket = self.queue.ticket_of(user);
        let buyer = self.buyers.get(&user);
        let place = ticket.map(|it| self.queue.public_position(it, self.sale().method).unwrap_or(u64::MAX / 2 + it.0));
        let rank = match ticket.map(|number| self.queue.standing(number)) {
            Some(TicketStanding::Shopping { .. }) => 0,
            Some(TicketStanding::Called { .. }) => 1,
            _ if buyer.is_some_and(|buyer| buyer.holds.iter().next().is_some()) => 2,
            Some(TicketStanding::Prequeue | TicketStanding::Waiting) => 3,
            _ if ticket.is_some_and(|number| self.queue.has_missed_call(number)) => 4,
            _ if buyer.is_some() => 5,
            _ => 6,
        };
        (rank, place.unwrap_or(0))
    }
}

impl Shard {
    pub(super) fn adopt(
        &mut self,
        guest: UserId,
        account: UserId,
        showtimes: &[ShowtimeId],
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        if guest == account || self.identity.canonical_id(account) != account || showtimes.len() > USER_SHOWTIMES_MAX {
            return Err(Refusal::out_of_bounds("heir", "it is a former self, or the showtimes are too many"));
        }
        let earlier_ids: Vec<UserId> = self.identity.with_merged_guests(account).collect();
        // A guest belongs to the first account to which they sign in.
        match self.identity.merged_into.get(&guest) {
            Some(first) if *first != account => return Ok(Outcome::Done),
            Some(_) => {}
            None => {
                let formers: Vec<UserId> = self
                    .identity
                    .with_merged_guests(account)
                    .skip(1)
                    .chain(self.identity.with_merged_guests(guest))
                    .collect();
                check_capacity("former selves of the account", formers.len(), MERGED_GUESTS_MAX + 1)?;
                self.identity.merged_into.extend(formers.iter().map(|guest| (*guest, account)));
                self.identity.merged_guests.remove(split_u128(guest.0));
                self.identity.merged_guests.insert(split_u128(account.0), formers);
            }
        }
        for &id in showtimes {
            let Some(showtime) = self.showtimes.get(&id) else { continue };
            let mut in_line: Vec<UserId> =
                self.identity.with_merged_guests(account).filter(|user| showtime.has_active_ticket(*user)).collect();
            in_line.sort_by_key(|user| showtime.id_priority(*user));
            let later = in_line.into_iter().skip(1).filter_map(|user| Some((user, showtime.queue.ticket_of(user)?)));
            let waits = |(_, ticket): &(_, _)| {
                matches!(showtime.queue.standing(*ticket), TicketStanding::Prequeue | TicketStanding::Waiting)
            };
            for (user, ticket) in later.filter(waits).collect::<Vec<_>>() {
                self.leave_queue(&LeaveQueue { showtime: id, user, ticket }, events).expect("the ticket is waiting");
            }
        }
        self.extend_bars_to_merged_ids(account, &earlier_ids, events);
        Ok(Outcome::Done)
    }

    /// The number of places in a showtime that count towards a buyer's limit in the sale `id`: those of all of their ids,
    /// and those that were ordered with their access code before it was released.
    pub(crate) fn taken_towards_limit(&self, id: ShowtimeId, showtime: &Showtime, user: UserId) -> u32 {
        let inherited = self.taken_by_former_holders(id, showtime.id, user);
        if self.identity.merged_into.is_empty() {
            return inherited.saturating_add(showtime.taken_by(user));
        }
        self.identity.linked_ids(user).map(|user| showtime.taken_by(user)).fold(inherited, u32::saturating_add)
    }

    /// Refuses if `has_one` is true for another of the buyer's ids, so that one person cannot get two positions.
    pub(crate) fn require_single_position(&self, user: UserId, has_one: impl Fn(UserId) -> bool) -> Result<(), Denial> {
        let has_other =
            !self.identity.merged_into.is_empty() && self.identity.linked_ids(user).any(|it| it != user && has_one(it));
        if has_other { Err(Denial::HasPlace) } else { Ok(()) }
    }

    pub(super) fn acting_user(&self, user: UserId, resource: ResourceId) -> UserId {
        if !self.identity.merged_guests.contains_key(&split_u128(user.0)) {
            return user;
        }
        let owner = match resource {
            ResourceId::Showtime(id) => self.showtimes.get(&id).and_then(|showtime| {
                let in_queue = |user| self.queue(self.queue_of_user(id, user)).id_priority(user);
                self.identity
                    .with_merged_guests(user)
                    .min_by_key(|&user| showtime.id_priority(user).min(in_queue(user)))
            }),
            ResourceId::Ticket(id) => {
                self.showtimes.get(&id.queue.showtime()).and_then(|showtime| showtime.queue.owner(id.number))
            }
            ResourceId::Hold(id) => self.holder(id).map(|holder| holder.user),
            ResourceId::Order(id) => self.order(id).ok().map(|order| order.user),
        };
        owner.filter(|owner| self.identity.canonical_id(*owner) == user).unwrap_or(user)
    }

    /// Incrementally finds the showtimes in which any of `users` took part. The scan resumes after `after` for the last
    /// user, then covers the other users.
    pub(super) fn find_user_showtimes(
        &self,
        mut users: Vec<UserId>,
        mut after: Option<ShowtimeId>,
        mut found: BTreeSet<ShowtimeId>,
    ) -> QueryStep<Self> {
        let mut effort = QueryBudget::new(&self.state.bounds);
        while let Some(&user) = users.last() {
            for (id, showtime, cost) in self.showtimes.after(after.take(), Some(user)) {
                let has_passed =
                    self.identity.passed.contains_key(&[id.0, split_u128(user.0)[0], split_u128(user.0)[1]]);
                let knows = |it: &Showtime| {
                    it.queue.ticket_of(user).is_some() || it.buyers.contains_key(&user) || it.waitlist.has(user)
                };
                if has_passed || showtime.is_some_and(knows) {
                    found.insert(id);
                }
                effort.spend(cost);
                if effort.is_spent() {
                    return QueryStep::More(Box::new(move |shard: &Self| {
                        shard.find_user_showtimes(users, Some(id), found)
                    }));
                }
            }
            users.pop();
        }
        let newest = found.into_iter().rev().take(USER_SHOWTIMES_MAX).rev();
        QueryStep::Answer(ShardAnswer::Identity(IdentityAnswer::Traces(newest.collect())))
    }
}
