//! The terms that limit the resale of a showtime's passes.

use super::service::PassService;
use crate::cache::Status;
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use vestibule_engine::{Millis, PassRules, ShowtimeId};
use vestibule_notifications::site_settings::{self, MAIL_PER_DAY, MAIL_PER_MINUTE, bulk_emails_per_day};

/// The rate that is assumed for a mail server without a configured limit.
const ASSUMED_EMAILS_PER_MINUTE: u32 = 600;
const SEATS_PER_ORDER: u64 = 2;

/// The emails with a sold-out showtime's codes would not all be sent when its doors open.
pub(crate) struct LateMailing {
    pub(crate) emails: u64,
    pub(crate) per_minute: u32,
    /// The part of the daily limit that bulk email cannot use, if the emails exceed it.
    pub(crate) per_day: Option<u32>,
    /// The earliest release that avoids it, in hours before the start.
    pub(crate) hours_min: u64,
}

impl PassService {
    /// The terms of a showtime of the caller's organisation, with the time from which they show its codes.
    pub(crate) async fn get_pass_rules(&self, caller: Caller, id: ShowtimeId) -> Result<PassRules, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        Ok(showtime.status_now().await?.sale.pass_rules)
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
        let daily_limit: Option<u32> = site_settings::read(&self.ctx.cluster, MAIL_PER_DAY).await?;
        let reserve = daily_limit.map(|limit| limit - bulk_emails_per_day(limit));
        let per_day = reserve.filter(|reserve| emails > u64::from(*reserve));
        let minutes = minutes_to_send(emails, per_minute, per_day) + doors.0 / 60_000;
        let hours_min = minutes.div_ceil(60);
        Ok((hours_min > hours.into()).then_some(LateMailing { emails, per_minute, per_day, hours_min }))
    }
}

fn minutes_to_send(emails: u64, per_minute: u32, per_day: Option<u32>) -> u64 {
    let at_full_rate = |count: u64| count.div_ceil(per_minute.max(1).into());
    let Some(per_day) = per_day.map(|limit| u64::from(limit.max(1))) else { return at_full_rate(emails) };
    let full_days = emails.saturating_sub(1) / per_day;
    at_full_rate(emails).max(full_days * 24 * 60 + at_full_rate(emails - full_days * per_day))
}
