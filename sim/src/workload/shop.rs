//! State shared by a run's clients.

use crate::history::{History, Sent};
use crate::web_state::Web;
use std::sync::atomic::{AtomicBool, AtomicU8, AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use vestibule_engine::{EventId, HoldId, OrganisationId, SeatMap, ShowtimeId, VenueId};

/// How far a run has come, for its clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Nothing is on sale yet.
    Opening,
    /// Buyers buy, and things break.
    Selling,
    /// Buyers finish; each group has to serve once more.
    Closing,
    /// Nothing happens any more, and gateways have to show all events.
    Still,
}

/// State shared by a run's clients.
#[derive(Clone)]
pub struct Shop {
    /// The history of their calls.
    pub history: History,
    /// What clients over HTTP share.
    pub web: Web,
    catalogue: Arc<Mutex<Option<Arc<SaleCatalogue>>>>,
    stage: Arc<AtomicU8>,
    /// Whether enough was sold for the run to prove anything.
    has_sold: Arc<AtomicBool>,
    /// The shard groups that were asked for while the cluster runs, in all.
    pub(crate) groups_planned: Arc<AtomicU32>,
    /// Whether organisers leave the sale alone once it is open.
    pub(crate) is_organiser_idle: bool,
    /// The hold of some buyer.
    shared_hold: Arc<Mutex<Option<HoldId>>>,
    /// Events that sinks were sent and that no checker has seen yet.
    sent: Arc<Mutex<Vec<Sent>>>,
}

impl Shop {
    /// The state of a run that has not opened yet.
    pub fn new(history: History) -> Self {
        let web = Web::new(history.trace());
        let (catalogue, stage, has_sold, groups_planned, some_hold, sent) = Default::default();
        Self { history, web, catalogue, stage, has_sold, groups_planned, is_organiser_idle: false, shared_hold: some_hold, sent }
    }

    /// How far the run has come.
    pub fn stage(&self) -> Stage {
        match self.stage.load(Ordering::SeqCst) {
            0 => Stage::Opening,
            1 => Stage::Selling,
            2 => Stage::Closing,
            _ => Stage::Still,
        }
    }

    /// Sets how far the run has come.
    pub fn set_stage(&self, stage: Stage) {
        self.stage.store(stage as u8, Ordering::SeqCst);
    }

    /// Notes that enough was sold. From now on the organiser may slow a sale down or end it.
    pub fn note_has_sold(&self) {
        self.has_sold.store(true, Ordering::SeqCst);
    }

    /// Whether enough was sold already.
    pub(crate) fn has_sold(&self) -> bool {
        self.has_sold.load(Ordering::SeqCst)
    }

    /// What is on sale.
    pub fn catalogue(&self) -> Option<Arc<SaleCatalogue>> {
        self.catalogue.lock().expect("no holder of this lock panics").clone()
    }

    /// What is on sale, as soon as it is.
    pub(crate) async fn await_catalogue(&self) -> Arc<SaleCatalogue> {
        loop {
            match self.catalogue() {
                Some(catalogue) => return catalogue,
                None => tokio::time::sleep(Duration::from_millis(50)).await,
            }
        }
    }

    /// Shows a hold to other buyers. Returns the one that was shown before.
    pub(super) fn share_hold(&self, hold: HoldId) -> Option<HoldId> {
        self.shared_hold.lock().expect("no holder of this lock panics").replace(hold)
    }

    /// Notes an event that a sink was sent.
    pub(super) fn record_sent(&self, sent: Sent) {
        self.history.trace().note("sink", format!("{} sent event {}", sent.group, sent.record.sequence));
        self.sent.lock().expect("no holder of this lock panics").push(sent);
    }

    /// What sinks were sent since the last call.
    pub fn take_sent(&self) -> Vec<Sent> {
        std::mem::take(&mut *self.sent.lock().expect("no holder of this lock panics"))
    }

    pub(super) fn set_catalogue(&self, catalogue: SaleCatalogue) {
        *self.catalogue.lock().expect("no holder of this lock panics") = Some(Arc::new(catalogue));
    }
}

/// The organisation that sells, and what it has on sale.
#[derive(Debug)]
pub struct SaleCatalogue {
    /// The organisation that sells.
    pub organisation: OrganisationId,
    /// The venue.
    pub venue: VenueId,
    /// The event.
    pub event: EventId,
    /// The layout, the same for all.
    pub seat_map: Arc<SeatMap>,
    /// The showtimes, with their groups inside.
    pub showtimes: Vec<ShowtimeId>,
}
