//! Decides how an order's next refund is paid, from its transactions alone.

use super::card_payments::payment_id;
use super::service::PaymentService;
use vestibule_engine::TransactionState::{Done, Ended, Failed, Open, Pending};
use vestibule_engine::{
    BY_OFFSET, BY_TRANSFER, Currency, DueRefund, Millis, Money, MoneyView, OrderState, OrganisationId, PaymentId,
    PaymentOutcome, PaymentView, REFUND_ATTEMPTS_MAX, Tender, Transaction, TransactionKind,
};
use vestibule_payments::Account;

/// How long a refund may go unaccepted by the provider before it is flagged to staff.
const UNANSWERED_AFTER: Millis = Millis(10 * 60 * 1_000);

/// How an order's next refund is paid.
pub(super) enum RefundRoute {
    /// Through a provider, against the payment `of`. With `None`, the provider chooses the payment.
    Provider { account: Account, of: Option<PaymentId>, amount: Money },
    /// The organisation must pay this amount manually.
    Manual(Money),
    /// This gateway lacks the provider account, so the organisation may have to pay this amount manually.
    NoAccount(Money),
    /// The buyer already has this amount, so the refund only needs recording under this id.
    Offset(PaymentId, Money),
    /// An unresolved dispute, or a pending refund from the provider's dashboard, may return the money.
    Disputed,
}

/// The status of an order's next refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NextRefundStatus {
    /// The refund is being requested from the provider.
    Requested,
    /// The provider has not responded, or has rejected the gateway's calls, for `UNANSWERED_AFTER`.
    Unanswered,
    /// The provider has accepted the refund but not completed it.
    Pending,
    /// The last attempt failed, and the refund will be retried.
    Failed,
    /// The refund is waiting for a dispute or an external refund to be resolved.
    Disputed,
    /// The organisation must pay this amount manually.
    Manual(Money),
}

impl NextRefundStatus {
    /// The name used in translations.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Requested => "asked",
            Self::Unanswered => "unanswered",
            Self::Pending => "pending",
            Self::Failed => "failed",
            Self::Disputed => "disputed",
            Self::Manual(_) => "by_hand",
        }
    }
}

/// The tender that a payment method names, if it is one of the counter's.
pub(crate) fn tender_of(method: &str) -> Option<Tender> {
    [Tender::Cash, Tender::Terminal].into_iter().find(|tender| tender.payment_method() == method)
}

/// Whether staff move the money of this payment method, so that no provider knows it.
pub(crate) fn is_staff_method(method: &str) -> bool {
    method == BY_TRANSFER || tender_of(method).is_some()
}

/// Whether staff made this entry, by hand or through a bank statement.
pub(crate) fn is_staff_entry(entry: &Transaction) -> bool {
    entry.is_manual() && is_staff_method(&entry.payment_method)
}

/// Whether a payment was taken at the counter.
pub(super) fn is_counter_payment(view: &MoneyView, payment: PaymentId) -> bool {
    view.payment_history
        .get(payment)
        .is_some_and(|it| it.kind == TransactionKind::Payment && tender_of(&it.payment_method).is_some())
}

/// How much a clerk may pay out: the manual refund of an order that was sold or partly paid at the counter.
pub(crate) fn counter_payout_max(view: &MoneyView, status: Option<NextRefundStatus>) -> Option<Money> {
    let Some(NextRefundStatus::Manual(amount)) = status else { return None };
    let is_of_counter = view.order.user.is_counter_customer()
        || view.order.payments.iter().any(|it| is_counter_payment(view, it.payment));
    (is_of_counter && view.order.state != OrderState::PendingPayment).then_some(amount)
}

/// An order's successful payments and refunds in the currency of `due`, newest first.
pub(super) fn successful_payments<'a>(
    view: &'a MoneyView,
    due: &'a DueRefund,
) -> impl Iterator<Item = &'a PaymentView> + Clone {
    let is_paid =
        |it: &&PaymentView| it.outcome == PaymentOutcome::Succeeded && it.amount.currency == due.amount.currency;
    view.order.payments.iter().rev().filter(is_paid)
}

/// The payments with a refundable balance, and those balances. Newest first, because an overpayment is the money that
/// arrived last.
fn refundable_payments(view: &MoneyView, due: &DueRefund) -> Vec<(PaymentId, i64)> {
    let all = successful_payments(view, due);
    let known = |id| view.payment_history.get(id);
    let gone = |id| {
        let from_it = view
            .payment_history
            .transactions
            .iter()
            .filter(|it| it.of == Some(id) && !matches!(it.state, Failed | Ended));
        from_it.map(|it| it.amount.amount).sum::<i64>()
    };
    let mut left: Vec<(PaymentId, i64)> =
        all.clone().filter(|it| !it.refund).map(|it| (it.payment, it.amount.amount - gone(it.payment))).collect();
    // Manual refunds and refunds of card tokens name no payment. Each is deducted first from the payments of its own kind.
    let unallocated = all
        .filter(|it| it.refund && known(it.payment).is_none_or(|it| it.of.is_none() && it.payment_method != BY_OFFSET));
    let is_manual = |it: &PaymentView| known(it.payment).is_some_and(|it| is_staff_method(&it.payment_method));
    for are_manual in [false, true] {
        let mut rest: i64 =
            unallocated.clone().filter(|it| is_manual(it) == are_manual).map(|it| it.amount.amount).sum();
        for only_alike in [true, false] {
            for (_, left) in left.iter_mut().filter(|(id, _)| !only_alike || needs_staff(view, *id) == are_manual) {
                let taken = rest.min(*left).max(0);
                *left -= taken;
                rest -= taken;
            }
        }
    }
    left.retain(|(_, left)| *left > 0);
    left
}

/// The money that left an order without Vestibule's request, in one currency.
pub(super) struct Withdrawn {
    /// What the buyer has received, less the offsets recorded so far. Negative if offset money has come back.
    pub(super) not_offset: i64,
    /// What the buyer may still receive.
    pub(super) pending: i64,
}

impl Withdrawn {
    pub(super) fn counts(transaction: &Transaction) -> bool {
        matches!(transaction.kind, TransactionKind::Dispute | TransactionKind::OutsideRefund)
    }

    pub(super) fn of(view: &MoneyView, currency: Currency) -> Self {
        let sum = |is_meant: fn(&Transaction) -> bool| {
            let all =
                view.payment_history.transactions.iter().filter(|it| it.amount.currency == currency && is_meant(it));
            all.map(|it| it.amount.amount).sum::<i64>()
        };
        Self {
            not_offset: sum(|it| Self::counts(it) && it.state == Done)
                - sum(|it| it.payment_method == BY_OFFSET && it.state == Done),
            pending: sum(|it| Self::counts(it) && it.is_under_way()),
        }
    }
}

/// Whether the buyer has received, or may still receive, money that no refund has been offset against.
pub(crate) fn has_withdrawals(view: &MoneyView, currency: Currency) -> bool {
    let withdrawn = Withdrawn::of(view, currency);
    withdrawn.not_offset > 0 || withdrawn.pending > 0
}

/// Everything that an order owes in the currency of `like`, including amounts that became due after its next refund
/// was planned.
pub(super) fn owed_in(view: &MoneyView, like: Money) -> i64 {
    let foreign = view.order.foreign.iter().find(|it| it.captured.currency == like.currency);
    match foreign {
        Some(foreign) => foreign.captured.amount - foreign.refunded.amount,
        None if view.order.refund_due.currency == like.currency => view.order.refund_due.amount,
        None => 0,
    }
}

/// Whether a provider accepted a refund of this payment that then failed, bounced or was cancelled. Another refund
/// would go to the same dead card, or overrule a decision by staff.
fn has_undelivered_refund(view: &MoneyView, payment: PaymentId) -> bool {
    view.payment_history.transactions.iter().filter(|it| it.of == Some(payment)).any(|it| match it.kind {
        TransactionKind::Refund => it.state == Failed && !it.reference.is_empty(),
        TransactionKind::OutsideRefund => it.state == Ended,
        TransactionKind::Payment | TransactionKind::Dispute => false,
    })
}

/// Whether only staff can refund this payment.
fn needs_staff(view: &MoneyView, payment: PaymentId) -> bool {
    view.payment_history.get(payment).is_some_and(|it| is_staff_method(&it.payment_method))
        || has_undelivered_refund(view, payment)
}

impl PaymentService {
    pub(super) fn refund_route(&self, organisation: OrganisationId, view: &MoneyView, due: &DueRefund) -> RefundRoute {
        let through =
            |known: Option<&Transaction>, of, amount| match self.payment_account_for_transaction(organisation, known) {
                Some(account) if account.provider.abilities().refunds => RefundRoute::Provider { account, of, amount },
                None => RefundRoute::NoAccount(amount),
                Some(_) => RefundRoute::Manual(amount),
            };
        let known = view.payment_history.get(due.refund);
        if let Some(open) = known.filter(|it| it.is_under_way()) {
            return through(Some(open), open.of, open.amount);
        }
        // Money that the buyer has received in another way must not be returned twice.
        let owed = owed_in(view, due.amount);
        let withdrawn = Withdrawn::of(view, due.amount.currency);
        let money = |amount| Money { amount, ..due.amount };
        if withdrawn.not_offset > 0 {
            let offsets = view.payment_history.transactions.iter().filter(|it| it.payment_method == BY_OFFSET);
            let before: i64 =
                offsets.filter(|it| it.amount.currency == due.amount.currency).map(|it| it.amount.amount).sum();
            let id = payment_id(view.order.order, &format!("{BY_OFFSET}\0{before}{}", due.amount.currency));
            return RefundRoute::Offset(id, money(withdrawn.not_offset.min(owed)));
        }
        let payable = owed - withdrawn.pending;
        if payable <= 0 {
            return RefundRoute::Disputed;
        }
        // Staff may reverse their refund only to correct it, so the buyer may still have that money.
        let is_corrected =
            |it: &Transaction| it.kind == TransactionKind::Refund && it.is_reversed() && is_staff_entry(it);
        if known.is_some()
            || view.payment_history.transactions.iter().any(is_corrected)
            || due.failures >= REFUND_ATTEMPTS_MAX
        {
            return RefundRoute::Manual(money(payable));
        }
        let mut paid =
            successful_payments(view, due).filter(|it| !it.refund).map(|it| view.payment_history.get(it.payment));
        if paid.clone().flatten().all(|it| it.reference.is_empty() && !is_staff_method(&it.payment_method)) {
            // A provider that charges card tokens chooses which payment to refund.
            return through(paid.next().flatten(), None, due.amount);
        }
        let mut sources = refundable_payments(view, due);
        let mut payable = payable;
        // A provider's share does not wait until the buyer has collected a surcharge at the counter.
        let count = sources.iter().take_while(|(id, _)| is_counter_payment(view, *id)).count();
        let at_counter: i64 = sources.iter().take(count).map(|(_, left)| left).sum();
        if payable > at_counter && sources.get(count).is_some_and(|(id, _)| !needs_staff(view, *id)) {
            sources.drain(..count);
            payable -= at_counter;
        }
        let manual: i64 = sources.iter().take_while(|(id, _)| needs_staff(view, *id)).map(|(_, left)| left).sum();
        match sources.first() {
            Some(_) if manual > 0 => RefundRoute::Manual(money(manual.min(payable))),
            Some(&(id, left)) => {
                through(view.payment_history.get(id), Some(id), money(due.amount.amount.min(left).min(payable)))
            }
            None => RefundRoute::Manual(money(payable)),
        }
    }

    /// Whether staff would have to pay a refund that became due now.
    pub(in crate::services) fn refunds_manually(&self, organisation: OrganisationId, view: &MoneyView) -> bool {
        let newest = view.order.payments.iter().rfind(|it| it.outcome == PaymentOutcome::Succeeded && !it.refund);
        newest.is_some_and(|it| {
            let account = self.payment_account_for_transaction(organisation, view.payment_history.get(it.payment));
            needs_staff(view, it.payment) || !account.is_some_and(|account| account.provider.abilities().refunds)
        })
    }

    /// The status of an order's next refund, if one is due.
    pub(crate) fn next_refund_status(
        &self,
        organisation: OrganisationId,
        view: &MoneyView,
    ) -> Option<NextRefundStatus> {
        let due = view.refund.as_ref()?;
        let known = view.payment_history.get(due.refund);
        let is_old = self.ctx.clock.now() >= known.map_or(due.from, |it| it.begun_at) + UNANSWERED_AFTER;
        Some(match (known.map(|it| it.state), self.refund_route(organisation, view, due)) {
            (Some(Pending), _) => NextRefundStatus::Pending,
            (Some(Open), _) if is_old => NextRefundStatus::Unanswered,
            (Some(Open), _) if due.failures == 0 => NextRefundStatus::Requested,
            (_, RefundRoute::Manual(amount) | RefundRoute::NoAccount(amount)) => NextRefundStatus::Manual(amount),
            (_, RefundRoute::Disputed) => NextRefundStatus::Disputed,
            // A refund that only waits for its turn in a long queue is not a problem.
            (None, RefundRoute::Provider { account, .. })
                if is_old && self.providers.limits(&account.name).is_failing() =>
            {
                NextRefundStatus::Unanswered
            }
            _ if due.failures > 0 => NextRefundStatus::Failed,
            _ => NextRefundStatus::Requested,
        })
    }
}
