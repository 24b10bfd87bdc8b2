//! Samples of the readiness check.

use super::Sample;
use super::sample::copy_sample;
use vestibule_web::views::{
    Console, Readiness, RowReadiness, RowWarning, ShowtimeListPage, WarningDate, WarningMessage, WarningView,
};

const CODES: [&str; 13] = [
    "no_payment_method",
    "no_access_codes",
    "no_general_sale",
    "beacon_unreachable",
    "no_email",
    "late_codes",
    "shared_shard",
    "opening_clash",
    "above_payment_limit",
    "above_email_limit",
    "above_daily_email_limit",
    "timetable_conflict",
    "draw_overdue",
];
const TIMES: [(&str, &str); 7] = [
    ("phase_time", "after-closing"),
    ("type_time", "before-opening"),
    ("promo_time", "before-opening"),
    ("day_time", "outside"),
    ("transfers_time", "before-opening"),
    ("returns_time", "before-opening"),
    ("closing_time", "before-opening"),
];
const PATH: &str = "/organiser/showtimes/showtime_1";

fn warning(code: &'static str) -> WarningView {
    WarningView {
        message: WarningMessage { code, advice: code, misfit: None, rate: 900, max: 675, hours: 3 },
        is_own: true,
        path: (!["no_email", "above_daily_email_limit", "draw_overdue"].contains(&code)).then(|| PATH.to_owned()),
        ..WarningView::default()
    }
}

/// Every message but that of an overdue draw.
fn all_warnings() -> Vec<WarningView> {
    let with_advice = |code, advice, misfit| {
        let mut view = warning(code);
        view.message.advice = advice;
        view.message.misfit = misfit;
        view
    };
    let mut all: Vec<_> = CODES[..11].iter().copied().map(warning).collect();
    all.push(with_advice("no_payment_method", "no_transfers", None));
    all.extend(TIMES.map(|(advice, misfit)| with_advice("timetable_conflict", advice, Some(misfit))));
    all
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let readiness = |warnings| Some(Readiness { warnings, ..Readiness::default() });
    copy_sample(samples, "organiser-live-early", "readiness-all").view::<Console>().readiness =
        readiness(all_warnings());
    copy_sample(samples, "plan-review", "readiness-review").review_step().readiness =
        readiness(vec![warning(CODES[0])]);
    copy_sample(samples, "organiser-live-early", "readiness-failed").view::<Console>().readiness =
        Some(Readiness { has_failed: true, ..Readiness::default() });

    let console = copy_sample(samples, "organiser-live-early", "readiness-dates").view::<Console>();
    let date = WarningDate { starts_at: console.show.starts_at.clone(), path: PATH.to_owned() };
    console.readiness = Some(Readiness {
        has_failed: false,
        warnings: vec![
            WarningView { dates: vec![date.clone(); 5], more_count: 12, ..warning(CODES[0]) },
            WarningView { is_own: false, path: None, dates: vec![date], ..warning(CODES[1]) },
        ],
        unchecked_count: 2,
        dates_path: Some("/organiser?event=event_1".to_owned()),
    });

    let list = copy_sample(samples, "organiser-evenings", "readiness-events").view::<ShowtimeListPage>();
    for (row, codes) in list.rows.iter_mut().zip(CODES.chunks(5)) {
        let warnings = codes.iter().map(|&code| RowWarning { code, date_count: 1, path: PATH.to_owned() });
        row.readiness = Some(RowReadiness {
            warnings: warnings.collect(),
            unchecked_count: usize::from(codes.contains(&"draw_overdue")),
        });
    }

    let overdue = WarningView {
        beacon_action: Some(format!("{PATH}/beacon")),
        beacon_url: Some("https://drand.example/public/1".to_owned()),
        ..warning("draw_overdue")
    };
    let console = copy_sample(samples, "organiser-live-early", "readiness-overdue").view::<Console>();
    console.readiness = readiness(vec![overdue]);
    console.is_beacon_rejected = true;
    console.is_picture_lost = true;
    console.is_new = true;
}
