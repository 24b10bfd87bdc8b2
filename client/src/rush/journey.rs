//! The journey of one simulated buyer, from joining the queue to checkout.

use super::absence::{Absence, DropoutPoint};
use super::arrival::join_through_pages;
use super::buyer::{Buyer, Stop, ignore_gone, status_of};
use super::record::{Claim, HoldEnd, HoldRecord, Join, OrderRecord, Probe, Rejoin, Vanished};
use super::report::{Outcome, Step};
use super::script::{BuyerRng, Ending, Script};
use super::{LoadTest, clock, fetch_seats, lock, payment_page, tout};
use crate::bodies::holds::HoldBody;
use crate::bodies::orders::{OrderBody, PaidBody};
use crate::bodies::queue::TicketBody;
use crate::client::Connector;
use crate::{Error, HoldRequest, IdempotencyKey, OrderState, PaymentStatus, Shortage, TicketState, Token, endpoints};
use std::sync::Arc;
use std::time::Duration;

/// The number of seat conflicts after which a buyer gives up.
const CONFLICTS_MAX: u32 = 40;
/// Bounds on the polling interval that the server suggests for a queue ticket.
const POLL_MIN: Duration = Duration::from_millis(200);
const POLL_MAX: Duration = Duration::from_secs(90);
/// The delay before a buyer checks availability again after finding no free seats.
const NO_SEATS_PAUSE: Duration = Duration::from_secs(1);
/// The number of buyers who try to hold seats while still queuing.
const QUEUE_JUMPERS: u32 = 10;
/// The maximum number of times that a buyer rejoins after missing their turn.
const REJOINS_MAX: u32 = 3;
/// How long after the claim deadline a late buyer returns.
const LATE_BY: Duration = Duration::from_secs(1);
/// The sandbox's test cards.
const GOOD_CARD: &str = "tok_ok";
const DECLINED_CARD: &str = "tok_declined";

/// Runs the buyer with this number to completion.
pub(super) async fn run<C: Connector>(rush: Arc<LoadTest<C>>, number: u32) -> Outcome {
    let options = &rush.options;
    let mut script = Script::generate(options.seed, number, options.abandon, options.decline);
    let Some(client) = rush.await_arrival(number).await else { return Outcome::Unfinished };
    let mut client = client.reseeded(script.rng.seed());
    if let Some(address) = options.address_of(number) {
        client = client.forwarding_for(address);
    }
    let mut absence = rush.absences.pick(BuyerRng::for_absence(options.seed, number), rush.has_queue);
    if options.is_tout(number) {
        script.party_size = rush.seats_per_hold_max.max(1) as usize;
        script.ending = Ending::Pay;
        absence = None;
    }
    let mut buyer = Buyer { rush: &rush, client, script, absence, number, access: Token::new(""), ticket: None };
    let stop = match buyer.run_script().await {
        Ok(outcome) => Stop::At(outcome),
        Err(stop) => stop,
    };
    if buyer.is_excluded(&stop).await {
        rush.record().excluded.push(number);
        return Outcome::Excluded;
    }
    match stop {
        Stop::At(outcome) => outcome,
        Stop::Failed(step, error) => {
            rush.record().unexpected(format!("buyer {number}, {step}: {error}"));
            Outcome::Failed
        }
    }
}

impl<C: Connector> Buyer<'_, C> {
    async fn run_script(&mut self) -> Result<Outcome, Stop> {
        if !self.uses_pages() {
            let (guest, ..) = self.rush.step_with_retry(Step::Guest, || self.client.guest()).await;
            self.access = guest.map_err(|error| Stop::Failed("guest", error))?.access_token;
        }
        let token = if self.rush.has_queue { self.wait_for_admission().await? } else { self.access.clone() };
        self.maybe_drop_out(DropoutPoint::Admitted).await?;
        let (hold, record) = self.find_seats(&token).await?;
        self.finish(hold, record).await
    }

    /// In a rehearsal, buyers join as browsers do, which also makes them guests.
    fn uses_pages(&self) -> bool {
        self.rush.has_queue && self.client.is_rehearsing()
    }

    /// Stops the buyer if this is their dropout point.
    async fn maybe_drop_out(&mut self, point: DropoutPoint) -> Result<(), Stop> {
        match self.absence {
            Some(Absence::Disconnects(at)) if at == point => Err(Outcome::Gone.into()),
            Some(Absence::Leaves(at)) if at == point => {
                self.leave().await?;
                Err(Outcome::Left.into())
            }
            _ => Ok(()),
        }
    }

    /// Joins the queue, polls at the server's interval, and claims the ticket. Returns the admission token.
    async fn wait_for_admission(&mut self) -> Result<Token, Stop> {
        let showtime = &self.rush.options.showtime;
        let (ticket, sent, acked) = if self.uses_pages() {
            let key = self.client.new_key();
            let (joined, sent, acked) =
                self.rush.step_with_retry(Step::Join, || join_through_pages(&self.client, showtime, &key)).await;
            (
                joined.map(|(session, ticket)| {
                    self.access = session;
                    ticket
                }),
                sent,
                acked,
            )
        } else {
            self.rush.step_with_retry(Step::Join, || self.client.join(&self.access, showtime)).await
        };
        let ticket = ticket.map_err(|error| Stop::Failed("join", error))?;
        let join = {
            let mut record = self.rush.record();
            record.joins.push(Join {
                buyer: self.number,
                number: ticket.number,
                place: ticket.place,
                waited_until: None,
                sent,
                acked,
            });
            record.joins.len() - 1
        };
        self.ticket = Some(ticket.clone());
        self.maybe_drop_out(DropoutPoint::Queued).await?;
        let mut ticket = ticket;
        let mut jumped = false;
        // `last_rejoin` is the index of this buyer's latest rejoin in the record.
        let mut rejoin_count = 0;
        let mut last_rejoin = None;
        loop {
            match ticket.state {
                TicketState::Called if self.absence == Some(Absence::Late) => {
                    self.absence = None;
                    let left = ticket.claim_by.map(|at| clock::between(clock::now(), at));
                    if !self.rush.pause(left.unwrap_or_default() + LATE_BY).await {
                        return Err(Outcome::Unfinished.into());
                    }
                }
                TicketState::Called | TicketState::Shopping => {
                    self.maybe_drop_out(DropoutPoint::Called).await?;
                    let (claim, _, acked) = self
                        .rush
                        .step_with_retry(Step::Claim, || self.client.claim(&self.access, showtime, &ticket.ticket_id))
                        .await;
                    match claim {
                        Ok(admission) => {
                            let place = ticket.place.unwrap_or(0);
                            lock(&self.rush.steps).add(Step::Line, acked - sent);
                            self.rush.record().claims.push(Claim { number: ticket.number, place, acked });
                            return Ok(admission.admission_token);
                        }
                        // The gateway that answered the poll had newer data than the one that answered the claim.
                        Err(error) if error.code() == Some("not_called_yet") => {}
                        // The next poll shows that the ticket has expired.
                        Err(error) if status_of(&error) == Some(410) => {}
                        Err(error) => return Err(Stop::Failed("claim", error)),
                    }
                }
                TicketState::Expired if rejoin_count < REJOINS_MAX => {
                    rejoin_count += 1;
                    let (rejoined, rejoin) = self.rejoin(&ticket).await?;
                    ticket = rejoined;
                    last_rejoin = rejoin;
                    if ticket.state == TicketState::Called {
                        continue;
                    }
                }
                TicketState::Waiting | TicketState::Prequeue | TicketState::Closed | TicketState::Unknown => {}
                TicketState::Done | TicketState::Left | TicketState::Expired => return Err(Outcome::Missed.into()),
            }
            let shortage = ticket.supply.as_ref().and_then(|supply| supply.shortage);
            if matches!(shortage, Some(Shortage::OnlyAccessible | Shortage::CapReached)) {
                self.rush.seat_cache().skip_remaining();
            }
            if self.rush.is_sold_out() {
                self.leave().await?;
                return Err(Outcome::SoldOut.into());
            }
            if !jumped && self.number < QUEUE_JUMPERS && ticket.state == TicketState::Waiting {
                jumped = true;
                self.try_to_jump_the_queue(&ticket).await;
            }
            let interval = Duration::try_from_secs_f64(ticket.poll_after_seconds.unwrap_or(1.0)).unwrap_or(POLL_MAX);
            let jitter = 0.9 + 0.2 * self.script.rng.fraction();
            if !self.rush.pause(interval.clamp(POLL_MIN, POLL_MAX).mul_f64(jitter)).await {
                self.leave().await?;
                return Err(Outcome::Unfinished.into());
            }
            let (polled, requested, _) = self
                .rush
                .step_with_retry(Step::Poll, || self.client.ticket(&self.access, showtime, &ticket.ticket_id))
                .await;
            let now = match polled {
                Ok(now) => now,
                Err(error) if status_of(&error) == Some(410) => return Err(Outcome::Missed.into()),
                Err(error) => return Err(Stop::Failed("poll", error)),
            };
            self.record_if_moved(&ticket, &now);
            {
                let mut record = self.rush.record();
                // Skip buyers who rejoined: the cursor has already passed their position.
                if last_rejoin.is_none() && !self.rush.may_restore_turns() {
                    record.check_implied_cursor(&now, requested, self.rush.options.staleness_max);
                }
                record.joins[join].place = now.place;
                if now.state == TicketState::Waiting && !self.rush.may_restore_turns() {
                    match last_rejoin {
                        Some(last_rejoin) => record.completed_rejoins[last_rejoin].waited_until = Some(requested),
                        None => record.joins[join].waited_until = Some(requested),
                    }
                }
            }
            ticket = now;
        }
    }

    /// Rejoins after a missed turn. Returns the ticket, which must be unchanged, and the rejoin's index in the record.
    async fn rejoin(&mut self, ticket: &TicketBody) -> Result<(TicketBody, Option<usize>), Stop> {
        let showtime = &self.rush.options.showtime;
        self.rush.record().rejoins_started += 1;
        let (now, _, acked) = self.rush.step_with_retry(Step::Join, || self.client.join(&self.access, showtime)).await;
        let now = now.map_err(|error| Stop::Failed("join again", error))?;
        self.record_if_moved(ticket, &now);
        self.ticket = Some(now.clone());
        let mut record = self.rush.record();
        record.completed_rejoins.push(Rejoin { number: now.number, acked, waited_until: None });
        let last_rejoin = record.completed_rejoins.len() - 1;
        Ok((now, Some(last_rejoin)))
    }

    /// Records a violation if the ticket's number or position changed.
    fn record_if_moved(&self, ticket: &TicketBody, now: &TicketBody) {
        if now.number != ticket.number || (ticket.place.is_some() && now.place != ticket.place) {
            let before = format!("number {} at position {:?}", ticket.number, ticket.place);
            let after = format!("number {} at position {:?}", now.number, now.place);
            self.rush.record().position_changes.push(format!("{} changed from {before} to {after}", now.ticket_id));
        }
    }

    /// A waiting buyer tries to hold a seat with every token it has. All attempts must be refused.
    async fn try_to_jump_the_queue(&mut self, ticket: &TicketBody) {
        let showtime = &self.rush.options.showtime;
        let seats = self.rush.seat_cache().pick(&mut self.script.rng, 1);
        if seats.is_empty() {
            return;
        }
        let mut tries = vec![("a waiting buyer's access token", self.access.clone())];
        if let Some(token) = &ticket.ticket_token.clone().or_else(|| self.ticket.as_ref()?.ticket_token.clone()) {
            tries.push(("a ticket token", token.clone()));
        }
        tries.push(("an unsigned token", Token::new("eyJhbGciOiJub25lIn0.e30.")));
        for (with, token) in tries {
            let request = HoldRequest::Seats { seats: seats.clone() };
            let key = self.client.new_key();
            let (response, ..) =
                self.rush.step_with_retry(Step::Probe, || self.client.hold(&token, showtime, &request, &key)).await;
            self.record_probe(with, response);
        }
    }

    fn record_probe(&self, with: &'static str, response: Result<HoldBody, Error>) {
        let refused = match response {
            Ok(hold) => Err(hold.hold_id),
            Err(Error::Refused(problem)) if matches!(problem.status, 401 | 403) => Ok(problem.code),
            // Other failures, such as seats already being taken, do not show whether the token was accepted.
            Err(_) => return,
        };
        self.rush.record().probes.push(Probe { token_kind: with, refused });
    }

    /// Fetches seat availability and retries until a hold succeeds.
    async fn find_seats(&mut self, token: &Token) -> Result<(HoldBody, usize), Stop> {
        let showtime = &self.rush.options.showtime;
        let mut party = self.script.party_size;
        let mut conflicts = 0;
        loop {
            let since = self.rush.seat_cache().sequence();
            let (response, ..) =
                self.rush.step_with_retry(Step::Look, || fetch_seats(&self.client, showtime, Some(since))).await;
            self.rush.record().seat_reads += 1;
            let response = response.map_err(|error| Stop::Failed("look", error))?;
            let seats = {
                let mut stock = self.rush.seat_cache();
                stock.apply(&response).map_err(|error| Stop::Failed("look", error))?;
                stock.pick(&mut self.script.rng, party)
            };
            if seats.is_empty() {
                if self.rush.is_sold_out() {
                    self.leave().await?;
                    return Err(Outcome::SoldOut.into());
                }
                if !self.rush.pause(NO_SEATS_PAUSE.mul_f64(0.5 + self.script.rng.fraction())).await {
                    self.leave().await?;
                    return Err(Outcome::Unfinished.into());
                }
                continue;
            }
            let key = self.client.new_key();
            let request = HoldRequest::Seats { seats: seats.clone() };
            let (response, sent, acked) =
                self.rush.step_with_retry(Step::Hold, || self.client.hold(token, showtime, &request, &key)).await;
            match response {
                Ok(hold) => {
                    let given = hold.seats.iter().map(|seat| seat.id.clone()).collect();
                    let held = HoldRecord {
                        hold: Some(hold.hold_id.clone()),
                        requested: seats,
                        seats: given,
                        sent,
                        acked,
                        end: HoldEnd::Left,
                    };
                    let mut record = self.rush.record();
                    record.holds.push(held);
                    return Ok((hold, record.holds.len() - 1));
                }
                Err(Error::Refused(problem)) if problem.code == "need_not_stated" => {
                    self.rush.seat_cache().skip_accessible(&problem.seats());
                    conflicts += 1;
                }
                Err(Error::Refused(problem)) if problem.code == "seats_unavailable" => {
                    self.rush.record().conflicts += 1;
                    self.rush.seat_cache().skip_unavailable(&problem.seats());
                    conflicts += 1;
                }
                // The sale restricts the number or choice of seats, so retry with fewer or different seats.
                Err(Error::Refused(problem)) if matches!(problem.status, 409 | 422) => {
                    // Large parties shrink faster, because a tout starts with all that a hold allows.
                    party = (party - 1).min(party / 2 + 2).max(1);
                    conflicts += 1;
                }
                Err(Error::Refused(problem)) if matches!(problem.status, 401 | 403 | 410) => {
                    return Err(Outcome::SessionOver.into());
                }
                Err(error) => {
                    if error.is_outcome_unknown() {
                        let end = HoldEnd::Unknown;
                        let held = HoldRecord { hold: None, requested: seats.clone(), seats, sent, acked, end };
                        self.rush.record().holds.push(held);
                    }
                    return Err(Stop::Failed("hold", error));
                }
            }
            if conflicts >= CONFLICTS_MAX {
                self.leave().await?;
                return Err(Outcome::GaveUp.into());
            }
        }
    }

    /// Pays for, releases or abandons the hold, according to the buyer's script.
    async fn finish(&mut self, hold: HoldBody, record: usize) -> Result<Outcome, Stop> {
        match self.script.ending {
            Ending::Vanish => {
                let access = self.access.clone();
                let vanished =
                    Vanished { access, order: None, expires_at: hold.expires_at, gone: false, overdue: false };
                self.end_hold(record, HoldEnd::Vanished(vanished));
                return Ok(Outcome::Vanished);
            }
            Ending::Release => {
                let release = || self.client.call(&endpoints::RELEASE_HOLD, &hold.hold_id).token(&self.access);
                let (response, requested, _) = self.rush.step_with_retry(Step::Release, release).await;
                // A missing hold has already expired, so other buyers may have held its seats since.
                let end = if response.is_ok() { HoldEnd::Released { asked: requested } } else { HoldEnd::Expired };
                let response = response.or_else(|error| ignore_gone(error, "release"));
                self.record_end(record, response, end)?;
                self.leave().await?;
                return Ok(Outcome::Released);
            }
            Ending::Pay | Ending::DeclinedThenPay | Ending::DeclinedThenCancel => {}
        }

        // The limit per address must not count an earlier run's orders.
        let domain = if self.is_tout() { tout::MAIL_DOMAIN } else { "example.org" };
        let email = format!("buyer-{}-{}@{domain}", self.number, hold.hold_id.0);
        let key = self.client.new_key();
        let (order, ..) = self
            .rush
            .step_with_retry(Step::Order, || self.client.order(&self.access, &hold.hold_id, &email, &key))
            .await;
        let order = match order {
            Err(error) if status_of(&error) == Some(410) => {
                self.end_hold(record, HoldEnd::Expired);
                return Ok(Outcome::HoldRanOut);
            }
            order => self.record_end(record, order.map_err(|error| Stop::Failed("order", error)), HoldEnd::Left)?,
        };

        // The sandbox's page has no fingerprints, so the tout always pays with a token.
        if !self.is_tout()
            && let Some(behaviour) =
                self.rush.redirects.pick(BuyerRng::for_redirect(self.rush.options.seed, self.number))
        {
            return payment_page::visit(self, &order, behaviour, record).await;
        }
        match self.script.ending {
            Ending::DeclinedThenPay => {
                let status = self.pay(&order, DECLINED_CARD, record).await?;
                if status != PaymentStatus::Failed {
                    return Err(self.unexpected_status("a declined card", status));
                }
                self.pay_with_good_card(hold, order, record).await?;
                Ok(Outcome::BoughtAfterDecline)
            }
            Ending::DeclinedThenCancel => {
                let status = self.pay(&order, DECLINED_CARD, record).await?;
                if status != PaymentStatus::Failed {
                    return Err(self.unexpected_status("a declined card", status));
                }
                self.cancel(&order, record).await
            }
            _ => {
                self.pay_with_good_card(hold, order, record).await?;
                Ok(Outcome::Bought)
            }
        }
    }

    /// Pays with a good card, and records the order as paid.
    async fn pay_with_good_card(&mut self, hold: HoldBody, order: OrderBody, record: usize) -> Result<(), Stop> {
        let card = if self.is_tout() { tout::CARD } else { GOOD_CARD };
        let status = self.pay(&order, card, record).await?;
        if status != PaymentStatus::Succeeded {
            return Err(self.unexpected_status("a good card", status));
        }
        let mut facts = self.rush.record();
        facts.holds[record].end = HoldEnd::Paid;
        facts.orders.push(OrderRecord {
            buyer: self.number,
            order: order.order_id,
            access: self.access.clone(),
            seats: hold.seats.iter().map(|seat| seat.id.clone()).collect(),
            paid: order.total,
            fetched: None,
        });
        Ok(())
    }

    async fn pay(&mut self, order: &OrderBody, card: &str, record: usize) -> Result<PaymentStatus, Stop> {
        let key: IdempotencyKey = self.client.new_key();
        let (response, ..) =
            self.rush.step_with_retry(Step::Pay, || self.client.pay(&self.access, &order.order_id, card, &key)).await;
        match response {
            // The payment of a barred card, or of an order that an exclusion has just cancelled, is refunded.
            Ok(PaidBody { status: PaymentStatus::Succeeded, order, .. })
                if self.rush.options.tout > 0 && order.state != OrderState::Completed =>
            {
                self.end_hold(record, HoldEnd::Expired);
                self.leave().await?;
                Err(if clock::now() < order.pay_by { Outcome::Excluded } else { Outcome::HoldRanOut }.into())
            }
            Ok(payment) => Ok(payment.status),
            Err(error) => {
                // Fetch the order to find out whether it was paid in time.
                let (order, ..) = self
                    .rush
                    .step_with_retry(Step::Check, || self.client.get_order(&self.access, &order.order_id))
                    .await;
                match order.map(|order| order.state) {
                    Ok(OrderState::Completed) => Ok(PaymentStatus::Succeeded),
                    Ok(OrderState::Expired | OrderState::Canceled) => {
                        self.end_hold(record, HoldEnd::Expired);
                        Err(Outcome::HoldRanOut.into())
                    }
                    _ => self.record_end(record, Err(Stop::Failed("pay", error)), HoldEnd::Left),
                }
            }
        }
    }
}

/// Before the buyers start, tries to hold seats with tokens that were never admitted. Every attempt must be refused.
pub(super) async fn probe_admission_control<C: Connector>(rush: &LoadTest<C>) -> Result<(), Error> {
    if !rush.has_queue {
        return Ok(());
    }
    let mut script = Script::generate(rush.options.seed, u32::MAX, 0.0, 0.0);
    let client = rush.client.reseeded(script.rng.seed());
    let access = client.guest().await?.access_token;
    let buyer = Buyer { rush, client, number: u32::MAX, access: access.clone(), ticket: None, script, absence: None };
    let mut rng = Script::generate(rush.options.seed, u32::MAX, 0.0, 0.0).rng;
    let seats = rush.seat_cache().pick(&mut rng, 1);
    if seats.is_empty() {
        return Ok(());
    }
    for (with, token) in [
        ("the access token of a buyer outside the queue", access),
        ("a forged token", Token::new("eyJhbGciOiJFZERTQSJ9.eyJzdWIiOiJ1c2VyXzEifQ.AAAA")),
    ] {
        let request = HoldRequest::Seats { seats: seats.clone() };
        let key = buyer.client.new_key();
        let showtime = &rush.options.showtime;
        let (response, ..) =
            rush.step_with_retry(Step::Probe, || buyer.client.hold(&token, showtime, &request, &key)).await;
        buyer.record_probe(with, response);
    }
    Ok(())
}
