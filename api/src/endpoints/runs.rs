//! The endpoints for runs.

use crate::bodies::drafts::DraftBody;
use crate::bodies::runs::{
    CopySettingsInput, CorrectionInput, DifferenceList, EntryWindowList, EntryWindowsInput, PhasesBody, PhasesInput,
    RepeatInput, TimeZoneInput,
};
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, Text};
use crate::endpoint::{Endpoint, Tag, endpoints, query};
use crate::ids::{ShowtimeId, VenueId};
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag {
    name: "Runs, presales and festivals",
    about: "Changes for several dates, scheduled changes of a sale, and tickets for certain days.",
};

endpoints!(
    /// Adds dates to a draft by a rule.
    ///
    /// Each date of the draft repeats at the same local time. A draft has at most 100 dates.
    pub static REPEAT_DATES: Endpoint<ShowtimeId, RepeatInput, DraftBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/repeat")
            .for_organisation(Scope::Sales)
            .audited_as("draft")
            .takes_idempotency_key()
            .takes(|| json!({"weekdays": [2, 3, 4, 5, 6], "lastDay": "2027-04-03"}))
            .returns(200, "The draft")
            .errors(&[Code::OutOfBounds, Code::AlreadyOnSale, Code::VersionMismatch]);

    /// Compares a showtime with its event's other dates.
    ///
    /// This is the preview of `copySettings`. Past and cancelled dates are left out.
    pub static LIST_DIFFERENCES: Endpoint<ShowtimeId, (), DifferenceList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/differences")
            .for_organisation(Scope::Sales)
            .parameters(&[query(
                "limit",
                Number(0, u32::MAX),
                "How many dates are compared. The default and the maximum are 999.",
            )])
            .with_cursor()
            .returns(200, "The settings that differ");

    /// Applies settings to other dates of the event.
    ///
    /// It is refused if a value has changed since the preview. Repeating it changes nothing.
    pub static COPY_SETTINGS: Endpoint<ShowtimeId, CopySettingsInput, DifferenceList> =
        Endpoint::post("/api/v1/showtimes/{showtime}/copy-settings")
            .for_organisation(Scope::Sales)
            .audited_as("other-dates")
            .parameters(&[
                query("limit", Number(0, u32::MAX), "The `limit` of the preview."),
                query("cursor", Text, "The `cursor` of the preview."),
            ])
            .takes(|| json!({"settings": {"price:Stalls": "5f0c6e1d2b7a9c34"}, "showtimeIds": []}))
            .returns(200, "The chosen settings that still differ on one of these dates")
            .returns(202, "The change is stored, and `items` is empty. While `running` is true, a job is applying it")
            .errors(&[Code::OutOfBounds, Code::VersionMismatch, Code::AtCapacity, Code::InUse]);

    /// Returns the current and upcoming phases of a sale.
    pub static GET_PHASES: Endpoint<ShowtimeId, (), PhasesBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/phases").for_anybody().returns(200, "The phases");

    /// Replaces the upcoming phases of a sale.
    ///
    /// Buyers keep their places and their eligibility, and holds keep their prices. There is no second draw.
    pub static SET_PHASES: Endpoint<ShowtimeId, PhasesInput, PhasesBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/phases")
            .for_organisation(Scope::Sales)
            .audited_as("phases")
            .takes(set_phases_example)
            .returns(200, "The phases")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory, Code::ShowtimeCanceled, Code::AtCapacity]);

    /// Returns a showtime's end and entry windows.
    pub static LIST_ENTRY_WINDOWS: Endpoint<ShowtimeId, (), EntryWindowList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/entry-windows").for_anybody().returns(200, "The windows");

    /// Replaces the entry windows.
    ///
    /// Each window admits a pass anew. Windows apply to sold passes too, and move with the showtime.
    pub static SET_ENTRY_WINDOWS: Endpoint<ShowtimeId, EntryWindowsInput, EntryWindowList> =
        Endpoint::post("/api/v1/showtimes/{showtime}/entry-windows")
            .for_organisation(Scope::Sales)
            .audited_as("entry-days")
            .takes(set_entry_windows_example)
            .returns(200, "The windows")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory]);

    /// Corrects the plan for all current and future showtimes.
    ///
    /// A seat that is held or sold on one of those dates can be marked, but not removed or recategorised.
    pub static CORRECT_PLAN: Endpoint<VenueId, CorrectionInput, ()> =
        Endpoint::post("/api/v1/venues/{venue}/corrections")
            .for_organisation(Scope::Sales)
            .audited_as("correct-plan")
            .takes(|| json!({"seats": ["Stalls-A-1"], "accessibility": ["wheelchair"]}))
            .returns_empty(204, "The plan is corrected")
            .returns_empty(202, "A job is correcting the remaining dates")
            .errors(&[
                Code::OutOfBounds,
                Code::NoSuchSeat,
                Code::NoSuchCategory,
                Code::VersionMismatch,
                Code::AtCapacity,
            ]);

    /// Changes a venue's time zone, and keeps local times.
    ///
    /// Starts and deadlines move to other instants, whereas `PATCH /venues/{venue}` keeps the instants. It is refused
    /// if the venue has more than 1,000 current showtimes.
    pub static CORRECT_TIME_ZONE: Endpoint<VenueId, TimeZoneInput, ()> =
        Endpoint::post("/api/v1/venues/{venue}/time-zone")
            .for_organisation(Scope::Sales)
            .audited_as("venue")
            .takes(|| json!({"timeZone": "Europe/London"}))
            .returns_empty(204, "The time zone is corrected")
            .errors(&[Code::OutOfBounds, Code::UnknownTimeZone, Code::VersionMismatch, Code::AtCapacity]);
);

fn set_phases_example() -> Value {
    json!({
        "currentName": "Presale",
        "upcoming": [{"name": "General sale", "startsAt": "2027-03-01T09:00:00Z", "entry": {"admits": "anybody"}}],
    })
}

fn set_entry_windows_example() -> Value {
    json!({"items": [{"from": "2027-03-13T12:00:00Z", "until": "2027-03-14T04:00:00Z", "categories": ["Stalls"]}]})
}
