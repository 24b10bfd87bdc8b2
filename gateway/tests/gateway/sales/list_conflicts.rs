//! Two tabs edit a sale's phases, entry days, access, ticket types, promo codes or rounds.

use super::runs::{add_date, open};
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::assert_contains_all;
use crate::support::performance::Performance;
use crate::support::shop::{ORGANISATION, lines, text};
use crate::support::tour::Tour;
use crate::support::{World, eur};
use serde_json::{Value, json};

type Typed<'a> = &'a [(&'a str, &'a str)];

/// Opens `page` twice, saves the first tab, and returns the second after it has been submitted too.
async fn two_tabs<'a>(world: &'a World, page: &str, action: &str, first: Typed<'_>, second: Typed<'_>) -> Browser<'a> {
    let mut one = signed_in(world, ORGANISATION).await;
    let mut two = one.at(world);
    one.open(page).await;
    two.open(page).await;
    let saved = one.submit_as_shown(action, first).await;
    assert_eq!(saved.status, 200, "{first:?}: {}", saved.html);
    two.submit_as_shown(action, second).await;
    two
}

/// Checks that the page reports a conflict, names the saved value, and still has what was typed.
#[track_caller]
fn assert_conflict(tab: &Browser<'_>, action: &str, saved: &str, typed: Typed<'_>) {
    assert_eq!(tab.page.status, 412, "{typed:?}");
    let (_, notice) = tab.page.html.split_once("Someone else has changed this").unwrap();
    assert_contains_all(notice.split("</div>").next().unwrap(), &[saved]);
    let shown = tab.page.controls(action);
    for &(name, value) in typed {
        assert!(shown.contains(&(name.to_owned(), value.to_owned())), "{name}={value} is not in {shown:?}");
    }
}

fn page_of(it: &Performance, name: &str) -> String {
    format!("/organiser/showtimes/{}/{name}", it.sales[0])
}

/// A phase at a time that its form cannot show exactly, two ticket types, a promo code and a shared code.
async fn with_settings() -> Performance {
    let it = open().await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    it.ok("PATCH ~/shared-code", json!({"code": "NEWS"})).await;
    it.ok("POST ~/phases", json!({"upcoming": [{"name": "General", "startsAt": "2026-12-01T09:00:30Z"}]})).await;
    let types = ["Child", "Senior"].map(|name| json!({"name": name, "prices": {"Stalls": eur(2_000)}}));
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": types})).await;
    it.ok("POST ~/promo-codes", json!({"code": "CLUB", "percentOff": 10, "endsAt": "2026-12-10T09:00:30Z"})).await;
    it
}

const LAST_MINUTE: Typed<'_> = &[("name-1", "Last minute"), ("starts-1", "2026-12-20T10:00"), ("price-0-1", "60")];

#[tokio::test(start_paused = true)]
async fn changes_to_different_fields_both_hold() {
    struct Case<'a> {
        page: &'a str,
        action: &'a str,
        edits: [Typed<'a>; 2],
        route: &'a str,
        expected: Value,
    }
    let cases = [
        Case {
            page: "phases",
            action: "phases",
            edits: [LAST_MINUTE, &[("phase-name", "Presale")]],
            route: "~/phases",
            expected: json!({"/currentName": "Presale", "/upcoming/1/name": "Last minute"}),
        },
        Case {
            page: "entry",
            action: "entry",
            edits: [&[("admits", "confirmed")], &[("work", "1")]],
            route: "~/entry",
            expected: json!({"/admits": "confirmed", "/proofOfWork": true}),
        },
        Case {
            page: "access-codes",
            action: "access-codes/shared",
            edits: [&[("sharedCode", "MEMBERS")], &[("maxOrders", "9")]],
            route: "~/shared-code",
            expected: json!({"/code": "MEMBERS", "/maxOrders": 9}),
        },
        Case {
            page: "pricing?code=CLUB",
            action: "pricing/code",
            edits: [&[("promo-max", "50"), ("promo-until", "2026-12-15T10:00")], &[("promo-value", "15")]],
            route: "~/promo-codes",
            expected: json!({"/items/0/maxUses": 50, "/items/0/endsAt": "2026-12-15T10:00:00Z", "/items/0/percentOff": 15}),
        },
        Case {
            page: "pricing?type=1",
            action: "pricing/type",
            edits: [&[("type-price-0", "15")], &[("type-condition", "Under 14")]],
            route: "~/ticket-types",
            expected: json!({"/items/0/prices/Stalls/amount": 1_500, "/items/0/condition": "Under 14"}),
        },
    ];
    let it = with_settings().await;
    for Case { page, action, edits: [first, second], route, expected } in cases {
        let tab = two_tabs(&it.world, &page_of(&it, page), &page_of(&it, action), first, second).await;
        assert_eq!(tab.page.status, 200, "{page}");
        let saved = it.get(route).await;
        for (pointer, value) in expected.as_object().unwrap() {
            assert_eq!(saved.pointer(pointer), Some(value), "{page}: {saved}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn changes_to_one_field_conflict() {
    let it = with_settings().await;
    for (page, action, route, field, [first, second], saved) in [
        ("phases", "phases", "~/phases", "phase-name", ["Presale", "Members"], "Presale"),
        ("entry", "entry", "~/entry", "admits", ["anybody", "shop"], "Everyone"),
        ("access-codes", "access-codes/shared", "~/shared-code", "sharedCode", ["RADIO", "PRESS"], "RADIO"),
        ("pricing?code=CLUB", "pricing/code", "~/promo-codes", "promo-value", ["25", "35"], "25% off"),
        ("pricing?type=1", "pricing/type", "~/ticket-types", "type-price-0", ["11", "12"], "11.00"),
    ] {
        let action = page_of(&it, action);
        let mut tab = two_tabs(&it.world, &page_of(&it, page), &action, &[(field, first)], &[(field, second)]).await;
        assert_conflict(&tab, &action, saved, &[(field, second)]);

        let before = it.get(route).await;
        assert_eq!(tab.submit_as_shown(&action, &[]).await.status, 200, "{page}");
        assert_ne!(it.get(route).await, before, "only saving again overwrites: {page}");
    }
}

#[tokio::test(start_paused = true)]
async fn added_phase_survives_a_change_of_another() {
    let it = with_settings().await;
    let page = page_of(&it, "phases");
    let phases = async || lines(&it.get("~/phases").await["upcoming"], &["/name", "/startsAt", "/maxSeatsPerBuyer"]);
    let mut tab = two_tabs(&it.world, &page, &page, LAST_MINUTE, &[("max-0", "2")]).await;
    assert_conflict(&tab, &page, "Last minute", &[("max-0", "2")]);
    assert_eq!(phases().await, ["General 2026-12-01T09:00:30Z null", "Last minute 2026-12-20T10:00:00Z null"]);

    tab.submit_as_shown(&page, &[]).await;
    assert_eq!(phases().await, ["General 2026-12-01T09:00:30Z 2", "Last minute 2026-12-20T10:00:00Z null"]);
}

#[tokio::test(start_paused = true)]
async fn stale_tab_does_not_remove_the_wrong_phase() {
    let it = with_settings().await;
    let page = page_of(&it, "phases");
    let earlier = [("name-1", "Members"), ("starts-1", "2026-11-25T10:00")];
    let mut tab = two_tabs(&it.world, &page, &page, &earlier, &[("remove", "0")]).await;
    assert_conflict(&tab, &page, "Members", &[("name-0", "Members"), ("name-1", "General")]);

    tab.submit_as_shown(&page, &[("remove", "1")]).await;
    assert_eq!(lines(&it.get("~/phases").await["upcoming"], &["/name"]), ["Members"]);
}

#[tokio::test(start_paused = true)]
async fn entry_days_of_both_tabs_can_be_kept() {
    let it = open().await;
    it.ok(&format!("PATCH /events/{}/facts", text(&it.body["eventId"])), json!({"lengthMinutes": 2_880})).await;
    let page = page_of(&it, "days");
    let days = async || lines(&it.get("~/entry-windows").await["items"], &["/from", "/categories/0"]);
    let first = [("from-0", "2026-12-24T08:00"), ("until-0", "2026-12-25T02:00"), ("band-0-0", "1")];
    let second = [("from-0", "2026-12-25T08:00"), ("until-0", "2026-12-26T02:00"), ("band-1-0", "1")];
    let mut tab = two_tabs(&it.world, &page, &page, &first, &second).await;
    assert_conflict(&tab, &page, "2026-12-24 08:00", &second);
    assert_eq!(days().await, ["2026-12-24T08:00:00Z Stalls"]);

    tab.submit_as_shown(&page, &[]).await;
    assert_eq!(days().await, ["2026-12-24T08:00:00Z Stalls", "2026-12-25T08:00:00Z Circle"]);
}

#[tokio::test(start_paused = true)]
async fn second_tab_does_not_revive_an_ended_code() {
    let it = with_settings().await;
    let page = page_of(&it, "pricing?code=CLUB");
    let action = page_of(&it, "pricing/code");
    let mut third = signed_in(&it.world, ORGANISATION).await;
    third.open(&page).await;
    let tab = two_tabs(&it.world, &page, &action, &[("end", "1")], &[("promo-max", "100")]).await;
    assert_contains_all(&tab.page.html, &["0 of 100", ">Ended<"]);

    let later = [("promo-until", "2026-12-20T10:00")];
    third.submit_as_shown(&action, &later).await;
    assert_conflict(&third, &action, "2026-11-20 09:00", &later);
    assert!(text(&it.get("~/promo-codes").await["items"][0]["endsAt"]).starts_with("2026-11-20T09:00"));
}

#[tokio::test(start_paused = true)]
async fn new_code_does_not_replace_one_that_was_just_created() {
    let it = open().await;
    let code = |tickets| [("promo-code", "RADIO"), ("promo-value", "10"), ("promo-tickets", tickets)];
    let action = page_of(&it, "pricing/code");
    let tab = two_tabs(&it.world, &page_of(&it, "pricing?new=code"), &action, &code("2"), &code("4")).await;
    assert_eq!(tab.page.status, 422);
    assert_contains_all(&tab.page.html, &["This name is already taken", r#"value="4""#]);
    assert_eq!(lines(&it.get("~/promo-codes").await["items"], &["/code", "/maxTickets"]), ["RADIO 2"]);
}

#[tokio::test(start_paused = true)]
async fn concurrent_changes_to_different_types_both_hold() {
    let it = with_settings().await;
    let action = page_of(&it, "pricing/type");
    let mut one = signed_in(&it.world, ORGANISATION).await;
    let mut two = one.at(&it.world);
    one.open(&page_of(&it, "pricing?type=1")).await;
    two.open(&page_of(&it, "pricing?type=2")).await;
    let (first, second) = tokio::join!(
        one.submit_as_shown(&action, &[("type-price-0", "15")]),
        two.submit_as_shown(&action, &[("type-price-0", "25")])
    );
    assert_eq!([first.status, second.status], [200, 200]);
    let types = lines(&it.get("~/ticket-types").await["items"], &["/name", "/prices/Stalls/amount"]);
    assert_eq!(types, ["Child 1500", "Senior 2500"]);
}

#[tokio::test(start_paused = true)]
async fn tour_forms_merge_other_fields_and_report_the_same() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::with_presale(&world).await;
    let page = format!("/organiser/tours/{}", tour.id);
    let saved = async || tour.staff(&format!("GET /tours/{}", tour.id), Value::Null).await;

    let limit = format!("{page}/limit");
    assert_eq!(two_tabs(&world, &page, &limit, &[("tour-limit", "6")], &[("addresses", "")]).await.page.status, 200);
    let tab = two_tabs(&world, &page, &limit, &[("tour-limit", "7")], &[("tour-limit", "8")]).await;
    assert_conflict(&tab, &limit, "7", &[("tour-limit", "8")]);
    assert_eq!(lines(&json!([saved().await]), &["/maxSeatsPerBuyer", "/limitByAddress"]), ["7 false"]);

    let round = format!("{page}/rounds/{}", tour.rounds[1]);
    let [name, opens] = ["name", "opens"].map(|field| format!("{field}-{}", tour.rounds[1]));
    let tab = two_tabs(&world, &page, &round, &[(&opens, "2026-11-21T10:00")], &[(&name, "Public")]).await;
    assert_eq!(tab.page.status, 200);
    let second = [(&*opens, "2026-11-23T10:00")];
    let tab = two_tabs(&world, &page, &round, &[(&opens, "2026-11-22T10:00")], &second).await;
    assert_conflict(&tab, &round, "2026-11-22 10:00", &second);
    assert_eq!(lines(&saved().await["rounds"], &["/name", "/opensAt"])[1], "Public 2026-11-22T10:00:00Z");
}

#[tokio::test(start_paused = true)]
async fn shared_code_is_set_for_all_dates() {
    let it = open().await;
    let other = add_date(&it, "2026-12-26T19:30:00Z").await;
    it.ok(&format!("PATCH {other}/entry"), json!({"admits": "invited"})).await;
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    assert!(staff.open(&page_of(&it, "access-codes")).await.contains(r#"name="all""#));
    let typed = [("sharedCode", "MEMBERS"), ("maxOrders", "9"), ("all", "1")];
    staff.submit_as_shown(&page_of(&it, "access-codes/shared"), &typed).await;
    staff.submit_ticked(&page_of(&it, "dates")).await;

    assert_eq!(it.get(&format!("{other}/shared-code")).await, json!({"code": "MEMBERS", "maxOrders": 9, "orders": 0}));
    it.world.ok(&it.world.guest().await, &format!("POST {other}/entry"), json!({"code": "members"})).await;
}

#[tokio::test(start_paused = true)]
async fn shared_code_patch_keeps_omitted_fields() {
    let it = open().await;
    it.send("PATCH ~/shared-code", json!({"maxOrders": 5})).await.expect_problem(422, "out_of_bounds");
    for (patch, expected) in [
        (json!({"code": "NEWS", "maxOrders": 5}), "NEWS 5"),
        (json!({"code": "RADIO"}), "RADIO 5"),
        (json!({"maxOrders": null}), "RADIO null"),
        (json!({"maxOrders": 7}), "RADIO 7"),
        (json!({"code": null}), "null null"),
    ] {
        let saved = it.ok("PATCH ~/shared-code", patch).await;
        assert_eq!(lines(&json!([saved]), &["/code", "/maxOrders"]), [expected]);
    }
}

#[tokio::test(start_paused = true)]
async fn upcoming_phase_does_not_undo_bot_protection() {
    let it = open().await;
    let phase = json!({"name": "General", "startsAt": "2026-12-01T09:00:00Z", "entry": {"admits": "anybody"}});
    it.ok("POST ~/phases", json!({"upcoming": [phase]})).await;
    it.ok("PATCH ~/entry", json!({"proofOfWork": true})).await;

    assert_eq!(it.get("~/phases").await["upcoming"][0]["entry"]["proofOfWork"], true);
}
