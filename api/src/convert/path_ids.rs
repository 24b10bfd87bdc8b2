//! The engine's ids as URL path parameters.

use crate::code::Code;
use crate::pass_id::PassId;

/// An id used as a path parameter.
pub trait PathId {
    /// The name of the path parameter.
    const PARAM: &'static str;
    /// The error code for an unknown id.
    const ABSENT: Code;
}

macro_rules! named {
    ($($id:ident: $param:literal, $absent:ident;)*) => {
        $(impl PathId for vestibule_engine::$id {
            const PARAM: &'static str = $param;
            const ABSENT: Code = Code::$absent;
        })*
    };
}

named! {
    ShowtimeId: "showtime", NoSuchShowtime;
    RoomId: "room", NoSuchRoom;
    TourId: "tour", NotFound;
    TicketId: "ticket", NoSuchTicket;
    HoldId: "hold", NoSuchHold;
    OfferId: "entry", NoSuchEntry;
    OrderId: "order", NoSuchOrder;
    VenueId: "venue", NoSuchVenue;
    EventId: "event", NoSuchEvent;
    UserId: "member", NoSuchUser;
    OrganisationId: "organisation", NoSuchOrganisation;
}

impl PathId for PassId {
    const PARAM: &'static str = "pass";
    const ABSENT: Code = Code::NoSuchPass;
}
