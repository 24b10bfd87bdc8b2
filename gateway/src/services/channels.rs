//! Channels: seats reserved for people who have a code, or who work for the house.

use super::state::Desk;
use crate::common::error::{Fault, out_of_bounds};
use crate::common::validation::check_line;
use crate::cache::Showtime;
use crate::tokens::Caller;
use vestibule_engine::{SeatId, ShowtimeId, Timestamp};

/// A channel that the caller may use: a value exists only after the check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Channel(String);

impl Channel {
    pub(crate) fn name(&self) -> &str {
        &self.0
    }

    pub(crate) fn into_name(self) -> String {
        self.0
    }
}

/// A code for an organiser to pass on.
pub(crate) struct MadeCode {
    pub(crate) code: String,
    pub(crate) until: Timestamp,
    /// A link to the showtime's page, which opens the channel.
    pub(crate) url: String,
}

impl Desk {
    /// The channel that the caller names, or has a code for.
    pub(crate) async fn channel(
        &self,
        caller: Caller,
        id: ShowtimeId,
        named: Option<String>,
        code: Option<&str>,
    ) -> Result<Option<Channel>, Fault> {
        let named = named.filter(|named| !named.is_empty());
        let Some(code) = code else {
            let Some(named) = named else { return Ok(None) };
            if caller.is_staff_of(self.mirror.showtime(id).await?.info.organisation) {
                return Ok(Some(Channel(named)));
            }
            return Err(Fault::CodeRequired);
        };
        let opened = self.tokens.channel_of(id, code).await?.map(|(channel, _)| channel);
        match opened {
            Some(opened) if named.is_none_or(|named| named == opened) => Ok(Some(Channel(opened))),
            _ => Err(Fault::NoSuchCode),
        }
    }

    /// The channel of the code in a browser's cookie. `None` if the code has expired.
    pub(crate) async fn channel_kept(&self, id: ShowtimeId, code: Option<&String>) -> Result<Option<Channel>, Fault> {
        let Some(code) = code else { return Ok(None) };
        Ok(self.tokens.channel_of(id, code).await?.map(|(channel, _)| Channel(channel)))
    }

    /// Until when a code opens its channel.
    pub(crate) async fn end_of_code(&self, id: ShowtimeId, code: &str) -> Result<Timestamp, Fault> {
        Ok(self.tokens.channel_of(id, code).await?.ok_or(Fault::NoSuchCode)?.1)
    }

    /// The free seats of a channel.
    pub(crate) async fn seats_of_channel(&self, id: ShowtimeId, channel: &Channel) -> Result<Vec<SeatId>, Fault> {
        Ok(self.cluster.kept_seats(id, &channel.0).await?)
    }

    /// Makes a code for a channel. By default it expires when the show begins.
    pub(crate) async fn make_code(
        &self,
        showtime: &Showtime,
        channel: &str,
        until: Option<Timestamp>,
    ) -> Result<MadeCode, Fault> {
        check_line("channel", channel)?;
        let until = until.unwrap_or(showtime.starts_at());
        if until <= self.clock.now() {
            return Err(out_of_bounds("expiresAt", "a code that has ended opens nothing"));
        }
        let code = self.tokens.code(showtime.id(), channel, until).await?.ok_or_else(|| {
            out_of_bounds(
                "channel",
                "a channel with a code needs a name that does not begin or end with a space or a dash",
            )
        })?;
        let encoded: String = form_urlencoded::byte_serialize(code.as_bytes()).collect();
        let url = self.site().url(&format!("/showtimes/{}?code={encoded}", showtime.id()));
        Ok(MadeCode { code, until, url })
    }
}
