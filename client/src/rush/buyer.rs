//! The state of one simulated buyer, and the steps that card and redirect payments share.

use super::LoadTest;
use super::absence::Absence;
use super::record::HoldEnd;
use super::report::{Outcome, Step};
use super::script::Script;
use crate::bodies::orders::OrderBody;
use crate::bodies::queue::TicketBody;
use crate::client::Connector;
use crate::{Client, Error, PaymentStatus, TicketState, Token, endpoints};

pub(super) struct Buyer<'a, C> {
    pub(super) rush: &'a LoadTest<C>,
    pub(super) client: Client<C>,
    pub(super) script: Script,
    pub(super) absence: Option<Absence>,
    pub(super) number: u32,
    pub(super) access: Token,
    pub(super) ticket: Option<TicketBody>,
}

/// Why a buyer stopped.
pub(super) enum Stop {
    At(Outcome),
    /// A step got an undocumented response or no response.
    Failed(&'static str, Error),
}

impl From<Outcome> for Stop {
    fn from(outcome: Outcome) -> Self {
        Self::At(outcome)
    }
}

impl<C: Connector> Buyer<'_, C> {
    pub(super) const fn is_tout(&self) -> bool {
        self.rush.options.is_tout(self.number)
    }

    /// Whether an exclusion is the reason for this stop. Only a run with a tout expects one.
    pub(super) async fn is_excluded(&self, stop: &Stop) -> bool {
        if self.rush.options.tout == 0 {
            return false;
        }
        match stop {
            Stop::At(Outcome::Excluded) => true,
            Stop::Failed(_, error) if error.code() == Some("excluded") => true,
            Stop::At(Outcome::Missed | Outcome::SessionOver | Outcome::HoldRanOut) => self.has_lost_place().await,
            Stop::Failed(_, error) if matches!(status_of(error), Some(409 | 410)) => self.has_lost_place().await,
            Stop::At(_) | Stop::Failed(..) => false,
        }
    }

    /// Whether the buyer's place was given up by somebody else.
    async fn has_lost_place(&self) -> bool {
        let Some(ticket) = &self.ticket else { return false };
        let read = || self.client.ticket(&self.access, &self.rush.options.showtime, &ticket.ticket_id);
        let (now, ..) = self.rush.step_with_retry(Step::Check, read).await;
        now.is_ok_and(|now| now.state == TicketState::Left)
    }

    /// Cancels the order and leaves the queue.
    pub(super) async fn cancel(&mut self, order: &OrderBody, record: usize) -> Result<Outcome, Stop> {
        let key = self.client.new_key();
        let cancel = || self.client.call(&endpoints::CANCEL_ORDER, &order.order_id).token(&self.access).key(&key);
        let (answer, asked, _) = self.rush.step_with_retry(Step::Cancel, cancel).await;
        let answer = answer.map_err(|error| Stop::Failed("cancel", error));
        self.record_end(record, answer, HoldEnd::Released { asked })?;
        self.leave().await?;
        Ok(Outcome::Canceled)
    }

    pub(super) fn unexpected_status(&self, with: &'static str, status: PaymentStatus) -> Stop {
        let reason = format!("a payment with {with} returned the unexpected status {status:?}");
        Stop::Failed("pay", Error::Malformed { status: 200, reason })
    }

    /// Records how a hold ended, or that its outcome is unknown.
    pub(super) fn record_end<T>(&self, record: usize, answer: Result<T, Stop>, end: HoldEnd) -> Result<T, Stop> {
        let unknown = matches!(&answer, Err(Stop::Failed(_, error)) if error.is_outcome_unknown()
            || error.is_worth_repeating());
        match &answer {
            Ok(_) => self.end_hold(record, end),
            Err(_) if unknown => self.end_hold(record, HoldEnd::Unknown),
            Err(_) => {}
        }
        answer
    }

    pub(super) fn end_hold(&self, record: usize, end: HoldEnd) {
        self.rush.record().holds[record].end = end;
    }

    /// Leaves the queue, if the buyer has a queue ticket.
    pub(super) async fn leave(&mut self) -> Result<(), Stop> {
        let Some(ticket) = self.ticket.take() else { return Ok(()) };
        let showtime = &self.rush.options.showtime;
        let leave = || self.client.call(&endpoints::LEAVE_LINE, (showtime, &ticket.ticket_id)).token(&self.access);
        let (answer, ..) = self.rush.step_with_retry(Step::Leave, leave).await;
        answer.or_else(|error| ignore_gone(error, "leave"))
    }
}

/// Treats an "already gone" error as success. That error is expected after a lost response or an expiry.
pub(super) fn ignore_gone(error: Error, step: &'static str) -> Result<(), Stop> {
    match status_of(&error) {
        Some(404 | 409 | 410) => Ok(()),
        _ => Err(Stop::Failed(step, error)),
    }
}

pub(super) fn status_of(error: &Error) -> Option<u16> {
    error.problem().map(|problem| problem.status)
}
