//! Coverage probes: rare situations in a busy sale. A run that never hits a probe has not tested its rule.

use std::fmt;

/// A coverage probe for the queue or for accounts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// A buyer was called using capacity freed by an idle buyer.
    CalledPastGone,
    /// Somebody who had missed a call was called again.
    CalledAgain,
    /// A sold-out queue resumed admission.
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
