//! The password policy, and a thread pool for Argon2id hashing.

use argon2::{Algorithm, Argon2, Block, Params, Version};
use aws_lc_rs::constant_time::verify_slices_are_equal;
use parking_lot::Mutex;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock, mpsc};
use std::time::Instant;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};
use unicode_normalization::UnicodeNormalization;
use vestibule_engine::PasswordHash;

/// The minimum password length, in characters.
pub(crate) const LEN_MIN: usize = 15;
/// The maximum password length, in characters.
pub const LEN_MAX: usize = 1_000;
/// Argon2id memory cost in KiB. Together with `PASSES`, this is OWASP's recommended minimum.
const MEMORY_KIB: u32 = 19 * 1_024;
const PASSES: u32 = 2;
/// The queue capacity per thread that may use a whole core, which is a few seconds of work.
const QUEUE_LEN_PER_THREAD: usize = 48;
/// The queue capacity of a pool with a very small CPU limit.
const QUEUE_LEN_MIN: usize = 4;
/// The smallest share of its time that a thread may work.
const DUTY_CYCLE_MIN: f64 = 0.01;

/// The breached-password list: sorted 5-byte SHA-256 prefixes of lower-cased passwords. Of the million most common
/// passwords, it contains the 9,728 that meet the minimum length.
///
/// The source is `10_million_password_list_top_1M` from OWASP's SecLists, by Daniel Miessler and Jason Haddix, from
/// Mark Burnett's collection (MIT; earlier copies CC BY-SA 3.0).
const LEAKED: &[u8] = include_bytes!("leaked.bin");

/// Why a password is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Weakness {
    /// Fewer than [`LEN_MIN`] characters.
    #[error("a password needs {LEN_MIN} characters or more: a few words will do")]
    Short,
    /// More than [`LEN_MAX`].
    #[error("a password has {LEN_MAX} characters at most")]
    Long,
    /// The password is breached, has too few distinct characters, or is little more than a name.
    #[error("this password is too easy to guess")]
    Common,
}

impl Weakness {
    /// The name used in the API.
    pub const fn as_str(self) -> &'static str {
        ["short", "long", "common"][self as usize]
    }
}

/// Rejects weak passwords. `names` are context-specific words that an attacker would try, such as the email address.
pub fn check(password: &str, names: &[&str]) -> Result<(), Weakness> {
    match password.chars().take(LEN_MAX + 1).count() {
        ..LEN_MIN => return Err(Weakness::Short),
        LEN_MIN..=LEN_MAX => {}
        _ => return Err(Weakness::Long),
    }
    let plain = password.nfkc().collect::<String>().to_lowercase();
    let has_leaked = LEAKED.as_chunks::<5>().0.binary_search_by(|it| it[..].cmp(&Sha256::digest(&plain)[..5])).is_ok();
    let letters = |text: &str| text.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "");
    let names = names.iter().chain(&["vestibule"]).map(|name| letters(name)).filter(|name| name.len() >= 4);
    let rest = names.fold(letters(&plain), |rest, name| rest.replace(&name, ""));
    let is_name = rest != letters(&plain) && rest.chars().count() < 8;
    let is_repetitive = plain.chars().collect::<BTreeSet<_>>().len() < 5;
    if has_leaked || is_name || is_repetitive { Err(Weakness::Common) } else { Ok(()) }
}

type Job = Box<dyn FnOnce(&mut Vec<Block>) + Send>;

/// Hashes passwords on dedicated low-priority threads, so that a burst of sign-ins barely slows the waiting room.
pub struct Pool {
    threads: usize,
    /// The share of its time that each thread may work.
    duty_cycle: f64,
    permits: Arc<Semaphore>,
    /// The threads start with the first job, and end when the pool is dropped.
    jobs: OnceLock<mpsc::Sender<Job>>,
}

/// A reserved slot in the pool.
pub struct HashPermit<'a>(&'a Pool, OwnedSemaphorePermit);

/// The pool is full, or its threads could not be started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("too many concurrent sign-ins")]
pub struct Busy;

impl Pool {
    /// Creates a pool. With zero threads, hashing runs inline in the caller's task, for simulations.
    pub fn new(threads: usize) -> Self {
        Self::with_cpu_limit(threads, f64::INFINITY)
    }

    /// Creates a pool whose threads together use at most this many cores, by pausing after each job. A low priority is
    /// not enough, because it does not count against a container's CPU quota or memory bandwidth.
    pub fn with_cpu_limit(threads: usize, cores: f64) -> Self {
        let counted = threads.clamp(1, 256) as f64;
        let duty_cycle = if cores.is_nan() { 1.0 } else { (cores / counted).clamp(DUTY_CYCLE_MIN, 1.0) };
        let queue_len = (counted * duty_cycle * QUEUE_LEN_PER_THREAD as f64) as usize;
        Self {
            threads,
            duty_cycle,
            permits: Arc::new(Semaphore::new(queue_len.max(QUEUE_LEN_MIN))),
            jobs: OnceLock::new(),
        }
    }

    /// Reserves a slot. Call this first, so that excess requests are shed before they cause any other work.
    pub fn turn(&self) -> Result<HashPermit<'_>, Busy> {
        Arc::clone(&self.permits).try_acquire_owned().map(|permit| HashPermit(self, permit)).map_err(|_| Busy)
    }

    fn start(&self) -> mpsc::Sender<Job> {
        let (sender, jobs) = mpsc::channel::<Job>();
        let jobs = Arc::new(Mutex::new(jobs));
        for _ in 0..self.threads {
            let jobs = Arc::clone(&jobs);
            let pause_factor = 1.0 / self.duty_cycle - 1.0;
            // If no thread starts, the channel closes and callers get `Busy`.
            let _ = std::thread::Builder::new().name("passwords".into()).spawn(move || {
                // `nice` is per-thread only on Linux.
                #[cfg(target_os = "linux")]
                let _ = rustix::process::nice(10);
                let mut memory = Vec::new();
                std::iter::from_fn(|| jobs.lock().recv().ok()).for_each(|job| {
                    let begun = Instant::now();
                    job(&mut memory);
                    std::thread::sleep(begun.elapsed().mul_f64(pause_factor));
                });
            });
        }
        sender
    }
}

impl HashPermit<'_> {
    /// Hashes a new password.
    pub async fn hash(self, password: &str, salt: [u8; 16]) -> Result<PasswordHash, Busy> {
        let password = normalise(password);
        let blank = PasswordHash { salt, ..dummy_hash() };
        self.run(move |memory| Some(PasswordHash { hash: hash(&password, &blank, memory)?, ..blank }))
            .await?
            .ok_or(Busy)
    }

    /// Returns the index of the hash that matches the password. A missing hash takes equally long, which prevents
    /// timing attacks.
    pub async fn find<const N: usize>(
        self,
        password: &str,
        hashes: [Option<PasswordHash>; N],
    ) -> Result<Option<usize>, Busy> {
        let password = normalise(password);
        let is_match = move |stored: Option<PasswordHash>, memory: &mut Vec<Block>| {
            let made = hash(&password, stored.as_ref().unwrap_or(&dummy_hash()), memory);
            stored.zip(made).is_some_and(|(stored, made)| verify_slices_are_equal(&stored.hash, &made).is_ok())
        };
        self.run(move |memory| hashes.map(|stored| is_match(stored, memory)).iter().position(|is_match| *is_match))
            .await
    }

    async fn run<T: Send + 'static>(self, work: impl FnOnce(&mut Vec<Block>) -> T + Send + 'static) -> Result<T, Busy> {
        let Self(pool, permit) = self;
        if pool.threads == 0 {
            return Ok(work(&mut Vec::new()));
        }
        let (done, result) = oneshot::channel();
        let job: Job = Box::new(move |memory| {
            // Skip the work if the caller has stopped waiting.
            if !done.is_closed() {
                drop((done.send(work(memory)), permit));
            }
        });
        pool.jobs.get_or_init(|| pool.start()).send(job).map_err(|_| Busy)?;
        result.await.map_err(|_| Busy)
    }
}

fn dummy_hash() -> PasswordHash {
    PasswordHash { memory: MEMORY_KIB, passes: PASSES, salt: [0; 16], hash: [0; 32] }
}

/// Applies NFKC, because keyboards encode the same character differently. An overlong password stays too long to match.
fn normalise(password: &str) -> String {
    password.chars().take(LEN_MAX + 1).nfkc().collect()
}

fn hash(password: &str, like: &PasswordHash, memory: &mut Vec<Block>) -> Option<[u8; 32]> {
    let params = Params::new(like.memory.min(1 << 18), like.passes.min(16), 1, Some(32)).ok()?;
    memory.resize(params.block_count(), Block::default());
    let argon = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
    let mut hash = [0; 32];
    argon.hash_password_into_with_memory(password.as_bytes(), &like.salt, &mut hash, memory).ok().map(|()| hash)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weak_passwords_are_rejected() {
        let names = ["ann@example.org", "Theatre Royal"];
        assert!(LEAKED.len() / 5 >= 3_000);
        for good in ["plums ripen in october", "日本語のとても長いパスワードです", &"any length goes ".repeat(60)]
        {
            assert_eq!(check(good, &names), Ok(()), "{good}");
        }
        assert_eq!(check("fourteen chars", &names), Err(Weakness::Short));
        assert_eq!(check(&"ab cd".repeat(201), &names), Err(Weakness::Long));
        for common in
            ["1QAZ2wsx3edc4rfv", "abababababababab", "Theatre-Royal-2026!", "ann@example.org1", "vestibule vestibule"]
        {
            assert_eq!(check(common, &names), Err(Weakness::Common), "{common}");
        }
    }

    #[tokio::test]
    async fn only_the_same_password_matches_and_the_pool_is_bounded() {
        let pool = Pool::new(1);
        let stored = pool.turn().unwrap().hash("caf\u{e9} au lait, no sugar", [7; 16]).await.unwrap();
        assert!(stored.memory >= 19 * 1_024 && stored.passes >= 2);
        for (typed, found) in [("cafe\u{301} au lait, no sugar", Some(1)), ("café au lait, no sugar ", None)] {
            assert_eq!(pool.turn().unwrap().find(typed, [None, Some(stored.clone())]).await, Ok(found));
        }
        let taken: Vec<_> = std::iter::from_fn(|| pool.turn().ok()).collect();
        assert!((QUEUE_LEN_PER_THREAD - 1..=QUEUE_LEN_PER_THREAD).contains(&taken.len()));
    }

    #[tokio::test]
    async fn cpu_limit_pauses_the_thread_and_shortens_the_queue() {
        let pool = Pool::with_cpu_limit(1, 0.25);
        assert_eq!(std::iter::from_fn(|| pool.turn().ok()).collect::<Vec<_>>().len(), QUEUE_LEN_PER_THREAD / 4);
        let work = |_: &mut Vec<Block>| {
            let begun = Instant::now();
            std::thread::sleep(std::time::Duration::from_millis(10));
            (begun, Instant::now())
        };
        let (begun, ended) = pool.turn().unwrap().run(work).await.unwrap();
        let (next_begun, _) = pool.turn().unwrap().run(work).await.unwrap();
        assert!(next_begun - ended >= 3 * (ended - begun));
    }
}
