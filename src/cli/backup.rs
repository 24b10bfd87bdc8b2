//! Options of `vestibule ctl backup`, `verify-backup` and `recover`.

use super::connection::Nodes;
use clap::Args;
use std::path::PathBuf;

#[derive(Debug, Args)]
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
    #[command(flatten)]
    pub(crate) storage: StorageArgs,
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
    /// URL of an S3-compatible server; by default Amazon S3.
    #[arg(long, env = "AWS_ENDPOINT_URL", value_name = "URL")]
    pub(crate) s3_endpoint: Option<String>,
    /// Region of the bucket.
    #[arg(long, env = "AWS_REGION", value_name = "REGION", default_value = "us-east-1")]
    pub(crate) s3_region: String,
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
