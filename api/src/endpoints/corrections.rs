//! The endpoints for corrections.

use crate::bodies::amend::{CancelInput, JobList, PricesInput, RepaymentBody, RescheduleInput};
use crate::bodies::showtimes::ShowtimeBody;
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::ShowtimeId;
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Corrections", about: "Reschedule, reprice or cancel a showtime." };

endpoints!(
    /// Reschedules a showtime.
    ///
    /// Tickets stay valid. The closing time, the entry windows and the last dates for transfers and returns keep their
    /// distance from the start in local time, and unpaid transfers and scanner keys follow. A `Vestibule-Warning`
    /// header names each phase or tier that no longer fits. Any showtimes replaced by this one are also rescheduled.
    pub static MOVE_SHOWTIME: Endpoint<ShowtimeId, RescheduleInput, ShowtimeBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/move")
            .for_organisation(Scope::Sales)
            .audited_as("move")
            .takes_idempotency_key()
            .takes_if_match()
            .takes(|| json!({"startsAt": "2027-04-10T18:30:00Z", "reason": "The singer is ill."}))
            .returns(200, "The updated showtime")
            .errors(&[Code::OutOfBounds, Code::VenueTaken, Code::ShowtimeCanceled, Code::Replaced, Code::InUse]);

    /// Lists your organisation's unfinished changes.
    ///
    /// A change that was interrupted after its first step is finished automatically.
    pub static LIST_JOBS: Endpoint<(), (), JobList> =
        Endpoint::get("/api/v1/jobs").for_organisation(Scope::Shows).returns(200, "The jobs");

    /// Changes prices, up to 100 times.
    ///
    /// Existing holds and orders keep their original prices, also for refunds.
    pub static CHANGE_PRICES: Endpoint<ShowtimeId, PricesInput, ShowtimeBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/prices")
            .for_organisation(Scope::Sales)
            .audited_as("prices")
            .takes_idempotency_key()
            .takes_if_match()
            .takes(|| json!({"prices": {"Stalls": {"amount": 4500, "currency": "EUR"}}}))
            .returns(200, "The updated showtime")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory, Code::ShowtimeCanceled, Code::AtCapacity]);

    /// Cancels a showtime permanently.
    ///
    /// The sale ends, unpaid orders are cancelled, and all others are refunded. Refunds run in the background and
    /// survive crashes.
    pub static CANCEL_SHOWTIME: Endpoint<ShowtimeId, CancelInput, RepaymentBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/cancel")
            .for_organisation(Scope::Sales)
            .audited_as("cancel-show")
            .takes_idempotency_key()
            .takes(|| json!({"reason": "A storm is coming."}))
            .returns(202, "The refund progress")
            .errors(&[Code::OutOfBounds]);

    /// Returns a showtime's refund progress.
    pub static GET_REPAYMENT: Endpoint<ShowtimeId, (), RepaymentBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/repayment")
            .for_organisation(Scope::Reports)
            .returns(200, "The refund progress");
);
