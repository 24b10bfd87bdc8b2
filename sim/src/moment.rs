//! Coverage probes: rare situations in a busy sale. A run that never hits a probe has not tested its rule.

use std::fmt;

/// A coverage probe for the queue, accounts, tours, exclusions or balancing.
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
    /// A hold was refused because of a round's cap.
    CapReached,
    /// A hold was refused because the winners of a ballot needed the seats.
    SeatsPromised,
    /// The cancellation of a date released a basket.
    BasketCancelled,
    /// A waitlist's offer overtook an older entry with a worse place in the draw.
    OfferedByDraw,
    /// A waitlist offered a wheelchair space.
    WheelchairOffered,
    /// An excluded person, or somebody with their address or code, was refused.
    ExcludedBuyerRefused,
    /// An exclusion refunded an order.
    ExcludedBuyerRefunded,
    /// A payment cancelled its order, because it was made with the card of an excluded person.
    BarredCardRefunded,
    /// An excluded person was readmitted.
    BuyerReadmitted,
    /// A place that the queue had not reached was given back.
    PlaceRestored,
    /// A place that the queue had passed got its turn back.
    TurnRestored,
    /// A replica was placed on another node, although no node was being drained or removed, and nobody had asked for a rebalance.
    AutomaticMove,
    /// The opening of a large sale froze the nodes of its shard.
    Freeze,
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
            Self::CapReached => "cap-reached",
            Self::SeatsPromised => "seats-promised",
            Self::BasketCancelled => "basket-cancelled",
            Self::OfferedByDraw => "offered-by-draw",
            Self::WheelchairOffered => "wheelchair-offered",
            Self::ExcludedBuyerRefused => "excluded-buyer-refused",
            Self::ExcludedBuyerRefunded => "excluded-buyer-refunded",
            Self::BarredCardRefunded => "barred-card-refunded",
            Self::BuyerReadmitted => "buyer-readmitted",
            Self::PlaceRestored => "place-restored",
            Self::TurnRestored => "turn-restored",
            Self::AutomaticMove => "automatic-move",
            Self::Freeze => "freeze",
        })
    }
}
