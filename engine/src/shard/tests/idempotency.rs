//! Idempotency: a request runs once, and its retries get the same reply.

use super::check;
use expect_test::expect;

#[test]
fn retried_request_gets_the_same_reply() {
    check(expect![[r#"
        0s org sale passthrough  => created 1
        0s ann hold A1 key=k1    => h1 of ann: A1, 5000 until 300s
        1s ann hold A1 key=k1    => h1 of ann: A1, 5000 until 300s (replayed)
        1s org restart           => restarted
        1s ann hold A1 key=k1    => h1 of ann: A1, 5000 until 300s (replayed)
        1s ann hold A2 key=k1    => refused: the request id was already used with a different body
        1s bob hold A1 key=k2    => refused: A1 not available
        2s ann release h1 key=k3 => done
        2s bob hold A1 key=k2    => refused: A1 not available (replayed)
        2s bob hold A1 key=k4    => h2 of bob: A1, 5000 until 302s
        2s bob hold A1 key=k4    => h2 of bob: A1, 5000 until 302s (replayed)
    "#]]);
}

#[test]
fn idempotency_record_expires() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        0s org limits age=10s        => done
        0s org limits age=999999999s => refused: requestAgeMax is out of bounds: 999999999000 is not between 1000 and 2592000000
        1s ann hold A1 key=k1        => h1 of ann: A1, 5000 until 301s
        10999ms ann hold A1 key=k1   => h1 of ann: A1, 5000 until 301s (replayed)
        11s ann hold A1 key=k1       => refused: A1 not available
        11s org show events          => showtimes.created queue.opened limits.changed inventory.hold.created
    "#]]);
}

#[test]
fn a_showtime_is_created_once() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        0s org sale passthrough => created 1
        0s org sale fifo        => refused: the resource already exists with different content
        0s org show events      => showtimes.created queue.opened
    "#]]);
}

#[test]
fn oldest_idempotency_record_is_evicted_at_the_limit() {
    check(expect![[r#"
        0s org sale passthrough       => created 1
        0s org limits requests=999    => refused: requestsMax is out of bounds: 999 is not between 1000 and 100000000
        0s org limits requests=1000   => done
        0s ann hold A1 key=k1         => h1 of ann: A1, 5000 until 300s
        0s bob hold A2 key=k2         => h2 of bob: A2, 5000 until 300s
        0s org repeat 998 tick key={} => done
        0s ann hold A1 key=k1         => h1 of ann: A1, 5000 until 300s (replayed)
        0s bob hold A2 key=k2         => h2 of bob: A2, 5000 until 300s (replayed)
        0s org tick key=1             => done (replayed)
        0s org tick key=new           => done
        0s ann hold A1 key=k1         => refused: A1 not available
        0s bob hold A2 key=k2         => refused: A2 not available
        0s org restart                => restarted
        0s org tick key=3             => done (replayed)
        0s org tick key=1             => done
        0s ann hold A1 key=k1         => refused: A1 not available (replayed)
    "#]]);
}

#[test]
fn idempotency_record_is_retained_for_a_day() {
    check(expect![[r#"
        0s org sale passthrough       => created 1
        1s ann hold A1 key=k1         => h1 of ann: A1, 5000 until 301s
        2s ann hold A2 key=k1         => refused: the request id was already used with a different body
        2s ann release h1 key=k1      => refused: the request id was already used with a different body
        301s org restart              => restarted
        86400999ms ann hold A1 key=k1 => h1 of ann: A1, 5000 until 301s (replayed)
        86400999ms ann hold A2 key=k1 => refused: the request id was already used with a different body
        86401s ann hold A2 key=k1     => h2 of ann: A2, 5000 until 86701s
        86401s ann hold A1 key=k1     => refused: the request id was already used with a different body
        86402s org restart            => restarted
        86402s ann hold A2 key=k1     => h2 of ann: A2, 5000 until 86701s (replayed)
        86402s ann hold A1 key=k1     => refused: the request id was already used with a different body
    "#]]);
}

/// In tests one command evicts four idempotency records. An expired record is ignored even before eviction.
#[test]
fn idempotency_records_are_evicted_in_batches() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        0s org limits age=100s       => done
        0s org repeat 20 tick key={} => done
        0s ann hold A1 key=k1        => h1 of ann: A1, 5000 until 300s
        1s ann release h1 key=k2     => done
        1s org tick key=20           => done (replayed)
        100s org tick                => done
        100s org tick key=20         => done
        100s ann hold A1 key=k1      => h2 of ann: A1, 5000 until 400s
        100s org restart             => restarted
        100s ann hold A1 key=k1      => h2 of ann: A1, 5000 until 400s (replayed)
        100s org tick key=20         => done (replayed)
        101s ann release h2 key=k2   => done
        102s org repeat 6 tick       => done
        103s org restart             => restarted
        103s ann release h2 key=k2   => done (replayed)
        103s ann hold A1 key=k1      => h2 of ann: A1, 5000 until 400s (replayed)
    "#]]);
}
