//! The deliverer of a simulated relay, and its receivers.

use crate::dice::Dice;
use crate::post::{Arrival, SINK, lanes_of};
use crate::trace::Trace;
use futures::future::BoxFuture;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::sleep;
use vestibule_cluster::CallError;
use vestibule_engine::{EventRecord, GroupId, Lane};
use vestibule_relay::{Deliverer, Delivery, DeliveryOptions, Failure, Sent};

/// Retries of a dead-lettered lane stop after this many failures.
const FAILURES_MAX: u32 = 3;

/// How a receiver behaves.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum ReceiverBehaviour {
    #[default]
    Well,
    /// Rejects deliveries temporarily.
    Down,
    /// Responds slowly, and some responses are lost.
    Slow,
    /// Rejects deliveries permanently.
    Refusing,
}

/// A fault injected into a relay during a send.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RelayFault {
    /// The relay crashes after the delivery arrives, but before acknowledging it.
    CrashAfter,
    /// The relay crashes while the delivery is in flight, and the delivery is lost.
    CrashBefore,
    /// The relay is partitioned from all nodes for longer than its lease, but still reaches the receivers.
    CutOff,
    /// The relay's packets and sends stall for longer than its lease. Its timers keep running.
    Freeze,
    /// The relay shuts down gracefully and restarts.
    Stop,
}

/// State shared by all deliverers and the fault injector.
#[derive(Default)]
pub(super) struct RelayEnvironment {
    /// Each receiver's current behaviour.
    pub(super) behaviours: BTreeMap<u64, ReceiverBehaviour>,
    /// The fault to inject into the next relay that sends.
    pub(super) next_fault: Option<RelayFault>,
    /// The faults triggered in this step, each with its relay.
    pub(super) faults: Vec<(&'static str, RelayFault)>,
    /// When each relay's stall ends.
    pub(super) frozen: BTreeMap<&'static str, Duration>,
    /// Deliveries that the checkers have not seen yet.
    pub(super) arrivals: Vec<Arrival>,
}

/// Locks shared state. A run is single-threaded, so the lock is uncontended.
pub(super) fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().expect("no holder of this lock panics")
}

/// The deliverer of one relay, for that relay's lifetime.
pub(super) struct SimDeliverer {
    pub(super) host: &'static str,
    pub(super) outside: Arc<Mutex<RelayEnvironment>>,
    pub(super) dice: Mutex<Dice>,
    pub(super) trace: Trace,
    /// Signals the relay to stop.
    pub(super) stop: Notify,
}

impl SimDeliverer {
    async fn deliver(&self, group: GroupId, lane: Lane, delivery: &Delivery) -> Result<(), Failure> {
        let behaviour = lock(&self.outside).behaviours.get(&lane.receiver).copied().unwrap_or_default();
        let latency = lock(&self.dice).millis(if behaviour == ReceiverBehaviour::Slow { 100..=600 } else { 1..=8 });
        sleep(latency).await;
        match behaviour {
            ReceiverBehaviour::Down => return Err(Failure::Later("it is down".to_owned())),
            ReceiverBehaviour::Refusing => return Err(Failure::Final("it refuses".to_owned())),
            ReceiverBehaviour::Well | ReceiverBehaviour::Slow => {}
        }
        let fault = lock(&self.outside).next_fault.take();
        if fault == Some(RelayFault::CrashBefore) {
            // Give the relay time to acknowledge the deliveries that it treats as complete.
            sleep(Duration::from_millis(600)).await;
            return self.crash(RelayFault::CrashBefore).await;
        }
        let thaw = lock(&self.outside).frozen.get(self.host).copied().filter(|thaw| *thaw > self.trace.now());
        if let Some(thaw) = thaw {
            sleep(thaw - self.trace.now()).await;
        }
        self.trace.note(self.host, format!("{} of {group} arrives at receiver {}", delivery.id, lane.receiver));
        let arrival = Arrival { group, lane, id: delivery.id.clone(), outbox_message: delivery.outbox_message.clone() };
        lock(&self.outside).arrivals.push(arrival);
        match fault {
            Some(RelayFault::CrashAfter) => return self.crash(RelayFault::CrashAfter).await,
            Some(RelayFault::Stop) => self.stop.notify_one(),
            _ => {}
        }
        lock(&self.outside).faults.extend(fault.map(|fault| (self.host, fault)));
        if behaviour == ReceiverBehaviour::Slow && lock(&self.dice).percent(20) {
            return Err(Failure::Later("no answer came".to_owned()));
        }
        Ok(())
    }

    /// Never returns: the host is taken down at the end of this step.
    async fn crash<T>(&self, fault: RelayFault) -> T {
        lock(&self.outside).faults.push((self.host, fault));
        std::future::pending().await
    }
}

impl Deliverer for SimDeliverer {
    fn sink(&self) -> &str {
        SINK
    }

    fn manner(&self) -> DeliveryOptions {
        let pause = |failures: u32| (failures < FAILURES_MAX).then(|| Duration::from_millis(300_u64 << failures));
        DeliveryOptions { batch: 3, at_once: 2, is_shared: true, pause }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        Box::pin(std::future::ready(Ok(lanes_of(record).map(|lane| (lane, 0)).collect())))
    }

    fn send<'a>(&'a self, group: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move {
            for (count, delivery) in deliveries.iter().enumerate() {
                if let Err(failure) = self.deliver(group, lane, delivery).await {
                    return Sent::Until(count, failure);
                }
            }
            Sent::All("thanks".to_owned())
        })
    }
}
