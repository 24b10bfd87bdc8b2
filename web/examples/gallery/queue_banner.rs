//! Samples of the visitor's status banner, slow queues and checkout messages.

use super::sample::{add_variant, find_name};
use super::{DAY, OPENING, Sample, euros, moment, show};
use vestibule_web::views::Retake::{Free, Outside, Taken};
use vestibule_web::views::{
    BandPrice, Bought, BuyerStatus, BuyerStatusKind, Checkout, Console, Delay, EntryRequirements, EventPage,
    IdentityPage, LiveTerms, Loss, MyTickets, NextPhase, Notice, Place, PlacePage, PriceStep, QueuePage,
    QueueViewState, Topic, Turn, UnpaidOrder,
};

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let place = Place { place: 842, ahead: 377, called: 464, number: None };
    let called = Turn::Called { show: show(), ticket: "ticket_13".to_owned(), left: 100 };
    let unpaid = |left| UnpaidOrder {
        href: "/orders/order_8F3K22".to_owned(),
        total: euros(190),
        pay_by: moment(OPENING + 7 * DAY),
        left,
    };
    for (suffix, turn) in [
        ("unpaid", Turn::Unpaid { show: show(), order: unpaid(540) }),
        ("transfer", Turn::Unpaid { show: show(), order: unpaid(604_800) }),
        ("before", Turn::Before { show: show() }),
        ("waiting", Turn::Waiting { show: show(), place, paused: false, full: false }),
        ("full", Turn::Waiting { show: show(), place, paused: false, full: true }),
        ("paused", Turn::Waiting { show: show(), place, paused: true, full: false }),
        ("called", called.clone()),
        ("inside", Turn::Inside { show: show(), holds: false, left: 491 }),
        ("holds", Turn::Inside { show: show(), holds: true, left: 171 }),
        ("missed", Turn::Missed { show: show() }),
        ("closed", Turn::Closed { show: show() }),
        ("unknown", Turn::Unknown { showtime: show().showtime }),
    ] {
        add_variant(samples, "home", &format!("turn-{suffix}")).frame.turns = Some(vec![turn]);
    }
    add_variant(samples, "home-turn-waiting", "more").frame.has_more_queues = true;
    add_variant(samples, "seats-first", "unpaid").frame.unpaid = Some(unpaid(604_800));
    add_variant(samples, "seats", "turn").frame.turns = Some(vec![called]);

    add_variant(samples, "queue-waiting", "slow").view::<QueuePage>().delay = Some(Delay::Slow { room: 3 });
    add_variant(samples, "queue-waiting", "standstill").view::<QueuePage>().delay = Some(Delay::Still);
    add_variant(samples, "queue-before", "beacon").view::<QueuePage>().has_beacon = true;
    for (suffix, state) in [
        (
            "empty",
            QueueViewState::Outside { opens_at: None, opens_in: None, draw: false, waiting: Some(0), paused: false },
        ),
        ("over", QueueViewState::Missed { rejoin: true, waiting: Some(0), left: Some(12) }),
    ] {
        let line = add_variant(samples, "queue-outside", suffix).view::<QueuePage>();
        line.status = state;
    }
    add_checkout_pages(samples);
}

/// Needs the samples of the entry form and the dashboard.
pub(super) fn add_sale_terms(samples: &mut Vec<Sample>) {
    let step = |kind, name: &str, at: Option<i64>, price| PriceStep {
        kind,
        name: name.to_owned(),
        at: at.map(moment),
        prices: vec![BandPrice { band: "Stalls".to_owned(), price: euros(price) }],
    };
    let steps = [
        step("ended", "Members’ week", None, 45),
        step("sold_out", "First release", None, 55),
        step("on_sale", "Second release", Some(OPENING + DAY), 75),
        step("full", "", None, 95),
        step("upcoming", "General sale", Some(OPENING + DAY), 110),
    ];
    let next = NextPhase {
        name: "General sale".to_owned(),
        starts_at: moment(OPENING + DAY),
        starts_in: Some(600),
        changes_entry: true,
    };
    let live_terms = |now_secs| {
        Some(LiveTerms {
            phase: "Presale".to_owned(),
            next: Some(next.clone()),
            steps: steps.to_vec(),
            now_secs,
            ..LiveTerms::default()
        })
    };
    add_variant(samples, "queue-waiting", "prices").view::<QueuePage>().terms = live_terms(None);
    let presale = add_variant(samples, "queue-outside", "presale").view::<QueuePage>();
    presale.terms = live_terms(Some(1));
    presale.follows_entry = true;
    presale.hints.entry_requirements =
        Some(EntryRequirements { admits: "invited", provider: String::new(), needs_work: false });
    let entry = find_name(samples, |it: &IdentityPage| matches!(it.topic, Topic::Entry { .. }));
    if let Topic::Entry { terms, follows_entry, .. } = add_variant(samples, &entry, "presale").topic() {
        *terms = live_terms(Some(1)).map(Box::new);
        *follows_entry = true;
    }

    let console = find_name(samples, |it: &Console| it.figures.line.is_some());
    add_variant(samples, &console, "late-messages").view::<Console>().are_turn_messages_late = true;
}

fn add_checkout_pages(samples: &mut Vec<Sample>) {
    for (base, suffix, loss, retake) in [
        ("checkout", "late", Loss::Time, Some(Free)),
        ("checkout", "late-outside", Loss::Time, Some(Outside)),
        ("checkout", "removed", Loss::Removed, Some(Taken)),
        ("seats-first", "late", Loss::Time, None),
        ("queue-outside", "cookies", Loss::Cookies, None),
    ] {
        let sample = add_variant(samples, base, suffix);
        sample.frame.loss = Some(loss);
        sample.frame.retake = retake;
        sample.frame.notice = Some(Notice::HoldGone);
    }
    let slip = &mut add_variant(samples, "checkout-errors", "slip").view::<Checkout>().pay;
    slip.meant = Some("ann@gmail.com".to_owned());
    slip.may_insist = true;
    let bought = Bought { quantity: 2, href: "/orders/order_8F3K22".to_owned() };
    add_variant(samples, "seats-first", "bought").frame.bought = Some(bought);
    add_variant(samples, "seats-first-bought", "basket-empty").frame.notice = Some(Notice::BasketEmpty);
    add_buyer_statuses(samples);
}

fn add_buyer_statuses(samples: &mut Vec<Sample>) {
    let statuses = [
        ("queued", BuyerStatusKind::Queued),
        ("called", BuyerStatusKind::Called),
        ("choosing", BuyerStatusKind::Choosing),
        ("waitlisted", BuyerStatusKind::Waitlisted { position: 3 }),
        ("offered", BuyerStatusKind::Offered { until: moment(OPENING + DAY) }),
        ("basket", BuyerStatusKind::Basket { count: 2 }),
        ("paying", BuyerStatusKind::Paying { total: euros(190) }),
        ("ticketed", BuyerStatusKind::Ticketed { count: 2 }),
        ("invited", BuyerStatusKind::Invited { until: moment(OPENING + 2 * DAY) }),
    ];
    for (index, (name, kind)) in statuses.into_iter().enumerate() {
        let status = Some(BuyerStatus { kind, href: "/tickets".to_owned() });
        add_variant(samples, "event-one", name).view::<EventPage>().showtimes[0].buyer_status.clone_from(&status);
        if index % 3 == 1 {
            add_variant(samples, "event", name).view::<EventPage>().showtimes[0].buyer_status.clone_from(&status);
        }
        if name == "waitlisted" {
            add_variant(samples, "tickets", name).view::<MyTickets>().places[0].status.clone_from(&status);
        }
        if name == "ticketed" {
            add_variant(samples, "place", name).view::<PlacePage>().status = status;
        }
    }
}
