//! The attribute table of showtimes. Only permanent showtimes have a row.

use super::Shard;
use crate::storage::attributes::attributes;
use crate::{ShowtimeId, Timestamp, UserId};
use std::collections::BTreeMap;

attributes! {
    pub(super) struct ShowtimeAttributes {
        /// The latest job that made a change, by the kind of change.
        last_jobs: BTreeMap<u8, u64>,
        is_replaced: bool,
        /// The uses of each promo code in replaced sales.
        inherited_uses: BTreeMap<String, u32>,
        /// How often the scans were reset, and when that last happened.
        scan_resets: (u32, Timestamp),
        /// When the next batch of the waitlist is informed, and the buyer with whom it begins.
        waitlist_notice: Option<(Timestamp, UserId)>,
    }
}

impl Shard {
    pub(super) fn is_replaced(&self, id: ShowtimeId) -> bool {
        self.attributes.get(&id).is_some_and(|it| it.is_replaced)
    }

    pub(super) fn audit_attributes(&self) -> Result<(), String> {
        match self.attributes.keys().find(|id| self.seated_showtime(**id).is_err()) {
            Some(id) => Err(format!("{id} has attributes and is missing")),
            None => Ok(()),
        }
    }
}
