//! State shared by a run's clients.

use crate::history::{History, Sent};
use crate::plan::FirstRound;
use crate::web_state::Web;
use std::sync::atomic::{AtomicBool, AtomicU8, AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use vestibule_engine::{EventId, HoldId, OrderId, OrganisationId, SeatMap, ShowtimeId, TourId, VenueId};

/// The stage of a run, as its clients see it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Nothing is on sale yet.
    Opening,
    /// Buyers shop while faults are injected.
    Selling,
    /// Buyers finish, and each group must serve one more request.
    Closing,
    /// The cluster is idle, and gateways must catch up with all events.
    Still,
}

/// State shared by a run's clients.
#[derive(Clone)]
pub struct Shop {
    /// The history of the clients' calls.
    pub history: History,
    /// State shared by HTTP clients.
    pub web: Web,
    catalogue: Arc<Mutex<Option<Arc<SaleCatalogue>>>>,
    stage: Arc<AtomicU8>,
    /// Whether enough has been sold for the run to be conclusive.
    has_sold: Arc<AtomicBool>,
    /// Whether buyers who call the cluster directly wait, and the provider is reliable, so that a visitor can pay.
    favours_visitors: Arc<AtomicBool>,
    /// The total number of shard groups requested while the cluster runs.
    pub(crate) groups_planned: Arc<AtomicU32>,
    /// Whether organisers leave the sale alone once it is open.
    pub(crate) is_organiser_idle: bool,
    /// Whether every showtime needs tax terms from the start, because a restore will check its receipts.
    pub(crate) needs_receipts: bool,
    /// Clerks at each gateway.
    pub(crate) clerks: usize,
    /// Whether background clients edit the catalogue, change retention limits and read the event feeds.
    pub(crate) has_staff: bool,
    /// The tour that the staff must sell. Without one, the seed decides.
    pub(crate) tour: Option<FirstRound>,
    /// Whether the staff also sell a ballot with one winner.
    pub(crate) has_small_ballot: bool,
    /// How many tours with a tout are sold.
    pub(crate) tout_tours: usize,
    /// Whether ticket types and promo codes are on offer.
    has_ticket_types: Arc<AtomicBool>,
    /// Locked while the catalogue workload creates, cancels and refunds a showtime. A crash of its gateway unlocks it.
    pub(crate) cancellation: Arc<tokio::sync::RwLock<()>>,
    /// What the workload of each [`TourKind`] must settle, also after a crash of its gateway.
    unsettled_tours: Arc<[Mutex<UnsettledTour>; 2]>,
    /// The hold most recently shared with other buyers.
    shared_hold: Arc<Mutex<Option<HoldId>>>,
    /// Events sent to sinks that the checkers have not seen yet.
    sent: Arc<Mutex<Vec<Sent>>>,
}

impl Shop {
    /// The state of a run that has not opened yet.
    pub fn new(history: History) -> Self {
        let web = Web::new(history.trace());
        Self {
            history,
            web,
            catalogue: Default::default(),
            stage: Default::default(),
            has_sold: Default::default(),
            favours_visitors: Arc::default(),
            groups_planned: Default::default(),
            is_organiser_idle: false,
            needs_receipts: false,
            clerks: 0,
            has_staff: true,
            tour: None,
            has_small_ballot: false,
            tout_tours: 0,
            has_ticket_types: Arc::default(),
            cancellation: Arc::default(),
            unsettled_tours: Arc::default(),
            shared_hold: Default::default(),
            sent: Default::default(),
        }
    }

    /// The current stage.
    pub fn stage(&self) -> Stage {
        match self.stage.load(Ordering::SeqCst) {
            0 => Stage::Opening,
            1 => Stage::Selling,
            2 => Stage::Closing,
            _ => Stage::Still,
        }
    }

    /// Sets the current stage.
    pub fn set_stage(&self, stage: Stage) {
        self.stage.store(stage as u8, Ordering::SeqCst);
    }

    /// Records that enough has been sold. The organiser may then slow a sale down or end it.
    pub(crate) fn note_has_sold(&self) {
        self.has_sold.store(true, Ordering::SeqCst);
    }

    /// Whether enough has been sold for the run to be conclusive.
    pub(crate) fn has_sold(&self) -> bool {
        self.has_sold.load(Ordering::SeqCst)
    }

    pub(crate) fn set_favours_visitors(&self, favours: bool) {
        self.favours_visitors.store(favours, Ordering::SeqCst);
    }

    pub(crate) fn favours_visitors(&self) -> bool {
        self.favours_visitors.load(Ordering::SeqCst)
    }

    pub(super) fn note_has_ticket_types(&self) {
        self.has_ticket_types.store(true, Ordering::SeqCst);
    }

    /// Whether ticket types and promo codes are on offer. Until then, nobody uses the counter either.
    pub(super) fn has_ticket_types(&self) -> bool {
        self.has_ticket_types.load(Ordering::SeqCst)
    }

    /// The catalogue, once it is on sale.
    pub fn catalogue(&self) -> Option<Arc<SaleCatalogue>> {
        self.catalogue.lock().expect("no holder of this lock panics").clone()
    }

    /// Waits until the catalogue is on sale and returns it.
    pub(crate) async fn await_catalogue(&self) -> Arc<SaleCatalogue> {
        loop {
            match self.catalogue() {
                Some(catalogue) => return catalogue,
                None => tokio::time::sleep(Duration::from_millis(50)).await,
            }
        }
    }

    /// Shares a hold with other buyers and returns the previously shared one.
    pub(super) fn share_hold(&self, hold: HoldId) -> Option<HoldId> {
        self.shared_hold.lock().expect("no holder of this lock panics").replace(hold)
    }

    /// Records an event sent to a sink.
    pub(super) fn record_sent(&self, sent: Sent) {
        self.history.trace().note("sink", format!("{} sent event {}", sent.group, sent.record.sequence));
        self.sent.lock().expect("no holder of this lock panics").push(sent);
    }

    /// Takes the events sent to sinks since the last call.
    pub(crate) fn take_sent(&self) -> Vec<Sent> {
        std::mem::take(&mut *self.sent.lock().expect("no holder of this lock panics"))
    }

    pub(super) fn set_catalogue(&self, catalogue: SaleCatalogue) {
        *self.catalogue.lock().expect("no holder of this lock panics") = Some(Arc::new(catalogue));
    }

    pub(super) fn unsettled_tour(&self, kind: TourKind) -> MutexGuard<'_, UnsettledTour> {
        self.unsettled_tours[kind as usize].lock().expect("no holder of this lock panics")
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
    /// The seat layout, which all showtimes share.
    pub seat_map: Arc<SeatMap>,
    /// The showtimes. Each id includes its group.
    pub showtimes: Vec<ShowtimeId>,
}

/// One tour of each kind can be on sale at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TourKind {
    Usual,
    WithTout,
}

/// The orders of a tour, and the date that is cancelled. No provider takes their payments, so no gateway refunds them.
#[derive(Clone, Default)]
pub(super) struct UnsettledTour {
    pub(super) orders: Vec<OrderId>,
    pub(super) cancelled: Option<ShowtimeId>,
    /// The tour, if it may have exclusions that are still to refund orders.
    pub(super) reviewed: Option<TourId>,
}
