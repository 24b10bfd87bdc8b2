//! The demo as a user runs it: one process, nothing to install or configure.

use crate::support::{Cluster, Process, clean_report, eventually, group_of, http_request, vestibule};
use serde_json::Value;
use std::net::SocketAddr;

fn wait_until_ready(demo: &mut Process) -> (String, String, Value) {
    let line: Value = serde_json::from_str(&demo.first_line()).expect("one line of JSON");
    let text = |key: &str| line[key].as_str().unwrap_or_else(|| panic!("{key} in {line}")).to_owned();
    (text("url"), text("showtimeId"), line.clone())
}

fn assert_tour_has_a_tout(url: &str, token: &str) {
    let address = url.trim_start_matches("http://").parse().expect("the URL has an IP address");
    let items = |path: &str| {
        let answer = http_request(address, &format!("GET /api/v1{path} HTTP/1.1\r\nAuthorization: Bearer {token}"), "");
        let body = answer.split_once("\r\n\r\n").and_then(|(_, body)| serde_json::from_str::<Value>(body).ok());
        body.and_then(|body| body["items"].as_array().cloned()).unwrap_or_else(|| panic!("{path}: {answer}"))
    };
    let events = items("/events");
    let event = events.iter().find(|event| event["title"] == "Northern Lights Tour").expect("the demo has a tour");
    let tours = items(&format!("/events/{}/tours", event["eventId"].as_str().expect("an id")));
    let groups = items(&format!("/tours/{}/groups", tours[0]["tourId"].as_str().expect("an id")));
    assert_eq!(Vec::from_iter(groups.iter().map(|group| group["places"].as_u64())), [Some(60)]);
}

#[test]
fn rush_on_the_demo_leaves_consistent_records() {
    let mut demo =
        Process::start("demo", &["demo", "--ephemeral", "--http", "127.0.0.1:0", "--json", "--hold-seconds", "5"]);
    let (url, showtime, line) = wait_until_ready(&mut demo);
    assert_eq!(line["nodes"].as_array().map(Vec::len), Some(3));
    assert!(line["organizerToken"].as_str().is_some_and(|token| token.split('.').count() == 3));
    let data = std::path::PathBuf::from(line["nodes"][0]["data"].as_str().expect("a path"));
    assert!(data.join("wal").is_dir());

    assert_tour_has_a_tout(&url, line["organizerToken"].as_str().expect("a token"));

    let rush = Process::start(
        "rush",
        &[
            "rush",
            "--url",
            &url,
            "--showtime",
            &showtime,
            "--buyers",
            "400",
            "--concurrency",
            "60",
            "--seed",
            "7",
            "--json",
        ],
    );
    let report = clean_report(rush.finish());
    assert_eq!(report["buyers"], 400, "{report}");

    let node = line["nodes"][0]["grpc"].as_str().expect("an address");
    eventually("`ctl status` lists the demo's gateway and relay", || {
        let output = vestibule(&["ctl", "status", "--json", "--nodes", node]).output().expect("the binary runs");
        let status: Value = serde_json::from_slice(&output.stdout).ok()?;
        let is_listed = status["processes"].as_array()?.iter().map(|it| &it["role"]).eq(["gateway", "relay"]);
        (is_listed && status["email"]["relayStopped"] == false).then_some(())
    });

    demo.interrupt();
    assert!(demo.wait().success());
    assert!(!data.exists(), "a temporary directory is removed");
}

#[test]
#[ignore = "long: just long"]
fn long_demo_keeps_its_state_across_restarts() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let data = root.path().join("data");
    let args = [
        "demo",
        "--http",
        "127.0.0.1:0",
        "--json",
        "--hold-seconds",
        "5",
        "--data",
        data.to_str().expect("the path is UTF-8"),
    ];
    let mut demo = Process::start("demo", &args);
    let (url, showtime, _) = wait_until_ready(&mut demo);
    let rush = Process::start("rush", &["rush", "--url", &url, "--showtime", &showtime, "--buyers", "60", "--json"]);
    clean_report(rush.finish());
    let sold_before = sold(&url, &showtime);
    assert!(sold_before > 0);
    let get = |url: &str, path: &str| Browser::new(url).request(&format!("GET {path}"), "");
    let pdf = eventually("a ticket is in the mailbox", || {
        let page = get(&url, "/mailbox");
        page.split('"').find(|it| it.starts_with("/mailbox/") && it.ends_with(".pdf")).map(str::to_owned)
    });
    demo.interrupt();
    assert!(demo.wait().success());

    let mut demo = Process::start("demo", &args);
    let (url, same, _) = wait_until_ready(&mut demo);
    assert_eq!(same, showtime);
    let (email, name) = pdf.rsplit_once('/').expect("the path of an attachment");
    assert!(get(&url, email).contains(name), "the mailbox has kept the email and its tickets");
    assert!(get(&url, &format!("{email}/html")).contains("src=\"data:image/png"), "and the QR codes");
    assert_eq!(eventually("the seats are shown", || Some(sold(&url, &showtime))), sold_before);
    let rush = Process::start("rush", &["rush", "--url", &url, "--showtime", &showtime, "--buyers", "60", "--json"]);
    clean_report(rush.finish());
    assert!(sold(&url, &showtime) > sold_before);
    demo.interrupt();
    assert!(demo.wait().success());
}

/// A browser that is signed in to the demo.
struct Browser {
    address: SocketAddr,
    origin: String,
    cookies: String,
}

impl Browser {
    fn new(url: &str) -> Self {
        let address = url.trim_start_matches("http://").parse().expect("an address");
        Self { address, origin: url.to_owned(), cookies: String::new() }
    }

    fn sign_in(url: &str, link: &Value) -> Self {
        let browser = Self::new(url);
        let path = link.as_str().and_then(|link| link.strip_prefix(url)).expect("a sign-in link");
        let response = browser.request(&format!("POST {path}"), "key=test");
        let cookies: Vec<&str> =
            response.lines().filter_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next()).collect();
        assert!(!cookies.is_empty(), "{response}");
        Self { cookies: cookies.join("; "), ..browser }
    }

    fn request(&self, target: &str, form: &str) -> String {
        let Self { address, origin, cookies } = self;
        let head = format!(
            "{target} HTTP/1.1\r\nHost: {address}\r\nOrigin: {origin}\r\nCookie: {cookies}\r\n\
             Content-Type: application/x-www-form-urlencoded"
        );
        http_request(*address, &head, form)
    }

    /// Presses a node's button on the cluster page, retrying during elections, and checks the response's status.
    #[track_caller]
    fn press(&self, button: &str, node: u64, status: u16) -> String {
        let response = eventually("the cluster is available", || {
            let response = self.request("POST /cluster", &format!("key=test&{button}={node}"));
            (!response.starts_with("HTTP/1.1 503")).then_some(response)
        });
        assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{response}");
        response
    }

    fn wait_for_leader(&self, showtime: &str) -> u64 {
        eventually("the showtime's group has a leader", || {
            let response = self.request("GET /api/v1/admin/cluster", "");
            let cluster: Value = serde_json::from_str(response.split_once("\r\n\r\n")?.1).ok()?;
            cluster["groups"].as_array()?.iter().find(|group| group["id"] == group_of(showtime))?["leader"].as_u64()
        })
    }
}

#[test]
fn operator_kills_and_restarts_nodes() {
    let mut demo = Process::start("demo", &["demo", "--ephemeral", "--http", "127.0.0.1:0", "--json"]);
    let (url, showtime, line) = wait_until_ready(&mut demo);
    let operator = Browser::sign_in(&url, &line["adminSignInUrl"]);
    let leader = operator.wait_for_leader(&showtime);

    Browser::sign_in(&url, &line["signInUrl"]).press("kill", leader, 403);
    Browser { origin: "null".to_owned(), cookies: operator.cookies.clone(), address: operator.address }
        .press("kill", leader, 403);
    assert!(operator.press("kill", 9, 409).contains("no node 9"));

    // The second press of a double click changes nothing.
    operator.press("kill", leader, 303);
    operator.press("kill", leader, 303);
    let successor = operator.wait_for_leader(&showtime);
    assert_ne!(successor, leader);
    let page = operator.press("kill", successor, 409);
    assert!(page.contains("would lose quorum"), "{page}");
    assert!(page.contains(&format!(r#"name="restart" value="{leader}""#)), "{page}");

    // A failed restart can be repeated. This one fails because the data directory is a file.
    let data = line["nodes"][leader as usize - 1]["data"].as_str().expect("a path");
    let moved = format!("{data}.moved");
    std::fs::rename(data, &moved).and_then(|()| std::fs::write(data, "")).expect("the data can be moved");
    assert!(operator.press("restart", leader, 409).contains("cannot start"));
    std::fs::remove_file(data).and_then(|()| std::fs::rename(&moved, data)).expect("the data can be moved back");
    operator.press("restart", leader, 303);
    operator.press("restart", leader, 303);

    // The next election needs the restarted node's vote.
    operator.press("kill", successor, 303);
    assert_ne!(operator.wait_for_leader(&showtime), successor);

    demo.interrupt();
    assert!(demo.wait().success(), "Ctrl-C works while a node is down");
}

fn sold(url: &str, showtime: &str) -> u64 {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let settings = vestibule_client::Settings::default();
        let client = vestibule_client::Client::new([url], settings, 1).expect("a client");
        client.seats(&showtime.into(), None).await.expect("the seats are shown").counts.sold.into()
    })
}

/// `cargo run` needs a default binary. This test only reads files, because another build would take minutes.
#[test]
fn readme_run_command_selects_the_binary() {
    let read = |file: &str| std::fs::read_to_string(file).expect("the file is there");
    assert!(read("README.md").contains("\ncargo run  "));
    assert!(read("Cargo.toml").contains("\ndefault-run = \"vestibule\"\n"));
}

#[test]
fn version_and_status_show_the_commit() {
    let version = env!("VESTIBULE_VERSION");
    assert!(version.starts_with(env!("CARGO_PKG_VERSION")));
    assert!(version.contains('+') || !std::path::Path::new(".git").exists(), "{version}");
    let printed = vestibule(&["--version"]).output().expect("the binary runs").stdout;
    assert_eq!(String::from_utf8_lossy(&printed), format!("vestibule {version}\n"));
    let cluster = Cluster::start(1, 0);
    let report = eventually("the node reports", || cluster.status().pop());
    assert_eq!(report["version"], version);
}

#[test]
fn invalid_arguments_are_reported() {
    let cases: [(&[&str], &str); 6] = [
        (
            &["demo", "--ephemeral", "--plan", "/nonexistent/plan.json", "--http", "127.0.0.1:0"],
            "/nonexistent/plan.json",
        ),
        (&["demo", "--nodes", "0"], "--nodes"),
        (&["plan", "check", "Cargo.toml"], "Cargo.toml"),
        (&["node", "--id", "1", "--listen", "127.0.0.1:0", "--data", "/tmp/x", "--peers", "1=a"], "id=host:port"),
        (&["rush", "--url", "ftp://nowhere", "--showtime", "showtime_1"], "ftp"),
        (&["rush", "--url", "http://127.0.0.1:1", "--showtime", "showtime_1", "--abandon", "110%"], "110%"),
    ];
    for (args, named) in cases {
        let output = vestibule(args).output().expect("the binary runs");
        let says = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success(), "{args:?}");
        assert!(says.contains(named), "{args:?} says {says}");
    }
}

#[test]
fn seating_plans_are_generated_and_validated() {
    let root = tempfile::tempdir().expect("a temporary directory");
    for (args, seats) in [(vec!["plan", "theatre"], 1_204), (vec!["plan", "arena", "--seats", "20000"], 20_000)] {
        let made = vestibule(&args).output().expect("the binary runs");
        let file = root.path().join("plan.json");
        std::fs::write(&file, &made.stdout).expect("files can be written");
        let checked =
            vestibule(&["plan", "check", file.to_str().expect("the path is UTF-8")]).output().expect("the binary runs");
        let says = String::from_utf8_lossy(&checked.stdout);
        assert!(says.contains(&format!("{seats} seats")), "{says}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn client_uses_oauth_and_live_streams_of_the_demo() {
    use futures::StreamExt;
    use vestibule_client::bodies::showtimes::ShowtimeOrDraft;
    use vestibule_client::bodies::teams::ApiKeyInput;
    use vestibule_client::{Client, Settings, ShowtimeId, Token, endpoints};

    let mut demo = Process::start("demo", &["demo", "--ephemeral", "--http", "127.0.0.1:0", "--json", "--nodes", "1"]);
    let (url, showtime, line) = wait_until_ready(&mut demo);
    let client = Client::new([&url], Settings::default(), 1).expect("a URL");
    let showtime = ShowtimeId(showtime);
    let organiser = Token::new(line["organizerToken"].as_str().expect("a token"));
    assert_eq!(client.call(&endpoints::GET_ISSUER, ()).await.expect("discovery").0["issuer"], url);

    let found = client.call(&endpoints::GET_SHOWTIME, &showtime).await.expect("the showtime");
    let ShowtimeOrDraft::Showtime(found) = found else { panic!("the showtime is published") };
    let new = ApiKeyInput {
        name: "Shop".to_owned(),
        scopes: vec!["shows".to_owned()],
        expires_at: found.starts_at,
        ..ApiKeyInput::default()
    };
    let add = client.call(&endpoints::ADD_API_KEY, ()).json(&new).token(&organiser).key(&client.new_key());
    let key = add.await.expect("a key");
    let secret = key.key.expect("its secret");
    let form = [("client_id", &*key.key_id), ("client_secret", secret.as_str()), ("grant_type", "client_credentials")];
    let granted = client.call(&endpoints::EXCHANGE_CODE, ()).form(form).await;
    let token = Token::new(granted.expect("a grant").0["access_token"].as_str().expect("a token"));
    let own = client.call(&endpoints::LIST_SHOWTIMES, ()).token(&token).await.expect("the showtimes");
    assert!(own.items.iter().any(|it| it.showtime.showtime_id == showtime));

    let mut queue = client.watch_queue(&showtime, None).await.expect("a stream");
    queue.next().await.expect("a status").expect("a valid status");
    let mut seats = client.watch_seats(&showtime, None, None).await.expect("a stream");
    let snapshot = seats.next().await.expect("a snapshot").expect("a valid snapshot");
    assert!(snapshot.since.is_none() && snapshot.states.is_some() && snapshot.counts.available > 0);
    let unknown = client.watch_seats(&ShowtimeId::from("nonsense"), None, None).await;
    assert_eq!(unknown.expect_err("no such showtime").code(), Some("no_such_showtime"));
}
