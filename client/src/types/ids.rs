//! The ids of things. They are opaque.

use serde::{Deserialize, Serialize};
use std::fmt;

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident)*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(transparent)]
        pub struct $name(pub String);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }

        impl From<&str> for $name {
            fn from(id: &str) -> Self {
                Self(id.to_owned())
            }
        }
    )*};
}

ids! {
    /// The id of an organisation, which sells.
    OrganisationId
    /// `venue_…`
    VenueId
    /// `event_…`
    EventId
    /// `showtime_…`
    ShowtimeId
    /// `ticket_…`
    TicketId
    /// `hold_…`
    HoldId
    /// `order_…`
    OrderId
    /// `pay_…`
    PaymentId
    /// `pass_…`
    PassId
    /// The id of a waitlist entry, `offer_…`
    EntryId
    /// The id of an endpoint for webhooks, `endpoint_…`
    EndpointId
    /// The id of what was sent to an endpoint.
    DeliveryId
    /// The id of deliveries that are parked together.
    LaneId
}
