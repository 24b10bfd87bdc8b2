//! What all pages of a showtime are made from.

use super::view_models;
use crate::services::{Channel, AppState, BuyerState};
use crate::cache::{CachedEvent, Showtime, Status};
use std::sync::Arc;
use vestibule_engine::{HoldView, Method, QueueState, SeatId, ShowtimeId, ShowtimeView, TicketState, Timestamp};
use vestibule_web::views::{Moment, Notice, Show};

/// The data for all pages of a showtime.
pub(super) struct ShowtimeContext {
    pub(super) showtime: Arc<Showtime>,
    pub(super) status: Status,
    pub(super) cached_event: Option<Arc<CachedEvent>>,
    pub(super) show: Show,
    pub(super) standing: Arc<BuyerState>,
    /// The channel for which the visitor has a code.
    pub(super) channel: Option<Channel>,
    /// Free seats of that channel.
    pub(super) channel_seats: Vec<SeatId>,
    /// Whether they are held without a place in line.
    pub(super) bypasses_queue: bool,
    pub(super) now: Timestamp,
}

impl ShowtimeContext {
    /// A time in the venue's time zone.
    pub(super) fn moment(&self, at: Timestamp) -> Moment {
        view_models::moment(at, self.show.starts_at.zone.as_deref())
    }

    /// The hold that was not ordered yet.
    pub(super) fn current_hold(&self) -> Option<&HoldView> {
        self.standing.holds.iter().rfind(|hold| hold.order.is_none())
    }

    /// Whether anybody can still get a hold.
    pub(super) fn accepts_holds(&self) -> bool {
        let view = &self.status.view;
        match view.method() {
            Method::Reject => false,
            Method::Passthrough => view.state == QueueState::Open,
            // Buyers who were admitted stay so, even if an organiser lets the line wait for its opening again.
            Method::Draw | Method::Fifo => {
                matches!(view.state, QueueState::Open | QueueState::Paused | QueueState::Prequeue)
            }
        }
    }

    /// Whether the visitor may choose seats.
    pub(super) fn can_choose_seats(&self) -> bool {
        let is_admitted = match self.status.view.method() {
            Method::Passthrough => true,
            Method::Draw | Method::Fifo | Method::Reject => {
                self.standing.ticket.as_ref().is_some_and(|ticket| ticket.state == TicketState::Shopping)
            }
        };
        self.accepts_holds() && (is_admitted || self.bypasses_queue) && !self.is_sold_out()
    }

    pub(super) fn is_sold_out(&self) -> bool {
        self.channel_seats.is_empty() && is_sold_out(&self.status.view)
    }
}

pub(super) fn path_of(id: ShowtimeId) -> String {
    format!("/showtimes/{id}")
}

/// The address of the checkout of the current hold.
pub(super) fn pay_path_of(id: ShowtimeId) -> String {
    format!("/showtimes/{id}?pay=1")
}

/// Says how old a status is that is shown because its group gives no newer one.
pub(super) fn stale_notice(status: &Status, now: Timestamp, zone: Option<&str>) -> Option<Notice> {
    let age = u64::try_from(status.stale_age()?.as_millis()).unwrap_or(u64::MAX);
    Some(Notice::AsOf { at: view_models::moment(Timestamp(now.0.saturating_sub(age)), zone) })
}

/// The event of a showtime. `None` if the directory does not answer: then pages lack a title, and nothing else.
pub(super) async fn load_event(app: &AppState, showtime: &Showtime) -> Option<Arc<CachedEvent>> {
    app.cached_event(showtime.info.event).await.ok()
}

/// The number of seats and places that are free.
pub(super) fn available_count(status: &ShowtimeView) -> u64 {
    status.availability.iter().map(|counts| u64::from(counts.available)).sum()
}

/// Whether nothing is free, and nothing is held that could become free.
pub(super) fn is_sold_out(status: &ShowtimeView) -> bool {
    available_count(status) == 0 && status.availability.iter().all(|counts| counts.held == 0)
}
