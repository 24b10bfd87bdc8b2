//! Checks the files of a sled database before sled opens them.
//!
//! With some kinds of damage sled hangs, with others it panics. With good files it can still take minutes, because it
//! calls `sync`, which waits until the machine has written the data of all programs to its disks. So damage is
//! recognised from the files, never from the time that sled takes. The format is that of the one sled version that this
//! workspace pins:
//!
//! ```text
//! metadata/snapshot_<number>   one frame: the place of each leaf, and its first key
//! metadata/log_<number>        one frame for each later flush
//! slabs/<size>                 leaves, in slots of this many bytes, each with a checksum
//! ```

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

/// sled's slot sizes. A leaf's location is an index into this list plus a slot number.
const SLOT_LENS: [u64; 78] = [
    64,
    80,
    96,
    112,
    128,
    160,
    192,
    224,
    256,
    320,
    384,
    448,
    512,
    640,
    768,
    896,
    1_024,
    1_280,
    1_536,
    1_792,
    2_048,
    2_560,
    3_072,
    3_584,
    4_096,
    5_120,
    6_144,
    7_168,
    8_192,
    10_240,
    12_288,
    14_336,
    16_384,
    20_480,
    24_576,
    28_672,
    32_768,
    40_960,
    49_152,
    57_344,
    65_536,
    98_304,
    131_072,
    163_840,
    196_608,
    262_144,
    393_216,
    524_288,
    786_432,
    1_048_576,
    1_572_864,
    2_097_152,
    3_145_728,
    4_194_304,
    6_291_456,
    8_388_608,
    12_582_912,
    16_777_216,
    25_165_824,
    33_554_432,
    50_331_648,
    67_108_864,
    100_663_296,
    134_217_728,
    201_326_592,
    268_435_456,
    402_653_184,
    536_870_912,
    805_306_368,
    1_073_741_824,
    1_610_612_736,
    2_147_483_648,
    3_221_225_472,
    4_294_967_296,
    6_442_450_944,
    8_589_934_592,
    12_884_901_888,
    17_179_869_184,
];
/// Added to each checksum, so that zeroes never have a valid one.
const CHECKSUM_MASK: u32 = 0xAF;

/// A leaf according to the metadata. The key ranges of a tree's leaves follow each other without a gap.
struct Leaf {
    tree: u64,
    first_key: Vec<u8>,
    /// The index of the slot's size, and the number of the slot.
    location: (usize, u64),
}

/// Fails with `InvalidData` if sled could hang or panic on these files. Any other error comes from the machine and says
/// nothing about the files. An empty or missing directory is valid. Blocks.
pub(crate) fn check(directory: &Path) -> io::Result<()> {
    let mut leaves = read_metadata(&directory.join("metadata"))?;
    leaves.sort_by(|a, b| (a.tree, &a.first_key).cmp(&(b.tree, &b.first_key)));
    let next_keys: Vec<Option<Vec<u8>>> = (1..=leaves.len())
        .map(|next| {
            leaves.get(next).filter(|leaf| leaf.tree == leaves[next - 1].tree).map(|leaf| leaf.first_key.clone())
        })
        .collect();
    let mut found: Vec<(Leaf, Option<Vec<u8>>)> = leaves.into_iter().zip(next_keys).collect();
    // Read the leaves in disk order.
    found.sort_by_key(|(leaf, _)| leaf.location);
    let mut slab: Option<(usize, PathBuf, File)> = None;
    for (leaf, next_key) in found {
        let size = leaf.location.0;
        if slab.as_ref().is_none_or(|(open, ..)| *open != size) {
            let slot_len =
                SLOT_LENS.get(size).ok_or_else(|| damaged(directory, "the metadata names an unknown slab"))?;
            let path = directory.join("slabs").join(slot_len.to_string());
            slab = Some((size, path.clone(), open(&path)?));
        }
        let Some((_, path, file)) = &slab else { continue };
        let slot = read_slot(file, SLOT_LENS[size], leaf.location.1)?;
        let slot = slot.ok_or_else(|| damaged(path, format!("slot {} has a wrong checksum", leaf.location.1)))?;
        let range = read_range(&slot).map_err(|error| damaged(path, format!("slot {}: {error}", leaf.location.1)))?;
        // sled would search forever for a key that is in no leaf's range.
        let is_found = range.0 == leaf.first_key && (range.1.is_none() || range.1 >= next_key && next_key.is_some());
        if !is_found {
            return Err(damaged(path, format!("slot {} holds an outdated leaf", leaf.location.1)));
        }
    }
    Ok(())
}

/// Ensures that a metadata log follows the newest snapshot. Blocks the thread.
///
/// On opening, sled writes a snapshot numbered after the newest log, deletes the old snapshot and logs, and starts a
/// new log. If sled is killed before the last step, its next snapshot reuses the old snapshot's name, so sled deletes
/// its only snapshot.
pub(crate) fn ensure_log_after_snapshot(directory: &Path) -> io::Result<()> {
    let metadata = directory.join("metadata");
    let newest = |prefix| numbered_files(&metadata, prefix).map(|files| files.into_keys().next_back());
    if let Some(snapshot) = newest("snapshot_")?
        && newest("log_")? <= Some(snapshot)
    {
        File::create(metadata.join(format!("log_{:016x}", snapshot.saturating_add(1))))?;
    }
    Ok(())
}

fn damaged(path: &Path, reason: impl AsRef<str>) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, format!("{}: {}", path.display(), reason.as_ref()))
}

/// Opens a file that must exist.
fn open(path: &Path) -> io::Result<File> {
    File::open(path).map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => damaged(path, "it is missing"),
        _ => error,
    })
}

/// The files whose name is a prefix and a number.
fn numbered_files(directory: &Path, prefix: &str) -> io::Result<BTreeMap<u64, PathBuf>> {
    let mut files = BTreeMap::new();
    let entries = match std::fs::read_dir(directory) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(files),
        entries => entries?,
    };
    for entry in entries {
        let entry = entry?;
        // An unfinished file has a suffix, so its name does not parse.
        let number =
            entry.file_name().to_str().and_then(|name| u64::from_str_radix(name.strip_prefix(prefix)?, 16).ok());
        files.extend(number.map(|number| (number, entry.path())));
    }
    Ok(files)
}

/// Reads the locations of all leaves.
fn read_metadata(directory: &Path) -> io::Result<Vec<Leaf>> {
    let mut snapshots = numbered_files(directory, "snapshot_")?;
    let logs = numbered_files(directory, "log_")?;
    let mut leaves = BTreeMap::new();
    let snapshot = snapshots.pop_last();
    if let Some((_, path)) = &snapshot {
        let bytes = std::fs::read(path)?;
        let (body, _) = parse_frame(&bytes).ok_or_else(|| damaged(path, "its checksum is wrong"))?;
        apply_metadata_frame(body, &mut leaves).map_err(|error| damaged(path, error.to_string()))?;
    }
    let newest = logs.last_key_value().map(|(number, _)| *number);
    // Skip logs that the snapshot already includes.
    for (number, path) in logs.into_iter().filter(|(number, _)| snapshot.as_ref().is_none_or(|(last, _)| number > last))
    {
        let bytes = std::fs::read(&path)?;
        let mut rest = &bytes[..];
        while let Some((body, len)) = parse_frame(rest) {
            apply_metadata_frame(body, &mut leaves).map_err(|error| damaged(&path, error.to_string()))?;
            rest = &rest[len..];
        }
        // Each frame was synced before the next was written. So only the very last one can be unfinished.
        if !rest.is_empty() && (Some(number) != newest || (1..rest.len()).any(|at| parse_frame(&rest[at..]).is_some()))
        {
            let at = bytes.len() - rest.len();
            return Err(damaged(&path, format!("the frame at byte {at} has a wrong checksum")));
        }
    }
    Ok(leaves.into_values().collect())
}

/// The body of the frame at the start of `bytes`, and the length of the whole frame.
fn parse_frame(bytes: &[u8]) -> Option<(&[u8], usize)> {
    let head = bytes.first_chunk::<8>()?;
    let sum_low = head[6];
    let sum_high = head[7];
    if crc32fast::hash(&head[..6]).to_le_bytes()[..2] != [sum_low, sum_high] {
        return None;
    }
    let body_len = u64::from_le_bytes([head[0], head[1], head[2], head[3], head[4], head[5], 0, 0]);
    let end = usize::try_from(body_len).ok()?.checked_add(head.len())?;
    let sum = bytes.get(end..)?.first_chunk::<4>()?;
    let is_whole = (crc32fast::hash(&bytes[..end]) ^ CHECKSUM_MASK).to_le_bytes() == *sum;
    is_whole.then(|| (&bytes[head.len()..end], end + sum.len()))
}

/// Applies a metadata frame, which relocates or removes leaves.
fn apply_metadata_frame(body: &[u8], leaves: &mut BTreeMap<u64, Leaf>) -> io::Result<()> {
    let decoded = zstd::stream::decode_all(body)?;
    let mut rest = &decoded[..];
    while !rest.is_empty() {
        let id = read_number(&mut rest)?;
        let tree = read_number(&mut rest)?;
        let place = read_number(&mut rest)?;
        let first_key = read_bytes(&mut rest)?;
        let [size, slot @ ..] = place.to_be_bytes();
        let slot = slot.into_iter().fold(0, |slot, byte| slot << 8 | u64::from(byte));
        match usize::from(size).checked_sub(1) {
            Some(size) => drop(leaves.insert(id, Leaf { tree, first_key, location: (size, slot) })),
            // The leaf was removed.
            None => drop(leaves.remove(&id)),
        }
    }
    Ok(())
}

/// The content of a slot, if its checksum is right.
fn read_slot(file: &File, slot_len: u64, slot: u64) -> io::Result<Option<Vec<u8>>> {
    let begin = slot.saturating_mul(slot_len);
    if begin.saturating_add(slot_len) > file.metadata()?.len() {
        return Ok(None);
    }
    let mut bytes = vec![0; usize::try_from(slot_len).unwrap_or(usize::MAX)];
    file.read_exact_at(&mut bytes, begin)?;
    let Some((content, sum)) = bytes.split_last_chunk::<4>() else { return Ok(None) };
    if (crc32fast::hash(content) ^ CHECKSUM_MASK).to_le_bytes() != *sum {
        return Ok(None);
    }
    // The leaf's length precedes the checksum, in as few bytes as the slot size needs.
    let len_len = match slot_len {
        0..=0xFF => 1,
        0x100..=0xFFFF => 2,
        0x1_0000..=0xFFFF_FFFF => 4,
        _ => 8,
    };
    let (content, len) = content.split_at(content.len() - len_len);
    let len = len.iter().rev().fold(0, |len, byte| len << 8 | usize::from(*byte));
    Ok(content.get(..len).map(<[u8]>::to_vec))
}

/// The first key of a leaf, and the first key of the next one if there is one.
fn read_range(leaf: &[u8]) -> io::Result<(Vec<u8>, Option<Vec<u8>>)> {
    let mut leaf = zstd::stream::read::Decoder::with_buffer(leaf)?;
    let first = read_bytes(&mut leaf)?;
    let mut has_next = [0];
    leaf.read_exact(&mut has_next)?;
    let next = if has_next == [0] { None } else { Some(read_bytes(&mut leaf)?) };
    Ok((first, next))
}

fn read_number(from: &mut impl Read) -> io::Result<u64> {
    let mut number = [0; 8];
    from.read_exact(&mut number)?;
    Ok(u64::from_le_bytes(number))
}

/// Reads a length-prefixed byte string. A corrupt length cannot allocate more than the input's size.
fn read_bytes(from: &mut impl Read) -> io::Result<Vec<u8>> {
    let len = read_number(from)?;
    let mut bytes = Vec::new();
    from.take(len).read_to_end(&mut bytes)?;
    if bytes.len() as u64 == len { Ok(bytes) } else { Err(io::ErrorKind::UnexpectedEof.into()) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seams::CheckpointStore;
    use crate::seams::sled_store::SledStore;
    use futures::FutureExt;
    use std::time::{Duration, Instant};

    /// A timeout longer than any test, so that corruption cannot be detected by timing out.
    const LONG_TIMEOUT: Duration = Duration::from_secs(100_000);

    fn files(directory: &Path) -> Vec<PathBuf> {
        let mut found = Vec::new();
        for entry in std::fs::read_dir(directory).expect("the directory can be listed") {
            let path = entry.expect("the directory can be listed").path();
            if path.is_dir() { found.extend(files(&path)) } else { found.push(path) }
        }
        found
    }

    /// A database with several trees whose leaves were written, split, emptied and written again.
    fn fill(directory: &Path, rounds: u32) {
        let store = SledStore::open(directory, LONG_TIMEOUT).expect("sled opens");
        for round in 0..rounds {
            for tree in ["catalog", "g0.0", "g1.0", "g1.1"] {
                let rows = (0..700_u32).map(|row| {
                    let key = row.wrapping_mul(2_654_435_761).to_be_bytes().to_vec();
                    let is_there = (row + round) % 5 != 0 && (round % 4 != 3 || row < 40);
                    (key, is_there.then(|| vec![round as u8; (row % 90) as usize]))
                });
                store.write(tree, rows.collect()).now_or_never().expect("sled blocks").expect("there is room");
            }
            store.flush().now_or_never().expect("sled blocks").expect("there is room");
        }
    }

    #[test]
    fn intact_files_pass_and_corruption_fails_fast() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let directory = root.path().join("checkpoint");
        check(&directory).expect("a missing store passes the check");
        fill(&directory, 12);
        check(&directory).expect("an intact store passes the check");

        // Corrupt bytes throughout sled's files, including the leaves that hold tree names, where corruption would make
        // sled hang.
        let mut seen = 0;
        let mut unused = 0;
        for file in files(&directory) {
            let bytes = std::fs::read(&file).expect("the file can be read");
            let used: Vec<usize> = (0..bytes.len()).filter(|at| bytes[*at] != 0).collect();
            for at in used.iter().step_by((used.len() / 12).max(1)) {
                let mut bad = bytes.clone();
                bad[*at] ^= 0x10;
                std::fs::write(&file, bad).expect("the file can be written");
                match check(&directory) {
                    Err(error) => {
                        assert_eq!(error.kind(), io::ErrorKind::InvalidData, "{error}");
                        let opened = SledStore::open(&directory, LONG_TIMEOUT);
                        assert!(opened.is_err_and(|error| error.is_damage()), "byte {at} of {}", file.display());
                        seen += 1;
                    }
                    Ok(()) => unused += 1,
                }
            }
            std::fs::write(&file, bytes).expect("the file can be written");
        }
        assert!(seen > 20, "{seen} were seen, {unused} are of no use");
        check(&directory).expect("the restored store passes the check");
        drop(SledStore::open(&directory, LONG_TIMEOUT).expect("sled opens"));
    }

    #[test]
    fn a_kill_while_sled_opens_loses_nothing() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let first = root.path().join("first");
        let killed = root.path().join("killed");
        fill(&first, 1);
        let rows = |store: &SledStore| {
            store.scan("g0.0", None, usize::MAX).now_or_never().expect("sled blocks").expect("the rows can be read")
        };
        let store = SledStore::open(&first, LONG_TIMEOUT).expect("sled opens");
        // Recreate the state in which sled has written its snapshot but not yet started a log.
        for file in files(&first).iter().filter(|file| !file.to_string_lossy().contains("/log_")) {
            let copy = killed.join(file.strip_prefix(&first).expect("the file is inside the directory"));
            std::fs::create_dir_all(copy.parent().expect("the path has a parent"))
                .expect("the directory can be created");
            std::fs::copy(file, copy).expect("the file can be copied");
        }
        for start in 1..=2 {
            let found = rows(&SledStore::open(&killed, LONG_TIMEOUT).expect("sled opens"));
            assert!(found.len() == 560 && found == rows(&store), "start {start} has {} rows", found.len());
        }
    }

    #[test]
    fn torn_write_passes_but_corrupt_frame_fails() {
        let root = tempfile::tempdir().expect("a temporary directory");
        fill(root.path(), 2);
        let logs = files(&root.path().join("metadata"));
        let newest = logs.iter().filter(|path| path.to_string_lossy().contains("log_")).max().expect("there is a log");
        let whole = std::fs::read(newest).expect("the file can be read");
        let (_, first) = parse_frame(&whole).expect("a whole frame");
        assert!(parse_frame(&whole[first..]).is_some(), "a second frame follows");
        let mut torn = whole.clone();
        torn.extend_from_slice(&whole[..first - 1]);
        std::fs::write(newest, torn).expect("the file can be written");
        check(root.path()).expect("a torn tail passes the check");
        let mut changed = whole;
        changed[first / 2] ^= 1;
        std::fs::write(newest, changed).expect("the file can be written");
        let error = check(root.path()).expect_err("damage before the last frame is refused");
        assert!(error.to_string().contains("log_"), "{error}");
        let begun = Instant::now();
        assert!(SledStore::open(root.path(), LONG_TIMEOUT).is_err_and(|error| error.is_damage()));
        assert!(begun.elapsed() < Duration::from_secs(60), "the call does not wait for the timeout");
    }
}
