//! Exclusions: barring people from a tour, refunding their orders, and readmitting them.
//!
//! Progress is part of the replicated state, and each step is a deadline, as for a cancelled showtime.

use crate::storage::packed_map::PackedMap;
use crate::storage::stored_map::StoredMap;
use crate::{ExclusionNumber, ExclusionTarget, ExclusionView, Fingerprint, ScanCursor, TicketId, Timestamp, UserId};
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
    /// several in one round, the last counts. Those that were given back are removed.
    places: Vec<TicketId>,
    /// The [inboxes](crate::AddressKey::of_inbox) that are barred with the person, and the cards, whose upper half is zero.
    /// Empty after a readmission.
    keys: Vec<Fingerprint>,
    refunded_tickets: u32,
    readmitted_at: Option<Timestamp>,
}
