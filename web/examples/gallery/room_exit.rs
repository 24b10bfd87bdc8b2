//! Samples of the page that leads to a room's site.

use super::Sample;
use vestibule_web::View;
use vestibule_web::views::{PageDetails, RoomExit, RoomExitKind, SignIn};

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for (name, kind) in [
        ("admitted", RoomExitKind::Admitted),
        ("needs-cookies", RoomExitKind::NeedsCookies),
        ("rejected", RoomExitKind::Rejected),
        ("invalid-link", RoomExitKind::InvalidLink),
        ("ended", RoomExitKind::Ended),
    ] {
        let (view, frame) = (View::SignIn(SignIn { code: None, over: false }), samples[0].frame.clone());
        let mut sample = Sample { name: format!("room-exit-{name}"), view, frame, details: PageDetails::default() };
        let exit = RoomExit::new(kind, "Summer sale".to_owned(), "https://shop.example/".to_owned());
        sample.details.room_exit = Some(exit);
        samples.push(sample);
    }
}
