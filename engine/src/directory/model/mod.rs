//! A naive reference model of the directory, written to be obviously correct. It scans plain lists and maps, and has no
//! indexes or cached counts. After every command, the state machine's replies, events, query results and audit must
//! equal the model's.
//!
//! The commands are grouped by topic into [`catalogue`], [`drafts`], [`overlap`], [`amend`], [`settings`],
//! [`identity`], [`staff`], [`cluster`], [`scaling`], [`demand`] and [`group`]. In tests, `answers` answers queries, and `random`
//! applies random commands to the state machine and the model side by side.

#![allow(clippy::unwrap_used, reason = "a model that breaks fails whatever asked it")]
#![cfg_attr(not(test), allow(dead_code, reason = "tests look at the rest of it"))]

mod amend;
#[cfg(test)]
mod answers;
mod catalogue;
mod cluster;
mod demand;
mod drafts;
mod group;
mod identity;
mod jobs;
mod overlap;
#[cfg(test)]
mod random;
mod rooms;
mod scaling;
mod settings;
mod staff;
mod tours;

use crate::bounds::Bounds;
use crate::*;
use group::{IdempotencyRecord, ModelSink};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A venue with every layout that it ever had: version n is at index n - 1.
#[derive(Debug, Clone)]
pub(super) struct ModelVenue {
    pub(super) record: VenueRecord,
    maps: Vec<Arc<SeatMap>>,
    time_zone: Option<String>,
}

impl crate::model::Model for Model {
    type Command = DirectoryCommand;

    fn advance(&mut self, at: Timestamp) {
        self.advance(at);
    }

    fn apply(&mut self, at: Timestamp, envelope: &Envelope<DirectoryCommand>) -> Reply {
        self.apply(at, envelope)
    }

    fn records(&self) -> &[EventRecord] {
        &self.records
    }

    fn forgotten(&self) -> u64 {
        self.forgotten
    }
}

/// The whole directory.
#[derive(Debug, Clone)]
pub struct Model {
    /// The bounds of the state machine under comparison.
    bounds: Bounds,
    pub(super) now: Timestamp,
    pub(super) groups: u32,
    pub(super) node_names: BTreeMap<NodeNumber, String>,
    /// When each recorded backup began.
    backups: Vec<Timestamp>,
    expects_continuous_backup: bool,
    /// The most recently requested group count.
    planned: u32,
    /// Every reservation or release of a group, newest last.
    reservations: Vec<GroupReservation>,
    /// The draft id and showtime id of each draft that was published under a different id.
    renamed: Vec<(ShowtimeId, ShowtimeId)>,
    pub(super) keys: Vec<TokenKey>,
    pub(super) keys_version: u64,
    pass_keys: Vec<PassKey>,
    pub(super) sign_ins: BTreeMap<u128, PutSignIn>,
    /// Organisations and venues are never removed: number n is at index n - 1.
    pub(super) organisations: Vec<OrganisationRecord>,
    pub(super) venues: Vec<ModelVenue>,
    pub(super) events: BTreeMap<EventId, EventEntry>,
    /// The number of the most recently created event, even if it was deleted.
    pub(super) last_event_number: u64,
    pub(super) showtimes: Vec<ShowtimeRecord>,
    pub(super) drafts: Vec<DraftRecord>,
    /// The accessible-seating hours of every showtime that was scheduled with them, active or not.
    accessible_hours: BTreeMap<ShowtimeId, u32>,
    originals: BTreeMap<ShowtimeId, ShowtimeId>,
    /// Replaced showtimes, each with its replacement.
    successors: Vec<(ShowtimeId, ShowtimeId)>,
    /// Every rescheduling and profile change, newest last.
    moves: Vec<(ShowtimeId, Move)>,
    profile_changes: Vec<ChangeProfile>,
    /// Every change of a setting, the newest last.
    setting_changes: Vec<PutSetting>,
    pub(super) rooms: Vec<RoomRecord>,
    /// New showtimes get higher numbers than this.
    last_showtime_number: u64,
    pub(super) users: Vec<UserRecord>,
    /// The production type, not a model: `identity/tests` covers its rules.
    roster: crate::identity_store::roster::Roster,
    pub(super) nodes: BTreeMap<NodeNumber, NodeRecord>,
    pub(super) placements: BTreeMap<GroupId, PlacementRecord>,
    /// Idempotency records, oldest first.
    idempotency_records: Vec<IdempotencyRecord>,
    limits: [u64; 5],
    sinks: BTreeMap<String, ModelSink>,
    /// All events ever recorded: event n is at index n - 1.
    records: Vec<EventRecord>,
    /// The size of each event in bytes.
    record_lens: Vec<u64>,
    /// The number of pruned events.
    forgotten: u64,
    /// The level of the group.
    pub(crate) level: Level,
    /// The history id, or 0 if unset.
    pub(crate) history: u64,
    pub(crate) jobs: Vec<Job>,
    last_job: u64,
    /// Each tour with its event, oldest first.
    pub(super) tours: Vec<(TourId, EventId)>,
    /// The organisers' estimates for showtimes, and for tours under their first rounds.
    stated_buyers: BTreeMap<ShowtimeId, u64>,
    /// The expected buyers of drafts, including former ones.
    draft_buyers: BTreeMap<ShowtimeId, u64>,
    /// The estimate of the job whose first command is being executed.
    job_buyers: Option<u64>,
}

fn bounds(field: &str, reason: impl Into<String>) -> Refusal {
    Refusal::out_of_bounds(field, reason)
}

/// Refuses a text that is not `min` to `max` bytes long.
fn check_len(field: &str, text: &str, min: usize, max: usize) -> Result<(), Refusal> {
    let len = text.len();
    if len < min || len > max {
        return Err(bounds(field, format!("{len} bytes are not between {min} and {max}")));
    }
    Ok(())
}

fn check_text_len(field: &str, text: &str, min: usize, max: usize) -> Result<(), Refusal> {
    let len = text.chars().count();
    if len < min || len > max {
        return Err(bounds(field, format!("{len} characters are not between {min} and {max}")));
    }
    Ok(())
}

/// Like `check_len`, for an optional text.
fn check_optional_len(field: &str, text: Option<&String>, min: usize, max: usize) -> Result<(), Refusal> {
    text.map_or(Ok(()), |text| check_len(field, text, min, max))
}

fn check_version(expected: Option<u64>, actual: u64) -> Result<(), Refusal> {
    match expected {
        Some(expected) if expected != actual => Err(Refusal::VersionMismatch { expected, actual }),
        _ => Ok(()),
    }
}

fn check_capacity(what: &str, len: usize, max: usize) -> Result<(), Refusal> {
    if len >= max { Err(Refusal::AtCapacity { what: what.to_owned() }) } else { Ok(()) }
}

impl Default for Model {
    fn default() -> Self {
        Self::with_bounds(Bounds::PRODUCTION)
    }
}

impl Model {
    pub(crate) fn with_bounds(bounds: Bounds) -> Self {
        const DAY: u64 = 86_400_000;
        Self {
            bounds,
            now: Timestamp(0),
            groups: 0,
            node_names: BTreeMap::new(),
            backups: Vec::new(),
            expects_continuous_backup: false,
            planned: 0,
            reservations: Vec::new(),
            renamed: Vec::new(),
            keys: Vec::new(),
            keys_version: 0,
            pass_keys: Vec::new(),
            sign_ins: BTreeMap::new(),
            organisations: Vec::new(),
            venues: Vec::new(),
            events: BTreeMap::new(),
            last_event_number: 0,
            showtimes: Vec::new(),
            drafts: Vec::new(),
            accessible_hours: BTreeMap::new(),
            originals: BTreeMap::new(),
            successors: Vec::new(),
            moves: Vec::new(),
            profile_changes: Vec::new(),
            setting_changes: Vec::new(),
            rooms: Vec::new(),
            last_showtime_number: 0,
            users: Vec::new(),
            roster: Default::default(),
            nodes: BTreeMap::new(),
            placements: BTreeMap::new(),
            idempotency_records: Vec::new(),
            limits: [1_000_000, DAY, DAY / 24, 4_000_000, 100_000_000],
            sinks: BTreeMap::new(),
            records: Vec::new(),
            record_lens: Vec::new(),
            forgotten: 0,
            level: 1,
            history: 0,
            jobs: Vec::new(),
            last_job: 0,
            tours: Vec::new(),
            stated_buyers: BTreeMap::new(),
            draft_buyers: BTreeMap::new(),
            job_buyers: None,
        }
    }

    fn apply(&mut self, at: Timestamp, envelope: &Envelope<DirectoryCommand>) -> Reply {
        self.advance(at);
        let reply = self.replay_reply(envelope).unwrap_or_else(|| {
            let reply = Reply { result: self.execute(&envelope.command), replayed: false };
            self.store_reply(envelope, &reply);
            reply
        });
        self.evict_requests();
        self.prune_events();
        reply
    }

    fn advance(&mut self, at: Timestamp) {
        self.now = self.now.max(at);
        self.prune_events();
    }

    pub(super) fn execute(&mut self, command: &DirectoryCommand) -> Result<Outcome, Refusal> {
        let topics = [
            Self::execute_group,
            Self::execute_cluster,
            Self::execute_catalogue,
            Self::execute_identity,
            Self::execute_drafts,
            Self::execute_overlap,
            Self::execute_amend,
            Self::execute_settings,
            Self::execute_backup,
            Self::execute_groups,
            Self::execute_staff,
            Self::execute_rooms,
            Self::execute_jobs,
            Self::execute_tours,
            Self::execute_demand,
        ];
        let result = topics.iter().find_map(|execute| execute(self, command).transpose());
        result.unwrap_or_else(|| panic!("no topic of the model has {command:?}"))
    }

    fn execute_backup(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            DirectoryCommand::RecordBackup(args) => self.backups.push(args.begun_at.min(self.now)),
            DirectoryCommand::ExpectContinuousBackup(args) => self.expects_continuous_backup = args.is_expected,
            _ => return Ok(None),
        }
        Ok(Some(Outcome::Done))
    }

    /// Records an event and links it to the one before.
    fn emit(&mut self, event: Event) {
        let sequence = self.records.len() as u64 + 1;
        let at = self.now;
        let showtime = None::<ShowtimeId>;
        let mut hash = Sha256::new();
        hash.update(self.records.last().map_or([0; 32], |last| last.chain));
        let bytes = codec::encode(&(sequence, at, showtime, &event));
        hash.update(&bytes);
        let chain: [u8; 32] = hash.finalize().into();
        self.record_lens.push((bytes.len() + chain.len()) as u64);
        self.records.push(EventRecord { sequence, at, showtime, event, chain });
    }

    /// Models a restore from backup. See [`Directory::refound`].
    fn refound(&mut self, last_showtime: u64) {
        self.nodes.clear();
        self.placements.clear();
        self.node_names.clear();
        self.backups.clear();
        self.last_showtime_number = self.last_showtime_number.max(last_showtime);
    }
}
