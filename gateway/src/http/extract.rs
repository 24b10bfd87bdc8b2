//! Request extractors for path ids, idempotency keys, JSON bodies and query strings.

use super::body::read_body;
use super::problem::Problem;
use crate::common::idempotency::IdempotencyKey;
use crate::services::AppState;
use axum::extract::rejection::RawPathParamsRejection;
use axum::extract::{FromRequest, FromRequestParts, RawPathParams, Request};
use bytes::Bytes;
use http::request::Parts;
use serde::de::DeserializeOwned;
use std::marker::PhantomData;
use std::str::FromStr;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::convert::path_ids::PathId;
use vestibule_api::convert::time::parse_time;
use vestibule_engine::{ShowtimeId, Timestamp};

/// A request extension: the current id of the showtime that the path names by a former id.
#[derive(Clone)]
pub(super) struct ForwardedShowtime(pub(super) ShowtimeId);

/// The path parameters, in which a former showtime id is replaced by the current one.
pub(crate) struct PathParams {
    raw: RawPathParams,
    showtime: Option<String>,
}

impl<S: Send + Sync> FromRequestParts<S> for PathParams {
    type Rejection = RawPathParamsRejection;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, RawPathParamsRejection> {
        let raw = RawPathParams::from_request_parts(parts, state).await?;
        let showtime = parts.extensions.get::<ForwardedShowtime>().map(|forwarded| forwarded.0.to_string());
        Ok(Self { raw, showtime })
    }
}

impl PathParams {
    /// The names and values.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.raw.iter().map(|(name, value)| match &self.showtime {
            Some(current) if name == ShowtimeId::PARAM => (name, current.as_str()),
            _ => (name, value),
        })
    }
}

/// An id in the path. A malformed id gives 404.
pub(crate) struct Id<T>(pub(crate) T);

impl<T: FromStr + PathId, S: Send + Sync> FromRequestParts<S> for Id<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let absent = || Problem::new(T::ABSENT, "not found: the id in the path is malformed");
        let params = PathParams::from_request_parts(parts, state).await.map_err(|_| absent())?;
        let text = params.iter().find(|&(name, _)| name == T::PARAM).map(|(_, value)| value);
        text.and_then(|text| text.parse().ok()).map(Self).ok_or_else(absent)
    }
}

/// The number of an exclusion in the path.
pub(crate) struct ExclusionParam(pub(crate) u64);

impl FromStr for ExclusionParam {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

impl PathId for ExclusionParam {
    const PARAM: &'static str = "exclusion";
    const ABSENT: Code = Code::NoSuchExclusion;
}

/// The maximum length of an idempotency key.
const KEY_LEN_MAX: usize = 255;

impl<S: Send + Sync> FromRequestParts<S> for IdempotencyKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let mut values = parts.headers.get_all("idempotency-key").iter();
        let Some(value) = values.next() else {
            return Ok(Self::new(None));
        };
        let key = value.to_str().ok().filter(|key| {
            (1..=KEY_LEN_MAX).contains(&key.len()) && key.bytes().all(|byte| byte.is_ascii_graphic() || byte == b' ')
        });
        match key {
            Some(key) if values.next().is_none() => Ok(Self::new(Some(key.to_owned()))),
            _ => Err(Problem::new(
                Code::InvalidIdempotencyKey,
                format!("an Idempotency-Key is 1 to {KEY_LEN_MAX} printable ASCII characters, given once"),
            )),
        }
    }
}

/// A JSON body. The target types reject unknown fields.
pub(crate) struct Body<T>(pub(crate) T);

impl<T: DeserializeOwned> FromRequest<Arc<AppState>> for Body<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<AppState>) -> Result<Self, Problem> {
        read_json(&read_body(request, app, app.ctx.config.body_len_max).await?).map(Self)
    }
}

/// An optional JSON body. A missing body is treated as an empty object.
pub(crate) struct OptionalBody<T>(pub(crate) T);

impl<T: DeserializeOwned + Default> FromRequest<Arc<AppState>> for OptionalBody<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<AppState>) -> Result<Self, Problem> {
        let body = read_body(request, app, app.ctx.config.body_len_max).await?;
        if body.is_empty() { Ok(Self(T::default())) } else { read_json(&body).map(Self) }
    }
}

/// A JSON body that the handler reads itself, such as one that may be large.
pub(crate) struct DeferredBody<T> {
    pub(crate) request: Request,
    body: PhantomData<fn() -> T>,
}

impl<T, S: Send + Sync> FromRequest<S> for DeferredBody<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        Ok(Self { request, body: PhantomData })
    }
}

impl<T> DeferredBody<T> {
    pub(crate) async fn read(self, app: &AppState, len_max: usize) -> Result<Bytes, Problem> {
        read_body(self.request, app, len_max).await
    }
}

/// No body, or an empty object.
pub(crate) struct NoBody;

impl FromRequest<Arc<AppState>> for NoBody {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<AppState>) -> Result<Self, Problem> {
        #[derive(Default, serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Empty {}
        OptionalBody::<Empty>::from_request(request, app).await.map(|_| Self)
    }
}

/// Parses JSON. Errors name the invalid field.
pub(crate) fn read_json<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Problem> {
    // serde would accept an array as positional fields.
    if bytes.trim_ascii_start().starts_with(b"[") {
        return Err(Problem::malformed("the body must be a JSON object, not an array"));
    }
    // Tracking the field path costs more than parsing, so only invalid bodies are parsed again with tracking.
    if let Ok(value) = serde_json::from_slice(bytes) {
        return Ok(value);
    }
    let mut deserializer = serde_json::Deserializer::from_slice(bytes);
    let value = serde_path_to_error::deserialize(&mut deserializer).map_err(|error| {
        let path = error.path().to_string();
        let reason = without_rust_types(error.inner().to_string(), &path);
        let detail = match path.as_str() {
            "." => reason.clone(),
            // The parser failed before it had read a field's name.
            "?" => format!("the body is not valid JSON: {reason}"),
            path => format!("{path}: {reason}"),
        };
        // serde says: unknown field `seat`, expected …
        let unknown = reason.strip_prefix("unknown field `").and_then(|rest| rest.split('`').next());
        match unknown {
            Some(name) => {
                let field = match path.as_str() {
                    "." => name.to_owned(),
                    path if path == name || path.ends_with(&format!(".{name}")) => path.to_owned(),
                    path => format!("{path}.{name}"),
                };
                Problem::new(Code::UnknownField, detail).with("field", field)
            }
            None if path == "." => Problem::malformed(detail),
            None => Problem::malformed(detail).with("field", path),
        }
    })?;
    deserializer.end().map_err(|error| Problem::malformed(error.to_string()))?;
    Ok(value)
}

/// Describes the expected value in JSON's terms where serde names a Rust type, as in "expected i64".
fn without_rust_types(reason: String, path: &str) -> String {
    let Some((found, rest)) = reason.rsplit_once(", expected ") else { return reason };
    let (expected, place) = rest.split_at(rest.find(" at line ").unwrap_or(rest.len()));
    let expected = match expected {
        "i64" | "u64" if path.ends_with("amount") => "a whole number of minor units, such as 2500 for 25.00",
        "i32" | "i64" => "a whole number",
        "u8" => "a whole number from 0 to 255",
        "u16" => "a whole number from 0 to 65535",
        "u32" => "a whole number from 0 to 4294967295",
        "u64" | "usize" => "a whole number that is not negative",
        "internally tagged enum PaymentMethod" => r#"an object such as {"type":"card"}"#,
        name if name.starts_with("internally tagged enum ") => "an object with a type",
        name if name.starts_with("struct ") => "an object",
        "a sequence" => "an array",
        _ => return reason,
    };
    format!("{found}, expected {expected}{place}")
}

/// Parses a date. `name` identifies the parameter or field in errors.
pub(crate) fn day(name: &str, text: &str) -> Result<jiff::civil::Date, Problem> {
    let day = text.trim().parse().ok().filter(|_| text.trim().len() == "2027-01-31".len());
    day.ok_or_else(|| Problem::malformed(format!("{name} must be a date such as 2027-01-31")).with("field", name))
}

/// The percent-decoded query parameters. If a name is repeated, the first value wins.
#[derive(Debug, Default)]
pub(crate) struct Query(Vec<(String, String)>);

impl<S: Send + Sync> FromRequestParts<S> for Query {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let pairs = axum::extract::Query::<Vec<(String, String)>>::from_request_parts(parts, state).await;
        pairs.map(|pairs| Self(pairs.0)).map_err(|error| Problem::malformed(error.body_text()))
    }
}

impl Query {
    /// A query with one parameter.
    pub(crate) fn of(name: &str, value: &str) -> Self {
        Self(vec![(name.to_owned(), value.to_owned())])
    }

    pub(crate) fn text(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str()).filter(|value| !value.is_empty())
    }

    /// A parameter that is parsed as a `T`.
    pub(crate) fn parsed<T: FromStr>(&self, name: &str) -> Result<Option<T>, Problem> {
        let error = || {
            // `FromStr` does not describe its format, so samples identify the common ones.
            let samples = [("1", ": expected a whole number within its range"), ("true", ": expected true or false")];
            let hint = samples.iter().find(|(sample, _)| sample.parse::<T>().is_ok()).map_or("", |(_, hint)| hint);
            Problem::malformed(format!("the parameter {name} is not valid{hint}")).with("field", name)
        };
        self.text(name).map(|text| text.parse().map_err(|_| error())).transpose()
    }

    /// Parses a date parameter, such as `2027-01-31`.
    pub(crate) fn day(&self, name: &str) -> Result<Option<jiff::civil::Date>, Problem> {
        self.text(name).map(|text| day(name, text)).transpose()
    }

    /// Parses an RFC 3339 time, or a date that `of_day` converts to a time.
    pub(crate) fn time(&self, name: &str, of_day: fn(&str) -> Option<Timestamp>) -> Result<Option<Timestamp>, Problem> {
        let error = || {
            Problem::malformed(format!("the parameter {name} must be an RFC 3339 time or a date")).with("field", name)
        };
        let read = |text: &str| parse_time(text).or_else(|| of_day(text));
        self.text(name).map(|text| read(text.trim()).ok_or_else(error)).transpose()
    }
}

/// A request extension which says that the client's IP address has used up its failed password sign-ins.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PasswordsThrottled {
    /// The time until the next attempt is allowed.
    pub(crate) wait: std::time::Duration,
}

/// A request extension which says that the client's IP address has used up its failed attempts at entry gates.
#[derive(Debug, Clone, Copy)]
pub(crate) struct AccessCodesThrottled;
