//! `PutPicture`: stores event images, subject to quotas.

use super::Shard;
use crate::row::{CorruptRow, Row, RowWriter, row_key, row_value};
use crate::{EventId, OrganisationId, Outcome, PICTURE_LEN_MAX, Picture, PutPicture, Refusal};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// One row for each picture.
pub(super) const TABLE_PICTURES: u8 = 0x3b;
/// The minimum size charged per picture, so that the quotas also bound the number of pictures.
const QUOTA_SIZE_MIN: usize = 1 << 10;

type Key = (OrganisationId, EventId);

/// The pictures of a group.
#[derive(Debug, Default)]
pub(super) struct Pictures {
    all: BTreeMap<Key, Arc<Picture>>,
    /// The total quota used, in bytes. Derived.
    quota_used: usize,
    dirty: BTreeSet<Key>,
}

fn quota_size(picture: &Picture) -> usize {
    picture.size().max(QUOTA_SIZE_MIN)
}

impl Pictures {
    pub(super) fn get(&self, organisation: OrganisationId, event: EventId) -> Option<&Arc<Picture>> {
        self.all.get(&(organisation, event))
    }

    fn quota_used_by(&self, organisation: OrganisationId) -> usize {
        self.all
            .range((organisation, EventId(0))..=(organisation, EventId(u64::MAX)))
            .map(|(_, picture)| quota_size(picture))
            .sum()
    }

    fn put(&mut self, key: Key, picture: Option<Picture>) {
        self.quota_used -= self.all.remove(&key).map_or(0, |before| quota_size(&before));
        if let Some(picture) = picture {
            self.quota_used += quota_size(&picture);
            self.all.insert(key, Arc::new(picture));
        }
    }

    fn write(&self, key: Key, rows: &mut RowWriter) {
        let row = row_key(TABLE_PICTURES, &[key.0.0, key.1.0]);
        match self.all.get(&key) {
            Some(picture) => rows.put(row, row_value(&**picture)),
            None => rows.remove(row),
        }
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.all.keys().for_each(|&key| self.write(key, rows));
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        std::mem::take(&mut self.dirty).into_iter().for_each(|key| self.write(key, rows));
    }

    pub(super) fn load(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let [organisation, event] = row.key_parts()?;
        self.put((OrganisationId(organisation), EventId(event)), Some(row.decode()?));
        Ok(())
    }
}

impl Shard {
    pub(super) fn put_picture(&mut self, args: &PutPicture) -> Result<Outcome, Refusal> {
        if let Some(size) = args.picture.as_ref().map(Picture::size).filter(|size| *size > PICTURE_LEN_MAX) {
            return Err(Refusal::out_of_bounds("picture", format!("{size} bytes are more than {PICTURE_LEN_MAX}")));
        }
        let (pictures, bounds) = (&self.pictures, &self.state.bounds);
        let before = pictures.get(args.organisation, args.event).map_or(0, |picture| quota_size(picture));
        let more = args.picture.as_ref().map_or(0, quota_size).saturating_sub(before);
        if more > 0 && pictures.quota_used_by(args.organisation) + more > bounds.organisation_pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures of the organisation".into() });
        }
        if more > 0 && pictures.quota_used + more > bounds.pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures".into() });
        }

        let key = (args.organisation, args.event);
        self.pictures.put(key, args.picture.clone());
        self.pictures.dirty.insert(key);
        Ok(Outcome::Done)
    }
}
