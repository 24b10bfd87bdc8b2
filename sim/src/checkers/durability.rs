//! Acknowledged data is durable. Every acknowledged hold, order, ticket, waitlist entry, payment and refund exists on
//! all replicas at the end, or the log records how it ended. This also covers blocked seats, the latest sale settings
//! and directory records. A call with an unknown outcome guarantees nothing, and data that it may have overwritten is
//! not checked.

use super::{Checker, Observation, changed_sale, joined_waitlist, recorded_payment, refunded_in_tour, taken_back};
use crate::history::{Answer, Ask, Call, Happening};
use crate::order_query::GetOrder;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    DirectoryCommand, DirectoryQuery, Event, EventId, GetHold, GetSeats, GetShowtime, GetTicket, GetWaitlist, GroupId,
    HoldAnswer, HoldId, OfferId, OrderId, OrderState, OrderView, Outcome, PaymentId, Reply, SalePatch, SeatId,
    Settlement, ShardCommand, ShowtimeId, TicketNumber, UserId, order_part,
};

/// The state of a blocked seat in [`vestibule_engine::SeatsView`].
const BLOCKED: u8 = 3;

/// A call that unblocks seats or, if it lists no seats, changes the sale.
struct Undoing {
    showtime: ShowtimeId,
    seats: Vec<SeatId>,
    /// Whether no other such call for the showtime ran concurrently.
    is_alone: bool,
}

/// Checks that acknowledged data exists on all replicas at the end, or the log records how it ended.
#[derive(Default)]
pub struct Durability {
    holds: BTreeMap<HoldId, UserId>,
    orders: BTreeMap<OrderId, UserId>,
    /// Orders that were acknowledged as completed.
    completed: BTreeSet<OrderId>,
    payments: BTreeSet<(OrderId, PaymentId)>,
    tickets: BTreeMap<(ShowtimeId, TicketNumber), UserId>,
    waiting: BTreeMap<OfferId, UserId>,
    /// Seats acknowledged as blocked.
    blocked: BTreeSet<(ShowtimeId, SeatId)>,
    /// Seats that were unblocked or taken at the counter since they were last blocked, according to the log.
    released: BTreeSet<(ShowtimeId, SeatId)>,
    /// The latest acknowledged change of each sale.
    sales: BTreeMap<ShowtimeId, SalePatch>,
    /// Calls without a reply that may undo what other calls did.
    undoing: BTreeMap<usize, Undoing>,
    /// Records that the directory must have: name and query.
    directory: Vec<(String, DirectoryQuery)>,
    /// Catalogue events deleted according to the log.
    deleted: BTreeSet<EventId>,
    /// Holds ended according to the log.
    ended: BTreeSet<HoldId>,
    /// Waitlist entries ended according to the log.
    ended_waiting: BTreeSet<OfferId>,
    /// Orders with refunded seats according to the log.
    refunded: BTreeSet<OrderId>,
    /// Showtimes cancelled according to the log. The engine refunds their orders.
    cancelled_showtimes: BTreeSet<ShowtimeId>,
}

impl Durability {
    fn acknowledge(&mut self, call: &Call, reply: &Reply, is_alone: bool) {
        let Ok(outcome) = &reply.result else { return };
        if let Ask::Shard(command) = &call.ask
            && is_alone
        {
            self.sales.extend(changed_sale(command));
        }
        match outcome {
            Outcome::Held { hold } => drop(self.holds.insert(hold.hold, hold.user)),
            Outcome::Queued { ticket, .. } | Outcome::Claimed { ticket, .. } => {
                self.tickets.insert((ticket.queue.showtime(), ticket.number), ticket.user);
            }
            Outcome::Ordered { order } | Outcome::PaymentKnown { order, .. } => {
                self.holds.insert(order.hold, order.user);
                self.orders.insert(order.order, order.user);
                if order.state == OrderState::Completed {
                    self.completed.insert(order.order);
                }
                if let Ask::Shard(command) = &call.ask {
                    match &**command {
                        ShardCommand::SellAtCounter(request) if order.state == OrderState::Completed => {
                            self.payments.insert((order.order, request.payment_id));
                        }
                        ShardCommand::ExchangeSeats(request)
                            if matches!(request.settlement, Settlement::Now(_))
                                && request.expected_difference.amount != 0 =>
                        {
                            self.payments.insert((order.order, request.payment_id));
                        }
                        ShardCommand::RefundAtCounter(request) => {
                            self.payments.insert((request.order, request.refund_id));
                        }
                        ShardCommand::RecordTransfer(request) => {
                            self.payments.insert((request.order, request.payment));
                        }
                        ShardCommand::BookStatementLine(request) | ShardCommand::BookSeparateTransfer(request) => {
                            self.payments.insert((request.transfer.order, request.transfer.payment));
                        }
                        ShardCommand::RecordOwnRefund(request) => {
                            self.payments.insert((request.order, request.refund));
                        }
                        ShardCommand::RecordRefund(request) => {
                            self.payments.insert((request.order, request.refund));
                        }
                        command => {
                            // A payment of zero is not stored unless it completes a free order.
                            let paid = recorded_payment(command).filter(|request| request.amount.amount != 0);
                            self.payments.extend(paid.map(|request| (request.order, request.payment)));
                        }
                    }
                }
            }
            Outcome::Waitlisted { entry, .. } => {
                if let Ask::Shard(command) = &call.ask
                    && let Some(request) = joined_waitlist(command)
                {
                    self.waiting.insert(*entry, request.user);
                }
            }
            Outcome::OrganisationCreated { organisation } => {
                self.directory.push((organisation.to_string(), DirectoryQuery::Organisation(*organisation)));
            }
            Outcome::VenueCreated { venue, .. } => {
                self.directory.push((venue.to_string(), DirectoryQuery::Venue(*venue)));
            }
            Outcome::EventStored { event, .. } => {
                self.directory.push((event.to_string(), DirectoryQuery::Event(*event)));
            }
            Outcome::UserCreated { user } => {
                self.directory.push((user.to_string(), DirectoryQuery::User(*user)));
            }
            Outcome::ShowtimeStored { showtime } => {
                let showtime = showtime.showtime;
                self.directory.push((showtime.to_string(), DirectoryQuery::Showtime(showtime)));
            }
            Outcome::Done => {
                if let Ask::Shard(command) = &call.ask
                    && let ShardCommand::BlockSeats(request) = &**command
                    && request.channel.is_none()
                {
                    self.blocked.extend(request.seats.iter().map(|seat| (request.showtime, *seat)));
                }
            }
            _ => {}
        }
    }

    /// Records the start of a call, which may undo earlier calls from now on.
    fn record_call(&mut self, call: &Call) {
        let Ask::Shard(command) = &call.ask else { return };
        let (showtime, seats) = match &**command {
            ShardCommand::UnblockSeats(request) => (request.showtime, request.seats.clone()),
            other => match changed_sale(other) {
                Some((showtime, _)) => (showtime, Vec::new()),
                None => return,
            },
        };
        let is_like = |other: &&mut Undoing| other.showtime == showtime && other.seats.is_empty() == seats.is_empty();
        let others = self.undoing.values_mut().filter(is_like);
        let is_alone = others.map(|other| other.is_alone = false).count() == 0;
        let undoing = Undoing { showtime, seats, is_alone };
        self.undo(&undoing);
        self.undoing.insert(call.number, undoing);
    }

    fn undo(&mut self, undoing: &Undoing) {
        for seat in &undoing.seats {
            self.blocked.remove(&(undoing.showtime, *seat));
        }
        if undoing.seats.is_empty() {
            self.sales.remove(&undoing.showtime);
        }
    }

    /// Records the end of a call, whether or not it was applied. Returns `true` if no similar call ran concurrently.
    fn end_call(&mut self, call: &Call) -> bool {
        let Some(undoing) = self.undoing.remove(&call.number) else { return false };
        self.undo(&undoing);
        undoing.is_alone
    }

    /// Whether a call of unknown outcome may yet change a seat, or the sale.
    fn may_change(&self, showtime: ShowtimeId, seat: Option<SeatId>) -> bool {
        self.undoing.values().any(|undoing| {
            undoing.showtime == showtime && seat.map_or(undoing.seats.is_empty(), |seat| undoing.seats.contains(&seat))
        })
    }

    fn check_order(&self, id: OrderId, user: UserId, stored: Option<&OrderView>) -> Result<(), String> {
        let Some(order) = stored else { return Err(format!("{id} is lost")) };
        if order.user != user {
            return Err(format!("the owner of {id} changed from {user} to {}", order.user));
        }
        let is_refunded = self.refunded.contains(&id) || self.cancelled_showtimes.contains(&order.showtime);
        if self.completed.contains(&id) && order.state != OrderState::Completed && !is_refunded {
            return Err(format!("{id} was completed but is now {} without a refund", order.state));
        }
        let known: BTreeSet<PaymentId> = order.payments.iter().map(|payment| payment.payment).collect();
        match self.payments.iter().find(|(order, payment)| *order == id && !known.contains(payment)) {
            Some((_, payment)) => Err(format!("{payment} of {id} is lost")),
            None => Ok(()),
        }
    }
}

impl Checker for Durability {
    fn name(&self) -> &'static str {
        "durability"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for happening in &observation.happenings {
            match happening {
                Happening::Called(call) => self.record_call(call),
                Happening::Answered { call, answer: Answer::Reply(reply, _), .. } => {
                    let is_alone = self.end_call(call);
                    self.acknowledge(call, reply, is_alone);
                }
                Happening::Answered { call, answer: Answer::NotDone(_), .. } => drop(self.end_call(call)),
                Happening::Answered { .. } => {}
            }
        }
        for reported in observation.played.iter().flat_map(|played| &played.commands) {
            let command = match &reported.ask {
                Ask::Shard(command) => command,
                Ask::Directory(command) => {
                    if let DirectoryCommand::DeleteEvent(request) = &**command
                        && reported.reply.result.is_ok()
                    {
                        self.deleted.insert(request.event);
                    }
                    continue;
                }
                Ask::Read(..) | Ask::LookUp(..) => continue,
            };
            match &**command {
                // An exchanged order stays completed.
                ShardCommand::ExchangeSeats(_) => {}
                command if reported.reply.result.is_ok() && taken_back(command).is_some() => {
                    self.refunded.extend(taken_back(command).map(|(order, _)| order));
                }
                ShardCommand::CancelShowtime(request) if reported.reply.result.is_ok() => {
                    self.cancelled_showtimes.insert(request.showtime);
                }
                // A late retry, applied again because its request id was evicted. It overwrites intervening changes.
                ShardCommand::UnblockSeats(request) if reported.is_anew => {
                    self.blocked
                        .retain(|(showtime, seat)| *showtime != request.showtime || !request.seats.contains(seat));
                }
                other if reported.is_anew => {
                    if let Some((showtime, _)) = changed_sale(other) {
                        self.sales.remove(&showtime);
                    }
                }
                _ => {}
            }
            if let Ok(Outcome::Ordered { order }) = &reported.reply.result
                && order.state == OrderState::Completed
            {
                self.ended.insert(order.hold);
            }
        }
        for record in observation.played.iter().flat_map(|played| played.events()) {
            if let Event::HoldReleased { hold, .. } | Event::HoldExpired { hold, .. } = &record.event {
                self.ended.insert(*hold);
            }
            self.refunded.extend(refunded_in_tour(record));
            let showtime = record.showtime.unwrap_or_default();
            match &record.event {
                Event::SeatsHeld { user, places, .. } | Event::HoldChanged { user, added: places, .. }
                    if user.is_counter_customer() =>
                {
                    self.released.extend(places.seats.iter().map(|&seat| (showtime, seat)));
                }
                // The reply to a block may arrive after that to a later unblock.
                Event::SeatsReleased { places, reason } if reason == "unblocked" => {
                    self.released.extend(places.seats.iter().map(|&seat| (showtime, seat)));
                }
                Event::SeatsExchanged { added, .. } => {
                    self.released.extend(added.iter().filter_map(|line_id| Some((showtime, line_id.as_seat()?))));
                }
                Event::SeatsBlocked { seats, .. } => {
                    seats.iter().for_each(|&seat| _ = self.released.remove(&(showtime, seat)));
                }
                _ => {}
            }
            if let Event::WaitlistAccepted { entry, .. }
            | Event::WaitlistExpired { entry, .. }
            | Event::WaitlistLeft { entry, .. } = &record.event
            {
                self.ended_waiting.insert(*entry);
            }
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for ((node, group), replica) in &last.replicas {
            let said = |what: String| format!("node {node}: {what}");
            for (&id, &user) in self.holds.iter().filter(|(id, _)| id.group() == *group) {
                match replica.ask(GetHold(id))? {
                    HoldAnswer::Live(hold) if hold.user == user => {}
                    HoldAnswer::Gone if self.ended.contains(&id) => {}
                    answer => {
                        return Err(said(format!(
                            "{id} was acknowledged and never ended, but the replica returns {answer:?}"
                        )));
                    }
                }
            }
            for (&id, &user) in self.orders.iter().filter(|(id, _)| id.group() == *group) {
                let stored = replica.ask(GetOrder(id, order_part::View))?;
                self.check_order(id, user, stored.as_deref()).map_err(said)?;
            }
            for (&(showtime, number), &user) in self.tickets.iter().filter(|((id, _), _)| id.group() == *group) {
                match replica.ask(GetTicket { showtime, number })? {
                    Some(ticket) if ticket.user == user => {}
                    answer => return Err(said(format!("ticket {number} of {user} is lost: {answer:?}"))),
                }
            }
            let waiting =
                self.waiting.iter().filter(|(id, _)| id.group() == *group && !self.ended_waiting.contains(id));
            for (&id, &user) in waiting {
                match replica.ask(GetWaitlist(id))? {
                    Some(view) if view.user == user => {}
                    answer => {
                        return Err(said(format!(
                            "{id} of {user} was acknowledged and never ended, but the replica returns {answer:?}"
                        )));
                    }
                }
            }
            let blocked =
                self.blocked.difference(&self.released).filter(|(id, seat)| !self.may_change(*id, Some(*seat)));
            for &(showtime, seat) in blocked.filter(|(id, _)| id.group() == *group) {
                let Some(seats) = replica.ask(GetSeats(showtime))? else {
                    return Err(said(format!("{showtime} is lost")));
                };
                if seats.states.get(seat.0 as usize) != Some(&BLOCKED) {
                    return Err(said(format!(
                        "seat {} of {showtime} is no longer blocked, although no command unblocked the seat",
                        seat.0
                    )));
                }
            }
            let sales = self.sales.iter().filter(|(id, _)| !self.may_change(**id, None));
            for (&showtime, sale) in sales.filter(|(id, _)| id.group() == *group) {
                match replica.ask(GetShowtime(showtime))? {
                    Some(view) if sale.apply(&view.sale) == view.sale => {}
                    answer => {
                        return Err(said(format!(
                            "{showtime} should have the sale settings {sale:?}, but the replica returns {answer:?}"
                        )));
                    }
                }
            }
            if *group == GroupId::DIRECTORY {
                let is_deleted =
                    |query: &DirectoryQuery| matches!(query, DirectoryQuery::Event(id) if self.deleted.contains(id));
                for (what, query) in self.directory.iter().filter(|(_, query)| !is_deleted(query)) {
                    if !replica.ask_directory(query)? {
                        return Err(said(format!("the directory has lost {what}")));
                    }
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, StubReplica, joined};
    use super::*;
    use std::rc::Rc;
    use vestibule_engine::{
        BlockSeats, ChangeSettings, JoinQueue, JoinWaitlist, LeaveWaitlist, Method, OrganisationId, Patch, Sale,
        SettingValue, SettingsChange, ShardAnswer, ShardQuery, UnblockSeats, UpdateSale,
    };

    const ANN: UserId = UserId(7);

    fn ends_with(stage: &Stage, checker: &mut Durability, answer: ShardAnswer) -> Result<(), String> {
        let puppet: Rc<dyn super::super::replica::Replica> =
            Rc::new(StubReplica { answer: Some(answer), ..StubReplica::default() });
        checker.finish(&Observation { replicas: [((1, stage.group()), puppet)].into(), ..Observation::default() })
    }

    #[test]
    fn a_lost_hold_is_noticed() {
        let mut stage = Stage::without_queue();
        let mut checker = Durability::default();
        checker.observe(&joined([stage.open(), stage.hold(ANN, &[SeatId(4)])])).expect("the history is valid");
        checker
            .finish(&Observation { replicas: stage.replicas(&[1]), ..Observation::default() })
            .expect("the hold is active");
        ends_with(&stage, &mut checker, ShardAnswer::Hold(HoldAnswer::Gone)).expect_err("the hold must be active");
        checker.observe(&stage.tick(300_001)).expect("a hold may expire");
        ends_with(&stage, &mut checker, ShardAnswer::Hold(HoldAnswer::Gone)).expect("an expired hold may be gone");
        ends_with(&stage, &mut checker, ShardAnswer::Hold(HoldAnswer::Unknown)).expect_err("the hold must be known");
    }

    #[test]
    fn a_lost_order_or_payment_is_noticed() {
        let mut stage = Stage::without_queue();
        let mut checker = Durability::default();
        let observations = [stage.open(), stage.hold(ANN, &[SeatId(4)]), stage.place(ANN, 1)];
        checker.observe(&joined(observations)).expect("the unmodified history is valid");
        let id = OrderId::new(stage.group(), 1);
        let placed =
            stage.replicas(&[1])[&(1, stage.group())].ask(GetOrder(id, order_part::View)).expect("the query succeeds");
        checker.observe(&stage.pay(1, 5, 2_500)).expect("the unmodified history is valid");
        checker
            .finish(&Observation { replicas: stage.replicas(&[1]), ..Observation::default() })
            .expect("the order is intact");
        let mut order = placed.expect("the order was placed");
        checker.check_order(id, ANN, None).expect_err("a lost order must fail");
        checker.check_order(id, ANN, Some(&order)).expect_err("the order must complete");
        order.state = OrderState::Completed;
        checker.check_order(id, ANN, Some(&order)).expect_err("a lost payment must fail");
    }

    #[test]
    fn a_lost_ticket_is_noticed() {
        let mut stage = Stage::new(Sale::default());
        let mut checker = Durability::default();
        let showtime = stage.showtime();
        let observations = [stage.open(), stage.run(ShardCommand::JoinQueue(JoinQueue { showtime, user: ANN }))];
        checker.observe(&joined(observations)).expect("the unmodified history is valid");
        checker
            .finish(&Observation { replicas: stage.replicas(&[1]), ..Observation::default() })
            .expect("the ticket exists");
        ends_with(&stage, &mut checker, ShardAnswer::Ticket(None)).expect_err("a lost ticket must fail");
    }

    #[test]
    fn detects_lost_waitlist_entry() {
        let mut stage = Stage::new(Sale { method: Method::Passthrough, waitlist: true, ..Sale::default() });
        let mut checker = Durability::default();
        let showtime = stage.showtime();
        let request = JoinWaitlist { showtime, user: ANN, quantity: 1, category: None, together: false };
        let join = ShardCommand::JoinWaitlist(request);
        let mut observations = vec![stage.open(), stage.fill_areas()];
        observations.extend((0..60).map(|seat| stage.hold(UserId(u128::from(seat) + 100), &[SeatId(seat)])));
        observations.push(stage.run(join));
        checker.observe(&joined(observations)).expect("the unmodified history is valid");
        let blank = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&blank).expect("the waitlist entry exists");
        checker.holds.clear();
        ends_with(&stage, &mut checker, ShardAnswer::Waitlist(None)).expect_err("a lost waitlist entry must fail");
        let entry = OfferId::new(stage.group(), 1);
        let left = stage.run(ShardCommand::LeaveWaitlist(LeaveWaitlist { entry, user: ANN }));
        checker.observe(&left).expect("the unmodified history is valid");
        ends_with(&stage, &mut checker, ShardAnswer::Waitlist(None)).expect("the user left the waitlist");
    }

    #[test]
    fn detects_lost_organiser_changes() {
        let mut stage = Stage::without_queue();
        let mut checker = Durability::default();
        let showtime = stage.showtime();
        let seats = vec![SeatId(4)];
        let reason = "camera".to_owned();
        let before = stage.open();
        checker.observe(&before).expect("the unmodified history is valid");
        let request = |stage: &Stage, query: &ShardQuery| {
            stage.replicas(&[1])[&(1, stage.group())].query(query).expect("the query succeeds")
        };
        let free = request(&stage, &ShardQuery::Seats(showtime));
        let block = BlockSeats { showtime, seats: seats.clone(), reason, channel: None };
        checker.observe(&stage.run(ShardCommand::BlockSeats(block))).expect("the unmodified history is valid");
        checker
            .finish(&Observation { replicas: stage.replicas(&[1]), ..Observation::default() })
            .expect("the seat is blocked");
        ends_with(&stage, &mut checker, free.clone()).expect_err("the seat must stay blocked");
        let mut unblocked = stage.run(ShardCommand::UnblockSeats(UnblockSeats { showtime, seats }));
        unblocked.happenings.truncate(1);
        checker.observe(&unblocked).expect("an unblock may have an unknown outcome");
        ends_with(&stage, &mut checker, free).expect("the seat may have been unblocked");

        let patch = SalePatch { rate_per_minute: Some(77), ..SalePatch::default() };
        let change = SettingsChange::Showtime(Patch::new([SettingValue::RatePerMinute(78)]));
        for command in [
            ShardCommand::UpdateSale(UpdateSale { showtime, patch }),
            ShardCommand::ChangeSettings(Box::new(ChangeSettings { showtime, change })),
        ] {
            let before = request(&stage, &ShardQuery::Showtime(showtime));
            checker.observe(&stage.run(command)).expect("the history is valid");
            checker
                .finish(&Observation { replicas: stage.replicas(&[1]), ..Observation::default() })
                .expect("the update is stored");
            ends_with(&stage, &mut checker, before).expect_err("a lost sale update must fail");
        }
    }

    #[test]
    fn detects_lost_directory_record() {
        let mut checker = Durability::default();
        let id = OrganisationId(1);
        checker.directory.push((id.to_string(), DirectoryQuery::Organisation(id)));
        let mut end = |knows| {
            let puppet: Rc<dyn super::super::replica::Replica> =
                Rc::new(StubReplica { has_record: knows, ..StubReplica::default() });
            checker
                .finish(&Observation { replicas: [((1, GroupId::DIRECTORY), puppet)].into(), ..Observation::default() })
        };
        end(true).expect("the directory has the record");
        end(false).expect_err("a lost directory record must fail");
    }
}
