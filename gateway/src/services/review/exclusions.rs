//! Exclusions: their preview, the decision and its undo, and what the excluded are told.

use super::cutoff::PreviewedGroup;
use super::filter::require_signal;
use super::people::{Person, PersonPage, describe_people, resolve_list};
use super::previews::{ExclusionPreview, read_impact};
use super::service::{ReviewService, page_len, parse_cursor};
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_name;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::collections::BTreeSet;
use vestibule_api::rights::Scope;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    EXCLUSION_LIST_LEN_MAX, ExclusionNotice, ExclusionNumber, ExclusionTarget, ExclusionView, GetExcludedPeople,
    GetExclusionNotice, GetExclusions, Millis, NewExclusion, OrderView, Outcome, PARTICIPANTS_PER_ANSWER_MAX, Refusal,
    SignalFilter, TourChange, TourId, UserId,
};

/// Whom staff want to exclude.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Selection {
    Group(SignalFilter),
    /// References, order numbers or ids, email addresses or user ids.
    People(Vec<String>),
}

#[derive(Debug, Clone)]
pub(crate) struct ExclusionRequest {
    pub(crate) selection: Selection,
    /// See [`ExclusionPreview::cutoff`].
    pub(crate) cutoff: Option<String>,
    pub(crate) reason: String,
    pub(crate) contact: String,
    pub(crate) refund_delay: Millis,
}

impl ReviewService {
    pub(crate) async fn preview_exclusion(
        &self,
        caller: Caller,
        tour: TourId,
        selection: &Selection,
    ) -> Result<ExclusionPreview, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        match selection {
            Selection::Group(filter) => {
                require_signal(filter)?;
                self.previews.get(tour, *filter).await
            }
            Selection::People(list) => {
                let matches = resolve_list(&self.ctx, tour, list).await?;
                let cluster = self.ctx.cluster.with_read_barrier();
                let sample = matches.people.iter().copied().take(PARTICIPANTS_PER_ANSWER_MAX).collect();
                let impact = read_impact(&cluster, tour, matches.people).await?;
                Ok(ExclusionPreview { impact, cutoff: None, sample, unmatched: matches.unmatched })
            }
        }
    }

    /// Describes the people of [`ExclusionPreview::sample`], or nobody to a caller who may not see buyers.
    pub(crate) async fn describe_sample(
        &self,
        caller: Caller,
        tour: TourId,
        sample: &[UserId],
    ) -> Result<Vec<Person>, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        if sample.is_empty() || caller.require_scope(Scope::Orders).is_err() {
            return Ok(Vec::new());
        }
        describe_people(&self.ctx, tour, sample.to_vec()).await
    }

    /// Stores an exclusion, which the shard then carries out by itself.
    pub(crate) async fn exclude(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        request: ExclusionRequest,
    ) -> Result<WriteResult<ExclusionNumber>, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        caller.require_scope(Scope::Money)?;
        let reason = request.reason.trim();
        let contact = request.contact.trim();
        check_name("reason", reason)?;
        check_name("contact", contact)?;
        let target = match &request.selection {
            Selection::Group(filter) => group_target(tour, *filter, request.cutoff.as_deref())?,
            Selection::People(list) => list_target(resolve_list(&self.ctx, tour, list).await?.people)?,
        };
        let selected = match &target {
            ExclusionTarget::Group { people_max, .. } => *people_max as usize,
            ExclusionTarget::People(people) => people.len(),
        };

        let refund_delay = request.refund_delay;
        let new = NewExclusion { target, reason: reason.to_owned(), contact: contact.to_owned(), refund_delay };
        let applied = self.change_tour(caller, tour, key, TourChange::Exclude(new)).await?;
        let written = applied.into_write_result(None, |outcome| match outcome {
            Outcome::ExclusionBegun { exclusion } => Ok(exclusion),
            other => Err(other),
        })?;
        audit_notes::exclusion(written.value);
        audit_notes::count("people", selected);
        audit_notes::reason(reason);
        Ok(written)
    }

    /// A tour's exclusions, oldest first.
    pub(crate) async fn list_exclusions(
        &self,
        caller: Caller,
        tour: TourId,
    ) -> Result<Vec<ExclusionView>, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        Ok(self.ctx.cluster.read(GetExclusions(tour)).await?)
    }

    pub(crate) async fn get_exclusion(
        &self,
        caller: Caller,
        tour: TourId,
        number: u64,
    ) -> Result<ExclusionView, ServiceError> {
        let all = self.list_exclusions(caller, tour).await?;
        Ok(all.into_iter().find(|it| u64::from(it.number.0) == number).ok_or(Refusal::NoSuchExclusion)?)
    }

    /// The people of an exclusion, including those who were readmitted.
    pub(crate) async fn list_excluded(
        &self,
        caller: Caller,
        tour: TourId,
        number: u64,
        cursor: Option<&str>,
        limit: usize,
    ) -> Result<PersonPage, ServiceError> {
        let exclusion = self.get_exclusion(caller, tour, number).await?.number;
        let len = page_len(limit, PARTICIPANTS_PER_ANSWER_MAX);
        let query = GetExcludedPeople { tour, exclusion, after: parse_cursor(cursor)?, limit: len as u32 + 1 };
        let mut ids = self.ctx.cluster.read(query).await?;
        let has_more = ids.len() > len;
        ids.truncate(len);
        let next = if has_more { ids.last().map(UserId::to_string) } else { None };
        Ok(PersonPage { people: describe_people(&self.ctx, tour, ids).await?, next })
    }

    /// Stops an exclusion, and has all its people readmitted.
    pub(crate) async fn undo_exclusion(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        number: u64,
    ) -> Result<WriteResult<()>, ServiceError> {
        let number = exclusion_number(number)?;
        let applied = self.change_tour(caller, tour, key, TourChange::UndoExclusion(number)).await?;
        audit_notes::exclusion(number);
        applied.into_write_result(None, |_| Ok(()))
    }

    /// Undoes an exclusion for one person.
    pub(crate) async fn readmit(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        number: u64,
        user: UserId,
    ) -> Result<WriteResult<()>, ServiceError> {
        let number = exclusion_number(number)?;
        let applied = self.change_tour(caller, tour, key, TourChange::Readmit(number, user)).await?;
        audit_notes::exclusion(number);
        audit_notes::created(user);
        applied.into_write_result(None, |_| Ok(()))
    }

    /// The exclusion that bars the caller from a tour, or else the latest that did.
    pub(crate) async fn own_exclusion(
        &self,
        caller: Caller,
        tour: TourId,
    ) -> Result<Option<Box<ExclusionNotice>>, ServiceError> {
        let user = caller.buyer()?;
        self.find_tour(tour).await?;
        if !caller.covers_showtime(tour.first_round()) {
            return Err(ServiceError::WrongToken("this token is for another sale"));
        }
        self.read_notice(tour, user).await
    }

    /// Like [`Self::own_exclusion`], for the buyer of an order. Access to the order must already have been checked.
    pub(crate) async fn exclusion_of_buyer(
        &self,
        order: &OrderView,
    ) -> Result<Option<Box<ExclusionNotice>>, ServiceError> {
        let Some(tour) = order.showtime.tour() else { return Ok(None) };
        self.read_notice(tour, order.user).await
    }

    /// Many buyers ask, so any replica answers.
    async fn read_notice(&self, tour: TourId, user: UserId) -> Result<Option<Box<ExclusionNotice>>, ServiceError> {
        Ok(self.ctx.cluster.ask(GetExclusionNotice(tour, user), Consistency::AppliedMin(0)).await?)
    }
}

fn exclusion_number(number: u64) -> Result<ExclusionNumber, ServiceError> {
    Ok(u16::try_from(number).map(ExclusionNumber).map_err(|_| Refusal::NoSuchExclusion)?)
}

/// The group as it was previewed. Nothing is read again, so a retry sends the same command.
fn group_target(tour: TourId, filter: SignalFilter, cutoff: Option<&str>) -> Result<ExclusionTarget, ServiceError> {
    require_signal(&filter)?;
    let Some(PreviewedGroup { cutoff, people }) = cutoff.and_then(|text| PreviewedGroup::parse(text, tour, &filter))
    else {
        return Err(out_of_bounds("cutoff", "expected the cutoff from the preview of this group"));
    };
    if people == 0 {
        return Err(out_of_bounds("group", "its preview found nobody to exclude"));
    }
    Ok(ExclusionTarget::Group { filter, cutoff, people_max: people })
}

/// It includes those who are excluded already, so that a retry sends the same command.
fn list_target(people: BTreeSet<UserId>) -> Result<ExclusionTarget, ServiceError> {
    match people.len() {
        0 => Err(out_of_bounds("people", "no entry matches anybody in this tour")),
        1..=EXCLUSION_LIST_LEN_MAX => Ok(ExclusionTarget::People(people.into_iter().collect())),
        len => {
            let reason = format!("the entries match {len} people, more than {EXCLUSION_LIST_LEN_MAX}: split the list");
            Err(out_of_bounds("people", reason))
        }
    }
}
