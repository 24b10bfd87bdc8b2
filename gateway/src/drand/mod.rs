//! Public randomness beacon for draws. Each round of [drand](https://drand.love) is a signature over the round number
//! by a group of independent servers, so nobody can choose or predict it.
//!
//! A sale names a chain (`drand:` and its hash) and a round number. The draw records the signature itself, so that
//! anyone can verify it offline.

mod chain;
mod round;
mod sources;

pub use chain::{BadRound, Chain};
pub(crate) use round::{default_round, with_round};
pub(crate) use sources::DrandSources;
pub use vestibule_api::hex::bytes_of_hex;
