//! Domain events, which commands emit and subscribers read.

mod kind;
mod record;

pub use record::EventRecord;

use crate::{
    DrawBundle, Entrants, EventId, GroupId, HoldId, Millis, Money, NodeNumber, NodeState, OfferId, OrderId,
    OrganisationId, PaymentId, Places, SeatId, Sequence, ShowtimeId, TicketNumber, Timestamp, UserId, VenueId,
};
use serde::{Deserialize, Serialize};

/// A domain event. New variants go at the end.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Event {
    /// `showtimes.created`
    ShowtimeCreated {
        /// The showtime's owner.
        organisation: OrganisationId,
        /// SHA-256 of the draw's secret.
        commitment: [u8; 32],
    },
    /// `showtimes.sale.updated`
    SaleUpdated,
    /// `queue.prequeue.started`: joining begins, or a queue that was opened early waits for its planned opening again.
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
        /// The buyer.
        user: UserId,
    },
    /// `queue.left`
    QueueLeft {
        /// The ticket given up.
        ticket: TicketNumber,
    },
    /// `queue.admitted`: the queue positions `from..=to` are called.
    QueueAdmitted {
        /// The first queue position.
        from: u64,
        /// The last queue position.
        to: u64,
        /// The claim deadline.
        claim_by: Timestamp,
    },
    /// `queue.claimed`
    AdmissionClaimed {
        /// The ticket.
        ticket: TicketNumber,
        /// The session expiry.
        expires_at: Timestamp,
    },
    /// `queue.expired`: a session expired without a purchase.
    AdmissionExpired {
        /// The ticket.
        ticket: TicketNumber,
    },
    /// `queue.unclaimed`: some of the queue positions that were called together were not claimed in time.
    ClaimsMissed {
        /// The first queue position.
        from: u64,
        /// The last queue position.
        to: u64,
        /// The number of unclaimed positions.
        count: u64,
    },
    /// `queue.done`: a session ended with a purchase.
    AdmissionDone {
        /// The ticket.
        ticket: TicketNumber,
    },
    /// `inventory.hold.created`
    SeatsHeld {
        /// The hold.
        hold: HoldId,
        /// The buyer.
        user: UserId,
        /// The seats and standing places.
        places: Places,
        /// The expiry time.
        expires_at: Timestamp,
    },
    /// `inventory.hold.extended`
    HoldExtended {
        /// The hold.
        hold: HoldId,
        /// The new expiry time.
        expires_at: Timestamp,
    },
    /// `inventory.hold.released`
    HoldReleased {
        /// The hold.
        hold: HoldId,
        /// The seats and standing places.
        places: Places,
    },
    /// `inventory.hold.expired`
    HoldExpired {
        /// The hold.
        hold: HoldId,
        /// The seats and standing places.
        places: Places,
    },
    /// `inventory.seats.purchased`
    SeatsPurchased {
        /// The order.
        order: OrderId,
        /// The seats and standing places.
        places: Places,
    },
    /// `inventory.seats.blocked`
    SeatsBlocked {
        /// The seats, in order of id.
        seats: Vec<SeatId>,
        /// The reason.
        reason: String,
    },
    /// `inventory.seats.released`: blocked seats are free again, or sold seats were taken back.
    SeatsReleased {
        /// The seats and standing places.
        places: Places,
        /// The reason.
        reason: String,
    },
    /// `orders.created`
    OrderPlaced {
        /// The order.
        order: OrderId,
        /// The buyer.
        user: UserId,
        /// The seats and standing places.
        places: Places,
        /// The total price.
        total: Money,
        /// The payment deadline.
        pay_by: Timestamp,
    },
    /// `orders.completed`
    OrderCompleted {
        /// The order.
        order: OrderId,
        /// The buyer.
        user: UserId,
        /// The seats and standing places.
        places: Places,
        /// The total price.
        total: Money,
    },
    /// `orders.canceled`
    OrderCanceled {
        /// The order.
        order: OrderId,
        /// The buyer.
        user: UserId,
        /// The seats and standing places.
        places: Places,
        /// The total price.
        total: Money,
    },
    /// `orders.expired`
    OrderExpired {
        /// The order.
        order: OrderId,
        /// The buyer.
        user: UserId,
        /// The seats and standing places.
        places: Places,
        /// The total price.
        total: Money,
    },
    /// `payments.succeeded`
    PaymentSucceeded {
        /// The order.
        order: OrderId,
        /// The payment.
        payment: PaymentId,
        /// How much was taken.
        amount: Money,
    },
    /// `payments.failed`
    PaymentFailed {
        /// The order.
        order: OrderId,
        /// The payment.
        payment: PaymentId,
        /// The amount of the attempted charge.
        amount: Money,
    },
    /// `payments.refund.due`: more money has to be refunded.
    RefundDue {
        /// The order.
        order: OrderId,
        /// The amount.
        amount: Money,
        /// The reason.
        reason: String,
    },
    /// `payments.refunded`
    PaymentRefunded {
        /// The order.
        order: OrderId,
        /// The refund.
        refund: PaymentId,
        /// How much was refunded.
        amount: Money,
    },
    /// `payments.refund.failed`: the money is still due or, if the refund had been reported as done, due again.
    RefundFailed {
        /// The order.
        order: OrderId,
        /// The refund.
        refund: PaymentId,
        /// The amount of the attempted refund.
        amount: Money,
    },
    /// `waitlist.joined`
    WaitlistJoined {
        /// The entry.
        entry: OfferId,
        /// The buyer.
        user: UserId,
    },
    /// `waitlist.offered`
    WaitlistOffered {
        /// The entry.
        entry: OfferId,
        /// The buyer.
        user: UserId,
        /// The hold created for the offer.
        hold: HoldId,
        /// The seats and standing places.
        places: Places,
        /// The expiry time.
        expires_at: Timestamp,
    },
    /// `waitlist.accepted`
    WaitlistAccepted {
        /// The entry.
        entry: OfferId,
        /// The buyer.
        user: UserId,
    },
    /// `waitlist.expired`: the offer was not accepted in time, or the sale closed before an offer was made.
    WaitlistExpired {
        /// The entry.
        entry: OfferId,
        /// The buyer.
        user: UserId,
    },
    /// `waitlist.left`
    WaitlistLeft {
        /// The entry.
        entry: OfferId,
        /// The buyer.
        user: UserId,
    },
    /// `groups.changed`: the number of shard groups has changed.
    GroupsChanged {
        /// The new number of groups.
        count: u32,
    },
    /// `organisations.created`
    OrganisationCreated {
        /// The organisation.
        organisation: OrganisationId,
    },
    /// `venues.created`
    VenueCreated {
        /// The venue.
        venue: VenueId,
    },
    /// `events.created`
    EventCreated {
        /// The event.
        event: EventId,
    },
    /// `events.updated`
    EventUpdated {
        /// The event.
        event: EventId,
    },
    /// `events.deleted`
    EventDeleted {
        /// The event.
        event: EventId,
    },
    /// `showtimes.scheduled`: the directory assigned the showtime an id and a group.
    ShowtimeScheduled {
        /// The showtime.
        showtime: ShowtimeId,
        /// The event.
        event: EventId,
    },
    /// `showtimes.activated`: the showtime's group now serves it.
    ShowtimeActivated {
        /// The showtime.
        showtime: ShowtimeId,
    },
    /// `keys.installed`
    TokenKeysInstalled,
    /// `limits.changed`
    LimitsChanged {
        /// The capacity of the idempotency cache.
        requests_max: u64,
        /// The TTL of the idempotency cache.
        request_age_max: Millis,
        /// The minimum event retention period.
        event_age_min: Millis,
        /// The maximum number of retained events.
        events_max: u64,
        /// The maximum number of tickets per queue.
        tickets_max: u64,
    },
    /// `organisations.updated`
    OrganisationUpdated {
        /// The organisation.
        organisation: OrganisationId,
    },
    /// `venues.updated`
    VenueUpdated {
        /// The venue.
        venue: VenueId,
        /// The version of its seat map.
        version: u32,
    },
    /// `users.created`
    UserCreated {
        /// The user.
        user: UserId,
    },
    /// `users.updated`: name, address, password, roles, or whether the user may sign in.
    UserUpdated {
        /// The user.
        user: UserId,
    },
    /// `nodes.changed`
    NodeChanged {
        /// The node.
        node: NodeNumber,
        /// The new state.
        state: NodeState,
    },
    /// `groups.placed`
    PlacementChanged {
        /// The group.
        group: GroupId,
        /// The desired voters.
        voters: Vec<NodeNumber>,
    },
    /// `showtimes.archived`
    ShowtimeArchived {
        /// The showtime.
        showtime: ShowtimeId,
    },
    /// `sinks.lapsed`: a sink fell behind the group's retention limit and lost unacknowledged events.
    SinkLapsed {
        /// The sink.
        sink: String,
        /// The last event that the sink acknowledged.
        acknowledged: Sequence,
    },
    /// `inventory.hold.changed`: seats or standing places were added or removed.
    HoldChanged {
        /// The hold.
        hold: HoldId,
        /// The buyer.
        user: UserId,
        /// The seats and standing places added.
        added: Places,
        /// The seats and standing places released.
        removed: Places,
    },
    /// `queue.entrants.fixed`: the draw's entrants, published before the randomness exists.
    EntrantsFixed(Entrants),
    /// `queue.returned`: a buyer who missed the call rejoined and keeps the queue position.
    QueueReturned {
        /// The ticket.
        ticket: TicketNumber,
    },
    /// `queue.recalled`: buyers who had missed a call are called again.
    QueueRecalled {
        /// Their tickets, in order of queue position.
        tickets: Vec<TicketNumber>,
        /// The claim deadline.
        claim_by: Timestamp,
    },
    /// `deadlines.moved`: the deadlines of calls, sessions, holds and unpaid orders were extended, for the whole group
    /// or one showtime.
    DeadlinesMoved {
        /// The length of the extension.
        by: Millis,
        /// The lower bound on all new deadlines.
        earliest: Timestamp,
    },
    /// `queue.extended`: an admitted buyer's session was extended.
    AdmissionExtended {
        /// The ticket.
        ticket: TicketNumber,
        /// The new session expiry.
        expires_at: Timestamp,
    },
    /// `queue.scheduled`: joining is closed again until its scheduled start.
    QueueScheduled,
    /// `queue.calls.undone`: an early opening was undone. These called or admitted buyers return to the queue.
    CallsUndone {
        /// Their tickets.
        tickets: Vec<TicketNumber>,
    },
    /// `inventory.area.sized`: the number of places on sale in a standing area changed.
    AreaSized {
        /// The area.
        area: crate::AreaId,
        /// The new size.
        size: crate::AreaSize,
    },
    /// `showtimes.canceled`: the showtime was cancelled. Its orders are refunded in subsequent events.
    ShowtimeCanceled {
        /// The reason.
        reason: String,
    },
    /// `showtimes.prices.changed`: the prices for new holds changed.
    PricesChanged {
        /// One for each category.
        prices: Vec<Money>,
    },
    /// `showtimes.moved`: the showtime was rescheduled.
    ShowtimeMoved {
        /// The showtime.
        showtime: ShowtimeId,
        /// The event.
        event: EventId,
    },
    /// `showtimes.transfer.changed`: payment by bank transfer was enabled, changed or disabled.
    TransferOffered {
        /// How long orders await a transfer. `None` if transfers are disabled.
        terms: Option<crate::TransferTerms>,
    },
    /// `orders.transfer.awaited`: an order waits for a bank transfer.
    TransferAwaited {
        /// The order.
        order: OrderId,
        /// The order's hold, which has the same deadline.
        hold: HoldId,
        /// Its new deadline.
        pay_by: Timestamp,
    },
    /// `showtimes.start.changed`: the showtime's shard received a new start time.
    StartChanged {
        /// The new start time.
        starts_at: Timestamp,
        /// The previous start time.
        before: Timestamp,
    },
    /// `showtimes.reminder.due`: the showtime starts in a day.
    ReminderDue {
        /// The start time.
        starts_at: Timestamp,
    },
    /// `orders.news`: an order's buyer should be notified about the showtime.
    BuyerInformed {
        /// The order.
        order: OrderId,
        /// The notification.
        news: crate::News,
    },
    /// `orders.tickets.requested`: an order's tickets, or its bank details if it is unpaid, should be sent again.
    TicketsRequested {
        /// The order.
        order: OrderId,
    },
    /// `errands.asked`: a relay job was enqueued for an organisation.
    JobRequested {
        /// The organisation.
        organisation: OrganisationId,
        /// The job.
        relay_job: Box<crate::RelayJob>,
    },
    /// `sinks.mended`: a sink's dead-letter queue was changed manually, so its relay must reload it.
    DeadLettersResolved {
        /// The sink.
        sink: String,
    },
    /// `orders.transfer.deadline.changed`: an order that awaits a bank transfer has a new deadline.
    TransferDeadlineChanged {
        /// The order.
        order: OrderId,
        /// The order's hold, which has the same deadline.
        hold: HoldId,
        /// The new deadline.
        pay_by: Timestamp,
    },
    /// `orders.transfer.reminder.due`: the deadline of an unpaid bank transfer is near.
    TransferReminderDue {
        /// The order.
        order: OrderId,
        /// The deadline.
        pay_by: Timestamp,
    },
    /// `payments.reversed`: a counter-entry cancelled a bank transfer or a manual refund.
    EntryReversed {
        /// The order.
        order: OrderId,
        /// The reversed entry.
        id: PaymentId,
        /// `Payment` or `Refund`.
        kind: crate::TransactionKind,
        /// The entry's amount.
        amount: Money,
    },
    /// `orders.reopened`: a completed order's payment was reversed. Its places are held again, and its tickets are
    /// invalid until it is paid.
    OrderReopened {
        /// The order.
        order: OrderId,
        /// The order's original hold, which is live again.
        hold: HoldId,
        /// The places.
        places: Places,
        /// The payment deadline.
        pay_by: Timestamp,
    },
    /// `payments.withdrawal.changed`: a dispute or a refund made in the provider's dashboard is new or has a new state.
    WithdrawalNoted {
        /// The order.
        order: OrderId,
        /// The withdrawal.
        id: PaymentId,
        /// `Dispute` or `OutsideRefund`.
        kind: crate::TransactionKind,
        /// `Pending`, `Done` or `Ended`.
        state: crate::TransactionState,
        /// The amount.
        amount: Money,
    },
    /// `payments.refund.needs_attention`: a refund bounced, was cancelled or was refused too often, and is left to
    /// staff. The memo of its transaction has the provider's reason.
    RefundNeedsAttention {
        /// The order.
        order: OrderId,
        /// The refund.
        refund: PaymentId,
        /// The amount.
        amount: Money,
    },
    /// `orders.tickets.withdrawn`: tickets became invalid without a refund.
    TicketsWithdrawn {
        /// The order.
        order: OrderId,
    },
    /// `passes.checked_in`, `passes.checked_out`, `passes.check_in.undone`: a scan was recorded.
    /// `passes.check_in.conflict`: an offline door admitted a pass that would have been refused.
    PassScanned {
        /// The order.
        order: OrderId,
        /// The line.
        line_id: crate::LineId,
        /// What the scan recorded.
        action: crate::ScanAction,
        /// `Valid`, unless this is a conflict.
        verdict: crate::ScanVerdict,
        /// The door, time and nonce of the scan.
        scan: Box<crate::CheckIn>,
    },
    /// `passes.transfer.sent`, `passes.transfer.accepted`, `passes.transfer.canceled`.
    PassTransferChanged {
        /// The order.
        order: OrderId,
        /// The line.
        line_id: crate::LineId,
        /// The transfer's number.
        transfer: u32,
        /// The new state.
        state: crate::PassTransferState,
    },
    /// `passes.returned`: the buyer returned passes. It follows the refund's events.
    PassesReturned {
        /// The order.
        order: OrderId,
        /// The lines.
        line_ids: Vec<crate::LineId>,
        /// The amount that became due, which may be zero.
        amount: Money,
    },
    /// `passes.transfer.news`: the recipient of a pass must be told about its showtime.
    RecipientInformed {
        /// The order.
        order: OrderId,
        /// The transfer's number.
        transfer: u32,
        /// The news.
        news: crate::News,
    },
    /// `passes.transfer.voided`: a transferred pass was refunded or withdrawn, and its recipient must be told.
    TransferredPassVoided {
        /// The order.
        order: OrderId,
        /// The transfer's number.
        transfer: u32,
    },
    /// `passes.voided`: passes were refunded, returned or withdrawn, and admit nobody any more.
    PassesVoided {
        /// The order.
        order: OrderId,
        /// The lines, in order of id.
        line_ids: Vec<crate::LineId>,
        /// Their seats and standing places.
        places: Places,
    },
    /// `orders.refunded`: an order has no places left, and is owed nothing any more.
    OrderRefunded {
        /// The order.
        order: OrderId,
        /// The buyer.
        user: UserId,
        /// The sum of its refunds, in its own currency.
        amount: Money,
    },
    /// `orders.buyer.changed`: staff changed an order's name or email address.
    BuyerChanged {
        /// The order.
        order: OrderId,
    },
    /// `accounts.notified`: a relay must email a notice about an account or the tickets of an address.
    AccountNotified {
        /// The notice.
        notice: Box<crate::AccountNotice>,
    },
    /// `showtimes.pricing.changed`: the ticket types, a promo code or the tax terms have changed.
    PricingChanged,
    /// `orders.voided`: a counter sale was undone. It follows the events of the refund or the cancellation.
    SaleVoided {
        /// The order.
        order: OrderId,
    },
    /// `orders.exchanged`: staff replaced tickets of an order. It follows the events of the seats and the money.
    SeatsExchanged {
        /// The order.
        order: OrderId,
        /// The old lines.
        voided: Vec<crate::LineId>,
        /// The new lines.
        added: Vec<crate::LineId>,
        /// Positive if the buyer paid it, negative if it is refunded, and zero if it was waived.
        difference: Money,
    },
    /// A buyer on the waitlist is told of a new date or a cancellation.
    WaitlistInformed {
        /// The entry. After a cancellation it is gone, and its contact is stored like that of a queued buyer.
        entry: OfferId,
        /// The buyer.
        user: UserId,
        /// What has happened.
        news: crate::News,
    },
    /// A pass that was sent to somebody is valid again, because its order was paid again.
    TransferredPassRestored {
        /// The order.
        order: OrderId,
        /// The number of the transfer.
        transfer: u32,
    },
    /// `showtimes.restored`: the cluster was restored from a backup.
    ShowtimeRestored {
        /// Changes after this time may be lost.
        complete_until: Timestamp,
    },
    /// `queue.claims.extended`: a ballot's turns last longer, because their invitations are late.
    ClaimsExtended {
        /// The first position.
        from: u64,
        /// The last position, inclusive.
        to: u64,
        /// The new deadline.
        claim_by: Timestamp,
    },
    /// `queue.ballot.ended`: a ballot invites nobody any more. There is one event for each batch of entries.
    BallotEnded {
        /// The first entry.
        from: TicketNumber,
        /// The last entry, inclusive.
        to: TicketNumber,
    },
    /// `orders.tickets.released`: the withheld entry codes of an order have appeared.
    TicketsReleased {
        /// The order.
        order: OrderId,
    },
    /// The withheld entry code of a transferred pass has appeared.
    TransferredPassReleased {
        /// The order.
        order: OrderId,
        /// The number of the accepted transfer.
        transfer: u32,
    },
    /// `queue.ballot.news`: a ballot's entrants are told something. There is one event for each batch of entries.
    EntrantsInformed {
        /// The first entry.
        from: TicketNumber,
        /// The last entry, inclusive.
        to: TicketNumber,
        /// What they are told.
        news: crate::BallotNews,
    },
    /// `buyers.excluded`: a person is barred from a tour, and their places have ended. The event belongs to the first round.
    /// An account that adopts a barred guest gets its own.
    BuyerExcluded {
        /// The exclusion.
        exclusion: crate::ExclusionNumber,
        /// The person's account, or else the guest.
        user: UserId,
    },
    /// `buyers.readmitted`: a person's last bar was lifted. It follows the events of their restored places.
    BuyerReadmitted {
        /// The exclusion.
        exclusion: crate::ExclusionNumber,
        /// The person's account, or else the guest. It also stands for the guests that were merged into it.
        user: UserId,
    },
    /// `queue.restored`: a ticket that had ended waits again, at its own position.
    PlaceRestored {
        /// The ticket.
        ticket: TicketNumber,
        /// Whether the queue has passed that position. [`Self::QueueRecalled`] then announces its call.
        is_passed: bool,
    },
}
