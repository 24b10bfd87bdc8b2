//! Authentication primitives. The crate does not depend on the cluster, and the caller supplies time and randomness.
//!
//! - [`password`]: the password policy and the hashing pool.
//! - [`totp`]: authenticator app codes.
//! - [`passkey`]: passkeys (WebAuthn) for sign-in.
//! - [`provider`]: single sign-on with OpenID Connect or GitHub.
//! - [`proof_of_work`]: ALTCHA challenges.

pub mod passkey;
pub mod password;
pub mod proof_of_work;
pub mod provider;
pub mod totp;
