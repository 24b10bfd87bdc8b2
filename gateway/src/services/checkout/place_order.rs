//! Checkout: turns a hold into an order.

use super::service::CheckoutService;
use crate::cache::SeatWrite;
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::common::validation;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::notifications::emails::to_language_code;
use crate::services::payments::card_payments::payment_id;
use crate::tokens::Caller;
use vestibule_cluster::{Applied, CallError};
use vestibule_engine::{
    CreateOrder, HoldId, Money, OrderOption, OrderState, PaymentId, PaymentOutcome, PlaceNamedOrder, PlaceOrder,
    Refusal, RequestId, Rules, ShardCommand, TicketSelection,
};
use vestibule_trace::Span;
use vestibule_web::Language;

/// The optional parts of a new order.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OrderExtras<'a> {
    /// A shop's own reference.
    pub(crate) reference: Option<&'a str>,
    /// The ticket types and promo code, with the total that the buyer saw. Without them, the order costs the full price.
    pub(crate) priced: Option<&'a (TicketSelection, Money)>,
    /// The text of the marketing consent that the buyer gave.
    pub(crate) consent: Option<&'a str>,
}

impl CheckoutService {
    /// Creates an order from a hold. A free order is marked as paid immediately.
    pub(crate) async fn place_order(
        &self,
        caller: Caller,
        hold: HoldId,
        (email, name): (&str, Option<&str>),
        OrderExtras { reference, priced, consent }: OrderExtras<'_>,
        language: Language,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let (email, name) = (validation::parse_email(email)?, name.map(validation::parse_buyer_name).transpose()?);
        let caller = self.sessions.resolve_acting_user(caller, vestibule_engine::ResourceId::Hold(hold)).await?;
        let user = self.require_hold_owner(caller, hold).await?;
        // The engine refuses a priced order whose total is not the expected one.
        self.payments.require_payable(hold, priced.map(|(_, total)| *total)).await?;
        let (order, request) = (PlaceOrder { hold, user, email }, key.request_id(&*self.ctx.ids, user));
        if let Some((selection, _)) = priced {
            self.promo_attempts.count(user, selection.promo_code.as_deref())?;
        }
        validation::check_line("marketingConsent", consent.unwrap_or_default())?;
        let options = [
            consent.map(|text| OrderOption::MarketingConsent(text.to_owned())),
            name.clone().map(OrderOption::Name),
            reference.map(|reference| OrderOption::Reference(reference.to_owned())),
            priced.map(|(selection, total)| OrderOption::Priced(selection.clone(), *total)),
            Some(OrderOption::Language(to_language_code(language))),
            Some(OrderOption::CompleteIfFree(PaymentId(step(request, "free").0 as u64))),
        ];
        let create = CreateOrder::new(order.clone(), options.into_iter().flatten().collect());
        // Trying a command that is too new would fail during a failover, so the cached level decides.
        let mut sent = None;
        if Rules::at(self.ctx.tokens.level()).stores_jobs {
            sent = match self.ctx.cluster.shard(hold.group(), request, ShardCommand::CreateOrder(create.clone())).await
            {
                Err(CallError::Upgrading) => None,
                applied => Some(applied?).filter(|applied| applied.result != Err(Refusal::RequestIdReused)),
            };
        }
        // Below level 5, the language and the payment of a free order are further commands.
        let has_language = sent.is_some();
        let (applied, name) = match sent {
            Some(applied) => (applied, name),
            None if priced.is_none() && reference.is_none() => self.place_named_order(order, name, request).await?,
            None => (self.ctx.cluster.shard(hold.group(), request, create.placement()).await?, name),
        };
        let WriteResult { value: order, replayed, index } = applied.into_write_result(None, extract_order)?;
        // A replayed response may refer to a hold that has since ended, so its showtime was not checked above.
        if !caller.covers_showtime(order.showtime) {
            return Err(no_such_hold());
        }
        let _root = (!replayed).then(|| Span::order_root(order.order));
        let (id, mut written) = (order.order, WriteResult { value: order, replayed, index });
        if !has_language {
            self.notifications.record_order_language(id, language).await?;
        }
        if written.value.state == OrderState::PendingPayment && written.value.total.amount == 0 {
            let (paid, request) =
                ((PaymentOutcome::Succeeded, written.value.total), key.step("free").request_id(&*self.ctx.ids, user));
            written = self.payments.record_payment(id, payment_id(id, "free"), paid, request).await?;
        }
        let value = self.ctx.with_showtime(written.value, name).await?;
        if !written.replayed && value.order.state == OrderState::Completed {
            value.showtime.record_write(SeatWrite::Purchased(id));
        }
        Ok(WriteResult { value, replayed, index: written.index })
    }

    /// Creates an order with the buyer's name in one command, and returns the stored name. During a cluster upgrade,
    /// the order is created without a name.
    async fn place_named_order(
        &self,
        order: PlaceOrder,
        name: Option<String>,
        request: RequestId,
    ) -> Result<(Applied, Option<String>), ServiceError> {
        let group = order.hold.group();
        if let Some(name) = name {
            let named = PlaceNamedOrder { order: order.clone(), name: name.clone() };
            match self.ctx.cluster.shard(group, request, ShardCommand::PlaceNamedOrder(named)).await {
                Err(CallError::Upgrading) => {}
                // An earlier attempt may have used this key before the cluster could store names. `PlaceOrder` below
                // then replays its result.
                Ok(applied) if applied.result == Err(Refusal::RequestIdReused) => {}
                applied => return Ok((applied?, Some(name))),
            }
        }
        Ok((self.ctx.cluster.shard(group, request, ShardCommand::PlaceOrder(order)).await?, None))
    }
}
