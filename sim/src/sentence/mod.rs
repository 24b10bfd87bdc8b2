//! Scenario statements: a fault, a buyer's action or an expectation. One [`list`] of patterns drives parsing,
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
}

impl Sentence {
    /// Creates a sentence with no placeholder values.
    pub(crate) fn open(meaning: Meaning) -> Self {
        Self { meaning, who: None, other: None, group: None, amount: None, span: None, edge: None }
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

    /// The kind of fault, if the sentence describes a fault.
    pub(crate) fn kind(&self) -> Option<Kind> {
        if let Meaning::Fault(kind) = self.meaning { Some(kind) } else { None }
    }

    /// All targets that the sentence names.
    pub(crate) fn named(&self) -> impl Iterator<Item = &Who> {
        self.who.iter().chain(&self.other)
    }
}

/// The fault, action or expectation that a sentence describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Meaning {
    Fault(Kind),
    Act(Act),
    Fact(Fact),
    Demand(Demand),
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
    Runs(bool),
    SoldMin,
    SoldMax,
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
        }
    }
}
