//! Opaque resource ids.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::Deref;
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident)*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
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

        impl From<String> for $name {
            fn from(id: String) -> Self {
                Self(id)
            }
        }

        impl Deref for $name {
            type Target = str;

            fn deref(&self) -> &str {
                &self.0
            }
        }

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                String::schema()
            }
        }

        impl ToSchema for $name {}
    )*};
}

ids! {
    /// The id of an organisation.
    OrganisationId
    /// `room…`
    RoomId
    /// `tour_…`
    TourId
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
    /// The id of a paired scanner, `key_…`
    ScannerId
    /// The id of a webhook endpoint, `endpoint_…`
    EndpointId
    /// The id of a webhook delivery.
    DeliveryId
    /// The id of a lane: an ordered run of dead-lettered deliveries.
    LaneId
    /// `user_…`
    UserId
    /// The id of an account's session.
    SessionId
    /// The id of an invitation to an organisation.
    InvitationId
    /// `key_…`
    ApiKeyId
    /// The id of a sale's invitation code, `code_…`
    InvitationCodeId
}
