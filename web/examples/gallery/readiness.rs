//! Samples of the readiness check.

use super::Sample;
use super::details::copy_sample;
use serde_json::{Value, json};
use vestibule_web::views::SerialisedView;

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

fn warning(code: &str) -> Value {
    json!({"code": code, "values": {"rate": 900, "max": 675, "hours": 3}, "path": "/organiser/showtimes/showtime_1"})
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let all = CODES.map(warning);
    copy_sample(samples, "organiser-live-early", "readiness-all").details.readiness = Some(SerialisedView::part(&all));
    copy_sample(samples, "plan-review", "readiness-review").details.readiness = Some(SerialisedView::part(&[&all[0]]));
    copy_sample(samples, "organiser-live-early", "readiness-failed").details.readiness =
        Some(SerialisedView::part(&"failed"));

    let mut overdue = warning("draw_overdue");
    overdue["beacon_url"] = "https://drand.example/public/1".into();
    let sample = copy_sample(samples, "organiser-live-early", "readiness-overdue");
    sample.details.readiness = Some(SerialisedView::part(&[overdue]));
    sample.details.organiser.console.is_beacon_rejected = true;
    sample.details.organiser.console.is_picture_lost = true;
    if let vestibule_web::Page::Console(console) = &mut sample.page {
        console.is_new = true;
    }
}
