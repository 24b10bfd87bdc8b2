//! A single PostgreSQL server with default settings, driven by `pgbench`. A hold updates the seat's row if the seat is
//! free. A release updates the row if the buyer owns the seat.

use crate::processes::{TIMEOUT, capture_output};
use crate::servers::{Server, find, free_address};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

/// The user id to use when run as root, because PostgreSQL refuses to run as root.
const NOBODY: u32 = 65_534;
/// PostgreSQL accepts 100 connections, and slows down as connections are added.
const CONNECTIONS_MAX: u32 = 64;

const TABLE: &str = "CREATE TABLE seats (seat int PRIMARY KEY, buyer int); \
                     INSERT INTO seats SELECT generate_series(0, 19999)";
/// `\gset` fails unless exactly one row is returned.
const ROUND: &str = r"
UPDATE seats SET buyer = :client_id WHERE seat = :client_id AND buyer IS NULL RETURNING seat \gset
UPDATE seats SET buyer = NULL WHERE seat = :client_id AND buyer = :client_id RETURNING seat \gset
";

pub(super) struct Postgres {
    programs: PathBuf,
    port: String,
    script: PathBuf,
    _server: Server,
    // Dropped last.
    _data: tempfile::TempDir,
}

impl Postgres {
    /// Starts the server. Returns `None` if PostgreSQL is not installed.
    pub(super) async fn start(directory: &Path) -> Option<Self> {
        // Resolve the symlink, because `PATH` may not contain all PostgreSQL programs.
        let programs = find("initdb")?.canonicalize().ok()?.parent()?.to_owned();
        let data = crate::processes::directory();
        let is_root = rustix::process::geteuid().is_root();
        if is_root {
            std::os::unix::fs::chown(data.path(), Some(NOBODY), Some(NOBODY)).expect("root may change the owner");
        }
        let on_data = |program: &str| {
            let mut command = Command::new(programs.join(program));
            if is_root {
                command.uid(NOBODY).gid(NOBODY);
            }
            command.current_dir("/").arg("-D").arg(data.path());
            command
        };
        capture_output(on_data("initdb").args(["--username", "bench", "--auth", "trust", "--no-sync"]));
        let address = free_address();
        let port = address.port().to_string();
        let server = Server::start(on_data("postgres").args(["-h", "127.0.0.1", "-p", &port, "-k", ""]), address).await;
        let script = directory.join("round.sql");
        std::fs::write(&script, ROUND).expect("a file");
        let postgres = Self { programs, port, script, _server: server, _data: data };

        let deadline = Instant::now() + TIMEOUT;
        while !postgres.client("pg_isready").output().expect("the command runs").status.success() {
            assert!(Instant::now() < deadline, "PostgreSQL is not ready");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        capture_output(postgres.client("psql").args(["--command", TABLE]));
        Some(postgres)
    }

    fn client(&self, program: &str) -> Command {
        let mut command = Command::new(self.programs.join(program));
        command.args(["-h", "127.0.0.1", "-p", &self.port, "-U", "bench"]).env("PGDATABASE", "postgres");
        command
    }

    /// Measures holds and releases per second.
    pub(super) fn measure(&self, buyers: u32, span: Duration) -> f64 {
        let clients = buyers.min(CONNECTIONS_MAX).to_string();
        let secs = span.as_secs().to_string();
        let mut command = self.client("pgbench");
        command.args(["--no-vacuum", "--protocol", "prepared", "--client", &clients, "--time", &secs]);
        let report = capture_output(command.arg("--file").arg(&self.script));
        let rounds = report.lines().find_map(|line| line.strip_prefix("tps = ")?.split(' ').next()?.parse().ok());
        2.0 * rounds.unwrap_or_else(|| -> f64 { panic!("pgbench names no rate: {report}") })
    }
}
