//! The files of a node that has a name, and gets its id from the cluster.
//!
//! ```text
//! name          the node's name
//! founders      the plan of the cluster, if the node is a founder
//! incarnation   the incarnation that the data will have, until the identity file has it
//! ```

use super::{DataDir, DataDirError, lock, parse_identity, require_no_data, write_atomically};
use crate::node::enrolment::Enrolment;
use crate::seams::IdSource;
use crate::seams::std_disk::create_directory_durably;
use crate::types::NodeId;
use prost::Message;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use vestibule_proto::v1::InitPlan;

const NAME: &str = "name";
const FOUNDERS: &str = "founders";
const INCARNATION: &str = "incarnation";

/// The content of a named node's data directory.
#[derive(Debug)]
pub enum NamedData {
    /// The node has no id yet.
    Empty(EmptyDir),
    /// The node belongs to a cluster.
    Enrolled {
        /// Its id.
        id: NodeId,
        /// The cluster's plan, if the node is a founder.
        plan: Option<InitPlan>,
    },
}

/// A data directory without an identity. It stays locked until this is dropped.
#[derive(Debug)]
pub struct EmptyDir {
    path: PathBuf,
    incarnation: u128,
    lock: File,
}

impl Drop for EmptyDir {
    fn drop(&mut self) {
        let _ = self.lock.unlock();
    }
}

fn io_error(path: &Path, name: &str) -> impl FnOnce(io::Error) -> DataDirError {
    let path = path.join(name);
    move |source| DataDirError::Io { path, source }
}

fn read(path: &Path, name: &str) -> Result<Option<Vec<u8>>, DataDirError> {
    match std::fs::read(path.join(name)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some).map_err(io_error(path, name)),
    }
}

fn remove(path: &Path, name: &str) -> Result<(), DataDirError> {
    match std::fs::remove_file(path.join(name)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result.and_then(|()| File::open(path)?.sync_all()).map_err(io_error(path, name)),
    }
}

/// Stores the plan of the cluster that the node in this directory is a founder of.
pub fn store_plan(path: &Path, plan: &InitPlan) -> Result<(), DataDirError> {
    write_atomically(path, FOUNDERS, &plan.encode_to_vec()).map_err(io_error(path, FOUNDERS))
}

/// Empties a directory in which a node has only waited for its id. Any other directory is left as it is.
pub fn clear_if_only_waited(path: &Path) -> Result<(), DataDirError> {
    let Ok(entries) = std::fs::read_dir(path) else { return Ok(()) };
    let mut names: Vec<_> =
        entries.map(|it| Ok(it?.file_name())).collect::<io::Result<_>>().map_err(io_error(path, ""))?;
    names.retain(|name| name != "lost+found" && name != "restoring");
    names.sort();
    if names == [INCARNATION, "lock"] {
        let _lock = lock(path)?;
        remove(path, INCARNATION)?;
        remove(path, "lock")?;
    }
    Ok(())
}

/// Opens or creates the directory of the node with this name. Data that has no name yet gets this one.
pub fn open(path: &Path, cluster: &str, name: &str, ids: &dyn IdSource) -> Result<NamedData, DataDirError> {
    create_directory_durably(path).map_err(io_error(path, ""))?;
    let mut empty = EmptyDir { path: path.into(), incarnation: 0, lock: lock(path)? };
    let damaged = |file: &str| DataDirError::BadIdentity(path.join(file));
    let Some(identity) = read(path, "identity")? else {
        require_no_data(path)?;
        empty.incarnation = match read(path, INCARNATION)? {
            Some(bytes) => u128::from_be_bytes(bytes.try_into().map_err(|_| damaged(INCARNATION))?),
            None => ids.draw(),
        };
        write_atomically(path, INCARNATION, &empty.incarnation.to_be_bytes()).map_err(io_error(path, INCARNATION))?;
        return Ok(NamedData::Empty(empty));
    };
    let identity = String::from_utf8_lossy(&identity);
    let (found_cluster, id, _) = parse_identity(&identity).ok_or_else(|| damaged("identity"))?;
    let stored = read(path, NAME)?.map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
    let found = stored.as_deref().map_or(name, str::trim);
    if (found_cluster, found) != (cluster, name) {
        let is_same_name = found == name;
        let describe = |cluster: &str, name: &str| {
            if is_same_name { format!("cluster {cluster}") } else { format!("node {name} of cluster {cluster}") }
        };
        let found = describe(found_cluster, found);
        let expected = describe(cluster, name);
        return Err(DataDirError::Foreign { path: path.into(), found, expected });
    }
    if stored.is_none() {
        write_atomically(path, NAME, name.as_bytes()).map_err(io_error(path, NAME))?;
    }
    // If the data is lost later, the node must not come back with the same incarnation.
    remove(path, INCARNATION)?;
    let plan = read(path, FOUNDERS)?.map(|bytes| InitPlan::decode(&*bytes)).transpose();
    Ok(NamedData::Enrolled { id, plan: plan.map_err(|_| damaged(FOUNDERS))? })
}

impl EmptyDir {
    /// The incarnation that the data will have.
    pub fn incarnation(&self) -> u128 {
        self.incarnation
    }

    /// Creates the data of the enrolled node. The identity is written last, so an interrupted call leaves the node empty.
    pub fn enrol(self, cluster: &str, name: &str, enrolment: &Enrolment) -> Result<(), DataDirError> {
        struct Drawn(u128);
        impl IdSource for Drawn {
            fn draw(&self) -> u128 {
                self.0
            }
        }

        let path = self.path.clone();
        let incarnation = Drawn(self.incarnation);
        write_atomically(&path, NAME, name.as_bytes()).map_err(io_error(&path, NAME))?;
        enrolment.plan.as_ref().map_or_else(|| remove(&path, FOUNDERS), |plan| store_plan(&path, plan))?;
        drop(self);
        DataDir::open(&path, cluster, enrolment.id, &incarnation)?;
        remove(&path, INCARNATION)
    }
}
