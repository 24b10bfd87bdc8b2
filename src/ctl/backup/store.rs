//! Where backups are kept: a local directory, or a prefix in an S3 bucket.

use super::files::{create_private_file, publish, scratch_file, sync_parent};
use crate::cli::{S3Args, StorageArgs};
use anyhow::{Context, bail, ensure};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Write};
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use vestibule_s3::{Bucket, Settings};

/// The meaning of a path on the command line.
pub(super) enum Location {
    /// `-`: standard input or output.
    Stream,
    /// A file with this name in a store.
    File(Store, PathBuf),
    /// A path that ends with a slash.
    Directory(Store),
}

impl Location {
    pub(super) fn parse(path: &Path, s3: &S3Args) -> anyhow::Result<Self> {
        let text = path.to_string_lossy();
        if ["-", "/dev/stdin", "/dev/stdout"].contains(&&*text) {
            return Ok(Self::Stream);
        }
        if let Some(url) = text.strip_prefix("s3://") {
            let (bucket, key) = url.split_once('/').unwrap_or((url, ""));
            let (prefix, name) = key.split_at(key.rfind('/').map_or(0, |slash| slash + 1));
            let url = format!("s3://{bucket}/{prefix}");
            let store =
                Store::S3 { bucket: Box::new(Bucket::new(bucket, s3.settings()?)?), prefix: prefix.to_owned(), url };
            return Ok(if name.is_empty() { Self::Directory(store) } else { Self::File(store, name.into()) });
        }
        ensure!(!text.contains("://"), "unsupported location {text}: expected a path, `-` or s3://BUCKET/KEY");
        match (path.parent(), path.file_name()) {
            (Some(parent), Some(name)) if !path.as_os_str().as_bytes().ends_with(b"/") => {
                Ok(Self::File(Store::Local(parent.to_owned()), name.into()))
            }
            _ => Ok(Self::Directory(Store::Local(path.to_owned()))),
        }
    }
}

/// Manifests often set a variable to the empty string instead of leaving it out.
fn given(value: &Option<String>) -> Option<String> {
    value.clone().filter(|value| !value.is_empty())
}

fn variable(name: &str) -> Option<String> {
    given(&std::env::var(name).ok())
}

impl S3Args {
    /// The flag comes first, then the variable for S3, and then the one for all of Amazon's services.
    pub(super) fn endpoint(&self) -> Option<String> {
        let general = variable("AWS_ENDPOINT_URL");
        given(&self.s3_endpoint)
            .filter(|it| Some(it) != general.as_ref())
            .or_else(|| variable("AWS_ENDPOINT_URL_S3"))
            .or(general)
    }

    fn settings(&self) -> anyhow::Result<Settings> {
        let mut settings = Settings::default();
        match given(&self.s3_access_key_id).zip(given(&self.s3_secret_access_key)) {
            _ if self.s3_use_role => settings.uses_role = true,
            Some((id, secret)) => {
                settings.access_key_id = id;
                settings.secret_access_key = secret;
            }
            None => {
                bail!("S3 needs an access key: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or pass --s3-use-role")
            }
        }
        settings.endpoint = self.endpoint();
        settings.session_token = given(&self.s3_session_token);
        settings.region =
            Some(self.s3_region.clone()).filter(|region| !region.is_empty()).unwrap_or("us-east-1".to_owned());
        settings.allows_http = self.s3_allow_http;
        settings.omits_checksums = self.s3_no_checksums;
        settings.is_virtual_hosted = self.s3_addressing.as_ref().map(|style| style == "virtual");
        let read = |path: &PathBuf| std::fs::read(path).with_context(|| format!("cannot read {}", path.display()));
        settings.ca = self.s3_ca.as_ref().map(read).transpose()?;
        Ok(settings)
    }
}

#[derive(Clone)]
pub(super) enum Store {
    /// A directory. The empty path is the working directory.
    Local(PathBuf),
    /// The objects whose keys begin with `prefix`, which is empty or ends with a slash.
    S3 { bucket: Box<Bucket>, prefix: String, url: String },
}

impl Store {
    /// The path or URL of a file, in the form that the command line accepts.
    pub(super) fn path(&self, name: &Path) -> PathBuf {
        match self {
            Self::Local(directory) => directory.join(name),
            Self::S3 { url, .. } => key(url, name).into(),
        }
    }

    /// A subdirectory, which may not exist.
    pub(super) fn child(&self, name: &str) -> Self {
        match self {
            Self::Local(directory) => Self::Local(directory.join(name)),
            Self::S3 { bucket, prefix, url } => {
                Self::S3 { bucket: bucket.clone(), prefix: format!("{prefix}{name}/"), url: format!("{url}{name}/") }
            }
        }
    }

    /// Whether this is a local directory that does not exist.
    pub(super) fn is_missing(&self) -> bool {
        matches!(self, Self::Local(directory) if directory.try_exists().is_ok_and(|exists| !exists))
    }

    pub(super) fn remove_if_empty(&self) {
        if let Self::Local(directory) = self {
            let _ = std::fs::remove_dir(directory);
        }
    }

    /// Creates the directory if it is local and missing. Its parent must exist, so an unmounted volume is noticed.
    pub(super) fn create(&self) -> anyhow::Result<()> {
        match self {
            Self::Local(directory) if !directory.is_dir() => {
                std::fs::create_dir(directory).with_context(|| format!("cannot create {}", directory.display()))?;
                sync_parent(directory)
            }
            _ => Ok(()),
        }
    }

    /// Returns the store to write the file to. If the key may not look for the file, the server checks during the upload.
    pub(super) async fn require_absent(&self, name: &Path) -> anyhow::Result<Self> {
        let path = self.path(name);
        let exists = match self {
            Self::Local(_) => {
                ensure!(!path.is_dir(), "{} is a directory: end --out with a slash", path.display());
                path.exists()
            }
            Self::S3 { bucket, prefix, url } => {
                let exists = bucket.contains(&key(prefix, name)).await;
                if matches!(exists, Err(vestibule_s3::Error::Server { status: 403, .. })) {
                    return Ok(Self::S3 {
                        bucket: Box::new(bucket.without_overwriting()),
                        prefix: prefix.clone(),
                        url: url.clone(),
                    });
                }
                exists.with_context(|| format!("cannot check whether {} exists", path.display()))?
            }
        };
        ensure!(!exists, "{} exists already", path.display());
        Ok(self.clone())
    }

    /// Stores a file, which appears only once it is complete.
    pub(super) async fn put(&self, name: &Path, mut content: impl Read) -> anyhow::Result<()> {
        let path = self.path(name);
        let stored = match self {
            Self::Local(_) => {
                let write = async |draft: &Path| {
                    let mut file = create_private_file(draft)?;
                    io::copy(&mut content, &mut file)?;
                    anyhow::Ok(file.sync_all()?)
                };
                publish(&path, write).await
            }
            Self::S3 { bucket, prefix, .. } => bucket.put(&key(prefix, name), content).await.map_err(Into::into),
        };
        stored.with_context(|| format!("cannot store {}", path.display()))
    }

    /// Opens a file so that it can be read more than once. A pipe or an S3 object is copied to a scratch file.
    pub(super) async fn open(&self, name: &Path, storage: &StorageArgs) -> anyhow::Result<File> {
        let path = self.path(name);
        let opened = async {
            match self {
                Self::Local(_) if path.is_file() => Ok(File::open(&path)?),
                Self::Local(_) => copy_to_scratch(File::open(&path)?, storage),
                Self::S3 { bucket, prefix, .. } => {
                    let file = scratch_file(storage)?;
                    bucket.get(&key(prefix, name), &file).await?;
                    Ok(file)
                }
            }
        };
        opened.await.with_context(|| format!("cannot read {}", path.display()))
    }

    /// The names of the files and subdirectories, sorted.
    pub(super) async fn list(&self) -> anyhow::Result<Vec<String>> {
        let listed = async {
            match self {
                Self::Local(directory) => std::fs::read_dir(Path::new(".").join(directory))?
                    .map(|entry| anyhow::Ok(entry?.file_name().to_string_lossy().into_owned()))
                    .collect(),
                Self::S3 { bucket, prefix, .. } => anyhow::Ok(bucket.list_with_directories(prefix).await?),
            }
        };
        let mut names: Vec<String> =
            listed.await.with_context(|| format!("cannot list {}", self.path(Path::new("")).display()))?;
        names.sort();
        Ok(names)
    }

    /// The size of each file, by name. A directory that does not exist has none.
    pub(super) async fn sizes(&self) -> anyhow::Result<BTreeMap<String, u64>> {
        let listed = match self {
            Self::Local(directory) => local_sizes(directory).map_err(anyhow::Error::from),
            Self::S3 { bucket, prefix, .. } => {
                bucket.list_sizes(prefix).await.map(BTreeMap::from_iter).map_err(Into::into)
            }
        };
        listed.with_context(|| format!("cannot list {}", self.path(Path::new("")).display()))
    }

    /// Writes a file's content to `out`. Returns whether the file exists.
    pub(super) async fn copy_if_present(&self, name: &Path, mut out: impl Write) -> anyhow::Result<bool> {
        let path = self.path(name);
        let copied = match self {
            Self::Local(_) => match File::open(&path).and_then(|mut file| io::copy(&mut file, &mut out)) {
                Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(false),
                copied => copied.map(drop).map_err(anyhow::Error::from),
            },
            Self::S3 { bucket, prefix, .. } => match bucket.get(&key(prefix, name), out).await {
                Err(vestibule_s3::Error::Server { status: 404, .. }) => return Ok(false),
                copied => copied.map_err(Into::into),
            },
        };
        copied.map(|()| true).with_context(|| format!("cannot read {}", path.display()))
    }

    pub(super) async fn delete(&self, name: &Path) -> anyhow::Result<()> {
        let deleted = match self {
            Self::Local(_) => match std::fs::remove_file(self.path(name)) {
                // Another backup command may be deleting the same files.
                Err(error) if error.kind() != io::ErrorKind::NotFound => Err(anyhow::Error::from(error)),
                _ => Ok(()),
            },
            Self::S3 { bucket, prefix, .. } => bucket.delete(&key(prefix, name)).await.map_err(Into::into),
        };
        deleted.with_context(|| format!("cannot delete {}", self.path(name).display()))
    }
}

fn local_sizes(directory: &Path) -> io::Result<BTreeMap<String, u64>> {
    let mut sizes = BTreeMap::new();
    let entries = match std::fs::read_dir(directory) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(sizes),
        entries => entries?,
    };
    for entry in entries {
        let entry = entry?;
        match std::fs::metadata(entry.path()) {
            Ok(metadata) => drop(sizes.insert(entry.file_name().to_string_lossy().into_owned(), metadata.len())),
            // A draft was renamed meanwhile.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => return Err(error),
        }
    }
    Ok(sizes)
}

fn key(prefix: &str, name: &Path) -> String {
    format!("{prefix}{}", name.display())
}

pub(super) fn copy_to_scratch(mut content: impl Read, storage: &StorageArgs) -> anyhow::Result<File> {
    let mut file = scratch_file(storage)?;
    io::copy(&mut content, &mut file)?;
    Ok(file)
}
