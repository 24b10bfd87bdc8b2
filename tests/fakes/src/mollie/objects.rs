//! Mollie's resources, as JSON.

use crate::books::{Books, Outflow, OutflowState, Payment, Stage, unreversed_total};
use crate::call::Refusal;
use crate::text;
use serde_json::{Value, json};

pub(super) fn payment(books: &Books, payment: &Payment) -> Value {
    let status = match payment.stage {
        Stage::Open => "open",
        Stage::Pending => "pending",
        Stage::Paid => "paid",
        Stage::Failed => "failed",
        Stage::Expired => "expired",
        Stage::Canceled => "canceled",
    };
    let own = format!("{}/v2/payments/{}", books.base, payment.id);
    let mut object = json!({
        "resource": "payment",
        "id": payment.id,
        "mode": "live",
        "status": status,
        "amount": money(payment, payment.amount),
        "description": payment.description,
        "method": payment.was_tried.then_some("creditcard"),
        "metadata": payment.echo["metadata"],
        "createdAt": time(payment.created_at),
        "redirectUrl": payment.success_url,
        "webhookUrl": payment.notice_url,
        "_links": {"self": {"href": own, "type": "application/hal+json"}},
    });
    match payment.stage {
        Stage::Open => {
            object["isCancelable"] = payment.is_cancelable.into();
            object["expiresAt"] = time(payment.expires_at).into();
            object["_links"]["checkout"] = json!({"href": books.page_url(payment), "type": "text/html"});
        }
        Stage::Pending => {}
        _ => object[format!("{status}At")] = time(payment.changed_at).into(),
    }
    if payment.stage == Stage::Paid {
        object["details"] = json!({"cardNumber": "4444", "cardFingerprint": payment.card});
        object["amountRefunded"] = money(payment, unreversed_total(&payment.refunds));
        object["amountRemaining"] = money(payment, payment.remaining());
    }
    object
}

pub(super) fn refund(of: &Payment, refund: &Outflow) -> Value {
    let status = match refund.flow {
        OutflowState::Pending => "pending",
        OutflowState::Gone => "refunded",
        OutflowState::Undone => "failed",
    };
    json!({
        "resource": "refund",
        "id": refund.id,
        "paymentId": of.id,
        "status": status,
        "amount": money(of, refund.amount),
        "description": refund.description,
        "metadata": refund.metadata,
        "createdAt": time(refund.created_at),
    })
}

/// A chargeback has no status. It stands until it is reversed.
pub(super) fn chargeback(of: &Payment, chargeback: &Outflow) -> Value {
    json!({
        "resource": "chargeback",
        "id": chargeback.id,
        "paymentId": of.id,
        "amount": money(of, chargeback.amount),
        "settlementAmount": money(of, -chargeback.amount),
        "createdAt": time(chargeback.created_at),
        "reversedAt": chargeback.undone_at.map(time),
    })
}

pub(crate) fn error(refusal: &Refusal) -> Value {
    let title = http::StatusCode::from_u16(refusal.status).ok().and_then(|status| status.canonical_reason());
    let mut object = json!({"status": refusal.status, "title": title, "detail": refusal.message});
    if refusal.status == 422 && !refusal.code.is_empty() {
        object["field"] = refusal.code.into();
    }
    object
}

fn money(of: &Payment, amount: i64) -> Value {
    json!({"currency": of.currency, "value": text::decimal(amount, &of.currency)})
}

fn time(millis: u64) -> String {
    format!("{}+00:00", text::time(millis).replace(' ', "T"))
}
