//! Samples of a waiting buyer's chances, and of each reason why no tickets are available.

use super::sample::add_variant;
use super::{OPENING, Sample, moment};
use vestibule_web::views::{
    BuyerStatus, BuyerStatusKind, Chance, ChancesView, ChooseDate, EventPage, QueuePage, ShowtimeState, SupplyView,
};

const SHORTAGES: [&str; 6] = ["noDates", "promised", "inBaskets", "capReached", "onlyAccessible", "soldOut"];

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let chances = [
        ("likely", Chance::Likely),
        ("uncertain", Chance::Uncertain),
        ("too-early", Chance::TooEarly),
        ("very-unlikely", Chance::VeryUnlikely),
    ];
    for (name, chance) in chances {
        let sample = add_variant(samples, "tour-waiting", name);
        sample.frame.channels.mail = true;
        sample.view::<QueuePage>().chances = Some(ChancesView { chance, tickets: 17_040 });
    }
    add_variant(samples, "tour-waiting", "offered").view::<QueuePage>().offer = Some(BuyerStatus {
        kind: BuyerStatusKind::Offered { until: moment(OPENING) },
        href: "/showtimes/showtime_42?pay=1".to_owned(),
    });
    for shortage in SHORTAGES {
        let supply = SupplyView { shortage: Some(shortage), takes_wheelchair_requests: shortage == "onlyAccessible" };
        add_variant(samples, "tour-waiting", &shortage.to_lowercase()).view::<QueuePage>().supply = Some(supply);
    }
    let supply = SupplyView { shortage: Some("onlyAccessible"), takes_wheelchair_requests: false };
    add_variant(samples, "queue-waiting", "reserved").view::<QueuePage>().supply = Some(supply);
    add_variant(samples, "tour-choose-0", "capped").view::<ChooseDate>().supply.shortage = Some("capReached");

    let states = [
        (ShowtimeState::Open, "inBaskets"),
        (ShowtimeState::Soon { opens_at: None }, "capReached"),
        (ShowtimeState::SoldOut, "onlyAccessible"),
    ];
    let event = add_variant(samples, "event", "shortages").view::<EventPage>();
    for (row, (state, shortage)) in event.showtimes.iter_mut().zip(states) {
        row.state = state;
        row.left = Some(0);
        row.supply = SupplyView { shortage: Some(shortage), takes_wheelchair_requests: true };
    }
}
