//! Tokens: they prove who somebody is, which ticket is theirs, and that they were admitted.
//!
//! There are four kinds, told apart by audience. Each is signed by keys of one algorithm:
//!
//! | Kind      | `aud`                 | Algorithm | Proves |
//! |-----------|-----------------------|-----------|------|
//! | access    | `vestibule`           | RS256     | who somebody is, in which role, for which organisation |
//! | ticket    | `vestibule:ticket`    | EdDSA     | this ticket is theirs |
//! | admission | `vestibule:admission` | EdDSA     | this ticket was admitted, until `exp` |
//! | place     | `vestibule:place`     | EdDSA     | a place on another device: it opens place, holds and orders of one showtime |
//!
//! The cookie of a buyer has an access token too, signed with EdDSA: a crowd needs them all at once.
//!
//! There are also codes that open a channel (`vestibule:channel`). They are short, since people type them.
//!
//! Tokens only open the gateway's routes. Whether a buyer is admitted is decided by the state machine.
//!
//! `caller`: who asks, and what they may do. `claims`: what stands in a token. `ring`: the keys. `verify`: checks a token.
//! `believed`: those that were checked before.
//! `issuer`: loads the keys, and makes tokens. `people`: those of accounts, programs and operators.
//! `place_codes`: short links to a place in a queue.

mod verified_cache;
mod caller;
mod claims;
mod channel_codes;
mod issuer;
mod identity;
mod place_codes;
mod key_ring;
mod verify;

pub(crate) use caller::{Caller, Grant, Organiser, Staff, AuthSource};
pub(crate) use issuer::{PlaceGrant, Tokens};
pub(crate) use verify::Verified;
