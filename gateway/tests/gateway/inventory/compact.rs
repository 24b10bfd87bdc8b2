//! The compact encodings of the seat map and seat states have the same content as the full ones, in far fewer bytes.

use crate::support;
use crate::support::{TestResponse, World, eur};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use flate2::read::GzDecoder;
use http::StatusCode;
use serde_json::{Value, json};
use std::io::Read;
use vestibule_engine::plan;

const MAP: &str = "application/vnd.vestibule.seatmap.compact+json";
const SEATS: &str = "application/vnd.vestibule.seats.compact+json";

/// The decoded body, and its length on the network.
fn decompress(answer: &TestResponse) -> (Value, usize) {
    assert_eq!(answer.status, StatusCode::OK);
    let mut text = Vec::new();
    match answer.header("content-encoding") {
        "gzip" => drop(GzDecoder::new(&answer.body[..]).read_to_end(&mut text).unwrap()),
        _ => text.extend_from_slice(&answer.body),
    }
    (serde_json::from_slice(&text).unwrap(), answer.body.len())
}

/// A column of the compact map: one number for each seat.
fn column(map: &Value, name: &str) -> Vec<i64> {
    let mut values = Vec::new();
    let mut value = 0;
    for item in map[name].as_array().unwrap() {
        let (step, times) = match item.as_array() {
            Some(run) => (run[0].as_i64().unwrap(), run[1].as_i64().unwrap()),
            None => (item.as_i64().unwrap(), 1),
        };
        for _ in 0..times {
            value += step;
            values.push(value);
        }
    }
    assert_eq!(values.len() as u64, map["seats"].as_u64().unwrap(), "{name}");
    values
}

/// The full map, built from the compact one, and the labels in the order of the seats.
fn full(map: &Value) -> (Value, Vec<String>) {
    let [number, x, y, category, flags] = ["number", "x", "y", "category", "flags"].map(|name| column(map, name));
    let per_unit = map["perUnit"].as_f64().unwrap();
    let mut labels = Vec::new();
    let sections = map["sections"].as_array().unwrap().iter().map(|section| {
        let rows = section["rows"].as_array().unwrap().iter().zip(section["seats"].as_array().unwrap());
        let rows = rows.map(|(row, count)| {
            let seats = (0..count.as_u64().unwrap()).map(|_| {
                let seat = labels.len();
                let odd = map["numbers"].get(seat.to_string()).map(|text| text.as_str().unwrap().to_owned());
                let label = odd.unwrap_or_else(|| number[seat].to_string());
                let id = format!("{}-{}-{label}", section["name"].as_str().unwrap(), row.as_str().unwrap());
                labels.push(id.clone());
                let names = [(1, "wheelchair"), (2, "companion"), (4, "restrictedView"), (8, "stepFree")];
                let accessibility = names.iter().filter(|(flag, _)| flags[seat] & flag != 0).map(|(_, name)| *name);
                json!({
                    "id": id,
                    "label": label,
                    "x": x[seat] as f64 / per_unit,
                    "y": y[seat] as f64 / per_unit,
                    "category": map["categories"][category[seat] as usize]["name"],
                    "accessibility": accessibility.collect::<Vec<_>>(),
                    "gapAfter": flags[seat] & 16 != 0,
                })
            });
            json!({"name": row, "seats": seats.collect::<Vec<_>>()})
        });
        json!({"name": section["name"], "rows": rows.collect::<Vec<_>>()})
    });
    let sections: Vec<Value> = sections.collect();
    let mut full = json!({"sections": sections});
    for name in ["venueId", "version", "name", "city", "country", "plan", "categories", "areas"] {
        full[name] = map[name].clone();
    }
    (full, labels)
}

/// The states in the full form, built from the compact one.
fn states(seats: &Value, labels: &[String]) -> Value {
    let bytes = STANDARD.decode(seats["states"].as_str().unwrap()).unwrap();
    let name =
        |seat: usize| ["available", "held", "sold", "blocked"][usize::from(bytes[seat / 4] >> (seat % 4 * 2) & 3)];
    labels
        .iter()
        .enumerate()
        .map(|(seat, label)| (label.clone(), name(seat).into()))
        .collect::<serde_json::Map<_, _>>()
        .into()
}

/// A venue on sale, with prices for all its categories. Returns the ids of venue and showtime.
async fn on_sale(world: &World, plan: Value) -> (String, String) {
    let token = world.organizer().await;
    let categories = plan["categories"].as_array().unwrap().iter();
    let prices: serde_json::Map<_, _> =
        categories.map(|category| (category["name"].as_str().unwrap().to_owned(), eur(5_000))).collect();
    let body = json!({"name": "Arena", "city": "London", "country": "GB", "plan": plan}).to_string();
    let venue = world.post("/venues").token(&token).body(body).send().await.expect(StatusCode::CREATED);
    let event = world.post("/events").token(&token).json(json!({"title": "Cup final"})).send().await.json();
    let body = json!({
        "eventId": event["eventId"],
        "venueId": venue["venueId"],
        "startsAt": "2026-12-24T19:30:00Z",
        "prices": prices,
        "sale": {"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"},
    });
    let showtime = world.post("/showtimes").token(&token).json(body).send().await.expect(StatusCode::CREATED);
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    (text(&venue["venueId"]), text(&showtime["showtimeId"]))
}

#[tokio::test]
async fn venue_with_60_000_seats_encodes_compactly() {
    let world = World::new();
    world.cluster.audits.store(false, std::sync::atomic::Ordering::SeqCst);
    let plan: Value = serde_json::from_str(&plan::arena(60_000).unwrap()).unwrap();
    let (venue, showtime) = on_sale(&world, plan).await;
    let map = format!("/venues/{venue}/seatmap");
    let seats = format!("/showtimes/{showtime}/seats");
    let request = async |path: &str, accept: &str| {
        decompress(&world.get(path).header("accept", accept).header("accept-encoding", "gzip, br").send().await)
    };

    let (compact_map, map_len) = request(&map, MAP).await;
    let (full_map, labels) = full(&compact_map);
    assert_eq!(full_map, world.get(&map).send().await.expect(StatusCode::OK));

    // Every third seat is taken, at random, which compresses worst.
    let mut dice = 1_u64;
    let taken = labels.iter().filter(|_| {
        dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (dice >> 33).is_multiple_of(3)
    });
    let taken: Vec<&String> = taken.collect();
    let token = world.organizer().await;
    for seats in taken.chunks(10_000) {
        let body = json!({"seats": seats, "reason": "kept for the club"});
        let blocks = format!("/showtimes/{showtime}/blocks");
        world.post(&blocks).token(&token).json(body).send().await.expect(StatusCode::OK);
    }
    // Wait until the cache has applied the block.
    while world.get(&seats).send().await.json()["counts"]["blocked"] != taken.len() {
        tokio::task::yield_now().await;
    }
    let (compact_seats, seats_len) = request(&seats, SEATS).await;
    let full_seats = world.get(&seats).send().await.expect(StatusCode::OK);
    assert_eq!(states(&compact_seats, &labels), full_seats["states"]);
    for name in ["showtimeId", "history", "sequence", "since", "counts", "areas"] {
        assert_eq!(compact_seats[name], full_seats[name], "{name}");
    }
    assert_eq!(compact_seats["counts"]["blocked"], taken.len());
    println!("map {map_len} bytes, seats {seats_len} bytes");
    assert!(map_len + seats_len < 60_000, "map {map_len} bytes, seats {seats_len} bytes");
}

#[tokio::test]
async fn irregular_venues_keep_labels_and_positions() {
    let world = World::new();
    let mut venue = support::venue();
    let rows = &mut venue["plan"]["zones"][0]["rows"];
    for (seat, number) in ["12A", "007", "9999999999"].into_iter().enumerate() {
        rows[0]["seats"][seat]["seat_number"] = number.into();
        rows[0]["seats"][seat]["position"] = json!({"x": 10.125 * seat as f64 - 5.0, "y": -0.5});
    }
    let token = world.organizer().await;
    let venue = world.post("/venues").token(&token).json(venue).send().await.expect(StatusCode::CREATED);
    let path = format!("/venues/{}/seatmap", venue["venueId"].as_str().unwrap());
    let (compact, _) = decompress(&world.get(&path).header("accept", MAP).send().await);
    assert_eq!(compact["numbers"], json!({"0": "12A", "1": "007", "2": "9999999999"}));
    assert_eq!(compact["perUnit"], 8);
    assert_eq!(full(&compact).0, world.get(&path).send().await.expect(StatusCode::OK));
}

#[tokio::test]
async fn representations_are_negotiated_and_have_distinct_etags() {
    let world = World::new();
    let theatre: Value = serde_json::from_str(&plan::theatre()).unwrap();
    let (venue, showtime) = on_sale(&world, theatre).await;
    let path = format!("/venues/{venue}/seatmap");
    let request = async |accept: &str, encoding: &str, tag: &str| {
        let call = world.get(&path).header("accept", accept).header("accept-encoding", encoding);
        call.header("if-none-match", tag).send().await
    };
    let mut tags = Vec::new();
    for (accept, media) in [("*/*", "application/json"), (MAP, MAP)] {
        for (encoding, encoded) in [("identity", ""), ("gzip", "gzip")] {
            let answer = request(accept, encoding, "\"none\"").await;
            assert_eq!((answer.status, answer.header("content-type")), (StatusCode::OK, media));
            assert_eq!(answer.header("content-encoding"), encoded);
            assert_eq!(answer.header("vary"), "Accept, Accept-Encoding");
            let tag = answer.header("etag").to_owned();
            let again = request(accept, encoding, &tag).await;
            assert_eq!((again.status, again.body.len(), again.header("etag")), (StatusCode::NOT_MODIFIED, 0, &*tag));
            assert_eq!(again.header("content-encoding"), "");
            assert!(!tags.contains(&tag), "the ETag {tag} is used for two representations");
            tags.push(tag);
        }
    }
    // Clients without these headers get plain JSON, as always.
    for path in [path, format!("/showtimes/{showtime}/seats"), format!("/showtimes/{showtime}/queue")] {
        let answer = world.get(&path).send().await;
        assert_eq!((answer.header("content-type"), answer.header("content-encoding")), ("application/json", ""));
        answer.expect(StatusCode::OK);
        let asked = world.get(&path).header("accept-encoding", "gzip").send().await;
        assert_eq!(asked.header("content-encoding"), "gzip", "{path}");
        assert!(asked.header("vary").contains("Accept-Encoding"));
        decompress(&asked);
    }
}
