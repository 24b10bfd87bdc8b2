//! A cache of verified tokens, so that repeated requests skip signature verification.

use super::key_ring::KeyRing;
use super::verify::Verified;
use lru::LruCache;
use parking_lot::Mutex;
use sha2::{Digest, Sha256};
use std::num::NonZeroUsize;
use std::ops::Deref;
use std::time::Duration;
use vestibule_engine::Timestamp;

/// The cache is striped to reduce lock contention.
const STRIPES: usize = 16;
/// Gives an LRU capacity of a quarter of a million tokens in total, about 50 MB.
const STRIPE_LEN_MAX: NonZeroUsize = NonZeroUsize::new(16_384).expect("the constant is not zero");

/// A key ring with the tokens that it has verified. When the keys change, all tokens are verified again.
pub(crate) struct Keys {
    ring: KeyRing,
    pub(super) cache: VerifiedTokenCache,
}

impl From<KeyRing> for Keys {
    fn from(ring: KeyRing) -> Self {
        Self { ring, cache: VerifiedTokenCache::default() }
    }
}

impl Deref for Keys {
    type Target = KeyRing;

    fn deref(&self) -> &KeyRing {
        &self.ring
    }
}

/// Keyed by the SHA-256 of the whole token, so no token is stored and lookup timing reveals nothing about one.
pub(super) struct VerifiedTokenCache([Mutex<LruCache<[u8; 32], Verified>>; STRIPES]);

impl Default for VerifiedTokenCache {
    fn default() -> Self {
        Self(std::array::from_fn(|_| {
            // Resizing an unbounded cache avoids preallocation.
            let mut stripe = LruCache::unbounded();
            stripe.resize(STRIPE_LEN_MAX);
            Mutex::new(stripe)
        }))
    }
}

impl VerifiedTokenCache {
    /// Returns the verification result, if the token is cached and still valid.
    pub(super) fn get(&self, token: &str, now: Timestamp, leeway: Duration) -> Option<Verified> {
        let digest = Sha256::digest(token).into();
        let mut stripe = self.stripe(&digest).lock();
        let verified = *stripe.get(&digest)?;
        if verified.check_time(now, leeway).is_err() {
            stripe.pop(&digest);
            return None;
        }
        Some(verified)
    }

    pub(super) fn put(&self, token: &str, verified: Verified) {
        let digest = Sha256::digest(token).into();
        self.stripe(&digest).lock().put(digest, verified);
    }

    fn stripe(&self, digest: &[u8; 32]) -> &Mutex<LruCache<[u8; 32], Verified>> {
        &self.0[usize::from(digest[0]) % STRIPES]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tokens::{Caller, Grant};
    use vestibule_engine::{Role, UserId};

    const LEEWAY: Duration = Duration::from_secs(5);

    fn valid_from_1000_to_2000() -> Verified {
        let grant = Grant::Access { role: Role::Guest, organisation: None };
        let caller = Caller::without_staff_role(UserId(7), grant, true);
        Verified {
            caller,
            issued_at: 1_000,
            begins_at: 1_000,
            expires_at: 2_000,
            signed_in_at: None,
            has_rotated_key: false,
        }
    }

    #[test]
    fn cache_returns_only_known_valid_tokens() {
        let cache = VerifiedTokenCache::default();
        for (token, secs, is_cached) in [
            ("a.b.c", 1_000, true),
            ("a.b.c", 2_004, true),
            ("a.b.c", 2_005, false),
            ("a.b.c", 939, false),
            ("a.b.d", 1_000, false),
        ] {
            cache.put("a.b.c", valid_from_1000_to_2000());
            assert_eq!(cache.get(token, Timestamp(secs * 1_000), LEEWAY).is_some(), is_cached, "{token} at {secs}");
        }
    }

    #[test]
    fn oldest_tokens_are_evicted() {
        let cache = VerifiedTokenCache::default();
        let max = STRIPES * STRIPE_LEN_MAX.get();
        (0..max + max / 10).for_each(|number| cache.put(&number.to_string(), valid_from_1000_to_2000()));
        assert_eq!(cache.0.iter().map(|stripe| stripe.lock().len()).sum::<usize>(), max);
        let is_cached = |number: usize| cache.get(&number.to_string(), Timestamp(1_000_000), LEEWAY).is_some();
        assert_eq!((is_cached(0), is_cached(max)), (false, true));
    }
}
