//! What became of the lines of a seat list or a list of access codes.

use serde::Serialize;

/// The read and unread lines add up to `total`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ListLinesView {
    pub total: u64,
    pub read: u64,
    pub unread: Vec<UnreadLines>,
}

/// The lines that were skipped for one reason, or refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnreadLines {
    /// Names a text by its suffix after `list-lines-`, in any case.
    pub reason: String,
    pub count: u64,
    /// The numbers of the first few lines, such as `3, 4, 9`.
    pub numbers: String,
}
