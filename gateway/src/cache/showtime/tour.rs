//! What the cache knows about the tour of a round or a date. The shard has its state, and the directory its listing.

use super::mutable_details::WAIT_MAX;
use super::{Showtime, Status};
use crate::common::error::ServiceError;
use std::sync::Arc;
use vestibule_api::convert::tours::dates_on_sale;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BallotStatus, DateStatus, GetTour, GroupId, Millis, QueueState, RoundStatus, SaleStatus, ShowtimeId,
    ShowtimeSchedule, ShowtimeState, TourDate, TourListing, TourStatus,
};

/// How long the queue tickets of a round last while its tour has no date.
const UNDATED_TICKET_TTL: Millis = Millis::from_secs(30 * 24 * 60 * 60);

impl Status {
    pub(crate) fn tour(&self) -> Option<&TourStatus> {
        self.sale.tour.as_deref()
    }

    /// `None` for a rehearsal, and until the directory has answered.
    pub(crate) fn tour_listing(&self) -> Option<&TourListing> {
        self.listing.as_deref()
    }

    /// The tour's dates that are on sale, earliest first.
    pub(crate) fn tour_dates(&self) -> impl Iterator<Item = (&TourDate, &DateStatus)> {
        self.tour().zip(self.tour_listing()).into_iter().flat_map(|(tour, listing)| dates_on_sale(tour, listing))
    }

    /// The showtime whose queue this status shows: the current round for a tour's date.
    pub(crate) fn queue(&self) -> ShowtimeId {
        match self.tour() {
            Some(tour) if !self.view.showtime.is_round() => tour.current_round,
            _ => self.view.showtime,
        }
    }

    /// The round whose queue this status shows.
    pub(crate) fn round(&self) -> Option<&RoundStatus> {
        self.tour()?.rounds.iter().find(|it| it.round == self.queue())
    }

    pub(crate) fn ballot(&self) -> Option<BallotStatus> {
        self.round()?.ballot
    }

    /// The people in the draw or, before it, those who have entered and not withdrawn.
    pub(crate) fn entries(&self) -> u64 {
        if self.view.entrants > 0 { self.view.entrants } else { self.sale.queue.waiting }
    }

    /// Whether this round has closed for good. Its winners can still use their turns.
    pub(crate) fn is_superseded(&self, round: ShowtimeId) -> bool {
        self.tour().is_some_and(|tour| tour.rounds.iter().any(|it| it.round == round && it.is_superseded))
    }

    /// Whether buyers who were called in this queue can use their turns.
    pub(crate) fn has_live_turns(&self) -> bool {
        self.view.state != QueueState::Closed || self.is_past_round() || self.is_superseded(self.view.showtime)
    }

    /// Whether the tour has dates, but the sale of each has ended or was cancelled.
    pub(crate) fn have_all_dates_ended(&self) -> bool {
        let has_dates = self.tour_listing().is_some_and(|listing| !listing.dates.is_empty());
        has_dates && self.tour().is_some_and(|tour| tour.dates.is_empty())
    }

    /// Whether this is a closed round, and the sale goes on in another.
    pub(crate) fn is_past_round(&self) -> bool {
        self.view.state == QueueState::Closed && self.tour().is_some_and(|tour| tour.current_round != self.queue())
    }
}

impl Showtime {
    /// Whether this is a round that does not stand for exactly one date, so that pages show no date or venue for it.
    pub(crate) fn is_undated_round(&self) -> bool {
        self.id().is_round() && self.listing.lock().as_deref().is_none_or(|it| current_dates(it).count() != 1)
    }

    pub(super) async fn read_listing(&self, consistency: Consistency) -> Result<(), ServiceError> {
        if let Some(tour) = self.id().tour()
            && !self.id().is_rehearsal()
            && let Some(listing) = self.cluster.ask(GetTour(tour), consistency).await?
        {
            let mut known = self.listing.lock();
            // Dates are never removed, so a shorter list comes from a replica that lags.
            if known.as_ref().is_none_or(|it| it.dates.len() <= listing.dates.len()) {
                *known = Some(listing.into());
            }
        }
        Ok(())
    }

    /// The listing, with every date of this status. A sale goes on without the directory, so a new date may be missing.
    pub(super) async fn listing_for(&self, sale: &SaleStatus) -> Option<Arc<TourListing>> {
        let tour = sale.tour.as_deref()?;
        let known = self.listing.lock().clone();
        let is_complete = known.as_deref().is_some_and(|it| dates_on_sale(tour, it).count() == tour.dates.len());
        if is_complete || self.cluster.is_silent(GroupId::DIRECTORY) {
            return known;
        }
        let _ = tokio::time::timeout(WAIT_MAX, self.read_listing(Consistency::Linearizable)).await;
        self.listing.lock().clone()
    }

    /// A round has the venue of its first date. It starts with the last, since queue tickets are valid until the start.
    pub(super) fn round_schedule(&self) -> Option<Box<ShowtimeSchedule>> {
        let listing = self.listing.lock().clone()?;
        let venue = current_dates(&listing).next().map_or_else(|| self.schedule().venue.clone(), |it| it.venue.clone());
        let starts_at = current_dates(&listing).last().map_or(self.clock.now() + UNDATED_TICKET_TTL, |it| it.starts_at);
        Some(Box::new(ShowtimeSchedule { starts_at, moved: None, venue }))
    }
}

fn current_dates(listing: &TourListing) -> impl Iterator<Item = &TourDate> {
    listing.dates.iter().filter(|date| date.state != ShowtimeState::Archived)
}
