//! Public randomness that nobody can choose or foresee: the rounds of [drand](https://drand.love), each a signature by
//! a group of independent servers over the number of the round.
//!
//! A sale names a chain by `drand:` and its hash, and the number of a round. For the draw, the signature itself is
//! recorded, so that everybody can check it offline.
//!
//! `chain`: the known chains, their timetables, and how signatures are checked. `round`: which round a sale waits for.
//! `sources`: fetches rounds.

mod chain;
mod round;
mod sources;

pub use chain::{BadRound, Chain};
pub(crate) use round::with_round;
pub(crate) use sources::DrandSources;
pub use vestibule_api::hex::bytes_of_hex;
