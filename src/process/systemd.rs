//! The two protocols of a systemd service: the readiness notification, and priorities on the journal's lines.

use std::io::{self, Write};
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::time::Duration;
use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

const NOTIFY_TIMEOUT: Duration = Duration::from_secs(5);

/// Tells systemd that the process is configured and listening. It may be called repeatedly, and without systemd.
pub(crate) fn notify_ready() {
    let Ok(name) = std::env::var("NOTIFY_SOCKET") else { return };
    let send = || {
        let address = match name.strip_prefix('@') {
            #[cfg(target_os = "linux")]
            Some(name) => <SocketAddr as std::os::linux::net::SocketAddrExt>::from_abstract_name(name)?,
            _ => SocketAddr::from_pathname(&name)?,
        };
        let socket = UnixDatagram::unbound()?;
        socket.set_write_timeout(Some(NOTIFY_TIMEOUT))?;
        socket.send_to_addr(b"READY=1", &address)
    };
    if let Err(error) = send() {
        tracing::warn!(event = "systemd_notify_failed", %error, "cannot tell systemd that the service has started");
    }
}

/// Standard error, as a destination of log lines.
pub(crate) struct LogOutput {
    is_journal: bool,
}

impl LogOutput {
    pub(crate) fn detect() -> Self {
        // A process inherits the variable even if its output is redirected.
        let own = rustix::fs::fstat(io::stderr()).ok().map(|stat| format!("{}:{}", stat.st_dev, stat.st_ino));
        Self { is_journal: std::env::var("JOURNAL_STREAM").is_ok_and(|stream| Some(stream) == own) }
    }

    pub(crate) fn at(&self, level: Level) -> LineWriter {
        LineWriter(match level {
            _ if !self.is_journal => "",
            Level::ERROR => "<3>",
            Level::WARN => "<4>",
            Level::INFO => "<6>",
            _ => "<7>",
        })
    }
}

impl MakeWriter<'_> for LogOutput {
    type Writer = LineWriter;

    fn make_writer(&self) -> LineWriter {
        self.at(Level::INFO)
    }

    fn make_writer_for(&self, metadata: &Metadata<'_>) -> LineWriter {
        self.at(*metadata.level())
    }
}

/// Writes each line with a prefix. Every write must consist of whole lines.
pub(crate) struct LineWriter(&'static str);

impl Write for LineWriter {
    fn write(&mut self, lines: &[u8]) -> io::Result<usize> {
        let parts = lines.split_inclusive(|byte| *byte == b'\n').flat_map(|line| [self.0.as_bytes(), line]);
        io::stderr().write_all(&parts.collect::<Vec<_>>().concat()).map(|()| lines.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
