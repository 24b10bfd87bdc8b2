//! OpenAPI operations for transferring, returning and refunding passes.

use super::call::{Call, Group, call, text};
use crate::bodies::order_lines::{
    OrderPassBody, PassForwardInput, PassRefundInput, PassTokenInput, PassTransferInput, ReturnInput, ReturnQuoteBody,
    ReturnTermsBody, ReturnTermsPatch,
};
use crate::bodies::orders::RefundedBody;
use crate::bodies::pass_terms::{PassTermsBody, PassTermsPatch};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Pass transfers", about: "Send a pass to another person.", calls: transfers },
    Group { name: "Returns", about: "Give passes back for a refund.", calls: returns },
];

const PASS: &str = "pass_000800000000500000007";
const TOKEN: &str = "AAAAAAAAAaH4ZtYAq1v9c0XmT3kJ7bWn2dLs8g";
/// The reasons why a holder cannot give a pass away.
const PASS_ERRORS: &[Code] =
    &[Code::NoSuchPass, Code::PassNotValid, Code::PassTransferred, Code::PassUsed, Code::TransferPending];
const SEND_ERRORS: &[Code] = &[Code::OutOfBounds, Code::TooManyTransfers, Code::TransfersNotAllowed, Code::NotRelayed];
const RETURN_ERRORS: &[Code] = &[
    Code::OutOfBounds,
    Code::ReturnsNotAllowed,
    Code::ReturnsClosed,
    Code::NobodyWaiting,
    Code::WheelchairSpaceRequired,
];

fn transfers() -> Vec<Call> {
    vec![
        call("getPassTerms", "GET /showtimes/{showtime}/pass-terms", "Returns the terms that limit resale.")
            .about("Unless they restrict nothing, the public queue status has them too, as `passTerms`.")
            .returns::<PassTermsBody>(200, "The terms"),
        call(
            "changePassTerms",
            "PATCH /showtimes/{showtime}/pass-terms",
            "Limits transfers, withholds codes or checks names.",
        )
        .about("After the showtime's first order, the terms can only be relaxed. Codes that have appeared stay.")
        .takes_idempotency_key()
        .takes::<PassTermsPatch>(json!({"transfers": "never", "codeHours": 24, "checkNames": true}))
        .returns::<PassTermsBody>(200, "The new terms")
        .errors(&[Code::OutOfBounds]),
        call("transferPass", "POST /passes/{pass}/transfer", "Sends a pass to an email address.")
            .about(
                "The current code is void at once. The recipient gets a link by email, in the language of the \
                 request. The order and its refunds stay with the buyer. A pass can be sent ten times.",
            )
            .takes_idempotency_key()
            .takes::<PassTransferInput>(json!({"email": "bob@example.org"}))
            .returns::<OrderPassBody>(200, "The pass, without a code")
            .errors(PASS_ERRORS)
            .errors(SEND_ERRORS),
        call("cancelPassTransfer", "DELETE /passes/{pass}/transfer", "Takes back a pass that was not accepted yet.")
            .takes_idempotency_key()
            .returns::<OrderPassBody>(200, "The pass, with a new code")
            .errors(&[Code::TransferAccepted]),
        call("acceptPass", "POST /passes/{pass}/accept", "Accepts a transferred pass.")
            .about("Repeating the call returns the pass in its current state.")
            .takes_idempotency_key()
            .takes::<PassTokenInput>(json!({"token": TOKEN}))
            .returns::<OrderPassBody>(200, "The pass, with its new code")
            .errors(&[Code::TransferCanceled, Code::PassNotValid]),
        call("forwardPass", "POST /passes/{pass}/forward", "Sends an accepted pass on to another email address.")
            .takes_idempotency_key()
            .takes::<PassForwardInput>(json!({"token": TOKEN, "email": "cy@example.org"}))
            .returns::<OrderPassBody>(200, "The pass, without a code")
            .errors(PASS_ERRORS)
            .errors(SEND_ERRORS),
        call("cancelPassForward", "POST /passes/{pass}/forward/cancel", "Takes back a forwarded pass.")
            .takes_idempotency_key()
            .takes::<PassTokenInput>(json!({"token": TOKEN}))
            .returns::<OrderPassBody>(200, "The pass, with a new code")
            .errors(&[Code::TransferAccepted]),
    ]
}

fn returns() -> Vec<Call> {
    vec![
        call("getReturnTerms", "GET /showtimes/{showtime}/returns", "Returns a showtime's return terms.")
            .returns::<ReturnTermsBody>(200, "The terms"),
        call("changeReturnTerms", "PATCH /showtimes/{showtime}/returns", "Allows or forbids returns.")
            .about("Rescheduling the showtime does not move the deadline. Returns always end when the showtime begins.")
            .takes_idempotency_key()
            .takes::<ReturnTermsPatch>(json!({"until": "2027-03-11T19:30:00Z", "onlyWithWaitlist": true}))
            .returns::<ReturnTermsBody>(200, "The new terms")
            .errors(&[Code::OutOfBounds]),
        call("quoteReturn", "GET /orders/{order}/return-quote", "Calculates the refund for a return.")
            .query("passIds", text(), "The passes, separated by commas.")
            .returns::<ReturnQuoteBody>(200, "The refund")
            .errors(PASS_ERRORS)
            .errors(RETURN_ERRORS),
        call("returnPasses", "POST /orders/{order}/returns", "Returns passes for a refund.")
            .about("The passes are void at once. Their seats are offered to the waitlist, or go back on sale.")
            .requires_idempotency_key()
            .takes::<ReturnInput>(json!({"passIds": [PASS]}))
            .returns::<RefundedBody>(202, "The order, with the refund due")
            .errors(PASS_ERRORS)
            .errors(RETURN_ERRORS),
        call("refundPasses", "POST /orders/{order}/pass-refunds", "Refunds particular passes as the organiser.")
            .about("Used and transferred passes can be refunded too. Their seats go back on sale.")
            .requires_idempotency_key()
            .takes::<PassRefundInput>(json!({"passIds": [PASS], "reason": "The guest is ill."}))
            .returns::<RefundedBody>(202, "The order, with the refund due")
            .errors(&[Code::OutOfBounds, Code::NoSuchPass, Code::PassNotValid, Code::WrongOrderState]),
    ]
}
