//! The operations for runs, presales and festivals.

use super::call::{Call, Group, call, number, text};
use crate::bodies::drafts::DraftBody;
use crate::bodies::runs::{
    CopySettingsInput, CorrectionInput, DifferenceList, EntryWindowList, EntryWindowsInput, PhasesBody, PhasesInput,
    RepeatInput, TimeZoneInput,
};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[Group {
    name: "Runs, presales and festivals",
    about: "Changes for several dates, scheduled changes of a sale, and tickets for certain days.",
    calls: runs,
}];

fn runs() -> Vec<Call> {
    let phase = json!({"name": "General sale", "startsAt": "2027-03-01T09:00:00Z", "entry": {"admits": "anybody"}});
    let window = json!({"from": "2027-03-13T12:00:00Z", "until": "2027-03-14T04:00:00Z", "categories": ["Stalls"]});
    vec![
        call("repeatDates", "POST /showtimes/{showtime}/repeat", "Adds dates to a draft by a rule.")
            .about("Each date of the draft repeats at the same local time. A draft has at most 100 dates.")
            .takes_idempotency_key()
            .takes::<RepeatInput>(json!({"weekdays": [2, 3, 4, 5, 6], "lastDay": "2027-04-03"}))
            .returns::<DraftBody>(200, "The draft")
            .errors(&[Code::OutOfBounds, Code::AlreadyOnSale, Code::VersionMismatch]),
        call(
            "listDifferences",
            "GET /showtimes/{showtime}/differences",
            "Compares a showtime with its event's other dates.",
        )
        .about("This is the preview of `copySettings`. Past and cancelled dates are left out.")
        .paged_as("How many dates are compared. The default and the maximum are 999.")
        .returns::<DifferenceList>(200, "The settings that differ"),
        call(
            "copySettings",
            "POST /showtimes/{showtime}/copy-settings",
            "Applies settings to other dates of the event.",
        )
        .about("It is refused if a value has changed since the preview. Repeating it changes nothing.")
        .query("limit", number(0, u32::MAX), "The `limit` of the preview.")
        .query("cursor", text(), "The `cursor` of the preview.")
        .takes::<CopySettingsInput>(json!({"settings": {"price:Stalls": "5f0c6e1d2b7a9c34"}, "showtimeIds": []}))
        .returns::<DifferenceList>(200, "The chosen settings that still differ on one of these dates")
        .returns::<DifferenceList>(
            202,
            "The change is stored, and `items` is empty. While `running` is true, a job is applying it",
        )
        .errors(&[Code::OutOfBounds, Code::VersionMismatch, Code::AtCapacity, Code::InUse]),
        call("getPhases", "GET /showtimes/{showtime}/phases", "Returns the current and upcoming phases of a sale.")
            .returns::<PhasesBody>(200, "The phases"),
        call("setPhases", "POST /showtimes/{showtime}/phases", "Replaces the upcoming phases of a sale.")
            .about(
                "Buyers keep their places and their eligibility, and holds keep their prices. There is no second draw.",
            )
            .takes::<PhasesInput>(json!({"currentName": "Presale", "upcoming": [phase]}))
            .returns::<PhasesBody>(200, "The phases")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory, Code::ShowtimeCanceled, Code::AtCapacity]),
        call(
            "listEntryWindows",
            "GET /showtimes/{showtime}/entry-windows",
            "Returns a showtime's end and entry windows.",
        )
        .returns::<EntryWindowList>(200, "The windows"),
        call("setEntryWindows", "POST /showtimes/{showtime}/entry-windows", "Replaces the entry windows.")
            .about("Each window admits a pass anew. Windows apply to sold passes too, and move with the showtime.")
            .takes::<EntryWindowsInput>(json!({"items": [window]}))
            .returns::<EntryWindowList>(200, "The windows")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory]),
        call(
            "correctPlan",
            "POST /venues/{venue}/corrections",
            "Corrects the plan for all current and future showtimes.",
        )
        .about("A seat that is held or sold on one of those dates can be marked, but not removed or recategorised.")
        .takes::<CorrectionInput>(json!({"seats": ["Stalls-A-1"], "accessibility": ["wheelchair"]}))
        .returns_empty(204, "The plan is corrected")
        .returns_empty(202, "A job is correcting the remaining dates")
        .errors(&[
            Code::OutOfBounds,
            Code::NoSuchSeat,
            Code::NoSuchCategory,
            Code::VersionMismatch,
            Code::AtCapacity,
        ]),
        call(
            "correctTimeZone",
            "POST /venues/{venue}/time-zone",
            "Changes a venue's time zone, and keeps local times.",
        )
        .about(
            "Starts and deadlines move to other instants, whereas `PATCH /venues/{venue}` keeps the instants. \
             It is refused if the venue has more than 1,000 current showtimes.",
        )
        .takes::<TimeZoneInput>(json!({"timeZone": "Europe/London"}))
        .returns_empty(204, "The time zone is corrected")
        .errors(&[Code::OutOfBounds, Code::UnknownTimeZone, Code::VersionMismatch, Code::AtCapacity]),
    ]
}
