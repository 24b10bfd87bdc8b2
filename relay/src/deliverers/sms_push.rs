//! Delivers SMS and push notifications, with one HTTP request each to the configured service.

use super::quota::Quota;
use super::{text_format, text_response, turns};
use crate::deliverer::{Deliverer, Delivery, DeliveryOptions, Failure, Sent};
use crate::flow::{Destination, Feedback, Limits};
use futures::future::BoxFuture;
use http::header::CONTENT_TYPE;
use http::{HeaderMap, HeaderName, HeaderValue, Method};
use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_cluster::CallError;
use vestibule_engine::{EventRecord, GroupId, Lane};
use vestibule_notifications::{Composer, fill, sinks, unknown_placeholder};
use vestibule_outbound::{Address, Outbound};

/// The placeholders allowed in the request body.
const PLACEHOLDERS: [&str; 6] = ["to", "text", "title", "link", "language", "id"];

/// The HTTP request template for an SMS or push service.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TextSettings {
    /// The service's URL, which must use HTTPS or loopback.
    url: String,
    /// Additional request headers, such as `Authorization`.
    #[serde(default)]
    headers: BTreeMap<String, String>,
    /// The body's encoding: `json` (the default), or `form`, which allows only string values.
    #[serde(default)]
    format: Format,
    /// The request body. Its strings must include `{to}`, and may include `{text}`, `{title}`, `{link}`, `{language}`
    /// and `{id}`. Placeholders are filled before encoding, so values cannot alter the structure.
    body: Map<String, Value>,
    /// SMS only, and required there: the allowed dialling prefixes, such as `+44`. Other destinations can be expensive
    /// and attract toll fraud.
    countries: Option<Vec<String>>,
    /// For a service that reports failures with status 200: JSON pointers into its response, each with the value that
    /// means success, such as `{ "/ok" = "true" }`. Vonage's responses are understood without this.
    #[serde(default)]
    success: BTreeMap<String, String>,
}

#[derive(Default, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Format {
    #[default]
    Json,
    Form,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TextChannel {
    Sms,
    Push,
}

pub(crate) struct TextDeliverer {
    channel: TextChannel,
    address: Address,
    headers: HeaderMap,
    settings: TextSettings,
    composer: Arc<Composer>,
    outbound: Outbound,
    quota: Quota,
    turns: turns::TurnComposer,
    destination: Destination,
}

/// Applies `change` to every string in a JSON value.
fn map_strings(value: &Value, change: &mut impl FnMut(&str) -> String) -> Value {
    match value {
        Value::String(text) => change(text).into(),
        Value::Array(all) => all.iter().map(|value| map_strings(value, change)).collect(),
        Value::Object(all) => all.iter().map(|(name, value)| (name.clone(), map_strings(value, change))).collect(),
        other => other.clone(),
    }
}

impl TextDeliverer {
    pub(crate) fn new(
        channel: TextChannel,
        settings: TextSettings,
        composer: Arc<Composer>,
        outbound: Outbound,
        limits: Limits,
    ) -> Result<Self, String> {
        if settings.url.contains(['{', '}']) {
            return Err("url: placeholders are filled only in body".to_owned());
        }
        let address = Address::of_operator(&settings.url).map_err(|error| format!("url: {error}"))?;
        let media =
            if settings.format == Format::Json { "application/json" } else { "application/x-www-form-urlencoded" };
        let mut headers = HeaderMap::from_iter([(CONTENT_TYPE, HeaderValue::from_static(media))]);
        for (name, value) in &settings.headers {
            let header = HeaderName::try_from(name).ok().zip(HeaderValue::try_from(value).ok());
            let (name, value) = header
                .ok_or_else(|| format!("headers: {name} is not a valid HTTP header name or has an invalid value"))?;
            headers.insert(name, value);
        }
        if let Some(pointer) = settings.success.keys().find(|pointer| !pointer.starts_with('/')) {
            return Err(format!("success: expected a JSON pointer such as /status, not {pointer}"));
        }
        let mut unknown = None;
        let mut has_recipient = false;
        map_strings(&settings.body.clone().into(), &mut |text| {
            unknown = unknown.take().or(unknown_placeholder(text, &PLACEHOLDERS));
            has_recipient |= text.contains("{to}");
            String::new()
        });
        let is_prefix =
            |it: &String| it.strip_prefix('+').is_some_and(|rest| rest.bytes().all(|it| it.is_ascii_digit()));
        match &settings.countries {
            _ if !has_recipient => return Err("body: one of the strings must contain {to}".to_owned()),
            _ if settings.format == Format::Form && !settings.body.values().all(Value::is_string) => {
                return Err("body: form values must be strings".to_owned());
            }
            Some(all) if channel == TextChannel::Sms && !all.is_empty() && all.iter().all(is_prefix) => {}
            None if channel == TextChannel::Push => {}
            _ if channel == TextChannel::Push => return Err("countries: applies only to SMS".to_owned()),
            _ => {
                return Err(
                    r#"countries: expected a list of allowed dialling prefixes, such as ["+44", "+353"]"#.to_owned()
                );
            }
        }
        match unknown {
            Some(name) => {
                Err(format!("body: unknown placeholder {{{name}}}, expected one of {}", PLACEHOLDERS.join(", ")))
            }
            None => Ok(Self {
                channel,
                address,
                headers,
                settings,
                composer,
                outbound,
                quota: Quota::new(3),
                turns: turns::TurnComposer::default(),
                destination: Destination::new(limits),
            }),
        }
    }

    async fn deliver(&self, lane: Lane, delivery: &Delivery) -> Result<Sent, Failure> {
        let Some(turn) = self.turns.compose(&self.composer, lane, delivery).await? else { return Ok(Sent::Moot) };
        let to = if self.channel == TextChannel::Sms { &turn.contact.phone } else { &turn.contact.push };
        let Some(to) = to.as_deref() else { return Ok(Sent::Moot) };
        if self.settings.countries.as_ref().is_some_and(|all| !all.iter().any(|prefix| to.starts_with(prefix))) {
            return Ok(Sent::Lost("the number is of none of the countries".to_owned()));
        }
        if !self.quota.allows(to, &delivery.id) {
            return Ok(Sent::Moot);
        }
        let [text, title] = [&turn.text, &turn.title].map(|text| match self.channel {
            TextChannel::Sms => text_format::plain_punctuation(text),
            TextChannel::Push => text.clone(),
        });
        let values = [to, &text, &title, &turn.link, turn.contact.language.as_str(), &delivery.id];
        let values: Vec<_> = PLACEHOLDERS.into_iter().zip(values).collect();
        let body = map_strings(&self.settings.body.clone().into(), &mut |text| fill(text, &values));
        let body = match (self.settings.format, &body) {
            (Format::Form, Value::Object(fields)) => {
                let fields = fields.iter().map(|(name, value)| (name, value.as_str().unwrap_or_default()));
                form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
            }
            _ => body.to_string(),
        };
        let mut headers = self.headers.clone();
        headers.extend(HeaderValue::try_from(&delivery.id).map(|id| (HeaderName::from_static("idempotency-key"), id)));
        let answer = self.outbound.send(Method::POST, &self.address, headers, body.into()).await;
        let sent = match &answer {
            Ok(answer) => text_response::interpret(&self.settings.success, answer.status, &answer.body),
            Err(error) => Err(Failure::Later(error.to_string())),
        };
        // The body may contradict the status.
        let feedback = match (&sent, Feedback::of_http(&answer, self.composer.now())) {
            (Ok(_), _) => Feedback::Responded,
            (Err(failure), Feedback::Responded) => Feedback::Failed { why: failure.why().to_owned() },
            (Err(_), feedback) => feedback,
        };
        self.destination.record(lane, 1, &feedback);
        let sent = sent?;
        if let Sent::Lost(why) = &sent {
            tracing::warn!(
                event = "text_rejected",
                sink = self.sink(),
                why,
                "the SMS or push service rejected a message"
            );
        }
        Ok(sent)
    }
}

impl Deliverer for TextDeliverer {
    fn sink(&self) -> &str {
        if self.channel == TextChannel::Sms { sinks::SMS } else { sinks::PUSH }
    }

    fn manner(&self) -> DeliveryOptions {
        DeliveryOptions { at_once: 8, ..DeliveryOptions::OWN }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        Box::pin(turns::route(self.composer.cluster(), record))
    }

    fn send<'a>(&'a self, _: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move {
            let Some(delivery) = deliveries.first() else { return Sent::Moot };
            self.deliver(lane, delivery).await.unwrap_or_else(Sent::from)
        })
    }

    fn destination(&self, _: Lane) -> BoxFuture<'_, Option<Destination>> {
        Box::pin(async { Some(self.destination.clone()) })
    }

    fn sinks_sharing_limits(&self) -> Vec<&str> {
        if self.destination.has_shared_limits() { vec![self.sink()] } else { Vec::new() }
    }

    fn skips_abandoned(&self) -> bool {
        true
    }
}
