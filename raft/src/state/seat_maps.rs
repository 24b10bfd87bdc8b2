//! Interns seat maps, so that all groups of a process share one copy. A venue's showtimes are spread over the groups,
//! and a map takes more than a hundred bytes per seat.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, Weak};
use vestibule_engine::SeatMap;

/// Maps are immutable, so this cache cannot affect a group's behaviour.
static INTERNED: Mutex<InternedMaps> = Mutex::new(InternedMaps { maps: BTreeMap::new(), sweep_at: SWEEP_MIN });

/// Dead entries are not swept while there are fewer maps than this.
const SWEEP_MIN: usize = 64;

struct InternedMaps {
    maps: BTreeMap<[u8; 32], Weak<SeatMap>>,
    /// The size at which unused maps are next swept.
    sweep_at: usize,
}

/// See [`ShareSeatMap`](vestibule_engine::ShareSeatMap).
pub(super) fn intern(digest: [u8; 32], map: Arc<SeatMap>) -> Arc<SeatMap> {
    let mut known = INTERNED.lock().expect("no holder of this lock panics");
    if let Some(same) = known.maps.get(&digest).and_then(Weak::upgrade) {
        return same;
    }
    if known.maps.len() >= known.sweep_at {
        known.maps.retain(|_, map| map.strong_count() > 0);
        known.sweep_at = SWEEP_MIN.max(2 * known.maps.len());
    }
    known.maps.insert(digest, Arc::downgrade(&map));
    map
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::machine;
    use sha2::{Digest, Sha256};
    use vestibule_engine::*;

    #[test]
    fn seat_map_is_shared_across_restarts_and_freed_with_last_user() {
        let category = Category { name: "Floor".into(), color: String::new() };
        let area = Area { name: "Floor".into(), capacity: 10, category: CategoryId(0) };
        let map = SeatMap::new("A venue of this test alone".into(), vec![category], Vec::new(), vec![area]);
        let map = Arc::new(map.expect("a sound plan"));
        let digest: [u8; 32] = Sha256::digest(codec::encode(&*map)).into();
        let users =
            || INTERNED.lock().expect("the lock is not poisoned").maps.get(&digest).map_or(0, Weak::strong_count);
        let with_two_dates = |group| {
            let create = |number| {
                let command = ShardCommand::CreateShowtime(CreateShowtime {
                    showtime: ShowtimeId::new(group, number),
                    organisation: OrganisationId(1),
                    seat_map: map.clone(),
                    prices: vec![Money { amount: 100, currency: Currency(*b"EUR") }],
                    sale: Sale::default(),
                    draw_secret: [7; 32],
                });
                codec::encode(&Envelope { request: None, command }).into()
            };
            let mut machine = machine::load(group, std::iter::empty()).expect("no rows are the empty state");
            let replies = machine.apply(Timestamp(1), &[create(1), create(2)]).expect("the commands are valid");
            assert!(replies.iter().all(|reply| reply.result.is_ok()), "{replies:?}");
            machine
        };

        // Each group holds one reference to the map, plus one per showtime.
        let first = with_two_dates(GroupId(1));
        let second = with_two_dates(GroupId(2));
        assert_eq!(users(), 6);
        let restarted = machine::load(GroupId(2), second.rows().into_iter()).expect("the machine loads its own rows");
        assert_eq!((users(), restarted.digest()), (9, second.digest()));
        drop((first, second, restarted));
        assert_eq!(users(), 0);
    }
}
