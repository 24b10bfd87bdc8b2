//! Two people open a form of a published performance, and save one after the other.

use super::concurrent_edits::{created, planned, with};
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};

const ORGANISATION: &str = "Theatre Royal";

type Typed = (&'static str, &'static str);

struct Case {
    /// The page and the form's action, below the performance's path.
    page: &'static str,
    action: &'static str,
    /// Two fields with new values.
    edits: [Typed; 2],
    /// Two more values for the first field, and how a conflict names the former.
    rivals: [&'static str; 2],
    named: &'static str,
}

const CASES: [Case; 9] = [
    Case {
        page: "/sale",
        action: "/sale",
        edits: [("seats", "4"), ("closes", "2026-12-23T12:00")],
        rivals: ["3", "2"],
        named: "Maximum tickets per customer: <bdi>3</bdi>",
    },
    Case {
        page: "/sale",
        action: "/sale",
        edits: [("opens", "2026-11-22T09:00"), ("minutes", "7")],
        rivals: ["2026-11-23T09:00", "2026-11-24T09:00"],
        named: "On sale: <bdi>2026-11-23 09:00</bdi>",
    },
    Case {
        page: "/sale",
        action: "/sale/transfers#transfers",
        edits: [("days", "5"), ("until", "2026-12-18T12:00")],
        rivals: ["4", "3"],
        named: "Days to pay: <bdi>4</bdi>",
    },
    Case {
        page: "/sale",
        action: "/sale/returns#returns",
        edits: [("returns-until", "2026-12-18T12:00"), ("returns-waitlist", "1")],
        rivals: ["2026-12-17T12:00", "2026-12-16T12:00"],
        named: "Return deadline: <bdi>2026-12-17 12:00</bdi>",
    },
    Case {
        page: "/change",
        action: "/change/prices",
        edits: [("price-0", "55.00"), ("price-1", "26.00")],
        rivals: ["56.00", "57.00"],
        named: "<bdi>Stalls</bdi>: <bdi>56.00</bdi>",
    },
    Case {
        page: "",
        action: "/pace",
        edits: [("rate", "40"), ("inside", "90")],
        rivals: ["30", "20"],
        named: "Admission rate per minute: <bdi>30</bdi>",
    },
    Case {
        page: "/resale",
        action: "/resale",
        edits: [("code-hours", "48"), ("transfers", "never")],
        rivals: ["36", "24"],
        named: "<bdi>36</bdi>",
    },
    Case {
        page: "/waitlist",
        action: "/waitlist",
        edits: [("offer-seconds", "3600"), ("enabled", "1")],
        rivals: ["7200", "900"],
        named: "Time to accept an offer: <bdi>2 h</bdi>",
    },
    Case {
        page: "/seats",
        action: "/seats/area",
        edits: [("capacity", "9"), ("kept", "2")],
        rivals: ["10", "11"],
        named: "<bdi>Standing</bdi>: <bdi>10</bdi>",
    },
];

/// A performance that opens tomorrow, with bank transfers and returns. Returns its path in the API.
async fn published(world: &World) -> String {
    let token = world.organizer().await;
    let sale = json!({"sale": {"method": "fifo", "opensAt": "2026-11-21T09:00:00Z"}});
    let path = format!("/showtimes/{}", created(world, &token, &with(&planned(world, &token).await, sale)).await);
    let account = json!({"accountHolder": "Theatre Royal Ltd", "iban": "DE89370400440532013000"});
    world.ok(&token, "PATCH /seller", account).await;
    world.ok(&token, &format!("PATCH {path}/transfer"), json!({"days": 6, "until": "2026-12-20T00:00:00Z"})).await;
    world.ok(&token, &format!("PATCH {path}/returns"), json!({"until": "2026-12-20T00:00:00Z"})).await;
    path
}

async fn two_tabs<'a>(world: &'a World, page: &str) -> [Browser<'a>; 2] {
    let mut tabs = [signed_in(world, ORGANISATION).await, signed_in(world, ORGANISATION).await];
    for tab in &mut tabs {
        tab.open(page).await;
    }
    tabs
}

#[track_caller]
fn assert_shows(tab: &Browser<'_>, action: &str, (name, value): Typed) {
    let controls = tab.page.controls(action);
    assert!(controls.contains(&(name.to_owned(), value.to_owned())), "{action}: {name}={value} in {controls:?}");
}

#[tokio::test(start_paused = true)]
async fn different_fields_both_hold_and_the_same_field_conflicts() {
    let world = World::new().with_public_url(ORIGIN);
    let base = format!("/organiser{}", published(&world).await);
    for Case { page, action, edits, rivals, named } in CASES {
        let page = format!("{base}{page}");
        let action = format!("{base}{action}");
        let [mut ann, mut bob] = two_tabs(&world, &page).await;
        assert_eq!(save(&mut ann, &action, edits[0]).await, 200, "{action}");
        assert_eq!(save(&mut bob, &action, edits[1]).await, 200, "{action}");
        ann.open(&page).await;
        edits.into_iter().for_each(|edit| assert_shows(&ann, &action, edit));

        let [first, second] = rivals.map(|value| (edits[0].0, value));
        assert_eq!(save(&mut ann, &action, first).await, 200, "{action}");
        assert_eq!(save(&mut bob, &action, second).await, 412, "{action}");
        assert!(bob.page.html.contains(named), "{named}: {}", bob.page.html);
        assert_shows(&bob, &action, second);
        ann.open(&page).await;
        assert_shows(&ann, &action, first);

        assert_eq!(save(&mut bob, &action, second).await, 200, "{action}");
        ann.open(&page).await;
        assert_shows(&ann, &action, second);
    }
}

/// Submits a form as it is shown, with one edit. A browser does not send the action's fragment.
async fn save(tab: &mut Browser<'_>, action: &str, (name, value): Typed) -> u16 {
    let shown = tab.page.controls(action).into_iter().filter(|(other, _)| other != name);
    let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(shown).append_pair(name, value).finish();
    tab.send("POST", action.split('#').next().unwrap(), body).await.status
}

#[tokio::test(start_paused = true)]
async fn stale_terms_do_not_switch_on_what_was_switched_off() {
    let world = World::new().with_public_url(ORIGIN);
    let path = published(&world).await;
    let token = world.organizer().await;
    for (form, resource, edit) in
        [("transfers", "transfer", ("days", "5")), ("returns", "returns", ("returns-waitlist", "1"))]
    {
        let action = format!("/organiser{path}/sale/{form}#{form}");
        let [mut ann, mut bob] = two_tabs(&world, &format!("/organiser{path}/sale")).await;
        assert_eq!(save(&mut ann, &action, ("stop", "1")).await, 200);
        assert_eq!(save(&mut bob, &action, edit).await, 412);
        assert_shows(&bob, &action, edit);
        let until = async || world.ok(&token, &format!("GET {path}/{resource}"), Value::Null).await["until"].clone();
        assert_eq!(until().await, Value::Null);
        assert_eq!(save(&mut bob, &action, edit).await, 200);
        assert_ne!(until().await, Value::Null);
    }
}

#[tokio::test(start_paused = true)]
async fn confirmation_does_not_overwrite_a_newer_start_or_price() {
    let world = World::new().with_public_url(ORIGIN);
    let path = published(&world).await;
    let page = format!("/organiser{path}/change");
    for (form, name, values) in
        [("move", "starts", ["2026-12-26T19:30", "2026-12-27T19:30"]), ("prices", "price-0", ["90.00", "10.00"])]
    {
        let action = format!("{page}/{form}");
        let [mut ann, mut bob] = two_tabs(&world, &page).await;
        save(&mut ann, &action, (name, values[0])).await;
        save(&mut bob, &action, (name, values[1])).await;
        let confirmation = ann.fill(&action, &[("sure", "1")]);
        for _ in 0..2 {
            assert_eq!(ann.send_once("POST", &action, confirmation.clone()).await.status, 303, "{form}");
        }
        assert_eq!(save(&mut bob, &action, ("sure", "1")).await, 412, "{form}");
        assert_shows(&bob, &action, (name, values[1]));
    }
    let showtime = world.ok("", &format!("GET {path}"), Value::Null).await;
    assert!(showtime["startsAt"].as_str().unwrap().starts_with("2026-12-26"), "{showtime}");
    assert_eq!(showtime["prices"]["Stalls"], eur(9_000));
}

/// Each of these patches has a value that the gateway derives from the settings that its first attempt changes.
#[tokio::test(start_paused = true)]
async fn retry_of_a_derived_patch_is_replayed() {
    let world = World::new();
    let path = published(&world).await;
    let token = world.organizer().await;
    let phases = json!({"upcoming": [{"name": "General sale", "startsAt": "2026-11-22T09:00:00Z"}]});
    world.ok(&token, &format!("POST {path}/phases"), phases).await;
    for (resource, body) in [
        ("sale", json!({"method": "draw", "beacon": {"source": "drand"}})),
        ("sale", json!({"opensAt": "2026-11-25T09:00:00Z"})),
        ("pass-terms", json!({"transfers": "fromHours", "transferHours": 48})),
        ("pass-terms", json!({"transferHours": 24})),
        ("transfer", json!({"days": 3})),
    ] {
        for replayed in ["", "true"] {
            let call = world.call("PATCH", &format!("{path}/{resource}")).token(&token).key(&body.to_string());
            let answer = call.json(body.clone()).send().await;
            assert_eq!((answer.status, answer.header("idempotency-replayed")), (StatusCode::OK, replayed), "{body}");
        }
    }
    let phases = world.ok(&token, &format!("GET {path}/phases"), Value::Null).await;
    assert_eq!(phases["upcoming"][0]["startsAt"], "2026-11-26T09:00:00Z");
}
