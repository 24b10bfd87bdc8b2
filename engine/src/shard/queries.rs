//! Read-only shard queries.

use super::Shard;
use super::queue::TicketStanding;
use super::showtime::Showtime;
use crate::incremental::{QueryBudget, cost};
use crate::{
    BoughtView, BuyerHoldings, DrawView, HoldAnswer, HoldId, Holder, Method, ORDER_RECORDS_MAX, OrderKey, OrderView,
    PlannedBeacon, PublicStatus, QueryStep, QueueState, SeatsView, ShardAnswer, ShardQuery, ShowtimeId, ShowtimeView,
    TicketNumber, TicketState, TicketView, Timestamp, UserId,
};

/// The maximum number of orders per showtime in a buyer's holdings.
const ORDERS_OF_SHOWTIME_MAX: usize = 20;
/// The maximum total number of orders in a buyer's holdings.
const ORDERS_MAX: usize = 200;
/// The maximum number of orders in a query for shops' data.
const SHOP_ORDERS_MAX: usize = 1_000;
/// The maximum number of planned beacons per answer.
const BEACONS_MAX: usize = 1_000;

impl Shard {
    /// Runs the first step of a query.
    pub(super) fn start_query(&self, query: &ShardQuery) -> QueryStep<Self> {
        let of = |id| self.showtimes.get(id);
        let queue_of = |id: &ShowtimeId| self.showtimes.get(&self.queue_of(*id).showtime());
        QueryStep::Answer(match query {
            ShardQuery::Report(id) => return self.report(*id),
            ShardQuery::Holdings(user) => {
                return self.holdings(
                    self.identity.with_merged_guests(*user).collect(),
                    None,
                    BuyerHoldings::default(),
                );
            }
            ShardQuery::Identity(query) => return self.query_identity(query),
            &ShardQuery::Openings(until) => return self.openings(until, None, Vec::new()),
            ShardQuery::Beacons => return self.planned_beacons(None, Vec::new()),
            ShardQuery::Orders(filter) => return self.find_orders(filter, OrderKey::default(), |_, _| true),
            ShardQuery::OrdersByKey(filter, key) => return self.find_orders(filter, key.clone(), |_, _| true),
            ShardQuery::OrdersWithOldCodes(filter, key) => {
                return self.find_orders(filter, key.clone(), Self::has_codes_at_former_address);
            }
            &ShardQuery::OrderChanges { organisation, after, limit } => {
                ShardAnswer::OrderChanges(self.order_changes(organisation, after, limit))
            }
            ShardQuery::Sales { showtime, days } => return self.sales(*showtime, days),
            ShardQuery::SalesValues { showtime, days } => return self.sales_with_revenue(*showtime, days),
            ShardQuery::Repayment(id) => return self.refund_progress(*id),
            ShardQuery::Terms(id) => {
                ShardAnswer::Terms(of(id).map(|showtime| Box::new(showtime.terms(&self.supply(showtime)))))
            }
            &ShardQuery::Link(order) => ShardAnswer::Link(self.link_generation(order).ok()),
            &ShardQuery::Picture(organisation, event) => {
                ShardAnswer::Picture(self.pictures.get(organisation, event).cloned())
            }
            ShardQuery::Demand(id) => return self.demand(*id),
            ShardQuery::MoneyDue(filter) => ShardAnswer::MoneyDue(self.money_due(filter)),
            ShardQuery::PollQueues(now) => ShardAnswer::PollQueues(self.due_poll_queues(*now)),
            &ShardQuery::PollsDue { queue, now, after } => ShardAnswer::PollsDue(self.due_polls(queue, now, after)),
            ShardQuery::Referenced(references) => ShardAnswer::Referenced(self.resolve_references(references)),
            ShardQuery::Ledger(filter) => return self.ledger(*filter),
            ShardQuery::Movements(filter) => return self.movement_page(*filter),
            ShardQuery::Withdrawn(id) => return self.withdrawn(*id, 0, 0),
            ShardQuery::Sinks(only) => ShardAnswer::Sinks(self.sinks_view(only.as_deref())),
            ShardQuery::Lanes(filter) => ShardAnswer::Lanes(self.lane_views(filter)),
            ShardQuery::Parked { sink, lane, limit } => ShardAnswer::Parked(self.parked_view(sink, *lane, *limit)),
            ShardQuery::DeliveryAttempts { sink, receiver } => {
                ShardAnswer::DeliveryAttempts(self.relays.attempts_of(sink, *receiver).to_vec())
            }
            &ShardQuery::Reachable { showtime, from, to } => return self.reachable(showtime, from, to),
            &ShardQuery::BuyerContact(id, user) => {
                ShardAnswer::BuyerContact(self.buyer_contact(id, user).map(Box::new))
            }
            &ShardQuery::Contact { showtime, number } => {
                ShardAnswer::Contact(self.contact_of(showtime, number).map(Box::new))
            }
            ShardQuery::Addressee(id) => ShardAnswer::Addressee(self.addressee(*id).map(Box::new)),
            ShardQuery::Messages(id) => ShardAnswer::Messages(self.notifications.messages_of(*id).cloned().collect()),
            ShardQuery::MessageRecipients(id) => ShardAnswer::MessageRecipients(self.notifications.recipients_of(*id)),
            &ShardQuery::RefundReaching { order, total } => {
                ShardAnswer::RefundReaching(self.refund_reaching(order, total))
            }
            ShardQuery::Shortfalls(organisation) => ShardAnswer::OrderAccounts(self.shortfalls_of(*organisation)),
            ShardQuery::DocumentContents(id) => ShardAnswer::DocumentContents(self.document_contents(*id)),
            ShardQuery::PricingDetails(id) => ShardAnswer::PricingDetails(Box::new(self.pricing_details(*id))),
            ShardQuery::ReturnQuote(args) => ShardAnswer::Amount(self.quote_return(args)),
            ShardQuery::GivenAwayBySale(args) => ShardAnswer::Amount(self.given_away_by_sale(args)),
            ShardQuery::ReducedBySale(args) => ShardAnswer::Amount(self.reduced_by_sale(args)),
            ShardQuery::TaxGaps(filter) => ShardAnswer::Showtimes(self.tax_gaps(filter)),
            ShardQuery::WriteOffs(id) => ShardAnswer::WriteOffs(self.write_offs_of_showtime(*id)),
            ShardQuery::GivenAwayByExchange(args) => ShardAnswer::Amount(self.given_away_by_exchange(args)),
            ShardQuery::RefundQuote(args) => ShardAnswer::Amount(self.quote_refund(args)),
            &ShardQuery::BusyQueues(len_min, since) => {
                ShardAnswer::Showtimes(self.showtimes.busy_queues(len_min, since))
            }
            ShardQuery::PausedByRestore => ShardAnswer::Showtimes(self.paused_by_restore()),
            &ShardQuery::ProviderUse(since, before) => ShardAnswer::ProviderUse(self.provider_use(since, before)),
            &ShardQuery::CancellationTasks(id, from) => {
                ShardAnswer::CancellationTasks(self.cancellation_tasks(id, from))
            }
            &ShardQuery::CheckInCounts(id, from) => self.check_in_counts(id, from),
            ShardQuery::SoldByChannel(id) => return self.sold_by_channel(*id),
            &ShardQuery::Remembers(request) => ShardAnswer::Remembers(self.state.has_cached_reply(request)),
            ShardQuery::AreaSizes(id) => ShardAnswer::AreaSizes(self.own_area_sizes(*id)),
            ShardQuery::Showtime(id) => {
                ShardAnswer::Showtime(of(id).map(|showtime| Box::new(self.showtime_view(showtime))))
            }
            ShardQuery::PublicStatus(id, now) => {
                ShardAnswer::PublicStatus(of(id).map(|showtime| Box::new(self.public_status(showtime, *now).into())))
            }
            ShardQuery::SaleStatus(id, now) => {
                ShardAnswer::SaleStatus(of(id).map(|showtime| Box::new(self.public_status(showtime, *now))))
            }
            ShardQuery::Seats(id) => ShardAnswer::Seats(of(id).map(|showtime| {
                let states = showtime.seats.states();
                Box::new(SeatsView {
                    sequence: self.state.journal.last_sequence(),
                    states,
                    areas: showtime.areas.clone(),
                })
            })),
            ShardQuery::Ticket { showtime, number } => ShardAnswer::Ticket(
                of(showtime)
                    .filter(|showtime| showtime.queue.owner(*number).is_some())
                    .map(|showtime| self.ticket_view(showtime, *number)),
            ),
            ShardQuery::TicketOf { showtime, user } => ShardAnswer::Ticket(
                self.showtimes
                    .get(&self.queue_of_user(*showtime, *user).showtime())
                    .and_then(|queue| Some(self.ticket_view(queue, queue.queue.ticket_of(*user)?))),
            ),
            ShardQuery::TicketAt { showtime, place } => ShardAnswer::Ticket(of(showtime).and_then(|showtime| {
                Some(self.ticket_view(showtime, showtime.queue.ticket_at(*place, showtime.sale().method)?))
            })),
            ShardQuery::Hold(id) => ShardAnswer::Hold(self.hold_answer(*id)),
            ShardQuery::SeatMap(id) => ShardAnswer::SeatMap(of(id).map(|showtime| showtime.seat_map.clone())),
            ShardQuery::Showtimes => ShardAnswer::Showtimes(self.showtimes.keys().copied().collect()),
            ShardQuery::Draw(id) => ShardAnswer::Draw(queue_of(id).map(|showtime| DrawView {
                commitment: showtime.commitment(),
                bundle: showtime.draw_bundle().map(Box::new),
            })),
            ShardQuery::Receipt { showtime, number } => {
                ShardAnswer::Receipt(of(showtime).and_then(|showtime| showtime.queue.receipt(*number)).map(Box::new))
            }
            &ShardQuery::LeadBookers(id, from) => ShardAnswer::LeadBookers(self.lead_bookers(id, from)),
            &ShardQuery::BallotEntry(ticket) => {
                ShardAnswer::BallotEntry(self.ballot_entry(ticket).map(|entry| Box::new(entry.into())))
            }
            &ShardQuery::Entrant(ticket) => ShardAnswer::Entrant(self.ballot_entry(ticket).map(Box::new)),
            &ShardQuery::BallotEntrants { round, after, limit } => return self.ballot_entrants(round, after, limit),
            &ShardQuery::ReviewCutoff(tour) => ShardAnswer::ReviewCutoff(self.review_cutoff(tour)),
            &ShardQuery::Signals { tour, kind, filter, from } => return self.signal_page(tour, kind, filter, from),
            &ShardQuery::ReviewedOrders { tour, filter, from } => return self.reviewed_order_page(tour, filter, from),
            &ShardQuery::GroupMembers { tour, filter, ref cutoff, from, limit } => {
                return self.member_page(tour, filter, cutoff.clone(), from, limit);
            }
            ShardQuery::People(tour, keys) => return self.find_people(*tour, keys),
            ShardQuery::Participants(tour, people) => return self.participants(*tour, people),
            ShardQuery::ExclusionImpact(tour, people) => return self.exclusion_impact(*tour, people),
            &ShardQuery::Exclusions(tour) => ShardAnswer::Exclusions(self.exclusion_views(tour)),
            &ShardQuery::ExcludedPeople { tour, exclusion, after, limit } => {
                ShardAnswer::ExcludedPeople(self.excluded_people(tour, exclusion, after, limit))
            }
            &ShardQuery::ExclusionNotice(tour, user) => {
                ShardAnswer::ExclusionNotice(self.exclusion_notice(tour, user).map(Box::new))
            }
            &ShardQuery::Passes { showtime, from } => ShardAnswer::Passes(self.pass_page(showtime, from)),
            ShardQuery::PricingOptions(id) => ShardAnswer::PricingOptions(self.pricing_options(*id).map(Box::new)),
            ShardQuery::PromoCodes(id) => ShardAnswer::PromoCodes(self.promo_codes(*id)),
            ShardQuery::Quote(request) => ShardAnswer::Quote(self.answer_quote(request).map(Box::new)),
            ShardQuery::ExchangeQuote(it) => ShardAnswer::ExchangeQuote(self.answer_exchange_quote(it).map(Box::new)),
            ShardQuery::SalesBreakdown(id) => return self.sales_breakdown(*id),
            ShardQuery::CounterEntries(filter) => ShardAnswer::CounterEntries(self.counter_page(filter)),
            ShardQuery::OrderReceipts(id) => ShardAnswer::OrderReceipts(self.order_receipts(*id).map(Box::new)),
            ShardQuery::Receipts(filter) => {
                let (booked, next) = self.receipt_page(filter);
                let receipts = booked.into_iter().map(|it| it.receipt).collect();
                ShardAnswer::Receipts(crate::ReceiptPage { receipts, next })
            }
            ShardQuery::BookedReceipts(filter) => {
                let (booked, next) = self.receipt_page(filter);
                ShardAnswer::BookedReceipts(booked, next)
            }
            ShardQuery::Arrivals(id) => ShardAnswer::Arrivals(self.arrivals(*id).map(Box::new)),
            ShardQuery::ReturnTerms(id) => ShardAnswer::ReturnTerms(self.return_terms(*id)),
            ShardQuery::WaitlistStatus(id) => ShardAnswer::WaitlistStatus(self.waitlist_status(*id)),
            ShardQuery::WaitlistEntry(id) => ShardAnswer::WaitlistEntry(self.waitlist_entry(*id).map(Box::new)),
            &ShardQuery::WaitlistEntryOf { showtime, user } => {
                ShardAnswer::WaitlistEntry(self.waitlist_entry_of(showtime, user).map(Box::new))
            }
            ShardQuery::WaitlistRank(id) => ShardAnswer::WaitlistRank(self.waitlist_rank(*id)),
            ShardQuery::WaitlistChoices(id) => ShardAnswer::WaitlistChoices(self.waitlist_choices(*id)),
            ShardQuery::EndedWaitlistEntry(id) => {
                ShardAnswer::EndedWaitlistEntry(self.ended_waitlist_entry(*id).map(Box::new))
            }
            ShardQuery::WaitlistOffers(after) => ShardAnswer::WaitlistOffers(self.waitlist_offers(*after)),
            ShardQuery::AddressRecords(address) => ShardAnswer::AddressRecords(crate::AddressRecords {
                orders: self.linked_orders_of(*address),
                entries: self.entries_of_address(*address).map(|(_, entry)| entry).take(ORDERS_MAX).collect(),
                transfers: self.transfers_to(*address).take(ORDERS_MAX).collect(),
                mentioned_by: self.organisations_mentioning(*address),
                subaddresses: self.subaddresses_of(*address),
            }),
            ShardQuery::Waitlist(id) => ShardAnswer::Waitlist(self.waitlist_view(*id)),
            ShardQuery::Buyer { showtime, user } => {
                ShardAnswer::Buyer(of(showtime).map(|showtime| self.buyer_view(showtime, *user)))
            }
            ShardQuery::History => {
                ShardAnswer::History { history: self.state.history(), sequence: self.state.journal.last_sequence() }
            }
            ShardQuery::Entrants(id) => {
                ShardAnswer::Entrants(queue_of(id).and_then(|showtime| showtime.queue.entrants()))
            }
            ShardQuery::Inclusion { showtime, number } => ShardAnswer::Inclusion(
                of(showtime).and_then(|showtime| showtime.queue.inclusion(*number)).map(Box::new),
            ),
            ShardQuery::Holder(id) => ShardAnswer::Holder(self.holder(*id)),
            ShardQuery::AccessibleHours(id) => {
                ShardAnswer::AccessibleHours(of(id).and_then(|showtime| showtime.accessible_hours()))
            }
            ShardQuery::KeptSeats { showtime, channel } => ShardAnswer::KeptSeats(
                of(showtime).map(|showtime| showtime.reserved_for_channel(channel)).unwrap_or_default(),
            ),
            &ShardQuery::PaymentsUnderWay { after, limit } => {
                ShardAnswer::PaymentsUnderWay(self.payments_under_way(after, limit))
            }
            ShardQuery::Channels(id) => ShardAnswer::Channels(of(id).map(Showtime::channels).unwrap_or_default()),
            ShardQuery::CreatedAtLevel(id) => ShardAnswer::CreatedAtLevel(of(id).map(Showtime::created_at_level)),
            ShardQuery::Blocks(id) => ShardAnswer::Blocks(of(id).map(Showtime::block_views)),
            ShardQuery::RefundOf(args) => ShardAnswer::RefundOf(self.refund_of(args).map(|refund| refund.amount)),
            ShardQuery::DrawTimes(id) => {
                ShardAnswer::DrawTimes(queue_of(id).map(|showtime| showtime.draw_times()).unwrap_or_default())
            }
            ShardQuery::CountsAddresses(id) => {
                ShardAnswer::CountsAddresses(of(id).is_some_and(|showtime| showtime.counts_addresses()))
            }
            ShardQuery::Calls(id) => ShardAnswer::Calls(queue_of(id).and_then(|showtime| showtime.queue.calls.clone())),
            &ShardQuery::KeepsPlace { showtime, number } => {
                let is_kept = of(&showtime).is_some_and(|showtime| showtime.queue.has_missed_call(number));
                ShardAnswer::KeepsPlace(
                    is_kept && self.state.rules().keeps_missed_places && self.ballot(showtime).is_none(),
                )
            }
            ShardQuery::OrderRecords { ids, parts } => ShardAnswer::OrderRecords(self.order_records(ids, parts)),
            ShardQuery::Settings(id) => {
                ShardAnswer::Settings(of(id).map(|showtime| Box::new(self.settings_view(showtime))))
            }
            // The superseded queries.
            ShardQuery::Order(id) => ShardAnswer::Order(self.order(*id).ok().cloned().map(Box::new)),
            ShardQuery::Bought(id) => {
                ShardAnswer::Bought(self.order(*id).ok().map(|order| Box::new(self.bought_view(order))))
            }
            ShardQuery::ShopData(orders) => ShardAnswer::ShopData(
                orders.iter().take(SHOP_ORDERS_MAX).filter_map(|&id| Some((id, self.shop_data(id)?.clone()))).collect(),
            ),
            ShardQuery::PricedOrders(ids) => ShardAnswer::PricedOrders(
                ids.iter().take(ORDER_RECORDS_MAX).filter_map(|&id| self.lines_with_own_prices(id)).collect(),
            ),
            ShardQuery::OrderAccounts(ids) => ShardAnswer::OrderAccounts(
                ids.iter().take(ORDER_RECORDS_MAX).filter_map(|&id| self.order_account(id)).collect(),
            ),
            ShardQuery::CounterAccounts(ids) => ShardAnswer::CounterAccounts(
                ids.iter().take(ORDER_RECORDS_MAX).filter_map(|&id| self.counter_account(id)).collect(),
            ),
            ShardQuery::OrderLines(id) => ShardAnswer::OrderLines(self.order_lines(*id).map(Box::new)),
            ShardQuery::OrderPasses(id) => {
                let rules = self.order(*id).map(|order| self.pass_rules_of_order(order)).unwrap_or_default();
                ShardAnswer::OrderPasses(self.order_lines(*id).map(Box::new), rules)
            }
            ShardQuery::OrderNotes(id) => ShardAnswer::OrderNotes(self.order_notes(*id)),
            ShardQuery::Money(id) => ShardAnswer::Money(self.order(*id).ok().map(|it| Box::new(self.money_view(it)))),
        })
    }

    /// Answers with a list, in as many steps as it needs. `read` returns the value for one item, if it has one, and
    /// spends its cost. `found` has the values of earlier steps.
    pub(super) fn collect_in_steps<Item, Value: Send + 'static>(
        &self,
        mut items: impl Iterator<Item = Item> + Send + 'static,
        read: impl Fn(&Self, Item, &mut QueryBudget) -> Option<Value> + Send + 'static,
        mut found: Vec<Value>,
        answer: fn(Vec<Value>) -> ShardAnswer,
    ) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        while let Some(item) = items.next() {
            found.extend(read(self, item, &mut budget));
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| {
                    shard.collect_in_steps(items, read, found, answer)
                }));
            }
        }
        QueryStep::Answer(answer(found))
    }

    /// An order with its refunded places and the buyer's name.
    pub(super) fn bought_view(&self, order: &OrderView) -> BoughtView {
        let number = order.order.counter();
        let refunded = self.refunded.get(number).cloned().unwrap_or_default();
        BoughtView { order: order.clone(), refunded, name: self.names.get(number).cloned() }
    }

    /// The state that a ticket's owner sees, which also says whether the queue has closed before their turn.
    pub(super) fn ticket_state(&self, showtime: &Showtime, standing: TicketStanding) -> TicketState {
        let is_closed = match standing {
            TicketStanding::Waiting => showtime.queue.head.state == QueueState::Closed,
            TicketStanding::Called { .. } => showtime.has_stopped_turns(),
            _ => false,
        };
        if is_closed && self.state.rules().may_reopen { TicketState::Closed } else { standing.state() }
    }

    /// The current view of a queue ticket, which must exist.
    pub(super) fn ticket_view(&self, showtime: &Showtime, number: TicketNumber) -> TicketView {
        let standing = showtime.queue.standing(number);
        let place = showtime.queue.public_position(number, showtime.sale().method);
        let state = self.ticket_state(showtime, standing);
        let is_closed = state == TicketState::Closed;
        let ahead = if is_closed { None } else { place.map(|place| showtime.queue.ahead(place)) };
        // A ballot calls as turns end, over days, so its recent pace predicts nothing.
        let is_stalled = self.call_limit(showtime) == 0 || self.ballot(showtime.id).is_some();
        let eta = |ahead| match is_stalled {
            true => None,
            false => showtime.queue.eta_secs(ahead, self.state.now, showtime.sale()),
        };
        TicketView {
            queue: showtime.queue_id(),
            number,
            user: showtime.queue.owner(number).unwrap_or_default(),
            state,
            place,
            ahead,
            eta_secs: if standing == TicketStanding::Waiting { ahead.and_then(eta) } else { None },
            claim_by: match standing {
                TicketStanding::Called { claim_by, .. } if !is_closed => Some(self.usable_until(showtime, claim_by)),
                _ => None,
            },
            session_expires_at: match standing {
                TicketStanding::Shopping { until } => Some(self.usable_until(showtime, until)),
                _ => None,
            },
        }
    }

    /// Lists the beacon rounds that unopened queues need for their draws. `planned` holds the results for showtimes up
    /// to `after`.
    fn planned_beacons(&self, after: Option<ShowtimeId>, mut planned: Vec<PlannedBeacon>) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        // Compressed showtimes can be skipped: a showtime is never compressed while it awaits a beacon.
        for (id, showtime, cost) in self.showtimes.after(after, None) {
            if let Some(showtime) = showtime
                && matches!(showtime.queue.head.state, QueueState::Scheduled | QueueState::Prequeue)
                && let Some(plan) = showtime.sale().beacon.as_ref()
                && showtime.lacks_beacon()
            {
                planned.push(PlannedBeacon { showtime: id, opens_at: showtime.sale().opens_at, plan: plan.clone() });
            }
            budget.spend(cost);
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.planned_beacons(Some(id), planned)));
            }
        }
        planned.sort_by_key(|beacon| (beacon.opens_at, beacon.showtime));
        planned.truncate(BEACONS_MAX);
        QueryStep::Answer(ShardAnswer::Beacons(planned))
    }

    /// Collects a buyer's holdings in all showtimes, under each id in `users`. `found` already covers the last id up to
    /// showtime `after`.
    fn holdings(
        &self,
        mut users: Vec<UserId>,
        mut after: Option<ShowtimeId>,
        mut found: BuyerHoldings,
    ) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        while let Some(&user) = users.last() {
            for (id, showtime, cost) in self.showtimes.after(after.take(), Some(user)) {
                budget.spend(cost + showtime.map_or(0, |showtime| self.add_holdings(showtime, user, &mut found)));
                if budget.is_spent() {
                    return QueryStep::More(Box::new(move |shard: &Self| shard.holdings(users, Some(id), found)));
                }
            }
            users.pop();
        }
        found.places.sort_unstable();
        found.places.dedup();
        QueryStep::Answer(ShardAnswer::Holdings(Box::new(found)))
    }

    /// Adds a buyer's holdings in one showtime, and returns the query cost.
    fn add_holdings(&self, showtime: &Showtime, user: UserId, found: &mut BuyerHoldings) -> usize {
        let buyer = showtime.buyers.get(&user);
        let ticket = showtime.queue.ticket_of(user);
        let is_there = ticket.is_some_and(|number| !showtime.queue.standing(number).is_over());
        if is_there || buyer.is_some_and(|buyer| buyer.holds.iter().next().is_some()) {
            found.places.push(showtime.id);
        }
        let orders = buyer.map(|buyer| &*buyer.orders).unwrap_or_default();
        let newest = &orders[orders.len().saturating_sub(ORDERS_OF_SHOWTIME_MAX)..];
        let room = ORDERS_MAX - found.orders.len();
        found.orders.extend(newest.iter().take(room).filter_map(|&order| self.order(order).ok().cloned()));
        cost::READ + newest.len() * cost::COPY
    }

    pub(super) fn holder(&self, id: HoldId) -> Option<Holder> {
        if id.group() != self.state.group {
            return None;
        }
        let live = self.live_hold(id).map(|hold| Holder { showtime: hold.showtime, user: hold.user });
        let past = self.past_holders.get(id.counter());
        live.or(past.copied())
    }

    fn hold_answer(&self, id: HoldId) -> HoldAnswer {
        match self.live_hold(id) {
            Some(hold) => HoldAnswer::Live(Box::new(hold.view(id))),
            None if self.hold_ever_existed(id) => HoldAnswer::Gone,
            None => HoldAnswer::Unknown,
        }
    }

    /// An idle group's time stands still, so the caller's clock says whether a tier has ended.
    fn public_status(&self, showtime: &Showtime, now: Timestamp) -> PublicStatus {
        let priced = self.priced_showtime(showtime).id;
        let queue = self.queue(self.queue_of(showtime.id));
        let options = self.selling_options(priced);
        let view = self.showtime_view(showtime);
        let now = now.max(self.state.now);
        let tiers = self.tier_choices_of(priced);
        let mut status = PublicStatus::new(
            view,
            self.gate_of(queue.queue_id()),
            self.pricing.types_of(priced),
            &options,
            tiers,
            now,
        );
        status.sale.code_owner =
            self.attributes.get(&showtime.id).and_then(|it| it.code_owner).map(crate::QueueId::showtime);
        status.sale.queue = queue.queue.profile();
        status.sale.supply = self.supply(showtime);
        status.sale.chances = self.chances(showtime);
        status.sale.reserved = self.showtimes[&priced].reserved_by_category();
        status.sale.has_only_accessible = showtime.has_only_accessible();
        status.sale.pass_rules = self.pass_rules(priced);
        status.sale.folds_gmail_dots = showtime.folds_gmail_dots(self.state.rules());
        status.sale.tour =
            self.tour_of(showtime.id).map(|tour| Box::new(self.tour_status(tour, queue.id.own_queue(), now)));
        status
    }

    /// A tour's date that is not on sale has its own state, whatever its round does.
    pub(super) fn state_of(&self, showtime: &Showtime) -> QueueState {
        match showtime.queue.head.state {
            QueueState::Open => self.queue(self.queue_of(showtime.id)).queue.head.state,
            own => own,
        }
    }

    fn showtime_view(&self, showtime: &Showtime) -> ShowtimeView {
        let round = self.queue(self.queue_of(showtime.id));
        let queue = &round.queue;
        let is_on_sale = showtime.queue.head.state == QueueState::Open;
        let has_queue = matches!(showtime.sale().method, Method::Draw | Method::Fifo);
        ShowtimeView {
            showtime: showtime.id,
            organisation: showtime.organisation(),
            state: self.state_of(showtime),
            entrants: queue.head.entrants,
            joined: queue.head.joined,
            cursor: queue.head.cursor,
            active: if has_queue { queue.present() } else { 0 },
            rate_achieved: queue.rate_achieved(self.state.now, round.sale()),
            message: self.message_of(showtime).cloned(),
            availability: self.availability_of(showtime),
            sale: self.sale_of(showtime),
            commitment: round.commitment(),
            sequence: self.state.journal.last_sequence(),
            updated_at: if is_on_sale { showtime.updated_at.max(round.updated_at) } else { showtime.updated_at },
            chain: showtime.chain,
        }
    }
}
