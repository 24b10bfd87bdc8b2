//! Support: staff look up what happened to a buyer's place, and give a turn back.

use super::people::{Person, describe_people, resolve_search};
use super::service::ReviewService;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_name;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use vestibule_api::rights::Scope;
use vestibule_engine::{PARTICIPANTS_PER_ANSWER_MAX, TourChange, TourId};

/// The maximum length of the reason for giving a turn back, in characters. Only the audit log stores it.
const REASON_LEN_MAX: usize = 200;

impl ReviewService {
    /// Finds people by a reference, an order number or id, an email address or a user id.
    pub(crate) async fn find_people(
        &self,
        caller: Caller,
        tour: TourId,
        text: &str,
    ) -> Result<Vec<Person>, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        let mut ids = resolve_search(&self.ctx, tour, text).await?;
        ids.truncate(PARTICIPANTS_PER_ANSWER_MAX);
        let mut people = describe_people(&self.ctx, tour, ids).await?;
        // A readmission shows its person, but does not need the scope for buyers' addresses.
        if caller.require_scope(Scope::Orders).is_err() {
            people.iter_mut().for_each(|person| person.email = None);
        }
        Ok(people)
    }

    /// Gives the ended place with this reference its turn back.
    pub(crate) async fn restore_turn(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        reference: &str,
        reason: &str,
    ) -> Result<WriteResult<()>, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        let unreadable = || out_of_bounds("reference", "expected a reference of this tour, such as B-8F3K2-7Q");
        let ticket = tour.parse_reference(reference).ok_or_else(unreadable)?;
        let reason = reason.trim();
        check_name("reason", reason)?;
        let len = reason.chars().count();
        if !(1..=REASON_LEN_MAX).contains(&len) {
            return Err(out_of_bounds("reason", format!("{len} characters are not between 1 and {REASON_LEN_MAX}")));
        }

        let applied = self.change_tour(caller, tour, key, TourChange::RestoreTurn(ticket)).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        self.ctx.cache.record_ticket_change(ticket, written.index);
        audit_notes::created(ticket.reference().unwrap_or_default());
        audit_notes::reason(reason);
        Ok(written)
    }
}
