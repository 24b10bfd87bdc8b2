//! State names, and the schema of hex strings.

use serde::{Deserialize, Serialize};
use std::fmt;
use utoipa::openapi::schema::{ObjectBuilder, Schema, Type};
use utoipa::openapi::{Object, RefOr};
use utoipa::{PartialSchema, ToSchema};

/// Defines enums that are strings in JSON. Their doc comments are not part of the OpenAPI document.
macro_rules! words {
    ($($(#[$about:meta])* $name:ident { $($(#[$meaning:meta])* $state:ident = $word:literal,)+ })+) => {$(
        $(#[$about])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum $name {
            $($(#[$meaning])* #[serde(rename = $word)] $state,)+
            /// A value that this version does not know.
            #[serde(other, rename = "unknown")]
            Unknown,
        }

        impl $name {
            /// The value with this name in JSON.
            pub fn named(name: &str) -> Self {
                match name {
                    $($word => Self::$state,)+
                    _ => Self::Unknown,
                }
            }

            /// The name in JSON.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$state => $word,)+
                    Self::Unknown => "unknown",
                }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.pad(self.as_str())
            }
        }

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                ObjectBuilder::new().schema_type(Type::String).enum_values(Some([$($word),+])).into()
            }
        }

        impl ToSchema for $name {}
    )+};
}

words! {
    /// The state of a queue.
    QueueState {
        /// Nobody can join yet.
        Scheduled = "scheduled",
        /// Buyers can join, but have no position yet.
        Prequeue = "prequeue",
        /// Buyers are being admitted.
        Open = "open",
        /// Buyers can join, but nobody is called.
        Paused = "paused",
        /// Nobody can join, claim or hold any more.
        Closed = "closed",
    }

    /// The state of a seat.
    SeatState {
        /// Available for sale.
        Available = "available",
        /// Held by a buyer.
        Held = "held",
        /// Sold.
        Sold = "sold",
        /// Taken off sale.
        Blocked = "blocked",
    }

    /// The state of a showtime in the catalogue.
    ShowtimeState {
        /// The showtime is being published.
        Provisioning = "provisioning",
        /// The showtime is or will be on sale.
        Active = "active",
        /// The showtime has ended and is archived.
        Archived = "archived",
    }

    /// Why a queue has no open places.
    Shortage {
        /// The tour has no date on sale.
        NoDates = "noDates",
        /// The free places are kept for the winners of a ballot.
        Promised = "promised",
        /// The remaining places are held, and may come back.
        InBaskets = "inBaskets",
        /// The round has sold as many places as its cap allows.
        CapReached = "capReached",
        /// Only reserved wheelchair spaces and companion seats are left.
        OnlyAccessible = "onlyAccessible",
        /// Everything is sold or blocked.
        SoldOut = "soldOut",
    }

    /// Whether tickets will be left at a waiting buyer's turn.
    Chance {
        /// Tickets are expected to be left.
        Likely = "likely",
        /// It depends on what the people ahead buy.
        Uncertain = "uncertain",
        /// Too few people have bought for an estimate.
        TooEarly = "tooEarly",
        /// Tickets are expected to be gone.
        VeryUnlikely = "veryUnlikely",
    }

    /// Something that the members of a group have in common.
    SignalKind {
        /// The IPv4 address or IPv6 /48 from which they joined.
        Network = "network",
        /// The domain of their account's confirmed address.
        MailDomain = "mailDomain",
        /// The card or bank account with which they paid.
        Card = "card",
        /// What a CDN said about their request.
        Label = "label",
    }
    /// How far an exclusion has come.
    ExclusionStage {
        /// People are being barred, and their places ended.
        Barring = "barring",
        /// The delay before refunds runs.
        Waiting = "waiting",
        /// Orders are being refunded.
        Refunding = "refunding",
        /// All refunds are due or paid.
        Finished = "finished",
        /// Everybody is being readmitted.
        Undoing = "undoing",
        /// Everybody was readmitted.
        Undone = "undone",
    }
    /// Why a place in a queue has ended.
    PlaceEnding {
        /// It was given up before its call.
        GivenUp = "givenUp",
        /// It was given up during its turn.
        TurnGivenUp = "turnGivenUp",
        /// Its call was not claimed in time.
        MissedCall = "missedCall",
        /// The time to choose seats ran out.
        TimedOut = "timedOut",
        /// Its turn ended with a purchase.
        Bought = "bought",
        /// An exclusion ended it.
        Excluded = "excluded",
        /// Its round ended before calling it.
        RoundEnded = "roundEnded",
    }
    /// Why a place cannot get its turn back.
    TurnObstacle {
        /// The round has ended.
        RoundEnded = "roundEnded",
        /// The place waits, or has its turn now.
        NotEnded = "notEnded",
        /// Its owner is excluded.
        Excluded = "excluded",
        /// Its owner may no longer take part in the round.
        NotEligible = "notEligible",
        /// Its owner has a turn, or waits further ahead.
        HasBetterPlace = "hasBetterPlace",
        /// Its owner gave it up, and had another entry in the draw.
        HadOtherEntry = "hadOtherEntry",
        /// Its owner has reached the ticket limit.
        AtLimit = "atLimit",
        /// Its turn was given back ten times.
        TooOften = "tooOften",
    }
    /// The state of a queue ticket.
    TicketState {
        /// The queue has not opened.
        Prequeue = "prequeue",
        /// Waiting in the queue.
        Waiting = "waiting",
        /// It is the buyer's turn, and the ticket can be claimed.
        Called = "called",
        /// The buyer has claimed the ticket and can hold seats.
        Shopping = "shopping",
        /// The buyer has completed a purchase.
        Done = "done",
        /// The buyer has left the queue.
        Left = "left",
        /// The buyer did not claim the ticket or finish buying in time.
        Expired = "expired",
        /// The queue has closed.
        Closed = "closed",
    }

    /// The state of an order.
    OrderState {
        /// Awaiting payment.
        PendingPayment = "pendingPayment",
        /// The order is paid and its seats are sold.
        Completed = "completed",
        /// The order was cancelled.
        Canceled = "canceled",
        /// Not paid in time.
        Expired = "expired",
        /// A refund is due.
        RefundDue = "refundDue",
        /// The order was refunded.
        Refunded = "refunded",
    }

    /// The desired state of a node.
    NodeState {
        /// The node can host replicas.
        Active = "active",
        /// The node's replicas move to other nodes. It can be reactivated later.
        Draining = "draining",
        /// The node's replicas move to other nodes, and then it is removed.
        Leaving = "leaving",
        /// Permanently removed.
        Removed = "removed",
    }

    /// Whether replicas are moving to balance the nodes.
    BalanceState {
        /// No permitted move would improve the balance.
        Settled = "settled",
        /// Replicas are moving.
        Moving = "moving",
        /// Replicas will move once the nodes have been stable for a while.
        Waiting = "waiting",
        /// Replicas will move once a freeze ends.
        Frozen = "frozen",
    }

    /// How a payment ended.
    PaymentStatus {
        /// The amount was captured.
        Succeeded = "succeeded",
        /// The payment was declined.
        Failed = "failed",
    }
}

/// Bytes in hex, two digits each.
pub(crate) enum Hex {}

/// The pattern of [`Hex`]. Upper case is accepted too.
const HEX: &str = "^([0-9a-fA-F]{2})*$";

impl PartialSchema for Hex {
    fn schema() -> RefOr<Schema> {
        Object::builder().schema_type(Type::String).pattern(Some(HEX)).into()
    }
}

impl ToSchema for Hex {}
