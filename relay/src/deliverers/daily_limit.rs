//! Keeps bulk email within its share of the mail server's daily limit.
//!
//! The directory stores how many emails all relays have sent in each hour, so the count survives restarts. A relay adds
//! its own emails every few seconds, and sends only a small allowance of bulk email in between. That bounds the error
//! from a crash or from relays that send together, and bulk email stops while the directory is unavailable.
//!
//! Other emails are counted but never held back. If the limit is reached, the server refuses them and they are retried.

use crate::flow::Destination;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_cluster::CallError;
use vestibule_engine::Timestamp;
use vestibule_notifications::Composer;
use vestibule_notifications::site_settings::{self, MAIL_SENT, bulk_emails_per_day};

const SAVE_INTERVAL: Duration = Duration::from_secs(2);
/// One allowance is at most the daily limit divided by this.
const ALLOWANCES_PER_DAY: u32 = 50;
const HOUR_MS: u64 = 60 * 60 * 1_000;

/// The number of emails sent, by hours since the epoch.
#[derive(Default, Serialize, Deserialize)]
struct SentByHour(BTreeMap<u64, u64>);

impl SentByHour {
    /// Adds emails, and forgets the hours that ended more than a day ago.
    fn add(&mut self, count: u64, now: Timestamp) {
        let hour = now.0 / HOUR_MS;
        self.0.retain(|earlier, _| hour.saturating_sub(*earlier) <= 24);
        if count > 0 {
            *self.0.entry(hour).or_default() += count;
        }
    }

    /// How many bulk emails a relay may send before it counts again.
    fn bulk_allowance(&self, per_day: u32) -> u64 {
        let left = u64::from(bulk_emails_per_day(per_day)).saturating_sub(self.0.values().sum());
        left.min(per_day.div_ceil(ALLOWANCES_PER_DAY).into())
    }
}

/// Counts the emails to this server, and renews its allowance of bulk email. It never returns.
pub(super) async fn enforce(composer: &Composer, server: &Destination, per_day: u32) {
    loop {
        if let Some(count) = server.unsaved_count() {
            match save(composer, count).await {
                Ok(sent) => server.renew_allowance(count, sent.bulk_allowance(per_day)),
                // The next attempt includes these emails. A lost reply makes them count twice, which is the safe error.
                Err(error) => tracing::debug!(%error, "cannot save the number of emails sent"),
            }
        }
        sleep(SAVE_INTERVAL).await;
    }
}

async fn save(composer: &Composer, count: u64) -> Result<SentByHour, CallError> {
    let add = |sent: &mut SentByHour| sent.add(count, composer.now());
    site_settings::update(composer.cluster(), composer.request(), MAIL_SENT, add).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bulk_email_stops_at_half_the_limit_until_a_day_has_passed() {
        let mut sent = SentByHour::default();
        let mut allowance_after = |count, minute: u64| {
            sent.add(count, Timestamp(minute * 60_000));
            sent.bulk_allowance(10_000)
        };
        assert_eq!(allowance_after(4_000, 59), 200);
        assert_eq!(allowance_after(950, 120), 50);
        assert_eq!(allowance_after(3_000, 180), 0);
        assert_eq!(allowance_after(0, 24 * 60 + 59), 0);
        assert_eq!(allowance_after(0, 25 * 60), 200);
    }
}
