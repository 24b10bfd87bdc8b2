//! Tours and their rounds.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Ballot, BallotSettings, Client, Error, EventId, IdempotencyKey, List, MadeShowtime, NewRound, NewTour, Round,
    ShowtimeId, ShowtimeRequest, Token, Tour, TourId, TourLimitChange,
};
use http::Method;
use serde_json::json;

/// Tours. All calls but [`tour`](Self::tour) require an organiser's token.
impl<C: Connector> Client<C> {
    /// Creates a tour with its first rounds.
    pub async fn create_tour(&self, token: &Token, tour: &NewTour, key: &IdempotencyKey) -> Result<Tour, Error> {
        self.fetch_json(Call::post("/tours").token(token).key(key).json(tour)).await
    }

    /// A tour's limit, rounds and dates.
    pub async fn tour(&self, tour: &TourId) -> Result<Tour, Error> {
        self.fetch_json(Call::get(segments!["tours", tour])).await
    }

    /// An event's tours, oldest first.
    pub async fn tours(&self, token: &Token, event: &EventId) -> Result<Vec<Tour>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["events", event, "tours"]).token(token)).await?;
        Ok(list.items)
    }

    /// Changes a tour's limit.
    pub async fn change_tour_limit(
        &self,
        token: &Token,
        tour: &TourId,
        change: &TourLimitChange,
        key: &IdempotencyKey,
    ) -> Result<Tour, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["tours", tour]).token(token).key(key).json(change)).await
    }

    /// Adds a round.
    pub async fn add_round(
        &self,
        token: &Token,
        tour: &TourId,
        round: &NewRound,
        key: &IdempotencyKey,
    ) -> Result<Round, Error> {
        self.fetch_json(Call::post(segments!["tours", tour, "rounds"]).token(token).key(key).json(round)).await
    }

    /// One round of a tour.
    pub async fn round(&self, token: &Token, tour: &TourId, round: &ShowtimeId) -> Result<Round, Error> {
        self.fetch_json(Call::get(segments!["tours", tour, "rounds", round]).token(token)).await
    }

    /// Renames a round.
    pub async fn rename_round(
        &self,
        token: &Token,
        tour: &TourId,
        round: &ShowtimeId,
        name: &str,
        key: &IdempotencyKey,
    ) -> Result<Round, Error> {
        let call = Call::new(Method::PATCH, segments!["tours", tour, "rounds", round]).token(token).key(key);
        self.fetch_json(call.json(&json!({"name": name}))).await
    }

    /// A ballot's entries and invitations.
    pub async fn ballot(&self, token: &Token, tour: &TourId, round: &ShowtimeId) -> Result<Ballot, Error> {
        self.fetch_json(Call::get(segments!["tours", tour, "rounds", round, "ballot"]).token(token)).await
    }

    /// Changes how long a ballot's later winners have.
    pub async fn change_ballot(
        &self,
        token: &Token,
        tour: &TourId,
        round: &ShowtimeId,
        settings: &BallotSettings,
        key: &IdempotencyKey,
    ) -> Result<Ballot, Error> {
        let call = Call::new(Method::PATCH, segments!["tours", tour, "rounds", round, "ballot"]);
        self.fetch_json(call.token(token).key(key).json(settings)).await
    }

    /// Gives up on a ballot's unsent invitations, so that their turns can expire.
    pub async fn stop_waiting_for_invitations(
        &self,
        token: &Token,
        tour: &TourId,
        round: &ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<Ballot, Error> {
        let call = Call::post(segments!["tours", tour, "rounds", round, "ballot", "stop-waiting"]);
        self.fetch_json(call.token(token).key(key)).await
    }

    /// Puts another date of a tour on sale.
    pub async fn add_tour_date(
        &self,
        token: &Token,
        tour: &TourId,
        date: &ShowtimeRequest,
        key: &IdempotencyKey,
    ) -> Result<MadeShowtime, Error> {
        self.fetch_json(Call::post(segments!["tours", tour, "showtimes"]).token(token).key(key).json(date)).await
    }
}
