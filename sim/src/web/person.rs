//! A named buyer that performs only its scenario's actions, over HTTP from its own machine.

use super::browser::{Browser, GatewayChoice};
use crate::dice::Dice;
use crate::ledger::Choice;
use crate::options::Options;
use crate::sentence::{Act, Sentence};
use crate::trace::Trace;
use crate::venue::find_seat;
use crate::visits::{HttpAction, Said};
use crate::workload::{Shop, Stage};
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::time::Duration;
use tokio::sync::Notify;
use vestibule_client::bodies::holds::HoldInput;
use vestibule_client::bodies::queue::AdmissionGrant;
use vestibule_client::{
    self as api, BestSeats, Client, Error, HoldRequest, IdempotencyKey, TicketState, Token, endpoints,
};
use vestibule_engine::{HoldId, Method, OrderId, PaymentOutcome, ShowtimeId, TicketId, Timestamp, UserId};

/// The interval between retries of an unanswered request, and between polls of the queue.
const PAUSE: Duration = Duration::from_millis(100);

/// The buyer's state, shared with the scenario.
#[derive(Default)]
pub(crate) struct Person {
    /// Pending actions with their sentences, run in sequence.
    todo: RefCell<VecDeque<(Act, Sentence)>>,
    action_queued: Notify,
    pub(crate) user: Cell<Option<UserId>>,
}

impl Person {
    pub(crate) fn enqueue(&self, act: Act, sentence: Sentence) {
        self.todo.borrow_mut().push_back((act, sentence));
        self.action_queued.notify_one();
    }

    /// Performs the queued actions until the run closes.
    pub(crate) async fn run(&self, name: &str, options: &Options, shop: &Shop, trace: &Trace) {
        let catalogue = shop.await_catalogue().await;
        let showtime = catalogue.showtimes[0];
        let has_line = options.market.methods[0] != Method::Passthrough;
        let mut browser = Browser::new(name.to_owned(), options, shop, catalogue, trace, Dice::new(options.seed, name));
        let access = loop {
            match browser.become_guest().await {
                Some(access) => break access,
                None => tokio::time::sleep(PAUSE).await,
            }
        };
        self.user.set(browser.user);
        let mut buying = Buying {
            browser,
            shop,
            showtime,
            has_line,
            access,
            ticket: Default::default(),
            admission: Default::default(),
            hold: Default::default(),
            order: Default::default(),
        };
        loop {
            let next = self.todo.borrow_mut().pop_front();
            match next {
                Some((act, sentence)) => {
                    if let Err(why) = buying.act(act, &sentence).await {
                        trace.note(name, format!("GIVES UP: `{sentence}`: {why}"));
                    }
                }
                None if shop.stage() >= Stage::Closing => return,
                // The code above checks for new actions, so the result is not needed.
                None => drop(tokio::time::timeout(PAUSE, self.action_queued.notified()).await),
            }
        }
    }
}

/// The buyer's progress through a purchase.
struct Buying<'a> {
    browser: Browser,
    shop: &'a Shop,
    showtime: ShowtimeId,
    has_line: bool,
    access: Token,
    ticket: Option<TicketId>,
    admission: Option<Token>,
    hold: Option<HoldId>,
    order: Option<OrderId>,
}

type Http = Client<super::net::HttpConnector>;

impl Buying<'_> {
    async fn act(&mut self, act: Act, sentence: &Sentence) -> Result<(), String> {
        match act {
            Act::Join => self.join().await.map(drop),
            Act::Hold => self.hold(sentence).await,
            Act::Release => self.release().await,
            Act::Order => self.order().await,
            Act::Cancel => self.cancel().await,
            Act::Pay => self.pay("tok_ok").await,
            Act::PayBadly => self.pay("tok_declined").await,
            Act::Buy => {
                self.hold(sentence).await?;
                self.order().await?;
                self.pay("tok_ok").await
            }
        }
    }

    /// Retries until a response arrives, with one idempotency key if `is_keyed` is set. Returns `Err` for a refusal.
    async fn send_with_retries<T>(
        &self,
        action: HttpAction,
        is_keyed: bool,
        request: impl AsyncFn(&Http, &IdempotencyKey) -> Result<T, Error>,
        read: impl Fn(&Browser, &T) -> Option<Said>,
    ) -> Result<(Said, T), String> {
        let browser = &self.browser;
        let client = self.browser.client(GatewayChoice::Any);
        let key = client.new_key();
        loop {
            let noted = is_keyed.then_some(&key);
            let asked = request(&client, &key);
            match browser
                .record_call(GatewayChoice::Any, noted, action.clone(), asked, |answer| read(browser, answer))
                .await
            {
                (said, Some(answer)) => return Ok((said, answer)),
                (Said::Unknown(_) | Said::NotDone(_), _) => tokio::time::sleep(PAUSE).await,
                (said, _) => return Err(describe(&said)),
            }
        }
    }

    fn showtime(&self) -> api::ShowtimeId {
        api::ShowtimeId(self.showtime.to_string())
    }

    /// The token that authorises shopping.
    fn token(&self) -> &Token {
        self.admission.as_ref().unwrap_or(&self.access)
    }

    async fn join(&mut self) -> Result<TicketId, String> {
        let request = async |client: &Http, _: &IdempotencyKey| client.join(&self.access, &self.showtime()).await;
        let (said, _) =
            self.send_with_retries(HttpAction::Join(self.showtime), false, request, Browser::read_ticket).await?;
        let Said::Ticket(seen) = said else { return Err("the ticket cannot be read".to_owned()) };
        self.ticket = Some(seen.ticket);
        Ok(seen.ticket)
    }

    /// Joins the queue if necessary, waits to be called and claims admission.
    async fn obtain_admission(&mut self) -> Result<Token, String> {
        loop {
            let ticket = match self.ticket {
                Some(ticket) => ticket,
                None => self.join().await?,
            };
            let showtime = self.showtime();
            let id = api::TicketId(ticket.to_string());
            let request = async |client: &Http, _: &IdempotencyKey| client.ticket(&self.access, &showtime, &id).await;
            match self
                .send_with_retries(HttpAction::SeeTicket(ticket), false, request, Browser::read_ticket)
                .await?
                .1
                .state
            {
                TicketState::Called | TicketState::Shopping => {
                    let request =
                        async |client: &Http, _: &IdempotencyKey| client.claim(&self.access, &showtime, &id).await;
                    let read = |_: &Browser, admission: &AdmissionGrant| {
                        Some(Said::Admitted(Timestamp::from(admission.expires_at)))
                    };
                    return Ok(self
                        .send_with_retries(HttpAction::Claim(ticket), false, request, read)
                        .await?
                        .1
                        .admission_token);
                }
                _ if self.shop.stage() >= Stage::Closing => return Err("the sale ended before the call".to_owned()),
                TicketState::Prequeue | TicketState::Waiting => {}
                _ => self.ticket = None,
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn hold(&mut self, sentence: &Sentence) -> Result<(), String> {
        if self.has_line {
            self.admission = Some(self.obtain_admission().await?);
        }
        let named = sentence.seats.iter().filter_map(|name| find_seat(&self.browser.catalogue.seat_map, name));
        let wish = match sentence.amount.map(|amount| amount as u32) {
            Some(quantity) => {
                HoldRequest::Best { best: BestSeats { quantity, together: Some(false), ..BestSeats::default() } }
            }
            None => HoldRequest::Seats { seats: named.map(|seat| self.browser.label(seat)).collect() },
        };
        let action =
            HttpAction::Hold(self.showtime, serde_json::to_string(&HoldInput::from(&wish)).unwrap_or_default());
        let request =
            async |client: &Http, key: &IdempotencyKey| client.hold(self.token(), &self.showtime(), &wish, key).await;
        self.hold = self.send_with_retries(action, true, request, Browser::read_hold).await?.1.hold_id.0.parse().ok();
        Ok(())
    }

    async fn release(&mut self) -> Result<(), String> {
        let hold = self.hold.take().ok_or("there is no hold to give back")?;
        let id = api::HoldId(hold.to_string());
        let request = async |client: &Http, _: &IdempotencyKey| {
            client.call(&endpoints::RELEASE_HOLD, &id).token(self.token()).await
        };
        self.send_with_retries(HttpAction::Release(hold), false, request, |_, ()| Some(Said::Done)).await.map(drop)
    }

    async fn order(&mut self) -> Result<(), String> {
        let hold = self.hold.take().ok_or("there is no hold to order")?;
        let id = api::HoldId(hold.to_string());
        let request =
            async |client: &Http, key: &IdempotencyKey| client.order(self.token(), &id, "buyer@example.org", key).await;
        self.order = self
            .send_with_retries(HttpAction::Order(hold), true, request, Browser::read_order)
            .await?
            .1
            .order_id
            .0
            .parse()
            .ok();
        Ok(())
    }

    async fn cancel(&mut self) -> Result<(), String> {
        let order = self.order.ok_or("there is no order to cancel")?;
        let id = api::OrderId(order.to_string());
        let request = async |client: &Http, key: &IdempotencyKey| {
            client.call(&endpoints::CANCEL_ORDER, &id).token(&self.access).key(key).await
        };
        self.send_with_retries(HttpAction::Cancel(order), true, request, Browser::read_order).await.map(drop)
    }

    async fn pay(&mut self, card: &str) -> Result<(), String> {
        let order = self.order.ok_or("there is no order to pay")?;
        if !self.shop.web.books.takes_tokens() {
            let outcome = if card == "tok_ok" { PaymentOutcome::Succeeded } else { PaymentOutcome::Failed };
            return self.pay_on_hosted_page(order, outcome).await;
        }
        let id = api::OrderId(order.to_string());
        let request = async |client: &Http, key: &IdempotencyKey| client.pay(&self.access, &id, card, key).await;
        self.send_with_retries(HttpAction::Pay(order, card.to_owned()), true, request, Browser::read_payment)
            .await
            .map(drop)
    }

    async fn pay_on_hosted_page(&mut self, order: OrderId, outcome: PaymentOutcome) -> Result<(), String> {
        let key = self.browser.client(GatewayChoice::Any).new_key();
        loop {
            match self.browser.request_payment_page(&self.access, order, &key).await {
                (_, Some(page)) => {
                    self.shop.web.books.choose(&page, Choice::Now(outcome));
                    return Ok(());
                }
                (Said::Unknown(_), _) if self.shop.stage() < Stage::Closing => tokio::time::sleep(PAUSE).await,
                (said, _) => return Err(describe(&said)),
            }
        }
    }
}

/// Describes a response that ends an action.
fn describe(said: &Said) -> String {
    match said {
        Said::Refused(status, code) => format!("refused with {status} {code}"),
        said => format!("unexpected response: {said:?}"),
    }
}
