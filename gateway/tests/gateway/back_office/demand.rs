//! Demand statistics: the conversion funnel and sales speed.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

fn with_queue() -> Value {
    let admission = json!({"ratePerMinute": 600, "maxActive": 2, "claimSeconds": 30, "sessionSeconds": 120});
    json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z", "holdSeconds": 60, "admission": admission})
}

async fn hold(world: &World, showtime: &str, token: &str, wish: Value) -> String {
    let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(token).key(&wish.to_string().replace('"', ""));
    hold.json(wish).send().await.expect(StatusCode::CREATED)["holdId"].as_str().unwrap().to_owned()
}

async fn order(world: &World, token: &str, hold: &str) -> String {
    let order = world
        .post("/orders")
        .token(token)
        .key(hold)
        .json(json!({"holdId": hold, "email": format!("{hold}@example.org")}));
    order.send().await.expect(StatusCode::CREATED)["orderId"].as_str().unwrap().to_owned()
}

async fn pay(world: &World, token: &str, order: &str) {
    let pay = world.post(&format!("/orders/{order}/payments")).token(token).key(order);
    pay.json(json!({"method": {"type": "card", "token": "tok_ok"}})).send().await.expect(StatusCode::OK);
}

async fn buy(world: &World, showtime: &str, token: &str, wish: Value) -> String {
    let order = order(world, token, &hold(world, showtime, token, wish).await).await;
    pay(world, token, &order).await;
    order
}

/// Lets time pass in small steps, so that the timers of the gateway run in between.
async fn wait(world: &World, seconds: u32) {
    for _ in 0..seconds {
        world.advance(Duration::from_secs(1)).await;
    }
}

/// A new guest's token, and the path of their ticket.
async fn join(world: &World, showtime: &str) -> (String, String) {
    let guest = world.guest().await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let ticket = world.post(&entries).token(&guest).send().await.expect(StatusCode::CREATED);
    (guest, format!("{entries}/{}", ticket["ticketId"].as_str().unwrap()))
}

async fn leave(world: &World, token: &str, ticket: &str) {
    assert!(world.call("DELETE", ticket).token(token).send().await.status.is_success());
}

async fn get_stats(world: &World, showtime: &str) -> Value {
    let token = world.organizer().await;
    world.get(&format!("/showtimes/{showtime}/figures")).token(&token).send().await.expect(StatusCode::OK)
}

/// Each step as `name reached still gave-up`.
fn steps(stats: &Value) -> Vec<String> {
    let step =
        |it: &Value| format!("{} {} {} {}", it["step"].as_str().unwrap(), it["reached"], it["still"], it["gaveUp"]);
    stats["steps"].as_array().unwrap().iter().map(step).collect()
}

#[tokio::test(start_paused = true)]
async fn funnel_counts_each_ticket_once_at_its_last_step() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(with_queue()).await;
    let seat = |seat: &str| json!({"seats": [seat]});
    let (access, _, admission) = world.admitted(&showtime).await;
    let paid = order(&world, &access, &hold(&world, &showtime, &admission, seat("Stalls-B-1")).await).await;
    pay(&world, &access, &paid).await;
    // One buyer holds a seat twice without ordering, and another never pays.
    let (access, _, admission) = world.admitted(&showtime).await;
    let first = hold(&world, &showtime, &admission, seat("Stalls-A-1")).await;
    assert!(world.call("DELETE", &format!("/holds/{first}")).token(&access).send().await.status.is_success());
    hold(&world, &showtime, &admission, seat("Stalls-A-3")).await;
    let (access, _, admission) = world.admitted(&showtime).await;
    order(&world, &access, &hold(&world, &showtime, &admission, seat("Circle-A-1")).await).await;
    // The capacity is two, so these buyers wait.
    join(&world, &showtime).await;
    let (guest, ticket) = join(&world, &showtime).await;
    leave(&world, &guest, &ticket).await;
    assert_eq!(
        steps(&get_stats(&world, &showtime).await),
        ["queued 5 1 1", "called 3 0 0", "entered 3 0 0", "chose 3 1 0", "ordered 2 1 0", "paid 1 0 0"]
    );

    // All deadlines pass, and the waiting buyer misses their turn. Then one buyer only browses, and another is called.
    wait(&world, 1_200).await;
    let (access, ticket, _) = world.admitted(&showtime).await;
    leave(&world, &access, &format!("/showtimes/{showtime}/queue/entries/{ticket}")).await;
    join(&world, &showtime).await;
    world.advance(Duration::from_secs(2)).await;
    let counted = get_stats(&world, &showtime).await;
    assert_eq!(
        steps(&counted),
        ["queued 7 0 1", "called 6 1 1", "entered 4 0 1", "chose 3 0 1", "ordered 2 0 1", "paid 1 0 0"]
    );

    world.cluster.restore(world.cluster.back_up(), 2);
    assert_eq!(get_stats(&world.another_gateway(), &showtime).await, counted, "the statistics survive a restore");

    let mut office = signed_in(&world, "Theatre Royal").await;
    let page = office.open(&format!("/organiser/showtimes/{showtime}/figures")).await;
    assert!(page.contains("Abandoned basket") && page.contains("14% of the queue"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn rejoining_after_missed_turn_is_not_abandonment() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(with_queue()).await;
    let (guest, _) = join(&world, &showtime).await;
    wait(&world, 60).await;
    assert_eq!(steps(&get_stats(&world, &showtime).await)[..2], ["queued 1 0 0", "called 1 0 1"]);
    let again = world.post(&format!("/showtimes/{showtime}/queue/entries")).token(&guest).send().await;
    assert!(again.status.is_success());
    world.advance(Duration::from_secs(2)).await;
    assert_eq!(steps(&get_stats(&world, &showtime).await)[..2], ["queued 1 0 0", "called 1 1 0"]);
}

#[tokio::test(start_paused = true)]
async fn shows_are_compared_by_how_fast_they_sold() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({"method": "passthrough"});
    let fast = world.showtime(sale.clone()).await;
    let slow = world.showtime(sale).await;
    let token = world.organizer().await;
    assert!(world.post(&format!("/showtimes/{fast}/queue/open")).token(&token).send().await.status.is_success());
    // Of 15 places, 4 sell after a minute (two orders by one buyer) and 9 after half an hour. One more is sold and
    // refunded.
    world.advance(Duration::from_secs(60)).await;
    let ann = world.guest().await;
    buy(&world, &fast, &ann, json!({"seats": ["Stalls-B-1", "Stalls-B-2", "Stalls-B-3"]})).await;
    buy(&world, &fast, &ann, json!({"seats": ["Circle-A-1"]})).await;
    world.advance(Duration::from_secs(29 * 60)).await;
    buy(&world, &fast, &world.guest().await, json!({"area": "Standing", "quantity": 5})).await;
    let refunded = buy(&world, &fast, &world.guest().await, json!({"seats": ["Circle-A-4"]})).await;
    let token = world.organizer().await;
    let refund = world.post(&format!("/orders/{refunded}/refunds")).token(&token).key("back");
    assert!(refund.json(json!({"reason": "ill"})).send().await.status.is_success());

    let both = format!("/api/v1/figures?showtimeIds={fast},{slow}");
    let found = world.get(&both).token(&token).send().await.expect(StatusCode::OK);
    let one = &found["items"][0];
    let other = &found["items"][1];
    assert_eq!(steps(one), ["ordered 3 0 0", "paid 3 0 0"]);
    let each = |list: &Value, name: &str| Value::from_iter(list.as_array().unwrap().iter().map(|it| it[name].clone()));
    assert_eq!((&one["sold"], &one["forSale"], &one["net"]), (&json!(9), &json!(15), &eur(30_000)));
    assert_eq!(each(&one["soldWithin"], "quantity"), json!([4, 9, 9]));
    assert_eq!(each(&one["soldAfter"], "seconds"), json!([60, 1_800, null, null]));
    assert_eq!((&other["sold"], &other["openedAt"]), (&json!(0), &Value::Null));

    let file = world.get(&format!("{both}&format=csv")).token(&token).send().await;
    let text = String::from_utf8(file.body.to_vec()).unwrap();
    let line = r#","","","","",3,3,"","","","",0,0,0,15,9,4,9,9,1,30,"","",325.00,0.00,300.00,"EUR",25.00,0.00"#;
    assert!(text.lines().nth(1).unwrap().ends_with(line) && text.lines().count() == 3, "{text}");

    let mut office = signed_in(&world, "Theatre Royal").await;
    let page = office.open("/organiser/figures").await;
    assert!(page.contains("30 minutes") && page.html.matches(" checked>").count() == 2, "{}", page.html);
    assert!(!office.open(&format!("/organiser/figures?show={slow}")).await.contains("30 minutes"));

    // Other organisations cannot see the statistics.
    let mut stranger = signed_in(&world, "Other organisation").await;
    assert!(!stranger.open(&format!("/organiser/figures?show={fast}")).await.contains("Hamlet"));
    assert_eq!(stranger.open(&format!("/organiser/showtimes/{fast}/figures")).await.status, 403);
    assert_eq!(stranger.open(&both).await.status, 403);
    let many = format!("/api/v1/figures?showtimeIds={}", [&*fast; 21].join(","));
    world.get(&many).token(&token).send().await.expect_problem(422, "out_of_bounds");
    assert_eq!(
        world.get("/api/v1/figures?showtimeIds=hamlet").token(&token).send().await.status,
        StatusCode::BAD_REQUEST
    );
}
