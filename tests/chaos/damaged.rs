//! Disk corruption: flips one byte in each kind of file on one node.

use crate::buyers::Crowd;
use crate::support::{Cluster, Origin, eventually, files, vestibule};
use crate::{repetitions, run_serially};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The node whose files are damaged.
const VICTIM: usize = 2;

/// The required outcome of corrupting a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Expected {
    /// The node reports the file and refuses to start.
    Refused,
    /// No data is lost: the node starts and catches up.
    Repaired,
    /// Either outcome, depending on the byte.
    Either,
}

/// Classifies a file by its path in the data directory.
fn kind(path: &Path) -> (&'static str, Expected) {
    let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
    let is_under = |directory: &str| path.starts_with(directory);
    match name {
        "identity" => ("identity", Expected::Refused),
        "lock" => ("lock", Expected::Repaired),
        // The manifest has two slots, and one is enough.
        "manifest" => ("manifest", Expected::Either),
        "spare" | "ballast" => ("reserve", Expected::Repaired),
        // This file records how recent the peers' data is. It can be rebuilt from their reports.
        "seen" => ("seen", Expected::Repaired),
        _ if name.ends_with(".used") => ("reserve", Expected::Repaired),
        _ if name.ends_with(".wal") => ("segment", Expected::Refused),
        _ if is_under("checkpoint") => ("checkpoint", Expected::Repaired),
        _ => panic!("{} is of no kind that this test knows", path.display()),
    }
}

/// The offsets to corrupt in a file, each with its expected outcome. Prefers non-zero bytes.
fn corruption_offsets(expected: Expected, bytes: &[u8], count: usize) -> Vec<(usize, Expected)> {
    if bytes.is_empty() {
        // A lock file is empty, and its content is never read.
        return vec![(0, expected)];
    }
    let mut used: Vec<usize> = (0..bytes.len()).filter(|at| bytes[*at] != 0).collect();
    if used.is_empty() {
        used.push(bytes.len() / 2);
    }
    let used = used.iter().copied().step_by((used.len() / count).max(1)).take(count);
    used.map(|at| (at, expected)).collect()
}

/// The offsets to corrupt in a log segment: in its first page, and in its first, a middle and its last frame.
fn segment_corruption_offsets(bytes: &[u8], is_newest: bool) -> Vec<(usize, Expected)> {
    let frames = frames(bytes);
    // The rest of the header's page is unused.
    let mut offsets = vec![(20, Expected::Refused), (2_048, Expected::Repaired)];
    if let (Some(first), Some(last)) = (frames.first(), frames.last()) {
        // Damage to the very last frame looks like a write that a power cut interrupted.
        let of_last = if is_newest { Expected::Either } else { Expected::Refused };
        offsets.extend([(*first, Expected::Refused), (frames[frames.len() / 2], Expected::Refused), (*last, of_last)]);
    }
    offsets
}

/// The offsets of a segment's frame bodies. In a recycled segment, stale frames after the last one carry another
/// segment's number.
fn frames(bytes: &[u8]) -> Vec<usize> {
    const PAGE_LEN: usize = 4_096;
    const HEADER_LEN: usize = 32;
    let number = &bytes[48..56];
    let mut frames = Vec::new();
    let mut at = PAGE_LEN;
    while let Some(header) = bytes.get(at..at + HEADER_LEN).filter(|header| &header[8..16] == number) {
        frames.push(at + HEADER_LEN);
        at += HEADER_LEN + u32::from_le_bytes(header[24..28].try_into().expect("four bytes")) as usize;
    }
    frames
}

fn flip_byte(file: &Path, at: usize) {
    let mut bytes = std::fs::read(file).expect("the file is readable");
    if at == bytes.len() {
        bytes.push(0);
    }
    bytes[at] ^= 0x20;
    std::fs::write(file, &bytes).expect("the file can be written");
}

/// Removes quarantined checkpoints, as the node itself does later. The node refuses to start if there are three.
fn remove_quarantined(data: &Path) {
    for entry in std::fs::read_dir(data)
        .expect("the data directory exists")
        .map(|entry| entry.expect("the directory entry is readable"))
    {
        if entry.file_name().to_string_lossy().starts_with("checkpoint.broken.") {
            std::fs::remove_dir_all(entry.path()).expect("the path can be removed");
        }
    }
}

/// Starts the victim after `what` was corrupted. Returns its log: `Ok` if it catches up, `Err` if it exits.
fn start(cluster: &mut Cluster, what: &str) -> Result<String, String> {
    let targets = cluster.applied_indexes();
    let log = cluster.node_log(VICTIM);
    let before = std::fs::read_to_string(&log).unwrap_or_default().len();
    cluster.start_node(VICTIM);
    eventually(&format!("the node catches up or refuses to start, {what} being flipped"), || {
        let is_running = cluster.node(VICTIM).is_running();
        let says = || std::fs::read_to_string(&log).expect("there is a log")[before..].to_owned();
        match is_running {
            false => Some(Err(says())),
            true => cluster.has_reached(VICTIM, &targets).then(|| Ok(says())),
        }
    })
}

/// The segments of the log, oldest first.
fn segments(data: &Path) -> impl DoubleEndedIterator<Item = PathBuf> {
    files(data).into_iter().filter(|file| file.extension().is_some_and(|extension| extension == "wal"))
}

fn newest_segment(data: &Path) -> PathBuf {
    segments(data).next_back().expect("there is a segment")
}

/// The report of `ctl verify-data` on the victim's data, if it finds damage.
fn damage_report(cluster: &Cluster) -> Option<String> {
    let output = vestibule(&["ctl", "verify-data"]).arg(cluster.node_data(VICTIM)).output().expect("the binary runs");
    let report = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success() || report.contains("DAMAGE"), "the data was not checked: {output:?}");
    (!output.status.success()).then_some(report)
}

#[test]
fn corrupt_file_is_reported_or_repaired() {
    let _turn = run_serially();
    let mut cluster = Cluster::without_nodes(3, 2, &["--segment-mib", "4", "--ballast-mib", "1"]);
    cluster.log_nodes("warn");
    (1..=3).for_each(|id| cluster.start_node(id));
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(12_000, 40_000));
    let crowd = Crowd::start(&cluster, &showtime);
    crowd.wait_for_responses(100);
    cluster.wait_until_caught_up(VICTIM);
    cluster.kill_node(VICTIM);

    let data = cluster.node_data(VICTIM);
    let mut seen: BTreeMap<&str, (usize, usize, usize)> = BTreeMap::new();
    for file in files(&data) {
        let path = file.strip_prefix(&data).expect("the file is inside the data directory").to_owned();
        let (kind, expected) = kind(&path);
        let (tried, ..) = *seen.entry(kind).or_default();
        if tried >= repetitions(1, usize::MAX) {
            continue;
        }
        for nth in 0.. {
            // Starting the node may have changed or removed the file, for example by using a spare segment.
            let Ok(bytes) = std::fs::read(&file) else { break };
            let offsets = match kind {
                "segment" => segment_corruption_offsets(&bytes, file == newest_segment(&data)),
                _ => corruption_offsets(expected, &bytes, repetitions(1, 4)),
            };
            let Some(&(at, expected)) = offsets.get(nth) else { break };
            flip_byte(&file, at);
            let damage = damage_report(&cluster);
            let (_, refused, made_good) = seen.get_mut(kind).expect("the file kind has an entry");
            match start(&mut cluster, &format!("byte {at} of {}", path.display())) {
                Ok(says) => {
                    assert_ne!(expected, Expected::Refused, "byte {at} of {} was not noticed", path.display());
                    // Corruption may be repaired, but never silently. `verify-data` finds nothing if the byte is never
                    // read, or if sled falls back to an older checkpoint, which the log brings up to date.
                    let is_named = says.contains(kind);
                    assert!(
                        damage.is_none() || is_named,
                        "byte {at} of {} was repaired silently: {damage:?}\n{says}",
                        path.display()
                    );
                    *made_good += 1;
                    crowd.wait_for_responses(5);
                    cluster.kill_node(VICTIM);
                    remove_quarantined(&data);
                }
                Err(says) => {
                    assert_ne!(expected, Expected::Repaired, "byte {at} of {}: {says}", path.display());
                    let name = path.file_name().and_then(|name| name.to_str()).expect("text");
                    assert!(says.contains(name), "byte {at} of {}: {says}", path.display());
                    assert!(damage.is_some(), "byte {at} of {} passes verify-data", path.display());
                    *refused += 1;
                    flip_byte(&file, at);
                    // The other nodes keep serving.
                    crowd.wait_for_responses(5);
                }
            }
        }
        seen.get_mut(kind).expect("the file kind has an entry").0 += 1;
    }
    eprintln!("(files, refused, made good) by kind: {seen:?}");
    let kinds = ["checkpoint", "identity", "lock", "manifest", "reserve", "segment"];
    assert!(kinds.iter().all(|kind| seen.get(kind).is_some_and(|(_, refused, good)| refused + good > 0)), "{seen:?}");

    // A node whose log stays damaged is replaced by another one, which gets everything from its peers.
    let segment = segments(&data).next().expect("there is a segment");
    flip_byte(&segment, 4096 + 200);
    assert!(start(&mut cluster, "a byte of the log").is_err());
    let id = cluster.start_another(Origin::Joins);
    eventually("the node is known", || cluster.status().iter().any(|node| node["node"] == id).then_some(()));
    let removed = cluster.ctl(&["remove-node", &VICTIM.to_string(), "--timeout-seconds", "100"]).output();
    let removed = removed.expect("the binary runs");
    assert!(removed.status.success(), "{}", String::from_utf8_lossy(&removed.stderr));
    cluster.wait_until_caught_up(id);
    let leader = cluster.leader(0);
    if leader != id {
        // With one more node down, quorum depends on the new node.
        let other = if leader == 1 { 3 } else { 1 };
        cluster.kill_node(other);
    }
    crowd.wait_for_responses(20);
    crowd.finish().check(&cluster);
}
