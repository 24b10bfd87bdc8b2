//! The shard state machine, which holds all state of the showtimes assigned to one Raft group.
//!
//! [`dispatch`] routes each command to the module of its feature.
//! The features share [`showtime`] (settings and seat map), [`seat_state`] (seat states and
//! best-seat caches), [`queue`] (cursor and queue tickets) and [`deadlines`]. [`rows`] lists the stored tables,
//! [`compression`] compresses old data, and [`purge`] deletes temporary showtimes.
//!
//! All due deadlines are processed in time order before and after each command. The result therefore depends only on
//! the commands and their timestamps, not on how they were batched.

mod attributes;
mod audit;
mod best;
mod chances;
mod compressed_showtime;
mod compression;
mod counter;
mod deadlines;
mod dispatch;
mod documents;
mod exclusions;
mod holds;
pub(crate) mod identity;
mod inventory;
mod jobs;
mod layouts;
mod memory;
#[cfg(any(test, feature = "model"))]
pub(crate) mod model;
mod movements;
mod notifications;
pub(crate) mod orders;
mod orphans;
mod outage;
mod passes;
pub(crate) mod payments;
mod pictures;
mod pricing;
mod purge;
mod queries;
mod queue;
mod queue_commands;
mod ranks;
mod rehearsal;
mod relays;
mod reports;
mod restore;
mod review;
mod rooms;
mod rows;
mod sales;
pub(crate) mod seat_state;
mod shops;
mod showtime;
mod showtime_store;
mod supply;
mod support;
mod tax;
mod tours;
mod waitlist;
mod waitlist_index;

#[cfg(test)]
mod tests;

use crate::bounds::Bounds;
use crate::group_state::{Events, GroupState, ReplyLookup};
use crate::row::{RowWriter, digest_rows};
use crate::storage::optional_field::OptionalField;
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{
    DirtyRows, DueRefund, Envelope, EventRecord, GroupId, Growth, HoldId, Holder, Level, Loader, Needs, OrderView,
    Outcome, Places, QueryStep, RaiseLevel, Refusal, Reply, Row, Sequence, ShardAnswer, ShardCommand, ShardQuery,
    ShareSeatMap, ShowtimeId, StateMachine, Timestamp, codec,
};
use deadlines::{Deadlines, Due};
use holds::Hold;
use layouts::Layouts;
use payments::begin_payment::PaymentUnderWay;
use payments::history::OlderPayments;
use showtime::Showtime;
use showtime_store::Showtimes;
use std::collections::BTreeSet;
use waitlist_index::Entry;

/// The shard state machine, which holds all state of the showtimes assigned to one Raft group.
#[derive(Debug)]
pub struct Shard {
    state: GroupState,
    showtimes: Showtimes,
    layouts: Layouts,
    /// Live holds by counter.
    holds: Table<Hold>,
    /// All orders by counter.
    orders: Table<OrderView>,
    /// Archived payments, which no longer appear in their order's payment list.
    older_payments: OlderPayments,
    /// Refunded places, by order counter.
    refunded: Table<Places>,
    /// Buyers' names, by order counter.
    names: Table<String>,
    /// The generation of each renewed ticket link, by order counter.
    links: Table<u8>,
    pictures: pictures::Pictures,
    /// The history of organisers' changes, by order counter.
    notes: Table<Vec<crate::OrderNote>>,
    /// By order counter. See [`movements`].
    sale_changes: Table<Vec<crate::SaleChange>>,
    /// Places of orders that were refunded although the buyer keeps them.
    refunded_but_kept: Table<Places>,
    /// The buyers of the most recent ended holds, by hold counter.
    past_holders: Table<Holder>,
    /// Pending payments, by order counter.
    pending_payments: Table<PaymentUnderWay>,
    /// The next refund of each order that owes money, by order counter.
    due_refunds: Table<DueRefund>,
    transactions: payments::transactions::Transactions,
    poll_index: payments::poll_queues::PollIndex,
    relays: relays::Relays,
    notifications: notifications::Notifications,
    identity: identity::IdentityState,
    /// Live entries of waitlists by counter.
    entries: Table<Entry>,
    waitlist_records: waitlist::entry::WaitlistRecords,
    passes: passes::Passes,
    pricing: pricing::Pricing,
    counter: counter::Counter,
    receipts: tax::Receipts,
    purges: purge::Purges,
    tours: tours::Tours,
    review: review::Review,
    exclusions: exclusions::Exclusions,
    place_history: support::PlaceHistory,
    shops: shops::ShopRecords,
    changes: shops::order_changes::ChangeTracker,
    attributes: StoredMap<ShowtimeId, attributes::ShowtimeAttributes>,
    /// The latest job of each organisation whose bookings are refused.
    booking_fences: StoredMap<crate::OrganisationId, u64>,
    /// By order counter.
    order_attributes: StoredMap<[u64; 1], attributes::OrderAttributes>,
    /// By order counter.
    shortfalls: StoredMap<[u64; 1], orders::account::Shortfall>,
    epoch: OptionalField<restore::RestoreEpoch>,
    counters: Counters,
    counters_dirty: bool,
    /// The pending deadlines, derived from the rest of the state.
    deadlines: Deadlines,
    /// Showtimes in which places became free during the current command.
    freed: BTreeSet<ShowtimeId>,
    /// How many more waitlist entries the current step may rank, skip or serve.
    offers_left: usize,
    /// Events of the current command.
    events: Events,
    /// The compression state, which differs between replicas.
    compression: compression::Watermarks,
}

/// The counters of the most recently issued ids.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
struct Counters {
    hold: u64,
    order: u64,
    offer: u64,
}

impl Shard {
    /// The empty state of a group, with these bounds.
    pub(crate) fn with_bounds(group: GroupId, bounds: Bounds) -> Self {
        Self {
            state: GroupState::new(group, bounds),
            showtimes: Showtimes::new(bounds),
            layouts: Layouts::default(),
            holds: Table::default(),
            orders: Table::default(),
            older_payments: OlderPayments::default(),
            refunded: Table::default(),
            names: Table::default(),
            links: Table::default(),
            pictures: pictures::Pictures::default(),
            notes: Table::default(),
            sale_changes: Table::default(),
            refunded_but_kept: Table::default(),
            past_holders: Table::default(),
            pending_payments: Table::default(),
            due_refunds: Table::default(),
            transactions: payments::transactions::Transactions::default(),
            poll_index: payments::poll_queues::PollIndex::default(),
            relays: relays::Relays::default(),
            notifications: notifications::Notifications::default(),
            identity: identity::IdentityState::default(),
            entries: Table::default(),
            waitlist_records: waitlist::entry::WaitlistRecords::default(),
            passes: passes::Passes::default(),
            pricing: pricing::Pricing::default(),
            counter: counter::Counter::default(),
            receipts: tax::Receipts::default(),
            purges: purge::Purges::default(),
            tours: tours::Tours::default(),
            review: review::Review::default(),
            exclusions: exclusions::Exclusions::default(),
            place_history: support::PlaceHistory::default(),
            shops: shops::ShopRecords::default(),
            changes: shops::order_changes::ChangeTracker::default(),
            attributes: StoredMap::default(),
            booking_fences: StoredMap::default(),
            order_attributes: StoredMap::default(),
            shortfalls: StoredMap::default(),
            epoch: OptionalField::default(),
            counters: Counters::default(),
            counters_dirty: false,
            deadlines: Deadlines::default(),
            freed: BTreeSet::new(),
            offers_left: 0,
            events: Events::default(),
            compression: compression::Watermarks::default(),
        }
    }

    fn apply_one(&mut self, envelope: &Envelope<ShardCommand>) -> Reply {
        self.run_due();
        let command = &envelope.command;
        let encode =
            |bytes: &mut _| codec::encode_into(command.fingerprinted_part().as_ref().unwrap_or(command), bytes);
        let reply = match self.state.look_up_reply(envelope.request, encode) {
            ReplyLookup::Answered(reply) => reply,
            ReplyLookup::New(request) => {
                let result = self.execute(command);
                self.state.reply(request, result)
            }
        };
        self.state.evict_requests();
        self.state.evict_events();
        reply
    }

    /// Executes one command and everything that is due after it, and records the events.
    fn execute(&mut self, command: &ShardCommand) -> Result<Outcome, Refusal> {
        self.offers_left = self.state.bounds.offers_per_step;
        let mut events = std::mem::take(&mut self.events);
        let result = self.dispatch(command, &mut events);
        self.reserve_accessible_seats(&events);
        self.make_offers(&mut events);
        self.reschedule_admission(&events);
        assert!(result.is_ok() || events.0.is_empty(), "a refused command leaves no trace");
        self.record(&mut events);
        self.events = events;
        self.run_due();
        result
    }

    fn raise_level(&mut self, args: &RaiseLevel, events: &mut Events) -> Result<Outcome, Refusal> {
        let level_before = self.state.level();
        let before = self.state.rules();
        let outcome = self.state.raise_level(args)?;
        let rules = self.state.rules();
        let now = self.state.now;
        if rules.seats_by_place != before.seats_by_place {
            self.layouts.rebuild(rules);
        }
        if rules.tracks_order_changes && !before.tracks_order_changes {
            self.start_tracking_changes();
        }
        if rules.skips_after_restores {
            self.announce_restore(events);
        }
        if rules.withholds_ended_days && !before.withholds_ended_days {
            self.start_withholding_ended_days();
        }
        if rules.ranks_waitlists && !before.ranks_waitlists {
            self.start_ranking_waitlists();
        }
        if rules.checks_supply && !before.checks_supply {
            self.start_checking_supply();
        }
        if rules.ballots_follow_dates && !before.ballots_follow_dates {
            self.start_following_dates(events);
        }
        // Levels 2 and 3 migrate every showtime and order, which decompresses them. Later levels must not need that.
        if level_before < 3 && rules != before {
            for id in self.showtimes.keys().copied().collect::<Vec<_>>() {
                let Showtime { map_digest, seat_map, .. } = &self.showtimes[&id];
                let layout = self.layouts.get_or_insert(*map_digest, seat_map, rules).layout;
                let showtime = self.showtime_mut(id);
                showtime.queue.set_rules(rules);
                showtime.queue.restart_rate_measurement(now);
                if showtime.has_free_seats() {
                    showtime.queue.record_public_sale();
                }
                if rules.seats_by_place != before.seats_by_place {
                    showtime.seats.set_layout(layout);
                    // Seat adjacency has changed, so some seats may now fit a waitlist entry.
                    self.freed.insert(id);
                }
            }
            self.plan_all_refunds();
            for id in self.showtimes.keys().copied().collect::<Vec<_>>() {
                self.schedule_step(id);
            }
        }
        Ok(outcome)
    }

    /// Ends a step: updates the quotas, numbers the events and appends them to their showtimes' hash chains.
    fn record(&mut self, events: &mut Events) {
        self.update_quotas();
        let now = self.state.now;
        for (showtime, event) in events.0.drain(..) {
            let chain = match showtime.and_then(|id| self.showtimes.get_mut(&id)) {
                Some(showtime) => {
                    showtime.touch(now);
                    &mut showtime.chain
                }
                None => &mut self.state.chain,
            };
            self.state.journal.append(now, showtime, &event, chain);
        }
    }

    /// Executes everything that is due, in order of time.
    fn run_due(&mut self) {
        self.offers_left = self.state.bounds.offers_per_step;
        while let Some(due) = self.deadlines.pop_due(self.state.now) {
            let mut events = std::mem::take(&mut self.events);
            match due {
                Due::Prequeue(showtime) => self.start_prequeue(showtime, &mut events),
                Due::Lottery(showtime) => self.run_lottery(showtime, &mut events),
                Due::Opening(showtime) => self.open_on_time(showtime, &mut events),
                Due::Closing(showtime) => self.close_on_time(showtime, &mut events),
                Due::Order(_) | Due::Hold(_) if self.extend_while_frozen(due, &mut events) => {}
                Due::Order(order) => self.expire_due_order(order, &mut events),
                Due::Hold(hold) => self.expire_hold(hold, &mut events),
                Due::Session(id, _) | Due::Claims(id, _) | Due::RecallClaim(id, _)
                    if self.extend_unusable_turn(id, due, &mut events) => {}
                Due::Session(showtime, ticket) => self.expire_session(showtime, ticket, &mut events),
                Due::Claims(showtime, segment) => self.expire_claims(showtime, segment, &mut events),
                Due::RecallClaim(showtime, ticket) => self.expire_recall(showtime, ticket, &mut events),
                Due::Admission(showtime) => self.admit(showtime, &mut events),
                Due::Offers(showtime) => self.resume_offers(showtime),
                Due::Unfreeze(showtime) => self.end_freeze(showtime),
                Due::RefundBatch(showtime) => self.refund_next_batch(showtime, &mut events),
                Due::TransferReminder(order) => self.remind_of_transfer(order, &mut events),
                Due::WaitlistNotice(showtime) => self.inform_waitlist_batch(showtime, &mut events),
                Due::Phase(showtime) => self.begin_next_phase(showtime, &mut events),
                Due::EntryEnd(showtime) => self.end_entry_day(showtime),
                Due::EndedEntry(counter) => self.expire_ended_entry(counter),
                Due::AccessibleRelease(showtime) => self.release_accessible_seats(showtime),
                Due::BasketRelease(showtime) => self.release_next_baskets(showtime, &mut events),
                Due::Invoice(order) => self.expire_invoice(order),
                Due::Purge(showtime) => self.purge_next_batch(showtime),
                Due::Notifications(showtime) => self.process_notifications(showtime, &mut events),
                Due::CodeRelease(showtime) => self.release_next_codes(showtime, &mut events),
                Due::Exclusion(tour, number) => self.run_exclusion_step(tour, number, &mut events),
                Due::SignalExpiry(round) => self.expire_signals(round),
            }
            self.make_offers(&mut events);
            self.reschedule_admission(&events);
            self.record(&mut events);
            self.events = events;
        }
    }

    /// Reschedules admission for each showtime whose free seats may have changed, because a queue calls no more buyers
    /// than can get a seat.
    fn reschedule_admission(&mut self, events: &Events) {
        if !self.state.rules().calls_for_free_seats {
            return;
        }
        let mut last = None;
        for id in events.0.iter().filter_map(|&(showtime, _)| showtime) {
            if last.replace(id) != Some(id) {
                let showtime = self.showtime_mut(id);
                if showtime.has_free_seats() {
                    showtime.queue.record_public_sale();
                }
                self.schedule_step(id);
            }
        }
    }

    fn showtime(&self, id: ShowtimeId) -> Result<&Showtime, Refusal> {
        self.showtimes.get(&id).ok_or(Refusal::NoSuchShowtime)
    }

    /// Returns a showtime for modification. The showtime must exist.
    fn showtime_mut(&mut self, id: ShowtimeId) -> &mut Showtime {
        self.showtimes.get_mut(&id).expect("a showtime outlives everything in it")
    }

    fn hold_id(&self, counter: u64) -> HoldId {
        HoldId::new(self.state.group, counter)
    }
}

impl StateMachine for Shard {
    type Command = ShardCommand;
    type Query = ShardQuery;
    type Answer = ShardAnswer;

    fn new(group: GroupId) -> Self {
        Self::with_bounds(group, Bounds::PRODUCTION)
    }

    fn apply(&mut self, at: Timestamp, batch: &[Envelope<ShardCommand>]) -> Vec<Reply> {
        self.state.advance(at);
        self.compensate_outage();
        self.run_due();
        self.state.evict_events();
        self.state.idempotency.prefetch(batch.iter().filter_map(|envelope| envelope.request));
        batch.iter().map(|envelope| self.apply_one(envelope)).collect()
    }

    fn share_seat_maps(&mut self, share: ShareSeatMap) {
        self.layouts.share(share);
        for showtime in self.showtimes.iter_mut_untracked() {
            showtime.seat_map =
                self.layouts.get_or_insert(showtime.map_digest, &showtime.seat_map, self.state.rules()).map;
        }
    }

    fn query(&self, query: &ShardQuery) -> ShardAnswer {
        self.begin_query(query).finish(self)
    }

    fn begin_query(&self, query: &ShardQuery) -> QueryStep<Self> {
        self.start_query(query)
    }

    fn as_of(&self, at: Timestamp, answer: ShardAnswer) -> ShardAnswer {
        self.adjust_for_outage(at, answer)
    }

    fn tick() -> ShardCommand {
        ShardCommand::Tick
    }

    fn next_due(&self) -> Option<Timestamp> {
        self.deadlines.first()
    }

    fn has_expired(&self, at: Timestamp) -> bool {
        self.state.has_expired(at)
    }

    fn tidy(&mut self, before: Timestamp) -> bool {
        self.run_compression_step(before)
    }

    fn memory_bytes(&self) -> u64 {
        self.estimate_memory() as u64
    }

    fn scheduled_openings(&self, now: Timestamp) -> Vec<crate::ScheduledOpening> {
        self.showtimes.openings_around(now)
    }

    fn now(&self) -> Timestamp {
        self.state.now
    }

    fn last_sequence(&self) -> Sequence {
        self.state.journal.last_sequence()
    }

    fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<EventRecord>, Sequence> {
        self.state.journal.events(from, count_max)
    }

    fn encoded_events(&self, from: Sequence, count_max: usize) -> Result<Vec<Vec<u8>>, Sequence> {
        self.state.journal.encoded_events(from, count_max)
    }

    fn drain_dirty(&mut self) -> DirtyRows {
        let mut rows = RowWriter::default();
        self.write_dirty(&mut rows);
        rows.0
    }

    fn rows(&self) -> Vec<Row> {
        let mut rows = RowWriter::default();
        self.write_all(&mut rows);
        rows.into_rows()
    }

    fn loader(group: GroupId) -> impl Loader<Self> + Send + 'static {
        rows::ShardLoader::new(group, Bounds::PRODUCTION)
    }

    fn digest(&self) -> [u8; 32] {
        digest_rows(&self.rows())
    }

    fn audit(&self) -> Result<(), String> {
        self.audit_all()
    }

    fn level(&self) -> Level {
        self.state.level()
    }

    fn history(&self) -> u64 {
        self.state.history()
    }

    fn growth(&self, args: &Envelope<ShardCommand>) -> Option<Growth> {
        let growth = args.command.growth()?;
        // Neither case grows the state: a buyer may always return to an existing ticket, and a retried request gets its
        // original reply.
        let has_ticket = match &args.command {
            ShardCommand::JoinQueue(join) => self.showtime(join.showtime).ok()?.queue.ticket_of(join.user).is_some(),
            ShardCommand::JoinRound(join) => self.showtime(join.showtime).ok()?.queue.ticket_of(join.user).is_some(),
            ShardCommand::Identity(args) => match **args {
                crate::IdentityCommand::Qualify { showtime, user, .. } => {
                    self.showtime(showtime).ok()?.queue.ticket_of(user).is_some()
                }
                _ => false,
            },
            _ => false,
        };
        let is_new = !args.request.is_some_and(|request| self.state.has_cached_reply(request));
        (is_new && !has_ticket).then_some(growth)
    }

    fn needs(command: &ShardCommand) -> Needs {
        command.needs()
    }
}
