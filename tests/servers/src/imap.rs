//! A real IMAP server: Dovecot 2.3, with one mailbox.

use crate::process::{Process, find_program, free_port};
use std::fs;
use std::os::unix::fs::{MetadataExt, chown};
use std::os::unix::process::CommandExt;
use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};
use tempfile::TempDir;

const PASSWORD: &str = "only-for-tests";
/// The ids of the user `nobody`, and of its group.
const NOBODY: u32 = 65534;

/// A mailbox that a test puts mail into.
pub struct ImapServer {
    _process: Process,
    directory: TempDir,
    port: u16,
    tls_port: Option<u16>,
    delivered: AtomicU32,
}

impl ImapServer {
    /// A server without TLS.
    pub async fn start() -> Option<Self> {
        Self::start_with(None).await
    }

    /// A server that offers STARTTLS. The certificate and its key are in PEM.
    pub async fn start_secured(certificate: &str, key: &str) -> Option<Self> {
        Self::start_with(Some((certificate, key))).await
    }

    async fn start_with(tls: Option<(&str, &str)>) -> Option<Self> {
        let mut command = Command::new(find_program("dovecot", "run `apt-get install dovecot-imapd`")?);
        let directory = TempDir::new().expect("there is a place for temporary files");
        let home = directory.path();
        let owner = home.metadata().expect("the directory exists");
        // Dovecot refuses to access mail as root, so run it as the user `nobody`, which needs no special settings.
        let (uid, gid) = if owner.uid() == 0 { (NOBODY, NOBODY) } else { (owner.uid(), owner.gid()) };
        if owner.uid() == 0 {
            command.uid(uid).gid(gid);
        }
        for name in ["", "mail", "mail/new", "mail/cur", "mail/tmp"] {
            fs::create_dir_all(home.join(name)).expect("the directory is ours");
            chown(home.join(name), Some(uid), Some(gid)).expect("the directory is ours");
        }
        let write = |name: &str, text: &str| {
            fs::write(home.join(name), text).expect("the directory is ours");
            chown(home.join(name), Some(uid), Some(gid)).expect("the file is ours");
        };

        let port = free_port();
        let tls_port = tls.map(|_| free_port());
        let mut settings = settings(&home.display().to_string(), uid, port, tls_port.unwrap_or(0));
        if let Some((certificate, key)) = tls {
            write("certificate.pem", certificate);
            write("key.pem", key);
            settings +=
                &format!("ssl = yes\nssl_cert = <{0}/certificate.pem\nssl_key = <{0}/key.pem\n", home.display());
        }
        write("dovecot.conf", &settings);
        write("log", "");
        command.current_dir(home).arg("-F").arg("-c").arg(home.join("dovecot.conf"));
        let mut process = Process::spawn(&mut command, &home.join("log"));
        process.wait_for_port(port).await;
        Some(Self { _process: process, directory, port, tls_port, delivered: AtomicU32::new(0) })
    }

    /// Its port on 127.0.0.1.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// A secured server's implicit TLS port.
    pub fn tls_port(&self) -> u16 {
        self.tls_port.expect("the server is secured")
    }

    /// The mailbox's user name.
    pub fn user(&self) -> &'static str {
        "bounces"
    }

    /// The password of that user.
    pub fn password(&self) -> &'static str {
        PASSWORD
    }

    /// Puts a message into `INBOX`, unseen.
    pub fn deliver(&self, raw: &[u8]) {
        // Dovecot orders new messages by the number that their names start with.
        let name = format!("{}.test", 1_000_000_000 + self.delivered.fetch_add(1, Ordering::Relaxed));
        let mail = self.directory.path().join("mail");
        let draft = mail.join("tmp").join(&name);
        let owner = mail.metadata().expect("the mailbox exists");
        fs::write(&draft, raw).expect("the mailbox is ours");
        chown(&draft, Some(owner.uid()), Some(owner.gid())).expect("the file is ours");
        fs::rename(draft, mail.join("new").join(name)).expect("the mailbox is ours");
    }

    /// The number of unread messages.
    pub fn unseen(&self) -> usize {
        let list = |name| fs::read_dir(self.directory.path().join(name)).expect("the mailbox exists").flatten();
        // A file's name ends in its flags, and `S` stands for seen.
        let is_seen = |name: &str| name.split_once(":2,").is_some_and(|(_, flags)| flags.contains('S'));
        list("mail/new").chain(list("mail/cur")).filter(|file| !is_seen(&file.file_name().to_string_lossy())).count()
    }
}

/// Returns the Dovecot configuration. All its processes run as `uid`, and port 0 disables a listener.
fn settings(home: &str, uid: u32, port: u16, tls_port: u16) -> String {
    let name = |option: &str| {
        let output = Command::new("id").args([option, &uid.to_string()]).output().expect("`id` runs");
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    };
    let user = name("-un");
    let group = name("-gn");
    format!(
        "protocols = imap
listen = 127.0.0.1
base_dir = {home}/run
state_dir = {home}/state
log_path = {home}/log
ssl = no
auth_failure_delay = 0
default_login_user = {user}
default_internal_user = {user}
default_internal_group = {group}
first_valid_uid = 1
mail_location = maildir:{home}/mail
mail_fsync = never
passdb {{
  driver = static
  args = password={PASSWORD}
}}
userdb {{
  driver = static
  args = uid={user} gid={group} home={home}
}}
service anvil {{
  chroot =
}}
service imap-login {{
  chroot =
  inet_listener imap {{
    port = {port}
  }}
  inet_listener imaps {{
    port = {tls_port}
  }}
}}
"
    )
}
