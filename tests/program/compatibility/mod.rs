//! Compares the program's interfaces with the last release's snapshots in `tests/released`. `docs/compatibility.md` has
//! the rules.

mod export_rows;
mod openapi;

use crate::support::relay::Relay;
use crate::support::released::LAST;
use crate::support::{Cluster, PROGRAM, clean_report, command_line, http_request};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;

/// The exports, by name and path. `SHOWTIME` stands for an id.
const EXPORTS: [(&str, &str); 7] = [
    ("sales", "/showtimes/SHOWTIME/sales"),
    ("guests", "/showtimes/SHOWTIME/guests"),
    ("figures", "/showtimes/SHOWTIME/figures"),
    ("comparison", "/figures"),
    ("ledger", "/ledger"),
    ("receipts", "/receipts"),
    ("cash-up", "/cash-up"),
];

#[test]
fn released_flags_and_variables_are_unchanged() {
    let today = command_line::describe(Path::new(PROGRAM));
    LAST.assert_compatible("flags", command_line::breaking_changes(&LAST.lines("flags"), &today));
}

#[test]
fn flag_check_detects_removed_and_changed_flags() {
    let today = command_line::describe(Path::new(PROGRAM));
    for (line, is_compatible) in [
        ("$ node: --rebalance-freeze-minutes VALUE default 5", true),
        ("$ node: --rebalance-freeze-minutes VALUE default 6", false),
        ("$ node: --rebalance-freeze-minutes VALUE env VESTIBULE_OTHER", false),
        ("$ node: --rebalance-freeze-minutes", false),
        ("$ ctl rotate-keys: --compromised", true),
        ("$ ctl rotate-keys: --compromised VALUE", false),
        ("$ ctl rotate-keys: --removed", false),
    ] {
        let changes = command_line::breaking_changes(&BTreeSet::from([line.to_owned()]), &today);
        assert_eq!(changes.is_empty(), is_compatible, "{line}: {changes:?}");
    }
}

#[test]
fn released_openapi_is_unchanged() {
    let today = serde_json::from_str(&vestibule_gateway::openapi().expect("a document")).expect("JSON");
    LAST.assert_compatible("openapi", openapi::breaking_changes(&LAST.openapi(), &today));
}

#[test]
fn released_csv_columns_are_unchanged() {
    LAST.assert_compatible("csv", removed(&LAST.lines("csv"), &csv_columns(&Cluster::start(1, 1))));
}

/// The texts include file names and fixed cell values, which the header row does not show.
#[test]
fn released_export_texts_are_unchanged() {
    let today = export_texts();
    LAST.record_if_missing("export-texts", &today);
    LAST.assert_compatible("export-texts", removed(&LAST.lines("export-texts"), &today));
}

#[test]
fn released_metrics_are_unchanged() {
    LAST.assert_compatible("metrics", removed(&LAST.lines("metrics"), &metrics(Path::new(PROGRAM))));
}

/// Shows that each snapshot is what the released program reports. `UPDATE_EXPECT=1` writes the snapshots of a new release.
#[test]
#[ignore = "needs the released program: just nightly"]
fn nightly_snapshots_match_the_released_program() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let Some(program) = LAST.program(root.path()) else { return };
    LAST.assert_snapshot("flags", &command_line::describe(&program));
    LAST.assert_snapshot("metrics", &metrics(&program));
    let cluster = Cluster::start_version(&program, 1, 1, &[]);
    LAST.assert_snapshot("csv", &csv_columns(&cluster));
    let document = get(&cluster, "/openapi.json", "Accept: application/json").expect("a document");
    assert!(serde_json::from_str::<Value>(&document).expect("JSON") == LAST.openapi());
}

fn removed(released: &BTreeSet<String>, today: &BTreeSet<String>) -> Vec<String> {
    released.difference(today).map(|line| format!("removed or changed: {line}")).collect()
}

/// The body of an API response, or `None` if the program has no such route.
fn get(cluster: &Cluster, path: &str, headers: &str) -> Option<String> {
    let response = http_request(cluster.http_address(), &format!("GET /api/v1{path} HTTP/1.1\r\n{headers}"), "");
    let (head, body) = response.split_once("\r\n\r\n").expect("an HTTP response");
    assert!(head.starts_with("HTTP/1.1 200") || head.starts_with("HTTP/1.1 404"), "{path}: {response}");
    head.starts_with("HTTP/1.1 200").then(|| body.to_owned())
}

/// One line for the delimiter of each export in each language, and one for each column with its position.
fn csv_columns(cluster: &Cluster) -> BTreeSet<String> {
    let token = cluster.token();
    let showtime = cluster.sell(&token, &[]);
    let mut lines = BTreeSet::new();
    for (export, path) in EXPORTS {
        for language in ["en", "de"] {
            let path = format!("{}?format=csv", path.replace("SHOWTIME", &showtime));
            let headers = format!("Authorization: Bearer {token}\r\nAccept-Language: {language}");
            let Some(file) = get(cluster, &path, &headers) else { continue };
            // Every header is quoted, so the parts are: byte order mark, header, delimiter, header, and so on.
            let parts: Vec<&str> = file.lines().next().expect("a header row").split('"').collect();
            lines.insert(format!("{export} {language} delimiter {}", parts[2]));
            let columns = parts.iter().skip(1).step_by(2).zip(1..);
            lines.extend(columns.map(|(header, number)| format!("{export} {language} {number:02} {header}")));
        }
    }
    lines
}

fn export_texts() -> BTreeSet<String> {
    let files = [
        ("en", include_str!("../../../web/texts/en/export.ftl")),
        ("de", include_str!("../../../web/texts/de/export.ftl")),
    ];
    let texts = files.into_iter().flat_map(|(language, file)| file.lines().map(move |line| (language, line)));
    texts.filter(|(_, line)| line.starts_with("export-")).map(|(language, line)| format!("{language} {line}")).collect()
}

/// One line for the type of each metric, and one for each of its labels, after a small sale.
fn metrics(program: &Path) -> BTreeSet<String> {
    let cluster = Cluster::start_version(program, 3, 1, &[]);
    let showtime = cluster.sell(&cluster.token(), &["--hold-seconds", "5"]);
    let relay = Relay::start(&cluster, "");
    clean_report(cluster.start_rush(&showtime, "10", &["--abandon", "0%", "--decline", "0%"]).finish());
    let nodes = (1..=3).map(|id| cluster.metrics_address(id));
    let mut lines = BTreeSet::new();
    for address in nodes.chain([cluster.http_address()]).chain([relay.metrics]) {
        for line in http_request(address, "GET /metrics HTTP/1.1", "").lines() {
            if let Some(name_and_type) = line.strip_prefix("# TYPE ") {
                lines.insert(name_and_type.to_owned());
            } else if let Some((name, labels)) = line.split_once('{').filter(|_| line.starts_with("vestibule_")) {
                let labels = labels.split('"').step_by(2).filter_map(|label| label.strip_suffix('='));
                lines.extend(labels.map(|label| format!("{name} label {}", label.trim_start_matches(','))));
            }
        }
    }
    lines
}
