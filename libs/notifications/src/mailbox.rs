//! Mail that is kept to be looked at, instead of being sent. It is for the demo.

use crate::email::Email;
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::sync::Arc;

/// The most letters that are kept. The oldest make room.
pub const MAILBOX_LEN_MAX: usize = 500;

/// The last letters, in memory.
#[derive(Debug, Default)]
pub struct Mailbox(Mutex<VecDeque<(String, Arc<Email>)>>);

impl Mailbox {
    /// Keeps a letter, unless it has one with this id.
    pub fn put(&self, id: &str, email: Email) {
        let mut emails = self.0.lock();
        if emails.iter().all(|(known, _)| known != id) {
            emails.push_front((id.to_owned(), Arc::new(email)));
            emails.truncate(MAILBOX_LEN_MAX);
        }
    }

    /// All letters with their ids, the newest first.
    pub fn all(&self) -> Vec<(String, Arc<Email>)> {
        self.0.lock().iter().cloned().collect()
    }

    /// The letter with this id.
    pub fn get(&self, id: &str) -> Option<Arc<Email>> {
        self.0.lock().iter().find(|(known, _)| known == id).map(|(_, email)| Arc::clone(email))
    }
}
