//! Creating venues from seating plans and seat lists.

use crate::client::{Call, Connector};
use crate::{
    Client, Error, IdempotencyKey, List, ListedVenue, NewArea, NewVenue, PreviewDetails, Token, Venue, VenueDetails,
    VenuePreview,
};
use bytes::Bytes;
use serde::Serialize;

/// Venues. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Lists the organisation's venues. Returns all venues if `limit` is `None`.
    pub async fn venues(
        &self,
        token: &Token,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<List<ListedVenue>, Error> {
        self.fetch_json(Call::get("/venues").token(token).page(limit, cursor)).await
    }

    /// Creates a venue from a seating plan.
    pub async fn create_venue(
        &self,
        token: &Token,
        venue: &NewVenue<'_>,
        key: &IdempotencyKey,
    ) -> Result<Venue, Error> {
        self.fetch_json(Call::post("/venues").token(token).key(key).json(venue)).await
    }

    /// Like [`create_venue`](Self::create_venue), with an IANA time zone such as `Europe/Vienna`.
    pub async fn create_venue_in_zone(
        &self,
        token: &Token,
        venue: &NewVenue<'_>,
        time_zone: &str,
        key: &IdempotencyKey,
    ) -> Result<Venue, Error> {
        self.fetch_json(
            Call::post("/venues").token(token).key(key).json(&VenueWithTimeZone { venue, time_zone: Some(time_zone) }),
        )
        .await
    }

    /// Like [`create_venue_in_zone`](Self::create_venue_in_zone), with a fully typed response that includes warnings.
    pub async fn add_venue(
        &self,
        token: &Token,
        venue: &NewVenue<'_>,
        time_zone: Option<&str>,
        key: &IdempotencyKey,
    ) -> Result<VenueDetails, Error> {
        self.fetch_json(Call::post("/venues").token(token).key(key).json(&VenueWithTimeZone { venue, time_zone })).await
    }

    /// Previews the import of a seating plan, or of a CSV or XLSX seat list. Nothing is stored. The result contains the
    /// plan for [`create_venue`](Self::create_venue).
    pub async fn preview_venue(&self, token: &Token, file: impl Into<Bytes>) -> Result<VenuePreview, Error> {
        self.fetch_json(Call::post("/venues/preview").token(token).file(file.into())).await
    }

    /// Like [`preview_venue`](Self::preview_venue), but also returns questions about the file. `answers` refers to an
    /// earlier preview's questions by number: `(1, "sell")`.
    pub async fn preview_details(
        &self,
        token: &Token,
        file: Bytes,
        answers: &[(u32, &str)],
    ) -> Result<PreviewDetails, Error> {
        let answers: Vec<_> = answers.iter().map(|(number, answer)| format!("{number}:{answer}")).collect();
        let answers = (!answers.is_empty()).then(|| answers.join(","));
        self.fetch_json(Call::post("/venues/preview").query("answers", answers.as_deref()).token(token).file(file))
            .await
    }

    /// Creates a venue that has only standing areas.
    pub async fn add_standing_venue(
        &self,
        token: &Token,
        name: &str,
        city: &str,
        country: &str,
        areas: &[NewArea],
        key: &IdempotencyKey,
    ) -> Result<VenueDetails, Error> {
        let body = serde_json::json!({"name": name, "city": city, "country": country, "areas": areas});
        self.fetch_json(Call::post("/venues").token(token).key(key).json(&body)).await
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
