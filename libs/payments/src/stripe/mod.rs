//! The Stripe provider, using hosted Checkout Sessions.
//!
//! A payment's `reference` is the session id. Its `charge` is the payment intent id, which refunds and disputes refer
//! to.

mod amounts;
mod movements;
mod webhooks;

use crate::api_client::{self, ApiClient, Call, Transport};
use crate::rate_limit::{Limits, RateLimiter};
use crate::{
    BeginOutcome, BeginRequest, Cancel, Capabilities, CardFingerprint, Cause, InvalidWebhook, Movements, Payment,
    Provider, ProviderError, ProviderFuture, ProviderRefundRequest, Return, ReturnState, Status, TakenPayment,
    WebhookDetails, WebhookEvent,
};
use parking_lot::Mutex;
use serde::Deserialize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{OrganisationId, PaymentId, Timestamp};

/// The version of Stripe's API that this code was written for.
pub const VERSION: &str = "2026-06-24.dahlia";

/// Checks that an API version has all parameters that this client sends. `adaptive_pricing` came in November 2024, and
/// the release after dahlia removes `payment_method_types`.
pub(crate) fn check_version(version: &str) -> Result<(), String> {
    let (date, release) = version.split_once('.').unwrap_or_default();
    let is_date = date.split('-').map(|it| it.parse::<u16>().map(|_| it.len())).eq([4, 2, 2].map(Ok));
    match is_date
        && ("2024-11-20".."2026-09-30").contains(&date)
        && ["acacia", "basil", "clover", "dahlia"].contains(&release)
    {
        true => Ok(()),
        false => {
            Err(format!("this release cannot use the Stripe API version {version:?}: remove version to use {VERSION}"))
        }
    }
}
/// The base URL of Stripe's API.
pub(crate) const URL: &str = "https://api.stripe.com";

/// A session's lifetime, in seconds. Stripe requires at least 30 minutes from the time of the request, which may be a
/// retry.
const SESSION_SECS: u64 = 60 * 60;
/// The page size for list requests. Each dispute includes up to 150,000 characters of evidence.
const PAGE_LEN: u32 = 10;
const PAGES_MAX: usize = 20;
/// How long status queries leave out the charge after Stripe has refused to show one.
const CHARGES_RETRY_AFTER: Duration = Duration::from_secs(10 * 60);

/// One account at Stripe.
pub(crate) struct Stripe {
    api: ApiClient,
    secrets: Vec<String>,
    is_test: bool,
    /// Whether the API version is known to have Managed Payments. Stripe refuses unknown parameters.
    has_managed_payments: bool,
    /// When the key last turned out to lack the permission to read charges.
    charges_refused_at: Mutex<Option<Instant>>,
}

#[derive(Deserialize)]
struct Session {
    id: String,
    url: Option<String>,
    status: String,
    payment_status: String,
    amount_total: i64,
    currency: String,
    /// The id, or the whole object if it was expanded.
    payment_intent: Option<serde_json::Value>,
}

/// A refund or a dispute.
#[derive(Deserialize)]
struct RefundOrDispute {
    id: String,
    amount: i64,
    currency: String,
    status: String,
    #[serde(default)]
    metadata: serde_json::Value,
    failure_reason: Option<String>,
    /// The withdrawals and reinstatements of a dispute.
    #[serde(default)]
    balance_transactions: Vec<serde_json::Value>,
}

#[derive(Deserialize)]
struct List {
    data: Vec<RefundOrDispute>,
    has_more: bool,
}

fn form(fields: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
}

/// Whether Stripe is certain to accept this email address. An address that Stripe rejects fails the whole session.
fn is_accepted_email(email: &str) -> bool {
    let is_made_of = |text: &str, signs: &[u8]| {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || signs.contains(&byte);
        let is_part = |part: &str| part.bytes().all(is_plain) && !part.starts_with('-') && !part.ends_with('-');
        text.split('.').all(|part| (1..64).contains(&part.len()) && is_part(part))
    };
    let Some((name, host)) = email.split_once('@') else { return false };
    let ending = host.rsplit_once('.').map_or("", |(_, ending)| ending);
    let has_ending = ending.len() >= 2 && ending.bytes().all(|byte| byte.is_ascii_alphabetic());
    has_ending && name.len() <= 64 && is_made_of(name, b"-_+") && is_made_of(host, b"-")
}

fn error_reason(body: &serde_json::Value) -> String {
    let message = body["error"]["message"].as_str().unwrap_or_default();
    let code = body["error"]["code"].as_str();
    code.map_or_else(|| message.to_owned(), |code| format!("{code}: {message}"))
}

/// Whether this is a test-mode key. Test mode has a quarter of the live rate limit.
pub(crate) fn is_test_key(key: &str) -> bool {
    key.contains("_test_")
}

impl Stripe {
    pub(crate) fn new(
        transport: Arc<dyn Transport>,
        base: &str,
        (key, version): (&str, &str),
        secrets: Vec<String>,
        limits: Limits,
    ) -> Result<Self, http::Error> {
        let others = [("stripe-version", version), ("content-type", "application/x-www-form-urlencoded")];
        let headers = api_client::headers(key, &others)?;
        let limiter = RateLimiter::new(limits);
        let wire = ApiClient { transport, base: base.to_owned(), headers, limiter, reason: error_reason };
        Ok(Self {
            api: wire,
            secrets,
            is_test: is_test_key(key),
            has_managed_payments: version >= VERSION,
            charges_refused_at: Mutex::default(),
        })
    }

    async fn create_payment(
        &self,
        seller: Option<OrganisationId>,
        begin: &BeginRequest,
    ) -> Result<BeginOutcome, ProviderError> {
        if begin.token.is_some() {
            return Err(ProviderError::UnknownCard);
        }
        let order = begin.order.to_string();
        let payment = begin.payment.to_string();
        let mut body = form(&[
            ("mode", "payment"),
            ("success_url", &begin.return_url),
            ("cancel_url", &begin.return_url),
            ("line_items[0][quantity]", "1"),
            ("line_items[0][price_data][currency]", &begin.amount.currency.to_string().to_lowercase()),
            ("line_items[0][price_data][unit_amount]", &amounts::to_stripe_charge(begin.amount)?.to_string()),
            ("line_items[0][price_data][product_data][name]", &begin.title),
            ("client_reference_id", &order),
            ("expires_at", &(begin.begun_at.0 / 1_000 + SESSION_SECS).to_string()),
            // Other methods can take two weeks, but seats are held for only minutes.
            ("payment_method_types[0]", "card"),
            // The description appears in payout reports.
            ("payment_intent_data[description]", &format!("{order} {payment}")),
            ("payment_intent_data[metadata][order]", &order),
            ("payment_intent_data[metadata][payment]", &payment),
            ("adaptive_pricing[enabled]", "false"),
        ]);
        // Some accounts have this on by default. Stripe would then be the merchant of record, and could add tax.
        if self.has_managed_payments {
            body = format!("{body}&{}", form(&[("managed_payments[enabled]", "false")]));
        }
        // Without `customer_email`, Stripe's page asks the buyer for an address.
        if is_accepted_email(&begin.email) {
            body = format!("{body}&{}", form(&[("customer_email", &begin.email)]));
        }
        if let Some(seller) = seller {
            body = format!("{body}&{}", form(&[("metadata[organisation]", &seller.to_string())]));
        }
        let key = Some(format!("{payment}-{}", begin.begun_at.0));
        let session: Session =
            self.api.request(Call::post("begin", "/v1/checkout/sessions".to_owned(), key, body)).await?;
        api_client::checkout_redirect(session.id, session.url)
    }

    /// Reads a session with its payment intent and its charge. Only the card's fingerprint needs the charge, so a key that
    /// may not read it must not stop payments.
    async fn get_session(&self, reference: &str) -> Result<Session, ProviderError> {
        let is_recent = |at: Instant| at.elapsed() < CHARGES_RETRY_AFTER;
        let get = |expand: &str| {
            let path = format!("/v1/checkout/sessions/{reference}?{}", form(&[("expand[]", expand)]));
            self.api.request::<Session>(Call::get("status", path))
        };
        if self.charges_refused_at.lock().is_some_and(is_recent) {
            return get("payment_intent").await;
        }
        match get("payment_intent.latest_charge").await {
            Err(ProviderError::BadKey(reason)) if reason.starts_with("403") => {
                let session = get("payment_intent").await?;
                if !self.charges_refused_at.lock().replace(Instant::now()).is_some_and(is_recent) {
                    tracing::warn!(
                        event = "provider_cards_unreadable",
                        reason,
                        "the Stripe key may not read charges, so review cannot see or bar cards"
                    );
                }
                Ok(session)
            }
            session => session,
        }
    }

    async fn list(&self, what: &'static str, charge: &str) -> Result<Vec<RefundOrDispute>, ProviderError> {
        let mut all: Vec<RefundOrDispute> = Vec::new();
        for _ in 0..PAGES_MAX {
            let after =
                all.last().map(|last| format!("&{}", form(&[("starting_after", &last.id)]))).unwrap_or_default();
            let path = format!("/v1/{what}?{}&limit={PAGE_LEN}{after}", form(&[("payment_intent", charge)]));
            let page: List = self.api.request(Call::get(what, path)).await?;
            all.extend(page.data);
            if !page.has_more {
                return Ok(all);
            }
        }
        Err(ProviderError::NoAnswer(format!("the payment has more than {} {what}", all.len())))
    }
}

impl Session {
    fn status(&self) -> Result<Status, ProviderError> {
        let intent = self.payment_intent.as_ref().unwrap_or(&serde_json::Value::Null);
        Ok(match (&*self.status, &*self.payment_status) {
            (_, "paid") => {
                let charge = intent.as_str().or(intent["id"].as_str()).unwrap_or_default().to_owned();
                let card = &intent["latest_charge"]["payment_method_details"]["card"];
                let fingerprint = card["fingerprint"].as_str().and_then(CardFingerprint::new);
                Status::Paid { amount: amounts::from_stripe(self.amount_total, &self.currency)?, charge, fingerprint }
            }
            ("open", _) => Status::Open,
            ("expired", _) => Status::Expired,
            // When a bank declines later, the session stays complete and unpaid. Only the payment intent shows the
            // failure.
            _ if matches!(intent["status"].as_str(), Some("requires_payment_method" | "canceled")) => Status::Failed,
            ("complete", "unpaid") => Status::Pending,
            (status, payment_status) => {
                api_client::log_unknown_status(&self.id, &format!("{status}, {payment_status}"));
                Status::Pending
            }
        })
    }
}

impl RefundOrDispute {
    /// The id under which Vestibule requested this refund.
    fn own_id(&self) -> Option<PaymentId> {
        self.metadata["refund"].as_str()?.parse().ok()
    }

    fn refund_state(&self) -> ReturnState {
        match &*self.status {
            "succeeded" => ReturnState::Done,
            "failed" | "canceled" => ReturnState::Failed,
            "pending" | "requires_action" => ReturnState::Pending,
            unknown => {
                api_client::log_unknown_status(&self.id, unknown);
                ReturnState::Pending
            }
        }
    }

    fn into_refund(self) -> Result<Return, ProviderError> {
        let ours = self.own_id();
        let state = self.refund_state();
        let amount = amounts::from_stripe(self.amount, &self.currency)?;
        Ok(Return { reference: self.id, cause: ours.map_or(Cause::Outside, Cause::Refund), amount, state })
    }

    /// `None` for an inquiry, in which no money has moved.
    fn into_dispute(self) -> Result<Option<Return>, ProviderError> {
        let state = match &*self.status {
            "needs_response" | "under_review" => ReturnState::Pending,
            "lost" => ReturnState::Done,
            "won" => ReturnState::Failed,
            other => {
                let is_known = other == "prevented" || other.starts_with("warning_");
                if !is_known {
                    api_client::log_unknown_status(&self.id, other);
                }
                // A card network can settle a case by paying the cardholder, which only the balance shows.
                let amounts = self.balance_transactions.iter().filter_map(|it| it["amount"].as_i64());
                match amounts.map(i128::from).reduce(|sum, amount| sum + amount) {
                    None => return Ok(None),
                    Some(0..) => ReturnState::Failed,
                    Some(_) if is_known => ReturnState::Done,
                    Some(_) => ReturnState::Pending,
                }
            }
        };
        let amount = amounts::from_stripe(self.amount, &self.currency)?;
        Ok(Some(Return { reference: self.id, cause: Cause::Dispute, amount, state }))
    }
}

impl Provider for Stripe {
    fn abilities(&self) -> Capabilities {
        let per_minute = Some(self.api.limiter.limits.per_minute());
        Capabilities { has_page: true, refunds: true, is_test: self.is_test, per_minute, ..Capabilities::default() }
    }

    fn begin<'a>(&'a self, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome> {
        Box::pin(self.create_payment(None, begin))
    }

    fn begin_for<'a>(&'a self, seller: OrganisationId, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome> {
        Box::pin(self.create_payment(Some(seller), begin))
    }

    fn find_taken<'a>(&'a self, reference: &'a str) -> ProviderFuture<'a, Option<TakenPayment>> {
        Box::pin(self.get_taken(reference))
    }

    fn movements(&self, since: Timestamp) -> ProviderFuture<'_, Option<Movements>> {
        Box::pin(async move { self.list_movements(since).await.map(Some) })
    }

    fn status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status> {
        Box::pin(async move {
            if payment.reference.is_empty() {
                return Ok(Status::Unknown);
            }
            self.get_session(&payment.reference).await?.status()
        })
    }

    fn cancel<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Cancel> {
        Box::pin(async move {
            // No idempotency key: a session can expire only once, and Stripe would replay an error stored under the
            // key.
            let path = format!("/v1/checkout/sessions/{}/expire", payment.reference);
            match self.api.request::<Session>(Call::post("cancel", path, None, String::new())).await {
                Ok(session) if session.status == "expired" => Ok(Cancel::Canceled),
                Ok(_) | Err(ProviderError::Refused(_)) => Ok(Cancel::TooLate),
                Err(error) => Err(error),
            }
        })
    }

    fn refund<'a>(&'a self, repay: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return> {
        Box::pin(async move {
            if repay.of.charge.is_empty() {
                return Err(ProviderError::ByHand);
            }
            let id = repay.id.to_string();
            let body = form(&[
                ("payment_intent", &repay.of.charge),
                ("amount", &amounts::to_stripe(repay.amount).map_err(|_| ProviderError::ByHand)?.to_string()),
                ("metadata[order]", &repay.of.order.to_string()),
                ("metadata[refund]", &id),
            ]);
            self.api
                .request::<RefundOrDispute>(Call::post("refund", "/v1/refunds".to_owned(), Some(id), body))
                .await?
                .into_refund()
        })
    }

    fn returns<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Vec<Return>> {
        Box::pin(async move {
            if payment.charge.is_empty() {
                return Ok(Vec::new());
            }
            let (refunds, disputes) =
                futures::try_join!(self.list("refunds", &payment.charge), self.list("disputes", &payment.charge))?;
            let disputes = disputes.into_iter().filter_map(|dispute| dispute.into_dispute().transpose());
            refunds.into_iter().map(RefundOrDispute::into_refund).chain(disputes).collect()
        })
    }

    fn notice(
        &self,
        headers: &[(&str, &str)],
        body: &[u8],
        now: Timestamp,
    ) -> Result<Option<WebhookEvent>, InvalidWebhook> {
        let signature = headers.iter().find(|(name, _)| *name == "stripe-signature").ok_or(InvalidWebhook::Forged)?.1;
        webhooks::verify_signature(signature, body, &self.secrets, now)?;
        webhooks::parse_event(body)
    }

    fn webhook_details(&self, body: &[u8]) -> WebhookDetails {
        let event: serde_json::Value = serde_json::from_slice(body).unwrap_or_default();
        let object = &event["data"]["object"];
        let order = object["client_reference_id"].as_str().or(object["metadata"]["order"].as_str());
        let refund = RefundOrDispute::deserialize(object).ok().filter(|_| object["object"] == "refund");
        WebhookDetails {
            order: order.and_then(|order| order.parse().ok()),
            refund: refund.and_then(|refund| Some((refund.own_id()?, refund.refund_state()))),
        }
    }

    fn refund_failure_reason<'a>(&'a self, payment: &'a Payment, refund: PaymentId) -> ProviderFuture<'a, String> {
        Box::pin(async move {
            let found = self.list("refunds", &payment.charge).await?.into_iter().find(|it| it.own_id() == Some(refund));
            Ok(found.map(|it| it.failure_reason.unwrap_or(it.status)).unwrap_or_default())
        })
    }
}
