//! Caps the processor time of child processes with SIGSTOP and SIGCONT, as `cpulimit` does. It needs no privileges.
//!
//! Each process has a token bucket, and is stopped when that is empty. All buckets are refilled at the same moment, so
//! that processes which talk to each other run together. An overdraft is paid back, so the cap holds on average.

use rustix::process::{Pid, Signal, kill_process};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ffi::OsString;
use std::fs::{self, File};
use std::os::unix::fs::FileExt;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

/// How often the clocks of running processes are read.
const POLL_INTERVAL: Duration = Duration::from_millis(2);
/// A bucket holds the allowance for this time, so that a process can make up for a wait for its disk or its peers.
const BURST: Duration = Duration::from_millis(100);

/// The handle of the limiter's thread. Dropping it resumes all processes, so drop it before they are reaped.
pub(super) struct Limiter {
    added: Option<Sender<u32>>,
    thread: Option<JoinHandle<()>>,
}

impl Limiter {
    /// Starts a limiter that allows each process `cap` cores, and refills the buckets once in each `period`.
    pub(super) fn start(cap: f64, period: Duration) -> Self {
        assert!(fs::exists("/proc/self/schedstat").unwrap_or(false), "the kernel must have CONFIG_SCHED_INFO");
        let (added, pids) = mpsc::channel();
        let thread = std::thread::spawn(move || run(&pids, cap, period));
        Self { added: Some(added), thread: Some(thread) }
    }

    /// Caps a child process from now on.
    pub(super) fn add(&self, pid: u32) {
        self.added.as_ref().expect("only drop takes the sender").send(pid).expect("the limiter runs");
    }
}

impl Drop for Limiter {
    fn drop(&mut self) {
        self.added = None;
        if let Some(thread) = self.thread.take() {
            // A panic has been printed, and has resumed the processes too.
            let _ = thread.join();
        }
    }
}

fn run(pids: &Receiver<u32>, cap: f64, period: Duration) {
    let capacity = cap * BURST.max(period).as_secs_f64();
    let mut processes: Vec<CappedProcess> = Vec::new();
    let mut refilled_at = Instant::now();
    loop {
        match pids.recv_timeout(POLL_INTERVAL.min(period.saturating_sub(refilled_at.elapsed()))) {
            Ok(pid) => processes.push(CappedProcess::new(pid)),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return,
        }
        let elapsed = refilled_at.elapsed();
        if elapsed >= period {
            refilled_at += elapsed;
            processes.iter_mut().for_each(|process| process.refill(cap * elapsed.as_secs_f64(), capacity));
        } else {
            processes.iter_mut().for_each(CappedProcess::charge);
        }
    }
}

/// A process and its token bucket. It is resumed on drop.
struct CappedProcess {
    pid: Pid,
    clock: ProcessClock,
    /// The processor seconds that the process may still use. An overdraft is negative.
    tokens: f64,
    is_stopped: bool,
}

impl CappedProcess {
    fn new(pid: u32) -> Self {
        let mut clock = ProcessClock { pid, threads: BTreeMap::new() };
        clock.find_threads();
        // The time that the process has used so far is not charged.
        clock.take_seconds();
        let pid = Pid::from_raw(pid.cast_signed()).expect("a child's id is positive");
        Self { pid, clock, tokens: 0.0, is_stopped: false }
    }

    fn refill(&mut self, seconds: f64, capacity: f64) {
        self.clock.find_threads();
        self.tokens = (self.tokens + seconds - self.clock.take_seconds()).min(capacity);
        self.set_stopped(self.tokens < 0.0);
    }

    fn charge(&mut self) {
        if !self.is_stopped {
            self.tokens -= self.clock.take_seconds();
            self.set_stopped(self.tokens < 0.0);
        }
    }

    fn set_stopped(&mut self, is_stopped: bool) {
        if is_stopped != self.is_stopped {
            self.is_stopped = is_stopped;
            // A child that has exited needs no cap.
            let _ = kill_process(self.pid, if is_stopped { Signal::STOP } else { Signal::CONT });
        }
    }
}

impl Drop for CappedProcess {
    fn drop(&mut self) {
        self.set_stopped(false);
    }
}

/// The processor time of a process, summed over its threads. `/proc/PID/stat` counts in steps of 10 ms, which is
/// several periods' allowance.
struct ProcessClock {
    pid: u32,
    threads: BTreeMap<OsString, ThreadClock>,
}

struct ThreadClock {
    schedstat: File,
    taken_nanos: u64,
}

impl ProcessClock {
    fn find_threads(&mut self) {
        for task in fs::read_dir(format!("/proc/{}/task", self.pid)).into_iter().flatten().flatten() {
            if let Entry::Vacant(entry) = self.threads.entry(task.file_name())
                && let Ok(schedstat) = File::open(task.path().join("schedstat"))
            {
                entry.insert(ThreadClock { schedstat, taken_nanos: 0 });
            }
        }
    }

    /// The processor seconds since the last call. Threads that have ended are forgotten.
    fn take_seconds(&mut self) -> f64 {
        let mut nanos = 0;
        self.threads.retain(|_, thread| thread.take_nanos().inspect(|more| nanos += more).is_some());
        Duration::from_nanos(nanos).as_secs_f64()
    }
}

impl ThreadClock {
    fn take_nanos(&mut self) -> Option<u64> {
        let mut line = [0; 64];
        let len = self.schedstat.read_at(&mut line, 0).ok()?;
        let total: u64 = str::from_utf8(&line[..len]).ok()?.split(' ').next()?.parse().ok()?;
        Some(total.saturating_sub(std::mem::replace(&mut self.taken_nanos, total)))
    }
}
