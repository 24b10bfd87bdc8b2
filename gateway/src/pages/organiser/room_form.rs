//! The fields of the forms that create and change a room, and that start a run. Times are in UTC.

use super::planner::local_time::VenueTimeZone;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::services::Room;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_api::bodies::rooms::{RoomInput, RoomMethod, RoomRunInput};
use vestibule_api::bodies::sale::AdmissionInput;
use vestibule_api::time::Time;
use vestibule_engine::{Millis, Timestamp};
use vestibule_seatlist::whole_number;

/// Errors by field, as suffixes of `form-error-`.
pub(super) type Errors = BTreeMap<String, &'static str>;

/// The prefix of the fields of a room, and of the schedule of a new run.
pub(super) const ROOM: &str = "room-";
pub(super) const RUN: &str = "run-";

fn by_field<const N: usize>(values: [(&str, String); N]) -> BTreeMap<String, String> {
    values.into_iter().map(|(name, value)| (format!("{ROOM}{name}"), value)).collect()
}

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
    by_field(values.map(|(name, value)| (name, value.to_owned())))
}

pub(super) fn saved_values(room: &Room) -> BTreeMap<String, String> {
    let (settings, sale) = (&room.record.settings, &room.sale);
    let minutes = |span: Millis| span.0.div_ceil(60_000).to_string();
    let time = |at: Option<Timestamp>| at.map(|at| VenueTimeZone::of(None).format(at)).unwrap_or_default();
    let checkbox = |is_on| if is_on { "1" } else { "" }.to_owned();
    by_field([
        ("name", settings.name.clone()),
        ("urls", settings.return_urls.join("\n")),
        ("rate", sale.admission.rate_per_minute.to_string()),
        ("visitors", sale.admission.active_max.to_string()),
        ("session", minutes(sale.admission.session_ttl)),
        ("idle", settings.idle_timeout.map(minutes).unwrap_or_default()),
        ("method", sale.method.to_string()),
        ("prequeue", time(sale.prequeue_at)),
        ("opens", time(sale.opens_at)),
        ("closes", time(sale.closes_at)),
        ("fail-open", checkbox(settings.fails_open)),
        ("bind", checkbox(settings.binds_address)),
        ("total", minutes(sale.hold_total_max)),
        ("renew", checkbox(room.options.renew_on_activity)),
        ("cross-site", checkbox(room.options.cross_site_cookie)),
        ("auto-admit", checkbox(room.options.auto_admit)),
    ])
}

/// Reads the fields with one prefix, and collects their errors.
struct Fields<'a> {
    form: &'a Form,
    prefix: &'static str,
    errors: Errors,
}

impl<'a> Fields<'a> {
    /// A field's text, unless it equals the saved value. A colleague's change to another field is thus kept.
    fn edited(&self, name: &str) -> Option<&'a str> {
        let (text, was) = (self.form.text(&format!("{}{name}", self.prefix)), format!("was-{}{name}", self.prefix));
        let is_saved = self.form.has(&was) && text.split_whitespace().eq(self.form.text(&was).split_whitespace());
        (!is_saved).then_some(text)
    }

    /// Parses an edited field. `Some(None)` if it is empty.
    fn parsed<T>(&mut self, name: &str, error: &'static str, parse: impl Fn(&str) -> Option<T>) -> Option<Option<T>> {
        let text = self.edited(name)?;
        let value = parse(text);
        if value.is_none() && !text.is_empty() {
            self.errors.insert(format!("{}{name}", self.prefix), error);
        }
        Some(value)
    }

    fn number(&mut self, name: &str) -> Option<Option<u32>> {
        self.parsed(name, "number", whole_number)
    }

    fn time(&mut self, name: &str) -> Option<Option<Time>> {
        self.parsed(name, "room-time", |text| VenueTimeZone::of(None).parse(text, "", &[]).ok().map(Time))
    }

    fn method(&self) -> Option<RoomMethod> {
        self.edited("method").map(|text| if text == "draw" { RoomMethod::Draw } else { RoomMethod::Fifo })
    }

    fn finish<T>(self, input: T) -> Result<T, Errors> {
        if self.errors.is_empty() { Ok(input) } else { Err(self.errors) }
    }
}

pub(super) fn parse_room(form: &Form) -> Result<RoomInput, Errors> {
    let mut fields = Fields { form, prefix: ROOM, errors: Errors::new() };
    let secs = |minutes: u32| u64::from(minutes) * 60;
    let mut input = RoomInput::default();
    // The off switch is a form of its own.
    if form.has("enabled") {
        input.enabled = Some(form.text("enabled") == "1");
        return Ok(input);
    }
    input.name = fields.edited("name").map(str::to_owned);
    input.return_urls = fields.edited("urls").map(|text| text.split_whitespace().map(str::to_owned).collect());
    // An empty limit becomes 0, which is refused as out of bounds.
    let [rate_per_minute, max_active, session] =
        ["rate", "visitors", "session"].map(|name| fields.number(name).map(Option::unwrap_or_default));
    input.admission =
        Some(AdmissionInput { rate_per_minute, max_active, session_seconds: session.map(secs), claim_seconds: None });
    input.idle_seconds = fields.number("idle").map(|minutes| minutes.map(secs));
    (input.method, input.prequeue_at) = (fields.method(), fields.time("prequeue"));
    (input.opens_at, input.closes_at) = (fields.time("opens").flatten(), fields.time("closes").flatten());
    [input.fail_open, input.bind_address, input.renew_on_activity, input.cross_site_cookie, input.auto_admit] =
        ["fail-open", "bind", "renew", "cross-site", "auto-admit"]
            .map(|name| fields.edited(name).map(|text| !text.is_empty()));
    // These are the defaults of a new room. Left out, they also let a cluster that is being upgraded create it.
    if !form.has("was-room-name") {
        for option in [&mut input.renew_on_activity, &mut input.cross_site_cookie, &mut input.auto_admit] {
            option.take_if(|is_on| *is_on);
        }
    }
    input.session_total_seconds = fields.number("total").flatten().map(secs);
    fields.finish(input)
}

pub(super) fn parse_run(form: &Form) -> Result<RoomRunInput, Errors> {
    let mut fields = Fields { form, prefix: RUN, errors: Errors::new() };
    let mut input = RoomRunInput::default();
    (input.method, input.prequeue_at) = (fields.method(), fields.time("prequeue").flatten());
    (input.opens_at, input.closes_at) = (fields.time("opens").flatten(), fields.time("closes").flatten());
    fields.finish(input)
}

/// Attributes a refusal to a field. Any other problem is returned as it is.
pub(super) fn to_errors(problem: Problem, prefix: &str) -> Result<Errors, Problem> {
    let (name, error) = match problem.member("field").and_then(|field| field.as_str()) {
        _ if problem.code() == Code::LimitReached => ("name", "full"),
        Some("name") => ("name", "room-name"),
        Some("returnUrls") => ("urls", "room-urls"),
        Some("admission.ratePerMinute") => ("rate", "number"),
        Some("admission.maxActive") => ("visitors", "number"),
        Some("admission.sessionSeconds") => ("session", "number"),
        Some("sessionTotalSeconds") => ("total", "number"),
        Some("idleSeconds") => ("idle", "number"),
        Some("method") => ("method", "room-method"),
        Some("prequeueAt") => ("prequeue", "room-start"),
        Some("opensAt") => ("opens", "room-start"),
        Some("closesAt") => ("closes", "room-end"),
        _ => return Err(problem),
    };
    Ok(Errors::from([(format!("{prefix}{name}"), error)]))
}
