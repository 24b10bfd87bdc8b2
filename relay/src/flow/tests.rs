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
    let (accepted, refused, start) = (RefCell::new(Vec::<Instant>::new()), Cell::new(0), Instant::now());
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

#[tokio::test(start_paused = true)]
async fn unavailable_destination_gets_one_probe_at_a_time() {
    let (destination, calls, start) =
        (Destination::new(Limits::of_connections(16)), RefCell::new(Vec::new()), Instant::now());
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
    let (destination, failed) = (Destination::new(Limits::of_connections(1)), Feedback::Failed { why: String::new() });
    (0..20).for_each(|_| destination.record(lane(0), 1, &failed));
    assert!(destination.acquire(lane(9), 1).now_or_never().is_some());
    (1..5).for_each(|key| destination.record(lane(key), 1, &failed));
    assert!(destination.acquire(lane(9), 1).now_or_never().is_none());
}

#[tokio::test(start_paused = true)]
async fn retry_after_pauses_all_lanes_despite_a_late_success() {
    let (destination, start) = (Destination::new(Limits::of_connections(4)), Instant::now());
    destination.record(lane(0), 1, &throttled(Some(120 * SECOND)));
    destination.record(lane(1), 1, &Feedback::Responded);
    assert_eq!(destination.acquire(lane(2), 1).await.err().map(|paused| paused.until), Some(start + 120 * SECOND));
}

#[tokio::test(start_paused = true)]
async fn higher_priorities_overtake_waiting_sends() {
    let (destination, sent) = (Destination::new(Limits::of_connections(1)), RefCell::new(Vec::new()));
    let send = async |priority| {
        let _permit = destination.with_priority(priority).acquire(lane(0), 1).await.unwrap();
        sent.borrow_mut().push(priority);
        sleep(SECOND).await;
    };
    join_all([Priority::Bulk, Priority::Bulk, Priority::Low, Priority::Normal, Priority::Urgent].map(send)).await;
    assert_eq!(*sent.borrow(), [Priority::Bulk, Priority::Urgent, Priority::Normal, Priority::Low, Priority::Bulk]);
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
