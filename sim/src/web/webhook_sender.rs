//! Simulated provider webhooks. Webhooks for hosted payments reach gateways over HTTP late, twice, out of order, forged
//! or never. Once sent, a webhook is retried until a gateway accepts it.
//!
//! A token charge has no reference for a webhook to name. Its outcome goes directly to the cluster.

use super::browser::Browser;
use super::provider::{ACCOUNT, ProviderOptions, SIGNATURE, signed};
use super::raw_http::Request;
use crate::dice::Dice;
use crate::visits::{Charged, HttpAction, Said};
use crate::workload::{Client, Shop, Stage};
use futures::future::join_all;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{RecordPayment, ShardCommand};
use vestibule_fakes::Sent;
use vestibule_payments::WebhookEvent;

/// The maximum number of concurrent webhook requests.
const CONCURRENCY: usize = 4;
const STRIPE_SIGNATURE: &str = "stripe-signature";

/// A webhook's request, and what it is about.
#[derive(Clone)]
struct Webhook {
    reference: String,
    may_concern_refunds: bool,
    /// The header with the signature. Mollie's webhooks have none.
    signature: Option<(&'static str, String)>,
    body: String,
}

impl From<WebhookEvent> for Webhook {
    fn from(event: WebhookEvent) -> Self {
        let (body, signature) = signed(&event);
        Self {
            reference: event.reference,
            may_concern_refunds: event.of_returns,
            signature: Some((SIGNATURE, signature)),
            body,
        }
    }
}

impl From<Sent> for Webhook {
    fn from(Sent { headers, body }: Sent) -> Self {
        let body = String::from_utf8_lossy(&body).into_owned();
        let signature = headers.into_iter().find(|(name, _)| name == STRIPE_SIGNATURE);
        let event: serde_json::Value = serde_json::from_str(&body).unwrap_or_default();
        let object = &event["data"]["object"];
        Self {
            reference: object["id"].as_str().unwrap_or(body.trim_start_matches("id=")).to_owned(),
            may_concern_refunds: object["object"] != "checkout.session",
            signature: signature.map(|(_, value)| (STRIPE_SIGNATURE, value)),
            body,
        }
    }
}

/// A webhook that no gateway has accepted yet.
struct PendingWebhook {
    at: Instant,
    notice: Webhook,
    is_forged: bool,
}

/// Sends webhooks until all visitors have finished and no webhook is pending.
pub(super) async fn notify(browser: Browser, client: &Client, options: &ProviderOptions, shop: &Shop, dice: Dice) {
    tokio::join!(post_all(browser, options, shop), report_charges(client, options, shop, dice));
}

async fn post_all(mut browser: Browser, options: &ProviderOptions, shop: &Shop) {
    let books = &shop.web.books;
    let mut pending_webhooks = Vec::new();
    loop {
        let is_closing = shop.stage() >= Stage::Closing;
        let of_fake = books.take_fake_webhooks(is_closing).into_iter().map(Webhook::from);
        for notice in books.take_page_webhooks(is_closing).into_iter().map(Webhook::from).chain(of_fake) {
            pending_webhooks.extend(plan(notice, options, shop, &mut browser.dice));
        }
        // Outstanding refunds are paid once all clients have finished, so all webhooks must be sent before then.
        if pending_webhooks.is_empty() && is_closing && shop.web.is_last() && books.close() {
            return;
        }
        let now = Instant::now();
        let due = pending_webhooks
            .extract_if(.., |webhook: &mut PendingWebhook| is_closing || webhook.at <= now)
            .take(CONCURRENCY);
        let due: Vec<_> = due.map(|webhook| (webhook, browser.random_gateway())).collect();
        let said = join_all(due.iter().map(|(webhook, gateway)| post(&browser, *gateway, webhook))).await;
        for ((webhook, _), said) in due.into_iter().zip(said) {
            if said != Said::Done && !webhook.is_forged {
                pending_webhooks
                    .push(PendingWebhook { at: Instant::now() + browser.dice.millis(200..=2_000), ..webhook });
            }
        }
        pause().await;
    }
}

/// Schedules a webhook's deliveries. Each has its own delay, so they can be reordered.
fn plan(notice: Webhook, options: &ProviderOptions, shop: &Shop, dice: &mut Dice) -> Vec<PendingWebhook> {
    // Only a webhook reports a bounced refund, and gateways poll a pending refund only after minutes.
    let is_dropped = !notice.may_concern_refunds && dice.percent(options.pages.never);
    let wanted = [
        (!is_dropped, false, "notice"),
        (!is_dropped && dice.percent(options.again), false, "notice-twice"),
        (dice.percent(options.pages.forged) && notice.signature.is_some(), true, "notice-forged"),
    ];
    if is_dropped {
        shop.web.books.count("notice-never");
    }
    let webhook = |(_, is_forged, what)| {
        shop.web.books.count(what);
        PendingWebhook { at: Instant::now() + dice.millis(0..=options.notice_max), notice: notice.clone(), is_forged }
    };
    wanted.into_iter().filter(|(is_wanted, ..)| *is_wanted).map(webhook).collect()
}

async fn post(browser: &Browser, gateway: usize, webhook: &PendingWebhook) -> Said {
    let Webhook { reference, signature, body, .. } = webhook.notice.clone();
    let forge = |(name, value): (_, String)| (name, format!("{}00000000", &value[..value.len() - 8]));
    let headers = Vec::from_iter(if webhook.is_forged { signature.map(forge) } else { signature });
    let path = format!("/webhooks/payments/{ACCOUNT}");
    let action = HttpAction::Notify { reference, is_forged: webhook.is_forged };
    browser.send(gateway, None, action, Request { method: "POST", path, headers, body }, |_| Some(Said::Done)).await
}

/// Reports the outcome of every token charge to the cluster.
async fn report_charges(client: &Client, options: &ProviderOptions, shop: &Shop, mut dice: Dice) {
    let books = &shop.web.books;
    while !books.is_closed() {
        let is_closing = shop.stage() >= Stage::Closing;
        let due = books.take_due(is_closing);
        join_all(due.iter().map(|charged| report_charge(client, *charged))).await;
        for charged in due {
            if !is_closing && dice.percent(options.again) {
                books.schedule_webhook(charged, dice.millis(0..=options.notice_max));
            }
        }
        pause().await;
    }
}

async fn report_charge(client: &Client, charged: Charged) {
    let Charged { payment, order, amount, outcome } = charged;
    let notice = ShardCommand::RecordPayment(RecordPayment { order, payment, outcome, amount });
    while client.shard(order.group(), notice.clone()).await.is_none() {
        pause().await;
    }
}

async fn pause() {
    tokio::time::sleep(Duration::from_millis(50)).await;
}
