//! Options of `vestibule ctl backup`, `verify-backup`, `replay` and `recover`.

use super::connection::Nodes;
use clap::Args;
use std::path::PathBuf;

#[derive(Debug, Clone, Args)]
pub(crate) struct BackupArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// Where to write: a new file, `s3://BUCKET/KEY`, or `-` for standard output. With a trailing slash it is a
    /// directory, in which the backup is named by its time and stored with the list of erasures.
    #[arg(long, env = "VESTIBULE_BACKUP_OUT")]
    pub(crate) out: PathBuf,
    /// Encrypt for this public key (`age1…`), which `age-keygen` creates. Repeatable.
    #[arg(long, env = "VESTIBULE_BACKUP_ENCRYPT_TO", value_name = "KEY", value_delimiter = ',')]
    pub(crate) encrypt_to: Vec<String>,
    /// Keep this many of the cluster's newest backups in the directory. Others are deleted unless `--keep-days` keeps
    /// them. Without either option, nothing is deleted.
    #[arg(long, env = "VESTIBULE_BACKUP_KEEP", value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) keep: Option<u32>,
    /// Keep the cluster's backups of this many days in the directory. Others are deleted unless `--keep` keeps them.
    #[arg(long, env = "VESTIBULE_BACKUP_KEEP_DAYS", value_name = "DAYS", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) keep_days: Option<u16>,
    /// Whether only the configuration file sets the retention, and for another destination.
    #[arg(skip)]
    pub(crate) is_retention_inherited: bool,
    /// Keep running: store the log in the directory every second, and take full backups. `replay` reads the result.
    #[arg(long, env = "VESTIBULE_BACKUP_FOLLOW")]
    pub(crate) follow: bool,
    /// Allow `--follow` without `--encrypt-to`. The log contains signing keys, password hashes and erased addresses.
    #[arg(long, env = "VESTIBULE_BACKUP_UNENCRYPTED")]
    pub(crate) unencrypted: bool,
    /// With `--follow`, the time between full backups, which bounds the duration of a replay.
    #[arg(long, env = "VESTIBULE_BACKUP_FULL_EVERY_MINUTES", value_name = "MINUTES", default_value_t = 60, value_parser = clap::value_parser!(u32).range(1..=10_080))]
    pub(crate) full_every_minutes: u32,
    /// With `--follow`, keep the log of this many days, as far as full backups are kept for it. 0 deletes no log.
    #[arg(long, env = "VESTIBULE_BACKUP_KEEP_LOG_DAYS", value_name = "DAYS", default_value_t = 7)]
    pub(crate) keep_log_days: u16,
    #[command(flatten)]
    pub(crate) storage: StorageArgs,
    /// Print one line of JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct ReplayArgs {
    /// The directory that `backup --follow` writes to: `DIRECTORY/` or `s3://BUCKET/PREFIX/`.
    #[arg(long)]
    pub(crate) from: PathBuf,
    /// The backup to write, for `restore`: a new file or `s3://BUCKET/KEY`. The later erasures go to `OUT.erasures`.
    #[arg(long)]
    pub(crate) out: PathBuf,
    /// Leave out everything after this time, such as `2027-01-31T18:00:00Z` [default: the end of the log].
    #[arg(long, value_name = "TIME")]
    pub(crate) until: Option<jiff::Timestamp>,
    /// Accept that the log of some groups ends earlier.
    #[arg(long)]
    pub(crate) allow_incomplete: bool,
    /// The cluster to replay, if the directory has the logs of several.
    #[arg(long, value_name = "NAME")]
    pub(crate) archive: Option<String>,
    /// Encrypt the result for this public key (`age1…`). Repeatable.
    #[arg(long, env = "VESTIBULE_BACKUP_ENCRYPT_TO", value_name = "KEY", value_delimiter = ',')]
    pub(crate) encrypt_to: Vec<String>,
    #[command(flatten)]
    pub(crate) source: SourceArgs,
    /// Print one line of JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

/// How to read a backup.
#[derive(Debug, Args)]
pub(crate) struct SourceArgs {
    /// File with the private keys for an encrypted backup, as `age-keygen` writes it.
    #[arg(long, env = "VESTIBULE_BACKUP_IDENTITY", value_name = "FILE")]
    pub(crate) identity: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) storage: StorageArgs,
}

#[derive(Debug, Clone, Args)]
pub(crate) struct StorageArgs {
    /// Directory for a temporary copy of the backup; by default the system's temporary directory.
    #[arg(long, value_name = "DIRECTORY")]
    pub(crate) scratch: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) s3: S3Args,
}

/// How to reach S3-compatible object storage.
#[derive(Clone, Args)]
pub(crate) struct S3Args {
    /// URL of an S3-compatible server; by default `AWS_ENDPOINT_URL_S3`, or else Amazon S3.
    #[arg(long, env = "AWS_ENDPOINT_URL", value_name = "URL")]
    pub(crate) s3_endpoint: Option<String>,
    /// Region of the bucket. `AWS_DEFAULT_REGION` changes the default.
    #[arg(long, env = "AWS_REGION", value_name = "REGION")]
    #[arg(default_value_t = std::env::var("AWS_DEFAULT_REGION").unwrap_or("us-east-1".to_owned()))]
    pub(crate) s3_region: String,
    /// Use a role instead of an access key: that of the pod, the container or the instance.
    #[arg(long, env = "VESTIBULE_S3_USE_ROLE")]
    pub(crate) s3_use_role: bool,
    /// Whether the bucket is part of the path or of the host name [default: `virtual` for Amazon S3, or else `path`].
    #[arg(long, env = "VESTIBULE_S3_ADDRESSING", value_name = "STYLE", value_parser = ["path", "virtual"])]
    pub(crate) s3_addressing: Option<String>,
    /// Leave out the checksum header, which Object Lock requires and some servers refuse.
    #[arg(long, env = "VESTIBULE_S3_NO_CHECKSUMS")]
    pub(crate) s3_no_checksums: bool,
    /// Id of the S3 access key.
    #[arg(long, env = "AWS_ACCESS_KEY_ID", value_name = "ID")]
    pub(crate) s3_access_key_id: Option<String>,
    /// Secret of the S3 access key. Prefer the variable, because other users can see a command line.
    #[arg(long, env = "AWS_SECRET_ACCESS_KEY", value_name = "SECRET")]
    pub(crate) s3_secret_access_key: Option<String>,
    /// Session token of temporary S3 credentials.
    #[arg(long, env = "AWS_SESSION_TOKEN", value_name = "TOKEN")]
    pub(crate) s3_session_token: Option<String>,
    /// CA certificates (PEM) to trust for the S3 server, instead of the public ones.
    #[arg(long, env = "VESTIBULE_S3_CA", value_name = "FILE")]
    pub(crate) s3_ca: Option<PathBuf>,
    /// Allow a non-loopback S3 server without TLS.
    #[arg(long, env = "VESTIBULE_S3_ALLOW_HTTP")]
    pub(crate) s3_allow_http: bool,
}

impl std::fmt::Debug for S3Args {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("S3Args").finish_non_exhaustive()
    }
}

#[derive(Debug, Args)]
pub(crate) struct RecoverArgs {
    /// Data directory of a surviving node. Repeat for each node; the newest replica of every group is used.
    #[arg(long, required = true)]
    pub(crate) data: Vec<PathBuf>,
    /// The backup to write, for `vestibule ctl restore`.
    #[arg(long)]
    pub(crate) out: PathBuf,
    /// Directory for a temporary copy of the data [default: the directory for temporary files].
    #[arg(long)]
    pub(crate) scratch: Option<PathBuf>,
    /// Discard the showtimes and orders of groups with no replica on these nodes.
    #[arg(long)]
    pub(crate) without_lost_groups: bool,
    /// Proceed even if a lost node's address accepts connections.
    #[arg(long)]
    pub(crate) force: bool,
}
