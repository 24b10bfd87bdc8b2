use super::*;
use futures::FutureExt;
use futures::future::join_all;
use http::header::RETRY_AFTER;
use http::{HeaderMap, HeaderValue};
use std::cell::{Cell, RefCell};
use tokio::time::{sleep, sleep_until, timeout};
use vestibule_engine::Timestamp;

const SECOND: Duration = Duration::from_secs(1);

fn lane(key: u64) -> Lane {
    Lane { key, ..Lane::default() }
}

fn per_second(limit: u32) -> Limits {
    Limits { per_second: Some(limit), ..Limits::of_connections(16) }
}

fn throttled(retry_after: Option<Duration>) -> Feedback {
    Feedback::Throttled { why: "slow down".to_owned(), retry_after }
}

/// Sends `count` messages from 16 jobs, each until the destination responds.
async fn send_all(destination: &Destination, count: u64, call: impl AsyncFn(u64) -> Feedback) {
    let keys = RefCell::new(0..count);
    let next_key = || keys.borrow_mut().next();
    let job = async |_| {
        while let Some(key) = next_key() {
            loop {
                match destination.acquire(lane(key), 1).await {
                    Ok(_permit) => {
                        let feedback = call(key).await;
                        destination.record(lane(key), 1, &feedback);
                        if feedback == Feedback::Responded {
                            break;
                        }
                    }
                    Err(paused) => sleep_until(paused.until).await,
                }
            }
        }
    };
    join_all((0..16).map(job)).await;
}

/// Sends 2,000 messages to a server that accepts 14 in any second. Returns how many calls it throttled, and the time.
async fn send_to_limited_server(limits: Limits) -> (u32, Duration) {
    let accepted = RefCell::new(Vec::<Instant>::new());
    let refused = Cell::new(0);
    let start = Instant::now();
    let call = async |key: u64| {
        sleep(Duration::from_millis(key * 37 % 120)).await;
        if accepted.borrow().iter().nth_back(13).is_some_and(|at| at.elapsed() < SECOND) {
            refused.set(refused.get() + 1);
            return throttled(None);
        }
        accepted.borrow_mut().push(Instant::now());
        Feedback::Responded
    };
    send_all(&Destination::new(limits), 2_000, call).await;
    (refused.get(), start.elapsed())
}

#[tokio::test(start_paused = true)]
async fn configured_rate_is_never_exceeded_despite_varying_latency() {
    let (refused, took) = send_to_limited_server(per_second(14)).await;
    assert_eq!(refused, 0);
    assert!(took < 2_000 * SECOND / 12, "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn rate_adapts_to_a_lower_limit_of_the_server() {
    let (refused, took) = send_to_limited_server(per_second(28)).await;
    assert!((1..20).contains(&refused), "{refused}");
    assert!(took < 2_000 * SECOND / 7, "{took:?}");
}

/// How long a destination that accepts everything takes for `count` messages.
async fn time_to_send(destination: &Destination, count: u64) -> Duration {
    let start = Instant::now();
    send_all(destination, count, async |_| Feedback::Responded).await;
    start.elapsed()
}

#[tokio::test(start_paused = true)]
async fn throttling_that_is_independent_of_the_rate_does_not_minimise_it() {
    let calls = Cell::new(0_u32);
    let start = Instant::now();
    let call = async |_| {
        calls.set(calls.get() + 1);
        if calls.get().is_multiple_of(15) { throttled(None) } else { Feedback::Responded }
    };
    send_all(&Destination::new(Limits::of_connections(16)), 1_000, call).await;
    assert!(start.elapsed() < 1_000 * SECOND / 3, "{:?}", start.elapsed());
}

#[tokio::test(start_paused = true)]
async fn lowest_rate_recovers_in_little_over_a_minute() {
    let destination = Destination::new(Limits::of_connections(16));
    for _ in 0..10 {
        destination.record(lane(0), 1, &throttled(None));
        sleep(SECOND).await;
        destination.record(lane(0), 1, &Feedback::Responded);
    }
    assert!(time_to_send(&destination, 10).await > 5 * SECOND);
    assert!(time_to_send(&destination, 5_000).await < 70 * SECOND);
}

#[tokio::test(start_paused = true)]
async fn lane_that_is_throttled_repeatedly_slows_the_others_only_once() {
    let destination = Destination::new(Limits::of_connections(16));
    for _ in 0..10 {
        destination.record(lane(1_000), 1, &throttled(None));
        sleep(SECOND).await;
        destination.record(lane(0), 1, &Feedback::Responded);
    }
    assert!(time_to_send(&destination, 50).await < 2 * SECOND);
}

#[tokio::test(start_paused = true)]
async fn new_lane_overtakes_failing_ones_and_ends_a_doubtful_outage() {
    for arrival in [SECOND * 3 / 2, SECOND * 61 / 2] {
        let destination = Destination::new(Limits::of_connections(16));
        let start = Instant::now();
        let failing = send_all(&destination, 5, async |_| {
            sleep(SECOND / 100).await;
            if start.elapsed() < 60 * SECOND { Feedback::Failed { why: String::new() } } else { Feedback::Responded }
        });
        let new = async {
            sleep(arrival).await;
            let _permit = destination.acquire(lane(9), 1).await.unwrap();
            assert!(start.elapsed() < arrival + SECOND / 10, "{:?}", start.elapsed());
            destination.record(lane(9), 1, &Feedback::Responded);
            assert_eq!(destination.state.lock().breaker.probe_at(lane(0)), None);
        };
        tokio::join!(failing, new);
    }
}

#[tokio::test(start_paused = true)]
async fn new_lanes_probe_once_a_second_until_the_outage_is_certain() {
    let destination = Destination::new(Limits::of_connections(16));
    let failed = Feedback::Failed { why: String::new() };
    (0..5).for_each(|key| destination.record(lane(key), 1, &failed));
    let start = Instant::now();
    for key in 5..20 {
        let _permit = destination.acquire(lane(key), 1).await.unwrap();
        assert_eq!(start.elapsed().as_secs(), key - 4);
        destination.record(lane(key), 1, &failed);
    }
    assert!(destination.paused(lane(20)).is_some());
}

#[tokio::test(start_paused = true)]
async fn unavailable_destination_gets_one_probe_at_a_time() {
    let destination = Destination::new(Limits::of_connections(16));
    let calls = RefCell::new(Vec::new());
    let start = Instant::now();
    let call = async |_| {
        calls.borrow_mut().push(start.elapsed().as_secs());
        sleep(SECOND / 100).await;
        if start.elapsed() > 60 * SECOND {
            return Feedback::Responded;
        }
        Feedback::Unavailable { why: "wrong password".to_owned(), retry_after: None }
    };
    send_all(&destination, 10_000, call).await;
    let calls = calls.into_inner();
    // Every waiting lane has failed before, so each returns a second after a long pause.
    assert_eq!(calls[15..21], [0, 1, 5, 22, 53, 84]);
    assert_eq!(calls.len(), 10_020);
}

#[tokio::test(start_paused = true)]
async fn one_failing_lane_does_not_pause_the_destination() {
    let destination = Destination::new(Limits::of_connections(1));
    let failed = Feedback::Failed { why: String::new() };
    (0..20).for_each(|_| destination.record(lane(0), 1, &failed));
    assert!(destination.acquire(lane(9), 1).now_or_never().is_some());
    (1..5).for_each(|key| destination.record(lane(key), 1, &failed));
    assert!(destination.acquire(lane(9), 1).now_or_never().is_none());
}

#[tokio::test(start_paused = true)]
async fn retry_after_pauses_all_lanes_despite_a_late_success() {
    let destination = Destination::new(Limits::of_connections(4));
    let start = Instant::now();
    destination.record(lane(0), 1, &throttled(Some(120 * SECOND)));
    destination.record(lane(3), 1, &Feedback::Failed { why: String::new() });
    destination.record(lane(1), 1, &Feedback::Responded);
    assert_eq!(destination.acquire(lane(2), 1).await.err().map(|paused| paused.until), Some(start + 120 * SECOND));
}

#[tokio::test(start_paused = true)]
async fn higher_priorities_overtake_waiting_sends() {
    let destination = Destination::new(Limits::of_connections(1));
    let sent = RefCell::new(Vec::new());
    let send = async |priority| {
        let _permit = destination.with_priority(priority).acquire(lane(0), 1).await.unwrap();
        sent.borrow_mut().push(priority);
        sleep(SECOND).await;
    };
    join_all([Priority::Bulk, Priority::Bulk, Priority::Low, Priority::Normal, Priority::Urgent].map(send)).await;
    assert_eq!(*sent.borrow(), [Priority::Bulk, Priority::Urgent, Priority::Normal, Priority::Low, Priority::Bulk]);
}

#[tokio::test(start_paused = true)]
async fn bulk_message_waits_for_as_long_as_others_use_the_rate() {
    let destination = Destination::new(per_second(1));
    let announcements = destination.with_priority(Priority::Announcement);
    let start = Instant::now();
    let bulk = async {
        let _permit = destination.with_priority(Priority::Bulk).acquire(lane(999), 1).await.unwrap();
        start.elapsed()
    };
    let (took, waited) = tokio::join!(biased; time_to_send(&announcements, 300), bulk);
    assert!(waited > took, "{waited:?} {took:?}");
}

#[tokio::test(start_paused = true)]
async fn bulk_messages_leave_a_connection_to_the_others() {
    let destination = Destination::new(Limits::of_connections(3));
    let acquire = |priority| destination.with_priority(priority).acquire(lane(0), 1).now_or_never();
    let permits = [Priority::Lowest, Priority::Bulk, Priority::Bulk, Priority::Normal].map(acquire);
    assert_eq!(permits.each_ref().map(Option::is_some), [true, true, false, true]);
}

#[tokio::test(start_paused = true)]
async fn only_bulk_messages_wait_for_the_daily_allowance() {
    let destination = Destination::new(Limits { per_day: Some(100), ..Limits::of_connections(16) });
    let bulk = destination.with_priority(Priority::Lowest);
    let sent = Cell::new(0);
    let mailing = send_all(&bulk, 20, async |_| {
        sleep(SECOND / 10).await;
        sent.set(sent.get() + 1);
        Feedback::Responded
    });
    let others = async {
        sleep(SECOND).await;
        assert_eq!(destination.unsaved_count(), Some(0));
        destination.renew_allowance(0, 5);
        sleep(60 * SECOND).await;
        assert_eq!(sent.get(), 5);
        assert_eq!(time_to_send(&destination, 200).await, Duration::ZERO);
        assert_eq!(destination.unsaved_count(), Some(205));
        destination.renew_allowance(205, 15);
    };
    timeout(120 * SECOND, async { tokio::join!(mailing, others) }).await.unwrap();
    assert_eq!(sent.get(), 20);
}

#[tokio::test(start_paused = true)]
async fn bulk_message_waits_out_a_pause_and_probes_last() {
    let destination = Destination::new(Limits::of_connections(4));
    let bulk = destination.with_priority(Priority::Bulk);
    let start = Instant::now();
    destination.record(lane(0), 1, &throttled(Some(120 * SECOND)));
    let others_return_at = destination.paused(lane(0)).unwrap().until;
    assert!(bulk.paused(lane(1)).is_none());
    let _permit = bulk.acquire(lane(1), 1).await.unwrap();
    assert!((others_return_at + SECOND..start + 125 * SECOND).contains(&Instant::now()));
}

#[tokio::test(start_paused = true)]
async fn unused_permits_and_cancelled_waits_cost_nothing() {
    let destination = Destination::new(per_second(1));
    let permit = destination.acquire(lane(0), 1).await.unwrap();
    assert!(timeout(SECOND / 10, destination.acquire(lane(1), 1)).await.is_err());
    drop(permit);
    assert!(destination.acquire(lane(2), 1).now_or_never().is_some());
}

#[test]
fn retry_after_is_seconds_or_a_date() {
    for (text, seconds) in [
        ("120", Some(120)),
        ("Thu, 01 Jan 1970 00:01:40 GMT", Some(90)),
        ("Thu, 01 Jan 1970 00:00:01 GMT", Some(0)),
        ("99999999999999999999999", Some(3_600)),
        ("-1", None),
        ("", None),
    ] {
        let headers = HeaderMap::from_iter([(RETRY_AFTER, HeaderValue::from_static(text))]);
        assert_eq!(feedback::retry_after(&headers, Timestamp(10_000)), seconds.map(Duration::from_secs), "{text}");
    }
}

#[test]
fn configured_limits_are_shared_by_default() {
    #[derive(serde::Deserialize)]
    struct NoOtherKeys {}

    for (table, is_shared) in [
        ("per_second = 8", true),
        ("per_minute = 30", true),
        ("max_connections = 3", true),
        ("per_second = 8\nshared_limits = false", false),
        ("", false),
    ] {
        let table_with_flow: super::WithFlow<NoOtherKeys> = toml::from_str(table).unwrap();
        assert_eq!(table_with_flow.flow.limits(16).unwrap().is_shared, is_shared, "{table}");
    }
}
