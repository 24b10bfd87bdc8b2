//! The trees of an open sled database, used so that reading does not fill its cache.
//!
//! sled evicts only leaves whose use it has noted. Each tree handle notes uses in batches of 32, and forgets the rest when
//! it is dropped, as the handle inside an iterator soon is. Those leaves would stay in memory for good. So the handles are
//! kept, and a scan looks some rows up once more through them. A leaf that was written stays until the database is closed.

use crate::seams::{StoredChanges, StoredRows};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::io;
use std::ops::Bound;
use std::path::Path;

/// The number of entries in a leaf. Small, because a flush rewrites every leaf that changed.
const LEAF_FANOUT: usize = 128;
/// The size of sled's cache. Small, because the store is mostly written and rarely read. sled counts encoded bytes, and
/// short rows take up to three times as many in memory.
const CACHE_BYTES: usize = 4 << 20;
/// One in this many rows of a scan is looked up again. Its neighbours are in the same leaf.
const SCAN_SAMPLE_STEP: usize = 8;
/// sled compresses every leaf that it writes. This zstd level removes only obvious repetition: level 1 takes several
/// times as long to save about a quarter of the space.
const COMPRESSION_LEVEL: i32 = -20;
/// sled's background flush interval, set so high that it never fires. Without an interval, each tree handle would flush
/// when dropped, swallow any error, and make the next flush hang.
const FLUSH_EVERY_MS: usize = usize::MAX;

type Tree = sled::Tree<LEAF_FANOUT>;

/// An open database. Each namespace has a tree.
pub(super) struct SledTrees {
    trees: BTreeMap<String, Tree>,
    db: sled::Db<LEAF_FANOUT>,
}

impl SledTrees {
    /// Opens or creates a database. Damaged files can make sled panic or hang here.
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        let db = sled::Config::new()
            .path(path)
            .flush_every_ms(Some(FLUSH_EVERY_MS))
            .cache_capacity_bytes(CACHE_BYTES)
            .zstd_compression_level(COMPRESSION_LEVEL)
            .open()?;
        Ok(Self { trees: BTreeMap::new(), db })
    }

    pub(super) fn namespaces(&self) -> Vec<String> {
        self.db.export().into_iter().filter_map(|(_, name, _)| String::from_utf8(name).ok()).collect()
    }

    fn find(&mut self, namespace: &str) -> io::Result<Option<&Tree>> {
        if !self.trees.contains_key(namespace) && self.db.contains_tree(namespace)? {
            return self.open_tree(namespace).map(Some);
        }
        Ok(self.trees.get(namespace))
    }

    fn open_tree(&mut self, namespace: &str) -> io::Result<&Tree> {
        Ok(match self.trees.entry(namespace.to_owned()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(self.db.open_tree(namespace)?),
        })
    }

    pub(super) fn get(&mut self, namespace: &str, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        let Some(tree) = self.find(namespace)? else { return Ok(None) };
        Ok(tree.get(key)?.map(|value| value.to_vec()))
    }

    /// The rows after a key, up to the one that reaches `bytes_max`.
    pub(super) fn scan(&mut self, namespace: &str, after: Option<&[u8]>, bytes_max: usize) -> io::Result<StoredRows> {
        let mut rows = Vec::new();
        let Some(tree) = self.find(namespace)? else { return Ok(rows) };
        let from = after.map_or(Bound::Unbounded, Bound::Excluded);
        let mut bytes = 0;
        for row in tree.range::<&[u8], _>((from, Bound::Unbounded)) {
            let (key, value) = row?;
            if rows.len() % SCAN_SAMPLE_STEP == 0 {
                tree.contains_key(&key)?;
            }
            bytes += key.len() + value.len();
            rows.push((key.to_vec(), value.to_vec()));
            if bytes >= bytes_max {
                break;
            }
        }
        Ok(rows)
    }

    /// Applies all changes or none.
    pub(super) fn write(&mut self, namespace: &str, changes: StoredChanges) -> io::Result<()> {
        let tree = self.open_tree(namespace)?;
        let mut batch = sled::Batch::default();
        for (key, value) in changes {
            match value {
                Some(value) => batch.insert(key, value),
                None => batch.remove(key),
            }
        }
        tree.apply_batch(batch)
    }

    /// Returns the number of leaves that were written.
    pub(super) fn flush(&mut self) -> io::Result<u64> {
        Ok(self.db.flush()?.objects_flushed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const VALUE_LEN: usize = 200;
    const ROWS: u32 = 200_000;

    /// The share of the leaves that one look-up in each finds in memory.
    fn cached_percent(trees: &mut SledTrees) -> u64 {
        let before = trees.db.stats().cache.cache_misses;
        for key in (0..ROWS).step_by(LEAF_FANOUT) {
            assert!(trees.get("g1.0", &key.to_be_bytes()).expect("the disk is good").is_some());
        }
        let leaves = u64::from(ROWS) / LEAF_FANOUT as u64;
        100_u64.saturating_sub(100 * (trees.db.stats().cache.cache_misses - before) / leaves)
    }

    #[test]
    fn scanned_rows_leave_the_cache() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let mut trees = SledTrees::open(directory.path()).expect("sled opens");
        let rows = (0..ROWS).map(|key| (key.to_be_bytes().to_vec(), Some(vec![7; VALUE_LEN])));
        trees.write("g1.0", rows.collect()).expect("the disk is good");
        trees.flush().expect("the disk is good");
        drop(trees);
        let mut trees = SledTrees::open(directory.path()).expect("sled opens again");

        let mut after = None;
        while let Some((last, _)) = trees.scan("g1.0", after.as_deref(), 256 << 10).expect("the disk is good").pop() {
            after = Some(last);
        }
        let percent = cached_percent(&mut trees);
        assert!(percent < 25, "{percent}% of the leaves are still in memory");
    }
}
