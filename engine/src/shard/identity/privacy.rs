//! Personal data erasure and retention: `Erase` and `Forget` remove names, email addresses and shops' data from
//! orders, pass transfers and waitlists. Seats, amounts and payments are kept for accounting.

use super::IdentityState;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{
    ERASED_ADDRESS, ErasureLevel, ExactAddress, LeaveWaitlist, OrderChanged, OrderId, OrderState, OrderView,
    OrganisationId, Outcome, PutContact, Refusal, ShowtimeId, Timestamp,
};
use std::collections::BTreeMap;

/// The maximum number of orders or rows that one command changes.
const BATCH_LEN: usize = 256;
/// The maximum number of orders that one erasure command scans.
const SCANNED_MAX: usize = 4 * BATCH_LEN;

impl IdentityState {
    /// Adds an order to the email address index, or removes it.
    pub(crate) fn index_order(&mut self, order: &OrderView, organisation: OrganisationId, is_indexed: bool) {
        if order.email != ERASED_ADDRESS {
            let entry = (ExactAddress::of(&order.email).0 as u32, organisation.0 as u32, order.order.counter());
            let count = self.orders_with_email.entry(order.showtime).or_default();
            match is_indexed {
                true => *count += u64::from(self.by_address.insert(entry)),
                false => *count -= u64::from(self.by_address.remove(&entry)),
            }
        }
    }
}

/// Whether a payment or refund is outstanding, so that the buyer must remain reachable.
fn has_outstanding_money(order: &OrderView) -> bool {
    order.state == OrderState::PendingPayment || crate::shard::order::has_refund_due(order)
}

fn should_anonymise(order: &OrderView, what: ErasureLevel) -> bool {
    let is_unpaid = matches!(order.state, OrderState::Canceled | OrderState::Expired) && order.captured.amount == 0;
    !has_outstanding_money(order) && (what == ErasureLevel::All || what == ErasureLevel::Unpaid && is_unpaid)
}

impl Shard {
    /// The orders with this email address, newest first.
    pub(super) fn orders_of_address(&self, address: ExactAddress) -> impl Iterator<Item = &OrderView> {
        let entries = self.identity.by_address.range((address.0 as u32, 0, 0)..=(address.0 as u32, u32::MAX, u64::MAX));
        let mut counters: Vec<u64> = entries.map(|entry| entry.2).collect();
        counters.sort_unstable();
        let orders = counters.into_iter().rev().filter_map(|counter| self.orders.get(counter));
        orders.filter(move |it| ExactAddress::of(&it.email) == address)
    }

    pub(super) fn erase(
        &mut self,
        organisation: OrganisationId,
        address: ExactAddress,
        until: Timestamp,
        events: &mut Events,
    ) -> Outcome {
        let entry = |counter| (address.0 as u32, organisation.0 as u32, counter);
        let orders = self.identity.by_address.range(entry(0)..=entry(u64::MAX)).filter_map(|it| self.orders.get(it.2));
        let (mut found, mut has_more) = (Vec::new(), false);
        for (looked, order) in orders.take_while(|order| order.placed_at <= until).enumerate() {
            if found.len() == BATCH_LEN || looked == SCANNED_MAX {
                has_more = true;
                break;
            }
            if ExactAddress::of(&order.email) == address
                && self.showtimes.is_of_organisation(order.showtime, organisation)
            {
                has_more |= has_outstanding_money(order);
                found.extend((!has_outstanding_money(order)).then_some(order.order));
            }
        }
        found.iter().for_each(|order| self.anonymise_order(*order));
        let others = self.erase_beyond_orders(organisation, address, until, events);
        Outcome::Mended { count: (found.len() + others) as u64, has_more: has_more || others == BATCH_LEN }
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
        }
        for found in &transfers {
            self.erase_recipients(found.order.counter(), |transfer| transfer.number == found.transfer.number);
        }
        entries.len() + transfers.len()
    }

    pub(super) fn forget(&mut self, id: ShowtimeId, what: ErasureLevel, from: u64) -> Result<Outcome, Refusal> {
        self.showtime(id)?;

        let IdentityState { claims, passed, .. } = &mut self.identity;
        let keys: Vec<_> = claims
            .with_prefix(&[id.0])
            .map(|it| *it.0)
            .chain(passed.with_prefix(&[id.0]).map(|it| *it.0))
            .take(BATCH_LEN)
            .collect();
        keys.iter().for_each(|&key| _ = (claims.remove(key), passed.remove(key)));
        if keys.len() == BATCH_LEN {
            return Ok(Outcome::Mended { count: from, has_more: true });
        }
        let counters = if what == ErasureLevel::Entries { &[][..] } else { &self.showtimes[&id].orders };
        let from = usize::try_from(from).unwrap_or(usize::MAX).min(counters.len());
        let (to, len) = ((from + BATCH_LEN).min(counters.len()), counters.len());
        let orders = counters[from..to].iter().filter_map(|&counter| self.orders.get(counter));
        let is_personal = |it: &&OrderView| {
            let counter = it.order.counter();
            it.email != ERASED_ADDRESS || self.names.get(counter).is_some() || self.shops.data.get(counter).is_some()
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
        Ok(Outcome::Mended { count: to as u64, has_more: to < len })
    }

    fn anonymise_order(&mut self, id: OrderId) {
        self.move_address(id, ERASED_ADDRESS);
        self.names.remove(id.counter());
        self.shops.erase(id);
        let erases_memos = self.state.rules().erases_memos;
        for mut note in self.notes.remove(id.counter()).unwrap_or_default() {
            if let OrderChanged::Refunded { reason, .. } = &mut note.change {
                if erases_memos {
                    reason.clear();
                }
                self.append_order_note(id, note);
            }
        }
        if erases_memos && self.transactions.of(id).is_some() {
            self.transactions.change(id, |history| {
                history.transactions.iter_mut().filter(|it| it.is_manual()).for_each(|it| it.memo.clear());
            });
        }
        let &mut OrderView { showtime, user, .. } = self.order_mut(id);
        // This is refused only if the buyer never joined the queue.
        let _ = self.put_contact(&PutContact { showtime, user, contact: None });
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
