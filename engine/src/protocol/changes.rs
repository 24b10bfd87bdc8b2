//! The changes that a [job](crate::Job) makes to one showtime.

use crate::{
    AreaId, AreaSize, BlockSeats, BlockView, CancelShowtime, CloseQueue, CountAddresses, KeepAccessible, OfferTransfer,
    PromoCode, PutPromoCode, ReturnTerms, SalePatch, SetQueueMessage, SetReturnTerms, SetStart, SetTaxTerms,
    SetTicketTypes, SetWaitlistTerms, ShardCommand, ShowtimeId, SizeArea, TaxTerms, TicketType, Timestamp,
    TransferTerms, UpdateSale, WaitlistTerms,
};
use serde::{Deserialize, Serialize};

/// Applies a job's changes in order, and returns [`Outcome::ChangesApplied`](crate::Outcome::ChangesApplied). Needs level 5.
///
/// A change is skipped if this job or a later one has already made all its changes of that kind. A gateway that runs a
/// job late or twice therefore overwrites nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ApplyChanges {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The job's number.
    pub job: u64,
    /// At most 20,000 changes.
    pub changes: Vec<ShowtimeChange>,
}

impl ApplyChanges {
    /// Creates the command.
    pub const fn new(showtime: ShowtimeId, job: u64, changes: Vec<ShowtimeChange>) -> Self {
        Self { showtime, job, changes }
    }
}

/// One change, with absolute values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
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
}

impl ShowtimeChange {
    /// The command that makes this change without a job, if there is one.
    pub fn to_command(&self, showtime: ShowtimeId) -> Option<ShardCommand> {
        Some(match self.clone() {
            Self::Start(starts_at, version) => ShardCommand::SetStart(SetStart { showtime, starts_at, version }),
            Self::SaleEnd(at) => ShardCommand::UpdateSale(UpdateSale {
                showtime,
                patch: SalePatch { closes_at: Some(Some(at)), ..SalePatch::default() },
            }),
            Self::TransferTerms(terms) => ShardCommand::OfferTransfer(OfferTransfer { showtime, terms: Some(terms) }),
            Self::ReturnTerms(terms) => ShardCommand::SetReturnTerms(SetReturnTerms { showtime, terms: Some(terms) }),
            Self::WaitlistTerms(terms) => ShardCommand::SetWaitlistTerms(SetWaitlistTerms { showtime, terms }),
            Self::QueueMessage(text) => ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text: Some(text) }),
            Self::AccessibleHours(hours) => {
                ShardCommand::KeepAccessible(KeepAccessible { showtime, hours: Some(hours) })
            }
            Self::LimitByAddress => ShardCommand::CountAddresses(CountAddresses { showtime, counts: true }),
            Self::TicketTypes(types) => ShardCommand::SetTicketTypes(SetTicketTypes { showtime, version: 0, types }),
            Self::PromoCode(promo, _) => ShardCommand::PutPromoCode(PutPromoCode { showtime, promo }),
            Self::Block(BlockView { seats, reason, channel }) => {
                ShardCommand::BlockSeats(BlockSeats { showtime, seats, reason, channel })
            }
            Self::AreaSize(area, size) => ShardCommand::SizeArea(SizeArea {
                showtime,
                area,
                capacity: Some(size.capacity),
                kept_back: Some(size.kept_back),
            }),
            Self::Cancel(reason) => ShardCommand::CancelShowtime(CancelShowtime { showtime, reason }),
            Self::Replace => ShardCommand::CloseQueue(CloseQueue { showtime }),
            Self::TaxTerms(terms) => ShardCommand::SetTaxTerms(Box::new(SetTaxTerms { showtime, terms: *terms })),
            Self::ResetScans => return None,
        })
    }

    /// The stored number of the change's kind.
    pub(crate) const fn kind(&self) -> u8 {
        match self {
            Self::Start(..) => 0,
            Self::SaleEnd(..) => 1,
            Self::TransferTerms(..) => 2,
            Self::ReturnTerms(..) => 3,
            Self::WaitlistTerms(..) => 4,
            Self::QueueMessage(..) => 5,
            Self::AccessibleHours(..) => 6,
            Self::LimitByAddress => 7,
            Self::TicketTypes(..) => 8,
            Self::PromoCode(..) => 9,
            Self::TaxTerms(..) => 10,
            Self::Block(..) => 11,
            Self::AreaSize(..) => 12,
            Self::Cancel(..) => 13,
            Self::Replace => 14,
            Self::ResetScans => 15,
        }
    }
}
