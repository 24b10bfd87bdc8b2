//! Whether an order can be paid by bank transfer, to which account, and by when.

use super::service::PaymentService;
use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::services::catalogue::payee::payee_from_profile;
use crate::services::sales::transfer_deadlines::{LEAD_TIME_MIN, transfer_deadline};
use vestibule_engine::{ProfileOf, Timestamp};
use vestibule_payments::bank::payee::Payee;

impl PaymentService {
    /// The payment deadline of a bank transfer chosen now, or `None` if bank transfer is not offered.
    pub(crate) async fn bank_transfer_deadline(&self, showtime: &Showtime) -> Result<Option<Timestamp>, ServiceError> {
        showtime.refresh_terms_if_stale().await?;
        let now = self.ctx.clock.now();
        let terms = showtime.terms().transfer;
        let deadline = terms.and_then(|terms| transfer_deadline(terms, now, showtime));
        let Some(deadline) = deadline.filter(|deadline| *deadline >= now + LEAD_TIME_MIN) else { return Ok(None) };
        Ok(self.showtime_payee(showtime).await?.map(|_| deadline))
    }

    pub(in crate::services) async fn showtime_payee(&self, showtime: &Showtime) -> Result<Option<Payee>, ServiceError> {
        let cached_event = self.ctx.cached_event(showtime.info.event).await?;
        let of = ProfileOf::Organisation(showtime.info.organisation);
        Ok(payee_from_profile(|name| cached_event.text(of, name).map(str::to_owned)))
    }
}
