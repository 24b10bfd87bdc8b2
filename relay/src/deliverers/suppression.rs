//! Keeps email from addresses that have hard-bounced, because providers suspend senders with many bounces.

use crate::deliverer::Failure;
use vestibule_engine::{Event, NoteMailBounce, PassTransferState, ShardCommand};
use vestibule_notifications::{Composer, Email};

/// Whether somebody has just asked for this email, or staff must act on it.
fn is_always_sent(event: &Event) -> bool {
    matches!(
        event,
        Event::OrderCompleted { .. }
            | Event::TicketsRequested { .. }
            | Event::TransferAwaited { .. }
            | Event::PassTransferChanged { state: PassTransferState::Pending, .. }
            | Event::ErrandAsked { .. }
            | Event::WithdrawalNoted { .. }
            | Event::RefundNeedsAttention { .. }
    )
}

/// Whether the email must be skipped, in which case its order shows that. An email that is always sent takes its
/// address off the list, and another bounce puts it back.
pub(super) async fn skips(composer: &Composer, event: &Event, email: &Email) -> Result<bool, Failure> {
    if !composer.has_hard_bounced(&email.to).await {
        return Ok(false);
    }
    if is_always_sent(event) {
        // The email must not wait for the directory.
        let _ = composer.set_hard_bounced(&email.to, false).await;
        return Ok(false);
    }
    if let Some((order, _)) = email.order {
        let why = "not sent, because an earlier email found that this address does not exist".to_owned();
        let note = NoteMailBounce { order, address: Some(email.to.clone()), why };
        composer.cluster().tell_shard(order.group(), ShardCommand::NoteMailBounce(note)).await?;
    }
    Ok(true)
}
