//! Checks the seats, promo codes and receipts of a restored cluster. Its next receipt must begin a new series, because
//! the lost cluster has issued more numbers than the backup knows.

use super::{Outcome, TIMEOUT};
use crate::checkers::receipts::{check_documents, check_series};
use crate::order_query::GetOrder;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::{
    Envelope, GetPromoCodes, GroupId, Money, OrderId, OrderPart, OrderReceipts, OrderState, OrderView, RefundPart,
    RequestId, RoutedQuery, Shard, ShardAnswer, ShardCommand, ShardQuery, TaxReceipt, order_part,
};

/// Returns the first number of the new series. `issued` holds every receipt of the lost cluster.
pub(super) async fn check(cluster: &dyn Cluster, issued: &[TaxReceipt]) -> Outcome<String> {
    let mut receipts = Vec::new();
    let mut paid = None;
    for group in issued.iter().map(|receipt| receipt.order.group()).collect::<BTreeSet<_>>() {
        let orders = orders_of(cluster, group).await?;
        check_sold(cluster, &orders).await?;
        for order in orders {
            let documents = documents_of(cluster, order.order).await?;
            check_documents(&order, &documents, false)?;
            if documents.receipts.iter().map(|(receipt, _)| receipt.gross()).sum::<i64>() > 0 {
                paid = Some(order);
            }
            receipts.extend(documents.receipts.into_iter().map(|(receipt, _)| receipt));
        }
    }
    if let Some(receipt) = receipts.iter().find(|receipt| !issued.contains(receipt)) {
        return Err(format!("the lost cluster never issued {receipt:?}").into());
    }
    let order = paid.ok_or("the backup has no paid order with a receipt, so the restore proves nothing")?;
    let id = order.order;
    let part = OrderPart::Amount(Money { amount: 1, ..order.total });
    let refund = RefundPart { order: id, part, keeps_places: true, reason: "a restore".to_owned() };
    let envelope = Envelope { request: Some(RequestId(1)), command: ShardCommand::RefundPart(refund) };
    cluster.propose::<Shard>(id.group(), &envelope, TIMEOUT).await?.0.result?;
    let (note, _) = documents_of(cluster, id).await?.receipts.pop().ok_or("the order has lost its receipts")?;
    if note.sequence != 1 || issued.iter().any(|receipt| receipt.number == note.number) {
        return Err(format!("{} does not begin a new series after the restore", note.number).into());
    }
    check_series(receipts.iter().chain([&note]))?;
    Ok(note.number)
}

/// Checks that no seat is sold twice, and that each code counts its completed orders and keeps its limit.
async fn check_sold(cluster: &dyn Cluster, orders: &[OrderView]) -> Outcome<()> {
    let mut seats = BTreeSet::new();
    let mut uses = BTreeMap::<_, u32>::new();
    for order in orders.iter().filter(|order| order.state == OrderState::Completed) {
        if let Some(seat) = order.places.seats.iter().find(|&&seat| !seats.insert((order.showtime, seat))) {
            return Err(format!("seat {} of {} is sold twice", seat.0, order.showtime).into());
        }
        let id = order.order;
        let lines = ask(cluster, GetOrder(id, order_part::Lines)).await?.ok_or_else(|| format!("{id} has no lines"))?;
        if let Some(code) = lines.promo_code {
            *uses.entry((order.showtime, code)).or_default() += 1;
        }
    }
    for ((showtime, code), count) in uses {
        let codes = ask(cluster, GetPromoCodes(showtime)).await?;
        let is_counted = codes
            .iter()
            .any(|it| it.promo.code == code && (count..=it.promo.uses_max.unwrap_or(u32::MAX)).contains(&it.uses));
        if !is_counted {
            return Err(format!("{count} completed orders use {code}, but {showtime} has {codes:?}").into());
        }
    }
    Ok(())
}

async fn ask<Q: RoutedQuery>(cluster: &dyn Cluster, query: Q) -> Outcome<Q::Answer> {
    Ok(cluster.ask(query, Consistency::Linearizable, TIMEOUT).await?)
}

async fn orders_of(cluster: &dyn Cluster, group: GroupId) -> Outcome<Vec<OrderView>> {
    let mut orders = Vec::new();
    loop {
        let id = OrderId::new(group, orders.len() as u64 + 1);
        let Some(order) = ask(cluster, GetOrder(id, order_part::View)).await? else { return Ok(orders) };
        orders.push(*order);
    }
}

async fn documents_of(cluster: &dyn Cluster, order: OrderId) -> Outcome<OrderReceipts> {
    // `GetOrderReceipts` would turn an unknown order into one without documents.
    let query = ShardQuery::OrderReceipts(order);
    match cluster.query(order.group(), &query, Consistency::Linearizable, TIMEOUT).await?.0 {
        ShardAnswer::OrderReceipts(Some(documents)) => Ok(*documents),
        other => Err(format!("the receipts of {order} are {other:?}").into()),
    }
}
