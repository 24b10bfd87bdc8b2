//! Tenant isolation for every operation of GraphQL and gRPC, compared with the same call of the JSON API.

use crate::support::protocols::v1;
use crate::support::shop::text;
use crate::support::{Call, World};
use prost::Message;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use vestibule_api::Code;

const EMAIL: &str = "ann@example.org";

/// One use case in each protocol that offers it.
#[allow(dead_code, reason = "each test program reads the field of its own protocol")]
pub(crate) struct Operation {
    /// The method and the path.
    rest: String,
    body: Value,
    /// The tokens that must succeed.
    owners: Vec<String>,
    /// Whether other callers may succeed too.
    is_public: bool,
    pub(crate) graphql: Option<String>,
    /// The method and its encoded request.
    pub(crate) grpc: Option<(&'static str, Vec<u8>)>,
}

impl Operation {
    fn private(rest: String, owners: &[&str]) -> Self {
        let owners = owners.iter().map(|&token| token.to_owned()).collect();
        Self { rest, body: Value::Null, owners, is_public: false, graphql: None, grpc: None }
    }

    fn public(rest: String, user: &str) -> Self {
        Self { is_public: true, ..Self::private(rest, &[user]) }
    }

    fn body(self, body: Value) -> Self {
        Self { body, ..self }
    }

    /// `'` stands for `"`.
    fn graphql(self, document: String) -> Self {
        Self { graphql: Some(document.replace('\'', "\"")), ..self }
    }

    fn grpc(self, method: &'static str, request: &impl Message) -> Self {
        Self { grpc: Some((method, request.encode_to_vec())), ..self }
    }
}

/// The credentials of one call.
pub(crate) struct Caller {
    pub(crate) token: Option<String>,
    key: String,
}

impl Caller {
    pub(crate) fn sign<'a>(&self, call: Call<'a>) -> Call<'a> {
        self.token.iter().fold(call.key(&self.key), |call, token| call.token(token))
    }
}

/// The response as text, or the error code.
pub(crate) type Outcome = Result<String, String>;

/// Sends each operation as strangers and then as its owners, over a protocol in `world` and over the JSON API in a new
/// world. Fails unless the operations are exactly those that the protocol has `offered`.
pub(crate) async fn assert_isolated(
    world: &World,
    offered: BTreeSet<String>,
    name_of: fn(&Operation) -> Option<String>,
    send: impl AsyncFn(&World, &Operation, &Caller) -> Outcome,
) {
    let (covered, outcomes) = run(world, name_of, send).await;
    assert_eq!(covered, offered, "add each new operation to `operations`");
    let (_, expected) = run(&World::new(), name_of, send_rest).await;
    for (outcome, expected) in outcomes.iter().zip(&expected) {
        assert_eq!(outcome, expected, "the JSON API answers differently");
    }
}

async fn send_rest(world: &World, operation: &Operation, caller: &Caller) -> Outcome {
    let (method, path) = operation.rest.split_once(' ').unwrap();
    let call = caller.sign(world.plain(method, &format!("/api/v1{path}")));
    let call = if operation.body.is_null() { call } else { call.json(operation.body.clone()) };
    let answer = call.send().await;
    if answer.status.is_success() { Ok(String::from_utf8_lossy(&answer.body).into_owned()) } else { Err(answer.code()) }
}

/// Returns the names of the operations, and a line for each stranger's outcome.
async fn run(
    world: &World,
    name_of: fn(&Operation) -> Option<String>,
    send: impl AsyncFn(&World, &Operation, &Caller) -> Outcome,
) -> (BTreeSet<String>, Vec<String>) {
    let operations = operations(world).await;
    let organiser = world.gateway.organizer_token("Opera").await.unwrap().token;
    let key = json!({"name": "Shop", "scopes": ["orders", "door", "sales"], "expiresAt": "2027-01-01T00:00:00Z"});
    let key = text(&world.ok(&organiser, "POST /api-keys", key).await["key"]);
    let strangers = [
        ("no token", None),
        ("a guest", Some(world.guest().await)),
        ("another shop's buyer", Some(shop_buyer(world, &organiser).await)),
        ("another organisation", Some(organiser)),
        ("another organisation's key", Some(key)),
    ];
    let mut covered = BTreeSet::new();
    let mut outcomes = Vec::new();
    for (number, operation) in operations.iter().enumerate() {
        let Some(name) = name_of(operation) else { continue };
        for (who, token) in strangers.clone() {
            let outcome = send(world, operation, &Caller { token, key: format!("{number} {who}") }).await;
            let is_isolated = match &outcome {
                Ok(response) => operation.is_public && !response.contains(EMAIL),
                Err(code) => Code::named(code).is_some_and(|code| [401, 403, 404].contains(&code.status())),
            };
            assert!(is_isolated, "{name} with {who}: {outcome:?}");
            outcomes.push(format!("{name} with {who}: {:?}", outcome.map(drop)));
        }
        for token in &operation.owners {
            let outcome = send(world, operation, &Caller { token: Some(token.clone()), key: number.to_string() }).await;
            assert!(outcome.is_ok(), "{name} by its owner: {outcome:?}");
        }
        covered.insert(name);
    }
    (covered, outcomes)
}

/// The token of a buyer for whom the organiser's shop vouches. Every shop uses the same customer number.
pub(crate) async fn shop_buyer(world: &World, organiser: &str) -> String {
    let key = json!({"name": "Buyers", "scopes": ["buyers"], "expiresAt": "2027-01-01T00:00:00Z"});
    let key = text(&world.ok(organiser, "POST /api-keys", key).await["key"]);
    text(&world.ok(&key, "POST /buyers", json!({"subject": "customer-42"})).await["accessToken"])
}

/// A new buyer's token and hold.
async fn hold_seat(world: &World, showtime: &str, seat: &str) -> (String, String) {
    let token = world.guest().await;
    let hold = world.ok(&token, &format!("POST /showtimes/{showtime}/holds"), json!({"seats": [seat]})).await;
    (token, text(&hold["holdId"]))
}

/// A new buyer's token and unpaid order.
async fn order_seat(world: &World, showtime: &str, seat: &str) -> (String, String) {
    let (token, hold) = hold_seat(world, showtime, seat).await;
    let order = world.ok(&token, "POST /orders", json!({"holdId": hold, "email": EMAIL})).await;
    (token, text(&order["orderId"]))
}

/// Sets up the sales of one organisation, and returns the operations in an order in which their owners succeed.
async fn operations(world: &World) -> Vec<Operation> {
    let queue = world.open_sale("fifo").await;
    let show = world.open_sale("passthrough").await;
    let staff = &world.organizer().await;
    let guest = &world.guest().await;
    let event = text(&world.ok("", &format!("GET /showtimes/{show}"), Value::Null).await["eventId"]);
    let (queuer, ticket, admission) = &world.admitted(&queue).await;
    let (holder, hold) = &hold_seat(world, &show, "Stalls-A-1").await;
    let (orderer, ordered) = &hold_seat(world, &show, "Stalls-A-2").await;
    let (canceller, unwanted) = &order_seat(world, &show, "Stalls-A-3").await;
    let (buyer, order) = &order_seat(world, &show, "Stalls-B-1").await;
    let customer = &shop_buyer(world, staff).await;
    let held = world.ok(customer, &format!("POST /showtimes/{show}/holds"), json!({"seats": ["Stalls-B-2"]})).await;
    world.ok(customer, "POST /orders", json!({"holdId": held["holdId"], "email": EMAIL})).await;

    let of_queue = v1::ShowtimeRequest { showtime_id: queue.clone() };
    let of_seats = v1::SeatsRequest { showtime_id: show.clone(), since: None };
    let of_ticket = v1::QueueTicketRequest { showtime_id: queue.clone(), ticket_id: ticket.clone() };
    let of_hold = v1::HoldRequest { hold_id: hold.clone() };
    let of_order = v1::OrderRequest { order_id: order.clone() };
    let entry = format!("/showtimes/{queue}/queue/entries/{ticket}");
    let entry_arguments = format!("showtimeId: '{queue}', ticketId: '{ticket}'");
    let area = v1::hold_seats_request::Selection::Area(v1::AreaSelection { name: "Standing".into(), quantity: 1 });
    let new_hold = v1::HoldSeatsRequest { showtime_id: queue.clone(), selection: Some(area), ..Default::default() };
    let new_order = v1::PlaceOrderRequest { hold_id: ordered.clone(), email: EMAIL.into(), ..Default::default() };
    let card = v1::pay_order_request::Method::Card(v1::CardMethod { token: Some("tok_ok".into()), return_url: None });
    let scan =
        v1::CheckInRequest { door: "North".into(), code: Some("X".into()), nonce: "1".into(), ..Default::default() };
    vec![
        Operation::public("POST /auth/guest".into(), guest)
            .graphql("mutation { createGuest { expiresIn } }".into())
            .grpc("CreateGuest", &()),
        Operation::public("GET /events".into(), guest).graphql("query { events { items { title } } }".into()),
        Operation::public(format!("GET /events/{event}"), guest)
            .graphql(format!("query {{ event(eventId: '{event}') {{ title }} }}")),
        Operation::public(format!("GET /showtimes/{queue}"), guest)
            .graphql(format!("query {{ showtime(showtimeId: '{queue}') {{ state }} }}"))
            .grpc("GetShowtime", &of_queue),
        Operation::public(format!("GET /showtimes/{queue}/queue"), guest)
            .graphql(format!("query {{ queue(showtimeId: '{queue}') {{ state }} }}"))
            .grpc("GetQueue", &of_queue),
        Operation::public(format!("GET /showtimes/{queue}/queue"), guest)
            .graphql(format!("subscription {{ queue(showtimeId: '{queue}') {{ state }} }}"))
            .grpc("WatchQueue", &of_queue),
        Operation::public(format!("GET /showtimes/{queue}/ticket-types"), guest)
            .graphql(format!("query {{ ticketTypes(showtimeId: '{queue}') {{ items {{ name }} }} }}"))
            .grpc("ListTicketTypes", &of_queue),
        Operation::public(format!("GET /showtimes/{queue}/phases"), guest)
            .graphql(format!("query {{ phases(showtimeId: '{queue}') {{ currentName }} }}"))
            .grpc("GetPhases", &of_queue),
        Operation::public(format!("GET /showtimes/{queue}/queue"), guest).grpc("GetTour", &of_queue),
        Operation::public(format!("GET /showtimes/{show}/seats"), guest)
            .graphql(format!("query {{ seats(showtimeId: '{show}') {{ held }} }}"))
            .grpc("GetSeats", &of_seats),
        Operation::public(format!("GET /showtimes/{show}/seats"), guest).grpc("WatchSeats", &of_seats),
        Operation::public(format!("POST /showtimes/{queue}/entry"), guest)
            .graphql(format!("mutation {{ requestEntry(showtimeId: '{queue}') }}"))
            .grpc("RequestEntry", &v1::RequestEntryRequest { showtime_id: queue.clone(), ..Default::default() }),
        Operation::private(format!("GET {entry}"), &[queuer])
            .graphql(format!("query {{ queueTicket({entry_arguments}) {{ state }} }}"))
            .grpc("GetQueueTicket", &of_ticket),
        Operation::private(format!("POST {entry}/claim"), &[queuer])
            .graphql(format!("mutation {{ claimAdmission({entry_arguments}) {{ expiresAt }} }}"))
            .grpc("ClaimAdmission", &of_ticket),
        Operation::private(format!("POST /showtimes/{queue}/holds"), &[admission])
            .body(json!({"area": "Standing", "quantity": 1}))
            .graphql(format!(
                "mutation {{ holdSeats(showtimeId: '{queue}', input: {{area: 'Standing', quantity: 1}}) {{ holdId }} }}"
            ))
            .grpc("HoldSeats", &new_hold),
        Operation::private(format!("DELETE {entry}"), &[queuer])
            .graphql(format!("mutation {{ leaveQueue({entry_arguments}) }}"))
            .grpc("LeaveQueue", &of_ticket),
        Operation::public(format!("POST /showtimes/{queue}/queue/entries"), guest)
            .graphql(format!("mutation {{ joinQueue(showtimeId: '{queue}') {{ state }} }}"))
            .grpc("JoinQueue", &of_queue),
        Operation::private(format!("GET /holds/{hold}"), &[holder])
            .graphql(format!("query {{ hold(holdId: '{hold}') {{ holdId }} }}"))
            .grpc("GetHold", &of_hold),
        Operation::private(format!("POST /holds/{hold}/quote"), &[holder])
            .body(json!({}))
            .graphql(format!("query {{ quote(holdId: '{hold}') {{ promoCode }} }}"))
            // On the wire, this is a `QuoteHoldRequest` without ticket types.
            .grpc("QuoteHold", &of_hold),
        Operation::private(format!("POST /holds/{hold}/extend"), &[holder])
            .graphql(format!("mutation {{ extendHold(holdId: '{hold}') {{ holdId }} }}"))
            .grpc("ExtendHold", &of_hold),
        Operation::private(format!("DELETE /holds/{hold}"), &[holder])
            .graphql(format!("mutation {{ releaseHold(holdId: '{hold}') }}"))
            .grpc("ReleaseHold", &of_hold),
        Operation::private("POST /orders".into(), &[orderer])
            .body(json!({"holdId": ordered, "email": EMAIL}))
            .graphql(format!("mutation {{ placeOrder(holdId: '{ordered}', email: '{EMAIL}') {{ state }} }}"))
            .grpc("PlaceOrder", &new_order),
        Operation::private(format!("POST /orders/{unwanted}/cancel"), &[canceller])
            .graphql(format!("mutation {{ cancelOrder(orderId: '{unwanted}') {{ state }} }}"))
            .grpc("CancelOrder", &v1::OrderRequest { order_id: unwanted.clone() }),
        Operation::private(format!("POST /orders/{order}/payments"), &[buyer])
            .body(json!({"method": {"type": "card", "token": "tok_ok"}}))
            .graphql(format!(
                "mutation {{ payOrder(orderId: '{order}', method: CARD, cardToken: 'tok_ok') {{ status }} }}"
            ))
            .grpc("PayOrder", &v1::PayOrderRequest { order_id: order.clone(), method: Some(card) }),
        Operation::private(format!("GET /orders/{order}"), &[buyer, staff])
            .graphql(format!("query {{ order(orderId: '{order}') {{ email }} }}"))
            .grpc("GetOrder", &of_order),
        Operation::private(format!("GET /orders/{order}/passes"), &[buyer, staff])
            .graphql(format!("query {{ passes(orderId: '{order}') {{ items {{ code }} }} }}"))
            .grpc("ListPasses", &of_order),
        Operation::public("GET /account/orders".into(), customer)
            .graphql("query { myOrders { items { order { email } } } }".into()),
        Operation::private(format!("POST /showtimes/{show}/checkins"), &[staff])
            .body(json!({"door": "North", "code": "X", "nonce": "1"}))
            .grpc("CheckIn", &v1::CheckInRequest { showtime_id: show.clone(), ..scan }),
    ]
}
