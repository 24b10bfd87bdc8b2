//! Changes a venue while the cluster is below level 5.

use super::service::CatalogueService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::WriteResult;
use vestibule_engine::{AmendVenue, DescribeVenue, DirectoryCommand, ProfileOf, UpdateVenue};

impl CatalogueService {
    /// Makes an unconditional change with up to three commands. A retry completes any that remain.
    pub(super) async fn update_venue_below_level_5(
        &self,
        key: &IdempotencyKey,
        amend: AmendVenue,
    ) -> Result<WriteResult<()>, ServiceError> {
        let AmendVenue { by, venue, expected_digest: _, name, city, time_zone, texts } = amend;
        let update = UpdateVenue { by, venue, expected_version: None, name, city, country: None, map: None };
        let mut written = self.send_catalogue_update(by, key, DirectoryCommand::UpdateVenue(update)).await?;
        if let Some(time_zone) = time_zone {
            let describe = DirectoryCommand::DescribeVenue(DescribeVenue { by, venue, time_zone });
            written.index = self.send_catalogue_update(by, &key.step("time zone"), describe).await?.index;
        }
        self.ctx.cache.evict_venue(venue);
        if !texts.is_empty() {
            written.index = self.update_profile(by, &key.step("profile"), ProfileOf::Venue(venue), texts).await?.index;
        }
        Ok(written)
    }
}
