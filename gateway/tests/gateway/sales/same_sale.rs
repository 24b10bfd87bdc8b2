//! The wizard and the API create the same sale from the same choices.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::performance::Performance;
use crate::support::shop::text;
use crate::support::{World, eur};
use serde_json::{Value, json};
use vestibule_engine::ShowtimeSettings;

type Typed<'a> = &'a [(&'a str, &'a str)];

/// Goes through the wizard, and leaves every other input as the page shows it.
async fn create_in_wizard(it: &Performance, prices: Typed<'_>, schedule: Typed<'_>, limits: Typed<'_>) -> String {
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    staff.open("/organiser/new").await;
    staff.submit_as_shown("/organiser/new", &[("title", "Macbeth"), ("date", "2027-01-09T19:30")]).await;
    let draft = staff.path.trim_end_matches("/house").to_owned();
    let venue = text(&it.body["venueId"]);
    let prices = [&[("currency", "EUR"), ("price-0", "50"), ("price-1", "25")], prices].concat();
    let steps: [(&str, Typed<'_>); 4] =
        [("house", &[("house", &venue)]), ("prices", &prices), ("schedule", schedule), ("limits", limits)];
    for (step, typed) in steps {
        let path = format!("{draft}/{step}");
        staff.open(&path).await;
        staff.submit_as_shown(&path, typed).await.expect(200, "planner");
    }
    staff.submit_as_shown(&format!("{draft}/publish"), &[]).await.expect(200, "console");
    staff.path.split(['/', '?']).nth(3).unwrap().to_owned()
}

/// Creates the sale at once, from a complete draft, and from a draft that gets its settings later.
async fn create_in_api(it: &Performance, sale: &Value, types: &Value) -> Vec<String> {
    let mut ids = Vec::new();
    for (is_draft, first, later) in [(false, sale, &json!({})), (true, sale, &json!({})), (true, &json!({}), sale)] {
        let mut body = it.body.clone();
        body["eventId"] = it.ok("POST /events", json!({"title": "Macbeth"})).await["eventId"].take();
        body["startsAt"] = "2027-01-09T19:30:00Z".into();
        body["sale"] = first.clone();
        body["draft"] = is_draft.into();
        let id = text(&it.ok("POST /showtimes", body).await["showtimeId"]);
        if types != &json!([]) {
            let version = it.get(&format!("/showtimes/{id}/ticket-types")).await["version"].take();
            it.ok(&format!("POST /showtimes/{id}/ticket-types"), json!({"version": version, "items": types})).await;
        }
        if is_draft {
            it.ok(&format!("PATCH /showtimes/{id}/sale"), later.clone()).await;
            it.ok(&format!("POST /showtimes/{id}/publish"), json!({})).await;
        }
        ids.push(id);
    }
    ids
}

fn settings(it: &Performance, id: &str) -> ShowtimeSettings {
    it.world.cluster.settings(id.parse().unwrap()).settings
}

#[tokio::test(start_paused = true)]
async fn untouched_wizard_differs_only_in_its_documented_suggestions() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let wizard = create_in_wizard(&it, &[], &[("opens", "2026-12-01T10:00")], &[]).await;
    let sale = json!({
        "opensAt": "2026-12-01T10:00:00Z", "method": "draw", "prequeueAt": "2026-12-01T09:30:00Z", "preventOrphans": true,
        "admission": {"ratePerMinute": 10, "maxActive": 15},
    });
    for id in create_in_api(&it, &sale, &json!([])).await {
        assert_eq!(settings(&it, &id), settings(&it, &wizard));
    }
    assert!(settings(&it, &wizard).counts_addresses);
}

#[tokio::test(start_paused = true)]
async fn every_choice_of_the_wizard_gives_the_same_sale() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let prices = [
        [("type-0", "Early bird"), ("type-0-price-0", "40"), ("type-0-quota", "2"), ("type-0-tier", "yes")],
        [("type-1", "Child"), ("type-1-price-1", "10"), ("type-1-quota", "3"), ("type-1-tax", "7")],
        [("type-2", "Crew"), ("type-2-price-0", "0"), ("type-2-audience", "counter"), ("type-2-condition", "Pass")],
    ];
    let types = json!([
        {"name": "Early bird", "prices": {"Stalls": eur(4_000)}, "quota": 2},
        {"name": "Child", "prices": {"Circle": eur(1_000)}, "quota": 3, "tier": false, "taxRate": "7"},
        {"name": "Crew", "prices": {"Stalls": eur(0)}, "audience": "counter", "condition": "Pass"},
    ]);
    let schedule = [
        ("method", "fifo"),
        ("joins", "2026-12-01T09:00"),
        ("opens", "2026-12-01T10:00"),
        ("closes", "2027-01-09T18:00"),
    ];
    let limits = [
        ("seats", "10"),
        ("any-address", "1"),
        ("minutes", "20"),
        ("no-single", ""),
        ("rate", "40"),
        ("inside", "60"),
        ("claim", "3"),
    ];
    let sale = json!({
        "prequeueAt": "2026-12-01T09:00:00Z", "opensAt": "2026-12-01T10:00:00Z", "closesAt": "2027-01-09T18:00:00Z",
        "maxSeatsPerBuyer": 10, "limitByAddress": false, "holdSeconds": 1_200,
        "admission": {"ratePerMinute": 40, "maxActive": 60, "claimSeconds": 180},
    });
    let wizard = create_in_wizard(&it, &prices.concat(), &schedule, &limits).await;
    for id in create_in_api(&it, &sale, &types).await {
        assert_eq!(settings(&it, &id), settings(&it, &wizard));
    }
}
