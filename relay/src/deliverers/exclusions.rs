//! Routes and composes the emails about an exclusion, and bars the address of an excluded account.
//!
//! Each person has one lane, so that their readmission never overtakes their exclusion.

use super::quota::Quota;
use crate::deliverer::{Delivery, Failure};
use vestibule_engine::{
    AddressKey, ChangeTour, Event, EventRecord, ExclusionNotice, GetExclusionNotice, Lane, ShardCommand, ShowtimeId,
    TourChange, UserId, fingerprint,
};
use vestibule_notifications::{Composer, Email};

/// The first key of a person's lane, and the number of such keys. They lie between those of queue tickets and of offers.
const PERSON_LANES: u64 = 1 << 51;

/// The person whom an event excludes or readmits.
pub(super) fn person_of(event: &Event) -> Option<UserId> {
    match *event {
        Event::BuyerExcluded { user, .. } | Event::BuyerReadmitted { user, .. } => Some(user),
        _ => None,
    }
}

pub(super) fn route(record: &EventRecord, user: UserId) -> Vec<(Lane, u64)> {
    let key = PERSON_LANES + fingerprint(&[&user.0.to_be_bytes()]) as u64 % PERSON_LANES;
    vec![(Lane { receiver: 0, showtime: record.showtime, key }, 0)]
}

/// Whether an event still says where the person stands. Otherwise a later event does.
fn is_current(event: &Event, notice: &ExclusionNotice) -> bool {
    let is_barred = notice.readmitted_at.is_none();
    match *event {
        _ if notice.exclusion.is_erased => false,
        Event::BuyerExcluded { exclusion, .. } => is_barred && notice.exclusion.number == exclusion,
        _ => !is_barred,
    }
}

/// Composes the email for a lane created by [`route`]. `unconfirmed` limits the emails to addresses that anybody can enter.
pub(super) async fn compose(
    composer: &Composer,
    unconfirmed: &Quota,
    user: UserId,
    delivery: &Delivery,
) -> Result<Option<Email>, Failure> {
    let record = &delivery.outbox_message.record;
    let Some(tour) = record.showtime.and_then(ShowtimeId::tour) else { return Ok(None) };
    let notice = composer.cluster().read(GetExclusionNotice(tour, user)).await?;
    let Some(notice) = notice.filter(|notice| is_current(&record.event, notice)) else { return Ok(None) };
    let Some(recipient) = composer.exclusion_recipient(&notice).await? else { return Ok(None) };

    if !recipient.is_confirmed {
        // Each kind has its own quota, so that exclusions cannot crowd out a readmission.
        if !unconfirmed.allows(&format!("{}:{}", record.event.kind(), recipient.address), &delivery.id) {
            return Ok(None);
        }
    } else if notice.readmitted_at.is_none() {
        // The tour's shard cannot read the account, so it learns the address here.
        let change = TourChange::BarAddress(user, AddressKey::of_inbox(&recipient.address));
        let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }));
        composer.cluster().shard_idempotent(tour.group(), command).await?;
    }
    Ok(Some(composer.about_exclusion(tour, &notice, recipient).await?))
}
