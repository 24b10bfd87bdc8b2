//! Compares the answers to the queries about showtimes, orders and money with the model's.

use super::*;

impl MachineAndModel {
    /// Checks the public count of people ahead against the model's count for each ticket.
    fn compare_profile(&self, showtime: ShowtimeId, tickets: &[TicketView]) -> Result<(), String> {
        let ShardAnswer::SaleStatus(Some(status)) = self.shard.query(&ShardQuery::SaleStatus(showtime, Timestamp(0)))
        else {
            return Err("the public status was asked for".into());
        };
        require_equal("supply", &status.sale.supply, &self.model.supply(showtime))?;
        let queue = &status.sale.queue;
        for ticket in tickets.iter().filter(|it| it.state == TicketState::Waiting) {
            if let (Some(place), Some(turns)) = (ticket.place, ticket.ahead)
                && place > queue.cursor
                && !(turns - 1..turns + 5).contains(&(queue.ahead_of(place) + queue.returned))
            {
                return Err(format!("{queue:?} miscounts the people ahead of {ticket:?}"));
            }
        }
        Ok(())
    }

    /// Compares the answers to all queries.
    pub(super) fn compare_state(&self) -> Result<(), String> {
        let args = |query: ShardQuery, wanted: ShardAnswer| {
            let answer = self.shard.query(&query);
            if answer == wanted { Ok(()) } else { require_equal(&format!("{query:?}"), &answer, &wanted) }
        };
        let model = &self.model;
        require_equal("due", &self.shard.next_due(), &model.next_due())?;
        require_equal("level", &self.shard.level(), &model.level)?;
        let sequence = self.shard.last_sequence();
        args(ShardQuery::History, ShardAnswer::History { history: model.history, sequence })?;
        args(ShardQuery::Beacons, ShardAnswer::Beacons(model.planned_beacons()))?;
        args(ShardQuery::Showtimes, ShardAnswer::Showtimes(model.shows.keys().copied().collect()))?;
        for (&showtime, show) in &model.shows {
            let queue = &model.shows[&model.queue_of(showtime)];
            let view = Some(Box::new(model.showtime_view(showtime)));
            args(ShardQuery::Showtime(showtime), ShardAnswer::Showtime(view))?;
            let seats = Some(Box::new(model.seats_view(showtime)));
            args(ShardQuery::Seats(showtime), ShardAnswer::Seats(seats))?;
            let report = Some(Box::new(model.report(showtime)));
            args(ShardQuery::Report(showtime), ShardAnswer::Report(report))?;
            let settings = Some(Box::new(model.settings_view(showtime)));
            args(ShardQuery::Settings(showtime), ShardAnswer::Settings(settings))?;
            let terms = Some(Box::new(model.terms(showtime)));
            args(ShardQuery::Terms(showtime), ShardAnswer::Terms(terms))?;
            args(ShardQuery::Draw(showtime), ShardAnswer::Draw(Some(model.draw_view(showtime))))?;
            args(ShardQuery::Entrants(showtime), ShardAnswer::Entrants(queue.final_entrants()))?;
            let views = model.ticket_views(showtime);
            self.compare_profile(showtime, &views)?;
            let entrants = show.final_entrants();
            for view in &views {
                let number = view.number;
                let user = view.user;
                let last = model.current_ticket_view(showtime, user);
                args(ShardQuery::TicketOf { showtime, user }, ShardAnswer::Ticket(last))?;
                let is_kept = !model.ballots.contains_key(&showtime)
                    && show.tickets[number.0 as usize - 1].at == ModelTicketState::Missed;
                args(ShardQuery::KeepsPlace { showtime, number }, ShardAnswer::KeepsPlace(is_kept))?;
                let ShardAnswer::Receipt(receipt) = self.shard.query(&ShardQuery::Receipt { showtime, number }) else {
                    return Err("a receipt was asked for".into());
                };
                if !show.check_receipt(number, receipt.as_deref()) {
                    return Err(format!("another receipt of ticket {number}: {receipt:?}"));
                }
                let query = ShardQuery::Inclusion { showtime, number };
                let ShardAnswer::Inclusion(inclusion) = self.shard.query(&query) else {
                    return Err("a proof was asked for".into());
                };
                if !show.check_inclusion(entrants.as_ref(), number, inclusion.as_deref()) {
                    return Err(format!("another proof for ticket {number}: {inclusion:?}"));
                }
            }
            for place in 0..=show.tickets.len() as u64 + 1 {
                let wanted = views.iter().find(|view| view.place == Some(place)).cloned();
                args(ShardQuery::TicketAt { showtime, place }, ShardAnswer::Ticket(wanted))?;
            }
            args(ShardQuery::Calls(showtime), ShardAnswer::Calls(queue.call_history()))?;
            args(ShardQuery::AccessibleHours(showtime), ShardAnswer::AccessibleHours(show.accessible_hours))?;
            args(ShardQuery::DrawTimes(showtime), ShardAnswer::DrawTimes(queue.draw_times()))?;
            args(ShardQuery::CountsAddresses(showtime), ShardAnswer::CountsAddresses(show.counts_addresses))?;
            for channel in ["press", "nobody"].map(String::from) {
                let kept = model.channel_seats(showtime, &channel);
                args(ShardQuery::KeptSeats { showtime, channel }, ShardAnswer::KeptSeats(kept))?;
            }
            let days = [10_000, 20_000, 40_000].map(Timestamp).to_vec();
            let sales = model.sales(showtime, &days);
            args(ShardQuery::Sales { showtime, days }, ShardAnswer::Sales(Some(sales)))?;
            let ShardAnswer::Blocks(Some(mut blocks)) = self.shard.query(&ShardQuery::Blocks(showtime)) else {
                return Err("blocked seats were requested".into());
            };
            blocks.sort_by_key(|block| block.seats[0]);
            require_equal("blocks", &blocks, &model.block_views(showtime))?;
            for user in (1..=3).map(UserId) {
                let last = model.current_ticket_view(model.queue_of_user(showtime, user, |_| true), user);
                args(ShardQuery::TicketOf { showtime, user }, ShardAnswer::Ticket(last))?;
                let view = model.buyer_answer(showtime, user);
                args(ShardQuery::Buyer { showtime, user }, ShardAnswer::Buyer(Some(view)))?;
            }
        }
        for user in (1..=3).map(UserId) {
            let wanted = Box::new(model.holdings(user));
            args(ShardQuery::Holdings(user), ShardAnswer::Holdings(wanted))?;
        }
        for PutPicture { organisation, event, picture } in &model.pictures {
            args(ShardQuery::Picture(*organisation, *event), ShardAnswer::Picture(picture.clone().map(Into::into)))?;
        }
        for wanted in &model.orders {
            args(ShardQuery::Link(wanted.order), ShardAnswer::Link(Some(model.link_generation(wanted.order))))?;
            args(ShardQuery::Order(wanted.order), ShardAnswer::Order(Some(Box::new(wanted.clone()))))?;
            args(ShardQuery::Money(wanted.order), ShardAnswer::Money(Some(Box::new(model.money_view(wanted)))))?;
            args(
                ShardQuery::OrderLines(wanted.order),
                ShardAnswer::OrderLines(Some(Box::new(model.order_lines(wanted)))),
            )?;
            args(ShardQuery::Bought(wanted.order), ShardAnswer::Bought(Some(Box::new(model.bought_view(wanted)))))?;
        }
        let showtime = model.shows.keys().next().copied();
        let seats = showtime.map(|showtime| (showtime, SeatId(1)));
        for filter in [
            OrderFilter { organisation: OrganisationId(1), limit: 2, ..OrderFilter::default() },
            OrderFilter { organisation: OrganisationId(2), limit: 2, ..OrderFilter::default() },
            OrderFilter { organisation: OrganisationId(1), showtime, limit: 1_000, ..OrderFilter::default() },
            OrderFilter {
                organisation: OrganisationId(1),
                state: Some(OrderState::Completed),
                text: Some("b@c".into()),
                seats: seats.into_iter().collect(),
                limit: 3,
                ..OrderFilter::default()
            },
            OrderFilter {
                organisation: OrganisationId(1),
                text: Some("ann b".into()),
                limit: 3,
                ..OrderFilter::default()
            },
        ] {
            require_equal("orders", &self.all_pages(&filter)?, &model.find_orders(&filter))?;
        }
        self.compare_money()?;
        self.compare_notifications()?;
        self.compare_relays()?;
        let mut under_way = model.payments_under_way();
        let after = under_way.first().map(|view| view.order.order);
        let limit = 2;
        under_way.truncate(100);
        let first = ShardQuery::PaymentsUnderWay { after: None, limit: 1_000 };
        args(first, ShardAnswer::PaymentsUnderWay(under_way.clone()))?;
        let next = ShardAnswer::PaymentsUnderWay(under_way.into_iter().skip(1).take(2).collect());
        args(ShardQuery::PaymentsUnderWay { after, limit }, next)?;
        for hold in (0..=model.holds_made() + 1).map(|counter| HoldId::new(GROUP, counter)) {
            args(ShardQuery::Hold(hold), ShardAnswer::Hold(model.hold_answer(hold)))?;
            args(ShardQuery::Holder(hold), ShardAnswer::Holder(model.holder(hold)))?;
        }
        for wanted in model.entry_views() {
            args(ShardQuery::Waitlist(wanted.entry), ShardAnswer::Waitlist(Some(wanted)))?;
        }
        for id in model.entry_ids() {
            args(ShardQuery::WaitlistRank(id), ShardAnswer::WaitlistRank(model.waitlist_rank(id)))?;
            args(
                ShardQuery::EndedWaitlistEntry(id),
                ShardAnswer::EndedWaitlistEntry(model.ended_entry(id).map(Box::new)),
            )?;
        }
        Ok(())
    }

    /// Compares the transactions due for polling, and checks that the ledger sums to each order's net amount.
    pub(super) fn compare_money(&self) -> Result<(), String> {
        let model = &self.model;
        let filter = MoneyFilter { due_at: Some(self.model.now), ..MoneyFilter::default() };
        let ShardAnswer::MoneyDue(page) = self.shard.query(&ShardQuery::MoneyDue(filter)) else { panic!() };
        require_equal("due", &page.orders, &model.money_due().into_iter().take(50).collect())?;
        let ShardAnswer::PollQueues(queues) = self.shard.query(&ShardQuery::PollQueues(model.now)) else { panic!() };
        let mut queued = BTreeSet::new();
        for queue in queues.due {
            let query = ShardQuery::PollsDue { queue, now: model.now, after: None };
            let ShardAnswer::PollsDue(page) = self.shard.query(&query) else { panic!() };
            queued.extend(page.orders.iter().map(|view| (view.order.order, queue.is_refund)));
        }
        let kinds = |view: MoneyView| {
            [view.payment.map(|_| (view.order.order, false)), view.refund.map(|_| (view.order.order, true))]
        };
        require_equal("queued", &queued, &model.money_due().into_iter().flat_map(kinds).flatten().collect())?;
        let mut kept: BTreeMap<OrderId, i64> = BTreeMap::new();
        let mut filter =
            LedgerFilter { organisation: OrganisationId(1), until: Timestamp(u64::MAX), ..Default::default() };
        loop {
            let ShardAnswer::Ledger { lines, next } = self.shard.query(&ShardQuery::Ledger(filter)) else { panic!() };
            let is_booked =
                |line: &&LedgerLine| matches!(line.kind, TransactionKind::Payment | TransactionKind::Refund);
            for line in lines.iter().filter(is_booked) {
                let order = model.orders.iter().find(|it| it.order == line.order).ok_or("a line has no order")?;
                let is_own = order.total.currency == line.amount.currency;
                *kept.entry(line.order).or_default() += if is_own { line.amount.amount } else { 0 };
            }
            filter.before = next;
            if next.is_none() {
                break;
            }
        }
        let mut ours =
            model.orders.iter().filter(|it| self.shard.showtimes[&it.showtime].organisation() == OrganisationId(1));
        ours.try_for_each(|order| {
            require_equal(
                "ledger",
                &kept.get(&order.order).copied().unwrap_or(0),
                &(order.captured.amount - order.refunded.amount - model.shortfall(order.order)),
            )?;
            self.check_movements(order)?;
            let ShardAnswer::WriteOffs(mut write_offs) = self.shard.query(&ShardQuery::WriteOffs(order.showtime))
            else {
                return Err("the answer has no write-offs".into());
            };
            write_offs.retain(|it| it.order == order.order);
            require_equal("write-offs", &write_offs, &model.write_offs(order.order))
        })
    }

    /// Checks that an order's sale changes, stored or inferred, add up to the model's order.
    fn check_movements(&self, order: &OrderView) -> Result<(), String> {
        let sales = self.shard.order_movements(order).sales;
        let sum = |of: fn(&SaleChange) -> i64| sales.iter().map(of).sum::<i64>();
        let due = order.refund_due.amount;
        require_equal("kept", &sum(|it| it.kept), &(order.captured.amount - order.refunded.amount - due))?;
        let unallocated = if order.state == OrderState::PendingPayment { due } else { 0 };
        require_equal("unallocated", &sum(|it| it.unallocated), &unallocated)?;
        let places = if order.state == OrderState::Completed { order.places.line_ids().len() } else { 0 };
        require_equal("tickets", &sum(|it| it.tickets.iter().map(|it| it.count).sum()), &(places as i64))
    }

    /// All orders that match, fetched page by page.
    fn all_pages(&self, filter: &OrderFilter) -> Result<Vec<BoughtView>, String> {
        let mut filter = filter.clone();
        let mut found = Vec::new();
        loop {
            let ShardAnswer::Orders { orders, next } = self.shard.query(&ShardQuery::Orders(filter.clone())) else {
                return Err("orders were asked for".into());
            };
            if orders.len() > filter.limit as usize
                || next.is_some() && next >= filter.before && filter.before.is_some()
            {
                return Err(format!("a page of {} orders, and on from {next:?}", orders.len()));
            }
            found.extend(orders);
            match next {
                Some(next) => filter.before = Some(next),
                None => return Ok(found),
            }
        }
    }
}
