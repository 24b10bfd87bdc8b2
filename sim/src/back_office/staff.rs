//! The requests of an organiser, a clerk and a door, and what goes wrong with them.

use super::{GATEWAYS, GROUPS, NODES, Office, PAUSE};
use crate::clock::SimClock;
use crate::dice::Dice;
use crate::restore::Outcome;
use crate::web::raw_http::Request;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_api::convert::time::time_text;
use vestibule_cluster::seams::Clock;
use vestibule_cluster::{Cluster, Consistency, GrpcCluster};
use vestibule_engine::{
    EventId, GetEventShowtimes, GetHistory, GroupId, InGroup, Millis, RoutedQuery, ShowtimeId, ShowtimeRecord,
    ShowtimeState, Timestamp,
};

const SEATS: u64 = 6;
const TIMEOUT: Duration = Duration::from_secs(30);

/// What happens to a request.
#[derive(Debug, Clone, Copy)]
pub(super) enum Fault {
    None,
    HangUp(Duration),
    GatewayDies(Duration),
}

/// A ticket that the clerk has handed over, in any history of the cluster.
#[derive(Clone)]
pub(super) struct Ticket {
    pub(super) showtime: ShowtimeId,
    pub(super) seat: String,
    pub(super) order: String,
    pub(super) code: Value,
}

pub(super) struct Staff<'a> {
    office: &'a Office,
    /// Only for reading.
    pub(super) cluster: Arc<GrpcCluster>,
    dice: RefCell<Dice>,
    event: EventId,
    venue: Value,
    /// Each date is used once.
    dates: Cell<u64>,
    /// How long a publication takes. Faults strike within this time.
    pub(super) request_time: Duration,
    pub(super) tickets: RefCell<Vec<Ticket>>,
}

pub(super) fn venue() -> Value {
    crate::venue::hall(SEATS)
}

fn tax_terms(rate: u64) -> Value {
    json!({"seller": "Opera", "address": "Ulm", "prefix": "R", "rate": rate.to_string()})
}

fn seat(number: u64) -> String {
    format!("Stalls-1-{number}")
}

impl<'a> Staff<'a> {
    /// Waits for the cluster, puts a show on sale, and sells a ticket.
    pub(super) async fn new(office: &'a Office) -> Outcome<Self> {
        let cluster = office.connect();
        let dice = RefCell::new(office.dice());
        let mut staff = Self {
            office,
            cluster,
            dice,
            event: Default::default(),
            venue: Value::Null,
            dates: Default::default(),
            request_time: Default::default(),
            tickets: Default::default(),
        };
        staff.reconnect().await?;
        staff.venue = staff.require("/venues", venue()).await?["venueId"].take();
        staff.event = staff.require("/events", json!({"title": "Aida"})).await?["eventId"]
            .as_str()
            .unwrap_or_default()
            .parse()?;
        staff.require("/tax", tax_terms(7)).await?;
        let began = Instant::now();
        staff.require("/showtimes", staff.showtime(staff.new_date())).await?;
        staff.request_time = began.elapsed();
        let first = staff.pick_sale().await?.showtime;
        staff.sell(first, Fault::None).await.ok_or("the clerk cannot sell without faults")?;
        Ok(staff)
    }

    /// Waits until a new cluster has raised its groups, and a gateway has issued a token.
    pub(super) async fn reconnect(&mut self) -> Outcome<()> {
        while self.office.token.borrow().is_none() {
            sleep(PAUSE).await;
        }
        self.cluster = self.office.connect();
        for group in (1..=GROUPS).map(GroupId) {
            while matches!(self.ask(InGroup(group, GetHistory)).await?, (0, _)) {
                sleep(PAUSE).await;
            }
        }
        Ok(())
    }

    pub(super) async fn ask<Q: RoutedQuery>(&self, query: Q) -> Outcome<Q::Answer> {
        Ok((&*self.cluster as &dyn Cluster).ask(query, Consistency::Linearizable, TIMEOUT).await?)
    }

    pub(super) async fn sales(&self) -> Outcome<Vec<ShowtimeRecord>> {
        self.ask(GetEventShowtimes(self.event)).await
    }

    /// A sale that is not replaced.
    async fn pick_sale(&self) -> Outcome<ShowtimeRecord> {
        let mut sales = self.sales().await?;
        sales.retain(|record| record.state != ShowtimeState::Archived);
        Ok(self.dice.borrow_mut().pick(&sales).clone())
    }

    fn below(&self, end: u64) -> u64 {
        self.dice.borrow_mut().within(0..=end - 1)
    }

    fn now(&self) -> Timestamp {
        SimClock::new(self.office.trace.clone()).now()
    }

    fn new_date(&self) -> Timestamp {
        Timestamp(self.now().0 / 1_000 * 1_000)
            + Millis::from_secs(86_400 * (10 + self.dates.replace(self.dates.get() + 1)))
    }

    fn showtime(&self, starts_at: Timestamp) -> Value {
        json!({
            "eventId": self.event.to_string(),
            "venueId": self.venue,
            "startsAt": time_text(starts_at),
            "prices": {"A": {"amount": 5_000, "currency": "EUR"}},
            "sale": {"method": "passthrough", "opensAt": time_text(self.now()), "limitByAddress": true},
        })
    }

    fn moment_in_request(&self) -> Duration {
        self.request_time * self.below(100) as u32 / 100
    }

    /// Each of the two faults has a chance of one in `odds`.
    fn random_fault(&self, odds: u64) -> Fault {
        match self.below(odds) {
            0 => Fault::HangUp(self.moment_in_request()),
            1 => Fault::GatewayDies(self.moment_in_request()),
            _ => Fault::None,
        }
    }

    /// Sends a `POST` or, without a body, a `GET`. Returns the body of a successful response.
    pub(super) async fn send(&self, path: &str, body: Value, fault: Fault) -> Option<Value> {
        let Office { trace, token, to_bounce, verdict, .. } = self.office;
        let (method, body) = if body.is_null() { ("GET", String::new()) } else { ("POST", body.to_string()) };
        let headers = vec![
            ("authorization", format!("Bearer {}", token.borrow().as_ref()?)),
            ("idempotency-key", self.below(u64::MAX).to_string()),
            ("content-type", "application/json".to_owned()),
        ];
        let request = Request { method, path: format!("/api/v1{path}"), headers, body };
        let gateway = GATEWAYS[self.below(2) as usize];
        let timeout = if let Fault::HangUp(after) | Fault::GatewayDies(after) = fault { after } else { TIMEOUT };
        let response = request.fetch_within(gateway, timeout, trace).await;
        to_bounce.borrow_mut().extend(matches!(fault, Fault::GatewayDies(_)).then_some(gateway));
        let (status, body): (_, Value) =
            response.map(|it| (it.status, serde_json::from_str(&it.body).unwrap_or_default())).unwrap_or_default();
        let line = format!(
            "{method} {path} at {gateway}, fault {fault:?}: {status} {}",
            body["detail"].as_str().unwrap_or_default()
        );
        if matches!(status, 400 | 500) {
            verdict.borrow_mut().get_or_insert(Err(line.clone()));
        }
        trace.note("office", line);
        (200..300).contains(&status).then_some(body)
    }

    /// Like [`send`](Self::send), while nothing goes wrong.
    pub(super) async fn require(&self, path: &str, body: Value) -> Outcome<Value> {
        Ok(self.send(path, body, Fault::None).await.ok_or_else(|| format!("{path} has failed without a fault"))?)
    }

    /// Runs all three for a number of rounds. In some rounds, the messages between two nodes are held back.
    pub(super) async fn work(&self, rounds: u32) -> Outcome<()> {
        for _ in 0..rounds {
            let slow = NODES.get(self.below(8) as usize..).and_then(<[_]>::first_chunk::<2>);
            slow.iter().for_each(|[one, other]| turmoil::hold(*one, *other));
            let (organised, served, ()) =
                futures::future::join3(self.organise(self.random_fault(4)), self.serve(), self.scan()).await;
            slow.iter().for_each(|[one, other]| turmoil::release(*one, *other));
            organised.and(served)?;
            sleep(PAUSE).await;
        }
        Ok(())
    }

    pub(super) async fn interrupt_a_change(&self) -> Outcome<()> {
        self.organise(Fault::GatewayDies(self.moment_in_request())).await?;
        // The commands that the gateway has sent arrive.
        sleep(self.request_time).await;
        Ok(())
    }

    async fn organise(&self, fault: Fault) -> Outcome<()> {
        let ShowtimeRecord { showtime, starts_at, .. } = self.pick_sale().await?;
        let own = |action| format!("/showtimes/{showtime}/{action}");
        let (path, body) = match self.below(20) {
            0 => (own("cancel"), json!({"reason": "Storm"})),
            1 => ("/showtimes".to_owned(), self.showtime(self.new_date())),
            2..=4 => ("/tax".to_owned(), tax_terms(self.below(20))),
            5..=9 => (own("move"), json!({"startsAt": time_text(self.new_date())})),
            10..=12 => (own("blocks"), json!({"seats": [seat(1 + self.below(SEATS))], "reason": "Press"})),
            _ => {
                let mut body = self.showtime(starts_at);
                body["replaces"] = json!([showtime.to_string()]);
                ("/showtimes".to_owned(), body)
            }
        };
        self.send(&path, body, fault).await;
        Ok(())
    }

    fn any_ticket(&self) -> Ticket {
        self.dice.borrow_mut().pick(&self.tickets.borrow()).clone()
    }

    async fn serve(&self) -> Outcome<()> {
        if self.below(3) == 0 {
            self.send(
                &format!("/orders/{}/refunds", self.any_ticket().order),
                json!({"reason": "Asked"}),
                self.random_fault(12),
            )
            .await;
        }
        self.sell(self.pick_sale().await?.showtime, self.random_fault(12)).await;
        Ok(())
    }

    async fn sell(&self, showtime: ShowtimeId, fault: Fault) -> Option<()> {
        let seat = seat(1 + self.below(SEATS));
        let hold =
            self.send(&format!("/showtimes/{showtime}/counter-holds"), json!({"seats": [seat]}), Fault::None).await?;
        let sale = json!({"holdId": hold["holdId"], "expectedTotal": hold["total"], "method": "cash"});
        let order = self.send(&format!("/showtimes/{showtime}/counter-sales"), sale, fault).await?["orderId"]
            .as_str()?
            .to_owned();
        let code =
            self.send(&format!("/orders/{order}/passes"), Value::Null, Fault::None).await?["items"][0]["code"].take();
        // The pass has no code if the show was cancelled in the meantime.
        code.as_str()?;
        self.tickets.borrow_mut().push(Ticket { showtime, seat, order, code });
        Some(())
    }

    pub(super) fn scan_of(&self, ticket: &Ticket, action: &str) -> Value {
        json!({"code": ticket.code, "door": "North", "action": action, "nonce": self.below(u64::MAX).to_string()})
    }

    async fn scan(&self) {
        let ticket = self.any_ticket();
        let action = if self.below(3) == 0 { "out" } else { "in" };
        self.send(
            &format!("/showtimes/{}/checkins", ticket.showtime),
            self.scan_of(&ticket, action),
            self.random_fault(12),
        )
        .await;
    }
}
