//! Personal access codes: `AddCodes`, `WithdrawCodes`, `ReleaseCode` and `RevokeCode`, and what a code's holder has.

use super::CodeMark;
use super::gates::{CODES_MAX, CODES_MAX_BELOW_LEVEL_6, key};
use crate::group_state::Events;
use crate::protocol::validation::check_capacity;
use crate::row::join_u128;
use crate::shard::Shard;
use crate::{
    AccessCodeView, CODES_AT_ONCE_MAX, Denial, EntryEnding, Fingerprint, HoldId, IdentityAnswer, LeaveQueue, OfferId,
    OrderState, OrderView, Outcome, QueueId, Refusal, SharedCodeView, ShowtimeId, UserId,
};
use std::collections::BTreeSet;

fn check_code_count(codes: &[Fingerprint]) -> Result<(), Refusal> {
    if codes.len() > CODES_AT_ONCE_MAX {
        return Err(Refusal::out_of_bounds("codes", format!("there are more than {CODES_AT_ONCE_MAX}")));
    }
    Ok(())
}

impl Shard {
    /// The sale under whose id a sale's access codes are stored and counted.
    pub(super) fn code_owner(&self, id: QueueId) -> QueueId {
        self.attributes.get(&id.showtime()).and_then(|it| it.code_owner).unwrap_or(id)
    }

    /// The codes stay where they are, because there can be too many to move in one step.
    pub(crate) fn share_codes(&mut self, id: ShowtimeId, former: ShowtimeId) -> Result<(), Refusal> {
        self.seated_showtime(former)?;
        if self.tour_of(id).is_some() || self.tour_of(former).is_some() {
            // A tour's codes belong to its rounds.
            return Ok(());
        }
        let id = id.own_queue();
        let owner = self.code_owner(former.own_queue());
        if owner == self.code_owner(id) {
            return Ok(());
        }
        let has_sharers = self.attributes.get(&id.showtime()).is_some_and(|it| !it.code_sharers.is_empty());
        if has_sharers || self.gate_view(id).codes > 0 || self.shared_code_view(id) != SharedCodeView::default() {
            return Err(Refusal::InUse);
        }
        let former_owner = self.code_owner(id);
        self.attributes.get_or_default(former_owner.showtime()).code_sharers.remove(&id);
        self.attributes.get_or_default(owner.showtime()).code_sharers.insert(id);
        self.attributes.get_or_default(id.showtime()).code_owner = Some(owner);
        Ok(())
    }

    pub(super) fn add_codes(&mut self, id: QueueId, codes: &[Fingerprint]) -> Result<Outcome, Refusal> {
        check_code_count(codes)?;
        self.permanent_showtime(id.showtime())?;
        let id = self.code_owner(id);
        let mut view = self.identity.gates.get(&[id.row_key()]).cloned().unwrap_or_default();
        let max = if self.state.rules().has_tours { CODES_MAX } else { CODES_MAX_BELOW_LEVEL_6 };
        check_capacity("invitation codes", (view.codes as usize).saturating_add(codes.len()), max + 1)?;

        for &code in codes {
            if !self.identity.claims.contains_key(&key(id, code)) {
                self.identity.claims.insert(key(id, code), &None);
                view.codes += 1;
            }
        }
        self.identity.gates.insert([id.row_key()], view);
        Ok(Outcome::Done)
    }

    pub(super) fn withdraw_codes(&mut self, id: QueueId, codes: &[Fingerprint]) -> Result<Outcome, Refusal> {
        check_code_count(codes)?;
        self.showtime(id.showtime())?;
        let id = self.code_owner(id);

        for &code in codes {
            if self.identity.claims.get(&key(id, code)) == Some(None) {
                self.identity.claims.remove(key(id, code));
                self.identity
                    .gates
                    .get_mut([id.row_key()])
                    .into_iter()
                    .for_each(|view| view.codes = view.codes.saturating_sub(1));
            }
        }
        Ok(Outcome::Done)
    }

    pub(super) fn unused_codes(&self, id: QueueId, from: Fingerprint, count: u32) -> IdentityAnswer {
        let id = self.code_owner(id);
        let claims = self.identity.claims.iter_from(key(id, from)).take_while(|(key, _)| key[0] == id.row_key());
        let mut rest = claims.map(|([_, high, low], user)| (join_u128([high, low]), user.is_none()));
        let scanned = rest.by_ref().take((count as usize).min(CODES_AT_ONCE_MAX));
        let unused = scanned.filter_map(|(code, is_unused)| is_unused.then_some(code)).collect();
        IdentityAnswer::UnusedCodes(unused, rest.next().map(|(code, _)| code))
    }

    pub(super) fn release_code(
        &mut self,
        id: QueueId,
        code: Fingerprint,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        self.permanent_showtime(id.showtime())?;
        let owner = self.code_owner(id);
        let holder = self.identity.claims.get(&key(owner, code)).ok_or(Denial::NoSuchCode)?;
        let Some(holder) = holder else { return Ok(Outcome::Done) };

        self.keep_orders_of_code(id, code, holder);
        self.identity.claims.insert(key(owner, code), &None);
        let counts = self.identity.gates.get_or_default([owner.row_key()]);
        counts.codes_used = counts.codes_used.saturating_sub(1);
        self.disqualify(id, holder);
        for (sale, user) in self.ids_of_holder(id, holder) {
            if self.check_gate(sale, user).is_err() {
                self.remove_from_sale(sale, user, events);
            }
        }
        Ok(Outcome::Done)
    }

    pub(super) fn revoke_code(
        &mut self,
        id: QueueId,
        code: Fingerprint,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        self.release_code(id, code, events)?;
        self.withdraw_codes(id, &[code])
    }

    /// Each sale that uses the codes of sale `id`, with each id of the holder.
    fn ids_of_holder(&self, id: QueueId, holder: UserId) -> Vec<(QueueId, UserId)> {
        let owner = self.code_owner(id);
        let mut sales = BTreeSet::from([owner]);
        sales.extend(self.attributes.get(&owner.showtime()).into_iter().flat_map(|it| &it.code_sharers));
        let with_ids = |sale| self.identity.linked_ids(holder).map(move |user| (sale, user));
        sales.into_iter().flat_map(with_ids).collect()
    }

    /// Removes the qualification of a code's former holder.
    pub(in crate::shard) fn disqualify(&mut self, id: QueueId, holder: UserId) {
        for (sale, user) in self.ids_of_holder(id, holder) {
            self.identity.passed.remove(key(sale, user.0));
        }
    }

    /// Ends a user's waitlist entry, place and holds without an order.
    fn remove_from_sale(&mut self, id: QueueId, user: UserId, events: &mut Events) {
        for entry in self.waitlist_entries_of(id, user) {
            let entry = OfferId::new(self.state.group, entry);
            self.revoke_entry(entry, user, EntryEnding::Revoked, events);
        }
        let showtime = self.queue(id);
        if let Some(ticket) = showtime.queue.ticket_of(user) {
            if showtime.has_active_ticket(user) {
                self.leave_queue(&LeaveQueue { showtime: id.showtime(), user, ticket }, events)
                    .expect("the ticket is active");
            } else if showtime.queue.has_missed_call(ticket) {
                self.identity.code_marks.insert(key(id, user.0), &CodeMark::Revoked);
            }
        }
        for hold in self.holds_without_order(id, user) {
            self.release_unordered_hold(hold, events);
        }
    }

    fn holds_without_order(&self, id: QueueId, user: UserId) -> Vec<HoldId> {
        let is_basket = |&hold: &HoldId| {
            self.live_hold(hold).is_some_and(|it| it.order.is_none() && self.queue_of_hold(hold, it.showtime) == id)
        };
        self.buyer_view(self.queue(id), user).holds.into_iter().filter(is_basket).collect()
    }

    /// The counters of the waitlist entries that a gate stands for. In a tour, that is the gate of the current round.
    fn waitlist_entries_of(&self, id: QueueId, user: UserId) -> Vec<u64> {
        let sales =
            self.sales_of_queue(id.showtime()).filter(|sale| sale.waitlist.has(user) && self.queue_of(sale.id) == id);
        sales.filter_map(|sale| sale.waitlist.entry_of(user)).collect()
    }

    /// Whether staff took the code away with which this user had joined the queue.
    pub(crate) fn has_revoked_code(&self, id: QueueId, user: UserId) -> bool {
        self.identity.code_marks.get(&key(id, user.0)) == Some(CodeMark::Revoked)
    }

    pub(super) fn use_by_holder(&self, id: QueueId, holder: UserId) -> AccessCodeView {
        let mut view = AccessCodeView { is_entered: true, ..AccessCodeView::default() };
        for (sale, user) in self.ids_of_holder(id, holder) {
            let showtime = self.queue(sale);
            if let Some(ticket) = showtime.queue.ticket_of(user)
                && (showtime.has_active_ticket(user) || showtime.queue.has_missed_call(ticket))
                && !self.is_replaced(sale.showtime())
            {
                view.ticket = Some(self.ticket_view(showtime, ticket));
            }
            view.has_hold |= !self.holds_without_order(sale, user).is_empty();
            view.is_on_waitlist |= !self.waitlist_entries_of(sale, user).is_empty();
            // An expired order counts, because a late payment can still complete it.
            let counts =
                |it: &OrderView| it.state != OrderState::Canceled && self.queue_of_hold(it.hold, it.showtime) == sale;
            let orders = self.buyer_view(showtime, user).orders;
            view.orders.extend(orders.into_iter().filter(|&id| self.order(id).is_ok_and(counts)));
        }
        view.orders.sort_unstable();
        view
    }

    pub(super) fn access_code(&self, id: QueueId, code: Fingerprint) -> Option<AccessCodeView> {
        let holder = self.identity.claims.get(&key(self.code_owner(id), code))?;
        Some(holder.map(|holder| self.use_by_holder(id, holder)).unwrap_or_default())
    }
}
