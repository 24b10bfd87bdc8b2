//! Exclusions: barring people from a tour, refunding their orders, and readmitting them.
//!
//! Progress is part of the replicated state, and each step is a deadline, as for a cancelled showtime. [`steps`] takes an
//! exclusion through its stages, whose work is in [`barring`], [`refunds`] and [`readmission`]. [`bars`] has the checks with
//! which other commands refuse a barred person, address or card.

mod audit;
mod barring;
mod bars;
mod queries;
mod readmission;
mod refunds;
mod retention;
mod steps;

use crate::row::{join_u128, split_u128};
use crate::storage::memory::encoded_bytes;
use crate::storage::packed_map::{Key, PackedMap};
use crate::storage::stored_map::StoredMap;
use crate::{
    ExclusionNumber, ExclusionTarget, ExclusionView, Fingerprint, ScanCursor, TicketId, Timestamp, TourId, UserId,
};
use serde::{Deserialize, Serialize};

#[derive(Debug, Default)]
pub(super) struct Exclusions {
    /// Keyed by tour and number.
    pub(super) all: StoredMap<[u64; 2], Exclusion>,
    /// Keyed by the tour's id with the exclusion's number in its low bits, and by the person's id when they were barred.
    pub(super) people: PackedMap<ExcludedPerson>,
    /// The exclusion of each of those people who was not readmitted, keyed by tour and that id.
    pub(super) bars: PackedMap<ExclusionNumber>,
    /// How many barred people have each inbox or card, keyed by tour and one of their [`ExcludedPerson::keys`].
    pub(super) barred_keys: PackedMap<u32>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Exclusion {
    view: ExclusionView,
    /// Whom to bar. It is `None` once the stage `Barring` has ended.
    target: Option<ExclusionTarget>,
    /// Where the scan of a group continues, or the index in a list.
    cursor: ScanCursor,
    /// The person with whom the next refunds or readmissions begin.
    next_person: UserId,
    /// When the next step is due. `None` in the stages `Finished` and `Undone`.
    step_at: Option<Timestamp>,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct ExcludedPerson {
    /// The places that a readmission gives back: those that were ended, and those of cancelled and refunded orders. Of
    /// several in one round, the best counts. Those that were given back are removed.
    places: Vec<TicketId>,
    /// The [inboxes](crate::AddressKey::of_inbox) that are barred with the person, and the cards, whose upper half is zero.
    /// Empty after a readmission.
    keys: Vec<Fingerprint>,
    refunded_tickets: u32,
    readmitted_at: Option<Timestamp>,
}

impl ExcludedPerson {
    fn add_place(&mut self, ticket: TicketId) {
        if !self.places.contains(&ticket) {
            self.places.push(ticket);
        }
    }
}

/// Identifies an exclusion in its shard.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct ExclusionId {
    tour: TourId,
    number: ExclusionNumber,
}

impl ExclusionId {
    fn key(self) -> [u64; 2] {
        [self.tour.0, u64::from(self.number.0)]
    }
}

/// Identifies an [`ExcludedPerson`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct PersonId {
    exclusion: ExclusionId,
    /// The person's id when they were barred. They may since have signed in to an account.
    user: UserId,
}

impl PersonId {
    fn key(self) -> Key {
        let [high, low] = split_u128(self.user.0);
        [self.exclusion.tour.0 | u64::from(self.exclusion.number.0), high, low]
    }

    fn from_key([first, high, low]: Key) -> Self {
        let number = ExclusionNumber(first as u16);
        let tour = TourId(first - u64::from(number.0));
        Self { exclusion: ExclusionId { tour, number }, user: UserId(join_u128([high, low])) }
    }

    /// The key of the person's row in [`Exclusions::bars`].
    fn bar_key(self) -> Key {
        tour_key(self.exclusion.tour, self.user.0)
    }
}

/// The key of a user, an inbox or a card in a tour.
fn tour_key(tour: TourId, id: u128) -> Key {
    let [high, low] = split_u128(id);
    [tour.0, high, low]
}

impl Exclusions {
    pub(in crate::shard) fn memory_bytes(&self) -> usize {
        self.all.memory_bytes(encoded_bytes)
            + self.people.memory_bytes()
            + self.bars.memory_bytes()
            + self.barred_keys.memory_bytes()
    }

    /// Returns an exclusion for modification. It must exist.
    fn get_mut(&mut self, id: ExclusionId) -> &mut Exclusion {
        self.all.get_mut(id.key()).expect("the caller found the exclusion")
    }

    /// A person's row, which must exist. Read it just before its use, because a readmission can change another id's row.
    fn person(&self, id: PersonId) -> ExcludedPerson {
        self.people.get(&id.key()).expect("the caller found the person")
    }

    /// A tour's exclusions, oldest first.
    fn of_tour(&self, tour: TourId) -> impl DoubleEndedIterator<Item = (ExclusionId, &Exclusion)> {
        self.all.with_prefix(&[tour.0]).map(move |(_, it)| (ExclusionId { tour, number: it.view.number }, it))
    }

    /// An exclusion's people from the id `from` on, in order.
    fn people_of(&self, exclusion: ExclusionId, from: UserId) -> impl Iterator<Item = (PersonId, ExcludedPerson)> {
        let rest = self.people.iter_from(PersonId { exclusion, user: from }.key());
        let rest = rest.map(|(key, person)| (PersonId::from_key(key), person));
        rest.take_while(move |(id, _)| id.exclusion == exclusion)
    }

    /// Bars an inbox or a card with a person, unless it is barred with them already. The caller stores the person.
    fn bar_inbox_or_card(&mut self, tour: TourId, person: &mut ExcludedPerson, key: Fingerprint) {
        if !person.keys.contains(&key) {
            person.keys.push(key);
            let key = tour_key(tour, key);
            self.barred_keys.insert(key, &(self.barred_keys.get(&key).unwrap_or(0) + 1));
        }
    }

    /// Removes a barred person's bar and their share in the bars on inboxes and cards. The caller stores the person.
    fn lift_bars(&mut self, id: PersonId, person: &mut ExcludedPerson) {
        self.bars.remove(id.bar_key());
        for key in std::mem::take(&mut person.keys) {
            let key = tour_key(id.exclusion.tour, key);
            let others = self.barred_keys.get(&key).map(|count| count - 1).filter(|&others| others > 0);
            self.barred_keys.set(key, others.as_ref());
        }
    }
}
