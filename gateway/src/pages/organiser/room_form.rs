//! The fields of the forms that create and change a room, and that start a run. Times are in UTC.

use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::services::Room;
use std::collections::BTreeMap;
use url::Url;
use vestibule_api::Code;
use vestibule_api::bodies::rooms::{RoomInput, RoomMethod, RoomRunInput};
use vestibule_api::bodies::sale::AdmissionInput;
use vestibule_api::time::Time;
use vestibule_engine::{Millis, Timestamp};
use vestibule_seatlist::whole_number;

/// The prefix of the fields of a room, and of the schedule of a new run.
pub(super) const ROOM: &str = "room-";
pub(super) const RUN: &str = "run-";

/// The values of a new room.
pub(super) fn default_values() -> BTreeMap<String, String> {
    let values = [
        ("rate", "600"),
        ("visitors", "500"),
        ("session", "30"),
        ("idle", "5"),
        ("fail-open", "1"),
        ("renew", "1"),
        ("cross-site", "1"),
        ("auto-admit", "1"),
    ];
    values.map(|(name, value)| (format!("{ROOM}{name}"), value.to_owned())).into()
}

pub(super) fn fields(room: &Room) -> Vec<Field> {
    let settings = &room.record.settings;
    let sale = &room.sale;
    let minutes = |span: Millis| span.0.div_ceil(60_000).to_string();
    let text = |name: &str, value: &str| Field::text(&format!("{ROOM}{name}"), value);
    let checkbox = |name: &str, is_ticked| Field::checkbox(&format!("{ROOM}{name}"), is_ticked);
    let time = |name: &str, at: Option<Timestamp>| {
        Field::time(&format!("{ROOM}{name}"), &at.map(|at| VenueTimeZone::of(None).format(at)).unwrap_or_default())
    };
    vec![
        text("name", &settings.name),
        text("urls", &settings.return_urls.join("\n")),
        text("rate", &sale.admission.rate_per_minute.to_string()),
        text("visitors", &sale.admission.active_max.to_string()),
        text("session", &minutes(sale.admission.session_ttl)),
        text("idle", &settings.idle_timeout.map(minutes).unwrap_or_default()),
        text("method", &sale.method.to_string()).shown_as_key(&format!("room-method-{}", sale.method)),
        time("prequeue", sale.prequeue_at),
        time("opens", sale.opens_at),
        time("closes", if room.is_open_ended() { None } else { sale.closes_at }),
        checkbox("fail-open", settings.fails_open),
        checkbox("bind", settings.binds_address),
        text("total", &minutes(sale.hold_total_max)),
        checkbox("renew", room.options.renew_on_activity),
        checkbox("cross-site", room.options.cross_site_cookie),
        checkbox("auto-admit", room.options.auto_admit),
    ]
}

/// The form with its return URLs spelled as they would be saved.
pub(super) fn normalise_room(form: &Form) -> Form {
    form.clone().normalised(&format!("{ROOM}urls"), |text| {
        let urls: Option<Vec<String>> =
            text.split_whitespace().map(|it| Url::parse(it).ok().map(String::from)).collect();
        Some(urls?.join("\n"))
    })
}

fn read_number(reader: &mut FormReader<'_>, name: &str) -> Option<Option<u32>> {
    reader.edited(name, "number", whole_number)
}

/// An empty limit becomes 0, which is refused as out of bounds.
fn read_limit(reader: &mut FormReader<'_>, name: &str) -> Option<u32> {
    read_number(reader, name).map(Option::unwrap_or_default)
}

fn read_time(reader: &mut FormReader<'_>, name: &str) -> Option<Option<Time>> {
    reader.edited(name, "room-time", |text| VenueTimeZone::of(None).parse_earlier(text).map(Time::from))
}

fn read_method(reader: &FormReader<'_>) -> Option<RoomMethod> {
    reader.edited_text("method").map(|text| if text == "draw" { RoomMethod::Draw } else { RoomMethod::Fifo })
}

/// Reads the edited fields.
pub(super) fn parse_room(form: &Form) -> Result<RoomInput, FieldErrors> {
    let mut input = RoomInput::default();
    let mut reader = FormReader::with_prefix(form, ROOM);
    let secs = |minutes: u32| u64::from(minutes) * 60;
    input.name = reader.edited_text("name");
    input.return_urls = reader.edited_text("urls").map(|text| text.split_whitespace().map(str::to_owned).collect());
    input.admission = Some(AdmissionInput {
        rate_per_minute: read_limit(&mut reader, "rate"),
        max_active: read_limit(&mut reader, "visitors"),
        session_seconds: read_limit(&mut reader, "session").map(secs),
        claim_seconds: None,
    });
    input.idle_seconds = read_number(&mut reader, "idle").map(|minutes| minutes.map(secs));
    input.session_total_seconds = read_number(&mut reader, "total").flatten().map(secs);
    input.method = read_method(&reader);
    input.prequeue_at = read_time(&mut reader, "prequeue");
    input.opens_at = read_time(&mut reader, "opens").flatten();
    input.closes_at = read_time(&mut reader, "closes");
    input.fail_open = reader.edited_checkbox("fail-open");
    input.bind_address = reader.edited_checkbox("bind");
    input.renew_on_activity = reader.edited_checkbox("renew");
    input.cross_site_cookie = reader.edited_checkbox("cross-site");
    input.auto_admit = reader.edited_checkbox("auto-admit");
    reader.finish(input)
}

pub(super) fn parse_new_room(form: &Form) -> Result<RoomInput, FieldErrors> {
    let mut input = parse_room(form)?;
    // These are the defaults of a new room. Left out, they also let a cluster that is being upgraded create it.
    for option in [&mut input.renew_on_activity, &mut input.cross_site_cookie, &mut input.auto_admit] {
        option.take_if(|is_on| *is_on);
    }
    Ok(input)
}

pub(super) fn parse_run(form: &Form) -> Result<RoomRunInput, FieldErrors> {
    let mut reader = FormReader::with_prefix(form, RUN);
    let input = RoomRunInput {
        method: read_method(&reader),
        prequeue_at: read_time(&mut reader, "prequeue").flatten(),
        opens_at: read_time(&mut reader, "opens").flatten(),
        closes_at: read_time(&mut reader, "closes").flatten(),
    };
    reader.finish(input)
}

/// Attributes a refusal to a field. Any other problem is returned as it is.
pub(super) fn to_errors(form: &Form, problem: Problem, prefix: &'static str) -> Result<FieldErrors, Problem> {
    let mut reader = FormReader::with_prefix(form, prefix);
    if problem.code() == Code::LimitReached {
        reader.reject("name", "full");
        return Ok(reader.into_errors());
    }
    let fields = [
        ("name", "name", "room-name"),
        ("returnUrls", "urls", "room-urls"),
        ("admission.ratePerMinute", "rate", "number"),
        ("admission.maxActive", "visitors", "number"),
        ("admission.sessionSeconds", "session", "number"),
        ("sessionTotalSeconds", "total", "number"),
        ("idleSeconds", "idle", "number"),
        ("method", "method", "room-method"),
        ("prequeueAt", "prequeue", "room-start"),
        ("opensAt", "opens", "room-start"),
        ("closesAt", "closes", "room-end"),
    ];
    reader.reject_refused(problem, &fields)
}
