//! A child process of a test.

use super::{TIMEOUT, vestibule};
use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

/// A process that is killed when the test ends, however it ends.
pub(crate) struct Process {
    pub(super) child: Child,
    pub(super) name: String,
}

impl Process {
    /// Starts the binary. The test reads its standard output. Its standard error is shown if the test fails.
    pub(crate) fn start(name: &str, args: &[&str]) -> Self {
        Self::spawn(name, vestibule(args))
    }

    /// Starts any command, with output handled as in [`Self::start`].
    pub(crate) fn spawn(name: &str, mut command: Command) -> Self {
        let mut child = command.stdout(Stdio::piped()).spawn().expect("the binary starts");
        if let Some(stderr) = child.stderr.take() {
            // The test harness captures what a test's threads print, but not what its child processes write.
            let lines = BufReader::new(stderr).split(b'\n').map_while(Result::ok);
            let name = name.to_owned();
            std::thread::spawn(move || lines.for_each(|line| eprintln!("{name}: {}", String::from_utf8_lossy(&line))));
        }
        Self { child, name: name.to_owned() }
    }

    /// The first line of the process's output.
    pub(crate) fn first_line(&mut self) -> String {
        let stdout = self.child.stdout.take().expect("stdout is piped and taken only once");
        let mut line = String::new();
        BufReader::new(stdout).read_line(&mut line).expect("the process prints UTF-8");
        assert!(!line.is_empty(), "{} ended without a line", self.name);
        line
    }

    /// Whether the process is still running.
    pub(crate) fn is_running(&mut self) -> bool {
        self.child.try_wait().expect("the process status can be read").is_none()
    }

    /// Sends SIGKILL.
    pub(crate) fn kill(&mut self) {
        self.child.kill().expect("the process can be killed");
        self.child.wait().expect("the process exits");
    }

    /// Sends SIGINT, like Ctrl-C.
    pub(crate) fn interrupt(&self) {
        self.signal("INT");
    }

    /// Sends a signal to the process.
    pub(crate) fn signal(&self, signal: &str) {
        let status = Command::new("kill").args(["-s", signal, &self.child.id().to_string()]).status();
        assert!(status.expect("kill is there").success());
    }

    /// Waits for the process to exit.
    pub(crate) fn wait(&mut self) -> ExitStatus {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            if let Some(status) = self.child.try_wait().expect("the process status can be read") {
                return status;
            }
            assert!(Instant::now() < deadline, "{} does not end", self.name);
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// Waits for the process to exit, and returns its output.
    pub(crate) fn finish(mut self) -> (ExitStatus, String) {
        let mut text = String::new();
        let mut stdout = self.child.stdout.take().expect("stdout is piped and taken only once");
        stdout.read_to_string(&mut text).expect("the process prints UTF-8");
        (self.wait(), text)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
