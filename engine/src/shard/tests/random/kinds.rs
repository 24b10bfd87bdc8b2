//! Lists every kind of refusal and event, for coverage checks. This file fails to compile if a variant is missing.

use crate::*;

macro_rules! kinds {
    ($(#[$doc:meta])* $kind:ident of $type:ident: $($name:ident)* $(; elsewhere: $($other:ident)*)?) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(super) enum $kind {
            $($name,)*
            $($($other,)*)?
        }

        impl $kind {
            /// The kinds that random runs must cover.
            pub(super) const ALL: &[Self] = &[$(Self::$name),*];

            pub(super) fn of(value: &$type) -> Self {
                match value {
                    $($type::$name { .. } => Self::$name,)*
                    $($($type::$other { .. } => Self::$other,)*)?
                }
            }
        }
    };
}

kinds! {
    /// A shard's refusals. Excludes those of the directory, of identity commands, of the box office, of patches, of tours, and of a
    /// queue with a hundred million tickets.
    RefusalKind of Refusal:
    RequestIdReused OutOfBounds NoSuchShowtime NoSuchTicket NoSuchHold HoldGone NoSuchOrder NoSuchSeat NoSuchArea
    NoSuchEntry NoSuchSink AlreadyExists SaleRejects NoLine NoWaitlist WrongQueueState BeaconMissing NotCalledYet TicketOver NotAdmitted TooManySeats
    BuyerLimit SeatsUnavailable LeavesOrphan NoSeatsFit AreaFull SeatsFit HoldHasOrder HoldTotalReached WrongOrderState
    PaymentIdReused MoreThanDue AtCapacity SinkLapsed QueueFull HoldIsOffer PaymentInProgress
    SessionTotalReached AddressLimit DrawAnnounced ShowtimeCanceled InUse NotLeased NoSuchDelivery Pass WaitlistNotOpen
    DuplicateRefund;
    elsewhere: NoSuchOrganisation NoSuchVenue NoSuchEvent NoSuchUser NoSuchNode NoSuchGroup VersionMismatch NoGroups
    TooFewNodes NoSuchSignIn VenueTaken Denied Pricing Counter EditConflict CapReached SeatsPromised Excluded
    NoSuchExclusion TurnNotRestorable
}

kinds! {
    /// A shard's events. Excludes those of the directory and of the box office.
    EventKind of Event:
    ShowtimeCreated SaleUpdated PrequeueStarted QueueOpened QueuePaused QueueResumed QueueClosed QueueMessageSet
    DrawPublished QueueJoined QueueLeft QueueAdmitted AdmissionClaimed AdmissionExpired ClaimsMissed AdmissionDone
    SeatsHeld HoldExtended HoldReleased HoldExpired SeatsPurchased SeatsBlocked SeatsReleased OrderPlaced
    OrderCompleted OrderCanceled OrderExpired PaymentSucceeded PaymentFailed RefundDue PaymentRefunded RefundFailed
    WaitlistJoined WaitlistOffered WaitlistAccepted WaitlistExpired WaitlistLeft LimitsChanged SinkLapsed HoldChanged
    EntrantsFixed QueueReturned QueueRecalled DeadlinesMoved AdmissionExtended QueueScheduled
    CallsUndone AreaSized ShowtimeCanceled PricesChanged TransferOffered TransferAwaited StartChanged ReminderDue
    BuyerInformed TicketsRequested JobRequested DeadLettersResolved TransferDeadlineChanged TransferReminderDue EntryReversed
    OrderReopened WithdrawalNoted RefundNeedsAttention TicketsWithdrawn PassScanned PassTransferChanged PassesReturned
    RecipientInformed TransferredPassVoided PassesVoided OrderRefunded BuyerChanged AccountNotified WaitlistInformed;
    elsewhere: GroupsChanged OrganisationCreated VenueCreated EventCreated EventUpdated EventDeleted ShowtimeScheduled
    ShowtimeActivated TokenKeysInstalled OrganisationUpdated VenueUpdated UserCreated UserUpdated NodeChanged
    PlacementChanged ShowtimeArchived ShowtimeMoved PricingChanged SaleVoided SeatsExchanged TransferredPassRestored
    ShowtimeRestored ClaimsExtended BallotEnded EntrantsInformed TicketsReleased TransferredPassReleased
    BuyerExcluded BuyerReadmitted PlaceRestored
}
