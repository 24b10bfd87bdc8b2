//! Tours through the pages, without JavaScript.

use super::concurrent_edits::{created, planned, with};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::assert_contains_all;
use crate::support::shop::{HOUR, ORGANISATION, SECOND, lines, text};
use crate::support::tour::{CODE, IN_AN_HOUR, OPEN_NOW, Tour};
use serde_json::{Value, json};

pub(super) fn path_of(id: &str) -> String {
    format!("/showtimes/{id}")
}

/// Submits the first form whose action ends with `name`.
pub(super) async fn submit(browser: &mut Browser<'_>, name: &str, fields: &[(&str, &str)]) {
    let html = browser.page.html.replace("&#x2f;", "/");
    let mut actions = html.split(" action=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let action = actions.find(|action| action.ends_with(name)).unwrap_or_else(|| panic!("no form {name}: {html}"));
    browser.submit(action, fields).await;
}

/// Joins through a date, and starts the turn.
pub(super) async fn start_turn<'a>(tour: &Tour<'a>, date: usize) -> Browser<'a> {
    let mut browser = Browser::new(tour.world);
    browser.open(&path_of(&tour.dates[date])).await;
    submit(&mut browser, "/join", &[]).await;
    tour.world.advance(2 * SECOND).await;
    if browser.open(&path_of(&tour.rounds[0])).await.kind() == "called" {
        submit(&mut browser, "/claim", &[]).await;
    }
    browser
}

pub(super) async fn buy(browser: &mut Browser<'_>, date: &str, seats: &[&str]) {
    let path = path_of(date);
    browser.open(&path).await.expect(200, "seats");
    browser.submit(&format!("{path}/hold"), &Vec::from_iter(seats.iter().map(|seat| ("seats", *seat)))).await;
    browser.open(&format!("{path}?pay=1")).await;
    submit(browser, "/order", &[("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")]).await;
    browser.page.expect(200, "paid");
}

/// The review step of a draft with these dates, and the path that publishes it.
pub(super) async fn review<'a>(world: &'a World, starts: Value) -> (Browser<'a>, String) {
    let token = world.organizer().await;
    let sale = json!({"method": "draw", "prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR, "maxSeatsPerBuyer": 4, "maxSeatsPerHold": 4});
    let body = with(&planned(world, &token).await, json!({"draft": true, "startsAt": starts, "sale": sale}));
    let draft = created(world, &token, &body).await;
    let mut staff = signed_in(world, ORGANISATION).await;
    staff.open(&format!("/organiser/drafts/{draft}/review")).await.expect(200, "planner");
    (staff, format!("/organiser/drafts/{draft}/publish"))
}

/// The tour that the organiser's page links to.
pub(super) async fn linked_tour(world: &World, staff: &Browser<'_>) -> Value {
    let path = staff.page.link("/organiser/tours/").replace("/organiser", "");
    world.ok("", &format!("GET {path}"), Value::Null).await
}

#[tokio::test(start_paused = true)]
async fn buyer_chooses_two_dates_in_one_turn() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let mut ann = start_turn(&tour, 1).await;
    assert_contains_all(&ann.page.expect(200, "dates").html, &["You can buy up to 4 tickets", &tour.dates[2]]);
    buy(&mut ann, &tour.dates[0], &["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"]).await;
    assert_contains_all(&ann.page.html, &["You can buy one more ticket", "Choose another date", &tour.rounds[0]]);
    assert!(!ann.open(&path_of(&tour.rounds[0])).await.expect(200, "dates").contains("up to 4 tickets"));
    buy(&mut ann, &tour.dates[2], &["Circle-A-1"]).await;
    assert_ne!(ann.open(&path_of(&tour.dates[1])).await.kind(), "seats");
}

#[tokio::test(start_paused = true)]
async fn waiting_page_lists_the_dates_and_says_when_all_have_sold_out() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::with_rounds(&world, json!([{"sale": {"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR}}])).await;
    let mut ann = Browser::new(&world);
    ann.open(&path_of(&tour.dates[1])).await;
    submit(&mut ann, "/join", &[]).await;
    assert_contains_all(&ann.page.expect(200, "before").html, &["20 December", "22 December", "€25", "€50"]);
    assert!(ann.page.contains(r#"data-shortage="soldOut" hidden"#));

    // Every date's page leads to the same place.
    ann.open(&path_of(&tour.dates[2])).await.expect(200, "before");
    assert!(ann.path.starts_with(&path_of(&tour.rounds[0])), "{}", ann.path);

    for date in 0..3 {
        tour.block_all(date).await;
    }
    world.advance(2 * SECOND).await;
    assert!(ann.open(&path_of(&tour.rounds[0])).await.contains(r#"data-shortage="soldOut">"#), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn buyer_without_a_code_is_offered_the_general_sale() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::with_presale(&world).await;
    let mut bob = Browser::new(&world);
    let general = path_of(&tour.rounds[1]);
    assert_contains_all(&bob.open(&path_of(&tour.dates[0])).await.html, &["Presale", "General sale", &tour.rounds[1]]);
    bob.open(&general).await;
    submit(&mut bob, "/join", &[]).await;
    bob.page.expect(200, "before");

    let mut ann = Browser::new(&world);
    ann.open(&format!("{}/entry", path_of(&tour.dates[0]))).await;
    submit(&mut ann, "/entry", &[("invitation", CODE)]).await;
    world.advance(HOUR).await;
    world.advance(2 * SECOND).await;
    assert!(ann.open(&path_of(&tour.rounds[0])).await.contains("This round has ended"), "{}", ann.page.html);
    assert_eq!(ann.page.link(&general), general);
}

#[tokio::test(start_paused = true)]
async fn review_step_publishes_a_tour_with_two_rounds() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!(["2026-12-20T19:30:00Z", "2026-12-21T19:30:00Z"])).await;
    let fields = |general| [("together", "1"), ("presale", "1"), ("general", general)];
    assert!(staff.submit(&publish, &fields("2026-11-20T09:30")).await.contains("after the presale opens"));
    staff.submit(&publish, &fields("2026-11-22T10:00")).await.expect(200, "console");
    let tour = linked_tour(&world, &staff).await;
    assert_eq!([&tour["maxSeatsPerBuyer"], &tour["limitByAddress"]], [&json!(4), &json!(true)]);
    assert_eq!(
        lines(&tour["rounds"], &["/name", "/entry/admits", "/state"]),
        ["Presale invited prequeue", "General sale anybody scheduled"]
    );
    assert_eq!(tour["dates"].as_array().unwrap().len(), 2);
}

#[tokio::test(start_paused = true)]
async fn looking_for_touts_makes_a_tour_and_keeps_the_limit_of_each_date() {
    let two_dates = json!(["2026-12-20T19:30:00Z", "2026-12-21T19:30:00Z"]);
    for (starts, total_limit) in [(json!("2026-12-20T19:30:00Z"), json!(4)), (two_dates, Value::Null)] {
        let world = World::new().with_public_url(ORIGIN);
        let (mut staff, publish) = review(&world, starts).await;
        assert!(staff.page.contains("Look for touts"));
        assert!(staff.page.controls(&publish).iter().all(|(name, _)| name != "review"), "it is not ticked");
        staff.submit(&publish, &[("review", "1")]).await.expect(200, "console");
        let tour = linked_tour(&world, &staff).await;
        assert_eq!([&tour["review"], &tour["maxSeatsPerBuyer"]], [&json!(true), &total_limit]);
    }
}

#[tokio::test(start_paused = true)]
async fn looking_for_touts_keeps_who_may_buy_in_a_copy_and_in_a_replacement() {
    for (starts_at, answer, general_at) in [
        ("2026-12-25T19:30:00Z", "beside", "2026-11-23T10:00:00Z"),
        ("2026-12-24T19:30:00Z", "replace", "2026-11-22T10:00:00Z"),
    ] {
        let world = World::new().with_public_url(ORIGIN);
        let token = world.organizer().await;
        let sale = json!({"method": "draw", "prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR});
        let original = created(&world, &token, &with(&planned(&world, &token).await, json!({"sale": sale}))).await;
        let path = path_of(&original);
        world.ok(&token, &format!("PATCH {path}/entry"), json!({"admits": "invited"})).await;
        let upcoming = json!([
            {"name": "Higher limit", "startsAt": "2026-11-21T10:00:00Z", "maxSeatsPerBuyer": 8},
            {"name": "Everybody", "startsAt": "2026-11-22T10:00:00Z", "entry": {"admits": "anybody"}},
        ]);
        world.ok(&token, &format!("POST {path}/phases"), json!({"currentName": "Fans", "upcoming": upcoming})).await;
        let copy = world.ok(&token, &format!("POST {path}/copy"), json!({"startsAt": starts_at})).await;
        let draft = format!("/organiser/drafts/{}", text(&copy["showtimeId"]));

        let mut staff = signed_in(&world, ORGANISATION).await;
        assert_contains_all(
            &staff.open(&format!("{draft}/review")).await.html,
            &["Look for touts", "keeps who can buy"],
        );
        let other = format!("other-{original}");
        let mut answers = vec![("review", "1")];
        if answer == "replace" {
            answers.push((other.as_str(), answer));
        }
        staff.submit(&format!("{draft}/publish"), &answers).await.expect(200, "console");
        let tour = linked_tour(&world, &staff).await;
        assert_eq!(tour["review"], true);
        assert_eq!(lines(&tour["rounds"], &["/name", "/entry/admits"]), ["Presale invited", "Everybody anybody"]);
        assert_eq!(tour["rounds"][1]["opensAt"], general_at, "{answer}");
    }
}

/// The review step of another draw of a tour's event, and the path that publishes it.
async fn review_beside<'a>(tour: &Tour<'a>, starts_at: &str) -> (Browser<'a>, String) {
    let sale = json!({"method": "draw", "prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR});
    let body = with(&tour.date_body, json!({"draft": true, "startsAt": starts_at, "sale": sale}));
    let draft = created(tour.world, &tour.staff, &body).await;
    let mut staff = signed_in(tour.world, ORGANISATION).await;
    staff.open(&format!("/organiser/drafts/{draft}/review")).await.expect(200, "planner");
    (staff, format!("/organiser/drafts/{draft}/publish"))
}

#[tokio::test(start_paused = true)]
async fn date_beside_a_tour_can_look_for_touts_in_a_tour_of_its_own() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let (mut staff, publish) = review_beside(&tour, "2026-12-28T19:30:00Z").await;
    assert_contains_all(&staff.page.html, &["Review for touts is off", "Look for touts"]);
    staff.submit(&publish, &[("review", "1")]).await.expect(200, "console");
    let own = linked_tour(&world, &staff).await;
    assert_ne!(own["tourId"], tour.id);
    assert_eq!(own["review"], true);
    assert_eq!(tour.status(&tour.rounds[0]).await["tour"]["review"], false);
}

#[tokio::test(start_paused = true)]
async fn replacement_of_a_tour_date_stays_in_its_tour_when_looking_for_touts() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let (mut staff, publish) = review_beside(&tour, "2026-12-20T19:30:00Z").await;
    let other = format!("other-{}", tour.dates[0]);
    staff.submit(&publish, &[("review", "1"), (&other, "replace")]).await.expect(200, "console");
    assert_eq!(linked_tour(&world, &staff).await["tourId"], tour.id);
}

#[tokio::test(start_paused = true)]
async fn copy_of_a_tour_date_is_told_that_its_tour_has_review() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    tour.staff(&format!("PATCH /tours/{}", tour.id), json!({"review": true})).await;
    world.advance(5 * SECOND).await;
    let copy = format!("POST {}/copy", path_of(&tour.dates[0]));
    let draft = text(&tour.staff(&copy, json!({"startsAt": "2026-12-28T19:30:00Z"})).await["showtimeId"]);
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser/drafts/{draft}/review")).await;
    assert!(page.contains("Review for touts is on") && !page.contains("Look for touts"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn looking_for_touts_is_not_offered_before_an_upgrade_is_finished() {
    let world = World::at_level(6).with_public_url(ORIGIN);
    let (staff, _) = review(&world, json!("2026-12-20T19:30:00Z")).await;
    assert!(staff.page.contains(r#"name="presale""#) && !staff.page.contains("Look for touts"));
}

#[tokio::test(start_paused = true)]
async fn general_sale_can_get_another_joining_time_and_public_randomness_after_publishing() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!("2026-12-20T19:30:00Z")).await;
    staff.submit(&publish, &[("presale", "1"), ("general", "2026-11-22T10:00")]).await.expect(200, "console");
    let tour = linked_tour(&world, &staff).await;
    let id = text(&tour["rounds"][1]["roundId"]);
    let path = format!("/organiser/tours/{}", text(&tour["tourId"]));
    assert!(staff.open(&path).await.contains(r#"value="2026-11-22T09:00""#), "the presale's hour");

    let joins = format!("joins-{id}");
    let public = format!("public-{id}");
    let saved = staff.submit(&format!("{path}/rounds/{id}"), &[(&joins, "2026-11-22T09:30"), (&public, "1")]).await;
    assert_eq!(saved.status, 200);
    assert!(saved.contains(r#"value="2026-11-22T09:30""#));
    let sale = world.ok(&world.organizer().await, &format!("GET /showtimes/{id}/sale"), Value::Null).await;
    assert!(text(&sale["beacon"]["source"]).starts_with("drand"), "{sale}");
}

#[tokio::test(start_paused = true)]
async fn single_date_with_rounds_is_never_called_a_tour() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!("2026-12-20T19:30:00Z")).await;
    staff.submit(&publish, &[("presale", "1"), ("general", "2026-11-22T10:00")]).await.expect(200, "console");
    let tour = linked_tour(&world, &staff).await;
    let date = path_of(&text(&tour["dates"][0]["showtimeId"]));
    let round = path_of(&text(&tour["rounds"][1]["roundId"]));
    let rounds = staff.page.link("/organiser/tours/");
    for path in [format!("/organiser{date}"), format!("/organiser{round}"), rounds, date, round] {
        let page = staff.open(&path).await;
        assert_eq!(page.status, 200, "{path}");
        let mut texts = page.html.split('<').filter_map(|part| Some(part.split_once('>')?.1.to_lowercase()));
        assert_eq!(texts.find(|text| text.contains("tour")), None, "{path}");
    }
}

#[tokio::test(start_paused = true)]
async fn dashboard_shows_each_date_and_adds_one() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    tour.buy(&ann, 1, 3, "ann@example.org").await;
    world.advance(5 * SECOND).await;
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser{}", path_of(&tour.rounds[0]))).await.expect(200, "console");
    assert_contains_all(&page.html, &[&tour.dates[0], &tour.dates[2], r#"<td class="n">3</td>"#]);

    submit(&mut staff, "/copy", &[]).await;
    let draft = staff.path.split('/').nth(3).unwrap().to_owned();
    tour.staff(&format!("PATCH /showtimes/{draft}"), json!({"startsAt": "2026-12-28T19:30:00Z"})).await;
    staff.open(&format!("/organiser/drafts/{draft}/review")).await;
    staff.submit_ticked(&format!("/organiser/drafts/{draft}/publish")).await.expect(200, "console");
    assert_eq!(tour.status(&tour.rounds[0]).await["tour"]["dates"][3]["startsAt"], "2026-12-28T19:30:00Z");
}

#[tokio::test(start_paused = true)]
async fn rounds_page_adds_and_changes_rounds_and_the_limit() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let mut staff = signed_in(&world, ORGANISATION).await;
    let path = format!("/organiser/tours/{}", tour.id);
    staff.open(&path).await;
    let add = format!("{path}/rounds");
    let round =
        |opens| [("name-new", "Last call"), ("method-new", "draw"), ("opens-new", opens), ("admits-new", "anybody")];
    assert!(staff.submit(&add, &round("2026-11-19T10:00")).await.contains("Choose a time in the future"));
    assert_eq!(staff.submit(&add, &round("2026-11-25T10:00")).await.status, 200);

    let id = text(&linked_tour(&world, &staff).await["rounds"][1]["roundId"]);
    let edits = [(&*format!("name-{id}"), "Final release"), (&*format!("opens-{id}"), "2026-11-26T10:00")];
    assert_eq!(staff.submit(&format!("{add}/{id}"), &edits).await.status, 200);
    assert_eq!(staff.submit(&format!("{path}/limit"), &[("tour-limit", "many")]).await.status, 422);
    staff.submit(&format!("{path}/limit"), &[("tour-limit", "6")]).await;

    let saved = tour.status(&id).await["tour"].take();
    assert_eq!(lines(&saved["rounds"], &["/name", "/opensAt"])[1], "Final release 2026-11-26T10:00:00Z");
    assert_eq!([&saved["maxSeatsPerBuyer"], &saved["limitByAddress"]], [&json!(6), &json!(false)]);
}

#[tokio::test(start_paused = true)]
async fn round_cannot_be_joined_from_its_page_once_every_date_is_cancelled() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let mut ann = Browser::new(&world);
    for (index, date) in tour.dates.iter().enumerate() {
        tour.staff(&format!("POST /showtimes/{date}/cancel"), json!({"reason": "Storm"})).await;
        world.advance(2 * SECOND).await;
        assert_eq!(ann.open(&path_of(date)).await.contains("See the other dates"), index < 2);
    }
    ann.open(&path_of(&tour.rounds[0])).await.expect(200, "closed");
}

#[tokio::test(start_paused = true)]
async fn pages_of_a_date_leave_the_opening_and_the_audience_to_the_rounds() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::with_presale(&world).await;
    let mut staff = signed_in(&world, ORGANISATION).await;
    let date = format!("/organiser{}", path_of(&tour.dates[0]));
    assert!(!staff.open(&format!("{date}/phases")).await.contains("admits-0"));
    assert!(!staff.open(&format!("{date}/sale")).await.contains(r#"name="opens""#));

    staff.open(&format!("/organiser{}", path_of(&tour.rounds[0]))).await;
    submit(&mut staff, "/copy", &[]).await;
    let draft = staff.path.trim_end_matches("/show").to_owned();
    assert!(!staff.open(&format!("{draft}/schedule")).await.contains(r#"name="opens""#));
    assert!(!staff.submit(&format!("{draft}/schedule"), &[]).await.expect(200, "planner").contains(r#"name="rate""#));
    assert!(staff.path.ends_with("/limits"), "{}", staff.path);
}
