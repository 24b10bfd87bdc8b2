//! What a shipper needs from the place where it stores backups.

use std::collections::BTreeMap;
use vestibule_engine::Timestamp;

/// Where a [`Shipper`](super::Shipper) stores a cluster's data. Errors are messages for operators. No method may block the
/// thread, because shipping continues meanwhile.
pub trait ShipperStore {
    /// Stores an object durably, under a name that no other call uses. `previous` is the time of the object that it continues.
    fn put_object(
        &self,
        polled_at: Timestamp,
        previous: Timestamp,
        object: &[u8],
    ) -> impl Future<Output = Result<(), String>>;

    /// Takes and stores a full backup, and returns a short description of its file for [`Self::has_backup`].
    fn take_backup(&self) -> impl Future<Output = Result<String, String>>;

    /// Whether the file with this description is there and intact.
    fn has_backup(&self, file: &str, depth: CheckDepth) -> impl Future<Output = Result<bool, CheckError>>;

    /// The times of the intact objects after `since`, each with its `previous` time.
    fn intact_objects(
        &self,
        since: Timestamp,
        depth: CheckDepth,
    ) -> impl Future<Output = Result<BTreeMap<Timestamp, Timestamp>, CheckError>>;
}

/// How closely a check looks at each file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CheckDepth {
    /// Compares its name and size, which a listing has.
    Listing,
    /// Also reads it, and compares its checksum.
    Contents,
}

/// Why a store could not be checked.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CheckError {
    /// The credentials lack the permission, as those of a write-only key do.
    #[error("{0}")]
    Refused(String),
    /// The store did not answer, or failed.
    #[error("{0}")]
    Failed(String),
}

/// A [`ShipperStore`] that can only be written to, so that its backup stays unverified.
pub trait ArchiveStore {
    /// Stores an object durably, under a name that no other call uses.
    fn put(&self, polled_at: Timestamp, object: &[u8]) -> impl Future<Output = Result<(), String>>;

    /// Takes and stores a full backup.
    fn back_up(&self) -> impl Future<Output = Result<(), String>>;
}

impl<T: ArchiveStore> ShipperStore for T {
    async fn put_object(&self, polled_at: Timestamp, _: Timestamp, object: &[u8]) -> Result<(), String> {
        self.put(polled_at, object).await
    }

    async fn take_backup(&self) -> Result<String, String> {
        self.back_up().await.map(|()| String::new())
    }

    async fn has_backup(&self, _: &str, _: CheckDepth) -> Result<bool, CheckError> {
        Err(write_only())
    }

    async fn intact_objects(&self, _: Timestamp, _: CheckDepth) -> Result<BTreeMap<Timestamp, Timestamp>, CheckError> {
        Err(write_only())
    }
}

fn write_only() -> CheckError {
    CheckError::Refused("the store is write-only".to_owned())
}
