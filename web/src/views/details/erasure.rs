//! The page that confirms the erasure of a person's data.

use serde::Serialize;

/// What an erasure would affect.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ErasureDetails {
    /// The numbers of the person's orders. `None` if they could not be listed.
    pub order_numbers: Option<Vec<String>>,
}
