//! The id of a pass.

use std::fmt;
use std::str::FromStr;
use vestibule_engine::{LineId, OrderId};

/// `pass_`, the digits of the order's id, and eight hex digits for the line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PassId {
    /// The order.
    pub order: OrderId,
    /// The line.
    pub line_id: LineId,
}

impl PassId {
    /// The id of an order's line.
    pub const fn new(order: OrderId, line_id: LineId) -> Self {
        Self { order, line_id }
    }
}

impl fmt::Display for PassId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "pass_{}{:08x}", self.order.to_string().trim_start_matches("order_"), self.line_id.0)
    }
}

impl FromStr for PassId {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let digits = text.strip_prefix("pass_").ok_or(())?;
        let (order, line_id) = digits.split_at_checked(digits.len().saturating_sub(8)).ok_or(())?;
        let order = format!("order_{order}").parse().map_err(drop)?;
        let id = Self { order, line_id: LineId(u32::from_str_radix(line_id, 16).map_err(drop)?) };
        if id.to_string() == text { Ok(id) } else { Err(()) }
    }
}
