//! The gRPC API: messages, statuses, streams, health, and the limits of the outer request.

use crate::support::browser::ORIGIN;
use crate::support::protocols::v1::hold_seats_request::Selection;
use crate::support::protocols::v1::pay_order_request::Method;
use crate::support::protocols::v1::{self, OrderState, PaymentStatus, QueueState, ScanAction, ScanVerdict};
use crate::support::shop::text;
use crate::support::{World, config, eur, venue};
use axum::body::Body;
use serde_json::{Value, json};
use std::time::Duration;
use tokio::net::TcpListener;
use tonic::Code;
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::{HealthCheckRequest, HealthCheckResponse};
use tonic_types::StatusExt;
use vestibule_gateway::{GatewayConfig, serve};

fn seat_request(showtime: &str, label: &str) -> v1::HoldSeatsRequest {
    let selection = Some(Selection::Seats(v1::SeatSelection { labels: vec![label.to_owned()], accessible: false }));
    v1::HoldSeatsRequest { showtime_id: showtime.into(), selection, ..Default::default() }
}

fn of_showtime(showtime: &str) -> v1::ShowtimeRequest {
    v1::ShowtimeRequest { showtime_id: showtime.into() }
}

#[tokio::test(start_paused = true)]
async fn buyer_pays_and_is_checked_in() {
    let world = World::new().with_grpc();
    let prices = json!({"Stalls": eur(5_000_000_000), "Circle": eur(1)});
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"});
    let showtime = world.priced_showtime(venue(), sale, prices).await;
    let price = Some(v1::Money { amount: 5_000_000_000, currency: "EUR".into() });
    let info: v1::Showtime = world.rpc("GetShowtime").grpc(&of_showtime(&showtime)).await.message().await;
    assert_eq!(info.starts_at.unwrap().to_string(), "2026-12-24T18:30:00Z");
    assert_eq!((info.prices.get("Stalls"), info.canceled), (price.as_ref(), false));

    let token = world.rpc("CreateGuest").grpc(&()).await.message::<v1::Guest>().await.access_token;
    let as_buyer = |method: &str| world.rpc(method).token(&token).key(method);
    let hold: v1::Hold = as_buyer("HoldSeats").grpc(&seat_request(&showtime, "Stalls-A-1")).await.message().await;
    assert_eq!(hold.seats, [v1::Seat { id: "Stalls-A-1".into(), category: "Stalls".into(), price: price.clone() }]);
    let name = Some("Ann".to_owned());
    let reference = Some("cart-7".to_owned());
    let request = v1::PlaceOrderRequest {
        hold_id: hold.hold_id,
        email: "ann@example.org".into(),
        name: name.clone(),
        external_reference: reference.clone(),
        ..Default::default()
    };
    let unknown_type = v1::TicketChoice { seat: Some(hold.seats[0].id.clone()), ticket_type: 1, ..Default::default() };
    let priced =
        v1::PlaceOrderRequest { tickets: vec![unknown_type], expected_total: price.clone(), ..request.clone() };
    let mut refused = world.rpc("PlaceOrder").token(&token).key("priced").grpc(&priced).await;
    let refusal = refused.next().await.unwrap_err();
    assert!(refusal.message().contains("ticket type is not available"), "{refusal}");
    let order: v1::Order = as_buyer("PlaceOrder").grpc(&request).await.message().await;
    assert_eq!(order.state(), OrderState::PendingPayment);
    assert_eq!((order.name, order.external_reference, &order.total), (name, reference, &price));
    let card = v1::CardMethod { token: Some("tok_ok".into()), return_url: None };
    let request = v1::PayOrderRequest { order_id: order.order_id.clone(), method: Some(Method::Card(card)) };
    let payment: v1::Payment = as_buyer("PayOrder").grpc(&request).await.message().await;
    assert_eq!((payment.status(), payment.order.unwrap().captured), (PaymentStatus::Succeeded, price));
    let request = v1::OrderRequest { order_id: order.order_id };
    let passes: v1::PassList = as_buyer("ListPasses").grpc(&request).await.message().await;

    let staff = world.organizer().await;
    for (nonce, action, verdict, first_door) in [
        ("1", ScanAction::Unspecified, ScanVerdict::Valid, None),
        ("2", ScanAction::In, ScanVerdict::AlreadyUsed, Some("North")),
        ("3", ScanAction::Out, ScanVerdict::Valid, None),
        ("4", ScanAction::Out, ScanVerdict::NotInside, None),
    ] {
        let scan = v1::CheckInRequest {
            showtime_id: showtime.clone(),
            door: "North".into(),
            code: passes.items[0].code.clone(),
            action: action.into(),
            nonce: nonce.into(),
            ..Default::default()
        };
        let result: v1::CheckInResult = world.rpc("CheckIn").token(&staff).grpc(&scan).await.message().await;
        assert_eq!((result.result(), result.first_door.as_deref()), (verdict, first_door));
        assert_eq!(result.pass.unwrap().seat, "Stalls-A-1");
    }
}

#[tokio::test(start_paused = true)]
async fn hosted_payment_returns_the_providers_page() {
    let world = World::new().another_gateway_with_sandbox().with_grpc();
    let showtime = world.open_sale("passthrough").await;
    let token = world.guest().await;
    let hold = world.ok(&token, &format!("POST /showtimes/{showtime}/holds"), json!({"best": {"quantity": 1}})).await;
    let order = world.ok(&token, "POST /orders", json!({"holdId": hold["holdId"], "email": "ann@example.org"})).await;
    let pay = async |key: &str, return_url: Option<String>| {
        let method = Some(Method::Card(v1::CardMethod { token: None, return_url }));
        let request = v1::PayOrderRequest { order_id: text(&order["orderId"]), method };
        world.rpc("PayOrder").token(&token).key(key).grpc(&request).await
    };
    let refusal = pay("1", Some("https://unlisted.example/".to_owned())).await.next().await.unwrap_err();
    assert!(refusal.message().contains("redirectUris"), "{refusal}");
    let payment: v1::Payment = pay("2", None).await.message().await;
    assert_eq!(payment.status(), PaymentStatus::RequiresAction);
    assert!(payment.redirect_url().starts_with("https://"), "{payment:?}");
}

#[tokio::test(start_paused = true)]
async fn idempotency_keys_are_shared_with_the_json_api() {
    let world = World::new().with_grpc();
    let showtime = world.open_sale("passthrough").await;
    let token = world.guest().await;
    let first = world.post(&format!("/showtimes/{showtime}/holds")).token(&token).key("k");
    let first = first.json(json!({"seats": ["Stalls-A-1"]})).send().await.json();
    let mut again = world.rpc("HoldSeats").token(&token).key("k").grpc(&seat_request(&showtime, "Stalls-A-1")).await;
    assert_eq!(again.headers["idempotency-replayed"], "true");
    assert_eq!(first["holdId"], again.message::<v1::Hold>().await.hold_id);
    let other = seat_request(&showtime, "Stalls-A-2");
    let mut reused = world.rpc("HoldSeats").token(&token).key("k").grpc(&other).await;
    reused.expect_error(Code::InvalidArgument, "idempotency_key_reused").await;
    let mut without = world.rpc("HoldSeats").token(&token).grpc(&other).await;
    without.expect_error(Code::InvalidArgument, "idempotency_key_required").await;
}

#[tokio::test(start_paused = true)]
async fn status_has_the_problems_fields_and_the_request_id() {
    let world = World::new().with_grpc();
    let showtime = world.open_sale("passthrough").await;
    let ann = world.guest().await;
    let bob = world.guest().await;
    let request = seat_request(&showtime, "Stalls-A-1");
    world.rpc("HoldSeats").token(&ann).key("k").grpc(&request).await.message::<v1::Hold>().await;
    let mut answer = world.rpc("HoldSeats").token(&bob).key("k").grpc(&request).await;
    let details = answer.expect_error(Code::Aborted, "seats_unavailable").await.get_error_details();
    assert_eq!(details.error_info().unwrap().metadata["seats"], r#"["Stalls-A-1"]"#);
    assert_eq!(answer.headers["x-request-id"], details.request_info().unwrap().request_id);
    assert!(details.retry_info().is_none());
}

#[tokio::test(start_paused = true)]
async fn draft_is_not_a_showtime() {
    let world = World::new().with_grpc();
    let showtime = world.open_sale("fifo").await;
    let staff = world.organizer().await;
    let copy = json!({"startsAt": "2026-12-25T19:30:00Z"});
    let draft = text(&world.ok(&staff, &format!("POST /showtimes/{showtime}/copy"), copy).await["showtimeId"]);
    let mut answer = world.rpc("GetShowtime").token(&staff).grpc(&of_showtime(&draft)).await;
    answer.expect_error(Code::NotFound, "no_such_showtime").await;
}

#[tokio::test(start_paused = true)]
async fn call_is_charged_once_to_the_forwarded_address() {
    let world = World::new().with_rate_limit(20, &["10.0.0.1"]).with_grpc();
    let from = |address: &str| world.rpc("CreateGuest").from("10.0.0.1").header("x-forwarded-for", address);
    assert_eq!(from("192.0.2.7").grpc(&()).await.headers["ratelimit"], r#""address";a=10"#);
    assert_eq!(world.post("/auth/guest").from("192.0.2.7").send().await.status, 201);
    let status = from("192.0.2.7").grpc(&()).await.expect_error(Code::ResourceExhausted, "too_many_requests").await;
    assert!(status.get_details_retry_info().unwrap().retry_delay >= Some(Duration::from_secs(1)));
    from("192.0.2.8").grpc(&()).await.message::<v1::Guest>().await;
}

#[tokio::test(start_paused = true)]
async fn ids_cannot_change_the_path() {
    let world = World::new().with_grpc();
    let showtime = world.open_sale("fifo").await;
    let suffixes = ["/queue", "?x=1", "#", "%2Fqueue", "\r\n"].map(|suffix| format!("{showtime}{suffix}"));
    let others = [String::new(), "..".into(), "../events".into(), "{}".into(), "ü_".into(), "_".repeat(999)];
    for id in suffixes.iter().chain(&others) {
        world.rpc("GetShowtime").grpc(&of_showtime(id)).await.expect_error(Code::NotFound, "no_such_showtime").await;
    }
}

#[tokio::test(start_paused = true)]
async fn cookies_are_not_credentials() {
    let world = World::new().with_public_url(ORIGIN).with_grpc();
    let showtime = world.open_sale("fifo").await;
    let cookie = format!("session={0}; __Host-session={0}", world.guest().await);
    let rest = world.post(&format!("/showtimes/{showtime}/queue/entries")).header("cookie", &cookie);
    assert_eq!(rest.header("origin", ORIGIN).send().await.status, 201, "the JSON API accepts this cookie");
    let call = world.rpc("JoinQueue").header("cookie", &cookie).header("origin", ORIGIN);
    call.grpc(&of_showtime(&showtime)).await.expect_error(Code::Unauthenticated, "token_required").await;
}

#[tokio::test(start_paused = true)]
async fn outer_request_is_limited() {
    let world = World::new().with_grpc();
    let mut large = world.rpc("GetShowtime").grpc(&of_showtime(&"x".repeat(70_000))).await;
    large.expect_error(Code::ResourceExhausted, "body_too_large").await;
    let mut long = world.rpc("CreateGuest").header("x-filler", &"x".repeat(70_000)).grpc(&()).await;
    long.expect_error(Code::ResourceExhausted, "head_too_large").await;
    let silence = || Body::from_stream(futures::stream::pending::<std::io::Result<Vec<u8>>>());
    world.rpc("CreateGuest").grpc_body(silence()).await.expect_error(Code::DeadlineExceeded, "body_too_slow").await;
    let reflection = world.plain("POST", "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo");
    assert_eq!(reflection.grpc_body(silence()).await.next().await.unwrap_err().code(), Code::Ok, "the gateway ends it");

    let full = World::with(GatewayConfig { requests_max: 0, ..config() }).with_grpc();
    let status = full.rpc("CreateGuest").grpc(&()).await.expect_error(Code::Unavailable, "overloaded").await;
    assert!(status.get_details_retry_info().is_some());
}

#[tokio::test(start_paused = true)]
async fn streams_send_changes() {
    let world = World::new().with_grpc();
    let showtime = world.open_sale("passthrough").await;
    let token = world.guest().await;
    let mut queue = world.rpc("WatchQueue").grpc(&of_showtime(&showtime)).await;
    let mut seats = world.rpc("WatchSeats").grpc(&of_showtime(&showtime)).await;
    let status: v1::Queue = queue.message().await;
    let all: v1::Seats = seats.message().await;
    assert_eq!((status.state(), status.availability[0].available), (QueueState::Open, 6));
    assert_eq!((all.snapshot, all.available.len(), all.areas[0].capacity), (true, 10, 5));

    let request = seat_request(&showtime, "Stalls-A-1");
    world.rpc("HoldSeats").token(&token).key("k").grpc(&request).await.message::<v1::Hold>().await;
    let changes: v1::Seats = seats.message().await;
    assert_eq!(changes.held, ["Stalls-A-1"]);
    assert_eq!((changes.snapshot, changes.available.len()), (false, 0));
    assert_eq!(queue.message::<v1::Queue>().await.availability[0].available, 5);
    let resume = v1::SeatsRequest { showtime_id: showtime, since: Some(all.cursor) };
    assert_eq!(world.rpc("WatchSeats").grpc(&resume).await.message::<v1::Seats>().await, changes);
}

#[tokio::test]
async fn large_plan_lists_every_seat() {
    let world = World::new().with_grpc();
    let mut venue = venue();
    let seat = |number: u32| {
        let name = number.to_string();
        let position = json!({"x": number, "y": 0});
        json!({"seat_guid": name, "seat_number": name, "position": position, "category": "Circle"})
    };
    let row = |row: u32| {
        let seats: Vec<Value> = (row * 100..row * 100 + 100).map(seat).collect();
        json!({"row_number": row.to_string(), "position": {"x": 0, "y": row}, "seats": seats})
    };
    venue["plan"]["zones"][1]["rows"] = (1..=30).map(row).collect();
    let request = of_showtime(&world.showtime_in(venue, json!({"method": "passthrough"})).await);
    assert_eq!(world.rpc("GetSeats").grpc(&request).await.message::<v1::Seats>().await.available.len(), 3_006);
}

#[tokio::test]
async fn streams_are_limited_and_end_at_shutdown() {
    let world = World::new();
    let world = World { gateway: world.gateway.with_streams(3), ..world }.with_grpc();
    let request = of_showtime(&world.open_sale("passthrough").await);
    let mut streams = vec![world.plain("POST", "/grpc.health.v1.Health/Watch").grpc(&()).await];
    for method in ["WatchQueue", "WatchSeats"] {
        streams.push(world.rpc(method).grpc(&request).await);
    }
    for stream in &mut streams {
        stream.next().await.unwrap();
    }
    for method in ["WatchQueue", "WatchSeats"] {
        world.rpc(method).grpc(&request).await.expect_error(Code::Unavailable, "too_many_streams").await;
    }
    let stopped = tokio::spawn(serve(TcpListener::bind("127.0.0.1:0").await.unwrap(), world.gateway.clone(), async {}));
    for mut stream in streams {
        // A slow machine may get another message first.
        let status = loop {
            if let Err(status) = stream.next().await {
                break status;
            }
        };
        assert_eq!((status.code(), status.get_details_retry_info().is_some()), (Code::Unavailable, true));
    }
    stopped.await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn health_follows_readiness() {
    let world = World::new().with_grpc();
    let call = async |method: &str, service: &str| {
        let request = HealthCheckRequest { service: service.into() };
        world.plain("POST", &format!("/grpc.health.v1.Health/{method}")).grpc(&request).await
    };
    let mut watch = call("Watch", "vestibule.api.v1.Ticketing").await;
    for expected in [ServingStatus::Serving, ServingStatus::NotServing] {
        assert_eq!(call("Check", "").await.message::<HealthCheckResponse>().await.status(), expected);
        assert_eq!(watch.message::<HealthCheckResponse>().await.status(), expected);
        world.gateway.begin_shutdown();
    }
    assert_eq!(call("Check", "other").await.next().await.unwrap_err().code(), Code::NotFound);
}
