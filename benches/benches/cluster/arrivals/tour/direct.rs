//! Entrants who join and buy through the nodes' interface, because a machine cannot run so many browsers.

use super::super::browser::Browser;
use super::super::site::{LIMIT, Site};
use super::sale::{Purchase, Sale, preferred_dates};
use crate::buyers::next_request;
use crate::processes::{Nodes, TIMEOUT};
use futures::{StreamExt, stream};
use serde_json::Value;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use vestibule_cluster::{Cluster, ClusterCalls, Consistency, ProposeError};
use vestibule_engine::draw::Shuffle;
use vestibule_engine::*;

const IN_FLIGHT: usize = 2_000;
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// One buyer in so many also asks for a seat above the limit.
const GREEDY_ONE_IN: u64 = 16;

pub(super) struct DirectEntrants {
    cluster: Arc<dyn Cluster>,
    sale: Arc<Sale>,
    /// The entrant who has each ticket, from number 1 on.
    owners: Vec<u32>,
}

fn user_of(entrant: u32) -> UserId {
    UserId(fingerprint(&[&entrant.to_be_bytes()]))
}

impl DirectEntrants {
    /// Lets `count` entrants join. They must be the first.
    pub(super) async fn join(nodes: &Nodes, sale: &Arc<Sale>, count: u32) -> Self {
        let mut it = Self { cluster: nodes.client(), sale: sale.clone(), owners: Vec::new() };
        let join = async |entrant| {
            let command = ShardCommand::JoinQueue(JoinQueue { showtime: sale.round, user: user_of(entrant) });
            let Ok(Outcome::Queued { ticket, .. }) = it.send(command).await else { panic!("{entrant} has no place") };
            sale.joined.fetch_add(1, Relaxed);
            (entrant, ticket.number)
        };
        let mut owners = vec![u32::MAX; count as usize];
        let mut joins = stream::iter(0..count).map(join).buffer_unordered(IN_FLIGHT);
        while let Some((entrant, TicketNumber(number))) = joins.next().await {
            owners[number as usize - 1] = entrant;
        }
        drop(joins);
        assert!(!owners.contains(&u32::MAX), "everybody has a ticket of their own");
        it.owners = owners;
        it
    }

    async fn send(&self, command: ShardCommand) -> Result<Outcome, Refusal> {
        let envelope = Envelope { request: Some(next_request()), command };
        let deadline = Instant::now() + TIMEOUT;
        loop {
            match self.cluster.propose::<Shard>(self.sale.round.group(), &envelope, TIMEOUT).await {
                Err(ProposeError::Overloaded(_)) if Instant::now() < deadline => sleep(POLL_INTERVAL).await,
                answer => return answer.expect("the group answers").0.result,
            }
        }
    }

    /// Follows the public status, and buys for each called entrant until all seats are sold. Returns the order of the draw.
    pub(super) async fn buy_when_called(self: Arc<Self>, site: &Arc<Site>) -> Shuffle {
        let mut browser = Browser::new(site, 0);
        let mut buyers = JoinSet::new();
        let mut called = 0;
        loop {
            sleep(POLL_INTERVAL).await;
            let status = browser.send("cursor", format!("{}/queue", site.api), "", Instant::now()).await;
            let status = site.parse(status.bytes());
            let Some(shuffle) = site.shuffle(&status) else { continue };
            let cursor = status["cursor"].as_u64().expect("a cursor");
            for index in (called..cursor).filter_map(|position| shuffle.index_at(position)) {
                if let Some(&owner) = self.owners.get(index as usize) {
                    buyers.spawn(self.clone().buy(user_of(owner), TicketNumber(index + 1), status.clone()));
                }
            }
            called = called.max(cursor);
            while let Some(result) = buyers.try_join_next() {
                result.expect("the buyer succeeds");
            }
            let are_all_called =
                status["tour"]["dates"].as_array().into_iter().flatten().all(|it| it["available"] == 0);
            if self.sale.sold() == self.sale.seats && are_all_called && buyers.is_empty() {
                return shuffle.clone();
            }
        }
    }

    async fn buy(self: Arc<Self>, user: UserId, ticket: TicketNumber, status: Arc<Value>) {
        let round = self.sale.round;
        self.send(ShardCommand::ClaimAdmission(ClaimAdmission { showtime: round, user, ticket }))
            .await
            .expect("a turn");
        let hold = async |showtime, quantity| {
            let best = BestSeats {
                quantity,
                category: None,
                section: None,
                accessible: false,
                companion: false,
                together: false,
            };
            let hold =
                HoldSeats { showtime, user, ticket: Some(ticket), channel: None, choice: SeatChoice::Best(best) };
            self.send(ShardCommand::HoldSeats(hold)).await
        };
        let dates = preferred_dates(&status, ticket.0 as usize);
        for &date in &dates {
            let Ok(Outcome::Held { hold: held }) = hold(date, LIMIT as u32).await else { continue };
            if ticket.0.is_multiple_of(GREEDY_ONE_IN)
                && let Some(&other) = dates.iter().find(|other| **other != date)
            {
                let refused = hold(other, 1).await;
                assert!(matches!(refused, Err(Refusal::BuyerLimit { .. })), "the limit spans the dates: {refused:?}");
            }
            return self.pay(&held).await;
        }
        self.send(ShardCommand::LeaveQueue(LeaveQueue { showtime: round, user, ticket })).await.expect("a live turn");
    }

    async fn pay(&self, hold: &HoldView) {
        let place = PlaceOrder { hold: hold.hold, user: hold.user, email: format!("{:x}@example.org", hold.user.0) };
        let Ok(Outcome::Ordered { order }) = self.send(ShardCommand::PlaceOrder(place)).await else {
            panic!("the basket has run out")
        };
        let outcome = PaymentOutcome::Succeeded;
        let payment = RecordPayment { order: order.order, payment: PaymentId(1), outcome, amount: order.total };
        self.send(ShardCommand::RecordPayment(payment)).await.expect("the payment is recorded");
        self.sale.record(Purchase { order: order.order, date: hold.showtime, amount: order.total.amount });
    }

    /// What became of the turns of all entrants.
    pub(super) async fn queue_report(&self) -> QueueReport {
        let report = self.cluster.ask(GetReport(self.sale.round), Consistency::Linearizable, TIMEOUT).await;
        report.expect("an answer").expect("the round has a report").queue
    }

    /// Asks for every entrant's ticket, and compares its place with the draw.
    pub(super) async fn check_places(&self, shuffle: &Shuffle) {
        let calls = ClusterCalls::new(self.cluster.clone(), Arc::new(()), TIMEOUT, TIMEOUT);
        let round = self.sale.round;
        let positions = shuffle.positions();
        let check = async |(number, &owner): (u64, &u32)| {
            let query = GetTicketOf { showtime: round, user: user_of(owner) };
            let answer = calls.ask(query, Consistency::AppliedMin(0)).await;
            let Ok(Some(ticket)) = answer else { panic!("ticket {number}: {answer:?}") };
            assert_eq!((ticket.number.0, ticket.place), (number, Some(positions[number as usize - 1] + 1)));
        };
        stream::iter((1..).zip(&self.owners)).for_each_concurrent(IN_FLIGHT / 4, check).await;
    }
}
