//! The state behind [`identity`](crate::identity). Shards have an `account_store`, which `changes` modifies. The
//! directory has the `roster`, with `audit_log`, `credits`, `key_owners`, `restore` and `suppression`.

pub(crate) mod account_store;
mod audit_log;
pub(crate) mod changes;
pub(crate) mod credits;
mod key_owners;
pub(crate) mod restore;
pub(crate) mod roster;
pub(crate) mod suppression;
#[cfg(test)]
pub(crate) mod tests;
