//! The former name of `vestibule-notifications`, kept so that existing programs still compile.

pub use vestibule_notifications::*;
