//! The patterns of all sentences. Words in capitals are placeholders, and parts in brackets are optional.

use super::{Act, Demand, Fact, Meaning};
use crate::kind::Kind;
use crate::moment::Moment;

/// The values that each placeholder accepts.
pub(crate) const PLACEHOLDERS: &[(&str, &str)] = &[
    ("NODE", "node 2, a node, a leader, the leader of g1, a follower of g1, it"),
    ("GATEWAY", "gateway 1, a gateway, it"),
    ("NAME", "a buyer's name in one word, such as ann"),
    ("SERVICE", "a service that your own program has added"),
    ("MACHINE", "a NODE, a GATEWAY, a NAME, a SERVICE, or visitors-2"),
    ("MACHINES", "a MACHINE, or all (also: the others)"),
    ("GROUP", "g1, g2 …; g0 is the directory"),
    ("TIME, DELAY", "250 ms, 1.5 s, 2 min"),
    ("OFFSET", "the same, or with a minus"),
    ("PERCENT", "10 %"),
    ("COUNT", "3"),
];

/// Fault patterns. A sentence is formatted with the first pattern of its kind that has a placeholder for each of its
/// values.
pub(crate) const FAULTS: &[(Kind, &str)] = &[
    (Kind::Stop, "NODE is stopped [for TIME]"),
    (Kind::Kill, "NODE is killed [for TIME]"),
    (Kind::Kill, "SERVICE is killed [for TIME]"),
    (Kind::KillInWrite, "NODE is killed in a write"),
    (Kind::KillInWrite, "a node is killed in a write at EDGE"),
    (Kind::PowerCut, "NODE loses power [for TIME]"),
    (Kind::PowerCutInWrite, "NODE loses power in a write"),
    (Kind::PowerCutInWrite, "a node loses power in a write at EDGE"),
    (Kind::LongOutage, "NODE is gone [for TIME]"),
    (Kind::Blackout, "all nodes lose power [for TIME]"),
    (Kind::LongBlackout, "all nodes are gone [for TIME]"),
    (Kind::ZoneLoss, "the zone of NODE is lost [for TIME]"),
    (Kind::Stall, "NODE hangs [for TIME]"),
    (Kind::ShortOfMemory, "NODE is short of memory [for TIME]"),
    (Kind::Partition, "MACHINE is cut off [from MACHINES] [for TIME]"),
    (Kind::PartitionOneWay, "MACHINES cannot reach MACHINES [for TIME]"),
    (Kind::GatewayCut, "GATEWAY loses touch with NODE [for TIME]"),
    (Kind::Loss, "MACHINE loses [PERCENT of its] packets [to MACHINES] [for TIME]"),
    (Kind::Delay, "the packets of MACHINE [to MACHINES] are late [by DELAY] [for TIME]"),
    (Kind::ExpiredCertificate, "the certificate of NODE ends [in DELAY] [for TIME]"),
    (Kind::ClockSkew, "the clock of NODE is off [by OFFSET] [for TIME]"),
    (Kind::ClockJump, "the clock of NODE jumps [by OFFSET] [for TIME]"),
    (Kind::GatewayClock, "the clock of GATEWAY is off [by OFFSET] [for TIME]"),
    (Kind::SlowDisk, "the disk of NODE is slow [by DELAY] [for TIME]"),
    (Kind::SlowSync, "the syncs of NODE are slow [by DELAY] [for TIME]"),
    (Kind::StalledSync, "the syncs of NODE stall [for TIME]"),
    (Kind::DiskFull, "the disk of NODE is full [for TIME]"),
    (Kind::SyncError, "a sync of NODE fails"),
    (Kind::WriteError, "a write of NODE fails"),
    (Kind::CheckpointError, "a checkpoint of NODE fails"),
    (Kind::ReadError, "NODE restarts and cannot read a file"),
    (Kind::CreateError, "NODE restarts and cannot create a file"),
    (Kind::NameError, "NODE restarts and cannot rename a file"),
    (Kind::DirectorySyncError, "NODE restarts and cannot sync a directory"),
    (Kind::CheckpointRot, "the checkpoint of NODE rots"),
    (Kind::LogRot, "the log of NODE rots"),
    (Kind::ManifestRot, "the manifest of NODE rots"),
    (Kind::CutTail, "NODE loses the end of its log"),
    (Kind::DiskLoss, "NODE loses its disks"),
    (Kind::OldCopy, "NODE is copied and later put back"),
    (Kind::Transfer, "NODE hands a group over"),
    (Kind::AdminTransfer, "the operator moves the lead [of GROUP] [to NODE]"),
    (Kind::AddNode, "a node is added"),
    (Kind::RemoveNode, "NODE is removed"),
    (Kind::Drain, "NODE is drained"),
    (Kind::AddGroup, "a group is added"),
    (Kind::Rebalance, "the groups are rebalanced"),
    (Kind::RollingRestart, "all nodes are restarted in turn"),
    (Kind::Overload, "a group is flooded"),
    (Kind::Overload, "GROUP is flooded"),
    (Kind::GatewayDeath, "GATEWAY is killed [for TIME]"),
    (Kind::GatewayStop, "GATEWAY is stopped"),
    (Kind::SlowClients, "GATEWAY gets slow clients"),
    (Kind::GatewayRush, "GATEWAY gets a rush"),
];

/// Actions of named buyers.
pub(crate) const ACTS: &[(Act, &str)] = &[
    (Act::Join, "NAME joins the line"),
    (Act::Hold, "NAME holds COUNT seats"),
    (Act::Release, "NAME gives the seats back"),
    (Act::Order, "NAME orders"),
    (Act::Cancel, "NAME cancels the order"),
    (Act::Pay, "NAME pays"),
    (Act::PayBadly, "NAME pays with a bad card"),
    (Act::Buy, "NAME buys COUNT seats"),
];

/// Expectations that can be checked at any time.
pub(crate) const FACTS: &[(Fact, &str)] = &[
    (Fact::HasHold(true), "NAME has a hold"),
    (Fact::HasHold(false), "NAME has no hold"),
    (Fact::HasTickets(true), "NAME has tickets"),
    (Fact::HasTickets(false), "NAME has no tickets"),
    (Fact::Charged(0), "NAME was never charged"),
    (Fact::Charged(1), "NAME was charged once"),
    (Fact::Charged(2), "NAME was charged twice"),
    (Fact::HasMoneyBack, "NAME has the money back"),
    (Fact::SoldMin, "at least COUNT seats are sold"),
    (Fact::SoldMax, "at most COUNT seats are sold"),
    (Fact::HasLeader(true), "GROUP has a leader"),
    (Fact::HasLeader(false), "GROUP has no leader"),
    (Fact::Leads(true), "NODE leads GROUP"),
    (Fact::Leads(false), "NODE does not lead GROUP"),
    (Fact::IsLedByOther, "GROUP has another leader than NODE"),
    (Fact::IsReplicated(true), "every group has three live replicas"),
    (Fact::IsReplicated(false), "some group lacks a live replica"),
    (Fact::Runs(true), "MACHINE runs"),
    (Fact::Runs(false), "MACHINE is down"),
];

/// Expectations about the whole sale.
pub(crate) const DEMANDS: &[(Demand, &str)] = &[
    (Demand::Answers, "the cluster answered every request"),
    (Demand::Outcomes, "no stopped gateway broke a request off"),
    (Demand::Calm, "no leader changed after TIME"),
    (Demand::ShortOfMemory, "something was refused for want of memory"),
    (Demand::Came(Moment::CalledPastGone), "the line called on past a silent buyer"),
    (Demand::Came(Moment::CalledAgain), "somebody who missed a call was called again"),
    (Demand::Came(Moment::CalledAfterSoldOut), "the line went on after it was sold out"),
    (Demand::Came(Moment::OutageBridged), "deadlines moved because of an outage"),
    (Demand::Came(Moment::TokenReused), "an old refresh token ended its session"),
    (Demand::Came(Moment::CodeUsed), "a used code was refused"),
    (Demand::Came(Moment::SecondPlace), "a second place was refused"),
    (Demand::Came(Moment::SharedLimit), "seats under another id counted for the limit"),
];

/// Every pattern with its meaning.
pub(super) fn patterns() -> impl Iterator<Item = (Meaning, &'static str)> {
    let faults = FAULTS.iter().map(|&(kind, pattern)| (Meaning::Fault(kind), pattern));
    let acts = ACTS.iter().map(|&(act, pattern)| (Meaning::Act(act), pattern));
    let facts = FACTS.iter().map(|&(fact, pattern)| (Meaning::Fact(fact), pattern));
    let demands = DEMANDS.iter().map(|&(demand, pattern)| (Meaning::Demand(demand), pattern));
    faults.chain(acts).chain(facts).chain(demands)
}

/// Whether a fault of this kind can name its target node.
pub(crate) fn targets_node(kind: Kind) -> bool {
    FAULTS.iter().any(|(of, pattern)| *of == kind && (pattern.contains("NODE") || pattern.contains("MACHINE")))
}
