//! The endpoints for entry rules.

use crate::bodies::free_form::AnyObject;
use crate::bodies::invitation_codes::{
    InvitationCodeInput, InvitationCodeUseBody, InvitationCodesBody, SharedCodeBody, SharedCodeInput,
    WithdrawCodesInput,
};
use crate::bodies::preview::CodeListPreview;
use crate::bodies::teams::{CodesInput, EntryBody, EntryInput, PassInput};
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, Text};
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::ids::ShowtimeId;
use crate::media::JSON;
use crate::rights::Scope;
use crate::schemas::free_form_schema;
use serde_json::json;

pub(super) const TAG: Tag = Tag {
    name: "Fair places",
    about: "Entry rules control who may join a queue, or hold seats in a sale without a queue.",
};

endpoints!(
    /// Returns a sale's entry rules.
    pub static GET_ENTRY: Endpoint<ShowtimeId, (), EntryBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/entry").for_anybody().returns(200, "The entry rules");

    /// Updates the entry rules. Queued buyers keep their positions.
    pub static CHANGE_ENTRY: Endpoint<ShowtimeId, EntryInput, EntryBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/entry")
            .for_organisation(Scope::Sales)
            .audited_as("entry")
            .takes(|| json!({"admits": "confirmed"}))
            .returns(200, "The entry rules")
            .errors(&[Code::OutOfBounds]);

    /// Submits an invitation code or proof of work before joining.
    ///
    /// Each invitation code, email address or external identity can be used by only one buyer. Signed-in buyers,
    /// including those authenticated by your shop, need this request only to submit an invitation code or proof of
    /// work.
    pub static PASS_ENTRY: Endpoint<ShowtimeId, PassInput, ()> = Endpoint::post("/api/v1/showtimes/{showtime}/entry")
        .for_owner()
        .takes(|| json!({"code": "7Q2M-X9AB-CDEF"}))
        .or_no_body()
        .returns_empty(204, "The buyer may enter the sale")
        .errors(&[
            Code::Excluded,
            Code::NotEligible,
            Code::NoSuchInvitationCode,
            Code::AlreadyUsed,
            Code::SharedCodeUsedUp,
        ])
        .errors(&[Code::TooManyTries, Code::ProofOfWorkRequired]);

    /// Returns a proof-of-work challenge (ALTCHA version 2).
    pub static GET_CHALLENGE: Endpoint<ShowtimeId, (), AnyObject> = Endpoint::get(
        "/api/v1/showtimes/{showtime}/challenge",
    )
    .for_owner()
    .returns_as(200, JSON, Some(free_form_schema), "The challenge, valid for 30 minutes");

    /// Adds invitation codes, up to 2,000,000 in total, or 200,000 below cluster version 6.
    pub static ADD_INVITATION_CODES: Endpoint<ShowtimeId, CodesInput, InvitationCodesBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/invitation-codes")
            .for_organisation(Scope::Sales)
            .audited_as("entry")
            .takes_idempotency_key()
            .takes(|| json!({"count": 100}))
            .returns(201, "The codes")
            .errors(&[Code::OutOfBounds]);

    /// Reads the invitation codes in a file.
    ///
    /// Nothing is stored. Send the file as the raw body: one code per line, CSV or XLSX. Pass the returned `codes` to
    /// `POST /api/v1/showtimes/{showtime}/invitation-codes`. A line that is no code refuses the whole file, and the
    /// problem has its `line`, `column` and `text`.
    pub static PREVIEW_INVITATION_CODES: Endpoint<ShowtimeId, Raw, CodeListPreview> =
        Endpoint::post("/api/v1/showtimes/{showtime}/invitation-codes/preview")
            .for_organisation(Scope::Sales)
            .takes_file()
            .returns(200, "The codes, and what became of each line")
            .errors(&[Code::NotAFile, Code::OutOfBounds]);

    /// Counts a sale's invitation codes.
    ///
    /// With `limit`, also lists the ids of the unused codes. A page may be short although more follow.
    pub static COUNT_INVITATION_CODES: Endpoint<ShowtimeId, (), InvitationCodesBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/invitation-codes")
            .for_organisation(Scope::Sales)
            .parameters(&[query(
                "limit",
                Number(0, u32::MAX),
                "The page size, at most 10,000. If omitted or 0, no codes are listed.",
            )])
            .with_cursor()
            .returns(200, "The counts, without the codes");

    /// Withdraws unused invitation codes. Used and unknown codes are skipped.
    pub static WITHDRAW_INVITATION_CODES: Endpoint<ShowtimeId, WithdrawCodesInput, InvitationCodesBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/invitation-codes/withdraw")
            .for_organisation(Scope::Sales)
            .audited_as("entry")
            .takes(|| json!({"codes": ["7Q2M-X9AB-CDEF"]}))
            .returns(200, "The remaining counts")
            .errors(&[Code::OutOfBounds]);

    /// Returns what the holder of an invitation code has in the sale.
    pub static LOOK_UP_INVITATION_CODE: Endpoint<ShowtimeId, (), InvitationCodeUseBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/invitation-codes/lookup")
            .for_organisation(Scope::Sales)
            .parameters(&[query("code", Text, "The code, as a buyer would type it. It is required.")])
            .returns(200, "The code's use")
            .errors(&[Code::NoSuchAccessCode]);

    /// Lets another buyer enter an invitation code.
    ///
    /// Its holder loses their place, their waitlist entry and their holds without an order, unless the sale is open to
    /// them anyway. Orders stay, and count towards the limit of the code's next holder.
    pub static RELEASE_INVITATION_CODE: Endpoint<ShowtimeId, InvitationCodeInput, ()> =
        Endpoint::post("/api/v1/showtimes/{showtime}/invitation-codes/release")
            .for_organisation(Scope::Sales)
            .audited_as("release-code")
            .takes(|| json!({"code": "7Q2M-X9AB-CDEF"}))
            .returns_empty(204, "The code is unused")
            .errors(&[Code::NoSuchAccessCode]);

    /// Releases an invitation code and removes it.
    pub static REVOKE_INVITATION_CODE: Endpoint<ShowtimeId, InvitationCodeInput, ()> =
        Endpoint::post("/api/v1/showtimes/{showtime}/invitation-codes/revoke")
            .for_organisation(Scope::Sales)
            .audited_as("revoke-code")
            .takes(|| json!({"code": "7Q2M-X9AB-CDEF"}))
            .returns_empty(204, "The code admits nobody")
            .errors(&[Code::NoSuchAccessCode]);

    /// Returns a sale's shared access code.
    pub static GET_SHARED_CODE: Endpoint<ShowtimeId, (), SharedCodeBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/shared-code")
            .for_organisation(Scope::Sales)
            .returns(200, "The code and its orders");

    /// Sets or removes a sale's shared access code.
    ///
    /// Any number of buyers can enter it while the sale admits only invited buyers.
    pub static SET_SHARED_CODE: Endpoint<ShowtimeId, SharedCodeInput, SharedCodeBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/shared-code")
            .for_organisation(Scope::Sales)
            .audited_as("shared-code")
            .takes(|| json!({"code": "NEWSLETTER", "maxOrders": 500}))
            .returns(200, "The code and its orders")
            .errors(&[Code::OutOfBounds]);
);
