//! A rate limiter based on the generic cell rate algorithm (GCRA), keyed by address or subject.
//!
//! A quota refills at a constant rate, so the only state per key is the time at which the quota is full again. After
//! that the entry can be dropped. Most entries expire within milliseconds, so a fixed-size table suffices for any
//! number of clients. When a set is full, the entry that has used the least quota is evicted.

use parking_lot::Mutex;
use std::net::IpAddr;
use std::time::Duration;
use tokio::time::Instant;

/// The maximum wait for an overdrawn quota.
const DEBT_MAX: Duration = Duration::from_secs(24 * 60 * 60);
/// The table is set-associative: 131,072 entries in 2 MB. The key determines the set.
const SETS: usize = 1 << SET_BITS;
const SET_BITS: u32 = 14;
const SET_LEN: usize = 8;

pub(crate) struct RateLimiter {
    sets: Box<[Mutex<[Entry; SET_LEN]>]>,
    /// Prevents clients from predicting which keys share a set.
    salt: u64,
    /// The time to regain one request.
    refill_interval: Duration,
    /// The time to regain the whole quota.
    window: Duration,
    created_at: Instant,
}

#[derive(Clone, Copy, Default)]
struct Entry {
    key: u64,
    /// When the quota is full again, relative to the limiter's creation.
    full_at: Duration,
}

/// The remaining quota does not cover a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct QuotaExceeded {
    pub(crate) left: u64,
    /// The time until the quota covers the request.
    pub(crate) wait: Duration,
}

impl RateLimiter {
    pub(crate) fn new(per_minute: u32, salt: u64) -> Self {
        Self::with_window(Duration::from_secs(60), per_minute, salt)
    }

    pub(crate) fn with_window(window: Duration, quota: u32, salt: u64) -> Self {
        let sets = (0..SETS).map(|_| Mutex::default()).collect();
        Self { sets, salt, refill_interval: window / quota, window, created_at: Instant::now() }
    }

    /// Fails if the key has no quota left.
    pub(crate) fn check(&self, key: u64) -> Result<(), QuotaExceeded> {
        let last = self.window - self.refill_interval;
        self.spend(key, 0, last).map(drop)
    }

    /// Charges a request that was already served, even if concurrent requests have exhausted the quota.
    pub(crate) fn charge(&self, key: u64) {
        let _ = self.spend(key, 1, DEBT_MAX);
    }

    /// Takes `count` requests from the key's quota. Returns the remaining quota.
    pub(crate) fn take(&self, key: u64, count: u32) -> Result<u64, QuotaExceeded> {
        self.spend(key, count, self.window)
    }

    fn spend(&self, key: u64, count: u32, spent_max: Duration) -> Result<u64, QuotaExceeded> {
        let now = self.created_at.elapsed();
        // Fibonacci hashing: multiplying by 2^64 divided by the golden ratio spreads adjacent keys.
        let set = (key ^ self.salt).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> (u64::BITS - SET_BITS);
        let mut set = self.sets[set as usize].lock();
        let known = set.iter().position(|entry| entry.key == key);
        let at = known.or_else(|| (0..SET_LEN).min_by_key(|&at| set[at].full_at)).unwrap_or_default();
        let spent = known.map_or(Duration::ZERO, |at| set[at].full_at.saturating_sub(now));
        let left =
            |spent: Duration| (self.window.saturating_sub(spent).as_nanos() / self.refill_interval.as_nanos()) as u64;
        let more = spent + self.refill_interval * count;
        if more > spent_max {
            return Err(QuotaExceeded { left: left(spent), wait: more - spent_max });
        }
        set[at] = Entry { key, full_at: now + more };
        Ok(left(more))
    }
}

/// The key of an IPv4 address, or of an IPv6 /64, the smallest network that a subscriber gets. The two cannot collide,
/// since no IPv6 network begins with 31 zeros and a one.
pub(crate) fn address_key(address: IpAddr) -> u64 {
    match address {
        IpAddr::V4(address) => 1 << 32 | u64::from(address.to_bits()),
        IpAddr::V6(address) => (address.to_bits() >> 64) as u64,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::Ipv4Addr;
    use tokio::time::advance;

    fn at(text: &str) -> u64 {
        address_key(text.parse().unwrap())
    }

    #[tokio::test(start_paused = true)]
    async fn quota_refills_gradually() {
        let spent = RateLimiter::new(60, 7);
        assert_eq!(spent.take(at("203.0.113.9"), 50), Ok(10));
        assert_eq!(spent.take(at("203.0.113.9"), 10), Ok(0));
        assert_eq!(spent.take(at("203.0.113.9"), 10), Err(QuotaExceeded { left: 0, wait: Duration::from_secs(10) }));
        assert_eq!(spent.take(at("203.0.113.8"), 1), Ok(59), "another address has its own quota");
        advance(Duration::from_secs(9)).await;
        assert_eq!(spent.take(at("203.0.113.9"), 10), Err(QuotaExceeded { left: 9, wait: Duration::from_secs(1) }));
        assert_eq!(spent.take(at("203.0.113.9"), 1), Ok(8));
        advance(Duration::from_secs(600)).await;
        assert_eq!(spent.take(at("203.0.113.9"), 1), Ok(59), "unused quota accumulates for at most a minute");
    }

    #[tokio::test(start_paused = true)]
    async fn overdrawn_quota_delays_later_requests() {
        let spent = RateLimiter::new(60, 7);
        (0..100).for_each(|_| spent.charge(1));
        assert_eq!(spent.check(1), Err(QuotaExceeded { left: 0, wait: Duration::from_secs(41) }));
        advance(Duration::from_secs(41)).await;
        assert_eq!(spent.check(1), Ok(()));
    }

    #[test]
    fn ipv6_64_prefix_shares_one_key() {
        assert_eq!(at("2001:db8:1:2::1"), at("2001:db8:1:2:ffff::9"));
        assert_ne!(at("2001:db8:1:2::1"), at("2001:db8:1:3::1"));
        assert_ne!(at("203.0.113.9"), at("203.0.113.8"));
        assert_ne!(at("0.0.0.1"), at("::1"));
    }

    #[tokio::test(start_paused = true)]
    async fn one_time_clients_do_not_evict_a_heavy_client() {
        let spent = RateLimiter::new(30_000, 7);
        let often = at("203.0.113.9");
        assert_eq!(spent.take(often, 30_000), Ok(0));
        // All within two seconds.
        for number in 0..1_000_000 {
            if number % 500 == 0 {
                advance(Duration::from_millis(1)).await;
            }
            assert!(spent.take(address_key(Ipv4Addr::from_bits(0x0a00_0000 + number).into()), 10).is_ok());
        }
        let refused = spent.take(often, 1_500).expect_err("the address has regained only 1,000 requests");
        assert!((990..=1_010).contains(&refused.left), "{refused:?}");
    }
}
