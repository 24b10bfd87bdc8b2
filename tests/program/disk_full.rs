//! Nodes with full disks transfer their leaderships, refuse new commands, and recover when space is freed.

use crate::support::{Cluster, clean_report, eventually};
use std::path::{Path, PathBuf};
use std::process::Command;
use vestibule_client::{Client, HoldRequest, IdempotencyKey, Settings};

/// A small file system in memory, unmounted at the end.
struct Tmpfs(PathBuf);

impl Tmpfs {
    /// `None` where mounting is not allowed.
    fn mount(path: PathBuf, mib: u32) -> Option<Self> {
        std::fs::create_dir_all(&path).expect("directories can be made");
        let size = format!("size={mib}m");
        let mounted = Command::new("mount").args(["-t", "tmpfs", "-o", &size, "tmpfs"]).arg(&path).output();
        mounted.is_ok_and(|output| output.status.success()).then_some(Self(path))
    }

    /// Fills the file system.
    fn fill(&self) {
        let filler = self.0.join("filler");
        // `dd` fails once the disk is full, as intended.
        let _ = Command::new("dd").args(["if=/dev/zero", "bs=64k", "status=none"]).arg(dd_output_arg(&filler)).status();
        assert!(filler.exists(), "there is no filler");
    }

    /// Fills any space that has been freed since.
    fn refill(&self) {
        let more = self.0.join("more");
        let mut command = Command::new("dd");
        command.args(["if=/dev/zero", "bs=4k", "status=none", "oflag=append", "conv=notrunc"]);
        // `dd` fails once the disk is full, as intended.
        let _ = command.arg(dd_output_arg(&more)).status();
    }

    /// Frees the space that [`refill`](Self::refill) used, if any.
    fn undo_refill(&self) {
        let removed = std::fs::remove_file(self.0.join("more"));
        let is_gone = removed.as_ref().map_or_else(|error| error.kind() == std::io::ErrorKind::NotFound, |()| true);
        assert!(is_gone, "{removed:?}");
    }

    /// Frees at least 4 MiB: the node may have used its ballast's space before the disk was refilled.
    fn free_space_for_startup(&self) {
        let given_back = std::fs::metadata(self.0.join("more")).map_or(0, |more| more.len());
        self.undo_refill();
        let filler = std::fs::File::options().write(true).open(self.0.join("filler")).expect("the filler is there");
        let len = filler.metadata().expect("the filler's metadata can be read").len();
        filler.set_len(len - (4_u64 << 20).saturating_sub(given_back)).expect("the filler can be truncated");
    }

    fn free_space(&self) {
        std::fs::remove_file(self.0.join("filler")).expect("the filler can be removed");
    }
}

fn dd_output_arg(path: &Path) -> String {
    format!("of={}", path.display())
}

impl Drop for Tmpfs {
    fn drop(&mut self) {
        // Unmount lazily, since nodes may still be running.
        let _ = Command::new("umount").arg("-l").arg(&self.0).status();
    }
}

/// Whether each node reports that its disk is full.
fn disk_full_flags(cluster: &Cluster) -> Vec<Option<bool>> {
    cluster.status().iter().map(|node| node["diskFull"].as_bool()).collect()
}

#[test]
#[ignore = "long: just long"]
fn long_sales_survive_one_full_disk_and_resume_after_all_are_full() {
    let mut cluster = Cluster::without_nodes(3, 1, &["--segment-mib", "1", "--ballast-mib", "8"]);
    let mut disks = Vec::new();
    for id in 1..=3 {
        let Some(disk) = Tmpfs::mount(cluster.node_data(id), 96) else {
            vestibule_servers::skip_test("no tmpfs can be mounted; run as root");
            return;
        };
        disks.push(disk);
        cluster.start_node(id);
    }
    let token = cluster.token();
    let queued = cluster.sell(&token, &["--hold-seconds", "5"]);
    let open = cluster.sell(&token, &["--method", "passthrough", "--hold-seconds", "3600"]);
    let group = |showtime: &str| {
        let id: vestibule_engine::ShowtimeId = showtime.parse().expect("a showtime's id");
        u64::from(id.group().0)
    };

    // One disk is full: other nodes take over that node's leaderships, and buyers notice nothing.
    let leader = cluster.leader(group(&queued));
    disks[leader - 1].fill();
    eventually("the node reports a full disk", || (disk_full_flags(&cluster)[leader - 1] == Some(true)).then_some(()));
    eventually("another node leads", || (cluster.leader(group(&queued)) != leader).then_some(()));
    clean_report(cluster.start_rush(&queued, "200", &["--seed", "31"]).finish());

    // All disks are full: new commands are refused with a reason, and reads still work.
    disks.iter().enumerate().filter(|(at, _)| at + 1 != leader).for_each(|(_, disk)| disk.fill());
    eventually("all nodes report their full disks", || {
        disk_full_flags(&cluster).iter().all(|full| *full == Some(true)).then_some(())
    });
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let client = Client::new(cluster.urls(), Settings::default(), 5).expect("a client");
        let seats = client.seats(&open.as_str().into(), None).await.expect("reads still succeed").states;
        let guest = client.guest().await.expect("a guest").access_token;
        let wish = HoldRequest::Seats { seats: seats.into_keys().take(1).collect() };
        let key = IdempotencyKey::new("hold").expect("a key");
        let refused = client.hold(&guest, &open.as_str().into(), &wish, &key).await.expect_err("the hold is refused");
        assert!(format!("{refused:?}").contains("disk_full"), "{refused:?}");

        // Once space is freed, the same request succeeds.
        disks.iter().for_each(Tmpfs::free_space);
        eventually("there is room", || disk_full_flags(&cluster).iter().all(|full| *full == Some(false)).then_some(()));
        client.hold(&guest, &open.as_str().into(), &wish, &key).await.expect("a hold");
    });
    clean_report(cluster.start_rush(&queued, "60", &["--seed", "32"]).finish());
    // Everything restarts on the same files.
    cluster.kill_all_and_restart();
    clean_report(cluster.start_rush(&queued, "60", &["--seed", "33"]).finish());
    // Kill the nodes before their disks are unmounted.
    (1..=3).for_each(|id| cluster.kill_node(id));
}

#[test]
#[ignore = "long: just long"]
fn long_node_restarted_on_a_full_disk_rejoins_and_keeps_its_checkpoints() {
    let mut cluster = Cluster::without_nodes(3, 1, &["--segment-mib", "1", "--ballast-mib", "8"]);
    let Some(disk) = Tmpfs::mount(cluster.node_data(1), 96) else {
        vestibule_servers::skip_test("no tmpfs can be mounted; run as root");
        return;
    };
    (1..=3).for_each(|id| cluster.start_node(id));
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--hold-seconds", "5"]);
    clean_report(cluster.start_rush(&showtime, "100", &["--seed", "41"]).finish());
    cluster.wait_until_caught_up(1);

    disk.fill();
    eventually("the node reports a full disk", || (disk_full_flags(&cluster)[0] == Some(true)).then_some(()));
    // Also fill the space that the node freed by deleting its ballast file.
    disk.refill();
    for (what, seed) in [("killed", "42"), ("stopped", "43")] {
        match what {
            "killed" => cluster.kill_node(1),
            _ => cluster.stop_node(1),
        }
        disk.refill();
        cluster.start_node(1);
        let is_full = |node: &serde_json::Value| node["node"] == 1 && node["diskFull"] == true;
        let is_up = eventually("the node reports its full disk or exits", || {
            let is_up = cluster.status().iter().any(is_full);
            (is_up || !cluster.node(1).is_running()).then_some(is_up)
        });
        if !is_up {
            // Opening checkpoints needs free space. The node leaves them untouched until there is some.
            eprintln!("{what}: it ended for want of room");
            disk.free_space_for_startup();
            cluster.start_node(1);
        }
        clean_report(cluster.start_rush(&showtime, "40", &["--seed", seed]).finish());
        cluster.wait_until_caught_up(1);
        assert!(cluster.node(1).is_running(), "{what}: the node keeps running");
        let aside = std::fs::read_dir(cluster.node_data(1)).expect("the directory can be listed");
        let is_aside = |name: std::ffi::OsString| name.to_string_lossy().starts_with("checkpoint.broken");
        assert!(!aside.flatten().any(|entry| is_aside(entry.file_name())), "{what}: the checkpoint is intact");
    }

    disk.free_space();
    disk.undo_refill();
    eventually("there is room", || (disk_full_flags(&cluster)[0] == Some(false)).then_some(()));
    clean_report(cluster.start_rush(&showtime, "40", &["--seed", "44"]).finish());
    cluster.kill_all_and_restart();
    clean_report(cluster.start_rush(&showtime, "40", &["--seed", "45"]).finish());
    // Kill the node before its disk is unmounted.
    cluster.kill_node(1);
}
