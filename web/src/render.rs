//! Template rendering: builds the context of a page, and defines the functions that templates can call.

mod about;
pub(crate) mod email;
mod form_errors;
mod personal;
pub(crate) mod queue_banner;

use crate::{
    Frame, Language, PageView, assets_url, formats, phrases, qr,
    texts::{TextError, Texts},
    times::{self, Local},
    views::Moment,
};
use fluent_bundle::FluentArgs;
use minijinja::{
    AutoEscape, Environment, Error, ErrorKind, HtmlEscape, State, UndefinedBehavior, Value, context,
    value::{Kwargs, Serde, ValueKind},
};
use qrcode::EcLevel;
use rust_embed::RustEmbed;
use serde::Serialize;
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

/// Renders a page as a complete HTML document. [`PageView`] has an example.
pub fn render_page(view: &dyn PageView, frame: &Frame) -> Result<String, RenderError> {
    let language = view.language(frame);
    let pages = environment_for(language)?;
    let values = view.to_value();
    let errors = form_errors::find(&values);
    let template = pages.get_template(view.template()).map_err(RenderError::new)?;
    let html = template.render(context(view, values, frame)).map_err(RenderError::new)?;
    form_errors::show_all(html, &errors, frame.is_refused, pages, texts_for(language)?)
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

fn environment_for(language: Language) -> Result<&'static Environment<'static>, RenderError> {
    let (_, pages) = ENVIRONMENTS.iter().find(|(offered, _)| *offered == language).unwrap_or(&ENVIRONMENTS[0]);
    pages.as_ref().map_err(Clone::clone)
}

/// The template variable `frame`: the fields of the [`Frame`], and what follows from them.
#[derive(Serialize)]
struct FrameValues<'a> {
    #[serde(flatten)]
    frame: &'a Frame,
    organisation_name: Option<&'a str>,
    /// The page's path, or `/` if that would lead to another host.
    path: &'a str,
    /// The path, ready for one more parameter.
    here: String,
    /// The path, unless the visitor has disabled auto-refresh.
    again: Option<&'a str>,
    renew: Option<Renewal<'a>>,
}

/// The delay and URL of a page's automatic refresh when scripts are disabled.
#[derive(Serialize)]
struct Renewal<'a> {
    seconds: u32,
    path: &'a str,
}

fn context(view: &dyn PageView, values: Value, frame: &Frame) -> Value {
    // Browsers interpret a path such as `//host` as a URL on another host.
    let path = match frame.path.as_bytes() {
        [b'/', b'/' | b'\\', ..] => "/",
        [b'/', ..] => &frame.path,
        _ => "/",
    };
    let refresh = if frame.still { None } else { view.auto_refresh(frame) };
    let frame = FrameValues {
        frame,
        organisation_name: frame
            .seller
            .as_ref()
            .map(|seller| seller.name.as_str())
            .or(frame.organisation_name.as_deref()),
        path,
        here: format!("{path}{}", if path.contains('?') { '&' } else { '?' }),
        again: (!frame.still).then_some(path),
        renew: refresh.map(|it| Renewal { seconds: it.seconds.max(1), path: it.path.unwrap_or(path) }),
    };
    let view = match view.derived_list(path) {
        Some(list) => context! { list, ..values },
        None => values,
    };
    context! { view, frame => Serde(&frame) }
}

/// The number of seats and standing places in a hold.
fn place_count(hold: &Value) -> Result<i64, Error> {
    if hold.is_none() {
        return Ok(0);
    }
    hold.get_attr("items")?.try_iter()?.map(|item| Ok(item.get_attr("quantity")?.as_i64().unwrap_or(1))).sum()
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
    let is_in_room =
        || state.lookup("frame").and_then(|frame| frame.get_attr("room").ok()).is_some_and(|room| room.is_true());
    match texts.room_variant(id) {
        Some(variant) if is_in_room() => variant,
        _ => id,
    }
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
        let member = state.lookup("frame").unwrap_or_default().get_attr("member")?;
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
    pages.add_function("place_count", place_count);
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
