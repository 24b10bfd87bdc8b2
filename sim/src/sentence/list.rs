//! The patterns of all sentences. Words in capitals are placeholders, and parts in brackets are optional.

use super::{Act, Demand, Fact, Meaning, OrganiserAct, Trigger};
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
    ("lists", "in a fault or an action: node 1 and node 2; nodes 1, 2 and 3; ann and bob"),
    ("SEATS", "A1, or A1 and A2: a row (A is the first) and a number, in the first section that has them"),
    ("GROUP", "g1, g2 …; g0 is the metadata group"),
    ("TIME, DELAY", "250 ms, 1.5 s, 2 min"),
    ("OFFSET", "the same, or with a minus"),
    ("PERCENT", "10 %"),
    ("COUNT", "3"),
];

/// Fault patterns. A sentence is formatted with the first pattern of its kind that has a placeholder for each of its
/// values.
pub(crate) const FAULTS: &[(Kind, &str)] = &[
    (Kind::Stop, "NODE shuts down [for TIME]"),
    (Kind::Kill, "NODE is killed [for TIME]"),
    (Kind::Kill, "SERVICE is killed [for TIME]"),
    (Kind::KillInWrite, "NODE is killed in a write"),
    (Kind::KillInWrite, "a node is killed in a write at CRASH_POINT"),
    (Kind::PowerCut, "NODE loses power [for TIME]"),
    (Kind::PowerCutInWrite, "NODE loses power in a write"),
    (Kind::PowerCutInWrite, "a node loses power in a write at CRASH_POINT"),
    (Kind::LongOutage, "NODE has a long outage [for TIME]"),
    (Kind::Blackout, "all nodes lose power [for TIME]"),
    (Kind::LongBlackout, "all nodes have a long outage [for TIME]"),
    (Kind::ZoneLoss, "the zone of NODE is lost [for TIME]"),
    (Kind::Stall, "the network of NODE stalls [for TIME]"),
    (Kind::ShortOfMemory, "NODE is short of memory [for TIME]"),
    (Kind::Partition, "MACHINE is partitioned [from MACHINES] [for TIME]"),
    (Kind::PartitionOneWay, "MACHINES cannot reach MACHINES [for TIME]"),
    (Kind::GatewayCut, "GATEWAY loses touch with NODE [for TIME]"),
    (Kind::Loss, "MACHINE loses [PERCENT of its] packets [to MACHINES] [for TIME]"),
    (Kind::Delay, "the packets of MACHINE [to MACHINES] are late [by DELAY] [for TIME]"),
    (Kind::ExpiredCertificate, "the certificate of NODE expires [in DELAY] [for TIME]"),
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
    (Kind::CheckpointRot, "the checkpoint of NODE is corrupted"),
    (Kind::LogRot, "the log of NODE is corrupted"),
    (Kind::ManifestRot, "the manifest of NODE is corrupted"),
    (Kind::CutTail, "NODE loses the end of its log"),
    (Kind::DiskLoss, "NODE loses its disks"),
    (Kind::OldCopy, "the disks of NODE are rolled back"),
    (Kind::Transfer, "NODE transfers leadership"),
    (Kind::AdminTransfer, "the operator transfers leadership [of GROUP] [to NODE]"),
    (Kind::AddNode, "a node is added"),
    (Kind::RemoveNode, "NODE is removed"),
    (Kind::Drain, "NODE is drained"),
    (Kind::AddGroup, "a group is added"),
    (Kind::Rebalance, "the groups are rebalanced"),
    (Kind::RollingRestart, "all nodes are restarted in turn"),
    (Kind::Overload, "a group is flooded"),
    (Kind::Overload, "GROUP is flooded"),
    (Kind::GatewayDeath, "GATEWAY is killed [for TIME]"),
    (Kind::GatewayStop, "GATEWAY shuts down"),
    (Kind::SlowClients, "GATEWAY gets slow clients"),
    (Kind::GatewayRush, "GATEWAY gets a rush"),
];

/// The patterns of faults that are not a [`Kind`].
pub(crate) const OTHER_FAULTS: &[(Meaning, &str)] = &[
    (Meaning::Pause, "NODE is paused [for TIME]"),
    (Meaning::Pause, "GATEWAY is paused [for TIME]"),
    (Meaning::ProviderOutage, "the provider is down [for TIME]"),
];

/// Other wordings, including those of earlier releases. They are accepted, but never printed.
pub(crate) const ALIASES: &[(Meaning, &str)] = &[
    (Meaning::Fault(Kind::Kill), "NODE crashes [for TIME]"),
    (Meaning::Fault(Kind::Kill), "SERVICE crashes [for TIME]"),
    (Meaning::Fault(Kind::Kill), "crash NODE [for TIME]"),
    (Meaning::Fault(Kind::Kill), "kill NODE [for TIME]"),
    (Meaning::Fault(Kind::GatewayDeath), "GATEWAY crashes [for TIME]"),
    (Meaning::Fault(Kind::GatewayDeath), "crash GATEWAY [for TIME]"),
    (Meaning::Fault(Kind::GatewayDeath), "kill GATEWAY [for TIME]"),
    (Meaning::Fault(Kind::Partition), "partition MACHINE [from MACHINES] [for TIME]"),
    (Meaning::Pause, "NODE pauses [for TIME]"),
    (Meaning::Pause, "GATEWAY pauses [for TIME]"),
    (Meaning::Pause, "pause NODE [for TIME]"),
    (Meaning::Pause, "pause GATEWAY [for TIME]"),
    (Meaning::Fault(Kind::CheckpointRot), "corrupt the checkpoint of NODE"),
    (Meaning::Fault(Kind::LogRot), "corrupt the log of NODE"),
    (Meaning::Fault(Kind::ManifestRot), "corrupt the manifest of NODE"),
    (Meaning::Fault(Kind::Stop), "NODE is stopped [for TIME]"),
    (Meaning::Fault(Kind::LongOutage), "NODE is gone [for TIME]"),
    (Meaning::Fault(Kind::LongBlackout), "all nodes are gone [for TIME]"),
    (Meaning::Fault(Kind::Stall), "NODE hangs [for TIME]"),
    (Meaning::Fault(Kind::Partition), "MACHINE is cut off [from MACHINES] [for TIME]"),
    (Meaning::Fault(Kind::ExpiredCertificate), "the certificate of NODE ends [in DELAY] [for TIME]"),
    (Meaning::Fault(Kind::CheckpointRot), "the checkpoint of NODE rots"),
    (Meaning::Fault(Kind::LogRot), "the log of NODE rots"),
    (Meaning::Fault(Kind::ManifestRot), "the manifest of NODE rots"),
    (Meaning::Fault(Kind::OldCopy), "NODE is copied and later put back"),
    (Meaning::Fault(Kind::Transfer), "NODE hands a group over"),
    (Meaning::Fault(Kind::AdminTransfer), "the operator moves the lead [of GROUP] [to NODE]"),
    (Meaning::Fault(Kind::GatewayStop), "GATEWAY is stopped"),
    (Meaning::Fault(Kind::DiskFull), "the disks of NODE are full [for TIME]"),
    (Meaning::Trigger(Trigger::Charged), "NAME pays"),
    (Meaning::Demand(Demand::Outcomes), "no stopped gateway broke a request off"),
    (Meaning::Demand(Demand::ShortOfMemory), "something was refused for want of memory"),
    (Meaning::Demand(Demand::Came(Moment::CalledPastGone)), "the line called on past a silent buyer"),
    (Meaning::Demand(Demand::Came(Moment::CalledAfterSoldOut)), "the line went on after it was sold out"),
    (Meaning::Act(Act::Join), "NAME joins the line"),
    (Meaning::Act(Act::Release), "NAME gives the seats back"),
];

/// Actions of named buyers.
pub(crate) const ACTS: &[(Act, &str)] = &[
    (Act::Join, "NAME joins the queue"),
    (Act::Hold, "NAME holds COUNT seats"),
    (Act::Hold, "NAME holds seats SEATS"),
    (Act::Release, "NAME releases the seats"),
    (Act::Order, "NAME orders"),
    (Act::Cancel, "NAME cancels the order"),
    (Act::Pay, "NAME pays"),
    (Act::PayBadly, "NAME pays with a bad card"),
    (Act::Buy, "NAME buys COUNT seats"),
    (Act::Buy, "NAME buys seats SEATS"),
];

/// Actions of the organiser.
pub(crate) const ORGANISER_ACTS: &[(OrganiserAct, &str)] = &[
    (OrganiserAct::Open, "the organiser opens the queue"),
    (OrganiserAct::UndoOpening, "the organiser undoes the opening"),
    (OrganiserAct::Pause, "the organiser pauses the queue"),
    (OrganiserAct::Resume, "the organiser resumes the queue"),
    (OrganiserAct::Close, "the organiser closes the queue"),
    (OrganiserAct::SetRate, "the organiser sets the rate to COUNT"),
    (OrganiserAct::Block, "the organiser blocks seats SEATS"),
    (OrganiserAct::Unblock, "the organiser unblocks seats SEATS"),
    (OrganiserAct::Refund, "the organiser refunds the order of NAME"),
    (OrganiserAct::Cancel, "the organiser cancels the showtime"),
];

/// Events that steps can wait for.
pub(crate) const TRIGGERS: &[(Trigger, &str)] = &[
    (Trigger::DrawBegins, "the draw begins"),
    (Trigger::DrawPublished, "the draw is published"),
    (Trigger::QueueOpened, "the queue opens"),
    (Trigger::ShowtimeCancelled, "the showtime is cancelled"),
    (Trigger::Admitted, "NAME is admitted"),
    (Trigger::Held, "NAME gets a hold"),
    (Trigger::HoldExpired, "the hold of NAME expires"),
    (Trigger::Ordered, "the order of NAME is placed"),
    (Trigger::Charged, "the charge of NAME reaches the provider"),
    (Trigger::TicketsIssued, "NAME gets tickets"),
    (Trigger::Refunded, "the refund of NAME reaches the provider"),
    (Trigger::ExclusionBegins, "an exclusion begins"),
    (Trigger::ExclusionRefunds, "an exclusion refunds an order"),
    (Trigger::ExclusionUndone, "an exclusion is undone"),
    (Trigger::LeaderElected, "GROUP elects a leader"),
    (Trigger::CrashPointReached, "a node reaches CRASH_POINT"),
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
    (Fact::OwnsSeats, "NAME has seats SEATS"),
    (Fact::SeatsSold(true), "seats SEATS are sold"),
    (Fact::SeatsSold(false), "seats SEATS are not sold"),
    (Fact::DrawPublished(true), "the draw is published"),
    (Fact::DrawPublished(false), "the draw is not published"),
    (Fact::HasLeader(true), "GROUP has a leader"),
    (Fact::HasLeader(false), "GROUP has no leader"),
    (Fact::Leads(true), "NODE leads GROUP"),
    (Fact::Leads(false), "NODE does not lead GROUP"),
    (Fact::IsLedByOther, "GROUP has another leader than NODE"),
    (Fact::IsReplicated(true), "every group has three live replicas"),
    (Fact::IsReplicated(false), "some group lacks a live replica"),
    (Fact::IsBalanced, "the nodes are balanced"),
    (Fact::Runs(true), "MACHINE runs"),
    (Fact::Runs(false), "MACHINE is down"),
];

/// Expectations about the whole sale.
pub(crate) const DEMANDS: &[(Demand, &str)] = &[
    (Demand::Answers, "the cluster answered every request"),
    (Demand::Outcomes, "no gateway aborted a request in its shutdown"),
    (Demand::Calm, "no leader changed after TIME"),
    (Demand::ShortOfMemory, "a command was refused for lack of memory"),
    (Demand::Came(Moment::CalledPastGone), "the queue advanced past an idle buyer"),
    (Demand::Came(Moment::CalledAgain), "somebody who missed a call was called again"),
    (Demand::Came(Moment::CalledAfterSoldOut), "the queue advanced after it was sold out"),
    (Demand::Came(Moment::OutageBridged), "deadlines moved because of an outage"),
    (Demand::Came(Moment::TokenReused), "an old refresh token ended its session"),
    (Demand::Came(Moment::CodeUsed), "a used code was refused"),
    (Demand::Came(Moment::SecondPlace), "a second place was refused"),
    (Demand::Came(Moment::SharedLimit), "seats under another id counted for the limit"),
    (Demand::Came(Moment::CapReached), "a hold was refused because of a cap"),
    (Demand::Came(Moment::SeatsPromised), "a hold was refused because of a promise to winners"),
    (Demand::Came(Moment::BasketCancelled), "a cancellation released a basket"),
    (Demand::Came(Moment::OfferedByDraw), "an offer followed the draw"),
    (Demand::Came(Moment::WheelchairOffered), "a wheelchair space was offered"),
    (Demand::Came(Moment::ExcludedBuyerRefused), "an excluded buyer was refused"),
    (Demand::Came(Moment::ExcludedBuyerRefunded), "an excluded buyer was refunded"),
    (Demand::Came(Moment::BarredCardRefunded), "a payment with a barred card was refunded"),
    (Demand::Came(Moment::BuyerReadmitted), "an excluded buyer was readmitted"),
    (Demand::Came(Moment::PlaceRestored), "a place was given back"),
    (Demand::Came(Moment::TurnRestored), "a turn was given back"),
];

/// Every pattern with its meaning, except the aliases.
pub(super) fn patterns() -> impl Iterator<Item = (Meaning, &'static str)> {
    let faults = FAULTS.iter().map(|&(kind, pattern)| (Meaning::Fault(kind), pattern));
    let acts = ACTS.iter().map(|&(act, pattern)| (Meaning::Act(act), pattern));
    let facts = FACTS.iter().map(|&(fact, pattern)| (Meaning::Fact(fact), pattern));
    let demands = DEMANDS.iter().map(|&(demand, pattern)| (Meaning::Demand(demand), pattern));
    let organiser = ORGANISER_ACTS.iter().map(|&(act, pattern)| (Meaning::Organise(act), pattern));
    let triggers = TRIGGERS.iter().map(|&(trigger, pattern)| (Meaning::Trigger(trigger), pattern));
    faults.chain(OTHER_FAULTS.iter().copied()).chain(acts).chain(organiser).chain(facts).chain(demands).chain(triggers)
}

/// Whether a fault of this kind can name its target node.
pub(crate) fn targets_node(kind: Kind) -> bool {
    FAULTS.iter().any(|(of, pattern)| *of == kind && (pattern.contains("NODE") || pattern.contains("MACHINE")))
}
