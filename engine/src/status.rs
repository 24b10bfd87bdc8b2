//! Public lifecycle states of queues, tickets, orders, showtimes, nodes and seats, and user roles.

use serde::{Deserialize, Serialize};
use std::fmt;

macro_rules! states {
    ($(#[$doc:meta])* $name:ident { $($(#[$state_doc:meta])* $state:ident => $text:literal,)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum $name { $($(#[$state_doc])* $state,)* }

        impl $name {
            /// Its name in the HTTP contract.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$state => $text,)* }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.as_str())
            }
        }
    };
}

states! {
    /// The state of a queue.
    ///
    /// ```text
    /// scheduled ──▶ prequeue ──▶ open ◀──▶ paused
    ///     └──────────────┴─────────┴──────────┴──▶ closed
    /// ```
    QueueState {
        /// Nobody may join yet.
        Scheduled => "scheduled",
        /// Buyers join; nobody is called yet.
        Prequeue => "prequeue",
        /// Buyers join and are called.
        Open => "open",
        /// Buyers join; nobody is called; those already admitted go on shopping.
        Paused => "paused",
        /// Nobody can join, claim or hold any more. Seats already held can still be bought.
        Closed => "closed",
    }
}

states! {
    /// The state of a ticket.
    ///
    /// ```text
    /// prequeue ──▶ waiting ──called──▶ called ──claim──▶ shopping ──▶ done
    ///                 │                   │  └claim_ttl──▶ expired ◀──┘ session_ttl
    ///                 └─────────leave─────┴─────────leave──▶ left
    /// ```
    TicketState {
        /// Queued before the opening; the queue position is not known yet.
        Prequeue => "prequeue",
        /// Waiting in the queue.
        Waiting => "waiting",
        /// The buyer's turn has come and must be claimed before the deadline.
        Called => "called",
        /// Claimed: its owner may hold seats.
        Shopping => "shopping",
        /// The buyer has made a purchase and has nothing left to pay.
        Done => "done",
        /// The buyer left the queue.
        Left => "left",
        /// Not claimed, or not used, in time.
        Expired => "expired",
        /// Waiting or called when the queue closed. The ticket resumes if the queue reopens.
        Closed => "closed",
    }
}

states! {
    /// The state of an order.
    ///
    /// ```text
    /// pendingPayment ──▶ completed ──▶ refundDue ──▶ refunded  (back again when a refund bounces)
    ///        ├──▶ canceled  (a late success: completed again, or refundDue)
    ///        └──▶ expired   (a late success: completed again, or refundDue)
    /// ```
    OrderState {
        /// Its seats are held until its deadline.
        PendingPayment => "pendingPayment",
        /// The order is paid and its seats are sold.
        Completed => "completed",
        /// Cancelled before payment.
        Canceled => "canceled",
        /// Not paid in time.
        Expired => "expired",
        /// Captured money has to be refunded.
        RefundDue => "refundDue",
        /// All its money was refunded.
        Refunded => "refunded",
    }
}

states! {
    /// The state of a showtime in the directory.
    ShowtimeState {
        /// Registered in the directory, but possibly not yet created in its group.
        Provisioning => "provisioning",
        /// The showtime's group is serving it.
        Active => "active",
        /// The showtime is over and is kept as a record.
        Archived => "archived",
    }
}

states! {
    /// A user's role. `Staff`, `Organizer` and `Admin` apply either within one organisation or globally.
    Role {
        /// Has no account.
        Guest => "guest",
        /// Buys tickets.
        Customer => "customer",
        /// Serves at the door and the box office.
        Staff => "staff",
        /// Runs events.
        Organizer => "organizer",
        /// Manages the organisation. A global admin manages the cluster.
        Admin => "admin",
    }
}

states! {
    /// The state of a node.
    ///
    /// ```text
    /// active ◀──▶ draining ◀──▶ leaving ◀──▶ active
    ///    └────────────┴────────────┴──▶ removed
    /// ```
    ///
    /// A node is removed from any state, once no group is placed on it.
    NodeState {
        /// Groups may be placed on it.
        Active => "active",
        /// Its groups move to other nodes. It may take groups again later.
        Draining => "draining",
        /// Its groups move to other nodes, and it is removed once it has none.
        Leaving => "leaving",
        /// Removed for good: its id is never used again.
        Removed => "removed",
    }
}

states! {
    /// The state of a seat. [`SeatsView`](crate::SeatsView) encodes it as the zero-based variant index.
    SeatState {
        /// Free: any admitted buyer may hold it.
        Available => "available",
        /// In a hold.
        Held => "held",
        /// Sold.
        Sold => "sold",
        /// Withheld from sale by the organiser.
        Blocked => "blocked",
    }
}
