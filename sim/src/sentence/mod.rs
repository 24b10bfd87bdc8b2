//! Scenario statements: a fault, an action, an expectation or an event. One [`list`] of patterns drives parsing,
//! formatting and the syntax help.

mod grammar;
pub(crate) mod list;
mod words;

pub(crate) use grammar::is_name;
pub(crate) use words::{Span, read_span};

use crate::kind::Kind;
use crate::moment::Moment;
use crate::names::{gateway_name, host_name};
use crate::power::Edge;
use std::fmt;
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;

/// A parsed sentence: its meaning and its placeholder values. Missing values are chosen from the seed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Sentence {
    pub(crate) meaning: Meaning,
    /// The first target named.
    pub(crate) who: Option<Who>,
    /// The second target named.
    pub(crate) other: Option<Who>,
    pub(crate) group: Option<GroupId>,
    /// Milliseconds, a percentage or a count.
    pub(crate) amount: Option<i64>,
    /// The duration.
    pub(crate) span: Option<Duration>,
    pub(crate) edge: Option<Edge>,
    /// Seat names in upper case, such as `A1`.
    pub(crate) seats: Vec<String>,
}

impl Sentence {
    /// Creates a sentence with no placeholder values.
    pub(crate) fn open(meaning: Meaning) -> Self {
        Self { meaning, who: None, other: None, group: None, amount: None, span: None, edge: None, seats: Vec::new() }
    }

    /// Creates a fault that targets the node with this number, or the gateway if it is a gateway fault.
    pub(crate) fn fault(kind: Kind, number: Option<NodeId>) -> Self {
        let open = Self::open(Meaning::Fault(kind));
        match kind {
            Kind::GatewayDeath | Kind::GatewayStop => Self { who: number.map(|it| Who::Gateway(it as usize)), ..open },
            Kind::GatewayCut => Self { other: number.map(Who::Node), ..open },
            _ => Self { who: number.map(Who::Node).filter(|_| list::targets_node(kind)), ..open },
        }
    }

    /// The kind under which the fault is counted. A provider outage has none.
    pub(crate) fn kind(&self) -> Option<Kind> {
        match self.meaning {
            Meaning::Fault(kind) => Some(kind),
            Meaning::Pause => Some(Kind::Stall),
            _ => None,
        }
    }

    /// All targets that the sentence names, including the members of lists.
    pub(crate) fn named(&self) -> impl Iterator<Item = &Who> {
        self.who.iter().chain(&self.other).flat_map(Who::members)
    }

    /// One sentence for each member of the subject's list. The list of a link fault stays whole, because it is one side.
    pub(crate) fn for_each_member(&self) -> Vec<Self> {
        match &self.who {
            Some(Who::List(members)) if self.other.is_none() && !self.kind().is_some_and(Kind::is_link_fault) => {
                members.iter().map(|member| Self { who: Some(member.clone()), ..self.clone() }).collect()
            }
            _ => vec![self.clone()],
        }
    }
}

/// The fault, action, expectation or event that a sentence describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Meaning {
    Fault(Kind),
    /// This fault and the next are not a [`Kind`], because that enum is exhaustive and released.
    Pause,
    ProviderOutage,
    Act(Act),
    Organise(OrganiserAct),
    Fact(Fact),
    Demand(Demand),
    Trigger(Trigger),
}

impl Meaning {
    pub(crate) fn is_fault(self) -> bool {
        matches!(self, Self::Fault(_) | Self::Pause | Self::ProviderOutage)
    }

    pub(crate) fn is_action(self) -> bool {
        matches!(self, Self::Act(_) | Self::Organise(_))
    }

    pub(crate) fn is_expectation(self) -> bool {
        matches!(self, Self::Fact(_) | Self::Demand(_))
    }
}

/// An action of the organiser on the first showtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OrganiserAct {
    Open,
    UndoOpening,
    Pause,
    Resume,
    Close,
    SetRate,
    Block,
    Unblock,
    Refund,
    Cancel,
}

/// An event that steps can wait for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Trigger {
    DrawBegins,
    DrawPublished,
    QueueOpened,
    ShowtimeCancelled,
    Admitted,
    Held,
    HoldExpired,
    Ordered,
    Charged,
    TicketsIssued,
    Refunded,
    ExclusionBegins,
    ExclusionRefunds,
    ExclusionUndone,
    LeaderElected,
    CrashPointReached,
}

/// An action of a named buyer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Act {
    Join,
    Hold,
    Release,
    Order,
    Cancel,
    Pay,
    PayBadly,
    Buy,
}

/// An expectation that can be checked at any time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fact {
    HasHold(bool),
    HasTickets(bool),
    Charged(u64),
    HasMoneyBack,
    HasLeader(bool),
    Leads(bool),
    IsLedByOther,
    IsReplicated(bool),
    IsBalanced,
    Runs(bool),
    SoldMin,
    SoldMax,
    OwnsSeats,
    SeatsSold(bool),
    DrawPublished(bool),
}

/// An expectation about the whole sale.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Demand {
    Answers,
    Outcomes,
    Calm,
    ShortOfMemory,
    Came(Moment),
}

/// A machine, by its name or its role.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Who {
    Node(NodeId),
    AnyNode,
    AnyLeader,
    Leader(GroupId),
    Follower(GroupId),
    Gateway(usize),
    AnyGateway,
    /// A named buyer, an HTTP client machine, or a host added by a custom simulation.
    Named(String),
    /// All machines except the sentence's other target.
    Others,
    /// The target of the last fault.
    It,
    /// Two or more targets, none of which is a list, `Others` or `It`.
    List(Vec<Self>),
}

impl Who {
    /// The host name, if the target is a specific machine.
    pub(crate) fn host(&self) -> Option<String> {
        match self {
            Self::Node(node) => Some(host_name(*node)),
            Self::Gateway(number) => Some(gateway_name(*number)),
            Self::Named(name) => Some(name.clone()),
            _ => None,
        }
    }

    /// The members of a list, or else the target itself.
    pub(crate) fn members(&self) -> &[Self] {
        if let Self::List(members) = self { members } else { std::slice::from_ref(self) }
    }

    /// The host names of the members that are specific machines.
    pub(crate) fn hosts(&self) -> Vec<String> {
        self.members().iter().filter_map(Self::host).collect()
    }

    /// The target with this host name.
    pub(crate) fn of_host(name: &str) -> Self {
        let node = name.strip_prefix("node-").and_then(|number| number.parse().ok()).map(Self::Node);
        let gateway = || name.strip_prefix("gateway-").and_then(|number| number.parse().ok()).map(Self::Gateway);
        node.or_else(gateway).unwrap_or_else(|| Self::Named(name.to_owned()))
    }

    fn is_node(&self) -> bool {
        matches!(self, Self::Node(_) | Self::AnyNode | Self::AnyLeader | Self::Leader(_) | Self::Follower(_))
    }

    fn is_gateway(&self) -> bool {
        matches!(self, Self::Gateway(_) | Self::AnyGateway)
    }
}

impl fmt::Display for Who {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(f, "node {node}"),
            Self::AnyNode => f.write_str("a node"),
            Self::AnyLeader => f.write_str("a leader"),
            Self::Leader(group) => write!(f, "the leader of {group}"),
            Self::Follower(group) => write!(f, "a follower of {group}"),
            Self::Gateway(number) => write!(f, "gateway {number}"),
            Self::AnyGateway => f.write_str("a gateway"),
            Self::Named(name) => f.write_str(name),
            Self::Others => f.write_str("the others"),
            Self::It => f.write_str("it"),
            Self::List(members) => f.write_str(&words::join(members)),
        }
    }
}
