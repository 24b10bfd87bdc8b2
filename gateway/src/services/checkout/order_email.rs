//! Lets a buyer correct the email address of an unpaid order.

use super::service::CheckoutService;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::tokens::Caller;
use vestibule_engine::{
    BUYER_CORRECTIONS_MAX, CorrectEmail, CorrectionOption, OrderChanged, OrderId, OrderState, OrderView, order_part,
};

impl CheckoutService {
    /// Whether the buyer may correct the order's email address.
    pub(crate) async fn can_correct_email(&self, order: &OrderView) -> Result<bool, ServiceError> {
        if order.state != OrderState::PendingPayment {
            return Ok(false);
        }
        let notes = self.ctx.read_order(order.order, order_part::Notes).await?;
        let corrections = notes.iter().filter(|note| matches!(note.change, OrderChanged::Readdressed { .. }));
        Ok(corrections.count() < BUYER_CORRECTIONS_MAX)
    }

    /// Changes the email address of the caller's unpaid order, and returns the log index of the change.
    ///
    /// The ticket link is replaced too, because an email may have taken it to the wrong address.
    pub(crate) async fn correct_email(
        &self,
        caller: Caller,
        id: OrderId,
        email: &str,
        key: &IdempotencyKey,
    ) -> Result<u64, ServiceError> {
        let order = self.ctx.get_own_order(caller, id).await?.order;
        let email = validation::parse_email(email)?;
        // From level 7 the command checks this itself.
        let is_checked = email == order.email || self.ctx.level.is_known_to_support(Feature::Reissue);
        if !is_checked && !self.can_correct_email(&order).await? {
            return Err(out_of_bounds("order", "only the box office can change this order's email address"));
        }
        let correction = CorrectEmail { order: id, email, options: vec![CorrectionOption::ByBuyer] };
        Ok(self.ctx.correct_email(caller, correction, key).await?.index)
    }
}
