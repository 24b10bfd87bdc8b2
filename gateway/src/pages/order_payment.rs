//! What the page of an order says of money that is on its way.

use super::view_models::{moment, money};
use super::visit::{Visit, patiently};
use crate::services::{Instructions, OrderHere, OrderMoney, Repayment, Stage};
use crate::http::problem::Problem;
use vestibule_engine::{OrderChanged, OrderState, OrderView, TransactionKind, TransactionState};
use vestibule_payments::bank::reference::in_blocks;
use vestibule_web::views::{Awaited, Invoice, Notice};

/// The money of an order, if its page has something to say about it. If the buyer may have paid on a provider's page, the
/// provider is asked: buyers are often faster than its notice. `is_leaving`: they are only just going there.
pub(super) async fn read(visit: &Visit, here: &OrderHere, is_leaving: bool) -> Result<Option<OrderMoney>, Problem> {
    let (desk, order) = (&visit.desk, &here.order);
    let is_unpaid = order.state == OrderState::PendingPayment;
    if order.state == OrderState::Completed && order.refund_due.amount == 0 {
        return Ok(None);
    }
    let found = match patiently(|| desk.see_money(here, false)).await {
        Ok(found) if !is_leaving && matches!(stage(&found), Some(Stage::Away(_))) => {
            patiently(|| desk.see_money(here, true)).await
        }
        found => found,
    };
    // Without it an unpaid order would ask for money that may be on its way. Other pages only lack a sentence.
    if is_unpaid { found.map(Some) } else { Ok(found.ok()) }
}

/// How the payment under way stands, if it is on a provider's page.
fn stage(found: &OrderMoney) -> Option<Stage> {
    let payment = found.view.dealings.get(found.view.payment?.0)?;
    (!payment.reference.is_empty()).then(|| Stage::of(payment))
}

/// Fills the details of the page. Returns the message for its top, if there is one.
pub(super) async fn tell(
    visit: &mut Visit,
    found: &OrderMoney,
    zone: Option<&str>,
    is_leaving: bool,
) -> Option<Notice> {
    let (order, dealings) = (&found.view.order, &found.view.dealings);
    if order.state != OrderState::PendingPayment {
        visit.details.pay.unbought = unbought(visit, found).await;
        visit.details.pay.may_arrive = found.view.payment.is_some() || dealings.awaits_transfer;
        visit.details.pay.repayment = found
            .repayment
            .filter(|it| !matches!(it, Repayment::Asked | Repayment::Unanswered | Repayment::Disputed))
            .map(Repayment::as_str);
        return None;
    }
    visit.details.pay.awaited = match (stage(found), &found.transfer) {
        (Some(Stage::Away(url)), _) if is_leaving => Some(Awaited::Leaving { url }),
        (Some(Stage::Away(url)), _) if !found.is_current => Some(Awaited::Checking { url }),
        (Some(Stage::Pending), _) => Some(Awaited::Pending),
        (_, Some(transfer)) => Some(Awaited::Transfer(Box::new(invoice(order, transfer, zone)))),
        _ => None,
    };
    let last = dealings.transactions.iter().rfind(|it| it.kind == TransactionKind::Payment)?;
    let is_left = match last.state {
        TransactionState::Open => !last.reference.is_empty(),
        // Unless it was ended because the buyer chose a transfer.
        TransactionState::Ended => !last.reference.is_empty() && found.transfer.is_none(),
        _ => false,
    };
    is_left.then_some(Notice::PaymentUnfinished)
}

/// Why the money of an order has bought no tickets, if that is why it goes back.
async fn unbought(visit: &Visit, found: &OrderMoney) -> Option<&'static str> {
    let (order, dealings) = (&found.view.order, &found.view.dealings);
    if order.state == OrderState::Completed || dealings.transactions.is_empty() {
        return None;
    }
    let notes = visit.desk.notes_of(order).await.ok()?;
    let had_tickets = notes.iter().any(|note| matches!(note.change, OrderChanged::Refunded { .. }));
    (!had_tickets).then_some(if dealings.was_canceled { "canceled" } else { "late" })
}

fn invoice(order: &OrderView, Instructions { payee, reference, amount }: &Instructions, zone: Option<&str>) -> Invoice {
    let fields = payee.iter().flat_map(|payee| {
        let texts = [payee.holder.clone(), in_blocks(&payee.iban), payee.bic.clone(), in_blocks(reference)];
        ["accountHolder", "iban", "bic", "reference"].into_iter().zip(texts)
    });
    Invoice {
        fields: fields.filter(|(_, text)| !text.is_empty()).collect(),
        code: payee.as_ref().and_then(|payee| payee.code(*amount, reference)),
        amount: money(*amount),
        arrived: money(order.refund_due),
        placed_at: moment(order.placed_at, zone),
        pay_by: moment(order.pay_by, zone),
    }
}
