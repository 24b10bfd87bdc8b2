//! Power failure while all nodes are writing.

use crate::buyers::Crowd;
use crate::support::{Cluster, eventually, vestibule};
use crate::{group_of, repetitions, run, run_serially};
use serde_json::Value;
use std::path::{Path, PathBuf};

/// Shuts ext4 down without flushing its journal (`EXT4_IOC_SHUTDOWN`), so that all unsynced data is lost.
const CUT: &str = r#"sysopen(my $root, $ARGV[0], 0) or die "$!"; my $how = pack("L", 2);
    ioctl($root, 0x8004587D, $how) or die "$!";"#;

/// A file system in an image file.
struct Disk {
    directory: tempfile::TempDir,
    mount: PathBuf,
}

fn text(path: &Path) -> &str {
    path.to_str().expect("temporary directories have plain names")
}

impl Disk {
    fn create() -> Result<Self, String> {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let image = directory.path().join("image");
        let mount = directory.path().join("mount");
        std::fs::create_dir(&mount).expect("a directory");
        let file = std::fs::File::create(&image).expect("a file");
        file.set_len(768 << 20).expect("files can have holes");
        run(&["mkfs.ext4", "-q", "-F", text(&image)])?;
        let disk = Self { directory, mount };
        disk.mount()?;
        Ok(disk)
    }

    fn mount(&self) -> Result<(), String> {
        run(&["mount", "-o", "loop", text(&self.directory.path().join("image")), text(&self.mount)])
    }

    fn cut_power(&self) {
        run(&["perl", "-e", CUT, text(&self.mount)]).expect("the power can be cut");
    }

    /// Replaces the disk with a copy of the surviving data.
    fn replace(&self) {
        let image = self.directory.path().join("image");
        let copy = self.directory.path().join("copy");
        run(&["cp", "--sparse=always", text(&image), text(&copy)]).expect("the image can be copied");
        run(&["umount", text(&self.mount)]).expect("the file system can be unmounted");
        std::fs::rename(&copy, &image).expect("the path can be renamed");
        self.mount().expect("the copy can be mounted");
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // Unmount lazily, since nodes may still be running.
        let _ = run(&["umount", "-l", text(&self.mount)]);
    }
}

#[test]
fn acknowledged_writes_survive_a_power_cut_of_all_nodes() {
    let _turn = run_serially();
    let disk = match Disk::create() {
        Ok(disk) => disk,
        Err(reason) => {
            vestibule_servers::skip_test(format!("no disk image can be mounted: {reason}"));
            return;
        }
    };
    if let Err(reason) = run(&["perl", "-v"]) {
        vestibule_servers::skip_test(format!("Perl is not available: {reason}"));
        return;
    }
    let mut cluster = Cluster::with_data_at(3, 2, disk.mount.clone());
    (1..=3).for_each(|id| cluster.start_node(id));
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(12_000, 40_000));
    let crowd = Crowd::start(&cluster, &showtime);
    for _ in 0..repetitions(2, 15) {
        crowd.wait_for_responses(60);
        let group = group_of(&showtime);
        // Wait until every node has a checkpoint of the sale that it could lose. Nodes write checkpoints independently.
        let applied = cluster.applied(group);
        let has_saved = |node: &&Value| {
            let mut groups = node["groups"].as_array().into_iter().flatten();
            groups.any(|one| one["group"] == group && one["checkpointedIndex"].as_u64() >= Some(applied))
        };
        eventually("all nodes have checkpointed the applied index", || {
            (cluster.status().iter().filter(has_saved).count() == 3).then_some(())
        });
        disk.cut_power();
        for id in 1..=3 {
            // The nodes would detect the failure and exit, but a power cut stops them immediately.
            cluster.kill_node(id);
        }
        disk.replace();
        for id in 1..=3 {
            let data = cluster.node_data(id);
            let output = vestibule(&["ctl", "verify-data", text(&data), "--json"]).output().expect("the binary runs");
            let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
            assert!(output.status.success(), "node {id}: {report}");
            let records = report["records"].as_u64();
            let rows = report["rows"].as_u64();
            assert!(records > Some(0) && rows > Some(20), "node {id}: {report}");
            eprintln!("node {id} has {records:?} records and {rows:?} rows");
        }
        (1..=3).for_each(|id| cluster.start_node(id));
        crowd.wait_for_responses(20);
        (1..=3).for_each(|id| cluster.wait_until_caught_up(id));
    }
    crowd.finish().check(&cluster);
    // Kill the nodes before their disk is unmounted.
    (1..=3).for_each(|id| cluster.kill_node(id));
}
