//! Template rendering: selects each page's template and defines the functions that templates can call.

mod about;
pub(crate) mod email;
mod personal;
pub(crate) mod queue_banner;
mod seats;
mod timeline;

use crate::{
    Frame, Language, Page, assets_url, formats, phrases, qr,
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
pub struct RenderError(pub(crate) String);

impl Page {
    /// Renders the page as a complete HTML document.
    ///
    /// ```
    /// use vestibule_web::views::{Home, PageDetails};
    /// use vestibule_web::{Frame, Language, Page};
    ///
    /// let frame = Frame::new(Language::English, "/", "form-key");
    /// let html = Page::Home(Home::default()).render(&frame, &PageDetails::default())?;
    /// assert!(html.ends_with("</html>"));
    /// # Ok::<(), vestibule_web::RenderError>(())
    /// ```
    pub fn render(&self, frame: &Frame, details: &PageDetails) -> Result<String, RenderError> {
        let template =
            environment_for(language_of(self, frame))?.get_template(template(self)).map_err(RenderError::new)?;
        template.render(context(self, frame, details)).map_err(RenderError::new)
    }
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

static TEXTS: LazyLock<[Result<Arc<Texts>, RenderError>; 2]> = LazyLock::new(|| {
    Language::OFFERED.map(|language| Texts::new(language).map(Arc::new).map_err(|error| RenderError(error.to_string())))
});

fn texts_for(language: Language) -> Result<&'static Arc<Texts>, RenderError> {
    TEXTS[Language::OFFERED.iter().position(|offered| *offered == language).unwrap_or(0)].as_ref().map_err(Clone::clone)
}

/// Templates are parsed once for each language.
static ENVIRONMENTS: LazyLock<[(Language, Result<Environment<'static>, RenderError>); 2]> =
    LazyLock::new(|| Language::OFFERED.map(|language| (language, environment(language))));

fn template(page: &Page) -> &'static str {
    match page {
        Page::Home(_) => "home.html",
        Page::Event(_) => "event.html",
        Page::Queue(_) => "queue.html",
        Page::Draw(_) => "draw.html",
        Page::Seats(_) => "seats.html",
        Page::Checkout(_) => "checkout.html",
        Page::Order(_) => "order.html",
        Page::Tickets(_) => "tickets.html",
        Page::DeviceTransfer(_) => "device-transfer.html",
        Page::Pass(_, page) => page.template(),
        Page::Waitlist(_, page) => page.template(),
        Page::RoomExit(_) => "room-exit.html",
        Page::SignIn(_) => "organiser/sign-in.html",
        Page::ShowtimeList(_) => "organiser/showtimes.html",
        Page::Statistics(_) => "organiser/statistics.html",
        Page::Comparison(_) => "organiser/comparison.html",
        Page::CheckIn(_) => "organiser/check-in.html",
        Page::Scanner(_) => "scanner.html",
        Page::Counter(page) => page.template(),
        Page::CashUp(_) => "organiser/finance/cash-up.html",
        Page::RoomList(_) => "organiser/rooms/list.html",
        Page::Room(_) => "organiser/rooms/room.html",
        Page::Settings(page) => page.template(),
        Page::Console(_) => "organiser/console.html",
        Page::OrderList(_) => "organiser/orders.html",
        Page::OrganiserOrder(_) => "organiser/order.html",
        Page::RefundConfirmation(_) => "organiser/refund.html",
        Page::SalesReport(_) => "organiser/report.html",
        Page::GuestList(_) => "organiser/guests.html",
        Page::BlockedSeats(_) => "organiser/blocked-seats.html",
        Page::SaleSettings(_) => "organiser/sale.html",
        Page::Problem(_) => "problem.html",
        Page::Cluster(_) => "cluster.html",
        Page::ApiReference(_) => "api.html",
        Page::Canceled(_) => "canceled.html",
        Page::ChangeShowtime(_) => "organiser/change.html",
        Page::Phases(..) => "organiser/phases.html",
        Page::EntryDays(..) => "organiser/days.html",
        Page::OtherDates(..) => "organiser/dates.html",
        Page::View(view) => view.template,
        Page::Pricing(..) => "organiser/pricing.html",
        Page::EventDetails(_) => "organiser/about.html",
        Page::Sandbox(_) => "sandbox.html",
        Page::PaymentReturn(_) => "paid-elsewhere.html",
        Page::Finance(_) => "organiser/finance/ledger.html",
        Page::Statement(_) => "organiser/finance/statement.html",
        Page::Payout(_) => "organiser/finance/payout.html",
        Page::Branding(_) => "organiser/branding.html",
        Page::Notifications(page) => page.template(),
        Page::Identity(page) => page.template(),
        Page::Planner(planner) => match planner.now {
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
fn language_of(page: &Page, frame: &Frame) -> Language {
    if matches!(page, Page::ApiReference(_)) { Language::English } else { frame.language }
}

fn environment_for(language: Language) -> Result<&'static Environment<'static>, RenderError> {
    let (_, pages) = ENVIRONMENTS.iter().find(|(offered, _)| *offered == language).unwrap_or(&ENVIRONMENTS[0]);
    pages.as_ref().map_err(Clone::clone)
}

/// Builds the template context: the values that all templates share, plus page-specific ones.
fn context(page: &Page, frame: &Frame, details: &PageDetails) -> Value {
    // Browsers interpret a path such as `//host` as a URL on another host.
    let path = match frame.path.as_bytes() {
        [b'/', b'/' | b'\\', ..] => "/",
        [b'/', ..] => &frame.path,
        _ => "/",
    };
    let here = format!("{path}{}", if path.contains('?') { '&' } else { '?' });
    let renew = (!frame.still).then(|| auto_refresh(page, frame, path)).flatten();
    let held: &[HoldItem] = match page {
        Page::Seats(Seats { hold: Some(hold), .. }) | Page::Checkout(Checkout { hold, .. }) => &hold.items,
        _ => &[],
    };
    let seller =
        details.about.seller.as_ref().map(|seller| Frame { house: Some(seller.name.clone()), ..frame.clone() });
    let view = serialise_view(page);
    context! {
        frame => Serde(seller.as_ref().unwrap_or(frame)),
        details => Serde(details),
        page => page_data(page, &view, &details.organiser),
        view,
        in_room => details.room.is_some(),
        path,
        here,
        renew,
        again => (!frame.still).then_some(path),
        quantity => quantity(held),
        list => match page {
            Page::Seats(seats) => seats::context(seats, path),
            Page::OrganiserOrder(order) => Value::from(Serde(&timeline::entries(order, &details.organiser.order))),
            _ => Value::UNDEFINED,
        },
    }
}

/// The template variable `page`. Only the current page's data is serialised, so that other pages avoid the cost.
fn page_data(page: &Page, view: &Value, details: &OrganiserDetails) -> Value {
    match page {
        Page::Pass(_, page) => Serde(page).into(),
        Page::Waitlist(_, page) => Serde(page).into(),
        Page::Phases(_, page) | Page::EntryDays(_, page) | Page::OtherDates(_, page) => Serde(page).into(),
        Page::Pricing(_, page) => Serde(page).into(),
        Page::CheckIn(_) | Page::CashUp(_) => view.clone(),
        Page::Counter(_) => context! { cash_before => details.exchange_cash_before, ..view.clone() },
        Page::RefundConfirmation(_) => context! { transfers => Serde(&details.refund_transfers) },
        Page::Scanner(_) => context! { scanner => Serde(&details.scanner), ..view.clone() },
        Page::Settings(_) => context! { correction => Serde(&details.plan_correction), ..view.clone() },
        Page::Console(_) => Serde(&details.console).into(),
        Page::SaleSettings(_) => Serde(&details.terms).into(),
        Page::BlockedSeats(_) => Serde(&details.blocked_seats).into(),
        Page::OrderList(_) => Serde(&details.order_list).into(),
        Page::OrganiserOrder(_) => Serde(&details.order).into(),
        Page::Statement(_) => Serde(&details.statement).into(),
        Page::GuestList(_) => Serde(&details.guest_list).into(),
        Page::Identity(page) if matches!(page.topic, crate::views::Topic::Log { .. }) => {
            Serde(&details.audit_log).into()
        }
        Page::Identity(page) if matches!(page.topic, crate::views::Topic::Privacy { .. }) => {
            Serde(&details.erasure).into()
        }
        Page::SalesReport(_) => Serde(&details.report).into(),
        Page::Finance(_) => Serde(&details.finance).into(),
        Page::Statistics(_) | Page::Comparison(_) => Serde(&details.statistics).into(),
        Page::ChangeShowtime(_) => Serde(&details.change).into(),
        Page::Planner(_) => Serde(&details.planner).into(),
        Page::Notifications(crate::views::NotificationsPage::Messages { .. }) => {
            context! { recipients => Serde(&details.message_recipients) }
        }
        _ => Value::UNDEFINED,
    }
}

/// The template variable `view`.
fn serialise_view(page: &Page) -> Value {
    match page {
        Page::Home(view) => Serde(view).into(),
        Page::Event(view) => Serde(view).into(),
        Page::Queue(view) => Serde(view).into(),
        Page::Draw(view) => Serde(view).into(),
        Page::Seats(view) => Serde(view).into(),
        Page::Checkout(view) => Serde(view).into(),
        Page::Order(view) => Serde(view).into(),
        Page::Tickets(view) => Serde(view).into(),
        Page::DeviceTransfer(view) => Serde(view).into(),
        Page::Pass(show, _) => context! { show => Serde(show) },
        Page::Waitlist(view, _) | Page::Pricing(view, _) => Serde(view).into(),
        Page::Phases(view, _) | Page::EntryDays(view, _) | Page::OtherDates(view, _) => Serde(view).into(),
        Page::View(view) => view.values.clone(),
        Page::RoomExit(view) => Serde(view).into(),
        Page::Statistics(view) => Serde(view).into(),
        Page::Comparison(view) => Serde(view).into(),
        Page::CheckIn(view) => Serde(view).into(),
        Page::Scanner(view) => Serde(view).into(),
        Page::Counter(view) => Serde(view).into(),
        Page::CashUp(view) => Serde(view).into(),
        Page::RoomList(view) => Serde(view).into(),
        Page::Room(view) => Serde(view).into(),
        Page::Settings(view) => Serde(view).into(),
        Page::Branding(view) => Serde(view).into(),
        Page::SignIn(view) => Serde(view).into(),
        Page::ShowtimeList(view) => Serde(view).into(),
        Page::Console(view) => Serde(view).into(),
        Page::OrderList(view) => Serde(view).into(),
        Page::OrganiserOrder(view) => Serde(view).into(),
        Page::RefundConfirmation(view) => Serde(view).into(),
        Page::SalesReport(view) => Serde(view).into(),
        Page::GuestList(view) => Serde(view).into(),
        Page::BlockedSeats(view) => Serde(view).into(),
        Page::SaleSettings(view) => Serde(view).into(),
        Page::Problem(view) => Serde(view).into(),
        Page::Cluster(view) => Serde(view).into(),
        Page::ApiReference(view) => Serde(view).into(),
        Page::Canceled(view) => Serde(view).into(),
        Page::ChangeShowtime(view) => Serde(view).into(),
        Page::EventDetails(view) => Serde(view).into(),
        Page::Planner(view) => Serde(view).into(),
        Page::Sandbox(view) => Serde(view).into(),
        Page::PaymentReturn(view) => Serde(view).into(),
        Page::Finance(view) => Serde(view).into(),
        Page::Statement(view) => Serde(view).into(),
        Page::Payout(view) => Serde(view).into(),
        Page::Notifications(view) => Serde(view).into(),
        Page::Identity(view) => Serde(view).into(),
    }
}

/// The delay and URL of a page's automatic refresh when scripts are disabled.
fn auto_refresh(page: &Page, frame: &Frame, path: &str) -> Option<Value> {
    let (seconds, path) = match page {
        Page::Problem(Problem::PaymentUnknown { order_href, retry_after }) => (Some(*retry_after), order_href.as_str()),
        Page::Problem(Problem::TooMany { retry_after } | Problem::Unavailable { retry_after }) => {
            (Some(*retry_after), path)
        }
        Page::Queue(line) => match line.stand {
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
    let texts = Arc::clone(texts_for(language)?);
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
    // The minor units in one unit of a currency, for scripts.
    pages.add_function("unit", |currency: &str| 10_u64.pow(formats::minor_digits(currency)));
    pages.add_function("round_cash", |amount: i64, currency: &str, before: Option<i64>| {
        formats::round_cash_after(before.unwrap_or(0), amount, currency)
    });
    pages.add_function("money_column", move |value: Value| -> Result<String, Error> {
        let amount = value.get_attr("amount")?.as_i64().ok_or_else(|| template_error("money without an amount"))?;
        Ok(formats::money_column(amount, value.get_attr("currency")?.as_str().unwrap_or_default(), words.language))
    });

    pages.add_filter("code", |text: &str| Value::from_safe_string(render_inline_code(text)));

    // The attributes that limit an input's length. Unlike `maxlength`, they refuse pasted text instead of cutting it.
    let words = with(texts);
    pages.add_function("length_limit", move |max: Value| -> Result<Value, Error> {
        let mut filled = FluentArgs::new();
        filled.set("max", words.argument(&max));
        let title = words.format_with("length-limit", &filled)?;
        Ok(Value::from_safe_string(format!(r#"pattern=".{{0,{max}}}" title="{title}""#)))
    });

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
    pages.add_function("period", move |from: Value, until: Value| {
        moment(&from).and_then(|from| Ok(from.period(&moment(&until)?, &words)))
    });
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
