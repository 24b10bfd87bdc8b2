//! Decides from plain facts what would stop a sale.

use super::warning::Risk;
use vestibule_engine::{Gate, Method, Sale, SaleAudience, ShowtimeId};
use vestibule_notifications::site_settings::bulk_emails_per_day;
use vestibule_proto::v1::ClashCause;

/// A queue with this many seats or people should have a shard of its own.
const LARGE_SALE: u64 = 10_000;
const SEATS_PER_ORDER: u64 = 2;

/// What an organisation and its operator have set up.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct SiteFacts {
    pub(super) has_provider: bool,
    /// Read only if there is no provider.
    pub(super) has_bank_account: bool,
    pub(super) payments_per_minute: Option<u32>,
    pub(super) sends_email: bool,
    pub(super) emails_per_minute: Option<u32>,
    pub(super) emails_per_day: Option<u32>,
}

impl SiteFacts {
    /// How many bulk emails the mail server's limits allow in a day.
    fn bulk_emails_max(&self) -> Option<u32> {
        let at_full_rate = self.emails_per_minute.map(|rate| rate.saturating_mul(24 * 60));
        [self.emails_per_day.map(bulk_emails_per_day), at_full_rate].into_iter().flatten().min()
    }
}

/// A date's own settings.
#[derive(Debug, Clone, Default)]
pub(super) struct DateFacts {
    pub(super) has_prices: bool,
    pub(super) offers_transfers: bool,
    /// Whether it has a waitlist or withholds its codes.
    pub(super) needs_email: bool,
    pub(super) conflict: Option<Risk>,
    /// See [`Risk::LateCodes`].
    pub(super) code_hours_min: Option<u64>,
    /// The date that a draft copies.
    pub(super) original: Option<ShowtimeId>,
}

/// The settings of a round, or those of a date that a round would have.
#[derive(Debug, Clone, Default)]
pub(super) struct QueueFacts {
    pub(super) sale: Sale,
    pub(super) gate: Gate,
    pub(super) is_ballot: bool,
    pub(super) seats: u64,
    pub(super) waiting: u64,
    /// The number of people who have entered, if it is a ballot.
    pub(super) entries: u64,
    /// Whether a phase or the current gate asks for codes, and there are none.
    pub(super) lacks_codes: bool,
    /// Whether it is a presale, and no round or phase without codes follows.
    pub(super) lacks_general_sale: bool,
    pub(super) phase_count: usize,
    pub(super) is_beacon_unreachable: bool,
    /// The beacon round for which the draw has waited too long.
    pub(super) overdue_round: Option<u64>,
    pub(super) wants_own_shard: bool,
    pub(super) shares_shard: bool,
    /// Why its opening competes with another large one.
    pub(super) clash: Option<ClashCause>,
    /// One of the dates of a round.
    pub(super) date: Option<ShowtimeId>,
}

pub(super) fn check_date(date: &DateFacts, site: &SiteFacts) -> Vec<Risk> {
    let mut risks = Vec::new();
    if date.has_prices && !site.has_provider && !date.offers_transfers {
        risks.push(Risk::NoPaymentMethod { has_account: site.has_bank_account, original: date.original });
    }
    if date.needs_email && !site.sends_email {
        risks.push(Risk::NoEmail);
    }
    risks.extend(date.conflict.clone());
    risks.extend(date.code_hours_min.map(|hours| Risk::LateCodes { hours }));
    risks
}

pub(super) fn check_queue(queue: &QueueFacts, site: &SiteFacts) -> Vec<Risk> {
    let mut risks = Vec::new();
    risks.extend(queue.overdue_round.map(|round| Risk::DrawOverdue { round }));
    if queue.is_beacon_unreachable {
        risks.push(Risk::BeaconUnreachable);
    }
    if queue.lacks_codes {
        risks.push(Risk::NoAccessCodes);
    }
    if queue.lacks_general_sale {
        risks.push(Risk::NoGeneralSale { phase_count: queue.phase_count });
    }
    if queue.gate.admits == SaleAudience::Confirmed && !site.sends_email {
        risks.push(Risk::NoEmail);
    }
    let has_queue = matches!(queue.sale.method, Method::Draw | Method::Fifo);
    let is_large = has_queue && queue.seats.max(queue.waiting) >= LARGE_SALE;
    if queue.shares_shard && (queue.wants_own_shard || is_large) {
        risks.push(Risk::SharedShard { date: queue.date });
    }
    risks.extend(queue.clash.map(|cause| Risk::OpeningClash { cause }));
    if queue.is_ballot {
        let entries = u32::try_from(queue.entries).unwrap_or(u32::MAX);
        let daily_limit = site.bulk_emails_max().filter(|max| entries > *max);
        risks.extend(daily_limit.map(|max| Risk::AboveDailyEmailLimit { entries, max }));
    }
    // The winners of a ballot buy over days, and it waits for their emails.
    if has_queue && !queue.is_ballot {
        let rate = queue.sale.admission.rate_per_minute;
        let payment_limit = site.payments_per_minute.filter(|max| rate > *max);
        risks.extend(payment_limit.map(|max| Risk::AbovePaymentLimit { rate, max }));
        // Emails wait in a queue, so a short rush does no harm.
        let is_exceeded = |max: &u32| rate > *max && queue.seats / SEATS_PER_ORDER > u64::from(*max);
        risks.extend(site.emails_per_minute.filter(is_exceeded).map(|max| Risk::AboveEmailLimit { rate, max }));
    }
    risks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ballot_entries_are_compared_with_the_bulk_emails_of_a_day() {
        let risks = |entries, emails_per_minute, emails_per_day| {
            let site = SiteFacts { emails_per_minute, emails_per_day, ..SiteFacts::default() };
            check_queue(&QueueFacts { is_ballot: true, entries, ..QueueFacts::default() }, &site)
        };
        assert_eq!(risks(1_000_000, None, None), []);
        assert_eq!(risks(5_000, Some(30), Some(10_000)), []);
        assert_eq!(risks(5_001, Some(30), Some(10_000)), [Risk::AboveDailyEmailLimit { entries: 5_001, max: 5_000 }]);
        assert_eq!(risks(50_000, Some(30), None), [Risk::AboveDailyEmailLimit { entries: 50_000, max: 43_200 }]);
    }

    #[test]
    fn email_rate_and_shard_matter_only_for_a_large_queue() {
        let site = SiteFacts { payments_per_minute: Some(675), emails_per_minute: Some(60), ..SiteFacts::default() };
        let codes = |seats, is_ballot| {
            let queue = QueueFacts { seats, is_ballot, shares_shard: true, ..QueueFacts::default() };
            check_queue(&queue, &site).iter().map(Risk::code).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(codes(100, false), "");
        assert_eq!(codes(400, false), "above_email_limit");
        assert_eq!(codes(20_000, false), "shared_shard above_email_limit");
        assert_eq!(codes(20_000, true), "shared_shard");
    }
}
