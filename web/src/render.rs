//! Template rendering: selects each view's template and defines the functions that templates can call.

mod about;
pub(crate) mod email;
pub(crate) mod queue_banner;
mod seats;
mod timeline;

use crate::{
    Frame, Language, View, assets_url, formats, phrases, qr,
    texts::{TextError, Texts},
    times::{self, Local},
    views::{Checkout, HoldItem, Moment, OrganiserDetails, PageDetails, PlanStep, Problem, QueueViewState, Seats},
};
use fluent_bundle::FluentArgs;
use minijinja::{
    AutoEscape, Environment, Error, ErrorKind, HtmlEscape, State, UndefinedBehavior, Value, context,
    value::{Kwargs, Serde, ValueKind},
};
use qrcode::EcLevel;
use rust_embed::RustEmbed;
use std::{
    fmt::Write,
    sync::{Arc, LazyLock},
};

/// The `Content-Security-Policy` of all pages: only our own files, no inline scripts or styles, and no framing by other
/// sites.
pub const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; \
     connect-src 'self'; frame-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// A page could not be rendered. This is always a bug, never caused by the visitor.
#[derive(Debug, Clone, thiserror::Error)]
#[error("failed to render page: {0}")]
pub struct RenderError(String);

/// Renders a view as a complete HTML page.
pub fn render(view: &View, frame: &Frame) -> Result<String, RenderError> {
    render_page(view, frame, &PageDetails::default())
}

/// Like [`render`], with optional [`PageDetails`].
pub fn render_page(view: &View, frame: &Frame, details: &PageDetails) -> Result<String, RenderError> {
    let template =
        environment_for(language_of(view, frame))?.get_template(template(view, details)).map_err(RenderError::new)?;
    template.render(context(view, frame, details)).map_err(RenderError::new)
}

/// Looks up a message without variables, such as a column header of an export.
pub fn word(id: &str, language: Language) -> Result<String, RenderError> {
    environment_for(language)?.render_str("{{ t(id) }}", context! { id }).map_err(RenderError::new)
}

impl RenderError {
    fn new(error: Error) -> Self {
        Self(format!("{error:#}"))
    }
}

#[derive(RustEmbed)]
#[folder = "templates"]
struct Files;

/// Templates are parsed once for each language, together with its texts.
static ENVIRONMENTS: LazyLock<[(Language, Result<Environment<'static>, RenderError>); 2]> =
    LazyLock::new(|| Language::OFFERED.map(|language| (language, environment(language))));

fn template(view: &View, details: &PageDetails) -> &'static str {
    if let Some(page) = &details.waitlist.page {
        return page.template();
    }
    if let Some(page) = &details.organiser.counter {
        return page.template();
    }
    match view {
        _ if details.room_exit.is_some() => "room-exit.html",
        View::Home(_) => "home.html",
        View::Event(_) => "event.html",
        View::Line(_) => "queue.html",
        View::Draw(_) => "draw.html",
        View::Seats(_) => "seats.html",
        View::Checkout(_) => "checkout.html",
        View::Order(_) => "order.html",
        View::Tickets(_) => "tickets.html",
        View::Place(_) => details.ticket.passes.page.as_ref().map_or("device-transfer.html", |page| page.template()),
        View::SignIn(_) => "organiser/sign-in.html",
        View::Evenings(_) if details.rooms.as_ref().is_some_and(|page| page.setup.is_some()) => {
            "organiser/rooms/room.html"
        }
        View::Evenings(_) if details.organiser.cash_up.is_some() => "organiser/finance/cash-up.html",
        View::Evenings(_) if details.rooms.is_some() => "organiser/rooms/list.html",
        View::Evenings(_) if details.organiser.statistics.showtime.is_some() => "organiser/statistics.html",
        View::Evenings(_) if details.organiser.statistics.comparison.is_some() => "organiser/comparison.html",
        View::Evenings(_) if details.organiser.check_in.arrivals.is_some() => "organiser/check-in.html",
        View::Evenings(_) if details.organiser.check_in.scanner.is_some() => "scanner.html",
        View::Evenings(_) => {
            details.organiser.settings.as_ref().map_or("organiser/showtimes.html", |page| page.template())
        }
        View::Console(_) => "organiser/console.html",
        View::FoundOrders(_) => "organiser/orders.html",
        View::HouseOrder(_) => "organiser/order.html",
        View::RefundQuestion(_) => "organiser/refund.html",
        View::SalesReport(_) => "organiser/report.html",
        View::GuestList(_) => "organiser/guests.html",
        View::KeptSeats(_) => "organiser/blocked-seats.html",
        View::SaleTerms(_) => "organiser/sale.html",
        View::Problem(_) => "problem.html",
        View::Cluster(_) => "cluster.html",
        View::Api(_) => "api.html",
        View::Canceled(_) => "canceled.html",
        View::ChangeShow(_) => "organiser/change.html",
        View::DescribeShow(_) if details.organiser.change.pricing.is_some() => "organiser/pricing.html",
        View::DescribeShow(_) => "organiser/about.html",
        View::Sandbox(_) => "sandbox.html",
        View::PaidElsewhere(_) => "paid-elsewhere.html",
        View::Money(_) => "organiser/finance/ledger.html",
        View::Statement(_) => "organiser/finance/statement.html",
        View::Payout(_) => "organiser/finance/payout.html",
        View::Post(_) if details.is_branding_page => "organiser/branding.html",
        View::Post(page) => page.template(),
        View::People(page) => page.template(),
        View::Planner(planner) => match planner.now {
            PlanStep::Show(_) => "organiser/plan/show.html",
            PlanStep::House(_) => "organiser/plan/venue.html",
            PlanStep::Prices(_) => "organiser/plan/prices.html",
            PlanStep::Schedule(_) => "organiser/plan/schedule.html",
            PlanStep::Limits(_) => "organiser/plan/limits.html",
            PlanStep::Review(_) => "organiser/plan/review.html",
        },
    }
}

/// The API reference is always in English.
fn language_of(view: &View, frame: &Frame) -> Language {
    if matches!(view, View::Api(_)) { Language::English } else { frame.language }
}

fn environment_for(language: Language) -> Result<&'static Environment<'static>, RenderError> {
    let (_, pages) = ENVIRONMENTS.iter().find(|(offered, _)| *offered == language).unwrap_or(&ENVIRONMENTS[0]);
    pages.as_ref().map_err(Clone::clone)
}

/// Builds the template context: the values that all templates share, plus view-specific ones.
fn context(view: &View, frame: &Frame, details: &PageDetails) -> Value {
    // Browsers interpret a path such as `//host` as a URL on another host.
    let path = match frame.path.as_bytes() {
        [b'/', b'/' | b'\\', ..] => "/",
        [b'/', ..] => &frame.path,
        _ => "/",
    };
    let here = format!("{path}{}", if path.contains('?') { '&' } else { '?' });
    let renew = (!frame.still).then(|| auto_refresh(view, frame, path)).flatten();
    let held: &[HoldItem] = match view {
        View::Seats(Seats { hold: Some(hold), .. }) | View::Checkout(Checkout { hold, .. }) => &hold.items,
        _ => &[],
    };
    let seller =
        details.about.seller.as_ref().map(|seller| Frame { house: Some(seller.name.clone()), ..frame.clone() });
    context! {
        view => serialise_view(view),
        frame => Serde(seller.as_ref().unwrap_or(frame)),
        details => Serde(details),
        page => organiser_page(view, &details.organiser),
        in_room => details.room.is_some(),
        path,
        here,
        renew,
        again => (!frame.still).then_some(path),
        quantity => quantity(held),
        list => match view {
            View::Seats(seats) => seats::context(seats, path),
            View::HouseOrder(order) => Value::from(Serde(&timeline::entries(order, &details.organiser.order))),
            _ => Value::UNDEFINED,
        },
    }
}

/// Serialises the details of the current organiser page only, so that other pages avoid the cost.
fn organiser_page(view: &View, details: &OrganiserDetails) -> Value {
    match view {
        View::Console(_) => Serde(&details.console).into(),
        View::SaleTerms(_) => Serde(&details.terms).into(),
        View::KeptSeats(_) => Serde(&details.blocked_seats).into(),
        View::FoundOrders(_) => Serde(&details.order_list).into(),
        View::HouseOrder(_) => Serde(&details.order).into(),
        View::Statement(_) => Serde(&details.statement).into(),
        View::GuestList(_) => Serde(&details.guest_list).into(),
        View::People(page) if matches!(page.topic, crate::views::Topic::Log { .. }) => Serde(&details.audit_log).into(),
        View::SalesReport(_) => Serde(&details.report).into(),
        View::Money(_) => Serde(&details.finance).into(),
        View::Evenings(_) if details.cash_up.is_some() => Serde(&details.cash_up).into(),
        View::Evenings(_) if details.counter.is_some() => Serde(&details.counter).into(),
        View::Evenings(_) if details.check_in.arrivals.is_some() => Serde(&details.check_in.arrivals).into(),
        View::Evenings(_) if details.check_in.scanner.is_some() => Serde(&details.check_in.scanner).into(),
        View::Evenings(_) if details.settings.is_some() => Serde(&details.settings).into(),
        View::Evenings(_) => Serde(&details.statistics).into(),
        View::ChangeShow(_) => Serde(&details.change).into(),
        View::DescribeShow(_) if details.change.pricing.is_some() => Serde(&details.change.pricing).into(),
        View::Planner(_) => Serde(&details.planner).into(),
        View::Post(crate::views::NotificationsPage::Messages { .. }) => {
            context! { recipients => Serde(&details.message_recipients) }
        }
        _ => Value::UNDEFINED,
    }
}

fn serialise_view(view: &View) -> Value {
    match view {
        View::Home(view) => Serde(view).into(),
        View::Event(view) => Serde(view).into(),
        View::Line(view) => Serde(view).into(),
        View::Draw(view) => Serde(view).into(),
        View::Seats(view) => Serde(view).into(),
        View::Checkout(view) => Serde(view).into(),
        View::Order(view) => Serde(view).into(),
        View::Tickets(view) => Serde(view).into(),
        View::Place(view) => Serde(view).into(),
        View::SignIn(view) => Serde(view).into(),
        View::Evenings(view) => Serde(view).into(),
        View::Console(view) => Serde(view).into(),
        View::FoundOrders(view) => Serde(view).into(),
        View::HouseOrder(view) => Serde(view).into(),
        View::RefundQuestion(view) => Serde(view).into(),
        View::SalesReport(view) => Serde(view).into(),
        View::GuestList(view) => Serde(view).into(),
        View::KeptSeats(view) => Serde(view).into(),
        View::SaleTerms(view) => Serde(view).into(),
        View::Problem(view) => Serde(view).into(),
        View::Cluster(view) => Serde(view).into(),
        View::Api(view) => Serde(view).into(),
        View::Canceled(view) => Serde(view).into(),
        View::ChangeShow(view) => Serde(view).into(),
        View::DescribeShow(view) => Serde(view).into(),
        View::Planner(view) => Serde(view).into(),
        View::Sandbox(view) => Serde(view).into(),
        View::PaidElsewhere(view) => Serde(view).into(),
        View::Money(view) => Serde(view).into(),
        View::Statement(view) => Serde(view).into(),
        View::Payout(view) => Serde(view).into(),
        View::Post(view) => Serde(view).into(),
        View::People(view) => Serde(view).into(),
    }
}

/// The delay and URL of a page's automatic refresh when scripts are disabled.
fn auto_refresh(view: &View, frame: &Frame, path: &str) -> Option<Value> {
    let (seconds, path) = match view {
        View::Problem(Problem::PaymentUnknown { order_href, retry_after }) => (Some(*retry_after), order_href.as_str()),
        View::Problem(Problem::TooMany { retry_after } | Problem::Unavailable { retry_after }) => {
            (Some(*retry_after), path)
        }
        View::Line(line) => match line.stand {
            QueueViewState::Lost { retry_after, .. } => (Some(retry_after), path),
            _ => (frame.renew_after, path),
        },
        _ => (frame.renew_after, path),
    };
    seconds.map(|seconds| context! { seconds => seconds.max(1), path })
}

fn quantity(items: &[HoldItem]) -> u32 {
    let each = items.iter().map(|item| match item {
        HoldItem::Seat { .. } => 1,
        HoldItem::Places { quantity, .. } => *quantity,
    });
    each.fold(0, u32::saturating_add)
}

fn environment(language: Language) -> Result<Environment<'static>, RenderError> {
    let texts = Arc::new(Texts::new(language).map_err(|error| RenderError(error.to_string()))?);
    let mut pages = Environment::new();
    pages.set_undefined_behavior(UndefinedBehavior::SemiStrict);
    pages.set_auto_escape_callback(|_| AutoEscape::Html);
    add_globals(&mut pages, &texts);
    add_functions(&mut pages, &texts);
    about::add_functions(&mut pages, &texts);
    for path in Files::iter() {
        let source = Files::get(&path).and_then(|file| String::from_utf8(file.data.into_owned()).ok());
        let source = source.ok_or_else(|| RenderError(format!("{path} is not valid UTF-8")))?;
        pages.add_template_owned(path.into_owned(), source).map_err(RenderError::new)?;
    }
    Ok(pages)
}

/// Escapes text as HTML and wraps spans between backticks in `<code>`.
fn render_inline_code(text: &str) -> String {
    text.split('`').enumerate().fold(String::new(), |mut html, (position, part)| {
        let part = HtmlEscape(part);
        // Writing to a string cannot fail.
        let _ = if position % 2 == 1 { write!(html, "<code>{part}</code>") } else { write!(html, "{part}") };
        html
    })
}

fn add_globals(pages: &mut Environment<'static>, texts: &Texts) {
    let language = texts.language;
    pages.add_global("language", language.code());
    pages.add_global("assets", Value::from_safe_string(assets_url().to_owned()));
    let others = Language::OFFERED.into_iter().filter(|other| *other != language);
    let others = others.map(|other| context! { code => other.code(), name => other.name() });
    pages.add_global("languages", others.collect::<Value>());
}

/// The id of a message, or of its variant for rooms if the page is about a room.
fn message_id<'a>(state: &State<'_, '_>, texts: &'a Texts, id: &'a str) -> &'a str {
    texts.room_variant(id).filter(|_| state.lookup("in_room").is_some_and(|value| value.is_true())).unwrap_or(id)
}

/// Registers the template functions. Templates get messages only through `t`, so that a test can track which are used.
fn add_functions(pages: &mut Environment<'static>, texts: &Arc<Texts>) {
    let with = |texts: &Arc<Texts>| Arc::clone(texts);

    let words = with(texts);
    pages.add_function("t", move |state: &State<'_, '_>, id: &str, args: Kwargs| -> Result<Value, Error> {
        let id = message_id(state, &words, id);
        if let Some(text) = words.fixed(id) {
            return Ok(text.clone());
        }
        let mut filled = FluentArgs::new();
        for name in args.args() {
            filled.set(name.to_owned(), words.argument(&args.get::<Value>(name)?));
        }
        Ok(Value::from_safe_string(words.format_with(id, &filled)?))
    });

    let words = with(texts);
    pages.add_filter("n", move |value: i64| formats::number(value, words.language));
    let words = with(texts);
    pages.add_function("money", move |value: Value| -> Result<String, Error> {
        let amount = value.get_attr("amount")?.as_i64().ok_or_else(|| template_error("money without an amount"))?;
        Ok(formats::money(amount, value.get_attr("currency")?.as_str().unwrap_or_default(), words.language))
    });
    // `money_column(price)` keeps zero decimals, for tables and totals: `€95.00`.
    let words = with(texts);
    pages.add_function("money_column", move |value: Value| -> Result<String, Error> {
        let amount = value.get_attr("amount")?.as_i64().ok_or_else(|| template_error("money without an amount"))?;
        Ok(formats::money_column(amount, value.get_attr("currency")?.as_str().unwrap_or_default(), words.language))
    });

    pages.add_filter("code", |text: &str| Value::from_safe_string(render_inline_code(text)));

    // Whether the member viewing an organiser page has this scope.
    pages.add_function("may", |state: &State<'_, '_>, scope: &str| -> Result<bool, Error> {
        let member = state.lookup("details").unwrap_or_default().get_attr("member")?;
        Ok(member.is_none() || member.get_attr("scopes")?.try_iter()?.any(|own| own.as_str() == Some(scope)))
    });

    pages.add_function("iso", |at: Value| moment(&at).map(|at| at.iso()));
    let words = with(texts);
    pages.add_function("date", move |at: Value| moment(&at).map(|at| at.date(&words)));
    let words = with(texts);
    pages.add_function("day", move |at: Value| moment(&at).map(|at| at.day(&words)));
    let words = with(texts);
    pages.add_function("clock", move |at: Value| moment(&at).map(|at| at.clock(&words)));
    let words = with(texts);
    pages.add_function("seconds", move |at: Value| moment(&at).map(|at| at.seconds(&words)));
    // For deadlines, and for readers who may be elsewhere: `05:43 CET`, `Sat 13 March 2027, 05:43 CET` and `CET`.
    let words = with(texts);
    pages.add_function("zoned_clock", move |at: Value| moment(&at).map(|at| at.zoned_clock(&words)));
    let words = with(texts);
    pages.add_function("zoned_date", move |at: Value| moment(&at).map(|at| at.zoned_date(&words)));
    let words = with(texts);
    pages.add_function("zone_name", move |at: Value| moment(&at).map(|at| at.zone_name(&words)));
    // Omits the date for times that are today.
    let words = with(texts);
    pages.add_function("when", move |at: Value, seconds: Option<u64>| -> Result<String, Error> {
        let at = moment(&at)?;
        Ok(if seconds.is_some_and(|seconds| at.is_same_day(seconds)) { at.clock(&words) } else { at.date(&words) })
    });
    let words = with(texts);
    pages.add_function(
        "opening",
        move |state: &State<'_, '_>, at: Value, seconds: Option<u64>| -> Result<Value, Error> {
            let at = moment(&at)?;
            let id = if seconds.is_some_and(|seconds| at.is_same_day(seconds)) {
                "queue-opens-today"
            } else {
                "queue-opens-later"
            };
            let parts = [("clock", at.clock(&words)), ("day", at.day(&words))].into_iter().collect();
            Ok(Value::from_safe_string(words.format_with(message_id(state, &words, id), &parts)?))
        },
    );

    let words = with(texts);
    pages.add_function("wait", move |seconds: u64| times::format_wait(seconds, &words));
    let words = with(texts);
    pages.add_function("span", move |seconds: u64| times::format_duration(seconds, &words));
    pages.add_function("digits", times::format_countdown);
    pages.add_function("countdown", countdown);

    let words = with(texts);
    pages.add_function("names", move |names: Vec<String>| match names.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, others)) => format!("{}{}{last}", others.join(words.word("comma")), words.word("list-and")),
        None => String::new(),
    });
    pages.add_function("paragraphs", |text: &str| {
        text.split("\n\n").map(str::trim).filter(|text| !text.is_empty()).map(Value::from).collect::<Value>()
    });
    let language = texts.language;
    pages.add_function("of_file", move |text: &str| phrases::translate(text, language));
    pages.add_function("qr", |text: &str, label: Value, is_for_banks: Option<bool>| -> Result<Value, Error> {
        // The EPC standard for payment QR codes requires error correction level M.
        let level = if is_for_banks == Some(true) { EcLevel::M } else { EcLevel::L };
        let (size, path) = qr::path(text, level).ok_or_else(|| template_error("a text too long for a code"))?;
        Ok(Value::from_safe_string(format!(
            r#"<svg class="qr" viewBox="0 0 {size} {size}" role="img" aria-label="{}" shape-rendering="crispEdges"><path fill="currentColor" d="{path}"/></svg>"#,
            if label.is_safe() { label.to_string() } else { HtmlEscape(&label.to_string()).to_string() }
        )))
    });
}

/// Renders a countdown for scripts to update. `then` is the URL to load at 0, after a random jitter of up to `spread`
/// seconds. `units=true` writes `1 min 38 s` in place of `1:38`.
fn countdown(seconds: u64, args: Kwargs) -> Result<Value, Error> {
    let class = args.get::<Option<&str>>("class")?.unwrap_or("num");
    let mut html = format!(r#"<strong class="{class}" data-left="{seconds}""#);
    if let Some(then) = args.get::<Option<&str>>("then")? {
        let _ = write!(html, r#" data-then="{}""#, HtmlEscape(then));
    }
    if let Some(spread) = args.get::<Option<u32>>("spread")? {
        let _ = write!(html, r#" data-spread="{spread}""#);
    }
    let _ = if args.get::<Option<bool>>("units")? == Some(true) {
        write!(html, " data-units>{}</strong>", times::format_countdown_with_units(seconds))
    } else {
        write!(html, ">{}</strong>", times::format_countdown(seconds))
    };
    args.assert_all_used()?;
    Ok(Value::from_safe_string(html))
}

fn moment(value: &Value) -> Result<Local, Error> {
    let millis = value.get_attr("millis")?.as_i64().ok_or_else(|| template_error("a moment without a time"))?;
    let zone = value.get_attr("zone")?;
    let zone = (zone.kind() == ValueKind::String).then(|| zone.to_string());
    Ok(Local::new(&Moment { millis, zone }))
}

fn template_error(what: &'static str) -> Error {
    Error::new(ErrorKind::InvalidOperation, what)
}

impl From<TextError> for Error {
    fn from(error: TextError) -> Self {
        Self::new(ErrorKind::InvalidOperation, error.to_string())
    }
}
