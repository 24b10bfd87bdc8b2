//! Reports, guest lists and blocked seats.

use super::sample::AnyPage;
use super::{Change, DAY, OPENING, SATURDAY, euros, moment, show};
use vestibule_web::{
    Frame,
    views::{
        BlockRow, BlockedSeatsPage, ChannelCode, Guest, GuestList, Outstanding, PlanText, RevenueRow, RevenueTables,
        SalesReport, SeatsDone, SeatsTyped, SoldBy, VenuePlanView,
    },
};

pub(super) fn add_all(add: &mut dyn FnMut(&str, AnyPage, Change<'_>)) {
    let at =
        |part: &'static str| move |frame: &mut Frame| frame.path = format!("/organiser/showtimes/showtime_13/{part}");
    add("office-report", Box::new(report()), &at("report"));
    let nothing = SalesReport { revenue: None, quantity: 0, ..report() };
    add("office-report-nothing", Box::new(nothing), &at("report"));
    add("office-guests", Box::new(guests()), &at("guests"));
    let nobody = GuestList { plan: None, rows: Vec::new(), is_cut: true, ..guests() };
    add("office-guests-none", Box::new(nobody), &at("guests"));
    add("office-seats", Box::new(blocked_seats()), &at("seats"));
    let typed = SeatsTyped {
        words: "Stalls Z 7".to_owned(),
        reason: "cameras".to_owned(),
        channel: String::new(),
        wrong: Some("Stalls Z 7".to_owned()),
    };
    let code = ChannelCode {
        code: "0S3K-N7QX-4M2B-9TDE-7F3A-HC5W".to_owned(),
        url: "https://tickets.example/showtimes/showtime_13?code=0S3K-N7QX-4M2B-9TDE-7F3A-HC5W".to_owned(),
        ends_at: moment(SATURDAY),
    };
    let done = Some(SeatsDone::Kept);
    add(
        "office-seats-wrong",
        Box::new(BlockedSeatsPage { typed, code: Some(code), done, ..blocked_seats() }),
        &at("seats"),
    );
    let taken = vec!["Stalls A 1–4".to_owned()];
    add("office-seats-taken", Box::new(BlockedSeatsPage { taken, ..blocked_seats() }), &at("seats"));
    let taken = vec!["Stalls A 3".to_owned()];
    let done = Some(SeatsDone::Kept);
    add("office-seats-but", Box::new(BlockedSeatsPage { taken, done, ..blocked_seats() }), &at("seats"));
    let nothing =
        BlockedSeatsPage { blocks: Vec::new(), has_seats: false, done: Some(SeatsDone::Released), ..blocked_seats() };
    add("office-seats-none", Box::new(nothing), &at("seats"));
}

fn report() -> SalesReport {
    let line = |by, quantity, gross, back| RevenueRow {
        by,
        quantity,
        revenue: euros(gross),
        returned: euros(back),
        net: euros(gross - back),
        outstanding: Outstanding::new(euros(0), euros(0)),
        chargebacks: euros(0),
        shortfall: euros(0),
    };
    let category = |name: &str| SoldBy::Category { name: name.to_owned() };
    let day = |days| SoldBy::Day { day: moment(OPENING + days * DAY) };
    let revenue = RevenueTables {
        categories: vec![line(category("Stalls"), 412, 39_235, 95), line(category("Balcony"), 162, 6_804, 0)],
        days: vec![line(day(0), 501, 40_280, 0), line(day(1), 73, 5_759, 95)],
        channels: vec![
            line(SoldBy::Channel { name: None }, 560, 44_709, 95),
            line(SoldBy::Channel { name: Some("Press".to_owned()) }, 14, 1_330, 0),
        ],
        total: line(SoldBy::Channel { name: None }, 574, 46_039, 95),
    };
    SalesReport { show: show(), quantity: 574, revenue: Some(revenue), ..SalesReport::default() }
}

fn guests() -> GuestList {
    let guest = |name: &str, email: &str, places: &[&str], quantity| Guest {
        name: Some(name.to_owned()).filter(|name| !name.is_empty()),
        email: email.to_owned(),
        places: places.iter().map(|&place| place.to_owned()).collect(),
        quantity,
        ..Guest::default()
    };
    let mut plan = VenuePlanView {
        width: 330,
        height: 170,
        sold: String::new(),
        free: String::new(),
        others: String::new(),
        texts: Vec::new(),
    };
    for seat in 0..280 {
        let dot = format!("M{} {}h0", 40 + seat % 28 * 10, 30 + seat / 28 * 14);
        let path = match seat / 3 % 4 {
            1 => &mut plan.free,
            3 => &mut plan.others,
            _ => &mut plan.sold,
        };
        path.push_str(&dot);
    }
    plan.texts = ('A'..='J')
        .zip(0..)
        .map(|(row, index)| PlanText { x: 30, y: 32 + index * 14, text: row.to_string(), is_row: true })
        .chain([PlanText { x: 40, y: 20, text: "Stalls".to_owned(), is_row: false }])
        .collect();
    GuestList {
        show: show(),
        plan: Some(plan),
        rows: vec![
            guest("Ann Byrne", "ann.byrne@example.org", &["Stalls H 7, 9"], 2),
            guest("", "siobhan@example.org", &["Circle A 12", "Circle B 12"], 2),
            guest("Tom Byrne", "tom.b@example.org", &["Standing × 3"], 3),
        ],
        is_cut: false,
        made_at: moment(SATURDAY),
        ..GuestList::default()
    }
}

fn blocked_seats() -> BlockedSeatsPage {
    let block = |reason: &str, channel: Option<&str>, more| BlockRow {
        seat: "Stalls-A-1".to_owned(),
        reason: reason.to_owned(),
        channel: channel.map(str::to_owned),
        quantity: 14,
        places: vec!["Stalls A 1–7".to_owned(), "Stalls B 1–7".to_owned()],
        more,
        sold_in: None,
    };
    BlockedSeatsPage {
        show: show(),
        venue: "venue_1".to_owned(),
        has_seats: true,
        blocks: vec![block("cameras", None, 0), block("first night", Some("Press"), 3)],
        typed: SeatsTyped::default(),
        taken: Vec::new(),
        code: None,
        done: None,
        ..BlockedSeatsPage::default()
    }
}
