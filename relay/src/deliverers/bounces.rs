//! Polls the bounce mailbox and records each bounce on its order, and hard bounces in the suppression list.
//!
//! Every relay does this without a lease, because recording a bounce is idempotent.

use crate::deliverer::truncate_response;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{NoteMailBounce, ShardCommand};
use vestibule_mail::{Bounce, Inbox, MESSAGES_PER_READ_MAX, is_hard_bounce};
use vestibule_notifications::{ComposeError, Composer};

/// The bounce mailbox poller.
pub struct Bounces {
    pub(crate) inbox: Inbox,
    pub(crate) composer: Arc<Composer>,
    pub(crate) poll_interval: Duration,
}

impl Bounces {
    /// Polls forever.
    pub async fn run(&self) {
        let mut is_failing = false;
        loop {
            let read = self.inbox.read(|bounce| async { self.record(bounce).await.is_ok() }).await;
            if let Some(error) = read.as_ref().err().filter(|_| !is_failing) {
                tracing::warn!(event = "bounce_mailbox_failed", %error, "cannot read the bounce mailbox");
            }
            is_failing = read.is_err();
            if !read.is_ok_and(|count| count >= MESSAGES_PER_READ_MAX) {
                tokio::time::sleep(self.poll_interval).await;
            }
        }
    }

    async fn record(&self, Bounce { tag, address, why }: Bounce) -> Result<(), ComposeError> {
        // Anyone can write to the mailbox, but only those who handled the original email know its tag.
        let address = address.filter(|address| (1..=254).contains(&address.len()));
        if let Some(address) = address.as_deref().filter(|_| is_hard_bounce(&why))
            && self.composer.is_recipient_of_tag(&tag, address).await?
        {
            self.composer.set_hard_bounced(address, true).await?;
        }
        if let Some(order) = self.composer.order_of_tag(&tag).await? {
            let note = ShardCommand::NoteMailBounce(NoteMailBounce { order, address, why: truncate_response(&why) });
            self.composer.cluster().shard_idempotent(order.group(), note).await?;
        }
        Ok(())
    }
}
