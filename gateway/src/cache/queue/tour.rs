//! What the cache knows about the tour of a round or a date. The shard has its state, and the directory its listing.

use super::schedule::WAIT_MAX;
use super::{QueueData, Status};
use crate::common::error::ServiceError;
use std::sync::Arc;
use vestibule_api::convert::tours::dates_on_sale;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BallotStatus, DateStatus, GetTour, GroupId, QueueId, QueueState, RoundStatus, SaleStatus, ShowtimeId, TourDate,
    TourListing, TourStatus,
};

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

    /// The queue that this status shows: that of the current round for a tour's date.
    pub(crate) fn queue(&self) -> QueueId {
        match self.tour() {
            Some(tour) if !self.view.showtime.is_round() => tour.current_round.own_queue(),
            _ => self.view.showtime.own_queue(),
        }
    }

    /// The round whose queue this status shows.
    pub(crate) fn round(&self) -> Option<&RoundStatus> {
        self.tour()?.rounds.iter().find(|it| it.round == self.queue().showtime())
    }

    pub(crate) fn ballot(&self) -> Option<BallotStatus> {
        self.round()?.ballot
    }

    /// The people who have entered a ballot, without those who withdrew before they were invited.
    pub(crate) fn entries(&self) -> u64 {
        self.ballot().map_or(0, |ballot| ballot.invited) + self.sale.queue.waiting
    }

    /// Whether a winner of this ballot could buy what this status shows: its date, or any date of its round.
    pub(crate) fn is_sold_by_ballot(&self, round: QueueId) -> bool {
        let Some(tour) = self.tour() else { return false };
        let id = self.view.showtime;
        tour.rounds.iter().any(|it| it.round == round.showtime() && it.ballot.is_some())
            && tour.dates.iter().any(|date| id.is_round() || date.showtime == id)
    }

    /// Whether this round has closed for good. Its winners can still use their turns.
    pub(crate) fn is_superseded(&self, round: QueueId) -> bool {
        self.tour().is_some_and(|tour| tour.rounds.iter().any(|it| it.round == round.showtime() && it.is_superseded))
    }

    /// Whether the tour has this round. A removed round has only a closed queue.
    pub(crate) fn has_round(&self, round: ShowtimeId) -> bool {
        self.tour().is_some_and(|tour| tour.rounds.iter().any(|it| it.round == round))
    }

    /// Whether buyers who were called in this queue can use their turns.
    pub(crate) fn has_live_turns(&self) -> bool {
        self.view.state != QueueState::Closed
            || self.is_past_round()
            || self.is_superseded(self.view.showtime.own_queue())
    }

    /// Whether the tour has dates, but the sale of each has ended or was cancelled.
    pub(crate) fn have_all_dates_ended(&self) -> bool {
        let has_dates = self.tour_listing().is_some_and(|listing| !listing.dates.is_empty());
        has_dates && self.tour().is_some_and(|tour| tour.dates.is_empty())
    }

    /// Whether this is a closed round, and the sale goes on in another.
    pub(crate) fn is_past_round(&self) -> bool {
        self.view.state == QueueState::Closed
            && self.tour().is_some_and(|tour| tour.current_round != self.queue().showtime())
    }
}

impl QueueData {
    pub(in crate::cache) async fn read_listing(&self, consistency: Consistency) -> Result<(), ServiceError> {
        if let Some(tour) = self.id.tour()
            && !self.id.is_rehearsal()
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
}
