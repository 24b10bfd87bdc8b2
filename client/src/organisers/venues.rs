//! Making venues from seating plans and seat lists.

use crate::client::{Call, Connector};
use crate::{
    Client, Error, IdempotencyKey, List, ListedVenue, NewVenue, PreviewDetails, Token, Venue, VenueDetails,
    VenuePreview,
};
use bytes::Bytes;
use serde::Serialize;

/// Venues; `token` is that of an organiser.
impl<C: Connector> Client<C> {
    /// The venues of the organisation. Without `limit`, all of them.
    pub async fn venues(
        &self,
        token: &Token,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<List<ListedVenue>, Error> {
        self.fetch_json(Call::get("/venues").token(token).page(limit, cursor)).await
    }

    /// Makes a venue from a seating plan.
    pub async fn create_venue(
        &self,
        token: &Token,
        venue: &NewVenue<'_>,
        key: &IdempotencyKey,
    ) -> Result<Venue, Error> {
        self.fetch_json(Call::post("/venues").token(token).key(key).json(venue)).await
    }

    /// The same, with the IANA name of the venue's time zone, such as `Europe/Vienna`.
    pub async fn create_venue_in_zone(
        &self,
        token: &Token,
        venue: &NewVenue<'_>,
        time_zone: &str,
        key: &IdempotencyKey,
    ) -> Result<Venue, Error> {
        self.fetch_json(Call::post("/venues").token(token).key(key).json(&VenueWithTimeZone { venue, time_zone: Some(time_zone) })).await
    }

    /// The same as [`create_venue_in_zone`](Self::create_venue_in_zone), with a type for all that the API says, such as
    /// warnings.
    pub async fn add_venue(
        &self,
        token: &Token,
        venue: &NewVenue<'_>,
        time_zone: Option<&str>,
        key: &IdempotencyKey,
    ) -> Result<VenueDetails, Error> {
        self.fetch_json(Call::post("/venues").token(token).key(key).json(&VenueWithTimeZone { venue, time_zone })).await
    }

    /// Shows what would be made from a file: a seating plan, or a seat list as CSV or XLSX. Nothing is stored. The
    /// result has the plan for [`create_venue`](Self::create_venue).
    pub async fn preview_venue(&self, token: &Token, file: impl Into<Bytes>) -> Result<VenuePreview, Error> {
        self.fetch_json(Call::post("/venues/preview").token(token).file(file.into())).await
    }

    /// The same as [`preview_venue`](Self::preview_venue), with the questions about the file. `answers` answers those
    /// of an earlier preview by their numbers: `(1, "sell")`.
    pub async fn preview_details(
        &self,
        token: &Token,
        file: Bytes,
        answers: &[(u32, &str)],
    ) -> Result<PreviewDetails, Error> {
        let answers: Vec<_> = answers.iter().map(|(number, answer)| format!("{number}:{answer}")).collect();
        let answers = (!answers.is_empty()).then(|| answers.join(","));
        self.fetch_json(Call::post("/venues/preview").query("answers", answers.as_deref()).token(token).file(file)).await
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct VenueWithTimeZone<'a> {
    #[serde(flatten)]
    venue: &'a NewVenue<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    time_zone: Option<&'a str>,
}
