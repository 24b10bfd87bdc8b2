//! The API can read what it has written, change settings in part, and do what the organiser's pages do.

use crate::support::notifications::RelayFixture;
use crate::support::shop::{Shop, lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};

#[tokio::test(start_paused = true)]
async fn patch_keeps_omitted_fields_and_get_reads_them_back() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let show = format!("/showtimes/{}", fixture.showtime);
    let staff = world.organizer().await;
    let info = fixture.read(&show).await;
    let venue = text(&info["venueId"]);
    let event = text(&info["eventId"]);
    let transfer = format!("{show}/transfer");
    world.api(&staff, &format!("PATCH {transfer}"), json!({"days": 3})).await.expect_problem(422, "out_of_bounds");
    fixture.offer_transfers(7).await;
    for (path, first, second) in [
        (format!("/venues/{venue}"), json!({"address": "1 Lane"}), json!({"city": "Bath"})),
        ("/seller".to_owned(), json!({"iban": "DE02120300000000202051"}), json!({"phone": "020 7946 0000"})),
        (format!("{show}/sale"), json!({"holdSeconds": 100}), json!({"limitByAddress": true})),
        (format!("/events/{event}/facts"), json!({"ageMin": 12, "doorsMinutes": 5}), json!({"doorsMinutes": null})),
        (transfer, json!({"days": 3}), json!({"until": "2026-12-19T00:00:00Z"})),
        ("/retention".to_owned(), json!({"months": 24}), json!({})),
        ("/mails/tickets/de".to_owned(), json!({"subject": "Karten"}), json!({"text": "Hallo"})),
    ] {
        let mut expected = serde_json::Map::new();
        for change in [first, second] {
            expected.extend(change.as_object().unwrap().clone());
            world.ok(&staff, &format!("PATCH {path}"), change).await;
        }
        let read = world.another_gateway().ok(&staff, &format!("GET {path}"), Null).await;
        assert!(expected.iter().all(|(name, value)| read[name] == *value), "{path}: {read}");
    }
    world.ok(&staff, &format!("PATCH {show}/prices"), json!({"prices": {"Circle": eur(1)}})).await;
    assert_eq!(
        fixture.read(&format!("{show}/prices")).await["prices"],
        json!({"Stalls": eur(5_000), "Circle": eur(1)})
    );
    assert_eq!(world.result(&staff, &format!("GET /events/{event}/picture")).await, "204");

    let (_, without_money) = fixture.api_key(json!({"scopes": ["sales"]})).await;
    let seller = world.ok(&without_money, "GET /seller", Null).await;
    assert_eq!([&seller["iban"], &seller["accountHolder"], &seller["phone"]], [&Null, &Null, &json!("020 7946 0000")]);
}

#[tokio::test(start_paused = true)]
async fn organisation_lists_only_its_own_events_and_showtimes() {
    let world = World::new();
    let own = world.open_sale("fifo").await;
    let prices = json!({"Stalls": eur(1), "Circle": eur(1)});
    world.showtime_of("Opera", crate::support::venue(), json!({}), prices).await;
    let staff = world.organizer().await;
    let showtimes = world.ok(&staff, "GET /showtimes", Null).await;
    assert_eq!(lines(&showtimes["items"], &["/showtimeId", "/title"]), [format!("{own} Hamlet")]);
    let events = world.ok(&staff, "GET /seller/events", Null).await;
    assert_eq!(lines(&events["items"], &["/eventId"]), [text(&showtimes["items"][0]["eventId"])]);
    assert_eq!(world.ok("", "GET /events", Null).await["items"].as_array().unwrap().len(), 2);
}

#[tokio::test(start_paused = true)]
async fn organisation_cancels_an_unpaid_order() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let order = fixture.order("A-1").await;
    let cancel = format!("POST /orders/{}/cancel", order.id);
    let opera = world.gateway.organizer_token("Opera").await;
    let (_, lacks_scope) = fixture.api_key(json!({"scopes": ["orders"]})).await;
    let (_, key) = fixture.api_key(json!({"scopes": ["money"]})).await;
    assert_eq!(world.result(&lacks_scope, &cancel).await, "wrong_role");
    assert_eq!(world.result(&opera.unwrap().token, &cancel).await, "no_such_order");
    assert_eq!(world.result(&world.guest().await, &cancel).await, "no_such_order");
    assert_eq!(world.ok(&key, &cancel, Null).await["state"], "canceled");
    assert_eq!(fixture.read(&format!("/audit-log?subject={}", order.id)).await["items"][0]["action"], "cancel-order");
}

#[tokio::test(start_paused = true)]
async fn bulk_refund_reports_each_order_and_refunds_once() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let staff = fixture.world.organizer().await;
    let paid = fixture.sold("A-1").await;
    let unpaid = fixture.order("A-2").await;
    let body = json!({"orderIds": [paid.id, unpaid.id, "nonsense"], "reason": "Storm"});
    let refund = async |token: &str| {
        let answer = world.post("/api/v1/refunds").token(token).key("storm").json(body.clone()).send().await;
        let items = answer.expect(StatusCode::ACCEPTED)["items"].clone();
        Value::from_iter(items.as_array().unwrap().iter().map(|item| item["code"].clone()))
    };
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    assert_eq!(refund(&opera).await, json!(["no_such_order", "no_such_order", "no_such_order"]));
    for _ in 0..2 {
        assert_eq!(refund(&staff).await, json!([null, "wrong_order_state", "no_such_order"]));
    }
    assert_eq!(Shop::until(&fixture, &paid, "state", "refunded").await["refunded"], eur(5_000));
    world
        .post("/api/v1/refunds")
        .token(&staff)
        .json(body.clone())
        .send()
        .await
        .expect_problem(400, "idempotency_key_required");
}

#[tokio::test(start_paused = true)]
async fn previews_store_nothing() {
    let fixture = RelayFixture::without_relay().await;
    let path = "/mails/tickets/en";
    let wording = json!({"subject": "From {house}", "text": "Bring a coat."});
    for preview in [format!("{path}/preview"), format!("/showtimes/{}/messages/preview", fixture.showtime)] {
        let email = fixture.staff("POST", &preview, wording.clone()).await.expect(StatusCode::OK);
        assert!(text(&email["subject"]).contains("From Theatre Royal"), "{email}");
        assert!(["text", "html"].iter().all(|part| text(&email[*part]).contains("Bring a coat.")), "{email}");
    }
    assert_eq!(fixture.read(path).await["own"], false);
    assert_eq!(fixture.read(&format!("/showtimes/{}/messages", fixture.showtime)).await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn invitation_codes_are_listed_and_withdrawn() {
    let world = World::new();
    let show = format!("/showtimes/{}", world.open_sale("fifo").await);
    let staff = world.organizer().await;
    let codes = format!("{show}/invitation-codes");
    world.ok(&staff, &format!("PATCH {show}/entry"), json!({"admits": "invited"})).await;
    let made = world.ok(&staff, &format!("POST {codes}"), json!({"codes": ["Friends-2026"], "count": 3})).await;
    let made = made["items"].as_array().unwrap();
    assert_eq!((made.len(), &made[0]["code"]), (4, &json!("Friends-2026")));
    let pass = async |at: usize| {
        world.api(&world.guest().await, &format!("POST {show}/entry"), json!({"code": made[at]["code"]})).await
    };
    assert_eq!(pass(1).await.status, 204);

    let withdrawn = json!({"codes": ["friends 2026", made[1]["code"]], "codeIds": [made[2]["codeId"]]});
    let left = world.ok(&staff, &format!("POST {codes}/withdraw"), withdrawn).await;
    assert_eq!(left, json!({"codes": [], "total": 2, "used": 1}));
    for at in [0, 2] {
        pass(at).await.expect_problem(403, "no_such_invitation_code");
    }
    let first = world.ok(&staff, &format!("GET {codes}?limit=1"), Null).await;
    let second = world.ok(&staff, &format!("GET {codes}?limit=1&cursor={}", text(&first["nextCursor"])), Null).await;
    let unused = [&first, &second].map(|page| lines(&page["items"], &["/codeId"])).concat();
    assert_eq!((unused, &second["nextCursor"]), (vec![text(&made[3]["codeId"])], &Null));
}

#[tokio::test(start_paused = true)]
async fn standing_venue_needs_no_plan() {
    let world = World::new();
    let area = |name: &str, category: &str| json!({"name": name, "capacity": 50, "category": category});
    let areas = [area("Floor", "Standing"), area("Gallery", "VIP"), area("Bar", "Standing")];
    let body = json!({"name": "Club", "city": "Ulm", "country": "DE", "areas": areas});
    let venue = world.ok(&world.organizer().await, "POST /venues", body).await;
    assert_eq!((&venue["categories"], &venue["seats"]), (&json!(["Standing", "VIP"]), &json!(0)));
    assert_eq!(venue["areas"], json!(areas));
}
