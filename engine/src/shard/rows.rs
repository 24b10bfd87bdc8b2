//! Serialises a shard to storage rows and loads it from them.

use super::closing::FREEZE_MAX;
use super::deadlines::Deadlines;
use super::hold::count;
use super::pictures::TABLE_PICTURES;
use super::purge::TABLE_PURGES;
use super::shop_data::TABLE_SHOP_DATA;
use super::showtime::Showtime;
use super::showtime::rows::{ShowtimeLoader, TABLE_SEAT_MAP, TABLE_SETTINGS, TABLE_TICKETS, parse_key};
use super::transactions::{TABLE_PAYMENT_HISTORY, TABLE_POLLS, TABLE_REMINDERS};
use super::{
    Counters, Due, Shard, counter, identity, notifications, order_changes, passes, pricing, receipts, relays,
    waitlist_entry,
};
use crate::bounds::Bounds;
use crate::row::{CorruptRow, Row, RowWriter, row_key, row_value};
use crate::{GroupId, HoldId, Loader, OrderId, OrderState, QueueState, ShowtimeId, Timestamp};
use std::collections::BTreeMap;

/// The counters of ids.
const TABLE_COUNTERS: u8 = 0x02;
/// Pages of holds.
const TABLE_HOLDS: u8 = 0x30;
/// Pages of waitlist entries.
const TABLE_ENTRIES: u8 = 0x32;
/// Pages of orders.
const TABLE_ORDERS: u8 = 0x31;
/// Pages of older payments, which the orders no longer list.
const TABLE_OLDER_PAYMENTS: u8 = 0x33;
/// Pages of pending payments.
const TABLE_PENDING_PAYMENTS: u8 = 0x34;
/// Pages of refunded places.
const TABLE_REFUNDED: u8 = 0x35;
/// Pages of planned refunds.
const TABLE_DUE_REFUNDS: u8 = 0x36;
/// Pages of places that buyers keep although they were refunded.
const TABLE_REFUNDED_BUT_KEPT: u8 = 0x37;
/// Pages of the buyers of holds that have ended.
const TABLE_PAST_HOLDERS: u8 = 0x38;
/// Pages of buyers' names.
const TABLE_NAMES: u8 = 0x39;
/// Pages of ticket link generations.
const TABLE_LINKS: u8 = 0x3a;
/// Pages of order notes, which record organisers' changes.
const TABLE_NOTES: u8 = 0x3f;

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
        self.state.write_all(rows);
        if self.counters != Counters::default() {
            rows.put(row_key(TABLE_COUNTERS, &[]), row_value(&self.counters));
        }
        self.purges.write_all(rows);
        self.showtimes.write_all(rows);
        self.holds.write_all(TABLE_HOLDS, &[], rows);
        self.orders.write_all(TABLE_ORDERS, &[], rows);
        self.entries.write_all(TABLE_ENTRIES, &[], rows);
        self.older_payments.write_all(TABLE_OLDER_PAYMENTS, rows);
        self.pending_payments.write_all(TABLE_PENDING_PAYMENTS, &[], rows);
        self.refunded.write_all(TABLE_REFUNDED, &[], rows);
        self.due_refunds.write_all(TABLE_DUE_REFUNDS, &[], rows);
        self.refunded_but_kept.write_all(TABLE_REFUNDED_BUT_KEPT, &[], rows);
        self.past_holders.write_all(TABLE_PAST_HOLDERS, &[], rows);
        self.names.write_all(TABLE_NAMES, &[], rows);
        self.links.write_all(TABLE_LINKS, &[], rows);
        self.pictures.write_all(rows);
        self.notes.write_all(TABLE_NOTES, &[], rows);
        self.transactions.write_all(rows);
        self.relays.write_all(rows);
        self.notifications.write_all(rows);
        self.identity.write_all(rows);
        self.passes.write_all(rows);
        self.pricing.write_all(rows);
        self.counter.write_all(rows);
        self.receipts.write_all(rows);
        self.shops.write_all(rows);
        self.changes.write_all(rows);
        self.waitlist_records.write_all(rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.state.write_dirty(rows);
        if std::mem::take(&mut self.counters_dirty) {
            rows.put(row_key(TABLE_COUNTERS, &[]), row_value(&self.counters));
        }
        self.purges.write_dirty(rows);
        self.showtimes.write_dirty(rows);
        self.holds.write_dirty(TABLE_HOLDS, &[], rows);
        self.orders.write_dirty(TABLE_ORDERS, &[], rows);
        self.entries.write_dirty(TABLE_ENTRIES, &[], rows);
        self.older_payments.write_dirty(TABLE_OLDER_PAYMENTS, rows);
        self.pending_payments.write_dirty(TABLE_PENDING_PAYMENTS, &[], rows);
        self.refunded.write_dirty(TABLE_REFUNDED, &[], rows);
        self.due_refunds.write_dirty(TABLE_DUE_REFUNDS, &[], rows);
        self.refunded_but_kept.write_dirty(TABLE_REFUNDED_BUT_KEPT, &[], rows);
        self.past_holders.write_dirty(TABLE_PAST_HOLDERS, &[], rows);
        self.names.write_dirty(TABLE_NAMES, &[], rows);
        self.links.write_dirty(TABLE_LINKS, &[], rows);
        self.pictures.write_dirty(rows);
        self.notes.write_dirty(TABLE_NOTES, &[], rows);
        self.transactions.write_dirty(rows);
        self.relays.write_dirty(rows);
        self.notifications.write_dirty(rows);
        self.identity.write_dirty(rows);
        self.passes.write_dirty(rows);
        self.pricing.write_dirty(rows);
        self.counter.write_dirty(rows);
        self.receipts.write_dirty(rows);
        self.shops.write_dirty(rows);
        self.changes.write_dirty(rows);
        self.waitlist_records.write_dirty(rows);
    }

    fn finish_showtimes(&mut self, loading: &mut BTreeMap<ShowtimeId, ShowtimeLoader>) -> Result<(), CorruptRow> {
        for (id, loading) in std::mem::take(loading) {
            let showtime = loading.finish(&mut self.layouts, self.state.rules(), &self.state.bounds);
            let showtime = showtime.map_err(|reason| corrupt_state(format!("{id}: {reason}")))?;
            self.showtimes.insert(id, showtime);
        }
        Ok(())
    }

    fn load_row(
        &mut self,
        table: u8,
        row: &Row,
        loading: &mut BTreeMap<ShowtimeId, ShowtimeLoader>,
    ) -> Result<(), CorruptRow> {
        match table {
            TABLE_COUNTERS => {
                let [] = row.key_parts()?;
                self.counters = row.decode()?;
            }
            TABLE_SETTINGS => {
                let (id, showtime) = ShowtimeLoader::begin(row)?;
                loading.insert(id, showtime);
            }
            TABLE_SEAT_MAP => {
                let [id, piece] = row.key_parts()?;
                let showtime = loading.get_mut(&ShowtimeId(id));
                showtime.ok_or_else(|| row.corrupt("its showtime is missing"))?.add_seat_map_chunk(piece, row)?;
            }
            TABLE_HOLDS => {
                let [page] = row.key_parts()?;
                self.holds.load_page(page, row)?;
            }
            TABLE_ORDERS => {
                let [page] = row.key_parts()?;
                self.orders.load_page(page, row)?;
            }
            TABLE_ENTRIES => {
                let [page] = row.key_parts()?;
                self.entries.load_page(page, row)?;
            }
            TABLE_OLDER_PAYMENTS => {
                let [page] = row.key_parts()?;
                self.older_payments.load_page(page, row)?;
            }
            TABLE_PENDING_PAYMENTS => {
                let [page] = row.key_parts()?;
                self.pending_payments.load_page(page, row)?;
            }
            TABLE_REFUNDED => {
                let [page] = row.key_parts()?;
                self.refunded.load_page(page, row)?;
            }
            TABLE_DUE_REFUNDS => {
                let [page] = row.key_parts()?;
                self.due_refunds.load_page(page, row)?;
            }
            TABLE_REFUNDED_BUT_KEPT => {
                let [page] = row.key_parts()?;
                self.refunded_but_kept.load_page(page, row)?;
            }
            TABLE_PAST_HOLDERS => {
                let [page] = row.key_parts()?;
                self.past_holders.load_page(page, row)?;
            }
            TABLE_LINKS => {
                let [page] = row.key_parts()?;
                self.links.load_page(page, row)?;
            }
            TABLE_PURGES => self.purges.load(row)?,
            TABLE_PICTURES => self.pictures.load(row)?,
            TABLE_PAYMENT_HISTORY | TABLE_POLLS | TABLE_REMINDERS => self.transactions.load(table, row)?,
            _ if relays::TABLES.contains(&table) => self.relays.load(table, row)?,
            notifications::TABLE_CONTACT_TIMES | notifications::TABLE_RECIPIENTS => {
                self.notifications.load(table, row)?
            }
            _ if notifications::TABLES.contains(&table) => self.notifications.load(table, row)?,
            crate::identity::account_store::TABLE_ACCOUNT_DETAILS => self.identity.load(table, row)?,
            _ if identity::TABLES.contains(&table) => self.identity.load(table, row)?,
            _ if passes::TABLES.contains(&table) => self.passes.load(table, row)?,
            _ if waitlist_entry::TABLES.contains(&table) => self.waitlist_records.load(table, row)?,
            _ if pricing::TABLES.contains(&table) => self.pricing.load(table, row)?,
            _ if receipts::TABLES.contains(&table) => self.receipts.load(table, row)?,
            counter::TABLE_COUNTER => self.counter.load(row)?,
            TABLE_SHOP_DATA => self.shops.load(row)?,
            _ if order_changes::TABLES.contains(&table) => self.changes.load(table, row)?,
            TABLE_NOTES => {
                let [page] = row.key_parts()?;
                self.notes.load_page(page, row)?;
            }
            TABLE_NAMES => {
                let [page] = row.key_parts()?;
                self.names.load_page(page, row)?;
            }
            _ => {
                self.finish_showtimes(loading)?;
                let (id, page) = parse_key(table, row)?;
                match self.showtimes.get_mut(&id) {
                    Some(showtime) => showtime.load_row(table, page, row)?,
                    None if table == TABLE_TICKETS => self.purges.load_tickets(id, page, row)?,
                    None => return Err(row.corrupt("its showtime is missing")),
                }
            }
        }
        Ok(())
    }

    fn finish_load(&mut self) -> Result<(), CorruptRow> {
        self.state.finish_load()?;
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
            if let Some(ticket) = hold.ticket {
                showtime.queue.load_holder(ticket);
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
            showtime.waitlist.add(counter, entry, showtime.taken_by(entry.user));
        }
        self.older_payments.finish_load();
        self.transactions.finish_load();
        self.poll_index = self.compute_poll_index();
        self.relays.finish_load();
        self.passes.finish_load();
        self.waitlist_records.finish_load();
        self.audit_relays().and_then(|()| self.audit_notifications()).map_err(corrupt_state)?;
        for (_, showtime) in self.showtimes.iter_mut_for_load() {
            showtime.step_due = Self::compute_step_due(showtime);
            showtime.lottery_due = showtime.compute_lottery_due(rules);
        }
        self.load_addresses();
        self.load_order_keys().and_then(|()| self.load_change_index()).map_err(corrupt_state)?;
        self.deadlines = self.compute_deadlines();
        self.audit_holds().map_err(corrupt_state)?;
        self.audit_passes().and_then(|()| self.audit_waitlist_records()).map_err(corrupt_state)?;
        self.audit_pricing().and_then(|()| self.audit_receipts()).map_err(corrupt_state)?;
        self.load_counter_index().map_err(corrupt_state)?;
        self.audit_waitlists().map_err(corrupt_state)
    }

    /// Computes all deadlines from the state.
    pub(super) fn compute_deadlines(&self) -> Deadlines {
        let stored = self.notifications.deadlines().chain(self.purges.deadlines());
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
        let (id, state, sale) = (self.id, self.queue.head.state, self.sale());
        let is_ahead = matches!(state, QueueState::Scheduled | QueueState::Prequeue);
        let mut deadlines = match self.frozen_since() {
            Some(since) => vec![(since + FREEZE_MAX, Due::Unfreeze(id))],
            None => self.admission_deadlines(),
        };
        for (at, due) in [
            (sale.prequeue_at.filter(|_| state == QueueState::Scheduled), Due::Prequeue(id)),
            (sale.opens_at.filter(|_| is_ahead && !self.queue.head.awaits_beacon), Due::Opening(id)),
            (sale.closes_at.filter(|_| state != QueueState::Closed), Due::Closing(id)),
            (self.step_due, Due::Admission(id)),
            (self.lottery_due, Due::Lottery(id)),
            (self.offers_due(), Due::Offers(id)),
            (self.refund_batch_due(), Due::RefundBatch(id)),
            (self.temporary.get().map(|run| run.purge_at), Due::Purge(id)),
        ] {
            deadlines.extend(at.map(|at| (at, due)));
        }
        deadlines
    }
}
