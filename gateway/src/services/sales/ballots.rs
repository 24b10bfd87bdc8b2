//! Ballots: rounds whose winners are invited by email.

use super::sale_settings::SaleChange;
use super::tours::TourService;
use crate::cache::Status;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::jobs::RoundPlan;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use vestibule_engine::{Admission, Gate, Method, Millis, Sale, SaleAudience, ShowtimeId, TourChange, TourId};

pub(crate) const BALLOT_TURN_DEFAULT: Millis = Millis::from_secs(48 * 3_600);
/// Winners shop over days, so the free seats limit their number, and not the load that they cause.
const ACTIVE_MAX: u32 = 1_000_000;

impl RoundPlan {
    /// A ballot for confirmed addresses. It is drawn with public randomness, unless `change` says otherwise.
    pub(crate) fn ballot(name: String, mut change: SaleChange, turn: Millis) -> Result<Self, ServiceError> {
        let admission = Admission { active_max: ACTIVE_MAX, ..Admission::default() };
        let defaults = Sale { method: Method::Draw, admission, ..Sale::default() };
        change.beacon_round.get_or_insert_with(|| Some(crate::drand::default_round()));
        let sale = change.round_patch(&defaults)?.apply(&defaults);
        let gate = Gate { admits: SaleAudience::Confirmed, needs_work: false };
        Ok(Self { name, sale, gate, ballot_turn: Some(turn), cap: None })
    }
}

impl TourService {
    /// The current status of a ballot of the caller's organisation.
    pub(crate) async fn get_ballot(
        &self,
        caller: Caller,
        tour: TourId,
        round: ShowtimeId,
    ) -> Result<Status, ServiceError> {
        let status = self.ctx.get_own_queue(caller, round).await?.1.status_now().await?;
        let is_ballot = round.is_round() && round.tour() == Some(tour) && status.ballot().is_some();
        if is_ballot { Ok(status) } else { Err(no_such_showtime()) }
    }

    /// Gives up on the invitations that no relay has sent.
    pub(crate) async fn stop_waiting(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        round: ShowtimeId,
    ) -> Result<WriteResult<()>, ServiceError> {
        let applied = self.change_tour(caller, tour, key, TourChange::StopWaiting(round)).await?;
        applied.into_write_result(None, |_| Ok(()))
    }
}
