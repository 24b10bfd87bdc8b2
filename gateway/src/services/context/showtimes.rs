//! Lookups of showtimes and events.

use super::service::Context;
use crate::cache::{CachedEvent, DateOptions, EventsFound, Queue, Showtime};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::tokens::{Caller, Organiser};
use futures::future::BoxFuture;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    EventEntry, EventFilter, EventId, GetEvent, GetEvents, GetOrders, GetSuccession, InGroup, OrderFilter, OrderState,
    OrderView, OrganisationId, PricingOptions, SEARCH_LEN_MAX, ShowtimeId,
};

/// The maximum number of replaced sales that are updated along with a showtime.
const REPLACED_SALES_MAX: usize = 100;

/// The maximum page size.
const LIMIT_MAX: u32 = 1_000;
/// The maximum number of queries for one list of orders.
const ORDER_PAGES_MAX: usize = 1_000;

impl Context {
    /// A showtime of the caller's organisation.
    pub(crate) async fn get_own_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Organiser, Arc<Showtime>), ServiceError> {
        let organiser = caller.organiser()?;
        let showtime = self.cache.showtime(id).await?;
        organiser.require_owner(showtime.info.organisation)?;
        Ok((organiser, showtime))
    }

    /// The queue of a showtime, a round or a room's run of the caller's organisation.
    pub(crate) async fn get_own_queue(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Organiser, Queue), ServiceError> {
        let organiser = caller.organiser()?;
        let queue = self.cache.queue(id.own_queue()).await?;
        organiser.require_owner(queue.organisation())?;
        Ok((organiser, queue))
    }

    /// A showtime's cached ticket types and tax terms. Editors read them from the
    /// cluster instead, and call [`Showtime::invalidate_pricing`] after a change.
    pub(crate) fn pricing_options<'a>(
        &self,
        showtime: &'a Showtime,
    ) -> BoxFuture<'a, Result<Arc<PricingOptions>, ServiceError>> {
        Box::pin(showtime.pricing_options())
    }

    /// A cached event with its showtimes, for pages. See [`EventCache::event`](crate::cache::EventCache::event).
    pub(crate) fn cached_event(&self, id: EventId) -> BoxFuture<'_, Result<Arc<CachedEvent>, ServiceError>> {
        Box::pin(async move { self.event_cache.event(&self.cluster, id).await })
    }

    /// The sales that a showtime replaced, directly or transitively, oldest first. Their tickets are valid for the same
    /// show.
    pub(in crate::services) async fn list_replaced_showtimes(
        &self,
        id: ShowtimeId,
    ) -> Result<Vec<Arc<Showtime>>, ServiceError> {
        let mut found = Vec::new();
        let mut open = vec![id];
        while let Some(id) = open.pop() {
            for old in self.cluster.read(GetSuccession(id)).await?.replaced {
                if found.len() == REPLACED_SALES_MAX {
                    return Err(out_of_bounds(
                        "showtimeId",
                        format!("the showtime has replaced more than {REPLACED_SALES_MAX} sales"),
                    ));
                }
                found.push(self.cache.showtime(old).await?);
                open.push(old);
            }
        }
        found.reverse();
        Ok(found)
    }

    /// A showtime's orders that await their payment, newest first.
    pub(in crate::services) async fn list_pending_orders(
        &self,
        showtime: &Showtime,
    ) -> Result<Vec<OrderView>, ServiceError> {
        let mut filter = OrderFilter {
            organisation: showtime.info.organisation,
            showtime: Some(showtime.id()),
            state: Some(OrderState::PendingPayment),
            limit: LIMIT_MAX,
            ..OrderFilter::default()
        };
        let mut pending = Vec::new();
        for _ in 0..ORDER_PAGES_MAX {
            let (orders, next) = self.cluster.read(InGroup(showtime.group(), GetOrders(filter.clone()))).await?;
            pending.extend(orders.into_iter().map(|bought| bought.order));
            if next.is_none() {
                return Ok(pending);
            }
            filter.before = next;
        }
        Err(ServiceError::TooManyOrders)
    }

    /// An event, whether or not it is public.
    pub(crate) async fn find_event(
        &self,
        id: EventId,
        consistency: Consistency,
    ) -> Result<Option<Box<EventEntry>>, ServiceError> {
        Ok(self.cluster.ask(GetEvent(id), consistency).await?)
    }

    /// Lists matching events from the catalogue cache, falling back to the directory.
    pub(crate) async fn list_events(&self, filter: EventFilter) -> Result<EventsFound, ServiceError> {
        self.list_events_by_calendar(filter, DateOptions::default()).await
    }

    /// One page of an organisation's events, and the cursor of the next page.
    pub(crate) async fn list_organisation_events(
        &self,
        organisation: OrganisationId,
        after: Option<EventId>,
        limit: u32,
    ) -> Result<(Vec<EventId>, Option<EventId>), ServiceError> {
        let filter = EventFilter { organisation: Some(organisation), after, limit, ..EventFilter::default() };
        let EventsFound { events, next, .. } = self.list_events(filter).await?;
        Ok((events.iter().map(|event| event.event).collect(), next))
    }

    /// Lists matching events, with dates interpreted in each venue's local calendar.
    pub(crate) async fn list_events_by_calendar(
        &self,
        filter: EventFilter,
        calendar: DateOptions,
    ) -> Result<EventsFound, ServiceError> {
        if !(1..=LIMIT_MAX).contains(&filter.limit) {
            return Err(ServiceError::Malformed(format!("limit must be between 1 and {LIMIT_MAX}")).for_field("limit"));
        }
        // An overlong text cannot match any event, so skip the search and the cache.
        if [&filter.text, &filter.city, &filter.category].into_iter().flatten().any(|text| text.len() > SEARCH_LEN_MAX)
        {
            return Ok(EventsFound::default());
        }
        if let Some(found) = self.catalogue.find(&filter, calendar).await {
            return Ok(found);
        }
        let (events, next) = self.cluster.ask(GetEvents(filter), Consistency::AppliedMin(0)).await?;
        Ok(EventsFound { events: events.into(), next, ..EventsFound::default() })
    }
}
