//! Retention and event feed workload: changes retention limits, registers a sink, follows the feed and acknowledges
//! events.

use super::{Client, Shop, Stage};
use crate::dice::Dice;
use crate::history::Sent;
use crate::options::Options;
use futures::StreamExt as _;
use std::time::Duration;
use vestibule_cluster::WatchError;
use vestibule_engine::{
    AcknowledgeEvents, DirectoryCommand, GroupId, Millis, Outcome, Refusal, RegisterSink, RemoveSink, SetLimits,
    ShardCommand,
};

/// How long a sink waits for another event before acknowledging those it has received.
const TIMEOUT: Duration = Duration::from_millis(700);

/// Sends a command that both the directory and the shards have.
macro_rules! in_group {
    ($client:expr, $group:expr, $kind:ident, $ask:expr) => {
        match $group {
            GroupId::DIRECTORY => $client.directory(DirectoryCommand::$kind($ask)).await,
            group => $client.shard(group, ShardCommand::$kind($ask)).await,
        }
    };
}

/// Changes the groups' retention limits until the run closes.
pub async fn bound(client: Client, options: Options, shop: Shop, mut dice: Dice) {
    let Some(tight) = options.retention.clone() else { return };
    // The default limits. `None` leaves the ticket limit unchanged.
    let usual = SetLimits {
        requests_max: Some(1_000_000),
        request_age_max: Some(Millis(24 * 60 * 60 * 1_000)),
        event_age_min: Some(Millis(60 * 60 * 1_000)),
        events_max: Some(4_000_000),
        tickets_max: None,
    };
    // Do not restrict the queue length until enough has been sold.
    let roomy = SetLimits { tickets_max: None, ..tight.clone() };
    for group in (0..=options.groups).map(GroupId) {
        while in_group!(client, group, SetLimits, roomy.clone()).is_none() && shop.stage() < Stage::Closing {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
    while shop.stage() < Stage::Closing {
        tokio::time::sleep(dice.millis(1_000..=6_000)).await;
        let group = GroupId(dice.within(0..=u64::from(options.groups)) as u32);
        let tight = if shop.has_sold() { &tight } else { &roomy };
        let limits = if dice.percent(70) { tight.clone() } else { usual.clone() };
        let _ = in_group!(client, group, SetLimits, limits);
    }
}

/// Reads the events of one group after the other, until the run closes.
pub async fn relay(client: Client, sink: String, options: Options, shop: Shop, mut dice: Dice) {
    while shop.stage() < Stage::Closing {
        let group = GroupId(dice.within(0..=u64::from(options.groups)) as u32);
        let rounds = dice.within(2..=8);
        read_events(&client, group, &sink, rounds, &shop, &mut dice).await;
        tokio::time::sleep(dice.millis(200..=1_500)).await;
    }
}

async fn read_events(client: &Client, group: GroupId, sink: &str, rounds: u64, shop: &Shop, dice: &mut Dice) {
    let register = RegisterSink { sink: sink.to_owned() };
    let Some(Ok(Outcome::Done)) = in_group!(client, group, RegisterSink, register.clone()) else { return };
    let mut next = 1;
    for _ in 0..rounds {
        let mut events = client.cluster.watch(group, next);
        for _ in 0..dice.within(1..=120) {
            match tokio::time::timeout(TIMEOUT, events.next()).await {
                Ok(Some(Ok(record))) => {
                    let after = record.sequence + 1;
                    shop.record_sent(Sent { group, next, record });
                    next = after;
                }
                // The evicted events were acknowledged, or this sink has lapsed. Resume from the oldest remaining
                // event.
                Ok(Some(Err(WatchError::TooOld(oldest)))) => next = oldest,
                Ok(Some(Err(WatchError::Interrupted(_))) | None) | Err(_) => break,
            }
        }
        drop(events);
        if shop.stage() >= Stage::Closing {
            return;
        }
        if dice.percent(85) {
            let request = AcknowledgeEvents { sink: sink.to_owned(), sequence: next - 1 };
            match in_group!(client, group, AcknowledgeEvents, request) {
                Some(Err(Refusal::SinkLapsed { oldest })) => {
                    next = oldest;
                    let _ = in_group!(client, group, RegisterSink, register.clone());
                }
                Some(_) => {}
                None => tokio::time::sleep(dice.millis(100..=500)).await,
            }
        }
    }
    if dice.percent(60) {
        let _ = in_group!(client, group, RemoveSink, RemoveSink { sink: sink.to_owned() });
    }
}
