//! The endpoints for returns.

use crate::bodies::order_lines::{PassRefundInput, ReturnInput, ReturnQuoteBody, ReturnTermsBody, ReturnTermsPatch};
use crate::bodies::orders::RefundedBody;
use crate::code::Code;
use crate::endpoint::ParameterType::Text;
use crate::endpoint::{Endpoint, Tag, endpoints, query};
use crate::ids::{OrderId, ShowtimeId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Returns", about: "Give passes back for a refund." };

const PASS: &str = "pass_000800000000500000007";

/// The reasons why a holder cannot give a pass away.
const PASS_ERRORS: &[Code] =
    &[Code::NoSuchPass, Code::PassNotValid, Code::PassTransferred, Code::PassUsed, Code::TransferPending];

const RETURN_ERRORS: &[Code] = &[
    Code::OutOfBounds,
    Code::ReturnsNotAllowed,
    Code::ReturnsClosed,
    Code::NobodyWaiting,
    Code::WheelchairSpaceRequired,
];

endpoints!(
    /// Returns a showtime's return terms.
    pub static GET_RETURN_TERMS: Endpoint<ShowtimeId, (), ReturnTermsBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/returns").for_organisation(Scope::Sales).returns(200, "The terms");

    /// Allows or forbids returns.
    ///
    /// Rescheduling the showtime does not move the deadline. Returns always end when the showtime begins.
    pub static CHANGE_RETURN_TERMS: Endpoint<ShowtimeId, ReturnTermsPatch, ReturnTermsBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/returns")
            .for_organisation(Scope::Sales)
            .audited_as("sale")
            .takes_idempotency_key()
            .takes(|| json!({"until": "2027-03-11T19:30:00Z", "onlyWithWaitlist": true}))
            .returns(200, "The new terms")
            .errors(&[Code::OutOfBounds]);

    /// Calculates the refund for a return.
    pub static QUOTE_RETURN: Endpoint<OrderId, (), ReturnQuoteBody> =
        Endpoint::get("/api/v1/orders/{order}/return-quote")
            .for_owner()
            .parameters(&[query("passIds", Text, "The passes, separated by commas.")])
            .returns(200, "The refund")
            .errors(PASS_ERRORS)
            .errors(RETURN_ERRORS);

    /// Returns passes for a refund.
    ///
    /// The passes are void at once. Their seats are offered to the waitlist, or go back on sale.
    pub static RETURN_PASSES: Endpoint<OrderId, ReturnInput, RefundedBody> =
        Endpoint::post("/api/v1/orders/{order}/returns")
            .for_owner()
            .requires_idempotency_key()
            .takes(|| json!({"passIds": [PASS]}))
            .returns(202, "The order, with the refund due")
            .errors(PASS_ERRORS)
            .errors(RETURN_ERRORS);

    /// Refunds particular passes as the organiser.
    ///
    /// Used and transferred passes can be refunded too. Their seats go back on sale.
    pub static REFUND_PASSES: Endpoint<OrderId, PassRefundInput, RefundedBody> =
        Endpoint::post("/api/v1/orders/{order}/pass-refunds")
            .for_organisation(Scope::Money)
            .audited_as("refund")
            .requires_idempotency_key()
            .takes(|| json!({"passIds": [PASS], "reason": "The guest is ill."}))
            .returns(202, "The order, with the refund due")
            .errors(&[Code::OutOfBounds, Code::NoSuchPass, Code::PassNotValid, Code::WrongOrderState]);
);
