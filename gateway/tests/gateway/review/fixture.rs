//! What the tests of the API and of the pages share.

use crate::support::World;
use crate::support::browser::Page;
use crate::support::shop::SECOND;
use crate::support::tour::{IN_AN_HOUR, OPEN_NOW, Tour};
use serde_json::{Value, json};

pub(super) const REASON: &str = "You joined with several accounts.";
pub(super) const CONTACT: &str = "fans@theatre.example";

/// A tour whose entrants wait for a draw in an hour.
pub(super) async fn before_the_draw(world: &World) -> Tour<'_> {
    Tour::with_rounds(world, json!([{"sale": {"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR}}])).await
}

pub(super) async fn switch_review_on(tour: &Tour<'_>) {
    assert_eq!(tour.staff(&format!("PATCH /tours/{}", tour.id), json!({"review": true})).await["review"], true);
    tour.world.advance(5 * SECOND).await;
}

/// The body that excludes this target, with refunds after an hour.
pub(super) fn exclusion_of(target: Value) -> Value {
    json!({"target": target, "reason": REASON, "contact": CONTACT, "refundDelaySeconds": 3_600})
}

/// Excludes the people of a list, and waits until their places have ended.
pub(super) async fn exclude(tour: &Tour<'_>, people: &[&str]) {
    tour.staff(&format!("POST /tours/{}/exclusions", tour.id), exclusion_of(json!({"people": people}))).await;
    run_steps(tour.world).await;
}

/// Lets a small exclusion take all the steps that are due.
pub(super) async fn run_steps(world: &World) {
    for _ in 0..4 {
        world.advance(SECOND).await;
    }
}

/// The text between the first `from` on a page and the next `to`.
#[track_caller]
pub(super) fn between<'a>(page: &'a Page, from: &str, to: &str) -> &'a str {
    let (_, rest) = page.html.split_once(from).unwrap_or_else(|| panic!("no {from}: {}", page.html));
    rest.split(to).next().unwrap()
}

/// The reference that a buyer's page shows.
#[track_caller]
pub(super) fn reference_on(page: &Page) -> String {
    between(page, "Your reference:", "</b>").rsplit('>').next().unwrap().to_owned()
}
