//! Runs the load generator against a correct server, an unreliable server, and servers that each violate one rule, to
//! show that every check can fail.

use crate::fake_gateway::{FakeGateway, Fault, Settings};
use futures::stream::{self, StreamExt};
use indicatif::ProgressBar;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use vestibule_client::Client;
use vestibule_client::rush::{Absences, Outcome, RushOptions, RushReport, run, run_ramped, run_with};

fn options(buyers: u32) -> RushOptions {
    RushOptions {
        buyers,
        concurrency: 32,
        abandon: 0.2,
        decline: 0.1,
        seed: 11,
        wait_expiry: Duration::from_secs(15),
        time_limit: Duration::from_secs(60),
        outage_max: Duration::from_secs(5),
        staleness_max: Duration::from_millis(400),
        ..RushOptions::new("showtime_1".into())
    }
}

async fn rush(gateway: &FakeGateway, options: RushOptions) -> RushReport {
    let client = Client::new([&gateway.url], options.client_settings(), options.seed).unwrap();
    run(client, options, ProgressBar::hidden()).await.unwrap()
}

fn violated(report: &RushReport) -> BTreeSet<&'static str> {
    report.violations.iter().map(|violation| violation.check).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn correct_server_passes_all_checks() {
    let gateway = FakeGateway::start(Settings { seats: 300, ..Settings::default() }).await;
    let report = rush(&gateway, options(400)).await;
    assert!(report.is_clean(), "{report}");
    // All buyers were queued at once, with only 32 requests in flight and 50 buyers admitted at a time.
    assert!(gateway.peak_queue_len() > 200, "{}", gateway.peak_queue_len());
    for check in &report.checks {
        assert!(check.looked_at > 0, "a check examined nothing: {report}");
    }
    assert_eq!(report.outcomes.values().sum::<u64>(), 400);
    for outcome in [
        Outcome::Bought,
        Outcome::BoughtAfterDecline,
        Outcome::Canceled,
        Outcome::Released,
        Outcome::Vanished,
        Outcome::SoldOut,
    ] {
        assert!(report.outcomes.contains_key(&outcome), "{outcome:?}: {report}");
    }
    let after = report.seats.after;
    assert_eq!((after.sold, after.available, after.held, after.blocked), (301, 0, 0, 1), "{report}");
    assert!(report.conflicts > 0, "{report}");
    assert_eq!(gateway.requests()["POST showtimes queue entries"], 400);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_leave_a_queue_that_will_not_sell_the_remaining_seats() {
    for shortage in ["onlyAccessible", "capReached"] {
        let settings = Settings { active_max: 0, shortage: Some(shortage), ..Settings::default() };
        let report = rush(&FakeGateway::start(settings).await, options(10)).await;
        assert_eq!(report.outcomes.get(&Outcome::SoldOut), Some(&10), "{shortage}: {report}");
    }
}

/// Runs a load test with many dropouts, against a server whose queue skips inactive buyers.
async fn rush_with_dropouts(fault: Fault) -> RushReport {
    let claim_ttl = Duration::from_secs(1);
    let silence_max = Duration::from_millis(700);
    let settings = Settings {
        seats: 300,
        active_max: 20,
        calls_per_ms: 0.04,
        claim_ttl,
        idle_timeout: silence_max,
        fault,
        ..Settings::default()
    };
    let gateway = FakeGateway::start(settings).await;
    let options = options(250);
    let mut absences = Absences::default();
    absences.gone = 0.2;
    absences.leave = 0.1;
    absences.late = 0.1;
    let client = Client::new([&gateway.url], options.client_settings(), options.seed).unwrap();
    run_with(client, options, absences, ProgressBar::hidden()).await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn dropouts_and_late_buyers_pass_all_checks() {
    let report = rush_with_dropouts(Fault::None).await;
    assert!(report.is_clean(), "{report}");
    let share = |outcome| report.outcomes.get(&outcome).copied().unwrap_or(0);
    assert!((30..70).contains(&share(Outcome::Gone)) && (10..45).contains(&share(Outcome::Left)), "{report}");
    assert_eq!(share(Outcome::Missed), 0, "{report}");
    let late = report.checks.iter().find(|check| check.check == "who missed a call is called next").unwrap();
    assert!(late.looked_at > 5, "{report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_lost_position_of_late_buyer_is_detected() {
    let report = rush_with_dropouts(Fault::LosesPositions).await;
    assert!(violated(&report).contains("a ticket keeps its number and place"), "{report}");
    let report = rush_with_dropouts(Fault::SkipsRejoinedBuyers).await;
    assert!(violated(&report).contains("who missed a call is called next"), "{report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn transient_errors_cause_no_violations() {
    let settings = Settings { seats: 200, fail_every: 7, ..Settings::default() };
    let gateway = FakeGateway::start(settings).await;
    let report = rush(&gateway, options(300)).await;
    assert!(report.is_clean(), "{report}");
    assert!(report.http.turned_away > 50 && report.http.unanswered > 50, "{report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sale_without_queue_passes_all_checks() {
    let gateway = FakeGateway::start(Settings { method: "passthrough", ..Settings::default() }).await;
    let report = rush(&gateway, options(100)).await;
    assert!(report.is_clean(), "{report}");
    assert!(!gateway.requests().contains_key("POST showtimes queue entries"));
    assert_eq!(report.seats.after.available + report.seats.after.sold, 101);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ramped_buyers_return_to_a_gateway_that_dropped_one_connection() {
    let gateway = FakeGateway::start(Settings::default()).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let first = format!("http://{}", listener.local_addr().unwrap());
    let target = gateway.url.replace("http://", "");
    let posts = Arc::new(AtomicUsize::new(0));
    let counted = posts.clone();
    // This proxy drops its first connection, and counts the later ones that a buyer opens.
    tokio::spawn(async move {
        drop(listener.accept().await);
        while let Ok((mut from, _)) = listener.accept().await {
            let mut to = TcpStream::connect(&target).await.unwrap();
            let counted = counted.clone();
            tokio::spawn(async move {
                let mut start = [0];
                from.peek(&mut start).await?;
                counted.fetch_add(usize::from(start == *b"P"), Ordering::Relaxed);
                tokio::io::copy_bidirectional(&mut from, &mut to).await
            });
        }
    });
    let options = options(50);
    let mut settings = options.client_settings();
    settings.idle_connections_max = 0;
    let clients = vec![Client::new([&first, &gateway.url], settings, 1).unwrap()];
    let ramp = Duration::from_secs(3);
    let report = run_ramped(clients, options, ramp, Arc::default(), ProgressBar::hidden()).await.unwrap();
    assert!(report.http.failovers >= 1 && posts.load(Ordering::Relaxed) > 0, "{report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_fail_over_from_dead_gateway() {
    let gateway = FakeGateway::start(Settings::default()).await;
    let options = options(50);
    let urls = ["http://127.0.0.1:1", &gateway.url];
    let client = Client::new(urls, options.client_settings(), 1).unwrap();
    let report = run(client, options, ProgressBar::hidden()).await.unwrap();
    assert!(report.is_clean(), "{report}");
    assert!(report.http.failovers >= 1, "{report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unexpired_holds_are_reported_but_not_violations() {
    let gateway =
        FakeGateway::start(Settings { seats: 400, hold_ttl: Duration::from_secs(300), ..Settings::default() }).await;
    let report = rush(&gateway, RushOptions { wait_expiry: Duration::ZERO, ..options(100) }).await;
    assert!(report.is_clean(), "{report}");
    assert!(report.seats.holds_still_running > 0 && report.seats.after.held > 0, "{report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn holds_extended_by_an_outage_are_not_overdue() {
    let settings = Settings { seats: 400, hold_extension: Duration::from_secs(7), ..Settings::default() };
    let gateway = FakeGateway::start(settings).await;
    let report = rush(&gateway, options(100)).await;
    assert!(report.is_clean(), "{report}");
    let expiry = report.checks.iter().find(|check| check.check == "holds expire when they should").unwrap();
    assert!(expiry.looked_at > 0, "{report}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn time_limit_stops_queued_buyers() {
    let gateway = FakeGateway::start(Settings { calls_per_ms: 0.02, ..Settings::default() }).await;
    let report = rush(&gateway, RushOptions { time_limit: Duration::from_secs(2), ..options(200) }).await;
    assert_eq!(violated(&report), ["every buyer comes to an end"].into(), "{report}");
    assert_eq!(report.outcomes.values().sum::<u64>(), 200);
}

/// The injected faults, each with the checks that must detect it.
const FAULTS: &[(Fault, &[&str])] = &[
    (Fault::SellsTwice, &["a seat is in one order", "a seat is in one hold at a time"]),
    (Fault::ShufflesPositions, &["places follow numbers"]),
    (Fault::ShufflesNumbers, &["numbers follow the order of joining"]),
    (Fault::RepeatsNumbers, &["every number and place is given once"]),
    (Fault::AcceptsAnyToken, &["seats open to admitted buyers only"]),
    (Fault::AcceptsTicketTokens, &["seats open to admitted buyers only"]),
    (Fault::CallsOutOfTurn, &["who shops was called", "nobody is called before a smaller place"]),
    (Fault::RewindsCursor, &["the cursor never goes back"]),
    (Fault::MovesPositions, &["a ticket keeps its number and place"]),
    (Fault::LosesSales, &["sold is what was paid"]),
    (Fault::LosesOrders, &["a paid order has its seats"]),
    (Fault::ShrinksOrders, &["a paid order has its seats"]),
    (Fault::SellsUnpaid, &["sold is what was paid"]),
    (Fault::NeverExpires, &["holds expire when they should"]),
    (Fault::KeepsReleased, &["every seat is sold, free, or in a known hold"]),
    (Fault::GivesOtherSeats, &["a hold is on the seats asked for"]),
    (Fault::Miscounts, &["counts are those of the states"]),
    (Fault::FailsPayments, &["every call is answered as the contract says"]),
    (Fault::DropsDeltas, &["changes add up to the whole"]),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_every_injected_fault_is_detected() {
    let runs = stream::iter(FAULTS).map(|&(fault, checks)| async move {
        // `LosesSales` needs enough seats that none is resold. `SellsUnpaid` needs enough buyers with seats that some
        // have their card declined and cancel.
        let seats = if matches!(fault, Fault::LosesSales | Fault::SellsUnpaid) { 1_000 } else { 150 };
        let hold_ttl = Duration::from_secs(1);
        // On a busy machine, a brief violation may go unobserved, so the run is repeated.
        for last in [false, false, true] {
            let gateway = FakeGateway::start(Settings { fault, seats, hold_ttl, ..Settings::default() }).await;
            let report = rush(&gateway, options(250)).await;
            let violated = violated(&report);
            let missed: Vec<_> = checks.iter().filter(|check| !violated.contains(**check)).collect();
            if missed.is_empty() {
                break;
            }
            assert!(!last, "{fault:?} escaped {missed:?}: {report}");
        }
    });
    runs.buffer_unordered(6).collect::<Vec<()>>().await;
}

#[tokio::test]
async fn malformed_response_fails_startup() {
    let gateway = FakeGateway::start(Settings { fault: Fault::SendsMalformedStatus, ..Settings::default() }).await;
    let options = options(1);
    let client = Client::new([&gateway.url], options.client_settings(), 1).unwrap();
    let error = run(client, options, ProgressBar::hidden()).await.unwrap_err();
    assert!(error.to_string().contains("does not fit the contract"), "{error}");
}

#[tokio::test]
async fn unreachable_server_fails_startup() {
    let options = options(1);
    let client = Client::new(["http://127.0.0.1:1"], options.client_settings(), 1).unwrap();
    let error = run(client, options, ProgressBar::hidden()).await.unwrap_err();
    assert!(error.to_string().contains("cannot be reached"), "{error}");
}

/// Measures the load generator itself: run with `--release --ignored --nocapture`.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "takes minutes: just nightly"]
async fn nightly_ten_thousand_buyers_in_an_arena() {
    // In an unoptimised build, a buyer's requests wait for seconds behind the polls of the others.
    let hold_ttl = Duration::from_secs(12);
    let time_limit = Duration::from_secs(900);
    // Buyers who vanish must make room for others.
    let idle_timeout = hold_ttl;
    let settings =
        Settings { seats: 20_000, calls_per_ms: 2.0, active_max: 500, hold_ttl, idle_timeout, ..Settings::default() };
    let gateway = FakeGateway::start(settings).await;
    let options = RushOptions { concurrency: 200, abandon: 0.1, decline: 0.05, time_limit, ..options(10_000) };
    let report = rush(&gateway, RushOptions { staleness_max: Duration::from_secs(3), ..options }).await;
    println!("{report}");
    assert!(report.is_clean());
    assert!(gateway.peak_queue_len() > 5_000, "{}", gateway.peak_queue_len());
}
