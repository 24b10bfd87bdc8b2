//! The logos of sellers, and the brand of the site.

use super::service::CatalogueService;
use crate::cache::{CachedPicture, PictureName, logo_name};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use bytes::Bytes;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetProfiles, OrganisationId, Profile, ProfileOf, PutPicture, ShardCommand};
use vestibule_notifications::{LOGO_EVENT, LOGO_FIELD};
use vestibule_web::views::Brand;

impl CatalogueService {
    /// The brand of pages that are about no event.
    pub(crate) async fn get_site_brand(&self) -> Brand {
        self.ctx.site_brand.get(&self.ctx.cluster).await
    }

    /// Sets the logo of the caller's organisation, or removes it if `file` is `None`. It is stored like the picture of
    /// an event.
    pub(crate) async fn put_logo(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        file: Option<Bytes>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let organiser = caller.organiser()?;
        let by = organiser.user;
        let organisation = organiser.organisation()?;
        let mut picture = self.prepare_picture(file).await?;
        // A logo is never shown large.
        if let Some(picture) = &mut picture {
            picture.large.clone_from(&picture.small);
        }
        let group = match self.read_logo_name(organisation, Consistency::Linearizable).await? {
            Some(before) => before.group,
            None => self.ctx.organisation_home_group(organisation).await?,
        };
        let name = picture.as_ref().map(|picture| PictureName::of(group, picture).to_string());
        let command = ShardCommand::PutPicture(PutPicture { organisation, event: LOGO_EVENT, picture });
        self.ctx.cluster.shard(group, key.request_id(&*self.ctx.ids, by), command).await?.outcome()?;
        let texts = Profile::from([(LOGO_FIELD.to_owned(), name.unwrap_or_default())]);
        let written = self.update_profile(by, &key.step("name"), ProfileOf::Organisation(organisation), texts).await?;
        self.logos.evict(&organisation);
        Ok(written)
    }

    /// An organisation's logo, if it has one.
    pub(crate) async fn get_logo(&self, organisation: OrganisationId) -> Result<Option<CachedPicture>, ServiceError> {
        let read = self.read_logo_name(organisation, Consistency::AppliedMin(0));
        let Some(name) = self.logos.get(organisation, Option::is_some, read).await? else { return Ok(None) };
        self.pictures.get(&self.ctx.cluster, (organisation, LOGO_EVENT, name)).await
    }

    async fn read_logo_name(
        &self,
        organisation: OrganisationId,
        consistency: Consistency,
    ) -> Result<Option<PictureName>, ServiceError> {
        let profiles =
            self.ctx.cluster.ask(GetProfiles(vec![ProfileOf::Organisation(organisation)]), consistency).await?;
        Ok(profiles.values().next().and_then(logo_name))
    }
}
