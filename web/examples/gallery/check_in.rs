//! Samples of the check-in page and the ticket scanner.

use super::sample::AnyPage;
use super::{SATURDAY, Sample, moment, show};
use vestibule_web::views::{
    ArrivalsPage, ConflictRow, DoorRow, DoorScan, Forms, OrderLink, PairingLink, ScannerPage, ScannerRow,
};
use vestibule_web::{Frame, Language};

pub(super) fn add_all(samples: &mut Vec<Sample>, language: Language) {
    let mut add = |name: &str, path: &str, page: AnyPage| {
        let mut frame = Frame::new(language, path, "key-1");
        frame.organisation_name = Some("Theatre Royal".to_owned());
        samples.push(Sample { name: name.to_owned(), page, frame });
    };
    let path = "/organiser/showtimes/showtime_13/door";
    add("scanner", "/door/showtime_13", Box::new(ScannerPage { show: show(), former_ids: Vec::new() }));
    add("check-in", path, Box::new(arrivals()));
    let pairing = PairingLink {
        door: "North".to_owned(),
        url: "https://tickets.example/door/showtime_13#key=vst_1&door=North".to_owned(),
    };
    add("check-in-paired", path, Box::new(ArrivalsPage { pairing: Some(pairing), ..arrivals() }));
    for error in ["door", "scanners-full"] {
        let mut page = ArrivalsPage { doors: Vec::new(), conflicts: Vec::new(), scanners: Vec::new(), ..arrivals() };
        page.arrived = 0;
        page.inside = 0;
        page.forms.wrong.insert("door".to_owned(), error);
        add(&format!("check-in-error-{error}"), path, Box::new(page));
    }
}

fn arrivals() -> ArrivalsPage {
    let minutes_before = |minutes: i64| moment(SATURDAY - minutes * 60_000);
    let door = |door: &str, check_ins, conflicts| DoorRow {
        door: door.to_owned(),
        check_ins,
        check_outs: 3,
        conflicts,
        last_scan_at: minutes_before(12),
    };
    let double_entry = ConflictRow {
        seat: Some("Stalls-H-9".to_owned()),
        order: Some(OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() }),
        reason: "alreadyUsed",
        scan: DoorScan { door: "South".to_owned(), at: minutes_before(28) },
        earlier: Some(DoorScan { door: "North".to_owned(), at: minutes_before(38) }),
    };
    let unknown = ConflictRow { seat: None, order: None, reason: "notFound", earlier: None, ..double_entry.clone() };
    ArrivalsPage {
        show: show(),
        sold: 604,
        arrived: 418,
        inside: 412,
        doors: vec![door("North", 251, 0), door("South", 167, 2)],
        conflicts: vec![double_entry, unknown],
        scanners: vec![ScannerRow {
            id: "key_1".to_owned(),
            door: "North".to_owned(),
            expires_at: minutes_before(-4_320),
        }],
        pairing: None,
        forms: Forms::default(),
    }
}
