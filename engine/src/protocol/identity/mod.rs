//! Identity and access. Shards store [accounts](Account), sale [gates](Gate) and [merged guests](IdentityCommand::Adopt).
//! The directory stores [teams](Team) with their [audit logs](AuditEntry), [signing keys](KeySet) and [erasure
//! tombstones](Erasure).
//!
//! Gateways verify passwords and signatures. The engine only enforces uniqueness and single use.
//!
//! The state is in `identity_store`.

pub(crate) mod account;
pub(crate) mod account_details;
mod credits;
mod eligibility;
mod keys;
mod notice;
mod restore;
mod team;

pub use account::*;
pub use account_details::AccountDetails;
pub use credits::*;
pub use eligibility::*;
pub use keys::*;
pub use notice::*;
pub use restore::{PausedActivity, RestoreStatus, UnmatchedPayment};
pub use team::*;
