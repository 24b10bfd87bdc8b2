//! One seat as a register: its states, and the effects that calls have on them.

use vestibule_engine::HoldId;

/// A call's effect on a seat, as observed by its client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    /// This hold took the seat.
    Take(HoldId),
    /// This hold has the seat now, and may have had it before.
    Have(HoldId),
    /// An order, extension or payment showed that this hold has the seat.
    See(HoldId),
    /// The seat was sold to this hold's order, and can no longer expire.
    Sell(HoldId),
    /// The seat was sold to an order that may have expired. A late payment still buys the seats if they are free.
    SellLate(HoldId),
    /// A client saw that the seat was not free.
    SeeTaken,
    /// This hold or its order released the seat.
    Free(HoldId),
    /// The seat was blocked. The next variant is the reverse.
    Block,
    Unblock,
    /// This counter hold has the seat now, even if it is blocked.
    HaveAtCounter(HoldId),
    /// The seat passed from a counter hold to the order of another hold.
    Exchange {
        from: HoldId,
        to: HoldId,
    },
    /// The sale of this hold was voided, which restores the seat's block.
    Void(HoldId),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Register {
    Free,
    Blocked,
    Held(HoldId),
    Sold(HoldId),
    /// A counter hold has the seat, which is blocked again on release.
    HeldOverBlock(HoldId),
    /// The counter has sold the seat and lifted its block.
    SoldOverBlock(HoldId),
    /// A stranger holds the seat or has released it. Clients cannot distinguish the two cases.
    Stranger,
}

impl Register {
    /// The next state; `None` if this cannot happen now.
    pub(super) fn after(self, effect: Effect) -> Option<Self> {
        match (effect, self) {
            (Effect::Take(hold), Self::Free | Self::Stranger) => Some(Self::Held(hold)),
            (Effect::Have(hold), Self::Free | Self::Stranger) => Some(Self::Held(hold)),
            (Effect::Have(hold), Self::Held(owner)) if hold == owner => Some(self),
            (Effect::See(hold), Self::Held(owner)) | (Effect::See(hold), Self::Sold(owner)) if hold == owner => {
                Some(self)
            }
            (Effect::Sell(hold) | Effect::SellLate(hold), Self::Held(owner) | Self::Sold(owner)) if hold == owner => {
                Some(Self::Sold(hold))
            }
            (Effect::SellLate(hold), Self::Free | Self::Stranger) => Some(Self::Sold(hold)),
            (Effect::SeeTaken, Self::Held(_) | Self::Sold(_) | Self::Blocked | Self::Stranger) => Some(self),
            (Effect::Free(hold), Self::Held(owner)) | (Effect::Free(hold), Self::Sold(owner)) if hold == owner => {
                Some(Self::Free)
            }
            (Effect::Block, Self::Free | Self::Blocked | Self::Stranger) => Some(Self::Blocked),
            (Effect::Unblock, Self::Blocked) => Some(Self::Free),
            (Effect::Unblock, Self::Free | Self::Held(_) | Self::Sold(_) | Self::Stranger) => Some(self),
            (Effect::HaveAtCounter(hold), Self::Blocked) => Some(Self::HeldOverBlock(hold)),
            (Effect::Exchange { from, to }, Self::Held(owner) | Self::HeldOverBlock(owner)) if from == owner => {
                Some(Self::Sold(to))
            }
            (_, Self::HeldOverBlock(owner)) => match effect {
                Effect::SeeTaken => Some(self),
                Effect::Unblock => Some(Self::Held(owner)),
                Effect::HaveAtCounter(hold) | Effect::See(hold) if hold == owner => Some(self),
                Effect::Sell(hold) | Effect::SellLate(hold) if hold == owner => Some(Self::SoldOverBlock(owner)),
                Effect::Free(hold) | Effect::Void(hold) if hold == owner => Some(Self::Blocked),
                _ => None,
            },
            (Effect::Void(hold), Self::SoldOverBlock(owner)) => (hold == owner).then_some(Self::Blocked),
            (_, Self::SoldOverBlock(owner)) => {
                Self::Sold(owner).after(effect).map(|next| if next == Self::Sold(owner) { self } else { next })
            }
            (Effect::HaveAtCounter(hold), _) => self.after(Effect::Have(hold)),
            (Effect::Void(hold), _) => self.after(Effect::Free(hold)),
            _ => None,
        }
    }
}
