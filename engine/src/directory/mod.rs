//! The directory, or metadata group (group 0): organisations, venues, events, and which group holds which showtime.
//!
//! There is one file per topic: [`organisation`], [`venue`], [`event`], [`draft`], [`showtime`], [`overlap`]
//! (scheduling conflicts), [`accessible`], [`amend`] (rescheduling and profiles), [`room`], [`tours`], [`settings`], [`user`], [`sign_in`],
//! [`staff`], [`node`] (nodes and placement), [`groups`], [`demand`], [`jobs`], [`keys`] and [`restore`]. Secondary indexes are in [`index`].

mod accessible;
mod amend;
mod audit;
mod backup;
mod catalogue;
mod conditional;
mod demand;
mod draft;
mod event;
mod groups;
mod index;
mod jobs;
pub(crate) mod keys;
#[cfg(any(test, feature = "model"))]
pub(crate) mod model;
mod node;
mod organisation;
mod overlap;
mod profiles;
mod queries;
mod restore;
mod room;
mod rows;
mod settings;
mod showtime;
mod sign_in;
mod staff;
mod tours;
mod user;
mod venue;

#[cfg(test)]
pub(crate) mod tests;

use crate::bounds::Bounds;
use crate::group_state::{Events, GroupState, ReplyLookup};
use crate::row::{RowWriter, digest_rows};
use crate::storage::optional_field::OptionalField;
use crate::storage::stored_map::StoredMap;
use crate::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, DirtyRows, DraftRecord, Envelope, EventEntry, EventId,
    EventRecord, EventText, Fingerprint, GroupId, Growth, Level, Loader, Move, Needs, NodeNumber, NodeRecord,
    OrganisationId, OrganisationRecord, Outcome, PassKey, PlacementRecord, Planned, PutDraft, QueryStep, Refusal,
    Reply, Row, ScheduleShowtime, SeatMap, Sequence, ShowtimeId, ShowtimeRecord, StateMachine, Timestamp, TokenKey,
    UserId, UserRecord, VenueId, VenueRecord, codec,
};
use index::Index;
use overlap::ScheduleOptions;
use profiles::Profiles;
use sign_in::SignIn;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

/// The state machine of group 0.
#[derive(Debug)]
pub struct Directory {
    state: GroupState,
    /// The number of shard groups, which are numbered from 1.
    group_count: u32,
    /// The target number of groups, if above `group_count`.
    groups_planned: OptionalField<u32>,
    /// The latest reservation of each group.
    reserved_groups: StoredMap<GroupId, crate::GroupReservation>,
    /// The new showtime id of each draft that was published in a different group.
    renamed: StoredMap<ShowtimeId, ShowtimeId>,
    /// The name of each node that has one.
    node_names: StoredMap<NodeNumber, String>,
    /// When the last successful backup of this cluster began.
    last_backup: OptionalField<Timestamp>,
    expects_continuous_backup: OptionalField<bool>,
    keys: Vec<TokenKey>,
    /// The version of the token keys. It is 0 until keys are installed, and is incremented on every change.
    keys_version: u64,
    /// Pass signing keys by key number.
    pass_keys: StoredMap<u8, PassKey>,
    counters: Counters,
    organisations: StoredMap<OrganisationId, OrganisationRecord>,
    venues: BTreeMap<VenueId, VenueRecord>,
    /// Earlier layouts of venues. Showtimes may have been planned with them.
    seat_maps: BTreeMap<(VenueId, u32), Arc<SeatMap>>,
    /// IANA names of the time zones that were set.
    time_zones: StoredMap<VenueId, String>,
    /// Unused sign-ins, keyed by the hash of their secret.
    sign_ins: StoredMap<Fingerprint, SignIn>,
    users: StoredMap<UserId, UserRecord>,
    /// Users by address in lower case. Derived.
    users_by_email: BTreeMap<String, UserId>,
    nodes: StoredMap<NodeNumber, NodeRecord>,
    placements: StoredMap<GroupId, PlacementRecord>,
    events: StoredMap<EventId, EventEntry>,
    showtimes: StoredMap<ShowtimeId, ShowtimeRecord>,
    /// Drafts, under the ids that their showtimes will have.
    drafts: StoredMap<ShowtimeId, DraftRecord>,
    /// The wheelchair space reservation period of each provisioning showtime: see
    /// [`ScheduleAccessible`](crate::ScheduleAccessible).
    accessible_hours: StoredMap<ShowtimeId, u32>,
    /// The showtime that each provisioning showtime was copied from.
    originals: StoredMap<ShowtimeId, ShowtimeId>,
    /// The successor of each replaced showtime.
    successors: StoredMap<ShowtimeId, ShowtimeId>,
    /// The reverse index of `successors`. Derived.
    replaced: BTreeSet<(ShowtimeId, ShowtimeId)>,
    /// The latest change of each rescheduled showtime.
    moves: StoredMap<ShowtimeId, Move>,
    profiles: Profiles,
    /// Settings by organisation and name. Organisations without settings have no entry.
    settings: StoredMap<OrganisationId, BTreeMap<String, crate::Setting>>,
    /// Rooms by id.
    rooms: StoredMap<[u64; 1], crate::RoomRecord>,
    /// Unfinished jobs by organisation and number.
    jobs: StoredMap<[u64; 2], crate::Job>,
    last_job: OptionalField<u64>,
    tours: tours::Tours,
    demand: demand::Demand,
    roster: crate::identity_store::roster::Roster,
    /// Secondary indexes, derived from the records.
    index: Index,
    /// Normalised search text of each event, computed on first use. Derived.
    search_texts: BTreeMap<EventId, OnceLock<Box<EventText>>>,
    /// Whether the group count, the token keys or the counters have changed.
    cluster_dirty: bool,
    dirty_venues: BTreeSet<VenueId>,
    dirty_seat_maps: BTreeSet<(VenueId, u32)>,
}

/// The last id assigned of each kind.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
struct Counters {
    organisation: u64,
    venue: u64,
    event: u64,
    showtime: u64,
}

/// Encodes the fields that the idempotency check compares: everything except random values and versions that a retry
/// reads again.
fn encode_request_body(command: &DirectoryCommand, bytes: &mut Vec<u8>) {
    match command {
        DirectoryCommand::ScheduleShowtime(args) => {
            let args = ScheduleShowtime { seat_map_version: None, draw_secret: [0; 32], ..args.clone() };
            codec::encode_into(&DirectoryCommand::ScheduleShowtime(args), bytes);
        }
        DirectoryCommand::CreateUser(args) => {
            bytes.extend_from_slice(b"CreateUser");
            codec::encode_into(&(&args.email, &args.name), bytes);
        }
        // A retry carries new random keys; the first ones stay.
        DirectoryCommand::PutTokenKeys(_) => bytes.extend_from_slice(b"PutTokenKeys"),
        DirectoryCommand::PutPassKeys(_) => bytes.extend_from_slice(b"PutPassKeys"),
        DirectoryCommand::PublishDraft(args) => {
            bytes.extend_from_slice(b"PublishDraft");
            codec::encode_into(&args.draft, bytes);
        }
        DirectoryCommand::PutDraft(args)
        | DirectoryCommand::PutDraftWithDemand(crate::PutDraftWithDemand { draft: args, .. }) => {
            let args = PutDraft { expected_version: None, ..args.clone() };
            codec::encode_into(&DirectoryCommand::PutDraft(args), bytes);
        }
        // Ignore the hours, because a retry may send only the inner scheduling command.
        DirectoryCommand::ScheduleAccessible(args) => encode_planned_body(&args.planned, bytes),
        // Listing the conflicting showtimes makes this a different request from the one that was refused.
        DirectoryCommand::ScheduleOverlapping(args) => encode_overlapping_body(args, bytes),
        DirectoryCommand::ScheduleInTour(args) => encode_overlapping_body(&args.schedule, bytes),
        DirectoryCommand::CreateTour(args) => codec::encode_into(&("CreateTour", args.event), bytes),
        DirectoryCommand::ChangeRoom(args) => room::encode_request_body(args, bytes),
        // A retry may have read other texts, or may come after an upgrade.
        DirectoryCommand::AmendProfile(args) => {
            codec::encode_into(&DirectoryCommand::ChangeProfile(args.change.clone()), bytes);
        }
        DirectoryCommand::BeginJob(args) => match &args.first {
            Some(first) => encode_request_body(&first.to_command(), bytes),
            None => codec::encode_into(command, bytes),
        },
        command => codec::encode_into(command, bytes),
    }
}

fn encode_overlapping_body(args: &crate::ScheduleOverlapping, bytes: &mut Vec<u8>) {
    bytes.extend_from_slice(b"ScheduleOverlapping");
    codec::encode_into(&(&args.beside, &args.replaced), bytes);
    encode_planned_body(&args.planned, bytes);
}

fn encode_planned_body(planned: &Planned, bytes: &mut Vec<u8>) {
    let planned = match planned {
        Planned::Showtime(args) => DirectoryCommand::ScheduleShowtime(args.clone()),
        Planned::Draft(args) => DirectoryCommand::PublishDraft(args.clone()),
    };
    encode_request_body(&planned, bytes);
}

impl Directory {
    /// The empty state of a group, with these bounds.
    pub(crate) fn with_bounds(group: GroupId, bounds: Bounds) -> Self {
        Self {
            state: GroupState::new(group, bounds),
            group_count: 0,
            groups_planned: OptionalField::default(),
            reserved_groups: StoredMap::default(),
            renamed: StoredMap::default(),
            node_names: StoredMap::default(),
            last_backup: OptionalField::default(),
            expects_continuous_backup: OptionalField::default(),
            keys: Vec::new(),
            keys_version: 0,
            pass_keys: StoredMap::default(),
            counters: Counters::default(),
            organisations: StoredMap::default(),
            venues: BTreeMap::new(),
            seat_maps: BTreeMap::new(),
            time_zones: StoredMap::default(),
            sign_ins: StoredMap::default(),
            users: StoredMap::default(),
            users_by_email: BTreeMap::new(),
            nodes: StoredMap::default(),
            placements: StoredMap::default(),
            events: StoredMap::default(),
            showtimes: StoredMap::default(),
            drafts: StoredMap::default(),
            accessible_hours: StoredMap::default(),
            originals: StoredMap::default(),
            successors: StoredMap::default(),
            replaced: BTreeSet::new(),
            moves: StoredMap::default(),
            profiles: Profiles::default(),
            settings: StoredMap::default(),
            rooms: Default::default(),
            jobs: StoredMap::default(),
            last_job: OptionalField::default(),
            tours: tours::Tours::default(),
            demand: demand::Demand::default(),
            roster: Default::default(),
            index: Index::default(),
            search_texts: BTreeMap::new(),
            cluster_dirty: false,
            dirty_venues: BTreeSet::new(),
            dirty_seat_maps: BTreeSet::new(),
        }
    }

    fn apply_one(&mut self, envelope: &Envelope<DirectoryCommand>) -> Reply {
        let command = &envelope.command;
        let reply = match self.state.look_up_reply(envelope.request, |bytes| encode_request_body(command, bytes)) {
            ReplyLookup::Answered(reply) => reply,
            ReplyLookup::New(request) => {
                let result = self.execute(command);
                self.state.reply(request, result)
            }
        };
        self.state.evict_requests();
        self.state.evict_events();
        reply
    }

    fn execute(&mut self, command: &DirectoryCommand) -> Result<Outcome, Refusal> {
        let mut events = Events::default();
        let result = self.dispatch(command, ScheduleOptions::default(), &mut events);
        assert!(result.is_ok() || events.0.is_empty(), "a refused command leaves no trace");
        for (_, event) in events.0 {
            // The directory has a single hash chain. Per-showtime chains exist only in shards.
            self.state.journal.append(self.state.now, None, &event, &mut self.state.chain);
        }
        result
    }

    /// `options` are those of the job that the command begins.
    fn dispatch(
        &mut self,
        command: &DirectoryCommand,
        options: ScheduleOptions<'_>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        match command {
            DirectoryCommand::Tick => Ok(Outcome::Done),
            DirectoryCommand::SetGroups(args) => self.set_groups(args, events),
            DirectoryCommand::PutTokenKeys(args) => self.put_token_keys(args, events),
            DirectoryCommand::CreateOrganisation(args) => self.create_organisation(args, events),
            DirectoryCommand::CreateVenue(args) => self.create_venue(args, events),
            DirectoryCommand::CreateEvent(args) => self.create_event(args, events),
            DirectoryCommand::UpdateEvent(args) => self.update_event(args, events),
            DirectoryCommand::DeleteEvent(args) => self.delete_event(args, events),
            DirectoryCommand::ScheduleShowtime(args) => self.schedule_showtime(args, options, events),
            DirectoryCommand::ActivateShowtime(args) => self.activate_showtime(args, events),
            DirectoryCommand::ArchiveShowtime(args) => self.archive_showtime(args, events),
            DirectoryCommand::UpdateOrganisation(args) => self.update_organisation(args, events),
            DirectoryCommand::UpdateVenue(args) => self.update_venue(args, events),
            DirectoryCommand::CreateUser(args) => self.create_user(args, events),
            DirectoryCommand::UpdateUser(args) => self.update_user(args, events),
            DirectoryCommand::GrantRole(args) => self.grant_role(args, events),
            DirectoryCommand::RevokeRole(args) => self.revoke_role(args, events),
            DirectoryCommand::RegisterNode(args) => self.register_node(args, events),
            DirectoryCommand::RegisterNamedNode(args) => self.register_named_node(args, events),
            DirectoryCommand::SetNodeState(args) => self.set_node_state(args, events),
            DirectoryCommand::SetPlacement(args) => self.set_placement(args, events),
            DirectoryCommand::RotateTokenKey(args) => self.rotate_token_key(args, events),
            DirectoryCommand::SetLimits(args) => self.state.set_limits(args, events),
            DirectoryCommand::RegisterSink(args) => self.state.register_sink(args),
            DirectoryCommand::AcknowledgeEvents(args) => self.state.acknowledge_events(args),
            DirectoryCommand::RemoveSink(args) => self.state.remove_sink(args),
            DirectoryCommand::RaiseLevel(args) => self.raise_level(args),
            DirectoryCommand::RetireNode(args) => self.retire_node(args, events),
            DirectoryCommand::DescribeVenue(args) => self.describe_venue(args, events),
            DirectoryCommand::PutPassKeys(args) => self.put_pass_keys(args),
            DirectoryCommand::PutSignIn(args) => self.put_sign_in(args),
            DirectoryCommand::TakeSignIn(args) => self.take_sign_in(args),
            DirectoryCommand::PutDraft(args) => self.put_draft(args),
            DirectoryCommand::PutDraftWithDemand(args) => self.put_draft_with_demand(args),
            DirectoryCommand::PublishDraft(args) => self.publish_draft(args, options, events),
            DirectoryCommand::DropDraft(args) => self.drop_draft(args),
            DirectoryCommand::ScheduleAccessible(args) => self.schedule_accessible(args, options, events),
            DirectoryCommand::ScheduleOverlapping(args) => self.schedule_overlapping(args, None, options, events),
            DirectoryCommand::ScheduleInTour(args) => {
                self.schedule_overlapping(&args.schedule, Some(args.tour), options, events)
            }
            DirectoryCommand::CreateTour(args) => self.create_tour(args),
            DirectoryCommand::MoveShowtime(args) => self.move_showtime(args, events),
            DirectoryCommand::MoveShowtimeFrom(args) => self.move_showtime_from(args, events),
            DirectoryCommand::AmendVenue(args) => self.amend_venue(args, events),
            DirectoryCommand::ChangeProfile(args) => self.change_profile(args, events),
            DirectoryCommand::AmendProfile(args) => self.amend_profile(args, events),
            DirectoryCommand::PutSetting(args) => self.put_setting(args),
            DirectoryCommand::RecordBackup(args) => Ok(self.record_backup(args)),
            DirectoryCommand::ExpectContinuousBackup(args) => Ok(self.expect_continuous_backup(args)),
            DirectoryCommand::PlanGroups(args) => self.plan_groups(args),
            DirectoryCommand::KeepGroup(args) => self.keep_group(args),
            DirectoryCommand::ChangeRoom(args) => self.change_room(args),
            DirectoryCommand::BeginJob(args) => self.begin_job(args, events),
            DirectoryCommand::FinishJob(args) => Ok(self.finish_job(args)),
            DirectoryCommand::Staff(args) => self.change_staff(args, events),
        }
    }
}

/// Refuses a new item if there are already `max`.
fn check_capacity(what: &str, len: usize, max: usize) -> Result<(), Refusal> {
    if len < max { Ok(()) } else { Err(Refusal::AtCapacity { what: what.to_owned() }) }
}

/// Optimistic concurrency check: refuses the change unless the version matches.
fn check_version(expected: Option<u64>, actual: u64) -> Result<(), Refusal> {
    match expected {
        Some(expected) if expected != actual => Err(Refusal::VersionMismatch { expected, actual }),
        _ => Ok(()),
    }
}

impl StateMachine for Directory {
    type Command = DirectoryCommand;
    type Query = DirectoryQuery;
    type Answer = DirectoryAnswer;

    fn new(group: GroupId) -> Self {
        Self::with_bounds(group, Bounds::PRODUCTION)
    }

    fn apply(&mut self, at: Timestamp, batch: &[Envelope<DirectoryCommand>]) -> Vec<Reply> {
        self.state.advance(at);
        self.demand.coming.advance(self.state.now);
        self.state.evict_events();
        batch.iter().map(|envelope| self.apply_one(envelope)).collect()
    }

    fn query(&self, query: &DirectoryQuery) -> DirectoryAnswer {
        self.begin_query(query).finish(self)
    }

    fn begin_query(&self, query: &DirectoryQuery) -> QueryStep<Self> {
        self.start_query(query)
    }

    fn tick() -> DirectoryCommand {
        DirectoryCommand::Tick
    }

    fn next_due(&self) -> Option<Timestamp> {
        None
    }

    fn has_expired(&self, at: Timestamp) -> bool {
        self.state.has_expired(at)
    }

    fn tidy(&mut self, _before: Timestamp) -> bool {
        self.state.idempotency.shrink();
        false
    }

    fn now(&self) -> Timestamp {
        self.state.now
    }

    fn last_sequence(&self) -> Sequence {
        self.state.journal.last_sequence()
    }

    fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<EventRecord>, Sequence> {
        self.state.journal.events(from, count_max)
    }

    fn encoded_events(&self, from: Sequence, count_max: usize) -> Result<Vec<Vec<u8>>, Sequence> {
        self.state.journal.encoded_events(from, count_max)
    }

    fn drain_dirty(&mut self) -> DirtyRows {
        let mut rows = RowWriter::default();
        self.write_dirty(&mut rows);
        rows.0
    }

    fn rows(&self) -> Vec<Row> {
        let mut rows = RowWriter::default();
        self.write_all(&mut rows);
        rows.into_rows()
    }

    fn loader(group: GroupId) -> impl Loader<Self> + Send + 'static {
        rows::DirectoryLoader::new(group, Bounds::PRODUCTION)
    }

    fn digest(&self) -> [u8; 32] {
        digest_rows(&self.rows())
    }

    fn audit(&self) -> Result<(), String> {
        self.audit_all()?;
        self.audit_index()
    }

    fn level(&self) -> Level {
        self.state.level()
    }

    fn history(&self) -> u64 {
        self.state.history()
    }

    fn growth(&self, args: &Envelope<DirectoryCommand>) -> Option<Growth> {
        // A retry gets the cached reply and adds nothing. Letting it through allows its showtime to finish
        // provisioning.
        let is_new = !args.request.is_some_and(|request| self.state.has_cached_reply(request));
        if is_new { args.command.growth() } else { None }
    }

    fn needs(command: &DirectoryCommand) -> Needs {
        command.needs()
    }
}
