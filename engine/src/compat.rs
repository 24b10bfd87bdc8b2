//! Names from earlier releases, kept so that existing programs still compile.

#[deprecated(note = "bugs are planted in a copy of the code: see sim/planted")]
pub mod planted;

pub(crate) mod root {
    pub use crate::{EventMatcher as Wanted, QueryContinuation as Rest, QueryStep as Look, identity as people};
}

pub(crate) mod command {
    pub use crate::command::{
        DeadLetterAction as Remedy, DeliveryAttempt as Try, DeliveryFailure as Setback,
        MESSAGES_PER_COMMAND_MAX as PARCELS_PER_COMMAND_MAX, OutboxMessage as Parcel, OutboxMessageId as ParcelId,
        RESPONSE_TEXT_LEN_MAX as SAID_LEN_MAX, RelayJob as Errand,
    };
}

pub(crate) mod identity {
    pub use crate::identity::{
        ACCOUNT_SESSION_TTL as SESSION_LIFE, ADDRESS_CLAIM_TTL as CLAIM_LIFE, API_KEY_TTL_MAX as API_KEY_LIFE_MAX,
        AccountPreferences as Wishes, AttemptThrottle as Tries, AuditEntry as Deed, AuthLevel as Strength,
        ErasureLevel as Forgotten, INVITATION_TTL as INVITATION_LIFE, MemberRole as Rank, ResourceId as Thing,
        SaleAudience as Admits,
    };
}

pub(crate) mod plan {
    pub use crate::plan::normalised_seat_key as chair;
}

pub(crate) mod query {
    pub use crate::query::{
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
    pub use crate::transaction::PaymentHistory as Dealings;
}
