//! Reads the bounce mailbox over IMAP.
//!
//! People may share the mailbox, so nothing is deleted and only recorded bounces are marked as seen. Every processed
//! message gets an IMAP keyword and is not fetched again. On a server without keywords, unseen messages are searched
//! instead. Only the in-memory [`Cursor`] then tracks non-bounces, so they are fetched again after a restart.

use crate::bounce::Bounce;
use crate::header::one_line;
use crate::login::{ImapXoauth2, Login, TokenSource};
use crate::send_error::REASON_CHARS_MAX;
use crate::server::Server;
use crate::settings::{ImapSettings, MailError, Security};
use crate::smtp::MAIL_TIMEOUT;
use async_imap::Client;
use async_imap::error::Error as ImapError;
use async_imap::types::Flag;
use futures::TryStreamExt;
use lettre::transport::smtp::client::AsyncTokioStream;
use std::fmt::Display;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout};

/// The maximum number of messages per [`Inbox::read`].
pub const MESSAGES_PER_READ_MAX: usize = 200;
/// How much of a message is fetched. The report precedes the returned email.
const FETCH_LEN_MAX: usize = 256 << 10;
/// A read stops fetching further messages after this long.
const READ_TIME_MAX: Duration = Duration::from_secs(60);
const KEYWORD: &str = "$VestibuleRead";

type Session = async_imap::Session<Box<dyn AsyncTokioStream>>;

/// The bounce mailbox. Each read opens a new connection.
pub struct Inbox {
    server: Server,
    login: Login,
    folder: String,
    cursor: Mutex<Cursor>,
}

/// Scans to the end of the folder, then returns to the first unprocessed message, so that no message can block later
/// ones.
#[derive(Default)]
struct Cursor {
    /// The server changes this when it renumbers the messages.
    uid_validity: Option<u32>,
    /// The lowest UID that the current scan has not visited.
    next: u32,
    first_unprocessed: Option<u32>,
    is_at_end: bool,
}

impl Inbox {
    /// Checks the settings, and reads `ca_file`.
    pub fn new(settings: &ImapSettings) -> Result<Self, MailError> {
        Self::with_oauth(settings, None)
    }

    /// Like [`new`](Self::new). With an empty `password`, it logs in with an access token from `tokens`.
    pub fn with_oauth(settings: &ImapSettings, tokens: Option<Arc<dyn TokenSource>>) -> Result<Self, MailError> {
        let password = Some(settings.password.as_str()).filter(|password| !password.is_empty() || tokens.is_none());
        for (key, value) in
            [("user", Some(&*settings.user)), ("password", password), ("folder", Some(&*settings.folder))]
        {
            if value.is_some_and(|value| value.is_empty() || value.contains(char::is_control)) {
                return Err(MailError::setting(key, "must be one line, and not empty"));
            }
        }
        let login = Login::new(Some(&settings.user), password, tokens)?;
        let login = login.ok_or_else(|| MailError::setting("user", "is required"))?;
        if !settings.folder.is_ascii() {
            return Err(MailError::setting("folder", "must be ASCII"));
        }
        let port = settings.port.unwrap_or(if settings.security == Security::Tls { 993 } else { 143 });
        let server = Server::new(&settings.host, port, settings.security, settings.ca_file.as_deref(), true)?;
        Ok(Self { server, login, folder: settings.folder.clone(), cursor: Mutex::default() })
    }

    /// Reads up to 200 new messages, oldest first, and returns how many were processed.
    ///
    /// A bounce counts as processed if `record` returns true within [`MAIL_TIMEOUT`]. Otherwise a later read retries
    /// it. A bounce may also be repeated if the connection drops just after `record`. The future is cancel-safe.
    pub async fn read<F: Future<Output = bool> + Send>(
        &self,
        record: impl Fn(Bounce) -> F + Send + Sync,
    ) -> Result<usize, MailError> {
        let mut cursor = self.cursor.try_lock().map_err(|_| unreadable("another read is under way"))?;
        let started_at = Instant::now();
        let mut session = with_timeout(Box::pin(self.log_in())).await?;
        let folder = with_timeout(session.select(&self.folder)).await?;
        let has_keywords = folder.permanent_flags.contains(&Flag::MayCreate);
        cursor.start(folder.uid_validity);
        let uids = with_timeout(search(&mut session, cursor.next, has_keywords)).await?;
        cursor.is_at_end = uids.is_empty();

        let mut processed = 0;
        for &uid in uids.iter().take(MESSAGES_PER_READ_MAX).take_while(|_| started_at.elapsed() < READ_TIME_MAX) {
            // Mark the message as unprocessed first, because the future may be dropped at any await below.
            let unprocessed_before = cursor.first_unprocessed;
            cursor.first_unprocessed = unprocessed_before.or(Some(uid));
            cursor.next = uid.saturating_add(1);
            cursor.is_at_end = uids.last() == Some(&uid);

            let Some(message) = with_timeout(fetch(&mut session, uid)).await? else { continue };
            let mut flags = if has_keywords { vec![KEYWORD] } else { Vec::new() };
            if let Some(bounce) = Bounce::parse(&message) {
                if timeout(MAIL_TIMEOUT, record(bounce)).await != Ok(true) {
                    continue;
                }
                flags.push("\\Seen");
            }
            if !flags.is_empty() {
                with_timeout(
                    session.run_command_and_check_ok(format!("UID STORE {uid} +FLAGS.SILENT ({})", flags.join(" "))),
                )
                .await?;
            }
            cursor.first_unprocessed = unprocessed_before;
            processed += 1;
        }
        // The work is done, so a failed logout does not matter.
        let _ = timeout(Duration::from_secs(2), session.logout()).await;
        Ok(processed)
    }

    async fn log_in(&self) -> Result<Session, Box<dyn std::error::Error + Send + Sync>> {
        let mut stream = self.server.connect().await?;
        if self.server.security == Security::StartTls {
            let mut client = Client::new(stream);
            client.read_response().await?;
            let agreed = client.run_command_and_check_ok("STARTTLS", None).await;
            agreed.map_err(|error| format!("STARTTLS failed: {error}"))?;
            // This discards any plaintext that was buffered before the TLS handshake.
            stream = client.into_inner();
        }
        let stream: Box<dyn AsyncTokioStream> = match self.server.security {
            Security::Tls | Security::StartTls => Box::new(self.server.tls_handshake(stream).await?),
            Security::None => Box::new(stream),
        };
        let mut client = Client::new(stream);
        if self.server.security != Security::StartTls {
            client.read_response().await?;
        }
        let login = &self.login;
        let secret = self.login.secret().await?;
        let session = match login.is_oauth() {
            true => client.authenticate("XOAUTH2", ImapXoauth2::new(&login.user, &secret)).await,
            false => client.login(&login.user, &secret).await,
        };
        // Omit the server's message, which might echo the credentials.
        session.inspect_err(|_| login.failed(&secret)).map_err(|(error, _)| match error {
            ImapError::No(_) | ImapError::Bad(_) => {
                format!("the server refused the user and {}", login.secret_name()).into()
            }
            _ => "the connection broke while logging in".into(),
        })
    }
}

impl Cursor {
    fn start(&mut self, uid_validity: Option<u32>) {
        if self.uid_validity != uid_validity {
            *self = Self { uid_validity, ..Self::default() };
        }
        if self.is_at_end {
            self.next = self.first_unprocessed.take().unwrap_or(self.next);
        }
    }
}

/// Returns the sorted UIDs of candidate messages, starting at `first`.
async fn search(session: &mut Session, first: u32, has_keywords: bool) -> Result<Vec<u32>, ImapError> {
    // Include bounces that a person has already opened, but no other read messages.
    let with_keywords = format!("UNKEYWORD {KEYWORD} OR UNSEEN OR FROM \"mailer-daemon\" FROM \"postmaster\"");
    let wanted = if has_keywords { &with_keywords } else { "UNSEEN" };
    let found = session.uid_search(format!("UID {}:* {wanted}", first.max(1))).await?;
    // The range always holds the last message, even if its UID is below `first`.
    let mut uids: Vec<_> = found.into_iter().filter(|&uid| uid >= first).collect();
    uids.sort_unstable();
    Ok(uids)
}

/// Fetches the start of a message, or `None` if it was just deleted. `PEEK` leaves it unseen.
async fn fetch(session: &mut Session, uid: u32) -> Result<Option<Vec<u8>>, ImapError> {
    let mut replies = session.uid_fetch(uid.to_string(), format!("BODY.PEEK[]<0.{FETCH_LEN_MAX}>")).await?;
    let mut message = None;
    while let Some(reply) = replies.try_next().await? {
        if let Some(body) = reply.body().filter(|_| reply.uid == Some(uid)) {
            message = Some(body.get(..FETCH_LEN_MAX).unwrap_or(body).to_vec());
        }
    }
    Ok(message)
}

async fn with_timeout<T, E: Display>(work: impl Future<Output = Result<T, E>>) -> Result<T, MailError> {
    timeout(MAIL_TIMEOUT, work).await.map_err(|_| unreadable("the server did not answer in time"))?.map_err(unreadable)
}

fn unreadable(why: impl Display) -> MailError {
    MailError::Unreadable(one_line(&why.to_string(), REASON_CHARS_MAX))
}
