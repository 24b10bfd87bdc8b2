//! Recovers from a gap in a sink's events by synthesising events from the orders that may have changed during it.
//!
//! Each such order yields events that describe its current state. They use the sequence of the first missed event and a
//! unique part number, so every relay generates the same ids. They are not part of the hash chain.
//!
//! Every standing waitlist offer yields an event too. A group does not store when an offer was made, so a buyer may be
//! notified twice.

use super::GroupSink;
use super::routing::{ReadBatch, route};
use tokio::sync::mpsc::Sender;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    Cancellation, Event, EventRecord, Gap, HoldAnswer, News, OrderFilter, OrderState, OrderView, OutboxMessage,
    PaymentOutcome, ShardAnswer, ShardQuery, Timestamp,
};

/// The maximum number of synthetic events per order.
const PARTS: u64 = 4;
/// The first part number of waitlist offers, which is above those of all orders.
const OFFER_PARTS: u64 = 1 << 52;

pub(super) async fn catch_up(target: &GroupSink, gap: Gap, out: &Sender<ReadBatch>) -> Result<(), CallError> {
    // Offers come first, because they expire.
    catch_up_on_offers(target, gap, out).await?;
    let (cluster, group) = (&target.context.cluster, target.group);
    let request =
        async |query| Ok::<_, CallError>(cluster.ask_shard(group, &query, Consistency::Linearizable).await?.0);
    let ShardAnswer::Showtimes(showtimes) = request(ShardQuery::Showtimes).await? else {
        return Err(CallError::Upgrading);
    };
    for id in showtimes {
        let ShardAnswer::Showtime(Some(view)) = request(ShardQuery::Showtime(id)).await? else { continue };
        if view.updated_at < gap.from {
            continue;
        }
        let cancellation = cluster.showtime_terms(id, Consistency::Linearizable).await?.and_then(|it| it.cancellation);
        let filter =
            OrderFilter { organisation: view.organisation, showtime: Some(id), limit: 200, ..OrderFilter::default() };
        let mut before = None;
        loop {
            let (orders, next) = cluster.orders(group, OrderFilter { before, ..filter.clone() }).await?;
            let mut read = ReadBatch::default();
            for bought in orders {
                let first = bought.order.order.counter() * PARTS;
                for (part, (at, event)) in (first..)
                    .zip(synthesise_events(&bought.order, cancellation.as_ref()))
                    .filter_map(|(part, it)| Some((part, it?)))
                {
                    if (gap.from..=gap.to).contains(&at) {
                        let record =
                            EventRecord { sequence: gap.sequence, at, showtime: Some(id), event, chain: [0; 32] };
                        let lanes = route(target, &record).await.into_iter();
                        read.messages
                            .extend(lanes.map(|(lane, _)| (lane, OutboxMessage { record: record.clone(), part })));
                    }
                }
            }
            before = next;
            if out.send(read).await.is_err() || next.is_none() {
                break;
            }
        }
    }
    Ok(())
}

async fn catch_up_on_offers(target: &GroupSink, gap: Gap, out: &Sender<ReadBatch>) -> Result<(), CallError> {
    let (cluster, group) = (&target.context.cluster, target.group);
    let mut after = None;
    loop {
        let page = cluster.waitlist_offers(group, after).await?;
        let mut read = ReadBatch::default();
        for (entry, hold) in page.entries.iter().filter_map(|entry| Some((entry.view.entry, entry.view.hold?))) {
            let (answer, _) = cluster.ask_shard(group, &ShardQuery::Hold(hold), Consistency::Linearizable).await?;
            let ShardAnswer::Hold(HoldAnswer::Live(held)) = answer else { continue };
            let (showtime, user, expires_at) = (Some(held.showtime), held.user, held.expires_at);
            let event = Event::WaitlistOffered { entry, user, hold, places: held.places, expires_at };
            let record = EventRecord { sequence: gap.sequence, at: gap.to, showtime, event, chain: [0; 32] };
            let (lanes, part) = (route(target, &record).await.into_iter(), OFFER_PARTS + entry.counter());
            read.messages.extend(lanes.map(|(lane, _)| (lane, OutboxMessage { record: record.clone(), part })));
        }
        after = page.next;
        if out.send(read).await.is_err() || after.is_none() {
            return Ok(());
        }
    }
}

/// Synthesises an order's events: final state, refund due, refund paid and showtime cancelled. Timestamps are
/// approximated from the order.
fn synthesise_events(
    view: &OrderView,
    cancellation: Option<&Cancellation>,
) -> [Option<(Timestamp, Event)>; PARTS as usize] {
    let (order, user, places, total) = (view.order, view.user, view.places.clone(), view.total);
    let mut succeeded = view.payments.iter().filter(|payment| payment.outcome == PaymentOutcome::Succeeded);
    let paid = succeeded.clone().rfind(|payment| !payment.refund);
    let refund = succeeded.rfind(|payment| payment.refund);
    let ended = match view.state {
        OrderState::Completed => paid.map(|paid| (paid.at, Event::OrderCompleted { order, user, places, total })),
        OrderState::Canceled => Some((view.placed_at, Event::OrderCanceled { order, user, places, total })),
        OrderState::Expired => Some((view.pay_by, Event::OrderExpired { order, user, places, total })),
        OrderState::PendingPayment | OrderState::RefundDue | OrderState::Refunded => None,
    };
    let reason = cancellation.map(|it| it.reason.clone()).unwrap_or_default();
    [
        ended,
        refund.map(|it| (it.at, Event::RefundDue { order, amount: it.amount, reason })),
        refund.map(|it| (it.at, Event::PaymentRefunded { order, refund: it.payment, amount: it.amount })),
        paid.and(cancellation).map(|it| (it.at, Event::BuyerInformed { order, news: News::CalledOff })),
    ]
}
