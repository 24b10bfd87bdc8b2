//! The state and dependencies of [`CheckInService`].

use crate::cache::Showtime;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::shared_body::TaggedBody;
use crate::common::single_flight::SingleFlight;
use crate::common::ttl_cache::TtlCache;
use crate::common::validation;
use crate::services::context::Context;
use crate::services::organisations::OrganisationService;
use crate::tokens::Caller;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{DOOR_LEN_MAX, ShowtimeId};
use vestibule_notifications::pass_verifier::PassVerifier;

/// How long pass keys, replaced showtimes and offline lists are cached.
const CACHE_TTL: Duration = Duration::from_secs(10);
const CACHED_SHOWTIMES_MAX: usize = 1_000;
/// An offline list can take a megabyte.
const CACHED_LISTS_MAX: usize = 32;

/// Check-in at the doors.
pub(crate) struct CheckInService {
    pub(super) ctx: Arc<Context>,
    pub(super) organisations: Arc<OrganisationService>,
    pub(super) lists: TtlCache<ShowtimeId, Arc<TaggedBody>>,
    pub(super) list_reads: SingleFlight<ShowtimeId, Arc<TaggedBody>>,
    verifier: TtlCache<(), Arc<PassVerifier>>,
    replaced: TtlCache<ShowtimeId, Vec<ShowtimeId>>,
}

impl CheckInService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, organisations: &Arc<OrganisationService>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            organisations: Arc::clone(organisations),
            lists: TtlCache::with_ttl(CACHED_LISTS_MAX, CACHE_TTL),
            list_reads: SingleFlight::default(),
            verifier: TtlCache::with_ttl(1, CACHE_TTL),
            replaced: TtlCache::with_ttl(CACHED_SHOWTIMES_MAX, CACHE_TTL),
        })
    }

    /// The showtimes whose passes admit to one of the caller's showtimes: the showtime and those that it has replaced.
    pub(super) async fn admitted_showtimes(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Vec<Arc<Showtime>>, ServiceError> {
        let mut showtimes = vec![self.ctx.get_own_showtime(caller, id).await?.1];
        let read = async {
            Ok::<Vec<_>, ServiceError>(self.ctx.list_replaced_showtimes(id).await?.iter().map(|it| it.id()).collect())
        };
        for replaced in self.replaced.get(id, |_| true, read).await? {
            showtimes.push(self.ctx.cache.showtime(replaced).await?);
        }
        Ok(showtimes)
    }

    pub(super) async fn verifier(&self) -> Result<Arc<PassVerifier>, ServiceError> {
        let read = async { Ok(Arc::new(PassVerifier::new(&self.ctx.stored_pass_keys().await?)?)) };
        self.verifier.get((), |_| true, read).await
    }
}

/// Trims and validates a door's name.
pub(super) fn parse_door(text: &str) -> Result<&str, ServiceError> {
    let door = text.trim();
    if !(1..=DOOR_LEN_MAX).contains(&door.chars().count()) {
        return Err(out_of_bounds("door", format!("expected 1 to {DOOR_LEN_MAX} characters")));
    }
    validation::check_name("door", door).map(|()| door)
}
