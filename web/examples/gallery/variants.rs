//! Samples that copy another sample and change a few of its fields.

use super::organiser::{basic_console, sale_stats};
use super::sample::{add_variant, copy_sample};
use super::{DAY, HOUR, OPENING, Sample, euros, moment, show};
use vestibule_web::views::{
    AreaPlaces, BlockedSeatsPage, Cluster, ClusterMove, Console, DedicatedGroupView, DrawPage, GuestList, Lots,
    MovedDraw, Outstanding, Planner, QueuePage, RevenueRow, RevenueTables, SaleState, SaleTerms, SalesReport,
    SavedField, SavedValue, SeatQuestion, SeatsUndo, ShowtimeListRow, SoldBy,
};

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for sample in samples.iter_mut() {
        let name = sample.name.clone();
        if let Some(queue) = sample.get_mut::<QueuePage>() {
            queue.draw = name == "queue-not-yet";
            queue.live = matches!(&*name, "queue-before" | "queue-waiting").then(Default::default);
        }
    }
    add_buyer_pages(samples);
    add_organiser_pages(samples);
}

fn add_buyer_pages(samples: &mut Vec<Sample>) {
    let lots = || Some(Lots { until: moment(OPENING + 60_000), left: 41 });
    add_variant(samples, "queue-not-yet", "in-order").view::<QueuePage>().lots_until = Some(moment(OPENING + 60_000));
    add_variant(samples, "queue-outside", "lots").view::<QueuePage>().lots = lots();
    add_variant(samples, "queue-before-in-order", "lots").view::<QueuePage>().lots = lots();
    add_variant(samples, "queue-before-in-order", "place").view::<QueuePage>().place = Some(842);
    add_variant(samples, "queue-closed-by-hand", "kept").view::<QueuePage>().kept = true;
    add_variant(samples, "queue-closed-by-hand", "replaced").view::<QueuePage>().new_sale =
        Some("/showtimes/showtime_14".to_owned());

    add_variant(samples, "queue-outside", "accessible").view::<QueuePage>().hints.is_only_accessible_left = true;
    add_variant(samples, "event", "accessible");

    let moved = add_variant(samples, "draw-fixed", "moved").view::<DrawPage>();
    moved.moved = Some(MovedDraw { from: moment(OPENING + DAY), at: moment(OPENING - HOUR) });
    moved.closed_at = Some(moment(OPENING));
    add_variant(samples, "draw-open", "lots").view::<DrawPage>().lots = true;
    add_variant(samples, "draw-drawn", "lots").view::<DrawPage>().lots = true;
}

fn saved_field(label: &str, value: &str) -> SavedField {
    SavedField { label: label.to_owned(), item: None, value: SavedValue::Text(value.to_owned()) }
}

fn add_organiser_pages(samples: &mut Vec<Sample>) {
    let changed = add_variant(samples, "organiser-live-early", "theirs");
    changed.frame.conflicts = Some(vec![saved_field("plan-rate", "80"), saved_field("org-message", "Doors at seven")]);
    changed.frame.seen.insert("rate".to_owned(), "0123abcd".to_owned());
    changed.view::<Console>().admission_input = Some(["30".to_owned(), "60".to_owned()]);
    let replaced = copy_sample(samples, "organiser-live-early", "organiser-live-replaced");
    replaced.page = Box::new(basic_console(sale_stats(SaleState::Closed, 12)));
    replaced.view::<Console>().successor = Some("showtime_14".to_owned());
    let switch =
        |label: &str, key: &str| SavedField { value: SavedValue::Key(key.to_owned()), ..saved_field(label, "") };
    let times = ["plan-opens", "round-opening", "terms-start", "terms-returns-deadline", "form-promo-until"];
    let mut conflicts = Vec::from(times.map(|label| saved_field(label, "2027-01-12 10:00")));
    conflicts.push(switch("waitlist-org-enabled", "edit-conflict-on"));
    conflicts.push(switch("waitlist-org-open-early", "edit-conflict-off"));
    add_variant(samples, "organiser-terms", "theirs").frame.conflicts = Some(conflicts);
    add_variant(samples, "organiser-live-early", "held").view::<Console>().figures.blocked = 28;
    add_variant(samples, "organiser-terms-open", "addresses").view::<SaleTerms>().has_email_limit = true;
    for placement in ["moves", "live", "not-selling", "other-plan", "former-sales", "none-left"] {
        add_variant(samples, "organiser-terms", &format!("rush-{placement}")).view::<SaleTerms>().dedicated_group =
            Some(DedicatedGroupView { until: None, others: 3, placement });
    }
    let moved = add_variant(samples, "organiser-terms", "rush").view::<SaleTerms>();
    moved.dedicated_group =
        Some(DedicatedGroupView { until: Some(moment(OPENING + 7 * DAY)), others: 2, placement: "stays" });
    moved.has_moved = true;
    add_variant(samples, "plan-review", "rush").view::<Planner>().wants_dedicated_group = true;
    let grown = add_variant(samples, "cluster", "grown").view::<Cluster>();
    for (node, zone) in grown.nodes.iter_mut().zip(["north", "south", "west"]) {
        node.zone = Some(zone.to_owned());
        node.is_running = Some(node.id != 2);
    }
    grown.advice = vec!["no group uses node 4: add shards with `vestibule ctl groups`".to_owned()];
    grown.moves = vec![ClusterMove {
        at: moment(OPENING),
        change: "node 2 takes the lead of g3 from node 1".to_owned(),
        reason: "node 1 is drained".to_owned(),
    }];
    add_variant(samples, "office-order", "theirs").frame.conflicts =
        Some(vec![saved_field("pass-name", "Ann"), saved_field("office-email", "ann@example.org")]);
    add_variant(samples, "office-guests", "earlier").view::<GuestList>().replaced_showtimes =
        vec!["showtime_12".to_owned()];

    let replaced = add_variant(samples, "office-seats", "replaced").view::<BlockedSeatsPage>();
    replaced.blocks.iter_mut().for_each(|block| block.sold_in = Some("showtime_12".to_owned()));
    let words = "Stalls A 1–7\nStalls B 1–7".to_owned();
    let reason = "first night".to_owned();
    add_variant(samples, "office-seats-none", "undo").view::<BlockedSeatsPage>().undo =
        vec![SeatsUndo { words, reason, channel: Some("Press".to_owned()) }];

    let sponsor = SeatsUndo { words: "Stalls A 1–7".to_owned(), reason: "sponsor".to_owned(), channel: None };
    let by_plan = SeatsUndo { reason: "kept back by the plan of the house".to_owned(), ..sponsor.clone() };
    let taken = SeatsUndo { reason: "its guest was inside when the ticket became void".to_owned(), ..sponsor.clone() };
    add_variant(samples, "office-seats", "overlap").view::<BlockedSeatsPage>().overlaps = vec![sponsor, by_plan, taken];
    let areas = add_variant(samples, "office-seats", "areas").view::<BlockedSeatsPage>();
    let area =
        |name: &str| AreaPlaces { name: name.to_owned(), capacity: 3_000, blocked: 200, taken: 1_204, free: 1_596 };
    areas.areas = vec![area("Floor"), area("Terrace")];
    areas.is_area_resized = true;
    areas.rejected_area = Some(["Terrace", "900", "200"].map(str::to_owned));
    let mut conflict = areas.clone();
    conflict.is_area_resized = false;
    let changed = add_variant(samples, "office-seats", "area-theirs");
    *changed.view() = conflict;
    changed.frame.conflicts =
        Some(vec![SavedField { item: Some("Terrace".to_owned()), ..saved_field("pass-name", "3000") }]);

    let line = |by, quantity, gross, back| RevenueRow {
        by,
        quantity,
        revenue: euros(gross),
        returned: euros(back),
        net: euros(gross - back),
        outstanding: Outstanding::new(euros(12), euros(5)),
        chargebacks: euros(back),
        shortfall: euros(back / 2),
    };
    let price = |name: &str| SoldBy::Category { name: name.to_owned() };
    let day = |at| SoldBy::Day { day: moment(at) };
    let total = line(SoldBy::Channel { name: None }, 3, 40, 13);
    let report = add_variant(samples, "office-report", "books").view::<SalesReport>();
    report.revenue = Some(RevenueTables {
        categories: vec![line(price("Stalls"), 4, 40, 0), line(price(""), -1, 0, 13)],
        days: vec![line(day(OPENING), 4, 40, 0), line(day(OPENING + DAY), -1, 0, 13)],
        channels: vec![total.clone()],
        total,
    });

    let question = |text: &str, rows: u64| SeatQuestion {
        source: "Notes".to_owned(),
        text: text.to_owned(),
        count: 4 * rows,
        seats: (1..=rows).map(|row| format!("Stalls {row} 1–4")).collect(),
        more: 0,
        answer: "keepBack".to_owned(),
    };
    add_variant(samples, "plan-venue-taken", "questions").venue_step().questions =
        vec![question("Patrons", 2), question("pillar", 6)];
    add_variant(samples, "plan-review", "late").review_step().opens_late = true;
    let taken = add_variant(samples, "plan-review-fifo", "taken").review_step();
    taken.overlaps = [Some(sale_stats(SaleState::Selling, 12)), None]
        .map(|figures| ShowtimeListRow { show: show(), figures, totals: None, readiness: None })
        .into();
    taken.overlap_answers.insert("showtime_13".to_owned(), "replace".to_owned());
    taken.has_draw = true;
    let apart = add_variant(samples, "plan-review-fifo", "other-plan").review_step();
    apart.overlaps = vec![ShowtimeListRow { show: show(), figures: None, totals: None, readiness: None }];
    apart.other_plans = vec![show().showtime];
}
