//! The estimate of a shard's memory: see [`StateMachine::memory_bytes`](crate::StateMachine::memory_bytes).
//!
//! A container knows its own size, and extrapolates what its values own from a few of them. A derived index counts with
//! the length of the table that it indexes. `tests/memory_estimate.rs` compares the estimate with the allocator's count.

use super::Shard;
use super::counter::CounterRecord;
use super::deadlines::Due;
use super::passes::StoredLines;
use super::showtime::Showtime;
use crate::mailbox::Mailbox;
use crate::storage::memory::{block_bytes, encoded_bytes, tree_bytes, vec_bytes};
use crate::{OrderView, PaymentHistory, Places, SaleChange, TaxReceipt, Timestamp, Transaction};

/// The state of a seat in one showtime, with its share of the caches for finding seats.
const SEAT_BYTES: usize = 4;
/// The small allocations of a showtime, such as its prices and counts.
const SHOWTIME_PARTS_BYTES: usize = 1 << 10;

fn text_bytes(text: &str) -> usize {
    block_bytes(text.len())
}

fn places_bytes(places: &Places) -> usize {
    let seats = if places.seats.spilled() { size_of_val(&*places.seats) } else { 0 };
    block_bytes(seats) + vec_bytes(&places.areas)
}

fn order_bytes(order: &OrderView) -> usize {
    text_bytes(&order.email) + places_bytes(&order.places) + vec_bytes(&order.payments)
}

fn history_bytes(history: &PaymentHistory) -> usize {
    let texts = |it: &Transaction| {
        [&it.payment_method, &it.reference, &it.charge, &it.url, &it.memo].map(|text| text_bytes(text))
    };
    vec_bytes(&history.transactions) + history.transactions.iter().flat_map(texts).sum::<usize>()
}

fn receipts_bytes(receipts: &Vec<TaxReceipt>) -> usize {
    let parts = |it: &TaxReceipt| text_bytes(&it.number) + vec_bytes(&it.lines) + vec_bytes(&it.taxes);
    vec_bytes(receipts) + receipts.iter().map(parts).sum::<usize>()
}

fn sale_changes_bytes(changes: &Vec<SaleChange>) -> usize {
    vec_bytes(changes) + changes.iter().map(|change| vec_bytes(&change.tickets)).sum::<usize>()
}

impl Showtime {
    /// The estimate for an uncompressed showtime, without the seat map that it shares.
    pub(super) fn memory_bytes(&self) -> usize {
        size_of::<Self>()
            + SHOWTIME_PARTS_BYTES
            + self.seats.len() * SEAT_BYTES
            + self.queue.memory_bytes()
            + self.waitlist.memory_bytes()
            + self.buyers.allocation_size()
            + vec_bytes(&self.orders)
            + tree_bytes::<(Mailbox, u32)>(self.addresses.len())
            + self.session_extensions.slot_bytes()
            + self.tickets_that_held.slot_bytes()
    }
}

impl Shard {
    pub(super) fn estimate_memory(&self) -> usize {
        self.state.memory_bytes()
            + self.showtimes.memory_bytes()
            + self.memory_of_settings()
            + self.memory_of_holds()
            + self.memory_of_orders()
            + self.memory_of_buyers()
            + self.review.memory_bytes()
            + self.exclusions.memory_bytes()
            + self.place_history.memory_bytes()
            + self.pictures.memory_bytes()
            + self.relays.dead_letters.lanes.memory_bytes(encoded_bytes)
            + self.relays.dead_letters.messages.memory_bytes(encoded_bytes)
            + self.relays.attempts.memory_bytes(|attempts| 2 * vec_bytes(attempts))
    }

    /// The records that each showtime has outside itself.
    fn memory_of_settings(&self) -> usize {
        self.attributes.memory_bytes(encoded_bytes)
            + self.identity.gates.memory_bytes(encoded_bytes)
            + self.pricing.types.memory_bytes(encoded_bytes)
            + self.pricing.promo_codes.memory_bytes(encoded_bytes)
            + self.notifications.schedules.memory_bytes(encoded_bytes)
            + self.notifications.messages.memory_bytes(encoded_bytes)
            + self.receipts.terms.memory_bytes(|terms| vec_bytes(terms) + encoded_bytes(terms))
            + self.receipts.series.memory_bytes(vec_bytes)
            + self.receipts.details.memory_bytes(encoded_bytes)
    }

    fn memory_of_holds(&self) -> usize {
        self.holds.memory_bytes(|hold| places_bytes(&hold.places))
            + tree_bytes::<(Timestamp, Due)>(self.holds.len() as usize)
            + self.past_holders.slot_bytes()
            + self.tours.hold_rounds.slot_bytes()
    }

    fn memory_of_orders(&self) -> usize {
        // By address, by buyer, and by last change.
        let by_order = tree_bytes::<[u64; 2 + 2 + 4]>(self.orders.len() as usize);
        let by_payment = tree_bytes::<[u64; 2]>(self.transactions.histories.len() as usize);
        let by_counter_entry = tree_bytes::<[u64; 4]>(self.counter.records.len() as usize);
        self.orders.memory_bytes(order_bytes)
            + by_order
            + by_payment
            + by_counter_entry
            + self.order_attributes.memory_bytes(encoded_bytes)
            + self.names.memory_bytes(|name| text_bytes(name))
            + self.notes.memory_bytes(|notes| vec_bytes(notes) + encoded_bytes(notes))
            + self.links.slot_bytes()
            + self.notifications.languages.slot_bytes()
            + self.changes.positions.slot_bytes()
            + self.sale_changes.memory_bytes(sale_changes_bytes)
            + self.shops.data.memory_bytes(encoded_bytes)
            + self.transactions.histories.memory_bytes(history_bytes)
            + self.transactions.polls.slot_bytes()
            + self.older_payments.table.slot_bytes()
            + self.pending_payments.slot_bytes()
            + self.due_refunds.slot_bytes()
            + self.refunded.memory_bytes(places_bytes)
            + self.refunded_but_kept.memory_bytes(places_bytes)
            + self.passes.lines.memory_bytes(StoredLines::heap_bytes)
            + self.passes.attributes.memory_bytes(encoded_bytes)
            + self.passes.conflicts.memory_bytes(encoded_bytes)
            + self.counter.records.memory_bytes(CounterRecord::heap_bytes)
            + self.receipts.issued.memory_bytes(receipts_bytes)
            + self.receipts.invoices.memory_bytes(encoded_bytes)
    }

    /// Accounts, codes, qualifications, contact details and waitlist entries.
    fn memory_of_buyers(&self) -> usize {
        let identity = &self.identity;
        let waitlists = &self.waitlist_records;
        let contacts = self.notifications.contacts.len() + waitlists.contacts.len() as usize;
        let by_address = tree_bytes::<[u64; 4]>(contacts);
        identity.register.memory_bytes()
            + identity.claims.memory_bytes()
            + identity.passed.memory_bytes()
            + identity.code_marks.memory_bytes()
            + identity.released_orders.memory_bytes(vec_bytes)
            // Each guest is also in the index by guest.
            + identity.merged_guests.memory_bytes(|guests| vec_bytes(guests) + tree_bytes::<[u128; 2]>(guests.len()))
            + self.notifications.contacts.memory_bytes()
            + self.notifications.contact_times.memory_bytes()
            + by_address
            + self.entries.slot_bytes()
            + waitlists.contacts.memory_bytes(encoded_bytes)
            + waitlists.priorities.slot_bytes()
            + waitlists.ended.slot_bytes()
            + waitlists.used_places.memory_bytes(encoded_bytes)
    }
}
