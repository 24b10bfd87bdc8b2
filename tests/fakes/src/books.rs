//! The payments of an account, with their refunds and disputes. Amounts are in the minor units of ISO 4217.
//!
//! ```text
//!   Open ──▶ Paid ◀── Pending ──▶ Failed
//!     ├─────────────────▲           ▲
//!     ├─────────────────────────────┘  only at Mollie
//!     └────▶ Expired, Canceled
//! ```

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

/// The provider to emulate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Service {
    /// Checkout Sessions, refunds and disputes.
    Stripe,
    /// Payments, refunds and chargebacks.
    Mollie,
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
    /// Whether the key has Stripe's permission to read charges.
    pub(crate) may_read_charges: bool,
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
    /// The fingerprint of the buyer's card. Each payment has a card of its own, unless the test chooses one.
    pub(crate) card: String,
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
            may_read_charges: true,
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
        payment.card = format!("fingerprint{index}");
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

/// The sum of the outflows that have not been reversed.
pub(crate) fn unreversed_total(outflows: &[Outflow]) -> i64 {
    outflows.iter().filter(|it| it.flow != OutflowState::Undone).map(|it| it.amount).sum()
}
