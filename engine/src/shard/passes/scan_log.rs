//! The scans of one pass in the order of their times, and what follows from them.

use crate::{CheckIn, ScanVerdict};
use serde::{Deserialize, Serialize};

/// How many scans of a pass are stored.
const SCANS_PER_PASS_MAX: usize = 32;

/// A check-in or check-out, including one that was refused although the guest passed the door.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::shard) struct LoggedScan {
    pub(super) scan: CheckIn,
    pub(super) is_entry: bool,
    pub(super) is_offline: bool,
    /// The generation of the code. Different codes belong to different people.
    pub(super) generation: u16,
    /// The answer that the door got.
    pub(super) verdict: ScanVerdict,
    /// The nonce of the scan that undid it.
    pub(super) undone_by: Option<u64>,
    /// The end of the entry window, at which the visit ends without a check-out.
    pub(super) ends_at: Option<crate::Timestamp>,
}

/// What a scan means, given the scans before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    None,
    CheckIn,
    /// Ends the visit that began with the scan at this index.
    CheckOut(usize),
    /// An offline check-in that would have been refused, with the index of the other visit with the same code.
    Conflict(ScanVerdict, Option<usize>),
}

pub(super) struct Replay {
    /// One for each scan.
    pub(super) effects: Vec<Effect>,
    /// The indexes of the check-ins whose guests are still inside.
    pub(super) inside: Vec<usize>,
}

impl LoggedScan {
    pub(super) fn has_ended(&self, at: crate::Timestamp) -> bool {
        self.ends_at.is_some_and(|end| end <= at)
    }

    pub(super) const fn is_arrival(&self) -> bool {
        self.is_entry && self.undone_by.is_none()
    }
}

pub(super) fn replay(log: &[LoggedScan]) -> Replay {
    let mut effects = vec![Effect::None; log.len()];
    let mut inside = Vec::<usize>::new();
    for (index, it) in log.iter().enumerate().filter(|(_, it)| it.undone_by.is_none()) {
        if it.is_entry {
            inside.retain(|&other| !log[other].has_ended(it.scan.at));
        }
        let position = inside.iter().position(|&other| log[other].generation == it.generation);
        if !it.is_entry {
            effects[index] = position.map_or(Effect::None, |position| Effect::CheckOut(inside.remove(position)));
            continue;
        }
        effects[index] = match position.map(|position| inside[position]) {
            _ if !matches!(it.verdict, ScanVerdict::Valid | ScanVerdict::AlreadyUsed) => {
                Effect::Conflict(it.verdict, None)
            }
            Some(other) if it.is_offline => Effect::Conflict(ScanVerdict::AlreadyUsed, Some(other)),
            // An online check-in stands, so the conflict belongs to the earlier offline one.
            Some(other) if log[other].is_offline && effects[other] == Effect::CheckIn => {
                effects[other] = Effect::Conflict(ScanVerdict::AlreadyUsed, Some(index));
                Effect::CheckIn
            }
            _ => Effect::CheckIn,
        };
        inside.push(index);
    }
    Replay { effects, inside }
}

/// Inserts a scan by its time, and returns its index. Simultaneous offline scans are ordered by door.
pub(super) fn insert(log: &mut Vec<LoggedScan>, new: LoggedScan) -> usize {
    let is_later = |it: &LoggedScan| {
        it.scan.at > new.scan.at
            || it.scan.at == new.scan.at && it.is_offline && new.is_offline && it.scan.door > new.scan.door
    };
    let index = log.len() - log.iter().rev().take_while(|it| is_later(it)).count();
    log.insert(index, new);
    index
}

/// Makes room by dropping the oldest scan or finished visit that no longer matters. If there is none, the latest offline
/// check-in is dropped, so that copies of a code cannot displace the first visit.
pub(super) fn trim(log: &mut Vec<LoggedScan>) {
    if log.len() <= SCANS_PER_PASS_MAX {
        return;
    }
    for (index, effect) in replay(log).effects.into_iter().enumerate() {
        let has_returned = log[index..].iter().any(|it| it.is_arrival() && it.generation == log[index].generation);
        match effect {
            Effect::None => return drop(log.remove(index)),
            Effect::CheckOut(entry) if has_returned => return drop([log.remove(index), log.remove(entry)]),
            _ => {}
        }
    }
    log.remove(log.iter().rposition(|it| it.is_entry && it.verdict != ScanVerdict::Valid).unwrap_or(0));
}
