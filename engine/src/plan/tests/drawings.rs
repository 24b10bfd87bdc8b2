//! The stage and the outlines of standing areas.

use crate::plan::{ExtraArea, ReadPlan, read};
use crate::{AreaId, CORNERS_MAX, CategoryId, Needs, Polygon, Rules};
use serde_json::{Value, json};

/// A plan with one seat at (100, 700), and these drawings in a zone at (100, 200).
fn with_drawings(drawings: &Value, extra: &[ExtraArea]) -> ReadPlan {
    let seat = json!({"seat_number": "1", "position": {"x": 0, "y": 500}, "category": "All"});
    let rows = [json!({"row_number": "A", "seats": [seat]})];
    let zone = json!({"name": "Stalls", "position": {"x": 100, "y": 200}, "rows": rows, "areas": drawings});
    let plan = json!({"name": "Hall", "categories": [{"name": "All"}], "zones": [zone]});
    read(plan.to_string().as_bytes(), extra).unwrap()
}

fn rectangle(label: &str, x: i32, side: i32) -> Value {
    let size = json!({"width": side, "height": side});
    json!({"shape": "rectangle", "position": {"x": x, "y": 0}, "rectangle": size, "text": {"text": label}})
}

fn marked(mut drawing: Value, mark: Value) -> Value {
    drawing["x-vestibule"] = mark;
    drawing
}

fn on_sale(drawing: Value) -> Value {
    marked(drawing, json!({"name": "Pitch", "capacity": 10, "category": "All"}))
}

/// Left, top, right and bottom, in plan units.
fn edges(outline: &Polygon) -> Vec<i64> {
    outline.bounds().as_flattened().iter().map(|along| along / 1_000).collect()
}

fn stage(drawings: &Value) -> Option<Vec<i64>> {
    with_drawings(drawings, &[]).map.shapes.stage.as_ref().map(edges)
}

#[test]
fn standing_area_keeps_its_outline() {
    let points = json!([{"x": 0, "y": 0}, {"x": 30, "y": 0}, {"x": 0, "y": 40}]);
    for (drawing, expected) in [
        (rectangle("", 10, 20), [110, 200, 130, 220]),
        (json!({"shape": "rectangle", "rotation": 90, "rectangle": {"width": 30, "height": 10}}), [90, 200, 100, 230]),
        (json!({"shape": "circle", "circle": {"radius": "5"}}), [95, 195, 105, 205]),
        (json!({"shape": "ellipse", "ellipse": {"radius": {"x": 8, "y": 4}}}), [92, 196, 108, 204]),
        (json!({"shape": "polygon", "polygon": {"points": points}}), [100, 200, 130, 240]),
    ] {
        let map = with_drawings(&json!([on_sale(drawing)]), &[]).map;
        assert_eq!(edges(&map.shapes.areas[&AreaId(0)]), expected);
    }
}

#[test]
fn separate_area_takes_the_drawing_with_its_name() {
    let area = |name: &str| ExtraArea { name: name.into(), capacity: 5, category: "All".into() };
    let shapes = with_drawings(&json!([rectangle("PITCH", 0, 20)]), &[area("Bar"), area("Pitch")]).map.shapes;
    assert_eq!(Vec::from_iter(shapes.areas.keys()), [&AreaId(1)]);
}

#[test]
fn stage_is_the_marked_drawing_or_else_the_labelled_one() {
    let labelled = rectangle("B Ü H N E", 0, 20);
    assert_eq!(stage(&json!([rectangle("Stage door", 50, 20), labelled])), Some(vec![100, 200, 120, 220]));
    let ring = marked(rectangle("Ring", 50, 20), json!({"stage": true}));
    assert_eq!(stage(&json!([labelled, ring])), Some(vec![150, 200, 170, 220]));
    assert_eq!(stage(&json!([marked(labelled, json!({"stage": false}))])), None);
}

#[test]
fn text_labels_the_drawing_under_it_but_not_the_room() {
    let text = json!({"shape": "text", "position": {"x": 40, "y": 40}, "text": {"text": "Stage", "size": 10}});
    let room = rectangle("", -50, 900);
    assert_eq!(stage(&json!([room, rectangle("", 0, 80), text])), Some(vec![100, 200, 180, 280]));
    assert_eq!(stage(&json!([room, text])), Some(vec![110, 230, 170, 250]));
}

#[test]
fn unusable_outline_is_a_warning() {
    let points: Value = (0..=CORNERS_MAX).map(|at| json!({"x": at, "y": at % 2})).collect();
    for drawing in [
        rectangle("Stage", 0, 0),
        rectangle("Stage", 0, 2_000_000),
        on_sale(json!({"shape": "star"})),
        on_sale(json!({"shape": "polygon", "polygon": {"points": points}})),
    ] {
        let plan = with_drawings(&json!([drawing, {"shape": "star", "text": 5}]), &[]);
        assert!(plan.map.shapes.is_empty());
        assert_eq!(Vec::from_iter(plan.warnings.named.iter().map(|it| &it.path)), ["zones[0].areas[0].shape"]);
    }
}

#[test]
fn shapes_need_level_7() {
    let map = with_drawings(&json!([rectangle("Stage", 0, 20)]), &[]).map;
    assert_eq!(map.needs(), Needs::level(7));
    assert!(map.check_with_rules(Rules::at(6)).is_err());
    assert_eq!(with_drawings(&json!([rectangle("Bar", 0, 20)]), &[]).map.needs(), Needs::level(1));
}

#[test]
fn outline_of_a_missing_area_is_invalid() {
    let mut map = with_drawings(&json!([on_sale(rectangle("", 0, 20))]), &[]).map;
    map.areas.clear();
    assert!(map.check().is_err());
}

#[test]
fn corrections_keep_shapes() {
    let mut map = with_drawings(&json!([rectangle("Stage", 0, 20)]), &[]).map;
    map.add_seat(["Stalls", "A", "2"], CategoryId(0), 0).unwrap();
    assert_eq!(map.as_corrected().focus(), [110_000, 210_000]);
}
