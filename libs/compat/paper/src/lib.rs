//! The former name of `vestibule-documents`, kept so that existing programs still compile.

pub use vestibule_documents::*;
