//! The pages where staff look up and import access codes.

use super::{Forms, ListLinesView, OrderLink, PageView, Show};
use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AccessCodesPage {
    pub show: Show,
    pub path: String,
    pub forms: Forms,
    /// Whether the sale asks for a code now.
    pub needs_code: bool,
    /// The code that was looked up.
    pub found: Option<CodeUse>,
    pub shared_orders: u32,
    /// The number of the event's other upcoming performances that can get the shared code.
    pub other_dates: u64,
}

impl PageView for AccessCodesPage {
    fn template(&self) -> &'static str {
        "identity/access-codes.html"
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ConfirmCodes {
    pub show: Show,
    /// Gateways store nothing, so the form carries all codes. The page shows the first few and the last.
    pub codes: Vec<String>,
    pub lines: ListLinesView,
    pub unusual: Option<UnusualCode>,
    /// A list without any digit may be a list of names.
    pub lacks_digits: bool,
    /// The numbers of the first lines whose code the sheet shows in another format. Empty if there are none.
    pub reformatted_lines: String,
    /// The same for codes that are struck out.
    pub struck_out_lines: String,
    pub hidden_row_count: u64,
    /// The columns' letters.
    pub hidden_columns: Vec<String>,
    pub unread_sheets: Vec<String>,
    pub hidden_sheets: Vec<String>,
    pub is_for_all_dates: bool,
}

impl PageView for ConfirmCodes {
    fn template(&self) -> &'static str {
        "identity/confirm-codes.html"
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CodeUse {
    /// As in the API, or `shared` or `unknown`.
    pub state: &'static str,
    pub has_place: bool,
    pub position: Option<u64>,
    pub has_hold: bool,
    pub is_on_waitlist: bool,
    pub orders: Vec<OrderLink>,
}

/// A code that does not look like the others in its list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnusualCode {
    pub line: u64,
    pub text: String,
}
