//! Faults that last for a while. Several may overlap on one link or device, which then shows the combined effect.

use super::Plant;
use crate::names::{gateway_name, host_name};
use std::collections::BTreeSet;
use std::time::Duration;
use vestibule_engine::Timestamp;
use vestibule_raft::types::NodeId;

/// A fault that lasts for a while.
#[derive(Debug, Clone, PartialEq)]
pub enum Effect {
    /// No packet gets from one machine to another.
    Cut {
        /// The sender.
        from: String,
        /// The receiver.
        to: String,
    },
    /// Packets between two machines are held until the effect ends.
    Held {
        /// One machine.
        one: String,
        /// The other machine.
        other: String,
    },
    /// Some packets between two machines are lost.
    Loss {
        /// One machine.
        one: String,
        /// The other machine.
        other: String,
        /// The percentage of packets lost.
        percent: u64,
    },
    /// Packets between two machines are delayed.
    Late {
        /// One machine.
        one: String,
        /// The other machine.
        other: String,
        /// The longest latency.
        by: Duration,
    },
    /// Adds this many milliseconds of skew to a node's clock.
    Skew(NodeId, i64),
    /// Adds this many milliseconds of skew to a gateway's clock.
    GatewayClock(usize, i64),
    /// Syncs take this long.
    SlowSync(NodeId, Duration),
    /// Writes and reads take this long.
    SlowDisk(NodeId, Duration),
    /// Limits the disk to this many bytes, and optionally the checkpoint store to this many operations.
    Full(NodeId, u64, Option<u64>),
    /// A node's certificate expires at this time, by the node's clock.
    Expired(NodeId, Timestamp),
    /// A node uses this percentage of its memory.
    Memory(NodeId, u64),
}

/// The threshold for a large clock skew, in milliseconds.
pub const FAR_CLOCK: u64 = 600;

/// Puts two machine names into canonical order.
fn pair(one: &str, other: &str) -> (String, String) {
    let (first, second) = if one < other { (one, other) } else { (other, one) };
    (first.to_owned(), second.to_owned())
}

impl Effect {
    /// The affected link, if any.
    fn link(&self) -> Option<(String, String)> {
        match self {
            Self::Cut { from: one, to: other }
            | Self::Held { one, other }
            | Self::Loss { one, other, .. }
            | Self::Late { one, other, .. } => Some(pair(one, other)),
            Self::Skew(..)
            | Self::GatewayClock(..)
            | Self::SlowSync(..)
            | Self::SlowDisk(..)
            | Self::Full(..)
            | Self::Expired(..)
            | Self::Memory(..) => None,
        }
    }
}

impl Plant {
    /// Starts an effect and returns an id with which to end it.
    pub fn begin(&mut self, effect: Effect) -> u64 {
        self.next_effect += 1;
        self.effects.insert(self.next_effect, effect.clone());
        self.apply(&effect);
        self.next_effect
    }

    /// Ends an effect. Others on the same link or device stay.
    pub fn end(&mut self, id: u64) {
        if let Some(effect) = self.effects.remove(&id) {
            self.apply(&effect);
            if let Effect::Cut { from: one, to: other } | Effect::Loss { one, other, .. } = effect {
                self.trace.stalls.link_healed(self.sim.lookup(one), self.sim.lookup(other), self.trace.now());
            }
        }
    }

    /// The pairs of nodes in which the first has a [stalled connection](crate::stalls) to the second.
    pub(crate) fn stalled_connections(&self) -> Vec<(NodeId, NodeId)> {
        let node = |address| self.machines.keys().copied().find(|node| self.sim.lookup(host_name(*node)) == address);
        let stalled = self.trace.stalls.stalled(self.trace.now());
        stalled.into_iter().filter_map(|(client, server)| node(client).zip(node(server))).collect()
    }

    /// Recomputes the state of the affected link or device from all its active effects.
    fn apply(&mut self, changed: &Effect) {
        if let Some((one, other)) = changed.link() {
            return self.apply_link(&one, &other);
        }
        let effects = || self.effects.values();
        match changed {
            Effect::Skew(node, _) => self.machines[node].clock.set_skew(self.skew(*node)),
            Effect::GatewayClock(number, _) => {
                let offs = effects().filter_map(|effect| match effect {
                    Effect::GatewayClock(of, off) if of == number => Some(*off),
                    _ => None,
                });
                self.gateways[number - 1].clock.set_fault(offs.sum());
            }
            Effect::SlowSync(node, _) => {
                let delays = effects().filter_map(|effect| match effect {
                    Effect::SlowSync(of, delay) if of == node => Some(*delay),
                    _ => None,
                });
                let delay = delays.max().unwrap_or_default();
                self.machines[node].disk.set_sync_delay(delay);
                self.machines[node].store.set_flush_delay(delay);
            }
            Effect::SlowDisk(node, _) => {
                let delays = effects().filter_map(|effect| match effect {
                    Effect::SlowDisk(of, delay) if of == node => Some(*delay),
                    _ => None,
                });
                let delay = delays.max().unwrap_or_default();
                self.machines[node].disk.set_delay(delay);
                self.machines[node].store.set_delay(delay);
            }
            Effect::Full(node, ..) => {
                let rooms: Vec<(u64, Option<u64>)> = effects()
                    .filter_map(|effect| match effect {
                        Effect::Full(of, capacity, room) if of == node => Some((*capacity, *room)),
                        _ => None,
                    })
                    .collect();
                let machine = &self.machines[node];
                machine.disk.set_capacity(rooms.iter().map(|(capacity, _)| *capacity).min().unwrap_or(u64::MAX));
                machine.store.fill_after(rooms.iter().filter_map(|(_, room)| *room).min());
            }
            Effect::Expired(node, _) => {
                let ends = effects().filter_map(|effect| match effect {
                    Effect::Expired(of, until) if of == node => Some(*until),
                    _ => None,
                });
                self.machines[node].certificate.set_end(ends.min());
            }
            Effect::Memory(node, _) => {
                let used = effects().filter_map(|effect| match effect {
                    Effect::Memory(of, percent) if of == node => Some(*percent),
                    _ => None,
                });
                self.machines[node].memory.set_used(used.max().unwrap_or_default());
            }
            _ => unreachable!("all others are about links"),
        }
    }

    /// The machines affected by any active effect. A link fault affects both ends. One node's clock skew affects all
    /// nodes, since they compare clocks. A disk fault lasts until the last operation that it delayed has ended.
    pub(crate) fn affected_hosts(&self) -> BTreeSet<String> {
        let hosts = |effect: &Effect| match effect {
            Effect::Skew(..) => self.machines.keys().map(|node| host_name(*node)).collect(),
            Effect::GatewayClock(number, _) => vec![gateway_name(*number)],
            Effect::SlowSync(node, _)
            | Effect::SlowDisk(node, _)
            | Effect::Full(node, ..)
            | Effect::Expired(node, _)
            | Effect::Memory(node, _) => vec![host_name(*node)],
            Effect::Cut { .. } | Effect::Held { .. } | Effect::Loss { .. } | Effect::Late { .. } => {
                effect.link().map(|(one, other)| vec![one, other]).unwrap_or_default()
            }
        };
        let delayed = self.machines.iter().filter(|(_, machine)| machine.disk.is_delayed());
        self.effects.values().flat_map(hosts).chain(delayed.map(|(node, _)| host_name(*node))).collect()
    }

    /// The most by which a node's clock is permanently ahead.
    pub(crate) fn clock_lead_max(&self) -> Duration {
        Duration::from_millis(self.base_skew.values().copied().fold(0, i64::max).unsigned_abs())
    }

    /// Whether any clock has a large skew.
    pub(crate) fn has_far_clock(&self) -> bool {
        let is_far = |effect: &Effect| matches!(effect, Effect::Skew(_, off) if off.unsigned_abs() >= FAR_CLOCK);
        self.effects.values().any(is_far)
    }

    /// Whether any node's certificate has expired or is about to.
    pub(crate) fn has_expired_certificate(&self) -> bool {
        self.effects.values().any(|effect| matches!(effect, Effect::Expired(..)))
    }

    pub(super) fn skew(&self, node: NodeId) -> i64 {
        let skews = self.effects.values().filter_map(|effect| match effect {
            Effect::Skew(of, off) if *of == node => Some(*off),
            _ => None,
        });
        self.base_skew.get(&node).copied().unwrap_or(0) + skews.sum::<i64>()
    }

    pub(super) fn apply_link(&mut self, one: &str, other: &str) {
        let link = pair(one, other);
        let mut cuts = BTreeSet::new();
        let mut is_held = false;
        let mut loss = 0;
        let mut late = None;
        for effect in self.effects.values().filter(|effect| effect.link().as_ref() == Some(&link)) {
            match effect {
                Effect::Cut { from, to } => drop(cuts.insert((from.clone(), to.clone()))),
                Effect::Held { .. } => is_held = true,
                Effect::Loss { percent, .. } => loss = loss.max(*percent),
                Effect::Late { by, .. } => late = late.max(Some(*by)),
                _ => {}
            }
        }
        if self.held.remove(&link) && !is_held {
            // Deliver the held packets.
            self.sim.release(one, other);
        } else {
            self.sim.repair(one, other);
        }
        if is_held {
            self.sim.hold(one, other);
            self.held.insert(link);
        }
        for (from, to) in &cuts {
            self.sim.partition_oneway(from.as_str(), to.as_str());
        }
        self.sim.set_link_fail_rate(one, other, loss as f64 / 100.0);
        self.sim.set_link_max_message_latency(one, other, late.unwrap_or_default().max(self.latency_max));
    }
}
