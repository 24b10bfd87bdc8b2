//! Samples that copy another sample and add `PageDetails`.

use super::organiser::{basic_console, sale_stats};
use super::{DAY, HOUR, OPENING, Sample, euros, moment, show};
use vestibule_web::Page;
use vestibule_web::views::{
    AreaPlaces, DedicatedGroupView, Lots, MovedDraw, Outstanding, PageDetails, RevenueRow, RevenueTables, SaleState,
    SavedField, SeatQuestion, SeatsUndo, ShowtimeListRow, SoldBy,
};

/// Adds a copy of the sample named `base`.
pub(super) fn copy_sample<'a>(samples: &'a mut Vec<Sample>, base: &str, name: &str) -> &'a mut Sample {
    let base = samples.iter().find(|sample| sample.name == base).unwrap_or_else(|| panic!("no sample {base}"));
    samples.push(Sample { name: name.to_owned(), ..base.clone() });
    samples.last_mut().expect("it was just added")
}

/// Adds a copy of the sample `base`, named `{base}-{suffix}`, and returns the copy's details.
pub(super) fn add_variant<'a>(samples: &'a mut Vec<Sample>, base: &str, suffix: &str) -> &'a mut PageDetails {
    &mut copy_sample(samples, base, &format!("{base}-{suffix}")).details
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for sample in samples.iter_mut() {
        sample.details.queue.draw = sample.name == "queue-not-yet";
        sample.details.queue.hold_seconds = 600;
        sample.details.queue.live = matches!(&*sample.name, "queue-before" | "queue-waiting").then(Default::default);
        if matches!(&sample.page, Page::Seats(seats) if seats.session_left.is_some()) {
            sample.details.session.ticket = Some("ticket_13".to_owned());
            sample.details.session.extension_seconds = 600;
        }
    }
    add_buyer_pages(samples);
    add_organiser_pages(samples);
}

fn add_buyer_pages(samples: &mut Vec<Sample>) {
    let lots = || Some(Lots { until: moment(OPENING + 60_000), left: 41 });
    add_variant(samples, "queue-not-yet", "in-order").queue.lots_until = Some(moment(OPENING + 60_000));
    add_variant(samples, "queue-outside", "lots").queue.lots = lots();
    add_variant(samples, "queue-before-in-order", "lots").queue.lots = lots();
    add_variant(samples, "queue-before-in-order", "place").queue.place = Some(842);
    add_variant(samples, "queue-closed-by-hand", "kept").queue.kept = true;
    add_variant(samples, "queue-closed-by-hand", "replaced").queue.new_sale = Some("/showtimes/showtime_14".to_owned());

    for base in ["queue-outside", "event"] {
        add_variant(samples, base, "accessible").only_accessible = vec![show().showtime];
    }

    let moved = &mut add_variant(samples, "draw-fixed", "moved").draw;
    moved.moved = Some(MovedDraw { from: moment(OPENING + DAY), at: moment(OPENING - HOUR) });
    moved.closed_at = Some(moment(OPENING));
    add_variant(samples, "draw-open", "lots").draw.lots = true;
    add_variant(samples, "draw-drawn", "lots").draw.lots = true;
}

fn add_organiser_pages(samples: &mut Vec<Sample>) {
    let saved = |field: &str, value: &str| SavedField { field: field.to_owned(), group: None, value: value.to_owned() };
    let changed = add_variant(samples, "organiser-live-early", "theirs");
    changed.form.conflicts = Some(vec![saved("rate", "80"), saved("text", "Doors at seven")]);
    changed.organiser.console.admission_input = Some(["30".to_owned(), "60".to_owned()]);
    changed.form.version = "rate:0123abcd".to_owned();
    let replaced = copy_sample(samples, "organiser-live-early", "organiser-live-replaced");
    replaced.page = Page::Console(basic_console(sale_stats(SaleState::Closed, 12)));
    replaced.details.organiser.console.successor = Some("showtime_14".to_owned());
    add_variant(samples, "organiser-terms", "theirs").form.conflicts =
        Some(vec![saved("opens", "2027-01-12 10:00"), saved("choose", "15")]);
    add_variant(samples, "organiser-terms-open", "addresses").organiser.terms.has_email_limit = true;
    for placement in ["moves", "live", "not-selling", "other-plan", "none-left"] {
        add_variant(samples, "organiser-terms", &format!("rush-{placement}")).organiser.terms.dedicated_group =
            Some(DedicatedGroupView { until: None, others: 3, way: placement });
    }
    let moved = &mut add_variant(samples, "organiser-terms", "rush").organiser.terms;
    moved.dedicated_group =
        Some(DedicatedGroupView { until: Some(moment(OPENING + 7 * DAY)), others: 2, way: "stays" });
    moved.has_moved = true;
    add_variant(samples, "plan-review", "rush").organiser.planner.wants_dedicated_group = true;
    let grown = &mut add_variant(samples, "cluster", "grown").cluster;
    grown.zones = (1..).zip(["north", "south", "west"].map(str::to_owned)).collect();
    grown.running = [(1, true), (2, false), (3, true)].into();
    grown.advice = vec!["no group uses node 4: `vestibule ctl rebalance` gives it its share".to_owned()];
    grown.moves =
        vec![(moment(OPENING), "node 2 takes the lead of g3 from node 1".to_owned(), "node 1 is drained".to_owned())];
    add_variant(samples, "office-order", "theirs").form.conflicts =
        Some(vec![saved("name", "Ann"), saved("email", "ann@example.org")]);
    add_variant(samples, "office-guests", "earlier").organiser.guest_list.replaced_showtimes =
        vec!["showtime_12".to_owned()];

    let replaced = add_variant(samples, "office-seats", "replaced");
    replaced.organiser.blocked_seats.sold_in.insert("Stalls-A-1".to_owned(), "showtime_12".to_owned());
    replaced.form.conflicts =
        Some(vec![SavedField { group: Some("cameras".to_owned()), ..saved("kept", "Stalls A 1–7") }]);
    let words = "Stalls A 1–7\nStalls B 1–7".to_owned();
    let reason = "first night".to_owned();
    add_variant(samples, "office-seats-none", "undo").organiser.blocked_seats.undo =
        vec![SeatsUndo { words, reason, channel: Some("Press".to_owned()) }];

    let sponsor = SeatsUndo { words: "Stalls A 1–7".to_owned(), reason: "sponsor".to_owned(), channel: None };
    let by_plan = SeatsUndo { reason: "kept back by the plan of the house".to_owned(), ..sponsor.clone() };
    let taken = SeatsUndo { reason: "its guest was inside when the ticket became void".to_owned(), ..sponsor.clone() };
    add_variant(samples, "office-seats", "overlap").organiser.blocked_seats.overlaps = vec![sponsor, by_plan, taken];
    let areas = add_variant(samples, "office-seats", "areas");
    let area =
        |name: &str| AreaPlaces { name: name.to_owned(), capacity: 3_000, kept_back: 200, taken: 1_204, free: 1_596 };
    areas.areas = vec![area("Floor"), area("Terrace")];
    areas.organiser.blocked_seats.is_area_resized = true;
    areas.organiser.blocked_seats.rejected_area = Some(["Terrace", "900", "200"].map(str::to_owned));
    let mut conflict = areas.clone();
    conflict.organiser.blocked_seats.has_area_conflict = true;
    conflict.organiser.blocked_seats.is_area_resized = false;
    *add_variant(samples, "office-seats", "area-theirs") = conflict;

    let line = |by, quantity, gross, back| RevenueRow {
        by,
        quantity,
        revenue: euros(gross),
        returned: euros(back),
        net: euros(gross - back),
    };
    let price = |name: &str| SoldBy::Category { name: name.to_owned() };
    let day = |at| SoldBy::Day { day: moment(at) };
    let total = line(SoldBy::Channel { name: None }, 3, 40, 13);
    let report = &mut add_variant(samples, "office-report", "books").organiser.report;
    for (table, rows) in [("categories", 2), ("days", 2), ("channels", 1), ("total", 1)] {
        report.outstanding.insert(table, vec![Outstanding::new(euros(12), euros(5)); rows]);
    }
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
    add_variant(samples, "plan-venue-taken", "questions").organiser.planner.questions =
        vec![question("Patrons", 2), question("pillar", 6)];
    add_variant(samples, "plan-review", "late").organiser.planner.opens_late = true;
    let taken = &mut add_variant(samples, "plan-review-fifo", "taken").organiser.planner;
    taken.overlaps = [Some(sale_stats(SaleState::Selling, 12)), None]
        .map(|figures| ShowtimeListRow { show: show(), figures })
        .into();
    taken.overlap_answers.insert("showtime_13".to_owned(), "replace".to_owned());
    taken.inherits_blocks = Some(true);
    taken.has_draw = true;
    let apart = &mut add_variant(samples, "plan-review-fifo", "other-plan").organiser.planner;
    apart.overlaps = vec![ShowtimeListRow { show: show(), figures: None }];
    apart.other_plans = vec![show().showtime];
    apart.inherits_blocks = Some(false);
}
