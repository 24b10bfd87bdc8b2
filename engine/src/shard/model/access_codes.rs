//! Model of moved, released and revoked access codes, and of the shared code.

use super::Model;
use super::show::ModelTicketState;
use super::validation::{bounds, check_text_len};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone, Default)]
pub(super) struct ModelAccessCodes {
    /// By the sale that owns the codes.
    shared: BTreeMap<ShowtimeId, SharedCode>,
    /// The latest code of each sale, even if it was removed.
    latest: BTreeMap<ShowtimeId, Fingerprint>,
    /// Every order that was placed with the latest shared code of its sale.
    pub(super) shared_orders: BTreeSet<OrderId>,
    /// The users who last qualified with a shared code.
    pub(super) with_shared: BTreeSet<(ShowtimeId, u128)>,
    /// The users who lost their code after a missed call.
    pub(super) revoked: BTreeSet<(ShowtimeId, u128)>,
    /// The orders of each code's former holders, by the sale that owns the code.
    pub(super) released_orders: BTreeMap<(ShowtimeId, u128), BTreeSet<OrderId>>,
    /// The code with which a user last qualified, if it had such orders.
    pub(super) with_released: BTreeMap<(ShowtimeId, u128), u128>,
}

impl ModelAccessCodes {
    /// Records how a user has qualified.
    pub(super) fn mark(&mut self, id: ShowtimeId, user: UserId, is_shared: bool) {
        self.revoked.remove(&(id, user.0));
        self.with_released.remove(&(id, user.0));
        self.with_shared.remove(&(id, user.0));
        self.with_shared.extend(is_shared.then_some((id, user.0)));
    }
}

impl Model {
    /// Each sale with the same codes, with each id of the holder.
    fn holder_ids(&self, id: ShowtimeId, holder: UserId) -> Vec<(ShowtimeId, UserId)> {
        let sales = self.shows.keys().copied().filter(|&it| self.code_owner(it) == self.code_owner(id));
        sales.flat_map(|sale| self.linked_users(holder).into_iter().map(move |user| (sale, user))).collect()
    }

    fn holds_without_order(&self, id: ShowtimeId, user: UserId) -> Vec<HoldId> {
        let theirs = self.holds.iter().filter(|(hold, it)| {
            self.queue_of_hold(**hold, it.showtime) == id && it.user == user && it.order.is_none()
        });
        theirs.map(|(&hold, _)| hold).collect()
    }

    pub(super) fn code_use(&self, id: ShowtimeId, holder: UserId) -> AccessCodeView {
        let ids = self.holder_ids(id, holder);
        let place_of = |&(sale, user): &(ShowtimeId, UserId)| {
            let show = &self.shows[&sale];
            let (number, state) = show.last_ticket(user)?;
            let has_place = show.has_queue_position(user) || *state == ModelTicketState::Missed;
            (has_place && !self.jobs.replaced.contains(&sale)).then(|| self.ticket_view(sale, number))
        };
        let orders = self.orders.iter().filter(|it| ids.contains(&(self.queue_of_hold(it.hold, it.showtime), it.user)));
        AccessCodeView {
            is_entered: true,
            ticket: ids.iter().rev().find_map(place_of),
            has_hold: ids.iter().any(|&(sale, user)| !self.holds_without_order(sale, user).is_empty()),
            is_on_waitlist: self.entries.iter().any(|it| ids.contains(&(self.queue_of(it.showtime), it.user))),
            orders: orders.filter(|it| it.state != OrderState::Canceled).map(|it| it.order).collect(),
        }
    }

    pub(super) fn disqualify(&mut self, id: ShowtimeId, holder: UserId) {
        for (sale, user) in self.holder_ids(id, holder) {
            self.identity.passed.remove(&(sale, user.0));
        }
    }

    pub(super) fn release_code(&mut self, id: ShowtimeId, code: u128) -> Result<Outcome, Refusal> {
        self.permanent_show(id)?;
        let owner = self.code_owner(id);
        let claim = self.identity.claims.get_mut(&(owner, code)).ok_or(Denial::NoSuchCode)?;
        let Some(holder) = claim.take() else { return Ok(Outcome::Done) };
        let orders = self.code_use(id, holder).orders;
        if self.level >= 7 && !orders.is_empty() {
            self.identity.codes.released_orders.entry((owner, code)).or_default().extend(orders);
        }
        let gate = self.identity.gates.entry(owner).or_default();
        gate.codes_used = gate.codes_used.saturating_sub(1);
        self.disqualify(id, holder);
        for (sale, user) in self.holder_ids(id, holder) {
            if self.is_eligible(sale, user) {
                continue;
            }
            let mut entries = self.entries.clone();
            entries.retain(|it| self.queue_of(it.showtime) == sale && it.user == user);
            entries.sort_by_key(|it| it.showtime);
            for entry in entries {
                self.revoke_entry(entry.id, user, EntryEnding::Revoked);
            }
            let show = &self.shows[&sale];
            match show.last_ticket(user) {
                Some((number, _)) if show.has_queue_position(user) => {
                    self.leave(&LeaveQueue { showtime: sale, user, ticket: TicketNumber(number) })?;
                }
                Some((_, ModelTicketState::Missed)) => {
                    self.identity.codes.mark(sale, user, false);
                    self.identity.codes.revoked.insert((sale, user.0));
                }
                _ => {}
            }
            self.holds_without_order(sale, user).into_iter().for_each(|hold| self.release_hold(hold));
        }
        Ok(Outcome::Done)
    }

    pub(super) fn taken_by_former_holders(&self, id: ShowtimeId, sale: ShowtimeId, user: UserId) -> u32 {
        let ids = self.linked_users(user);
        let codes = &self.identity.codes;
        let mut inherited = BTreeSet::<OrderId>::new();
        for (&(gate, marked), &code) in &codes.with_released {
            let key = (self.code_owner(gate), code);
            let holds_it = self.identity.claims.get(&key).copied().flatten().is_some_and(|it| ids.contains(&it));
            let is_here = gate == id || self.tour_of(id).is_some() && self.tour_of(id) == self.tour_of(gate);
            if is_here && holds_it && ids.contains(&UserId(marked)) {
                inherited.extend(codes.released_orders.get(&key).into_iter().flatten());
            }
        }
        let counts = |order: &&OrderView| {
            let is_live = matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
            is_live && order.showtime == sale && inherited.contains(&order.order) && !ids.contains(&order.user)
        };
        self.orders.iter().filter(counts).map(|order| super::count_places(&order.places)).sum()
    }

    pub(super) fn next_holder_of_code(&self, order: &OrderView) -> Option<UserId> {
        let (key, _) = self.identity.codes.released_orders.iter().find(|it| it.1.contains(&order.order))?;
        self.identity.claims.get(key).copied().flatten()
    }

    pub(super) fn set_shared_code(&mut self, id: ShowtimeId, code: &Option<SharedCode>) -> Result<Outcome, Refusal> {
        if let Some(code) = code {
            check_text_len("code", &code.text, 1, 40)?;
            if code.orders_max == Some(0) {
                return Err(bounds("maxOrders", "it is 0"));
            }
        }
        self.permanent_show(id)?;
        let owner = self.code_owner(id);
        if let Some(code) = code
            && self.identity.codes.latest.insert(owner, code.fingerprint) != Some(code.fingerprint)
        {
            let theirs =
                self.orders.iter().filter(|it| self.code_owner(self.queue_of_hold(it.hold, it.showtime)) == owner);
            let earlier: Vec<_> = theirs.map(|it| it.order).collect();
            self.identity.codes.shared_orders.retain(|it| !earlier.contains(it));
        }
        self.identity.codes.shared.remove(&owner);
        self.identity.codes.shared.extend(code.clone().map(|code| (owner, code)));
        Ok(Outcome::Done)
    }

    /// An order counts unless it ended unpaid.
    pub(super) fn shared_code(&self, id: ShowtimeId) -> SharedCodeView {
        let owner = self.code_owner(id);
        let counts = |order: &&OrderView| {
            let is_live = matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
            self.identity.codes.shared_orders.contains(&order.order)
                && self.code_owner(self.queue_of_hold(order.hold, order.showtime)) == owner
                && (is_live || order.places == Places::default())
        };
        let orders = self.orders.iter().filter(counts).count() as u32;
        SharedCodeView { code: self.identity.codes.shared.get(&owner).cloned(), orders }
    }

    pub(super) fn is_shared_code_available(&self, id: ShowtimeId) -> bool {
        let SharedCodeView { code, orders } = self.shared_code(id);
        code.is_some_and(|it| orders < it.orders_max.unwrap_or(u32::MAX))
    }

    pub(super) fn has_only_shared_code(&self, id: ShowtimeId, user: UserId) -> bool {
        let GateView { gate, version, .. } = self.gate(id);
        let (with_shared, others): (Vec<_>, Vec<_>) =
            self.linked_users(user).into_iter().partition(|it| self.identity.codes.with_shared.contains(&(id, it.0)));
        let has_own = others.iter().any(|it| self.identity.passed.get(&(id, it.0)) == Some(&version));
        gate.admits == SaleAudience::Invited && !with_shared.is_empty() && !has_own
    }

    pub(super) fn orders_with_shared_code(&self, id: HoldId) -> bool {
        let hold = &self.holds[&id];
        hold.channel.is_none() && self.has_only_shared_code(self.queue_of_hold(id, hold.showtime), hold.user)
    }

    pub(super) fn has_used_up_shared_code(&self, order: &OrderView) -> bool {
        self.identity.codes.shared_orders.contains(&order.order)
            && !self.is_shared_code_available(self.queue_of_hold(order.hold, order.showtime))
    }
}
