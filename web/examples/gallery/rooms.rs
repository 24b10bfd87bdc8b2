//! Samples of the pages about rooms.

use super::sample::{AnyPage, add_variant, find_name};
use super::{OPENING, Sample, moment};
use vestibule_web::views::{
    Console, DrawPage, Forms, Notice, QueuePage, QueueViewState, RoomListPage, RoomPage, RoomSetup, RoomSummary, Show,
};

const ROOM: &str = "room5f3a9c01d2e4b";
const NAME: &str = "Example Shop";

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_queue_pages(samples);
    add_organiser_pages(samples);
    let settings = find_name(samples, |_: &RoomPage| true);
    let page = add_variant(samples, &settings, "off").view::<RoomPage>();
    page.room.is_off = true;
}

/// Repeats the queue, draw and dashboard samples for a room.
fn add_queue_pages(samples: &mut Vec<Sample>) {
    let applies = |sample: &&Sample| {
        let is_sold_out =
            |queue: &QueuePage| matches!(queue.status, QueueViewState::SoldOut { .. } | QueueViewState::Returns { .. });
        sample.get().is_some_and(|queue| !is_sold_out(queue))
            || sample.get().is_some_and(|console: &Console| console.figures.line.is_some())
            || sample.is::<DrawPage>()
    };
    let bases: Vec<String> = samples.iter().filter(applies).map(|sample| sample.name.clone()).collect();
    let of_room = |show: &mut Show| {
        show.title = NAME.to_owned();
        show.event = None;
        show.venue = None;
        show.city = None;
    };
    for base in bases {
        let sample = add_variant(samples, &base, "room");
        sample.frame.room = Some(ROOM.to_owned());
        if let Some(line) = sample.get_mut::<QueuePage>() {
            of_room(&mut line.show);
            line.prices.clear();
            line.supply = None;
        } else if let Some(console) = sample.get_mut::<Console>() {
            of_room(&mut console.show);
            console.venue = None;
        } else {
            of_room(&mut sample.view::<DrawPage>().show);
        }
    }
    let dashboards = samples.iter().filter(|it| it.frame.room.is_some() && it.is::<Console>());
    let busy: Vec<String> = dashboards.map(|sample| sample.name.clone()).collect();
    for base in busy {
        let console = add_variant(samples, &base, "quiet").view::<Console>();
        if let Some(line) = &mut console.figures.line {
            line.waiting = 0;
        }
    }
    add_variant(samples, "queue-missed-session-room", "refused").frame.notice = Some(Notice::NotAdmitted);
}

fn room(state: Option<&str>, has_ended: bool) -> RoomSummary {
    RoomSummary {
        id: ROOM.to_owned(),
        name: NAME.to_owned(),
        run: "showtime_13".to_owned(),
        return_urls: vec!["https://shop.example.org/".to_owned()],
        state: state.map(str::to_owned),
        ends_at: (!has_ended).then(|| moment(OPENING)),
        ..RoomSummary::default()
    }
}

fn add_organiser_pages(samples: &mut Vec<Sample>) {
    let mut add = |name: &str, page: AnyPage| {
        let mut sample = Sample { name: name.to_owned(), page, frame: samples[0].frame.clone() };
        sample.frame.path =
            if sample.is::<RoomPage>() { format!("/organiser/rooms/{ROOM}") } else { "/organiser/rooms".to_owned() };
        samples.push(sample);
    };
    let forms = |done: Option<&str>| {
        let values = [("name", NAME), ("urls", "https://shop.example.org/"), ("rate", "600"), ("idle", "5")];
        let mut forms = Forms::default();
        forms.saved.extend(values.map(|(name, value)| (format!("room-{name}"), value.to_owned())));
        forms.values = forms.saved.clone();
        forms.done = done.map(str::to_owned);
        forms
    };
    let states = [Some("scheduled"), Some("open"), Some("paused"), Some("closed"), None];
    let list = RoomListPage {
        rooms: states.map(|state| room(state, false)).to_vec(),
        forms: forms(Some("room-deleted")),
        ..RoomListPage::default()
    };
    add("rooms", Box::new(list));
    add("rooms-none", Box::<RoomListPage>::default());

    let setup = RoomSetup {
        site_origin: "https://shop.example.org".to_owned(),
        secret: "5f3a9c01d2e4b687".repeat(4),
        previous_secret_until: Some(moment(OPENING)),
    };
    let room_page = |room, forms| {
        let page = RoomPage { room, setup: setup.clone(), forms, site_url: "https://tickets.example".to_owned() };
        Box::new(page)
    };
    for done in ["room-created", "room-saved", "room-secret", "room-run"] {
        add(done, room_page(room(Some("open"), false), forms(Some(done))));
    }
    let mut failing_open = forms(None);
    failing_open.saved.insert("room-fail-open".to_owned(), "1".to_owned());
    add("room-ended-open", room_page(room(Some("closed"), true), failing_open));
    let mut refused = forms(None);
    let errors = [
        ("room-name", "room-name"),
        ("room-urls", "room-urls"),
        ("room-method", "room-method"),
        ("room-prequeue", "room-time"),
        ("room-opens", "room-start"),
        ("run-closes", "room-end"),
    ];
    refused.wrong.extend(errors.map(|(field, error)| (field.to_owned(), error)));
    add("room-ended", room_page(room(Some("closed"), true), refused));
}
