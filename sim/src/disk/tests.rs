//! Tests of sync coverage and disk-full detection.

use super::*;

async fn with_file() -> (SimDisk, Tally, Arc<dyn DiskFile>) {
    let tally = Tally::default();
    let disk = SimDisk::of_machine(1, Power::default(), tally.clone());
    let file = disk.create("ballast", 4).await.expect("the disk has space");
    disk.sync_directory().await.expect("the directory syncs");
    (disk, tally, file)
}

#[tokio::test(start_paused = true)]
async fn write_during_sync_needs_another_sync() {
    let (disk, _, file) = with_file().await;
    file.write_at(0, b"ab").await.expect("the write succeeds");
    disk.set_sync_delay(Duration::from_millis(100));
    let later = async {
        tokio::time::sleep(Duration::from_millis(50)).await;
        file.write_at(1, b"cdefg").await.expect("the write succeeds");
    };
    let (synced, ()) = tokio::join!(file.sync_data(), later);
    synced.expect("the file syncs");
    assert_eq!(disk.durable_files()["ballast"], b"ab\0\0");
    file.sync_data().await.expect("the file syncs");
    assert_eq!(disk.durable_files()["ballast"], b"acdefg");
}

#[tokio::test(start_paused = true)]
async fn delayed_sync_outlasts_its_fault() {
    let (disk, _, file) = with_file().await;
    disk.set_sync_delay(Duration::from_millis(100));
    let meanwhile = async {
        tokio::time::sleep(Duration::from_millis(50)).await;
        disk.clear_faults();
        disk.is_delayed()
    };
    let (synced, was_delayed) = tokio::join!(file.sync_data(), meanwhile);
    synced.expect("the file syncs");
    assert!(was_delayed);
    assert!(!disk.is_delayed());
}

#[tokio::test]
async fn disk_is_full_when_free_space_is_below_ballast() {
    let (disk, tally, _file) = with_file().await;
    for (capacity, count) in [(8, 0), (7, 1)] {
        disk.set_capacity(capacity);
        disk.free_bytes().await.expect("the disk reports its free space");
        assert_eq!(tally.of(Kind::DiskFull), count, "{capacity} bytes, 4 of them taken");
    }
}
