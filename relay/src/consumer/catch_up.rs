//! Recovers from a gap in a sink's events by synthesising events from the orders that may have changed during it.
//!
//! Each such order yields events that describe its current state. They use the sequence of the first missed event and a
//! unique part number, so every relay generates the same ids. They are not part of the hash chain.
//!
//! Waitlist offers that still stand, and pass transfers, yield events in the same way.

use super::GroupSink;
use super::routing::{ReadBatch, route};
use tokio::sync::mpsc::Sender;
use vestibule_cluster::CallError;
use vestibule_engine::{
    BoughtView, Cancellation, Event, EventRecord, Gap, GetHold, GetOrders, GetShowtime, GetShowtimes, GetTerms,
    GetWaitlistOffers, HoldAnswer, HoldView, InGroup, LineState, News, OrderFilter, OrderLines, OrderState, OrderView,
    OutboxMessage, PassHolder, PassTransfer, PaymentOutcome, ShowtimeId, Timestamp, order_part,
};

/// The maximum number of synthetic events per order.
const PARTS: u64 = 4;
/// The first part number of waitlist offers, which is above those of all orders.
const OFFER_PARTS: u64 = 1 << 52;
/// The first part number of pass transfers, which is above those of all offers.
const TRANSFER_PARTS: u64 = 1 << 62;

pub(super) async fn catch_up(target: &GroupSink, gap: Gap, out: &Sender<ReadBatch>) -> Result<(), CallError> {
    // Offers come first, because they expire.
    catch_up_on_offers(target, gap, out).await?;
    let cluster = &target.context.cluster;
    let group = target.group;
    for id in cluster.read(InGroup(group, GetShowtimes)).await? {
        let Some(view) = cluster.read(GetShowtime(id)).await? else { continue };
        if view.updated_at < gap.from {
            continue;
        }
        let cancellation = cluster.read(GetTerms(id)).await?.and_then(|it| it.cancellation);
        let filter =
            OrderFilter { organisation: view.organisation, showtime: Some(id), limit: 200, ..OrderFilter::default() };
        let with_transfers = cluster.orders_with_transfers(id).await?;
        let mut before = None;
        loop {
            let (orders, next) =
                cluster.read(InGroup(group, GetOrders(OrderFilter { before, ..filter.clone() }))).await?;
            let mut missed = MissedEvents::new(target, gap, id);
            for BoughtView { order, .. } in orders {
                let events = synthesise_events(&order, cancellation.as_ref());
                for (part, event) in (order.order.counter() * PARTS..).zip(events) {
                    missed.add(event, |_| part).await;
                }
                if with_transfers.contains(&order.order)
                    && let Some(lines) = cluster.order(order.order, order_part::Lines).await?
                {
                    missed.add_transfers(&order, &lines, cancellation.as_ref()).await;
                }
            }
            before = next;
            if out.send(missed.read).await.is_err() || next.is_none() {
                break;
            }
        }
    }
    Ok(())
}

async fn catch_up_on_offers(target: &GroupSink, gap: Gap, out: &Sender<ReadBatch>) -> Result<(), CallError> {
    let cluster = &target.context.cluster;
    let group = target.group;
    let mut after = None;
    loop {
        let page = cluster.read(InGroup(group, GetWaitlistOffers(after))).await?;
        for offer in &page.entries {
            let (entry, Some((hold, at))) = (offer.view.entry, offer.view.hold.zip(offer.offered_at)) else { continue };
            let HoldAnswer::Live(held) = cluster.read(GetHold(hold)).await? else { continue };
            let HoldView { showtime, user, places, expires_at, .. } = *held;
            let event = Event::WaitlistOffered { entry, user, hold, places, expires_at };
            let mut missed = MissedEvents::new(target, gap, showtime);
            missed.add(Some((at, event)), |_| OFFER_PARTS + entry.counter()).await;
            if out.send(missed.read).await.is_err() {
                return Ok(());
            }
        }
        after = page.next;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// Collects the messages of one showtime's synthetic events.
struct MissedEvents<'a> {
    target: &'a GroupSink,
    gap: Gap,
    showtime: ShowtimeId,
    read: ReadBatch,
}

impl<'a> MissedEvents<'a> {
    fn new(target: &'a GroupSink, gap: Gap, showtime: ShowtimeId) -> Self {
        Self { target, gap, showtime, read: ReadBatch::default() }
    }

    /// Routes an event if it happened during the gap. `part` maps the deliverer's part number to a unique one.
    async fn add(&mut self, event: Option<(Timestamp, Event)>, part: impl Fn(u64) -> u64) {
        let Some((at, event)) = event.filter(|(at, _)| (self.gap.from..=self.gap.to).contains(at)) else { return };
        let record =
            EventRecord { sequence: self.gap.sequence, at, showtime: Some(self.showtime), event, chain: [0; 32] };
        for (lane, routed) in route(self.target, &record).await {
            self.read.messages.push((lane, OutboxMessage { record: record.clone(), part: part(routed) }));
        }
    }

    async fn add_transfers(&mut self, order: &OrderView, lines: &OrderLines, cancellation: Option<&Cancellation>) {
        for transfer in &lines.transfers {
            // An order has fewer than 2^16 transfers. Each has two events, with a sender's and a recipient's message.
            let first = TRANSFER_PARTS + (order.order.counter() << 18) + (u64::from(transfer.number) << 2);
            let events = synthesise_transfer_events(order, lines, transfer, cancellation);
            for (part, event) in [first, first + 2].into_iter().zip(events) {
                self.add(event, |routed| part + routed % 2).await;
            }
        }
    }
}

/// Synthesises a transfer's events: its current state, and the loss of the recipient's pass. A pass counts as voided at
/// the time of the order's last refund.
fn synthesise_transfer_events(
    view: &OrderView,
    lines: &OrderLines,
    &PassTransfer { number: transfer, line_id, state, changed_at, .. }: &PassTransfer,
    cancellation: Option<&Cancellation>,
) -> [Option<(Timestamp, Event)>; 2] {
    let order = view.order;
    let line = lines.lines.iter().find(|line| {
        line.line_id == line_id
            && (line.holder == PassHolder::Recipient(transfer) || line.pending_transfer == Some(transfer))
    });
    let lost = line.and_then(|line| match cancellation {
        Some(it) => Some((it.at, Event::RecipientInformed { order, transfer, news: News::CalledOff })),
        None => {
            let refund = view.payments.iter().rfind(|payment| payment.refund && line.state == LineState::Void)?;
            Some((refund.at, Event::TransferredPassVoided { order, transfer }))
        }
    });
    [Some((changed_at, Event::PassTransferChanged { order, line_id, transfer, state })), lost]
}

/// Synthesises an order's events: final state, refund due, refund paid and showtime cancelled. Timestamps are
/// approximated from the order.
fn synthesise_events(
    view: &OrderView,
    cancellation: Option<&Cancellation>,
) -> [Option<(Timestamp, Event)>; PARTS as usize] {
    let order = view.order;
    let user = view.user;
    let places = view.places.clone();
    let total = view.total;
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
