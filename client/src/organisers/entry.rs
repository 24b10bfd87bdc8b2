//! The entry rules and invitation codes of a sale.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, EntryRules, EntryRulesChange, Error, IdempotencyKey, InvitationCodeId, InvitationCodeUse, InvitationCodes,
    SharedCode, ShowtimeId, Token,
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

    /// Returns what the holder of an invitation code has in the sale.
    pub async fn look_up_invitation_code(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        code: &str,
    ) -> Result<InvitationCodeUse, Error> {
        let call = Call::get(segments!["showtimes", showtime, "invitation-codes", "lookup"]);
        self.fetch_json(call.query("code", Some(code)).token(token)).await
    }

    /// Lets another buyer enter an invitation code. Its holder loses their place and their holds without an order.
    pub async fn release_invitation_code(&self, token: &Token, showtime: &ShowtimeId, code: &str) -> Result<(), Error> {
        let call = Call::post(segments!["showtimes", showtime, "invitation-codes", "release"]);
        self.send_no_content(call.token(token).json(&json!({"code": code}))).await
    }

    /// Releases an invitation code and removes it.
    pub async fn revoke_invitation_code(&self, token: &Token, showtime: &ShowtimeId, code: &str) -> Result<(), Error> {
        let call = Call::post(segments!["showtimes", showtime, "invitation-codes", "revoke"]);
        self.send_no_content(call.token(token).json(&json!({"code": code}))).await
    }

    /// Returns a sale's shared access code.
    pub async fn shared_code(&self, token: &Token, showtime: &ShowtimeId) -> Result<SharedCode, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "shared-code"]).token(token)).await
    }

    /// Sets a sale's shared access code with its limit of orders, or removes it.
    pub async fn set_shared_code(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        code: Option<&str>,
        max_orders: Option<u32>,
    ) -> Result<SharedCode, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "shared-code"]);
        self.fetch_json(call.token(token).json(&json!({"code": code, "maxOrders": max_orders}))).await
    }
}
