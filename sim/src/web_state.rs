//! State shared by a run's HTTP clients and gateways.

use crate::ledger::ProviderLedger;
use crate::trace::Trace;
use crate::visits::{Offence, Visits};
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};
use vestibule_client::Token;
use vestibule_engine::{OrderId, Sequence, ShowtimeId};

/// The maximum number of paid orders kept for the organiser to refund.
const SOLD_MAX: usize = 64;

/// State shared by all HTTP clients and gateways.
#[derive(Clone)]
pub struct Web {
    /// The history of HTTP requests.
    pub visits: Visits,
    /// The payment provider's ledger.
    pub(crate) books: ProviderLedger,
    inner: Arc<Mutex<Inner>>,
}

#[derive(Default)]
struct Inner {
    /// The organiser's access token, once a gateway has issued it.
    token: Option<Token>,
    /// How many times each gateway was started, and whether it runs.
    gateways: BTreeMap<usize, (u64, bool)>,
    /// Visitors that have not finished.
    busy: usize,
    /// Queued client misbehaviour, with the target gateway.
    wanted: VecDeque<(Offence, usize)>,
    sold: VecDeque<OrderId>,
    /// The last event of each showtime, set once the cluster is idle.
    last_events: BTreeMap<ShowtimeId, Sequence>,
    /// Whether every gateway has shown all of `last_events`.
    is_inspected: bool,
    /// How often buyers reached each goal on the pages.
    page_counts: BTreeMap<&'static str, u64>,
}

impl Web {
    /// Creates the initial state.
    pub fn new(trace: Trace) -> Self {
        let visits = Visits::new(trace.clone());
        Self { books: ProviderLedger::new(trace, visits.clone()), visits, inner: Arc::default() }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Whether the payment provider took money for an order.
    pub(crate) fn was_charged(&self, order: OrderId) -> bool {
        self.books.has_charged(order)
    }

    /// Whether some visitors have not finished yet.
    pub fn is_busy(&self) -> bool {
        self.lock().busy > 0
    }

    /// Whether only one visitor is still active.
    pub(crate) fn is_last(&self) -> bool {
        self.lock().busy == 1
    }

    /// Adds visitors that the run waits for.
    pub(crate) fn expect_visitors(&self, count: usize) {
        self.lock().busy += count;
    }

    /// Records that a visitor has finished.
    pub(crate) fn leave(&self) {
        self.lock().busy -= 1;
    }

    /// Marks the gateway as running until the returned guard is dropped.
    pub fn enter(&self, gateway: usize) -> Presence {
        let mut inner = self.lock();
        let (lives, is_up) = inner.gateways.entry(gateway).or_default();
        *lives += 1;
        *is_up = true;
        drop(inner);
        Presence { web: self.clone(), gateway }
    }

    /// The gateway's start count, or `None` if it is down.
    pub fn life(&self, gateway: usize) -> Option<u64> {
        self.lock().gateways.get(&gateway).filter(|(_, is_up)| *is_up).map(|(lives, _)| *lives)
    }

    /// Queues client misbehaviour against this gateway. Returns `false` if the gateway is down or other misbehaviour is
    /// already queued.
    pub fn want(&self, offence: Offence, gateway: usize) -> bool {
        let is_up = self.life(gateway).is_some();
        let mut inner = self.lock();
        let is_taken = is_up && inner.wanted.is_empty();
        if is_taken {
            inner.wanted.push_back((offence, gateway));
        }
        is_taken
    }

    pub(crate) fn take_queued_offence(&self) -> Option<(Offence, usize)> {
        self.lock().wanted.pop_front()
    }

    pub(crate) fn token(&self) -> Option<Token> {
        self.lock().token.clone()
    }

    pub(crate) fn set_token(&self, token: Token) {
        self.lock().token = Some(token);
    }

    pub(crate) fn count_page(&self, what: &'static str) {
        *self.lock().page_counts.entry(what).or_default() += 1;
    }

    pub(crate) fn page_counts(&self) -> BTreeMap<&'static str, u64> {
        self.lock().page_counts.clone()
    }

    /// Records a paid order.
    pub(crate) fn record_sold(&self, order: OrderId) {
        let mut inner = self.lock();
        if inner.sold.len() >= SOLD_MAX {
            inner.sold.pop_front();
        }
        inner.sold.push_back(order);
    }

    /// Sets the last event of each showtime, once the cluster is idle.
    pub(crate) fn set_last_events(&self, last_events: BTreeMap<ShowtimeId, Sequence>) {
        self.lock().last_events = last_events;
    }

    pub(crate) fn last_event(&self, showtime: ShowtimeId) -> Sequence {
        self.lock().last_events.get(&showtime).copied().unwrap_or(0)
    }

    pub(crate) fn mark_inspected(&self) {
        self.lock().is_inspected = true;
    }

    /// Whether every gateway has shown the last event of every showtime.
    pub(crate) fn is_inspected(&self) -> bool {
        self.lock().is_inspected
    }

    pub(crate) fn take_sold(&self) -> Option<OrderId> {
        self.lock().sold.pop_front()
    }
}

/// A guard that marks a gateway as running.
pub struct Presence {
    web: Web,
    gateway: usize,
}

impl Drop for Presence {
    fn drop(&mut self) {
        if let Some((_, is_up)) = self.web.lock().gateways.get_mut(&self.gateway) {
            *is_up = false;
        }
    }
}
