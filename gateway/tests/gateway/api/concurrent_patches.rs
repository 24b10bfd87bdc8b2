//! Concurrent changes to different fields all hold, at every `PATCH` of the OpenAPI document.

use crate::support::World;
use crate::support::checkout::hold;
use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use crate::support::openapi_validation::DOCUMENT;
use crate::support::performance::{Performance, seat};
use crate::support::shop::text;
use crate::support::tour::Tour;
use crate::support::{TestResponse, eur};
use futures::future::join_all;
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_cluster::seams::IdSource;

/// Queries take no time and commands take this long, so concurrent requests all read before any of them writes.
const COMMAND_LATENCY: Duration = Duration::from_millis(100);

/// A resource, and changes to different fields of it.
struct Sample {
    url: String,
    token: String,
    changes: Vec<Value>,
    /// Parts of the resource after all changes. Unless a sample says otherwise, these are the changes themselves.
    expected: Vec<Value>,
}

impl Sample {
    async fn call(&self, world: &World, method: &str, body: Option<&Value>) -> TestResponse {
        let key = world.ids.draw().to_string();
        let call = world.plain(method, &format!("/api/v1{}", self.url)).token(&self.token).key(&key);
        match body {
            Some(body) => call.json(body.clone()).send().await,
            None => call.send().await,
        }
    }

    async fn read(&self, world: &World) -> Value {
        self.call(world, "GET", None).await.expect(http::StatusCode::OK)
    }

    /// Sends the changes at once, through two gateways. Returns what was refused or lost.
    async fn race(&self, world: &World) -> Vec<String> {
        let before = self.read(world).await;
        assert!(!self.expected.iter().any(|it| has_part(&before, it)), "{}: a change changes nothing", self.url);
        let other = world.another_gateway();
        // Otherwise the second gateway might first have to fill its caches.
        self.read(&other).await;
        *world.cluster.latency.lock() = COMMAND_LATENCY;
        let requests = self.changes.iter().zip([world, &other].into_iter().cycle());
        let responses = join_all(requests.map(|(body, gateway)| self.call(gateway, "PATCH", Some(body)))).await;
        *world.cluster.latency.lock() = Duration::ZERO;

        let refused = self.changes.iter().zip(&responses).filter(|(_, response)| !response.status.is_success());
        let refused = refused.map(|(body, response)| format!("{body} was refused: {}", response.json()));
        let after = self.read(&world.another_gateway()).await;
        let lost = self.expected.iter().filter(|it| !has_part(&after, it));
        refused.chain(lost.map(|it| format!("{it} was lost: {after}"))).collect()
    }
}

fn has_part(whole: &Value, part: &Value) -> bool {
    match (whole, part) {
        (_, Value::Object(fields)) => fields.iter().all(|(name, value)| has_part(&whole[name], value)),
        (Value::Array(all), Value::Array(items)) => {
            all.len() == items.len() && all.iter().zip(items).all(|(whole, part)| has_part(whole, part))
        }
        _ => whole == part,
    }
}

/// Each field as a change of its own.
fn each(fields: Value) -> Vec<Value> {
    fields.as_object().unwrap().iter().map(|(name, value)| json!({name: value})).collect()
}

/// Creates the resource at `path`. A new `PATCH` with more than one field needs an arm here.
async fn sample(it: &Performance, path: &str) -> Option<Sample> {
    let world = &it.world;
    let mut token = world.organizer().await;
    let mut url = path
        .replace("{showtime}", &it.sales[0])
        .replace("{event}", &text(&it.body["eventId"]))
        .replace("{venue}", &text(&it.body["venueId"]));
    let mut expected = None;
    let mut create = async |route: &str, body: Value, id: &str| {
        let collection = path.rsplit_once('/').unwrap().0;
        url = format!("{collection}/{}", text(&it.ok(route, body).await[id]));
    };
    let changes = match path {
        "/account" => {
            // Registering needs a relay for emails.
            let mut fixture = RelayFixture::without_relay_in(world).await;
            fixture.start_relay("").await;
            token = fixture.world.register("", "ann@example.org", PASSWORD).await.token;
            fixture.kill_relay().await;
            each(json!({"name": "Ann Other", "language": "de", "reminders": false, "messages": false}))
        }
        "/admin/organisations/{organisation}" => {
            token = world.gateway.admin_token().await.unwrap();
            let id = world.gateway.organizer_token("Opera").await.unwrap().organisation;
            url = format!("/admin/organisations/{id}");
            each(json!({"name": "New Opera", "closed": true}))
        }
        "/counter-holds/{hold}" | "/holds/{hold}" => {
            let seats = json!({"seats": ["Stalls-A-1", "Stalls-A-2"]});
            if path == "/holds/{hold}" {
                let (guest, held) = hold(world, &it.sales[0], seats).await;
                token = guest;
                url = format!("/holds/{}", text(&held.json()["holdId"]));
            } else {
                create("POST ~/counter-holds", seats, "holdId").await;
            }
            expected = Some(json!({"seats": [{"id": "Stalls-A-2"}, {"id": "Stalls-A-3"}]}));
            each(json!({"add": seat(3), "remove": seat(1)}))
        }
        "/counter-settings" => each(json!({"limit": 200, "reductionLimit": 20})),
        "/events/{event}" => each(json!({"title": "Macbeth", "description": "Short.", "performers": ["Ann"]})),
        "/events/{event}/facts" => each(json!({"ageMin": 12, "doorsMinutes": 45, "lengthMinutes": 150})),
        "/mails/{kind}/{language}" => {
            url = "/mails/tickets/en".to_owned();
            each(json!({"subject": "Your seats", "text": "See you soon."}))
        }
        "/orders/{order}" => {
            url = format!("/orders/{}", it.sell(seat(1)).await.0);
            each(json!({"email": "ann@example.org", "name": "Ann Other"}))
        }
        "/rooms/{room}" => {
            create("POST /rooms", json!({"name": "Shop", "returnUrls": ["https://shop.example"]}), "roomId").await;
            let mut changes = each(json!({"name": "Sale", "sessionTotalSeconds": 36_000, "autoAdmit": false}));
            changes.push(json!({"admission": {"ratePerMinute": 40}}));
            changes.push(json!({"admission": {"sessionSeconds": 9_000}}));
            changes
        }
        "/seller" => each(json!({"email": "box@theatre.example", "phone": "0123", "timeZone": "Europe/Berlin"})),
        "/showtimes/{showtime}" => {
            create("POST /showtimes", json!({"draft": true}), "showtimeId").await;
            each(json!({"venueId": it.body["venueId"], "eventId": it.body["eventId"], "sale": {"holdSeconds": 77}}))
        }
        "/showtimes/{showtime}/areas" => {
            expected = Some(json!({"items": [{"capacity": 20, "keptBack": 3}]}));
            vec![json!({"area": "Standing", "capacity": 20}), json!({"area": "Standing", "keptBack": 3})]
        }
        "/showtimes/{showtime}/entry" => each(json!({"admits": "invited", "proofOfWork": true})),
        "/showtimes/{showtime}/pass-terms" => {
            it.ok("PATCH ~/pass-terms", json!({"transfers": "never"})).await;
            each(json!({"checkNames": true, "codeHours": 24}))
        }
        "/showtimes/{showtime}/prices" => {
            vec![json!({"prices": {"Stalls": eur(6_000)}}), json!({"prices": {"Circle": eur(3_000)}})]
        }
        "/showtimes/{showtime}/returns" => {
            it.ok("PATCH ~/returns", json!({"until": "2026-12-20T00:00:00Z"})).await;
            each(json!({"until": "2026-12-21T00:00:00Z", "onlyWithWaitlist": true}))
        }
        "/showtimes/{showtime}/sale" => each(json!({
            "holdSeconds": 77, "limitByAddress": false, "waitlist": true, "admission": {"maxActive": 9},
        })),
        "/showtimes/{showtime}/shared-code" => {
            it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
            it.ok("PATCH ~/shared-code", json!({"code": "FRIENDS"})).await;
            each(json!({"code": "MEMBERS", "maxOrders": 5}))
        }
        "/showtimes/{showtime}/tax" => {
            it.ok("PATCH ~/tax", json!({"rate": "7"})).await;
            each(json!({"rate": "19", "exemptionNote": "Charity"}))
        }
        "/showtimes/{showtime}/transfer" => {
            it.ok("PATCH /seller", json!({"accountHolder": "Theatre", "iban": "DE89370400440532013000"})).await;
            it.ok("PATCH ~/transfer", json!({"days": 7, "until": "2026-12-20T00:00:00Z"})).await;
            each(json!({"days": 10, "until": "2026-12-21T00:00:00Z"}))
        }
        "/showtimes/{showtime}/waitlist" => {
            it.ok("PATCH ~/sale", json!({"waitlist": true})).await;
            each(json!({"offerSeconds": 7_777, "openEarly": true}))
        }
        "/tours/{tour}" => {
            url = format!("/tours/{}", Tour::open(world).await.id);
            each(json!({"limitByAddress": false, "maxSeatsPerBuyer": 6}))
        }
        "/tours/{tour}/rounds/{showtime}" => {
            let tour = Tour::open(world).await;
            url = format!("/tours/{}/rounds/{}", tour.id, tour.rounds[0]);
            each(json!({"name": "Fans", "cap": {"percent": 20}}))
        }
        "/venues/{venue}" => each(json!({"name": "Globe", "address": "1 Bankside", "timeZone": "Europe/Dublin"})),
        "/webhook-endpoints/{endpoint}" => {
            let endpoint = json!({"url": "https://shop.example/old", "events": ["*"]});
            create("POST /webhook-endpoints", endpoint, "endpointId").await;
            each(json!({"url": "https://shop.example/new", "events": ["orders.*"], "enabled": false}))
        }
        _ => return None,
    };
    let expected = expected.map_or_else(|| changes.clone(), |it| vec![it]);
    Some(Sample { url, token, changes, expected })
}

/// The number of fields in the body of an operation.
fn field_count(operation: &Value) -> usize {
    let schema = &operation["requestBody"]["content"]["application/json"]["schema"];
    let schema = schema["$ref"].as_str().map_or(schema, |it| DOCUMENT.pointer(&it[1..]).unwrap());
    schema["properties"].as_object().unwrap_or_else(|| panic!("no fields in {schema}")).len()
}

#[tokio::test(start_paused = true)]
async fn concurrent_changes_to_different_fields_all_hold() {
    let mut failures = Vec::new();
    let mut raced = 0;
    for (path, item) in DOCUMENT["paths"].as_object().unwrap() {
        let Some(operation) = item.get("patch") else { continue };
        let it = Performance::open(World::new()).await;
        match Box::pin(sample(&it, path.strip_prefix("/api/v1").unwrap())).await {
            Some(sample) => {
                assert!(sample.changes.len() >= 2, "{path} needs two changes");
                failures.extend(sample.race(&it.world).await.iter().map(|it| format!("{path}: {it}")));
                raced += 1;
            }
            None if field_count(operation) > 1 => failures.push(format!("{path} has no sample")),
            None => {}
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(raced > 20, "only {raced} routes were found");
}

/// Shows that the race exposes a handler that reads, changes and writes everything back. This one must do so while the
/// engine is at level 6.
#[tokio::test(start_paused = true)]
async fn race_exposes_read_change_write() {
    let it = Performance::open(World::at_level(6)).await;
    let sample = Box::pin(sample(&it, "/account")).await.unwrap();
    let failures = sample.race(&it.world).await;
    assert_eq!(failures.len(), sample.changes.len() - 1, "{failures:?}");
    assert!(failures.iter().all(|it| it.contains("was lost")), "{failures:?}");
}
