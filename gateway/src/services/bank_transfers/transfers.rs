//! Payments without a provider: bank transfers and manual refunds.

use super::credit_store::bank_day;
use super::line_bookings::{is_rest_id, line_key};
use super::service::BankTransferService;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::time_zones;
use crate::common::validation::check_line;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::payments::card_payments::{extract_recorded_order, payment_id};
use crate::services::payments::outflows::{Outflow, rounded_for_cash};
use crate::services::payments::refund_routing::{NextRefundStatus, counter_payout_max, tender_of};
use crate::tokens::Caller;
use jiff::civil::Date;
use std::collections::BTreeSet;
use vestibule_api::rights::Scope;
use vestibule_cluster::{Applied, Consistency};
use vestibule_engine::{
    AwaitTransferUntil, BoughtView, GetProfiles, InGroup, Money, MoneyView, OrderId, OrderState, OrganisationId,
    PaymentId, Profile, ProfileOf, RecordOwnRefund, RecordTransfer, RefundAtCounter, Refusal, RemembersRequest,
    RequestId, SetTransferDeadline, ShardCommand, Timestamp,
};
use vestibule_payments::bank::payee::Payee;
use vestibule_payments::bank::reference;

/// The payment instructions shown to the buyer.
pub(crate) struct BankTransferDetails {
    /// `None` if the organisation has since removed its bank account.
    pub(crate) payee: Option<Payee>,
    pub(crate) reference: String,
    /// The outstanding amount.
    pub(crate) amount: Money,
}

/// An order's payments and refunds, as shown to its buyer or organisation.
pub(crate) struct OrderPaymentStatus {
    pub(crate) view: MoneyView,
    /// Set while the order waits for a transfer.
    pub(crate) transfer: Option<BankTransferDetails>,
    pub(crate) repayment: Option<NextRefundStatus>,
    /// `false` if polling the payment in progress got no response from the provider.
    pub(crate) is_current: bool,
}

/// A transfer or refund entered by staff.
#[derive(Debug, Clone)]
pub(crate) struct ManualTransaction {
    pub(crate) amount: Money,
    /// Defaults to today.
    pub(crate) day: Option<Date>,
    pub(crate) note: String,
}

impl BankTransferService {
    /// An organisation's profile, including its bank account.
    pub(crate) async fn get_organisation_profile(
        &self,
        organisation: OrganisationId,
        consistency: Consistency,
    ) -> Result<Profile, ServiceError> {
        let of = ProfileOf::Organisation(organisation);
        Ok(self.ctx.cluster.ask(GetProfiles(vec![of]), consistency).await?.remove(&of).unwrap_or_default())
    }

    /// Keeps an order open for a bank transfer. Any open hosted-page payment is cancelled first.
    pub(crate) async fn await_transfer(
        &self,
        caller: Caller,
        id: OrderId,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let BoughtView { order, name, .. } = *self.ctx.get_own_order(caller, id).await?;
        let loaded = self.ctx.with_showtime(Box::new(order), name).await?;
        let deadline = self.payments.bank_transfer_deadline(&loaded.showtime).await?;
        if deadline.is_none() && !self.payments.get_order_transactions(id).await?.payment_history.awaits_transfer {
            return Err(out_of_bounds("method", "this sale takes no transfers now"));
        }
        let user = loaded.order.user;
        let pay_by = deadline.unwrap_or(loaded.order.pay_by);
        // The command is idempotent, so it needs no idempotency key.
        let send = async || {
            let command = ShardCommand::AwaitTransferUntil(AwaitTransferUntil { order: id, user, pay_by });
            self.ctx
                .cluster
                .shard(id.group(), RequestId(self.ctx.ids.draw()), command)
                .await?
                .into_write_result(None, extract_order)
        };
        let written = match send().await {
            Err(error) if self.payments.clear_blocking_payment(&loaded.order, &error).await? => send().await,
            written => written,
        };
        Ok(written?.map(|order| OrderWithShowtime { order, ..loaded }))
    }

    /// Extends the deadline of an order that awaits a transfer to the end of `day` at the venue, but not beyond the start
    /// of the showtime. The buyer gets an email with the payment instructions.
    pub(crate) async fn extend_transfer_deadline(
        &self,
        caller: Caller,
        id: OrderId,
        day: Date,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (OrderWithShowtime { order, showtime, .. }, _) = self.ctx.get_organisation_order(caller, id).await?;
        let cached_event = self.ctx.cached_event(showtime.info.event).await?;
        let zone = time_zones::named(cached_event.zone(showtime.info.venue));
        let starts_at = showtime.starts_at();
        let pay_by = time_zones::instant(day.at(23, 59, 0, 0), &zone)
            .map(|end| end.min(starts_at))
            .filter(|pay_by| *pay_by >= order.pay_by && day <= time_zones::day(starts_at, &zone))
            .ok_or_else(|| out_of_bounds("day", "must be between the current deadline and the day of the showtime"))?;
        let command = ShardCommand::SetTransferDeadline(SetTransferDeadline { order: id, pay_by });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, caller.user), command).await?;
        applied.into_write_result(None, |_| Ok(()))
    }

    /// Whether the order's buyer chose bank transfer. `false` if the order cannot be read.
    pub(crate) async fn is_awaiting_transfer(&self, id: OrderId) -> bool {
        self.payments.get_order_transactions(id).await.is_ok_and(|view| view.payment_history.awaits_transfer)
    }

    /// The payment status of an order whose access has already been checked. With `should_poll`, the provider is polled
    /// for the payment in progress.
    pub(crate) async fn get_order_payment_status(
        &self,
        loaded: &OrderWithShowtime,
        should_poll: bool,
    ) -> Result<OrderPaymentStatus, ServiceError> {
        let view = self.payments.get_order_transactions(loaded.order.order).await?;
        let (view, is_current) =
            if should_poll { self.payments.poll_payment_for_buyer(view).await? } else { (view, true) };
        Ok(OrderPaymentStatus { is_current, ..self.payment_status_of(loaded, view).await? })
    }

    /// The payment status that an order's transactions show.
    pub(crate) async fn payment_status_of(
        &self,
        loaded: &OrderWithShowtime,
        view: MoneyView,
    ) -> Result<OrderPaymentStatus, ServiceError> {
        let order = &view.order;
        let mut transfer = None;
        if view.payment_history.awaits_transfer && order.state == OrderState::PendingPayment {
            let amount = Money { amount: (order.total.amount - order.refund_due.amount).max(0), ..order.total };
            transfer = Some(BankTransferDetails {
                payee: self.payments.showtime_payee(&loaded.showtime).await?,
                reference: reference::of(order.order),
                amount,
            });
        }
        let repayment = self.payments.next_refund_status(loaded.showtime.info.organisation, &view);
        Ok(OrderPaymentStatus { view, transfer, repayment, is_current: true })
    }

    /// Noon on `day` in the organisation's time zone. For `None`, or if noon is still ahead, the engine uses its own
    /// time.
    pub(super) async fn manual_transaction_time(
        &self,
        organisation: OrganisationId,
        day: Option<Date>,
    ) -> Result<Timestamp, ServiceError> {
        let Some(day) = day else { return Ok(Timestamp(u64::MAX)) };
        let zone = time_zones::named(self.ctx.organisation_time_zone(organisation).await?.as_deref());
        let noon = time_zones::instant(day.at(12, 0, 0, 0), &zone)
            .filter(|_| day <= time_zones::day(self.ctx.clock.now(), &zone));
        noon.ok_or_else(|| out_of_bounds("day", "must be between 1970 and today"))
    }

    /// Records a transfer confirmed by staff. `line` is the id of the unmatched statement line it came from, if any.
    pub(crate) async fn confirm_transfer(
        &self,
        caller: Caller,
        id: OrderId,
        (transaction, line): (ManualTransaction, Option<&str>),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        audit_notes::amount("payment", transaction.amount);
        check_line("note", &transaction.note)?;
        let (loaded, _) = self.ctx.get_organisation_order(caller, id).await?;
        let organisation = loaded.showtime.info.organisation;
        let ManualTransaction { amount, day, note: memo } = transaction;
        let at = self.manual_transaction_time(organisation, day).await?;
        let record = |(line, payment)| RecordTransfer { order: id, payment, amount, at, line, memo };
        let Some(line) = line else {
            let record = record((String::new(), payment_id(id, key.step("transfer").required()?)));
            return self.record_manual_transaction(caller, loaded, key, ShardCommand::RecordTransfer(record)).await;
        };
        let lock = self.lock_bookings(organisation).await?;
        let book = async {
            let stored = self.load_credits(organisation, line_key(line).as_slice()).await?;
            let credit = stored.into_values().next();
            let share = self.claim_statement_line(organisation, (line, credit.as_ref()), id, amount).await?;
            let mut request = key.request_id(&*self.ctx.ids, caller.user);
            let mut record = record((share.reference, share.payment));
            if day.is_none() && is_rest_id(line) {
                // A retry may find the credit gone, and so send another day. Its reference makes it idempotent.
                request = RequestId(self.ctx.ids.draw());
                if let Some(credit) = &credit {
                    let zone = time_zones::named(self.ctx.organisation_time_zone(organisation).await?.as_deref());
                    record.at = time_zones::instant(bank_day(credit).at(12, 0, 0, 0), &zone).unwrap_or(at);
                }
            }
            let applied = self.book_transfer(lock, request, record, share.is_separate).await?;
            self.reconcile_credits(lock, Vec::from_iter(credit), &BTreeSet::new()).await?;
            Ok::<_, ServiceError>(applied)
        };
        let applied = Box::pin(book).await;
        self.unlock_bookings(lock, applied.as_ref().err()).await;
        self.report_manual_transaction(caller, loaded, applied?)
    }

    /// Records a refund that the organisation paid manually, so that it is not retried. A payout of today in cash or
    /// through the card terminal is entered in the cash-up. Clerks can record only those.
    pub(crate) async fn record_manual_refund(
        &self,
        caller: Caller,
        id: OrderId,
        (transaction, payment_method): (ManualTransaction, &str),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let ManualTransaction { amount, day, note: memo } = transaction;
        audit_notes::action("own-refund");

        check_line("reference", &memo)?;
        let (loaded, _) = self.ctx.get_organisation_order(caller, id).await?;
        let organisation = loaded.showtime.info.organisation;
        let at = self.manual_transaction_time(organisation, day).await?;
        let mut tender = tender_of(payment_method);
        if tender.is_some() && day.is_some() {
            let zone = time_zones::named(self.ctx.organisation_time_zone(organisation).await?.as_deref());
            tender = tender.filter(|_| day == Some(time_zones::day(self.ctx.clock.now(), &zone)));
        }
        let refund = payment_id(id, key.step("own refund").required()?);
        if caller.require_scope(Scope::Money).is_err() {
            tender.ok_or(ServiceError::LacksScope(Scope::Money))?;
            self.check_clerk_payout(&loaded, refund, amount).await?;
        }
        let request = key.request_id(&*self.ctx.ids, caller.user);
        if !self.ctx.cluster.read(InGroup(id.group(), RemembersRequest(request))).await? {
            let outflow =
                Outflow { order: Some(id), refunded: Some(amount), was_due: true, tender, ..Outflow::default() };
            outflow.authorise(&self.payments, caller, &loaded.showtime).await?;
        }
        Box::pin(self.payments.check_manual_refund(id, refund, amount)).await?;
        if let Some(tender) = tender {
            let payout = RefundAtCounter {
                order: id,
                clerk: caller.user,
                refund_id: refund,
                amount,
                tender,
                memo: memo.clone(),
            };
            return self.record_manual_transaction(caller, loaded, key, ShardCommand::RefundAtCounter(payout)).await;
        }
        let record = RecordOwnRefund { order: id, refund, amount, payment_method: payment_method.to_owned(), at, memo };
        self.record_manual_transaction(caller, loaded, key, ShardCommand::RecordOwnRefund(record)).await
    }

    /// Checks that a clerk may pay out this amount, or has done so in an earlier attempt.
    async fn check_clerk_payout(
        &self,
        loaded: &OrderWithShowtime,
        refund: PaymentId,
        amount: Money,
    ) -> Result<(), ServiceError> {
        let view = self.payments.get_order_transactions(loaded.order.order).await?;
        let status = self.payments.next_refund_status(loaded.showtime.info.organisation, &view);
        let max = counter_payout_max(&view, status).filter(|max| max.currency == amount.currency);
        let due = max.map_or(0, |max| max.amount);
        if amount.amount > due && view.payment_history.get(refund).is_none() {
            return Err(ServiceError::refused(Refusal::MoreThanDue { due }, None, false));
        }
        // Otherwise, each part could be rounded up.
        if amount.amount < due && rounded_for_cash(amount).is_some() && view.payment_history.get(refund).is_none() {
            return Err(out_of_bounds("amount", "a partial payout must be a multiple of the smallest coin"));
        }
        Ok(())
    }

    async fn record_manual_transaction(
        &self,
        caller: Caller,
        loaded: OrderWithShowtime,
        key: &IdempotencyKey,
        command: ShardCommand,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let order = loaded.order.order;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        self.report_manual_transaction(caller, loaded, self.ctx.cluster.shard(order.group(), request, command).await?)
    }

    fn report_manual_transaction(
        &self,
        caller: Caller,
        loaded: OrderWithShowtime,
        applied: Applied,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let order = loaded.order.order;
        let written = applied.into_write_result(None, extract_recorded_order)?;
        tracing::info!(event = "manual_transaction_recorded", %order, by = %caller.user, "manual transaction recorded");
        self.payments.expedite_refund(&written.value);
        Ok(written.map(|order| OrderWithShowtime { order, ..loaded }))
    }
}
