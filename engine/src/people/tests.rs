//! Accounts and teams.
