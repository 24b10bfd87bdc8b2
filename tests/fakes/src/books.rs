//! The payments of an account, with their refunds and disputes. Amounts are in the minor units of ISO 4217.
//!
//! ```text
//!   Open ──▶ Paid ◀── Pending ──▶ Failed
//!     ├─────────────────▲           ▲
//!     ├─────────────────────────────┘  only at Mollie
//!     └────▶ Expired, Canceled
//! ```

use crate::{Service, stripe, text};
use aws_lc_rs::digest;
use data_encoding::HEXLOWER;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The outcome of a new refund, as reported in the response that creates it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefundFate {
    /// The refund succeeds.
    Arrives,
    /// The refund stays pending.
    Hangs,
    /// The refund fails, and the organisation keeps the money.
    Fails,
}

pub(crate) struct Books {
    pub(crate) service: Service,
    pub(crate) base: String,
    pub(crate) key: String,
    pub(crate) secret: String,
    /// The wall-clock time in milliseconds.
    pub(crate) now: u64,
    pub(crate) payments: Vec<Payment>,
    pub(crate) fate: RefundFate,
    /// The bodies of webhooks not yet collected.
    pub(crate) webhooks: Vec<Vec<u8>>,
    /// Maps payment ids and payment intent ids to the payment's index.
    names: BTreeMap<String, usize>,
    expiries: BTreeSet<(u64, usize)>,
    seed: String,
    ids_made: u64,
}

#[derive(Default)]
pub(crate) struct Payment {
    pub(crate) id: String,
    /// Stripe's payment intent and charge ids. Responses include them only after a payment attempt.
    pub(crate) intent: String,
    pub(crate) charge: String,
    pub(crate) was_tried: bool,
    pub(crate) stage: Stage,
    pub(crate) amount: i64,
    /// The currency code in upper case.
    pub(crate) currency: String,
    /// The title shown to the buyer.
    pub(crate) title: String,
    /// The description in the payout report.
    pub(crate) description: String,
    pub(crate) success_url: String,
    pub(crate) cancel_url: String,
    pub(crate) notice_url: Option<String>,
    pub(crate) is_cancelable: bool,
    /// Fields that are only echoed in responses.
    pub(crate) echo: Value,
    pub(crate) created_at: u64,
    pub(crate) expires_at: u64,
    pub(crate) changed_at: u64,
    pub(crate) refunds: Vec<Outflow>,
    pub(crate) disputes: Vec<Outflow>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Stage {
    #[default]
    Open,
    Pending,
    Paid,
    Failed,
    Expired,
    Canceled,
}

/// A refund or a dispute.
pub(crate) struct Outflow {
    pub(crate) id: String,
    pub(crate) amount: i64,
    pub(crate) flow: OutflowState,
    pub(crate) description: String,
    pub(crate) metadata: Value,
    pub(crate) created_at: u64,
    /// When the refund or dispute was reversed, if the money had already been debited.
    pub(crate) undone_at: Option<u64>,
}

/// The state of a refund or dispute. A won dispute is `Undone`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OutflowState {
    Pending,
    Gone,
    Undone,
}

impl Books {
    /// The key and secret are derived from the account number. Ids also depend on the time.
    pub(crate) fn new(service: Service, base: &str, account: u64, now: u64) -> Self {
        let start = if service == Service::Stripe { "sk_live" } else { "live" };
        Self {
            service,
            base: base.trim_end_matches('/').to_owned(),
            key: format!("{start}_fake{account}"),
            secret: format!("whsec_fake{account}"),
            now,
            payments: Vec::new(),
            fate: RefundFate::Arrives,
            webhooks: Vec::new(),
            names: BTreeMap::new(),
            expiries: BTreeSet::new(),
            seed: format!("{account} {now}"),
            ids_made: 0,
        }
    }

    /// Sets the time, and expires what is due.
    pub(crate) fn advance(&mut self, now: u64) {
        self.now = now;
        while let Some(&(_, index)) = self.expiries.first().filter(|(at, _)| *at <= now) {
            self.expiries.pop_first();
            if self.payments[index].stage == Stage::Open {
                self.set_stage(index, Stage::Expired);
            }
        }
    }

    pub(crate) fn new_id(&mut self, prefix: &str, len: usize) -> String {
        self.ids_made += 1;
        let hash = digest::digest(&digest::SHA256, format!("{} {}", self.seed, self.ids_made).as_bytes());
        format!("{prefix}_{}", &HEXLOWER.encode(hash.as_ref())[..len])
    }

    /// The index of the payment with this id, if the id has the given prefix.
    pub(crate) fn find(&self, prefix: &str, name: &str) -> Option<usize> {
        self.names.get(name).copied().filter(|_| name.starts_with(prefix))
    }

    /// Gives a new payment its ids, and returns its index.
    pub(crate) fn open(&mut self, mut payment: Payment) -> usize {
        let index = self.payments.len();
        if self.service == Service::Stripe {
            payment.id = self.new_id("cs_live", 58);
            payment.intent = self.new_id("pi", 24);
            payment.charge = self.new_id("ch", 24);
            self.names.insert(payment.intent.clone(), index);
        } else {
            payment.id = self.new_id("tr", 21);
        }
        payment.created_at = self.now;
        self.names.insert(payment.id.clone(), index);
        self.expiries.insert((payment.expires_at, index));
        self.payments.push(payment);
        index
    }

    pub(crate) fn page_url(&self, payment: &Payment) -> String {
        let url = format!("{}/pay/{}", self.base, payment.id);
        // Stripe's fragment is several hundred characters long, and has escapes.
        if self.service == Service::Stripe {
            format!("{url}#fid{}", "kdWxOYHwnPyd1blpxYHZxWjA0%2F".repeat(16))
        } else {
            url
        }
    }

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
        self.queue_webhook(index, kind, |books, payment| stripe::objects::session(books, payment, false));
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

impl Payment {
    pub(crate) fn captured(&self) -> i64 {
        if self.stage == Stage::Paid { self.amount } else { 0 }
    }

    /// The amount that the organisation still has, before fees.
    pub(crate) fn remaining(&self) -> i64 {
        self.captured() - unreversed_total(&self.refunds) - unreversed_total(&self.disputes)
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

/// The sum of the outflows that have not been reversed.
pub(crate) fn unreversed_total(outflows: &[Outflow]) -> i64 {
    outflows.iter().filter(|it| it.flow != OutflowState::Undone).map(|it| it.amount).sum()
}
