//! `Adopt`: a guest who signs in stays who they were. An account and its former selves are a *family*, with one place and one
//! limit in each sale.

use super::People;
use crate::group_state::Events;
use crate::incremental::Effort;
use crate::identity::{check_room, halves};
use crate::shard::Shard;
use crate::shard::queue::Standing;
use crate::shard::showtime::Showtime;
use crate::{Denial, LeaveQueue, Look, Outcome, PeopleAnswer, Refusal, ShardAnswer, ShowtimeId, Thing, UserId};
use std::collections::BTreeSet;

/// The most former selves of an account in one group.
const FORMERS_MAX: usize = 64;
const TRACES_MAX: usize = 200;

impl People {
    /// The account that somebody has become, or else they themselves.
    pub(super) fn head(&self, user: UserId) -> UserId {
        self.heirs.get(&user).copied().unwrap_or(user)
    }

    /// Somebody, and who they were before.
    pub(crate) fn selves(&self, user: UserId) -> impl Iterator<Item = UserId> {
        std::iter::once(user).chain(self.formers.get(&halves(user.0)).into_iter().flatten().copied())
    }

    pub(super) fn family(&self, user: UserId) -> impl Iterator<Item = UserId> {
        self.selves(self.head(user))
    }
}

impl Showtime {
    /// Whether somebody has a ticket that is not over.
    pub(crate) fn has_place(&self, user: UserId) -> bool {
        self.line.ticket_of(user).is_some_and(|number| !self.line.standing(number).is_over())
    }

    /// How much of a reason somebody has to act under this id: the lower, the more.
    fn urgency(&self, user: UserId) -> (u8, u64) {
        let (ticket, buyer) = (self.line.ticket_of(user), self.buyers.get(&user));
        let place = ticket.map(|it| self.line.public_place(it, self.sale().method).unwrap_or(u64::MAX / 2 + it.0));
        let rank = match ticket.map(|number| self.line.standing(number)) {
            Some(Standing::Shopping { .. }) => 0,
            Some(Standing::Called { .. }) => 1,
            _ if buyer.is_some_and(|buyer| buyer.holds.iter().next().is_some()) => 2,
            Some(Standing::Prequeue | Standing::Waiting) => 3,
            _ if ticket.is_some_and(|number| self.line.has_missed_call(number)) => 4,
            _ if buyer.is_some() => 5,
            _ => 6,
        };
        (rank, place.unwrap_or(0))
    }
}

impl Shard {
    pub(super) fn adopt(
        &mut self,
        former: UserId,
        heir: UserId,
        showtimes: &[ShowtimeId],
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        if former == heir || self.people.head(heir) != heir || showtimes.len() > TRACES_MAX {
            return Err(Refusal::out_of_bounds("heir", "it is a former self, or the showtimes are too many"));
        }
        // A guest belongs to the first account to which they sign in.
        match self.people.heirs.get(&former) {
            Some(first) if *first != heir => return Ok(Outcome::Done),
            Some(_) => {}
            None => {
                let formers: Vec<UserId> = self.people.selves(heir).skip(1).chain(self.people.selves(former)).collect();
                check_room("former selves of the account", formers.len(), FORMERS_MAX + 1)?;
                self.people.heirs.extend(formers.iter().map(|former| (*former, heir)));
                self.people.formers.remove(halves(former.0));
                self.people.formers.insert(halves(heir.0), formers);
            }
        }
        for &id in showtimes {
            let Some(showtime) = self.showtimes.get(&id) else { continue };
            let mut in_line: Vec<UserId> = self.people.selves(heir).filter(|user| showtime.has_place(*user)).collect();
            in_line.sort_by_key(|user| showtime.urgency(*user));
            let later = in_line.into_iter().skip(1).filter_map(|user| Some((user, showtime.line.ticket_of(user)?)));
            let waits = |(_, ticket): &(_, _)| {
                matches!(showtime.line.standing(*ticket), Standing::Prequeue | Standing::Waiting)
            };
            for (user, ticket) in later.filter(waits).collect::<Vec<_>>() {
                self.leave_queue(&LeaveQueue { showtime: id, user, ticket }, events).expect("the ticket waits");
            }
        }
        Ok(Outcome::Done)
    }

    /// The places that somebody has in a showtime, held and bought, under all of their ids.
    pub(crate) fn taken_by_family(&self, showtime: &Showtime, user: UserId) -> u32 {
        if self.people.heirs.is_empty() {
            return showtime.taken_by(user);
        }
        self.people.family(user).map(|user| showtime.taken_by(user)).fold(0, u32::saturating_add)
    }

    /// Refuses a second place for one person.
    pub(crate) fn check_one_place(&self, user: UserId, has_one: impl Fn(UserId) -> bool) -> Result<(), Denial> {
        let has_other = !self.people.heirs.is_empty() && self.people.family(user).any(|it| it != user && has_one(it));
        if has_other { Err(Denial::HasPlace) } else { Ok(()) }
    }

    pub(super) fn acting(&self, user: UserId, thing: Thing) -> UserId {
        if !self.people.formers.contains_key(&halves(user.0)) {
            return user;
        }
        let owner = match thing {
            Thing::Showtime(id) => {
                self.showtimes.get(&id).and_then(|it| self.people.selves(user).min_by_key(|user| it.urgency(*user)))
            }
            Thing::Ticket(id) => self.showtimes.get(&id.showtime).and_then(|showtime| showtime.line.owner(id.number)),
            Thing::Hold(id) => self.holder(id).map(|holder| holder.user),
            Thing::Order(id) => self.order(id).ok().map(|order| order.user),
        };
        owner.filter(|owner| self.people.head(*owner) == user).unwrap_or(user)
    }

    /// Looks for the last of `users` behind `after`, and then for the others.
    pub(super) fn traces(
        &self,
        mut users: Vec<UserId>,
        mut after: Option<ShowtimeId>,
        mut found: BTreeSet<ShowtimeId>,
    ) -> Look<Self> {
        let mut effort = Effort::new(&self.state.bounds);
        while let Some(&user) = users.last() {
            for (id, showtime, cost) in self.showtimes.after(after.take(), Some(user)) {
                let has_passed = self.people.passed.contains_key(&[id.0, halves(user.0)[0], halves(user.0)[1]]);
                let knows = |it: &Showtime| {
                    it.line.ticket_of(user).is_some() || it.buyers.contains_key(&user) || it.waitlist.has(user)
                };
                if has_passed || showtime.is_some_and(knows) {
                    found.insert(id);
                }
                effort.spend(cost);
                if effort.is_spent() {
                    return Look::More(Box::new(move |shard: &Self| shard.traces(users, Some(id), found)));
                }
            }
            users.pop();
        }
        let newest = found.into_iter().rev().take(TRACES_MAX).rev();
        Look::Answer(ShardAnswer::People(PeopleAnswer::Traces(newest.collect())))
    }
}
