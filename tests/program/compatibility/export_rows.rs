//! A released program and this one each restore the release's backup, and must export the same rows from it.

use super::{EXPORTS, get};
use crate::support::released::{self, Release};
use crate::support::{Cluster, PROGRAM, vestibule};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

#[test]
#[ignore = "needs the released program: just integration"]
fn rows_equal_those_of_the_last_release() {
    compare_with(released::LAST);
}

#[test]
fn only_new_columns_at_the_end_are_compatible() {
    let released = "a,b\n1,2\n3,4";
    assert_eq!(changed_rows(released, "a,b,c\n1,2,x\n3,4,"), [""; 0]);
    assert_eq!(changed_rows(released, "a,b\n1,2\n3,4\n3,4"), ["row 3 is new: 3,4"]);
    assert_eq!(changed_rows(released, "a,b\n1,25"), ["row 1 was 1,2 and is 1,25", "row 2 is missing: 3,4"]);
}

fn compare_with(release: Release) {
    let root = tempfile::tempdir().expect("a temporary directory");
    let Some(program) = release.program(root.path()) else { return };
    let backup = release.backup(root.path());
    let [then, today] = [&program, Path::new(PROGRAM)].map(|program| exports(program, release, &backup));
    for export in ["sales", "guests", "ledger"] {
        assert!(then.iter().any(|(name, file)| name.starts_with(export) && file.lines().count() > 1), "no {export}");
    }
    let changes = then.iter().flat_map(|(name, file)| {
        let changed = changed_rows(file, today.get(name).map_or("", String::as_str));
        changed.into_iter().map(move |change| format!("{name}: {change}"))
    });
    release.assert_compatible("rows", changes.collect());
}

/// The CSV files of the recorded showtimes and of the backup's day, by export, language and showtime.
fn exports(program: &Path, release: Release, backup: &Path) -> BTreeMap<String, String> {
    let cluster = Cluster::restore_version(program, backup, "restored", 1, &[]);
    let token = cluster.token();
    let paths = release.recorded_responses().into_keys();
    let showtimes: Vec<String> =
        paths.filter_map(|path| Some(path.strip_prefix("/showtimes/")?.strip_suffix("/seats")?.to_owned())).collect();
    // The backups have no blocked seats, which must add no rows.
    let (showtime, seat) = release.recorded_responses().iter().find_map(available_seat).expect("a seat is available");
    cluster.call(&token, "POST", &format!("{showtime}/blocks"), &json!({"seats": [seat], "reason": "Sound"}));
    for showtime in &showtimes {
        // This waits for the showtime's group to elect a leader.
        cluster.call(&token, "GET", &format!("/showtimes/{showtime}/report"), &Value::Null);
    }
    let day = day_of(backup);
    let mut files = BTreeMap::new();
    for (export, path) in EXPORTS {
        let period = match export {
            "ledger" | "receipts" => format!("&from={day}&to={day}"),
            "cash-up" => format!("&day={day}"),
            _ => String::new(),
        };
        let all = showtimes.iter().map(String::as_str).collect();
        for showtime in if path.contains("SHOWTIME") { all } else { vec!["all"] } {
            for language in ["en", "de"] {
                let path = format!("{}?format=csv{period}", path.replace("SHOWTIME", showtime));
                let headers = format!("Authorization: Bearer {token}\r\nAccept-Language: {language}");
                files.extend(
                    get(&cluster, &path, &headers).map(|file| (format!("{export} {language} {showtime}"), file)),
                );
            }
        }
    }
    files
}

/// The path of the showtime and a free seat, if this response lists the seats of a showtime that has sold some.
fn available_seat((path, response): (&String, &Value)) -> Option<(String, String)> {
    let showtime = path.strip_suffix("/seats").filter(|_| response["counts"]["sold"] != 0)?;
    let (seat, _) = response["states"].as_object()?.iter().find(|(_, state)| *state == "available")?;
    Some((showtime.to_owned(), seat.clone()))
}

fn day_of(backup: &Path) -> String {
    let output = vestibule(&["ctl", "verify-backup", "--json"]).arg(backup).output().expect("the binary runs");
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let begun = jiff::Timestamp::from_millisecond(report["begunAt"].as_i64().expect("a time")).expect("a valid time");
    begun.to_string()[..10].to_owned()
}

/// The rows that differ, apart from new columns at their end. The header is row 0.
fn changed_rows(released: &str, today: &str) -> Vec<String> {
    let [released, today] = [released, today].map(|file| file.lines().collect::<Vec<_>>());
    let change = |row: usize| match (released.get(row), today.get(row)) {
        (Some(then), Some(now)) => {
            let is_same = now.strip_prefix(then).is_some_and(|rest| rest.is_empty() || rest.starts_with([',', ';']));
            (!is_same).then(|| format!("row {row} was {then} and is {now}"))
        }
        (Some(then), None) => Some(format!("row {row} is missing: {then}")),
        (None, now) => now.map(|now| format!("row {row} is new: {now}")),
    };
    (0..released.len().max(today.len())).filter_map(change).collect()
}
