//! Event search: served from the gateway's catalogue cache, with bounded queries.

use crate::support;
use crate::support::World;
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use std::time::Duration;

async fn announce(world: &World, title: &str) -> String {
    let token = world.organizer().await;
    let event = world.post("/events").token(&token).json(json!({"title": title, "city": "Linz"})).send().await;
    event.expect(StatusCode::CREATED)["eventId"].as_str().unwrap().to_owned()
}

async fn titles(world: &World, search: &str) -> Vec<String> {
    let found = world.get(&format!("/events{search}")).send().await.expect(StatusCode::OK);
    found["items"].as_array().unwrap().iter().map(|event| event["title"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test(start_paused = true)]
async fn long_searches_are_accepted() {
    let world = World::new();
    announce(&world, "Aida").await;
    let longest = "a+".repeat(497) + "aid%C3%A0";
    assert_eq!(titles(&world, &format!("?q={longest}")).await, ["Aida"]);
    for field in ["q", "city", "category"] {
        let query = format!("?{field}={}", "a+".repeat(20_000));
        assert_eq!(titles(&world, &query).await, [""; 0], "{field}");
        let page = world.get(&format!("/{query}")).header("accept", "text/html").send().await;
        assert_eq!(page.status, StatusCode::OK, "{field}");
    }
}

#[tokio::test(start_paused = true)]
async fn searches_do_not_reach_the_directory() {
    let world = World::new();
    for title in ["Aida", "Tosca", "Norma"] {
        announce(&world, title).await;
    }
    assert_eq!(titles(&world, "?q=linz").await, ["Aida", "Tosca", "Norma"]);
    let before = world.cluster.queries.load(Ordering::SeqCst);
    for (search, found) in [("", 3), ("?q=os", 1), ("?city=LINZ&q=a", 3), ("?limit=2", 2), ("?q=faust", 0)] {
        for _ in 0..50 {
            assert_eq!(titles(&world, search).await.len(), found, "{search}");
        }
    }
    assert_eq!(world.cluster.queries.load(Ordering::SeqCst), before);
}

#[tokio::test(start_paused = true)]
async fn search_reflects_changes() {
    let world = World::new();
    let other = world.another_gateway();
    let aida = announce(&world, "Aida").await;
    assert_eq!(titles(&other, "").await, ["Aida"]);

    // A change is visible immediately on the gateway that made it, and shortly afterwards on others.
    let token = world.organizer().await;
    let path = format!("/events/{aida}");
    let patch = json!({"title": "Aïda"});
    world.call("PATCH", &path).token(&token).json(patch).send().await.expect(StatusCode::OK);
    announce(&world, "Tosca").await;
    assert_eq!(titles(&world, "").await, ["Aïda", "Tosca"]);
    world.advance(Duration::from_millis(300)).await;
    assert_eq!(titles(&other, "").await, ["Aïda", "Tosca"]);
    assert_eq!(titles(&other, "?q=aida").await, ["Aïda"]);
    world.call("DELETE", &path).token(&token).send().await;
    assert_eq!(titles(&world, "").await, ["Tosca"]);

    // A day without a showtime has no events.
    assert_eq!(titles(&world, "?from=2026-12-24").await, Vec::<String>::new());
    world.showtime(json!({"method": "passthrough"})).await;
    assert_eq!(titles(&world, "?from=2026-12-24&to=2026-12-24").await, ["Hamlet"]);
    assert_eq!(titles(&world, "?from=2026-12-25").await, Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn directory_outage_serves_stale_cache_with_age() {
    let world = World::new();
    announce(&world, "Aida").await;
    let fresh = world.get("/events").send().await;
    assert_eq!(fresh.headers.get("age"), None);

    world.cluster.down.store(true, Ordering::SeqCst);
    world.advance(Duration::from_secs(60)).await;
    let old = world.get("/events?q=aida").send().await;
    assert_eq!(old.headers["age"], "60");
    assert_eq!(old.expect(StatusCode::OK)["items"][0]["title"], Value::from("Aida"));

    // A gateway with a cold cache returns an error.
    let cold = world.another_gateway().get("/events").send().await;
    assert_eq!(cold.status, StatusCode::SERVICE_UNAVAILABLE);
}

#[tokio::test(start_paused = true)]
async fn search_uses_venue_day_and_name_and_sorts_by_date() {
    let world = World::new();
    let token = world.organizer().await;
    let post = async |path: &str, body| world.post(path).token(&token).json(body).send().await;
    let mut test_venue = support::venue();
    test_venue["name"] = "Kölner Hall".into();
    test_venue["timeZone"] = "America/New_York".into();
    let test_venue = post("/venues", test_venue).await.expect(StatusCode::CREATED);
    for (title, starts_at) in
        [("Over", "2026-11-20T12:00:00Z"), ("Gala", "2027-01-01T01:00:00Z"), ("Soon", "2026-12-01T01:00:00Z")]
    {
        let event = post("/events", json!({"title": title})).await.expect(StatusCode::CREATED);
        let prices = json!({"Stalls": support::eur(1), "Circle": support::eur(1)});
        let show = json!({"eventId": event["eventId"], "venueId": test_venue["venueId"], "startsAt": starts_at, "prices": prices});
        post("/showtimes", show).await.expect(StatusCode::CREATED);
    }
    post("/events", json!(["A list", "is no event"])).await.expect_problem(400, "malformed_request");
    world.jump(std::time::Duration::from_secs(86_400));

    // One event per page, to check the order across pages.
    let titles = async |query: &str| {
        let mut titles = Vec::new();
        let mut cursor = String::new();
        loop {
            let page = world.get(&format!("/events?limit=1&{query}{cursor}")).send().await.expect(StatusCode::OK);
            titles.extend(page["items"][0]["title"].as_str().map(str::to_owned));
            let Some(next) = page["nextCursor"].as_str() else { return titles.join(" ") };
            cursor = format!("&cursor={next}");
        }
    };
    assert_eq!(titles("from=2026-12-31&to=2026-12-31").await, "Gala");
    assert_eq!(titles("from=2027-01-01").await, "");
    assert_eq!(titles("q=koelner+gala").await, "Gala");
    assert_eq!(titles("order=next").await, "Soon Gala Over");
}
