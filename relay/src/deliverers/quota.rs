//! A per-recipient rate limit for unverified addresses. A buyer in a queue can enter someone else's address.

use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{AddressKey, canonical_email};

const HOUR: Duration = Duration::from_secs(60 * 60);
const ADDRESSES_MAX: NonZeroUsize = NonZeroUsize::new(100_000).expect("the constant is not zero");

/// Counts the deliveries of the last hour to each address, in this relay.
pub(super) struct Quota {
    per_hour: usize,
    sent: Mutex<LruCache<AddressKey, Vec<SentEmail>>>,
}

struct SentEmail {
    id: String,
    at: Instant,
}

impl Quota {
    pub(super) fn new(per_hour: usize) -> Self {
        Self { per_hour, sent: Mutex::new(LruCache::sparse(ADDRESSES_MAX)) }
    }

    /// Whether this delivery is within the limit. Retries with the same id count once.
    pub(super) fn allows(&self, address: &str, id: &str) -> bool {
        let inbox = AddressKey::of_inbox(&canonical_email(address).to_lowercase());
        let mut all = self.sent.lock();
        let sent = all.get_or_insert_mut(inbox, Vec::new);
        sent.retain(|it| it.at.elapsed() < HOUR);
        let is_known = sent.iter().any(|it| it.id == id);
        if !is_known && sent.len() >= self.per_hour {
            return false;
        }
        if !is_known {
            sent.push(SentEmail { id: id.to_owned(), at: Instant::now() });
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn hourly_limit_applies_across_address_variants() {
        let quota = Quota::new(2);
        let asked = [
            ("ann@a.example", "1"),
            ("Ann+x@A.example", "2"),
            ("ann+y@a.example", "3"),
            ("ann@a.example", "2"),
            ("bo@a.example", "4"),
        ];
        assert_eq!(asked.map(|(address, id)| quota.allows(address, id)), [true, true, false, true, true]);
        let gmail = [("ann.b@gmail.com", "5"), ("annb@googlemail.com", "6"), ("a.nnb@gmail.com", "7")];
        assert_eq!(gmail.map(|(address, id)| quota.allows(address, id)), [true, true, false]);
        tokio::time::advance(HOUR).await;
        assert!(quota.allows("ann@a.example", "3"));
    }
}
