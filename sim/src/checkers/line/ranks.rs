//! The entries of a tour's waitlists, with the places by which they rank.

use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{JoinWaitlist, OfferId, ShowtimeId, TicketNumber};

/// A ticket, with its round.
pub(super) type Place = (ShowtimeId, TicketNumber);

#[derive(Default)]
pub(super) struct Ranks {
    /// The round from which the entries have their places.
    pub(super) round: Option<ShowtimeId>,
    pub(super) entries: BTreeMap<OfferId, Entry>,
    /// The places that have had a purchase or an offer.
    pub(super) used: BTreeSet<Place>,
}

pub(super) struct Entry {
    pub(super) request: JoinWaitlist,
    pub(super) is_wheelchair: bool,
    pub(super) email: Option<String>,
    pub(super) place: Option<Place>,
    pub(super) is_offered: bool,
}
