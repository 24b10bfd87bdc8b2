//! A group on a running node, as checkers see it between two steps of the simulation.

use futures::FutureExt;
use std::fmt;
use std::rc::Rc;
use std::sync::Arc;
use vestibule_engine::{
    DirectoryAnswer, DirectoryQuery, EventRecord, GroupId, Sequence, ShardAnswer, ShardQuery, TypedQuery, codec,
};
use vestibule_raft::node::Node;
use vestibule_raft::state::GroupState;
use vestibule_raft::wal::{EntryBody, LogPosition, WalGroup};

/// Read access to a replica, for checkers.
pub trait Replica {
    /// Runs a shard query and returns the whole answer. Checkers use `ask`, which knows the answer's type.
    fn query(&self, query: &ShardQuery) -> Result<ShardAnswer, String>;
    /// Whether a directory query finds its record.
    fn ask_directory(&self, query: &DirectoryQuery) -> Result<bool, String>;
    /// Runs the state machine's audit.
    fn audit(&self) -> Result<(), String>;
    /// The sequence number of the last event.
    fn last_sequence(&self) -> Sequence;
    /// The events starting at `from`. If those were evicted, `Err` holds the oldest retained sequence number.
    fn events(&self, from: Sequence) -> Result<Vec<EventRecord>, Sequence>;
    /// The available log entries in `from..to`. Returns `Err` if the log cannot be read.
    fn log(&self, from: u64, to: u64) -> Result<Vec<(LogPosition, EntryBody)>, String>;
}

impl dyn Replica + '_ {
    /// Runs a shard query, and returns the answer in the type that the query names. Any other answer is an error.
    pub fn ask<Q: TypedQuery<Wire = ShardQuery>>(&self, query: Q) -> Result<Q::Answer, String> {
        Q::unpack(self.query(&query.into_wire())?).map_err(|error| error.to_string())
    }
}

impl fmt::Debug for dyn Replica {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a replica at event {}", self.last_sequence())
    }
}

/// A replica on a real node.
pub struct Running {
    state: Arc<GroupState>,
    log: WalGroup,
}

impl Running {
    /// A group of this node, if the node hosts it.
    pub fn of(node: &Node, group: GroupId) -> Option<Rc<dyn Replica>> {
        let replica: Rc<dyn Replica> = Rc::new(Self { state: node.state(group)?, log: node.log(group) });
        Some(replica)
    }
}

impl Replica for Running {
    fn query(&self, query: &ShardQuery) -> Result<ShardAnswer, String> {
        let (answer, _) = self.state.query(&codec::encode(query))?;
        codec::decode(&answer).map_err(|error| error.to_string())
    }

    fn ask_directory(&self, query: &DirectoryQuery) -> Result<bool, String> {
        let (answer, _) = self.state.query(&codec::encode(query))?;
        let answer = codec::decode::<DirectoryAnswer>(&answer).map_err(|error| error.to_string())?;
        Ok(contains_record(&answer))
    }

    fn audit(&self) -> Result<(), String> {
        self.state.audit()
    }

    fn last_sequence(&self) -> Sequence {
        self.state.progress().last_sequence
    }

    fn events(&self, from: Sequence) -> Result<Vec<EventRecord>, Sequence> {
        let records = self.state.events(from, usize::MAX)?;
        Ok(records.iter().map(|record| codec::decode(record).expect("an event is encoded on the way out")).collect())
    }

    fn log(&self, from: u64, to: u64) -> Result<Vec<(LogPosition, EntryBody)>, String> {
        let read = self.log.read_here(from, to, usize::MAX).now_or_never();
        read.expect("reading from a simulated disk never waits").map_err(|error| error.to_string())
    }
}

/// Whether the answer contains the requested record.
fn contains_record(answer: &DirectoryAnswer) -> bool {
    match answer {
        DirectoryAnswer::Venue(venue) => venue.is_some(),
        DirectoryAnswer::Event(event) => event.is_some(),
        DirectoryAnswer::Showtime(showtime) => showtime.is_some(),
        DirectoryAnswer::Organisation(organisation) => organisation.is_some(),
        DirectoryAnswer::SeatMap(seat_map) => seat_map.is_some(),
        DirectoryAnswer::User(user) => user.is_some(),
        DirectoryAnswer::VenueDetails(details) => details.is_some(),
        DirectoryAnswer::Draft(draft) => draft.is_some(),
        DirectoryAnswer::AccessibleHours(hours) => hours.is_some(),
        DirectoryAnswer::Schedule(billing) => billing.is_some(),
        DirectoryAnswer::GroupOccupancy(company) => company.is_some(),
        DirectoryAnswer::Tour(tour) => tour.is_some(),
        DirectoryAnswer::Events { .. }
        | DirectoryAnswer::Profiles(_)
        | DirectoryAnswer::Level(_)
        | DirectoryAnswer::Settings(_)
        | DirectoryAnswer::LastBackup(_)
        | DirectoryAnswer::ExpectsContinuousBackup(_)
        | DirectoryAnswer::NodeNames(_)
        | DirectoryAnswer::Rooms(_)
        | DirectoryAnswer::Jobs(_)
        | DirectoryAnswer::Starts(_)
        | DirectoryAnswer::Staff(_)
        | DirectoryAnswer::Showtimes(_)
        | DirectoryAnswer::Groups(_)
        | DirectoryAnswer::GroupPlan(_)
        | DirectoryAnswer::TokenKeys { .. }
        | DirectoryAnswer::PassKeys(_)
        | DirectoryAnswer::Organisations(_)
        | DirectoryAnswer::Drafts(_)
        | DirectoryAnswer::Tours(_)
        | DirectoryAnswer::ExpectedBuyers(_)
        | DirectoryAnswer::GroupUsage(_)
        | DirectoryAnswer::Venues(_)
        | DirectoryAnswer::Succession { .. }
        | DirectoryAnswer::Nodes(_)
        | DirectoryAnswer::Placements(_)
        | DirectoryAnswer::Catalogue(_) => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{
        CreateUser, Directory, DirectoryCommand, Envelope, EventId, OrganisationId, RequestId, ShowtimeId,
        StateMachine, Timestamp, UserId, VenueId,
    };

    #[test]
    fn missing_directory_records_are_not_found() {
        let mut directory = Directory::new(GroupId::DIRECTORY);
        let user = UserId(7);
        let unknown = [
            DirectoryQuery::Organisation(OrganisationId(1)),
            DirectoryQuery::Venue(VenueId(1)),
            DirectoryQuery::Event(EventId(1)),
            DirectoryQuery::Showtime(ShowtimeId::new(GroupId(1), 1)),
            DirectoryQuery::User(user),
        ];
        for query in &unknown {
            assert!(!contains_record(&directory.query(query)), "{query:?}");
        }
        let email = "ann@example.org".to_owned();
        let name = "Ann".to_owned();
        let command = DirectoryCommand::CreateUser(CreateUser { user, email, password_hash: String::new(), name });
        directory.apply(Timestamp(1), &[Envelope { request: Some(RequestId(1)), command }]);
        assert!(contains_record(&directory.query(&DirectoryQuery::User(user))));
    }
}
