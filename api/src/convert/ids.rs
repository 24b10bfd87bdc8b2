//! The engine's ids as the opaque strings of the API.

use crate::ids;
use vestibule_engine as engine;

macro_rules! from_engine {
    ($($source:ty => $id:ident;)+) => {$(
        impl From<$source> for ids::$id {
            fn from(id: $source) -> Self {
                Self(id.to_string())
            }
        }

        impl From<&$source> for ids::$id {
            fn from(id: &$source) -> Self {
                Self(id.to_string())
            }
        }
    )+};
}

from_engine! {
    engine::OrganisationId => OrganisationId;
    engine::RoomId => RoomId;
    engine::TourId => TourId;
    engine::VenueId => VenueId;
    engine::EventId => EventId;
    engine::ShowtimeId => ShowtimeId;
    engine::TicketId => TicketId;
    engine::HoldId => HoldId;
    engine::OrderId => OrderId;
    engine::PaymentId => PaymentId;
    engine::OfferId => EntryId;
    engine::UserId => UserId;
    crate::pass_id::PassId => PassId;
}
