//! Events: facts that every subscriber can read.

use crate::{AreaId, codec};
use crate::{
    Entrants, EventId, GroupId, HoldId, Millis, Money, NodeNumber, NodeState, OfferId, OrderId, OrganisationId,
    PaymentId, SeatId, Sequence, ShowtimeId, TicketNumber, Timestamp, UserId, VenueId,
};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use smallvec::SmallVec;

/// An event with its position, its time and its link in the hash chain of its showtime.
///
/// `chain = SHA-256(previous chain of the showtime ‖ codec::encode(sequence, at, showtime, event))`; the first link
/// follows 32 zero bytes. Events without a showtime have a chain of their own in each group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventRecord {
    /// Its position in the group.
    pub sequence: Sequence,
    /// Log time.
    pub at: Timestamp,
    /// The showtime it belongs to.
    pub showtime: Option<ShowtimeId>,
    /// What happened.
    pub event: Event,
    /// Its link in the chain.
    pub chain: [u8; 32],
}

impl EventRecord {
    /// The link of this record, if `previous` is the link before it.
    pub fn link(&self, previous: &[u8; 32]) -> [u8; 32] {
        let bytes = codec::encode(&(self.sequence, self.at, self.showtime, &self.event));
        Sha256::new().chain_update(previous).chain_update(bytes).finalize().into()
    }
}

/// A list of seats. Up to four need no allocation, and most buyers take no more. That matters because the list is
/// copied into every event, reply and row of a purchase.
pub type SeatList = SmallVec<[SeatId; 4]>;

/// A [`SeatList`] is encoded like any other list. It is decoded through a `Vec`, which does not trust the length
/// prefix.
mod seat_list {
    use super::{SeatId, SeatList};
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(super) fn serialize<S: Serializer>(seats: &SeatList, serializer: S) -> Result<S::Ok, S::Error> {
        seats.as_slice().serialize(serializer)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SeatList, D::Error> {
        Vec::<SeatId>::deserialize(deserializer).map(SeatList::from_vec)
    }
}

/// Seats and places: those of an event, a hold or an order.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Places {
    /// Seats, in order of id.
    #[serde(with = "seat_list")]
    pub seats: SeatList,
    /// Places in areas, in order of area.
    pub areas: Vec<(AreaId, u32)>,
}

/// Written by hand for speed, because every event, reply and row of a purchase has a copy: it copies the seats as one
/// block, and the derived `clone` would copy them one by one.
impl Clone for Places {
    fn clone(&self) -> Self {
        Self { seats: SeatList::from_slice(&self.seats), areas: self.areas.clone() }
    }
}

/// The draw, published: everything that an outsider needs to compute every place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawBundle {
    /// Tickets in the draw: numbers 1 to this.
    pub entrants: u64,
    /// SHA-256 of the secret, published at creation.
    pub commitment: [u8; 32],
    /// The secret.
    pub secret: [u8; 32],
    /// RFC 6962 root over the entrants.
    pub merkle_root: [u8; 32],
    /// Public randomness, where planned.
    pub beacon: Option<Vec<u8>>,
    /// `SHA-256(secret ‖ merkle root ‖ beacon)`.
    pub seed: [u8; 32],
    /// Rounds of the shuffle.
    pub rounds: u8,
}

/// Something that happened. The list only grows at its end.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Event {
    /// `showtimes.created`
    ShowtimeCreated {
        /// Whose showtime.
        organisation: OrganisationId,
        /// SHA-256 of the draw's secret.
        commitment: [u8; 32],
    },
    /// `showtimes.sale.updated`
    SaleUpdated,
    /// `queue.prequeue.started`: joining begins, or a line that was opened early waits for its planned opening again.
    PrequeueStarted,
    /// `queue.opened`
    QueueOpened,
    /// `queue.paused`
    QueuePaused,
    /// `queue.resumed`
    QueueResumed,
    /// `queue.closed`
    QueueClosed,
    /// `queue.message`
    QueueMessageSet {
        /// The message; `None` if it was cleared.
        text: Option<String>,
    },
    /// `queue.draw.published`
    DrawPublished(Box<DrawBundle>),
    /// `queue.joined`
    QueueJoined {
        /// The new ticket.
        ticket: TicketNumber,
        /// Whose.
        user: UserId,
    },
    /// `queue.left`
    QueueLeft {
        /// The ticket given up.
        ticket: TicketNumber,
    },
    /// `queue.admitted`: the places from `from` to `to`, both included, are called.
    QueueAdmitted {
        /// First place.
        from: u64,
        /// Last place.
        to: u64,
        /// Until when they can claim.
        claim_by: Timestamp,
    },
    /// `queue.claimed`
    AdmissionClaimed {
        /// The ticket.
        ticket: TicketNumber,
        /// Until when it may shop.
        expires_at: Timestamp,
    },
    /// `queue.expired`: a session ran out in which nothing was bought.
    AdmissionExpired {
        /// The ticket.
        ticket: TicketNumber,
    },
    /// `queue.unclaimed`: some of the places that were called together were not claimed in time.
    ClaimsMissed {
        /// First place.
        from: u64,
        /// Last place.
        to: u64,
        /// How many of them.
        count: u64,
    },
    /// `queue.done`: a session ended in which something was bought.
    AdmissionDone {
        /// The ticket.
        ticket: TicketNumber,
    },
    /// `inventory.hold.created`
    SeatsHeld {
        /// The hold.
        hold: HoldId,
        /// Whose.
        user: UserId,
        /// What it holds.
        places: Places,
        /// Until when.
        expires_at: Timestamp,
    },
    /// `inventory.hold.extended`
    HoldExtended {
        /// The hold.
        hold: HoldId,
        /// Until when now.
        expires_at: Timestamp,
    },
    /// `inventory.hold.released`
    HoldReleased {
        /// The hold.
        hold: HoldId,
        /// What it held.
        places: Places,
    },
    /// `inventory.hold.expired`
    HoldExpired {
        /// The hold.
        hold: HoldId,
        /// What it held.
        places: Places,
    },
    /// `inventory.seats.purchased`
    SeatsPurchased {
        /// The order.
        order: OrderId,
        /// What was sold.
        places: Places,
    },
    /// `inventory.seats.blocked`
    SeatsBlocked {
        /// Which, in order of id.
        seats: Vec<SeatId>,
        /// Why.
        reason: String,
    },
    /// `inventory.seats.released`: blocked seats are free again, or sold seats were taken back.
    SeatsReleased {
        /// What came free.
        places: Places,
        /// Why.
        reason: String,
    },
    /// `orders.created`
    OrderPlaced {
        /// The order.
        order: OrderId,
        /// Whose.
        user: UserId,
        /// What it is for.
        places: Places,
        /// What it costs.
        total: Money,
        /// Until when it is to be paid.
        pay_by: Timestamp,
    },
    /// `orders.completed`
    OrderCompleted {
        /// The order.
        order: OrderId,
        /// Whose.
        user: UserId,
        /// What it is for.
        places: Places,
        /// What it cost.
        total: Money,
    },
    /// `orders.canceled`
    OrderCanceled {
        /// The order.
        order: OrderId,
        /// Whose.
        user: UserId,
        /// What it was for.
        places: Places,
        /// What it would have cost.
        total: Money,
    },
    /// `orders.expired`
    OrderExpired {
        /// The order.
        order: OrderId,
        /// Whose.
        user: UserId,
        /// What it was for.
        places: Places,
        /// What it would have cost.
        total: Money,
    },
    /// `payments.succeeded`
    PaymentSucceeded {
        /// For which order.
        order: OrderId,
        /// Which payment.
        payment: PaymentId,
        /// How much was taken.
        amount: Money,
    },
    /// `payments.failed`
    PaymentFailed {
        /// For which order.
        order: OrderId,
        /// Which payment.
        payment: PaymentId,
        /// How much was to be taken.
        amount: Money,
    },
    /// `payments.refund.due`: more money has to be refunded.
    RefundDue {
        /// Of which order.
        order: OrderId,
        /// How much.
        amount: Money,
        /// Why.
        reason: String,
    },
    /// `payments.refunded`
    PaymentRefunded {
        /// Of which order.
        order: OrderId,
        /// Which refund.
        refund: PaymentId,
        /// How much was refunded.
        amount: Money,
    },
    /// `payments.refund.failed`: the money is still due or, if the refund had been reported as done, due again.
    RefundFailed {
        /// Of which order.
        order: OrderId,
        /// Which refund.
        refund: PaymentId,
        /// How much was to be refunded.
        amount: Money,
    },
    /// `waitlist.joined`
    WaitlistJoined {
        /// The entry.
        entry: OfferId,
        /// Whose.
        user: UserId,
    },
    /// `waitlist.offered`
    WaitlistOffered {
        /// The entry.
        entry: OfferId,
        /// Whose.
        user: UserId,
        /// The hold made for it.
        hold: HoldId,
        /// What is offered.
        places: Places,
        /// Until when.
        expires_at: Timestamp,
    },
    /// `waitlist.accepted`
    WaitlistAccepted {
        /// The entry.
        entry: OfferId,
        /// Whose.
        user: UserId,
    },
    /// `waitlist.expired`: the offer was not taken in time, or the sale closed before there was one.
    WaitlistExpired {
        /// The entry.
        entry: OfferId,
        /// Whose.
        user: UserId,
    },
    /// `waitlist.left`
    WaitlistLeft {
        /// The entry.
        entry: OfferId,
        /// Whose.
        user: UserId,
    },
    /// `groups.changed`: the number of shard groups has changed.
    GroupsChanged {
        /// How many.
        count: u32,
    },
    /// `organisations.created`
    OrganisationCreated {
        /// Which.
        organisation: OrganisationId,
    },
    /// `venues.created`
    VenueCreated {
        /// Which.
        venue: VenueId,
    },
    /// `events.created`
    EventCreated {
        /// Which.
        event: EventId,
    },
    /// `events.updated`
    EventUpdated {
        /// Which.
        event: EventId,
    },
    /// `events.deleted`
    EventDeleted {
        /// Which.
        event: EventId,
    },
    /// `showtimes.scheduled`: the directory has given it an id and a group.
    ShowtimeScheduled {
        /// Which.
        showtime: ShowtimeId,
        /// Of which event.
        event: EventId,
    },
    /// `showtimes.activated`: its group serves it.
    ShowtimeActivated {
        /// Which.
        showtime: ShowtimeId,
    },
    /// `keys.installed`
    TokenKeysInstalled,
    /// `limits.changed`
    LimitsChanged {
        /// Requests remembered.
        requests_max: u64,
        /// For how long.
        request_age_max: Millis,
        /// How long events are kept at least.
        event_age_min: Millis,
        /// How many events are kept at most.
        events_max: u64,
        /// Tickets of one line.
        tickets_max: u64,
    },
    /// `organisations.updated`
    OrganisationUpdated {
        /// Which.
        organisation: OrganisationId,
    },
    /// `venues.updated`
    VenueUpdated {
        /// Which.
        venue: VenueId,
        /// The version of its seat map.
        version: u32,
    },
    /// `users.created`
    UserCreated {
        /// Who.
        user: UserId,
    },
    /// `users.updated`: name, address, password, roles, or whether the user may sign in.
    UserUpdated {
        /// Who.
        user: UserId,
    },
    /// `nodes.changed`
    NodeChanged {
        /// Which.
        node: NodeNumber,
        /// What it now is.
        state: NodeState,
    },
    /// `groups.placed`
    PlacementChanged {
        /// Which group.
        group: GroupId,
        /// The nodes that are to vote.
        voters: Vec<NodeNumber>,
    },
    /// `showtimes.archived`
    ShowtimeArchived {
        /// Which.
        showtime: ShowtimeId,
    },
    /// `sinks.lapsed`: a sink fell behind by more than the group keeps. Events that it has not acknowledged are gone.
    SinkLapsed {
        /// Which.
        sink: String,
        /// The last event that it has.
        acknowledged: Sequence,
    },
    /// `inventory.hold.changed`: the hold has other places now.
    HoldChanged {
        /// Which hold.
        hold: HoldId,
        /// Whose.
        user: UserId,
        /// What it got.
        added: Places,
        /// What it gave back.
        removed: Places,
    },
    /// `queue.entrants.fixed`: who takes part in the draw, published before the randomness exists.
    EntrantsFixed(Entrants),
    /// `queue.returned`: a buyer who missed the call joined again, and keeps the place.
    QueueReturned {
        /// The ticket.
        ticket: TicketNumber,
    },
    /// `queue.recalled`: buyers who had missed a call are called again.
    QueueRecalled {
        /// Their tickets, in order of place.
        tickets: Vec<TicketNumber>,
        /// Until when they can claim.
        claim_by: Timestamp,
    },
    /// `deadlines.moved`: calls, sessions, holds and unpaid orders end later, all those of the group or of one showtime.
    DeadlinesMoved {
        /// By how much.
        by: Millis,
        /// None ends before this, however little time it had left.
        earliest: Timestamp,
    },
    /// `queue.extended`: a buyer inside got more time to choose seats.
    AdmissionExtended {
        /// The ticket.
        ticket: TicketNumber,
        /// Until when it may shop now.
        expires_at: Timestamp,
    },
    /// `queue.scheduled`: nobody can join any more, because the line waits for its time of joining again.
    QueueScheduled,
    /// `queue.calls.undone`: an early opening was undone. These buyers, called or inside, wait in line again.
    CallsUndone {
        /// Their tickets.
        tickets: Vec<TicketNumber>,
    },
    /// `inventory.area.sized`: an area has more or fewer places on sale.
    AreaSized {
        /// The area.
        area: crate::AreaId,
        /// Its places now.
        size: crate::AreaSize,
    },
    /// `showtimes.canceled`: it does not take place. Its orders are paid back in the events that follow.
    ShowtimeCanceled {
        /// Why.
        reason: String,
    },
    /// `showtimes.prices.changed`: new holds have other prices.
    PricesChanged {
        /// One for each category.
        prices: Vec<Money>,
    },
    /// `showtimes.moved`: it has another start.
    ShowtimeMoved {
        /// Which.
        showtime: ShowtimeId,
        /// Of which event.
        event: EventId,
    },
    /// `showtimes.transfer.changed`: buyers can pay by bank transfer on these terms, or no longer.
    TransferOffered {
        /// How long orders wait.
        terms: Option<crate::TransferTerms>,
    },
    /// `orders.transfer.awaited`: an order waits for a bank transfer.
    TransferAwaited {
        /// Which.
        order: OrderId,
        /// Its hold, which ends with it.
        hold: HoldId,
        /// Its new deadline.
        pay_by: Timestamp,
    },
    /// `showtimes.start.changed`: its group has learnt that it has moved.
    StartChanged {
        /// When it begins now.
        starts_at: Timestamp,
        /// When it was to begin.
        before: Timestamp,
    },
    /// `showtimes.reminder.due`: it begins in a day.
    ReminderDue {
        /// When.
        starts_at: Timestamp,
    },
    /// `orders.news`: the buyer of an order is to be told something about its show.
    BuyerInformed {
        /// Of which order.
        order: OrderId,
        /// What.
        news: crate::News,
    },
    /// `orders.tickets.requested`: its tickets are to be sent again.
    TicketsRequested {
        /// Of which order.
        order: OrderId,
    },
    /// `errands.asked`: a relay is to do something for a house.
    ErrandAsked {
        /// For which.
        organisation: OrganisationId,
        /// What.
        errand: Box<crate::RelayJob>,
    },
    /// `sinks.mended`: somebody has changed the parked lanes of a sink, so its relay has to read them again.
    LanesMended {
        /// Of which sink.
        sink: String,
    },
}

impl Event {
    /// Its name in the HTTP contract.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::ShowtimeCreated { .. } => "showtimes.created",
            Self::SaleUpdated => "showtimes.sale.updated",
            Self::PrequeueStarted => "queue.prequeue.started",
            Self::QueueOpened => "queue.opened",
            Self::QueuePaused => "queue.paused",
            Self::QueueResumed => "queue.resumed",
            Self::QueueClosed => "queue.closed",
            Self::QueueMessageSet { .. } => "queue.message",
            Self::DrawPublished(_) => "queue.draw.published",
            Self::QueueJoined { .. } => "queue.joined",
            Self::QueueLeft { .. } => "queue.left",
            Self::QueueAdmitted { .. } => "queue.admitted",
            Self::AdmissionClaimed { .. } => "queue.claimed",
            Self::AdmissionExpired { .. } => "queue.expired",
            Self::ClaimsMissed { .. } => "queue.unclaimed",
            Self::AdmissionDone { .. } => "queue.done",
            Self::SeatsHeld { .. } => "inventory.hold.created",
            Self::HoldExtended { .. } => "inventory.hold.extended",
            Self::HoldReleased { .. } => "inventory.hold.released",
            Self::HoldExpired { .. } => "inventory.hold.expired",
            Self::SeatsPurchased { .. } => "inventory.seats.purchased",
            Self::SeatsBlocked { .. } => "inventory.seats.blocked",
            Self::SeatsReleased { .. } => "inventory.seats.released",
            Self::OrderPlaced { .. } => "orders.created",
            Self::OrderCompleted { .. } => "orders.completed",
            Self::OrderCanceled { .. } => "orders.canceled",
            Self::OrderExpired { .. } => "orders.expired",
            Self::PaymentSucceeded { .. } => "payments.succeeded",
            Self::PaymentFailed { .. } => "payments.failed",
            Self::RefundDue { .. } => "payments.refund.due",
            Self::PaymentRefunded { .. } => "payments.refunded",
            Self::RefundFailed { .. } => "payments.refund.failed",
            Self::WaitlistJoined { .. } => "waitlist.joined",
            Self::WaitlistOffered { .. } => "waitlist.offered",
            Self::WaitlistAccepted { .. } => "waitlist.accepted",
            Self::WaitlistExpired { .. } => "waitlist.expired",
            Self::WaitlistLeft { .. } => "waitlist.left",
            Self::GroupsChanged { .. } => "groups.changed",
            Self::OrganisationCreated { .. } => "organisations.created",
            Self::VenueCreated { .. } => "venues.created",
            Self::EventCreated { .. } => "events.created",
            Self::EventUpdated { .. } => "events.updated",
            Self::EventDeleted { .. } => "events.deleted",
            Self::ShowtimeScheduled { .. } => "showtimes.scheduled",
            Self::ShowtimeActivated { .. } => "showtimes.activated",
            Self::TokenKeysInstalled => "keys.installed",
            Self::LimitsChanged { .. } => "limits.changed",
            Self::OrganisationUpdated { .. } => "organisations.updated",
            Self::VenueUpdated { .. } => "venues.updated",
            Self::UserCreated { .. } => "users.created",
            Self::UserUpdated { .. } => "users.updated",
            Self::NodeChanged { .. } => "nodes.changed",
            Self::PlacementChanged { .. } => "groups.placed",
            Self::ShowtimeArchived { .. } => "showtimes.archived",
            Self::SinkLapsed { .. } => "sinks.lapsed",
            Self::HoldChanged { .. } => "inventory.hold.changed",
            Self::EntrantsFixed(_) => "queue.entrants.fixed",
            Self::QueueReturned { .. } => "queue.returned",
            Self::QueueRecalled { .. } => "queue.recalled",
            Self::DeadlinesMoved { .. } => "deadlines.moved",
            Self::AdmissionExtended { .. } => "queue.extended",
            Self::QueueScheduled => "queue.scheduled",
            Self::CallsUndone { .. } => "queue.calls.undone",
            Self::AreaSized { .. } => "inventory.area.sized",
            Self::ShowtimeCanceled { .. } => "showtimes.canceled",
            Self::PricesChanged { .. } => "showtimes.prices.changed",
            Self::ShowtimeMoved { .. } => "showtimes.moved",
            Self::TransferOffered { .. } => "showtimes.transfer.changed",
            Self::TransferAwaited { .. } => "orders.transfer.awaited",
            Self::StartChanged { .. } => "showtimes.start.changed",
            Self::ReminderDue { .. } => "showtimes.reminder.due",
            Self::BuyerInformed { .. } => "orders.news",
            Self::TicketsRequested { .. } => "orders.tickets.requested",
            Self::ErrandAsked { .. } => "errands.asked",
            Self::LanesMended { .. } => "sinks.mended",
        }
    }
}
