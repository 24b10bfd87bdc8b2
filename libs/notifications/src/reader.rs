//! Cached reads of the cluster data that many emails share: organisations, showtimes, seat maps and keys.

use crate::cache::Cache;
use crate::email_template::EmailTemplate;
use crate::error::ComposeError;
use crate::links::LinkKey;
use crate::organisation::{LOGO_EVENT, LOGO_FIELD, OrganisationSettings};
use crate::passes::{PassKeys, stored_pass_keys};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_cluster::{CallError, ClusterCalls, Consistency};
use vestibule_engine::{
    EventId, GetEvent, GetMessages, GetOrganisation, GetOrganisations, GetPicture, GetPricingDetails, GetProfiles,
    GetSchedule, GetSeatMap, GetSettings, GetShowtime, GetShowtimeRecord, GetTerms, GetTour, GroupId, InGroup,
    OrganisationId, Picture, Profile, ProfileOf, QueueState, RoundStatus, SeatIndex, SeatMap, ShowtimeId,
    ShowtimeSchedule, ShowtimeTerms,
};

/// The cache TTL: the longest delay before a change becomes visible.
pub const AGE_MAX: Duration = Duration::from_secs(1);
/// The TTL for data that changes only when a cluster is restored from a backup.
const LONG_TTL: Duration = Duration::from_secs(10 * 60);
/// How long an email waits for a logo or artwork, which may be stored in another group than its order.
const PICTURE_TIMEOUT: Duration = Duration::from_secs(1);

/// A read-through cache over the cluster. Values are current at the time they are fetched.
pub struct CachedReader {
    pub(crate) cluster: ClusterCalls,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) ids: Arc<dyn IdSource>,
    owners: Cache<ShowtimeId, OrganisationId>,
    seat_maps: Cache<(ShowtimeId, u32), Arc<ShowtimeSeats>>,
    corrections: Cache<ShowtimeId, u32>,
    essential: Cache<(ShowtimeId, u32), bool>,
    organisations: Cache<OrganisationId, Arc<OrganisationSettings>>,
    showtimes: Cache<ShowtimeId, Arc<ShowtimeInfo>>,
    live_rounds: Cache<ShowtimeId, Option<RoundStatus>>,
    messages: Cache<(ShowtimeId, u32), Arc<EmailTemplate>>,
    keys: Cache<(), Arc<(PassKeys, LinkKey)>>,
    pictures: Cache<(OrganisationId, EventId, String), Option<Arc<Picture>>>,
    sole_organisation: Cache<(), Option<OrganisationId>>,
}

/// A showtime's seat map and its owner.
#[derive(Debug)]
pub struct ShowtimeSeats {
    /// The organisation that sells the seats.
    pub organisation: OrganisationId,
    /// The layout.
    pub map: Arc<SeatMap>,
    /// Lookup tables for the layout.
    pub index: SeatIndex,
}

/// A showtime's title, schedule, venue and prices.
#[derive(Debug)]
pub(crate) struct ShowtimeInfo {
    pub(crate) title: String,
    pub(crate) schedule: ShowtimeSchedule,
    pub(crate) terms: ShowtimeTerms,
    /// The version of the showtime's record. Each rescheduling increases it.
    pub(crate) version: u64,
    pub(crate) event: Profile,
    pub(crate) venue: Profile,
    pub(crate) artwork: Option<Arc<Picture>>,
    pub(crate) options: vestibule_engine::ShowtimeOptions,
}

fn missing(what: impl std::fmt::Display) -> CallError {
    CallError::Bug(format!("{what} is missing"))
}

impl CachedReader {
    /// Creates a reader. Data is fetched lazily.
    pub fn new(cluster: ClusterCalls, clock: Arc<dyn Clock>, ids: Arc<dyn IdSource>) -> Self {
        let owners = Cache::new(100_000, LONG_TTL);
        let seat_maps = Cache::new(64, LONG_TTL);
        let organisations = Cache::new(1_024, AGE_MAX);
        let showtimes = Cache::new(1_024, AGE_MAX);
        Self {
            cluster,
            clock,
            ids,
            owners,
            seat_maps,
            organisations,
            showtimes,
            live_rounds: Cache::new(64, AGE_MAX),
            messages: Cache::new(64, LONG_TTL),
            corrections: Cache::new(1_024, AGE_MAX),
            essential: Cache::new(1_024, LONG_TTL),
            keys: Cache::new(1, 30 * AGE_MAX),
            pictures: Cache::new(64, LONG_TTL),
            sole_organisation: Cache::new(1, 10 * AGE_MAX),
        }
    }

    /// Returns the organisation that owns a showtime.
    pub async fn organisation_of(&self, id: ShowtimeId) -> Result<OrganisationId, CallError> {
        let read = async { Ok(self.cluster.read(GetShowtime(id)).await?.ok_or_else(|| missing(id))?.organisation) };
        self.owners.get(id, Box::pin(read)).await
    }

    /// The seats of a showtime.
    pub async fn showtime_seats(&self, id: ShowtimeId) -> Result<Arc<ShowtimeSeats>, CallError> {
        let read = async {
            let organisation = self.organisation_of(id).await?;
            let map = self.cluster.read(GetSeatMap(id)).await?.ok_or_else(|| missing(id))?;
            Ok(Arc::new(ShowtimeSeats { organisation, index: SeatIndex::new(&map), map }))
        };
        let version = async { Ok(self.cluster.read(GetPricingDetails(id)).await?.options.corrected_version) };
        self.seat_maps.get((id, self.corrections.get(id, Box::pin(version)).await?), Box::pin(read)).await
    }

    /// Whether a message also goes to people who have unsubscribed.
    pub(crate) async fn is_essential(&self, id: ShowtimeId, index: u32) -> Result<bool, CallError> {
        let read =
            async { Ok(self.cluster.read(GetPricingDetails(id)).await?.options.essential_messages.contains(&index)) };
        self.essential.get((id, index), Box::pin(read)).await
    }

    /// Returns an organisation's settings, up to a second stale, or more while the directory is unavailable.
    pub async fn organisation(&self, id: OrganisationId) -> Result<Arc<OrganisationSettings>, CallError> {
        let read = async {
            let record = self.cluster.read(GetOrganisation(id)).await?.ok_or_else(|| missing(id))?;
            let profile = self.cluster.read(GetProfiles(vec![ProfileOf::Organisation(id)])).await?.into_values().next();
            let settings = self.cluster.read(GetSettings(id)).await?;
            let mut organisation = OrganisationSettings::new(id, record.name, profile.unwrap_or_default(), &settings);
            organisation.logo = self.picture(id, LOGO_EVENT, organisation.text(LOGO_FIELD)).await;
            Ok(Arc::new(organisation))
        };
        self.organisations.get(id, Box::pin(read)).await
    }

    /// Returns an organisation's current settings, bypassing the cache.
    pub async fn organisation_uncached(&self, id: OrganisationId) -> Result<Arc<OrganisationSettings>, CallError> {
        self.organisations.invalidate(&id);
        self.organisation(id).await
    }

    /// Returns the site's only organisation, or `None` if it has several.
    pub(crate) async fn sole_organisation(&self) -> Result<Option<Arc<OrganisationSettings>>, CallError> {
        let read = async {
            match &self.cluster.read(GetOrganisations).await?[..] {
                [only] => Ok(Some(only.organisation)),
                _ => Ok(None),
            }
        };
        match self.sole_organisation.get((), Box::pin(read)).await? {
            Some(id) => self.organisation(id).await.map(Some),
            None => Ok(None),
        }
    }

    /// Returns the picture that a profile names as `{group}-{hash}`. An email is sent without a picture that is
    /// unavailable.
    async fn picture(&self, organisation: OrganisationId, event: EventId, name: Option<&str>) -> Option<Arc<Picture>> {
        let name = name?;
        let group = GroupId(name.split_once('-')?.0.parse().ok()?);
        let read = async {
            let answer = tokio::time::timeout(
                PICTURE_TIMEOUT,
                self.cluster.read(InGroup(group, GetPicture(organisation, event))),
            )
            .await;
            answer.map_err(|_| missing("a picture"))?
        };
        self.pictures.get((organisation, event, name.to_owned()), Box::pin(read)).await.ok().flatten()
    }

    /// The first date whose seats a queue sells, and whether there are others.
    pub(crate) async fn first_date_of(&self, queue: ShowtimeId) -> Result<(ShowtimeId, bool), CallError> {
        let Some(tour) = queue.tour() else { return Ok((queue, false)) };
        let listing = self.cluster.read(GetTour(tour)).await?.ok_or_else(|| missing(tour))?;
        let mut dates = listing.dates.iter().filter(|date| date.state == vestibule_engine::ShowtimeState::Active);
        let first = dates.next().or(listing.dates.first()).ok_or_else(|| missing("a date of the tour"))?;
        Ok((first.showtime, dates.next().is_some()))
    }

    /// The round that is open or opens next in the tour of the round `ended`.
    pub(crate) async fn round_after(&self, ended: ShowtimeId) -> Result<Option<RoundStatus>, CallError> {
        let read = async {
            let status = self.cluster.public_status(ended, self.clock.now(), Consistency::Linearizable).await?;
            let Some(tour) = status.and_then(|(status, _)| status.sale.tour) else { return Ok(None) };
            let current = tour.rounds.iter().find(|it| it.round == tour.current_round);
            Ok(current.filter(|it| it.round != ended && it.state != QueueState::Closed).cloned())
        };
        self.live_rounds.get(ended, Box::pin(read)).await
    }

    pub(crate) async fn showtime_info(&self, id: ShowtimeId) -> Result<Arc<ShowtimeInfo>, CallError> {
        let read = async {
            let record = self.cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(|| missing(id))?;
            let entry = self.cluster.read(GetEvent(record.event)).await?.ok_or_else(|| missing(record.event))?;
            let schedule = *self.cluster.read(GetSchedule(id)).await?.ok_or_else(|| missing(id))?;
            let terms = *self.cluster.read(GetTerms(id)).await?.ok_or_else(|| missing(id))?;
            let wanted = [ProfileOf::Event(record.event), ProfileOf::Venue(record.venue)];
            let mut profiles = self.cluster.read(GetProfiles(wanted.to_vec())).await?;
            let [event, venue] = wanted.map(|of| profiles.remove(&of).unwrap_or_default());
            let artwork =
                self.picture(entry.organisation, record.event, event.get("picture").map(String::as_str)).await;
            Ok(Arc::new(ShowtimeInfo {
                title: entry.details.title,
                options: self.cluster.read(GetPricingDetails(id)).await?.options,
                schedule,
                terms,
                version: record.version,
                event,
                venue,
                artwork,
            }))
        };
        self.showtimes.get(id, Box::pin(read)).await
    }

    /// Invalidates a cached showtime. Call this after a rescheduling, cancellation or price change.
    pub(crate) fn forget_show(&self, id: ShowtimeId) {
        self.showtimes.invalidate(&id);
    }

    /// A message to the ticket holders of a showtime.
    pub(crate) async fn message(&self, id: ShowtimeId, index: u32) -> Result<Arc<EmailTemplate>, CallError> {
        let read = async {
            let messages = self.cluster.read(GetMessages(id)).await?;
            let found = messages.into_iter().nth(index as usize).ok_or_else(|| missing("a message"))?;
            Ok(Arc::new(EmailTemplate { subject: found.subject, text: found.text }))
        };
        self.messages.get((id, index), Box::pin(read)).await
    }

    pub(crate) async fn keys(&self) -> Result<Arc<(PassKeys, LinkKey)>, CallError> {
        let read = async {
            let keys = stored_pass_keys(&self.cluster, &*self.ids, self.clock.now()).await?;
            let first = keys.first().ok_or_else(|| ComposeError::internal("there is no pass key"))?;
            Ok(Arc::new((PassKeys::new(&keys)?, LinkKey::new(first))))
        };
        let as_call = |error| match error {
            ComposeError::Cluster(error) => error,
            ComposeError::Unmade(why) => CallError::Bug(why),
        };
        self.keys.get((), Box::pin(async { read.await.map_err(as_call) })).await
    }
}
