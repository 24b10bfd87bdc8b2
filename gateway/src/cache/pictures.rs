//! An LRU cache of event pictures and logos.

use crate::common::error::ServiceError;
use crate::common::idempotency::digest;
use crate::common::single_flight::SingleFlight;
use bytes::Bytes;
use lru::LruCache;
use parking_lot::Mutex;
use std::fmt;
use std::num::NonZeroUsize;
use std::sync::Arc;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{EventId, GetPicture, GroupId, InGroup, OrganisationId, Picture};

/// Bounds the cache to 40 MiB.
const CAPACITY: NonZeroUsize = NonZeroUsize::new(256).expect("the constant is not zero");

/// The group that stores a picture, and its content hash. The text form appears in the event's profile and the
/// picture's URL.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct PictureName {
    pub(crate) group: GroupId,
    hash: u64,
}

impl PictureName {
    pub(crate) fn of(group: GroupId, picture: &Picture) -> Self {
        let hash = digest(&[&picture.large]).iter().take(8).fold(0, |hash, &byte| hash << 8 | u64::from(byte));
        Self { group, hash }
    }

    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (group, hash) = text.split_once('-')?;
        Some(Self { group: GroupId(group.parse().ok()?), hash: u64::from_str_radix(hash, 16).ok()? })
    }

    /// The path at which one of its sizes is served: `small` or `large`. The owner is an event, or for a logo an
    /// organisation.
    pub(crate) fn path(self, owner: impl fmt::Display, size: &str) -> String {
        format!("/pictures/{owner}/{self}/{size}.jpg")
    }
}

impl fmt::Display for PictureName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{:016x}", self.group.0, self.hash)
    }
}

/// A picture, ready to be sent.
#[derive(Clone)]
pub(crate) struct CachedPicture {
    /// May identify a newer picture than the one requested.
    pub(crate) name: PictureName,
    pub(crate) small: Bytes,
    pub(crate) large: Bytes,
}

type Key = (OrganisationId, EventId, PictureName);

pub(crate) struct PictureCache {
    entries: Arc<Mutex<LruCache<Key, CachedPicture>>>,
    reading: SingleFlight<Key, Option<CachedPicture>>,
}

impl Default for PictureCache {
    fn default() -> Self {
        Self { entries: Arc::new(Mutex::new(LruCache::new(CAPACITY))), reading: SingleFlight::default() }
    }
}

impl PictureCache {
    /// The picture that a profile names.
    pub(crate) async fn get(
        &self,
        cluster: &ClusterCalls,
        key @ (organisation, event, name): Key,
    ) -> Result<Option<CachedPicture>, ServiceError> {
        if let Some(shown) = self.entries.lock().get(&key) {
            return Ok(Some(shown.clone()));
        }
        let cluster = cluster.clone();
        let known = Arc::clone(&self.entries);
        let read = || async move {
            let Some(picture) = cluster.read(InGroup(name.group, GetPicture(organisation, event))).await? else {
                return Ok(None);
            };
            let name = PictureName::of(name.group, &picture);
            let Picture { small, large } = Arc::unwrap_or_clone(picture);
            let shown = CachedPicture { name, small: small.into(), large: large.into() };
            known.lock().put(key, shown.clone());
            Ok(Some(shown))
        };
        self.reading.join(key, read).await
    }
}
