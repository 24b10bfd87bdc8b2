//! Samples of review, exclusion and support.

use super::sample::{AnyPage, add_variant, copy_sample, form_state};
use super::{DAY, HOUR, OPENING, Sample, euros, moment, show};
use vestibule_web::views::{
    BuyerExclusion, CurrentMember, CursorLinks, EntrantRow, EntrantsPage, ExclusionPage, ExclusionPreviewPage,
    ExclusionRow, Forms, GroupMembersPage, GroupRow, GroupSignal, GroupTable, GroupTotals, GroupView, InheritedView,
    OrderLink, OrganiserOrder, PersonExclusion, PersonRow, PlaceRow, Planner, ReviewPage, RoundName, SupportPage,
    TourHeader, UnreadableEntry, UnreadableList,
};

const ROOT: &str = "/organiser/tours/tour_3";
const SIGNALS: [&str; 4] = ["network", "mailDomain", "card", "label"];
const STAGES: [&str; 6] = ["barring", "waiting", "refunding", "finished", "undoing", "undone"];
const STATES: [&str; 8] = ["prequeue", "waiting", "called", "shopping", "done", "left", "expired", "closed"];
const REASON: &str = "You bought with several accounts, which the terms of sale forbid.";
const REFERENCE: &str = "B-8F3K2-7Q";

fn header() -> TourHeader {
    TourHeader { show: show(), path: ROOT.to_owned() }
}

fn add_page<'a>(samples: &'a mut Vec<Sample>, name: &str, path: &str, page: AnyPage) -> &'a mut Sample {
    let sample = copy_sample(samples, "tour-dashboard", name);
    sample.page = page;
    sample.frame.path = format!("{ROOT}/{path}");
    sample
}

fn member(scopes: &[&'static str]) -> Option<CurrentMember> {
    Some(CurrentMember { who: None, scopes: scopes.to_vec() })
}

fn links() -> CursorLinks {
    CursorLinks { first: Some("?".to_owned()), next: Some("?cursor=100".to_owned()) }
}

fn group() -> GroupView {
    let signals = [("network", "5f3a9c"), ("mailDomain", "tout.example")];
    GroupView {
        signals: signals.map(|(kind, name)| GroupSignal { kind, name: name.to_owned() }).into(),
        query: "network=5f3a9c01d2e4&mailDomain=77c0e1b24a90&domain=tout.example".to_owned(),
    }
}

fn round(name: &str) -> RoundName {
    RoundName { round: "showtime_31".to_owned(), name: name.to_owned(), number: 1 }
}

fn exclusion(number: u16, stage: &'static str) -> ExclusionRow {
    let is_undone = stage.starts_with("undo");
    ExclusionRow {
        number,
        at: moment(OPENING + HOUR),
        signals: if is_undone { Vec::new() } else { vec!["network", "mailDomain"] },
        selected: 201,
        stage,
        reason: REASON.to_owned(),
        contact: "fans@example.com".to_owned(),
        refund_at: moment(OPENING + HOUR + 2 * DAY),
        undone_at: is_undone.then(|| moment(OPENING + DAY)),
        is_erased: false,
        people: 201,
        places: 178,
        refunded_tickets: if stage == "finished" { 92 } else { 0 },
        readmitted: if is_undone { 201 } else { 1 },
    }
}

fn place(state: &'static str, ending: Option<&'static str>, obstacle: Option<&'static str>) -> PlaceRow {
    PlaceRow {
        reference: REFERENCE.to_owned(),
        round: Some(round("General sale")),
        state,
        position: (state != "prequeue").then_some(1_842),
        reached_at: matches!(state, "done" | "expired").then(|| moment(OPENING + HOUR / 2)),
        has_chosen_seats: state == "done",
        ending,
        restored_at: Vec::new(),
        obstacle,
    }
}

fn person(email: Option<&str>, places: Vec<PlaceRow>) -> PersonRow {
    let order = OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() };
    PersonRow {
        user: "user_00000000000000000000000001".to_owned(),
        email: email.map(str::to_owned),
        orders: if places.iter().any(|it| it.state == "done") { vec![order] } else { Vec::new() },
        places,
        exclusion: None,
    }
}

/// A buyer with tickets, a guest who was readmitted, and a buyer whom a later exclusion has refunded.
fn excluded_people() -> Vec<PersonRow> {
    let notice = |number, stage| PersonExclusion {
        exclusion: exclusion(number, stage),
        readmitted_at: None,
        tickets: 4,
        refunded_tickets: 0,
    };
    let buyer = person(Some("buyer17@tout.example"), vec![place("done", Some("bought"), Some("excluded"))]);
    let guest = person(None, vec![place("waiting", None, Some("notEnded"))]);
    let readmitted = PersonExclusion { readmitted_at: Some(moment(OPENING + DAY)), ..notice(1, "waiting") };
    let refunded = PersonExclusion { tickets: 0, refunded_tickets: 4, ..notice(2, "finished") };
    vec![
        PersonRow { exclusion: Some(notice(1, "waiting")), ..buyer.clone() },
        PersonRow { exclusion: Some(readmitted), ..guest },
        PersonRow { exclusion: Some(refunded), ..buyer },
    ]
}

fn group_table(by: &'static str) -> GroupTable {
    let names = match by {
        "mailDomain" => ["tout.example", "example.org", "students.university.example"],
        "label" => ["1", "99", "c44d20"],
        _ => ["5f3a9c", "09b1e7", "c44d20"],
    };
    let row = |(name, [places, orders, cards]): (&str, [u64; 3])| GroupRow {
        name: name.to_owned(),
        query: format!("{by}=5f3a9c01d2e4"),
        next_signal: Some("card"),
        places,
        orders,
        tickets: orders * 4,
        cards,
    };
    GroupTable {
        by,
        signals: SIGNALS.into(),
        within: GroupView::default(),
        counted_at: Some(moment(OPENING + HOUR)),
        totals: GroupTotals { places: 1_842, orders: 410, tickets: 1_390 },
        rows: names.into_iter().zip([[1_201, 230, 2], [14, 3, 3], [2, 0, 0]]).map(row).collect(),
    }
}

fn add_overviews(samples: &mut Vec<Sample>) {
    let mut add = |name: &str, groups, forms| {
        let exclusions = vec![exclusion(2, "undone"), exclusion(1, "waiting")];
        let page = ReviewPage { tour: header(), groups, exclusions, forms, unreadable: UnreadableList::default() };
        add_page(samples, name, "review", Box::new(page));
    };
    for by in SIGNALS {
        let name = format!("review-{}", by.to_lowercase());
        add(&name, Some(group_table(by)), Forms::default());
        add(&format!("{name}-empty"), Some(GroupTable { rows: Vec::new(), ..group_table(by) }), Forms::default());
    }
    let counting = GroupTable { counted_at: None, rows: Vec::new(), ..group_table("network") };
    add("review-counting", Some(counting), form_state(&[], &[], Some("review-on")));
    let narrowed = GroupTable { within: group(), ..group_table("card") };
    add("review-narrowed", Some(narrowed), form_state(&[], &[("page", "exclude-group")], None));
    add("review-off", None, form_state(&[], &[], Some("review-off")));
    add("review-list-empty", None, form_state(&[], &[("people", "exclude-people")], None));
    let mistyped = copy_sample(samples, "review-list-empty", "review-list-mistyped").view::<ReviewPage>();
    mistyped.forms = form_state(&[("people", "Order\n1-0042\nB-8F3K2-7X")], &[("people", "exclude-entries")], None);
    let entries = [(1, "Order"), (3, "B-8F3K2-7X")].map(|(line, text)| UnreadableEntry { line, text: text.to_owned() });
    mistyped.unreadable = UnreadableList { entries: entries.into(), more: 4 };
}

fn add_members(samples: &mut Vec<Sample>) {
    let people = STATES.map(|state| person(Some("buyer17@tout.example"), vec![place(state, None, None)]));
    let page = GroupMembersPage { tour: header(), group: group(), people: people.into(), links: links() };
    add_page(samples, "review-members", "review/members", Box::new(page));
    add_variant(samples, "review-members", "none").view::<GroupMembersPage>().people.clear();
}

fn add_previews(samples: &mut Vec<Sample>) {
    let page = ExclusionPreviewPage {
        tour: header(),
        group: Some(group()),
        is_counting: false,
        cutoff: Some("01c90128c901".to_owned()),
        people: 201,
        already_excluded: 0,
        sample: Vec::new(),
        unmatched: Vec::new(),
        places: 178,
        unpaid_orders: 2,
        orders: 23,
        tickets: 91,
        transferred_tickets: 6,
        used_tickets: 1,
        amounts: vec![euros(8_645)],
        forms: form_state(&[("exclude-delay", "48")], &[], None),
    };
    add_page(samples, "exclude-preview", "review", Box::new(page));
    for refusal in ["exclude-outdated", "exclude-limit"] {
        let typed = [("exclude-reason", REASON), ("exclude-delay", "200")];
        let wrong = [("page", refusal), ("exclude-contact", "needed"), ("exclude-delay", "exclude-delay")];
        copy_sample(samples, "exclude-preview", refusal).view::<ExclusionPreviewPage>().forms =
            form_state(&typed, &wrong, None);
    }
    let counting = add_variant(samples, "exclude-preview", "counting").view::<ExclusionPreviewPage>();
    counting.is_counting = true;
    counting.people = 0;
    add_variant(samples, "exclude-preview", "without-money").frame.member = member(&["sales"]);
    let list = copy_sample(samples, "exclude-preview", "exclude-list").view::<ExclusionPreviewPage>();
    list.group = None;
    list.cutoff = None;
    list.already_excluded = 3;
    list.sample = vec![person(Some("buyer17@tout.example"), vec![place("done", Some("bought"), None)])];
    list.unmatched = vec!["1-9042".to_owned(), "nobody@example.org".to_owned()];
    list.forms.values.insert("people".to_owned(), "1-0042\n1-9042\nnobody@example.org".to_owned());
    let nobody = add_variant(samples, "exclude-list", "nobody").view::<ExclusionPreviewPage>();
    nobody.people = 0;
    nobody.sample.clear();
}

fn add_exclusions(samples: &mut Vec<Sample>) {
    for stage in STAGES {
        let page =
            ExclusionPage { tour: header(), exclusion: exclusion(1, stage), people: excluded_people(), links: links() };
        let sample = add_page(samples, &format!("exclude-{stage}"), "exclusions/1", Box::new(page));
        sample.frame.renew_after = matches!(stage, "barring" | "refunding" | "undoing").then_some(5);
    }
    let erased = copy_sample(samples, "exclude-finished", "exclude-erased").view::<ExclusionPage>();
    erased.exclusion.is_erased = true;
    erased.people.clear();
    erased.links = CursorLinks::default();
}

fn add_support(samples: &mut Vec<Sample>) {
    let mut add = |name: &str, people, forms| {
        let ballots = vec![round("Fan ballot"), round("")];
        add_page(samples, name, "support", Box::new(SupportPage { tour: header(), people, ballots, forms }));
    };
    let search = [("q", REFERENCE)];
    add("support", None, Forms::default());
    add("support-mistyped", None, form_state(&[("q", "B-8F3K2-7X")], &[("q", "support-q")], None));
    add("support-nobody", Some(Vec::new()), form_state(&search, &[], None));
    let missed = vec![person(Some("ann@example.org"), vec![place("expired", Some("missedCall"), None)])];
    add("support-missed", Some(missed), form_state(&search, &[("reason-B-8F3K2-7Q", "needed")], None));
    let called = PlaceRow { restored_at: vec![moment(OPENING + HOUR)], ..place("called", None, Some("notEnded")) };
    let restored = vec![person(Some("ann@example.org"), vec![called])];
    add("support-restored", Some(restored), form_state(&search, &[], Some("support-restored")));
    add("support-excluded", Some(excluded_people()), form_state(&search, &[], Some("support-readmitted")));
    let places = vec![
        place("prequeue", None, Some("notEnded")),
        place("closed", Some("roundEnded"), Some("roundEnded")),
        place("left", Some("excluded"), Some("notEligible")),
        place("left", Some("givenUp"), Some("hadOtherEntry")),
        place("left", Some("turnGivenUp"), Some("hasBetterPlace")),
        place("expired", Some("timedOut"), Some("tooOften")),
        place("done", Some("bought"), Some("atLimit")),
    ];
    let people = vec![person(Some("ann@example.org"), places), person(Some("bob@example.org"), Vec::new())];
    add("support-obstacles", Some(people), form_state(&search, &[("page", "support-obstacle")], None));
    add_variant(samples, "support-excluded", "box-office").frame.member = member(&["orders"]);
    add_variant(samples, "office-order", "support").view::<OrganiserOrder>().tour = Some("tour_3".to_owned());
    add_variant(samples, "office-order-support", "excluded").view::<OrganiserOrder>().exclusion =
        Some(BuyerExclusion {
            number: 1,
            at: moment(OPENING + HOUR),
            reason: REASON.to_owned(),
            refund_at: Some(moment(OPENING + HOUR + 2 * DAY)),
        });
}

fn add_entrants(samples: &mut Vec<Sample>) {
    let entrant = |email: Option<&str>, state, position| EntrantRow {
        reference: REFERENCE.to_owned(),
        email: email.map(str::to_owned),
        state,
        position,
        is_excluded: false,
    };
    let entrants = vec![
        entrant(Some("ann@example.org"), "called", Some(12)),
        entrant(None, "left", None),
        EntrantRow { is_excluded: true, ..entrant(Some("buyer17@tout.example"), "left", Some(1_842)) },
    ];
    let page = EntrantsPage { tour: header(), ballot: round("Fan ballot"), entrants, links: links() };
    add_page(samples, "entrants", "rounds/showtime_31/entrants", Box::new(page));
    let empty = add_variant(samples, "entrants", "none").view::<EntrantsPage>();
    empty.entrants.clear();
    empty.links = CursorLinks::default();
}

fn add_planner_steps(samples: &mut Vec<Sample>) {
    add_variant(samples, "tour-review", "touts").review_step().offers_review = true;
    for position in ["on", "off"] {
        let step = add_variant(samples, "tour-review-added", position).review_step();
        step.joinable_review = Some(position);
        step.offers_review = true;
    }
    let restricted = add_variant(samples, "tour-review", "restricted");
    // This form has no fields for a presale.
    restricted.view::<Planner>().wrong.clear();
    let restricted = restricted.review_step();
    restricted.offers_review = true;
    restricted.inherited = Some(InheritedView {
        is_copy: true,
        exclusions: vec!["issued-codes"],
        rows: Vec::new(),
        is_restricted: true,
        has_phase_prices: false,
        has_own_codes: false,
    });
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_overviews(samples);
    add_members(samples);
    add_previews(samples);
    add_exclusions(samples);
    add_support(samples);
    add_entrants(samples);
    add_planner_steps(samples);
}
