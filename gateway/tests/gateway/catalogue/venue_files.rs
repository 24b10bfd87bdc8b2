//! Importing venues from files, and selling their special seats.

use crate::support::{World, eur, venue};
use expect_test::expect;
use http::StatusCode;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The body of `POST /venues` with this plan, as scripts put it together.
fn with_plan(plan: &str) -> String {
    format!(r#"{{"name": "House", "city": "Vienna", "country": "AT", "plan": {plan}}}"#)
}

/// Third-party seating plans, with a table of expected results. They are stored outside the repository, in
/// `VESTIBULE_SHARED` or else in `../shared`.
#[tokio::test(start_paused = true)]
#[ignore = "needs the shared test data: just integration"]
async fn third_party_plans_import_as_expected() {
    let beside = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../shared");
    let cases = std::env::var_os("VESTIBULE_SHARED").map_or_else(beside, PathBuf::from).join("data/cases");
    if !cases.is_dir() {
        vestibule_servers::skip_test(format!("{} is missing", cases.display()));
        return;
    }
    let world = World::new();
    let token = world.organizer().await;
    let mut seen = Vec::new();
    let mut files: Vec<_> = std::fs::read_dir(cases).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    for file in files.iter().filter(|file| file.extension().is_some_and(|extension| extension == "json")) {
        let body = with_plan(&std::fs::read_to_string(file).unwrap());
        let answer = world.post("/venues").token(&token).body(body).send().await;
        let name = file.file_stem().unwrap().to_string_lossy();
        let body = answer.json();
        let found =
            [&body["warnings"], &body["problems"]].into_iter().flat_map(|list| list.as_array().into_iter().flatten());
        let found =
            found.map(|it| format!("\n    {}: {}", it["place"].as_str().unwrap(), it["message"].as_str().unwrap()));
        seen.push(format!("{name}: {} {}{}", answer.status.as_u16(), body["seats"], found.collect::<String>()));
    }
    expect![[r#"
        aisle-in-row: 201 4
        api-answer-with-layout: 201 2
        plan-with-byte-order-mark: 201 2
        row-whose-seats-were-deleted: 201 2
        row-without-number: 201 2
        seat-guid-twice: 201 2
        seat-status-sold: 201 3
            zone 1 (Z), row 1, seat 2: the seat's status is "sold": it is blocked
            zone 1 (Z), row 1, seat 3: the seat's status is "void": it is blocked
        seat-without-category: 201 2
            zone 1 (Loge 3), row 1, seat 2: the seat has no category: it is not for sale
        seats-listed-out-of-order: 201 5
        size-with-decimal-point: 201 2
        zone-name-decomposed: 422 null
            zone 2 (Künstlerloge): there is another section “Künstlerloge”: the names look the same and are spelled with other characters
        zone-name-persian: 201 6"#]].assert_eq(&seen.join("\n"));
}

/// Seats that the plan marks as not for sale start out blocked, and can be released like any other block.
#[tokio::test(start_paused = true)]
async fn seats_blocked_by_plan_are_not_sold() {
    let world = World::new();
    let token = world.organizer().await;
    let mut test_venue = venue();
    let rows = &mut test_venue["plan"]["zones"][0]["rows"];
    rows[0]["seats"][0]["status"] = "sold".into();
    rows[0]["seats"][1]["category"] = "".into();
    rows[1]["row_number"] = "".into();
    rows[1]["seats"][2]["x-vestibule"] = json!({"keptBack": true});
    let made = world.post("/venues").token(&token).json(test_venue).send().await.expect(StatusCode::CREATED);
    let event = json!({"title": "Hamlet", "category": "theatre", "city": "London", "performers": []});
    let event = world.post("/events").token(&token).json(event).send().await.expect(StatusCode::CREATED);
    let body = json!({
        "eventId": event["eventId"],
        "venueId": made["venueId"],
        "startsAt": "2026-12-24T19:30:00+01:00",
        "prices": {"Stalls": eur(5_000), "Circle": eur(2_500)},
        "sale": {"method": "passthrough"},
    });
    let made = world.post("/showtimes").token(&token).key("it").json(body.clone()).send().await;
    let showtime = made.expect(StatusCode::CREATED)["showtimeId"].as_str().unwrap().to_owned();
    world.post("/showtimes").token(&token).key("it").json(body).send().await.expect(StatusCode::CREATED);
    let seats = async || world.get(&format!("/showtimes/{showtime}/seats")).send().await.expect(StatusCode::OK);
    let states = seats().await["states"].clone();
    expect![[r#"{"Circle-A-1":"available","Circle-A-2":"available","Circle-A-3":"available","Circle-A-4":"available","Stalls-1":"available","Stalls-2":"available","Stalls-3":"blocked","Stalls-A-1":"blocked","Stalls-A-2":"blocked","Stalls-A-3":"available"}"#]].assert_eq(&states.to_string());
    let free = json!({"seats": ["Stalls-A-1"]});
    let path = format!("/showtimes/{showtime}/blocks/release");
    world.post(&path).token(&token).json(free).send().await.expect(StatusCode::OK);
    world.advance(Duration::from_secs(1)).await;
    assert_eq!(seats().await["states"]["Stalls-A-1"], "available");
}

#[tokio::test(start_paused = true)]
async fn all_plan_errors_are_reported_together() {
    let world = World::new();
    let token = world.organizer().await;
    let mut test_venue = venue();
    let rows = &mut test_venue["plan"]["zones"][0]["rows"];
    rows[0]["seats"][0]["category"] = "Stals".into();
    rows[1]["seats"][2]["position"] = Value::Null;
    test_venue["areas"][0]["capacity"] = 0.into();
    let problem = world.post("/venues").token(&token).json(test_venue).send().await.expect_problem(422, "invalid_plan");
    expect![[r#"
        [
          "zone 1 (Stalls), row 1 (A), seat 1: the plan's list of categories has no \"Stals\" (and 2 more)",
          "plan.zones[0].rows[0].seats[0].category",
          [
            {
              "message": "the plan's list of categories has no \"Stals\"",
              "place": "zone 1 (Stalls), row 1 (A), seat 1",
              "severity": "error"
            },
            {
              "message": "the seat has no position",
              "place": "zone 1 (Stalls), row 2 (B), seat 3",
              "severity": "error"
            },
            {
              "message": "capacity is 0, and should be 1 to 1000000",
              "place": "area 1",
              "severity": "error"
            }
          ]
        ]"#]]
    .assert_eq(&format!("{:#}", json!([problem["detail"], problem["path"], problem["problems"]])));
}

const LIST: &str = "Stadttheater, Saalplan\n\nBlock;Reihe;Platz;Kategorie;Preis in €;Hinweis\n\
    Parkett;1;1-4;A;45,50;\n;2;1-4;A;45,50;Rollstuhl\nRang;1;1;B;30,00;gesperrt\n;;2;B;30,00;\nSumme;;10;;;\n";

/// A seat list becomes a venue with two calls.
#[tokio::test(start_paused = true)]
async fn seat_list_imports_as_venue() {
    let world = World::new();
    let token = world.organizer().await;
    let preview = world.post("/venues/preview").token(&token).header("content-type", "text/csv").body(LIST.to_owned());
    let mut preview = preview.send().await.expect(StatusCode::OK);
    let plan = preview["plan"].take();
    expect![[r#"{"areas":[],"categories":[{"name":"A","price":{"amount":4550,"currency":"EUR"},"seats":8},{"name":"B","price":{"amount":3000,"currency":"EUR"},"seats":2}],"lines":{"read":4,"refused":{"count":0,"first":[]},"skipped":[{"count":1,"first":[1],"reason":"title"},{"count":1,"first":[3],"reason":"header"},{"count":1,"first":[8],"reason":"totals"},{"count":1,"first":[2],"reason":"blank"}],"total":8},"name":"Stadttheater, Saalplan","plan":null,"problems":[],"questions":[],"seats":10,"sections":[{"companion":0,"keptBack":0,"name":"Parkett","rows":[{"name":"1","seats":4},{"name":"2","seats":4}],"seats":8,"wheelchair":4},{"companion":0,"keptBack":1,"name":"Rang","rows":[{"name":"1","seats":2}],"seats":2,"wheelchair":0}]}"#]].assert_eq(&preview.to_string());
    // The form that `curl -F file=@list.csv` sends.
    let part = "Content-Disposition: form-data; name=\"file\"; filename=\"list.csv\"\r\nContent-Type: text/csv";
    let form = format!("--x\r\n{part}\r\n\r\n{LIST}\r\n--x--\r\n");
    let form = world
        .post("/venues/preview")
        .token(&token)
        .header("content-type", "multipart/form-data; boundary=x")
        .body(form);
    let problem = form.send().await.expect_problem(415, "not_a_file");
    assert!(problem["detail"].as_str().unwrap().contains("--data-binary @list.csv"));
    let made = world.post("/venues").token(&token).body(with_plan(&plan.to_string())).send().await;
    expect![[r#"201 {"areas":[],"categories":["A","B"],"seats":10,"timeZone":null,"venueId":"venue_0000000000001","version":1,"warnings":[]}"#]].assert_eq(&made.line());
}

#[tokio::test(start_paused = true)]
async fn a_preview_takes_plans_too_and_stores_nothing() {
    let world = World::new();
    let token = world.organizer().await;
    let preview = async |body: String| world.post("/venues/preview").token(&token).body(body).send().await;
    let test_venue = venue();
    let whole = preview(test_venue.to_string()).await.expect(StatusCode::OK);
    assert_eq!((&whole["plan"], &whole["seats"]), (&test_venue["plan"], &json!(10)));
    assert_eq!(whole["areas"], json!([{"name": "Standing", "capacity": 5, "category": "Circle"}]));
    let bare = preview(test_venue["plan"].to_string()).await.expect(StatusCode::OK);
    assert_eq!((&bare["plan"], &bare["sections"]), (&test_venue["plan"], &whole["sections"]));
    let mut seen = Vec::new();
    for body in
        ["", "{", "[]", "{\"plan\": 17}", "{\"plan\": {}, \"areas\": 5}", "the stalls are to the left", "PK\u{3}\u{4}"]
    {
        let answer = preview(body.to_owned()).await.expect(StatusCode::OK);
        assert_eq!(answer["plan"], Value::Null);
        seen.push(format!("{body}: {}", answer["problems"]));
    }
    expect![[r#"
        : [{"message":"the header line is missing: add one like “Section; Row; Seat; Category; Price” above the seats","place":"the file","severity":"error"}]
        {: [{"message":"EOF while parsing an object at line 1 column 1","place":"line 1, column 1","severity":"error"}]
        []: [{"message":"is a list, and should be an object","place":"the plan","severity":"error"}]
        {"plan": 17}: [{"message":"is a number, and should be an object","place":"the plan","severity":"error"}]
        {"plan": {}, "areas": 5}: [{"message":"invalid type: integer `5`, expected a sequence at line 1 column 1","place":"areas","severity":"error"}]
        the stalls are to the left: [{"message":"the header line is missing: add one like “Section; Row; Seat; Category; Price” above the seats","place":"the file","severity":"error"}]
        PK: [{"message":"is not a readable XLSX workbook: save it as XLSX or CSV, without a password","place":"the file","severity":"error"}]"#]].assert_eq(&seen.join("\n"));
    world.post("/venues/preview").body(test_venue.to_string()).send().await.expect_problem(401, "token_required");
    preview("x".repeat((16 << 20) + 1)).await.expect_problem(413, "body_too_large");
    world.post("/venues").token(&token).json(test_venue).send().await.expect(StatusCode::CREATED);
    // The id of the first venue.
    world.get("/venues/venue_0000000000001/seatmap").send().await.expect(StatusCode::OK);
}
