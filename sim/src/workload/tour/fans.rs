//! The buyers of a tour. Some share codes and addresses, and some pay late, when the next round has opened. Others miss
//! their turn and join the waitlists, or ask for a wheelchair space before the draw.

use super::{CODES, POLL_INTERVAL, Tour};
use crate::dice::Dice;
use crate::venue::CLUB_SEATS;
use futures::future::join_all;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{
    AddressKey, ClaimAdmission, Contact, Credentials, EnterWaitlist, GetHold, GetTicket, GetWaitlist, HoldAnswer,
    HoldSeats, HoldView, IdentityCommand, JoinWaitlist, LanguageCode, LeaveWaitlist, LineId, OfferId, OrderView,
    Outcome, PassHolder, PaymentId, PaymentOutcome, PlaceNamedOrder, PlaceOrder, RecordPayment, SeatChoice, SeatId,
    ShardCommand, ShowtimeId, TicketNumber, TicketState, TransferPass, UserId,
};

/// The start of a range of user ids that no other client uses.
const FIRST_BUYER: u128 = 920_000;
const BUYERS: u128 = 7;
/// Fewer than there are buyers, so that some share one.
const ADDRESSES: u128 = 3;
/// The people who use only the waitlists.
const WAITERS: u128 = 5;
/// How many of them need a wheelchair space.
const WHEELCHAIR_USERS: u128 = 2;
const POLLS_MAX: usize = 36;

fn join(showtime: ShowtimeId, user: UserId, credentials: Credentials) -> ShardCommand {
    ShardCommand::Identity(Box::new(IdentityCommand::Qualify { showtime, user, credentials, joins: true }))
}

pub(super) fn entry_request(showtime: ShowtimeId, user: UserId, quantity: u32, email: &str) -> Box<EnterWaitlist> {
    let request = JoinWaitlist { showtime, user, quantity, category: None, together: false };
    let email = Some(email.to_owned());
    let contact = Contact { language: LanguageCode::USUAL, email, phone: None, push: None, place_code: String::new() };
    Box::new(EnterWaitlist { request, contact: Some(contact) })
}

impl Tour {
    pub(super) async fn attract_fans(&self, mut dice: Dice) {
        let buyers: Vec<_> = (0..BUYERS).map(|number| self.buy(number, Dice::new(dice.number(), "fan"))).collect();
        let waiters: Vec<_> =
            (0..WAITERS).map(|number| self.wait(number, Dice::new(dice.number(), "waiter"))).collect();
        futures::join!(join_all(buyers), join_all(waiters));
    }

    /// One buyer enters the ballot. Two others are called in the general sale, and each asks for all seats of a date.
    pub(super) async fn compete_with_winner(&self) {
        let credentials = Credentials { address: Some(AddressKey(0)), ..Credentials::default() };
        self.send(join(self.id.first_round(), UserId(FIRST_BUYER), credentials)).await;
        let round = self.id.round(1);
        let users = [1, 2].map(|number| UserId(FIRST_BUYER + number));
        let turns = users.map(|user| self.wait_for_turn(round, user, join(round, user, Credentials::default()), false));
        // The first hold uses up the supply, so it must wait until both buyers have been called.
        let tickets = join_all(turns).await;
        for (date, (user, ticket)) in (0..).zip(users.into_iter().zip(tickets)) {
            let Some(ticket) = ticket else { continue };
            let choice = SeatChoice::Named((0..CLUB_SEATS).map(SeatId).collect());
            let hold = HoldSeats { showtime: self.id.date(date), user, ticket: Some(ticket), channel: None, choice };
            self.send(ShardCommand::HoldSeats(hold)).await;
        }
    }

    /// Joins both rounds, and shops in each turn.
    async fn buy(&self, number: u128, mut dice: Dice) {
        let user = UserId(FIRST_BUYER + number);
        let email = format!("fan{}@example.org", number % ADDRESSES);
        let turns = [0, 1].map(|index| {
            let mut dice = Dice::new(dice.number(), "turn");
            let code = (index == 0).then_some(number % CODES);
            let credentials = if self.has_ballot {
                Credentials { address: code.map(AddressKey), ..Credentials::default() }
            } else {
                Credentials { code, ..Credentials::default() }
            };
            let email = &email;
            async move {
                sleep(dice.millis(0..=600)).await;
                let round = self.id.round(index);
                let is_ballot = self.has_ballot && index == 0;
                let join = join(round, user, credentials);
                if is_ballot && dice.percent(10) {
                    // The account is closed, which frees its address for the buyer who shares it.
                    self.send(join).await;
                    self.send(ShardCommand::Identity(Box::new(IdentityCommand::WithdrawEntries(user)))).await;
                    return;
                }
                let is_absent = is_ballot && dice.percent(40);
                let Some(ticket) = self.wait_for_turn(round, user, join, is_absent).await else { return };
                let purchases = [0..=300, 200..=1_900].map(|delay| {
                    self.purchase(user, ticket, email, dice.millis(delay), Dice::new(dice.number(), "purchase"))
                });
                join_all(purchases).await;
            }
        });
        // Buyers with baskets, orders and shared addresses are skipped, or lose their entries.
        let waits = async {
            if dice.percent(40) {
                let request = entry_request(self.id.date(dice.within(0..=1) as u16), user, 1, &email);
                self.use_waitlist(ShardCommand::EnterWaitlist(request), user, &email, &mut dice).await;
            }
        };
        futures::join!(join_all(turns), waits);
    }

    /// Takes a place in the general sale without using it, and waits for an offer.
    async fn wait(&self, number: u128, mut dice: Dice) {
        let user = UserId(FIRST_BUYER + BUYERS + number);
        let email = format!("waiter{number}@example.org");
        let needs_space = number < WHEELCHAIR_USERS;
        sleep(dice.millis(0..=600)).await;
        if needs_space || dice.percent(80) {
            self.send(join(self.id.round(1), user, Credentials::default())).await;
        }
        let date = self.id.date(u16::from(dice.percent(20)));
        let command = if needs_space {
            ShardCommand::RequestWheelchairSpace(entry_request(date, user, 1, &email))
        } else {
            ShardCommand::EnterWaitlist(entry_request(date, user, 1 + u32::from(dice.percent(20)), &email))
        };
        self.use_waitlist(command, user, &email, &mut dice).await;
    }

    /// Tries to enter a waitlist until it takes entries. Then orders the offer, declines it, or lets it expire.
    pub(super) async fn use_waitlist(&self, enter: ShardCommand, user: UserId, email: &str, dice: &mut Dice) {
        let mut entry = None;
        for _ in 0..POLLS_MAX {
            if self.is_over() {
                break;
            }
            sleep(dice.millis(150..=350)).await;
            let Some(entry) = entry else {
                if let Some(Outcome::Waitlisted { entry: new, .. }) = self.send(enter.clone()).await {
                    entry = Some(new);
                }
                continue;
            };
            let Some(view) = self.client.query(GetWaitlist(entry), true).await else { continue };
            let Some(view) = view else { return };
            let Some(hold) = view.hold else { continue };
            match (self.client.query(GetHold(hold), true).await, dice.within(0..=3)) {
                (Some(HoldAnswer::Live(hold)), 0..=1) => _ = self.order(&hold, email, dice).await,
                (_, 2) => self.leave_waitlist(entry, user).await,
                _ => {}
            }
            return;
        }
        if let Some(entry) = entry {
            self.leave_waitlist(entry, user).await;
        }
    }

    async fn leave_waitlist(&self, entry: OfferId, user: UserId) {
        self.send(ShardCommand::LeaveWaitlist(LeaveWaitlist { entry, user })).await;
    }

    pub(super) async fn wait_for_turn(
        &self,
        showtime: ShowtimeId,
        user: UserId,
        join: ShardCommand,
        is_absent: bool,
    ) -> Option<TicketNumber> {
        let Outcome::Queued { ticket, .. } = self.send(join.clone()).await? else {
            return None;
        };
        let number = ticket.number;
        for _ in 0..POLLS_MAX {
            if self.is_over() {
                break;
            }
            sleep(POLL_INTERVAL).await;
            let Some(Some(ticket)) = self.client.query(GetTicket { showtime, number }, true).await else { continue };
            match ticket.state {
                TicketState::Prequeue | TicketState::Waiting => {}
                TicketState::Called if is_absent => {}
                // A winner who has missed their turn tries to enter again.
                TicketState::Expired if is_absent => return self.send(join).await.and(None),
                TicketState::Called => {
                    let claim = ClaimAdmission { showtime, user, ticket: number };
                    return self.send(ShardCommand::ClaimAdmission(claim)).await.map(|_| number);
                }
                _ => return None,
            }
        }
        None
    }

    /// Holds seats on a random date, and usually orders them.
    async fn purchase(&self, user: UserId, ticket: TicketNumber, email: &str, delay: Duration, mut dice: Dice) {
        sleep(delay).await;
        let showtime = self.id.date(*dice.pick(&[0, 0, 1, 1, 2]));
        let first = dice.within(0..=u64::from(CLUB_SEATS) - 1) as u32;
        let seats = if dice.percent(10) {
            vec![SeatId(CLUB_SEATS)]
        } else {
            (first..CLUB_SEATS).take(dice.within(1..=2) as usize).map(SeatId).collect()
        };
        let hold = HoldSeats { showtime, user, ticket: Some(ticket), channel: None, choice: SeatChoice::Named(seats) };
        if let Some(Outcome::Held { hold }) = self.send(ShardCommand::HoldSeats(hold)).await
            && dice.percent(75)
        {
            self.order(&hold, email, &mut dice).await;
        }
    }

    pub(super) async fn place_order(&self, hold: &HoldView, email: &str, dice: &mut Dice) -> Option<Box<OrderView>> {
        let place = PlaceOrder { hold: hold.hold, user: hold.user, email: email.to_owned() };
        let place = match dice.percent(85) {
            true => ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order: place, name: "Ann".to_owned() }),
            false => ShardCommand::PlaceOrder(place),
        };
        let Outcome::Ordered { order } = self.send(place).await? else { return None };
        self.shop.unsettled_tour(self.kind).orders.push(order.order);
        Some(order)
    }

    /// Orders a hold, and pays at once, too late or never.
    async fn order(&self, hold: &HoldView, email: &str, dice: &mut Dice) -> Option<Outcome> {
        let order = self.place_order(hold, email, dice).await?;
        match dice.within(0..=9) {
            0 => return None,
            1..=5 => sleep(dice.millis(1_500..=4_000)).await,
            _ => {}
        }
        let payment = PaymentId(dice.number());
        let paid =
            RecordPayment { order: order.order, payment, outcome: PaymentOutcome::Succeeded, amount: order.total };
        self.send(ShardCommand::RecordPayment(paid)).await;
        self.give_away(&order).await
    }

    /// Sends the first pass of an order to a friend.
    pub(super) async fn give_away(&self, order: &OrderView) -> Option<Outcome> {
        let gift = TransferPass {
            order: order.order,
            line_id: LineId::seat(*order.places.seats.first()?),
            from: PassHolder::Buyer,
            email: "friend@example.org".to_owned(),
            language: LanguageCode::USUAL,
        };
        self.send(ShardCommand::TransferPass(gift)).await
    }
}
