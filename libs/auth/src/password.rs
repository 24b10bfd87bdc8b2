//! Passwords: which are good enough, and the pool that hashes them with argon2id.

use argon2::{Algorithm, Argon2, Block, Params, Version};
use aws_lc_rs::constant_time::verify_slices_are_equal;
use parking_lot::Mutex;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock, mpsc};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};
use unicode_normalization::UnicodeNormalization;
use vestibule_engine::PasswordHash;

#[doc(hidden)]
pub use crate::compat::password::*;

/// The fewest characters of a password.
pub const LEN_MIN: usize = 15;
/// The most.
pub const LEN_MAX: usize = 1_000;
/// In KiB, and the passes: what OWASP asks for at least.
const MEMORY_KIB: u32 = 19 * 1_024;
const PASSES: u32 = 2;
/// How many may wait for each thread: a few seconds of its work.
const QUEUE_LEN_PER_THREAD: usize = 48;

/// The first 5 bytes of SHA-256, sorted, of each of the 9,728 passwords that are long enough among the million commonest, in
/// lower case. The list is `10_million_password_list_top_1M` of OWASP's SecLists, by Daniel Miessler and Jason Haddix, from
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
    /// It has leaked, repeats a few characters, or is little more than a name.
    #[error("this password is too easy to guess")]
    Common,
}

impl Weakness {
    /// Its name in the public contract.
    pub const fn as_str(self) -> &'static str {
        ["short", "long", "common"][self as usize]
    }
}

/// Refuses a password that is easy to guess. `names` are those that a guesser would try, such as the address.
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

/// Hashes on threads of its own. They run with a low priority, so that a storm of sign-ins takes little from a queue.
pub struct Pool {
    threads: usize,
    permits: Arc<Semaphore>,
    /// The threads start with the first job, and end when the pool is dropped.
    jobs: OnceLock<mpsc::Sender<Job>>,
}

/// A place in the pool.
pub struct HashPermit<'a>(&'a Pool, OwnedSemaphorePermit);

/// The pool has no room, or no threads.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("too many people sign in at once")]
pub struct Busy;

impl Pool {
    /// With no threads it hashes in the task of its caller: for simulations.
    pub fn new(threads: usize) -> Self {
        Self { threads, permits: Arc::new(Semaphore::new(threads.clamp(1, 256) * QUEUE_LEN_PER_THREAD)), jobs: OnceLock::new() }
    }

    /// Takes a place. Whoever gets none is refused before any other work is done for them.
    pub fn turn(&self) -> Result<HashPermit<'_>, Busy> {
        Arc::clone(&self.permits).try_acquire_owned().map(|permit| HashPermit(self, permit)).map_err(|_| Busy)
    }

    fn start(&self) -> mpsc::Sender<Job> {
        let (sender, jobs) = mpsc::channel::<Job>();
        let jobs = Arc::new(Mutex::new(jobs));
        for _ in 0..self.threads {
            let jobs = Arc::clone(&jobs);
            // Without any thread the channel is closed, and callers are told so.
            let _ = std::thread::Builder::new().name("passwords".into()).spawn(move || {
                // Only on Linux does this leave the other threads as they are.
                #[cfg(target_os = "linux")]
                let _ = rustix::process::nice(10);
                let mut memory = Vec::new();
                std::iter::from_fn(|| jobs.lock().recv().ok()).for_each(|job| job(&mut memory));
            });
        }
        sender
    }
}

impl HashPermit<'_> {
    /// The hash of a new password.
    pub async fn hash(self, password: &str, salt: [u8; 16]) -> Result<PasswordHash, Busy> {
        let (password, blank) = (normalise(password), PasswordHash { salt, ..dummy_hash() });
        self.run(move |memory| Some(PasswordHash { hash: hash(&password, &blank, memory)?, ..blank }))
            .await?
            .ok_or(Busy)
    }

    /// Which of the hashes is that of the password. It takes as long where there are none.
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
        self.run(move |memory| hashes.map(|stored| is_match(stored, memory)).iter().position(|is_match| *is_match)).await
    }

    async fn run<T: Send + 'static>(self, work: impl FnOnce(&mut Vec<Block>) -> T + Send + 'static) -> Result<T, Busy> {
        let Self(pool, permit) = self;
        if pool.threads == 0 {
            return Ok(work(&mut Vec::new()));
        }
        let (done, result) = oneshot::channel();
        let job: Job = Box::new(move |memory| {
            // Whoever has stopped waiting costs nothing.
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

/// Keyboards write one letter in different ways. A text that is too long stays too long to match.
fn normalise(password: &str) -> String {
    password.chars().take(LEN_MAX + 1).nfkc().collect()
}

fn hash(password: &str, like: &PasswordHash, memory: &mut Vec<Block>) -> Option<[u8; 32]> {
    let params = Params::new(like.memory.min(1 << 18), like.passes.min(16), 1, Some(32)).ok()?;
    memory.resize(params.block_count(), Block::default());
    let (argon, mut hash) = (Argon2::new(Algorithm::Argon2id, Version::V0x13, params), [0; 32]);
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
}
