//! Runs a server process, and kills it with all its children on drop.

use crate::skips::skip;
use std::fs::File;
use std::net::Ipv4Addr;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep};

/// How long a server may take to get ready. It is long because the machine may be busy with other tests.
const TIMEOUT: Duration = Duration::from_secs(120);

/// A running program. Dropping it kills the program and its children, with no time to clean up.
pub struct Process {
    child: Child,
    /// A helper that kills the program's process group when the helper's stdin closes, even if the test itself is
    /// killed.
    watchdog: Child,
    log: PathBuf,
}

impl Process {
    /// Starts a program and appends its output to the file `log`.
    pub fn spawn(command: &mut Command, log: &Path) -> Self {
        let file = File::options().create(true).append(true).open(log).expect("the log can be opened");
        command.stdin(Stdio::null()).stdout(file.try_clone().expect("the log can be shared")).stderr(file);
        let child = command.process_group(0).spawn().expect("the program starts");
        let watchdog = Command::new("sh")
            .args(["-c", &format!("read _; kill -s KILL -- -{}", child.id())])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()
            .expect("a shell starts");
        Self { child, watchdog, log: log.to_owned() }
    }

    /// Waits until the program listens on a loopback port. Panics with its log if it exits first.
    pub async fn wait_for_port(&mut self, port: u16) {
        let deadline = Instant::now() + TIMEOUT;
        while TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await.is_err() {
            let has_ended = self.child.try_wait().expect("the program is our child").is_some();
            assert!(!has_ended && Instant::now() < deadline, "nothing listens on port {port}:\n{}", self.log());
            sleep(Duration::from_millis(20)).await;
        }
    }

    /// The program's output so far.
    pub fn log(&self) -> String {
        String::from_utf8_lossy(&std::fs::read(&self.log).unwrap_or_default()).into_owned()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Waiting closes the watchdog's input.
        let _ = self.watchdog.wait();
        let _ = self.child.wait();
    }
}

/// Finds a program by its whole path, or by its name on `PATH` and in `/usr/sbin`. If it is missing, see [`skip`].
pub fn find_program(name: &str, how_to_install: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let directories = std::env::split_paths(&path).chain(["/usr/sbin".into()]);
    let found = directories.map(|directory| directory.join(name)).find(|program| program.is_file());
    if found.is_none() {
        skip(name, how_to_install);
    }
    found
}

/// An unused loopback port. Each is returned only once, and none is in the ephemeral range, from which the kernel could
/// give it to another test before its server has started.
pub fn free_port() -> u16 {
    static GIVEN: AtomicU32 = AtomicU32::new(0);
    // Concurrent test binaries start from different ports.
    let first = std::process::id().wrapping_mul(97);
    let next = |_| 10_000 + (first.wrapping_add(GIVEN.fetch_add(1, Ordering::Relaxed)) % 20_000) as u16;
    let is_free = |port: &u16| std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok();
    (0..20_000).map(next).find(is_free).expect("loopback has a free port")
}

/// Retries `attempt` until it returns a value. Panics after two minutes, naming `what`.
pub async fn wait_until<T, F: Future<Output = Option<T>>>(what: &str, mut attempt: impl FnMut() -> F) -> T {
    let attempts = async {
        loop {
            match attempt().await {
                Some(value) => return value,
                None => sleep(Duration::from_millis(20)).await,
            }
        }
    };
    tokio::time::timeout(TIMEOUT, attempts).await.unwrap_or_else(|_| panic!("waited in vain until {what}"))
}
