//! The file that says where a relay sends: see `docs/operations/relay.md`. It has passwords, so no error quotes it.

use crate::deliverer::Courier;
use crate::deliverers::{Bounces, BrokerCourier, MailCourier, Outlet, TextCourier, TextSettings, Way, WebhookCourier};
use crate::relay::PARK_AFTER;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use vestibule_brokers::{Broker, BrokerSettings};
use vestibule_notifications::{Mailbox, OwnHosts, Writer};
use vestibule_mail::{ImapSettings, Inbox, Smtp, SmtpSettings};
use vestibule_outbound::Outbound;

/// The most brokers. Each has a sink in every group.
const BROKERS_MAX: usize = 16;

/// The settings of a relay. With the default ones it sends webhooks, and nothing else.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    park_after_seconds: Option<u32>,
    bounces_every_seconds: Option<u32>,
    event_type_prefix: Option<String>,
    mail: Option<SmtpSettings>,
    bounces: Option<ImapSettings>,
    sms: Option<TextSettings>,
    push: Option<TextSettings>,
    #[serde(default)]
    brokers: BTreeMap<String, BrokerSettings>,
}

/// Why settings cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{place}: {problem}")]
pub struct SettingsError {
    place: String,
    problem: String,
}

/// What settings have asked for. None of it has connected to anything yet.
pub struct Outlets {
    /// For a [`Relay`](crate::Relay).
    pub couriers: Vec<Arc<dyn Courier>>,
    /// The same.
    pub park_after: Duration,
    /// To be run beside it.
    pub bounces: Option<Bounces>,
}

fn wrong<E: ToString>(place: &str) -> impl Fn(E) -> SettingsError {
    move |problem| SettingsError { place: place.to_owned(), problem: problem.to_string() }
}

fn seconds(place: &str, given: Option<u32>, usual: Duration) -> Result<Duration, SettingsError> {
    match given {
        None => Ok(usual),
        Some(seconds @ 1..=3_600) => Ok(Duration::from_secs(seconds.into())),
        Some(_) => Err(wrong(place)("it is not between 1 and 3600")),
    }
}

/// The host of a URL, reversed. One that is a number, or has no dot, names nobody.
fn reversed_host(url: &str) -> String {
    let host = url.parse::<http::Uri>().ok().and_then(|url| url.host().map(str::to_owned));
    let host = host.filter(|host| host.contains('.') && host.ends_with(char::is_alphabetic));
    host.as_deref().unwrap_or("vestibule.local").rsplit('.').collect::<Vec<_>>().join(".")
}

impl Settings {
    /// Reads the text of a file.
    pub fn read(text: &str) -> Result<Self, SettingsError> {
        toml::from_str(text).map_err(|error: toml::de::Error| {
            let before = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
            // A value of the wrong type would be quoted, and may be a password.
            let message = error.message();
            let problem = message.split_once(", expected ").filter(|_| message.starts_with("invalid "));
            let problem = problem.map_or(message.to_owned(), |(_, expected)| format!("expected {expected}"));
            SettingsError { place: format!("line {}", before.matches('\n').count() + 1), problem }
        })
    }

    /// Whether they name a mail server.
    pub fn has_mail(&self) -> bool {
        self.mail.is_some()
    }

    /// Checks them, and makes what they ask for. Without a mail server, mail goes to `mailbox`, if there is one.
    pub fn outlets(
        self,
        writer: &Arc<Writer>,
        own_hosts: OwnHosts,
        mailbox: Option<Arc<Mailbox>>,
    ) -> Result<Outlets, SettingsError> {
        let outbound = Outbound::new();
        let webhooks = WebhookCourier { writer: Arc::clone(writer), outbound: outbound.clone(), own_hosts };
        let mut couriers: Vec<Arc<dyn Courier>> = vec![Arc::new(webhooks)];
        let server = self.mail.as_ref().map(Smtp::new).transpose().map_err(wrong("[mail]"))?;
        let outlet = server.map(|smtp| Outlet::Server(Arc::new(smtp))).or(mailbox.map(Outlet::Mailbox));
        couriers.extend(outlet.iter().flat_map(|outlet| MailCourier::all(writer, outlet)));
        for (place, way, settings) in [("[sms]", Way::Sms, self.sms), ("[push]", Way::Push, self.push)] {
            if let Some(settings) = settings {
                let courier = TextCourier::new(way, settings, Arc::clone(writer), outbound.clone());
                couriers.push(Arc::new(courier.map_err(wrong(place))?));
            }
        }
        let type_prefix = self.event_type_prefix.unwrap_or_else(|| reversed_host(&writer.url("/")));
        if self.brokers.len() > BROKERS_MAX {
            return Err(wrong("[brokers]")(format!("there are more than {BROKERS_MAX}")));
        }
        for (name, settings) in &self.brokers {
            let place = format!("[brokers.{name}]");
            if !(1..=40).contains(&name.len()) || !name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-') {
                return Err(wrong(&place)("a name has 1 to 40 letters, digits and hyphens"));
            }
            let (sink, broker) = (format!("broker:{name}"), Broker::new(settings).map_err(wrong(&place))?);
            couriers.push(Arc::new(BrokerCourier {
                sink,
                broker,
                type_prefix: type_prefix.clone(),
                writer: Arc::clone(writer),
            }));
        }
        let pause = seconds("bounces_every_seconds", self.bounces_every_seconds, Duration::from_secs(60))?;
        let inbox = self.bounces.as_ref().map(Inbox::new).transpose().map_err(wrong("[bounces]"))?;
        let bounces = inbox.map(|inbox| Bounces { inbox, writer: Arc::clone(writer), pause });
        Ok(Outlets {
            couriers,
            park_after: seconds("park_after_seconds", self.park_after_seconds, PARK_AFTER)?,
            bounces,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_names_the_line_and_quotes_no_password() {
        let error = |text| Settings::read(text).err().map(|error| error.to_string()).unwrap_or_default();
        assert!(
            error("[mail]\nhost = \"a\"\nfrom = \"a@b.example\"\npasword = \"hush\"")
                .starts_with("line 4: unknown field `pasword`")
        );
        assert_eq!(
            error("[mail]\nhost = \"a\"\nfrom = \"a@b.example\"\npassword = 123456"),
            "line 4: expected a string"
        );
        assert_eq!(error(""), "");
    }

    #[test]
    fn types_begin_with_the_public_host_reversed() {
        let hosts = ["https://tickets.house.example/", "http://127.0.0.1:8080/", "http://localhost/"];
        assert_eq!(hosts.map(reversed_host), ["example.house.tickets", "local.vestibule", "local.vestibule"]);
    }
}
