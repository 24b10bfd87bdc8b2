//! Stripe's objects, as JSON.

use crate::books::{Books, Outflow, OutflowState, Payment, Stage};
use crate::call::Refusal;
use serde_json::{Value, json};

pub(crate) fn session(books: &Books, payment: &Payment) -> Value {
    let status = match payment.stage {
        Stage::Open => "open",
        Stage::Pending | Stage::Paid | Stage::Failed => "complete",
        Stage::Expired | Stage::Canceled => "expired",
    };
    json!({
        "id": payment.id,
        "object": "checkout.session",
        "livemode": true,
        "mode": "payment",
        "status": status,
        "payment_status": if payment.stage == Stage::Paid { "paid" } else { "unpaid" },
        "payment_intent": payment.was_tried.then_some(&payment.intent),
        "amount_total": to_stripe_units(payment, payment.amount),
        "currency": payment.currency.to_lowercase(),
        "url": (payment.stage == Stage::Open).then(|| books.page_url(payment)),
        "success_url": payment.success_url,
        "cancel_url": payment.cancel_url,
        "client_reference_id": payment.echo["client_reference_id"],
        "customer_email": payment.echo["customer_email"],
        "locale": payment.echo["locale"],
        "metadata": payment.echo["metadata"],
        "created": payment.created_at / 1_000,
        "expires_at": payment.expires_at / 1_000,
    })
}

pub(crate) fn refund(of: &Payment, refund: &Outflow) -> Value {
    let status = match refund.flow {
        OutflowState::Pending => "pending",
        OutflowState::Gone => "succeeded",
        OutflowState::Undone => "failed",
    };
    let mut object = outflow("refund", status, of, refund);
    object["failure_reason"] = (refund.flow == OutflowState::Undone).then_some("expired_or_canceled_card").into();
    object
}

pub(crate) fn dispute(of: &Payment, dispute: &Outflow) -> Value {
    let status = match dispute.flow {
        OutflowState::Pending => "needs_response",
        OutflowState::Gone => "lost",
        OutflowState::Undone => "won",
    };
    outflow("dispute", status, of, dispute)
}

pub(crate) fn event(id: &str, kind: &str, at_millis: u64, object: &Value) -> Value {
    json!({
        "id": id,
        "object": "event",
        "api_version": super::VERSION,
        "created": at_millis / 1_000,
        "livemode": true,
        "type": kind,
        "data": {"object": object},
    })
}

pub(crate) fn error(refusal: &Refusal) -> Value {
    let (kind, code) = match (refusal.status, refusal.code) {
        (500.., code) => ("api_error", code),
        (_, "idempotency_error") => ("idempotency_error", ""),
        (_, code) => ("invalid_request_error", code),
    };
    json!({"error": {"type": kind, "code": Some(code).filter(|code| !code.is_empty()), "message": refusal.message}})
}

pub(super) fn intent(payment: &Payment) -> Value {
    let status = match payment.stage {
        Stage::Open | Stage::Failed => "requires_payment_method",
        Stage::Pending => "processing",
        Stage::Paid => "succeeded",
        Stage::Expired | Stage::Canceled => "canceled",
    };
    json!({
        "id": payment.intent,
        "object": "payment_intent",
        "status": status,
        "amount": to_stripe_units(payment, payment.amount),
        "amount_received": to_stripe_units(payment, payment.captured()),
        "currency": payment.currency.to_lowercase(),
        "description": payment.description,
        "latest_charge": payment.charge,
        "metadata": payment.echo["intent_metadata"],
    })
}

pub(super) fn charge(payment: &Payment) -> Value {
    json!({
        "id": payment.charge,
        "object": "charge",
        "payment_intent": payment.intent,
        "payment_method_details": {"type": "card", "card": {"last4": "4242", "fingerprint": payment.card}},
    })
}

fn outflow(object: &str, status: &str, of: &Payment, outflow: &Outflow) -> Value {
    json!({
        "id": outflow.id,
        "object": object,
        "status": status,
        "amount": to_stripe_units(of, outflow.amount),
        "currency": of.currency.to_lowercase(),
        "charge": of.charge,
        "payment_intent": of.intent,
        "metadata": outflow.metadata.as_object().cloned().unwrap_or_default(),
        "created": outflow.created_at / 1_000,
    })
}

/// Converts ISO 4217 minor units to Stripe's units.
fn to_stripe_units(of: &Payment, amount: i64) -> i64 {
    match &*of.currency {
        "ISK" | "UGX" => amount * 100,
        "MGA" => amount / 100,
        _ => amount,
    }
}
