//! The changes that a [job](crate::Job) makes to one showtime.

use crate::{
    AreaId, AreaSize, BlockView, PromoCode, ReturnTerms, ShowtimeId, TaxTerms, TicketType, Timestamp, TransferTerms,
    WaitlistTerms,
};
use serde::{Deserialize, Serialize};

/// Applies a job's changes in order, and returns [`Outcome::ChangesApplied`](crate::Outcome::ChangesApplied). Needs level 5.
///
/// A change is skipped if this job or a later one has already made all its changes of that kind. A gateway that runs a
/// job late or twice therefore overwrites nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplyChanges {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The job's number.
    pub job: u64,
    /// At most 20,000 changes.
    pub changes: Vec<ShowtimeChange>,
}

impl ApplyChanges {
    /// The job number of changes that a request makes directly. They are never skipped.
    pub const NO_JOB: u64 = u64::MAX;

    /// Creates the command.
    pub const fn new(showtime: ShowtimeId, job: u64, changes: Vec<ShowtimeChange>) -> Self {
        Self { showtime, job, changes }
    }
}

/// One change, with absolute values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShowtimeChange {
    /// The start, and the version of the directory's record.
    Start(Timestamp, u64),
    /// When the sale closes.
    SaleEnd(Timestamp),
    /// The terms of bank transfers.
    TransferTerms(TransferTerms),
    /// The terms of returns.
    ReturnTerms(ReturnTerms),
    /// The terms of the waitlist.
    WaitlistTerms(WaitlistTerms),
    /// The message to queued buyers.
    QueueMessage(String),
    /// How many hours before the start accessible seats go on general sale.
    AccessibleHours(u32),
    /// Applies the limit per buyer to each email address too.
    LimitByAddress,
    /// The first ticket types.
    TicketTypes(Vec<TicketType>),
    /// A promo code, with its uses in the sales that this one replaces.
    PromoCode(PromoCode, u32),
    /// The tax terms.
    TaxTerms(Box<TaxTerms>),
    /// Blocked seats.
    Block(BlockView),
    /// The size of a standing area.
    AreaSize(AreaId, AreaSize),
    /// Cancels the showtime for this reason.
    Cancel(String),
    /// Closes a replaced sale for good, even at the counter. Its limited promo codes now belong to its successor.
    Replace,
    /// Lets every valid pass admit its holder again. Earlier scans stop counting, even if they sync later.
    ResetScans,
    /// The details of the documents that are issued from now on. The first ones also apply to all earlier documents.
    DocumentDetails(Box<crate::DocumentDetails>),
    /// A tax rate that replaces the one in the terms, and its exemption note, which rate 0 requires.
    OwnTaxRate(Option<(crate::TaxRate, String)>),
    /// A promo code with its limits. It keeps its uses.
    LimitedPromoCode(PromoCode, crate::PromoLimits),
    /// Prices for new holds: see [`SetPrices`](crate::SetPrices).
    Prices(Vec<Option<crate::Money>>),
    /// Settings of the sale.
    Sale(crate::SaleAmendment),
    /// Who may buy.
    Gate(crate::Gate),
    /// Stops offering bank transfers.
    NoTransfers,
    /// Stops accepting returns.
    NoReturns,
    /// Removes the message to queued buyers.
    NoQueueMessage,
    /// Unblocks seats.
    Unblock(Vec<crate::SeatId>),
    /// All ticket types with their limits, unless they have changed since this version.
    LimitedTicketTypes(u64, Vec<(TicketType, crate::TypeLimits)>),
    /// The name of the current phase, and all upcoming phases.
    Phases(String, Vec<crate::SalePhase>),
    /// All entry windows.
    EntryWindows(Vec<crate::EntryWindow>),
    /// The seats of a corrected plan, with its venue and version. Every seat keeps its id, and orders keep their prices.
    SeatMap(crate::VenueId, u32, std::sync::Arc<crate::SeatMap>),
    /// Like `Start`, but buyers are not told, because the local time stays the same.
    CorrectedStart(Timestamp, u64),
    /// Revokes all codes that were issued for a sales channel.
    RevokeCodes(String),
    /// Sends a subject and a text to all ticket holders, including those who have unsubscribed.
    EssentialMessage(String, String),
    /// Like `LimitedTicketTypes`, and says which types are tiers. Needs level 6.
    TypeSettings(u64, Vec<crate::TypeSettings>),
    /// All quotas that are shared with replaced sales. Needs level 6.
    InheritedQuotas(Vec<crate::InheritedQuota>),
    /// Uses the access codes of a replaced sale in the same group. Needs level 6.
    ShareCodes(ShowtimeId),
    /// Puts a new date of a tour on sale. Until then, its seats count for no round. Needs level 6.
    JoinTour,
    /// The terms of passes. After the first order, they can only be relaxed. Needs level 6.
    PassTerms(crate::PassTerms),
    /// The shared access code. Needs level 7.
    SharedCode(Option<crate::SharedCode>),
    /// Adds replaced sales of the same group. Their places, and those of their own former sales, count towards the limits
    /// per buyer and per address. Needs level 7.
    FormerSales(Vec<ShowtimeId>),
}

impl ShowtimeChange {
    /// The change that sets all ticket types, in the oldest form that can store them.
    pub fn for_types(version: u64, all: Vec<crate::TypeSettings>) -> Self {
        if all.iter().any(|it| it.is_tier.is_some()) {
            return Self::TypeSettings(version, all);
        }
        Self::LimitedTicketTypes(version, all.into_iter().map(|it| (it.ticket_type, it.limits)).collect())
    }

    pub(crate) const fn needs_level_6(&self) -> bool {
        matches!(
            self,
            Self::TypeSettings(..)
                | Self::InheritedQuotas(_)
                | Self::ShareCodes(_)
                | Self::JoinTour
                | Self::PassTerms(_)
                | Self::Sale(crate::SaleAmendment::SettingsAndPhases { .. })
        )
    }

    pub(crate) const fn needs_level_7(&self) -> bool {
        matches!(self, Self::SharedCode(_) | Self::FormerSales(_))
    }

    /// The stored number of the change's kind.
    pub(crate) const fn kind(&self) -> u8 {
        match self {
            Self::Start(..) | Self::CorrectedStart(..) => 0,
            Self::SaleEnd(..) => 1,
            Self::TransferTerms(..) | Self::NoTransfers => 2,
            Self::ReturnTerms(..) | Self::NoReturns => 3,
            Self::WaitlistTerms(..) => 4,
            Self::QueueMessage(..) | Self::NoQueueMessage => 5,
            Self::AccessibleHours(..) => 6,
            Self::LimitByAddress => 7,
            Self::TicketTypes(..) | Self::LimitedTicketTypes(..) | Self::TypeSettings(..) => 8,
            Self::PromoCode(..) => 9,
            Self::TaxTerms(..) => 10,
            Self::Block(..) => 11,
            Self::AreaSize(..) => 12,
            Self::Cancel(..) => 13,
            Self::Replace => 14,
            Self::ResetScans => 15,
            Self::DocumentDetails(..) => 16,
            Self::OwnTaxRate(..) => 17,
            Self::LimitedPromoCode(..) => 18,
            Self::Prices(..) => 19,
            Self::Sale(..) => 20,
            Self::Gate(..) => 21,
            Self::Unblock(..) => 22,
            Self::Phases(..) => 23,
            Self::EntryWindows(..) => 24,
            Self::SeatMap(..) => 25,
            Self::RevokeCodes(..) => 26,
            Self::EssentialMessage(..) => 27,
            Self::InheritedQuotas(..) => 28,
            Self::ShareCodes(..) => 29,
            Self::JoinTour => 30,
            Self::PassTerms(_) => 31,
            Self::SharedCode(_) => 32,
            Self::FormerSales(_) => 33,
        }
    }
}
