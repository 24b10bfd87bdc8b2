//! The log positions that archives have stored. Like a PostgreSQL replication slot, a pin keeps later entries from being purged.
//!
//! Pins exist only in memory, and each poll of a shipper renews its own. Sales never wait for one: it lapses instead.

use crate::wal::WalGroup;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::node_health::ArchiveHealth;
use vestibule_engine::Timestamp;
use vestibule_proto::v1::LogPin;

const SILENCE_MAX: Duration = Duration::from_secs(10 * 60);
pub(crate) const ARCHIVES_MAX: usize = 8;

#[derive(Default)]
pub(crate) struct LogPins {
    by_archive: Mutex<BTreeMap<u32, Pin>>,
    lapses: AtomicU64,
}

struct Pin {
    stored: LogPin,
    created_at: Instant,
    renewed_at: Instant,
}

/// How far one archive is behind.
pub(crate) struct ArchiveLag {
    pub(crate) archive: u32,
    pub(crate) watermark: Timestamp,
    pub(crate) lag: Duration,
}

impl LogPins {
    fn live(&self) -> MutexGuard<'_, BTreeMap<u32, Pin>> {
        let mut pins = self.by_archive.lock().expect("no holder of this lock panics");
        let count = pins.len();
        pins.retain(|_, pin| pin.renewed_at.elapsed() < SILENCE_MAX);
        (pins.len()..count).for_each(|_| self.record_lapse("the shipper has been silent for ten minutes"));
        pins
    }

    pub(crate) fn get(&self, archive: u32) -> Option<LogPin> {
        self.live().get(&archive).map(|pin| pin.stored.clone())
    }

    /// Returns `false` if there are too many other archives.
    pub(crate) fn renew(&self, archive: u32, stored: LogPin) -> bool {
        let mut pins = self.live();
        let now = Instant::now();
        let created_at = pins.remove(&archive).map_or(now, |pin| pin.created_at);
        pins.len() < ARCHIVES_MAX && pins.insert(archive, Pin { stored, created_at, renewed_at: now }).is_none()
    }

    /// The first entry that must be kept. A pin on an entry that is already purged here keeps nothing.
    pub(crate) fn first_pinned(&self, log: &WalGroup) -> Option<u64> {
        let first = log.purged().map_or(0, |purged| purged.index + 1);
        let next_index = |pin: &Pin| pin.stored.next_indexes.get(log.id().0 as usize).copied().unwrap_or(0);
        self.live().values().map(next_index).filter(|index| *index >= first).min()
    }

    /// Lowers the last index of a purge to what every archive has stored.
    pub(crate) fn limit_purge(&self, log: &WalGroup, upto: u64) -> Option<u64> {
        self.first_pinned(log).map_or(Some(upto), |pinned| Some(pinned.checked_sub(1)?.min(upto)))
    }

    pub(crate) fn record_lapse(&self, reason: &str) {
        self.lapses.fetch_add(1, Ordering::Relaxed);
        tracing::warn!(event = "archive_pin_lapsed", reason, "log entries are no longer kept for continuous backup");
    }

    /// Reads no clock, so that it can be called from outside a simulated node.
    pub(crate) fn watermark(&self) -> Option<Timestamp> {
        self.by_archive
            .lock()
            .expect("no holder of this lock panics")
            .values()
            .map(|pin| Timestamp(pin.stored.watermark))
            .max()
    }

    pub(crate) fn lapses(&self) -> u64 {
        self.lapses.load(Ordering::Relaxed)
    }

    /// The state of the archive from which most can be restored.
    pub(crate) fn best_archive(&self, now: Timestamp) -> Option<ArchiveHealth> {
        let pins = self.live();
        let best = pins.values().max_by_key(|pin| pin.stored.watermark)?;
        let health = ArchiveHealth {
            // A watermark in the future means that the clocks went back, which stops the shipper.
            lag_ms: (best.stored.watermark > 0).then(|| now.0.abs_diff(best.stored.watermark)),
            silent_ms: best.renewed_at.elapsed().as_millis() as u64,
            is_unverified: best.stored.is_unverified,
        };
        Some(health)
    }

    /// An archive from which nothing can be restored yet lags since its first poll.
    pub(crate) fn lags(&self, now: Timestamp) -> Vec<ArchiveLag> {
        let lag = |pin: &Pin| match pin.stored.watermark {
            0 => pin.created_at.elapsed(),
            watermark => Duration::from_millis(now.0.saturating_sub(watermark)),
        };
        self.live()
            .iter()
            .map(|(&archive, pin)| ArchiveLag { archive, watermark: Timestamp(pin.stored.watermark), lag: lag(pin) })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn pins_are_bounded_and_lapse_unless_renewed() {
        let pins = LogPins::default();
        assert_eq!((0..20).filter(|archive| pins.renew(*archive, LogPin::default())).count(), ARCHIVES_MAX);
        for _ in 0..2 {
            assert!(pins.renew(3, LogPin::default()));
            tokio::time::advance(SILENCE_MAX / 2).await;
        }
        assert_eq!(Vec::from_iter(pins.lags(Timestamp(0)).iter().map(|it| (it.archive, it.lag))), [(3, SILENCE_MAX)]);
        assert_eq!(pins.lapses(), 7);
    }
}
