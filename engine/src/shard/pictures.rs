//! `PutPicture`: stores event images, subject to quotas.

use super::Shard;
use crate::storage::stored_map::StoredMap;
use crate::{EventId, OrganisationId, Outcome, PICTURE_LEN_MAX, Picture, PutPicture, Refusal};
use std::sync::Arc;

/// The minimum size charged per picture, so that the quotas also bound the number of pictures.
const QUOTA_SIZE_MIN: usize = 1 << 10;

/// The pictures of a group.
#[derive(Debug, Default)]
pub(super) struct Pictures {
    /// Pictures by organisation and event.
    pub(super) all: StoredMap<[u64; 2], Arc<Picture>>,
    /// The total quota used, in bytes. Derived.
    quota_used: usize,
}

fn quota_size(picture: &Picture) -> usize {
    picture.size().max(QUOTA_SIZE_MIN)
}

impl Pictures {
    pub(super) fn get(&self, organisation: OrganisationId, event: EventId) -> Option<&Arc<Picture>> {
        self.all.get(&[organisation.0, event.0])
    }

    pub(super) fn memory_bytes(&self) -> usize {
        self.quota_used
    }

    fn quota_used_by(&self, organisation: OrganisationId) -> usize {
        self.all.with_prefix(&[organisation.0]).map(|(_, picture)| quota_size(picture)).sum()
    }

    fn put(&mut self, key: [u64; 2], picture: Option<Picture>) {
        self.quota_used -= self.all.remove(key).map_or(0, |before| quota_size(&before));
        if let Some(picture) = picture {
            self.quota_used += quota_size(&picture);
            self.all.insert(key, Arc::new(picture));
        }
    }

    pub(super) fn finish_load(&mut self) {
        self.quota_used = self.all.values().map(|picture| quota_size(picture)).sum();
    }
}

impl Shard {
    pub(super) fn put_picture(&mut self, args: &PutPicture) -> Result<Outcome, Refusal> {
        if let Some(size) = args.picture.as_ref().map(Picture::size).filter(|size| *size > PICTURE_LEN_MAX) {
            return Err(Refusal::out_of_bounds("picture", format!("{size} bytes are more than {PICTURE_LEN_MAX}")));
        }
        let pictures = &self.pictures;
        let bounds = &self.state.bounds;
        let before = pictures.get(args.organisation, args.event).map_or(0, |picture| quota_size(picture));
        let more = args.picture.as_ref().map_or(0, quota_size).saturating_sub(before);
        if more > 0 && pictures.quota_used_by(args.organisation) + more > bounds.organisation_pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures of the organisation".into() });
        }
        if more > 0 && pictures.quota_used + more > bounds.pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures".into() });
        }

        self.pictures.put([args.organisation.0, args.event.0], args.picture.clone());
        Ok(Outcome::Done)
    }
}
