//! The relay's configuration file; see `docs/operations/relay.md`. It contains passwords, so errors never quote it.

use crate::deliverer::Deliverer;
use crate::deliverers::{
    Bounces, BrokerDeliverer, EmailTransport, MailDeliverer, TextChannel, TextDeliverer, TextSettings, WebhookDeliverer,
};
use crate::flow::{Destination, Limits, WithFlow};
use crate::mail_oauth::{OAuthClient, OAuthSettings};
use crate::relay::PARK_AFTER;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use vestibule_brokers::{Broker, BrokerTable};
use vestibule_mail::{ImapSettings, Inbox, Smtp, SmtpSettings};
use vestibule_notifications::{Composer, Mailbox, PrivateHostAllowlist};
use vestibule_outbound::Outbound;

/// The maximum number of brokers. Each has a sink in every group.
const BROKERS_MAX: usize = 16;
/// The default of `max_connections`, except for an SMTP server.
const DEFAULT_CONNECTIONS: usize = 32;

/// A relay's settings. By default it delivers only webhooks.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    /// How long a delivery may fail before it moves to the dead-letter queue: 1 to 3,600, and 60 by default.
    park_after_seconds: Option<u32>,
    /// The interval for reading the bounce mailbox: 1 to 3,600, and 60 by default.
    bounces_every_seconds: Option<u32>,
    /// The prefix of CloudEvents types. Defaults to the public host name reversed, such as `example.tickets`, or to
    /// `local.vestibule` for an IP address or a name without a dot.
    event_type_prefix: Option<String>,
    /// The SMTP server that sends emails.
    mail: Option<WithFlow<SmtpSettings>>,
    /// The IMAP mailbox that receives bounces.
    bounces: Option<ImapSettings>,
    /// The OAuth 2.0 client with which `[mail]` and `[bounces]` log in (XOAUTH2) if they have a user but no password.
    mail_oauth: Option<OAuthSettings>,
    /// The HTTP service that sends text messages.
    sms: Option<WithFlow<TextSettings>>,
    /// The HTTP service that sends push notifications.
    push: Option<WithFlow<TextSettings>>,
    /// Up to 16 message brokers by name. A name has 1 to 40 letters, digits and hyphens. Each broker needs a `kind`,
    /// and the build must enable the Cargo feature named after that kind, or `brokers`.
    #[serde(default)]
    brokers: BTreeMap<String, WithFlow<BrokerTable>>,
}

/// Why settings cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{place}: {problem}")]
pub struct SettingsError {
    place: String,
    problem: String,
}

/// The components built from the settings. None has opened a connection yet.
pub struct Outlets {
    /// The deliverers to pass to a [`Relay`](crate::Relay).
    pub deliverers: Vec<Arc<dyn Deliverer>>,
    /// How long a lane may fail before it is dead-lettered.
    pub park_after: Duration,
    /// The bounce poller, to be run alongside the relay.
    pub bounces: Option<Bounces>,
}

fn invalid_setting<E: ToString>(place: &str) -> impl Fn(E) -> SettingsError {
    move |problem| SettingsError { place: place.to_owned(), problem: problem.to_string() }
}

fn parse_seconds(place: &str, given: Option<u32>, usual: Duration) -> Result<Duration, SettingsError> {
    match given {
        None => Ok(usual),
        Some(seconds @ 1..=3_600) => Ok(Duration::from_secs(seconds.into())),
        Some(_) => Err(invalid_setting(place)("must be between 1 and 3600")),
    }
}

/// Returns a URL's host in reverse-DNS form. IP addresses and hosts without a dot fall back to `vestibule.local`.
fn reversed_host(url: &str) -> String {
    let host = url.parse::<http::Uri>().ok().and_then(|url| url.host().map(str::to_owned));
    let host = host.filter(|host| host.contains('.') && host.ends_with(char::is_alphabetic));
    host.as_deref().unwrap_or("vestibule.local").rsplit('.').collect::<Vec<_>>().join(".")
}

impl Settings {
    /// Parses a settings file.
    pub fn read(text: &str) -> Result<Self, SettingsError> {
        toml::from_str(text).map_err(|error: toml::de::Error| {
            let before = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
            // The parser quotes a value of the wrong type, which may be a password.
            let message = error.message();
            let problem = message.split_once(", expected ").filter(|_| message.starts_with("invalid "));
            let problem = problem.map_or(message.to_owned(), |(_, expected)| format!("expected {expected}"));
            SettingsError { place: format!("line {}", before.matches('\n').count() + 1), problem }
        })
    }

    /// Whether an SMTP server is configured.
    pub fn has_mail(&self) -> bool {
        self.mail.is_some()
    }

    /// Validates the settings and builds the components. Without an SMTP server, email goes to `mailbox`, if given.
    pub fn outlets(
        self,
        composer: &Arc<Composer>,
        own_hosts: PrivateHostAllowlist,
        mailbox: Option<Arc<Mailbox>>,
    ) -> Result<Outlets, SettingsError> {
        let outbound = Outbound::new();
        let webhooks = WebhookDeliverer::new(Arc::clone(composer), outbound.clone(), own_hosts);
        let mut deliverers: Vec<Arc<dyn Deliverer>> = vec![Arc::new(webhooks)];
        let tokens = self.mail_oauth.map(|settings| OAuthClient::token_source(settings, outbound.clone()));
        let tokens = tokens.transpose().map_err(invalid_setting("[mail_oauth]"))?;
        let server = self
            .mail
            .as_ref()
            .map(|mail| Smtp::with_oauth(&mail.settings, tokens.clone()))
            .transpose()
            .map_err(invalid_setting("[mail]"))?;
        let limits = match &self.mail {
            Some(mail) => mail.flow.mail_limits(4 * mail.settings.connections).map_err(invalid_setting("[mail]"))?,
            None => Limits::of_connections(DEFAULT_CONNECTIONS),
        };
        let transport =
            server.map(|smtp| EmailTransport::Server(Arc::new(smtp))).or(mailbox.map(EmailTransport::Mailbox));
        deliverers.extend(transport.iter().flat_map(|transport| MailDeliverer::all(composer, transport, limits)));
        for (place, channel, settings) in
            [("[sms]", TextChannel::Sms, self.sms), ("[push]", TextChannel::Push, self.push)]
        {
            if let Some(WithFlow { settings, flow }) = settings {
                let limits = flow.limits(DEFAULT_CONNECTIONS).map_err(invalid_setting(place))?;
                let deliverer = TextDeliverer::new(channel, settings, Arc::clone(composer), outbound.clone(), limits);
                deliverers.push(Arc::new(deliverer.map_err(invalid_setting(place))?));
            }
        }
        let type_prefix = self.event_type_prefix.unwrap_or_else(|| reversed_host(&composer.url("/")));
        if self.brokers.len() > BROKERS_MAX {
            return Err(invalid_setting("[brokers]")(format!("at most {BROKERS_MAX} brokers are allowed")));
        }
        for (name, WithFlow { settings, mut flow }) in self.brokers {
            let place = format!("[brokers.{name}]");
            if !(1..=40).contains(&name.len()) || !name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-') {
                return Err(invalid_setting(&place)("the name must be 1 to 40 letters, digits and hyphens"));
            }
            let broker = Broker::with_credentials(&settings.connection, &settings.credentials);
            let sink = format!("broker:{name}");
            let broker = broker.map_err(invalid_setting(&place))?;
            let event_types = BrokerDeliverer::event_types(flow.events.take()).map_err(invalid_setting(&place))?;
            let limits = flow.limits(DEFAULT_CONNECTIONS).map_err(invalid_setting(&place))?;
            deliverers.push(Arc::new(BrokerDeliverer {
                event_types,
                destination: Destination::new(limits),
                batch: BrokerDeliverer::batch_len(&limits),
                sink,
                broker,
                type_prefix: type_prefix.clone(),
                composer: Arc::clone(composer),
            }));
        }
        let poll_interval =
            parse_seconds("bounces_every_seconds", self.bounces_every_seconds, Duration::from_secs(60))?;
        let inbox = self
            .bounces
            .as_ref()
            .map(|bounces| Inbox::with_oauth(bounces, tokens))
            .transpose()
            .map_err(invalid_setting("[bounces]"))?;
        let bounces = inbox.map(|inbox| Bounces { inbox, composer: Arc::clone(composer), poll_interval });
        Ok(Outlets {
            deliverers,
            park_after: parse_seconds("park_after_seconds", self.park_after_seconds, PARK_AFTER)?,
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
    fn flow_control_keys_are_read_from_a_destination_table() {
        let limits = |keys: &str| {
            let settings = Settings::read(&format!("[mail]\nhost = 'a'\n{keys}\nfrom = 'a@b.example'"));
            settings.map_err(|error| error.to_string())?.mail.unwrap().flow.mail_limits(16)
        };
        let wanted =
            Limits { per_second: Some(14), per_minute: Some(30), is_shared: true, ..Limits::of_connections(3) };
        assert_eq!(limits("per_second = 14\nper_minute = 30\nmax_connections = 3"), Ok(wanted));
        assert_eq!(limits(""), Ok(Limits::of_connections(16)));
        assert_eq!(limits("per_second = 0").unwrap_err(), "per_second: must be between 1 and 100000");
        assert_eq!(limits("per_second = 'x'").unwrap_err(), "line 3: expected u32");
        assert_eq!(limits("events = ['*']").unwrap_err(), "events: applies only to brokers");
    }

    #[test]
    fn only_mail_has_a_daily_limit() {
        let flow = |keys: &str| {
            Settings::read(&format!("[mail]\nhost = 'a'\n{keys}\nfrom = 'a@b.example'")).unwrap().mail.unwrap().flow
        };
        let wanted = Limits { per_day: Some(10_000), ..Limits::of_connections(16) };
        assert_eq!(flow("per_day = 10000").mail_limits(16), Ok(wanted));
        assert_eq!(flow("per_day = 1").mail_limits(16).unwrap_err(), "per_day: must be at least 10");
        assert_eq!(flow("per_day = 10000").limits(16).unwrap_err(), "per_day: applies only to [mail]");
    }

    #[test]
    fn event_type_prefix_is_reversed_public_host() {
        let hosts = ["https://tickets.venue.example/", "http://127.0.0.1:8080/", "http://localhost/"];
        assert_eq!(hosts.map(reversed_host), ["example.venue.tickets", "local.vestibule", "local.vestibule"]);
    }
}
