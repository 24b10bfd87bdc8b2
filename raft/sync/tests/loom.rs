//! Loom tests, which explore every thread interleaving up to a preemption limit. Run them with `just loom`.
#![cfg(loom)]

use loom::future::block_on;
use loom::sync::Arc;
use loom::thread;
use std::collections::BTreeSet;
use vestibule_sync::distribution::Distribution;
use vestibule_sync::hand_off::HandOff;
use vestibule_sync::monitor::Monitor;
use vestibule_sync::proposal_queue::{Asker, Bounds, ProposalQueue, Waiting};

/// Takes all items; `None` if there are none.
fn everything<T>(items: &mut std::collections::VecDeque<T>, _is_last: bool) -> Option<Vec<T>> {
    (!items.is_empty()).then(|| items.drain(..).collect())
}

#[test]
fn monitor_loses_no_wake_up() {
    loom::model(|| {
        let monitor = Arc::new(Monitor::new(0));
        let changers: Vec<_> = (0..2)
            .map(|_| {
                let monitor = monitor.clone();
                thread::spawn(move || monitor.change(|value| *value += 1))
            })
            .collect();
        // A lost wake-up is a deadlock here, which loom reports.
        block_on(monitor.wait_for(|value| (*value == 2).then_some(())));
        changers.into_iter().for_each(|changer| changer.join().expect("no thread panics"));
    });
}

#[test]
fn accepted_work_is_taken_in_order() {
    loom::model(|| {
        let hand_off = Arc::new(HandOff::default());
        let pusher = thread::spawn({
            let hand_off = hand_off.clone();
            move || (0..2).filter(|number| hand_off.push(*number).is_ok()).collect::<Vec<_>>()
        });
        let finisher = thread::spawn({
            let hand_off = hand_off.clone();
            move || hand_off.finish()
        });
        let taken = block_on(async {
            let mut taken = Vec::new();
            while let Some(items) = hand_off.take(everything).await {
                taken.extend(items);
            }
            taken
        });
        finisher.join().expect("no thread panics");
        // The order in which the worker runs does not matter: everything accepted was taken, and nothing else.
        assert_eq!(pusher.join().expect("no thread panics"), taken);
        assert_eq!(hand_off.close().len(), 0);
    });
}

#[test]
fn close_returns_untaken_work() {
    loom::model(|| {
        let hand_off = Arc::new(HandOff::default());
        let pushers: Vec<_> = (0..2)
            .map(|number| {
                let hand_off = hand_off.clone();
                thread::spawn(move || hand_off.push(number).is_ok())
            })
            .collect();
        let worker = thread::spawn({
            let hand_off = hand_off.clone();
            move || {
                // The worker fails at the first item, or ends before one arrives.
                let first = block_on(hand_off.take(|items, _| items.pop_front()));
                first.into_iter().chain(hand_off.close()).collect::<Vec<usize>>()
            }
        });
        let accepted: Vec<bool> = pushers.into_iter().map(|pusher| pusher.join().expect("no thread panics")).collect();
        hand_off.finish();
        let mut handled = worker.join().expect("no thread panics");
        handled.sort_unstable();
        let expected: Vec<usize> = (0..2).filter(|number| accepted[*number]).collect();
        assert_eq!(handled, expected);
    });
}

#[test]
fn deferred_items_are_taken_on_finish() {
    loom::model(|| {
        let hand_off = Arc::new(HandOff::<u8>::default());
        let amender = thread::spawn({
            let hand_off = hand_off.clone();
            move || hand_off.amend(|items| items.push_back(1)).is_some()
        });
        let finisher = thread::spawn({
            let hand_off = hand_off.clone();
            move || hand_off.finish()
        });
        // Defer the items until the queue is finishing, as the syncer does with commit points.
        let taken = block_on(hand_off.take(|items, is_last| if is_last { items.pop_front() } else { None }));
        finisher.join().expect("no thread panics");
        assert_eq!(amender.join().expect("no thread panics"), taken.is_some());
    });
}

struct Item(u64);

impl Waiting for Item {
    fn bytes(&self) -> usize {
        1
    }
    fn is_abandoned(&self) -> bool {
        false
    }
}

#[test]
fn every_proposal_is_proposed_refused_or_left_once() {
    loom::model(|| {
        let queue =
            Arc::new(ProposalQueue::new(Bounds { len_max: 1, bytes_max: 9, batch_len_max: 1, batch_bytes_max: 9 }));
        let askers: Vec<_> = (1..=2)
            .map(|asker| {
                let queue = queue.clone();
                thread::spawn(move || queue.push(Asker(asker), Item(asker)))
            })
            .collect();
        let proposer = thread::spawn({
            let queue = queue.clone();
            move || {
                let mut proposed = Vec::new();
                block_on(async {
                    while let Some(batch) = queue.next_batch().await {
                        proposed.extend(batch);
                    }
                });
                proposed
            }
        });
        let mut seen: Vec<Item> =
            askers.into_iter().flat_map(|asker| asker.join().expect("no thread panics")).collect();
        seen.extend(queue.close());
        seen.extend(proposer.join().expect("no thread panics"));
        assert_eq!(seen.len(), 2);
        assert_eq!(seen.iter().map(|item| item.0).collect::<BTreeSet<_>>().len(), 2);
    });
}

#[test]
fn counters_lose_nothing_and_never_go_back() {
    loom::model(|| {
        let times = Arc::new(Distribution::default());
        let observers: Vec<_> = (1..=2)
            .map(|value| {
                let times = times.clone();
                thread::spawn(move || times.observe(value))
            })
            .collect();
        let earlier = times.observed();
        let later = times.observed();
        assert!(earlier.count() <= later.count() && earlier.sum <= later.sum && later.count() <= 2);
        observers.into_iter().for_each(|observer| observer.join().expect("no thread panics"));
        assert_eq!((times.observed().count(), times.observed().sum), (2, 3));
    });
}
