//! A run's trace: one line per event, in order, and a digest of all lines and all network traffic.
//!
//! Two runs of a seed are identical if and only if their traces are equal.

use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tracing::field::{Field, Visit};
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::Context;
use vestibule_engine::GroupId;

/// A line of the trace.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// Simulated time since the beginning.
    pub at: Duration,
    /// The host.
    pub host: String,
    /// A description of the event.
    pub what: String,
}

impl std::fmt::Display for Line {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:>11.3}s  {:<10} {}", self.at.as_secs_f64(), self.host, self.what)
    }
}

/// A structured annotation on a trace line, used to render or filter the trace.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Annotation {
    /// A fault begins on `hosts`, or on the whole cluster if `hosts` is empty. If `lasts` is set, a later annotation
    /// marks the fault's end.
    Fault { number: usize, hosts: Vec<String>, sentence: String, lasts: bool },
    /// A fault ends.
    FaultEnded { number: usize, hosts: Vec<String> },
    /// A process starts or stops.
    ProcessState { host: String, is_up: bool },
    /// The node that logged this trace line gains or loses the leadership of a group.
    Leadership { group: GroupId, leads: bool },
    /// A stage of the run begins.
    Stage(&'static str),
}

/// The trace of a run. Clones share it.
#[derive(Clone, Default)]
pub struct Trace {
    inner: Arc<Mutex<Inner>>,
    /// The byte counts of the connections to nodes.
    pub(crate) stalls: crate::stalls::Stalls,
}

#[derive(Default)]
struct Inner {
    now: Duration,
    lines: Vec<Line>,
    /// Annotations, keyed by line index.
    marks: BTreeMap<usize, Annotation>,
    /// The randomly generated faults in scenario syntax, each with its time since the start of the sale.
    random_faults: Vec<(Duration, String)>,
    /// A CRC of all bytes read from the network, in order.
    network_crc: u32,
    wire_bytes: u64,
}

impl Trace {
    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Sets the time that [`Self::now`] returns when it is called outside a simulated host.
    pub(crate) fn set_now(&self, now: Duration) {
        self.lock().now = now;
    }

    /// Simulated time since the beginning.
    pub fn now(&self) -> Duration {
        turmoil::sim_elapsed().unwrap_or_else(|| self.lock().now)
    }

    /// Adds a line about a host.
    pub fn note(&self, host: impl Into<String>, what: impl Into<String>) {
        let line = Line { at: self.now(), host: host.into(), what: what.into() };
        self.lock().lines.push(line);
    }

    /// Adds the last line of a failed run. It is safe to call while a host panics.
    pub(crate) fn note_failure(&self, failure: &str) {
        let mut inner = self.lock();
        let at = inner.lines.last().map_or(inner.now, |last| last.at.max(inner.now));
        inner.lines.push(Line { at, host: "world".to_owned(), what: format!("FAILURE: {failure}") });
    }

    /// Adds a line with an annotation.
    pub(crate) fn mark(&self, host: impl Into<String>, what: impl Into<String>, mark: Annotation) {
        self.note(host, what);
        let mut inner = self.lock();
        let last = inner.lines.len() - 1;
        inner.marks.insert(last, mark);
    }

    /// The annotations, keyed by line index.
    pub(crate) fn marks(&self) -> BTreeMap<usize, Annotation> {
        self.lock().marks.clone()
    }

    /// When a stage began, if it has.
    pub(crate) fn beginning_of(&self, stage: &'static str) -> Option<Duration> {
        let inner = self.lock();
        inner.marks.iter().find(|(_, mark)| **mark == Annotation::Stage(stage)).map(|(index, _)| inner.lines[*index].at)
    }

    /// Records a randomly generated fault.
    pub(crate) fn record_random_fault(&self, at: Duration, sentence: String) {
        self.lock().random_faults.push((at, sentence));
    }

    /// The randomly generated faults.
    pub(crate) fn random_faults(&self) -> Vec<(Duration, String)> {
        self.lock().random_faults.clone()
    }

    /// The time of the last completed step. Unlike [`Self::now`], this is safe to call while a host panics.
    pub(crate) fn last_step(&self) -> Duration {
        self.lock().now
    }

    /// Adds bytes read from the network to the checksum.
    pub(crate) fn record_network_bytes(&self, bytes: &[u8]) {
        let mut inner = self.lock();
        inner.network_crc = crc32c::crc32c_append(inner.network_crc, bytes);
        inner.wire_bytes += bytes.len() as u64;
    }

    /// The number of bytes read from the network so far.
    pub(crate) fn wire_bytes(&self) -> u64 {
        self.lock().wire_bytes
    }

    /// All lines so far.
    pub fn lines(&self) -> Vec<Line> {
        self.lock().lines.clone()
    }

    /// A digest over everything so far, as hexadecimal.
    pub fn digest(&self) -> String {
        let inner = self.lock();
        let mut digest = Sha256::new();
        for line in &inner.lines {
            digest.update(line.at.as_nanos().to_le_bytes());
            digest.update(line.host.as_bytes());
            digest.update([0]);
            digest.update(line.what.as_bytes());
            digest.update([0]);
        }
        digest.update(inner.network_crc.to_le_bytes());
        digest.update(inner.wire_bytes.to_le_bytes());
        HEXLOWER.encode(&digest.finalize()[..16])
    }
}

thread_local! {
    /// The simulated host whose code is running.
    static HOST: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Records that control has returned from a host to the simulator.
pub(crate) fn leave_host() {
    HOST.with_borrow_mut(|host| {
        host.clear();
        host.push_str("world");
    });
}

/// A `tracing` layer that copies log messages from the code under test to the trace.
pub struct Journal {
    trace: Trace,
}

impl Journal {
    /// A layer that writes into this trace.
    pub fn new(trace: Trace) -> Self {
        Self { trace }
    }
}

impl<S: Subscriber> Layer<S> for Journal {
    fn enabled(&self, metadata: &tracing::Metadata<'_>, _context: Context<'_, S>) -> bool {
        let target = metadata.target();
        if metadata.is_span() {
            // turmoil creates this span when it is about to run a host's code.
            return metadata.name() == "node" && target.starts_with("turmoil");
        }
        let level = *metadata.level();
        target.starts_with("vestibule") && level <= Level::INFO
            || target.starts_with("openraft") && level <= Level::WARN
    }

    fn on_new_span(&self, attributes: &tracing::span::Attributes<'_>, _id: &tracing::Id, _context: Context<'_, S>) {
        struct Name;
        impl Visit for Name {
            fn record_debug(&mut self, _field: &Field, _value: &dyn std::fmt::Debug) {}
            fn record_str(&mut self, field: &Field, value: &str) {
                if field.name() == "name" {
                    HOST.with_borrow_mut(|host| {
                        host.clear();
                        host.push_str(value);
                    });
                }
            }
        }
        attributes.record(&mut Name);
    }

    fn on_event(&self, event: &Event<'_>, _context: Context<'_, S>) {
        #[derive(Default)]
        struct LogFields {
            message: String,
            fields: String,
        }
        impl Visit for LogFields {
            fn record_debug(&mut self, field: &Field, value: &dyn std::fmt::Debug) {
                let written = match field.name() {
                    "message" => write!(self.message, "{value:?}"),
                    name => write!(self.fields, " {name}={value:?}"),
                };
                written.expect("writing to a String cannot fail");
            }
        }
        let mut words = LogFields::default();
        event.record(&mut words);
        let level = event.metadata().level().as_str().to_lowercase();
        let what = format!("{level}: {}{}", words.message, words.fields);
        self.trace.note(HOST.with_borrow(String::clone), what);
    }
}
