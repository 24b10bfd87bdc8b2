//! JSON Web Tokens (JWT) that prove identity, queue ticket ownership and admission.
//!
//! There are four kinds, distinguished by audience. Each has one signing algorithm:
//!
//! | Kind      | `aud`                 | Algorithm | Proves |
//! |-----------|-----------------------|-----------|--------|
//! | access    | `vestibule`           | RS256     | the user's identity, role and organisation |
//! | ticket    | `vestibule:ticket`    | EdDSA     | ownership of a queue ticket |
//! | admission | `vestibule:admission` | EdDSA     | that the ticket is admitted, until `exp` |
//! | place     | `vestibule:place`     | EdDSA     | access from another device to the queue position, holds and orders of one showtime |
//!
//! The access token in a buyer's cookie is an exception. It uses the faster EdDSA, because an on-sale needs many at
//! once. A guest's cookie has an HMAC instead: see `cookies`.
//!
//! Channel access codes (`vestibule:channel`) use a shorter format, since buyers type them.
//!
//! Tokens only authorise gateway routes. The state machine decides whether a buyer is admitted.
//!
//! `issuer` loads the keys and issues tokens, `verify` checks them, and `caller` has the authorisation checks.

mod caller;
mod channel_codes;
mod claims;
mod cookies;
mod identity;
mod issuer;
mod key_ring;
mod operator_ids;
mod place_codes;
mod verified_cache;
mod verify;

pub(crate) use caller::{AuthSource, Caller, Grant, Organiser, Staff};
pub(crate) use cookies::JoinReceipt;
pub(crate) use issuer::{PlaceGrant, Tokens};
pub(crate) use operator_ids::{admin_user_id, organiser_user_id};
pub(crate) use verify::Verified;
