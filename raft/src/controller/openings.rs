//! The scheduled openings of sales: which are large, which compete with each other, and which freeze their nodes.

use crate::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_engine::{GroupId, LARGE_SALE_BUYERS, Millis, ShowtimeId, Timestamp};
use vestibule_proto::v1;

/// The controller prepares for the openings of this many coming days.
const HORIZON: Millis = Millis::from_secs(7 * 24 * 3_600);
/// How long the rush of an opening lasts. Openings that are closer than this compete.
const RUSH: Millis = Millis::from_secs(3_600);

/// The opening of a performance or of a tour's round.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Opening {
    pub(crate) at: Timestamp,
    pub(crate) showtime: ShowtimeId,
    /// The buyers that are expected, or that have joined its queue if those are more.
    pub(crate) buyers: u64,
}

impl Opening {
    fn group(&self) -> GroupId {
        self.showtime.group()
    }

    fn is_large(&self) -> bool {
        self.buyers >= LARGE_SALE_BUYERS
    }

    pub(super) fn freeze_end(&self, window: Duration) -> Timestamp {
        self.at + Millis(u64::try_from(window.as_millis()).unwrap_or(u64::MAX))
    }

    /// Whether its rush is under way, or begins within the horizon.
    fn is_near(&self, now: Timestamp) -> bool {
        self.at + RUSH > now && self.at <= now + HORIZON
    }
}

/// Around a large opening, no replica and no leadership moves to or from the nodes of its group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Freeze {
    pub(crate) group: GroupId,
    pub(crate) nodes: BTreeSet<NodeId>,
    pub(crate) until: Timestamp,
}

/// The recent and coming openings of the whole cluster, the earliest first.
#[derive(Debug, Clone, Default)]
pub(crate) struct Openings {
    now: Timestamp,
    all: Vec<Opening>,
}

impl Openings {
    pub(crate) fn new(now: Timestamp, mut all: Vec<Opening>) -> Self {
        all.sort_unstable();
        Self { now, all }
    }

    pub(super) fn now(&self) -> Timestamp {
        self.now
    }

    fn large(&self) -> impl Iterator<Item = &Opening> {
        self.all.iter().filter(|opening| opening.is_large())
    }

    /// The buyers that each group expects within the horizon.
    pub(super) fn demand(&self) -> BTreeMap<GroupId, u64> {
        let mut demand = BTreeMap::new();
        for opening in self.all.iter().filter(|opening| opening.is_near(self.now)) {
            let buyers: &mut u64 = demand.entry(opening.group()).or_default();
            *buyers = buyers.saturating_add(opening.buyers);
        }
        demand
    }

    /// Whether a group's large sale has opened, and its rush is under way.
    pub(super) fn is_in_rush(&self, group: GroupId) -> bool {
        self.large().any(|it| it.group() == group && it.at <= self.now && it.is_near(self.now))
    }

    /// For each group, the others with a large opening at about the same time as one of its own, within the horizon.
    pub(super) fn rivals(&self) -> BTreeMap<GroupId, BTreeSet<GroupId>> {
        let near = self.large().filter(|opening| opening.is_near(self.now));
        let mut near: Vec<(Timestamp, GroupId)> = near.map(|opening| (opening.at, opening.group())).collect();
        near.dedup();
        let mut rivals: BTreeMap<GroupId, BTreeSet<GroupId>> = BTreeMap::new();
        for (index, &(at, group)) in near.iter().enumerate() {
            let during = near[index..].iter().take_while(|(later, _)| *later < at + RUSH);
            for &(_, other) in during.filter(|(_, other)| *other != group) {
                rivals.entry(group).or_default().insert(other);
                rivals.entry(other).or_default().insert(group);
            }
        }
        rivals
    }

    /// The large openings that are within `window` of now.
    pub(super) fn within(&self, window: Duration) -> impl Iterator<Item = &Opening> {
        self.large().filter(move |opening| Duration::from_millis(opening.at.0.abs_diff(self.now.0)) < window)
    }

    /// The coming large openings that share a group or a leader with another one.
    pub(super) fn clashes(&self, node_count: usize, leader: impl Fn(GroupId) -> Option<NodeId>) -> Vec<v1::Clash> {
        let now = self.now;
        let large: Vec<&Opening> = self.large().collect();
        let cause = |own: &Opening| {
            let first = large.partition_point(|other| other.at + RUSH <= own.at);
            let during = large[first..].iter().take_while(|other| other.at < own.at + RUSH);
            // The rounds of a tour take turns.
            let is_same_sale =
                |id: ShowtimeId| id == own.showtime || id.tour().is_some_and(|tour| own.showtime.tour() == Some(tour));
            let others: Vec<&&Opening> = during.filter(|other| !is_same_sale(other.showtime)).collect();
            if others.iter().any(|other| other.group() == own.group()) {
                return Some(v1::ClashCause::SameGroup);
            }
            // Before the horizon, the controller has not tried to separate the leaders yet.
            let shares_leader = own.is_near(now) && others.iter().any(|it| leader(it.group()) == leader(own.group()));
            // An earlier and a later opening may be more than a rush apart, and can then have one leader.
            let groups = |is_on_side: fn(&Timestamp, &Timestamp) -> bool| {
                others
                    .iter()
                    .filter(|it| is_on_side(&it.at, &own.at))
                    .map(|it| it.group())
                    .collect::<BTreeSet<_>>()
                    .len()
            };
            let lacks_nodes = groups(Timestamp::le).max(groups(Timestamp::ge)) >= node_count;
            (shares_leader || lacks_nodes).then_some(v1::ClashCause::SameLeader)
        };
        let clash =
            |own: &&Opening| Some(v1::Clash { showtime: own.showtime.0, at: own.at.0, cause: cause(own)?.into() });
        large.iter().filter(|opening| opening.at > now).filter_map(clash).collect()
    }
}
