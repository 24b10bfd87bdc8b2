//! The endpoints for pass transfers.

use crate::bodies::order_lines::{PassForwardInput, PassTokenInput, PassTransferInput};
use crate::bodies::pass_terms::{PassTermsBody, PassTermsPatch};
use crate::bodies::passes::PassBody;
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{PassId, ShowtimeId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Pass transfers", about: "Send a pass to another person." };

const TOKEN: &str = "AAAAAAAAAaH4ZtYAq1v9c0XmT3kJ7bWn2dLs8g";

/// The reasons why a holder cannot give a pass away.
const PASS_ERRORS: &[Code] =
    &[Code::NoSuchPass, Code::PassNotValid, Code::PassTransferred, Code::PassUsed, Code::TransferPending];

const SEND_ERRORS: &[Code] = &[Code::OutOfBounds, Code::TooManyTransfers, Code::TransfersNotAllowed, Code::NotRelayed];

endpoints!(
    /// Returns the terms that limit resale.
    ///
    /// Unless they restrict nothing, the public queue status has them too, as `passTerms`.
    pub static GET_PASS_TERMS: Endpoint<ShowtimeId, (), PassTermsBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/pass-terms")
            .for_organisation(Scope::Sales)
            .returns(200, "The terms");

    /// Limits transfers, withholds codes or checks names.
    ///
    /// After the showtime's first order, the terms can only be relaxed. Codes that have appeared stay.
    pub static CHANGE_PASS_TERMS: Endpoint<ShowtimeId, PassTermsPatch, PassTermsBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/pass-terms")
            .for_organisation(Scope::Sales)
            .audited_as("sale")
            .takes_idempotency_key()
            .takes(|| json!({"transfers": "never", "codeHours": 24, "checkNames": true}))
            .returns(200, "The new terms")
            .errors(&[Code::OutOfBounds]);

    /// Sends a pass to an email address.
    ///
    /// The current code is void at once. The recipient gets a link by email, in the language of the request. The order
    /// and its refunds stay with the buyer. A pass can be sent ten times.
    pub static TRANSFER_PASS: Endpoint<PassId, PassTransferInput, PassBody> =
        Endpoint::post("/api/v1/passes/{pass}/transfer")
            .for_owner()
            .takes_idempotency_key()
            .takes(|| json!({"email": "bob@example.org"}))
            .returns(200, "The pass, without a code")
            .errors(PASS_ERRORS)
            .errors(SEND_ERRORS);

    /// Takes back a pass that was not accepted yet.
    pub static CANCEL_PASS_TRANSFER: Endpoint<PassId, (), PassBody> =
        Endpoint::delete("/api/v1/passes/{pass}/transfer")
            .for_owner()
            .takes_idempotency_key()
            .returns(200, "The pass, with a new code")
            .errors(&[Code::TransferAccepted]);

    /// Accepts a transferred pass.
    ///
    /// Repeating the call returns the pass in its current state.
    pub static ACCEPT_PASS: Endpoint<PassId, PassTokenInput, PassBody> = Endpoint::post("/api/v1/passes/{pass}/accept")
        .for_anybody()
        .takes_idempotency_key()
        .takes(|| json!({"token": TOKEN}))
        .returns(200, "The pass, with its new code")
        .errors(&[Code::TransferCanceled, Code::PassNotValid]);

    /// Sends an accepted pass on to another email address.
    pub static FORWARD_PASS: Endpoint<PassId, PassForwardInput, PassBody> =
        Endpoint::post("/api/v1/passes/{pass}/forward")
            .for_anybody()
            .takes_idempotency_key()
            .takes(|| json!({"token": TOKEN, "email": "cy@example.org"}))
            .returns(200, "The pass, without a code")
            .errors(PASS_ERRORS)
            .errors(SEND_ERRORS);

    /// Takes back a forwarded pass.
    pub static CANCEL_PASS_FORWARD: Endpoint<PassId, PassTokenInput, PassBody> =
        Endpoint::post("/api/v1/passes/{pass}/forward/cancel")
            .for_anybody()
            .takes_idempotency_key()
            .takes(|| json!({"token": TOKEN}))
            .returns(200, "The pass, with a new code")
            .errors(&[Code::TransferAccepted]);
);
