//! The endpoints for short links.

use crate::bodies::passes::ShortLinkBody;
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::OrderId;
use crate::rights::Scope;

pub(super) const TAG: Tag = Tag { name: "Links to tickets", about: "Open the tickets of an order in any browser." };

endpoints!(
    /// Returns the short link to an order's tickets.
    pub static GET_SHORT_LINK: Endpoint<OrderId, (), ShortLinkBody> =
        Endpoint::get("/api/v1/orders/{order}/short-link")
            .for_owner_or_organisation(Scope::Orders)
            .returns(200, "The link");

    /// Replaces an order's short link and its entry codes.
    ///
    /// The buyer is emailed the new tickets, and their pending transfers are taken back. Passes that were used or
    /// accepted by somebody keep their codes.
    pub static REISSUE_PASSES: Endpoint<OrderId, (), ShortLinkBody> = Endpoint::post("/api/v1/orders/{order}/reissue")
        .for_owner_or_organisation(Scope::Orders)
        .audited_as("link")
        .takes_idempotency_key()
        .returns(200, "The new link")
        .errors(&[Code::AtCapacity]);

    /// Replaces an order's short link, up to 31 times.
    ///
    /// The old link stops working, but the entry codes that it showed stay valid. `reissuePasses` replaces both.
    pub static RENEW_SHORT_LINK: Endpoint<OrderId, (), ShortLinkBody> =
        Endpoint::post("/api/v1/orders/{order}/short-link")
            .for_owner_or_organisation(Scope::Orders)
            .audited_as("link")
            .takes_idempotency_key()
            .returns(200, "The new link")
            .errors(&[Code::AtCapacity]);
);
