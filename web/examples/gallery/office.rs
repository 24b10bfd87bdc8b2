//! Sample back office pages: statistics, guest list markers, order selection and order notes.

use super::sample::{AnyPage, add_variant, find_name};
use super::{DAY, HOUR, OPENING, SATURDAY, Sample, euros, moment, show};
use vestibule_web::views::{
    AreaPlaces, BlockedSeatsPage, Comparison, Console, FoundOrders, FunnelStep, GuestList, HeldSeats, OrderNoteView,
    OrderSelection, OrganiserOrder, SaleTerms, SalesMilestone, SeatsDone, ShortLink, Show, ShowChoice,
    ShowtimeStatsView, StatisticsPage,
};

/// Adds a statistics page at this path.
fn add_page(samples: &mut Vec<Sample>, suffix: &str, path: &str, page: AnyPage) {
    let sample = add_variant(samples, "office-report", suffix);
    sample.page = page;
    sample.frame.path = path.to_owned();
}

/// Statistics for a showtime `later` days ahead. Each funnel stage has its counts of current and departed buyers.
fn showtime_stats(later: i64, stages: &[(&str, u64, u64)], paid: u64, sold: u64) -> ShowtimeStatsView {
    let all = paid + stages.iter().map(|(_, still, gave_up)| still + gave_up).sum::<u64>();
    let mut reached = all;
    let steps = stages.iter().chain(&[("paid", 0, 0)]).map(|&(name, still, gave_up)| {
        let percent = (reached * 100).checked_div(all).unwrap_or(0);
        let step = FunnelStep { name: name.to_owned(), reached, percent, still, gave_up };
        reached -= still + gave_up;
        step
    });
    let sold_percent = sold * 100 / 1_204;
    let after = [(25, 420), (50, 1_500), (90, 30_000), (100, 400_000)];
    let gross = i64::try_from(sold).unwrap_or(0) * 62;
    ShowtimeStatsView {
        show: Show { starts_at: moment(SATURDAY + later * DAY), ..show() },
        steps: steps.collect(),
        paid_outside: 0,
        is_over: sold == 1_204,
        for_sale: 1_204,
        sold,
        sold_percent,
        opened_at: (all > 0).then(|| moment(OPENING)),
        sold_within: [sold / 3, sold * 2 / 3, sold * 9 / 10],
        sold_after: after
            .map(|(percent, secs)| SalesMilestone { percent, seconds: (percent <= sold_percent).then_some(secs) })
            .into(),
        gross: euros(gross + gross / 50),
        returned: euros(gross / 50),
        net: euros(gross),
        outstanding: None,
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_stats_pages(samples);
    let area = AreaPlaces { name: "Floor".to_owned(), capacity: 3_000, blocked: 200, taken: 1_204, free: 1_596 };
    add_variant(samples, "organiser-live-early", "areas").view::<Console>().areas = vec![area.clone()];

    let guests = add_variant(samples, "office-guests", "marks").view::<GuestList>();
    guests.rows[0].name_parts = Some(["Ann ", "Byrne", ""].map(str::to_owned));
    guests.rows[0].wheelchairs = 1;
    let held = |name: &str, channel: Option<&str>| HeldSeats {
        name: name.to_owned(),
        channel: channel.map(str::to_owned),
        places: vec!["Stalls A 1–4".to_owned()],
        quantity: 4,
    };
    guests.blocks = vec![held("City Bank", Some("City Bank")), held("", None)];
    guests.areas = vec![area.clone()];

    let summary = add_variant(samples, "office-orders", "counted").view::<FoundOrders>();
    for (row, method) in ["stripe", "card", "transfer", "sandbox", "card"].into_iter().enumerate() {
        summary.rows[row].payment_method = Some(method.to_owned());
    }
    summary.count = 312;
    summary.zone = "Europe/Vienna".to_owned();
    summary.path = "/organiser/orders".to_owned();
    let summary = add_variant(samples, "office-orders-counted", "cut").view::<FoundOrders>();
    summary.count = 10_000;
    summary.is_cut = true;
    summary.sort = "highest".to_owned();
    add_variant(samples, "office-orders-none", "range").view::<FoundOrders>().is_range_invalid = true;

    let ticked = vec!["order_1".to_owned(), "order_2".to_owned()];
    let ticks =
        OrderSelection { elsewhere: ticked.clone(), ticked, next: "1f".to_owned(), ..OrderSelection::default() };
    add_variant(samples, "office-orders", "ticked").view::<FoundOrders>().selection = ticks.clone();
    add_variant(samples, "office-orders", "ticked-full").view::<FoundOrders>().selection =
        OrderSelection { is_full: true, ..ticks };

    let ticket = add_variant(samples, "office-order", "renewed").view::<OrganiserOrder>();
    let code = "7K2M-9QXA-4T0B-HW3E-C8RN";
    ticket.link = Some(ShortLink { url: format!("https://tickets.example/t/{code}"), code: code.to_owned() });
    ticket.renewed = true;
    let order = add_variant(samples, "office-order", "notes").view::<OrganiserOrder>();
    let note = |suffix: &str, amount, text: &str| OrderNoteView {
        what: suffix.to_owned(),
        amount,
        text: text.to_owned(),
        at: moment(OPENING + HOUR),
        after: 1,
    };
    order.is_refunded_before = true;
    order.notes = vec![
        note("named", None, ""),
        note("renamed", None, "Anne Byrne"),
        note("readdressed", None, "anne@example.org"),
        note("refunded", Some(euros(72)), "Child is ill"),
    ];

    let kept = add_variant(samples, "office-seats", "partly").view::<BlockedSeatsPage>();
    kept.done = Some(SeatsDone::Kept);
    kept.taken = vec!["Stalls A 3".to_owned()];
    let unnamed = add_variant(samples, "office-seats", "no-name").view::<BlockedSeatsPage>();
    unnamed.lacks_name = true;
    unnamed.wants_code = true;
    let coded = find_name(samples, |it: &BlockedSeatsPage| it.code.is_some());
    let sponsor = add_variant(samples, &coded, "sponsor").view::<BlockedSeatsPage>();
    sponsor.code_channel = "City Bank".to_owned();
    sponsor.areas = vec![area];
    sponsor.typed.wrong = Some("Floor".to_owned());
    for block in sponsor.blocks.iter_mut().take(1) {
        block.reason = "City Bank".to_owned();
        block.channel = Some("City Bank".to_owned());
    }

    let terms = add_variant(samples, "organiser-terms", "all").view::<SaleTerms>();
    terms.other_dates = 4;
    terms.is_for_all_dates = true;
    terms.done = true;
    add_variant(samples, "organiser-terms", "failed").view::<SaleTerms>().other_dates = 1;
}

fn add_stats_pages(samples: &mut Vec<Sample>) {
    let stages = [("queued", 960, 342), ("called", 12, 88), ("entered", 31, 140), ("chose", 18, 96), ("ordered", 3, 9)];
    let selling = ShowtimeStatsView { paid_outside: 6, ..showtime_stats(0, &stages, 312, 774) };
    let over = showtime_stats(
        1,
        &[("queued", 2_410, 612), ("called", 0, 130), ("entered", 0, 208), ("ordered", 0, 14)],
        488,
        1_204,
    );
    let direct = showtime_stats(2, &[("ordered", 1, 4)], 131, 322);
    let ahead = showtime_stats(3, &[("queued", 0, 0)], 0, 0);
    let unordered = showtime_stats(4, &[("ordered", 0, 0)], 0, 0);
    let all = [("selling", selling), ("over", over), ("direct", direct), ("ahead", ahead), ("unordered", unordered)];
    for (suffix, figures) in &all {
        let dates = if *suffix == "direct" { Vec::new() } else { vec![show().showtime; 2] };
        let page = Box::new(StatisticsPage { stats: figures.clone(), dates });
        add_page(samples, &format!("figures-{suffix}"), "/organiser/showtimes/showtime_13/figures", page);
    }
    let shows: Vec<ShowtimeStatsView> = all.into_iter().take(4).map(|(_, figures)| figures).collect();
    let choices = shows.iter().map(|it| ShowChoice {
        showtime: it.show.showtime.clone(),
        title: it.show.title.clone(),
        starts_at: it.show.starts_at.clone(),
        is_chosen: true,
    });
    let compared = Comparison { choices: choices.collect(), shows, max: 20, ..Comparison::default() };
    let lacking = Comparison { is_cut: true, is_incomplete: true, shows: Vec::new(), ..compared.clone() };
    for (suffix, comparison) in
        [("compared", compared), ("compared-lacking", lacking), ("compared-none", Comparison::default())]
    {
        add_page(samples, suffix, "/organiser/figures", Box::new(comparison));
    }
}
