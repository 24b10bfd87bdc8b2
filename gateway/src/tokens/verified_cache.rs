//! Tokens whose signatures were found good, so that the next request with one costs a look-up.

use super::key_ring::KeyRing;
use super::verify::Verified;
use lru::LruCache;
use parking_lot::Mutex;
use sha2::{Digest, Sha256};
use std::num::NonZeroUsize;
use std::ops::Deref;
use std::time::Duration;
use vestibule_engine::Timestamp;

/// Each part has its own lock, so that processors seldom wait for each other.
const PARTS: usize = 16;
/// A quarter of a million tokens in all, in about 50 MB. The one that was not used for the longest time goes first.
const PART_LEN_MAX: NonZeroUsize = NonZeroUsize::new(16_384).expect("it is not 0");

/// The keys, and the tokens that they are known to have signed. When the keys change, all tokens are checked again.
pub(crate) struct Keys {
    ring: KeyRing,
    pub(super) believed: Believed,
}

impl From<KeyRing> for Keys {
    fn from(ring: KeyRing) -> Self {
        Self { ring, believed: Believed::default() }
    }
}

impl Deref for Keys {
    type Target = KeyRing;

    fn deref(&self) -> &KeyRing {
        &self.ring
    }
}

/// By the SHA-256 of the whole token: no token is kept, and how long a look-up takes says nothing about one.
pub(super) struct Believed([Mutex<LruCache<[u8; 32], Verified>>; PARTS]);

impl Default for Believed {
    fn default() -> Self {
        Self(std::array::from_fn(|_| {
            // Made like this it takes memory only as it fills.
            let mut part = LruCache::unbounded();
            part.resize(PART_LEN_MAX);
            Mutex::new(part)
        }))
    }
}

impl Believed {
    /// What the token proves, if it is known and valid now.
    pub(super) fn get(&self, token: &str, now: Timestamp, leeway: Duration) -> Option<Verified> {
        let digest = Sha256::digest(token).into();
        let mut part = self.part(&digest).lock();
        let verified = *part.get(&digest)?;
        if verified.check_time(now, leeway).is_err() {
            part.pop(&digest);
            return None;
        }
        Some(verified)
    }

    pub(super) fn put(&self, token: &str, verified: Verified) {
        let digest = Sha256::digest(token).into();
        self.part(&digest).lock().put(digest, verified);
    }

    fn part(&self, digest: &[u8; 32]) -> &Mutex<LruCache<[u8; 32], Verified>> {
        &self.0[usize::from(digest[0]) % PARTS]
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
        let caller = Caller::plain(UserId(7), grant, true);
        Verified {
            caller,
            issued_at: 1_000,
            begins_at: 1_000,
            expires_at: 2_000,
            signed_in_at: None,
            has_former_key: false,
        }
    }

    #[test]
    fn a_token_is_believed_as_long_as_it_is_valid_and_no_other_is() {
        let believed = Believed::default();
        for (token, secs, is_believed) in [
            ("a.b.c", 1_000, true),
            ("a.b.c", 2_004, true),
            ("a.b.c", 2_005, false),
            ("a.b.c", 939, false),
            ("a.b.d", 1_000, false),
        ] {
            believed.put("a.b.c", valid_from_1000_to_2000());
            assert_eq!(
                believed.get(token, Timestamp(secs * 1_000), LEEWAY).is_some(),
                is_believed,
                "{token} at {secs}"
            );
        }
    }

    #[test]
    fn the_oldest_make_room() {
        let (believed, max) = (Believed::default(), PARTS * PART_LEN_MAX.get());
        (0..max + max / 10).for_each(|number| believed.put(&number.to_string(), valid_from_1000_to_2000()));
        assert_eq!(believed.0.iter().map(|part| part.lock().len()).sum::<usize>(), max);
        let is_believed = |number: usize| believed.get(&number.to_string(), Timestamp(1_000_000), LEEWAY).is_some();
        assert_eq!((is_believed(0), is_believed(max)), (false, true));
    }
}
