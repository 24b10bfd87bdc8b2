//! Keeps email from addresses that have hard-bounced, because providers suspend senders with many bounces.

use crate::deliverer::Failure;
use vestibule_engine::{Event, NoteMailBounce, PassTransferState, ShardCommand};
use vestibule_notifications::{Composer, Email};

/// Whether the email only reports something. Any other email was requested, asks for action or protects an account.
fn is_suppressible(event: &Event) -> bool {
    match event {
        Event::PassTransferChanged { state, .. } => !matches!(state, PassTransferState::Pending),
        Event::BuyerInformed { .. }
        | Event::RecipientInformed { .. }
        | Event::QueueAdmitted { .. }
        | Event::QueueRecalled { .. }
        | Event::ClaimsExtended { .. }
        | Event::BallotEnded { .. }
        | Event::EntrantsInformed { .. }
        | Event::BuyerExcluded { .. }
        | Event::BuyerReadmitted { .. }
        | Event::WaitlistJoined { .. }
        | Event::WaitlistOffered { .. }
        | Event::WaitlistInformed { .. }
        | Event::WaitlistLeft { .. }
        | Event::WaitlistExpired { .. }
        | Event::TicketsWithdrawn { .. }
        | Event::SaleVoided { .. }
        | Event::BuyerChanged { .. }
        | Event::TransferredPassVoided { .. }
        | Event::PassesReturned { .. }
        | Event::RefundDue { .. }
        | Event::PaymentRefunded { .. }
        | Event::OrderCanceled { .. }
        | Event::OrderExpired { .. } => true,
        _ => false,
    }
}

/// Whether the email must be skipped, in which case its order shows that. An email that is always sent takes its
/// address off the list, and another bounce puts it back.
pub(super) async fn skips(composer: &Composer, event: &Event, email: &Email) -> Result<bool, Failure> {
    if !composer.has_hard_bounced(&email.to).await {
        return Ok(false);
    }
    if !is_suppressible(event) {
        // The email must not wait for the directory.
        let _ = composer.set_hard_bounced(&email.to, false).await;
        return Ok(false);
    }
    if let Some((order, _)) = email.order {
        let why = "not sent, because an earlier email found that this address does not exist".to_owned();
        let note = NoteMailBounce { order, address: Some(email.to.clone()), why };
        composer.cluster().shard_idempotent(order.group(), ShardCommand::NoteMailBounce(note)).await?;
    }
    Ok(true)
}
