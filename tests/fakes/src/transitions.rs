//! Changes the state of payments, refunds and disputes, and queues the webhook of each change.

use crate::books::{Books, Outflow, OutflowState, Payment, RefundFate, Service, Stage};
use crate::stripe;
use serde_json::Value;

impl Books {
    /// Moves a payment to another stage and queues its webhook.
    pub(crate) fn set_stage(&mut self, index: usize, stage: Stage) {
        let payment = &mut self.payments[index];
        let before = std::mem::replace(&mut payment.stage, stage);
        payment.changed_at = self.now;
        payment.was_tried |= matches!(stage, Stage::Pending | Stage::Paid);
        let kind = match (before, stage) {
            (_, Stage::Pending) if self.service == Service::Mollie => return,
            (Stage::Pending, Stage::Paid) => "checkout.session.async_payment_succeeded",
            (_, Stage::Failed) => "checkout.session.async_payment_failed",
            (_, Stage::Expired | Stage::Canceled) => "checkout.session.expired",
            _ => "checkout.session.completed",
        };
        self.queue_webhook(index, kind, stripe::objects::session);
    }

    /// Creates an already validated refund, and returns its index among the payment's refunds.
    pub(crate) fn refund(&mut self, index: usize, amount: i64, fate: RefundFate, about: (String, Value)) -> usize {
        let flow = match fate {
            RefundFate::Arrives => OutflowState::Gone,
            RefundFate::Hangs => OutflowState::Pending,
            RefundFate::Fails => OutflowState::Undone,
        };
        let id = self.new_id("re", 24);
        let (description, metadata) = about;
        let refunds = &mut self.payments[index].refunds;
        let place = refunds.len();
        refunds.push(Outflow { id, amount, flow, description, metadata, created_at: self.now, undone_at: None });
        if self.service == Service::Stripe || flow != OutflowState::Pending {
            self.queue_webhook(index, "refund.created", |_, of| stripe::objects::refund(of, &of.refunds[place]));
        }
        place
    }

    /// Moves all refunds in state `from` and queues their webhooks.
    pub(crate) fn move_refunds(&mut self, from: OutflowState, to: OutflowState) {
        let kind = if to == OutflowState::Undone { "refund.failed" } else { "refund.updated" };
        for index in 0..self.payments.len() {
            for place in 0..self.payments[index].refunds.len() {
                if self.payments[index].refunds[place].transition(from, to, self.now) {
                    self.queue_webhook(index, kind, |_, of| stripe::objects::refund(of, &of.refunds[place]));
                }
            }
        }
    }

    /// Opens a dispute for the payment's remaining amount.
    pub(crate) fn dispute(&mut self, index: usize) {
        let id = self.new_id(if self.service == Service::Stripe { "du" } else { "chb" }, 24);
        let payment = &mut self.payments[index];
        let place = payment.disputes.len();
        let amount = payment.remaining();
        let description = payment.description.clone();
        let flow = OutflowState::Pending;
        let metadata = Value::Null;
        let created_at = self.now;
        payment.disputes.push(Outflow { id, amount, flow, description, metadata, created_at, undone_at: None });
        self.queue_webhook(index, "charge.dispute.created", |_, of| stripe::objects::dispute(of, &of.disputes[place]));
    }

    pub(crate) fn end_disputes(&mut self, index: usize, to: OutflowState) {
        for place in 0..self.payments[index].disputes.len() {
            let has_ended = self.payments[index].disputes[place].transition(OutflowState::Pending, to, self.now);
            // At Mollie a chargeback stands unless it is reversed, so losing changes nothing there.
            if has_ended && (self.service == Service::Stripe || to == OutflowState::Undone) {
                self.queue_webhook(index, "charge.dispute.closed", |_, of| {
                    stripe::objects::dispute(of, &of.disputes[place])
                });
            }
        }
    }

    /// Queues a webhook. Stripe's contains a type and the current object, Mollie's only the payment id.
    fn queue_webhook(&mut self, index: usize, kind: &str, object: impl FnOnce(&Self, &Payment) -> Value) {
        let id = self.new_id("evt", 24);
        let payment = &self.payments[index];
        let body = match self.service {
            Service::Stripe => format!("{:#}", stripe::objects::event(&id, kind, self.now, &object(self, payment))),
            Service::Mollie if payment.notice_url.is_some() => format!("id={}", payment.id),
            Service::Mollie => return,
        };
        self.webhooks.push(body.into_bytes());
    }
}

impl Outflow {
    fn transition(&mut self, from: OutflowState, to: OutflowState, now: u64) -> bool {
        let moves = self.flow == from;
        if moves {
            self.flow = to;
            self.undone_at = (to == OutflowState::Undone).then_some(now);
        }
        moves
    }
}
