//! The actions of the box office form. A change of the basket renders the page again. A sale, void or exchange redirects
//! to its result.

use super::fields::{Fields, parse_line_ids};
use super::page::render;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_order, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::organiser::planner::prices::parse_amount;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::rounded_for_cash;
use crate::services::{
    AppState, CounterHoldChange, CounterSale, ExchangeRequest, OrderWithShowtime, SeatRequest, find_seats,
};
use crate::tokens::Caller;
use axum::extract::RawQuery;
use axum::response::Response;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{
    BestSeats, CounterPayment, HoldId, Money, OrderId, Refusal, SEATS_PER_HOLD_MAX, SeatId, Settlement, ShowtimeId,
    Tender,
};
use vestibule_web::Language;

/// A submitted form, for a showtime of the clerk's organisation.
struct Submission {
    app: Arc<AppState>,
    caller: Caller,
    showtime: Arc<Showtime>,
    language: Language,
    key: IdempotencyKey,
    fields: Fields,
}

/// `GET /organiser/box-office/{id}`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    RawQuery(query): RawQuery,
) -> Result<Response, Problem> {
    let (_, showtime) = with_retry(|| visit.app.ctx.get_own_showtime(caller, id)).await?;
    render(visit, caller, showtime, Fields::of_query(query.as_deref().unwrap_or_default()), None).await
}

/// `POST /organiser/box-office/{id}`: changes the basket, or sells it. The button `do` is `verb` or `verb:argument`.
pub(crate) async fn submit(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let mut it = Submission::new(&visit, caller, id, &form).await?;
    let (verb, argument) = form.text("do").split_once(':').unwrap_or((form.text("do"), ""));
    let outcome = match verb {
        "cash" => it.sell_for_cash(argument).await.map(Some),
        "terminal" => it.sell(CounterPayment::Now(Tender::Terminal)).await.map(Some),
        "invoice" => it.sell_on_invoice().await.map(Some),
        _ => it.change_basket(verb, argument).await.map(|()| None),
    };
    it.respond(visit, outcome).await
}

/// `POST /organiser/box-office/{id}/complimentary`
pub(crate) async fn give_complimentary(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let it = Submission::new(&visit, caller, id, &form).await?;
    let outcome = it.sell(CounterPayment::Complimentary { reason: form.text("reason").to_owned() }).await;
    it.respond(visit, outcome.map(Some)).await
}

/// `POST /organiser/box-office/{id}/void`
pub(crate) async fn void_sale(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let it = Submission::new(&visit, caller, id, &form).await?;
    let outcome = it.void_sale().await;
    it.respond(visit, outcome.map(Some)).await
}

/// `POST /organiser/box-office/{id}/exchange`
pub(crate) async fn exchange_seats(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let mut it = Submission::new(&visit, caller, id, &form).await?;
    let outcome = it.exchange_seats().await;
    it.respond(visit, outcome.map(Some)).await
}

impl Submission {
    async fn new(visit: &Visit, caller: Caller, id: ShowtimeId, form: &Form) -> Result<Self, Problem> {
        let app = Arc::clone(&visit.app);
        let language = visit.language;
        let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
        let mut fields = Fields::of_form(form);
        // An API key may be limited to the showtime in the path, so a hold of another one is ignored.
        if let Some(hold) = fields.parsed::<HoldId>("hold")
            && let Err(problem) = with_retry(|| app.counter.get_customer(caller, hold, Some(id))).await
        {
            if problem.code().is_server_error() {
                return Err(problem);
            }
            fields.remove("hold");
        }
        Ok(Self { app, caller, showtime, language, key: form.key.clone(), fields })
    }

    /// Redirects to the result of a completed order, or shows the form again.
    async fn respond(mut self, visit: Visit, outcome: Result<Option<OrderId>, Problem>) -> Result<Response, Problem> {
        let Ok(Some(order)) = outcome else {
            return render(visit, self.caller, self.showtime, self.fields, outcome.err()).await;
        };
        self.fields.keep(&["from", "channel", "paid", "only"]);
        self.fields.set("sold", order);
        visit.redirect(&self.fields.url(self.showtime.id()), None, None)
    }

    async fn change_basket(&mut self, verb: &str, argument: &str) -> Result<(), Problem> {
        match verb {
            "best" => self.add(self.best(argument.parse().unwrap_or(1))).await,
            "add" => {
                let seats: Vec<SeatId> =
                    parse_line_ids(argument).into_iter().filter_map(|line_id| line_id.as_seat()).collect();
                self.add(self.named(&seats)).await
            }
            "remove" => self.remove(argument).await,
            "clear" => {
                self.release().await?;
                self.fields.keep(&["from", "channel", "last"]);
                Ok(())
            }
            "all" => {
                self.fields.set("all", argument);
                Ok(())
            }
            "typed" => self.add_typed().await,
            _ => Ok(()),
        }
    }

    /// The best places of the chosen price band or standing area.
    fn best(&self, quantity: u32) -> SeatRequest {
        let from = self.fields.get("from").unwrap_or_default();
        if let Some(area) = from.strip_prefix("area:") {
            return SeatRequest::Area { area: area.to_owned(), quantity };
        }
        let category = from.strip_prefix("band:");
        let accessible = self.fields.get("wheelchair").is_some();
        let category = category.map(str::to_owned);
        SeatRequest::Best(BestSeats {
            quantity,
            category,
            section: None,
            accessible,
            companion: false,
            together: false,
        })
    }

    fn named(&self, seats: &[SeatId]) -> SeatRequest {
        let labels = self.showtime.layout.labels(seats).into_iter().map(str::to_owned).collect();
        SeatRequest::Seats { labels, accessible: true }
    }

    /// Adds what the clerk typed: a number of best places, or seats of one row.
    async fn add_typed(&mut self) -> Result<(), Problem> {
        let Some(text) = self.fields.get("wanted").map(str::to_owned) else { return Ok(()) };
        let wanted = match text.parse::<u32>() {
            Ok(0) => return Ok(()),
            Ok(quantity) if quantity > SEATS_PER_HOLD_MAX => {
                return Err(ServiceError::TooManySeats { max: SEATS_PER_HOLD_MAX as usize }.into());
            }
            Ok(quantity) => self.best(quantity),
            Err(_) => {
                let layout = Arc::clone(&self.showtime.layout);
                let seats = self.app.ctx.file_pool.run(move || find_seats(&text, &layout)).await?;
                // Without a section, the text may match seats of several.
                let section = |seat: Option<&SeatId>| Some(self.showtime.layout.index.row_of(*seat?)?.section);
                if seats.is_empty() || section(seats.first()) != section(seats.last()) {
                    return Err(Problem::new(Code::NoSuchSeat, "the text does not name seats of one section"));
                }
                self.named(&seats)
            }
        };
        self.add(wanted).await?;
        self.fields.remove("wanted");
        Ok(())
    }

    async fn add(&mut self, wanted: SeatRequest) -> Result<(), Problem> {
        let channel = self.fields.get("channel").map(str::to_owned);
        let change = CounterHoldChange { add: Some(wanted), remove: None, channel };
        let counter = &self.app.counter;
        let caller = self.caller;
        let id = self.showtime.id();
        let key = &self.key;
        let written = match self.fields.parsed::<HoldId>("hold") {
            Some(hold) => with_retry(|| counter.change_hold(caller, hold, change.clone(), key)).await?,
            None => with_retry(|| counter.create_hold(caller, id, change.clone(), key)).await?,
        };
        self.fields.set("hold", written.value.hold.hold);
        self.fields.remove("wheelchair");
        Ok(())
    }

    /// Releases seats, or one standing place.
    async fn remove(&mut self, list: &str) -> Result<(), Problem> {
        let hold = self.hold()?;
        let line_ids = parse_line_ids(list);
        let standing = line_ids
            .iter()
            .find_map(|&line_id| Some((line_id, self.showtime.layout.map.area(line_id.as_standing()?.0)?)));
        let (standing, wanted) = match standing {
            Some((line_id, area)) => (Some(line_id), SeatRequest::Area { area: area.name.clone(), quantity: 1 }),
            None => (None, self.named(&line_ids.iter().filter_map(|line_id| line_id.as_seat()).collect::<Vec<_>>())),
        };
        let change = CounterHoldChange { remove: Some(wanted), ..CounterHoldChange::default() };
        let was_last = with_retry(|| async {
            match self.app.counter.change_hold(self.caller, hold, change.clone(), &self.key).await {
                // The engine leaves no hold empty.
                Err(ServiceError::Refused { refusal: Refusal::OutOfBounds { field, .. }, .. }) if field == "remove" => {
                    Ok(true)
                }
                changed => changed.map(|_| false),
            }
        })
        .await?;
        if let Some(line_id) = standing {
            self.fields.remove_standing_type(line_id);
        }
        if was_last { self.release().await } else { Ok(()) }
    }

    async fn release(&mut self) -> Result<(), Problem> {
        if let Some(hold) = self.fields.parsed::<HoldId>("hold") {
            let key = self.key.step("release");
            let released = with_retry(|| self.app.counter.release_hold(self.caller, hold, &key)).await;
            if let Some(problem) = released.err().filter(|problem| !has_ended(problem)) {
                return Err(problem);
            }
        }
        self.fields.remove("hold");
        Ok(())
    }

    fn hold(&self) -> Result<HoldId, Problem> {
        self.fields.parsed("hold").ok_or_else(|| Problem::new(Code::NothingChosen, "no seats were selected"))
    }

    /// The total or the difference that the clerk saw.
    fn expected_amount(&self) -> Result<Money, Problem> {
        let amount =
            self.fields.parsed("total").ok_or_else(|| Problem::malformed("the form field `total` is required"))?;
        Ok(Money { amount, currency: self.showtime.info.currency })
    }

    /// `note` is the amount handed over in minor units, if the clerk chose one instead of typing it.
    async fn sell_for_cash(&mut self, note: &str) -> Result<OrderId, Problem> {
        let total = self.expected_amount()?;
        let total = rounded_for_cash(total).unwrap_or(total);
        let typed = self.fields.get("tendered").map(|text| parse_amount(text, &total.currency.to_string()).ok());
        let tendered = note.parse::<i64>().ok().or(typed.unwrap_or(Some(total.amount)));
        let Some(tendered) = tendered.filter(|&amount| amount >= total.amount) else {
            return Err(out_of_bounds("tendered", "expected an amount of at least the total").into());
        };
        let order = self.sell(CounterPayment::Now(Tender::Cash)).await?;
        if tendered > total.amount {
            self.fields.set("paid", tendered);
        }
        Ok(order)
    }

    async fn sell_on_invoice(&self) -> Result<OrderId, Problem> {
        let pay_by = with_retry(|| self.app.counter.invoice_deadline(&self.showtime)).await?;
        self.sell(CounterPayment::Invoice { pay_by }).await
    }

    async fn sell(&self, payment: CounterPayment) -> Result<OrderId, Problem> {
        let counter = &self.app.counter;
        let caller = self.caller;
        let hold = self.hold()?;
        let sale = CounterSale {
            hold,
            selection: self.fields.selection(),
            expected_total: self.expected_amount()?,
            payment,
            email: self.fields.get("email").map(str::to_owned),
            name: self.fields.get("name").map(str::to_owned),
            language: self.language,
        };
        match with_retry(|| counter.sell(caller, self.showtime.id(), sale.clone(), &self.key)).await {
            Ok(written) => Ok(written.value.order.order),
            // An earlier submission with another key may have sold the hold. Its result says how it was paid.
            Err(problem) if has_ended(&problem) => with_retry(|| counter.find_sale(caller, hold)).await?.ok_or(problem),
            Err(problem) => Err(problem),
        }
    }

    /// The order in a field, which must be of this showtime.
    async fn order_in(&self, field: &str) -> Result<OrderWithShowtime, Problem> {
        let id = self.fields.parsed(field).ok_or_else(|| Problem::new(Code::NothingChosen, "no order was selected"))?;
        let (order, _) = with_retry(|| self.app.ctx.get_organisation_order(self.caller, id)).await?;
        if order.showtime.id() == self.showtime.id() { Ok(order) } else { Err(no_such_order().into()) }
    }

    async fn void_sale(&self) -> Result<OrderId, Problem> {
        let id = self.order_in("sold").await?.order.order;
        with_retry(|| self.app.counter.void_sale(self.caller, id, &self.key)).await?;
        Ok(id)
    }

    async fn exchange_seats(&mut self) -> Result<OrderId, Problem> {
        let order = self.order_in("order").await?;
        let settlement = match self.fields.get("do") {
            Some("cash") => Settlement::Now(Tender::Cash),
            Some("terminal") => Settlement::Now(Tender::Terminal),
            Some("waive") => Settlement::Waive,
            _ => Settlement::Refund,
        };
        let wanted = ExchangeRequest {
            line_ids: self.fields.old_line_ids(),
            hold: self.hold()?,
            types: self.fields.selection().types,
        };
        let reason = self.fields.get("reason").unwrap_or_default();
        if settlement == Settlement::Waive && reason.is_empty() {
            return Err(out_of_bounds("reason", "a waiver needs a reason").into());
        }
        let terms = (self.expected_amount()?, settlement, reason);
        with_retry(|| self.app.counter.exchange_seats(self.caller, &order, wanted.clone(), terms, &self.key)).await?;
        let added: Vec<String> = wanted.types.iter().map(|(line_id, _)| line_id.0.to_string()).collect();
        self.fields.set("only", added.join(","));
        Ok(order.order.order)
    }
}

/// Whether a hold was refused because it has expired, was released or was sold.
fn has_ended(problem: &Problem) -> bool {
    matches!(problem.code(), Code::HoldGone | Code::HoldHasOrder | Code::NoSuchHold)
}
