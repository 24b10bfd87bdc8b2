//! Erasure and retention of personal data. Financial records are preserved.

use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, Order, SECOND, text};
use serde_json::{Value, Value::Null, json};
use vestibule_engine::ERASED_ADDRESS;

const ANN: &str = "ann@example.org";

async fn order_of(fixture: &RelayFixture, order: &Order) -> Value {
    fixture.world.ok(&fixture.world.organizer().await, &format!("GET /orders/{}", order.id), Null).await
}

#[tokio::test(start_paused = true)]
async fn erasure_keeps_ledger_and_is_reapplied_after_restore() {
    let fixture = RelayFixture::open().await;
    let (world, staff) = (&fixture.world, fixture.world.organizer().await);
    let (ann, paid, unpaid) = (fixture.person(ANN).await, fixture.sold("A-1").await, fixture.order("A-2").await);
    world.ok(&staff, &format!("PATCH /orders/{}", paid.id), json!({"name": "Ann Example"})).await;
    let (mut wanted, backup) = (order_of(&fixture, &paid).await, world.cluster.back_up());
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    assert_eq!(world.ok(&opera, "POST /erasures", json!({"email": ANN})).await, json!({"orders": 0, "complete": true}));
    assert_eq!(
        world.ok(&staff, "POST /erasures", json!({"email": "Ann@example.org"})).await,
        json!({"orders": 1, "complete": false})
    );
    wanted["email"] = ERASED_ADDRESS.into();
    wanted.as_object_mut().unwrap().remove("name").unwrap();
    assert_eq!(order_of(&fixture, &paid).await, wanted);

    // An order that can still be paid is erased once it has ended.
    fixture.cancel(&unpaid).await;
    world.gateway.forget_due().await.unwrap();
    assert_eq!(order_of(&fixture, &unpaid).await["email"], ERASED_ADDRESS);
    world.ok(&ann.token, "DELETE /account", Null).await;
    assert_eq!(world.log_in(ANN, PASSWORD).await.status, 401);

    let list = world.gateway.erasures().await.unwrap().join("\" something else \"");
    assert!(!list.contains("ann"), "{list}");
    world.cluster.restore(backup, 9);
    assert_eq!(
        (world.log_in(ANN, PASSWORD).await.status.as_u16(), text(&order_of(&fixture, &paid).await["email"])),
        (200, ANN.to_owned())
    );
    world.advance(3 * SECOND).await;
    let later = fixture.sold("A-3").await;
    assert_eq!(world.gateway.repeat_erasures(&list).await.unwrap(), 3);
    assert_eq!((world.log_in(ANN, PASSWORD).await.status.as_u16(), order_of(&fixture, &paid).await), (401, wanted));
    assert_eq!(order_of(&fixture, &later).await["email"], ANN, "the later order keeps Ann's email address");
}

#[tokio::test(start_paused = true)]
async fn retention_erases_past_orders_and_unpaid_ones_sooner() {
    let fixture = RelayFixture::without_relay().await;
    let (world, paid, unpaid) = (&fixture.world, fixture.sold("A-1").await, fixture.order("A-2").await);
    let erased = async |days| {
        world.advance(days * DAY).await;
        world.gateway.forget_due().await.unwrap();
        [order_of(&fixture, &paid).await, order_of(&fixture, &unpaid).await]
            .map(|order| order["email"] == ERASED_ADDRESS)
    };
    fixture.cancel(&unpaid).await;
    fixture.stop_reconciling();
    // The show is in 34 days.
    assert_eq!(erased(63).await, [false, false], "the organisation has set no retention period");
    world.ok(&world.organizer().await, "POST /retention", json!({"months": 3})).await;
    assert_eq!([erased(0).await, erased(60).await, erased(2).await], [[false, true], [false, true], [true, true]]);
    assert_eq!(order_of(&fixture, &paid).await["total"]["amount"], 5_000);
}
