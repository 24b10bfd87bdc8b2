//! The terms that limit the resale of a showtime's passes.

use super::service::PassService;
use crate::cache::Status;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_engine::{
    GetShowtimeRecord, GetSuccession, Millis, PassRules, PassTerms, ShowtimeChange, ShowtimeId, TransferPolicy,
};
use vestibule_notifications::site_settings::{self, MAIL_PER_MINUTE};

/// The rate that is assumed for a mail server without a configured limit.
const ASSUMED_EMAILS_PER_MINUTE: u32 = 600;
const SEATS_PER_ORDER: u64 = 2;

/// The emails with a sold-out showtime's codes would not all be sent when its doors open.
pub(crate) struct LateMailing {
    pub(crate) emails: u64,
    pub(crate) per_minute: u32,
    /// The earliest release that avoids it, in hours before the start.
    pub(crate) hours_min: u64,
}

impl PassService {
    /// The terms of a showtime of the caller's organisation.
    pub(crate) async fn get_pass_rules(&self, caller: Caller, id: ShowtimeId) -> Result<PassRules, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        Ok(showtime.status_now().await?.sale.pass_rules)
    }

    /// Sets the terms. They also apply to the tickets of any sale that this one has replaced, if they relax its terms.
    pub(crate) async fn set_pass_terms(
        &self,
        caller: Caller,
        id: ShowtimeId,
        terms: PassTerms,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let before = self.get_pass_rules(caller, id).await?.terms;
        terms.validate()?;
        let record = self.ctx.cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime)?;
        // Without a relay, the shard of a showtime from an early release does not know its start.
        let changes = vec![ShowtimeChange::Start(record.starts_at, record.version), ShowtimeChange::PassTerms(terms)];
        let written = self.ctx.change_showtime(id, key.request_id(&*self.ctx.ids, caller.user), changes).await?;
        audit_notes::change("pass-terms", describe(before), describe(terms));
        for replaced in self.ctx.cluster.read(GetSuccession(id)).await?.replaced {
            if terms.stricter_than(&self.get_pass_rules(caller, replaced).await?.terms).is_none() {
                let request = key.step(&replaced.to_string()).request_id(&*self.ctx.ids, caller.user);
                self.ctx.change_showtime(replaced, request, vec![ShowtimeChange::PassTerms(terms)]).await?;
            }
        }
        Ok(written)
    }

    /// `doors` is how long before the start the doors open.
    pub(crate) async fn find_late_mailing(
        &self,
        status: &Status,
        doors: Millis,
    ) -> Result<Option<LateMailing>, ServiceError> {
        let rules = status.sale.pass_rules;
        let Some(hours) = rules.terms.code_hours.filter(|_| rules.withholds_codes) else { return Ok(None) };
        let places = status.view.availability.iter().flat_map(|it| [it.available, it.held, it.sold]);
        let emails = places.map(u64::from).sum::<u64>().div_ceil(SEATS_PER_ORDER);
        let per_minute =
            site_settings::read(&self.ctx.cluster, MAIL_PER_MINUTE).await?.unwrap_or(ASSUMED_EMAILS_PER_MINUTE);
        let minutes = emails.div_ceil(per_minute.max(1).into()) + doors.0 / 60_000;
        let hours_min = minutes.div_ceil(60);
        Ok((hours_min > hours.into()).then_some(LateMailing { emails, per_minute, hours_min }))
    }
}

/// The terms in the words of the API, for the audit log.
fn describe(terms: PassTerms) -> String {
    let transfers = match terms.transfers {
        TransferPolicy::Always => "always".to_owned(),
        TransferPolicy::FromHours(hours) => format!("{hours}h"),
        _ => "never".to_owned(),
    };
    let codes = terms.code_hours.map_or("at once".to_owned(), |hours| format!("{hours}h"));
    format!("transfers {transfers}, codes {codes}, names {}", if terms.checks_names { "on" } else { "off" })
}
