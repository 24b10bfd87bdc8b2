//! The state and dependencies of [`CatalogueService`].

use crate::cache::{PictureCache, PictureName};
use crate::common::ttl_cache::TtlCache;
use crate::services::context::Context;
use crate::services::sessions::SessionService;
use std::sync::Arc;
use vestibule_engine::OrganisationId;

/// How many organisations have the name of their logo cached.
const LOGOS_MAX: usize = 1_024;

/// Events, venues and their public profiles.
pub(crate) struct CatalogueService {
    pub(super) ctx: Arc<Context>,
    pub(super) sessions: Arc<SessionService>,
    pub(super) pictures: PictureCache,
    pub(super) logos: TtlCache<OrganisationId, Option<PictureName>>,
}

impl CatalogueService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, sessions: &Arc<SessionService>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            sessions: Arc::clone(sessions),
            pictures: PictureCache::default(),
            logos: TtlCache::new(LOGOS_MAX),
        })
    }
}
