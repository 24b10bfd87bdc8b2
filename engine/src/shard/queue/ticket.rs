//! The stored format of a queue ticket.

use crate::UserId;

/// A stored ticket: its owner, a flag, and a time or queue position. 24 bytes.
#[derive(Debug, Clone, Copy)]
pub(super) struct Ticket {
    pub(super) user: [u8; 16],
    /// The low three bits are the flag. Depending on the flag, the rest are zero, the session's end or the abandoned
    /// position.
    pub(super) packed: u64,
}

/// The stored part of a ticket's state. The rest follows from its position and the segments.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Flag {
    /// Waiting, called, or not claimed in time.
    Queued = 0,
    Shopping = 1,
    Done = 2,
    /// Abandoned before the call.
    Left = 3,
    Expired = 4,
    /// Abandoned between call and claim.
    LeftCalled = 5,
    /// Abandoned during the session.
    LeftShopping = 6,
    /// Shopping, with a purchase made: the session ends with the last hold.
    ShoppingBought = 7,
}

impl Ticket {
    pub(super) fn new(user: UserId) -> Self {
        Self { user: user.0.to_le_bytes(), packed: 0 }
    }

    /// Rebuilds a ticket from its owner, the number of its flag, and its detail.
    pub(super) fn from_parts(user: [u8; 16], flag: u8, detail: u64) -> Self {
        Self { user, packed: detail << 3 | u64::from(flag) }
    }

    pub(super) fn user(&self) -> UserId {
        UserId(u128::from_le_bytes(self.user))
    }

    pub(super) fn flag(&self) -> Flag {
        match self.packed & 7 {
            0 => Flag::Queued,
            1 => Flag::Shopping,
            2 => Flag::Done,
            3 => Flag::Left,
            4 => Flag::Expired,
            5 => Flag::LeftCalled,
            6 => Flag::LeftShopping,
            _ => Flag::ShoppingBought,
        }
    }

    /// The session's end or the abandoned position, depending on the flag.
    pub(super) fn detail(&self) -> u64 {
        self.packed >> 3
    }

    pub(super) fn set(&mut self, flag: Flag, detail: u64) {
        self.packed = detail.min(u64::MAX >> 3) << 3 | flag as u64;
    }
}
