//! The state and dependencies of [`CatalogueService`].

use crate::cache::PictureCache;
use crate::services::context::Context;
use crate::services::sessions::SessionService;
use std::sync::Arc;

/// Events, venues and their public profiles.
pub(crate) struct CatalogueService {
    pub(super) ctx: Arc<Context>,
    pub(super) sessions: Arc<SessionService>,
    pub(super) pictures: PictureCache,
}

impl CatalogueService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, sessions: &Arc<SessionService>) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx), sessions: Arc::clone(sessions), pictures: PictureCache::default() })
    }
}
