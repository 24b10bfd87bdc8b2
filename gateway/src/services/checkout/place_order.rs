//! Checkout: turns a hold into an order.

use super::service::CheckoutService;
use crate::cache::SeatWrite;
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::common::validation;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::notifications::emails::to_language_code;
use crate::services::payments::card_payments::{Charge, payment_id};
use crate::tokens::Caller;
use vestibule_engine::{
    CreateOrder, HoldId, Money, OrderOption, OrderState, OrderView, PaymentId, PaymentOutcome, PlaceOrder, RequestId,
    ResourceId, ShardCommand, TicketSelection,
};
use vestibule_trace::Span;
use vestibule_web::Language;

/// What a buyer or a shop says about a new order.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NewOrder<'a> {
    pub(crate) email: &'a str,
    pub(crate) name: Option<&'a str>,
    /// The language of the buyer's emails.
    pub(crate) language: Language,
    /// A shop's own reference.
    pub(crate) reference: Option<&'a str>,
    /// The ticket types and promo code, with the total that the buyer saw. Without them, the order gets the current tier.
    pub(crate) priced: Option<&'a (TicketSelection, Money)>,
    /// The text of the marketing consent that the buyer gave.
    pub(crate) consent: Option<&'a str>,
}

impl NewOrder<'_> {
    fn options(self, checked_name: Option<String>, request: RequestId) -> Vec<OrderOption> {
        // Every field is named, so that a new one does not compile until it becomes an option.
        let Self { email: _, name: _, language, reference, priced, consent } = self;
        let mut options = Vec::new();
        if let Some(text) = consent {
            options.push(OrderOption::MarketingConsent(text.to_owned()));
        }
        if let Some(name) = checked_name {
            options.push(OrderOption::Name(name));
        }
        if let Some(reference) = reference {
            options.push(OrderOption::Reference(reference.to_owned()));
        }
        if let Some((selection, total)) = priced {
            options.push(OrderOption::Priced(selection.clone(), *total));
        }
        options.push(OrderOption::Language(to_language_code(language)));
        options.push(OrderOption::CompleteIfFree(PaymentId(step(request, "free").0 as u64)));
        options
    }
}

impl CheckoutService {
    /// Creates an order from a hold. A free order is marked as paid immediately.
    pub(crate) async fn place_order(
        &self,
        caller: Caller,
        hold: HoldId,
        new: NewOrder<'_>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let email = validation::parse_email(new.email)?;
        let name = new.name.map(validation::parse_buyer_name).transpose()?;
        let caller = self.sessions.resolve_acting_user(caller, ResourceId::Hold(hold)).await?;
        let user = self.require_hold_owner(caller, hold).await?;
        // The engine refuses a priced order whose total is not the expected one.
        self.payments.require_payable(hold, new.priced.map(|(_, total)| *total)).await?;
        let request = key.request_id(&*self.ctx.ids, user);
        let promo_code = new.priced.and_then(|(selection, _)| selection.promo_code.as_deref());
        let attempt = self.begin_promo_attempt(caller, user, promo_code)?;
        validation::check_line("marketingConsent", new.consent.unwrap_or_default())?;

        let create =
            CreateOrder { order: PlaceOrder { hold, user, email }, options: new.options(name.clone(), request) };
        let applied = self.ctx.cluster.shard(hold.group(), request, ShardCommand::CreateOrder(create)).await?;
        let written = applied.into_write_result(None, extract_order).inspect_err(|error| attempt.fail(error))?;
        // A replayed response may refer to a hold that has since ended, so its showtime was not checked above.
        if !caller.covers_showtime(written.value.showtime) {
            return Err(no_such_hold());
        }

        let id = written.value.order;
        let replayed = written.replayed;
        let _root_span = (!replayed).then(|| Span::order_root(id));
        let written = self.complete_if_free(written, key).await?;
        let value = self.ctx.with_showtime(written.value, name).await?;
        if !written.replayed && value.order.state == OrderState::Completed {
            value.showtime.record_write(SeatWrite::Purchased(id));
        }
        Ok(WriteResult { value, replayed, index: written.index })
    }

    /// `CreateOrder` completes a free order by itself, but the replayed result of an older command leaves it unpaid.
    async fn complete_if_free(
        &self,
        written: WriteResult<Box<OrderView>>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<Box<OrderView>>, ServiceError> {
        let order = &written.value;
        if order.state != OrderState::PendingPayment || order.total.amount != 0 {
            return Ok(written);
        }
        let request = key.step("free").request_id(&*self.ctx.ids, order.user);
        let paid = Charge::without_card(PaymentOutcome::Succeeded, order.total);
        self.payments.record_payment(order.showtime, order.order, payment_id(order.order, "free"), paid, request).await
    }
}
