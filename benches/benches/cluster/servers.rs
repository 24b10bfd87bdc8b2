//! Starts external servers for one run, on loopback, with their data on the same disk as the nodes.

use crate::processes::TIMEOUT;
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// A server process, stopped on drop.
pub(crate) struct Server(Child);

impl Server {
    pub(crate) fn id(&self) -> u32 {
        self.0.id()
    }

    /// Starts the server and waits until it listens on `address`.
    pub(crate) async fn start(command: &mut Command, address: SocketAddr) -> Self {
        let mut server = Self(command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("the server starts"));
        let deadline = Instant::now() + TIMEOUT;
        while tokio::net::TcpStream::connect(address).await.is_err() {
            assert!(matches!(server.0.try_wait(), Ok(None)), "the server exited: {command:?}");
            assert!(Instant::now() < deadline, "the server is not listening: {command:?}");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        server
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // PostgreSQL would leave its children behind if it were killed.
        let pid = rustix::process::Pid::from_child(&self.0);
        if rustix::process::kill_process(pid, rustix::process::Signal::INT).is_ok() {
            self.0.wait().expect("the process exits");
        }
    }
}

/// An unused local address.
pub(crate) fn free_address() -> SocketAddr {
    TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr()).expect("loopback has free ports")
}

/// Finds a program on `PATH` or in Debian's PostgreSQL directories.
pub(crate) fn find(program: &str) -> Option<PathBuf> {
    let versions = Path::new("/usr/lib/postgresql").read_dir().into_iter().flatten().flatten();
    let path = std::env::var_os("PATH").unwrap_or_default();
    let directories = std::env::split_paths(&path).chain(versions.map(|version| version.path().join("bin")));
    directories.map(|directory| directory.join(program)).find(|path| path.is_file())
}
