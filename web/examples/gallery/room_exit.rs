//! Samples of the page that leads to a room's site.

use super::Sample;
use vestibule_web::views::{RoomExit, RoomExitKind};

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for (name, kind) in [
        ("admitted", RoomExitKind::Admitted),
        ("needs-cookies", RoomExitKind::NeedsCookies),
        ("rejected", RoomExitKind::Rejected),
        ("invalid-link", RoomExitKind::InvalidLink),
        ("shortened", RoomExitKind::Shortened),
        ("ended", RoomExitKind::Ended),
    ] {
        let exit = RoomExit { kind, name: "Summer sale".to_owned(), url: "https://shop.example/".to_owned() };
        let page = Box::new(exit);
        let frame = samples[0].frame.clone();
        samples.push(Sample { name: format!("room-exit-{name}"), page, frame });
    }
}
