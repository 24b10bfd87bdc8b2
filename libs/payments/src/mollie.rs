//! The Mollie provider, using hosted checkout. A payment has a single Mollie id, and webhooks carry only that id,
//! unsigned.

use crate::amounts::{decimal, from_decimal};
use crate::api_client::{self, ApiClient, Call, Transport};
use crate::bank::payout::PAYPAL_CHARGE_PREFIX;
use crate::movement::{LIST_LEN_MAX, id_in};
use crate::provider::too_many;
use crate::rate_limit::{Limits, RateLimiter};
use crate::{
    BeginOutcome, BeginRequest, Cancel, Capabilities, CardFingerprint, Cause, InvalidWebhook, ListedReturn, Movements,
    Payment, Provider, ProviderError, ProviderFuture, ProviderRefundRequest, Return, ReturnState, Status, TakenPayment,
    WebhookEvent,
};
use serde::Deserialize;
use serde_json::{Value, json};
use std::sync::Arc;
use vestibule_engine::{Currency, Money, OrganisationId, PaymentId, Timestamp};

/// The base URL of Mollie's API.
pub(crate) const URL: &str = "https://api.mollie.com";

/// The page size for list requests.
const PAGE_LEN: u32 = 25;
const PAGES_MAX: usize = 8;
/// The largest page that Mollie returns.
const PAGE_LEN_MAX: usize = 250;

/// One account at Mollie.
pub(crate) struct Mollie {
    api: ApiClient,
    /// The payment methods offered on the checkout page.
    methods: Vec<String>,
    is_test: bool,
}

/// A payment, a refund or a chargeback.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Resource {
    id: String,
    amount: Amount,
    #[serde(default)]
    status: String,
    #[serde(default)]
    metadata: Value,
    reversed_at: Option<String>,
    /// Mollie omits this once a payment has ended.
    is_cancelable: Option<bool>,
    #[serde(default)]
    created_at: String,
    /// The payment of a refund or chargeback.
    #[serde(default)]
    payment_id: String,
    #[serde(default)]
    method: Value,
    /// What the payment method says about the payer.
    #[serde(default)]
    details: Value,
    #[serde(default, rename = "_links")]
    links: Value,
}

#[derive(Deserialize)]
struct Amount {
    currency: String,
    value: String,
}

#[derive(Deserialize)]
struct List {
    #[serde(default, rename = "_embedded")]
    lists: std::collections::BTreeMap<String, Vec<Resource>>,
    #[serde(default, rename = "_links")]
    links: Value,
}

/// The query string of the next-page link. The rest is ignored, so that the API key is never sent to another host.
fn next_query(links: &Value) -> Option<&str> {
    Some(links["next"]["href"].as_str()?.split_once('?')?.1)
}

fn amount_json(money: Money) -> Value {
    json!({"currency": money.currency.to_string(), "value": decimal(money)})
}

impl Resource {
    fn money(&self) -> Result<Money, ProviderError> {
        let Amount { currency, value } = &self.amount;
        let money = Currency::new(currency).and_then(|currency| from_decimal(value, currency));
        money.ok_or_else(|| ProviderError::NoAnswer(format!("invalid amount: {value} {currency}")))
    }

    /// The id under which Vestibule requested this refund.
    fn own_id(&self) -> Option<PaymentId> {
        self.metadata["refund"].as_str()?.parse().ok()
    }

    fn begun_at(&self) -> Result<Timestamp, ProviderError> {
        let at = self.created_at.parse::<jiff::Timestamp>().ok().and_then(|at| at.as_millisecond().try_into().ok());
        at.map(Timestamp).ok_or_else(|| ProviderError::NoAnswer(format!("invalid time: {}", self.created_at)))
    }

    /// Bancontact has a `cardFingerprint` too, but it changes with each payment.
    fn fingerprint(&self) -> Option<CardFingerprint> {
        let field = if self.method == "creditcard" { "cardFingerprint" } else { "consumerAccount" };
        CardFingerprint::new(self.details[field].as_str()?)
    }

    fn payment_status(&self) -> Result<Status, ProviderError> {
        Ok(match &*self.status {
            "open" => Status::Open,
            "paid" => {
                let is_paypal = self.method == "paypal";
                let charge = if is_paypal { format!("{PAYPAL_CHARGE_PREFIX}{}", self.id) } else { String::new() };
                Status::Paid { amount: self.money()?, charge, fingerprint: self.fingerprint() }
            }
            "failed" => Status::Failed,
            "expired" | "canceled" => Status::Expired,
            "pending" | "authorized" => Status::Pending,
            unknown => {
                api_client::log_unknown_status(&self.id, unknown);
                Status::Pending
            }
        })
    }

    fn into_taken(self) -> Result<Option<TakenPayment>, ProviderError> {
        let Some(order) = id_in(&self.metadata["order"]).filter(|_| self.status == "paid") else { return Ok(None) };
        let amount = self.money()?;
        let begun_at = self.begun_at()?;
        let organisation = id_in(&self.metadata["organisation"]);
        Ok(Some(TakenPayment { organisation, ..TakenPayment::new(self.id, order, amount, begun_at) }))
    }

    fn into_refund(self) -> Result<Return, ProviderError> {
        let ours = self.own_id();
        let state = match &*self.status {
            "refunded" => ReturnState::Done,
            "failed" | "canceled" => ReturnState::Failed,
            "queued" | "pending" | "processing" => ReturnState::Pending,
            unknown => {
                api_client::log_unknown_status(&self.id, unknown);
                ReturnState::Pending
            }
        };
        Ok(Return {
            amount: self.money()?,
            reference: self.id,
            cause: ours.map_or(Cause::Outside, Cause::Refund),
            state,
        })
    }

    fn into_chargeback(self) -> Result<Return, ProviderError> {
        let state = if self.reversed_at.is_some() { ReturnState::Failed } else { ReturnState::Done };
        Ok(Return { amount: self.money()?, reference: self.id, cause: Cause::Dispute, state })
    }
}

impl Mollie {
    pub(crate) fn new(
        transport: Arc<dyn Transport>,
        base: &str,
        key: &str,
        methods: Vec<String>,
        limits: Limits,
    ) -> Result<Self, http::Error> {
        let headers = api_client::headers(key, &[("content-type", "application/json")])?;
        let wire = ApiClient {
            transport,
            base: base.to_owned(),
            headers,
            limiter: RateLimiter::new(limits),
            reason: |body| body["detail"].as_str().unwrap_or_default().to_owned(),
        };
        Ok(Self { api: wire, methods, is_test: key.starts_with("test_") })
    }

    async fn create_payment(
        &self,
        seller: Option<OrganisationId>,
        begin: &BeginRequest,
    ) -> Result<BeginOutcome, ProviderError> {
        if begin.token.is_some() {
            return Err(ProviderError::UnknownCard);
        }
        let mut body = json!({
            "amount": amount_json(begin.amount),
            "description": begin.title,
            "redirectUrl": begin.return_url,
            "method": self.methods,
            "metadata": {"order": begin.order.to_string(), "payment": begin.payment.to_string()},
        });
        if let Some(seller) = seller {
            body["metadata"]["organisation"] = seller.to_string().into();
        }
        // Mollie rejects a payment whose webhook URL it cannot reach. Without webhooks, gateways poll.
        if begin.notice_url.starts_with("https:") || !self.api.base.starts_with("https:") {
            body["webhookUrl"] = begin.notice_url.clone().into();
        }
        let key = Some(format!("{}-{}", begin.payment, begin.begun_at.0));
        let made: Resource =
            self.api.request(Call::post("begin", "/v2/payments".to_owned(), key, body.to_string())).await?;
        api_client::checkout_redirect(made.id, made.links["checkout"]["href"].as_str().map(str::to_owned))
    }

    async fn get_payment(&self, payment: &Payment) -> Result<Resource, ProviderError> {
        self.api.request(Call::get("status", format!("/v2/payments/{}", payment.reference))).await
    }

    async fn get_taken(&self, reference: &str) -> Result<Option<TakenPayment>, ProviderError> {
        let found = self.api.request_optional(Call::get("status", format!("/v2/payments/{reference}"))).await?;
        found.map_or(Ok(None), Resource::into_taken)
    }

    async fn list_movements(&self, since: Timestamp) -> Result<Movements, ProviderError> {
        let mut all = Movements::default();
        for payment in self.list_since("payments", since).await? {
            all.payments.extend(payment.into_taken()?);
        }
        for what in ["refunds", "chargebacks"] {
            for found in self.list_since(what, since).await? {
                let of = found.payment_id.clone();
                let begun_at = found.begun_at()?;
                let details = if what == "refunds" { found.into_refund() } else { found.into_chargeback() };
                all.returns.push(ListedReturn { of, details: details?, begun_at });
            }
        }
        Ok(all)
    }

    /// Mollie has no filter by time, but lists the newest first.
    async fn list_since(&self, what: &'static str, since: Timestamp) -> Result<Vec<Resource>, ProviderError> {
        let mut all = Vec::new();
        let mut query = format!("limit={PAGE_LEN_MAX}");
        for _ in 0..LIST_LEN_MAX / PAGE_LEN_MAX {
            let page: List = self.api.request(Call::get(what, format!("/v2/{what}?{query}"))).await?;
            for found in page.lists.into_values().flatten() {
                if found.begun_at()?.0 / 1_000 < since.0 / 1_000 {
                    return Ok(all);
                }
                all.push(Resource { links: Value::Null, details: Value::Null, ..found });
            }
            match next_query(&page.links) {
                Some(next) => next.clone_into(&mut query),
                None => return Ok(all),
            }
        }
        Err(too_many(what))
    }

    async fn list(&self, what: &'static str, payment: &str) -> Result<Vec<Resource>, ProviderError> {
        let mut all = Vec::new();
        let mut query = format!("limit={PAGE_LEN}");
        for _ in 0..PAGES_MAX {
            let page: List =
                self.api.request(Call::get(what, format!("/v2/payments/{payment}/{what}?{query}"))).await?;
            all.extend(page.lists.into_values().flatten());
            match next_query(&page.links) {
                Some(next) => next.clone_into(&mut query),
                None => return Ok(all),
            }
        }
        Err(ProviderError::NoAnswer(format!("the payment has more than {} {what}", all.len())))
    }
}

impl Provider for Mollie {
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
            self.get_payment(payment).await?.payment_status()
        })
    }

    /// Most Mollie payment methods cannot be cancelled. Such payments expire automatically.
    fn cancel<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Cancel> {
        Box::pin(async move {
            let call = Call {
                method: http::Method::DELETE,
                ..Call::get("cancel", format!("/v2/payments/{}", payment.reference))
            };
            match self.api.request::<Resource>(call).await {
                Ok(found) if found.status == "canceled" => Ok(Cancel::Canceled),
                Ok(_) | Err(ProviderError::Refused(_)) => Ok(Cancel::TooLate),
                Err(error) => Err(error),
            }
        })
    }

    /// Reads the payment first, so that one which cannot be cancelled costs a single request.
    fn cancel_and_get_status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status> {
        Box::pin(async move {
            let found = self.get_payment(payment).await?;
            if found.status != "open" || found.is_cancelable == Some(false) {
                return found.payment_status();
            }
            match self.cancel(payment).await? {
                Cancel::Canceled => Ok(Status::Expired),
                Cancel::TooLate => self.status(payment).await,
            }
        })
    }

    fn refund<'a>(&'a self, repay: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return> {
        Box::pin(async move {
            if repay.of.reference.is_empty() {
                return Err(ProviderError::ByHand);
            }
            let id = repay.id.to_string();
            let order = repay.of.order.to_string();
            let body = json!({"amount": amount_json(repay.amount), "description": order, "metadata": {"order": order, "refund": id}});
            let path = format!("/v2/payments/{}/refunds", repay.of.reference);
            self.api.request::<Resource>(Call::post("refund", path, Some(id), body.to_string())).await?.into_refund()
        })
    }

    fn returns<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Vec<Return>> {
        Box::pin(async move {
            if payment.reference.is_empty() {
                return Ok(Vec::new());
            }
            let reference = &payment.reference;
            let (refunds, chargebacks) =
                futures::try_join!(self.list("refunds", reference), self.list("chargebacks", reference))?;
            refunds
                .into_iter()
                .map(Resource::into_refund)
                .chain(chargebacks.into_iter().map(Resource::into_chargeback))
                .collect()
        })
    }

    /// Mollie gives no reason beyond `failed` or `canceled`.
    fn refund_failure_reason<'a>(&'a self, payment: &'a Payment, refund: PaymentId) -> ProviderFuture<'a, String> {
        Box::pin(async move {
            let all = self.list("refunds", &payment.reference).await?;
            Ok(all.into_iter().find(|it| it.own_id() == Some(refund)).map(|it| it.status).unwrap_or_default())
        })
    }

    fn notice(&self, _: &[(&str, &str)], body: &[u8], _: Timestamp) -> Result<Option<WebhookEvent>, InvalidWebhook> {
        let id = form_urlencoded::parse(body).find(|(name, _)| name == "id").map(|(_, id)| id.into_owned());
        let reference = id.filter(|id| api_client::is_reference(id)).ok_or(InvalidWebhook::Malformed)?;
        Ok(Some(WebhookEvent { reference, of_returns: true }))
    }
}
