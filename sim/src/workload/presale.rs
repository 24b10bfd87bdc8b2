//! Presale workload, in a small sale. The plan is corrected, and buyers compete for an early-bird tier while the next
//! phase begins and an entry window ends. A replacement then sells the rest of the tier. The reference model checks every reply.

use super::{Client, SaleCatalogue};
use crate::dice::Dice;
use futures::future::join_all;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{
    ActivateShowtime, ApplyChanges, CategoryId, CreateShowtime, DirectoryCommand, EntryWindow, GetSeatMap, GetShowtime,
    HoldSeats, InheritedQuota, LineId, Method, Millis, Money, OpenQueue, OrderId, Outcome, PaymentId, PaymentOutcome,
    PlaceOrder, PlacePricedOrder, Planned, RecordPayment, SEAT_REMOVED, Sale, SalePhase, ScheduleOverlapping,
    ScheduleShowtime, SeatChoice, SeatId, SeatMap, ShardCommand, ShowtimeChange, ShowtimeId, TicketAudience,
    TicketSelection, TicketType, TicketTypeId, Timestamp, TypeLimits, UserId, VenueId,
};

/// The start of a range of user ids that no other client uses.
const FIRST_BUYER: u128 = 910_000;
const TIER_PRICE: i64 = 1_111;
const REMOVED: SeatId = SeatId(3);
const MOVED: SeatId = SeatId(4);
/// The seats before this one have buyers of their own.
const FIRST_SPARE: usize = 10;
/// The entry window ends within this time.
const WINDOW_MAX: Duration = Duration::from_millis(1_500);

/// Returns the orders that were placed, or `None` if the group did not confirm the changes.
pub(super) async fn run(client: &Client, showtime: ShowtimeId, dice: &mut Dice) -> Option<Vec<OrderId>> {
    let group = showtime.group();
    let view = client.query(GetShowtime(showtime), true).await??;
    let map = client.query(GetSeatMap(showtime), true).await??;
    let mut map = SeatMap::clone(&map);
    let section = map.sections[0].name.clone();
    let last = CategoryId(map.categories.len() as u16 - 1);
    map.change_seats(&[REMOVED].into(), |it| it.flags |= SEAT_REMOVED);
    map.change_seats(&[MOVED].into(), |it| it.category = last);
    let numbered = map.seats().zip((0..).map(SeatId)).skip(FIRST_SPARE);
    let of_window = numbered.filter(|(seat, _)| seat.category == CategoryId(0));
    let spare: Vec<_> = of_window.map(|(_, number)| number).take(2).collect();
    let added = map.add_seat([&section, "1", "999"], CategoryId(0), 0)?;

    let mut changes = schedule(view.updated_at, map.categories.len(), dice);
    changes.push(ShowtimeChange::SeatMap(VenueId(1), 2, map.into()));
    client
        .shard(group, ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, changes)))
        .await?
        .ok()?;
    let buyers = [REMOVED, MOVED, SeatId(5), SeatId(6), added].map(|seat| {
        let delay = dice.millis(0..=400);
        let payment = dice.number();
        async move {
            sleep(delay).await;
            buy(client, showtime, seat, payment, Duration::ZERO).await
        }
    });
    // One buyer holds a seat until the entry window has ended, and another arrives after that.
    let payments = [dice.number(), dice.number()];
    let late_buyers = async {
        let mut orders = Vec::new();
        for (&seat, payment) in spare.iter().zip(payments) {
            orders.extend(buy(client, showtime, seat, payment, WINDOW_MAX).await);
        }
        orders
    };
    let (placed, mut orders) = futures::join!(join_all(buyers), late_buyers);
    orders.extend(placed.into_iter().flatten());
    Some(orders)
}

/// Creates a sale that replaces `old`. `None` unless it is in the same group.
pub(super) async fn replace(
    client: &Client,
    old: ShowtimeId,
    schedule: &ScheduleShowtime,
    catalogue: &SaleCatalogue,
) -> Option<ShowtimeId> {
    // The old sale may have moved by a quarter of an hour. A start in between overlaps it either way.
    let starts_at = schedule.starts_at + Millis(60_000);
    let sale = Sale { method: Method::Passthrough, ..schedule.sale.clone() };
    let request = ScheduleOverlapping {
        beside: Vec::new(),
        replaced: vec![old],
        names_all: false,
        original: None,
        hours: None,
        is_hot: false,
        planned: Planned::Showtime(ScheduleShowtime { starts_at, sale: sale.clone(), ..schedule.clone() }),
    };
    let Ok(Outcome::ShowtimeStored { showtime: record }) =
        client.directory(DirectoryCommand::ScheduleOverlapping(request)).await?
    else {
        return None;
    };
    let showtime = record.showtime;
    let create = CreateShowtime {
        showtime,
        organisation: record.organisation,
        seat_map: catalogue.seat_map.clone(),
        prices: record.prices,
        sale,
        draw_secret: record.draw_secret,
    };
    client.shard(showtime.group(), ShardCommand::CreateShowtime(create)).await?.ok()?;
    client.directory(DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version: None })).await;
    (showtime.group() == old.group()).then_some(showtime)
}

/// Three buyers compete for a quota of three, of which the replaced sale has used up to two. Returns their orders.
pub(super) async fn sell_shared_quota(
    client: &Client,
    old: ShowtimeId,
    showtime: ShowtimeId,
    catalogue: &SaleCatalogue,
    dice: &mut Dice,
) -> Option<Vec<OrderId>> {
    let group = showtime.group();
    let apply = |id, changes| ShardCommand::ApplyChanges(ApplyChanges::new(id, ApplyChanges::NO_JOB, changes));
    let limits = TypeLimits { quota: Some(3), ..TypeLimits::default() };
    let changes = vec![
        ShowtimeChange::LimitedTicketTypes(0, vec![(tier(catalogue.seat_map.categories.len()), limits)]),
        ShowtimeChange::InheritedQuotas(vec![InheritedQuota {
            ticket_type: TicketTypeId(1),
            former_sale: old,
            former_type: TicketTypeId(1),
            used: 0,
        }]),
    ];
    client.shard(group, apply(showtime, changes)).await?.ok()?;
    // A group below level 7 does not take this change.
    client.shard(group, apply(showtime, vec![ShowtimeChange::FormerSales(vec![old])])).await;
    client.shard(group, ShardCommand::OpenQueue(OpenQueue { showtime })).await?.ok()?;
    let buyers = [7, 8, 9].map(|seat| buy(client, showtime, SeatId(seat), dice.number(), Duration::ZERO));
    Some(join_all(buyers).await.into_iter().flatten().collect())
}

fn tier(categories: usize) -> TicketType {
    TicketType {
        name: "Early bird".to_owned(),
        condition: String::new(),
        prices: vec![Some(TIER_PRICE); categories],
        per_order_max: None,
        audience: TicketAudience::Anybody,
        tax_rate: None,
        is_retired: false,
    }
}

/// A tier, a phase and an entry window, whose times fall among the purchases.
fn schedule(now: Timestamp, categories: usize, dice: &mut Dice) -> Vec<ShowtimeChange> {
    let mut soon = || now + Millis(dice.within(1..=900));
    let mut limits = TypeLimits::default();
    let mut phase = SalePhase::default();
    limits.quota = Some(2);
    limits.until = Some(soon() + Millis(300));
    phase.name = "General sale".to_owned();
    phase.starts_at = soon();
    phase.prices = [(CategoryId(0), 7_777)].into();
    let window = EntryWindow { from: now, until: soon() + Millis(500), categories: [CategoryId(0)].into() };
    vec![
        ShowtimeChange::LimitedTicketTypes(0, vec![(tier(categories), limits)]),
        ShowtimeChange::Phases("Presale".to_owned(), vec![phase]),
        ShowtimeChange::EntryWindows(vec![window]),
    ]
}

/// Holds a seat for `pause`. Then buys it from the tier, or at the full price if the tier has ended.
async fn buy(client: &Client, showtime: ShowtimeId, seat: SeatId, payment: u64, pause: Duration) -> Option<OrderId> {
    let send = |command| client.shard(showtime.group(), command);
    let user = UserId(FIRST_BUYER + u128::from(seat.0));
    let choice = SeatChoice::Named(vec![seat]);
    let Ok(Outcome::Held { hold }) =
        send(ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice })).await?
    else {
        return None;
    };
    sleep(pause).await;
    let plain = PlaceOrder { hold: hold.hold, user, email: "ann@example.org".to_owned() };
    let selection = TicketSelection { types: vec![(LineId::seat(seat), TicketTypeId(1))], promo_code: None };
    let priced = PlacePricedOrder {
        order: plain.clone(),
        name: None,
        reference: None,
        selection,
        expected_total: Money { amount: TIER_PRICE, ..hold.total },
    };
    let placed = match send(ShardCommand::PlacePricedOrder(Box::new(priced))).await? {
        Err(_) => send(ShardCommand::PlaceOrder(plain)).await?,
        placed => placed,
    };
    let Ok(Outcome::Ordered { order }) = placed else { return None };
    send(ShardCommand::RecordPayment(RecordPayment {
        order: order.order,
        payment: PaymentId(payment),
        outcome: PaymentOutcome::Succeeded,
        amount: order.total,
    }))
    .await;
    Some(order.order)
}
