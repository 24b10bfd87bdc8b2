//! Plans that draw their stage and their standing areas.

use crate::support::performance::Performance;
use crate::support::shop::text;
use crate::support::{World, venue};
use serde_json::{Value, json};

/// The usual venue, with a stage behind its last row, and a drawing of its standing area.
fn drawn_venue() -> Value {
    let drawing = |label: &str, y: i32| {
        let size = json!({"width": 20, "height": 10.5});
        json!({"shape": "rectangle", "position": {"x": 0, "y": y}, "rectangle": size, "text": {"text": label}})
    };
    let mut venue = venue();
    let zone = json!({"position": {"x": 0, "y": 0}, "areas": [drawing("Stage", 5_000), drawing("Standing", 4_000)]});
    venue["plan"]["zones"].as_array_mut().unwrap().push(zone);
    venue
}

fn corners(top: f64) -> Value {
    json!([{"x": 0.0, "y": top}, {"x": 20.0, "y": top}, {"x": 20.0, "y": top + 10.5}, {"x": 0.0, "y": top + 10.5}])
}

/// Moves the performance to a new venue. Returns the answer to creating that.
async fn move_to(it: &mut Performance, venue: Value) -> Value {
    let made = it.ok("POST /venues", venue).await;
    it.body["venueId"] = made["venueId"].clone();
    it.sales = vec![text(&it.ok("POST /showtimes", it.body.clone()).await["showtimeId"])];
    made
}

async fn best_section(it: &Performance) -> String {
    let hold = it.ok("POST ~/counter-holds", json!({"best": {"quantity": 1}})).await.to_string();
    ["Stalls-", "Circle-"].into_iter().filter(|section| hold.contains(section)).collect()
}

#[tokio::test(start_paused = true)]
async fn shapes_survive_a_correction_a_replacement_and_a_restart() {
    let mut it = Performance::open(World::new()).await;
    assert_eq!(best_section(&it).await, "Stalls-");
    let venue = text(&move_to(&mut it, drawn_venue()).await["venueId"]);
    it.sell(json!({"area": "Standing", "quantity": 1})).await;
    it.ok(&format!("POST /venues/{venue}/corrections"), json!({"seats": ["Stalls-B-1"], "remove": true})).await;
    it.replace().await;
    it.world.cluster.reload();
    it.world = it.world.another_gateway();

    assert_eq!(best_section(&it).await, "Circle-", "the circle is nearest to the stage");
    for media in ["application/json", "application/vnd.vestibule.seatmap.compact+json"] {
        let map = it.world.get(&format!("/venues/{venue}/seatmap")).header("accept", media).send().await.json();
        assert_eq!(map["version"], 2);
        assert_eq!((&map["stage"], &map["areas"][0]["outline"]), (&corners(5_000.0), &corners(4_000.0)));
    }
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn drawn_plan_is_sold_without_its_shapes_during_an_upgrade() {
    let mut it = Performance::open(World::at_level(6)).await;
    let made = move_to(&mut it, drawn_venue()).await;
    assert!(text(&made["warnings"][0]["message"]).ends_with("upload the plan again afterwards"), "{made}");
    let map = it.get(&format!("/venues/{}/seatmap", text(&made["venueId"]))).await;
    assert_eq!((map.get("stage"), map["areas"][0].get("outline")), (None, None));
    assert_eq!(best_section(&it).await, "Stalls-");
}
