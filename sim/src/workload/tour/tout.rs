//! A tour with review, in which a tout's accounts compete with fans for eight seats. [Staff](super::staff) exclude him
//! during the presale or the general sale, and he keeps trying with his old accounts and with [new ones](super::cast).

use super::cast::{Buyer, CROWD, FANS, INVITED, NEWCOMERS};
use super::fans::entry_request;
use super::{Tour, round, settle_all};
use crate::dice::Dice;
use crate::workload::shop::TourKind;
use crate::workload::{Client, Shop, Stage};
use futures::future::join_all;
use std::sync::atomic::{AtomicBool, Ordering};
use tokio::time::sleep;
use vestibule_engine::{
    BestSeats, HoldSeats, HoldView, IdentityCommand, LeaveQueue, LineId, Method, OpenQueue, OrderState, OrderView,
    Outcome, PaymentId, PaymentOutcome, RecordCardPayment, RecordPayment, RecordScans, SaleAudience, Scan, ScanAction,
    SeatChoice, ShardCommand, TicketId, TourChange,
};

const DATES: u16 = 4;

/// Sells the run's tours with a tout. Staff undo their first exclusion in every second one.
pub(crate) async fn sell_tours_with_tout(client: Client, shop: Shop, mut dice: Dice) {
    settle_all(&client, &shop, TourKind::WithTout, &mut dice).await;
    let mut is_undone = dice.percent(50);
    let mut tours_left = shop.tout_tours;
    while tours_left > 0 && shop.stage() < Stage::Closing {
        sleep(dice.millis(300..=1_500)).await;
        let (Some(catalogue), true) = (shop.catalogue(), shop.stage() < Stage::Closing) else { continue };
        // The run must not end before the refunds are paid.
        let _running = shop.cancellation.try_read();
        if let Some(tour) = Tour::create(&client, &shop, catalogue, TourKind::WithTout, None, &mut dice).await
            && tour.prepare_review(&mut dice).await.is_some()
        {
            tour.sell_with_tout(is_undone, &mut dice).await;
            is_undone = !is_undone;
            tours_left -= 1;
        }
    }
}

impl Tour {
    /// Switches review on, and adds the general sale and the dates. Without review or that round, the tour is abandoned.
    async fn prepare_review(&self, dice: &mut Dice) -> Option<()> {
        self.change(TourChange::SetReview(true)).await?;
        self.add_round(round(Method::Draw, SaleAudience::Anybody, dice), None, TourChange::add_round).await?;
        for day in 0..DATES {
            self.add_date(day.into()).await;
        }
        let codes = IdentityCommand::AddCodes(self.id.first_round(), INVITED.map(u128::from).collect());
        self.send(ShardCommand::Identity(Box::new(codes))).await;
        self.shop.unsettled_tour(self.kind).reviewed = Some(self.id);
        Some(())
    }

    async fn sell_with_tout(&self, is_undone: bool, dice: &mut Dice) {
        let has_general_sale = AtomicBool::new(false);
        let mut buyers = Vec::new();
        for number in INVITED.chain(NEWCOMERS) {
            buyers.push(self.keep_buying(number, &has_general_sale, Dice::new(dice.number(), "buyer")));
        }
        let mut crowd = Vec::new();
        for number in CROWD {
            crowd.push(self.take_place(number, Dice::new(dice.number(), "crowd")));
        }
        let organiser = self.open_rounds(&has_general_sale, Dice::new(dice.number(), "organiser"));
        let review = self.review(is_undone, Dice::new(dice.number(), "review"));
        let support = self.give_turns_back(Dice::new(dice.number(), "support"));
        let relay = self.keep_inviting(Dice::new(dice.number(), "relay"));
        let last_turns = dice.millis(1_500..=3_000);
        let sale = async {
            futures::join!(organiser, review);
            sleep(last_turns).await;
            self.is_over.store(true, Ordering::SeqCst);
        };
        futures::join!(join_all(buyers), join_all(crowd), sale, support, relay);
        settle_all(&self.client, &self.shop, self.kind, dice).await;
    }

    /// Opens both rounds, and sometimes cancels the first date, whose orders an exclusion may be about to refund.
    async fn open_rounds(&self, has_general_sale: &AtomicBool, mut dice: Dice) {
        sleep(dice.millis(900..=1_200)).await;
        self.send(ShardCommand::OpenQueue(OpenQueue { showtime: self.id.first_round() })).await;
        sleep(dice.millis(1_500..=4_500)).await;
        self.send(ShardCommand::OpenQueue(OpenQueue { showtime: self.id.round(1) })).await;
        has_general_sale.store(true, Ordering::SeqCst);
        if dice.percent(25) {
            sleep(dice.millis(0..=3_000)).await;
            self.cancel_date(self.id.date(0)).await;
        }
    }

    /// Stands in for a slow relay. A turn that was given back needs another invitation.
    async fn keep_inviting(&self, mut dice: Dice) {
        if !self.has_ballot {
            return;
        }
        while !self.is_over() {
            let delay = if dice.percent(20) { 700..=1_600 } else { 50..=300 };
            sleep(dice.millis(delay)).await;
            self.send_next_invitation().await;
        }
        // A turn without an invitation would never end.
        while self.send_next_invitation().await.is_some() {}
    }

    async fn take_place(&self, number: u8, mut dice: Dice) {
        sleep(dice.millis(0..=1_800)).await;
        self.send(Buyer::new(number, self.has_ballot).join(self.id.round(1), true)).await;
    }

    /// Joins the current round again and again, and may wait for an offer meanwhile. A fan stops after one purchase.
    async fn keep_buying(&self, number: u8, has_general_sale: &AtomicBool, mut dice: Dice) {
        let buyer = Buyer::new(number, self.has_ballot);
        let is_invited = INVITED.contains(&number);
        sleep(dice.millis(if is_invited { 0..=200 } else { 3_000..=5_000 })).await;
        let waits = self.wait_for_offer(&buyer, Dice::new(dice.number(), "waiter"));
        let turns = async {
            if let Some(Outcome::Queued { ticket, .. }) = self.send(buyer.join(self.id.round(1), true)).await
                && dice.percent(20)
            {
                self.leave(&buyer, ticket.id()).await;
            }
            while !self.is_over() {
                sleep(dice.millis(200..=700)).await;
                let is_presale = is_invited && !has_general_sale.load(Ordering::SeqCst);
                let round = self.id.round(u8::from(!is_presale));
                let join = buyer.join(round, is_presale || dice.percent(80));
                let Some(turn) = self.wait_for_turn(round, buyer.user, join, dice.percent(10)).await else { continue };
                let ticket = TicketId { queue: round.own_queue(), number: turn };
                if self.use_turn(&buyer, ticket, &mut dice).await.is_some() && FANS.contains(&number) {
                    return;
                }
            }
        };
        futures::join!(turns, waits);
    }

    async fn wait_for_offer(&self, buyer: &Buyer, mut dice: Dice) {
        if dice.percent(30) {
            sleep(dice.millis(0..=3_000)).await;
            // The queue checker cannot tell when the orders of others keep an address from getting an offer.
            let contact = format!("waiting{}@example.org", buyer.number);
            let date = self.id.date(dice.index(DATES.into()) as u16);
            let enter = ShardCommand::EnterWaitlist(entry_request(date, buyer.user, 1, &contact));
            self.use_waitlist(enter, buyer.user, &buyer.email, &mut dice).await;
        }
    }

    async fn leave(&self, buyer: &Buyer, ticket: TicketId) {
        let leave = LeaveQueue { showtime: ticket.queue.showtime(), user: buyer.user, ticket: ticket.number };
        self.send(ShardCommand::LeaveQueue(leave)).await;
    }

    /// Buys seats, or gives up at some point. `Some` if the buyer has got tickets.
    async fn use_turn(&self, buyer: &Buyer, ticket: TicketId, dice: &mut Dice) -> Option<()> {
        if dice.percent(15) {
            self.leave(buyer, ticket).await;
            return None;
        }
        let hold = self.hold_on_any_date(buyer, ticket, dice).await?;
        sleep(dice.millis(0..=300)).await;
        let order = self.place_order(&hold, &buyer.email, dice).await?;
        match dice.within(0..=9) {
            // The unpaid order outlasts its turn, and may still exist when staff give that turn back.
            0 => {
                self.leave(buyer, ticket).await;
                return None;
            }
            1 => sleep(dice.millis(1_200..=3_000)).await,
            _ => {}
        }
        let payment = PaymentId(dice.number());
        let payment =
            RecordPayment { order: order.order, payment, outcome: PaymentOutcome::Succeeded, amount: order.total };
        let paid = ShardCommand::RecordCardPayment(Box::new(RecordCardPayment { payment, card: buyer.card }));
        let Outcome::Ordered { order } = self.send(paid).await? else { return None };
        if order.state != OrderState::Completed {
            return None;
        }
        self.use_pass(&order, dice).await;
        Some(())
    }

    async fn hold_on_any_date(&self, buyer: &Buyer, ticket: TicketId, dice: &mut Dice) -> Option<Box<HoldView>> {
        let first = dice.index(DATES.into()) as u16;
        let mut quantity = if dice.percent(30) { 2 } else { 1 };
        for index in first..first + DATES {
            let best = BestSeats {
                quantity,
                category: None,
                section: None,
                accessible: false,
                companion: false,
                together: false,
            };
            let hold = HoldSeats {
                showtime: self.id.date(index % DATES),
                user: buyer.user,
                ticket: Some(ticket.number),
                channel: None,
                choice: SeatChoice::Best(best),
            };
            if let Some(Outcome::Held { hold }) = self.send(ShardCommand::HoldSeats(hold)).await {
                return Some(hold);
            }
            quantity = 1;
        }
        None
    }

    /// Sometimes shows the first pass at the door, or sends it to a friend.
    async fn use_pass(&self, order: &OrderView, dice: &mut Dice) {
        let Some(&seat) = order.places.seats.first() else { return };
        // A cancellation would block the seat of a guest who is inside, which the recount of the supply does not know.
        if order.showtime != self.id.date(0) && dice.percent(20) {
            let scan = Scan {
                order: order.order,
                line_id: LineId::seat(seat),
                generation: Some(1),
                action: ScanAction::In,
                nonce: dice.number(),
                offline_at: None,
            };
            let scans = RecordScans { showtime: order.showtime, door: "North".to_owned(), scans: vec![scan] };
            self.send(ShardCommand::RecordScans(scans)).await;
        } else if dice.percent(40) {
            sleep(dice.millis(0..=1_500)).await;
            self.give_away(order).await;
        }
    }
}
