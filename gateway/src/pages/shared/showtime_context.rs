//! The data shared by all buyer pages of a queue or a showtime.

use super::view_models;
use crate::cache::{CachedEvent, Queue, Showtime, Status};
use crate::services::{AppState, BuyerState, Channel};
use std::ops::Deref;
use std::sync::Arc;
use vestibule_engine::{HoldView, Method, QueueState, SeatId, Shortage, ShowtimeId, Timestamp, WaitlistEntry};
use vestibule_web::views::{Moment, Notice, Show};

/// The queue of a showtime, a round or a room's run, and the visitor's state in it, loaded for one request.
pub(crate) struct QueueContext {
    pub(crate) queue: Queue,
    pub(crate) status: Status,
    pub(crate) cached_event: Option<Arc<CachedEvent>>,
    pub(crate) show: Show,
    pub(crate) standing: Arc<BuyerState>,
    /// The channel for which the visitor has a code.
    pub(crate) channel: Option<Channel>,
    /// Free seats of that channel.
    pub(crate) channel_seats: Vec<SeatId>,
    /// Whether the channel's seats can be held without queueing.
    pub(crate) bypasses_queue: bool,
    pub(crate) now: Timestamp,
}

/// The context of a page that needs seats or prices.
pub(crate) struct ShowtimeContext<'a> {
    pub(crate) showtime: Arc<Showtime>,
    context: &'a QueueContext,
}

impl Deref for ShowtimeContext<'_> {
    type Target = QueueContext;

    fn deref(&self) -> &QueueContext {
        self.context
    }
}

impl QueueContext {
    /// `None` for a round and a room's run.
    pub(crate) fn with_showtime(&self) -> Option<ShowtimeContext<'_>> {
        Some(ShowtimeContext { showtime: Arc::clone(self.queue.showtime()?), context: self })
    }

    /// A time in the venue's time zone.
    pub(crate) fn moment(&self, at: Timestamp) -> Moment {
        view_models::moment(at, self.show.starts_at.zone.as_deref())
    }

    /// The hold that was not ordered yet. A waitlist offer takes precedence.
    pub(crate) fn current_hold(&self) -> Option<&HoldView> {
        self.standing.basket()
    }

    /// The visitor's waitlist entry with its hold, if the entry has an offer.
    pub(crate) fn offer(&self) -> Option<(&WaitlistEntry, &HoldView)> {
        self.standing.offer()
    }

    /// Whether the visitor's round has ended during their turn, while this date is still on sale.
    fn has_turn_in_ended_round(&self) -> bool {
        let is_on_sale = self.status.tour_dates().any(|(date, _)| date.showtime == self.queue.id());
        let turn = self.standing.admitted_ticket();
        is_on_sale && turn.is_some_and(|ticket| self.status.is_superseded(ticket.queue))
    }

    /// Whether the sale is in a state in which the visitor could get a hold.
    pub(crate) fn accepts_holds(&self) -> bool {
        let view = &self.status.view;
        match view.method() {
            _ if self.has_turn_in_ended_round() => true,
            Method::Reject => false,
            Method::Passthrough => view.state == QueueState::Open,
            // Admitted buyers stay admitted even if an organiser undoes an early opening.
            Method::Draw | Method::Fifo => {
                matches!(view.state, QueueState::Open | QueueState::Paused | QueueState::Prequeue)
            }
        }
    }

    /// Whether the visitor may choose seats.
    pub(crate) fn can_choose_seats(&self) -> bool {
        let is_admitted = match self.status.view.method() {
            Method::Passthrough => true,
            Method::Draw | Method::Fifo | Method::Reject => self.standing.admitted_ticket().is_some(),
        };
        self.accepts_holds() && (is_admitted || self.bypasses_queue) && !self.is_sold_out()
    }

    /// Whether nothing is left for anybody. With any other shortage, a ballot's winner or a wheelchair user may find a seat.
    pub(crate) fn is_sold_out(&self) -> bool {
        let shortage = self.status.sale.supply.shortage;
        self.channel_seats.is_empty() && matches!(shortage, Some(Shortage::SoldOut | Shortage::NoDates))
    }
}

pub(crate) fn path_of(id: ShowtimeId) -> String {
    format!("/showtimes/{id}")
}

/// The checkout URL for the current hold.
pub(crate) fn pay_path_of(id: ShowtimeId) -> String {
    format!("/showtimes/{id}?pay=1")
}

/// The "as of" message for a stale status, which is shown while its group is unavailable.
pub(crate) fn stale_notice(status: &Status, now: Timestamp, zone: Option<&str>) -> Option<Notice> {
    let age = u64::try_from(status.stale_age()?.as_millis()).unwrap_or(u64::MAX);
    Some(Notice::AsOf { at: view_models::moment(Timestamp(now.0.saturating_sub(age)), zone) })
}

/// The event of a showtime. `None` for a rehearsal. Also `None` if the directory is unavailable; pages then still
/// render, without a title.
pub(crate) async fn load_event(app: &AppState, showtime: &Showtime) -> Option<Arc<CachedEvent>> {
    app.ctx.cached_event(showtime.event()?).await.ok()
}

/// Like [`load_event`], for any queue. `None` for a room's run.
pub(crate) async fn load_queue_event(app: &AppState, queue: &Queue) -> Option<Arc<CachedEvent>> {
    app.ctx.cached_event(queue.event()?).await.ok()
}
