//! The moments of a big night. A run in which one never came proves nothing about its rule.

use std::fmt;

/// Something that happens to a line or its people on a big night.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// Somebody was called into the room that a silent buyer had left.
    CalledPastGone,
    /// Somebody who had missed a call was called again.
    CalledAgain,
    /// A line that had stood still without a free seat went on.
    CalledAfterSoldOut,
    /// The deadlines of buyers moved, because their group had been without a leader.
    OutageBridged,
    /// A refresh token that was replaced came again, and ended its session.
    TokenReused,
    /// Somebody came with an invitation code that another had used.
    CodeUsed,
    /// Somebody asked for a second place under another id.
    SecondPlace,
    /// Somebody was refused seats because of those that they had under another id.
    SharedLimit,
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::CalledPastGone => "called-past-gone",
            Self::CalledAgain => "called-again",
            Self::CalledAfterSoldOut => "called-after-sold-out",
            Self::OutageBridged => "outage-bridged",
            Self::TokenReused => "token-reused",
            Self::CodeUsed => "code-used",
            Self::SecondPlace => "second-place",
            Self::SharedLimit => "shared-limit",
        })
    }
}
