//! The schema, queries and mutations.

use crate::client::Server;
use crate::isolation::{Operation, assert_isolated, shop_buyer};
use crate::support::protocols::{assert_has_api_fields, presale};
use crate::support::shop::text;
use crate::support::tour::Tour;
use crate::support::{World, eur, venue};
use expect_test::expect_file;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;

#[test]
fn checked_in_schema_is_current() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/gateway/graphql/schema.graphql");
    expect_file![path].assert_eq(&vestibule_graphql::sdl());
}

#[tokio::test]
async fn organisations_are_isolated_over_graphql() {
    let world = World::new().with_graphql();
    let server = Server::start(&world).await;
    let roots = "query: queryType { ...F } mutation: mutationType { ...F } subscription: subscriptionType { ...F }";
    let schema = format!("{{ __schema {{ {roots} }} }} fragment F on __Type {{ fields {{ name }} }}");
    let mut offered = BTreeSet::new();
    for (kind, root) in world.graphql().data(&schema).await["__schema"].as_object().unwrap() {
        let fields = root["fields"].as_array().unwrap();
        offered.extend(fields.iter().map(|field| format!("{kind} {}", text(&field["name"]))));
    }
    let name_of = |operation: &Operation| {
        let words = operation.graphql.as_ref()?.split([' ', '{', '(']).filter(|word| !word.is_empty());
        Some(words.take(2).collect::<Vec<_>>().join(" "))
    };
    assert_isolated(&world, offered, name_of, async |world, operation, caller| {
        let document = operation.graphql.as_ref().unwrap();
        let result = if document.starts_with("subscription") {
            let answer = server.connect(caller.token.as_deref()).await.subscribe("1", document).await.unwrap();
            if answer["type"] == "next" { answer["payload"].clone() } else { json!({"errors": answer["payload"]}) }
        } else {
            caller.sign(world.graphql()).query(document).await
        };
        match &result["errors"][0] {
            Value::Null => Ok(result.to_string()),
            error => Err(text(&error["extensions"]["code"])),
        }
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn purchase_keeps_amounts_above_32_bits() {
    let world = World::new().with_graphql();
    let price = eur(5_000_000_000);
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"});
    let show = world.priced_showtime(venue(), sale, json!({"Stalls": price, "Circle": eur(1)})).await;
    let token = world.guest().await;
    let send = async |field: String| {
        world.graphql().token(&token).data(&format!("mutation {{ it: {field} }}")).await["it"].take()
    };
    let input = "{best: {quantity: 1, category: 'Stalls'}}";
    let hold = send(format!("holdSeats(showtimeId: '{show}', input: {input}, idempotencyKey: '1') {{ holdId }}")).await;
    let arguments = "email: 'ann@example.org', name: 'Ann', externalReference: 'cart-7', idempotencyKey: '2'";
    let order = send(format!("placeOrder(holdId: {}, {arguments}) {{ orderId state }}", hold["holdId"])).await;
    assert_eq!(order["state"], "PENDING_PAYMENT");
    let arguments = format!("orderId: {}, method: CARD, cardToken: 'tok_ok', idempotencyKey: '3'", order["orderId"]);
    let fields = "status order { state captured { amount currency } }";
    let paid = json!({"state": "COMPLETED", "captured": price});
    assert_eq!(
        send(format!("payOrder({arguments}) {{ {fields} }}")).await,
        json!({"status": "SUCCEEDED", "order": paid})
    );
    let read = format!("{{ order(orderId: {}) {{ name externalReference }} }}", order["orderId"]);
    assert_eq!(
        world.graphql().token(&token).data(&read).await["order"],
        json!({"name": "Ann", "externalReference": "cart-7"})
    );
}

#[tokio::test(start_paused = true)]
async fn showtime_links_to_its_event_queue_and_seats() {
    let world = World::new().with_graphql();
    let show = world.open_sale("passthrough").await;
    let fields = "event { title showtimes { showtimeId } } queue { method } seats { snapshot held areas { capacity } }";
    let data = world.graphql().data(&format!("{{ showtime(showtimeId: '{show}') {{ canceled {fields} }} }}")).await;
    let expected = json!({
        "canceled": false,
        "event": {"title": "Hamlet", "showtimes": [{"showtimeId": show}]},
        "queue": {"method": "passthrough"},
        "seats": {"snapshot": true, "held": [], "areas": [{"capacity": 5}]},
    });
    assert_eq!(data["showtime"], expected);
}

#[tokio::test(start_paused = true)]
async fn search_text_cannot_add_parameters() {
    let world = World::new().with_graphql();
    world.open_sale("fifo").await;
    let document = "{ a: events(q: 'hamlet') { items { title } } b: events(q: 'hamlet&x=1') { items { title } } }";
    assert_eq!(
        world.graphql().data(document).await,
        json!({"a": {"items": [{"title": "Hamlet"}]}, "b": {"items": []}})
    );
}

#[tokio::test(start_paused = true)]
async fn failed_field_is_null_and_has_the_problems_fields() {
    let world = World::new().with_graphql();
    let show = world.open_sale("passthrough").await;
    let ann = world.guest().await;
    let bob = world.guest().await;
    let hold = format!("holdSeats(showtimeId: '{show}', input: {{seats: ['Stalls-A-1']}}) {{ holdId }}");
    let document = format!("mutation {{ {hold} createGuest {{ expiresIn }} }}");
    world.graphql().token(&ann).key("k").data(&document).await;
    let result = world.graphql().token(&bob).key("k").header("x-request-id", "r-1").query(&document).await;
    assert_eq!(result["data"], json!({"holdSeats": null, "createGuest": {"expiresIn": 43_200}}));
    assert_eq!(result["errors"][0]["path"], json!(["holdSeats"]));
    let extensions = json!({"code": "seats_unavailable", "requestId": "r-1", "seats": ["Stalls-A-1"]});
    assert_eq!(result["errors"][0]["extensions"], extensions);
}

#[tokio::test(start_paused = true)]
async fn longer_lists_take_no_more_cluster_queries() {
    let world = World::new().with_graphql();
    let show = world.open_sale("passthrough").await;
    let token = shop_buyer(&world, &world.organizer().await).await;
    let document = "{ events { items { title } } myOrders { items { order { seats { label } total { amount } } } } }";
    let mut counts = Vec::new();
    for (len, seat) in [(1, "Stalls-A-1"), (2, "Stalls-A-2"), (3, "Stalls-A-3")] {
        let hold = world.ok(&token, &format!("POST /showtimes/{show}/holds"), json!({"seats": [seat]})).await;
        world.ok(&token, "POST /orders", json!({"holdId": hold["holdId"], "email": "ann@example.org"})).await;
        // The first request refreshes the caches.
        world.advance(Duration::from_secs(2)).await;
        world.graphql().token(&token).data(document).await;
        let before = world.cluster.queries.load(Ordering::SeqCst);
        let data = world.graphql().token(&token).data(document).await;
        counts.push(world.cluster.queries.load(Ordering::SeqCst) - before);
        assert_eq!(["events", "myOrders"].map(|list| data[list]["items"].as_array().unwrap().len()), [len; 2]);
        world.open_sale("fifo").await;
    }
    assert!(counts[0] > 0 && counts.iter().all(|count| *count == counts[0]), "{counts:?}");
}

#[tokio::test(start_paused = true)]
async fn enums_have_every_value_of_the_json_api() {
    let world = World::new().with_graphql();
    let document: Value = serde_json::from_str(&vestibule_gateway::openapi().unwrap()).unwrap();
    let plain = |name: &Value| text(name).replace('_', "").to_lowercase();
    for schema in [
        "QueueState",
        "TicketState",
        "OrderState",
        "PaymentStatus",
        "PaymentProgress",
        "TicketAudienceName",
        "AdmitsName",
    ] {
        let name = schema.replace("Progress", "Status").replace("Name", "");
        let data = world.graphql().data(&format!("{{ __type(name: '{name}') {{ enumValues {{ name }} }} }}")).await;
        let values = data["__type"]["enumValues"].as_array().unwrap();
        for word in document["components"]["schemas"][schema]["enum"].as_array().unwrap() {
            assert!(values.iter().any(|value| plain(&value["name"]) == plain(word)), "{name} lacks {word}");
        }
    }
}

/// The names of a type's fields, or of the arguments of `Type.field`.
async fn names_in(world: &World, path: &str) -> BTreeSet<String> {
    let (name, field) = path.split_once('.').unwrap_or((path, ""));
    let selection = "inputFields { name } fields { name args { name } }";
    let found = world.graphql().data(&format!("{{ __type(name: '{name}') {{ {selection} }} }}")).await["__type"].take();
    let fields = found["fields"].as_array().or(found["inputFields"].as_array()).expect(path);
    let items = match fields.iter().find(|it| it["name"] == field) {
        Some(field) => field["args"].as_array().unwrap(),
        None => fields,
    };
    items.iter().map(|it| text(&it["name"])).collect()
}

#[tokio::test(start_paused = true)]
async fn inputs_have_every_field_of_the_json_api() {
    let world = World::new().with_graphql();
    // Only staff may name a channel, and GraphQL serves buyers.
    assert_has_api_fields("HoldInput", &names_in(&world, "HoldInput").await, &["channel"]);
    assert_has_api_fields("BestInput", &names_in(&world, "BestInput").await, &[]);
    assert_has_api_fields("QuoteInput", &names_in(&world, "Query.quote").await, &[]);
    assert_has_api_fields("OrderInput", &names_in(&world, "Mutation.placeOrder").await, &[]);
    assert_has_api_fields("TicketChoice", &names_in(&world, "TicketChoice").await, &[]);
    assert_has_api_fields("PaymentInput", &names_in(&world, "Mutation.payOrder").await, &[]);
}

#[tokio::test(start_paused = true)]
async fn results_have_every_field_of_the_json_api() {
    let world = World::new().with_graphql();
    for name in ["Hold", "QuotedTicket", "Phases", "Phase", "Entry"] {
        assert_has_api_fields(name, &names_in(&world, name).await, &[]);
    }
    // Only the box office and the accounts need these.
    assert_has_api_fields("Quote", &names_in(&world, "Quote").await, &["cashTotal"]);
    assert_has_api_fields("TicketType", &names_in(&world, "TicketType").await, &["taxRate"]);
}

#[tokio::test(start_paused = true)]
async fn concession_is_quoted_and_ordered_with_consent() {
    let (it, token, hold) = presale(World::new().with_graphql()).await;
    let send = async |document: String| it.world.graphql().token(&token).key("k").data(&document).await;
    let of_sale = format!("showtimeId: '{}'", it.sales[0]);
    let prices = "prices { category price { amount } }";

    let data =
        send(format!("{{ phases({of_sale}) {{ currentName upcoming {{ entry {{ admits }} {prices} }} }} }}")).await;
    let next =
        json!({"entry": {"admits": "CONFIRMED"}, "prices": [{"category": "Stalls", "price": {"amount": 6_000}}]});
    assert_eq!(data["phases"], json!({"currentName": "Presale", "upcoming": [next]}));
    let data = send(format!("{{ ticketTypes({of_sale}) {{ items {{ ticketType condition remaining }} }} }}")).await;
    assert_eq!(data["ticketTypes"]["items"], json!([{"ticketType": 1, "condition": "Student ID", "remaining": 3}]));

    let choice =
        format!("holdId: {}, tickets: [{{seat: 'Stalls-A-1', ticketType: 1}}], promoCode: 'HALF'", hold["holdId"]);
    let data = send(format!("{{ quote({choice}) {{ total {{ amount currency }} }} }}")).await;
    assert_eq!(data["quote"]["total"], eur(1_000));
    let buyer = "email: 'ann@example.org', marketingConsent: 'Send me news'";
    let total = "expectedTotal: {amount: 1000, currency: 'EUR'}";
    send(format!("mutation {{ placeOrder({choice}, {buyer}, {total}) {{ state }} }}")).await;
    let export = it.ok("POST /address-records/export", json!({"email": "ann@example.org"})).await;
    assert_eq!(export["marketingConsents"][0]["text"], "Send me news");
}

#[tokio::test(start_paused = true)]
async fn queue_of_a_date_has_its_tour() {
    let world = World::new().with_graphql();
    let tour = Tour::with_presale(&world).await;
    let fields = "tour { maxSeatsPerBuyer rounds { name state entry { admits } } dates { available } }";
    let data = world.graphql().data(&format!("{{ queue(showtimeId: '{}') {{ {fields} }} }}", tour.dates[1])).await;
    let found = &data["queue"]["tour"];
    assert_eq!(found["rounds"][0], json!({"name": "Presale", "state": "OPEN", "entry": {"admits": "INVITED"}}));
    assert_eq!([&found["maxSeatsPerBuyer"], &found["dates"][2]["available"]], [4, 15]);
}

#[tokio::test(start_paused = true)]
async fn queue_and_waiting_ticket_have_supply_and_chances() {
    let world = World::new().with_graphql();
    let sale = json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z", "admission": {"maxActive": 1}});
    let show = world.showtime(sale).await;
    let join = format!("mutation {{ joinQueue(showtimeId: '{show}') {{ chance supply {{ open }} }} }}");
    let mut tickets = Vec::new();
    for _ in 0..3 {
        tickets.push(world.graphql().token(&world.guest().await).data(&join).await["joinQueue"].take());
        world.advance(std::time::Duration::from_secs(5)).await;
    }
    // The 15 places are enough for two buyers at the limit of six.
    assert_eq!(tickets[1], json!({"chance": "LIKELY", "supply": {"open": 15}}));
    assert_eq!(tickets[2]["chance"], "TOO_EARLY");
    let fields = "supply { open shortage } chances { likelyUntil unlikelyFrom }";
    let data = world.graphql().data(&format!("{{ queue(showtimeId: '{show}') {{ {fields} }} }}")).await;
    assert_eq!(data["queue"]["supply"], json!({"open": 15, "shortage": null}));
    assert_eq!(data["queue"]["chances"], json!({"likelyUntil": 2, "unlikelyFrom": null}));
}
