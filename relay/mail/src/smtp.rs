//! The SMTP client. Each connection sends one email at a time.
//!
//! A send owns its connection and returns it to the pool only after the server has accepted the email, or has rejected
//! it and confirmed `RSET`. Any other failure or a cancellation closes the connection, so a later send never reads a
//! stale reply. lettre's pool does not guarantee this.

use crate::address;
use crate::login::{Login, TokenSource};
use crate::mail::{Mail, OutgoingMail, TAG_LEN_MAX, is_tag};
use crate::send_error::{FailureScope, Unsent};
use crate::server::Server;
use crate::settings::{MailError, Security, SmtpSettings};
use lettre::Address;
use lettre::transport::smtp::Error as SmtpError;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, AsyncTokioStream, TlsParameters};
use lettre::transport::smtp::commands;
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::Response;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};

/// The timeout for a send up to its `DATA` command, and for each step of reading the mailbox.
pub const MAIL_TIMEOUT: Duration = Duration::from_secs(30);
/// The timeout for the message and the reply to it. The server may already have accepted the email, so giving up early
/// causes duplicates (RFC 5321, section 4.5.3.2.6).
pub const DATA_TIMEOUT: Duration = Duration::from_secs(10 * 60);
/// Connections idle for longer are discarded, because servers and firewalls drop them.
const IDLE_MAX: Duration = Duration::from_secs(30);
/// How long a reused connection has to respond. The remaining time is left for a new connection.
const REUSE_TIMEOUT: Duration = Duration::from_secs(5);
/// A password is not tried again for this long after a failure, so that sends that began together log in only once.
const LOGIN_PAUSE: Duration = Duration::from_millis(900);
const CONNECTIONS_MAX: usize = 64;
/// An address's local part is limited to 64 bytes, which must include the plus sign and the tag.
const BOUNCES_LOCAL_LEN_MAX: usize = 64 - 1 - TAG_LEN_MAX;

/// Submits email to the operator's SMTP server. Connects lazily.
pub struct Smtp {
    server: Server,
    starttls: Option<TlsParameters>,
    hello: ClientId,
    login: Option<Login>,
    from: Address,
    bounces_to: Option<Address>,
    connections: usize,
    /// Idle connections with their time of last use, oldest first.
    idle: Mutex<Vec<(AsyncSmtpConnection, Instant)>>,
    /// The time and reason of the last failure to connect. Locked while a connection is being opened.
    connect_failure: tokio::sync::Mutex<Option<(Instant, Unsent)>>,
}

impl Smtp {
    /// Checks the settings, and reads `ca_file`.
    pub fn new(settings: &SmtpSettings) -> Result<Self, MailError> {
        Self::with_oauth(settings, None)
    }

    /// Like [`new`](Self::new). A `user` without a `password` logs in with an access token from `tokens`.
    pub fn with_oauth(settings: &SmtpSettings, tokens: Option<Arc<dyn TokenSource>>) -> Result<Self, MailError> {
        let login = Login::new(settings.user.as_deref(), settings.password.as_deref(), tokens)?;
        let port = settings.port.unwrap_or(match settings.security {
            Security::Tls => 465,
            Security::StartTls => 587,
            Security::None => 25,
        });
        let ca_file = settings.ca_file.as_deref();
        let server = Server::new(&settings.host, port, settings.security, ca_file, login.is_some())?;
        let starttls = (settings.security == Security::StartTls).then(|| server.tls_parameters()).transpose()?;

        let from = parse_address_setting("from", &settings.from)?;
        let bounces_to =
            settings.bounces_to.as_deref().map(|text| parse_address_setting("bounces_to", text)).transpose()?;
        if bounces_to.as_ref().is_some_and(|address| address.user().len() > BOUNCES_LOCAL_LEN_MAX) {
            let problem = format!("may have {BOUNCES_LOCAL_LEN_MAX} characters before the @, to leave room for a tag");
            return Err(MailError::setting("bounces_to", problem));
        }
        let hello = address::ascii_domain(settings.hello.as_deref().unwrap_or(from.domain()))
            .map(ClientId::Domain)
            .ok_or_else(|| MailError::setting("hello", "must be a domain name"))?;
        let connections = settings.connections;
        if !(1..=CONNECTIONS_MAX).contains(&connections) {
            return Err(MailError::setting("connections", format!("must be from 1 to {CONNECTIONS_MAX}")));
        }
        Ok(Self {
            server,
            starttls,
            hello,
            login,
            from,
            bounces_to,
            connections,
            idle: Mutex::default(),
            connect_failure: Default::default(),
        })
    }

    /// How many sends the caller may run at a time.
    pub fn connections(&self) -> usize {
        self.connections
    }

    /// Sends an email and waits for the server to accept it. The future may be dropped at any time.
    pub async fn send(&self, mail: &Mail) -> Result<(), Unsent> {
        let to = recipient(&mail.to)?;
        let message = self.message(mail, None, &to)?;
        self.submit(&to, mail.tag.as_deref(), async { Ok(message) }).await
    }

    /// Sends an email that is expensive to build. `make` runs only after the server has accepted the recipient, so
    /// retries are cheap while the server is down or full. `to` and `tag` must match the email.
    pub async fn make_and_send(
        &self,
        to: &str,
        tag: Option<&str>,
        make: impl Future<Output = Result<impl Into<OutgoingMail>, Unsent>>,
    ) -> Result<(), Unsent> {
        let to = recipient(to)?;
        if !tag.is_none_or(is_tag) {
            return Err(Unsent::Refused("its tag is not valid".to_owned()));
        }
        let message = async {
            let made: OutgoingMail = make.await?.into();
            self.message(&made.mail, made.unsubscribe_url.as_deref(), &to)
        };
        self.submit(&to, tag, message).await
    }

    fn message(&self, mail: &Mail, unsubscribe_url: Option<&str>, to: &Address) -> Result<Vec<u8>, Unsent> {
        mail.to_mime(&self.from, to, unsubscribe_url).map_err(|error| Unsent::Refused(error.to_string()))
    }

    async fn submit(
        &self,
        to: &Address,
        tag: Option<&str>,
        message: impl Future<Output = Result<Vec<u8>, Unsent>>,
    ) -> Result<(), Unsent> {
        let sender = match (&self.bounces_to, tag) {
            // The base address, the tag and their lengths are already validated.
            (Some(base), Some(tag)) => Address::new_dangerous(format!("{}+{tag}", base.user()), base.domain()),
            (Some(base), None) => base.clone(),
            (None, _) => self.from.clone(),
        };
        // Boxed, because the state of a TLS handshake would make every caller's future many kilobytes larger.
        Box::pin(self.deliver(&sender, to, message)).await
    }

    async fn deliver(
        &self,
        sender: &Address,
        to: &Address,
        message: impl Future<Output = Result<Vec<u8>, Unsent>>,
    ) -> Result<(), Unsent> {
        let envelope = async {
            let mut connection = self.begin(sender, to).await?;
            let recipient = commands::Rcpt::new(to.clone(), Vec::new());
            match connection.command(recipient).await {
                Ok(reply) => require_code(reply, &[250, 251, 252])?,
                Err(error) => return Err(Unsent::of_recipient(self.reset_after(connection, error).await)),
            }
            let message = message.await?;
            require_code(connection.command(commands::Data).await.map_err(Unsent::of_server)?, &[354])?;
            Ok::<_, Unsent>((connection, message))
        };
        let too_slow = |_| Unsent::later("the server did not answer in time");
        let (mut connection, message) = timeout(MAIL_TIMEOUT, envelope).await.map_err(too_slow)??;
        let reply = timeout(DATA_TIMEOUT, connection.message(&message)).await.map_err(too_slow)?;
        match reply {
            Ok(reply) => require_code(reply, &[250])?,
            Err(error) => return Err(Unsent::of_message(self.reset_after(connection, error).await)),
        }
        self.put_idle(connection);
        Ok(())
    }

    /// Keeps the connection if `error` is a reply of the server, so that a rejection costs no login.
    async fn reset_after(&self, connection: AsyncSmtpConnection, error: SmtpError) -> SmtpError {
        if error.status().is_some() {
            self.reset(connection).await;
        }
        error
    }

    async fn reset(&self, mut connection: AsyncSmtpConnection) {
        let reply = timeout(REUSE_TIMEOUT, connection.command(commands::Rset)).await;
        if reply.is_ok_and(|reply| reply.is_ok_and(|reply| reply.has_code(250))) {
            self.put_idle(connection);
        }
    }

    /// A connection on which the server has accepted the sender. Connections are opened one at a time, and the sends
    /// that waited share a failure.
    async fn begin(&self, sender: &Address, to: &Address) -> Result<AsyncSmtpConnection, Unsent> {
        let begun_at = Instant::now();
        if let Some(connection) = self.reuse(sender, to).await? {
            return Ok(connection);
        }
        let mut failure = self.connect_failure.lock().await;
        let has_password = self.login.as_ref().is_some_and(|login| !login.is_oauth());
        if let Some((at, error)) = &*failure
            && (*at > begun_at || has_password && at.elapsed() < LOGIN_PAUSE)
        {
            return Err(error.clone());
        }
        if let Some(connection) = self.reuse(sender, to).await? {
            return Ok(connection);
        }
        let connected = self.connect().await;
        *failure = connected.as_ref().err().map(|error| (Instant::now(), error.clone()));
        drop(failure);
        let mut connection = connected?;
        match send_mail_from(&mut connection, sender, to).await {
            Ok(()) => Ok(connection),
            Err(error) => {
                if error.scope() == FailureScope::Rate {
                    self.reset(connection).await;
                }
                Err(error)
            }
        }
    }

    /// Begins an email on an idle connection. `None` means that a new connection is needed.
    async fn reuse(&self, sender: &Address, to: &Address) -> Result<Option<AsyncSmtpConnection>, Unsent> {
        let Some(mut connection) = self.take_idle() else { return Ok(None) };
        let is_about_session = |error: &Unsent| {
            let text = error.to_string().to_ascii_lowercase();
            text.contains("session") || text.contains("connection")
        };
        let begun = timeout(REUSE_TIMEOUT, send_mail_from(&mut connection, sender, to)).await;
        match begun {
            Ok(Ok(())) => Ok(Some(connection)),
            Ok(Err(error)) if error.scope() == FailureScope::Rate && !is_about_session(&error) => {
                self.reset(connection).await;
                Err(error)
            }
            // The server may have closed the connection. No content has been sent yet, so retrying is safe.
            _ => Ok(None),
        }
    }

    fn put_idle(&self, connection: AsyncSmtpConnection) {
        let mut idle = self.idle.lock();
        if idle.len() < CONNECTIONS_MAX {
            idle.push((connection, Instant::now()));
        }
    }

    fn take_idle(&self) -> Option<AsyncSmtpConnection> {
        let mut idle = self.idle.lock();
        idle.retain(|(_, used_at)| used_at.elapsed() < IDLE_MAX);
        idle.pop().map(|(connection, _)| connection)
    }

    async fn connect(&self) -> Result<AsyncSmtpConnection, Unsent> {
        let unreachable = |error| Unsent::later(format_args!("the server cannot be reached: {error}"));
        let stream = self.server.connect().await.map_err(unreachable)?;
        let stream: Box<dyn AsyncTokioStream> = match self.server.security {
            Security::Tls => Box::new(self.server.tls_handshake(stream).await.map_err(unreachable)?),
            Security::StartTls | Security::None => Box::new(stream),
        };
        let mut connection =
            AsyncSmtpConnection::connect_with_transport(stream, &self.hello).await.map_err(Unsent::of_server)?;
        if let Some(tls) = &self.starttls {
            if !connection.can_starttls() {
                return Err(Unsent::later("the server does not offer STARTTLS"));
            }
            connection.starttls(tls.clone(), &self.hello).await.map_err(Unsent::of_server)?;
        }
        if let Some(login) = &self.login {
            let secret = login.secret().await.map_err(Unsent::later)?;
            let mechanisms: &[Mechanism] =
                if login.is_oauth() { &[Mechanism::Xoauth2] } else { &[Mechanism::Plain, Mechanism::Login] };
            let reply = connection.auth(mechanisms, &Credentials::new(login.user.clone(), secret.clone())).await;
            // Keep only the status code, because the message might echo the credentials.
            reply.inspect_err(|_| login.failed(&secret)).map_err(|error| match error.status() {
                Some(code) => {
                    Unsent::later(format_args!("the server answered {code} to the user and {}", login.secret_name()))
                }
                None => Unsent::later(format_args!("logging in with the {} failed: {error}", login.secret_name())),
            })?;
        }
        Ok(connection)
    }
}

fn recipient(text: &str) -> Result<Address, Unsent> {
    address::parse(text).ok_or_else(|| Unsent::Bounced("it is not a mail address".to_owned()))
}

/// Sends `MAIL FROM`, which also has to announce a recipient that is not ASCII.
async fn send_mail_from(connection: &mut AsyncSmtpConnection, sender: &Address, to: &Address) -> Result<(), Unsent> {
    let mut parameters = Vec::new();
    if !to.user().is_ascii() {
        if !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
            let why = "the address is not ASCII before the @, and the mail server does not support that (SMTPUTF8)";
            return Err(Unsent::Bounced(why.to_owned()));
        }
        parameters = vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
    }
    let command = commands::Mail::new(Some(sender.clone()), parameters);
    require_code(connection.command(command).await.map_err(Unsent::of_server)?, &[250])
}

/// Checks the exact reply code. lettre treats any 2xx or 3xx as success, but an unexpected one means that the session
/// is out of sync.
fn require_code(reply: Response, codes: &[u16]) -> Result<(), Unsent> {
    if codes.iter().any(|&code| reply.has_code(code)) {
        return Ok(());
    }
    Err(Unsent::later(format_args!("the server answered {} out of turn", reply.code())))
}

fn parse_address_setting(key: &'static str, text: &str) -> Result<Address, MailError> {
    address::parse_ascii(text)
        .ok_or_else(|| MailError::setting(key, "must be an address such as tickets@theatre.example, without a name"))
}
