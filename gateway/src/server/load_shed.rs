//! Load shedding: limits in-flight requests, with a fair share per showtime and group.
//!
//! A showtime or a group may hold three slots for each free slot. That is three quarters of an otherwise idle gateway,
//! and less as other traffic grows. Neither a popular showtime nor an unresponsive group can therefore starve the
//! others.

use crate::common::metrics::ShedReason;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{GroupId, HoldId, OrderId, ShowtimeId};

/// How many slots a show or a group may have for each free one.
const TAKEN_FOR_EACH_FREE: usize = 3;

/// The gateway's slots for in-flight requests.
pub(crate) struct Slots {
    max: usize,
    taken: Mutex<SlotUsage>,
}

#[derive(Default)]
struct SlotUsage {
    all: usize,
    by_group: BTreeMap<GroupId, usize>,
    by_show: BTreeMap<ShowtimeId, usize>,
}

/// The group and showtime that a request's path refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct RequestTarget {
    /// The directory, if the path refers to no showtime, hold or order.
    group: GroupId,
    show: Option<ShowtimeId>,
}

impl RequestTarget {
    fn from_path(path: &str) -> Self {
        for part in path.split('/').filter(|part| part.contains('_')) {
            if let Ok(show) = part.parse::<ShowtimeId>() {
                return Self { group: show.group(), show: Some(show) };
            }
            let group =
                part.parse::<HoldId>().map(HoldId::group).or_else(|_| part.parse::<OrderId>().map(OrderId::group));
            if let Ok(group) = group {
                return Self { group, show: None };
            }
        }
        Self { group: GroupId::DIRECTORY, show: None }
    }
}

impl Slots {
    pub(crate) fn new(max: usize) -> Arc<Self> {
        Arc::new(Self { max, taken: Mutex::default() })
    }

    /// Takes a slot for a request to this path, until the result is dropped.
    pub(crate) fn take(self: &Arc<Self>, path: &str) -> Result<Slot, ShedReason> {
        let target = RequestTarget::from_path(path);
        let mut taken = self.taken.lock();
        let free = self.max.saturating_sub(taken.all);
        if free == 0 {
            return Err(ShedReason::Gateway);
        }
        let of_group = taken.by_group.get(&target.group).copied().unwrap_or(0);
        let of_show = target.show.and_then(|show| taken.by_show.get(&show).copied()).unwrap_or(0);
        if of_group.max(of_show) >= free.saturating_mul(TAKEN_FOR_EACH_FREE) {
            return Err(ShedReason::Share);
        }
        taken.all += 1;
        *taken.by_group.entry(target.group).or_default() += 1;
        if let Some(show) = target.show {
            *taken.by_show.entry(show).or_default() += 1;
        }
        Ok(Slot { slots: Arc::clone(self), target })
    }
}

/// An acquired slot, released on drop.
pub(crate) struct Slot {
    slots: Arc<Slots>,
    target: RequestTarget,
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut taken = self.slots.taken.lock();
        taken.all -= 1;
        decrement(&mut taken.by_group, self.target.group);
        if let Some(show) = self.target.show {
            decrement(&mut taken.by_show, show);
        }
    }
}

fn decrement<K: Ord>(taken: &mut BTreeMap<K, usize>, key: K) {
    if let Some(count) = taken.get_mut(&key) {
        *count -= 1;
        if *count == 0 {
            taken.remove(&key);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn show(group: u32, number: u64) -> ShowtimeId {
        ShowtimeId::new(GroupId(group), number)
    }

    /// Takes slots until one is refused.
    fn fill(slots: &Arc<Slots>, path: &str) -> Vec<Slot> {
        std::iter::from_fn(|| slots.take(path).ok()).collect()
    }

    #[test]
    fn hot_showtime_leaves_slots_for_others() {
        let slots = Slots::new(4_096);
        let hot = format!("/api/v1/showtimes/{}/queue", show(1, 1));
        let cold = format!("/showtimes/{}", show(2, 1));
        let crowd = fill(&slots, &hot);
        assert_eq!(crowd.len(), 3_072);
        assert_eq!(slots.take(&hot).err(), Some(ShedReason::Share));
        assert_eq!(fill(&slots, &cold).len(), 768, "another showtime gets most of the remaining slots");
        assert!(slots.take("/health/live").is_ok());
        drop(crowd);
        assert_eq!(fill(&slots, &cold).len(), 3_072);
        let taken = slots.taken.lock();
        assert_eq!((taken.all, taken.by_group.len(), taken.by_show.len()), (0, 0, 0));
    }

    #[test]
    fn one_group_cannot_take_all_slots() {
        let slots = Slots::new(400);
        let crowds: Vec<_> =
            (1..=50).map(|number| fill(&slots, &format!("/showtimes/{}/seats", show(1, number)))).collect();
        assert_eq!(crowds.iter().map(Vec::len).sum::<usize>(), 300);
        assert_eq!(fill(&slots, &format!("/showtimes/{}/seats", show(2, 1))).len(), 75);
    }

    #[test]
    fn a_small_gateway_still_serves() {
        assert_eq!(Slots::new(0).take("/").err(), Some(ShedReason::Gateway));
        let slots = Slots::new(1);
        let only = slots.take("/").expect("there is room");
        assert_eq!(slots.take("/").err(), Some(ShedReason::Gateway));
        drop(only);
        assert!(slots.take("/").is_ok());
    }

    #[test]
    fn target_is_parsed_from_path() {
        let id = show(3, 7);
        assert_eq!(
            RequestTarget::from_path(&format!("/api/v1/showtimes/{id}/holds")),
            RequestTarget { group: GroupId(3), show: Some(id) }
        );
        let hold = HoldId::new(GroupId(3), 1);
        let order = OrderId::new(GroupId(4), 1);
        assert_eq!(
            RequestTarget::from_path(&format!("/api/v1/holds/{hold}/extend")),
            RequestTarget { group: GroupId(3), show: None }
        );
        assert_eq!(
            RequestTarget::from_path(&format!("/orders/{order}")),
            RequestTarget { group: GroupId(4), show: None }
        );
        for other in ["/", "/api/v1/events", "/slot/a_b.c_d", "/showtimes/showtime_/seats"] {
            assert_eq!(
                RequestTarget::from_path(other),
                RequestTarget { group: GroupId::DIRECTORY, show: None },
                "{other}"
            );
        }
    }
}
