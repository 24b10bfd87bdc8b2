//! The buyer API, from joining the queue to paying.

use crate::support;
use crate::support::{InjectedFault, World};
use aws_lc_rs::signature::{ED25519, UnparsedPublicKey};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use expect_test::expect;
use futures::future::BoxFuture;
use http::StatusCode;
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use vestibule_engine::{OrderId, PaymentId, PaymentOutcome, ShowtimeId};
use vestibule_gateway::{Charge, ChargeError, Gateway, PaymentProvider};

pub(crate) fn fifo() -> Value {
    json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z", "admission": {"ratePerMinute": 60, "maxActive": 2}})
}

#[tokio::test(start_paused = true)]
async fn buyer_queues_holds_orders_and_pays() {
    let world = World::new();
    let showtime = world.showtime(fifo()).await;
    let ann = world.guest().await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let mut lines = Vec::new();

    lines.push(world.post(&entries).token(&ann).key("join").send().await.line());
    lines.push(world.post(&entries).token(&ann).key("join").send().await.line());
    let again = world.post(&entries).token(&ann).send().await;
    lines.push(again.line());
    let ticket = again.json()["ticketId"].as_str().unwrap().to_owned();
    let ticket = format!("{entries}/{ticket}");
    lines.push(world.get(&ticket).token(&ann).send().await.line());
    world.advance(Duration::from_secs(1)).await;
    let claim = world.post(&format!("{ticket}/claim")).token(&ann).send().await;
    lines.push(claim.line());
    let admission = claim.json()["admissionToken"].as_str().unwrap().to_owned();
    lines.push(world.get(&ticket).token(&ann).send().await.line());

    let holds = format!("/showtimes/{showtime}/holds");
    let seats = json!({"seats": ["Stalls-A-2", "Stalls-A-1"]});
    let hold = world.post(&holds).token(&admission).key("hold").json(seats.clone()).send().await;
    lines.push(hold.line());
    lines.push(world.post(&holds).token(&admission).key("hold").json(seats).send().await.line());
    let hold = hold.json()["holdId"].as_str().unwrap().to_owned();
    world.advance(Duration::from_secs(10)).await;
    lines.push(world.post(&format!("/holds/{hold}/extend")).token(&ann).send().await.line());
    lines.push(world.get(&format!("/holds/{hold}")).token(&ann).send().await.line());

    let body = json!({"holdId": hold, "email": "ann@example.org"});
    let order = world.post("/orders").token(&ann).key("order").json(body).send().await;
    lines.push(order.line());
    let order = order.json()["orderId"].as_str().unwrap().to_owned();
    let order = format!("/orders/{order}");
    let pay = |token: &str| json!({"method": {"type": "card", "token": token}});
    let payments = format!("{order}/payments");
    lines.push(world.post(&payments).token(&ann).key("p1").json(pay("tok_declined")).send().await.line());
    lines.push(world.post(&payments).token(&ann).key("p2").json(pay("tok_ok")).send().await.line());
    lines.push(world.post(&payments).token(&ann).key("p2").json(pay("tok_ok")).send().await.line());
    lines.push(world.get(&order).token(&ann).send().await.line());
    lines.push(world.get(&ticket).token(&ann).send().await.line());
    world.advance(Duration::from_secs(1)).await;
    lines.push(world.get(&format!("/showtimes/{showtime}/seats")).send().await.line());
    lines.push(world.get(&format!("/showtimes/{showtime}/queue")).send().await.line());
    expect![[r#"
        201 {"ahead":0,"claimBy":"2026-11-20T09:02:00Z","etaSeconds":null,"number":1,"place":1,"pollAfterSeconds":1,"sessionExpiresAt":null,"showtimeId":"showtime_0008000000001","state":"called","ticketId":"ticket_00080000000010000000000001","ticketToken":"…"}
        201 replayed {"ahead":0,"claimBy":"2026-11-20T09:02:00Z","etaSeconds":null,"number":1,"place":1,"pollAfterSeconds":1,"sessionExpiresAt":null,"showtimeId":"showtime_0008000000001","state":"called","ticketId":"ticket_00080000000010000000000001","ticketToken":"…"}
        200 {"ahead":0,"claimBy":"2026-11-20T09:02:00Z","etaSeconds":null,"number":1,"place":1,"pollAfterSeconds":1,"sessionExpiresAt":null,"showtimeId":"showtime_0008000000001","state":"called","ticketId":"ticket_00080000000010000000000001","ticketToken":"…"}
        200 {"ahead":0,"claimBy":"2026-11-20T09:02:00Z","etaSeconds":null,"number":1,"place":1,"pollAfterSeconds":1,"sessionExpiresAt":null,"showtimeId":"showtime_0008000000001","state":"called","ticketId":"ticket_00080000000010000000000001"}
        200 {"admissionToken":"…","expiresAt":"2026-11-20T09:10:01Z"}
        200 {"ahead":0,"claimBy":null,"etaSeconds":null,"number":1,"place":1,"pollAfterSeconds":10,"sessionExpiresAt":"2026-11-20T09:10:01Z","showtimeId":"showtime_0008000000001","state":"shopping","ticketId":"ticket_00080000000010000000000001"}
        201 {"areas":[],"expiresAt":"2026-11-20T09:05:01Z","holdId":"hold_0008000000001","orderId":null,"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","total":{"amount":10000,"currency":"EUR"}}
        201 replayed {"areas":[],"expiresAt":"2026-11-20T09:05:01Z","holdId":"hold_0008000000001","orderId":null,"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","total":{"amount":10000,"currency":"EUR"}}
        200 {"areas":[],"expiresAt":"2026-11-20T09:05:11Z","holdId":"hold_0008000000001","orderId":null,"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","total":{"amount":10000,"currency":"EUR"}}
        200 {"areas":[],"expiresAt":"2026-11-20T09:05:11Z","holdId":"hold_0008000000001","orderId":null,"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","total":{"amount":10000,"currency":"EUR"}}
        201 {"areas":[],"captured":{"amount":0,"currency":"EUR"},"currentTotal":{"amount":10000,"currency":"EUR"},"email":"ann@example.org","holdId":"hold_0008000000001","orderId":"order_0008000000001","payBy":"2026-11-20T09:10:11Z","payments":[],"placedAt":"2026-11-20T09:00:11Z","refundDue":{"amount":0,"currency":"EUR"},"refunded":{"amount":0,"currency":"EUR"},"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","state":"pendingPayment","total":{"amount":10000,"currency":"EUR"},"userId":"user_0000000000000000000000000j"}
        200 {"amount":{"amount":10000,"currency":"EUR"},"order":{"areas":[],"captured":{"amount":0,"currency":"EUR"},"email":"ann@example.org","holdId":"hold_0008000000001","orderId":"order_0008000000001","payBy":"2026-11-20T09:10:11Z","payments":[{"amount":{"amount":10000,"currency":"EUR"},"at":"2026-11-20T09:00:11Z","paymentId":"pay_1fp33sbmdg9g8","refund":false,"status":"failed"}],"placedAt":"2026-11-20T09:00:11Z","refundDue":{"amount":0,"currency":"EUR"},"refunded":{"amount":0,"currency":"EUR"},"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","state":"pendingPayment","total":{"amount":10000,"currency":"EUR"}},"orderId":"order_0008000000001","paymentId":"pay_1fp33sbmdg9g8","status":"failed"}
        200 {"amount":{"amount":10000,"currency":"EUR"},"order":{"areas":[],"captured":{"amount":10000,"currency":"EUR"},"email":"ann@example.org","holdId":"hold_0008000000001","orderId":"order_0008000000001","payBy":"2026-11-20T09:10:11Z","payments":[{"amount":{"amount":10000,"currency":"EUR"},"at":"2026-11-20T09:00:11Z","paymentId":"pay_1fp33sbmdg9g8","refund":false,"status":"failed"},{"amount":{"amount":10000,"currency":"EUR"},"at":"2026-11-20T09:00:11Z","paymentId":"pay_884s435hy34ry","refund":false,"status":"succeeded"}],"placedAt":"2026-11-20T09:00:11Z","refundDue":{"amount":0,"currency":"EUR"},"refunded":{"amount":0,"currency":"EUR"},"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","state":"completed","total":{"amount":10000,"currency":"EUR"}},"orderId":"order_0008000000001","paymentId":"pay_884s435hy34ry","status":"succeeded"}
        200 replayed {"amount":{"amount":10000,"currency":"EUR"},"order":{"areas":[],"captured":{"amount":10000,"currency":"EUR"},"email":"ann@example.org","holdId":"hold_0008000000001","orderId":"order_0008000000001","payBy":"2026-11-20T09:10:11Z","payments":[{"amount":{"amount":10000,"currency":"EUR"},"at":"2026-11-20T09:00:11Z","paymentId":"pay_1fp33sbmdg9g8","refund":false,"status":"failed"},{"amount":{"amount":10000,"currency":"EUR"},"at":"2026-11-20T09:00:11Z","paymentId":"pay_884s435hy34ry","refund":false,"status":"succeeded"}],"placedAt":"2026-11-20T09:00:11Z","refundDue":{"amount":0,"currency":"EUR"},"refunded":{"amount":0,"currency":"EUR"},"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","state":"completed","total":{"amount":10000,"currency":"EUR"}},"orderId":"order_0008000000001","paymentId":"pay_884s435hy34ry","status":"succeeded"}
        200 {"areas":[],"captured":{"amount":10000,"currency":"EUR"},"currentTotal":{"amount":10000,"currency":"EUR"},"email":"ann@example.org","holdId":"hold_0008000000001","orderId":"order_0008000000001","payBy":"2026-11-20T09:10:11Z","payments":[{"amount":{"amount":10000,"currency":"EUR"},"at":"2026-11-20T09:00:11Z","paymentId":"pay_1fp33sbmdg9g8","refund":false,"status":"failed"},{"amount":{"amount":10000,"currency":"EUR"},"at":"2026-11-20T09:00:11Z","paymentId":"pay_884s435hy34ry","refund":false,"status":"succeeded"}],"placedAt":"2026-11-20T09:00:11Z","refundDue":{"amount":0,"currency":"EUR"},"refunded":{"amount":0,"currency":"EUR"},"seats":[{"category":"Stalls","id":"Stalls-A-1","price":{"amount":5000,"currency":"EUR"}},{"category":"Stalls","id":"Stalls-A-2","price":{"amount":5000,"currency":"EUR"}}],"showtimeId":"showtime_0008000000001","state":"completed","total":{"amount":10000,"currency":"EUR"},"userId":"user_0000000000000000000000000j"}
        200 {"ahead":0,"claimBy":null,"etaSeconds":null,"number":1,"place":1,"pollAfterSeconds":30,"sessionExpiresAt":null,"showtimeId":"showtime_0008000000001","state":"done","ticketId":"ticket_00080000000010000000000001"}
        200 {"areas":{"Standing":{"available":5,"capacity":5,"held":0,"sold":0}},"counts":{"available":8,"blocked":0,"held":0,"sold":2},"history":"0000000000009f2c","sequence":13,"showtimeId":"showtime_0008000000001","since":null,"states":{"Circle-A-1":"available","Circle-A-2":"available","Circle-A-3":"available","Circle-A-4":"available","Stalls-A-1":"sold","Stalls-A-2":"sold","Stalls-A-3":"available","Stalls-B-1":"available","Stalls-B-2":"available","Stalls-B-3":"available"}}
        200 {"active":0,"aheadAt":[],"availability":[{"available":4,"category":"Stalls","price":{"amount":5000,"currency":"EUR"},"reserved":0},{"available":9,"category":"Circle","price":{"amount":2500,"currency":"EUR"},"reserved":0}],"chances":{"likelyUntil":3,"unlikelyFrom":null},"closesAt":"2026-12-24T18:30:00Z","commitment":"fd7bdf7093256bc1bf3b95685098c80a1c73cce2212a24e76ef3971bb490ead8","cursor":1,"detailsVersion":"2054273743","drawSeed":null,"entrants":0,"entry":{"admits":"anybody","proofOfWork":false,"provider":null},"history":"0000000000009f2c","joined":1,"lastUpdated":"2026-11-20T09:00:11Z","maxSeatsPerHold":6,"message":null,"method":"fifo","opensAt":"2026-11-20T09:00:00Z","pace":{"freeCapacity":2,"maxActive":2,"perMinute":0.5,"slow":false,"stalled":false},"phase":null,"prequeueAt":null,"rateAchieved":5,"ratePerMinute":60,"refreshIntervalSeconds":5,"returned":0,"sequence":13,"showtimeId":"showtime_0008000000001","state":"open","supply":{"held":0,"open":13,"promised":0,"reserved":0,"shortage":null},"termsVersion":"3612221253","tiers":[],"upcomingPhases":[],"waiting":0,"waitsForSeats":false}"#]].assert_eq(&lines.join("\n"));
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn queue_reports_positions() {
    let world = World::new();
    let showtime = world.showtime(fifo()).await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let (_, first, _) = world.admitted(&showtime).await;
    world.admitted(&showtime).await;
    let bob = world.guest().await;
    let ticket = world.post(&entries).token(&bob).send().await.expect(StatusCode::CREATED);
    let queue_token = ticket["ticketToken"].as_str().unwrap();
    let ticket = ticket["ticketId"].as_str().unwrap();
    let path = format!("{entries}/{ticket}");

    // Only the owner's access token and ticket token can read the queue ticket.
    for token in [&bob, queue_token] {
        let now = world.get(&path).token(token).send().await.expect(StatusCode::OK);
        assert_eq!((&now["state"], &now["ahead"], &now["place"]), (&json!("waiting"), &json!(1), &json!(3)));
        assert!((1..=30).contains(&now["pollAfterSeconds"].as_u64().unwrap()));
    }
    let eve = world.guest().await;
    world.get(&path).token(&eve).send().await.expect_problem(404, "no_such_ticket");
    world.get(&format!("{entries}/{first}")).token(queue_token).send().await.expect_problem(404, "no_such_ticket");
    world.get(&path).send().await.expect_problem(401, "token_required");
    world.call("DELETE", &path).token(&eve).send().await.expect_problem(404, "no_such_ticket");
    world.post(&format!("{path}/claim")).token(&eve).send().await.expect_problem(404, "no_such_ticket");

    let problem = world.post(&format!("{path}/claim")).token(&bob).send().await;
    assert_eq!(problem.expect_problem(409, "not_called_yet")["ahead"], 1);
    // A ticket token grants access only to its queue ticket.
    let holds = format!("/showtimes/{showtime}/holds");
    let seats = json!({"seats": ["Stalls-A-1"]});
    for token in [queue_token, &bob] {
        let answer = world.post(&holds).token(token).key("h").json(seats.clone()).send().await;
        answer.expect_problem(403, "not_admitted");
    }
    world.post(&entries).token(queue_token).send().await.expect_problem(403, "wrong_token");

    world.call("DELETE", &path).token(&bob).send().await.expect(StatusCode::NO_CONTENT);
    world.post(&format!("{path}/claim")).token(&bob).send().await.expect_problem(410, "ticket_over");
    let again = world.post(&entries).token(&bob).send().await.expect(StatusCode::CREATED);
    assert_eq!((&again["number"], &again["state"]), (&json!(4), &json!("waiting")), "joining again gives a new ticket");
}

#[tokio::test(start_paused = true)]
async fn other_users_resources_look_nonexistent() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let ann = world.guest().await;
    let bob = world.guest().await;
    let rival = world.gateway.organizer_token("Globe").await.unwrap().token;
    let hold = async |seat: &str| {
        let call = world.post(&format!("/showtimes/{showtime}/holds")).token(&ann).key(seat);
        let hold = call.json(json!({"seats": [seat]})).send().await.expect(StatusCode::CREATED);
        hold["holdId"].as_str().unwrap().to_owned()
    };
    let past = hold("Stalls-A-1").await;
    let live = hold("Stalls-A-2").await;
    let ordered = hold("Stalls-A-3").await;
    world.call("DELETE", &format!("/holds/{past}")).token(&ann).send().await.expect(StatusCode::NO_CONTENT);
    let body = json!({"holdId": ordered, "email": "ann@example.org"});
    let order = world.post("/orders").token(&ann).key("o").json(body).send().await.expect(StatusCode::CREATED);
    let order = order["orderId"].as_str().unwrap();

    // Returns the response without its request id.
    let answer = async |token: &str, method: &str, path: &str, body: Value| {
        let answer = world.call(method, path).token(token).key(path).json(body).send().await;
        let mut problem = answer.json();
        problem.as_object_mut().unwrap().remove("requestId");
        (answer.status, problem)
    };
    // A gateway started afterwards gives the same responses.
    let later = world.another_gateway();
    let never = "hold_0008000000099";
    for (method, rest) in [("GET", ""), ("PATCH", ""), ("DELETE", ""), ("POST", "/extend")] {
        let of = async |hold: &str| {
            let body = if method == "PATCH" { json!({"add": {"seats": ["Stalls-B-1"]}}) } else { json!({}) };
            answer(&bob, method, &format!("/holds/{hold}{rest}"), body).await
        };
        let expected = of(never).await;
        for hold in [&past, &live, &ordered] {
            assert_eq!(of(hold).await, expected, "{method} {rest}");
        }
    }
    for hold in [&past, &live, &ordered, &never.to_owned()] {
        let call = later.call("GET", &format!("/holds/{hold}"));
        call.token(&bob).send().await.expect_problem(404, "no_such_hold");
    }
    later.call("GET", &format!("/holds/{past}")).token(&ann).send().await.expect_problem(410, "hold_gone");
    let buy = async |hold: &str| {
        let call = world.post("/orders").token(&bob).key(hold).json(json!({"holdId": hold, "email": "b@example.org"}));
        let answer = call.send().await;
        (answer.status, answer.json()["detail"].clone())
    };
    let expected = buy(never).await;
    for hold in [&past, &live, &ordered] {
        assert_eq!(buy(hold).await, expected);
    }

    let never = "order_0008000000099";
    let refund = json!({"reason": "mine"});
    let pay = json!({"method": {"type": "card", "token": "tok_ok"}});
    for (token, method, rest, body) in [
        (&bob, "GET", "", json!({})),
        (&bob, "GET", "/passes", json!({})),
        (&bob, "POST", "/cancel", json!({})),
        (&bob, "POST", "/payments", pay),
        (&bob, "POST", "/refunds", refund.clone()),
        (&rival, "GET", "", json!({})),
        (&rival, "POST", "/refunds", refund),
    ] {
        let expected = answer(token, method, &format!("/orders/{never}{rest}"), body.clone()).await;
        assert_eq!(answer(token, method, &format!("/orders/{order}{rest}"), body).await, expected, "{method} {rest}");
    }

    // Staff get the same representation of an order as its buyer.
    let path = format!("/orders/{order}");
    let seen = world.get(&path).token(&world.organizer().await).send().await.expect(StatusCode::OK);
    assert_eq!(seen, world.get(&path).token(&ann).send().await.json());
}

#[tokio::test(start_paused = true)]
async fn orders_belong_to_their_buyer_and_are_paid_once() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let ann = world.guest().await;
    let bob = world.guest().await;
    let holds = format!("/showtimes/{showtime}/holds");
    let order = async |key: &str, seat: &str| {
        let hold = world.post(&holds).token(&ann).key(key).json(json!({"seats": [seat]})).send().await;
        let hold = hold.expect(StatusCode::CREATED)["holdId"].clone();
        let key = format!("{key}-order");
        let body = json!({"holdId": hold, "email": "ann@example.org"});
        let order = world.post("/orders").token(&ann).key(&key).json(body).send().await.expect(StatusCode::CREATED);
        format!("/orders/{}", order["orderId"].as_str().unwrap())
    };
    let pay = async |order: &str, key: &str, card: &str| {
        let body = json!({"method": {"type": "card", "token": card}});
        world.post(&format!("{order}/payments")).token(&ann).key(key).json(body).send().await
    };

    let first = order("a", "Stalls-A-1").await;
    world.get(&first).token(&bob).send().await.expect_problem(404, "no_such_order");
    world.post(&format!("{first}/cancel")).token(&bob).send().await.expect_problem(404, "no_such_order");
    let body = json!({"method": {"type": "card", "token": "tok_ok"}});
    let answer = world.post(&format!("{first}/payments")).token(&bob).key("b").json(body).send().await;
    answer.expect_problem(404, "no_such_order");

    pay(&first, "c", "tok_stolen").await.expect_problem(422, "unknown_card");
    assert_eq!(pay(&first, "d", "tok_declined").await.expect(StatusCode::OK)["status"], "failed");
    pay(&first, "d", "tok_ok").await.expect_problem(422, "idempotency_key_reused");

    // The response to a successful payment is lost; a retry does not charge again.
    *world.cluster.injected_fault.lock() = Some((1, InjectedFault::LostReply));
    pay(&first, "e", "tok_ok").await.expect_problem(503, "outcome_unknown");
    let paid = pay(&first, "e", "tok_ok").await;
    assert_eq!(paid.header("idempotency-replayed"), "true");
    let paid = paid.expect(StatusCode::OK);
    assert_eq!((&paid["status"], &paid["order"]["state"]), (&json!("succeeded"), &json!("completed")));
    assert_eq!(paid["order"]["captured"], support::eur(5_000));
    // A second payment of a paid order is refused before anybody is charged.
    assert_eq!(pay(&first, "f", "tok_ok").await.expect_problem(409, "wrong_order_state")["state"], "completed");
    world.post(&format!("{first}/cancel")).token(&ann).send().await.expect_problem(409, "wrong_order_state");

    let second = order("g", "Stalls-A-2").await;
    let canceled = world.post(&format!("{second}/cancel")).token(&ann).send().await.expect(StatusCode::OK);
    assert_eq!(canceled["state"], "canceled");
    let third = order("h", "Stalls-A-3").await;
    world.advance(Duration::from_secs(601)).await;
    assert_eq!(world.get(&third).token(&ann).send().await.expect(StatusCode::OK)["state"], "expired");
    pay(&third, "i", "tok_ok").await.expect_problem(409, "wrong_order_state");
}

/// A payment provider that takes a second for each charge.
#[derive(Default)]
struct Bank {
    charged: Mutex<BTreeMap<PaymentId, PaymentOutcome>>,
    /// Charges succeed, but the response is lost.
    drops_responses: AtomicBool,
    /// Requests do not reach the provider.
    is_unreachable: AtomicBool,
}

impl PaymentProvider for Bank {
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        Box::pin(async move {
            tokio::time::sleep(Duration::from_secs(1)).await;
            if !self.is_unreachable.load(Ordering::SeqCst) {
                self.charged.lock().insert(charge.payment, PaymentOutcome::Succeeded);
            }
            let is_heard = !self.drops_responses.load(Ordering::SeqCst) && !self.is_unreachable.load(Ordering::SeqCst);
            if is_heard { Ok(PaymentOutcome::Succeeded) } else { Err(ChargeError::NoAnswer) }
        })
    }

    fn status(&self, payment: PaymentId) -> BoxFuture<'_, Result<Option<PaymentOutcome>, ChargeError>> {
        Box::pin(async move { Ok(self.charged.lock().get(&payment).copied()) })
    }
}

#[tokio::test(start_paused = true)]
async fn concurrent_payments_charge_once() {
    let world = World::new();
    let bank = Arc::new(Bank::default());
    let cluster = world.cluster.clone();
    let clock = world.clock.clone();
    let ids = world.ids.clone();
    let gateway = Gateway::with_payments(support::config(), cluster, clock, ids, bank.clone());
    let world = World { router: gateway.router(), gateway, ..world };
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let ann = world.guest().await;
    let order = async |seat: &str| {
        let holds = format!("/showtimes/{showtime}/holds");
        let hold = world.post(&holds).token(&ann).key(seat).json(json!({"seats": [seat]})).send().await;
        let body = json!({"holdId": hold.expect(StatusCode::CREATED)["holdId"], "email": "ann@example.org"});
        let order = world.post("/orders").token(&ann).key(&format!("{seat}-order")).json(body).send().await;
        format!("/orders/{}", order.expect(StatusCode::CREATED)["orderId"].as_str().unwrap())
    };
    let pay = async |order: &str, key: &str| {
        let body = json!({"method": {"type": "card", "token": "tok_bank"}});
        world.post(&format!("{order}/payments")).token(&ann).key(key).json(body).send().await
    };

    // A double click that sends two different idempotency keys.
    let first = order("Stalls-A-1").await;
    let (one, other) = tokio::join!(pay(&first, "a"), pay(&first, "b"));
    let paid = one.expect(StatusCode::OK);
    assert_eq!((&paid["order"]["state"], &paid["order"]["refundDue"]), (&json!("completed"), &support::eur(0)));
    other.expect_problem(409, "payment_in_progress");
    assert_eq!(bank.charged.lock().len(), 1);

    // The outcome of a charge without a response is found by the next payment.
    bank.drops_responses.store(true, Ordering::SeqCst);
    let second = order("Stalls-A-2").await;
    pay(&second, "c").await.expect_problem(503, "outcome_unknown");
    assert_eq!(pay(&second, "d").await.expect_problem(409, "wrong_order_state")["state"], "completed");
    assert_eq!(bank.charged.lock().len(), 2);

    // A charge that never reached the provider blocks other payments for as long as it could still arrive.
    bank.is_unreachable.store(true, Ordering::SeqCst);
    let third = order("Stalls-A-3").await;
    pay(&third, "e").await.expect_problem(503, "outcome_unknown");
    bank.is_unreachable.store(false, Ordering::SeqCst);
    bank.drops_responses.store(false, Ordering::SeqCst);
    pay(&third, "f").await.expect_problem(409, "payment_in_progress");
    world.advance(Duration::from_secs(61)).await;
    assert_eq!(pay(&third, "f").await.expect(StatusCode::OK)["order"]["state"], "completed");
    assert_eq!(bank.charged.lock().len(), 3);
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn free_order_needs_no_payment() {
    let world = World::new();
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"});
    let prices = json!({"Stalls": support::eur(0), "Circle": support::eur(0)});
    let showtime = world.priced_showtime(support::venue(), sale, prices).await;
    let ann = world.guest().await;
    let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(&ann).key("a");
    let hold = hold.json(json!({"seats": ["Stalls-A-1"]})).send().await.expect(StatusCode::CREATED);
    let body = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    // The only command completes the order, although its reply is lost.
    *world.cluster.injected_fault.lock() = Some((0, InjectedFault::LostReply));
    let request = async || world.post("/orders").token(&ann).key("b").json(body.clone()).send().await;
    request().await.expect_problem(503, "outcome_unknown");
    assert_eq!(world.actual_seats(&showtime)["counts"]["sold"], 1);
    for _ in 0..2 {
        let order = request().await.expect(StatusCode::CREATED);
        assert_eq!((&order["state"], &order["total"]), (&json!("completed"), &support::eur(0)));
    }
    assert_eq!(world.actual_seats(&showtime)["counts"]["sold"], 1);
}

#[tokio::test(start_paused = true)]
async fn queue_counts_buyers_ahead_and_resumes_after_closing() {
    let world = World::new();
    let sale = json!({"method": "draw", "opensAt": "2026-11-21T09:00:00Z", "admission": {"maxActive": 1}});
    let showtime = world.showtime(sale).await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let turn = async |what: &str| {
        let path = format!("/showtimes/{showtime}/queue/{what}");
        world.post(&path).token(&world.organizer().await).send().await.expect(StatusCode::OK)
    };
    let mut tickets = Vec::new();
    // The sale has no pre-queue time, so buyers can join immediately.
    for _ in 0..10 {
        let guest = world.guest().await;
        let ticket = world.post(&entries).token(&guest).send().await.expect(StatusCode::CREATED);
        assert_eq!(ticket["state"], "prequeue");
        tickets.push((format!("{entries}/{}", ticket["ticketId"].as_str().unwrap()), guest));
    }
    turn("open").await;
    world.advance(Duration::from_secs(1)).await;
    let see = async |(path, guest): &(String, String)| world.get(path).token(guest).send().await.expect(StatusCode::OK);
    let mut places = Vec::new();
    for ticket in tickets {
        places.push((see(&ticket).await["place"].as_u64().unwrap(), ticket));
    }
    places.sort();
    for (_, (path, guest)) in &places[1..9] {
        world.call("DELETE", path).token(guest).send().await.expect(StatusCode::NO_CONTENT);
    }
    let last = &places[9].1;
    let view = see(last).await;
    assert_eq!((&view["state"], &view["place"], &view["ahead"]), (&json!("waiting"), &json!(10), &json!(1)));

    turn("close").await;
    let view = see(last).await;
    assert_eq!((&view["state"], &view["place"], &view["ahead"]), (&json!("closed"), &json!(10), &Value::Null));
    turn("open").await;
    assert_eq!(see(last).await["state"], "waiting");
}

#[tokio::test(start_paused = true)]
async fn seats_and_email_addresses_are_validated() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let ann = world.guest().await;
    let hold = async |key: &str, seats: Value| {
        let call = world.post(&format!("/showtimes/{showtime}/holds")).token(&ann).key(key);
        call.json(json!({"seats": seats})).send().await
    };
    let problem = hold("1", json!(["Stalls-A-1", "Stalls-A-2", "Stalls-A-1"])).await;
    assert_eq!(problem.expect_problem(422, "seat_named_twice")["seats"], json!(["Stalls-A-1"]));
    let held = hold("2", json!(["Stalls-A-1"])).await.expect(StatusCode::CREATED);
    let order = async |key: &str, email: &str| {
        let body = json!({"holdId": held["holdId"], "email": email});
        world.post("/orders").token(&ann).key(key).json(body).send().await
    };
    for (key, email) in
        ["a@b@c", "ann", "@example.org", "ann@", "ann@example..org", "ann lee@example.org", " ", "an\u{202e}n@b.org"]
            .iter()
            .enumerate()
    {
        let problem = order(&key.to_string(), email).await.expect_problem(422, "out_of_bounds");
        assert_eq!(problem["field"], "email", "{email}");
    }
    let ordered = order("good", "\u{200b}ann@example.org ").await.expect(StatusCode::CREATED);
    assert_eq!(ordered["email"], "ann@example.org");
}

#[tokio::test(start_paused = true)]
async fn without_a_payment_provider_nothing_is_sold() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let ann = world.guest().await;
    let poor = world.another_gateway_without_payments();
    let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(&ann).key("h");
    let hold = hold.json(json!({"seats": ["Stalls-A-1"]})).send().await.expect(StatusCode::CREATED);
    let body = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    let order = poor.post("/orders").token(&ann).key("o").json(body.clone()).send().await;
    order.expect_problem(403, "no_payment_provider");
    // The seats are still held, and another gateway can sell them.
    let order = world.post("/orders").token(&ann).key("o").json(body).send().await.expect(StatusCode::CREATED);
    let payments = format!("/orders/{}/payments", order["orderId"].as_str().unwrap());
    let card = json!({"method": {"type": "card", "token": "tok_ok"}});
    let answer = poor.post(&payments).token(&ann).key("p").json(card.clone()).send().await;
    answer.expect_problem(403, "no_payment_provider");
    world.post(&payments).token(&ann).key("p").json(card).send().await.expect(StatusCode::OK);
}

/// Decodes a pass code as a door scanner would. Returns the key number, the signed data and the signature.
fn read_code(code: &str) -> (u8, Vec<u8>, Vec<u8>) {
    let digits: Vec<usize> =
        code.chars().map(|c| "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:".find(c).unwrap()).collect();
    let pairs = digits.chunks(3).map(|three| three.iter().rev().fold(0, |value, digit| value * 45 + digit));
    let bytes: Vec<u8> = pairs.flat_map(|pair| u16::try_from(pair).unwrap().to_be_bytes()).collect();
    assert_eq!((code.len(), bytes.len(), bytes[0]), (132, 88, 1));
    (bytes[1], bytes[..24].to_vec(), bytes[24..].to_vec())
}

#[tokio::test(start_paused = true)]
async fn paid_order_has_one_pass_per_place() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let ann = world.guest().await;
    let bob = world.guest().await;
    let holds = format!("/showtimes/{showtime}/holds");
    let body = json!({"seats": ["Stalls-A-1", "Circle-A-4"]});
    let hold = world.post(&holds).token(&ann).key("1").json(body).send().await.expect(StatusCode::CREATED);
    let path = format!("/holds/{}", hold["holdId"].as_str().unwrap());
    let body = json!({"add": {"area": "Standing", "quantity": 2}});
    world.call("PATCH", &path).token(&ann).key("more").json(body).send().await.expect(StatusCode::OK);
    let body = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    let order = world.post("/orders").token(&ann).key("2").json(body).send().await.expect(StatusCode::CREATED);
    let order = format!("/orders/{}", order["orderId"].as_str().unwrap());
    let path = format!("{order}/passes");
    let passes = async || world.get(&path).token(&ann).send().await.expect(StatusCode::OK)["items"].clone();
    assert_eq!(passes().await, json!([]), "nothing is paid");
    let body = json!({"method": {"type": "card", "token": "tok_ok"}});
    world.post(&format!("{order}/payments")).token(&ann).key("3").json(body).send().await.expect(StatusCode::OK);

    let all = passes().await;
    let all = all.as_array().unwrap();
    let places: Vec<&Value> = all.iter().flat_map(|pass| [&pass["seat"]["id"], &pass["area"]["id"]]).collect();
    let null = &Value::Null;
    let first = &json!("Stalls-A-1");
    let last = &json!("Circle-A-4");
    let standing = &json!("Standing");
    assert_eq!(places, [first, null, last, null, null, standing, null, standing]);
    assert_eq!(all[0]["seat"], json!({"id": "Stalls-A-1", "category": "Stalls", "price": support::eur(5_000)}));
    assert_eq!((&all[0]["holder"], &all[0]["state"]), (&json!("ann@example.org"), &json!("valid")));

    // Door scanners fetch the public keys from any gateway, and then work offline.
    let keys = world.another_gateway().get("/.well-known/pass-keys.json").send().await.expect(StatusCode::OK);
    assert!(keys["keys"].as_array().unwrap().iter().all(|key| key.get("d").is_none()), "{keys}");
    let mut said = Vec::new();
    for pass in all {
        let (key, signed, signature) = read_code(pass["code"].as_str().unwrap());
        assert_eq!(keys["keys"][0]["kid"], key.to_string());
        let point = BASE64_URL_SAFE_NO_PAD.decode(keys["keys"][0]["x"].as_str().unwrap()).unwrap();
        UnparsedPublicKey::new(&ED25519, point).verify(&signed, &signature).unwrap();
        assert_eq!(ShowtimeId(u64::from_be_bytes(signed[2..10].try_into().unwrap())).to_string(), showtime);
        let in_code = OrderId(u64::from_be_bytes(signed[10..18].try_into().unwrap()));
        assert_eq!(format!("/orders/{in_code}"), order);
        said.push(signed[18..].to_vec());
    }
    // Seats have their id in the layout; places have their area and index; all are of the first generation.
    assert_eq!(said, [[0, 0, 0, 0, 0, 1], [0, 0, 0, 9, 0, 1], [128, 0, 0, 0, 0, 1], [128, 0, 0, 1, 0, 1]]);

    world.get(&path).token(&bob).send().await.expect_problem(404, "no_such_order");
    world.get(&path).send().await.expect_problem(401, "token_required");
    world.get("/orders/order_0008000000009/passes").token(&ann).send().await.expect_problem(404, "no_such_order");

    // Refunded passes are void, and the others stay as they are.
    let organizer = world.organizer().await;
    let refund = async |body: Value| {
        let path = format!("{order}/refunds");
        world
            .post(&path)
            .token(&organizer)
            .key(&body.to_string().replace(" ", ""))
            .json(body)
            .send()
            .await
            .expect(StatusCode::ACCEPTED);
    };
    refund(json!({"seats": ["Stalls-A-1"], "reason": "ill"})).await;
    let now = passes().await;
    assert_eq!(now.as_array().unwrap()[..3], all[1..]);
    let void = &now[3];
    assert_eq!((&void["passId"], &void["state"], &void["code"]), (&all[0]["passId"], &json!("void"), null));
    refund(json!({"reason": "rain"})).await;
    assert!(passes().await.as_array().unwrap().iter().all(|pass| pass["state"] == "void"));
    assert_eq!(passes().await.as_array().unwrap().len(), 4);
}

#[tokio::test(start_paused = true)]
async fn unsafe_retries_require_idempotency_key() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let ann = world.guest().await;
    let holds = format!("/showtimes/{showtime}/holds");
    let seats = json!({"seats": ["Stalls-A-1"]});
    let send = async |path: &str, body: &Value| world.post(path).token(&ann).json(body.clone()).send().await;
    send(&holds, &seats).await.expect_problem(400, "idempotency_key_required");
    let order = json!({"holdId": "hold_0000000000000", "email": "a@b"});
    send("/orders", &order).await.expect_problem(400, "idempotency_key_required");
    let payment = json!({"method": {"type": "card", "token": "tok_ok"}});
    send("/orders/order_0000000000000/payments", &payment).await.expect_problem(400, "idempotency_key_required");
    for key in ["", &"k".repeat(256), "schlüssel", "tab\tbed"] {
        let answer = world.post(&holds).token(&ann).key(key).json(seats.clone()).send().await;
        answer.expect_problem(400, "invalid_idempotency_key");
    }
    let twice = world.post(&holds).token(&ann).key("a").key("b").json(seats.clone()).send().await;
    twice.expect_problem(400, "invalid_idempotency_key");

    // An idempotency key works across gateways and is scoped to its user.
    let held = world.post(&holds).token(&ann).key("k").json(seats.clone()).send().await;
    let other = world.another_gateway();
    let replayed = other.post(&holds).token(&ann).key("k").json(seats.clone()).send().await;
    assert_eq!(replayed.header("idempotency-replayed"), "true");
    assert_eq!(replayed.body, held.body);
    let bob = world.guest().await;
    let answer = world.post(&holds).token(&bob).key("k").json(seats).send().await;
    answer.expect_problem(409, "seats_unavailable");
}

#[tokio::test(start_paused = true)]
async fn admitted_buyer_extends_the_session() {
    let world = World::new();
    let showtime = world.showtime(fifo()).await;
    let (ann, ticket, _) = world.admitted(&showtime).await;
    let entry = format!("/showtimes/{showtime}/queue/entries/{ticket}");
    world.advance(Duration::from_secs(60)).await;
    let grant = world.post(&format!("{entry}/extend")).token(&ann).send().await.expect(StatusCode::OK);
    assert_eq!(grant["expiresAt"], "2026-11-20T09:11:00Z");
    assert_eq!(world.get(&entry).token(&ann).send().await.json()["sessionExpiresAt"], grant["expiresAt"]);
}
