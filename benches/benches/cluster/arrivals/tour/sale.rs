//! What the buyers of a tour have done so far, by their own account.

use super::super::site::LIMIT;
use serde_json::Value;
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use vestibule_engine::{OrderId, ShowtimeId};

/// A sale that makes no progress for this long has failed.
const STALL_TIMEOUT: Duration = Duration::from_secs(300);

pub(super) struct Sale {
    pub(super) round: ShowtimeId,
    /// The seats of all dates, including the one that is added later.
    pub(super) seats: usize,
    pub(super) joined: Arc<AtomicUsize>,
    /// One entrant's proof that they took part in the draw.
    pub(super) receipt: OnceLock<String>,
    purchases: Mutex<Vec<Purchase>>,
    has_ended: watch::Sender<bool>,
}

/// A paid order of [`LIMIT`] seats.
#[derive(Clone, Copy)]
pub(super) struct Purchase {
    pub(super) order: OrderId,
    pub(super) date: ShowtimeId,
    pub(super) amount: i64,
}

impl Sale {
    pub(super) fn new(round: ShowtimeId, seats: usize) -> Self {
        Self {
            round,
            seats,
            joined: Arc::default(),
            receipt: OnceLock::new(),
            purchases: Mutex::default(),
            has_ended: watch::Sender::new(false),
        }
    }

    pub(super) fn record(&self, purchase: Purchase) {
        self.purchases.lock().expect("no holder of this lock panics").push(purchase);
    }

    pub(super) fn purchases(&self) -> Vec<Purchase> {
        self.purchases.lock().expect("no holder of this lock panics").clone()
    }

    pub(super) fn sold(&self) -> usize {
        self.purchases.lock().expect("no holder of this lock panics").len() * LIMIT
    }

    pub(super) async fn wait_until_sold(&self, seats: usize) {
        let mut seen = 0;
        let mut seen_at = Instant::now();
        while seen < seats {
            sleep(Duration::from_millis(100)).await;
            if self.sold() > seen {
                seen = self.sold();
                seen_at = Instant::now();
            }
            assert!(seen_at.elapsed() < STALL_TIMEOUT, "the sale has stopped at {seen} seats");
        }
    }

    /// Tells those who still wait to load their page for the last time.
    pub(super) fn end(&self) {
        self.has_ended.send_replace(true);
    }

    pub(super) async fn ended(&self) {
        self.has_ended.subscribe().wait_for(|has_ended| *has_ended).await.expect("the sale owns the sender");
    }
}

/// The dates that have free seats according to a status, in the order in which this buyer tries them.
pub(super) fn preferred_dates(status: &Value, buyer: usize) -> Vec<ShowtimeId> {
    let dates = status["tour"]["dates"].as_array().expect("a tour has dates").iter();
    let free = dates.filter(|date| date["available"] != 0);
    let mut ids: Vec<_> = free.filter_map(|date| date["showtimeId"].as_str()?.parse().ok()).collect();
    let first = buyer % ids.len().max(1);
    ids.rotate_left(first);
    ids
}
