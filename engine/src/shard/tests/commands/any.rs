//! Generators for the fields of random commands. Most values are valid in the model's state.

use crate::shard::model::{Model, ModelTicket, ModelTicketState};
use crate::shard::tests::{GROUP, eur, small_venue};
use crate::testing::rng::SeededRng;
use crate::*;
use std::sync::{Arc, LazyLock};

/// A venue with three sections, aisles, wheelchair spaces with companion seats, mixed-category rows and two areas. The
/// last section lists its rows and seats out of physical order, and marks no aisle.
static MIXED_VENUE: LazyLock<Arc<SeatMap>> = LazyLock::new(|| {
    let wheelchair = SEAT_WHEELCHAIR;
    let companion = SEAT_COMPANION;
    let gap = SEAT_GAP_AFTER;
    let row = |name: &str, x: i32, y: i32, seats: &[(u16, u8)]| SeatRow {
        name: name.into(),
        seats: (seats.iter().zip(1..))
            .map(|(&(category, flags), number)| Seat {
                number: number.to_string(),
                guid: format!("{name}{number}"),
                x: x + number * 600,
                y,
                category: CategoryId(category),
                flags,
            })
            .collect(),
    };
    let rows = vec![
        row("A", 0, 0, &[(0, wheelchair), (0, companion), (0, gap), (0, 0), (1, 0)]),
        row("B", 0, 900, &[(1, 0), (1, 0), (1, 0), (1, companion), (1, wheelchair)]),
    ];
    let stalls = Section { name: "Stalls".into(), rows };
    let side = Section { name: "Side".into(), rows: vec![row("C", 4_000, 300, &[(1, 0), (0, 0)])] };
    let plain = [(1, 0); 5];
    let mut rows =
        vec![row("D", 300, 2_500, &plain), row("F", 300, 4_300, &plain[..2]), row("E", 300, 3_400, &plain[..3])];
    rows[0].seats.swap(1, 4);
    rows[0].seats.iter_mut().filter(|seat| seat.x > 2_100).for_each(|seat| seat.x += 900);
    let tier = Section { name: "Tier".into(), rows };
    let category = |name: &str| Category { name: name.into(), color: String::new() };
    let categories = vec![category("front"), category("back"), category("floor")];
    let area = |name: &str, capacity, category| Area { name: name.into(), capacity, category: CategoryId(category) };
    let areas = vec![area("gallery", 3, 1), area("floor", 5, 2)];
    Arc::new(SeatMap::new("Mixed".into(), categories, vec![stalls, side, tier], areas).unwrap())
});

/// The mixed venue with a stage at its side, and a restricted view from every third seat.
static STAGED_VENUE: LazyLock<Arc<SeatMap>> = LazyLock::new(|| {
    let mut map = SeatMap::clone(&MIXED_VENUE);
    map.shapes.stage = Some(Polygon(vec![[-2_001, 2_000], [-1_000, 2_000], [-1_000, 3_501]]));
    let restricted = (0..map.seat_count() as u32).step_by(3).map(SeatId).collect();
    map.change_seats(&restricted, |seat| seat.flags |= SEAT_RESTRICTED_VIEW);
    Arc::new(map)
});

static SMALL_VENUE: LazyLock<Arc<SeatMap>> = LazyLock::new(small_venue);

fn beacon(dice: &mut SeededRng) -> Option<BeaconPlan> {
    dice.one_in(4).then(|| BeaconPlan { source: "drand".into(), round: 7 + dice.below(2) })
}

pub(super) fn sale(dice: &mut SeededRng) -> Sale {
    Sale {
        method: match dice.below(20) {
            0 => Method::Reject,
            1..7 => Method::Fifo,
            7..13 => Method::Draw,
            _ => Method::Passthrough,
        },
        prequeue_at: dice.pick(&[None, Some(Timestamp(0))]),
        opens_at: match dice.below(10) {
            0 => None,
            1 => Some(Timestamp(2_000)),
            2 | 3 => Some(Timestamp(300)),
            _ => Some(Timestamp(0)),
        },
        closes_at: dice.pick(&[None, None, None, None, Some(Timestamp(100_000))]),
        admission: Admission {
            rate_per_minute: dice.pick(&[1, 60, 600, 6_000, 6_000, 600_000, 600_000]),
            active_max: dice.pick(&[1, 2, 5]),
            claim_ttl: Millis(dice.pick(&[1_000, 20_000])),
            session_ttl: Millis(dice.pick(&[5_000, 60_000])),
        },
        hold_ttl: Millis(dice.pick(&[2_000, 30_000])),
        hold_total_max: Millis(dice.pick(&[30_000, 45_000])),
        payment_ttl: Millis(dice.pick(&[3_000, 30_000])),
        seats_per_hold_max: dice.pick(&[2, 4, 8]),
        seats_per_buyer_max: dice.pick(&[4, 8, 16]),
        prevent_orphans: dice.one_in(2),
        waitlist: !dice.one_in(3),
        beacon: beacon(dice),
    }
}

/// A change to some of the settings, chosen at random.
pub(super) fn patch(dice: &mut SeededRng, now: Timestamp) -> SalePatch {
    fn maybe<T>(dice: &mut SeededRng, value: impl FnOnce(&mut SeededRng) -> T) -> Option<T> {
        dice.one_in(6).then(|| value(dice))
    }
    let time = |dice: &mut SeededRng| {
        let soon = Timestamp(now.0 + dice.below(3_000));
        dice.pick(&[None, Some(Timestamp(0)), Some(soon), Some(soon)])
    };
    SalePatch {
        method: maybe(dice, |dice| dice.pick(&[Method::Draw, Method::Fifo, Method::Passthrough, Method::Reject])),
        prequeue_at: maybe(dice, time),
        opens_at: maybe(dice, time),
        closes_at: maybe(dice, |dice| time(dice).map(|at| at + Millis(20_000))),
        rate_per_minute: maybe(dice, |dice| dice.pick(&[0, 1, 60, 6_000])),
        active_max: maybe(dice, |dice| dice.pick(&[1, 3, 6])),
        claim_ttl: maybe(dice, |dice| Millis(dice.pick(&[1_000, 10_000]))),
        session_ttl: maybe(dice, |dice| Millis(dice.pick(&[4_000, 50_000]))),
        hold_ttl: maybe(dice, |dice| Millis(dice.pick(&[500, 1_000, 20_000, 29_000]))),
        hold_total_max: maybe(dice, |dice| Millis(dice.pick(&[30_000, 60_000]))),
        payment_ttl: maybe(dice, |dice| Millis(dice.pick(&[1_000, 20_000]))),
        seats_per_hold_max: maybe(dice, |dice| dice.pick(&[1, 3, 6])),
        seats_per_buyer_max: maybe(dice, |dice| dice.pick(&[2, 6, 12])),
        prevent_orphans: maybe(dice, |dice| dice.one_in(2)),
        waitlist: maybe(dice, |dice| dice.one_in(2)),
        beacon: maybe(dice, beacon),
    }
}

/// A random command that creates a showtime, usually valid.
pub(crate) fn create(dice: &mut SeededRng, number: u64) -> CreateShowtime {
    CreateShowtime {
        showtime: ShowtimeId::new(GROUP, number),
        organisation: OrganisationId(1),
        seat_map: dice.pick(&[SMALL_VENUE.clone(), MIXED_VENUE.clone(), STAGED_VENUE.clone()]),
        // One showtime has free-of-charge seats.
        prices: vec![eur(5_000), eur(3_000), eur(if number == 2 { 0 } else { 1_000 })],
        sale: sale(dice),
        draw_secret: [number as u8; 32],
    }
}

/// The name of a buyer, occasionally an invalid one.
pub(super) fn name(dice: &mut SeededRng) -> String {
    dice.pick(&["Ann Byrne", "ann baker", "Bob", "Zoe", "Ann\nByrne", ""]).into()
}

/// The entities that a random command may refer to.
pub(super) struct Targets {
    pub(super) showtime: ShowtimeId,
    seats: u64,
    pub(super) user: UserId,
    pub(super) ticket: TicketNumber,
    pub(super) hold: (HoldId, UserId),
    pub(super) order: (OrderId, UserId),
    /// The order's total, and the amount due for refund.
    pub(super) total: Money,
    pub(super) due: i64,
    /// A reported refund of the order.
    pub(super) refund: Option<(PaymentId, Money)>,
    /// The order's next planned refund.
    pub(super) planned: Option<DueRefund>,
    pub(super) order_seats: Vec<SeatId>,
    pub(super) order_areas: Vec<(AreaId, u32)>,
    pub(super) entry: (OfferId, UserId),
}

impl Targets {
    /// Picks entities, usually existing ones: active tickets, active holds and recent orders.
    pub(super) fn pick(dice: &mut SeededRng, model: &Model, command: &str, showtime: ShowtimeId) -> Self {
        let seats = model.shows.get(&showtime).map_or(16, |show| show.layout.seat_attributes.len().max(1) as u64);
        let rounds =
            model.tour_of(showtime).filter(|_| !showtime.is_round() && dice.one_in(4)).map(|it| model.rounds(it));
        let queue = rounds.map_or(model.queue_of(showtime), |rounds| dice.pick(&rounds));
        let tickets = model.shows.get(&queue).map_or(&[][..], |show| &show.tickets);
        let mut user = UserId(u128::from(1 + dice.below(tickets.len() as u64 + 3)));
        let mut ticket = TicketNumber(dice.below(tickets.len() as u64 + 2));
        if !dice.one_in(8) {
            // Prefer a ticket in the right state for the command, or at least an active one.
            let is_it = |at: &ModelTicketState| match command {
                "ClaimAdmission" => matches!(at, ModelTicketState::Called(_)),
                "HoldSeats" | "HoldWithLatestTicket" | "ExtendSession" => matches!(at, ModelTicketState::Shopping(_)),
                "JoinQueue" => matches!(at, ModelTicketState::Missed) || model.now.0.is_multiple_of(2),
                _ => matches!(
                    at,
                    ModelTicketState::InLine
                        | ModelTicketState::Requeued
                        | ModelTicketState::Called(_)
                        | ModelTicketState::Shopping(_)
                ),
            };
            let live: Vec<(&ModelTicket, u64)> = tickets.iter().zip(1..).filter(|(it, _)| is_it(&it.at)).collect();
            if !live.is_empty() {
                let (found, number) = dice.pick(&live);
                user = found.user;
                ticket = TicketNumber(number);
            }
        }
        let mut hold = (HoldId::new(GROUP, (model.holds_made() + 2).saturating_sub(dice.below(6))), user);
        let holds: Vec<HoldId> = model.holds.keys().copied().collect();
        if !holds.is_empty() && !dice.one_in(8) {
            hold.0 = dice.pick(&holds);
            hold.1 = if dice.one_in(12) { user } else { model.holds[&hold.0].user };
        }
        // Offers are rare and short-lived, so a random change would hardly ever target one.
        if let Some(offer) = model.first_offer().filter(|_| command == "ChangeHold") {
            hold = offer;
        }
        // Only `HoldAtCounter` changes a counter hold, which may have blocked seats.
        if command == "ChangeHold" && hold.1.is_counter_customer() {
            hold.1 = user;
        }
        let made = model.orders.len() as u64;
        let mut order = (OrderId::new(GROUP, (model.orders_made + 2).saturating_sub(dice.below(6))), user);
        let mut total = eur(5_000);
        let mut due = 1_000;
        let mut order_seats = vec![SeatId(dice.below(seats) as u32)];
        let mut refund = None;
        let mut order_areas = Vec::new();
        if made > 0 && !dice.one_in(10) {
            let back = if dice.one_in(5) { dice.below(made) } else { dice.below(made.min(5)) };
            let view = &model.orders[(made - 1 - back) as usize];
            order = (view.order, view.user);
            total = view.total;
            due = view.refund_due.amount;
            let refunds: Vec<&PaymentView> = view.payments.iter().filter(|payment| payment.refund).collect();
            refund = (!refunds.is_empty()).then(|| dice.pick(&refunds)).map(|refund| (refund.payment, refund.amount));
            if !view.places.seats.is_empty() {
                order_seats = vec![dice.pick(&view.places.seats)];
            }
            order_areas.clone_from(&view.places.areas);
        }
        let entries = model.entry_views();
        let mut entry = (OfferId::new(GROUP, dice.below(20)), user);
        if !entries.is_empty() {
            let view = dice.pick(&entries);
            entry = (view.entry, if dice.one_in(10) { user } else { view.user });
        }
        let planned = model.due_refunds.get(&order.0).copied();
        Self {
            showtime,
            seats,
            user,
            ticket,
            hold,
            order,
            total,
            due,
            refund,
            planned,
            order_seats,
            order_areas,
            entry,
        }
    }

    pub(super) fn seats(&self, dice: &mut SeededRng) -> Vec<SeatId> {
        let beyond = u64::from(dice.one_in(40));
        (0..=dice.below(3)).map(|_| SeatId(dice.below(self.seats + beyond) as u32)).collect()
    }

    pub(super) fn choice(&self, dice: &mut SeededRng) -> SeatChoice {
        match dice.below(5) {
            0 => {
                let area = AreaId(if dice.one_in(30) { 2 } else { dice.below(2) as u16 });
                SeatChoice::Area { area, quantity: dice.below(7) as u32 }
            }
            1 | 2 => SeatChoice::Best(BestSeats {
                quantity: if dice.one_in(40) { dice.pick(&[0, 101]) } else { 1 + dice.below(5) as u32 },
                category: category(dice),
                section: dice.pick(&[None, None, None, Some("Stalls"), Some("Tier"), Some("Side")]).map(str::to_owned),
                accessible: dice.one_in(4),
                companion: dice.one_in(8),
                together: dice.one_in(2),
            }),
            _ => SeatChoice::Named(self.seats(dice)),
        }
    }

    /// A random selection, usually from the hold's own places.
    pub(super) fn part(&self, dice: &mut SeededRng, model: &Model) -> SeatChoice {
        let places = model.holds.get(&self.hold.0).map_or(Places::default(), |hold| hold.places.clone());
        if dice.one_in(12) {
            return self.choice(dice);
        }
        match places.areas.first() {
            Some(&(area, count)) if places.seats.is_empty() || dice.one_in(2) => SeatChoice::Area {
                area,
                quantity: 1 + dice.below(u64::from(count)) as u32 + u32::from(dice.one_in(20)),
            },
            _ => {
                let seats = (0..=dice.below(2)).filter(|_| !places.seats.is_empty()).map(|_| dice.pick(&places.seats));
                SeatChoice::Named(seats.collect())
            }
        }
    }

    pub(super) fn amount(&self, dice: &mut SeededRng) -> Money {
        match dice.below(12) {
            0 => eur(dice.pick(&[-1, 0, 1_000, 3_000, 5_000, 8_000])),
            1 => Money { currency: Currency(*b"USD"), ..self.total },
            _ => self.total,
        }
    }
}

pub(super) fn category(dice: &mut SeededRng) -> Option<String> {
    dice.pick(&[None, None, Some("front"), Some("front"), Some("back"), Some("back"), Some("floor"), Some("none")])
        .map(str::to_owned)
}

pub(super) fn channel(dice: &mut SeededRng) -> Option<String> {
    dice.pick(&[None, None, None, Some("press"), Some("club")]).map(str::to_owned)
}

pub(super) fn outcome(dice: &mut SeededRng) -> PaymentOutcome {
    if dice.one_in(4) { PaymentOutcome::Failed } else { PaymentOutcome::Succeeded }
}

pub(super) fn sink(dice: &mut SeededRng) -> String {
    dice.pick(&["broker", "broker", "mirror", ""]).into()
}
