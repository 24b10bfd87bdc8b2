//! What happened to the places of a tour's rounds, and `RestoreTurn`.

use crate::storage::packed_map::PackedMap;
use crate::storage::stored_map::StoredMap;
use crate::{RestoredTurn, TicketNumber, Timestamp};

#[derive(Debug, Default)]
pub(super) struct PlaceHistory {
    /// The start of each minute in which a round's cursor moved, keyed by round and the first position that it reached then.
    pub(super) call_minutes: StoredMap<[u64; 2], Timestamp>,
    /// The previous ticket of a buyer who joined a round again, keyed by round, zero and the new ticket's number.
    pub(super) earlier_tickets: PackedMap<TicketNumber>,
    /// Oldest first, keyed by round, zero and ticket number.
    pub(super) restored_turns: PackedMap<Vec<RestoredTurn>>,
}
