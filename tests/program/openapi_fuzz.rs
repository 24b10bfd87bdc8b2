//! API fuzzing: Schemathesis generates requests from the OpenAPI document and sends them to the demo as each kind of
//! caller. No response may be a 500 or violate the document. The settings are in `openapi_fuzz.toml`, the hooks in
//! `openapi_fuzz.py`.

use crate::support::{Process, eventually, http_request, vestibule};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::net::{SocketAddr, TcpListener};
use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};
use vestibule_auth::totp;

/// A kind of API caller.
struct Caller {
    name: &'static str,
    /// Signs in, just before this caller's run. Returns `accessToken`, and what `/auth/refresh` needs if it expires soon.
    session: fn(&Demo) -> Value,
    /// Whether this caller owns the queue tickets, holds and orders in the requests. Otherwise a guest owns them.
    buys: bool,
}

const CALLERS: &[Caller] = &[
    Caller { name: "nobody", session: |_| json!({}), buys: false },
    Caller { name: "guest", session: |demo| json!({"accessToken": demo.guest()}), buys: true },
    Caller { name: "account", session: |demo| demo.account("regular"), buys: true },
    Caller { name: "program", session: |demo| json!({"accessToken": demo.api_key()["key"]}), buys: false },
    Caller { name: "door", session: |demo| demo.member("door"), buys: false },
    Caller { name: "staff", session: |demo| demo.member("staff"), buys: false },
    Caller { name: "finance", session: |demo| demo.member("finance"), buys: false },
    Caller { name: "organizer", session: |demo| demo.member("organizer"), buys: false },
    // Roles that can invite come last, because an organisation's invitations are rate-limited per hour.
    Caller { name: "admin", session: |demo| demo.member("admin"), buys: false },
    Caller { name: "operator", session: |demo| json!({"accessToken": demo.ctl_token(&["--admin"])}), buys: false },
];

/// The callers that a short run fuzzes; together they reach every handler. The others send only the OpenAPI examples.
const FUZZED: [&str; 3] = ["account", "admin", "operator"];

#[test]
#[ignore = "slow, and needs schemathesis: just nightly"]
fn nightly_responses_match_openapi_and_are_never_500() {
    if Command::new("schemathesis").arg("--version").output().is_err() {
        return vestibule_servers::skip_test("schemathesis is not on PATH");
    }
    let is_full = std::env::var("VESTIBULE_SCHEMATHESIS").is_ok_and(|form| form == "full");
    let only = std::env::var("VESTIBULE_CALLER").unwrap_or_default();
    let demo = Demo::start();
    let people = json!({"kept": demo.team_resources("kept"), "doomed": demo.team_resources("doomed")});
    let callers = CALLERS.iter().filter(|caller| caller.name.contains(&only));
    let failed: Vec<_> =
        callers.filter(|caller| !demo.fuzz_as(caller, &people, is_full)).map(|caller| caller.name).collect();
    assert!(failed.is_empty(), "schemathesis has found something as {failed:?}");
}

struct Demo {
    _process: Process,
    http: SocketAddr,
    node: String,
    /// The only target address for webhooks. It closes every connection, so that no test delivery waits for its timeout.
    webhook: SocketAddr,
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("{value} is no text")).to_owned()
}

impl Demo {
    fn start() -> Self {
        let args = ["demo", "--ephemeral", "--http", "127.0.0.1:0", "--json", "--nodes", "1"];
        let mut process = Process::start("demo", &args);
        let line: Value = serde_json::from_str(&process.first_line()).expect("one line of JSON");
        let http = text(&line["url"]).trim_start_matches("http://").parse().expect("an address");
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let webhook = listener.local_addr().expect("the listener is bound");
        std::thread::spawn(move || listener.incoming().for_each(drop));
        Self { _process: process, http, node: text(&line["nodes"][0]["grpc"]), webhook }
    }

    fn fuzz_as(&self, caller: &Caller, people: &Value, is_full: bool) -> bool {
        let session = (caller.session)(self);
        let buyer = if caller.buys { text(&session["accessToken"]) } else { self.guest() };
        let staff = self.ctl_token(&[]);
        let webhook = format!("http://{}/", self.webhook);
        // An organisation's endpoints are limited, and earlier callers have added some.
        for old in
            self.call(&staff, "GET", "/webhook-endpoints", &Value::Null)["items"].as_array().into_iter().flatten()
        {
            self.call(&staff, "DELETE", &format!("/webhook-endpoints/{}", text(&old["endpointId"])), &Value::Null);
        }
        let [kept, doomed] = [(); 2].map(|()| self.path_resources(&staff, &buyer, &webhook));
        let things = json!({"kept": kept, "doomed": doomed, "people": people, "webhook": webhook, "session": session});

        let folder = tempfile::tempdir().expect("a folder");
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/program/openapi_fuzz");
        let mut command = Command::new("schemathesis");
        command.current_dir(folder.path()).env("VESTIBULE_THINGS", things.to_string());
        command
            .env("SCHEMATHESIS_HOOKS", format!("{file}.py"))
            .env("PYTHONDONTWRITEBYTECODE", "1")
            .env("no_proxy", "*");
        command.args([
            "--config-file",
            &format!("{file}.toml"),
            "run",
            &format!("http://{}/api/v1/openapi.json", self.http),
        ]);
        command.args(if is_full {
            &["--phases", "examples,coverage,fuzzing", "--max-examples", "50"][..]
        } else if FUZZED.contains(&caller.name) {
            &["--phases", "examples,fuzzing", "--max-examples", "2", "--seed", "1"][..]
        } else {
            &["--phases", "examples"]
        });
        let output = command.output().expect("the command runs");
        println!("as {}:\n{}", caller.name, String::from_utf8_lossy(&[output.stdout, output.stderr].concat()));
        output.status.success()
    }

    /// One resource for each path parameter, keyed by parameter name.
    fn path_resources(&self, staff: &str, buyer: &str, webhook: &str) -> Value {
        let make = |token: &str, path: &str, body: Value, id: &str| text(&self.post(token, path, &body)[id]);
        let seat = |number: u32| json!({"category": "Stalls", "position": {"x": 50 * number, "y": 0}, "seat_guid": format!("A-{number}"), "seat_number": number.to_string()});
        let row =
            json!({"position": {"x": 0, "y": 0}, "row_number": "A", "seats": (1..=20).map(seat).collect::<Vec<_>>()});
        let zone = json!({"name": "Stalls", "position": {"x": 0, "y": 0}, "rows": [row]});
        let plan = json!({"name": "Hall", "categories": [{"color": "#8b1a1a", "name": "Stalls"}], "zones": [zone]});
        let hall =
            json!({"name": "Hall", "city": "London", "country": "GB", "timeZone": "Europe/London", "plan": plan});
        let venue = make(staff, "/venues", hall, "venueId");
        let event =
            make(staff, "/events", json!({"title": "Hamlet", "category": "Theatre", "city": "London"}), "eventId");
        let sales = [("passthrough", false, 1_000), ("fifo", false, 1_100), ("fifo", true, 1_200)];
        let now = jiff::Timestamp::now();
        let [showtime, line, draft] = sales.map(|(method, is_draft, hours)| {
            let body = json!({
                "eventId": event, "venueId": venue, "startsAt": format!("{:.0}", now + jiff::SignedDuration::from_hours(hours)),
                "prices": {"Stalls": {"amount": 5_000, "currency": "EUR"}}, "draft": is_draft,
                "sale": {"method": method, "opensAt": format!("{now:.0}")},
            });
            make(staff, "/showtimes", body, "showtimeId")
        });
        let tour = self.tour(staff, &event, &venue);
        let ticket = make(buyer, &format!("/showtimes/{line}/queue/entries"), Value::Null, "ticketId");
        let hold =
            |seat: &str| make(buyer, &format!("/showtimes/{showtime}/holds"), json!({"seats": [seat]}), "holdId");
        let order =
            make(buyer, "/orders", json!({"holdId": hold("Stalls-A-20"), "email": "ann@example.org"}), "orderId");
        self.post(buyer, &format!("/orders/{order}/payments"), &json!({"method": {"type": "card", "token": "tok_ok"}}));
        self.post(
            staff,
            &format!("/showtimes/{showtime}/blocks"),
            &json!({"channel": "press", "reason": "Press", "seats": ["Stalls-A-18"]}),
        );
        let endpoint =
            make(staff, "/webhook-endpoints", json!({"url": webhook, "events": ["orders.completed"]}), "endpointId");
        let passes = self.call(buyer, "GET", &format!("/orders/{order}/passes"), &Value::Null);
        let pairing = self.post(staff, &format!("/showtimes/{showtime}/scanners"), &json!({"door": "North"}));
        json!({
            "venue": venue, "event": event, "showtime": showtime, "line": line, "draft": draft, "ticket": ticket, "order": order,
            "hold": hold("Stalls-A-19"), "endpoint": endpoint, "channel": "press", "kind": "tickets", "language": "en", "sink": "mail",
            "pass": text(&passes["items"][0]["passId"]), "scanner": text(&pairing["scanner"]["scannerId"]),
            "tour": tour["tourId"], "ballot": tour["rounds"][0]["roundId"],
        })
    }

    /// Creates a tour with one date, whose first round is a ballot.
    fn tour(&self, staff: &str, event: &str, venue: &str) -> Value {
        let after = |hours| format!("{:.0}", jiff::Timestamp::now() + jiff::SignedDuration::from_hours(hours));
        let ballot = json!({"ballot": {}, "sale": {"prequeueAt": after(0), "opensAt": after(24), "beacon": null}});
        let rounds = json!([ballot, {"sale": {"opensAt": after(240)}}]);
        let tour = self.post(staff, "/tours", &json!({"eventId": event, "maxSeatsPerBuyer": 4, "rounds": rounds}));
        let date = json!({
            "eventId": event, "venueId": venue, "startsAt": after(1_300),
            "prices": {"Stalls": {"amount": 5_000, "currency": "EUR"}},
        });
        self.post(staff, &format!("/tours/{}/showtimes", text(&tour["tourId"])), &date);
        tour
    }

    /// Creates a member, an invitation, an API key, a room and an organisation. Returns their ids and the member's token.
    fn team_resources(&self, name: &str) -> Value {
        let staff = self.ctl_token(&[]);
        let member = self.invited(name, "door").0;
        let invitation =
            self.post(&staff, "/invitations", &json!({"email": format!("{name}@example.com"), "role": "door"}));
        let organisation = self.post(&self.ctl_token(&["--admin"]), "/admin/organisations", &json!({"name": name}));
        let room = self.post(&staff, "/rooms", &json!({"name": name, "returnUrls": ["https://shop.example.org/"]}));
        json!({
            "member": member["user"]["userId"], "token": member["accessToken"], "invitation": invitation["invitationId"],
            "key": self.api_key()["keyId"], "organisation": organisation["organisationId"], "room": room["roomId"],
        })
    }

    /// The session of a new account with a confirmed address.
    fn account(&self, name: &str) -> Value {
        let body = json!({"email": format!("{name}@example.org"), "password": "plums ripen in october", "name": name});
        let (session, token) = self.call_and_read_email("/account/confirm/", || self.post("", "/auth/register", &body));
        self.post(&text(&session["accessToken"]), "/auth/confirm", &token);
        session
    }

    /// The session and membership of a new account that accepted an invitation.
    fn invited(&self, name: &str, role: &str) -> (Value, Value) {
        let session = self.account(name);
        let body = json!({"email": format!("{name}@example.org"), "role": role});
        let (_, token) =
            self.call_and_read_email("/invitations/", || self.post(&self.ctl_token(&[]), "/invitations", &body));
        let membership = self.post(&text(&session["accessToken"]), "/account/memberships", &token);
        (session, membership)
    }

    /// A new member's session in the organisation.
    fn member(&self, role: &str) -> Value {
        let (session, membership) = self.invited(role, role);
        let secret = b"12345678901234567890";
        let step = jiff::Timestamp::now().as_second().unsigned_abs() / 30;
        let app = json!({"secret": totp::write_secret(secret), "code": totp::at(secret, step)});
        self.post(&text(&session["accessToken"]), "/account/authenticator", &app);
        let body = json!({"refreshToken": session["refreshToken"], "organisationId": membership["organisationId"]});
        let mut session = self.post("", "/auth/refresh", &body);
        session["organisationId"] = body["organisationId"].clone();
        session
    }

    /// An API key with all available scopes.
    fn api_key(&self) -> Value {
        let scopes =
            ["door", "scan", "counter", "orders", "money", "reports", "sales", "post", "audit", "privacy", "buyers"];
        let end = format!("{:.0}", jiff::Timestamp::now() + jiff::SignedDuration::from_hours(24));
        self.post(&self.ctl_token(&[]), "/api-keys", &json!({"name": "Shop", "scopes": scopes, "expiresAt": end}))
    }

    /// Runs a call that triggers an email. Returns its response, and a request body with the token from the emailed
    /// link under `path`.
    fn call_and_read_email(&self, path: &str, call: impl FnOnce() -> Value) -> (Value, Value) {
        let page = |at: &str| {
            http_request(self.http, &format!("GET /mailbox{at} HTTP/1.1\r\nHost: localhost"), "").replace("&#x2f;", "/")
        };
        let mails = || -> BTreeSet<String> {
            let page = page("");
            let is_end = |letter| matches!(letter, '"' | '/' | '#');
            page.split("\"/mailbox/").skip(1).flat_map(|rest| rest.split(is_end).next()).map(str::to_owned).collect()
        };
        let before = mails();
        let answer = call();
        let token = eventually("the mail has come", || {
            mails().difference(&before).find_map(|id| {
                let is_end = |letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter);
                page(&format!("/{id}")).split(path).nth(1)?.split(is_end).next().map(str::to_owned)
            })
        });
        (answer, json!({"token": token}))
    }

    fn guest(&self) -> String {
        text(&self.post("", "/auth/guest", &Value::Null)["accessToken"])
    }

    /// A token for the demo's organiser, or for an operator with `--admin`.
    fn ctl_token(&self, more: &[&str]) -> String {
        let args = [&["ctl", "token", "--nodes", &self.node], more].concat();
        let output = vestibule(&args).output().expect("the binary runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    fn post(&self, token: &str, path: &str, body: &Value) -> Value {
        self.call(token, "POST", path, body)
    }

    /// Sends a request under `/api/v1` that must succeed, retrying on 503. An empty token means no authentication.
    fn call(&self, token: &str, method: &str, path: &str, body: &Value) -> Value {
        static KEYS: AtomicU32 = AtomicU32::new(0);
        let key = KEYS.fetch_add(1, Ordering::Relaxed);
        let token = if token.is_empty() { String::new() } else { format!("\r\nAuthorization: Bearer {token}") };
        let head = format!(
            "{method} /api/v1{path} HTTP/1.1\r\nContent-Type: application/json\r\nIdempotency-Key: {key}{token}"
        );
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let answer = eventually("the demo answers", || {
            Some(http_request(self.http, &head, &body)).filter(|answer| !answer.starts_with("HTTP/1.1 503"))
        });
        assert!(answer.starts_with("HTTP/1.1 20"), "{method} {path}: {answer}");
        answer.split_once("\r\n\r\n").and_then(|(_, body)| serde_json::from_str(body).ok()).unwrap_or_default()
    }
}
