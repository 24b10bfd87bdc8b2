mod drawings;
mod generated;

use super::*;
use crate::seat_map::{
    AREAS_MAX, SEAT_BLOCKED, SEAT_GAP_AFTER, SEAT_STEP_FREE, SEAT_WHEELCHAIR, SECTIONS_MAX, SeatId, SeatIndex, SeatMap,
};
use crate::{Needs, Rules};
use expect_test::{expect, expect_file};
use serde_json::{Value, json};

/// A plan in pretix's format, including ignored fields and Vestibule's extensions.
fn fixture() -> Value {
    json!({
        "name": "Kleines Haus", "size": {"width": 800, "height": 600},
        "categories": [{"name": "Stalls", "color": "#7f4a91"}, {"name": "Box", "color": "red"}],
        "zones": [
            {
                "name": "Parkett", "zone_id": "p", "displayed": true, "uuid": "0-1", "position": {"x": 100, "y": 50.5},
                "rows": [
                    {
                        "row_number": "A", "row_number_position": "both", "position": {"x": 10, "y": 0}, "uuid": "1",
                        "number_of_seats": 3, "seats_spacing": 25,
                        "seats": [
                            {"seat_guid": "g1", "seat_number": "1", "position": {"x": 0, "y": 0}, "category": "Stalls",
                             "radius": 10.5, "x-vestibule": {"wheelchair": true, "stepFree": true}},
                            {"seat_guid": "g2", "seat_number": "2", "position": {"x": 25, "y": 0.25},
                             "category": "Stalls",
                             "x-vestibule": {"gapAfter": true, "companion": true, "restrictedView": true}},
                            {"seat_guid": "g3", "seat_number": "3", "position": {"x": 50, "y": 0}, "category": "Stalls"}
                        ]
                    },
                    {"row_number": "B", "row_number_position": null, "seats": [
                        {"seat_guid": "g4", "seat_number": "1", "position": {"x": 0, "y": 30}, "category": " Stalls "}]}
                ],
                "areas": [{"shape": "rectangle", "color": "#fff", "rotation": 0, "position": {"x": 0, "y": 0},
                           "width": 10, "height": 10, "text": {"text": "Garderobe", "size": 16}}]
            },
            {
                "name": "Parkett", "position": {"x": 300, "y": 0},
                "rows": [{"row_number": "A", "position": {"x": 0, "y": 0}, "seats": [
                    {"seat_guid": "g5", "seat_number": "4", "position": {"x": 0, "y": 0}, "category": "Stalls"}]}]
            },
            {
                "name": null, "position": {"x": -20, "y": 0},
                "rows": [{"row_number": "1", "seats": [
                    {"seat_guid": "g6", "seat_number": "1", "position": {"x": 0, "y": 0}, "category": "Box"}]}],
                "areas": [{"position": {"x": 0, "y": 0},
                           "x-vestibule": {"name": "Stehplatz", "category": "Box", "capacity": 40}}]
            }
        ]
    })
}

fn import_value(plan: &Value) -> Result<SeatMap, PlanError> {
    import(plan.to_string().as_bytes())
}

/// The result of an import, one line per seat and area.
fn transcript(map: &SeatMap) -> String {
    let mut out = format!("{}: {} seats\n", map.name, map.seat_count());
    for category in &map.categories {
        out += &format!("category {} {}\n", category.name, category.color);
    }
    for (id, seat) in map.seats().enumerate() {
        let label = map.label(SeatId(id as u32)).unwrap();
        let category = &map.category(seat.category).unwrap().name;
        out += &format!("{id} {label} {} {} {} {category} {:#07b}\n", seat.guid, seat.x, seat.y, seat.flags);
    }
    for area in &map.areas {
        out += &format!("area {}: {} places in {}\n", area.name, area.capacity, area.category.0);
    }
    out
}

#[test]
fn imports_a_pretix_plan() {
    expect![[r#"
        Kleines Haus: 6 seats
        category Stalls #7f4a91
        category Box 
        0 Parkett-A-1 g1 110000 50500 Stalls 0b01001
        1 Parkett-A-2 g2 135000 50750 Stalls 0b10110
        2 Parkett-A-3 g3 160000 50500 Stalls 0b10000
        3 Parkett-A-4 g5 300000 0 Stalls 0b00000
        4 Parkett-B-1 g4 100000 80500 Stalls 0b00000
        5 Zone 3-1-1 g6 -20000 0 Box 0b00000
        area Stehplatz: 40 places in 1
    "#]]
    .assert_eq(&transcript(&import_value(&fixture()).unwrap()));
}

/// Each case is a variation found in real plans.
#[test]
fn accepts_real_world_plan_variations() {
    type Change = fn(&mut Value);
    let table: &[(&str, Change)] = &[
        ("a row whose seats were deleted", |p| p["zones"][0]["rows"][1]["seats"] = json!([])),
        ("a zone whose seats were deleted", |p| p["zones"][1]["rows"][0]["seats"] = json!([])),
        ("a row without a number", |p| p["zones"][1]["rows"][0]["row_number"] = json!(" ")),
        ("a row that names none", |p| {
            p["zones"][1]["rows"][0].as_object_mut().unwrap().remove("row_number");
        }),
        ("a seat without a category", |p| p["zones"][1]["rows"][0]["seats"][0]["category"] = json!("")),
        ("a seat that is sold", |p| p["zones"][1]["rows"][0]["seats"][0]["status"] = json!("sold")),
        ("a seat that is available", |p| p["zones"][1]["rows"][0]["seats"][0]["status"] = json!("Available")),
        ("a seat that we keep back", |p| {
            p["zones"][1]["rows"][0]["seats"][0]["x-vestibule"] = json!({"keptBack": true});
        }),
        ("an id twice", |p| p["zones"][1]["rows"][0]["seats"][0]["seat_guid"] = json!("g2")),
        ("no id", |p| p["zones"][1]["rows"][0]["seats"][0]["seat_guid"] = Value::Null),
        ("numbers", |p| {
            p["zones"][1]["rows"][0]["row_number"] = json!(7);
            p["zones"][1]["rows"][0]["seats"][0]["seat_number"] = json!(12);
            p["zones"][1]["rows"][0]["seats"][0]["position"] = json!({"x": "5.5", "y": 3.0});
        }),
        ("a size with a decimal point", |p| p["size"]["height"] = json!(400.0)),
        ("no size", |p| p["size"] = Value::Null),
        ("a name in Persian", |p| p["zones"][1]["name"] = json!("سالن\u{200c}اصلی")),
        ("an answer of an API", |p| *p = json!({"id": 2, "name": "Main plan", "layout": p.take()})),
    ];
    let usual = transcript(&import_value(&fixture()).unwrap());
    let mut seen = String::new();
    for (what, change) in table {
        let mut plan = fixture();
        change(&mut plan);
        let imported = read(plan.to_string().as_bytes(), &[]).unwrap_or_else(|problems| panic!("{what}: {problems}"));
        seen += &format!("{what}\n");
        let new = transcript(&imported.map);
        let lines = new.lines().filter(|line| !usual.lines().any(|known| known == *line));
        lines.for_each(|line| seen += &format!("    {line}\n"));
        imported.warnings.named.iter().for_each(|warning| seen += &format!("    {warning}\n"));
    }
    expect![[r#"
        a row whose seats were deleted
            Kleines Haus: 5 seats
            4 Zone 3-1-1 g6 -20000 0 Box 0b00000
        a zone whose seats were deleted
            Kleines Haus: 5 seats
            2 Parkett-A-3 g3 160000 50500 Stalls 0b00000
            3 Parkett-B-1 g4 100000 80500 Stalls 0b00000
            4 Zone 3-1-1 g6 -20000 0 Box 0b00000
        a row without a number
            2 Parkett-A-3 g3 160000 50500 Stalls 0b00000
            3 Parkett-B-1 g4 100000 80500 Stalls 0b00000
            4 Parkett-4 g5 300000 0 Stalls 0b00000
        a row that names none
            2 Parkett-A-3 g3 160000 50500 Stalls 0b00000
            3 Parkett-B-1 g4 100000 80500 Stalls 0b00000
            4 Parkett-4 g5 300000 0 Stalls 0b00000
        a seat without a category
            3 Parkett-A-4 g5 300000 0 Stalls 0b100000
            zone 2 (Parkett), row 1 (A), seat 1 (4): the seat has no category: it is not for sale
        a seat that is sold
            3 Parkett-A-4 g5 300000 0 Stalls 0b100000
            zone 2 (Parkett), row 1 (A), seat 1 (4): the seat's status is "sold": it is blocked
        a seat that is available
        a seat that we keep back
            3 Parkett-A-4 g5 300000 0 Stalls 0b100000
        an id twice
            3 Parkett-A-4 1.0.0 300000 0 Stalls 0b00000
        no id
            3 Parkett-A-4 1.0.0 300000 0 Stalls 0b00000
        numbers
            2 Parkett-A-3 g3 160000 50500 Stalls 0b00000
            3 Parkett-B-1 g4 100000 80500 Stalls 0b00000
            4 Parkett-7-12 g5 305500 3000 Stalls 0b00000
        a size with a decimal point
        no size
        a name in Persian
            2 Parkett-A-3 g3 160000 50500 Stalls 0b00000
            3 Parkett-B-1 g4 100000 80500 Stalls 0b00000
            4 سالن‌اصلی-A-4 g5 300000 0 Stalls 0b00000
        an answer of an API
    "#]]
    .assert_eq(&seen);
}

#[test]
fn accepts_json_text_encodings() {
    let plan = fixture().to_string();
    let utf16 = |unit: fn(u16) -> [u8; 2]| format!("\u{feff}{plan}").encode_utf16().flat_map(unit).collect();
    let saved: [(&str, Vec<u8>); 3] = [
        ("UTF-8 with a mark", format!("\u{feff}{plan}").into_bytes()),
        ("UTF-16, little end first", utf16(u16::to_le_bytes)),
        ("UTF-16, big end first", utf16(u16::to_be_bytes)),
    ];
    let map = import_value(&fixture()).unwrap();
    for (how, bytes) in saved {
        assert_eq!(import(&bytes).as_ref(), Ok(&map), "{how}");
    }
}

#[test]
fn area_without_places_is_valid_from_level_3() {
    let mut map = import_value(&fixture()).unwrap();
    map.areas = vec![crate::Area { name: "floor".into(), capacity: 0, category: crate::CategoryId(0) }];
    assert!(map.check_with_rules(Rules::at(2)).is_err());
    map.check_with_rules(Rules::at(3)).unwrap();
}

/// A map with newer features needs level 2, because released nodes do not support them.
#[test]
fn new_map_features_need_level_2() {
    let mut unnamed = import_value(&fixture()).unwrap();
    let mut blocked = import_value(&fixture()).unwrap();
    assert_eq!(unnamed.needs(), Needs::level(1));
    unnamed.sections[0].rows[0].name.clear();
    blocked.sections[0].rows[0].seats[0].flags |= SEAT_BLOCKED;
    for map in [unnamed, blocked] {
        assert_eq!(map.needs(), Needs::level(2));
        assert!(map.check_with_rules(Rules::at(1)).is_err() && map.check_with_rules(Rules::at(2)).is_ok());
    }
}

#[test]
fn errors_name_their_location() {
    type Corruption = fn(&mut Value);
    let table: &[(&str, Corruption)] = &[
        ("category of a seat", |p| p["zones"][0]["rows"][0]["seats"][2]["category"] = json!("Stals")),
        ("category twice", |p| p["categories"][1]["name"] = json!("Stalls ")),
        ("number twice", |p| p["zones"][1]["rows"][0]["seats"][0]["seat_number"] = json!("3")),
        ("two roads to one label", |p| {
            p["zones"][1]["name"] = json!("Parkett-A");
            p["zones"][1]["rows"][0]["row_number"] = json!("1");
            p["zones"][0]["rows"][0]["seats"][0]["seat_number"] = json!("1-4");
        }),
        ("seat without a number", |p| p["zones"][0]["rows"][1]["seats"][0]["seat_number"] = json!("")),
        ("absurd coordinate", |p| p["zones"][0]["rows"][0]["seats"][1]["position"]["x"] = json!(1e300)),
        ("absurd sum of coordinates", |p| {
            p["zones"][0]["position"]["y"] = json!(999_999);
            p["zones"][0]["rows"][0]["position"]["y"] = json!(2);
        }),
        ("absurd zone", |p| p["zones"][1]["position"]["y"] = json!(-1_000_001)),
        ("coordinate as text", |p| p["zones"][0]["position"]["x"] = json!("NaN")),
        ("coordinate is null", |p| p["zones"][0]["rows"][0]["seats"][1]["position"]["x"] = Value::Null),
        ("no position", |p| {
            p["zones"][0]["rows"][0]["seats"][1].as_object_mut().unwrap().remove("position");
        }),
        ("nothing to sell", |p| p["zones"] = json!([])),
        ("wrong type", |p| p["zones"][0]["rows"][0]["row_number"] = json!([7])),
        ("section that looks like another", |p| {
            p["zones"][0]["name"] = json!("R\u{e4}nge");
            p["zones"][1]["name"] = json!("Ra\u{308}nge");
        }),
        ("row that looks like another", |p| {
            p["zones"][0]["rows"][0]["row_number"] = json!("\u{c4}");
            p["zones"][0]["rows"][1]["row_number"] = json!("A\u{308}");
        }),
        ("many things at once", |p| {
            p["categories"][1]["name"] = Value::Null;
            let rows = p["zones"][0]["rows"].as_array_mut().unwrap();
            rows[0]["seats"][0]["position"] = json!(5);
            rows[0]["seats"][1]["seat_number"] = json!({});
            rows[0]["seats"][2].as_object_mut().unwrap().remove("position");
            rows[1]["seats"][0]["category"] = json!("Stals");
            rows.push(json!("C"));
            p["zones"][2]["areas"] = json!(true);
        }),
        ("one thing many times", |p| {
            let at = json!({"x": 0, "y": 0});
            let seat = |n| json!({"seat_number": n, "position": at, "category": "Stals"});
            p["zones"][1]["rows"][0]["seats"] = (0..40).map(seat).collect();
            p["zones"][2]["position"] = Value::Null;
        }),
        ("wrong type of zones", |p| p["zones"] = json!({})),
        ("not an object", |p| *p = json!([1])),
        ("position as a list", |p| p["zones"][0]["rows"][0]["seats"][1]["position"] = json!([1, 2])),
        ("seat as a list", |p| p["zones"][0]["rows"][0]["seats"][1] = json!(["g2", "2", {"x": 1, "y": 1}, "Stalls"])),
        ("no categories", |p| {
            p.as_object_mut().unwrap().remove("categories");
        }),
        ("control character", |p| p["zones"][0]["name"] = json!("Par\u{7}kett")),
        ("hidden character", |p| p["zones"][0]["rows"][0]["seats"][0]["seat_guid"] = json!("g\u{202e}1")),
        ("long name", |p| p["name"] = json!("x".repeat(101))),
        ("long number", |p| p["zones"][0]["rows"][0]["seats"][0]["seat_number"] = json!("9".repeat(21))),
        ("misspelt field of ours", |p| {
            p["zones"][0]["rows"][0]["seats"][0]["x-vestibule"] = json!({"wheelChair": true});
        }),
        ("wheelchair as text", |p| {
            p["zones"][0]["rows"][0]["seats"][0]["x-vestibule"] = json!({"wheelchair": "yes"});
        }),
        ("area without capacity", |p| {
            p["zones"][0]["areas"][0]["x-vestibule"] = json!({"name": "Pit", "category": "Box"});
        }),
        ("area of no places", |p| p["zones"][2]["areas"][0]["x-vestibule"]["capacity"] = json!(0)),
        ("area of negative places", |p| p["zones"][2]["areas"][0]["x-vestibule"]["capacity"] = json!(-4)),
        ("category of an area", |p| p["zones"][2]["areas"][0]["x-vestibule"]["category"] = json!("Pit")),
        ("area twice", |p| {
            let area = p["zones"][2]["areas"][0].clone();
            p["zones"][0]["areas"].as_array_mut().unwrap().push(area);
        }),
        ("areas past counting", |p| {
            let ours = |n| json!({"x-vestibule": {"name": format!("a{n}"), "category": "Box", "capacity": 1}});
            p["zones"][2]["areas"] = (0..=AREAS_MAX).map(ours).collect();
        }),
        ("sections past counting", |p| {
            let at = json!({"x": 0, "y": 0});
            let zone = |n| {
                let guid = format!("s{n}");
                let seat = json!({"seat_guid": guid, "seat_number": "1", "position": at, "category": "Box"});
                let row = json!({"row_number": "1", "position": at, "seats": [seat]});
                json!({"name": format!("z{n}"), "position": at, "rows": [row], "areas": []})
            };
            p["zones"] = (0..=SECTIONS_MAX).map(zone).collect();
        }),
    ];
    let mut transcript = String::new();
    for (what, spoil) in table {
        let mut plan = fixture();
        spoil(&mut plan);
        let Err(problems) = read(plan.to_string().as_bytes(), &[]) else { panic!("{what} was accepted") };
        transcript += &format!("{what}\n");
        for problem in &problems.named {
            transcript += &format!("    {problem} ({})\n", problem.path);
        }
        if problems.more > 0 {
            transcript += &format!("    and {} more\n", problems.more);
        }
    }
    expect![[r#"
        category of a seat
            zone 1 (Parkett), row 1 (A), seat 3: the plan's list of categories has no "Stals" (zones[0].rows[0].seats[2].category)
        category twice
            category 2 (Stalls): there is another category "Stalls" (categories[1].name)
            zone 3, row 1, seat 1: the plan's list of categories has no "Box" (zones[2].rows[0].seats[0].category)
            zone 3, area 1: the plan's list of categories has no "Box" (zones[2].areas[0].x-vestibule.category)
        number twice
            zone 2 (Parkett), row 1 (A), seat 1 (3): zone 1 (Parkett), row 1 (A), seat 3 is called "Parkett-A-3" already (zones[1].rows[0].seats[0].seat_number)
        two roads to one label
            zone 2 (Parkett-A), row 1, seat 1 (4): zone 1 (Parkett), row 1 (A), seat 1 (1-4) is called "Parkett-A-1-4" already (zones[1].rows[0].seats[0].seat_number)
        seat without a number
            zone 1 (Parkett), row 2 (B), seat 1: the seat has no seat_number (zones[0].rows[1].seats[0].seat_number)
        absurd coordinate
            zone 1 (Parkett), row 1 (A), seat 2: x is 1e300, and should be a number between -1000000 and 1000000 (zones[0].rows[0].seats[1].position.x)
        absurd sum of coordinates
            zone 1 (Parkett), row 1 (A), seat 1: y is too far out (zones[0].rows[0].seats[0].position)
            zone 1 (Parkett), row 1 (A), seat 2: y is too far out (zones[0].rows[0].seats[1].position)
            zone 1 (Parkett), row 1 (A), seat 3: y is too far out (zones[0].rows[0].seats[2].position)
            zone 1 (Parkett), row 2 (B), seat 1: y is too far out (zones[0].rows[1].seats[0].position)
        absurd zone
            zone 2 (Parkett): y is -1000001, and should be a number between -1000000 and 1000000 (zones[1].position.y)
        coordinate as text
            zone 1 (Parkett): x is "NaN", and should be a number between -1000000 and 1000000 (zones[0].position.x)
        coordinate is null
            zone 1 (Parkett), row 1 (A), seat 2: x is nothing, and should be a number between -1000000 and 1000000 (zones[0].rows[0].seats[1].position.x)
        no position
            zone 1 (Parkett), row 1 (A), seat 2: the seat has no position (zones[0].rows[0].seats[1].position)
        nothing to sell
            the plan: has no seats and no areas on sale (zones)
        wrong type
            zone 1 (Parkett), row 1: row_number is a list, and should be a text (zones[0].rows[0].row_number)
        section that looks like another
            zone 2 (Ränge): there is another section “Ränge”: the names look the same and are spelled with other characters (zones[1].name)
        row that looks like another
            zone 1 (Parkett), row 2 (Ä): there is another row “Ä”: the names look the same and are spelled with other characters (zones[0].rows[1].row_number)
        many things at once
            category 2: the category has no name (categories[1].name)
            zone 1 (Parkett), row 3: is a text, and should be an object (zones[0].rows[2])
            zone 1 (Parkett), row 1 (A), seat 1: position is a number, and should be an object with x and y (zones[0].rows[0].seats[0].position)
            zone 1 (Parkett), row 1 (A), seat 2: seat_number is an object, and should be a text (zones[0].rows[0].seats[1].seat_number)
            zone 1 (Parkett), row 1 (A), seat 3: the seat has no position (zones[0].rows[0].seats[2].position)
            zone 1 (Parkett), row 2 (B), seat 1: the plan's list of categories has no "Stals" (zones[0].rows[1].seats[0].category)
            zone 3, row 1, seat 1: the plan's list of categories has no "Box" (zones[2].rows[0].seats[0].category)
            zone 3: areas is true or false, and should be a list (zones[2].areas)
        one thing many times
            zone 2 (Parkett), row 1 (A), seat 1 (0): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[0].category)
            zone 2 (Parkett), row 1 (A), seat 2 (1): zone 1 (Parkett), row 1 (A), seat 1 is called "Parkett-A-1" already (zones[1].rows[0].seats[1].seat_number)
            zone 2 (Parkett), row 1 (A), seat 2 (1): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[1].category)
            zone 2 (Parkett), row 1 (A), seat 3 (2): zone 1 (Parkett), row 1 (A), seat 2 is called "Parkett-A-2" already (zones[1].rows[0].seats[2].seat_number)
            zone 2 (Parkett), row 1 (A), seat 3 (2): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[2].category)
            zone 2 (Parkett), row 1 (A), seat 4 (3): zone 1 (Parkett), row 1 (A), seat 3 is called "Parkett-A-3" already (zones[1].rows[0].seats[3].seat_number)
            zone 2 (Parkett), row 1 (A), seat 4 (3): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[3].category)
            zone 2 (Parkett), row 1 (A), seat 5 (4): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[4].category)
            zone 2 (Parkett), row 1 (A), seat 6 (5): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[5].category)
            zone 2 (Parkett), row 1 (A), seat 7 (6): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[6].category)
            zone 2 (Parkett), row 1 (A), seat 8 (7): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[7].category)
            zone 2 (Parkett), row 1 (A), seat 9 (8): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[8].category)
            zone 2 (Parkett), row 1 (A), seat 10 (9): the plan's list of categories has no "Stals" (zones[1].rows[0].seats[9].category)
            zone 3: the zone has no position (zones[2].position)
            and 30 more
        wrong type of zones
            the plan: zones is an object, and should be a list (zones)
        not an object
            the plan: is a list, and should be an object (plan)
        position as a list
            zone 1 (Parkett), row 1 (A), seat 2: position is a list, and should be an object with x and y (zones[0].rows[0].seats[1].position)
        seat as a list
            zone 1 (Parkett), row 1 (A), seat 2: is a list, and should be an object (zones[0].rows[0].seats[1])
        no categories
            the plan: has no list of categories (categories)
        control character
            zone 1 (Parkett): name has a control character (U+0007) (zones[0].name)
        hidden character
            zone 1 (Parkett), row 1 (A), seat 1: seat_guid has a control character (U+202E) (zones[0].rows[0].seats[0].seat_guid)
        long name
            the plan: name is longer than 100 characters (name)
        long number
            zone 1 (Parkett), row 1 (A), seat 1 (999999999999999999999): seat_number is longer than 20 characters (zones[0].rows[0].seats[0].seat_number)
        misspelt field of ours
            zone 1 (Parkett), row 1 (A), seat 1: unknown field "wheelChair", expected one of wheelchair, companion, restrictedView, stepFree, gapAfter, keptBack (zones[0].rows[0].seats[0].x-vestibule.wheelChair)
        wheelchair as text
            zone 1 (Parkett), row 1 (A), seat 1: wheelchair is "yes", and should be true or false (zones[0].rows[0].seats[0].x-vestibule.wheelchair)
        area without capacity
            zone 1 (Parkett), area 1: capacity is nothing, and should be 1 to 1000000 (zones[0].areas[0].x-vestibule.capacity)
        area of no places
            zone 3, area 1: capacity is 0, and should be 1 to 1000000 (zones[2].areas[0].x-vestibule.capacity)
        area of negative places
            zone 3, area 1: capacity is -4, and should be 1 to 1000000 (zones[2].areas[0].x-vestibule.capacity)
        category of an area
            zone 3, area 1: the plan's list of categories has no "Pit" (zones[2].areas[0].x-vestibule.category)
        area twice
            zone 3, area 1: zone 1 (Parkett), area 2 is called "Stehplatz" already (zones[2].areas[0].x-vestibule.name)
        areas past counting
            zone 3, area 1001: there are more than 1000 areas on sale up to here (zones[2].areas[1000])
        sections past counting
            zone 10001 (z10000): there are more than 10000 sections up to here (zones[10000])
    "#]].assert_eq(&transcript);
}

#[test]
fn rejects_input_that_is_not_a_plan() {
    let texts: &[(&str, Vec<u8>)] = &[
        ("nothing", Vec::new()),
        ("no JSON", b"BEGIN:VCALENDAR".to_vec()),
        ("no UTF-8", b"{\"name\": \"\xff\xfe\"}".to_vec()),
        ("half a plan", b"{\"name\": \"x\", \"zones\": [{\"position\": {\"x\": 1, \"y\"".to_vec()),
        ("not a number", b"{\"name\": \"x\", \"zones\": [{\"position\": {\"x\": NaN}}]}".to_vec()),
        ("infinite", b"{\"name\": \"x\", \"zones\": [{\"position\": {\"x\": 1e999}}]}".to_vec()),
        ("name twice", b"{\"name\": \"x\", \"name\": \"y\"}".to_vec()),
        ("more after the plan", [fixture().to_string().as_bytes(), b"{}"].concat()),
    ];
    let mut transcript = String::new();
    for (what, text) in texts {
        transcript += &format!("{what}\n    {}\n", import(text).unwrap_err());
    }
    expect![[r#"
        nothing
            plan: EOF while parsing a value at line 1 column 0
        no JSON
            plan: expected value at line 1 column 1
        no UTF-8
            plan: is in another encoding than UTF-8: save it as UTF-8
        half a plan
            zones[0].position: EOF while parsing an object at line 1 column 49
        not a number
            zones[0].position.x: expected value at line 1 column 44
        infinite
            zones[0].position.x: number out of range at line 1 column 48
        name twice
            plan: duplicate field `name` at line 1 column 20
        more after the plan
            plan: trailing characters at line 1 column 1509
    "#]]
    .assert_eq(&transcript);
}

/// Import time is linear in the input: each case returns immediately, whereas quadratic work would take minutes.
#[test]
fn large_pathological_input_is_handled_quickly() {
    let len = 10 << 20;
    let deep = "[".repeat(len);
    let deep_inside = format!("{{\"name\": {}", "{\"a\":".repeat(len / 5));
    let ignored = format!("{{\"mystery\": {}", "[".repeat(len));
    let zone = r#"{"position":{"x":0,"y":0},"rows":[]},"#;
    let zones = format!(r#"{{"name":"n","categories":[],"zones":[{}{{}}]}}"#, zone.repeat(len / zone.len()));
    let text = format!("{{\"name\": \"{}\", \"categories\": [], \"zones\": []}}", "n".repeat(len));
    let categories = format!(r#"{{"name":"n","categories":[{}{{}}]}}"#, r#"{"name":"c"},"#.repeat(len / 13));
    let mut transcript = String::new();
    for text in [deep, deep_inside, ignored, zones, text, categories] {
        transcript += &format!("{}\n", import(text.as_bytes()).unwrap_err());
    }
    transcript += &format!("{}\n", import(&vec![b' '; PLAN_LEN_MAX + 1]).unwrap_err());
    expect![[r#"
        plan: EOF while parsing a list at line 1 column 10485760
        plan: has more than 700000 objects
        mystery: EOF while parsing a list at line 1 column 10485772
        zones[283398].position: the zone has no position
        name: name is longer than 100 characters
        plan: has more than 700000 objects
        plan: is 16777217 bytes long, more than the 16777216 allowed
    "#]]
    .assert_eq(&transcript);
}

#[test]
fn areas_can_be_supplied_separately() {
    let bare = json!({"name": "Field", "categories": [{"name": "Entry"}], "zones": []});
    let bare = bare.to_string();
    let area = |name: &str, capacity, category: &str| ExtraArea {
        name: name.to_owned(),
        capacity,
        category: category.to_owned(),
    };
    let mut transcript = String::new();
    for extra in [
        vec![area("Field", 500, "Entry")],
        vec![area("Field", 500, "Entry"), area("Field", 5, "Entry")],
        vec![area("Field", 0, "Entry")],
        vec![area("Field", 5, "VIP")],
        vec![],
    ] {
        transcript += &match import_with_areas(bare.as_bytes(), &extra) {
            Ok(map) => transcript_of_areas(&map),
            Err(error) => format!("{error}\n"),
        };
    }
    let map = import(fixture().to_string().as_bytes()).unwrap().with_area("Galerie", 7, "Box").unwrap();
    transcript += &transcript_of_areas(&map);
    transcript += &format!("{}\n", map.clone().with_area("Galerie", 7, "Box").unwrap_err());
    transcript += &format!("{}\n", map.with_area("Loge", 7, "Loge").unwrap_err());
    expect![[r#"
        Field 500 0
        areas[1].name: area 1 is called "Field" already
        areas[0].capacity: capacity is 0, and should be 1 to 1000000
        areas[0].category: the plan's list of categories has no "VIP"
        zones: has no seats and no areas on sale
        Stehplatz 40 1
        Galerie 7 1
        there is another area "Galerie"
        Loge is in a category that the map does not have: Loge
    "#]]
    .assert_eq(&transcript);
}

fn transcript_of_areas(map: &SeatMap) -> String {
    map.areas.iter().map(|area| format!("{} {} {}\n", area.name, area.capacity, area.category.0)).collect()
}

#[test]
fn an_index_agrees_with_its_map() {
    let map = import_value(&fixture()).unwrap();
    let index = SeatIndex::new(&map);
    assert_eq!(index.seat_count(), map.seat_count());
    for (id, seat) in map.seats().enumerate() {
        let id = SeatId(id as u32);
        let label = map.label(id).unwrap();
        assert_eq!(index.label(id), Some(label.as_str()));
        assert_eq!(index.seat_id(&label), Some(id));
        assert_eq!(index.category(id), Some(seat.category));
        assert_eq!(map.seat(id), Some(seat));
        let span = index.row_of(id).unwrap();
        let row = &map.sections[span.section as usize].rows[span.row as usize];
        assert_eq!(&row.seats[(id.0 - span.first.0) as usize], seat);
    }
    let beyond = SeatId(map.seat_count() as u32);
    assert_eq!((index.label(beyond), index.row_of(beyond), map.seat(beyond)), (None, None, None));
    assert_eq!(index.seat_id("Parkett-A-99"), None);
}

/// A map from the log, or one built by hand, is checked by the same rules as one from a plan.
#[test]
fn validation_rejects_invalid_seat_maps() {
    type Corruption = fn(&mut SeatMap);
    let table: &[Corruption] = &[
        |map| map.sections[0].rows[0].seats[0].category.0 = 9,
        |map| map.sections[0].rows[0].seats[0].guid = "g2".to_owned(),
        |map| map.sections[0].rows[0].seats[0].number = "2".to_owned(),
        |map| map.sections[0].rows[0].seats.clear(),
        |map| map.sections[0].rows.clear(),
        |map| map.sections[0].rows[1].name = "A".to_owned(),
        |map| map.sections[1].name = "Parkett".to_owned(),
        |map| map.sections[0].rows[0].seats[0].x = i32::MIN,
        |map| map.areas[0].capacity = crate::AREA_CAPACITY_MAX + 1,
        |map| map.areas[0].name = " ".to_owned(),
        |map| map.categories[0].color = "blue".to_owned(),
        |map| {
            map.sections.clear();
            map.areas.clear();
        },
        |map| {
            let section = &map.sections[0];
            map.sections = vec![section.clone(); SECTIONS_MAX + 1];
        },
    ];
    let good = import_value(&fixture()).unwrap();
    good.check().unwrap();
    let mut corrected = good.clone();
    corrected.sections[0].rows[0].seats[0].flags = crate::SEAT_ADDED;
    assert!(corrected.check_with_rules(crate::Rules::at(4)).is_err(), "this flag needs level 5");
    let mut transcript = String::new();
    for spoil in table {
        let mut map = good.clone();
        spoil(&mut map);
        transcript += &format!("{}\n", map.check().unwrap_err());
    }
    expect![[r#"
        Parkett-A-1 is in a category that the map does not have: 9
        there is another seat_guid "g2"
        there is another seat labelled "Parkett-A-2"
        row "Parkett-A" is empty
        section "Parkett" is empty
        there is another row "A"
        there is another section "Parkett"
        the position of "Parkett-A-1" is out of bounds
        the capacity of "Stehplatz" is out of bounds
        area " ": begins or ends with white space
        the colour of "Stalls" is out of bounds
        there are no seats and no areas
        there are more than 10000 sections
    "#]]
    .assert_eq(&transcript);
}

/// A new name must not differ from another only by invisible characters. Stored maps stay readable.
#[test]
fn new_names_with_invisible_characters_are_refused() {
    let hidden = [
        '\u{ad}',
        '\u{34f}',
        '\u{61c}',
        '\u{115f}',
        '\u{17b4}',
        '\u{180e}',
        '\u{200b}',
        '\u{200c}',
        '\u{200d}',
        '\u{202e}',
        '\u{2060}',
        '\u{3164}',
        '\u{fe0f}',
        '\u{feff}',
        '\u{ffa0}',
        '\u{fff0}',
        '\u{1bca0}',
        '\u{1d173}',
        '\u{e0001}',
        '\u{e0fff}',
    ];
    for c in hidden {
        assert_eq!(crate::check_text(&format!("Stal{c}ls"), 100), Err(crate::TextError::Control(c as u32)), "{c:?}");
    }
    for name in ["Stalls", "Çırağan", "客席", "עמודה", "ชั้น", "Ränge 1–4", "A\u{301}", "★"] {
        assert_eq!(crate::check_text(name, 100), Ok(()), "{name}");
    }
    let mut map = import_value(&fixture()).unwrap();
    map.areas[0].name = "Stal\u{ad}ls".into();
    map.check().unwrap();
}
