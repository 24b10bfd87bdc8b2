//! Serialises a shard to storage rows and loads it from them.

use super::deadlines::Deadlines;
use super::holds::count;
use super::queue_commands::closing::FREEZE_MAX;
use super::showtime::Showtime;
use super::showtime::rows::{SEAT_MAP, SETTINGS, ShowtimeLoader, showtime_of};
use super::{Counters, Due, Shard, queue, showtime};
use crate::bounds::Bounds;
use crate::row::{CorruptRow, Row, RowWriter, row_value};
use crate::storage::schema::{Schema, UniqueIds, table};
use crate::{GroupId, HoldId, Loader, OrderId, OrderState, QueueState, ShowtimeId, Timestamp, group_state};
use std::collections::BTreeMap;

/// The tables of a shard, besides those of its showtimes and of the group state.
const TABLES: Schema<Shard> = Schema(&[
    table!(0x02, dirty: counters_dirty, value: Shard::counters_row, load: Shard::load_counters),
    table!(0x30, holds),
    table!(0x31, orders),
    table!(0x32, entries),
    table!(0x33, older_payments.table),
    table!(0x34, pending_payments),
    table!(0x35, refunded),
    table!(0x36, due_refunds),
    table!(0x37, refunded_but_kept),
    table!(0x38, past_holders),
    table!(0x39, names),
    table!(0x3a, links),
    table!(0x3b, pictures.all),
    table!(0x3f, notes),
    table!(0x40, transactions.histories),
    table!(0x41, transactions.polls),
    table!(0x42, relays.leases),
    table!(0x43, relays.dead_letters.lanes),
    table!(0x44, relays.dead_letters.messages),
    table!(0x45, relays.attempts),
    table!(0x46, notifications.schedules),
    table!(0x47, notifications.messages),
    table!(0x48, notifications.contacts),
    table!(0x49, notifications.languages),
    table!(0x4a, identity.register.accounts),
    table!(0x4b, identity.register.addresses),
    table!(0x4c, identity.gates),
    table!(0x4d, identity.claims),
    table!(0x4e, identity.passed),
    table!(0x4f, identity.merged_guests),
    table!(0x50, identity.erasure_levels),
    table!(0x60, transactions.reminders),
    table!(0x61, passes.lines),
    table!(0x62, passes.attendance),
    table!(0x63, passes.conflicts),
    table!(0x64, passes.return_terms),
    table!(0x65, waitlist_records.settings),
    table!(0x66, waitlist_records.contacts),
    table!(0x73, purges.step_at),
    table!(0x78, shops.data),
    table!(0x79, changes.positions),
    table!(0x7a, changes.tracked_since),
    table!(0x8e, identity.register.details),
    table!(0x8f, notifications.contact_times),
    table!(0x90, notifications.recipients),
    table!(0xa0, pricing.types),
    table!(0xa1, pricing.promo_codes),
    table!(0xa2, receipts.terms),
    table!(0xa3, receipts.issued),
    table!(0xa4, receipts.invoices),
    table!(0xa5, receipts.series),
    table!(0xa6, counter.records),
    table!(0xb0, attributes),
    table!(0xb1, passes.attributes),
    table!(0xb2, booking_fences),
    table!(0xb3, epoch),
    table!(0xb4, order_attributes),
    table!(0xb5, shortfalls),
    table!(0xb6, receipts.details),
    table!(0xc0, identity.code_marks),
    table!(0xc1, tours.all),
    table!(0xc2, tours.hold_rounds),
    table!(0xc3, tours.ballots),
    table!(0xd0, identity.released_orders),
    table!(0xd1, sale_changes),
    table!(0xdc, waitlist_records.priorities),
    table!(0xdd, waitlist_records.used_places),
    table!(0xde, waitlist_records.ended),
    table!(0xe0, review.tours),
    table!(0xe1, review.signals),
    table!(0xe2, review.expiries),
    table!(0xe3, review.cards),
    table!(0xe4, exclusions.all),
    table!(0xe5, exclusions.people),
    table!(0xe6, exclusions.bars),
    table!(0xe7, exclusions.barred_keys),
    table!(0xe8, place_history.call_minutes),
    table!(0xe9, place_history.earlier_tickets),
    table!(0xea, place_history.restored_turns),
]);

const _: UniqueIds = UniqueIds::NONE
    .and(&group_state::TABLES)
    .and(&TABLES)
    .and(&showtime::rows::TABLES)
    .and(&Schema(&[SEAT_MAP]))
    .and(&queue::TABLES);

fn corrupt_state(reason: impl Into<String>) -> CorruptRow {
    CorruptRow { key: String::new(), reason: reason.into() }
}

/// A shard that is being rebuilt.
pub(super) struct ShardLoader {
    shard: Shard,
    /// Showtimes whose seat maps are not complete yet.
    loading: BTreeMap<ShowtimeId, ShowtimeLoader>,
    last_key: Option<Vec<u8>>,
}

impl ShardLoader {
    pub(super) fn new(group: GroupId, bounds: Bounds) -> Self {
        Self { shard: Shard::with_bounds(group, bounds), loading: BTreeMap::new(), last_key: None }
    }
}

impl Loader<Shard> for ShardLoader {
    fn take(&mut self, row: Row) -> Result<(), CorruptRow> {
        if self.last_key.as_ref() >= Some(&row.key) {
            return Err(row.corrupt("the rows are out of order"));
        }
        let table = row.table()?;
        if !self.shard.state.load_row(table, &row)? {
            self.shard.load_row(table, &row, &mut self.loading)?;
        }
        self.last_key = Some(row.key);
        Ok(())
    }

    fn finish(mut self) -> Result<Shard, CorruptRow> {
        self.shard.finish_showtimes(&mut self.loading)?;
        self.shard.finish_load()?;
        Ok(self.shard)
    }
}

impl Shard {
    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        group_state::TABLES.write_all(&self.state, None, rows);
        TABLES.write_all(self, None, rows);
        self.purges.write_all(rows);
        self.showtimes.write_all(rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        group_state::TABLES.write_dirty(&mut self.state, None, rows);
        TABLES.write_dirty(self, None, rows);
        self.purges.write_dirty(rows);
        self.showtimes.write_dirty(rows);
    }

    fn finish_showtimes(&mut self, loading: &mut BTreeMap<ShowtimeId, ShowtimeLoader>) -> Result<(), CorruptRow> {
        for (id, loading) in std::mem::take(loading) {
            let showtime = loading.finish(&mut self.layouts, self.state.rules(), &self.state.bounds);
            let showtime = showtime.map_err(|reason| corrupt_state(format!("{id}: {reason}")))?;
            self.showtimes.insert(id, showtime);
        }
        Ok(())
    }

    fn counters_row(&self) -> Option<Vec<u8>> {
        (self.counters != Counters::default()).then(|| row_value(&self.counters))
    }

    fn load_counters(&mut self, row: &Row) -> Result<(), CorruptRow> {
        self.counters = row.decode()?;
        Ok(())
    }

    fn load_row(
        &mut self,
        table: u8,
        row: &Row,
        loading: &mut BTreeMap<ShowtimeId, ShowtimeLoader>,
    ) -> Result<(), CorruptRow> {
        if table == SETTINGS.id {
            let (id, showtime) = ShowtimeLoader::begin(row)?;
            loading.insert(id, showtime);
        } else if table == SEAT_MAP.id {
            let [id, piece] = row.key_parts()?;
            let showtime = loading.get_mut(&ShowtimeId(id));
            showtime.ok_or_else(|| row.corrupt("its showtime is missing"))?.add_seat_map_chunk(piece, row)?;
        } else if TABLES.contains(table) {
            TABLES.load(self, None, row)?;
        } else {
            self.finish_showtimes(loading)?;
            let id = showtime_of(row)?;
            match self.showtimes.get_mut(&id) {
                Some(showtime) => showtime.load_row(row)?,
                None if table == queue::TICKETS.id => self.purges.load_tickets(id, row)?,
                None => return Err(row.corrupt("its showtime is missing")),
            }
        }
        Ok(())
    }

    fn finish_load(&mut self) -> Result<(), CorruptRow> {
        self.state.finish_load()?;
        self.identity.finish_load();
        self.pictures.finish_load();
        self.audit_purges().map_err(corrupt_state)?;
        let rules = self.state.rules();
        for (id, showtime) in self.showtimes.iter_mut_for_load() {
            showtime.finish_load().map_err(|reason| corrupt_state(format!("{id}: {reason}")))?;
            showtime.queue.set_rules(rules);
        }
        let group = self.state.group;
        for (counter, hold) in self.holds.iter() {
            let id = HoldId::new(group, counter);
            if id.counter() != counter {
                return Err(corrupt_state(format!("there is no hold of number {counter}")));
            }
            // Check this before rebuilding the deadlines: two holds of one order would insert the same deadline.
            if let Some(order) = hold.order
                && self.orders.get(order.counter()).is_none_or(|order| order.hold != id)
            {
                return Err(corrupt_state(format!("{id} and {order} contradict each other")));
            }
            let showtime = self.showtimes.get_mut(&hold.showtime);
            let showtime = showtime.ok_or_else(|| corrupt_state(format!("the showtime of {id} is missing")))?;
            let buyer = showtime.buyers.entry(hold.user).or_default();
            buyer.taken = buyer.taken.saturating_add(count(&hold.places));
            buyer.holds.push(id);
            showtime.live_holds += 1;
            if let Some(ticket) = self.ticket_of_hold(id, hold)
                && let Some(queue) = self.showtimes.get_mut(&ticket.queue.showtime())
            {
                queue.queue.load_holder(ticket.number);
            }
        }
        for (counter, order) in self.orders.iter() {
            let showtime = self.showtimes.get_mut(&order.showtime);
            let showtime =
                showtime.ok_or_else(|| corrupt_state(format!("the showtime of {} is missing", order.order)))?;
            if order.order != OrderId::new(group, counter) {
                return Err(corrupt_state(format!("order {counter} has the mismatched id {}", order.order)));
            }
            let buyer = showtime.buyers.entry(order.user).or_default();
            buyer.orders.push(order.order);
            if order.state == OrderState::Completed {
                buyer.taken = buyer.taken.saturating_add(count(&order.places));
            }
            showtime.orders.push(counter);
            self.identity.index_order(order, showtime.organisation(), true);
        }
        for (counter, entry) in self.entries.iter() {
            let showtime = self.showtimes.get_mut(&entry.showtime);
            let showtime =
                showtime.ok_or_else(|| corrupt_state(format!("the showtime of entry {counter} is missing")))?;
            entry
                .check(showtime)
                .map_err(|reason| corrupt_state(format!("entry {counter} of the waitlist: {reason}")))?;
            let priority = self.waitlist_records.priorities.get(counter).copied().unwrap_or_default();
            showtime.waitlist.add(counter, entry, priority, showtime.taken_by(entry.user));
        }
        self.older_payments.finish_load();
        self.transactions.finish_load();
        self.poll_index = self.compute_poll_index();
        self.relays.finish_load();
        self.passes.finish_load();
        self.waitlist_records.finish_load();
        self.audit_relays().and_then(|()| self.audit_notifications()).map_err(corrupt_state)?;
        self.audit_tours().map_err(corrupt_state)?;
        self.load_round_places();
        let steps: Vec<_> = self.showtimes.iter().map(|(_, showtime)| self.step_due_of(showtime)).collect();
        for ((_, showtime), step_due) in self.showtimes.iter_mut_for_load().zip(steps) {
            showtime.step_due = step_due;
            showtime.lottery_due = showtime.compute_lottery_due(rules);
        }
        self.load_addresses();
        self.load_order_keys().and_then(|()| self.load_change_index()).map_err(corrupt_state)?;
        self.deadlines = self.compute_deadlines();
        self.audit_holds().and_then(|()| self.audit_attributes()).map_err(corrupt_state)?;
        self.audit_passes().and_then(|()| self.audit_waitlist_records()).map_err(corrupt_state)?;
        self.audit_pricing().and_then(|()| self.audit_receipts()).map_err(corrupt_state)?;
        self.audit_review().and_then(|()| self.audit_place_history()).map_err(corrupt_state)?;
        self.audit_exclusions().map_err(corrupt_state)?;
        self.load_counter_index().map_err(corrupt_state)?;
        self.audit_waitlists().map_err(corrupt_state)
    }

    /// Computes all deadlines from the state.
    pub(super) fn compute_deadlines(&self) -> Deadlines {
        let stored = self
            .notifications
            .deadlines()
            .chain(self.purges.deadlines())
            .chain(self.waitlist_notice_deadlines())
            .chain(self.ended_entry_deadlines())
            .chain(self.phase_deadlines())
            .chain(self.basket_release_deadlines())
            .chain(self.code_release_deadlines())
            .chain(self.exclusion_deadlines())
            .chain(self.signal_deadlines())
            .chain(self.entry_end_deadlines());
        let mut deadlines = Deadlines::from_all(stored.chain(self.receipts.deadlines(self.state.group)).collect());
        for (counter, &at) in self.transactions.reminders.iter() {
            deadlines.insert(at, Due::TransferReminder(OrderId::new(self.state.group, counter)));
        }
        for (counter, hold) in self.holds.iter() {
            deadlines.insert(hold.expires_at, hold.order.map_or(Due::Hold(self.hold_id(counter)), Due::Order));
        }
        for (_, showtime) in self.showtimes.iter() {
            showtime.deadlines().into_iter().for_each(|(at, due)| deadlines.insert(at, due));
        }
        deadlines
    }
}

impl Showtime {
    /// The deadlines that follow from the showtime's own state.
    pub(super) fn deadlines(&self) -> Vec<(Timestamp, Due)> {
        let id = self.id;
        let state = self.queue.head.state;
        let sale = self.sale();
        let is_ahead = matches!(state, QueueState::Scheduled | QueueState::Prequeue);
        let mut deadlines = match self.frozen_since() {
            Some(since) => vec![(since + FREEZE_MAX, Due::Unfreeze(id))],
            None => self.admission_deadlines(),
        };
        let prequeue_due = if state == QueueState::Scheduled { sale.prequeue_at } else { None };
        let opening_due = if is_ahead && !self.queue.head.awaits_beacon { sale.opens_at } else { None };
        let closing_due = if state == QueueState::Closed { None } else { sale.closes_at };
        for (at, due) in [
            (prequeue_due, Due::Prequeue(id)),
            (opening_due, Due::Opening(id)),
            (closing_due, Due::Closing(id)),
            (self.step_due, Due::Admission(id)),
            (self.lottery_due, Due::Lottery(id)),
            (self.offers_due(), Due::Offers(id)),
            (self.accessible_until.get(), Due::AccessibleRelease(id)),
            (self.refund_batch_due(), Due::RefundBatch(id)),
            (self.temporary.get().map(|run| run.purge_at), Due::Purge(id)),
        ] {
            deadlines.extend(at.map(|at| (at, due)));
        }
        deadlines
    }
}
