//! Samples of the readiness check.

use super::Sample;
use super::sample::copy_sample;
use vestibule_web::views::{Console, Readiness, WarningView};

const CODES: [&str; 10] = [
    "no_payment_method",
    "no_access_codes",
    "no_general_sale",
    "beacon_unreachable",
    "timetable_conflict",
    "no_email",
    "late_codes",
    "shared_shard",
    "above_payment_limit",
    "above_email_limit",
];

fn warning(code: &'static str) -> WarningView {
    WarningView {
        code,
        rate: 900,
        max: 675,
        hours: 3,
        path: "/organiser/showtimes/showtime_1".to_owned(),
        beacon_url: None,
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let readiness = |warnings| Some(Readiness { has_failed: false, warnings });
    copy_sample(samples, "organiser-live-early", "readiness-all").view::<Console>().readiness =
        readiness(CODES.map(warning).into());
    copy_sample(samples, "plan-review", "readiness-review").review_step().readiness =
        readiness(vec![warning(CODES[0])]);
    copy_sample(samples, "organiser-live-early", "readiness-failed").view::<Console>().readiness =
        Some(Readiness { has_failed: true, warnings: Vec::new() });
    let overdue =
        WarningView { beacon_url: Some("https://drand.example/public/1".to_owned()), ..warning("draw_overdue") };
    let console = copy_sample(samples, "organiser-live-early", "readiness-overdue").view::<Console>();
    console.readiness = readiness(vec![overdue]);
    console.is_beacon_rejected = true;
    console.is_picture_lost = true;
    console.is_new = true;
}
