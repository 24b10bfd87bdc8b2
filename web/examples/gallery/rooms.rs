//! Samples of the pages about rooms.

use super::queue_banner::copy_sample;
use super::{OPENING, Sample, moment};
use vestibule_web::Page;
use vestibule_web::views::{
    Forms, Notice, PageDetails, QueueViewState, RoomListPage, RoomPage, RoomSetup, RoomSummary, Show,
};

const ROOM: &str = "room5f3a9c01d2e4b";
const NAME: &str = "Example Shop";

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_queue_pages(samples);
    add_organiser_pages(samples);
    let settings =
        samples.iter().find(|it| matches!(it.page, Page::Room(_))).map(|it| it.name.clone()).unwrap_or_default();
    if let Page::Room(page) = &mut copy_sample(samples, &settings, "off").page {
        page.room.is_off = true;
    }
}

/// Repeats the queue, draw and dashboard samples for a room.
fn add_queue_pages(samples: &mut Vec<Sample>) {
    let applies = |sample: &&Sample| match &sample.page {
        Page::Queue(line) => !matches!(line.stand, QueueViewState::SoldOut { .. } | QueueViewState::Returns { .. }),
        Page::Console(console) => console.figures.line.is_some(),
        view => matches!(view, Page::Draw(_)),
    };
    let bases: Vec<String> = samples.iter().filter(applies).map(|sample| sample.name.clone()).collect();
    let of_room = |show: &mut Show| {
        show.title = NAME.to_owned();
        show.event = None;
        show.venue = None;
        show.city = None;
    };
    for base in bases {
        let sample = copy_sample(samples, &base, "room");
        sample.details.room = Some(ROOM.to_owned());
        match &mut sample.page {
            Page::Queue(line) => {
                of_room(&mut line.show);
                line.prices.clear();
            }
            Page::Console(console) => {
                of_room(&mut console.show);
                console.venue = None;
            }
            Page::Draw(draw) => of_room(&mut draw.show),
            _ => {}
        }
    }
    let dashboards = samples.iter().filter(|it| it.details.room.is_some() && matches!(it.page, Page::Console(_)));
    let busy: Vec<String> = dashboards.map(|sample| sample.name.clone()).collect();
    for base in busy {
        if let Page::Console(console) = &mut copy_sample(samples, &base, "quiet").page
            && let Some(line) = &mut console.figures.line
        {
            line.waiting = 0;
        }
    }
    copy_sample(samples, "queue-missed-session-room", "refused").frame.notice = Some(Notice::NotAdmitted);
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
    let mut add = |name: &str, page: Page| {
        let mut details = PageDetails::default();
        let mut frame = samples[0].frame.clone();
        frame.path = match page {
            Page::Room(_) => format!("/organiser/rooms/{ROOM}"),
            _ => "/organiser/rooms".to_owned(),
        };
        details.site_url = "https://tickets.example".to_owned();
        samples.push(Sample { name: name.to_owned(), page, frame, details });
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
    add("rooms", Page::RoomList(list));
    add("rooms-none", Page::RoomList(RoomListPage::default()));

    let setup = RoomSetup {
        site_origin: "https://shop.example.org".to_owned(),
        secret: "5f3a9c01d2e4b687".repeat(4),
        previous_secret_until: Some(moment(OPENING)),
    };
    let room_page = |room, forms| {
        let page = RoomPage { room, setup: setup.clone(), forms };
        Page::Room(page)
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
