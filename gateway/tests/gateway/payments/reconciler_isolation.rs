//! The reconciler's priorities and limits, and the cost of a provider webhook.

use crate::support::shop::{DAY, HOUR, MINUTE, ORGANISATION, SECOND, SERVICES, Shop};
use crate::support::{World, eur};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::{HeaderMap, Method, StatusCode};
use serde_json::json;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use vestibule_fakes::{Fake, RefundFate, Service, Trouble};
use vestibule_payments::{Reply, Transport, settings};

/// Never answers requests to `hung.example`, once `hangs` is set.
struct TwoProviders {
    hung: Fake,
    healthy: Fake,
    hangs: Arc<std::sync::atomic::AtomicBool>,
}

impl Transport for TwoProviders {
    fn send(
        &self,
        method: Method,
        url: String,
        headers: HeaderMap,
        body: Bytes,
    ) -> BoxFuture<'_, Result<Reply, String>> {
        match (url.contains("hung.example"), self.hangs.load(Ordering::SeqCst)) {
            (true, true) => Box::pin(std::future::pending()),
            (true, false) => self.hung.send(method, url, headers, body),
            (false, _) => self.healthy.send(method, url, headers, body),
        }
    }
}

fn one_standing() -> serde_json::Value {
    json!({"area": "Standing", "quantity": 1})
}

#[tokio::test(start_paused = true)]
async fn hanging_account_does_not_delay_another() {
    let world = World::new();
    let [hung, healthy] = ["https://hung.example", "https://pay.example"].map(|url| world.fake(Service::Stripe, url));
    let opera = world.gateway.organizer_token("Opera").await.unwrap().organisation;
    let file = format!("{}{}organisations = [\"{opera}\"]\n", healthy.settings("main"), hung.settings("opera"));
    let hangs = Arc::default();
    let transport: Arc<dyn Transport> =
        Arc::new(TwoProviders { hung, healthy: healthy.clone(), hangs: Arc::clone(&hangs) });
    let accounts = settings::read(&file, &transport).unwrap();
    let gateway = || world.another_gateway_configured(|gateway| gateway.with_accounts(accounts.clone()).unwrap());
    let theatre = Shop::open(gateway(), ORGANISATION).await;
    let opera = Shop::open(gateway(), "Opera").await;
    opera.stop_reconciling();
    for _ in 0..40 {
        opera.start_hosted_payment(&opera.order_of(one_standing()).await).await;
    }
    let order = theatre.order("A-1").await;
    theatre.buy(&healthy, &order).await;
    hangs.store(true, Ordering::SeqCst);
    theatre.run(65 * SECOND, SECOND).await;
    theatre.refund(&order, json!({})).await;
    for _ in 0..10 {
        theatre.world.advance(SECOND / 10).await;
    }
    assert_eq!(healthy.kept(), 0);

    // After the first 16 calls, the open breaker allows only probes, and the expired orders wait.
    theatre.run(MINUTE, SECOND).await;
    let timeouts = theatre.count(&["provider_errors", "opera"]).await;
    assert!((16..32).contains(&timeouts), "{timeouts} calls timed out");
}

#[tokio::test(start_paused = true)]
async fn payment_is_polled_on_time_during_slow_refunds() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let mut sold = Vec::new();
    for _ in 0..40 {
        sold.push(shop.order_of(one_standing()).await);
        shop.buy(&fake, sold.last().unwrap()).await;
    }
    let order = shop.order("A-1").await;
    assert!(fake.pay(&shop.start_hosted_payment(&order).await));
    shop.run(50 * SECOND, SECOND).await;
    fake.trouble_of_refunds(Trouble::Slow(14 * SECOND), u32::MAX);
    for order in &sold {
        shop.refund(order, json!({})).await;
    }
    // The first poll is due a minute after the payment began.
    shop.run(15 * SECOND, SECOND).await;
    assert_eq!(shop.get_order(&order).await["state"], "completed");
    assert!(fake.refund_count() < sold.len());
}

#[tokio::test(start_paused = true)]
async fn manual_refunds_cause_no_background_work() {
    let (shop, _) = Shop::at(Service::Stripe).await;
    let work = async || {
        shop.run(10 * SECOND, SECOND).await;
        let count = || [&shop.world.cluster.queries, &shop.world.cluster.commands].map(|it| it.load(Ordering::SeqCst));
        let before = count();
        // Both periods end before the daily reconciliation.
        shop.run(8 * HOUR, HOUR).await;
        [count()[0] - before[0], count()[1] - before[1]]
    };
    let order = shop.order("A-1").await;
    shop.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
    let idle = work().await;
    shop.refund(&order, json!({})).await;
    let owing = work().await;
    assert!(owing[0] <= idle[0] && owing[1] == 0, "{idle:?} {owing:?}");
}

#[tokio::test(start_paused = true)]
async fn nothing_is_polled_for_ever() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let refunded = shop.order("A-1").await;
    let unpaid = shop.order("B-1").await;
    shop.buy(&fake, &refunded).await;
    assert!(fake.pay_later(&shop.start_hosted_payment(&unpaid).await));
    fake.next_refunds(RefundFate::Hangs);
    shop.refund(&refunded, json!({})).await;
    shop.until_transactions(&refunded, "payment done 5000, refund pending 5000").await;
    shop.run(130 * DAY, 5 * DAY).await;
    let calls = fake.calls_about_payments();
    shop.run(30 * DAY, 5 * DAY).await;
    assert_eq!(fake.calls_about_payments(), calls);
}

#[tokio::test(start_paused = true)]
async fn webhook_finds_its_order_with_one_query_on_any_gateway() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let other = shop.through(shop.world.another_gateway_with_account(&fake));
        let order = shop.order("A-1").await;
        let reference = shop.start_hosted_payment(&order).await;
        assert!(fake.pay(&reference));
        shop.stop_reconciling();
        other.stop_reconciling();
        let url = fake.page(&reference).unwrap().notice_url.unwrap_or_else(|| "/main".to_owned());
        let account = url.rsplit('/').next().unwrap();
        let notice = &fake.take_notices()[0];
        other.deliver(account, notice).await.expect(StatusCode::NO_CONTENT);
        assert_eq!(shop.get_order(&order).await["state"], "completed");
        let before = shop.world.cluster.queries.load(Ordering::SeqCst);
        other.deliver(account, notice).await.expect(StatusCode::NO_CONTENT);
        // Mollie's webhook may concern a refund, so the order is read again after listing those.
        let wanted = if service == Service::Stripe { 1 } else { 2 };
        assert_eq!(shop.world.cluster.queries.load(Ordering::SeqCst) - before, wanted);
    }
}

#[tokio::test(start_paused = true)]
async fn stripe_webhook_about_a_recorded_refund_makes_no_call() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let order = shop.order("A-1").await;
    shop.buy(&fake, &order).await;
    shop.refund(&order, json!({})).await;
    shop.until(&order, "state", "refunded").await;
    let calls = fake.calls();
    shop.deliver_webhooks(&fake).await;
    assert_eq!(fake.calls(), calls);
}
