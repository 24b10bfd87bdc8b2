//! Keeps the demo's mailbox across restarts, with one file for each email.

use anyhow::Context;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use vestibule_notifications::{Email, Mailbox};

const SAVE_INTERVAL: Duration = Duration::from_secs(1);
/// Saving renders an email's PDF. This much time in each interval leaves the processor to a load test.
const SAVE_TIME_MAX: Duration = Duration::from_millis(50);
/// The time for the emails that are still unsaved when the demo stops.
const LAST_SAVE_TIME_MAX: Duration = Duration::from_secs(3);

/// The handle of the thread that saves new emails.
pub(super) struct MailboxSaver {
    stop: Sender<()>,
    thread: JoinHandle<()>,
}

impl MailboxSaver {
    /// Fills the mailbox with the emails that are saved under `root`, and starts saving new ones.
    pub(super) fn start(root: &Path, mailbox: Arc<Mailbox>) -> anyhow::Result<Self> {
        let path = root.join("mailbox");
        let mut folder = Folder { path: path.clone(), mailbox, saved: BTreeSet::new() };
        folder.load().with_context(|| format!("cannot read {}", path.display()))?;
        let (stop, stopped) = channel();
        let thread = std::thread::spawn(move || {
            while stopped.recv_timeout(SAVE_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                folder.save(SAVE_TIME_MAX);
            }
            folder.save(LAST_SAVE_TIME_MAX);
        });
        Ok(Self { stop, thread })
    }

    /// Saves the remaining emails, and blocks until that is done.
    pub(super) fn finish(self) {
        drop(self.stop);
        // A panic of the thread has already been printed.
        let _ = self.thread.join();
    }
}

struct Folder {
    path: PathBuf,
    mailbox: Arc<Mailbox>,
    /// The ids of the emails that need no saving, which are also the names of their files.
    saved: BTreeSet<String>,
}

impl Folder {
    fn load(&mut self) -> std::io::Result<()> {
        std::fs::create_dir_all(&self.path)?;
        let mut emails = Vec::new();
        for file in std::fs::read_dir(&self.path)? {
            let file = file?;
            let Ok(id) = file.file_name().into_string() else { continue };
            // A crash may have left half a file, which the next save removes.
            if let Some(email) = Email::from_json(&std::fs::read(file.path())?) {
                emails.push((id.clone(), email));
            }
            self.saved.insert(id);
        }
        emails.sort_by_key(|(id, email)| (email.written_at, id.clone()));
        for (id, email) in emails {
            self.mailbox.put(&id, email);
        }
        Ok(())
    }

    /// Removes the files of evicted emails, and saves new emails, the newest first, for at most `time_max`.
    fn save(&mut self, time_max: Duration) {
        let deadline = Instant::now() + time_max;
        let emails = self.mailbox.all();
        let current: BTreeSet<&String> = emails.iter().map(|(id, _)| id).collect();
        for evicted in self.saved.extract_if(.., |id| !current.contains(id)) {
            // The file is missing if saving it failed.
            let _ = std::fs::remove_file(self.path.join(evicted));
        }
        for (id, email) in emails.iter().take_while(|_| Instant::now() < deadline) {
            if self.saved.insert(id.clone())
                && let Err(error) = write(&self.path.join(id), email)
            {
                eprintln!("vestibule: an email will be missing from the mailbox after a restart: {error:#}");
            }
        }
    }
}

fn write(path: &Path, email: &Email) -> anyhow::Result<()> {
    std::fs::write(path, email.to_json()?).with_context(|| format!("cannot write {}", path.display()))
}
