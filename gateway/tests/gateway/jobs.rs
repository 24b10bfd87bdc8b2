//! Every change finishes, although its client hangs up or its gateway dies.

use crate::sales::concurrent_edits::with;
use crate::support::browser::{ORIGIN, signed_in};
use crate::support::checkout::hold;
use crate::support::performance::{Performance, seat};
use crate::support::shop::{lines, text};
use crate::support::{InjectedFault, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{sleep, timeout};
use vestibule_engine::ShowtimeId;

fn tax_terms(rate: &str) -> Value {
    json!({"seller": "Theatre Royal Ltd", "address": "Cork", "prefix": "TR", "rate": rate})
}

fn postponement() -> Value {
    json!({"startsAt": "2027-01-24T19:30:00Z", "reason": "Illness"})
}

/// A replaced sale and its successor, with every setting that a job changes, a guest inside and an awaited transfer.
async fn busy_performance() -> Performance {
    busy_performance_in(World::new()).await
}

async fn busy_performance_in(world: World) -> Performance {
    let mut it = Performance::open(world.with_public_url(ORIGIN)).await;
    it.ok("POST /tax", tax_terms("19")).await;
    it.ok("PATCH /seller", json!({"accountHolder": "Theatre Royal Ltd", "iban": "DE89370400440532013000"})).await;
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [{"name": "Child", "prices": {"Stalls": eur(1_000)}}]}))
        .await;
    it.ok("POST ~/promo-codes", json!({"code": "ONCE", "percentOff": 50, "maxUses": 1})).await;
    it.scan(&it.sell(seat(1)).await.1, "first").await;
    it.replace().await;
    it.ok("POST ~/transfer", json!({"days": 30, "until": "2026-12-10T00:00:00Z"})).await;
    it.ok("PATCH ~/returns", json!({"until": "2026-12-20T00:00:00Z"})).await;
    it.ok("POST ~/scanners", json!({"door": "North"})).await;
    let (guest, held) = hold(&it.world, &it.sales[1], seat(2)).await;
    let order = json!({"holdId": held.json()["holdId"], "email": "ann@example.org"});
    let order = it.world.api(&guest, "POST /orders", order).await.expect(StatusCode::CREATED);
    let pay = format!("POST /orders/{}/payments", text(&order["orderId"]));
    assert!(it.world.api(&guest, &pay, json!({"method": {"type": "transfer"}})).await.status.is_success());
    it
}

/// What a new gateway tells staff about all sales and orders.
async fn public_state(it: &mut Performance) -> Vec<String> {
    it.world = it.world.another_gateway();
    let mut state = vec![it.get("/tax").await.to_string(), it.get("/jobs").await.to_string()];
    state.extend(lines(&it.get("/orders").await["items"], &["/orderId", "/state", "/email", "/payBy"]));
    for id in [it.sales.clone(), lines(&it.get("/showtimes").await["items"], &["/showtimeId"])].concat() {
        let showtime = it.get(&format!("/showtimes/{id}")).await;
        state.push(format!("{id}: {} {} {}", showtime["startsAt"], showtime["state"], showtime["cancellation"]));
        state.push(it.get(&format!("/showtimes/{id}/seats")).await["counts"].to_string());
        for part in ["sale", "transfer", "returns", "blocks", "ticket-types", "promo-codes", "scanners", "arrivals"] {
            state.push(format!("{id}/{part}: {}", it.get(&format!("/showtimes/{id}/{part}")).await));
        }
    }
    state
}

/// Lets a new gateway finish all jobs. The cluster's clock stands still meanwhile.
pub(crate) async fn recover(world: &World) -> World {
    world.cluster.down.store(false, Ordering::SeqCst);
    let other = world.another_gateway();
    let token = other.organizer().await;
    let is_finished =
        async || other.plain("GET", "/api/v1/jobs").token(&token).send().await.json()["items"] == json!([]);
    let finished = async {
        while !is_finished().await {
            sleep(Duration::from_secs(1)).await;
        }
    };
    tokio::select! {
        () = other.gateway.finish_jobs() => unreachable!("it never returns"),
        finished = timeout(Duration::from_secs(120), finished) => finished.expect("a job is stuck"),
    }
    other
}

/// Kills the gateway after each command of a request, and loses each command. Nobody retries, but the result must be
/// that of an uninterrupted request.
async fn check_interruptions(commands_min: u32, request: impl AsyncFn(&Performance) -> (String, Value)) {
    let run = async |fault: Option<(u32, InjectedFault)>| {
        let mut it = busy_performance().await;
        let (route, body) = request(&it).await;
        *it.world.cluster.injected_fault.lock() = fault;
        let response = it.send(&route, body).await;
        assert!(fault.is_some() || response.status.is_success(), "{}", response.json());
        if it.world.cluster.injected_fault.lock().take().is_some() {
            return None;
        }
        recover(&it.world).await;
        Some(public_state(&mut it).await)
    };
    let wanted = run(None).await.unwrap();
    assert_ne!(run(Some((0, InjectedFault::LostCommand))).await.unwrap(), wanted, "the request changes nothing");
    for (first, fault) in [(0, InjectedFault::Crash), (1, InjectedFault::LostCommand)] {
        let mut commands = first;
        while let Some(state) = run(Some((commands, fault))).await {
            assert_eq!(state.len(), wanted.len(), "{fault:?} at command {commands}");
            state
                .iter()
                .zip(&wanted)
                .for_each(|(is, wanted)| assert_eq!(is, wanted, "{fault:?} at command {commands}"));
            commands += 1;
        }
        assert!(commands >= commands_min, "the request took only {commands} commands");
    }
}

#[tokio::test(start_paused = true)]
async fn interrupted_publication_is_finished() {
    check_interruptions(7, async |it| ("POST /showtimes".to_owned(), it.replacement())).await;
}

#[tokio::test(start_paused = true)]
async fn interrupted_addition_of_a_date_is_finished() {
    check_interruptions(5, async |it| {
        let draft = it.ok("POST ~/copy", json!({"startsAt": "2026-12-26T19:30:00Z"})).await;
        (format!("POST /showtimes/{}/publish", text(&draft["showtimeId"])), json!({}))
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn interrupted_move_is_finished() {
    check_interruptions(5, async |_| ("POST ~/move".to_owned(), postponement())).await;
}

#[tokio::test(start_paused = true)]
async fn interrupted_cancellation_is_finished() {
    check_interruptions(4, async |_| ("POST ~/cancel".to_owned(), json!({"reason": "Storm"}))).await;
}

#[tokio::test(start_paused = true)]
async fn interrupted_change_of_tax_terms_is_finished() {
    check_interruptions(3, async |_| ("POST /tax".to_owned(), tax_terms("7"))).await;
}

#[tokio::test(start_paused = true)]
async fn interrupted_erasure_is_finished() {
    check_interruptions(3, async |it| {
        it.ok(&format!("PATCH /orders/{}", it.sell(seat(3)).await.0), json!({"email": "bob@example.org"})).await;
        ("POST /erasures".to_owned(), json!({"email": "bob@example.org"}))
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn erasure_that_awaits_a_payment_is_not_stuck() {
    let it = busy_performance().await;
    it.ok("POST /erasures", json!({"email": "ann@example.org"})).await;
    let _ = timeout(Duration::from_secs(60), it.world.gateway.finish_jobs()).await;
    assert_eq!(it.get("/jobs").await["items"][0]["kind"], "erase");
    assert!(it.world.gateway.metrics().contains("vestibule_gateway_jobs_unfinished 0\n"));
}

#[tokio::test(start_paused = true)]
async fn write_finishes_after_its_client_hangs_up() {
    let it = busy_performance().await;
    *it.world.cluster.latency.lock() = Duration::from_secs(1);
    assert!(timeout(Duration::from_millis(2_500), it.send("POST ~/move", postponement())).await.is_err());
    assert_eq!(it.get("~/sale").await["closesAt"], "2026-12-24T19:30:00Z");
    // No gateway looks for jobs here.
    let finished = async {
        while it.get("/jobs").await["items"] != json!([]) {
            sleep(Duration::from_millis(100)).await;
        }
    };
    timeout(crate::support::config().request_timeout, finished).await.expect("the request finishes its own job");
    assert_eq!(it.get("~/sale").await["closesAt"], "2027-01-24T19:30:00Z");
}

#[tokio::test(start_paused = true)]
async fn new_date_moves_every_deadline() {
    let it = busy_performance().await;
    // The second move first finishes the interrupted one.
    *it.world.cluster.injected_fault.lock() = Some((0, InjectedFault::LostReply));
    it.send("POST ~/move", with(&postponement(), json!({"startsAt": "2026-12-30T19:30:00Z"}))).await;
    it.ok("POST ~/move", postponement()).await;
    assert_eq!(it.get("~/sale").await["closesAt"], "2027-01-24T19:30:00Z");
    assert_eq!(it.get("~/returns").await["until"], "2027-01-20T00:00:00Z");
    assert!(it.get("~/transfer").await.to_string().contains("2027-01-10T00:00:00Z"));
    assert_eq!(it.get("~/scanners").await["items"][0]["expiresAt"], "2027-01-27T19:30:00Z");
}

#[tokio::test(start_paused = true)]
async fn move_first_finishes_the_interrupted_move_of_a_replaced_sale() {
    let mut it = Performance::open(World::new()).await;
    it.ok("PATCH ~/returns", json!({"until": "2026-12-20T00:00:00Z"})).await;
    let first = json!({"startsAt": "2026-12-30T19:30:00Z"});
    *it.world.cluster.injected_fault.lock() = Some((0, InjectedFault::LostReply));
    it.send("POST ~/move", with(&postponement(), first.clone())).await;
    it.sales.push(text(&it.ok("POST /showtimes", with(&it.replacement(), first)).await["showtimeId"]));
    it.ok("POST ~/move", postponement()).await;
    assert_eq!(it.get(&format!("/showtimes/{}/returns", it.sales[0])).await["until"], "2027-01-20T00:00:00Z");
}

#[tokio::test(start_paused = true)]
async fn staff_and_operators_see_a_stuck_job() {
    // In the data of 0.5.0, a replacement is in another group than the sale that it replaces.
    let it = busy_performance_in(World::at_level(5)).await;
    it.world.cluster.raise_to(vestibule_engine::LEVEL_MAX);
    let dead = it.sales[0].parse::<ShowtimeId>().unwrap().group();
    *it.world.cluster.injected_fault.lock() = Some((0, InjectedFault::LostReply));
    it.send("POST ~/cancel", json!({"reason": "Storm"})).await;
    assert_eq!(
        it.get("/jobs").await["items"],
        json!([{"kind": "cancel", "createdAt": "2026-11-20T09:00:00Z", "showtimeIds": [it.sales[1], it.sales[0]]}])
    );
    assert!(signed_in(&it.world, "Theatre Royal").await.open("/organiser").await.contains("Cancellation, <bdi>Hamlet"));

    it.world.cluster.unreachable_groups.lock().insert(dead);
    it.world.jump(Duration::from_secs(400));
    let _ = timeout(Duration::from_secs(60), it.world.gateway.finish_jobs()).await;
    assert_eq!(it.get("~").await["cancellation"]["reason"], "Storm", "the healthy group does not wait");
    for line in ["vestibule_gateway_jobs_unfinished 1\n", "vestibule_gateway_oldest_job_age_seconds 400\n"] {
        assert!(it.world.gateway.metrics().contains(line), "{line}");
    }
    it.world.cluster.unreachable_groups.lock().clear();
    let _ = timeout(Duration::from_secs(60), it.world.gateway.finish_jobs()).await;
    assert!(it.world.gateway.metrics().contains("vestibule_gateway_oldest_job_age_seconds 0\n"));
}

#[tokio::test(start_paused = true)]
async fn interrupted_change_of_other_dates_is_finished() {
    check_interruptions(4, async |it| {
        for date in ["2026-12-26T19:30:00Z", "2026-12-27T19:30:00Z"] {
            crate::sales::runs::add_date(it, date).await;
        }
        it.ok("POST ~/promo-codes", json!({"code": "LATER", "percentOff": 5})).await;
        ("POST ~/copy-settings".to_owned(), crate::sales::runs::all_differences(it).await)
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn interrupted_plan_correction_is_finished() {
    check_interruptions(3, async |it| {
        (crate::inventory::plan_corrections::route(it), json!({"seats": ["Stalls-B-1"], "remove": true}))
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn interrupted_time_zone_correction_is_finished() {
    check_interruptions(4, async |it| {
        (format!("POST /venues/{}/time-zone", text(&it.body["venueId"])), json!({"timeZone": "Europe/Berlin"}))
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn replacement_of_a_sale_whose_move_was_interrupted_closes_at_the_new_start() {
    let mut interrupted = 0;
    for commands in 0..3 {
        let mut it = Performance::open(World::new()).await;
        *it.world.cluster.injected_fault.lock() = Some((commands, InjectedFault::Crash));
        it.send("POST ~/move", postponement()).await;
        *it.world.cluster.injected_fault.lock() = None;
        it.world.cluster.down.store(false, Ordering::SeqCst);
        it.world = it.world.another_gateway();
        if it.get("/jobs").await["items"] == json!([]) {
            continue;
        }
        interrupted += 1;

        it.body["startsAt"] = postponement()["startsAt"].take();
        it.replace().await;
        assert_eq!(it.get("~/sale").await["closesAt"], "2027-01-24T19:30:00Z", "crash at command {commands}");
    }
    assert!(interrupted > 0, "no crash left a job open");
}
