//! The fields that call the JSON API, each with its route and its cost.
#![allow(clippy::too_many_arguments, reason = "a resolver has one parameter for each argument of its field")]

use crate::errors::to_error;
use crate::pricing::{Phases, Quote, TicketTypeList};
use crate::types::{
    Admission, Event, EventPage, Guest, Hold, HoldInput, MoneyInput, Order, OrderSummary, OwnOrders, PassList, Payment,
    PaymentMethod, Queue, QueueTicket, Seats, Showtime, TicketChoice,
};
use async_graphql::{ComplexObject, Context, ID, Object, Result, Schema, Subscription};
use futures::StreamExt;
use futures::stream::BoxStream;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use vestibule_dispatch::{ApiError, Call, Caller};

/// The cost of a call of the API.
const CALL_COST: usize = 100;
/// The cost of reading the seats, of which a showtime can have 200,000.
const SEATS_COST: usize = 700;
/// Multiplies the cost of the fields in a list of events or orders.
const LIST_FACTOR: usize = 10;
const DIRECTIVES_PER_FIELD_MAX: usize = 4;

pub(crate) type ApiSchema = Schema<Query, Mutation, Subscription>;

/// A field that is `null` if it fails, so that the other fields keep their results.
type Nullable<T> = Option<Result<T>>;

pub(crate) fn build() -> ApiSchema {
    Schema::build(Query, Mutation, Subscription)
        .limit_complexity(crate::errors::COST_MAX)
        .limit_directives(DIRECTIVES_PER_FIELD_MAX)
        .finish()
}

/// The schema in GraphQL's definition language, as checked in at `gateway/graphql/schema.graphql`.
pub fn sdl() -> String {
    build().sdl()
}

pub(crate) struct Query;

/// Send a token or an API key in the header `Authorization`, as `Bearer TOKEN`. A field that fails is `null`, and its
/// error has the HTTP API's error code in `extensions.code`.
#[Object]
impl Query {
    /// Searches the catalogue. `from` and `to` are times or dates, and limit the showtimes.
    #[graphql(complexity = "CALL_COST + LIST_FACTOR * child_complexity")]
    async fn events(
        &self,
        ctx: &Context<'_>,
        q: Option<String>,
        city: Option<String>,
        category: Option<String>,
        from: Option<String>,
        to: Option<String>,
        cursor: Option<String>,
        #[graphql(default = 50, validator(minimum = 1, maximum = 100))] limit: i32,
    ) -> Nullable<EventPage> {
        let mut call = Call::get("/events", &[]).query("limit", Some(&limit.to_string()));
        for (name, value) in
            [("q", q), ("city", city), ("category", category), ("from", from), ("to", to), ("cursor", cursor)]
        {
            call = call.query(name, value.as_deref());
        }
        send(ctx, call).await
    }

    /// An event with its showtimes.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn event(&self, ctx: &Context<'_>, event_id: ID) -> Nullable<Event> {
        send(ctx, Call::get("/events/{}", &[&event_id])).await
    }

    /// A published showtime.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn showtime(&self, ctx: &Context<'_>, showtime_id: ID) -> Nullable<Showtime> {
        Some(read(ctx.data_opt::<Caller>()?.get_showtime(&showtime_id).await))
    }

    /// The ticket types that a buyer can choose without a promo code. Staff get all of them. It requires a token.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn ticket_types(&self, ctx: &Context<'_>, showtime_id: ID) -> Nullable<TicketTypeList> {
        send(ctx, Call::get("/showtimes/{}/ticket-types", &[&showtime_id])).await
    }

    /// The current and upcoming phases of a sale, such as a presale and the general sale.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn phases(&self, ctx: &Context<'_>, showtime_id: ID) -> Nullable<Phases> {
        send(ctx, Call::get("/showtimes/{}/phases", &[&showtime_id])).await
    }

    /// The public status of a queue.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn queue(&self, ctx: &Context<'_>, showtime_id: ID) -> Nullable<Queue> {
        send(ctx, Call::get("/showtimes/{}/queue", &[&showtime_id])).await
    }

    /// The caller's queue ticket. Poll it until its state is `CALLED`.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn queue_ticket(&self, ctx: &Context<'_>, showtime_id: ID, ticket_id: ID) -> Nullable<QueueTicket> {
        send(ctx, Call::get("/showtimes/{}/queue/entries/{}", &[&showtime_id, &ticket_id])).await
    }

    /// The states of the seats. With the `cursor` of an earlier result as `since`, only the changes, if they are known.
    #[graphql(complexity = "SEATS_COST + child_complexity")]
    async fn seats(&self, ctx: &Context<'_>, showtime_id: ID, since: Option<String>) -> Nullable<Seats> {
        get_seats(ctx, &showtime_id, since).await
    }

    /// One of the caller's holds.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn hold(&self, ctx: &Context<'_>, hold_id: ID) -> Nullable<Hold> {
        send(ctx, Call::get("/holds/{}", &[&hold_id])).await
    }

    /// Prices one of the caller's holds with ticket types and a promo code. Its total is `placeOrder`'s `expectedTotal`.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn quote(
        &self,
        ctx: &Context<'_>,
        hold_id: ID,
        tickets: Option<Vec<TicketChoice>>,
        promo_code: Option<String>,
        #[graphql(default, desc = "Not needed: from cluster version 7, tiers always apply.")] apply_tiers: bool,
    ) -> Nullable<Quote> {
        let body = json!({"tickets": tickets, "promoCode": promo_code, "applyTiers": apply_tiers});
        send(ctx, Call::post("/holds/{}/quote", &[&hold_id]).body(body)).await
    }

    /// An order, for its buyer or its organiser.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn order(&self, ctx: &Context<'_>, order_id: ID) -> Nullable<Order> {
        send(ctx, Call::get("/orders/{}", &[&order_id])).await
    }

    /// The passes of an order, for its buyer or its organiser.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn passes(&self, ctx: &Context<'_>, order_id: ID) -> Nullable<PassList> {
        send(ctx, Call::get("/orders/{}/passes", &[&order_id])).await
    }

    /// The orders of an account or of a shop's buyer, including those with the account's confirmed email address. A
    /// guest reads each `order` by its id.
    #[graphql(complexity = "CALL_COST + LIST_FACTOR * child_complexity")]
    async fn my_orders(&self, ctx: &Context<'_>) -> Nullable<OwnOrders> {
        send(ctx, Call::get("/account/orders", &[]).query("view", Some("summary"))).await
    }
}

#[ComplexObject]
impl Showtime {
    /// Whether the organiser has cancelled the showtime.
    async fn canceled(&self) -> bool {
        self.cancellation.is_some()
    }

    /// The event, with all its showtimes.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn event(&self, ctx: &Context<'_>) -> Nullable<Event> {
        send(ctx, Call::get("/events/{}", &[&self.event_id])).await
    }

    /// The status of the queue, with the prices.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn queue(&self, ctx: &Context<'_>) -> Nullable<Queue> {
        send(ctx, Call::get("/showtimes/{}/queue", &[&self.showtime_id])).await
    }

    /// The states of the seats.
    #[graphql(complexity = "SEATS_COST + child_complexity")]
    async fn seats(&self, ctx: &Context<'_>, since: Option<String>) -> Nullable<Seats> {
        get_seats(ctx, &self.showtime_id, since).await
    }
}

pub(crate) struct Mutation;

/// `holdSeats`, `placeOrder` and `payOrder` require an idempotency key: the argument, or else the header
/// `Idempotency-Key`.
#[Object]
impl Mutation {
    /// Creates a buyer without an account.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn create_guest(&self, ctx: &Context<'_>) -> Nullable<Guest> {
        send(ctx, Call::post("/auth/guest", &[])).await
    }

    /// Qualifies the buyer for a restricted sale, with an invitation code or the solved challenge of
    /// `GET /api/v1/showtimes/{id}/challenge`.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn request_entry(
        &self,
        ctx: &Context<'_>,
        showtime_id: ID,
        code: Option<String>,
        altcha: Option<String>,
    ) -> Nullable<bool> {
        let body = json!({"code": code, "altcha": altcha});
        confirm(ctx, Call::post("/showtimes/{}/entry", &[&showtime_id]).body(body)).await
    }

    /// Joins the queue, or returns the queue ticket that the buyer already has.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn join_queue(
        &self,
        ctx: &Context<'_>,
        showtime_id: ID,
        idempotency_key: Option<String>,
    ) -> Nullable<QueueTicket> {
        send(ctx, Call::post("/showtimes/{}/queue/entries", &[&showtime_id]).idempotency_key(idempotency_key)).await
    }

    /// Gives up a queue ticket.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn leave_queue(
        &self,
        ctx: &Context<'_>,
        showtime_id: ID,
        ticket_id: ID,
        idempotency_key: Option<String>,
    ) -> Nullable<bool> {
        let call = Call::delete("/showtimes/{}/queue/entries/{}", &[&showtime_id, &ticket_id]);
        confirm(ctx, call.idempotency_key(idempotency_key)).await
    }

    /// Exchanges a called queue ticket for the token that `holdSeats` requires.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn claim_admission(
        &self,
        ctx: &Context<'_>,
        showtime_id: ID,
        ticket_id: ID,
        idempotency_key: Option<String>,
    ) -> Nullable<Admission> {
        let call = Call::post("/showtimes/{}/queue/entries/{}/claim", &[&showtime_id, &ticket_id]);
        send(ctx, call.idempotency_key(idempotency_key)).await
    }

    /// Reserves seats for a short time. Send the admission token, unless the sale has no queue.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn hold_seats(
        &self,
        ctx: &Context<'_>,
        showtime_id: ID,
        input: HoldInput,
        idempotency_key: Option<String>,
    ) -> Nullable<Hold> {
        let call = Call::post("/showtimes/{}/holds", &[&showtime_id]).body(json!(input));
        send(ctx, call.idempotency_key(idempotency_key)).await
    }

    /// Postpones the expiry of a hold.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn extend_hold(&self, ctx: &Context<'_>, hold_id: ID, idempotency_key: Option<String>) -> Nullable<Hold> {
        send(ctx, Call::post("/holds/{}/extend", &[&hold_id]).idempotency_key(idempotency_key)).await
    }

    /// Frees the seats of a hold.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn release_hold(&self, ctx: &Context<'_>, hold_id: ID, idempotency_key: Option<String>) -> Nullable<bool> {
        confirm(ctx, Call::delete("/holds/{}", &[&hold_id]).idempotency_key(idempotency_key)).await
    }

    /// Turns a hold into an order. Emails use the language of the header `Accept-Language`.
    /// `tickets` and `promoCode` require `expectedTotal`, which `quote` returns. `marketingConsent` is the text to which
    /// the buyer agreed.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn place_order(
        &self,
        ctx: &Context<'_>,
        hold_id: ID,
        email: String,
        name: Option<String>,
        external_reference: Option<String>,
        tickets: Option<Vec<TicketChoice>>,
        promo_code: Option<String>,
        expected_total: Option<MoneyInput>,
        marketing_consent: Option<String>,
        idempotency_key: Option<String>,
    ) -> Nullable<Order> {
        let body = json!({
            "holdId": hold_id, "email": email, "name": name, "externalReference": external_reference,
            "tickets": tickets, "promoCode": promo_code, "expectedTotal": expected_total,
            "marketingConsent": marketing_consent,
        });
        send(ctx, Call::post("/orders", &[]).body(body).idempotency_key(idempotency_key)).await
    }

    /// Cancels an unpaid order.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn cancel_order(
        &self,
        ctx: &Context<'_>,
        order_id: ID,
        idempotency_key: Option<String>,
    ) -> Nullable<OrderSummary> {
        send(ctx, Call::post("/orders/{}/cancel", &[&order_id]).idempotency_key(idempotency_key)).await
    }

    /// Pays for an order. Without a `cardToken`, a card payment continues on the provider's page, from which the buyer
    /// returns to `returnUrl`, one of the `redirectUris` of the organiser's API keys. Repeat the mutation with the same
    /// idempotency key to get the payment's status.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn pay_order(
        &self,
        ctx: &Context<'_>,
        order_id: ID,
        method: PaymentMethod,
        card_token: Option<String>,
        return_url: Option<String>,
        idempotency_key: Option<String>,
    ) -> Nullable<Payment> {
        let body = json!({"method": {"type": method, "token": card_token}, "returnUrl": return_url});
        send(ctx, Call::post("/orders/{}/payments", &[&order_id]).body(body).idempotency_key(idempotency_key)).await
    }
}

pub(crate) struct Subscription;

/// Subscriptions use a WebSocket with the protocol `graphql-transport-ws`.
#[Subscription]
impl Subscription {
    /// The status of a queue, now and after each change, at most once a second. A buyer whose token is in the
    /// connection parameter `authorization` counts as active.
    #[graphql(complexity = "CALL_COST + child_complexity")]
    async fn queue(&self, ctx: &Context<'_>, showtime_id: ID) -> Result<BoxStream<'static, Result<Queue>>> {
        let statuses = ctx.data::<Caller>()?.watch_queue(&showtime_id).await.map_err(to_error)?;
        Ok(statuses.map(read::<Queue>).boxed())
    }
}

async fn send<T: DeserializeOwned>(ctx: &Context<'_>, call: Call) -> Nullable<T> {
    Some(read(ctx.data_opt::<Caller>()?.send(call).await))
}

/// Sends a call whose response has no body.
async fn confirm(ctx: &Context<'_>, call: Call) -> Nullable<bool> {
    Some(ctx.data_opt::<Caller>()?.send(call).await.map(|_| true).map_err(to_error))
}

async fn get_seats(ctx: &Context<'_>, showtime: &str, since: Option<String>) -> Nullable<Seats> {
    Some(ctx.data_opt::<Caller>()?.get_seats(showtime, since.as_deref()).await.map(Seats::from).map_err(to_error))
}

fn read<T: DeserializeOwned>(body: Result<Value, ApiError>) -> Result<T> {
    body.and_then(|body| serde_json::from_value(body).map_err(|error| ApiError::unreadable(&error))).map_err(to_error)
}
