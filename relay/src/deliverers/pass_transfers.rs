//! Routes and composes the emails about transferred passes.
//!
//! Each recipient has a lane of their own, so that a full inbox or an exhausted quota delays nobody else. The sender's
//! emails use the order's lane.

use super::quota::Quota;
use crate::deliverer::{Delivery, Failure};
use vestibule_engine::{Event, EventRecord, Lane, OrderId, PassTransferState};
use vestibule_notifications::{Composer, Email};

/// The limit on emails per address, until the recipient has accepted. A buyer can enter any address.
pub(super) const UNCONFIRMED_PER_HOUR: usize = 20;

const SENDER_PART: u64 = 0;
const RECIPIENT_PART: u64 = 1;

/// The order and number of the transfer that an event is about.
pub(super) fn transfer_of(event: &Event) -> Option<(OrderId, u32)> {
    match *event {
        Event::PassTransferChanged { order, transfer, .. }
        | Event::RecipientInformed { order, transfer, .. }
        | Event::TransferredPassRestored { order, transfer }
        | Event::TransferredPassReleased { order, transfer }
        | Event::TransferredPassVoided { order, transfer } => Some((order, transfer)),
        _ => None,
    }
}

pub(super) fn route(record: &EventRecord, (order, number): (OrderId, u32)) -> Vec<(Lane, u64)> {
    let lane = |receiver| Lane { receiver, showtime: record.showtime, key: order.counter() };
    let mut lanes = vec![(lane(u64::from(number) + 1), RECIPIENT_PART)];
    if matches!(record.event, Event::PassTransferChanged { state, .. } if state != PassTransferState::Pending) {
        lanes.push((lane(0), SENDER_PART));
    }
    lanes
}

pub(super) async fn compose(
    composer: &Composer,
    unconfirmed: &Quota,
    (order, number): (OrderId, u32),
    delivery: &Delivery,
) -> Result<Option<Email>, Failure> {
    // Catch-up renumbers the parts, but keeps their parity.
    if delivery.outbox_message.part % 2 == SENDER_PART {
        return Ok(composer.to_pass_sender(order, number).await?);
    }
    let event = &delivery.outbox_message.record.event;
    let Some(email) = composer.to_pass_recipient(order, number, event).await? else { return Ok(None) };
    let is_allowed = || unconfirmed.allows(&email.to, &delivery.id);
    match event {
        // Without the invitation nobody could use the ticket, so it waits instead of being dropped.
        Event::PassTransferChanged { state: PassTransferState::Pending, .. } if !is_allowed() => {
            Err(Failure::Later(format!("the address got {UNCONFIRMED_PER_HOUR} emails about transfers in an hour")))
        }
        Event::PassTransferChanged { state: PassTransferState::Cancelled, .. } if !is_allowed() => Ok(None),
        _ => Ok(Some(email)),
    }
}
