//! Sales channels: seats reserved for buyers with an access code and for the organisation's staff.

use super::service::InventoryService;
use crate::cache::Showtime;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use std::collections::BTreeSet;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GetKeptSeats, GetPricingDetails, GetSuccession, SeatId, ShowtimeChange, ShowtimeId, Succession, Timestamp,
};

/// A code is followed through this many replacements and relocations.
const FORMER_SALES_MAX: usize = 200;

/// A channel that the caller may use. Only constructed after authorisation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Channel(String);

impl Channel {
    pub(crate) fn into_name(self) -> String {
        self.0
    }
}

/// An access code for an organiser to distribute.
pub(crate) struct IssuedChannelCode {
    pub(crate) code: String,
    pub(crate) until: Timestamp,
    /// A link to the showtime's page that unlocks the channel.
    pub(crate) url: String,
}

impl InventoryService {
    /// Resolves and authorises the requested channel. Staff may give its name; other callers need an access code.
    pub(crate) async fn authorise_channel(
        &self,
        caller: Caller,
        id: ShowtimeId,
        named: Option<String>,
        code: Option<&str>,
    ) -> Result<Option<Channel>, ServiceError> {
        let named = named.filter(|named| !named.is_empty());
        let Some(code) = code else {
            let Some(named) = named else { return Ok(None) };
            if caller.is_staff_of(self.ctx.cache.showtime(id).await?.info.organisation) {
                return Ok(Some(Channel(named)));
            }
            return Err(ServiceError::CodeRequired);
        };
        let opened = self.verify_code(id, code).await?.map(|(channel, _)| channel);
        match opened {
            Some(opened) if named.is_none_or(|named| named == opened) => Ok(Some(Channel(opened))),
            _ => Err(ServiceError::NoSuchCode),
        }
    }

    /// The channel of the code in a browser's cookie. `None` if the code has expired.
    pub(crate) async fn channel_from_cookie(
        &self,
        id: ShowtimeId,
        code: Option<&String>,
    ) -> Result<Option<Channel>, ServiceError> {
        let Some(code) = code else { return Ok(None) };
        Ok(self.verify_code(id, code).await?.map(|(channel, _)| Channel(channel)))
    }

    pub(crate) async fn channel_code_expiry(&self, id: ShowtimeId, code: &str) -> Result<Timestamp, ServiceError> {
        Ok(self.verify_code(id, code).await?.ok_or(ServiceError::NoSuchCode)?.1)
    }

    /// The sale that a code's link leads to: the last of those that replaced this one in turn, or the sale itself.
    pub(crate) async fn sale_for_code(&self, mut id: ShowtimeId) -> Result<ShowtimeId, ServiceError> {
        for _ in 0..FORMER_SALES_MAX {
            let Some(successor) = self.read_succession(id).await?.successor else { break };
            id = match self.ctx.cache.showtime(successor).await {
                // It is still being published.
                Err(error) if error.is_not_found() => break,
                found => found?.id(),
            };
        }
        Ok(id)
    }

    /// The channel and expiry of a valid code, which may have been created for a sale that this one replaced, or for a
    /// former id. Revoking a channel's codes on a sale also revokes those of its predecessors.
    async fn verify_code(&self, id: ShowtimeId, code: &str) -> Result<Option<(String, Timestamp)>, ServiceError> {
        let mut sales = vec![(id, BTreeSet::new())];
        for _ in 0..=FORMER_SALES_MAX {
            let Some((id, mut revoked_since)) = sales.pop() else { break };
            let options = self.ctx.cache.showtime(id).await?.options().await?;
            if let Some(valid) = self.ctx.tokens.verify_channel_code((id, &options.code_generations), code).await? {
                return Ok(Some(valid).filter(|it| !revoked_since.contains(&it.0)));
            }
            revoked_since.extend(options.code_generations.keys().cloned());
            let replaced = self.read_succession(id).await?.replaced;
            sales.extend(replaced.into_iter().map(|former| (former, revoked_since.clone())));
        }
        Ok(None)
    }

    /// Anybody can send a code, so any replica answers.
    async fn read_succession(&self, id: ShowtimeId) -> Result<Succession, ServiceError> {
        Ok(self.ctx.cluster.ask(GetSuccession(id), Consistency::AppliedMin(0)).await?)
    }

    /// Revokes every code that was issued for a channel. Other gateways follow within ten seconds.
    pub(crate) async fn revoke_channel_codes(
        &self,
        caller: Caller,
        id: ShowtimeId,
        channel: &str,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        audit_notes::action("code-revoke");
        let request = key.request_id(&*self.ctx.ids, self.ctx.get_own_showtime(caller, id).await?.0.user);
        self.ctx.change_showtime(id, request, vec![ShowtimeChange::RevokeCodes(channel.to_owned())]).await
    }

    /// The free seats of a channel.
    pub(crate) async fn list_channel_seats(
        &self,
        id: ShowtimeId,
        channel: &Channel,
    ) -> Result<Vec<SeatId>, ServiceError> {
        Ok(self.ctx.cluster.read(GetKeptSeats { showtime: id, channel: channel.0.clone() }).await?)
    }

    /// Creates an access code for a channel. By default it expires when the show starts.
    pub(crate) async fn create_channel_code(
        &self,
        showtime: &Showtime,
        channel: &str,
        until: Option<Timestamp>,
    ) -> Result<IssuedChannelCode, ServiceError> {
        check_line("channel", channel)?;
        let until = until.unwrap_or(showtime.starts_at());
        if until <= self.ctx.clock.now() {
            return Err(out_of_bounds("expiresAt", "must be in the future"));
        }
        let generations = self.ctx.cluster.read(GetPricingDetails(showtime.id())).await?.options.code_generations;
        let code =
            self.ctx.tokens.issue_channel_code((showtime.id(), &generations), channel, until).await?.ok_or_else(
                || {
                    out_of_bounds(
                        "channel",
                        "a channel with a code needs a name that does not begin or end with a space or a dash",
                    )
                },
            )?;
        let encoded: String = form_urlencoded::byte_serialize(code.as_bytes()).collect();
        let url = self.ctx.site().url(&format!("/showtimes/{}?code={encoded}", showtime.id()));
        Ok(IssuedChannelCode { code, until, url })
    }
}
