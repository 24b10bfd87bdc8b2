//! The endpoints for ticket files.

use crate::code::Code;
use crate::endpoint::ParameterType::Flag;
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::ids::OrderId;
use crate::rights::Scope;

pub(super) const TAG: Tag = Tag { name: "Tickets on paper", about: "`Accept-Language` selects the document language." };

endpoints!(
    /// Returns a paid order's valid passes, one per page.
    pub static GET_PASSES_PDF: Endpoint<OrderId, (), Raw> = Endpoint::get("/api/v1/orders/{order}/passes.pdf")
        .for_owner_or_organisation(Scope::Orders)
        .parameters(&[query("gift", Flag, "Omits the name and prices.")])
        .returns_file("application/pdf", "The PDF")
        .errors(&[Code::WrongOrderState, Code::ShowtimeCanceled, Code::PassTransferred, Code::CodesWithheld]);

    /// Returns a calendar entry for a paid order.
    pub static GET_CALENDAR: Endpoint<OrderId, (), Raw> = Endpoint::get("/api/v1/orders/{order}/calendar.ics")
        .for_owner_or_organisation(Scope::Orders)
        .returns_file("text/calendar", "The entry")
        .errors(&[Code::WrongOrderState]);
);
