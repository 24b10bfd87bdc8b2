//! The public profiles of organisations, venues and events. Each kind has its own table.

use crate::storage::stored_map::StoredMap;
use crate::{EventId, OrganisationId, Profile, ProfileOf, VenueId};

/// The profiles that are not empty.
#[derive(Debug, Default)]
pub(super) struct Profiles {
    pub(super) organisations: StoredMap<OrganisationId, Profile>,
    pub(super) venues: StoredMap<VenueId, Profile>,
    pub(super) events: StoredMap<EventId, Profile>,
}

impl Profiles {
    pub(super) fn get(&self, of: &ProfileOf) -> Option<&Profile> {
        match of {
            ProfileOf::Organisation(id) => self.organisations.get(id),
            ProfileOf::Venue(id) => self.venues.get(id),
            ProfileOf::Event(id) => self.events.get(id),
        }
    }

    pub(super) fn set(&mut self, of: ProfileOf, profile: Option<Profile>) {
        match of {
            ProfileOf::Organisation(id) => self.organisations.set(id, profile),
            ProfileOf::Venue(id) => self.venues.set(id, profile),
            ProfileOf::Event(id) => self.events.set(id, profile),
        }
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = ProfileOf> {
        let organisations = self.organisations.keys().copied().map(ProfileOf::Organisation);
        let venues = self.venues.keys().copied().map(ProfileOf::Venue);
        organisations.chain(venues).chain(self.events.keys().copied().map(ProfileOf::Event))
    }
}
