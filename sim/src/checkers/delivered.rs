//! At-least-once delivery: every event reaches each subscribed receiver. First deliveries are in order per showtime.
//! Each event has a unique id, which redeliveries keep, and only events from the log are delivered.
//!
//! A sink need not receive events from before it started, or events evicted while it had lapsed. It gets substitute
//! messages instead, marked by a `part` number. Substitutes are built from the current orders, so they are unordered
//! and not in the log.

use super::{Checker, Observation};
use crate::history::Ask;
use crate::player::CommandResult;
use crate::post::{Arrival, SINK, lanes_of};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use vestibule_engine::{EventRecord, GroupId, Lane, OutboxMessageId, Outcome, Sequence, ShardCommand};

/// Checks that every event reaches each subscribed receiver at least once.
#[derive(Default, Clone)]
pub struct Delivered {
    groups: BTreeMap<GroupId, Group>,
    /// The message that each id identifies.
    ids: BTreeMap<String, (GroupId, OutboxMessageId)>,
}

#[derive(Default, Clone)]
struct Group {
    log: BTreeMap<Sequence, EventRecord>,
    /// The last event that the sink has acknowledged. `None` before its first lease.
    acknowledged: Option<Sequence>,
    /// Events that the sink need not receive.
    missed: Vec<RangeInclusive<Sequence>>,
    /// The first event of each gap.
    gaps: BTreeSet<Sequence>,
    /// The first arrival of each message in each lane.
    first: BTreeMap<(Lane, OutboxMessageId), Arrival>,
    /// The latest event that has arrived in each lane.
    latest: BTreeMap<Lane, Sequence>,
}

impl Group {
    fn follow(&mut self, reported: &CommandResult) {
        let (Ask::Shard(command), Ok(outcome)) = (&reported.ask, &reported.reply.result) else { return };
        match (&**command, outcome) {
            (ShardCommand::LeaseSink(request), Outcome::Leased { lease }) if request.sink == SINK => {
                if self.acknowledged.is_none() || lease.gap.is_some() {
                    self.missed.push(self.acknowledged.unwrap_or(0) + 1..=lease.acknowledged);
                }
                self.gaps.extend(lease.gap.map(|gap| gap.sequence));
                self.acknowledged = Some(lease.acknowledged);
            }
            (ShardCommand::AcknowledgeLeased(request), _) if request.sink == SINK => {
                self.acknowledged = self.acknowledged.max(Some(request.sequence));
            }
            _ => {}
        }
    }

    fn take(&mut self, arrival: &Arrival) -> Result<(), String> {
        let Arrival { lane, id, outbox_message: message, .. } = arrival;
        let sequence = message.record.sequence;
        let receiver = lane.receiver;
        if let Some(first) = self.first.get(&(*lane, message.id())) {
            let is_same = match message.part {
                0 => first.outbox_message == *message,
                _ => first.outbox_message.record.event.kind() == message.record.event.kind(),
            };
            if first.id != *id || !is_same {
                return Err(format!(
                    "a redelivery differs from the original: receiver {receiver} got {first:?}, then {arrival:?}"
                ));
            }
            return Ok(());
        }
        self.first.insert((*lane, message.id()), arrival.clone());
        if message.part == 0
            && let Some(latest) = self.latest.insert(*lane, sequence).filter(|latest| *latest > sequence)
        {
            return Err(format!("event {sequence} was overtaken on its way to receiver {receiver} by event {latest}"));
        }
        Ok(())
    }

    fn finish(&self) -> Result<(), String> {
        for Arrival { lane, outbox_message: message, .. } in self.first.values() {
            let record = &message.record;
            let is_real = match message.part {
                0 => self.log.get(&record.sequence) == Some(record),
                _ => self.gaps.contains(&record.sequence),
            };
            if !is_real || !lanes_of(record).any(|wanted| wanted == *lane) {
                return Err(format!(
                    "receiver {} got a message that matches no subscribed event in the log: {message:?}",
                    lane.receiver
                ));
            }
        }
        let is_owed = |sequence| self.acknowledged.is_some() && !self.missed.iter().any(|it| it.contains(&sequence));
        for record in self.log.values().filter(|record| is_owed(record.sequence)) {
            let sequence = record.sequence;
            let kind = record.event.kind();
            if let Some(lane) = lanes_of(record).find(|lane| !self.first.contains_key(&(*lane, (sequence, 0)))) {
                return Err(format!("event {sequence} ({kind}) has never reached receiver {}", lane.receiver));
            }
        }
        Ok(())
    }
}

impl Checker for Delivered {
    fn name(&self) -> &'static str {
        "delivered"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            let group = self.groups.entry(played.group).or_default();
            group.log.extend(played.events().map(|record| (record.sequence, record.clone())));
            played.commands.iter().for_each(|reported| group.follow(reported));
        }
        for arrival in &observation.arrivals {
            let group = arrival.group;
            let meant = (arrival.group, arrival.outbox_message.id());
            if let Some(other) = self.ids.insert(arrival.id.clone(), meant).filter(|other| *other != meant) {
                return Err(format!("two events have the id {}: {other:?} and {meant:?}", arrival.id));
            }
            self.groups.entry(group).or_default().take(arrival).map_err(|what| format!("{group}: {what}"))?;
        }
        Ok(())
    }

    fn finish(&mut self, _last: &Observation) -> Result<(), String> {
        self.groups.iter().try_for_each(|(id, group)| group.finish().map_err(|what| format!("{id}: {what}")))
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;
    use vestibule_engine::{LeaseSink, OutboxMessage};

    /// Applies `change` to a complete, ordered list of deliveries, and runs the checker.
    fn check_deliveries(change: impl Fn(&mut Vec<Arrival>)) -> Result<(), String> {
        let mut stage = Stage::without_queue();
        let observations = [
            stage.open(),
            stage.run(ShardCommand::LeaseSink(LeaseSink { sink: SINK.to_owned(), owner: 1, seconds: 15 })),
        ];
        let mut arrivals = Vec::new();
        for record in observations.iter().flat_map(|observation| &observation.played).flat_map(|played| played.events())
        {
            let group = stage.group();
            let id = record.sequence.to_string();
            let message = OutboxMessage { record: record.clone(), part: 0 };
            arrivals.extend(lanes_of(record).map(|lane| Arrival {
                group,
                lane,
                id: id.clone(),
                outbox_message: message.clone(),
            }));
        }
        arrivals.sort_by_key(|arrival| arrival.lane);
        change(&mut arrivals);
        let mut checker = Delivered::default();
        observations
            .iter()
            .chain([&Observation { arrivals, ..Observation::default() }])
            .try_for_each(|observation| checker.observe(observation))?;
        checker.finish(&Observation::default())
    }

    #[test]
    fn detects_lost_reordered_misidentified_and_spurious_messages() {
        let is_noticed = |words: &str, change: fn(&mut Vec<Arrival>)| {
            let what = check_deliveries(change).expect_err(words);
            assert!(what.contains(words), "{what}");
        };
        check_deliveries(|all| all.extend(all.clone())).expect("a duplicate delivery is allowed");
        is_noticed("never reached", |all| _ = all.remove(0));
        is_noticed("overtaken", |all| all.swap(0, 1));
        is_noticed("redelivery differs", |all| all.push(Arrival { id: "another".to_owned(), ..all[0].clone() }));
        is_noticed("two events", |all| all[1].id = all[0].id.clone());
        is_noticed("matches no subscribed event", |all| all[0].outbox_message.record.at.0 += 1);
        is_noticed("matches no subscribed event", |all| {
            all[0].outbox_message.part = 4;
            all[0].id = "a stand-in".to_owned();
        });
    }
}
