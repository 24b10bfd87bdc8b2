//! Events are numbered without gaps and chained by showtime. Each number stands for the same event on all replicas and
//! for all sinks.

use super::{Checker, Observation, Sent};
use std::collections::BTreeMap;
use vestibule_engine::{EventRecord, GroupId, Sequence, ShowtimeId};
use vestibule_raft::types::NodeId;

/// Checks that events are numbered without gaps, chained by showtime and identical on all replicas and sinks.
#[derive(Default, Clone)]
pub struct Chains {
    /// The events of each group as they were first seen.
    told: BTreeMap<GroupId, BTreeMap<Sequence, EventRecord>>,
    /// The last hash of each chain. Events without a showtime form a separate chain.
    links: BTreeMap<(GroupId, Option<ShowtimeId>), [u8; 32]>,
    /// For each replica, the node's start count and the last event compared.
    read: BTreeMap<(NodeId, GroupId), (u64, Sequence)>,
    /// Events sent to sinks before their log entry was replayed.
    sent: Vec<Sent>,
}

impl Chains {
    /// Adds the log's next event.
    fn add(&mut self, group: GroupId, record: &EventRecord) -> Result<(), String> {
        let reported = self.told.entry(group).or_default();
        let last = reported.last_key_value().map_or(0, |(&last, _)| last);
        if record.sequence != last + 1 {
            return Err(format!("{group}: event {} is out of sequence after event {last}", record.sequence));
        }
        let link = self.links.entry((group, record.showtime)).or_default();
        if record.link(link) != record.chain {
            return Err(format!(
                "{group}: event {} does not continue the chain of {:?}",
                record.sequence, record.showtime
            ));
        }
        *link = record.chain;
        reported.insert(record.sequence, record.clone());
        Ok(())
    }

    /// Checks that sinks received the log's events in order. Returns the events that have not been replayed yet.
    fn check_sent(&self, sent: Vec<Sent>) -> Result<Vec<Sent>, String> {
        let mut early = Vec::new();
        for Sent { group, next, record } in sent {
            if record.sequence != next {
                return Err(format!("{group}: a sink received event {}, expected event {next}", record.sequence));
            }
            match self.told.get(&group).and_then(|reported| reported.get(&record.sequence)) {
                Some(same) if *same == record => {}
                Some(_) => {
                    return Err(format!("{group}: event {} sent to a sink differs from the log", record.sequence));
                }
                None => early.push(Sent { group, next, record }),
            }
        }
        Ok(early)
    }
}

impl Checker for Chains {
    fn name(&self) -> &'static str {
        "chains"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            played.events().try_for_each(|record| self.add(played.group, record))?;
        }
        let sent = self.sent.drain(..).chain(observation.sent.iter().cloned()).collect();
        self.sent = self.check_sent(sent)?;
        for (&(node, group), replica) in &observation.replicas {
            let life = observation.nodes.get(&node).map_or(0, |node| node.life);
            let (seen, read) = self.read.entry((node, group)).or_insert((life, 0));
            if *seen != life {
                *seen = life;
                *read = 0;
            }
            if replica.last_sequence() == *read {
                continue;
            }
            if replica.last_sequence() < *read {
                return Err(format!("{group}: node {node} lost events: its history no longer reaches event {read}"));
            }
            // Events that the replica has dropped cannot be compared.
            let records = replica.events(*read + 1).or_else(|oldest| replica.events(oldest));
            let reported = self.told.entry(group).or_default();
            let mut next = None;
            for record in records.map_err(|_| format!("{group}: node {node} cannot read its events"))? {
                if next.is_some_and(|next| next != record.sequence) {
                    return Err(format!("{group}: node {node} has a gap before event {}", record.sequence));
                }
                next = Some(record.sequence + 1);
                match reported.get(&record.sequence) {
                    Some(same) if *same == record => {}
                    Some(_) => {
                        return Err(format!(
                            "{group}: node {node} disagrees with the log about event {}",
                            record.sequence
                        ));
                    }
                    // The event is compared later, once its entry has been replayed.
                    None => break,
                }
                *read = record.sequence;
            }
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        if let Some(Sent { group, record, .. }) = self.sent.first() {
            return Err(format!("{group}: a sink received event {}, which no log entry produced", record.sequence));
        }
        for ((node, group), replica) in &last.replicas {
            let reported =
                self.told.get(group).and_then(|reported| reported.last_key_value()).map_or(0, |(&last, _)| last);
            if replica.last_sequence() != reported {
                return Err(format!(
                    "{group}: the last event on node {node} is {}, expected {reported}",
                    replica.last_sequence()
                ));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, StubReplica};
    use super::*;
    use std::rc::Rc;
    use vestibule_engine::Event;

    fn played() -> (Stage, Observation) {
        let mut stage = Stage::without_queue();
        let observation = stage.open();
        (stage, observation)
    }

    #[test]
    fn gaps_and_broken_links_are_noticed() {
        let (_, observation) = played();
        Chains::default().observe(&observation).expect("the unmodified history is valid");
        let mut gap = observation.clone();
        gap.played[0].commands[0].events.remove(0);
        Chains::default().observe(&gap).expect_err("a missing event must fail");
        let mut broken = observation;
        broken.played[0].commands[0].events[0].event = Event::QueueClosed;
        Chains::default().observe(&broken).expect_err("a link to the wrong event must fail");
    }

    #[test]
    fn detects_wrong_event_sent_to_sink() {
        let (stage, observation) = played();
        let events: Vec<_> = observation.played.iter().flat_map(|played| played.events().cloned()).collect();
        let sent = |record: &EventRecord| {
            let group = stage.group();
            let next = record.sequence;
            let record = record.clone();
            Observation { sent: vec![Sent { group, next, record }], ..Observation::default() }
        };
        let mut early = Chains::default();
        early.observe(&sent(&events[1])).expect("a delivery may precede the observed log");
        early.clone().finish(&Observation::default()).expect_err("a delivered event must be in the log");
        early.observe(&observation).expect("the log confirms the delivered event");
        early.observe(&sent(&events[1])).expect("a duplicate delivery is allowed");
        early.finish(&Observation::default()).expect("every delivered event is in the log");
        let mut other = events[1].clone();
        other.event = Event::QueueClosed;
        early.observe(&sent(&other)).expect_err("two events must not share a number");
        let mut skipping = sent(&events[1]);
        skipping.sent[0].next -= 1;
        early.observe(&skipping).expect_err("a skipped event must fail");
    }

    #[test]
    fn detects_divergent_replica_event() {
        let (stage, mut observation) = played();
        observation.replicas = stage.replicas(&[1]);
        let mut checker = Chains::default();
        checker.observe(&observation).expect("the unmodified history is valid");
        checker.finish(&observation).expect("the unmodified history is valid");
        let mut events: Vec<_> = observation.played.iter().flat_map(|played| played.events().cloned()).collect();
        events[1].at.0 += 1;
        let puppet = |events| -> Rc<dyn super::super::replica::Replica> {
            Rc::new(StubReplica { events, ..StubReplica::default() })
        };
        observation.replicas.insert((2, stage.group()), puppet(events.clone()));
        Chains::default().observe(&observation).expect_err("a changed event time must fail");
        events.truncate(1);
        observation.replicas.insert((2, stage.group()), puppet(events));
        let mut checker = Chains::default();
        checker.observe(&observation).expect("a replica may lag during the run");
        checker.finish(&observation).expect_err("a replica must catch up by the end");
    }
}
