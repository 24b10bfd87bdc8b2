//! The dead-letter queue: failed lanes wait here for a retry, so that their sink can keep delivering the other lanes.
//!
//! One receiver may use half of the capacity that the other receivers have left.

use super::{check_count, check_response_text, encoded_len};
use crate::bounds::Bounds;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::storage::stored_map::StoredMap;
use crate::{
    DeadLetterAction, DeliveryFailure, Event, Lane, LaneFilter, LaneProgress, LaneView, Lanes, OutboxMessage,
    OutboxMessageId, Outcome, PARKED_PER_ANSWER_MAX, ParkDeliveries, ParkDelivery, ParkedView, Refusal,
    ResolveDeadLetters, ShowtimeId, Timestamp,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The minimum size charged per message, so that the byte limits also bound memory use and the number of messages.
const QUOTA_SIZE_MIN: usize = 256;
/// The size in bytes at which a query answer stops adding messages.
const ANSWER_LEN: usize = 256 << 10;

/// A lane's storage key: sink number, receiver, showtime (0 for none) and ordering key.
type LaneKey = [u64; 4];

#[derive(Debug, Default)]
pub(in crate::shard) struct DeadLetterQueue {
    pub(in crate::shard) lanes: StoredMap<[u64; 4], ParkedLane>,
    /// Messages by lane and id.
    pub(in crate::shard) messages: StoredMap<[u64; 6], OutboxMessage>,
    /// The bytes charged for the messages. Derived.
    bytes: QuotaUsage,
    /// The number of lanes. Derived.
    lane_counts: QuotaUsage,
}

/// The usage of a shared quota, per receiver of each sink and in total.
#[derive(Debug, Default, PartialEq, Eq)]
struct QuotaUsage {
    each: BTreeMap<[u64; 2], usize>,
    all: usize,
}

impl QuotaUsage {
    /// Whether the quota has room for `more`. A receiver may use at most half of the quota not used by other receivers.
    fn has_room(&self, [sink, receiver, ..]: LaneKey, more: usize, max: usize) -> bool {
        let own = self.each.get(&[sink, receiver]).copied().unwrap_or(0);
        2 * (own + more) + (self.all - own) <= max
    }

    fn add(&mut self, [sink, receiver, ..]: LaneKey, more: usize) {
        *self.each.entry([sink, receiver]).or_default() += more;
        self.all += more;
    }

    fn remove(&mut self, [sink, receiver, ..]: LaneKey, less: usize) {
        let own = self.each.remove(&[sink, receiver]).expect("the receiver's usage was counted") - less;
        self.each.extend((own > 0).then_some(([sink, receiver], own)));
        self.all -= less;
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in crate::shard) struct ParkedLane {
    /// The number of messages in the lane, at least one.
    len: u64,
    failures: u32,
    failure: DeliveryFailure,
}

fn key_of(sink: u64, lane: Lane) -> LaneKey {
    [sink, lane.receiver, lane.showtime.map_or(0, |showtime| showtime.0), lane.key]
}

fn lane_of(&[_, receiver, showtime, key]: &LaneKey) -> Lane {
    Lane { receiver, showtime: (showtime != 0).then_some(ShowtimeId(showtime)), key }
}

fn message_key([sink, receiver, showtime, key]: LaneKey, (sequence, part): OutboxMessageId) -> [u64; 6] {
    [sink, receiver, showtime, key, sequence, part]
}

/// The key prefix that selects `lanes`.
fn prefix(sink: u64, lanes: Lanes) -> Vec<u64> {
    match lanes {
        Lanes::All => vec![sink],
        Lanes::Of(receiver) => vec![sink, receiver],
        Lanes::One(lane) => key_of(sink, lane).to_vec(),
    }
}

fn quota_size(message: &OutboxMessage) -> usize {
    encoded_len(message).max(QUOTA_SIZE_MIN)
}

impl DeadLetterQueue {
    /// Dead-letters all of the messages, or none if they exceed a quota.
    pub(super) fn park(&mut self, sink: u64, args: &ParkDelivery, bounds: &Bounds) -> bool {
        let lane = key_of(sink, args.lane);
        // If two messages have the same id, the first wins.
        let mut new: BTreeMap<_, _> =
            args.outbox_messages.iter().rev().map(|it| (message_key(lane, it.id()), it)).collect();
        new.retain(|key, _| !self.messages.contains_key(key));
        if new.is_empty() {
            return true;
        }
        let more: usize = new.values().map(|message| quota_size(message)).sum();
        let is_new = !self.lanes.contains_key(&lane);
        if !self.bytes.has_room(lane, more, bounds.parked_len_max)
            || is_new && !self.lane_counts.has_room(lane, 1, bounds.lanes_max)
        {
            return false;
        }

        if is_new {
            self.lanes.insert(lane, ParkedLane { len: 0, failures: 0, failure: args.delivery_failure.clone() });
            self.lane_counts.add(lane, 1);
        }
        self.lanes.get_mut(lane).expect("the lane is in the dead-letter queue").len += new.len() as u64;
        self.bytes.add(lane, more);
        new.into_iter().for_each(|(key, message)| self.messages.insert(key, message.clone()));
        true
    }

    /// Removes a message from its lane. Returns whether it was present.
    fn take(&mut self, lane: LaneKey, id: OutboxMessageId) -> bool {
        let Some(message) = self.messages.remove(message_key(lane, id)) else { return false };
        self.bytes.remove(lane, quota_size(&message));
        let parked = self.lanes.get_mut(lane).expect("every message belongs to a lane");
        parked.len -= 1;
        if parked.len == 0 {
            self.lanes.remove(lane);
            self.lane_counts.remove(lane, 1);
        }
        true
    }

    /// Schedules a dead-lettered lane for an immediate retry and resets its failure count.
    pub(super) fn make_due(&mut self, sink: u64, lane: Lane, now: Timestamp) {
        if let Some(parked) = self.lanes.get_mut(key_of(sink, lane)) {
            parked.failures = 0;
            parked.failure.next_at = Some(now);
        }
    }

    pub(super) fn record_progress(&mut self, sink: u64, progress: &LaneProgress, now: Timestamp) {
        let lane = key_of(sink, progress.lane);
        progress.delivered.iter().for_each(|&id| _ = self.take(lane, id));
        if !progress.delivered.is_empty() {
            self.make_due(sink, progress.lane, now);
        }
        if let Some(failure) = &progress.delivery_failure
            && let Some(parked) = self.lanes.get_mut(lane)
        {
            parked.failures = parked.failures.saturating_add(1);
            parked.failure = failure.clone();
        }
    }

    /// Returns a sink's number of dead-lettered messages, the number with no retry scheduled, and the next retry time.
    pub(super) fn stats(&self, sink: u64) -> (u64, u64, Option<Timestamp>) {
        self.lanes.with_prefix(&[sink]).fold((0, 0, None), |(all, given_up, first), (_, parked)| {
            match parked.failure.next_at {
                Some(at) => (all + parked.len, given_up, Some(first.map_or(at, |first| at.min(first)))),
                None => (all + parked.len, given_up + parked.len, first),
            }
        })
    }

    pub(super) fn finish_load(&mut self) {
        let (bytes, lane_counts) = self.recount();
        self.bytes = bytes;
        self.lane_counts = lane_counts;
    }

    /// Recomputes the usage of the byte quota and the lane quota.
    fn recount(&self) -> (QuotaUsage, QuotaUsage) {
        let mut bytes = QuotaUsage::default();
        let mut lanes = QuotaUsage::default();
        self.messages.iter().for_each(|(&[lane @ .., _, _], message)| bytes.add(lane, quota_size(message)));
        self.lanes.keys().for_each(|&lane| lanes.add(lane, 1));
        (bytes, lanes)
    }

    pub(super) fn audit(&self) -> Result<(), String> {
        let mut lens: BTreeMap<LaneKey, u64> = BTreeMap::new();
        for (&[sink, receiver, showtime, key, sequence, part], message) in self.messages.iter() {
            if message.id() != (sequence, part) {
                return Err(format!("outbox message {sequence} has the mismatched id {:?}", message.id()));
            }
            *lens.entry([sink, receiver, showtime, key]).or_default() += 1;
        }
        let is_counted = lens.into_iter().eq(self.lanes.iter().map(|(key, parked)| (*key, parked.len)));
        let (bytes, lanes) = self.recount();
        if is_counted && self.bytes == bytes && self.lane_counts == lanes {
            Ok(())
        } else {
            Err("dead-lettered messages are miscounted".into())
        }
    }
}

impl Shard {
    pub(crate) fn park_deliveries(&mut self, args: &ParkDeliveries) -> Result<Outcome, Refusal> {
        check_count("parcels", args.lanes.iter().map(|lane| lane.outbox_messages.len()).sum())?;
        for lane in &args.lanes {
            check_response_text("why", &lane.delivery_failure.why)?;
            if lane.outbox_messages.is_empty() || lane.lane.showtime == Some(ShowtimeId(0)) {
                return Err(Refusal::out_of_bounds("lanes", "one has no parcels, or an impossible showtime"));
            }
        }
        let sink = self.leased_by(&args.sink, args.owner)?;

        let parked = args.lanes.iter().map(|lane| self.relays.dead_letters.park(sink, lane, &self.state.bounds));
        Ok(Outcome::Parked { parked: parked.collect() })
    }

    pub(crate) fn resolve_dead_letters(
        &mut self,
        args: &ResolveDeadLetters,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let sink = self.relays.number(&args.sink).ok_or(Refusal::NoSuchSink)?;

        let now = self.state.now;
        let max = self.state.bounds.dead_letters_per_step;
        let dead_letters = &mut self.relays.dead_letters;
        let prefix = prefix(sink, args.lanes);
        let lanes = dead_letters.lanes.with_prefix(&prefix);
        let mut chosen: Vec<(LaneKey, Option<OutboxMessageId>)> = match args.remedy {
            DeadLetterAction::Retry => {
                let waiting =
                    lanes.filter(|(_, parked)| parked.failures > 0 || parked.failure.next_at.is_none_or(|at| at > now));
                waiting.take(max + 1).map(|(lane, _)| (*lane, None)).collect()
            }
            DeadLetterAction::Skip(id) => {
                let having = lanes.filter(|(lane, _)| dead_letters.messages.contains_key(&message_key(**lane, id)));
                having.take(max + 1).map(|(lane, _)| (*lane, Some(id))).collect()
            }
            DeadLetterAction::Drop => {
                let messages = dead_letters.messages.with_prefix(&prefix).take(max + 1);
                messages.map(|(key, message)| ([key[0], key[1], key[2], key[3]], Some(message.id()))).collect()
            }
        };
        let has_more = chosen.len() > max;
        chosen.truncate(max);
        for &(lane, message) in &chosen {
            message.into_iter().for_each(|id| _ = dead_letters.take(lane, id));
            if args.remedy != DeadLetterAction::Drop {
                dead_letters.make_due(sink, lane_of(&lane), now);
            }
        }
        if !chosen.is_empty() {
            events.push_group(Event::DeadLettersResolved { sink: args.sink.clone() });
        }
        Ok(Outcome::DeadLettersResolved { count: chosen.len() as u64, has_more })
    }

    pub(crate) fn lane_views(&self, filter: &LaneFilter) -> Vec<LaneView> {
        let (Some(sink), dead_letters) = (self.relays.number(&filter.sink), &self.relays.dead_letters) else {
            return Vec::new();
        };
        let prefix = prefix(sink, filter.lanes);
        let Some((&first, _)) = dead_letters.lanes.with_prefix(&prefix).next() else { return Vec::new() };
        let after = filter.after.map(|lane| key_of(sink, lane));
        let lanes =
            dead_letters.lanes.range(first.max(after.unwrap_or(first))..).filter(|(key, _)| Some(**key) != after);
        let view = |(key, parked): (&LaneKey, &ParkedLane)| {
            let (_, first) = dead_letters.messages.with_prefix(key).next().expect("a lane has at least one message");
            LaneView {
                lane: lane_of(key),
                len: parked.len,
                first: first.id(),
                kind: first.record.event.kind().to_owned(),
                since: first.record.at,
                failures: parked.failures,
                delivery_failure: parked.failure.clone(),
            }
        };
        let limit = filter.limit.min(PARKED_PER_ANSWER_MAX) as usize;
        lanes.take_while(|(key, _)| key.starts_with(&prefix)).take(limit).map(view).collect()
    }

    pub(crate) fn parked_view(&self, sink: &str, lane: Lane, limit: u32) -> ParkedView {
        let Some(lane) = self.relays.number(sink).map(|sink| key_of(sink, lane)) else { return ParkedView::default() };
        let dead_letters = &self.relays.dead_letters;
        let mut len = 0;
        let messages = dead_letters.messages.with_prefix(&lane).take(limit.min(PARKED_PER_ANSWER_MAX) as usize);
        let messages = messages.map(|(_, message)| message).take_while(|message| {
            let has_room = len < ANSWER_LEN;
            len += encoded_len(message);
            has_room
        });
        let failures = dead_letters.lanes.get(&lane).map_or(0, |parked| parked.failures);
        ParkedView { outbox_messages: messages.cloned().collect(), failures }
    }
}
