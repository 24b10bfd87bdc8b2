//! The entry rules and invitation codes of a sale.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, EntryRules, EntryRulesChange, Error, IdempotencyKey, InvitationCodeId, InvitationCodes, ShowtimeId, Token,
};
use http::Method;
use serde_json::json;

/// Entry rules. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Updates the entry rules. Queued buyers keep their positions.
    pub async fn change_entry_rules(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &EntryRulesChange,
    ) -> Result<EntryRules, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["showtimes", showtime, "entry"]).token(token).json(change))
            .await
    }

    /// Adds your own `codes`, and generates `count` more.
    pub async fn add_invitation_codes(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        codes: &[String],
        count: u32,
        key: &IdempotencyKey,
    ) -> Result<InvitationCodes, Error> {
        self.fetch_json(
            Call::post(segments!["showtimes", showtime, "invitation-codes"])
                .token(token)
                .key(key)
                .json(&json!({"codes": codes, "count": count})),
        )
        .await
    }

    /// Counts the invitation codes. With `limit`, also lists a page of the unused ones.
    pub async fn invitation_codes(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<InvitationCodes, Error> {
        self.fetch_json(
            Call::get(segments!["showtimes", showtime, "invitation-codes"]).token(token).page(limit, cursor),
        )
        .await
    }

    /// Withdraws unused invitation codes, given as codes or as ids.
    pub async fn withdraw_invitation_codes(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        codes: &[String],
        ids: &[InvitationCodeId],
    ) -> Result<InvitationCodes, Error> {
        self.fetch_json(
            Call::post(segments!["showtimes", showtime, "invitation-codes", "withdraw"])
                .token(token)
                .json(&json!({"codes": codes, "codeIds": ids})),
        )
        .await
    }
}
