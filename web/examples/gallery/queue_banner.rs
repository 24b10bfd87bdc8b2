//! Samples of the visitor's status banner, slow queues and checkout messages.

use super::{DAY, OPENING, Sample, euros, moment, show};
use serde_json::json;
use vestibule_web::Page;
use vestibule_web::views::Retake::{Free, Outside, Taken};
use vestibule_web::views::{
    Bought, Delay, EntryRequirements, Loss, Notice, Place, QueueViewState, SerialisedView, Topic, Turn, UnpaidOrder,
};

/// Adds a copy of the sample `base`, named `{base}-{suffix}`.
pub(super) fn copy_sample<'a>(samples: &'a mut Vec<Sample>, base: &str, suffix: &str) -> &'a mut Sample {
    let sample = samples.iter().find(|sample| sample.name == base).unwrap_or_else(|| panic!("no sample {base}"));
    samples.push(Sample { name: format!("{base}-{suffix}"), ..sample.clone() });
    samples.last_mut().expect("it was just added")
}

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
        copy_sample(samples, "home", &format!("turn-{suffix}")).details.queue.turns = Some(vec![turn]);
    }
    copy_sample(samples, "home-turn-waiting", "more").details.queue.has_more_queues = true;
    copy_sample(samples, "seats-first", "unpaid").details.pay.unpaid = Some(unpaid(604_800));
    copy_sample(samples, "seats", "turn").details.queue.turns = Some(vec![called]);

    copy_sample(samples, "queue-waiting", "slow").details.queue.delay = Some(Delay::Slow { room: 3 });
    copy_sample(samples, "queue-waiting", "standstill").details.queue.delay = Some(Delay::Still);
    copy_sample(samples, "queue-before", "beacon").details.queue.has_beacon = true;
    for (suffix, state) in [
        (
            "empty",
            QueueViewState::Outside { opens_at: None, opens_in: None, draw: false, waiting: Some(0), paused: false },
        ),
        ("over", QueueViewState::Missed { rejoin: true, waiting: Some(0), left: Some(12) }),
    ] {
        if let Page::Queue(line) = &mut copy_sample(samples, "queue-outside", suffix).page {
            line.stand = state;
        }
    }
    add_checkout_pages(samples);
}

/// Needs the samples of the entry form and the dashboard.
pub(super) fn add_sale_terms(samples: &mut Vec<Sample>) {
    let step = |kind: &str, name: &str, at: Option<i64>, price| json!({"kind": kind, "name": name, "at": at.map(moment), "prices": [{"band": "Stalls", "price": euros(price)}]});
    let steps = [
        step("ended", "Members’ week", None, 45),
        step("sold_out", "First release", None, 55),
        step("on_sale", "Second release", Some(OPENING + DAY), 75),
        step("full", "", None, 95),
        step("upcoming", "General sale", Some(OPENING + DAY), 110),
    ];
    let next =
        json!({"name": "General sale", "starts_at": moment(OPENING + DAY), "starts_in": 600, "changes_entry": true});
    let terms = |now_secs: Option<u64>| {
        let values = json!({
            "version": 0, "phase": "Presale", "next": next, "steps": steps, "now_secs": now_secs, "history": "", "sequence": 0,
        });
        Some(SerialisedView::part(&values))
    };
    copy_sample(samples, "queue-waiting", "prices").details.queue.terms = terms(None);
    let presale = &mut copy_sample(samples, "queue-outside", "presale").details;
    presale.queue.terms = terms(Some(1));
    presale.queue.follows_entry = true;
    presale.entry_requirements =
        Some(EntryRequirements { admits: "invited", provider: String::new(), needs_work: false });
    let is_entry = |it: &&Sample| matches!(&it.page, Page::Identity(page) if matches!(page.topic, Topic::Entry { .. }));
    let entry = samples.iter().find(is_entry).expect("a sample of the entry form").name.clone();
    let queue = &mut copy_sample(samples, &entry, "presale").details.queue;
    queue.terms = terms(Some(1));
    queue.follows_entry = true;

    let is_live = |it: &&Sample| matches!(&it.page, Page::Console(page) if page.figures.line.is_some());
    let console = samples.iter().find(is_live).expect("a sample of the dashboard").name.clone();
    copy_sample(samples, &console, "late-messages").details.organiser.console.are_turn_messages_late = true;
}

fn add_checkout_pages(samples: &mut Vec<Sample>) {
    for (base, suffix, loss, retake) in [
        ("checkout", "late", Loss::Time, Some(Free)),
        ("checkout", "late-outside", Loss::Time, Some(Outside)),
        ("checkout", "removed", Loss::Removed, Some(Taken)),
        ("seats-first", "late", Loss::Time, None),
        ("queue-outside", "cookies", Loss::Cookies, None),
    ] {
        let sample = copy_sample(samples, base, suffix);
        sample.details.pay.loss = Some(loss);
        sample.details.pay.retake = retake;
        sample.frame.notice = Some(Notice::HoldGone);
    }
    let slip = &mut copy_sample(samples, "checkout-errors", "slip").details.pay;
    slip.meant = Some("ann@gmail.com".to_owned());
    slip.may_insist = true;
    let bought = Bought { quantity: 2, href: "/orders/order_8F3K22".to_owned() };
    copy_sample(samples, "seats-first", "bought").details.pay.bought = Some(bought);
}
