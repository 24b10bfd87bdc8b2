//! Compares the chances in the public status with what became of the people who waited.

use super::super::site::{LIMIT, Organiser};
use super::sale::Sale;
use serde_json::Value;
use std::time::Duration;
use tokio::time::timeout;

const SAMPLE_EVERY: Duration = Duration::from_secs(60);
/// A person counts as served if they were called before this share of the seats was sold.
const SERVED_UNTIL_PERCENT: usize = 99;
/// The uncertain people are up to twice as many as the buyers, so they are few only in a queue this many times as long.
const PEOPLE_PER_BUYER_MIN: u64 = 20;

/// The positions of one status. Nobody leaves this queue, so they also count people.
struct Sample {
    cursor: u64,
    joined: u64,
    likely_until: u64,
    unlikely_from: Option<u64>,
}

pub(super) struct Calibration {
    samples: Vec<Sample>,
    /// The last position that was served.
    served: u64,
    buyers: u64,
}

impl Calibration {
    /// Reads the status each minute, until the sale is nearly sold out.
    pub(super) async fn measure(organiser: &Organiser, sale: &Sale) -> Self {
        let path = format!("/showtimes/{}/queue", sale.round);
        let mut nearly_sold_out = std::pin::pin!(sale.wait_until_sold(sale.seats * SERVED_UNTIL_PERCENT / 100));
        let mut samples = Vec::new();
        loop {
            let has_ended = timeout(SAMPLE_EVERY, &mut nearly_sold_out).await.is_ok();
            let status = organiser.call("GET", &path, Value::Null).await;
            let cursor = status["cursor"].as_u64().expect("a cursor");
            if has_ended {
                return Self { samples, served: cursor, buyers: (sale.seats / LIMIT) as u64 };
            }
            samples.push(Sample {
                cursor,
                joined: status["joined"].as_u64().expect("a count"),
                likely_until: status["chances"]["likelyUntil"].as_u64().expect("an open queue has chances"),
                unlikely_from: status["chances"]["unlikelyFrom"].as_u64(),
            });
        }
    }

    /// The people who were told "likely", and those told "very unlikely", up to a position and summed over all samples.
    fn told_until(&self, position: u64) -> [u64; 2] {
        let mut likely = 0;
        let mut unlikely = 0;
        for sample in &self.samples {
            let last = position.min(sample.joined);
            likely += sample.likely_until.min(last).saturating_sub(sample.cursor);
            unlikely += sample.unlikely_from.map_or(0, |first| (last + 1).saturating_sub(first));
        }
        [likely, unlikely]
    }

    /// Panics unless the chances were right, and most people got a clear answer.
    pub(super) fn check(&self) -> String {
        let [likely, unlikely] = self.told_until(u64::MAX);
        let [likely_served, unlikely_served] = self.told_until(self.served);
        let waiting: u64 = self.samples.iter().map(|it| it.joined - it.cursor).sum();
        let figures = format!(
            "In {} samples of {waiting} waiting people in all, {likely} were told \"likely\" ({likely_served} served), \
             and {unlikely} \"very unlikely\" ({unlikely_served} served).",
            self.samples.len()
        );
        assert!(100 * likely_served >= 95 * likely, "too few of the likely were served. {figures}");
        assert!(100 * unlikely_served <= 2 * unlikely, "too many of the very unlikely were served. {figures}");
        if self.samples.iter().all(|it| it.joined < PEOPLE_PER_BUYER_MIN * self.buyers) {
            return format!("{figures} The queue is too short to require a clear answer for 80%.");
        }
        assert!(100 * (likely + unlikely) >= 80 * waiting, "fewer than 80% got a clear answer. {figures}");
        figures
    }
}
