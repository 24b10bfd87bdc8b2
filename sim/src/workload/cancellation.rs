//! Cancellation workload: a small sale is repriced between orders, has a presale and is replaced. Both sales are then
//! cancelled and fully refunded.

use super::closing::{due, order};
use super::{Client, SaleCatalogue};
use crate::dice::Dice;
use vestibule_engine::{
    CancelShowtime, HoldSeats, Method, Money, OpenQueue, OrderId, OrderState, Outcome, PaymentId, PaymentOutcome,
    PlaceOrder, RecordPayment, RecordRefund, RenewLink, SalePatch, ScheduleShowtime, SeatChoice, SeatId, SetPrices,
    ShardCommand, ShowtimeId, UpdateSale, UserId,
};

/// The start of a range of user ids that no other client uses.
const FIRST_BUYER: u128 = 900_000;

/// Runs the workload in a showtime that was newly created from `schedule`.
pub(super) async fn run(
    client: &Client,
    showtime: ShowtimeId,
    schedule: &ScheduleShowtime,
    catalogue: &SaleCatalogue,
    dice: &mut Dice,
) {
    let prices = &schedule.prices;
    let request = async |command| client.shard(showtime.group(), command).await?.ok();
    let patch = SalePatch { method: Some(Method::Passthrough), ..SalePatch::default() };
    request(ShardCommand::UpdateSale(UpdateSale { showtime, patch })).await;
    request(ShardCommand::OpenQueue(OpenQueue { showtime })).await;
    let mut orders = Vec::new();
    for seat in 0..3 {
        let user = UserId(FIRST_BUYER + u128::from(seat));
        let choice = SeatChoice::Named(vec![SeatId(seat)]);
        let held =
            request(ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice })).await;
        let Some(Outcome::Held { hold }) = held else { continue };
        let dearer =
            prices.iter().map(|price| Some(Money { amount: price.amount + 7 * i64::from(seat + 1), ..*price }));
        request(ShardCommand::SetPrices(SetPrices { showtime, prices: dearer.collect() })).await;
        let place = PlaceOrder { hold: hold.hold, user, email: "ann@example.org".to_owned() };
        let Some(Outcome::Ordered { order }) = request(ShardCommand::PlaceOrder(place)).await else { continue };
        orders.push(order.order);
        if dice.percent(70) {
            let payment = PaymentId(dice.number());
            let paid =
                RecordPayment { order: order.order, payment, outcome: PaymentOutcome::Succeeded, amount: order.total };
            request(ShardCommand::RecordPayment(paid)).await;
            request(ShardCommand::RenewLink(RenewLink { order: order.order })).await;
        }
    }
    if let Some(placed) = super::presale::run(client, showtime, dice).await {
        orders.extend(placed);
        if let Some(successor) = super::presale::replace(client, showtime, schedule, catalogue).await {
            let placed = super::presale::sell_shared_quota(client, showtime, successor, catalogue, dice).await;
            cancel_and_refund(client, successor, placed.unwrap_or_default(), dice).await;
        }
    }
    cancel_and_refund(client, showtime, orders, dice).await;
}

async fn cancel_and_refund(client: &Client, showtime: ShowtimeId, orders: Vec<OrderId>, dice: &mut Dice) {
    let cancel = ShardCommand::CancelShowtime(CancelShowtime { showtime, reason: "a storm".to_owned() });
    if matches!(client.shard(showtime.group(), cancel).await, Some(Ok(_))) {
        for id in orders {
            refund_order(client, id, dice).await;
        }
    }
}

pub(super) async fn refund_order(client: &Client, id: OrderId, dice: &mut Dice) {
    while let Some(found) = order(client, id).await {
        let is_live = matches!(found.state, OrderState::PendingPayment | OrderState::Completed);
        match due(&found).first() {
            Some(&amount) => {
                let refund = PaymentId(dice.number());
                let outcome = PaymentOutcome::Succeeded;
                let request = ShardCommand::RecordRefund(RecordRefund { order: id, refund, outcome, amount });
                client.shard(id.group(), request).await;
            }
            None if !is_live => return,
            None => {}
        }
        tokio::time::sleep(dice.millis(20..=100)).await;
    }
}
