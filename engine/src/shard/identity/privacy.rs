//! Personal data erasure and retention: `Erase` and `Forget` remove names, email addresses and shops' data from
//! orders, pass transfers, waitlists and queues, and a tour's signals and cards. Seats, amounts and payments are kept for accounting.

use super::IdentityState;
use super::address_index::{address_in, is_address};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{
    ERASED_ADDRESS, ErasureLevel, ExactAddress, LeaveWaitlist, OrderChanged, OrderId, OrderNote, OrderState, OrderView,
    OrganisationId, Outcome, PutContact, Refusal, ShowtimeId, Timestamp, TourId, UserId,
};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of orders or rows that one command changes.
const BATCH_LEN: usize = 256;
/// The maximum number of orders that one erasure command scans.
const SCANNED_MAX: usize = 4 * BATCH_LEN;

/// Whether a payment or refund is outstanding, so that the buyer must remain reachable.
fn has_outstanding_money(order: &OrderView) -> bool {
    order.state == OrderState::PendingPayment || crate::shard::orders::has_refund_due(order)
}

fn should_anonymise(order: &OrderView, what: ErasureLevel) -> bool {
    let is_unpaid = matches!(order.state, OrderState::Canceled | OrderState::Expired) && order.captured.amount == 0;
    // An order without an address does not bring the erasure back to its showtime, so it cannot wait for its refund.
    let is_anonymous = order.user.is_counter_customer() && order.email == ERASED_ADDRESS;
    let can_wait = !is_anonymous || order.state == OrderState::PendingPayment;
    !(can_wait && has_outstanding_money(order))
        && (what == ErasureLevel::All || what == ErasureLevel::Unpaid && is_unpaid)
}

impl Shard {
    pub(super) fn erase(
        &mut self,
        organisation: OrganisationId,
        address: ExactAddress,
        until: Timestamp,
        events: &mut Events,
    ) -> Outcome {
        let index = &self.identity.addresses;
        let erases_mentions = self.state.rules().erases_mentions;
        let indexes = [&index.stored, &index.canonical, &index.mentioned];
        let orders = indexes.into_iter().take(if erases_mentions { indexes.len() } else { 1 }).flat_map(|index| {
            let orders = index.of(address, organisation).filter_map(|counter| self.orders.get(counter));
            orders.take_while(move |order| order.placed_at <= until)
        });
        let mut found = BTreeSet::new();
        let mut mentioning = BTreeSet::new();
        let mut has_more = false;
        for (scanned, order) in orders.enumerate() {
            if found.len() + mentioning.len() == BATCH_LEN || scanned == SCANNED_MAX {
                has_more = true;
                break;
            }
            let is_own = match erases_mentions {
                true => is_address(&order.email, address),
                false => ExactAddress::of_spelling(&order.email) == address,
            };
            if (is_own || erases_mentions && self.has_mention(order.order.counter(), address))
                && self.showtimes.is_of_organisation(order.showtime, organisation)
            {
                let must_wait = has_outstanding_money(order) || is_own && self.is_name_needed(order);
                has_more |= must_wait;
                let batch = if is_own { &mut found } else { &mut mentioning };
                batch.extend((!must_wait).then_some(order.order));
            }
        }
        found.iter().for_each(|order| self.anonymise_order(*order));
        mentioning.iter().for_each(|order| self.erase_from_history(*order, address));
        let others = self.erase_beyond_orders(organisation, address, until, events);
        let contacts = if erases_mentions { self.erase_queue_contacts(organisation, address, until) } else { 0 };
        Outcome::DeadLettersResolved {
            count: (found.len() + mentioning.len() + others + contacts) as u64,
            has_more: has_more || others == BATCH_LEN || contacts == BATCH_LEN,
        }
    }

    /// Erases an address from the history of an order that now has another one. If the order had that
    /// address before, its former names are erased too, and the free text that was recorded until the address changed.
    fn erase_from_history(&mut self, id: OrderId, address: ExactAddress) {
        let names_it = |note: &OrderNote| address_in(note) == Some(address);
        let is_change = |note: &&OrderNote| matches!(note.change, OrderChanged::Readdressed { .. }) && names_it(note);
        let changed_at = self.order_notes(id).iter().rfind(is_change).map(|note| note.at);
        self.change_order_notes(id, |notes| {
            let is_former_name = |note: &OrderNote| matches!(note.change, OrderChanged::Renamed { .. });
            notes.retain(|note| !(names_it(note) || changed_at.is_some() && is_former_name(note)));
        });
        if let Some(until) = changed_at {
            self.erase_free_text(id, until);
        }
    }

    /// Clears the reasons for an order's refunds and the memos of its manual transactions, up to the given time.
    fn erase_free_text(&mut self, id: OrderId, until: Timestamp) {
        self.change_order_notes(id, |notes| {
            for note in notes.iter_mut().filter(|note| note.at <= until) {
                if let OrderChanged::Refunded { reason, .. } = &mut note.change {
                    reason.clear();
                }
            }
        });
        if self.transactions.of(id).is_some() {
            self.transactions.change(id, |history| {
                let manual = history.transactions.iter_mut().filter(|it| it.is_manual() && it.begun_at <= until);
                manual.for_each(|it| it.memo.clear());
            });
        }
    }

    /// The reason or memo to store with an order. It is empty if the order is erased, because no later erasure could find
    /// the order by its address.
    pub(in crate::shard) fn free_text_to_store(&self, id: OrderId, text: &str) -> String {
        let is_erased = self.orders.get(id.counter()).is_some_and(|order| order.email == ERASED_ADDRESS);
        if is_erased && self.state.rules().erases_memos { String::new() } else { text.to_owned() }
    }

    /// Whether an order has a note or memo that may name a person. An erasure below level 4 leaves these.
    fn has_free_text(&self, id: OrderId) -> bool {
        let is_blank =
            |note: &OrderNote| matches!(&note.change, OrderChanged::Refunded { reason, .. } if reason.is_empty());
        let mut transactions = self.transactions.of(id).into_iter().flat_map(|history| &history.transactions);
        self.notes.get(id.counter()).is_some_and(|notes| !notes.iter().all(is_blank))
            || transactions.any(|it| it.is_manual() && !it.memo.is_empty())
    }

    /// Removes a batch of the queue contacts that were given with this address up to `until`. Returns their number.
    fn erase_queue_contacts(&mut self, organisation: OrganisationId, address: ExactAddress, until: Timestamp) -> usize {
        let is_meant = |&(id, user): &(ShowtimeId, UserId)| {
            self.showtimes.is_of_organisation(id, organisation) && self.contact_given_at(id, user) <= until
        };
        let contacts: Vec<_> = self.contacts_of_address(address).filter(is_meant).take(BATCH_LEN).collect();
        for &(id, user) in &contacts {
            self.remove_contact(id, user);
            if let Some(tour) = self.tour_of(id) {
                self.erase_signals_in_tour(tour, user);
            }
        }
        contacts.len()
    }

    /// Ends a batch of the address's waitlist entries, and erases it from pass transfers. Returns their number.
    fn erase_beyond_orders(
        &mut self,
        organisation: OrganisationId,
        address: ExactAddress,
        until: Timestamp,
        events: &mut Events,
    ) -> usize {
        let is_meant = |showtime, at| at <= until && self.showtimes.is_of_organisation(showtime, organisation);
        let entries = self.entries_of_address(address).filter(|(at, it)| is_meant(it.view.showtime, *at));
        let entries: Vec<_> = entries.take(BATCH_LEN).map(|(_, it)| it.view).collect();
        let transfers = self.transfers_to(address).filter(|it| is_meant(it.showtime, it.transfer.sent_at));
        let transfers: Vec<_> = transfers.take(BATCH_LEN - entries.len()).collect();
        for view in &entries {
            let left = self.leave_waitlist(&LeaveWaitlist { entry: view.entry, user: view.user }, events);
            left.expect("an entry with a contact exists");
            self.erase_ended_entry(view.entry.counter());
        }
        for found in &transfers {
            self.erase_recipients(found.order.counter(), |transfer| transfer.number == found.transfer.number);
        }
        let count = entries.len() + transfers.len();
        count + self.erase_ended_entries(organisation, address, until, BATCH_LEN - count)
    }

    pub(super) fn forget(&mut self, id: ShowtimeId, what: ErasureLevel, from: u64) -> Result<Outcome, Refusal> {
        self.showtime(id)?;
        // The first round stands for its tour.
        let tour = self.tour_of_round(id).filter(|tour| tour.first_round() == id);
        if tour.is_some_and(|tour| self.has_running_exclusion(tour)) {
            // The round stays unmarked, so it is revisited.
            return Ok(Outcome::DeadLettersResolved { count: from, has_more: false });
        }

        let IdentityState { claims, passed, code_marks, released_orders, .. } = &mut self.identity;
        let keys: Vec<_> = claims
            .keys_of(id.0)
            .chain(passed.keys_of(id.0))
            .chain(code_marks.keys_of(id.0))
            .chain(released_orders.with_prefix(&[id.0]).map(|it| *it.0))
            .take(BATCH_LEN)
            .collect();
        for &key in &keys {
            released_orders.remove(key);
            claims.remove(key);
            passed.remove(key);
            code_marks.remove(key);
        }
        // A round has no start, after which its contacts would expire.
        let has_contacts = self.tour_of_round(id).is_some() && self.erase_contacts(id);
        self.forget_signals(id);
        let has_tour_records = tour.is_some_and(|tour| self.forget_cards_and_bars(tour));
        if keys.len() == BATCH_LEN || has_contacts || has_tour_records {
            return Ok(Outcome::DeadLettersResolved { count: from, has_more: true });
        }
        let counters = if what == ErasureLevel::Entries { &[][..] } else { &self.showtimes[&id].orders };
        let from = usize::try_from(from).unwrap_or(usize::MAX).min(counters.len());
        let to = (from + BATCH_LEN).min(counters.len());
        let len = counters.len();
        let orders = counters[from..to].iter().filter_map(|&counter| self.orders.get(counter));
        let is_personal = |it: &&OrderView| {
            let counter = it.order.counter();
            it.email != ERASED_ADDRESS
                || self.names.get(counter).is_some()
                || self.shops.data.get(counter).is_some()
                || self.counter.has_reason(it.order)
                || self.has_unused_billing_address(it.order)
                || self.state.rules().erases_mentions && self.has_free_text(it.order)
        };
        let found: Vec<OrderId> =
            orders.filter(is_personal).filter(|it| should_anonymise(it, what)).map(|it| it.order).collect();
        let with_recipients = if what == ErasureLevel::All { counters[from..to].to_vec() } else { Vec::new() };
        found.into_iter().for_each(|order| self.anonymise_order(order));
        with_recipients.into_iter().for_each(|counter| self.erase_recipients(counter, |_| true));
        // If an order was skipped or may still be placed, leave the showtime unmarked so that it is revisited.
        let is_left =
            what == ErasureLevel::All && self.identity.orders_with_email.get(&id).is_some_and(|count| *count > 0);
        if to == len && !is_left && (what == ErasureLevel::Entries || self.showtimes[&id].live_holds == 0) {
            self.identity
                .erasure_levels
                .insert([id.0], what.max(self.identity.erasure_levels.get(&[id.0]).copied().unwrap_or(what)));
        }
        Ok(Outcome::DeadLettersResolved { count: to as u64, has_more: to < len })
    }

    /// Removes a batch of a tour's cards and of its excluded people, and returns whether any of either are left.
    fn forget_cards_and_bars(&mut self, tour: TourId) -> bool {
        let has_cards = self.forget_cards(tour, BATCH_LEN);
        let has_people = self.forget_exclusions(tour, BATCH_LEN);
        has_cards || has_people
    }

    fn anonymise_order(&mut self, id: OrderId) {
        self.move_address(id, ERASED_ADDRESS);
        self.names.remove(id.counter());
        self.shops.erase(id);
        if let Some(it) = self.order_attributes.get_mut([id.counter()]) {
            it.consent = None;
        }
        self.counter.erase_reason(id);
        self.erase_unused_billing_address(id);
        self.change_order_notes(id, |notes| notes.retain(|note| matches!(note.change, OrderChanged::Refunded { .. })));
        if self.state.rules().erases_memos {
            self.erase_free_text(id, Timestamp(u64::MAX));
        }
        let &mut OrderView { showtime, user, .. } = self.order_mut(id);
        // This is refused only if the buyer never joined the queue.
        let _ = self.put_contact(&PutContact { showtime, user, contact: None });
        let Some(tour) = self.tour_of(showtime) else { return };
        for round in Vec::from_iter(self.showtimes.range(tour.round_ids()).map(|round| round.id)) {
            self.remove_contact(round, user);
        }
        self.remove_card(id);
        self.erase_signals_in_tour(tour, user);
    }

    pub(super) fn showtimes_pending_erasure(
        &self,
        organisations: &[OrganisationId],
    ) -> Vec<(ShowtimeId, Option<OrganisationId>, Option<ErasureLevel>)> {
        let mut all: BTreeMap<_, _> = self.identity.gates.keys().map(|&[id]| (ShowtimeId(id), None)).collect();
        all.extend(organisations.iter().flat_map(|&organisation| {
            self.showtimes.of_organisation(organisation).map(move |id| (id, Some(organisation)))
        }));
        let all = all
            .into_iter()
            .map(|(id, organisation)| (id, organisation, self.identity.erasure_levels.get(&[id.0]).copied()));
        all.filter(|(_, organisation, done)| {
            done.is_none() || organisation.is_some() && *done != Some(ErasureLevel::All)
        })
        .collect()
    }
}
