//! The payments and refunds of one order, as shown to staff.

use super::form_state::RejectedForm;
use super::planner::prices::format_amount;
use crate::pages::shared::view_models::{moment, money, order_number};
use crate::services::{NextRefundStatus, OrderPaymentStatus, is_staff_entry, is_staff_method, payer_ibans};
use vestibule_engine::{
    ForeignMoney, Money, OrderId, OrderState, OrderView, Transaction, TransactionKind, TransactionState,
};
use vestibule_payments::bank::reference;
use vestibule_web::minor_digits;
use vestibule_web::views::{
    AwaitedTransfer, BankDetail, Forms, MoneyRow, OrderCorrections, OrderFinances, OrderLink, OrderStatusView,
    RefundDue,
};

/// The id and the number of an order.
pub(super) fn order_id_and_number(order: OrderId) -> OrderLink {
    OrderLink { id: order.to_string(), number: order_number(order) }
}

/// The state of an order, as the box office shows it. `total` is its total after any exchanges.
pub(super) fn order_status_view(order: &OrderView, total: Money) -> OrderStatusView {
    match order.state {
        OrderState::PendingPayment => OrderStatusView::ToPay,
        // Refunding an overpayment does not make the order partially refunded.
        OrderState::Completed if crate::services::refundable_amount(order).amount < total.amount => {
            OrderStatusView::PartBack
        }
        OrderState::Completed => OrderStatusView::Paid,
        OrderState::Canceled => OrderStatusView::Canceled,
        OrderState::Expired => OrderStatusView::Expired,
        OrderState::RefundDue => OrderStatusView::Refunding,
        OrderState::Refunded => OrderStatusView::Refunded,
    }
}

/// A fingerprint of the amounts booked so far. Forms submit it, so that two users cannot book the same payment twice.
pub(super) fn booking_fingerprint(found: &OrderPaymentStatus) -> String {
    let order = &found.view.order;
    let foreign = |amount: fn(&ForeignMoney) -> i64| order.foreign.iter().map(amount).fold(0, i64::wrapping_add);
    let captured = foreign(|it| it.captured.amount);
    let refunded = foreign(|it| it.refunded.amount);
    format!("{}-{}-{captured}-{refunded}", order.captured.amount, order.refunded.amount)
}

/// The amount that staff can record as refunded manually.
pub(super) fn outstanding_refund(found: &OrderPaymentStatus) -> Option<Money> {
    match found.repayment? {
        NextRefundStatus::Manual(amount) => Some(amount),
        _ => found.view.refund.map(|due| due.amount),
    }
}

/// The IBANs that the order's transfers came from, formatted for reading.
pub(super) fn payer_accounts(found: &OrderPaymentStatus) -> Vec<String> {
    payer_ibans(&found.view.payment_history).iter().map(|iban| reference::in_blocks(iban)).collect()
}

/// The account that an unpaid order's transfer goes to.
pub(super) fn payee_fields(found: &OrderPaymentStatus) -> Vec<BankDetail> {
    let Some(payee) = found.transfer.as_ref().and_then(|transfer| transfer.payee.as_ref()) else { return Vec::new() };
    let fields = [
        ("accountHolder", payee.holder.clone()),
        ("iban", reference::in_blocks(&payee.iban)),
        ("bic", payee.bic.clone()),
    ];
    fields.into_iter().filter(|(_, value)| !value.is_empty()).map(|(name, value)| BankDetail { name, value }).collect()
}

pub(super) fn transactions_view(
    found: &OrderPaymentStatus,
    zone: Option<&str>,
    refused: Option<RejectedForm<'_>>,
    done: Option<&str>,
) -> OrderFinances {
    let order = &found.view.order;
    let payment_history = &found.view.payment_history;
    let missing = found.transfer.as_ref().map_or(order.total, |transfer| transfer.amount);
    let may_arrive = matches!(order.state, OrderState::PendingPayment | OrderState::Expired | OrderState::Canceled);
    let transfer = (payment_history.awaits_transfer && may_arrive).then(|| AwaitedTransfer {
        reference: reference::in_blocks(&reference::of(order.order)),
        outstanding: money(missing),
        pay_by: moment(order.pay_by, zone),
    });
    let is_part = found.transfer.is_some() && matches!(found.repayment, Some(NextRefundStatus::Manual(_)));
    let state = found.repayment.map(|repayment| if is_part { "part" } else { repayment.as_str() });
    let written = |sum: Money| format_amount(sum.amount, minor_digits(&sum.currency.to_string()));
    let mut forms = Forms { done: done.map(str::to_owned), ..Forms::default() };
    if let Some(RejectedForm { form, errors }) = refused {
        forms.values = form.to_resend().into_iter().collect();
        forms.wrong = errors;
    }
    for (name, sum) in [("arrived", Some(missing)), ("returned", outstanding_refund(found))] {
        forms.values.entry(name.to_owned()).or_insert_with(|| sum.map(written).unwrap_or_default());
    }
    forms.values.insert("booked".to_owned(), booking_fingerprint(found));
    let rows = payment_history.transactions.iter().map(|it| row(order.order, it, zone)).collect();
    let owes = outstanding_refund(found).zip(state).map(|(amount, state)| RefundDue { amount: money(amount), state });
    OrderFinances { rows, transfer, owes, forms }
}

pub(super) fn corrections_view(found: &OrderPaymentStatus) -> OrderCorrections {
    let order = &found.view.order;
    let all = &found.view.payment_history.transactions;
    let foreign =
        order.foreign.iter().map(|it| Money { amount: it.captured.amount - it.refunded.amount, ..it.captured });
    let next = outstanding_refund(found).map(|owed| owed.currency);
    let debts =
        std::iter::once(order.refund_due).chain(foreign).filter(|it| it.amount > 0 && Some(it.currency) != next);
    let is_reversible = |it: &&Transaction| is_staff_entry(it) && it.state == TransactionState::Done;
    let last_refund = all.iter().rfind(|it| it.kind == TransactionKind::Refund && !is_staff_entry(it));
    OrderCorrections {
        other_debts: debts.map(money).collect(),
        reversible: all.iter().map(|it| Some(it).filter(is_reversible).map(|it| it.id.to_string())).collect(),
        failure: last_refund.filter(|it| it.state == TransactionState::Failed).map(|it| it.memo.clone()),
        has_provider: all.iter().any(|it| !it.is_manual() && !it.reference.is_empty()),
        ..OrderCorrections::default()
    }
}

fn row(order: OrderId, it: &Transaction, zone: Option<&str>) -> MoneyRow {
    let is_own = is_staff_method(&it.payment_method);
    let at_provider = if it.charge.is_empty() { &it.reference } else { &it.charge };
    let reference = if is_own { &it.memo } else { at_provider };
    let amount = if it.kind == TransactionKind::Payment { it.amount.amount } else { -it.amount.amount };
    MoneyRow {
        at: moment(it.moved_at.unwrap_or(it.begun_at), zone),
        recorded_at: None,
        kind: match it.kind {
            TransactionKind::Payment => "payment",
            TransactionKind::Refund => "refund",
            TransactionKind::Dispute => "dispute",
            TransactionKind::OutsideRefund => "outsideRefund",
        },
        state: match it.state {
            TransactionState::Open => "open",
            TransactionState::Pending => "pending",
            TransactionState::Done => "done",
            TransactionState::Failed => "failed",
            TransactionState::Ended if it.is_reversed() => "reversed",
            TransactionState::Ended => "ended",
        },
        method: it.payment_method.clone(),
        amount: money(Money { amount, ..it.amount }),
        order: order_id_and_number(order),
        reference: reference.clone(),
    }
}
