//! A room as the gateway uses it.

use std::borrow::Cow;
use url::Url;
use vestibule_api::convert::rooms::RoomOptions;
use vestibule_api::hex::hex;
use vestibule_engine::{Millis, QueueState, RoomRecord, RoomSecret, Sale, Timestamp};

/// How long the previous secret stays valid after a rotation. No session lasts longer.
const PREVIOUS_SECRET_TTL: Millis = Millis::from_secs(24 * 60 * 60);

/// A room with the state of its current run.
#[derive(Clone)]
pub(crate) struct Room {
    /// The id, the settings and the current run.
    pub(crate) record: RoomRecord,
    /// The run's current settings. A session lasts `admission.session_ttl`, and can be extended up to `hold_total_max`.
    pub(crate) sale: Sale,
    /// The state of the run's queue, which is closed once the run has ended. `None` while the cluster does not answer.
    pub(crate) state: Option<QueueState>,
    pub(crate) options: RoomOptions,
    pub(super) options_version: u64,
    /// How many visitors have not been called yet.
    pub(crate) waiting: u64,
    /// The current secret as the organiser copies it: 64 hexadecimal digits.
    pub(crate) secret: String,
    previous_secret: Option<(String, Timestamp)>,
    return_urls: Vec<Url>,
}

impl Room {
    /// A room whose run has not been read.
    pub(super) fn new(record: RoomRecord, (options, options_version): (RoomOptions, u64)) -> Self {
        let text = |secret: RoomSecret| hex(&secret.0);
        Self {
            secret: text(record.secret),
            previous_secret: record.previous_secret.map(|(secret, at)| (text(secret), at + PREVIOUS_SECRET_TTL)),
            return_urls: record.settings.return_urls.iter().filter_map(|url| Url::parse(url).ok()).collect(),
            sale: record.sale.clone(),
            record,
            state: None,
            options,
            options_version,
            waiting: 0,
        }
    }

    /// The secret before the last rotation and the end of its validity, if it is still valid.
    pub(crate) fn previous_secret(&self, now: Timestamp) -> Option<(&str, Timestamp)> {
        self.previous_secret.as_ref().filter(|(_, until)| now < *until).map(|(secret, until)| (&**secret, *until))
    }

    /// Whether the organiser chose no end, so that the room keeps queueing.
    pub(crate) fn is_open_ended(&self) -> bool {
        self.options.is_open_ended == Some(true)
    }

    /// How long after its own expiry a cookie may belong to a renewed session.
    pub(crate) fn renewal_secs(&self) -> u64 {
        if self.options.renew_on_activity { self.sale.hold_total_max.0 / 1_000 } else { 0 }
    }

    /// The allowed return URLs. The first one is where visitors go if they asked for no page.
    pub(crate) fn return_urls(&self) -> &[Url] {
        &self.return_urls
    }

    /// Whether a visitor may be sent to this URL: it has the origin of an allowed URL, and is at or below its path.
    pub(crate) fn allows_return_to(&self, url: &Url) -> bool {
        let path = normalise_escapes(url.path());
        let is_below = |allowed: &Url| {
            let rest = path.strip_prefix(normalise_escapes(allowed.path()).trim_end_matches('/'));
            allowed.origin() == url.origin() && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        url.username().is_empty() && url.password().is_none() && self.return_urls.iter().any(is_below)
    }
}

/// Writes percent-escapes in upper case, because `%c3` and `%C3` are the same URL (RFC 3986, section 6.2.2.1).
fn normalise_escapes(path: &str) -> Cow<'_, str> {
    if !path.contains('%') {
        return Cow::Borrowed(path);
    }
    let mut normalised = path.to_owned();
    for (at, _) in path.match_indices('%') {
        if let Some(digits) = normalised.get_mut(at + 1..at + 3)
            && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
        {
            digits.make_ascii_uppercase();
        }
    }
    Cow::Owned(normalised)
}
