//! Payments on the hosted pages of Stripe and Mollie, including failure cases.

use crate::support::shop::{MINUTE, ORGANISATION, SECOND, SERVICES, SITE, Shop, TIME_TO_PAY, lines, text};
use crate::support::{InjectedFault, START, World, config, eur};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::{HeaderMap, Method, StatusCode};
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use vestibule_fakes::{Fake, Sent, Service, Trouble};
use vestibule_gateway::GatewayConfig;
use vestibule_payments::{Accounts, Reply, Transport, settings};

#[tokio::test(start_paused = true)]
async fn a_buyer_pays_on_the_page_of_the_provider() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        let away = shop.pay(&order, "pay").await.expect(StatusCode::ACCEPTED);
        let reference = fake.last_payment();
        assert_eq!((text(&away["redirectUrl"]), &away["amount"]), (fake.url_of(&reference), &eur(5_000)));
        let page = fake.page(&reference).unwrap();
        assert_eq!(page.return_url, format!("{SITE}/paid/{}/{}", order.id, text(&away["paymentId"])));
        assert!(page.title.starts_with("Hamlet") && page.price == "50.00 EUR", "{page:?}");
        assert!(
            page.notice_url.is_none_or(|url| url == format!("{SITE}/api/v1/webhooks/payments/main?order={}", order.id))
        );
        assert_eq!((&*shop.transaction_summary(&order).await, &*shop.seat("A-1")), ("payment open 5000", "held"));

        assert!(fake.pay(&reference));
        shop.deliver_webhooks(&fake).await;
        assert_eq!((&*shop.transaction_summary(&order).await, &*shop.seat("A-1")), ("payment done 5000", "sold"));
        assert_eq!(shop.pay(&order, "pay").await.expect(StatusCode::OK)["status"], "succeeded");
        shop.pay(&order, "again").await.expect_problem(409, "wrong_order_state");
        assert_eq!(fake.payments().len(), 1);

        let path = format!("/orders/{}/transactions", order.id);
        assert_eq!(lines(&shop.read(&path).await["items"], &["/way", "/reference"]), [format!("main {reference}")]);
        let own = shop.world.get(&path).token(&order.token).send().await.expect(StatusCode::OK);
        assert_eq!(own["items"][0]["reference"], Value::Null);
        shop.world.get(&path).token(&shop.world.guest().await).send().await.expect(StatusCode::NOT_FOUND);
        let opera = shop.world.gateway.organizer_token("Opera").await.unwrap().token;
        shop.world.get(&path).token(&opera).send().await.expect(StatusCode::NOT_FOUND);
        shop.world.cluster.audit();
    }
}

#[tokio::test(start_paused = true)]
async fn a_declined_buyer_tries_again() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        assert!(fake.decline(&shop.start_hosted_payment(&order).await));
        shop.pay(&order, "again").await.expect(StatusCode::ACCEPTED);
        assert!(fake.pay(&fake.last_payment()));
        shop.deliver_webhooks(&fake).await;
        let wanted = match service {
            Service::Stripe => "payment done 5000",
            Service::Mollie => "payment failed 5000, payment done 5000",
        };
        assert_eq!((&*shop.transaction_summary(&order).await, fake.kept()), (wanted, 5_000));
    }
}

#[tokio::test(start_paused = true)]
async fn two_tabs_lead_to_one_payment() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        let other = shop.through(shop.world.another_gateway_with_account(&fake));
        let reference = shop.start_hosted_payment(&order).await;
        for key in ["pay", "another tab"] {
            let away = other.pay(&order, key).await.expect(StatusCode::ACCEPTED);
            assert_eq!(text(&away["redirectUrl"]), fake.url_of(&reference));
        }
        assert!(fake.pay(&reference));
        other.pay(&order, "a third tab").await.expect_problem(409, "wrong_order_state");
        assert_eq!((&*shop.transaction_summary(&order).await, fake.payments().len()), ("payment done 5000", 1));
    }
}

#[tokio::test(start_paused = true)]
async fn a_double_click_does_not_end_the_payment_that_the_buyer_was_sent_to() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        // The first request succeeds, while the second keeps failing until after the first has finished.
        fake.trouble(Trouble::Slow(2 * SECOND), 1);
        let second = async {
            tokio::time::sleep(SECOND).await;
            fake.trouble(Trouble::Down, 4);
            shop.pay(&order, "pay").await
        };
        let (reference, _) = tokio::join!(shop.start_hosted_payment(&order), second);
        assert_eq!(shop.transaction_summary(&order).await, "payment open 5000");
        assert!(fake.pay(&reference));
        shop.until(&order, "state", "completed").await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_transfer_is_chosen_only_once_the_page_cannot_be_paid() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        shop.offer_transfers(7).await;
        let order = shop.order("A-1").await;
        let reference = shop.start_hosted_payment(&order).await;
        if service == Service::Mollie {
            // Mollie does not allow cancelling a card payment.
            shop.pay_by(&order, "transfer", json!({"type": "transfer"}))
                .await
                .expect_problem(409, "payment_in_progress");
            assert!(fake.decline(&reference));
        }
        shop.choose_transfer(&order).await;
        assert!(!fake.pay(&reference));
    }
}

#[tokio::test(start_paused = true)]
async fn paying_by_two_methods_refunds_one() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        shop.offer_transfers(7).await;
        let order = shop.order("A-1").await;
        shop.choose_transfer(&order).await;
        let reference = shop.start_hosted_payment(&order).await;
        assert!(fake.pay(&reference));
        shop.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
        shop.deliver_webhooks(&fake).await;
        let view = shop.until(&order, "refunded", eur(5_000)).await;
        assert_eq!((&view["state"], &view["captured"], fake.kept()), (&json!("completed"), &eur(10_000), 0));
    }
}

#[tokio::test(start_paused = true)]
async fn late_payment_buys_free_seats_or_is_refunded() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let lucky = shop.order("A-1").await;
        let late = shop.order("B-1").await;
        let references = [shop.start_hosted_payment(&lucky).await, shop.start_hosted_payment(&late).await];
        assert!(references.iter().all(|reference| fake.pay_later(reference)));
        assert_eq!(shop.pay(&lucky, "pay").await.expect(StatusCode::ACCEPTED)["status"], "pending");
        shop.pay(&lucky, "another tab").await.expect_problem(409, "payment_in_progress");
        shop.until(&late, "state", "expired").await;
        assert_eq!(
            (&*shop.transaction_summary(&late).await, &*shop.seat("A-1")),
            ("payment pending 5000", "available")
        );
        shop.order("B-1").await;

        references.iter().for_each(|reference| fake.settle(reference, true));
        shop.deliver_webhooks(&fake).await;
        assert_eq!((&shop.get_order(&lucky).await["state"], &*shop.seat("A-1")), (&json!("completed"), "sold"));
        shop.until(&late, "state", "refunded").await;
        assert_eq!((fake.taken(), fake.kept(), &*shop.seat("B-1")), (10_000, 5_000, "held"));
    }
}

#[tokio::test(start_paused = true)]
async fn stripes_session_is_ended_shortly_before_the_deadline() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let order = shop.order("A-1").await;
    let reference = shop.start_hosted_payment(&order).await;
    shop.run(TIME_TO_PAY - 20 * SECOND, SECOND).await;
    assert!(fake.is_open(&reference));
    shop.until_transactions(&order, "payment ended 5000").await;
    assert_eq!((&shop.get_order(&order).await["state"], fake.pay(&reference)), (&json!("pendingPayment"), false));
    assert_eq!(shop.pay(&order, "pay").await.expect(StatusCode::OK)["status"], "failed");
    shop.until(&order, "state", "expired").await;
    assert!(shop.seat("A-1") == "available" && fake.calls() <= 4, "{} calls", fake.calls());
}

#[tokio::test(start_paused = true)]
async fn mollies_page_outlives_the_order_and_is_watched_until_it_ends() {
    let (shop, fake) = Shop::at(Service::Mollie).await;
    let late = shop.order("A-1").await;
    let gone = shop.order("B-1").await;
    let reference = shop.start_hosted_payment(&late).await;
    shop.start_hosted_payment(&gone).await;
    shop.until(&late, "state", "expired").await;
    assert!(fake.pay(&reference));
    shop.until(&late, "state", "completed").await;
    shop.run(20 * MINUTE, 10 * SECOND).await;
    assert_eq!((&*shop.transaction_summary(&gone).await, &*shop.seat("B-1")), ("payment ended 5000", "available"));
    assert!(fake.calls() < 60, "{} calls", fake.calls());
}

#[tokio::test(start_paused = true)]
async fn cancelling_during_payment_refunds_it() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        assert!(fake.pay(&shop.start_hosted_payment(&order).await));
        shop.cancel(&order).await;
        shop.until(&order, "state", "refunded").await;
        assert_eq!((fake.taken(), fake.kept(), &*shop.seat("A-1")), (5_000, 0, "available"));

        // If the order is cancelled first, Stripe's page rejects the payment but Mollie's still accepts it.
        let order = shop.order("B-1").await;
        let reference = shop.start_hosted_payment(&order).await;
        shop.cancel(&order).await;
        shop.run(SECOND, SECOND).await;
        let has_paid = fake.pay(&reference);
        assert_eq!(has_paid, service == Service::Mollie);
        shop.deliver_webhooks(&fake).await;
        shop.until(&order, "state", if has_paid { "refunded" } else { "canceled" }).await;
        assert_eq!((fake.kept(), &*shop.seat("B-1")), (0, "available"));
    }
}

#[tokio::test(start_paused = true)]
async fn abandoned_mollie_payment_costs_few_requests() {
    let (shop, fake) = Shop::at(Service::Mollie).await;
    let order = shop.order("A-1").await;
    let reference = shop.start_hosted_payment(&order).await;
    shop.run(TIME_TO_PAY, SECOND).await;
    let before = fake.calls_about_payments();
    shop.run(4 * MINUTE, SECOND).await;
    assert!(fake.is_open(&reference));
    assert!((1..=5).contains(&(fake.calls_about_payments() - before)), "{}", fake.calls_about_payments() - before);
}

#[tokio::test(start_paused = true)]
async fn closed_sale_accepts_only_timely_payments() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let prompt = shop.order("A-1").await;
        let late = shop.order("B-1").await;
        let reference = shop.start_hosted_payment(&late).await;
        assert!(fake.pay_later(&reference));
        let close = format!("/showtimes/{}/queue/close", shop.showtime);
        assert!(shop.staff("POST", &close, Value::Null).await.status.is_success());
        shop.buy(&fake, &prompt).await;
        shop.until(&late, "state", "expired").await;
        fake.settle(&reference, true);
        shop.until(&late, "state", "refunded").await;
        assert_eq!((fake.kept(), &*shop.seat("B-1")), (5_000, "available"));
    }
}

#[tokio::test(start_paused = true)]
async fn buyer_returns_before_webhook() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        assert!(fake.pay(&shop.start_hosted_payment(&order).await));
        let paid = shop.pay(&order, "pay").await.expect(StatusCode::OK);
        assert_eq!((&paid["status"], &paid["order"]["state"]), (&json!("succeeded"), &json!("completed")));
        shop.deliver_webhooks(&fake).await;
        assert_eq!(shop.transaction_summary(&order).await, "payment done 5000");
    }
}

#[tokio::test(start_paused = true)]
async fn polling_finds_payment_without_return_or_webhook() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let early = shop.order("A-1").await;
        let late = shop.order("B-1").await;
        assert!(fake.pay(&shop.start_hosted_payment(&early).await));
        let reference = shop.start_hosted_payment(&late).await;
        shop.run(TIME_TO_PAY - 20 * SECOND, SECOND).await;
        assert_eq!(shop.get_order(&early).await["state"], "completed");
        assert!(fake.pay(&reference));
        shop.run(19 * SECOND, SECOND).await;
        assert_eq!(shop.get_order(&late).await["state"], "completed", "the order completes before its seat is freed");
    }
}

#[tokio::test(start_paused = true)]
async fn recovers_from_gateway_crash_before_redirect() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let same = shop.order("A-1").await;
        let fresh = shop.order("B-1").await;
        for order in [&same, &fresh] {
            // The provider creates its hosted page, but the gateway never records the reference.
            fake.trouble(Trouble::Slow(SECOND), 1);
            let dies = async {
                tokio::time::sleep(SECOND / 2).await;
                *shop.world.cluster.injected_fault.lock() = Some((0, InjectedFault::TooLarge));
            };
            let (answer, ()) = tokio::join!(shop.pay(order, "pay"), dies);
            assert!(!answer.status.is_success());
        }
        shop.stop_reconciling();
        let other = shop.through(shop.world.another_gateway_with_account(&fake));
        let made = fake.payments();
        assert_eq!(made.len(), 2);

        other.run(2 * SECOND, SECOND).await;
        assert_eq!(other.buy(&fake, &same).await, made[0], "the same key leads to the same page");
        other.pay(&fresh, "again").await.expect_problem(409, "payment_in_progress");
        other.until_transactions(&fresh, "payment ended 5000").await;
        other.pay(&fresh, "again").await.expect(StatusCode::ACCEPTED);
        assert!(fake.pay(&fake.last_payment()));
        other.deliver_webhooks(&fake).await;
        assert_eq!((&other.get_order(&fresh).await["state"], fake.taken()), (&json!("completed"), 10_000));
    }
}

#[tokio::test(start_paused = true)]
async fn a_provider_is_down_for_ten_minutes() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let paid = shop.order("A-1").await;
        let unpaid = shop.order("B-1").await;
        assert!(fake.pay(&shop.start_hosted_payment(&paid).await));
        fake.trouble(Trouble::Down, u32::MAX);
        shop.pay(&unpaid, "pay").await.expect_problem(503, "provider_unavailable");
        shop.deliver("main", &fake.take_notices()[0]).await.expect_problem(503, "provider_unavailable");
        shop.run(10 * MINUTE, 4 * SECOND).await;
        assert_eq!(
            (&shop.get_order(&paid).await["state"], &*shop.transaction_summary(&paid).await),
            (&json!("expired"), "payment open 5000")
        );
        assert!(fake.calls() < 100 && shop.count(&["provider_errors", "silent"]).await > 0, "{} calls", fake.calls());

        fake.recover();
        shop.until(&paid, "state", "completed").await;
        assert_eq!((&shop.get_order(&unpaid).await["state"], fake.kept()), (&json!("expired"), 5_000));
    }
}

#[tokio::test(start_paused = true)]
async fn provider_errors_are_retried_or_leave_order_payable() {
    let troubles = [409, 429, 500].map(Trouble::Status).into_iter().chain([Trouble::LosesAnswer]);
    for (service, trouble) in troubles.flat_map(|trouble| SERVICES.map(|service| (service, trouble))) {
        let (shop, fake) = Shop::at(service).await;
        let first = shop.order("A-1").await;
        let second = shop.order("B-1").await;
        fake.trouble(trouble, 2);
        shop.buy(&fake, &first).await;

        fake.trouble(trouble, u32::MAX);
        shop.pay(&second, "pay").await.expect_problem(503, "provider_unavailable");
        fake.recover();
        shop.run(SECOND, SECOND).await;
        shop.buy(&fake, &second).await;
        assert_eq!(fake.taken(), 10_000, "{trouble:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn replayed_500_does_not_break_next_attempt() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        fake.trouble(Trouble::Stored500, 1);
        shop.pay(&order, "pay").await.expect_problem(503, "provider_unavailable");
        shop.run(SECOND, SECOND).await;
        shop.buy(&fake, &order).await;
    }
}

#[tokio::test(start_paused = true)]
async fn slow_provider_gets_full_request_timeout() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        shop.run(3 * SECOND, SECOND).await;
        for seat in ["A-1", "B-1"] {
            let order = shop.order(seat).await;
            fake.trouble(Trouble::Slow(14 * SECOND), 1);
            tokio::join!(shop.start_hosted_payment(&order), shop.run(16 * SECOND, SECOND));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn wrong_amount_or_currency_is_refunded() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        for (seat, amount, currency) in [("A-1", 4_999, "EUR"), ("A-2", 5_001, "EUR"), ("A-3", 5_000, "USD")] {
            let order = shop.order(seat).await;
            assert!(fake.pay_other(&shop.start_hosted_payment(&order).await, amount, currency));
            shop.deliver_webhooks(&fake).await;
            shop.until_transactions(&order, &format!("payment done {amount}, refund done {amount}")).await;
            assert_eq!((&shop.get_order(&order).await["state"], fake.kept()), (&json!("pendingPayment"), 0));
            shop.pay(&order, "again").await.expect(StatusCode::ACCEPTED);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn forged_stale_or_misdirected_stripe_webhook_is_rejected() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let order = shop.order("A-1").await;
    assert!(fake.pay(&shop.start_hosted_payment(&order).await));
    let real = fake.take_notices().remove(0);
    let calls = fake.calls();
    let stranger = shop.world.fake(Service::Stripe, "https://pay.example");
    let wrong = [
        Sent { headers: Vec::new(), ..real.clone() },
        Sent { body: [&real.body[..], b" "].concat(), ..real.clone() },
        fake.signed(&real.body, START - 301_000),
        stranger.signed(&real.body, START),
        fake.signed(b"no JSON", START),
    ];
    for notice in &wrong {
        shop.deliver("main", notice).await.expect_problem(400, "invalid_notice");
    }
    shop.deliver("other", &real).await.expect_problem(404, "not_found");
    assert_eq!((&*shop.transaction_summary(&order).await, fake.calls()), ("payment open 5000", calls));
}

#[tokio::test(start_paused = true)]
async fn provider_webhook_is_untrusted_and_idempotent() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        let reference = shop.start_hosted_payment(&order).await;
        let claim = |id: &str| match service {
            Service::Mollie => Sent { headers: Vec::new(), body: format!("id={id}&status=paid").into_bytes() },
            Service::Stripe => {
                let session = json!({"id": id, "status": "complete", "payment_status": "paid"});
                let event = json!({"type": "checkout.session.completed", "data": {"object": session}});
                fake.signed(event.to_string().as_bytes(), START)
            }
        };
        for id in [&reference, "tr_of_another_shop"] {
            shop.deliver("main", &claim(id)).await.expect(StatusCode::NO_CONTENT);
        }
        assert_eq!(shop.transaction_summary(&order).await, "payment open 5000");

        assert!(fake.pay(&reference));
        let notice = fake.take_notices().remove(0);
        let calls = fake.calls();
        for answer in futures::future::join_all((0..50).map(|_| shop.deliver("main", &notice))).await {
            answer.expect(StatusCode::NO_CONTENT);
        }
        assert_eq!(
            (&*shop.transaction_summary(&order).await, &shop.get_order(&order).await["captured"]),
            ("payment done 5000", &eur(5_000))
        );
        assert!(fake.calls() <= calls + 3, "{} calls", fake.calls() - calls);
    }
}

#[tokio::test(start_paused = true)]
async fn amount_below_stripe_minimum_is_not_sent() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let prices = json!({"prices": {"Stalls": eur(49), "Circle": eur(49)}});
    assert!(shop.staff("PATCH", &format!("/showtimes/{}/prices", shop.showtime), prices).await.status.is_success());
    let cheap = shop.order("A-1").await;
    shop.pay(&cheap, "pay").await.expect_problem(422, "payment_refused");
    assert_eq!(fake.calls(), 0);
}

/// Routes each call to one of two fakes by its URL.
struct RoutingTransport(Fake, Fake);

impl Transport for RoutingTransport {
    fn send(
        &self,
        method: Method,
        url: String,
        headers: HeaderMap,
        body: Bytes,
    ) -> BoxFuture<'_, Result<Reply, String>> {
        if url.starts_with("https://stripe.example") { &self.0 } else { &self.1 }.send(method, url, headers, body)
    }
}

#[tokio::test(start_paused = true)]
async fn accounts_are_per_organisation_and_secrets_stay_out_of_cluster() {
    let world = World::new();
    *world.cluster.log.lock() = Some(Vec::new());
    let stripe = world.fake(Service::Stripe, "https://stripe.example");
    let mollie = world.fake(Service::Mollie, "https://mollie.example");
    let id = world.gateway.organizer_token("Opera").await.unwrap().organisation;
    let file = format!("{}{}organisations = [\"{id}\"]\n", stripe.settings("main"), mollie.settings("opera"));
    let transport: Arc<dyn Transport> = Arc::new(RoutingTransport(stripe.clone(), mollie.clone()));
    let accounts = settings::read(&file, &transport).unwrap();
    let gateway = || world.another_gateway_configured(|gateway| gateway.with_accounts(accounts.clone()).unwrap());
    let theatre = Shop::open(gateway(), ORGANISATION).await;
    let opera = Shop::open(gateway(), "Opera").await;

    let play = theatre.order("A-1").await;
    let aria = opera.order("A-1").await;
    let session = theatre.buy(&stripe, &play).await;
    let reference = opera.start_hosted_payment(&aria).await;
    assert!(mollie.pay(&reference));
    // A provider account's webhooks affect only its own payments.
    let event = json!({"type": "checkout.session.completed", "data": {"object": {"id": reference}}});
    opera.deliver("main", &stripe.signed(event.to_string().as_bytes(), START)).await.expect(StatusCode::NO_CONTENT);
    assert_eq!(opera.transaction_summary(&aria).await, "payment open 5000");
    opera.deliver("opera", &mollie.take_notices()[0]).await.expect(StatusCode::NO_CONTENT);
    opera.refund(&aria, json!({})).await;
    opera.until(&aria, "state", "refunded").await;
    assert_eq!([stripe.taken(), stripe.kept(), mollie.taken(), mollie.kept()], [5_000, 5_000, 5_000, 0]);

    let log = String::from_utf8_lossy(&world.cluster.log.lock().take().unwrap()).into_owned();
    let secrets: Vec<&str> = file.split('"').filter(|part| part.contains("_fake")).collect();
    assert!(log.contains(&session) && secrets.len() == 3 && !secrets.iter().any(|secret| log.contains(secret)));
}

#[tokio::test(start_paused = true)]
async fn a_provider_with_a_page_takes_no_test_card() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        let commands = shop.world.cluster.commands.load(Ordering::SeqCst);
        let answer = shop.pay_by(&order, "token", json!({"type": "card", "token": "tok_ok"})).await;
        assert_eq!((&*answer.code(), shop.world.cluster.commands.load(Ordering::SeqCst)), ("unknown_card", commands));
        let reference = shop.start_hosted_payment(&order).await;
        let sandbox = shop.world.post(&format!("/sandbox/payments/{reference}")).json(json!({"action": "pay"}));
        sandbox.send().await.expect_problem(404, "not_found");
        assert_eq!(fake.taken(), 0);
    }
}

#[tokio::test(start_paused = true)]
async fn timeout_too_short_for_provider_fails_at_startup() {
    let world = World::new();
    let start = |request_timeout| {
        let gateway = world.another_gateway_with(GatewayConfig { request_timeout, ..config() }).gateway;
        gateway.with_sandbox(Accounts::default()).err().map(|error| error.code)
    };
    assert_eq!((start(2 * SECOND).as_deref(), start(3 * SECOND)), (Some("invalid_request_timeout"), None));
    for request_timeout in [3 * SECOND, 20 * SECOND, 10 * MINUTE] {
        assert!(GatewayConfig { request_timeout, ..config() }.provider_timeout() < request_timeout);
    }
}
