//! Collecting signals and cards: their sources, whom the gateway believes, and what must never be stored.

use super::fixture::between;
use crate::support::World;
use crate::support::browser::{Browser, signed_in};
use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use crate::support::protocols::v1;
use crate::support::shop::{MINUTE, ORGANISATION, SECOND, SERVICES, lines, text};
use crate::support::tour::{Buyer, Tour};
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use vestibule_engine::{
    ChangeTour, Gate, GetPassKeys, GetReviewedOrders, GetShowtime, GetSignals, GroupId, Method, NewRound,
    OrganisationId, Sale, ScanCursor, ShardCommand, SignalFilter, SignalKind, TourChange, TourId, TourLimit,
};
use vestibule_fakes::Fake;
use vestibule_gateway::Gateway;
use vestibule_notifications::links::{LinkKey, SignalKey};

const PROXY: &str = "10.0.0.1";
const TOUT: &str = "203.0.113.7";
const FAN: &str = "198.51.100.4";
const FORWARDED: &str = "x-forwarded-for";
const LABEL: &str = "cf-bot-score";
const TLS_FINGERPRINT: &str = "t13d1516h2_8daaf6152771_02713d6af862";
const CARD: &str = "Xt5EWLLDS7FJjR1c";

fn behind_proxy(world: &World) -> World {
    let configure = |gateway: Gateway| gateway.with_trusted_proxies(&[PROXY])?.with_review_label_header(LABEL);
    world.another_gateway_configured(|gateway| configure(gateway).unwrap())
}

async fn set_review(tour: &Tour<'_>, is_on: bool) {
    tour.staff(&format!("PATCH /tours/{}", tour.id), json!({"review": is_on})).await;
    tour.world.advance(2 * SECOND).await;
}

async fn reviewed_tour(world: &World) -> Tour<'_> {
    let tour = Tour::open(world).await;
    set_review(&tour, true).await;
    tour
}

fn entries(tour: &Tour<'_>) -> String {
    format!("/showtimes/{}/queue/entries", tour.dates[0])
}

/// Joins as a new guest, over a connection from `peer`.
async fn join(tour: &Tour<'_>, peer: &str, headers: &[(&str, &str)]) {
    let call = tour.world.post(&entries(tour)).token(&tour.world.guest().await).from(peer);
    let call = headers.iter().fold(call, |call, (name, value)| call.header(name, value));
    call.send().await.expect(StatusCode::CREATED);
}

/// The stored values of one signal, in the order of joining.
async fn stored(world: &World, tour: &str, kind: SignalKind) -> Vec<u64> {
    let query =
        GetSignals { tour: tour.parse().unwrap(), kind, filter: SignalFilter::default(), from: ScanCursor::default() };
    world.calls().read(query).await.unwrap().values
}

async fn networks(tour: &Tour<'_>) -> Vec<u64> {
    stored(tour.world, &tour.id, SignalKind::Network).await
}

async fn labels(tour: &Tour<'_>) -> Vec<u64> {
    stored(tour.world, &tour.id, SignalKind::Label).await
}

async fn signal_key(tour: &Tour<'_>) -> SignalKey {
    let keys = tour.world.calls().read(GetPassKeys).await.unwrap();
    LinkKey::new(&keys[0]).signal_key(tour.id.parse().unwrap())
}

/// The card of each paid order, oldest first.
async fn cards(tour: &Tour<'_>) -> Vec<Option<u64>> {
    let filter = SignalFilter::default();
    let query = GetReviewedOrders { tour: tour.id.parse().unwrap(), filter, from: ScanCursor::default() };
    tour.world.calls().read(query).await.unwrap().orders.iter().map(|order| order.value(SignalKind::Card)).collect()
}

/// Numbers values by their first appearance, so that equal values get equal numbers.
fn groups<T: Ord>(values: Vec<T>) -> Vec<usize> {
    let mut numbers = BTreeMap::new();
    let number = |value| {
        let next = numbers.len();
        *numbers.entry(value).or_insert(next)
    };
    values.into_iter().map(number).collect()
}

/// A new guest, and their unpaid order of one place.
async fn order(tour: &Tour<'_>, email: &str) -> (Buyer, String) {
    let buyer = tour.admit().await;
    let order = tour.order(&buyer, 0, 1, email).await.expect(StatusCode::CREATED);
    (buyer, text(&order["orderId"]))
}

/// A new guest pays with a card token. Returns their order.
async fn pay_with_token(tour: &Tour<'_>, email: &str, token: &str) -> Value {
    let (buyer, order) = order(tour, email).await;
    let card = json!({"method": {"type": "card", "token": token}});
    tour.world.ok(&buyer.access, &format!("POST /orders/{order}/payments"), card).await["order"].take()
}

/// A new guest pays on the provider's page, and its webhook arrives. Returns their order.
async fn pay_on_page(tour: &Tour<'_>, fake: &Fake, email: &str, card: &str) -> Value {
    let (buyer, order) = order(tour, email).await;
    let world = tour.world;
    world.ok(&buyer.access, &format!("POST /orders/{order}/payments"), json!({"method": {"type": "card"}})).await;
    assert!(fake.pay_with_card(&fake.last_payment(), card));
    for notice in fake.take_notices() {
        let call = world.post("/webhooks/payments/main");
        let call = notice.headers.iter().fold(call, |call, (name, value)| call.header(name, value));
        call.body(notice.body).send().await.expect(StatusCode::NO_CONTENT);
    }
    world.ok(&buyer.access, &format!("GET /orders/{order}"), Value::Null).await
}

#[tokio::test(start_paused = true)]
async fn network_is_the_address_that_a_trusted_proxy_reports() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    join(&tour, TOUT, &[]).await;
    for forwarded in [TOUT, &format!("{FAN}, {TOUT}"), FAN, "2001:db8:7:1::1", "2001:db8:7:2::1"] {
        join(&tour, PROXY, &[(FORWARDED, forwarded)]).await;
    }
    join(&tour, PROXY, &[]).await;
    assert_eq!(groups(networks(&tour).await), [0, 0, 0, 1, 2, 2], "the proxy itself is no network");
}

#[tokio::test(start_paused = true)]
async fn address_limit_names_the_proxies_for_review_too() {
    let world = World::new().with_rate_limit(1_000_000, &[PROXY]);
    let tour = reviewed_tour(&world).await;
    join(&tour, TOUT, &[]).await;
    join(&tour, PROXY, &[(FORWARDED, TOUT)]).await;
    assert_eq!(groups(networks(&tour).await), [0, 0]);
}

#[tokio::test(start_paused = true)]
async fn no_network_is_stored_until_the_proxies_are_named() {
    let world = World::new();
    let tour = reviewed_tour(&world).await;
    join(&tour, TOUT, &[]).await;
    assert!(networks(&tour).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn buyer_cannot_choose_their_network_or_label() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    join(&tour, TOUT, &[]).await;
    join(&tour, TOUT, &[(FORWARDED, FAN), ("vestibule-rehearsal-address", FAN), (LABEL, "99")]).await;
    assert_eq!(groups(networks(&tour).await), [0, 0]);
    assert!(labels(&tour).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn label_is_a_keyed_hash_of_the_whole_last_value_from_a_trusted_proxy() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    *world.cluster.log.lock() = Some(Vec::new());
    join(&tour, PROXY, &[(LABEL, "99"), (LABEL, "1")]).await;
    for label in ["1", TLS_FINGERPRINT, TLS_FINGERPRINT, &format!("{TLS_FINGERPRINT}0"), "\u{e9}", ""] {
        join(&tour, PROXY, &[(LABEL, label)]).await;
    }
    assert_eq!(groups(labels(&tour).await), [0, 0, 1, 1, 2, 3], "an empty value is no label");

    let hash = signal_key(&tour).await.label(TLS_FINGERPRINT.as_bytes());
    let log = world.cluster.log.lock().take().unwrap();
    assert!(log.windows(4).any(|bytes| bytes == hash));
    assert!(!log.windows(4).any(|bytes| TLS_FINGERPRINT.as_bytes().starts_with(bytes)));
}

#[tokio::test(start_paused = true)]
async fn only_a_bot_score_gives_its_group_a_name() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    for (label, places) in [("0", 5), ("100", 4), ("101", 3), (TLS_FINGERPRINT, 2)] {
        for _ in 0..places {
            join(&tour, PROXY, &[(LABEL, label)]).await;
        }
    }
    let found = tour.staff(&format!("GET /tours/{}/groups?by=label", tour.id), Value::Null).await;
    assert_eq!(lines(&found["items"], &["/name", "/places"]), ["0 5", "100 4", "null 3", "null 2"]);

    let mut staff = signed_in(&world, ORGANISATION).await;
    let [score, other] = [1, 3].map(|index: usize| text(&found["items"][index]["value"]));
    for (value, name) in [(&score, "100"), (&other, &other[4..10])] {
        let page = staff.open(&format!("/organiser/tours/{}/review?by=card&label={value}", tour.id)).await;
        assert_eq!(between(page, "Label: <bdi>", "<"), name);
    }
}

#[tokio::test(start_paused = true)]
async fn label_header_needs_a_valid_name_and_a_trusted_proxy() {
    for (proxies, name, detail) in [
        (None, LABEL, "--trusted-proxies"),
        (Some(&[][..]), LABEL, "--trusted-proxies"),
        (Some(&[PROXY][..]), "bot score", "not the name of a header"),
    ] {
        let gateway = World::new().gateway;
        let gateway = proxies.into_iter().try_fold(gateway, Gateway::with_trusted_proxies).unwrap();
        let error = gateway.with_review_label_header(name).err().unwrap();
        assert!(error.code == "invalid_review_label_header" && error.detail.contains(detail), "{error}");
    }
}

#[tokio::test(start_paused = true)]
async fn pages_and_grpc_collect_the_same_signals_as_the_api() {
    let world = behind_proxy(&World::new()).with_grpc();
    let tour = reviewed_tour(&world).await;
    join(&tour, PROXY, &[(FORWARDED, TOUT), (LABEL, "1")]).await;
    let page = format!("/showtimes/{}", tour.rounds[0]);
    for form in ["join", "entry"] {
        let mut browser = Browser::new(&world).from_address(PROXY).with_header(FORWARDED, TOUT).with_header(LABEL, "1");
        browser.open(&page).await;
        let body = browser.fill(&format!("{page}/join"), &[]);
        assert_eq!(browser.send("POST", &format!("{page}/{form}"), body).await.status, 200, "{form}");
    }
    let call =
        world.rpc("JoinQueue").token(&world.guest().await).from(PROXY).header(FORWARDED, TOUT).header(LABEL, "1");
    call.grpc(&v1::ShowtimeRequest { showtime_id: tour.dates[0].clone() }).await.message::<v1::QueueTicket>().await;
    assert_eq!(groups(networks(&tour).await), [0; 4]);
    assert_eq!(groups(labels(&tour).await), [0; 4]);
}

#[tokio::test(start_paused = true)]
async fn mail_domain_is_that_of_a_confirmed_address() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let tour = reviewed_tour(world).await;
    // Each joins while the gateway still has their session from before the confirmation.
    for email in ["one@tout.example", "two@tout.example", "ann@example.org"] {
        tour.join(&fixture.person(email).await.token, &tour.dates[0]).await;
    }
    tour.join(&world.register("", "three@tout.example", PASSWORD).await.token, &tour.dates[0]).await;
    tour.join(&world.guest().await, &tour.dates[0]).await;

    let domains = stored(world, &tour.id, SignalKind::MailDomain).await;
    let expected = signal_key(&tour).await.mail_domain("tout.example");
    assert_eq!(domains[0].to_be_bytes()[2..], expected);
    assert_eq!(groups(domains), [0, 0, 1]);
}

#[tokio::test(start_paused = true)]
async fn shops_server_is_not_the_network_of_its_buyers() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    let key = json!({"name": "Shop", "scopes": ["buyers"], "expiresAt": "2027-01-01T00:00:00Z"});
    let key = text(&tour.staff("POST /api-keys", key).await["key"]);
    let buyer = text(&world.ok(&key, "POST /buyers", json!({"subject": "customer-42"})).await["accessToken"]);
    let call = world.post(&entries(&tour)).token(&buyer).from(PROXY).header(FORWARDED, FAN).header(LABEL, "1");
    call.send().await.expect(StatusCode::CREATED);
    assert!(networks(&tour).await.is_empty() && labels(&tour).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn retry_from_another_network_is_replayed_and_keeps_the_first() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    let guest = world.guest().await;
    let send = async |peer| world.post(&entries(&tour)).token(&guest).key("join").from(peer).send().await;
    let first = send(TOUT).await.expect(StatusCode::CREATED);
    let retry = send(FAN).await;
    assert_eq!(retry.header("idempotency-replayed"), "true");
    assert_eq!(retry.expect(StatusCode::CREATED)["ticketId"], first["ticketId"]);
    join(&tour, TOUT, &[]).await;
    assert_eq!(groups(networks(&tour).await), [0, 0]);
}

#[tokio::test(start_paused = true)]
async fn hash_is_the_same_on_all_gateways_and_differs_between_tours() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    join(&tour, TOUT, &[]).await;
    let other_gateway = behind_proxy(&world);
    let tour = Tour { world: &other_gateway, ..tour };
    join(&tour, TOUT, &[]).await;
    let other_tour = reviewed_tour(&world).await;
    join(&other_tour, TOUT, &[]).await;
    assert_eq!(groups([networks(&tour).await, networks(&other_tour).await].concat()), [0, 0, 1]);
}

#[tokio::test(start_paused = true)]
async fn nothing_enters_the_log_while_review_is_off() {
    let world = behind_proxy(&World::new());
    // The first signal makes the gateway create the key.
    join(&reviewed_tour(&world).await, TOUT, &[]).await;
    let tour = reviewed_tour(&world).await;
    set_review(&tour, false).await;
    *world.cluster.log.lock() = Some(Vec::new());
    join(&tour, PROXY, &[(FORWARDED, TOUT), (LABEL, "bot!")]).await;
    let hash = signal_key(&tour).await.label(b"bot!");
    let log = world.cluster.log.lock().take().unwrap();
    assert!(!log.is_empty() && !log.windows(4).any(|bytes| bytes == b"bot!" || bytes == hash));
    pay_with_token(&tour, "ann@example.org", "tok_ok_tout").await;
    assert!(networks(&tour).await.is_empty());
    assert_eq!(cards(&tour).await, [None]);
}

#[tokio::test(start_paused = true)]
async fn signals_are_collected_while_the_directory_is_unreachable() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    join(&tour, TOUT, &[]).await;
    world.cluster.unreachable_groups.lock().insert(GroupId::DIRECTORY);
    world.advance(2 * MINUTE).await;
    join(&tour, TOUT, &[]).await;
    assert_eq!(groups(networks(&tour).await), [0, 0]);
}

#[tokio::test(start_paused = true)]
async fn buyer_joins_without_signals_if_the_key_cannot_be_read() {
    let world = behind_proxy(&World::new());
    let tour = reviewed_tour(&world).await;
    let guest = world.guest().await;
    for id in [&tour.dates[0], &tour.rounds[0]] {
        tour.status(id).await;
    }
    world.cluster.unreachable_groups.lock().insert(GroupId::DIRECTORY);
    world.post(&entries(&tour)).token(&guest).from(TOUT).send().await.expect(StatusCode::CREATED);
    assert!(networks(&tour).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn rehearsal_believes_only_the_address_of_its_own_header() {
    let world = behind_proxy(&World::new());
    let real = Tour::open(&world).await.rounds[0].parse().unwrap();
    let sale = world.calls().read(GetShowtime(real)).await.unwrap().unwrap().sale;
    let sale = Sale { method: Method::Draw, prequeue_at: None, opens_at: None, ..sale };
    let tour = TourId::rehearsal(GroupId(1), 7);
    let rounds = vec![NewRound::new(String::new(), sale, Gate::default(), [0; 32])];
    for change in [TourChange::Create(OrganisationId(0), TourLimit::default(), rounds), TourChange::SetReview(true)] {
        let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }));
        world.calls().shard_idempotent(tour.group(), command).await.unwrap().outcome().unwrap();
    }
    world.advance(2 * SECOND).await;

    let round = tour.first_round();
    let token = world.gateway.rehearsal_token(round, 10 * MINUTE).await.unwrap();
    for address in [TOUT, FAN, TOUT, "nowhere"] {
        let call = world.post(&format!("/showtimes/{round}/queue/entries")).token(&world.guest().await).from(FAN);
        let call = call.header("vestibule-rehearsal", &token).header("vestibule-rehearsal-address", address);
        call.send().await.expect(StatusCode::CREATED);
    }
    assert_eq!(groups(stored(&world, &tour.to_string(), SignalKind::Network).await), [0, 1, 0]);
}

#[tokio::test(start_paused = true)]
async fn test_card_has_a_fingerprint_only_with_a_suffix() {
    let world = World::new();
    let tour = reviewed_tour(&world).await;
    for (number, token) in ["tok_ok_tout", "tok_ok_tout", "tok_ok_fan", "tok_ok"].into_iter().enumerate() {
        assert_eq!(pay_with_token(&tour, &format!("buyer{number}@example.org"), token).await["state"], "completed");
    }
    let cards = cards(&tour).await;
    assert_eq!(cards[3], None);
    assert_eq!(groups(cards), [0, 0, 1, 2]);
}

#[tokio::test(start_paused = true)]
async fn orders_that_one_card_has_paid_form_a_group_at_both_providers() {
    for service in SERVICES {
        let first = World::new();
        let fake = first.fake(service, "https://pay.example");
        let world = first.another_gateway_with_account(&fake);
        let tour = reviewed_tour(&world).await;
        for (number, card) in [CARD, "AnotherCard00001", CARD].into_iter().enumerate() {
            let order = pay_on_page(&tour, &fake, &format!("buyer{number}@example.org"), card).await;
            assert_eq!(order["state"], "completed", "{service:?}");
        }
        assert_eq!(groups(cards(&tour).await), [0, 1, 0], "{service:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn payment_with_a_barred_card_is_refunded() {
    for service in SERVICES {
        let first = World::new();
        let fake = first.fake(service, "https://pay.example");
        let world = first.another_gateway_with_account(&fake);
        let tour = reviewed_tour(&world).await;
        let bought = pay_on_page(&tour, &fake, "one@tout.example", CARD).await;
        let target = json!({"people": [bought["orderId"]]});
        let exclusion = json!({"target": target, "reason": "Resale", "contact": "fans@example.org"});
        tour.staff(&format!("POST /tours/{}/exclusions", tour.id), exclusion).await;
        world.advance(2 * SECOND).await;

        let refused = pay_on_page(&tour, &fake, "two@tout.example", CARD).await;
        assert_ne!(refused["state"], "completed", "{service:?}");
        let gateway = world.gateway.clone();
        let reconciler = tokio::spawn(async move { gateway.reconcile_payments().await });
        for _ in 0..30 {
            world.advance(SECOND).await;
        }
        reconciler.abort();
        let kept = Vec::from_iter(fake.payments().iter().map(|payment| fake.kept_of(payment)));
        assert_eq!(kept, [2_500, 0], "{service:?}: the first refund waits for the exclusion's delay");
    }
}

#[tokio::test(start_paused = true)]
async fn no_ip_address_or_card_fingerprint_reaches_the_cluster() {
    let first = World::new();
    let fake = first.fake(SERVICES[0], "https://pay.example");
    let world = first.another_gateway_with_account(&fake).with_rate_limit(1_000_000, &[PROXY]);
    let tour = reviewed_tour(&world).await;
    *world.cluster.log.lock() = Some(Vec::new());
    pay_on_page(&tour, &fake, "one@tout.example", CARD).await;
    join(&tour, TOUT, &[]).await;
    join(&tour, PROXY, &[(FORWARDED, "2001:db8:7::1")]).await;
    assert_eq!(networks(&tour).await.len(), 2);
    assert!(matches!(cards(&tour).await[..], [Some(_)]));

    // Events and exports are derived from these commands and rows.
    let mut bytes = world.cluster.log.lock().take().unwrap();
    for row in world.cluster.back_up().into_values().flatten() {
        bytes.extend(row.key.into_iter().chain(row.value));
    }
    let raw: [&[u8]; 5] =
        [TOUT.as_bytes(), &[203, 0, 113, 7], b"2001:db8", &[0x20, 1, 0x0d, 0xb8, 0, 7], CARD.as_bytes()];
    for value in raw {
        assert!(!bytes.windows(value.len()).any(|found| found == value), "{value:?} is stored");
    }
}
