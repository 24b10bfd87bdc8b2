//! Names and paths from earlier releases, kept so that existing programs still compile.

#[deprecated(note = "bugs are planted in a copy of the code: see sim/planted")]
pub mod planted;

pub(crate) mod root {
    pub use crate::{EventMatcher as Wanted, QueryContinuation as Rest, QueryStep as Look, identity as people};
}

pub(crate) mod command {
    pub use crate::{
        AcknowledgeEvents, AcknowledgeLeased, AcquirePollLease as TakeLook, ActivateShowtime, AmendSale, AmendVenue,
        ArchiveShowtime, AskErrand, AwaitOpening, AwaitTransfer, AwaitTransferUntil, BUYER_LEN_MAX, BeginPayment,
        BestSeats, BlockSeats, CancelOrder, CancelShowtime, ChangeHold, ChangeProfile, ChangeRoom, ClaimAdmission,
        CloseQueue, CloseUnused, Contact, CountAddresses, CreateEvent, CreateOrganisation, CreateShowtime, CreateUser,
        CreateVenue, DeadLetterAction, DeleteEvent, DeliveryAttempt, DeliveryFailure, DescribeVenue, DropDraft,
        EXTERNAL_REFERENCE_LEN_MAX, EventDetails, ExtendHold, ExtendSession, GiveUpPayment, GrantRole, HEARD_MAX,
        HoldSeats, HoldWithLatestTicket, JoinQueue, JoinWaitlist, KeepAccessible, KeepGroup, KeyAlgorithm,
        LEASE_SECS_MAX, LINK_RENEWALS_MAX, Lane, LaneProgress, Lanes, LanguageCode, LeaseSink, LeaveQueue,
        LeaveWaitlist, MESSAGE_LEN_MAX, MESSAGES_MAX, MESSAGES_PER_COMMAND_MAX, MendLanes, MoveShowtime,
        MoveShowtimeFrom, News, NoteMailBounce, NoteTransaction, NoteWithdrawal, OfferTransfer, OpenPayment, OpenQueue,
        OpenRefund, OrderPart, OutboxMessage, OutboxMessageId, PICTURE_LEN_MAX, PRICE_CHANGES_MAX,
        PROFILE_TEXT_LEN_MAX, PROFILE_TEXTS_MAX, ParkDeliveries, ParkDelivery, ParkRefund, PassKey, PauseQueue,
        PaymentOutcome, Picture, PlaceNamedOrder, PlaceOrder, PlaceReferencedOrder, PlanGroups, Planned, PlannedDate,
        Profile, ProfileOf, PublishDraft, PurgeShowtime, PutContact, PutDraft, PutPassKeys, PutPicture, PutRehearsal,
        PutRoomRun, PutSetting, PutSignIn, PutTokenKeys, REHEARSAL_LIFE_MAX, RESPONSE_TEXT_LEN_MAX, RETURN_URL_LEN_MAX,
        RETURN_URLS_MAX, RaiseLevel, ReaddressOrder, RecordBackup, RecordBeacon, RecordOwnRefund, RecordPayment,
        RecordRefund, RecordTransfer, Redeliver, RefundOrder, RefundPart, RegisterNamedNode, RegisterNode,
        RegisterSink, RelayJob, ReleaseHold, RemoveSink, RenameOrder, RenewLink, ReportPresence, ResendTickets,
        ResumeQueue, RetireNode, ReverseEntry, RevokeRole, RoomChange, RoomRecord, RoomSecret, RoomSettings,
        RotateTokenKey, SETTING_LEN_MAX, SETTINGS_MAX, SUBJECT_LEN_MAX, SaleAmendment, ScheduleAccessible,
        ScheduleOverlapping, ScheduleShowtime, SeatChoice, Secret, SetGroups, SetLanguage, SetLimits, SetNodeState,
        SetPlacement, SetPrices, SetQueueMessage, SetReturnUrl, SetStart, SetTransferDeadline, SizeArea, SwapMemo,
        TakeSignIn, TokenKey, UnblockSeats, UpdateEvent, UpdateOrganisation, UpdateSale, UpdateUser, UpdateVenue,
        VISITORS_MAX, WriteToHolders, check_node_name, sale_digest, venue_digest,
    };
    pub use crate::{
        DeadLetterAction as Remedy, DeliveryAttempt as Try, DeliveryFailure as Setback,
        MESSAGES_PER_COMMAND_MAX as PARCELS_PER_COMMAND_MAX, OutboxMessage as Parcel, OutboxMessageId as ParcelId,
        RESPONSE_TEXT_LEN_MAX as SAID_LEN_MAX, RelayJob as Errand,
    };
}

pub(crate) mod identity {
    pub use crate::protocol::identity::{
        ACCOUNT_SESSION_TTL as SESSION_LIFE, ADDRESS_CLAIM_TTL as CLAIM_LIFE, API_KEY_TTL_MAX as API_KEY_LIFE_MAX,
        AccountPreferences as Wishes, AttemptThrottle as Tries, AuditEntry as Deed, AuthLevel as Strength,
        ErasureLevel as Forgotten, INVITATION_TTL as INVITATION_LIFE, IdentityAnswer as PeopleAnswer,
        IdentityCommand as PeopleCommand, IdentityQuery as PeopleQuery, MemberRole as Rank, ResourceId as Thing,
        SaleAudience as Admits,
    };
    pub use crate::{Denial, Fingerprint, fingerprint};
}

pub(crate) mod plan {
    pub use crate::plan::normalised_seat_key as chair;
}

pub(crate) mod query {
    pub use crate::{
        Addressee, AreaCounts, AreaSize, BlockView, BoughtView, BuyerHoldings, BuyerView, Cancellation, CatalogueEvent,
        CataloguePart, CategoryCounts, ChangePosition, Demand, DraftRecord, DrawTimes, DrawView, DueRefund,
        EarlierPrices, Entrants, EventEntry, EventFilter, ForeignMoney, Funnel, FunnelStage, Gap, GroupOccupancy,
        GroupPlan, GroupRecord, GroupReservation, HoldAnswer, HoldView, Holder, HolderMessage, Inclusion, LaneFilter,
        LaneView, Lease, LedgerFilter, LedgerLine, MoneyFilter, MoneyPage, MoneyUnderWay, MoneyView, Move,
        MovedOpening, NodeRecord, OrderChanged, OrderChanges, OrderFilter, OrderKey, OrderNote, OrderView,
        OrganisationRecord, PARKED_PER_ANSWER_MAX, PLACES_PER_ANSWER_MAX, ParkedView, PaymentView, PlacementRecord,
        PlannedBeacon, PollCursor, PollPage, PollQueue, PollQueues, QueueReport, REFERENCES_MAX, Reachable, Receipt,
        RefundProgress, Report, ReturnedOnDay, SalesView, SeatsView, Setting, ShopData, ShowtimeRecord,
        ShowtimeSchedule, ShowtimeTerms, ShowtimeView, SinkView, SinksView, SoldOnDay, Starts, TicketView, UserRecord,
        VenueDetails, VenueRecord, WaitlistView,
    };
    pub use crate::{
        BuyerHoldings as Belongings, FunnelStage as Stage, GroupOccupancy as Company, GroupReservation as KeptGroup,
        RefundProgress as Repayment, ShowtimeSchedule as Billing, ShowtimeTerms as Particulars,
    };
}

pub(crate) mod seat_map {
    pub use crate::seat_map::{
        PLAN_BLOCK_REASON as KEPT_BY_PLAN, SEAT_BLOCKED as SEAT_KEPT_BACK, TextError as TextFault,
    };
}

pub(crate) mod transaction {
    pub use crate::protocol::transaction::{PAYMENT_METHOD_LEN_MAX as WAY_LEN_MAX, PaymentHistory as Dealings};
}

pub(crate) mod row {
    pub use crate::group_state::{begin_history, is_of_raised_groups, level_in};
}

pub(crate) mod event {
    pub use crate::{DrawBundle, Places, SeatList};
}

pub(crate) mod envelope {
    pub use crate::{RequestId, Sequence};
}

pub(crate) mod pass {
    pub use crate::{LineId as SpotId, PassRefusal};
}

pub(crate) mod machine {
    pub use crate::Growth;
}

pub(crate) mod counter {
    pub use crate::CounterRefusal;
}

pub(crate) mod pricing {
    pub use crate::{PricingRefusal, TicketTypeId};
}

impl crate::Places {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `line_ids`")]
    pub fn spots(&self) -> Vec<crate::LineId> {
        self.line_ids()
    }
}

impl crate::Tender {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `payment_method`")]
    pub const fn way(self) -> &'static str {
        self.payment_method()
    }
}
