//! Rooms: waiting rooms for outside sites.
//!
//! The directory stores a room's settings and the id of its current *run*. A run is a showtime that only its shard
//! knows, so it is in no catalogue. It has a queue, refuses holds, and is purged after its end.

use crate::{
    Area, Category, CategoryId, CreateShowtime, Currency, Millis, Money, OrganisationId, Refusal, RoomId, Sale,
    SeatMap, ShowtimeId, Timestamp,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The maximum number of return URLs of a room.
pub(crate) const RETURN_URLS_MAX: usize = 20;

/// The maximum number of concurrent visitors of a room.
pub(crate) const VISITORS_MAX: u32 = crate::AREA_CAPACITY_MAX;

/// The settings of a room, other than those of its queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomSettings {
    /// The name that visitors see, 1 to 200 characters.
    pub name: String,
    /// The URLs under which visitors may be sent back: 1 to [`RETURN_URLS_MAX`] of at most 500 bytes. The caller must
    /// check their syntax.
    pub return_urls: Vec<String>,
    /// See [`PutRoomRun::idle_timeout`].
    pub idle_timeout: Option<Millis>,
    /// Whether new visitors are let through while the queue is unavailable.
    pub fails_open: bool,
    /// Whether a visitor's session is valid only from the network address that began it.
    pub binds_address: bool,
}

/// The key that signs a room's cookies and tokens.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomSecret(pub [u8; 32]);

impl std::fmt::Debug for RoomSecret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("RoomSecret(..)")
    }
}

/// A room in the directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomRecord {
    /// Its id, which all its runs share.
    pub room: RoomId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// Its settings.
    pub settings: RoomSettings,
    /// The current secret.
    pub secret: RoomSecret,
    /// The secret before the last rotation, and the time of that rotation.
    pub previous_secret: Option<(RoomSecret, Timestamp)>,
    /// The current run, which may have been purged.
    pub run: ShowtimeId,
    /// The queue's settings as last stored here. The run's group has the current ones.
    pub sale: Sale,
    /// See [`CreateShowtime::draw_secret`](crate::CreateShowtime::draw_secret).
    pub draw_secret: [u8; 32],
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

impl RoomRecord {
    /// How long a run stays readable after its end.
    pub(crate) const RUN_RETENTION: Millis = Millis::from_secs(24 * 60 * 60);

    /// When the current run ends.
    pub fn ends_at(&self) -> Timestamp {
        self.sale.closes_at.unwrap_or_default()
    }

    /// The command that creates the current run in its group, or updates it.
    pub fn put_run(&self) -> PutRoomRun {
        PutRoomRun {
            showtime: self.run,
            organisation: self.organisation,
            sale: self.sale.clone(),
            draw_secret: self.draw_secret,
            idle_timeout: self.settings.idle_timeout,
            purge_at: self.ends_at() + Self::RUN_RETENTION,
        }
    }
}

/// Creates, changes or deletes a room. Returns [`Outcome::Stored`](crate::Outcome::Stored), with version 0 after a
/// deletion. Every change but a creation is refused with [`Refusal::NoSuchShowtime`] unless the organisation has this
/// room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeRoom {
    /// The room. The caller chooses the id of a new room.
    pub room: RoomId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The change.
    pub change: RoomChange,
}

/// A change to a room. A retry may carry other secrets and times; the first ones stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RoomChange {
    /// Creates the room and assigns the id of its first run.
    Create {
        /// Its settings.
        settings: RoomSettings,
        /// Its secret.
        secret: RoomSecret,
        /// The queue's settings, which must name an end.
        sale: Sale,
        /// The run's draw secret.
        draw_secret: [u8; 32],
    },
    /// Replaces the settings.
    Update {
        /// The version that the caller read; `None` skips the check.
        expected_version: Option<u64>,
        /// Its settings.
        settings: RoomSettings,
        /// The queue's settings, which must name an end.
        sale: Sale,
    },
    /// Replaces the secret, and keeps the old one as the previous secret.
    RotateSecret {
        /// The new secret.
        secret: RoomSecret,
        /// Whether to keep the old secret.
        keeps_previous: bool,
    },
    /// Assigns the id of a new run.
    StartRun {
        /// The queue's settings, which must name an end.
        sale: Sale,
        /// The run's draw secret.
        draw_secret: [u8; 32],
    },
    /// Deletes the room.
    Delete,
}

/// Creates a room's run in its shard. If the run exists, only its idle timeout and purge deadline change.
///
/// A run refuses holds. It counts as missing for commands that would store data outside it, such as contacts, gates and
/// waitlist entries, so that a purge leaves nothing behind.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutRoomRun {
    /// The id assigned by the directory. It must belong to this shard's group.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The queue's initial settings.
    pub sale: Sale,
    /// See [`CreateShowtime::draw_secret`](crate::CreateShowtime::draw_secret).
    pub draw_secret: [u8; 32],
    /// A visitor whom no gateway has seen for this long, 1 minute to 1 hour, stops counting against capacity. With
    /// `None`, a visitor counts until the session ends.
    pub idle_timeout: Option<Millis>,
    /// When the run is purged, unless [`PurgeShowtime`] does so earlier. It must be in the future.
    pub purge_at: Timestamp,
}

impl PutRoomRun {
    /// The run as a showtime. Its one standing area is never held, so free seats never limit admission.
    pub fn as_showtime(&self) -> CreateShowtime {
        CreateShowtime::without_seats(self.showtime, self.organisation, self.sale.clone(), self.draw_secret)
    }
}

impl CreateShowtime {
    /// A showtime of which only the queue is used: a room's run or a tour's round.
    pub fn without_seats(
        showtime: ShowtimeId,
        organisation: OrganisationId,
        sale: Sale,
        draw_secret: [u8; 32],
    ) -> Self {
        let name = || "visitors".to_owned();
        let categories = vec![Category { name: name(), color: String::new() }];
        let areas = vec![Area { name: name(), capacity: VISITORS_MAX, category: CategoryId(0) }];
        let seat_map = Arc::new(SeatMap { name: name(), categories, areas, ..SeatMap::default() });
        Self { showtime, organisation, seat_map, prices: vec![Money::zero(Currency(*b"XXX"))], sale, draw_secret }
    }
}

/// Deletes a temporary showtime, which is a room's run or a [rehearsal](crate::PutRehearsal), before its purge deadline.
/// Orders, holds and queue tickets are deleted in bounded steps, and the showtime disappears once it has no orders or
/// holds. Its events age out. Any other showtime is refused with [`Refusal::InUse`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PurgeShowtime {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Refuses an idle timeout that presence reports cannot measure.
pub(crate) fn check_idle_timeout(timeout: Option<Millis>) -> Result<(), Refusal> {
    match timeout {
        Some(Millis(..60_000 | 3_600_001..)) => Err(Refusal::out_of_bounds("idleSeconds", "must be 60 to 3600")),
        _ => Ok(()),
    }
}

impl RoomSettings {
    /// Checks the settings against their documented bounds.
    pub fn validate(&self) -> Result<(), Refusal> {
        if !(1..=200).contains(&self.name.chars().count()) {
            return Err(Refusal::out_of_bounds("name", "must have 1 to 200 characters"));
        }
        let has_bad_url = self.return_urls.iter().any(|url| !(1..=500).contains(&url.len()));
        if has_bad_url || !(1..=RETURN_URLS_MAX).contains(&self.return_urls.len()) {
            let reason = format!("must have 1 to {RETURN_URLS_MAX} URLs of at most 500 bytes");
            return Err(Refusal::out_of_bounds("returnUrls", reason));
        }
        check_idle_timeout(self.idle_timeout)
    }
}

impl Sale {
    /// Checks the settings of a room's queue, which must be a FIFO queue or a draw with an end.
    pub fn validate_for_room(&self) -> Result<(), Refusal> {
        self.validate()?;
        if !matches!(self.method, crate::Method::Fifo | crate::Method::Draw) || self.waitlist {
            return Err(Refusal::out_of_bounds("method", "a room needs fifo or draw, without a waitlist"));
        }
        if self.admission.active_max > VISITORS_MAX {
            return Err(Refusal::out_of_bounds("admission.maxActive", format!("must be at most {VISITORS_MAX}")));
        }
        self.closes_at.map(drop).ok_or_else(|| Refusal::out_of_bounds("closesAt", "a room's run needs an end"))
    }
}
