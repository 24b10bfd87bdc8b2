//! What staff do with a sale's access codes: add them to many dates, look one up, release or revoke it, and check a shared code.

use super::entry_gate::{invitation_code_id, invitation_code_ids};
use super::service::QueueService;
use crate::cache::{CachedEvent, Queue};
use crate::common::audit_notes;
use crate::common::error::{ServiceError, no_such_event, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::services::context::Context;
use crate::tokens::Caller;
use futures::future::try_join_all;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AccessCodeView, CODES_AT_ONCE_MAX, CodeText, Fingerprint, GetAccessCode, IdentityCommand, SHARED_CODE_LEN_MAX,
    ShowtimeId,
};

/// The minimum number of letters and digits of a shared code.
const SHARED_CODE_LEN_MIN: usize = 4;

/// One request adds codes to at most this many dates, so that it ends in time.
const DATES_MAX: usize = 1_000;
/// The same, for the number of codes times the number of dates.
const STORED_AT_ONCE_MAX: usize = 1_000_000;
const CONCURRENCY: usize = 8;

/// The codes that staff add.
#[derive(Clone, Copy)]
pub(crate) struct NewCodes<'a> {
    pub(crate) own: &'a [&'a str],
    /// How many further codes to generate.
    pub(crate) generated: usize,
}

/// A personal access code as a sale stores it.
pub(crate) struct FoundCode {
    pub(crate) id: Fingerprint,
    pub(crate) view: Box<AccessCodeView>,
}

/// What staff do with access codes.
pub(crate) struct AccessCodeService {
    ctx: Arc<Context>,
    queue: Arc<QueueService>,
}

impl AccessCodeService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, queue: &Arc<QueueService>) -> Self {
        Self { ctx: Arc::clone(ctx), queue: Arc::clone(queue) }
    }

    /// A showtime or a round of the caller's organisation and its event, both refreshed from the cluster.
    pub(crate) async fn reload_own_sale(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Queue, Arc<CachedEvent>), ServiceError> {
        let queue = self.queue.get_own_gated(caller, id).await?;
        queue.read_schedule(Consistency::Linearizable).await?;
        if let Some(showtime) = queue.showtime() {
            showtime.read_terms(Consistency::Linearizable).await?;
        }
        let event = self.ctx.event_cache.refresh(&self.ctx.cluster, queue.event().ok_or_else(no_such_event)?).await?;
        Ok((queue, event))
    }

    /// Like [`QueueService::add_invitation_codes`], and gives the `others` the same codes. Repeating it is safe.
    pub(crate) async fn add_to_dates(
        &self,
        caller: Caller,
        id: ShowtimeId,
        others: &[ShowtimeId],
        new: NewCodes<'_>,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, ServiceError> {
        let dates = others.len() + 1;
        let count = new.own.len().saturating_add(new.generated).min(CODES_AT_ONCE_MAX);
        if dates > DATES_MAX || dates * count > STORED_AT_ONCE_MAX {
            let reason =
                format!("expected at most {DATES_MAX} dates, and {STORED_AT_ONCE_MAX} codes on all dates together");
            return Err(out_of_bounds("dates", reason));
        }
        let made = self.queue.add_invitation_codes(caller, id, new.own, new.generated, key).await?;
        let codes: Vec<&str> = new.own.iter().copied().chain(made.iter().map(String::as_str)).collect();
        for batch in others.chunks(CONCURRENCY) {
            let mut additions = Vec::new();
            for &other in batch {
                additions.push(self.queue.add_invitation_codes(caller, other, &codes, 0, key));
            }
            try_join_all(additions).await?;
        }
        Ok(made)
    }

    /// Access to the sale must already have been checked.
    async fn find_code(&self, id: ShowtimeId, typed: &str) -> Result<Option<FoundCode>, ServiceError> {
        for code in invitation_code_ids(self.queue.code_salt(id).await?, typed) {
            if let Some(view) = self.ctx.cluster.read(GetAccessCode(id, code)).await? {
                return Ok(Some(FoundCode { id: code, view }));
            }
        }
        Ok(None)
    }

    pub(crate) async fn get_access_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        typed: &str,
    ) -> Result<FoundCode, ServiceError> {
        self.queue.get_own_gated(caller, id).await?;
        self.find_code(id, typed).await?.ok_or(ServiceError::NoSuchAccessCode)
    }

    /// Lets another buyer enter the code.
    pub(crate) async fn release_access_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        typed: &str,
    ) -> Result<(), ServiceError> {
        let found = self.get_access_code(caller, id, typed).await?;
        self.change_code(id, &found, IdentityCommand::ReleaseCode(id, found.id)).await
    }

    /// Lets nobody enter the code.
    pub(crate) async fn revoke_access_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        typed: &str,
    ) -> Result<(), ServiceError> {
        let found = self.get_access_code(caller, id, typed).await?;
        self.change_code(id, &found, IdentityCommand::RevokeCode(id, found.id)).await
    }

    async fn change_code(
        &self,
        id: ShowtimeId,
        found: &FoundCode,
        command: IdentityCommand,
    ) -> Result<(), ServiceError> {
        // The audit log must not reveal a code that still works.
        audit_notes::created(format_args!("code_{:032x}", found.id));
        self.queue.sessions.send_identity_command(id.group(), command).await?;
        self.queue.gates.evict(&id);
        Ok(())
    }

    pub(crate) async fn is_shared_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        typed: &str,
    ) -> Result<bool, ServiceError> {
        self.queue.get_own_gated(caller, id).await?;
        let Some(shared) = self.ctx.read_settings(id).await?.settings.shared_code else { return Ok(false) };
        Ok(shared.fingerprint == invitation_code_id(self.queue.code_salt(id).await?, typed))
    }

    /// Validates a new shared code for a sale of the caller's organisation.
    pub(crate) async fn parse_shared_code(
        &self,
        caller: Caller,
        id: ShowtimeId,
        text: &str,
    ) -> Result<CodeText, ServiceError> {
        self.queue.get_own_gated(caller, id).await?;
        let text = text.trim();
        check_shared_code(text)?;
        if self.find_code(id, text).await?.is_some() {
            return Err(out_of_bounds("code", "the sale has this code as a personal one"));
        }
        Ok(CodeText { text: text.to_owned(), fingerprint: invitation_code_id(self.queue.code_salt(id).await?, text) })
    }
}

pub(crate) fn check_shared_code(text: &str) -> Result<(), ServiceError> {
    check_line("code", text)?;
    let letters = text.chars().filter(|it| it.is_alphanumeric()).count();
    if letters < SHARED_CODE_LEN_MIN || text.chars().count() > SHARED_CODE_LEN_MAX {
        let reason = format!(
            "expected at least {SHARED_CODE_LEN_MIN} letters or digits, and at most {SHARED_CODE_LEN_MAX} characters"
        );
        return Err(out_of_bounds("code", reason));
    }
    Ok(())
}
