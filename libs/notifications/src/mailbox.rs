//! The demo's in-memory mailbox, which stores emails instead of sending them.

use crate::email::Email;
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::sync::Arc;

/// The maximum number of stored emails. The oldest are evicted first.
pub const MAILBOX_LEN_MAX: usize = 500;

/// The most recent emails, in memory.
#[derive(Debug, Default)]
pub struct Mailbox(Mutex<VecDeque<(String, Arc<Email>)>>);

impl Mailbox {
    /// Stores an email, unless one with this id is already stored.
    pub fn put(&self, id: &str, email: Email) {
        let mut emails = self.0.lock();
        if emails.iter().all(|(known, _)| known != id) {
            emails.push_front((id.to_owned(), Arc::new(email)));
            emails.truncate(MAILBOX_LEN_MAX);
        }
    }

    /// Returns all emails with their ids, newest first.
    pub fn all(&self) -> Vec<(String, Arc<Email>)> {
        self.0.lock().iter().cloned().collect()
    }

    /// Returns the email with this id.
    pub fn get(&self, id: &str) -> Option<Arc<Email>> {
        self.0.lock().iter().find(|(known, _)| known == id).map(|(_, email)| Arc::clone(email))
    }
}
