//! What all pages of a showtime are made from.

use super::view_models;
use crate::services::{Channel, Desk, Standing};
use crate::cache::{OnTheBill, Showtime, Status};
use std::sync::Arc;
use vestibule_engine::{HoldView, Method, QueueState, SeatId, ShowtimeId, ShowtimeView, TicketState, Timestamp};
use vestibule_web::views::{Moment, Notice, Show};

/// The data for all pages of a showtime.
pub(super) struct Scene {
    pub(super) showtime: Arc<Showtime>,
    pub(super) status: Status,
    pub(super) bill: Option<Arc<OnTheBill>>,
    pub(super) show: Show,
    pub(super) standing: Arc<Standing>,
    /// The channel for which the visitor has a code.
    pub(super) channel: Option<Channel>,
    /// Free seats of that channel.
    pub(super) opened: Vec<SeatId>,
    /// Whether they are held without a place in line.
    pub(super) passes_line: bool,
    pub(super) now: Timestamp,
}

impl Scene {
    /// A time in the venue's time zone.
    pub(super) fn moment(&self, at: Timestamp) -> Moment {
        view_models::moment(at, self.show.starts_at.zone.as_deref())
    }

    /// The hold that was not ordered yet.
    pub(super) fn held(&self) -> Option<&HoldView> {
        self.standing.holds.iter().rfind(|hold| hold.order.is_none())
    }

    /// Whether anybody can still get a hold.
    pub(super) fn takes_holds(&self) -> bool {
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
    pub(super) fn is_inside(&self) -> bool {
        let is_admitted = match self.status.view.method() {
            Method::Passthrough => true,
            Method::Draw | Method::Fifo | Method::Reject => {
                self.standing.ticket.as_ref().is_some_and(|ticket| ticket.state == TicketState::Shopping)
            }
        };
        self.takes_holds() && (is_admitted || self.passes_line) && !self.is_sold_out()
    }

    pub(super) fn is_sold_out(&self) -> bool {
        self.opened.is_empty() && is_sold_out(&self.status.view)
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
pub(super) fn as_of(status: &Status, now: Timestamp, zone: Option<&str>) -> Option<Notice> {
    let age = u64::try_from(status.overage()?.as_millis()).unwrap_or(u64::MAX);
    Some(Notice::AsOf { at: view_models::moment(Timestamp(now.0.saturating_sub(age)), zone) })
}

/// The event of a showtime. `None` if the directory does not answer: then pages lack a title, and nothing else.
pub(super) async fn bill_of(desk: &Desk, showtime: &Showtime) -> Option<Arc<OnTheBill>> {
    desk.on_the_bill(showtime.info.event).await.ok()
}

/// The number of seats and places that are free.
pub(super) fn left(status: &ShowtimeView) -> u64 {
    status.availability.iter().map(|counts| u64::from(counts.available)).sum()
}

/// Whether nothing is free, and nothing is held that could become free.
pub(super) fn is_sold_out(status: &ShowtimeView) -> bool {
    left(status) == 0 && status.availability.iter().all(|counts| counts.held == 0)
}
