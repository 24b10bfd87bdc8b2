//! The images of events.

use crate::{EventId, OrganisationId};
use serde::{Deserialize, Serialize};

/// The maximum combined size of a picture's small and large versions, in bytes.
pub(crate) const PICTURE_LEN_MAX: usize = 160 << 10;

/// A picture in two sizes, both encoded by the gateway and opaque to the engine.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The thumbnail shown in lists.
    pub small: Vec<u8>,
    /// The image shown on the event page.
    pub large: Vec<u8>,
}

impl Picture {
    /// The combined size in bytes.
    pub fn size(&self) -> usize {
        self.small.len() + self.large.len()
    }
}

impl std::fmt::Debug for Picture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Picture").field("small", &self.small.len()).field("large", &self.large.len()).finish()
    }
}

/// Replaces or removes the picture of an event. Pictures are stored in shards, because every node may hold a replica of
/// the directory in memory. Quotas apply per organisation and per group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutPicture {
    /// The organisation whose quota is charged.
    pub organisation: OrganisationId,
    /// The event. The gateway checks that it exists.
    pub event: EventId,
    /// The picture, at most [`PICTURE_LEN_MAX`] bytes. `None` removes it.
    pub picture: Option<Picture>,
}
