//! A naive reference model of the shard, written to be obviously correct. It scans plain vectors, and has no cached
//! counts or sorted timers. After every command, the state machine's replies, events and state must equal the model's.
//!
//! [`show`] models one showtime, and [`layout`] models its seats. The commands are grouped by topic into [`group`],
//! [`sale`], [`queue`], [`holds`], [`money`], [`refunds`], [`transactions`], [`reversals`], [`amend`], [`waitlist`],
//! [`waitlist_offers`],
//! [`passes`], [`visits`], [`jobs`], [`pricing`], [`options`], [`corrections`],
//! [`counter`], [`receipts`], [`notifications`], [`relays`], [`presence`], [`buyer_limits`], [`tours`],
//! [`ballots`], [`supply`], [`pass_terms`], [`settings`], [`review`], [`exclusions`], [`bars`], [`support`] and
//! [`identity`]. [`views`] and [`participants`] answer queries.

#![allow(clippy::unwrap_used, reason = "a model that breaks fails whatever asked it")]
#![cfg_attr(not(test), allow(dead_code, reason = "tests look at the rest of it"))]

mod access_codes;
mod accounting;
mod amend;
mod ballots;
mod bars;
mod buyer_limits;
mod corrections;
mod counter;
mod ended_days;
mod exclusions;
mod group;
mod holds;
mod identity;
mod jobs;
mod layout;
mod money;
mod notifications;
mod options;
mod participants;
mod pass_terms;
mod passes;
mod presence;
mod pricing;
mod queue;
mod receipts;
mod refunds;
mod relays;
mod reversals;
mod review;
mod rooms;
mod rounds;
mod sale;
mod settings;
mod shop_data;
mod show;
mod supply;
mod support;
mod tours;
mod transactions;
mod validation;
mod views;
mod visits;
mod waitlist;
mod waitlist_offers;

use crate::bounds::Bounds;
use crate::*;
use group::{IdempotencyRecord, ModelSink};
use holds::ModelHold;
use relays::{ModelLane, ModelLease, ModelLog};
use sha2::{Digest, Sha256};
pub(crate) use show::ModelShowtime;
#[cfg(test)]
pub(crate) use show::ModelTicket;
pub(crate) use show::ModelTicketState;
use std::collections::{BTreeMap, BTreeSet};
use waitlist::ModelEntry;

impl crate::model::Model for Model {
    type Command = ShardCommand;

    fn advance(&mut self, at: Timestamp) {
        self.advance(at);
    }

    fn apply(&mut self, at: Timestamp, envelope: &Envelope<ShardCommand>) -> Reply {
        self.apply(at, envelope)
    }

    fn records(&self) -> &[EventRecord] {
        &self.records
    }

    fn forgotten(&self) -> u64 {
        self.forgotten
    }
}

/// The whole group.
#[derive(Debug, Clone)]
pub struct Model {
    group: GroupId,
    /// The bounds of the state machine under comparison.
    bounds: Bounds,
    pub(crate) now: Timestamp,
    pub(crate) shows: BTreeMap<ShowtimeId, ModelShowtime>,
    pub(crate) holds: BTreeMap<HoldId, ModelHold>,
    holds_made: u64,
    /// All orders, oldest first.
    pub(crate) orders: Vec<OrderView>,
    pub(crate) orders_made: u64,
    /// Older payments, which the orders no longer list.
    older_payments: Vec<(OrderId, PaymentView)>,
    /// Refunded places of orders.
    pub(crate) refunded: BTreeMap<OrderId, Places>,
    /// Buyers' names by order.
    names: BTreeMap<OrderId, String>,
    pub(crate) shop_data: BTreeMap<OrderId, ShopData>,
    /// The prices of every hold that was ever made.
    pub(crate) hold_prices: BTreeMap<HoldId, Vec<Money>>,
    /// An order's id is appended here each time its link is renewed.
    renewed_links: Vec<OrderId>,
    /// The latest picture command for each event.
    pub(crate) pictures: Vec<PutPicture>,
    /// Buyers of holds that have ended.
    pub(crate) past_holders: BTreeMap<HoldId, Holder>,
    /// Places that buyers keep although they were refunded: the seats, and the number of places in each area.
    pub(crate) kept_after_refund: BTreeMap<OrderId, (BTreeSet<SeatId>, BTreeMap<AreaId, u32>)>,
    /// Payments in progress, and when they began.
    pub(crate) pending_payments: BTreeMap<OrderId, (PaymentId, Timestamp)>,
    /// The next refund of each order that owes money.
    pub(crate) due_refunds: BTreeMap<OrderId, DueRefund>,
    /// The transactions of each order that has any.
    pub(crate) payment_history: BTreeMap<OrderId, PaymentHistory>,
    /// The next polling time of each payment in progress or planned refund. The flag is `true` for a refund.
    next_polls: BTreeMap<(OrderId, bool), Timestamp>,
    /// When buyers are reminded of their bank transfers.
    reminders: BTreeMap<OrderId, Timestamp>,
    /// The terms of sales that accept bank transfers.
    pub(crate) transfers: BTreeMap<ShowtimeId, TransferTerms>,
    /// How many events there were before the current command.
    events_before_command: u64,
    entries: Vec<ModelEntry>,
    entries_made: u64,
    waitlists: waitlist::ModelWaitlists,
    waitlist_terms: BTreeMap<ShowtimeId, WaitlistTerms>,
    /// The showtimes whose waitlist was entered while they were sold out.
    sold_out_once: BTreeSet<ShowtimeId>,
    pub(crate) passes: passes::ModelPasses,
    pub(crate) pricing: pricing::ModelPricing,
    pub(crate) counter: counter::ModelCounter,
    pub(crate) receipts: receipts::ModelReceipts,
    /// The temporary showtimes: runs of rooms and rehearsals.
    runs: BTreeMap<ShowtimeId, rooms::ModelRun>,
    /// The next step of each unfinished purge, and the number of tickets left.
    purges: BTreeMap<ShowtimeId, (Timestamp, usize)>,
    /// How many more offers the current step may make.
    offers_left: usize,
    /// Idempotency records, oldest first.
    idempotency_records: Vec<IdempotencyRecord>,
    requests_max: u64,
    request_age_max: Millis,
    event_age_min: Millis,
    events_max: u64,
    tickets_max: u64,
    pub(crate) sinks: BTreeMap<String, ModelSink>,
    /// The leases of relay sinks. The next fields hold the dead-lettered lanes in order, and the delivery logs.
    pub(crate) leases: BTreeMap<String, ModelLease>,
    pub(crate) lanes: Vec<ModelLane>,
    pub(crate) logs: Vec<ModelLog>,
    /// The current language of each order.
    languages: BTreeMap<OrderId, LanguageCode>,
    identity: identity::ModelIdentity,
    /// All events ever recorded: event n is at index n - 1.
    records: Vec<EventRecord>,
    /// The size of each event in bytes.
    record_lens: Vec<u64>,
    /// The number of pruned events.
    forgotten: u64,
    /// The level of the group.
    pub(crate) level: Level,
    /// The history id, or 0 if unset.
    pub(crate) history: u64,
    jobs: jobs::ModelJobs,
    books: accounting::ModelAccounts,
    pub(crate) tours: BTreeMap<TourId, tours::ModelTour>,
    pub(crate) ballots: BTreeMap<ShowtimeId, ballots::ModelBallot>,
    pub(crate) review: review::ModelReview,
    exclusions: BTreeMap<(TourId, ExclusionNumber), exclusions::ModelExclusion>,
    pass_terms: BTreeMap<ShowtimeId, pass_terms::ModelPassTerms>,
    /// The round of every hold that was made with a tour's queue ticket.
    hold_rounds: BTreeMap<HoldId, ShowtimeId>,
    /// When each waitlist's next batch is informed, and the buyer with whom it begins.
    waitlist_notices: BTreeMap<ShowtimeId, (Timestamp, UserId)>,
}

/// A timer. Timers in the same millisecond fire in variant order, then by ascending id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ModelTimer {
    Phase(ShowtimeId),
    EntryEnd(ShowtimeId),
    AccessibleRelease(ShowtimeId),
    Prequeue(ShowtimeId),
    Lots(ShowtimeId),
    Opening(ShowtimeId),
    Closing(ShowtimeId),
    Order(OrderId),
    Hold(HoldId),
    Session(ShowtimeId, u64),
    Claims(ShowtimeId, u64),
    ClaimAgain(ShowtimeId, u64),
    Admission(ShowtimeId),
    Offers(ShowtimeId),
    Resumption(ShowtimeId),
    Repayment(ShowtimeId),
    BasketRelease(ShowtimeId),
    Post(ShowtimeId),
    TransferReminder(OrderId),
    Purge(ShowtimeId),
    Invoice(OrderId),
    WaitlistNotice(ShowtimeId),
    CodeRelease(ShowtimeId),
    EndedEntry(OfferId),
    Exclusion(TourId, ExclusionNumber),
    SignalExpiry(ShowtimeId),
}

/// Counts seats and standing places.
fn count_places(places: &Places) -> u32 {
    places.seats.len() as u32 + places.areas.iter().map(|area| area.1).sum::<u32>()
}

impl Model {
    /// A group without any data.
    pub fn new(group: GroupId) -> Self {
        Self::with_bounds(group, Bounds::PRODUCTION)
    }

    pub(crate) fn with_bounds(group: GroupId, bounds: Bounds) -> Self {
        Self {
            group,
            bounds,
            now: Timestamp(0),
            shows: BTreeMap::new(),
            holds: BTreeMap::new(),
            holds_made: 0,
            orders: Vec::new(),
            orders_made: 0,
            older_payments: Vec::new(),
            refunded: BTreeMap::new(),
            names: BTreeMap::new(),
            shop_data: BTreeMap::new(),
            hold_prices: BTreeMap::new(),
            renewed_links: Vec::new(),
            pictures: Vec::new(),
            kept_after_refund: BTreeMap::new(),
            past_holders: BTreeMap::new(),
            pending_payments: BTreeMap::new(),
            due_refunds: BTreeMap::new(),
            payment_history: BTreeMap::new(),
            next_polls: BTreeMap::new(),
            reminders: BTreeMap::new(),
            transfers: BTreeMap::new(),
            events_before_command: 0,
            entries: Vec::new(),
            entries_made: 0,
            waitlists: waitlist::ModelWaitlists::default(),
            waitlist_terms: BTreeMap::new(),
            sold_out_once: BTreeSet::new(),
            passes: passes::ModelPasses::default(),
            pricing: pricing::ModelPricing::default(),
            counter: counter::ModelCounter::default(),
            receipts: receipts::ModelReceipts::default(),
            runs: BTreeMap::new(),
            purges: BTreeMap::new(),
            offers_left: 0,
            idempotency_records: Vec::new(),
            requests_max: 1_000_000,
            request_age_max: Millis(24 * 60 * 60 * 1_000),
            event_age_min: Millis(60 * 60 * 1_000),
            events_max: 4_000_000,
            tickets_max: 100_000_000,
            sinks: BTreeMap::new(),
            leases: BTreeMap::new(),
            lanes: Vec::new(),
            logs: Vec::new(),
            languages: BTreeMap::new(),
            identity: identity::ModelIdentity::default(),
            records: Vec::new(),
            record_lens: Vec::new(),
            forgotten: 0,
            level: 1,
            history: 0,
            jobs: jobs::ModelJobs::default(),
            books: accounting::ModelAccounts::default(),
            tours: BTreeMap::new(),
            ballots: BTreeMap::new(),
            review: review::ModelReview::default(),
            exclusions: BTreeMap::new(),
            pass_terms: BTreeMap::new(),
            hold_rounds: BTreeMap::new(),
            waitlist_notices: BTreeMap::new(),
        }
    }

    fn show(&self, id: ShowtimeId) -> Result<&ModelShowtime, Refusal> {
        self.shows.get(&id).ok_or(Refusal::NoSuchShowtime)
    }

    fn show_mut(&mut self, id: ShowtimeId) -> &mut ModelShowtime {
        self.shows.get_mut(&id).unwrap()
    }

    /// Records an event with a sequence number, a timestamp and a hash link to its showtime's previous event.
    fn emit(&mut self, showtime: Option<ShowtimeId>, event: Event) {
        let sequence = self.records.len() as u64 + 1;
        let before = self.records.iter().rev().find(|record| record.showtime == showtime);
        let before = if matches!(event, Event::ShowtimeCreated { .. }) { None } else { before };
        let mut bytes = before.map_or([0; 32], |record| record.chain).to_vec();
        bytes.extend(codec::encode(&(sequence, self.now, showtime, &event)));
        let chain = Sha256::digest(&bytes).into();
        // An event's stored and hashed encodings have the same length: the hashed one starts with the previous hash,
        // and the stored one ends with the new hash.
        self.record_lens.push(bytes.len() as u64);
        self.records.push(EventRecord { sequence, at: self.now, showtime, event, chain });
    }

    fn emit_for(&mut self, showtime: ShowtimeId, event: Event) {
        self.emit(Some(showtime), event);
    }

    pub(crate) fn apply(&mut self, at: Timestamp, envelope: &Envelope<ShardCommand>) -> Reply {
        self.advance(at);
        if let Some(reply) = self.replay_reply(envelope) {
            self.evict_requests();
            return reply;
        }
        self.offers_left = self.bounds.offers_per_step;
        self.events_before_command = self.records.len() as u64;
        let first_event = self.records.len();
        let result = self.execute(&envelope.command);
        self.reserve_accessible_seats(first_event);
        self.offer();
        self.recount_availability();
        self.run_due();
        let reply = Reply { result, replayed: false };
        self.store_reply(envelope, &reply);
        self.evict_requests();
        self.prune_events();
        reply
    }

    fn advance(&mut self, at: Timestamp) {
        self.now = self.now.max(at);
        self.compensate_for_outage();
        self.run_due();
        self.prune_events();
    }

    fn timers(&self) -> Vec<(Timestamp, ModelTimer)> {
        let mut dues = Vec::new();
        for (&id, show) in &self.shows {
            dues.extend(show.options.phases.first().map(|it| (it.starts_at, ModelTimer::Phase(id))));
            dues.extend(self.next_entry_end(id).map(|at| (at, ModelTimer::EntryEnd(id))));
            if show.state == QueueState::Scheduled {
                dues.extend(show.sale.prequeue_at.map(|at| (at, ModelTimer::Prequeue(id))));
            }
            dues.extend(show.early_draw_at().map(|at| (at, ModelTimer::Lots(id))));
            if show.is_before_opening() && !show.awaits_beacon {
                dues.extend(show.sale.opens_at.map(|at| (at, ModelTimer::Opening(id))));
            }
            if show.state != QueueState::Closed {
                dues.extend(show.sale.closes_at.map(|at| (at, ModelTimer::Closing(id))));
            }
            if let Some(since) = show.deadlines_paused_at {
                dues.push((since + Millis(30 * 60_000), ModelTimer::Resumption(id)));
            } else {
                for (ticket, number) in show.tickets.iter().zip(1..) {
                    if let ModelTicketState::Shopping(until) = ticket.at {
                        dues.push((until, ModelTimer::Session(id, number)));
                    }
                }
                dues.extend(show.calls.iter().map(|call| (call.claim_by, ModelTimer::Claims(id, call.from))));
                dues.extend(show.repeat_calls.iter().map(|(&number, &at)| (at, ModelTimer::ClaimAgain(id, number))));
            }
            if show.state == QueueState::Closed && self.has_waiting_entries(id) {
                dues.push(((show.ended_at + Millis(20)).max(self.waitlist_end(id)), ModelTimer::Admission(id)));
            }
            dues.extend(self.code_release_at(id).map(|at| (at, ModelTimer::CodeRelease(id))));
            dues.extend(show.step_at().map(|at| (at, ModelTimer::Admission(id))));
            dues.extend(show.accessible_until.map(|at| (at, ModelTimer::AccessibleRelease(id))));
            dues.extend(show.baskets_due.map(|at| (at, ModelTimer::BasketRelease(id))));
            dues.extend(show.offers_due.map(|at| (at, ModelTimer::Offers(id))));
            let repaying = show.cancellation.as_ref().filter(|called_off| !called_off.remaining_orders.is_empty());
            dues.extend(repaying.map(|called_off| (called_off.step_at, ModelTimer::Repayment(id))));
            dues.extend(show.notifications.due_times().into_iter().map(|at| (at, ModelTimer::Post(id))));
        }
        for (&id, hold) in &self.holds {
            dues.push((hold.expires_at, hold.order.map_or(ModelTimer::Hold(id), ModelTimer::Order)));
        }
        dues.extend(self.reminders.iter().map(|(&order, &at)| (at, ModelTimer::TransferReminder(order))));
        dues.extend(self.waitlist_notices.iter().map(|(&id, &(at, _))| (at, ModelTimer::WaitlistNotice(id))));
        dues.extend(self.waitlists.ended.iter().map(|(&id, it)| (it.erase_at, ModelTimer::EndedEntry(id))));
        dues.extend(self.runs.iter().map(|(&id, run)| (run.purge_at, ModelTimer::Purge(id))));
        dues.extend(self.purges.iter().map(|(&id, &(at, _))| (at, ModelTimer::Purge(id))));
        dues.extend(
            self.receipts.invoices.iter().map(|(&id, it)| (it.at + INVOICE_RETENTION, ModelTimer::Invoice(id))),
        );
        for (&(tour, number), exclusion) in &self.exclusions {
            dues.extend(exclusion.step_at.map(|at| (at, ModelTimer::Exclusion(tour, number))));
        }
        dues.extend(self.review.expiries.iter().map(|(&id, &at)| (at, ModelTimer::SignalExpiry(id))));
        dues
    }

    pub(crate) fn next_due(&self) -> Option<Timestamp> {
        self.timers().into_iter().map(|due| due.0).min()
    }

    /// Executes everything that is due, one after the other.
    fn run_due(&mut self) {
        self.offers_left = self.bounds.offers_per_step;
        while let Some((_, due)) = self.timers().into_iter().filter(|due| due.0 <= self.now).min() {
            match due {
                ModelTimer::Phase(id) => self.begin_phase(id),
                ModelTimer::EntryEnd(id) => self.check_entry_days(id),
                ModelTimer::Prequeue(id) => self.start_prequeue(id),
                ModelTimer::Lots(id) => self.draw_positions(id),
                ModelTimer::Opening(id) => self.open_on_time(id),
                ModelTimer::Closing(id) => self.close(id),
                ModelTimer::Order(id)
                    if self.preserve_holds_if_closed(self.orders[self.order_index(id).unwrap()].showtime) => {}
                ModelTimer::Hold(id) if self.preserve_holds_if_closed(self.holds[&id].showtime) => {}
                ModelTimer::Order(id) => self.expire_order(id),
                ModelTimer::Hold(id) => self.expire_hold(id),
                ModelTimer::Session(id, number) if self.continues_for_hold(id, number) => {}
                ModelTimer::Session(id, number) => {
                    let ticket = &mut self.show_mut(id).tickets[number as usize - 1];
                    let number = TicketNumber(number);
                    if ticket.has_bought {
                        ticket.set_state(ModelTicketState::Done);
                        self.emit_for(id, Event::AdmissionDone { ticket: number });
                    } else {
                        ticket.set_state(ModelTicketState::Expired);
                        self.emit_for(id, Event::AdmissionExpired { ticket: number });
                    }
                }
                ModelTimer::CodeRelease(id) => self.release_codes(id),
                ModelTimer::Claims(id, from) if self.awaits_invitation(id, from) => {}
                ModelTimer::Claims(id, from) => self.expire_claims(id, from),
                ModelTimer::ClaimAgain(id, number) if self.repeat_call_awaits_invitation(id, number) => {}
                ModelTimer::ClaimAgain(id, number) => self.expire_repeat_call(id, number),
                ModelTimer::Admission(id) if self.shows[&id].state == QueueState::Closed => self.end_waiting(id),
                ModelTimer::Admission(id) => self.admit(id),
                ModelTimer::Offers(id) => self.show_mut(id).offers_due = None,
                ModelTimer::AccessibleRelease(id) => self.show_mut(id).accessible_until = None,
                ModelTimer::BasketRelease(id) => self.release_baskets(id),
                ModelTimer::Repayment(id) => self.refund_batch(id),
                ModelTimer::Purge(id) => self.purge_batch(id),
                ModelTimer::Invoice(id) => _ = self.receipts.invoices.remove(&id),
                ModelTimer::EndedEntry(id) => _ = self.waitlists.ended.remove(&id),
                ModelTimer::WaitlistNotice(id) => self.inform_waitlist(id),
                ModelTimer::Post(id) => self.notify_batch(id),
                ModelTimer::TransferReminder(id) => self.remind_of_transfer(id),
                ModelTimer::Exclusion(tour, number) => self.run_exclusion_step(tour, number),
                ModelTimer::SignalExpiry(id) => self.delete_signals(id),
                ModelTimer::Resumption(id) => {
                    let now = self.now;
                    self.show_mut(id).deadlines_paused_at = None;
                    self.show_mut(id).shift_deadlines(|at| at.max(now));
                }
            }
            self.offer();
            self.recount_availability();
        }
    }

    fn execute(&mut self, command: &ShardCommand) -> Result<Outcome, Refusal> {
        self.check_lead_booker(command)?;
        let topics = [
            Self::execute_group,
            Self::execute_sale,
            Self::execute_queue,
            Self::execute_holds,
            Self::execute_money,
            Self::execute_shop_data,
            Self::execute_waitlist,
            Self::execute_passes,
            Self::execute_pricing,
            Self::execute_counter,
            Self::execute_receipts,
            Self::execute_presence,
            Self::execute_buyer_limits,
            Self::execute_amend,
            Self::execute_transactions,
            Self::execute_notifications,
            Self::execute_relays,
            Self::execute_identity,
            Self::execute_rooms,
            Self::execute_jobs,
            Self::execute_tours,
            Self::execute_settings,
            Self::execute_review,
        ];
        let result = topics.iter().find_map(|execute| execute(self, command).transpose());
        result.unwrap_or_else(|| panic!("no topic of the model has {command:?}"))
    }
}
