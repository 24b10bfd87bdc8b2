//! More for the pages on which buyers pay.

use serde::Serialize;

/// More for the pages on which buyers pay.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct PayDetails {}
