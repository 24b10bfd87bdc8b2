//! Samples of the sign-in, the list of showtimes, the console and the sale settings.

use super::Change;
use super::sample::AnyPage;
use super::*;
use vestibule_web::Frame;
use vestibule_web::views::{
    Console, Fixed, PlannerFieldError, QueueAction, QueueStatsView, SaleState, SaleStatsView, SaleTerms, SalesChart,
    Show, ShowtimeListPage, ShowtimeListRow, SignIn, Undo,
};

/// Adds the organiser pages.
pub(super) fn add_organiser_pages(add: &mut dyn FnMut(&str, AnyPage, Change<'_>)) {
    let of_organisation = |frame: &mut Frame| frame.path = "/organiser".to_owned();
    let sign_in =
        |code: Option<&str>, over| Box::new(SignIn { code: code.map(str::to_owned), over, site_url: String::new() });
    add("sign-in", sign_in(Some("0f3a"), false), &of_organisation);
    add("sign-in-over", sign_in(Some("0f3a"), true), &of_organisation);
    add("sign-in-none", sign_in(None, false), &of_organisation);

    let states = [
        (SaleState::Selling, 574),
        (SaleState::Paused, 318),
        (SaleState::SoldOut, 1_204),
        (SaleState::Soon, 0),
        (SaleState::Closed, 980),
    ];
    let evenings = |count: usize, past| ShowtimeListPage {
        rows: (0..)
            .zip(states)
            .take(count)
            .map(|(days, (state, sold))| ShowtimeListRow {
                show: Show { starts_at: moment(SATURDAY + days * DAY), ..show() },
                figures: Some(sale_stats(state, sold)),
                totals: None,
                readiness: None,
            })
            .chain((count > 0).then(|| ShowtimeListRow { show: show(), figures: None, totals: None, readiness: None }))
            .collect(),
        past,
        next: (count > 3).then(|| "/organiser?cursor=event_9".to_owned()),
        draft_count: 2,
        drafts: None,
        pager: None,
    };
    planner::add_all(&mut |name, view| add(name, view, &of_organisation));
    add("organiser-evenings", Box::new(evenings(5, false)), &of_organisation);
    add("organiser-none", Box::new(evenings(0, false)), &of_organisation);
    add("organiser-none-past", Box::new(evenings(0, true)), &of_organisation);

    let console = |state, undo| {
        let message = "All eight evenings are on sale here today.".to_owned();
        let sold = [0, 12, 60, 130, 240, 330, 420, 500, 574];
        let course = SalesChart::draw(&moment(OPENING), 90_000, &sold, 1_204, Some(moment(OPENING + 24 * 60_000)));
        let mut course = course.filter(|_| state != SaleState::Soon);
        if let Some(course) = &mut course {
            course.draw_let_in(OPENING, 60_000, &[40, 40, 39, 40, 40, 38, 40, 40, 31, 37, 40, 40], 40);
        }
        Box::new(Console {
            show: show(),
            figures: sale_stats(state, 574),
            course,
            venue: Some("venue_1".into()),
            message,
            undo,
            let_in: 40,
            opens_for_good: false,
            early: None,
            is_new: false,
            ..Console::default()
        })
    };
    for (state, given) in [
        (SaleState::Selling, QueueAction::Resume),
        (SaleState::Paused, QueueAction::Pause),
        (SaleState::Soon, QueueAction::Open),
        (SaleState::Closed, QueueAction::Close),
    ] {
        let name = format!("organiser-live-{state:?}").to_lowercase();
        add(&name, console(state, Some(Undo::Order { given, back: given.back() })), &of_organisation);
    }
    add(
        "organiser-live-pace",
        console(SaleState::Selling, Some(Undo::Pace { rate: 30, inside: 60 })),
        &of_organisation,
    );
    let text = "Doors at seven".to_owned();
    add("organiser-live-message", console(SaleState::SoldOut, Some(Undo::Message { text })), &of_organisation);
    let of_free = |state, given: QueueAction| {
        let undo = Some(Undo::Order { given, back: given.back() });
        let figures = SaleStatsView { line: None, ..sale_stats(state, 12) };
        Box::new(Console { undo, ..basic_console(figures) })
    };
    add("organiser-live-free", of_free(SaleState::Selling, QueueAction::Resume), &of_organisation);
    add("organiser-live-free-paused", of_free(SaleState::Paused, QueueAction::Pause), &of_organisation);
    let plain = |figures| Box::new(basic_console(figures));
    let by_hand = SaleStatsView { opens_at: None, ..sale_stats(SaleState::Soon, 0) };
    add("organiser-live-by-hand", plain(by_hand), &of_organisation);
    add(
        "organiser-live-new",
        Box::new(Console { is_new: true, ..basic_console(sale_stats(SaleState::Soon, 0)) }),
        &of_organisation,
    );
    let drawn = Console { opens_for_good: true, ..basic_console(sale_stats(SaleState::Soon, 0)) };
    add("organiser-live-drawn", Box::new(drawn), &of_organisation);
    let by_hand = SaleStatsView { opens_at: None, ..sale_stats(SaleState::Soon, 0) };
    add(
        "organiser-live-drawn-by-hand",
        Box::new(Console { opens_for_good: true, ..basic_console(by_hand) }),
        &of_organisation,
    );
    let open = Console { is_new: true, ..basic_console(sale_stats(SaleState::Selling, 0)) };
    add("organiser-live-new-open", Box::new(open), &of_organisation);
    for (name, line) in
        [("organiser-live-early", sale_stats(SaleState::Selling, 3).line), ("organiser-live-free-early", None)]
    {
        let figures = SaleStatsView { line, ..sale_stats(SaleState::Selling, 3) };
        let undo = Some(Undo::Order { given: QueueAction::Open, back: QueueAction::Wait });
        add(name, Box::new(Console { early: Some(moment(OPENING)), undo, ..basic_console(figures) }), &of_organisation);
    }
    let undo = Some(Undo::Order { given: QueueAction::Wait, back: QueueAction::Open });
    add(
        "organiser-live-waits",
        Box::new(Console { undo, ..basic_console(sale_stats(SaleState::Soon, 3)) }),
        &of_organisation,
    );

    add("organiser-terms", Box::new(terms()), &of_organisation);
    let wrong = [
        ("opens", PlannerFieldError::Passed),
        ("closes", PlannerFieldError::Order),
        ("seats", PlannerFieldError::Number),
        ("choose", PlannerFieldError::Needed),
    ];
    let wrong = wrong.map(|(field, wrong)| (field.to_owned(), wrong)).into();
    add("organiser-terms-wrong", Box::new(SaleTerms { wrong, ..terms() }), &of_organisation);
    let fixed = |at| Some(Fixed { at });
    let opens_fixed = fixed(Some(moment(OPENING)));
    let closes_fixed = fixed(None);
    let mut open = SaleTerms { opens_fixed, closes_fixed, done: true, ..terms() };
    open.typed.remove("choose");
    add("organiser-terms-open", Box::new(open), &of_organisation);
}

pub(super) fn basic_console(figures: SaleStatsView) -> Console {
    Console {
        show: show(),
        figures,
        let_in: 0,
        course: None,
        venue: None,
        message: String::new(),
        opens_for_good: false,
        early: None,
        undo: None,
        is_new: false,
        ..Console::default()
    }
}

fn terms() -> SaleTerms {
    let typed = [
        ("opens", "2027-01-11T10:00"),
        ("closes", "2027-03-13T19:30"),
        ("seats", "6"),
        ("choose", "10"),
        ("minutes", "5"),
    ];
    SaleTerms {
        show: show(),
        zone: "Europe/Dublin".to_owned(),
        typed: typed.map(|(name, value)| (name.to_owned(), value.to_owned())).into(),
        ..SaleTerms::default()
    }
}

pub(super) fn sale_stats(state: SaleState, sold: u64) -> SaleStatsView {
    let waiting = if state == SaleState::Selling { 19_610 } else { 0 };
    let line = QueueStatsView { waiting, left: 342, rate_max: 40, inside: 52, inside_max: 60 };
    SaleStatsView {
        unsold: 0,
        state,
        opens_at: (state == SaleState::Soon).then(|| moment(OPENING)),
        sold,
        held: 68,
        blocked: 0,
        seats: 1_204,
        paid: euros(38_453),
        chargebacks: euros(if state == SaleState::Closed { 190 } else { 0 }),
        orders: 412,
        line: Some(line),
    }
}
