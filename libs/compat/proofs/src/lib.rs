//! The former name of `vestibule-auth`, kept so that existing programs still compile.

pub use vestibule_auth::*;
