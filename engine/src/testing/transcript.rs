//! Transcript (snapshot) test helpers for both state machines: replay transcripts and check that together they cover
//! every refusal.
//!
//! Each test compares its own transcript with the state machine's replies. The exhaustive match over `Refusal` fails to
//! compile until a new variant is added to it.

use crate::{AreaId, OrderState, PaymentId, QueueState, Refusal, SeatId, Timestamp};
use expect_test::Expect;

/// Runs the command on each transcript line and compares the reply with the expected one. `UPDATE_EXPECT=1` rewrites
/// the expected replies.
#[track_caller]
pub(crate) fn check(expect: Expect, mut run: impl FnMut(&str) -> String) {
    let lefts: Vec<String> = expect
        .data()
        .lines()
        .map(|line| line.split("=>").next().unwrap_or_default().trim().to_owned())
        .filter(|left| !left.is_empty())
        .collect();
    let width = lefts.iter().map(String::len).max().unwrap_or(0);
    let mut transcript = String::new();
    for left in &lefts {
        let right = run(left);
        transcript += &format!("{left:width$} => {right}\n");
    }
    expect.assert_eq(&transcript);
}

/// Whether a transcript raises the level itself. It then begins at level 1, and all others at the newest level.
pub(crate) fn tests_an_upgrade(expect: &Expect) -> bool {
    expect.data().lines().any(|line| line.split_whitespace().take(3).any(|word| word == "raise"))
}

/// Extracts the command and answer of each transcript line from test source files.
pub(crate) fn lines(files: &[&'static str]) -> Vec<(&'static str, &'static str)> {
    let lines = files.iter().flat_map(|file| file.lines());
    lines.filter_map(|line| line.split_once("=> ")).map(|(left, right)| (left.trim(), right.trim())).collect()
}

/// A placeholder for the values in a refusal's message.
pub(crate) const MARK: u32 = 42_424;

fn mark() -> String {
    MARK.to_string()
}

/// One of each refusal, with [`MARK`] in place of its values.
pub(crate) fn refusals() -> impl Iterator<Item = Refusal> {
    std::iter::successors(Some(Refusal::RequestIdReused), next_refusal)
}

/// The refusal that comes after this one in the list.
fn next_refusal(refusal: &Refusal) -> Option<Refusal> {
    match refusal {
        Refusal::RequestIdReused => Some(Refusal::OutOfBounds { field: mark(), reason: mark() }),
        Refusal::OutOfBounds { .. } => Some(Refusal::NoSuchShowtime),
        Refusal::NoSuchShowtime => Some(Refusal::NoSuchTicket),
        Refusal::NoSuchTicket => Some(Refusal::NoSuchHold),
        Refusal::NoSuchHold => Some(Refusal::HoldGone),
        Refusal::HoldGone => Some(Refusal::NoSuchOrder),
        Refusal::NoSuchOrder => Some(Refusal::NoSuchSeat(SeatId(MARK))),
        Refusal::NoSuchSeat(_) => Some(Refusal::NoSuchArea(AreaId(MARK as u16))),
        Refusal::NoSuchArea(_) => Some(Refusal::NoSuchOrganisation),
        Refusal::NoSuchOrganisation => Some(Refusal::NoSuchVenue),
        Refusal::NoSuchVenue => Some(Refusal::NoSuchEvent),
        Refusal::NoSuchEvent => Some(Refusal::NoSuchEntry),
        Refusal::NoSuchEntry => Some(Refusal::NoSuchUser),
        Refusal::NoSuchUser => Some(Refusal::NoSuchNode),
        Refusal::NoSuchNode => Some(Refusal::NoSuchGroup),
        Refusal::NoSuchGroup => Some(Refusal::NoSuchSink),
        Refusal::NoSuchSink => Some(Refusal::AlreadyExists),
        Refusal::AlreadyExists => Some(Refusal::VersionMismatch { expected: MARK.into(), actual: MARK.into() }),
        Refusal::VersionMismatch { .. } => Some(Refusal::NoGroups),
        Refusal::NoGroups => Some(Refusal::InUse),
        Refusal::InUse => Some(Refusal::SaleRejects),
        Refusal::SaleRejects => Some(Refusal::NoLine),
        Refusal::NoLine => Some(Refusal::NoWaitlist),
        Refusal::NoWaitlist => Some(Refusal::WrongQueueState { state: QueueState::Paused, opens_at: None }),
        Refusal::WrongQueueState { .. } => Some(Refusal::BeaconMissing),
        Refusal::BeaconMissing => Some(Refusal::QueueFull),
        Refusal::QueueFull => Some(Refusal::NotCalledYet { ahead: MARK.into() }),
        Refusal::NotCalledYet { .. } => Some(Refusal::TicketOver),
        Refusal::TicketOver => Some(Refusal::NotAdmitted),
        Refusal::NotAdmitted => Some(Refusal::TooManySeats { max: MARK }),
        Refusal::TooManySeats { .. } => Some(Refusal::BuyerLimit { max: MARK, taken: MARK }),
        Refusal::BuyerLimit { .. } => Some(Refusal::SeatsUnavailable { seats: Vec::new() }),
        Refusal::SeatsUnavailable { .. } => Some(Refusal::LeavesOrphan { seats: Vec::new() }),
        Refusal::LeavesOrphan { .. } => Some(Refusal::NoSeatsFit),
        Refusal::NoSeatsFit => Some(Refusal::AreaFull { available: MARK }),
        Refusal::AreaFull { .. } => Some(Refusal::SeatsFit),
        Refusal::SeatsFit => Some(Refusal::HoldHasOrder),
        Refusal::HoldHasOrder => Some(Refusal::HoldTotalReached),
        Refusal::HoldTotalReached => Some(Refusal::WrongOrderState { state: OrderState::Completed }),
        Refusal::WrongOrderState { .. } => Some(Refusal::PaymentIdReused),
        Refusal::PaymentIdReused => Some(Refusal::MoreThanDue { due: MARK.into() }),
        Refusal::MoreThanDue { .. } => Some(Refusal::AtCapacity { what: mark() }),
        Refusal::AtCapacity { .. } => Some(Refusal::SinkLapsed { oldest: MARK.into() }),
        Refusal::SinkLapsed { .. } => Some(Refusal::TooFewNodes { left: MARK }),
        Refusal::TooFewNodes { .. } => Some(Refusal::HoldIsOffer),
        Refusal::HoldIsOffer => {
            Some(Refusal::PaymentInProgress { payment: PaymentId(MARK.into()), begun_at: Timestamp(MARK.into()) })
        }
        Refusal::PaymentInProgress { .. } => Some(Refusal::NoSuchSignIn),
        Refusal::NoSuchSignIn => Some(Refusal::SessionTotalReached),
        Refusal::SessionTotalReached => Some(Refusal::AddressLimit { max: MARK, taken: MARK }),
        Refusal::AddressLimit { .. } => Some(Refusal::DrawAnnounced { opens_at: Timestamp(MARK.into()) }),
        Refusal::DrawAnnounced { .. } => Some(Refusal::VenueTaken),
        Refusal::VenueTaken => Some(Refusal::ShowtimeCanceled),
        Refusal::ShowtimeCanceled => Some(Refusal::NotLeased),
        Refusal::NotLeased => Some(Refusal::NoSuchDelivery),
        Refusal::NoSuchDelivery => Some(Refusal::Denied(crate::Denial::NotEligible)),
        Refusal::Denied(_) => Some(Refusal::Pass(crate::PassRefusal::Used)),
        Refusal::Pass(_) => Some(Refusal::WaitlistNotOpen),
        Refusal::WaitlistNotOpen => Some(Refusal::Pricing(crate::PricingRefusal::PromoCodeUsedUp)),
        Refusal::Pricing(_) => Some(Refusal::Counter(crate::CounterRefusal::OrderChanged)),
        Refusal::Counter(_) => Some(Refusal::DuplicateRefund),
        Refusal::DuplicateRefund => Some(Refusal::EditConflict),
        Refusal::EditConflict => Some(Refusal::CapReached { available: MARK }),
        Refusal::CapReached { .. } => Some(Refusal::SeatsPromised { available: MARK }),
        Refusal::SeatsPromised { .. } => Some(Refusal::Excluded),
        Refusal::Excluded => Some(Refusal::NoSuchExclusion),
        Refusal::NoSuchExclusion => Some(Refusal::TurnNotRestorable(crate::TurnObstacle::NotEnded)),
        Refusal::TurnNotRestorable(_) => None,
    }
}

/// Whether an answer matches a refusal's message, treating each [`MARK`] as a wildcard.
pub(crate) fn matches_refusal(answer: &str, refusal: &str) -> bool {
    let mark = mark();
    let mut parts = refusal.split(mark.as_str());
    let Some(mut rest) = answer.strip_prefix(parts.next().unwrap_or_default()) else { return false };
    let mut ends_open = false;
    for part in parts {
        ends_open = part.is_empty();
        match rest.find(part) {
            Some(at) => rest = &rest[at + part.len()..],
            None => return false,
        }
    }
    ends_open || rest.is_empty()
}
