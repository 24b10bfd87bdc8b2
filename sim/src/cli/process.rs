//! Process helpers. Every run executes in its own process.

use rustix::time::{ClockId, clock_gettime};
use std::ffi::OsStr;
use std::fmt;
use std::io::{self, Write as _};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitCode, Output, Stdio};
use std::thread::JoinHandle;
use std::time::Duration;

/// Prints a line. A closed pipe is ignored.
pub(super) fn say(line: fmt::Arguments<'_>) {
    // An error means that the pipe is closed. The exit status still reports the result.
    let _ = writeln!(io::stdout(), "{line}");
}

/// Prints the last line of a command's output, and returns its exit status.
pub(super) fn conclude(has_passed: bool) -> ExitCode {
    say!("{}", if has_passed { "PASS" } else { "FAIL" });
    if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// The commit of this build, marked if the working tree was dirty.
pub(super) fn commit() -> &'static str {
    env!("VESTIBULE_COMMIT")
}

/// A command that re-executes this binary with the same planted bug.
pub(super) fn self_command<A: AsRef<OsStr>>(args: impl IntoIterator<Item = A>) -> io::Result<Command> {
    // This path refers to the running binary even after a rebuild.
    let own = Some(PathBuf::from("/proc/self/exe")).filter(|own| own.exists());
    let mut command = Command::new(own.map_or_else(std::env::current_exe, Ok)?);
    command.arg0(std::env::args_os().next().unwrap_or_default()).args(args).stdin(Stdio::null());
    command.envs(vestibule_planted::planted().map(|bug| (vestibule_planted::VARIABLE, bug)));
    Ok(command)
}

/// A command that runs a seed in a child process.
pub(super) fn seed_command(seed: u64) -> io::Result<Command> {
    self_command(["run", "--seed", &seed.to_string()])
}

/// The shell command that runs this program with these arguments.
pub(super) fn typed(args: &str) -> String {
    let called = std::env::args_os().next().unwrap_or_default();
    let is_ours = Path::new(&called).ends_with("vestibule-sim") && !vestibule_planted::IS_COPY;
    // The profile must be the same: debug assertions may end a run, or change it.
    let profile = if cfg!(debug_assertions) { "" } else { " --release" };
    let program =
        if is_ours { format!("cargo run{profile} -p vestibule-sim --") } else { quoted(&called.to_string_lossy()) };
    let bug = vestibule_planted::planted().map(|bug| format!(" --plant {bug}")).unwrap_or_default();
    format!("{program} {args}{bug}")
}

/// Quotes a word for the shell.
pub(super) fn quoted(word: &str) -> String {
    let is_plain = word.chars().all(|sign| sign.is_alphanumeric() || "-_./".contains(sign));
    if is_plain { word.to_owned() } else { format!("'{}'", word.replace('\'', "'\\''")) }
}

/// The real time, not the simulated one.
pub(super) fn now() -> Duration {
    let now = clock_gettime(ClockId::Monotonic);
    Duration::new(u64::try_from(now.tv_sec).unwrap_or(0), u32::try_from(now.tv_nsec).unwrap_or(0))
}

/// A child process that executes a run, with its start time.
pub(super) struct RunProcess {
    child: Child,
    /// Threads that read its output, so that the process never blocks on a full pipe.
    readers: [JoinHandle<io::Result<Vec<u8>>>; 2],
    since: Duration,
}

/// Reads everything, on a thread of its own.
fn read_all(mut from: impl io::Read + Send + 'static) -> JoinHandle<io::Result<Vec<u8>>> {
    std::thread::spawn(move || {
        let mut all = Vec::new();
        from.read_to_end(&mut all).map(|_| all)
    })
}

impl RunProcess {
    /// Starts the process.
    pub(super) fn begin(mut command: Command) -> io::Result<Self> {
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let (stdout, stderr) = child.stdout.take().zip(child.stderr.take()).ok_or(io::ErrorKind::BrokenPipe)?;
        Ok(Self { child, readers: [read_all(stdout), read_all(stderr)], since: now() })
    }

    /// The time since the start, without the time that the process has waited for a processor. A busy machine
    /// therefore fails no run, but an endless loop or a deadlock does. Only Linux reports the waiting time.
    fn elapsed(&self) -> Duration {
        // The simulation runs on the main thread. The second field is its time in the run queue, in nanoseconds.
        let statistics = std::fs::read_to_string(format!("/proc/{}/schedstat", self.child.id())).unwrap_or_default();
        let waited = statistics.split_whitespace().nth(1).and_then(|nanos| nanos.parse().ok()).unwrap_or(0);
        (now() - self.since).saturating_sub(Duration::from_nanos(waited))
    }

    /// The output, if the process has ended. Once [`Self::elapsed`] reaches `timeout`, the process is killed, and the
    /// result is an error.
    pub(super) fn poll(mut self, timeout: Duration) -> Result<io::Result<Output>, Self> {
        let is_late = self.elapsed() >= timeout;
        match self.child.try_wait() {
            Ok(None) if !is_late => return Err(self),
            Ok(None) => {
                // Ignore errors, because the process may have just exited.
                let _ = self.child.kill();
                let _ = self.child.wait();
                let hint = if cfg!(debug_assertions) { "; a build with --release is ten times as fast" } else { "" };
                let reason = format!("it took longer than {} s{hint}", timeout.as_secs());
                return Ok(Err(io::Error::new(io::ErrorKind::TimedOut, reason)));
            }
            _ => {}
        }
        Ok(self.child.wait().and_then(|status| {
            let [stdout, stderr] = self.readers.map(|reader| reader.join().unwrap_or_else(|_| Ok(Vec::new())));
            Ok(Output { status, stdout: stdout?, stderr: stderr? })
        }))
    }

    /// Kills the process.
    pub(super) fn stop(self) {
        drop(self.poll(Duration::ZERO));
    }

    /// Waits up to `timeout` for the process to exit.
    pub(super) fn wait(mut self, timeout: Duration) -> io::Result<Output> {
        loop {
            match self.poll(timeout) {
                Ok(output) => return output,
                Err(still) => self = still,
            }
            std::thread::sleep(PAUSE);
        }
    }
}

/// The polling interval for child processes.
pub(super) const PAUSE: Duration = Duration::from_millis(20);

#[cfg(test)]
mod tests {
    use super::*;

    /// The limit on processor time ends a loop that a failed test leaves behind.
    fn shell(script: &str) -> RunProcess {
        let mut command = Command::new("sh");
        command.args(["-c", &format!("ulimit -t 60; {script}")]);
        RunProcess::begin(command).expect("the shell starts")
    }

    #[test]
    fn endless_loop_and_blocked_process_time_out() {
        for script in ["while :; do :; done", "exec sleep 60"] {
            let error = shell(script).wait(Duration::from_millis(50)).expect_err("the process is killed");
            assert_eq!(error.kind(), io::ErrorKind::TimedOut, "{script}");
        }
    }

    #[test]
    #[ignore = "needs Linux and taskset: just integration"]
    fn waiting_for_a_processor_does_not_count_towards_the_timeout() {
        let stat = std::fs::read_to_string("/proc/thread-self/stat").expect("the kernel has /proc");
        let processor = stat.split_whitespace().nth(38).expect("the 39th field is the current processor");
        let script = format!("exec taskset -c {processor} sh -c 'while :; do :; done'");
        let run = shell(&script);
        let rival = shell(&script);
        let real = || now() - run.since;
        while real() < run.elapsed() + Duration::from_secs(1) && real() < Duration::from_secs(30) {
            std::thread::sleep(PAUSE);
        }
        let timeout = real();
        let polled = run.poll(timeout).map_err(RunProcess::stop);
        rival.stop();
        polled.expect_err("the run has a second left");
    }
}
