//! Checks what people show to prove who they are. It knows nothing of clusters, and takes time and randomness from its caller.
//!
//! [`password`]: which are good enough, and the pool that hashes them. [`code`]: those of authenticator apps. [`passkey`]:
//! WebAuthn. [`provider`]: sign-in at other services. [`work`]: proof of work.

pub mod totp;
mod compat;
pub mod passkey;
pub mod password;
pub mod provider;
pub mod proof_of_work;

#[doc(hidden)]
pub use crate::compat::root::*;
