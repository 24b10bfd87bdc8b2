//! Organisers manage ticket types and promo codes, and new showtimes get those of their draft or predecessor.

use crate::sales::concurrent_edits::{created, planned, with};
use crate::support::browser::{ORIGIN, signed_in};
use crate::support::shop::{ORGANISATION, lines, text};
use crate::support::{TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_engine::GroupId;

const TWO_DATES: [&str; 2] = ["2026-12-24T19:30:00Z", "2026-12-26T19:30:00Z"];

async fn post(world: &World, id: &str, path: &str, body: Value) -> TestResponse {
    world.post(&format!("/showtimes/{id}/{path}")).token(&world.organizer().await).json(body).send().await
}

async fn get(world: &World, id: &str, path: &str) -> Value {
    world.get(&format!("/showtimes/{id}/{path}")).token(&world.organizer().await).send().await.expect(StatusCode::OK)
}

async fn types(world: &World, id: &str) -> Vec<String> {
    lines(&get(world, id, "ticket-types").await["items"], &["/ticketType", "/name", "/prices/Stalls/amount"])
}

async fn codes(world: &World, id: &str) -> Vec<String> {
    lines(&get(world, id, "promo-codes").await["items"], &["/code", "/percentOff", "/unlocksTicketType", "/maxUses"])
}

fn child() -> Value {
    json!({"name": "Child", "prices": {"Stalls": eur(2_000)}})
}

async fn add_child(world: &World, id: &str) {
    let version = get(world, id, "ticket-types").await["version"].clone();
    post(world, id, "ticket-types", json!({"version": version, "items": [child()]})).await.expect(StatusCode::OK);
}

/// The body of a showtime, and the id of one made from it with these changes.
async fn create(world: &World, changes: Value) -> (Value, String) {
    let token = world.organizer().await;
    let body = planned(world, &token).await;
    let id = created(world, &token, &with(&body, changes)).await;
    (body, id)
}

#[tokio::test(start_paused = true)]
async fn ticket_types_are_validated_and_versioned() {
    let world = World::new();
    let (_, id) = create(&world, json!({})).await;
    let set = async |version: u64, items: Value| {
        post(&world, &id, "ticket-types", json!({"version": version, "items": items})).await
    };
    for (change, code) in [
        (json!({"name": " "}), "out_of_bounds"),
        (json!({"maxPerOrder": 0}), "out_of_bounds"),
        (json!({"prices": {"Stalls": eur(-1)}}), "out_of_bounds"),
        (json!({"prices": {"Stalls": {"amount": 1, "currency": "JPY"}}}), "out_of_bounds"),
        (json!({"prices": {"Roof": eur(1)}}), "no_such_category"),
    ] {
        set(0, json!([with(&child(), change)])).await.expect_problem(422, code);
    }
    set(0, json!([child(), child()])).await.expect_problem(422, "out_of_bounds");
    let saved = set(0, json!([with(&child(), json!({"taxRate": "5.50"}))])).await.expect(StatusCode::OK);
    assert_eq!([&saved["version"], &saved["items"][0]["taxRate"]], [&json!(1), &json!("5.5")]);
    set(0, json!([child()])).await.expect_problem(412, "version_mismatch");
    set(1, json!([])).await.expect_problem(409, "in_use");
    assert_eq!(types(&world, &id).await, ["1 Child 2000"]);
}

#[tokio::test(start_paused = true)]
async fn promo_code_has_exactly_one_valid_effect() {
    let world = World::new();
    let (_, id) = create(&world, json!({})).await;
    let save = async |body: Value| post(&world, &id, "promo-codes", with(&json!({"code": "friends 10"}), body)).await;
    for (body, field) in [
        (json!({}), "percentOff"),
        (json!({"percentOff": 101}), "percentOff"),
        (json!({"percentOff": 5, "amountOff": eur(5)}), "percentOff"),
        (json!({"amountOff": {"amount": 5, "currency": "JPY"}}), "amountOff"),
        (json!({"unlocksTicketType": 1}), "unlocksTicketType"),
        (json!({"percentOff": 5, "code": "no!"}), "code"),
    ] {
        assert_eq!(save(body).await.expect_problem(422, "out_of_bounds")["field"], field);
    }
    assert_eq!(save(json!({"percentOff": 10, "maxUses": 3})).await.expect(StatusCode::OK)["uses"], 0);
    assert_eq!(codes(&world, &id).await, ["FRIENDS10 10 null 3"]);
}

#[tokio::test(start_paused = true)]
async fn forms_apply_types_and_codes_to_all_dates() {
    let world = World::new().with_public_url(ORIGIN);
    let (body, first) = create(&world, json!({})).await;
    let second = created(&world, &world.organizer().await, &with(&body, json!({"startsAt": TWO_DATES[1]}))).await;
    add_child(&world, &second).await;
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = format!("/organiser/showtimes/{first}/pricing");
    let type_action = format!("{page}/type");
    let code_action = format!("{page}/code");

    staff.open(&format!("{page}?new=type")).await;
    let member = |name, price| [("type-name", name), ("type-price-0", price), ("type-audience", "code"), ("all", "1")];
    let [typo, form, stale] = [member("Member", "3o"), member("Member", "30"), member("Friend", "35")]
        .map(|it| staff.fill(&type_action, &it));
    assert_eq!(staff.send("POST", &type_action, typo).await.status, 422);
    for _ in 0..2 {
        assert!(staff.send("POST", &type_action, form.clone()).await.contains("saved this date"));
    }
    staff.submit_ticked(&page.replace("/pricing", "/dates")).await;
    assert_eq!(staff.send("POST", &type_action, stale).await.status, 200);
    assert_eq!(types(&world, &first).await, ["1 Member 3000", "2 Friend 3500"]);
    assert_eq!(types(&world, &second).await, ["1 Child 2000", "2 Member 3000"]);

    staff.open(&format!("{page}?new=code")).await;
    let other = staff.fill(&code_action, &[("promo-code", "CLUB"), ("promo-effect", "percent"), ("promo-value", "5")]);
    let club = [("promo-code", "club"), ("promo-effect", "1"), ("promo-max", "20"), ("all", "1")];
    assert!(staff.submit(&code_action, &club).await.contains("maximum orders"));
    staff.submit_ticked(&page.replace("/pricing", "/dates")).await;
    assert_eq!(staff.send("POST", &code_action, other).await.status, 422);
    assert_eq!(codes(&world, &first).await, ["CLUB null 1 20"]);
    assert_eq!(codes(&world, &second).await, ["CLUB null 2 20"]);

    staff.open(&format!("{page}?code=CLUB")).await;
    let preview = staff.submit(&code_action, &[("end", "1"), ("all", "1")]).await;
    assert!(preview.contains("already exists there"), "{}", preview.html);
    staff.submit_ticked(&page.replace("/pricing", "/dates")).await;
    assert!(get(&world, &second, "promo-codes").await["items"][0]["endsAt"].is_string());
}

#[tokio::test(start_paused = true)]
async fn interrupted_publication_keeps_the_types_of_every_date() {
    let world = World::new();
    let (body, draft) = create(&world, json!({"draft": true, "startsAt": TWO_DATES, "sale": {}})).await;
    add_child(&world, &draft).await;
    world.cluster.unreachable_groups.lock().insert(GroupId(2));
    assert!(post(&world, &draft, "publish", json!({})).await.status.is_server_error());
    world.cluster.unreachable_groups.lock().clear();
    world.advance(Duration::from_secs(5)).await;

    let other = world.another_gateway();
    post(&other, &draft, "publish", json!({})).await.expect(StatusCode::OK);
    let event = other.get(&format!("/events/{}", text(&body["eventId"]))).send().await.expect(StatusCode::OK);
    let ids = lines(&event["showtimes"], &["/showtimeId"]);
    assert_eq!(ids.len(), 2);
    for id in ids {
        assert_eq!(types(&other, &id).await, ["1 Child 2000"]);
    }
}

#[tokio::test(start_paused = true)]
async fn replacement_and_copy_inherit_types_and_codes() {
    let world = World::new();
    let (body, old) = create(&world, json!({})).await;
    add_child(&world, &old).await;
    post(&world, &old, "promo-codes", json!({"code": "KIDS", "unlocksTicketType": 1})).await.expect(StatusCode::OK);
    let new = created(&world, &world.organizer().await, &with(&body, json!({"replaces": [old]}))).await;
    assert_eq!(types(&world, &new).await, ["1 Child 2000"]);
    assert_eq!(codes(&world, &new).await, ["KIDS null 1 null"]);

    let copy = post(&world, &new, "copy", json!({"startsAt": TWO_DATES[1]})).await.expect(StatusCode::CREATED);
    let copy = text(&copy["showtimeId"]);
    post(&world, &copy, "publish", json!({})).await.expect(StatusCode::OK);
    assert_eq!(types(&world, &copy).await, ["1 Child 2000"]);
    assert_eq!(codes(&world, &copy).await.len(), codes(&world, &new).await.len());
}

/// Uploads a seat list with reduced prices to a new draft, and returns the draft's id.
async fn import_seat_list(world: &World) -> String {
    let token = world.organizer().await;
    let id = created(world, &token, &json!({"draft": true})).await;
    let list = "Row;Seat;Category;Price;Concession;Child\n1;1-4;Stalls;45,00 €;30,00;20,00\n";
    let parts = [("key", "1"), ("house", "file"), ("name", "Hall"), ("zone", "Europe/Vienna"), ("file", list)];
    let parts = parts.map(|(name, value)| {
        let file = if name == "file" { "; filename=\"seats.csv\"" } else { "" };
        format!("--x\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n{value}\r\n")
    });
    let call = world.plain("POST", &format!("/organiser/drafts/{id}/house")).token(&token);
    let call = call.header("content-type", "multipart/form-data; boundary=x").body(parts.concat() + "--x--\r\n");
    assert_eq!(call.send().await.status, StatusCode::SEE_OTHER);
    id
}

#[tokio::test(start_paused = true)]
async fn wizard_imports_and_edits_ticket_types() {
    let world = World::new().with_public_url(ORIGIN);
    let id = import_seat_list(&world).await;
    assert_eq!(types(&world, &id).await, ["1 Concession 3000", "2 Child 2000"]);
    let mut staff = signed_in(&world, ORGANISATION).await;
    let step = format!("/organiser/drafts/{id}/prices");
    assert!(staff.open(&step).await.contains("value=\"Concession\""));
    let kept = [("currency", "EUR"), ("price-0", "45"), ("type-0", ""), ("type-1", "Child"), ("type-1-price-0", "15")];
    staff.submit(&step, &[&kept[..], &[("type-2", "Senior"), ("type-2-price-0", "35")][..]].concat()).await;
    assert_eq!(types(&world, &id).await, ["1 Child 1500", "2 Senior 3500"]);
}

#[tokio::test(start_paused = true)]
async fn buyers_read_only_the_public_ticket_types() {
    let world = World::new().with_public_url(ORIGIN);
    let (_, id) = create(&world, json!({})).await;
    let items = [with(&child(), json!({"name": "Crew", "audience": "counter"})), child()];
    post(&world, &id, "ticket-types", json!({"version": 0, "items": items})).await.expect(StatusCode::OK);
    let read = world.get(&format!("/showtimes/{id}/ticket-types")).token(&world.guest().await).send().await;
    assert_eq!(lines(&read.expect(StatusCode::OK)["items"], &["/ticketType", "/name"]), ["2 Child"]);
    assert!(
        signed_in(&world, ORGANISATION)
            .await
            .open(&format!("/api/v1/showtimes/{id}/ticket-types"))
            .await
            .contains("Crew")
    );
}
