//! The operations on a bucket.

use crate::{Error, Settings};
use bytes::Bytes;
use object_store::aws::AmazonS3;
use object_store::list::{PaginatedListOptions, PaginatedListStore};
use object_store::path::Path;
use object_store::{GetOptions, MultipartUpload, ObjectStore, ObjectStoreExt};
use std::io::{Read, Write};

/// The size of the parts in which objects are transferred, in bytes.
pub const PART_LEN: usize = 16 << 20;
/// S3's limit on the parts of one object.
const PARTS_MAX: u32 = 10_000;
/// The maximum number of pages of a listing. A page has up to 1,000 keys.
const PAGES_MAX: u32 = 1_000;

/// A bucket. Its methods block while they use the caller's reader or writer, so they suit commands, not servers.
#[derive(Clone)]
pub struct Bucket {
    name: String,
    settings: Settings,
    only_creates: bool,
    store: AmazonS3,
}

impl Bucket {
    /// Checks the settings, and connects to nothing yet.
    pub fn new(name: &str, settings: Settings) -> Result<Self, Error> {
        let store = settings.build(name, false)?;
        Ok(Self { name: name.to_owned(), settings, only_creates: false, store })
    }

    /// The same bucket, in which [`Self::put`] fails with status 412 if the key exists. This needs no permission to read.
    #[must_use]
    pub fn without_overwriting(&self) -> Self {
        Self { only_creates: true, ..self.clone() }
    }

    /// Stores an object, replacing any with this key. The object appears only once it is complete.
    pub async fn put(&self, key: &str, mut content: impl Read) -> Result<(), Error> {
        let path = path(key)?;
        // A client that only creates remembers its lost responses, so each upload has its own.
        let store = if self.only_creates { self.settings.build(&self.name, true)? } else { self.store.clone() };
        let part = read_part(&mut content)?;
        if part.len() < PART_LEN {
            return store.put(&path, part.into()).await.map(drop).map_err(Error::of);
        }
        let mut upload = match begin_upload(&store, &path, &part).await {
            // Some servers take the checksum of an object, but not that of a part.
            Err(Error::Server { status: 501, .. }) if !self.settings.omits_checksums => {
                let settings = Settings { omits_checksums: true, ..self.settings.clone() };
                begin_upload(&settings.build(&self.name, self.only_creates)?, &path, &part).await?
            }
            begun => begun?,
        };
        let result = finish_upload(&mut *upload, content).await;
        if result.is_err() {
            abort(&mut *upload).await;
        }
        result
    }

    /// Writes an object to `output`.
    pub async fn get(&self, key: &str, mut output: impl Write) -> Result<(), Error> {
        let path = path(key)?;
        let mut start = 0;
        loop {
            let options = GetOptions::new().with_range(Some(start..start + PART_LEN as u64));
            let part = match self.store.get_opts(&path, options).await.map_err(Error::of) {
                // An empty object has no range.
                Err(Error::Server { status: 416, .. }) if start == 0 => return Ok(()),
                part => part?,
            };
            let end = part.range.end;
            let len = part.meta.size;
            let bytes = part.bytes().await.map_err(Error::of)?;
            if start + bytes.len() as u64 != end {
                return Err(Error::Protocol("it does not have the requested length"));
            }
            output.write_all(&bytes)?;
            if end >= len {
                return Ok(());
            }
            start = end;
        }
    }

    /// Whether an object exists.
    pub async fn contains(&self, key: &str) -> Result<bool, Error> {
        match self.store.head(&path(key)?).await.map_err(Error::of) {
            Err(Error::Server { status: 404, .. }) => Ok(false),
            other => other.map(|_| true),
        }
    }

    /// The keys that begin with `prefix` and have no further slash, without the prefix.
    pub async fn list(&self, prefix: &str) -> Result<Vec<String>, Error> {
        self.names(prefix, false).await
    }

    /// Like [`Self::list`], but also names what longer keys have before their next slash.
    pub async fn list_with_directories(&self, prefix: &str) -> Result<Vec<String>, Error> {
        self.names(prefix, true).await
    }

    /// Like [`Self::list`], with the size of each object in bytes.
    pub async fn list_sizes(&self, prefix: &str) -> Result<Vec<(String, u64)>, Error> {
        self.entries(prefix, false).await
    }

    async fn names(&self, prefix: &str, with_directories: bool) -> Result<Vec<String>, Error> {
        Ok(self.entries(prefix, with_directories).await?.into_iter().map(|(name, _)| name).collect())
    }

    async fn entries(&self, prefix: &str, with_directories: bool) -> Result<Vec<(String, u64)>, Error> {
        let mut names = Vec::new();
        let mut page_token = None;
        for _ in 0..PAGES_MAX {
            let options = PaginatedListOptions { delimiter: Some("/".into()), page_token, ..Default::default() };
            let page = self.store.list_paginated(Some(prefix), options).await.map_err(Error::of)?;
            let mut paths: Vec<_> = page.result.objects.iter().map(|it| (&it.location, it.size)).collect();
            if with_directories {
                paths.extend(page.result.common_prefixes.iter().map(|path| (path, 0)));
            }
            for (path, size) in paths {
                names.extend(path.as_ref().strip_prefix(prefix).map(|name| (name.to_owned(), size)));
            }
            page_token = page.page_token.filter(|token| !token.is_empty());
            if page_token.is_none() {
                return Ok(names);
            }
        }
        Err(Error::TooLarge("the listing has more than 1,000 pages"))
    }

    /// Deletes an object, if it exists.
    pub async fn delete(&self, key: &str) -> Result<(), Error> {
        match self.store.delete(&path(key)?).await.map_err(Error::of) {
            Err(Error::Server { status: 404, .. }) => Ok(()),
            other => other,
        }
    }
}

/// Begins a multipart upload with its first part.
async fn begin_upload(store: &AmazonS3, path: &Path, part: &Bytes) -> Result<Box<dyn MultipartUpload>, Error> {
    let mut upload = store.put_multipart(path).await.map_err(Error::of)?;
    if let Err(error) = upload.put_part(part.clone().into()).await {
        abort(&mut *upload).await;
        return Err(Error::of(error));
    }
    Ok(upload)
}

async fn finish_upload(upload: &mut dyn MultipartUpload, mut rest: impl Read) -> Result<(), Error> {
    let mut count = 1;
    loop {
        let part = read_part(&mut rest)?;
        if part.is_empty() {
            return upload.complete().await.map(drop).map_err(Error::of);
        }
        if count == PARTS_MAX {
            return Err(Error::TooLarge("the object is larger than 156 GiB"));
        }
        upload.put_part(part.into()).await.map_err(Error::of)?;
        count += 1;
    }
}

/// The parts of an unfinished upload are invisible, but take space. The caller reports its own error.
async fn abort(upload: &mut dyn MultipartUpload) {
    let _ = upload.abort().await;
}

fn path(key: &str) -> Result<Path, Error> {
    let path = Path::parse(key).ok().filter(|path| path.as_ref() == key);
    path.ok_or_else(|| {
        Error::Settings(format!(
            "invalid key {key:?}: it has a control character, or a part that is empty, `.` or `..`"
        ))
    })
}

fn read_part(content: &mut impl Read) -> std::io::Result<Bytes> {
    let mut part = Vec::new();
    content.take(PART_LEN as u64).read_to_end(&mut part)?;
    Ok(part.into())
}
