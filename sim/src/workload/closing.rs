//! The end of the sale: checks that the directory still responds, and pays all outstanding refunds. Gateways
//! automatically refund payments made over HTTP. The rest are refunded here.

use super::{Client, Shop};
use crate::dice::Dice;
use crate::order_query::GetOrder;
use std::collections::BTreeSet;
use std::time::Duration;
use vestibule_engine::{
    CreateOrganisation, DirectoryCommand, GetPaymentsUnderWay, GroupId, InGroup, Money, OrderId, OrderView, PaymentId,
    PaymentOutcome, RecordRefund, ShardCommand, UserId, order_part,
};

/// Runs once the buyers have finished.
pub async fn close(client: Client, shop: Shop, mut dice: Dice) {
    let request = CreateOrganisation { by: UserId(1), name: "The House, another year".to_owned() };
    while client.directory(DirectoryCommand::CreateOrganisation(request.clone())).await.is_none() {
        pause().await;
    }
    // Visitors over HTTP may still pay, so more refunds may become due.
    while shop.web.is_busy() {
        pause().await;
    }
    let Some(catalogue) = shop.catalogue() else { return };
    let groups: BTreeSet<GroupId> = catalogue.showtimes.iter().map(|showtime| showtime.group()).collect();
    for group in groups {
        for counter in 1.. {
            let id = OrderId::new(group, counter);
            // A hosted payment may have succeeded without a webhook. A gateway must then poll for it.
            for payment in shop.web.books.paid_pages(id) {
                while is_under_way(&client, id, payment).await {
                    pause().await;
                }
            }
            let Some(mut order) = order(&client, id).await else { break };
            if shop.web.was_charged(id) {
                while !due(&order).is_empty() && !is_left_to_staff(&client, id).await {
                    pause().await;
                    order = self::order(&client, id).await.unwrap_or(order);
                }
                continue;
            }
            for amount in due(&order) {
                let refund = PaymentId(dice.number());
                let outcome = PaymentOutcome::Succeeded;
                let request = ShardCommand::RecordRefund(RecordRefund { order: id, refund, outcome, amount });
                // The command is refused if another client has already recorded the refund.
                while client.shard(group, request.clone()).await.is_none() {
                    pause().await;
                }
            }
        }
    }
}

/// The refunds that are due for an order, by currency.
pub(super) fn due(order: &OrderView) -> Vec<Money> {
    let foreign = order.foreign.iter().map(|foreign| {
        let amount = foreign.captured.amount - foreign.refunded.amount;
        Money { amount, ..foreign.captured }
    });
    std::iter::once(order.refund_due).chain(foreign).filter(|due| due.amount > 0).collect()
}

pub(super) async fn order(client: &Client, id: OrderId) -> Option<Box<OrderView>> {
    loop {
        match client.query(GetOrder(id, order_part::View), true).await {
            Some(order) => return order,
            None => pause().await,
        }
    }
}

/// Whether this payment may still be pending.
async fn is_under_way(client: &Client, id: OrderId, payment: PaymentId) -> bool {
    let query = GetPaymentsUnderWay { after: Some(OrderId::new(id.group(), id.counter() - 1)), limit: 1 };
    let Some(page) = client.query(InGroup(id.group(), query), true).await else { return true };
    page.iter().any(|money| money.payment.is_some_and(|(begun, _)| begun == payment))
}

/// Whether the order's refund has bounced. No gateway sends it again, so it stays due.
async fn is_left_to_staff(client: &Client, id: OrderId) -> bool {
    let answer = client.query(GetOrder(id, order_part::Payments), true).await;
    answer.flatten().is_some_and(|view| crate::checkers::is_left_to_staff(&view))
}

async fn pause() {
    tokio::time::sleep(Duration::from_millis(100)).await;
}
