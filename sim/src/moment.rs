//! Coverage probes: rare situations in a busy sale. A run that never hits a probe has not tested its rule.

use std::fmt;

/// A coverage probe for the queue or for accounts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// A buyer was called using capacity freed by an idle buyer.
    CalledPastGone,
    /// A buyer who had missed their turn was called again.
    CalledAgain,
    /// A sold-out queue resumed admission.
    CalledAfterSoldOut,
    /// Buyers' deadlines were extended because their group had been without a leader.
    OutageBridged,
    /// A rotated refresh token was reused, which revoked its session.
    TokenReused,
    /// A buyer presented an invitation code that another buyer had used.
    CodeUsed,
    /// A buyer requested a second queue position under another user id.
    SecondPlace,
    /// A buyer reached the seat limit because of their seats under another user id.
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
