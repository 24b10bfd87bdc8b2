//! Messages from staff to the entrants of a ballot.

use super::emails::validate_email_template;
use super::service::NotificationService;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use vestibule_engine::{ChangeTour, EntrantGroup, EntrantMessage, ShardCommand, ShowtimeId, TourChange, TourId};
use vestibule_notifications::{ENTRANT_PLACEHOLDERS, EmailTemplate, invalid_placeholder};

/// Checks a message. An entrant has no order and no date, so it has fewer placeholders than one to ticket holders.
pub(crate) fn entrant_message(group: EntrantGroup, subject: &str, text: &str) -> Result<EntrantMessage, ServiceError> {
    for (field, typed) in [("subject", subject), ("text", text)] {
        if let Some(found) = invalid_placeholder(typed, &ENTRANT_PLACEHOLDERS) {
            return Err(out_of_bounds(field, format!("unknown placeholder {found}: expected {{show}} or {{house}}")));
        }
    }
    let EmailTemplate { subject, text } = validate_email_template(None, subject, text)?;
    Ok(EntrantMessage { group, subject, text })
}

impl NotificationService {
    pub(crate) async fn write_to_entrants(
        &self,
        caller: Caller,
        tour: TourId,
        round: ShowtimeId,
        key: &IdempotencyKey,
        message: EntrantMessage,
    ) -> Result<WriteResult<()>, ServiceError> {
        self.ctx.get_own_queue(caller, round).await?;
        if round.tour() != Some(tour) {
            return Err(no_such_showtime());
        }
        self.require_email_relay(round.group()).await?;
        let change = TourChange::WriteToEntrants(round.own_queue(), message);
        let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }));
        let request = key.request_id(&*self.ctx.ids, caller.user);
        self.ctx.cluster.shard(round.group(), request, command).await?.into_write_result(None, |_| Ok(()))
    }
}
