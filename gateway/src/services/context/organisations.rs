//! Lookups of organisations and their groups.

use super::groups_cache::CatalogueVersion;
use super::service::Context;
use crate::common::error::ServiceError;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::BTreeSet;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AccountNotice, AddressKey, Currency, EventFilter, EventId, GetCatalogue, GetEventShowtimes, GetEvents,
    GetOrganisation, GetProfiles, GetVenues, GroupId, IdentityCommand, MoneyView, OrganisationId, ProfileOf, Refusal,
    RequestId, ShardCommand, ShowtimeRecord,
};

/// The page size for reading an organisation's events.
const EVENTS_PAGE_LEN: u32 = 1_000;
/// How many events are queried concurrently.
const CONCURRENCY: usize = 16;

impl Context {
    /// All shard groups.
    pub(in crate::services) async fn all_groups(&self) -> Result<impl Iterator<Item = GroupId> + use<>, ServiceError> {
        Ok((1..=self.cache.group_count().await?).map(GroupId))
    }

    /// The groups in which an organisation has showtimes, in ascending order. No other group has its orders, so an
    /// outage elsewhere does not affect it. While the directory is unavailable, this returns all groups.
    pub(in crate::services) async fn organisation_groups(
        &self,
        organisation: OrganisationId,
    ) -> Result<Vec<GroupId>, ServiceError> {
        match self.read_organisation_groups(organisation).await {
            Err(error) if error.is_server_error() => Ok(self.all_groups().await?.collect()),
            groups => Ok(groups?.into_iter().collect()),
        }
    }

    /// A missing group would silently hide orders, so a cached answer holds only until the directory's next event.
    async fn read_organisation_groups(&self, organisation: OrganisationId) -> Result<BTreeSet<GroupId>, ServiceError> {
        let Some(version) = catalogue_version(self).await? else { return scan_groups(self, organisation).await };
        if let Some(known) = self.organisation_groups.get(organisation, version) {
            return Ok(known);
        }
        let groups = scan_groups(self, organisation).await?;
        self.organisation_groups.put(organisation, version, groups.clone());
        Ok(groups)
    }

    /// All events of an organisation, from linearizable reads.
    pub(in crate::services) async fn read_organisation_events(
        &self,
        organisation: OrganisationId,
    ) -> Result<Vec<EventId>, ServiceError> {
        let mut all = Vec::new();
        let mut after = None;
        loop {
            let organisation = Some(organisation);
            let filter = EventFilter { organisation, after, limit: EVENTS_PAGE_LEN, ..EventFilter::default() };
            let (events, next) = self.cluster.read(GetEvents(filter)).await?;
            all.extend(events.iter().map(|entry| entry.event));
            after = next;
            if after.is_none() {
                return Ok(all);
            }
        }
    }

    pub(in crate::services) async fn read_showtimes(
        &self,
        event: EventId,
    ) -> Result<Vec<ShowtimeRecord>, ServiceError> {
        Ok(self.cluster.read(GetEventShowtimes(event)).await?)
    }

    /// The group that stores an organisation's data that belongs to no showtime.
    pub(crate) async fn organisation_home_group(&self, organisation: OrganisationId) -> Result<GroupId, ServiceError> {
        let groups = u64::from(self.cache.group_count().await?);
        Ok(GroupId(organisation.0.checked_rem(groups).ok_or(Refusal::NoGroups)? as u32 + 1))
    }

    /// Emails an organisation's admins, once for each request id.
    pub(in crate::services) async fn notify_admins(
        &self,
        organisation: OrganisationId,
        request: RequestId,
        notice: AccountNotice,
    ) -> Result<(), ServiceError> {
        let command = ShardCommand::Identity(Box::new(IdentityCommand::Notify(AddressKey(0), notice)));
        self.cluster.shard(self.organisation_home_group(organisation).await?, request, command).await?.outcome()?;
        Ok(())
    }

    /// An organisation's name, or `None` if it cannot be read from the directory.
    pub(crate) async fn organisation_name(&self, organisation: OrganisationId) -> Option<String> {
        Some(self.cluster.ask(GetOrganisation(organisation), Consistency::AppliedMin(0)).await.ok()??.name)
    }

    pub(in crate::services) async fn order_organisation(
        &self,
        view: &MoneyView,
    ) -> Result<OrganisationId, ServiceError> {
        Ok(self.cache.showtime(view.order.showtime).await?.info.organisation)
    }

    /// The time zone in which an organisation keeps its books. Defaults to that of its first venue.
    pub(crate) async fn organisation_time_zone(
        &self,
        organisation: OrganisationId,
    ) -> Result<Option<String>, ServiceError> {
        if let Some(zone) = self.organisation_profile_field(organisation, "timeZone").await? {
            return Ok(Some(zone));
        }
        Ok(self.cluster.read(GetVenues(organisation)).await?.into_iter().find_map(|venue| venue.time_zone))
    }

    /// The currency in which an organisation keeps its books. Defaults to that of its first showtime.
    pub(crate) async fn organisation_currency(
        &self,
        organisation: OrganisationId,
    ) -> Result<Option<Currency>, ServiceError> {
        if let Some(code) = self.organisation_profile_field(organisation, "currency").await? {
            return Ok(Currency::new(&code));
        }
        let Some(&event) = self.list_organisation_events(organisation, None, 1).await?.0.first() else {
            return Ok(None);
        };
        let showtimes = self.read_showtimes(event).await?;
        Ok(showtimes.iter().find_map(|record| record.prices.first()).map(|price| price.currency))
    }

    pub(in crate::services) async fn organisation_profile_field(
        &self,
        organisation: OrganisationId,
        name: &str,
    ) -> Result<Option<String>, ServiceError> {
        let profiles = self.cluster.read(GetProfiles(vec![ProfileOf::Organisation(organisation)]));
        Ok(profiles.await?.into_values().find_map(|mut profile| profile.remove(name)))
    }
}

/// From a linearizable read.
async fn catalogue_version(ctx: &Context) -> Result<Option<CatalogueVersion>, ServiceError> {
    let empty_page = ctx.cluster.read(GetCatalogue { after: Some(EventId(u64::MAX)) }).await?;
    Ok(empty_page.map(|it| CatalogueVersion { history: it.history, sequence: it.sequence }))
}

async fn scan_groups(ctx: &Context, organisation: OrganisationId) -> Result<BTreeSet<GroupId>, ServiceError> {
    let events = stream::iter(ctx.read_organisation_events(organisation).await?);
    let mut lists = events.map(|event| ctx.read_showtimes(event)).buffer_unordered(CONCURRENCY);
    let mut groups = BTreeSet::new();
    while let Some(showtimes) = lists.try_next().await? {
        groups.extend(showtimes.iter().map(|record| record.showtime.group()));
    }
    Ok(groups)
}
