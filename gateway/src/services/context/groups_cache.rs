//! Remembers in which groups an organisation has showtimes, which saves reading them all for each report.

use lru::LruCache;
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::num::NonZeroUsize;
use vestibule_engine::{GroupId, OrganisationId, Sequence};

const ORGANISATIONS_MAX: NonZeroUsize = NonZeroUsize::new(1_024).expect("the constant is not zero");

pub(super) struct GroupsCache(Mutex<LruCache<OrganisationId, KnownGroups>>);

struct KnownGroups {
    version: CatalogueVersion,
    groups: BTreeSet<GroupId>,
}

/// Changes whenever a showtime is scheduled.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct CatalogueVersion {
    pub(super) history: u64,
    pub(super) sequence: Sequence,
}

impl Default for GroupsCache {
    fn default() -> Self {
        Self(Mutex::new(LruCache::new(ORGANISATIONS_MAX)))
    }
}

impl GroupsCache {
    pub(super) fn get(&self, organisation: OrganisationId, version: CatalogueVersion) -> Option<BTreeSet<GroupId>> {
        self.0.lock().get(&organisation).filter(|it| it.version == version).map(|it| it.groups.clone())
    }

    /// `version` must have been read before the groups.
    pub(super) fn put(&self, organisation: OrganisationId, version: CatalogueVersion, groups: BTreeSet<GroupId>) {
        self.0.lock().put(organisation, KnownGroups { version, groups });
    }
}
