//! Planning showtimes, putting them on sale, and changing how they are sold.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Draft, DraftChange, Error, IdempotencyKey, List, MadeShowtime, NewShowtime, NewShowtimeAnswer,
    OtherShowtimes, OwnGroup, OwnShowtime, Publication, Sale, SaleChange, SaleSettings, Showtime, ShowtimeId,
    ShowtimeRequest, Token,
};
use http::Method;
use serde::Serialize;
use time::OffsetDateTime;

/// Showtimes and drafts. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Puts a showtime on sale.
    pub async fn create_showtime(
        &self,
        token: &Token,
        showtime: &NewShowtime,
        key: &IdempotencyKey,
    ) -> Result<NewShowtimeAnswer, Error> {
        self.fetch_json(Call::post("/showtimes").token(token).key(key).json(showtime)).await
    }

    /// Publishes a showtime that overlaps others at the same venue.
    pub async fn create_showtime_among(
        &self,
        token: &Token,
        showtime: &NewShowtime,
        others: &OtherShowtimes,
        key: &IdempotencyKey,
    ) -> Result<NewShowtimeAnswer, Error> {
        #[derive(Serialize)]
        struct ShowtimeWithOverlaps<'a> {
            #[serde(flatten)]
            showtime: &'a NewShowtime,
            #[serde(flatten)]
            others: &'a OtherShowtimes,
        }
        self.fetch_json(Call::post("/showtimes").token(token).key(key).json(&ShowtimeWithOverlaps { showtime, others }))
            .await
    }

    /// Like [`create_showtime`](Self::create_showtime), with support for all sale settings.
    pub async fn put_on_sale(
        &self,
        token: &Token,
        showtime: &ShowtimeRequest,
        key: &IdempotencyKey,
    ) -> Result<MadeShowtime, Error> {
        self.fetch_json(Call::post("/showtimes").token(token).key(key).json(showtime)).await
    }

    /// Updates a sale's settings and returns the complete settings.
    pub async fn update_sale(&self, token: &Token, showtime: &ShowtimeId, change: &Sale) -> Result<Sale, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["showtimes", showtime, "sale"]).token(token).json(change))
            .await
    }

    /// Updates a sale's settings and returns all of them. `version` applies to drafts: the call fails unless the draft
    /// is still at that version.
    pub async fn change_sale(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &SaleChange,
        version: Option<u64>,
        key: &IdempotencyKey,
    ) -> Result<SaleSettings, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "sale"]);
        self.fetch_json(call.token(token).key(key).version(version).json(change)).await
    }

    /// Creates a draft showtime. Any field may be omitted until the draft is published.
    pub async fn create_draft(
        &self,
        token: &Token,
        parts: &DraftChange,
        key: &IdempotencyKey,
    ) -> Result<MadeShowtime, Error> {
        #[derive(Serialize)]
        struct Body<'a> {
            draft: bool,
            #[serde(flatten)]
            parts: &'a DraftChange,
        }
        self.fetch_json(Call::post("/showtimes").token(token).key(key).json(&Body { draft: true, parts })).await
    }

    /// Lists the organisation's drafts. Returns all drafts if `limit` is `None`.
    pub async fn drafts(&self, token: &Token, limit: Option<u32>, cursor: Option<&str>) -> Result<List<Draft>, Error> {
        self.fetch_json(Call::get("/drafts").token(token).page(limit, cursor)).await
    }

    /// Fetches a draft. Fails with [`Error::Malformed`] once the draft is published; use
    /// [`showtime_details`](Self::showtime_details) instead.
    pub async fn draft(&self, token: &Token, showtime: &ShowtimeId) -> Result<Draft, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime]).token(token)).await
    }

    /// Updates a draft. If `version` is set, fails unless the draft is still at that version.
    pub async fn change_draft(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &DraftChange,
        version: Option<u64>,
        key: &IdempotencyKey,
    ) -> Result<Draft, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime]);
        self.fetch_json(call.token(token).key(key).version(version).json(change)).await
    }

    /// Deletes a draft.
    pub async fn discard_draft(&self, token: &Token, showtime: &ShowtimeId, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["showtimes", showtime]).token(token).key(key)).await
    }

    /// Publishes a draft as one showtime per date, and returns the first. If `version` is set, fails unless the draft
    /// is still at that version.
    pub async fn publish_draft(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        how: &Publication,
        version: Option<u64>,
        key: &IdempotencyKey,
    ) -> Result<Showtime, Error> {
        let path = segments!["showtimes", showtime, "publish"];
        self.fetch_json(Call::post(path).token(token).key(key).version(version).json(how)).await
    }

    /// Copies a showtime to a draft with other dates.
    pub async fn copy_showtime(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        starts_at: &[OffsetDateTime],
        key: &IdempotencyKey,
    ) -> Result<MadeShowtime, Error> {
        #[derive(Serialize)]
        #[serde(rename_all = "camelCase")]
        struct Body<'a> {
            #[serde(serialize_with = "crate::types::times::write_all")]
            starts_at: &'a [OffsetDateTime],
        }
        let path = segments!["showtimes", showtime, "copy"];
        self.fetch_json(Call::post(path).token(token).key(key).json(&Body { starts_at })).await
    }

    /// Whether a showtime has a dedicated Raft group.
    pub async fn own_group(&self, token: &Token, showtime: &ShowtimeId) -> Result<OwnGroup, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "group"]).token(token)).await
    }

    /// Assigns or releases a dedicated Raft group. A showtime that moves to another group gets a new id. A showtime
    /// that already has buyers cannot move (`cannot_move`).
    pub async fn choose_own_group(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        own: bool,
        key: &IdempotencyKey,
    ) -> Result<OwnGroup, Error> {
        let body = serde_json::json!({ "own": own });
        self.fetch_json(Call::post(segments!["showtimes", showtime, "group"]).token(token).key(key).json(&body)).await
    }

    /// The organisation's published showtimes, earliest first.
    pub async fn own_showtimes(
        &self,
        token: &Token,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<List<OwnShowtime>, Error> {
        self.fetch_json(Call::get("/showtimes").token(token).page(limit, cursor)).await
    }
}
