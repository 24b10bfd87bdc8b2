//! A cluster after a restore: ended credentials, suspended keys, paused refunds, and the money that moved meanwhile.

use crate::support::browser::signed_in;
use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use crate::support::restore::Backup;
use crate::support::shop::{DAY, HOUR, MINUTE, ORGANISATION, SERVICES, SITE, Shop, lines, text};
use crate::support::{World, eur};
use futures::future::join_all;
use http::StatusCode;
use serde_json::Value::Null;
use serde_json::json;
use vestibule_engine::PausedActivity;
use vestibule_fakes::{Fake, Sent, Service, Trouble};
use vestibule_gateway::SuspendedKeys;

/// Restores the backup, and opens the shop through a new gateway.
fn restore(old: Shop, fake: &Fake, backup: &Backup) -> Shop {
    old.stop_reconciling();
    old.world.cluster.restore_all(backup);
    old.through(old.world.another_gateway_with_account(fake))
}

/// The sorted kinds, amounts and actions that `ctl reconcile` lists.
async fn reconcile(shop: &Shop, backup: &Backup) -> Vec<String> {
    let result = shop.world.gateway.compare_with_providers(backup.taken_at).await;
    assert_eq!(result.failures, []);
    let mut items: Vec<_> =
        result.items.iter().map(|item| format!("{} {} {:?}", item.kind, item.amount.amount, item.action)).collect();
    items.sort();
    items
}

async fn add_key(world: &World, scope: &str) -> (String, String) {
    let body = json!({"name": scope, "scopes": [scope], "expiresAt": "2027-01-01T00:00:00Z"});
    let made = world.ok(&world.organizer().await, "POST /api-keys", body).await;
    (text(&made["keyId"]), text(&made["key"]))
}

#[tokio::test(start_paused = true)]
async fn restore_ends_staff_tokens_and_sessions_but_guests_keep_their_orders() {
    let mut old = RelayFixture::open().await;
    let order = old.order("A-1").await;
    let staff = old.world.organizer().await;
    let ann = old.person("ann@example.org").await;
    let operator = old.world.gateway.admin_token().await.unwrap();
    old.kill_relay().await;
    old.world.cluster.restore_all(&old.world.cluster.back_up_all());
    let shop = old.through(old.world.another_gateway());
    let world = &shop.world;
    for (token, call) in
        [(&staff, "GET /orders"), (&ann.token, "GET /account"), (&operator, "GET /admin/organisations")]
    {
        assert_eq!(world.result(token, call).await, "invalid_token", "{call}");
    }
    let refreshed = world.api("", "POST /auth/refresh", json!({"refreshToken": ann.refresh})).await;
    assert_eq!(refreshed.status, StatusCode::UNAUTHORIZED);
    world.log_in("ann@example.org", PASSWORD).await.expect(StatusCode::OK);
    assert_eq!(world.result(&world.gateway.admin_token().await.unwrap(), "GET /admin/organisations").await, "200");
    assert_eq!(shop.get_order(&order).await["state"], "pendingPayment");
}

#[tokio::test(start_paused = true)]
async fn api_keys_are_suspended_until_they_are_confirmed() {
    let old = World::new();
    let showtime = old.open_sale("passthrough").await;
    let mut keys = Vec::new();
    for scope in ["orders", "money", "scan", "reports", "audit"] {
        keys.push(add_key(&old, scope).await);
    }
    old.cluster.restore_all(&old.cluster.back_up_all());
    let world = old.another_gateway().with_public_url(SITE);
    let staff = world.organizer().await;
    let door = format!("GET /showtimes/{showtime}/arrivals");
    let suspended = async || {
        let mut names = lines(&world.ok(&staff, "GET /api-keys?suspended=true", Null).await["items"], &["/name"]);
        names.sort();
        names
    };
    // A scanner discards its key after 401 or 403.
    world.api(&keys[2].1, &door, Null).await.expect_problem(503, "key_suspended");

    world.ok(&staff, &format!("POST /api-keys/{}/confirm", keys[0].0), Null).await;
    world.ok(&staff, &format!("DELETE /api-keys/{}", keys[1].0), Null).await;
    world.gateway.confirm_keys(SuspendedKeys::Scanners).await.unwrap();
    assert_eq!(world.result(&keys[0].1, "GET /orders").await, "200");
    assert_eq!(world.result(&keys[1].1, "GET /ledger").await, "invalid_token");
    assert_eq!(world.result(&keys[2].1, &door).await, "200");
    assert_eq!(suspended().await, ["audit", "reports"]);

    let mut browser = signed_in(&world, ORGANISATION).await;
    assert!(browser.open("/organiser/keys").await.contains("Some keys are suspended"));
    assert!(!browser.submit("/organiser/keys", &[]).await.contains("Suspended"));
    assert_eq!(world.gateway.count_suspended_keys().await, Ok(0));
    assert_eq!(world.result(&keys[4].1, "GET /audit-log").await, "200");
}

#[tokio::test(start_paused = true)]
async fn refunds_wait_until_they_are_resumed() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let order = shop.order("A-1").await;
    shop.buy(&fake, &order).await;
    let backup = shop.world.cluster.back_up_all();
    let shop = restore(shop, &fake, &backup);
    shop.refund(&order, json!({})).await;
    shop.run(HOUR, MINUTE).await;
    assert_eq!(fake.refund_count(), 0);
    assert!(signed_in(&shop.world, ORGANISATION).await.open("/organiser/money").await.contains("Refunds are paused"));
    shop.world.gateway.resume(PausedActivity::Refunds).await.unwrap();
    shop.until(&order, "state", "refunded").await;
    assert_eq!(fake.kept(), 0);
}

#[tokio::test(start_paused = true)]
async fn refund_that_was_open_in_the_backup_and_paid_under_another_id_is_not_paid_again() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order_of(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
        shop.buy(&fake, &order).await;
        fake.trouble_of_refunds(Trouble::Status(429), u32::MAX);
        shop.refund(&order, json!({"seats": ["Stalls-A-2"]})).await;
        shop.until_transactions(&order, "payment done 10000, refund open 5000").await;
        let backup = shop.world.cluster.back_up_all();
        fake.trouble_of_refunds(Trouble::Status(400), 1);
        shop.run(HOUR, MINUTE).await;
        assert_eq!(shop.transaction_summary(&order).await, "payment done 10000, refund failed 5000, refund done 5000");
        shop.run(2 * DAY, DAY).await;

        let shop = restore(shop, &fake, &backup);
        shop.world.gateway.resume(PausedActivity::Refunds).await.unwrap();
        shop.until(&order, "refunded", eur(5_000)).await;
        assert_eq!((fake.kept(), fake.refund_count()), (5_000, 1));
    }
}

#[tokio::test(start_paused = true)]
async fn reconciliation_lists_what_moved_and_what_is_left_to_do() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let kept = shop.order_of(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
        shop.buy(&fake, &kept).await;
        shop.run(MINUTE, MINUTE).await;
        let backup = shop.world.cluster.back_up_all();
        shop.refund(&kept, json!({"seats": ["Stalls-A-2"]})).await;
        shop.until(&kept, "refunded", eur(5_000)).await;
        let lost = shop.buy(&fake, &shop.order("A-3").await).await;
        let returned = shop.order_of(json!({"seats": ["Stalls-B-1", "Stalls-B-2"]})).await;
        shop.buy(&fake, &returned).await;
        shop.refund(&returned, json!({})).await;
        shop.until(&returned, "state", "refunded").await;

        let shop = restore(shop, &fake, &backup);
        let wanted =
            ["payment 10000 None", "payment 5000 RefundAtProvider", "refund 10000 None", "refund 5000 RepeatRefund"];
        for _ in 0..2 {
            assert_eq!(reconcile(&shop, &backup).await, wanted);
        }
        let unmatched = shop.read("/ledger/balance").await["unmatchedPayments"].take();
        assert_eq!(lines(&unmatched, &["/reference", "/amount/amount"]), [format!("{lost} 5000")]);

        shop.refund(&kept, json!({"seats": ["Stalls-A-2"]})).await;
        let resolved =
            shop.staff("POST", "/ledger/unmatched-payments/resolve", json!({"id": unmatched[0]["id"]})).await;
        resolved.expect(StatusCode::NO_CONTENT);
        assert!(reconcile(&shop, &backup).await.iter().all(|item| item.ends_with("None")));
        shop.world.gateway.resume(PausedActivity::Refunds).await.unwrap();
        shop.until(&kept, "refunded", eur(5_000)).await;
        assert_eq!((fake.kept(), fake.refund_count()), (10_000, 2));

        fake.trouble(Trouble::Down, u32::MAX);
        assert_eq!(shop.world.gateway.compare_with_providers(backup.taken_at).await.failures.len(), 1);
    }
}

#[tokio::test(start_paused = true)]
async fn lost_payment_completes_an_order_that_still_holds_its_seats() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let reconciled = shop.order("A-1").await;
        let announced = shop.order("A-2").await;
        let backup = shop.world.cluster.back_up_all();
        shop.buy(&fake, &reconciled).await;
        let reference = shop.start_hosted_payment(&announced).await;
        let shop = restore(shop, &fake, &backup);

        assert!(fake.pay(&reference));
        shop.deliver_webhooks(&fake).await;
        assert_eq!(shop.get_order(&announced).await["state"], "completed");
        for _ in 0..2 {
            assert_eq!(reconcile(&shop, &backup).await, ["payment 5000 None", "payment 5000 None"]);
        }
        assert_eq!(shop.transaction_summary(&reconciled).await, "payment done 5000");

        shop.world.gateway.resume(PausedActivity::Refunds).await.unwrap();
        shop.refund(&reconciled, json!({})).await;
        shop.until(&reconciled, "refunded", eur(5_000)).await;
        assert_eq!((fake.kept(), fake.refund_count()), (5_000, 1));
    }
}

#[tokio::test(start_paused = true)]
async fn lost_payment_that_was_refunded_completes_no_order() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        let backup = shop.world.cluster.back_up_all();
        shop.buy(&fake, &order).await;
        shop.refund(&order, json!({})).await;
        shop.until(&order, "state", "refunded").await;
        let shop = restore(shop, &fake, &backup);
        shop.deliver_webhooks(&fake).await;
        assert_eq!(reconcile(&shop, &backup).await, ["payment 5000 None", "refund 5000 None"]);
        assert_eq!(shop.get_order(&order).await["state"], "pendingPayment");
    }
}

#[tokio::test(start_paused = true)]
async fn payment_for_a_lost_order_is_shown_to_its_seller_once() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let backup = shop.world.cluster.back_up_all();
        let reference = shop.start_hosted_payment(&shop.order("A-1").await).await;
        let shop = restore(shop, &fake, &backup);
        assert!(fake.pay(&reference));
        let webhooks = fake.take_notices();
        let deliver = async || {
            for webhook in &webhooks {
                shop.deliver("main", webhook).await.expect(StatusCode::NO_CONTENT);
            }
        };
        deliver().await;
        assert!(!signed_in(&shop.world, "Opera").await.open("/organiser/money").await.contains(&reference));
        let mut staff = signed_in(&shop.world, ORGANISATION).await;
        assert!(staff.open("/organiser/money").await.contains(&reference));
        staff.submit("/organiser/money/unmatched", &[]).await;
        deliver().await;
        assert!(!staff.open("/organiser/money").await.contains(&reference));
    }
}

#[tokio::test(start_paused = true)]
async fn flood_of_webhooks_about_unknown_payments_causes_few_provider_calls() {
    let (shop, fake) = Shop::at(Service::Mollie).await;
    let backup = shop.world.cluster.back_up_all();
    let shop = restore(shop, &fake, &backup);
    let webhooks: Vec<_> = (0..50).map(|it| Sent { headers: Vec::new(), body: format!("id=tr_{it}").into() }).collect();
    let answers = join_all(webhooks.iter().map(|webhook| shop.deliver("main", webhook))).await;
    let retried = answers.iter().filter(|answer| answer.status == StatusCode::SERVICE_UNAVAILABLE).count();
    assert_eq!((fake.calls(), retried), (11, 39));
}

#[tokio::test(start_paused = true)]
async fn long_order_number_after_a_restore_can_be_searched() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let backup = shop.world.cluster.back_up_all();
    let shop = restore(shop, &fake, &backup);
    let order = shop.order("A-1").await;
    shop.buy(&fake, &order).await;
    let id: vestibule_engine::OrderId = order.id.parse().unwrap();
    assert!(id.counter() > u32::MAX.into());
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser/orders?q={}-{}", id.group().0, id.counter())).await;
    assert!(page.contains("ann@example.org"), "{}", page.html);
}
