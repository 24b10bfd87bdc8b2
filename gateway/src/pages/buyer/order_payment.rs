//! The status of pending payments and refunds on the order page.

use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::Visit;
use crate::services::{BankTransferDetails, NextRefundStatus, OrderPaymentStatus, OrderWithShowtime, PaymentStage};
use vestibule_engine::{OrderChanged, OrderState, OrderView, TransactionKind, TransactionState};
use vestibule_payments::bank::reference::in_blocks;
use vestibule_web::views::{Awaited, BankDetail, Invoice, Notice};

/// Loads an order's payment status if the page needs it. If the buyer may have paid on a provider's hosted page, this
/// queries the provider, because buyers often return before the webhook arrives. `is_leaving` means that the buyer is
/// only now being redirected there.
pub(super) async fn load_status(
    visit: &Visit,
    here: &OrderWithShowtime,
    is_leaving: bool,
) -> Result<Option<OrderPaymentStatus>, Problem> {
    let app = &visit.app;
    let order = &here.order;
    let is_unpaid = order.state == OrderState::PendingPayment;
    if order.state == OrderState::Completed && order.refund_due.amount == 0 {
        return Ok(None);
    }
    let found = match with_retry(|| app.bank_transfers.get_order_payment_status(here, false)).await {
        Ok(found) if !is_leaving && matches!(stage(&found), Some(PaymentStage::Redirect(_))) => {
            with_retry(|| app.bank_transfers.get_order_payment_status(here, true)).await
        }
        found => found,
    };
    // Without the status, an unpaid order's page could request a payment that is already in progress. Other pages only
    // lose a sentence.
    if is_unpaid { found.map(Some) } else { Ok(found.ok()) }
}

/// The stage of the current payment, if it uses a provider's hosted page.
fn stage(found: &OrderPaymentStatus) -> Option<PaymentStage> {
    let payment = found.view.payment_history.get(found.view.payment?.0)?;
    (!payment.reference.is_empty()).then(|| PaymentStage::of(payment))
}

/// What the order page says about a payment or a refund.
#[derive(Default)]
pub(super) struct PaymentProgress {
    pub(super) awaited: Option<Awaited>,
    pub(super) may_arrive: bool,
    pub(super) unbought: Option<&'static str>,
    pub(super) objection_contact: String,
    pub(super) repayment: Option<&'static str>,
    /// The message for the top of the page.
    pub(super) notice: Option<Notice>,
}

pub(super) async fn progress(
    visit: &Visit,
    found: &OrderPaymentStatus,
    zone: Option<&str>,
    is_leaving: bool,
) -> PaymentProgress {
    let order = &found.view.order;
    let payment_history = &found.view.payment_history;
    if order.state != OrderState::PendingPayment {
        let (unbought, objection_contact) = unfulfilled_reason(visit, found).await.unzip();
        return PaymentProgress {
            unbought,
            objection_contact: objection_contact.unwrap_or_default(),
            may_arrive: found.view.payment.is_some() || payment_history.awaits_transfer,
            repayment: found
                .repayment
                .filter(|it| {
                    !matches!(
                        it,
                        NextRefundStatus::Requested | NextRefundStatus::Unanswered | NextRefundStatus::Disputed
                    )
                })
                .map(NextRefundStatus::as_str),
            ..PaymentProgress::default()
        };
    }
    let awaited = match (stage(found), &found.transfer) {
        (Some(PaymentStage::Redirect(url)), _) if is_leaving => Some(Awaited::Leaving { url }),
        (Some(PaymentStage::Redirect(url)), _) if !found.is_current => Some(Awaited::Checking { url }),
        (Some(PaymentStage::Pending), _) => Some(Awaited::Pending),
        (_, Some(transfer)) => Some(Awaited::Transfer(Box::new(invoice(order, transfer, zone)))),
        _ => None,
    };
    let last = payment_history.transactions.iter().rfind(|it| it.kind == TransactionKind::Payment);
    let is_abandoned = last.is_some_and(|last| match last.state {
        TransactionState::Open => !last.reference.is_empty(),
        // A payment that ended because the buyer switched to a bank transfer was not abandoned.
        TransactionState::Ended => !last.reference.is_empty() && found.transfer.is_none(),
        _ => false,
    });
    PaymentProgress { awaited, notice: is_abandoned.then_some(Notice::PaymentUnfinished), ..PaymentProgress::default() }
}

/// Why a payment bought no tickets, if that is the reason for its refund. For a bar, also where to object.
async fn unfulfilled_reason(visit: &Visit, found: &OrderPaymentStatus) -> Option<(&'static str, String)> {
    let order = &found.view.order;
    let payment_history = &found.view.payment_history;
    let has_transactions = !payment_history.transactions.is_empty();
    // A provider that answers at once may leave no transaction, but a tour can bar its payments too.
    if order.state == OrderState::Completed || !has_transactions && order.showtime.tour().is_none() {
        return None;
    }
    let notes = visit.app.back_office.list_order_notes(order).await.ok()?;
    let had_tickets = notes.iter().any(|note| matches!(note.change, OrderChanged::Refunded { .. }));
    if had_tickets {
        return None;
    }
    let barred = notes.into_iter().rev().find_map(|note| match note.change {
        OrderChanged::PaymentBarred { contact, .. } => Some(("barred", contact)),
        _ => None,
    });
    let reason = if payment_history.was_canceled { "canceled" } else { "late" };
    barred.or_else(|| has_transactions.then_some((reason, String::new())))
}

fn invoice(
    order: &OrderView,
    BankTransferDetails { payee, reference, amount }: &BankTransferDetails,
    zone: Option<&str>,
) -> Invoice {
    let fields = payee.iter().flat_map(|payee| {
        let texts = [payee.holder.clone(), in_blocks(&payee.iban), payee.bic.clone(), in_blocks(reference)];
        ["accountHolder", "iban", "bic", "reference"].into_iter().zip(texts)
    });
    Invoice {
        fields: fields.filter(|(_, text)| !text.is_empty()).map(|(name, value)| BankDetail { name, value }).collect(),
        code: payee.as_ref().and_then(|payee| payee.code(*amount, reference)),
        amount: money(*amount),
        arrived: money(order.refund_due),
        placed_at: moment(order.placed_at, zone),
        pay_by: moment(order.pay_by, zone),
    }
}
