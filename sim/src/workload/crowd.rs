//! Queue and waitlist workload. Buyers join, wait, claim admission and shop. Some give up, and some rejoin later.

use super::SaleCatalogue;
use super::Stage;
use super::buyers::Buyer;
use crate::options::Options;
use std::time::Duration;
use vestibule_engine::{
    ClaimAdmission, Contact, EnterWaitlist, ExtendSession, GetHold, GetTicket, GetWaitlist, HoldAnswer, JoinQueue,
    JoinWaitlist, LanguageCode, LeaveQueue, LeaveWaitlist, Millis, OfferId, Outcome, SetWaitlistTerms, ShardCommand,
    ShowtimeId, TicketNumber, TicketState, UserId, WaitlistTerms,
};

/// How many times a buyer checks whether it is their turn.
const POLLS_MAX: usize = 25;

impl Buyer {
    /// Queues as a new user. Some rejoin later, whether they bought, missed their turn or gave up.
    pub(super) async fn queue_and_shop(&mut self, showtime: ShowtimeId, catalogue: &SaleCatalogue, options: &Options) {
        self.user = UserId(self.dice.wide());
        self.use_ticket(showtime, catalogue, options).await;
        while self.dice.percent(35) && self.shop.stage() < Stage::Closing {
            self.use_ticket(showtime, catalogue, options).await;
        }
    }

    /// Takes a ticket and uses it.
    async fn use_ticket(&mut self, showtime: ShowtimeId, catalogue: &SaleCatalogue, options: &Options) {
        let user = self.user;
        let join = ShardCommand::JoinQueue(JoinQueue { showtime, user });
        let joined = self.client.shard(showtime.group(), join.clone()).await;
        let Some(Ok(Outcome::Queued { ticket, .. })) = joined else { return };
        if self.dice.percent(10) {
            self.client.shard(showtime.group(), join).await;
        }
        if !self.wait(showtime, ticket.number).await {
            let leave = LeaveQueue { showtime, user, ticket: ticket.number };
            self.client.shard(showtime.group(), ShardCommand::LeaveQueue(leave)).await;
            return;
        }
        if self.dice.percent(8) {
            // Miss the claim deadline and rejoin, which restores the queue position.
            tokio::time::sleep(Duration::from_millis(options.market.admission.claim_ttl.0)).await;
            if self.dice.percent(70) {
                let join = ShardCommand::JoinQueue(JoinQueue { showtime, user });
                self.client.shard(showtime.group(), join).await;
                self.wait(showtime, ticket.number).await;
            }
        }
        let claim = ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket: ticket.number });
        let claimed = self.client.shard(showtime.group(), claim).await;
        if !matches!(claimed, Some(Ok(Outcome::Claimed { .. }))) {
            return;
        }
        for _ in 0..self.dice.within(1..=2) {
            if self.dice.percent(15) {
                let more_time = ExtendSession { showtime, user, ticket: ticket.number };
                self.client.shard(showtime.group(), ShardCommand::ExtendSession(more_time)).await;
            }
            self.shop(showtime, Some(ticket.number), catalogue, options).await;
        }
        if self.dice.percent(15) {
            let leave = LeaveQueue { showtime, user, ticket: ticket.number };
            self.client.shard(showtime.group(), ShardCommand::LeaveQueue(leave)).await;
        }
    }

    /// Waits to be called. Some buyers give up, and some try before their turn.
    async fn wait(&mut self, showtime: ShowtimeId, number: TicketNumber) -> bool {
        for _ in 0..POLLS_MAX {
            if self.dice.percent(4) || self.shop.stage() >= Stage::Closing {
                return false;
            }
            if self.dice.percent(5) {
                return true;
            }
            let is_linearizable = self.dice.percent(40);
            let query = GetTicket { showtime, number };
            if let Some(Some(ticket)) = self.client.query(query, is_linearizable).await
                && !matches!(ticket.state, TicketState::Prequeue | TicketState::Waiting)
            {
                return true;
            }
            let pause = self.dice.millis(100..=600);
            tokio::time::sleep(pause).await;
        }
        false
    }

    /// Joins the waitlist and buys the seats that are offered.
    pub(super) async fn wait_for_seats(&mut self, showtime: ShowtimeId, catalogue: &SaleCatalogue, options: &Options) {
        let group = showtime.group();
        let user = self.user;
        let quantity = self.dice.within(1..=3) as u32;
        let together = self.dice.percent(50);
        // Categories without standing areas sell out first.
        let category = self.dice.percent(50).then(|| self.dice.pick(&catalogue.seat_map.categories).name.clone());
        let request = JoinWaitlist { showtime, user, quantity, category, together };
        let Some(entry) = self.join_waitlist(request.clone()).await else { return };
        // Add other buyers to the same waitlist, to test the order of offers.
        let mut others = Vec::new();
        for _ in 0..self.dice.within(0..=2) {
            let user = UserId(self.dice.wide());
            others
                .extend(self.join_waitlist(JoinWaitlist { user, ..request.clone() }).await.map(|entry| (entry, user)));
        }
        self.wait_for_offer(entry, options).await;
        for (entry, user) in std::iter::once((entry, user)).chain(others) {
            self.client.shard(group, ShardCommand::LeaveWaitlist(LeaveWaitlist { entry, user })).await;
        }
    }

    async fn join_waitlist(&mut self, request: JoinWaitlist) -> Option<OfferId> {
        let showtime = request.showtime;
        let group = request.showtime.group();
        if self.dice.percent(10) {
            let terms =
                WaitlistTerms { offer_ttl: Millis(self.dice.within(0..=6_000)), is_open: self.dice.percent(70) };
            self.client.shard(group, ShardCommand::SetWaitlistTerms(SetWaitlistTerms { showtime, terms })).await;
        }
        let command = if self.dice.percent(50) {
            let email = Some(format!("{}@example.org", request.user.0 % 16));
            let contact =
                Contact { language: LanguageCode::USUAL, email, phone: None, push: None, place_code: String::new() };
            ShardCommand::EnterWaitlist(Box::new(EnterWaitlist { request, contact: Some(contact) }))
        } else {
            ShardCommand::JoinWaitlist(request)
        };
        match self.client.shard(group, command).await {
            Some(Ok(Outcome::Waitlisted { entry, .. })) => Some(entry),
            _ => None,
        }
    }

    /// Waits for an offer and usually accepts it.
    async fn wait_for_offer(&mut self, entry: OfferId, options: &Options) {
        for _ in 0..self.dice.within(1..=10) {
            tokio::time::sleep(Duration::from_millis(200)).await;
            let Some(view) = self.client.query(GetWaitlist(entry), false).await else {
                continue;
            };
            let Some(hold) = view.and_then(|view| view.hold) else { continue };
            if let Some(HoldAnswer::Live(hold)) = self.client.query(GetHold(hold), true).await
                && self.dice.percent(80)
            {
                self.order(*hold, options).await;
            }
            return;
        }
    }
}
