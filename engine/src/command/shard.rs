//! The commands of a shard.

use crate::{
    AcceptPassTransfer, AcknowledgeEvents, AcknowledgeLeased, AreaId, AskErrand, AwaitTransfer, AwaitTransferUntil,
    BeginPayment, CancelOrder, CancelPassTransfer, CancelShowtime, EnterWaitlist, GiveUpPayment, Growth, HoldId,
    LeaseSink, MendLanes, Money, Needs, NoteMailBounce, NoteTransaction, NoteWithdrawal, OfferId, OfferTransfer,
    OpenPayment, OpenRefund, OrganisationId, ParkDeliveries, ParkRefund, PlaceNamedOrder, PlaceOrder, PutContact,
    PutPicture, RaiseLevel, ReaddressOrder, RecordOwnRefund, RecordPayment, RecordRefund, RecordScans, RecordTransfer,
    Redeliver, RefundOrder, RefundPart, RefundPasses, RegisterSink, RemoveSink, RenameOrder, RenewLink, ResendTickets,
    ReturnPasses, ReverseEntry, Sale, SalePatch, SeatId, SeatMap, SetLanguage, SetLimits, SetPrices, SetReturnTerms,
    SetStart, SetTransferDeadline, SetWaitlistTerms, ShowtimeId, SwapMemo, TakeLook, TicketNumber, TransferPass,
    UserId, WriteToHolders,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A command to a shard.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShardCommand {
    /// Advances log time, which triggers any work that is due.
    Tick,
    /// See [`CreateShowtime`].
    CreateShowtime(CreateShowtime),
    /// See [`UpdateSale`].
    UpdateSale(UpdateSale),
    /// See [`OpenQueue`].
    OpenQueue(OpenQueue),
    /// See [`PauseQueue`].
    PauseQueue(PauseQueue),
    /// See [`ResumeQueue`].
    ResumeQueue(ResumeQueue),
    /// See [`CloseQueue`].
    CloseQueue(CloseQueue),
    /// See [`SetQueueMessage`].
    SetQueueMessage(SetQueueMessage),
    /// See [`JoinQueue`].
    JoinQueue(JoinQueue),
    /// See [`LeaveQueue`].
    LeaveQueue(LeaveQueue),
    /// See [`ClaimAdmission`].
    ClaimAdmission(ClaimAdmission),
    /// See [`HoldSeats`].
    HoldSeats(HoldSeats),
    /// See [`ExtendHold`].
    ExtendHold(ExtendHold),
    /// See [`ReleaseHold`].
    ReleaseHold(ReleaseHold),
    /// See [`PlaceOrder`].
    PlaceOrder(PlaceOrder),
    /// See [`CancelOrder`].
    CancelOrder(CancelOrder),
    /// See [`RecordPayment`].
    RecordPayment(RecordPayment),
    /// See [`RefundOrder`].
    RefundOrder(RefundOrder),
    /// See [`RecordRefund`].
    RecordRefund(RecordRefund),
    /// See [`BlockSeats`].
    BlockSeats(BlockSeats),
    /// See [`UnblockSeats`].
    UnblockSeats(UnblockSeats),
    /// See [`JoinWaitlist`].
    JoinWaitlist(JoinWaitlist),
    /// See [`LeaveWaitlist`].
    LeaveWaitlist(LeaveWaitlist),
    /// See [`RecordBeacon`].
    RecordBeacon(RecordBeacon),
    /// See [`SetLimits`].
    SetLimits(SetLimits),
    /// See [`RegisterSink`].
    RegisterSink(RegisterSink),
    /// See [`AcknowledgeEvents`].
    AcknowledgeEvents(AcknowledgeEvents),
    /// See [`RemoveSink`].
    RemoveSink(RemoveSink),
    /// See [`RaiseLevel`].
    RaiseLevel(RaiseLevel),
    /// See [`ChangeHold`].
    ChangeHold(ChangeHold),
    /// See [`BeginPayment`].
    BeginPayment(BeginPayment),
    /// See [`GiveUpPayment`].
    GiveUpPayment(GiveUpPayment),
    /// See [`KeepAccessible`].
    KeepAccessible(KeepAccessible),
    /// See [`RefundPart`].
    RefundPart(RefundPart),
    /// See [`ReaddressOrder`].
    ReaddressOrder(ReaddressOrder),
    /// See [`PlaceNamedOrder`].
    PlaceNamedOrder(PlaceNamedOrder),
    /// See [`RenameOrder`].
    RenameOrder(RenameOrder),
    /// See [`AwaitOpening`].
    AwaitOpening(AwaitOpening),
    /// See [`ReportPresence`].
    ReportPresence(ReportPresence),
    /// Blocks those of the seats that nobody has taken, and returns
    /// [`Outcome::SeatsBlocked`](crate::Outcome::SeatsBlocked). Refused only if all of them are taken.
    BlockFreeSeats(BlockSeats),
    /// See [`ExtendSession`].
    ExtendSession(ExtendSession),
    /// See [`CountAddresses`].
    CountAddresses(CountAddresses),
    /// See [`SizeArea`].
    SizeArea(SizeArea),
    /// See [`CancelShowtime`].
    CancelShowtime(CancelShowtime),
    /// See [`SetPrices`].
    SetPrices(SetPrices),
    /// See [`RenewLink`].
    RenewLink(RenewLink),
    /// See [`PutPicture`].
    PutPicture(PutPicture),
    /// See [`OpenPayment`].
    OpenPayment(OpenPayment),
    /// See [`OpenRefund`].
    OpenRefund(OpenRefund),
    /// See [`NoteTransaction`].
    NoteTransaction(NoteTransaction),
    /// See [`SwapMemo`].
    SwapMemo(SwapMemo),
    /// See [`NoteWithdrawal`].
    NoteWithdrawal(NoteWithdrawal),
    /// See [`TakeLook`].
    TakeLook(TakeLook),
    /// See [`OfferTransfer`].
    OfferTransfer(OfferTransfer),
    /// See [`AwaitTransfer`].
    AwaitTransfer(AwaitTransfer),
    /// See [`RecordTransfer`].
    RecordTransfer(RecordTransfer),
    /// See [`RecordOwnRefund`].
    RecordOwnRefund(RecordOwnRefund),
    /// See [`LeaseSink`].
    LeaseSink(LeaseSink),
    /// See [`AcknowledgeLeased`].
    AcknowledgeLeased(AcknowledgeLeased),
    /// See [`ParkDeliveries`].
    ParkDeliveries(ParkDeliveries),
    /// See [`MendLanes`].
    #[doc(alias = "retry_or_drop_dead_letters")]
    MendLanes(MendLanes),
    /// See [`Redeliver`].
    Redeliver(Redeliver),
    /// See [`SetLanguage`].
    SetLanguage(SetLanguage),
    /// See [`PutContact`].
    PutContact(PutContact),
    /// See [`SetStart`].
    SetStart(SetStart),
    /// See [`WriteToHolders`].
    WriteToHolders(WriteToHolders),
    /// See [`ResendTickets`].
    ResendTickets(ResendTickets),
    /// See [`NoteMailBounce`].
    NoteMailBounce(NoteMailBounce),
    /// See [`AskErrand`].
    #[doc(alias = "request_job")]
    AskErrand(AskErrand),
    /// See [`CloseUnused`].
    CloseUnused(CloseUnused),
    /// See [`PeopleCommand`](crate::PeopleCommand).
    #[doc(alias = "identity")]
    People(Box<crate::PeopleCommand>),
    /// See [`AwaitTransferUntil`].
    AwaitTransferUntil(AwaitTransferUntil),
    /// See [`SetTransferDeadline`].
    SetTransferDeadline(SetTransferDeadline),
    /// See [`ReverseEntry`].
    ReverseEntry(ReverseEntry),
    /// See [`ParkRefund`].
    ParkRefund(ParkRefund),
    /// See [`SetWaitlistTerms`].
    SetWaitlistTerms(SetWaitlistTerms),
    /// See [`EnterWaitlist`].
    EnterWaitlist(Box<EnterWaitlist>),
    /// See [`RecordScans`].
    RecordScans(RecordScans),
    /// See [`TransferPass`].
    TransferPass(TransferPass),
    /// See [`AcceptPassTransfer`].
    AcceptPassTransfer(AcceptPassTransfer),
    /// See [`CancelPassTransfer`].
    CancelPassTransfer(CancelPassTransfer),
    /// See [`SetReturnTerms`].
    SetReturnTerms(SetReturnTerms),
    /// See [`ReturnPasses`].
    ReturnPasses(ReturnPasses),
    /// See [`RefundPasses`].
    RefundPasses(RefundPasses),
    /// See [`AmendSale`](crate::AmendSale).
    AmendSale(crate::AmendSale),
    /// See [`PutRoomRun`](crate::PutRoomRun).
    PutRoomRun(Box<crate::PutRoomRun>),
    /// See [`PurgeShowtime`](crate::PurgeShowtime).
    PurgeShowtime(crate::PurgeShowtime),
    /// See [`PlaceReferencedOrder`](crate::PlaceReferencedOrder).
    PlaceReferencedOrder(Box<crate::PlaceReferencedOrder>),
    /// See [`SetReturnUrl`](crate::SetReturnUrl).
    SetReturnUrl(crate::SetReturnUrl),
    /// See [`SetTicketTypes`](crate::SetTicketTypes).
    SetTicketTypes(crate::SetTicketTypes),
    /// See [`PutPromoCode`](crate::PutPromoCode).
    PutPromoCode(crate::PutPromoCode),
    /// See [`PlacePricedOrder`](crate::PlacePricedOrder).
    PlacePricedOrder(Box<crate::PlacePricedOrder>),
    /// See [`HoldAtCounter`](crate::HoldAtCounter).
    HoldAtCounter(Box<crate::HoldAtCounter>),
    /// See [`SellAtCounter`](crate::SellAtCounter).
    SellAtCounter(Box<crate::SellAtCounter>),
    /// See [`VoidSale`](crate::VoidSale).
    VoidSale(crate::VoidSale),
    /// See [`RefundAtCounter`](crate::RefundAtCounter).
    RefundAtCounter(crate::RefundAtCounter),
    /// See [`ExchangeSeats`](crate::ExchangeSeats).
    ExchangeSeats(Box<crate::ExchangeSeats>),
    /// See [`SetTaxTerms`](crate::SetTaxTerms).
    SetTaxTerms(Box<crate::SetTaxTerms>),
    /// See [`SetBillingAddress`](crate::SetBillingAddress).
    SetBillingAddress(crate::SetBillingAddress),
    /// See [`HoldWithLatestTicket`](crate::HoldWithLatestTicket).
    HoldWithLatestTicket(crate::HoldWithLatestTicket),
    /// See [`PutRehearsal`](crate::PutRehearsal).
    PutRehearsal(Box<crate::PutRehearsal>),
}

impl ShardCommand {
    /// Whether the command changes the group's limits or level. Only operators may send such a command.
    pub fn is_for_operators(&self) -> bool {
        match self {
            Self::SetLimits(_) | Self::RaiseLevel(_) | Self::PutRehearsal(_) => true,
            Self::Tick
            | Self::CreateShowtime(_)
            | Self::UpdateSale(_)
            | Self::OpenQueue(_)
            | Self::PauseQueue(_)
            | Self::ResumeQueue(_)
            | Self::CloseQueue(_)
            | Self::SetQueueMessage(_)
            | Self::JoinQueue(_)
            | Self::LeaveQueue(_)
            | Self::ClaimAdmission(_)
            | Self::HoldSeats(_)
            | Self::ExtendHold(_)
            | Self::ReleaseHold(_)
            | Self::PlaceOrder(_)
            | Self::CancelOrder(_)
            | Self::RecordPayment(_)
            | Self::RefundOrder(_)
            | Self::RecordRefund(_)
            | Self::BlockSeats(_)
            | Self::UnblockSeats(_)
            | Self::JoinWaitlist(_)
            | Self::LeaveWaitlist(_)
            | Self::RecordBeacon(_)
            | Self::RegisterSink(_)
            | Self::AcknowledgeEvents(_)
            | Self::RemoveSink(_)
            | Self::ChangeHold(_)
            | Self::BeginPayment(_)
            | Self::GiveUpPayment(_)
            | Self::KeepAccessible(_)
            | Self::RefundPart(_)
            | Self::ReaddressOrder(_)
            | Self::PlaceNamedOrder(_)
            | Self::RenameOrder(_)
            | Self::AwaitOpening(_)
            | Self::ReportPresence(_)
            | Self::BlockFreeSeats(_)
            | Self::ExtendSession(_)
            | Self::CountAddresses(_)
            | Self::SizeArea(_)
            | Self::CancelShowtime(_)
            | Self::SetPrices(_)
            | Self::RenewLink(_)
            | Self::PutPicture(_)
            | Self::OpenPayment(_)
            | Self::OpenRefund(_)
            | Self::NoteTransaction(_)
            | Self::SwapMemo(_)
            | Self::NoteWithdrawal(_)
            | Self::TakeLook(_)
            | Self::OfferTransfer(_)
            | Self::AwaitTransfer(_)
            | Self::RecordTransfer(_)
            | Self::RecordOwnRefund(_)
            | Self::LeaseSink(_)
            | Self::AcknowledgeLeased(_)
            | Self::ParkDeliveries(_)
            | Self::MendLanes(_)
            | Self::Redeliver(_)
            | Self::SetLanguage(_)
            | Self::PutContact(_)
            | Self::SetStart(_)
            | Self::WriteToHolders(_)
            | Self::ResendTickets(_)
            | Self::NoteMailBounce(_)
            | Self::AskErrand(_)
            | Self::People(_)
            | Self::CloseUnused(_)
            | Self::AwaitTransferUntil(_)
            | Self::SetTransferDeadline(_)
            | Self::ReverseEntry(_)
            | Self::ParkRefund(_)
            | Self::AmendSale(_)
            | Self::PlaceReferencedOrder(_)
            | Self::SetReturnUrl(_)
            | Self::SetWaitlistTerms(_)
            | Self::EnterWaitlist(_)
            | Self::RecordScans(_)
            | Self::TransferPass(_)
            | Self::AcceptPassTransfer(_)
            | Self::CancelPassTransfer(_)
            | Self::SetReturnTerms(_)
            | Self::ReturnPasses(_)
            | Self::PutRoomRun(_)
            | Self::PurgeShowtime(_)
            | Self::SetTicketTypes(_)
            | Self::PutPromoCode(_)
            | Self::PlacePricedOrder(_)
            | Self::HoldAtCounter(_)
            | Self::SellAtCounter(_)
            | Self::VoidSale(_)
            | Self::RefundAtCounter(_)
            | Self::ExchangeSeats(_)
            | Self::SetTaxTerms(_)
            | Self::SetBillingAddress(_)
            | Self::HoldWithLatestTicket(_)
            | Self::RefundPasses(_) => false,
        }
    }

    /// The permanent state that the command adds, unless it is a retry: a queue ticket, contact, account or picture.
    pub fn growth(&self) -> Option<Growth> {
        match self {
            Self::JoinQueue(_) | Self::EnterWaitlist(_) | Self::PutContact(PutContact { contact: Some(_), .. }) => {
                Some(Growth::Line)
            }
            Self::PutPicture(PutPicture { picture: Some(_), .. }) => Some(Growth::Catalogue),
            Self::People(args) => args.growth(),
            _ => None,
        }
    }

    /// The minimum rules level that the command requires.
    pub fn needs(&self) -> Needs {
        match self {
            Self::RaiseLevel(args) => args.needs(),
            Self::CreateShowtime(args) => args.seat_map.needs(),
            Self::People(args) if args.is_level_4() => Needs::level(4),
            Self::ChangeHold(_)
            | Self::BeginPayment(_)
            | Self::GiveUpPayment(_)
            | Self::KeepAccessible(_)
            | Self::RefundPart(_)
            | Self::ReaddressOrder(_)
            | Self::PlaceNamedOrder(_)
            | Self::RenameOrder(_)
            | Self::AwaitOpening(_) => Needs::level(2),
            Self::ReportPresence(_)
            | Self::BlockFreeSeats(_)
            | Self::ExtendSession(_)
            | Self::CountAddresses(_)
            | Self::SizeArea(_)
            | Self::CancelShowtime(_)
            | Self::SetPrices(_)
            | Self::RenewLink(_)
            | Self::PutPicture(_)
            | Self::OpenPayment(_)
            | Self::OpenRefund(_)
            | Self::NoteTransaction(_)
            | Self::SwapMemo(_)
            | Self::NoteWithdrawal(_)
            | Self::TakeLook(_)
            | Self::OfferTransfer(_)
            | Self::AwaitTransfer(_)
            | Self::RecordTransfer(_)
            | Self::RecordOwnRefund(_)
            | Self::LeaseSink(_)
            | Self::AcknowledgeLeased(_)
            | Self::ParkDeliveries(_)
            | Self::MendLanes(_)
            | Self::Redeliver(_)
            | Self::SetLanguage(_)
            | Self::PutContact(_)
            | Self::SetStart(_)
            | Self::WriteToHolders(_)
            | Self::ResendTickets(_)
            | Self::NoteMailBounce(_)
            | Self::AskErrand(_)
            | Self::People(_)
            | Self::CloseUnused(_) => Needs::level(3),
            Self::AwaitTransferUntil(_)
            | Self::SetTransferDeadline(_)
            | Self::ReverseEntry(_)
            | Self::ParkRefund(_)
            | Self::AmendSale(_)
            | Self::PlaceReferencedOrder(_)
            | Self::SetReturnUrl(_)
            | Self::SetWaitlistTerms(_)
            | Self::EnterWaitlist(_)
            | Self::RecordScans(_)
            | Self::TransferPass(_)
            | Self::AcceptPassTransfer(_)
            | Self::CancelPassTransfer(_)
            | Self::SetReturnTerms(_)
            | Self::ReturnPasses(_)
            | Self::PutRehearsal(_)
            | Self::PutRoomRun(_)
            | Self::PurgeShowtime(_)
            | Self::SetTicketTypes(_)
            | Self::PutPromoCode(_)
            | Self::PlacePricedOrder(_)
            | Self::HoldAtCounter(_)
            | Self::SellAtCounter(_)
            | Self::VoidSale(_)
            | Self::RefundAtCounter(_)
            | Self::ExchangeSeats(_)
            | Self::SetTaxTerms(_)
            | Self::SetBillingAddress(_)
            | Self::HoldWithLatestTicket(_)
            | Self::RefundPasses(_) => Needs::level(4),
            _ => Needs::level(1),
        }
    }
}

/// Puts a showtime on sale. Idempotent if repeated with the same content.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateShowtime {
    /// The id assigned by the directory. It must belong to this shard's group.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The layout of the venue.
    pub seat_map: Arc<SeatMap>,
    /// One price per category, in seat map order. All prices must share a currency and be between 0 and
    /// [`PRICE_MAX`](crate::PRICE_MAX).
    pub prices: Vec<Money>,
    /// The settings of the sale.
    pub sale: Sale,
    /// The secret that the draw commits to, revealed when the queue opens. The caller must generate it with a
    /// cryptographically secure random number generator.
    pub draw_secret: [u8; 32],
}

/// Changes parts of a sale. Returns [`Outcome::SaleUpdated`](crate::Outcome::SaleUpdated).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateSale {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The settings to change.
    pub patch: SalePatch,
}

/// Opens the queue now, regardless of its schedule. Idempotent. If the draw uses a randomness beacon, this only closes
/// the list of entrants, and the queue opens when the beacon value is recorded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Undoes an early opening. The queue waits for its scheduled opening again or, without one, for the next
/// [`OpenQueue`]. Tickets keep their positions, and others may join. Called buyers can still claim, and admitted buyers
/// keep shopping. A draw is final, so a drawn queue stays open, as does one whose scheduled opening has passed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AwaitOpening {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// The maximum number of tickets in one presence report.
pub const HEARD_MAX: usize = 10_000;

/// Reports the admitted buyers that a gateway has seen since its last report. While gateways report at least every 45
/// seconds, a buyer who holds nothing and has been idle for a minute stops counting against capacity. The buyer counts
/// again as soon as they are seen, even if that exceeds the capacity.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportPresence {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// At most [`HEARD_MAX`] tickets; send the rest in another report. Tickets of buyers who are not admitted are
    /// ignored. An empty list is a gateway heartbeat.
    pub heard: Vec<TicketNumber>,
}

/// Stops calling buyers. Those already admitted go on shopping.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PauseQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Resumes calling buyers after a pause.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResumeQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Closes the queue. From level 2 on, [`OpenQueue`] can open it again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloseQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Closes a waiting or open queue, unless a buyer has joined it, holds a seat or has placed an order. The showtime can
/// then be recreated in another group without affecting any buyer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloseUnused {
    /// The showtime.
    pub showtime: ShowtimeId,
}

/// Shows a message to everybody in the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetQueueMessage {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// At most 500 bytes; `None` clears it.
    pub text: Option<String>,
}

/// Issues a queue ticket, or returns the buyer's existing one. From level 2, a buyer whose ticket has ended gets a new
/// one. From level 3, a buyer who missed the call keeps the old ticket and position, and is called ahead of uncalled
/// buyers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The user who joins.
    pub user: UserId,
}

/// Leaves the queue. This ends the ticket's session and releases its holds that have no order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaveQueue {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The ticket's owner.
    pub user: UserId,
    /// The ticket.
    pub ticket: TicketNumber,
}

/// Starts the shopping session of a called ticket. Repeating the command returns the active session.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimAdmission {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The ticket's owner.
    pub user: UserId,
    /// The ticket.
    pub ticket: TicketNumber,
}

/// Extends an admitted buyer's session to `session_ttl` from now. A session can be extended as often as a hold: its
/// total length is limited to `session_ttl * hold_total_max / hold_ttl`. Returns
/// [`Outcome::Claimed`](crate::Outcome::Claimed).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtendSession {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The ticket's owner.
    pub user: UserId,
    /// The ticket.
    pub ticket: TicketNumber,
}

/// The seats that a buyer requests. Either all of them are held, or none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SeatChoice {
    /// Specific seats, in any order. Duplicates count once.
    Named(Vec<SeatId>),
    /// The best available.
    Best(BestSeats),
    /// Unnumbered standing places.
    Area {
        /// The area.
        area: AreaId,
        /// How many places, at least 1.
        quantity: u32,
    },
}

/// A request for the best available seats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BestSeats {
    /// The number of seats, at least 1.
    pub quantity: u32,
    /// Restricts the search to the category with this name.
    pub category: Option<String>,
    /// Restricts the search to the section with this name.
    pub section: Option<String>,
    /// Whether to include at least one wheelchair space. The search skips wheelchair spaces and companion seats unless
    /// this or `companion` is set. Buyers can still select them manually.
    pub accessible: bool,
    /// Whether to include a wheelchair space and an adjacent companion seat, with no aisle between them. Implies
    /// `accessible` and requires at least 2 seats. The remaining seats may be of any kind.
    pub companion: bool,
    /// Whether the seats must be adjacent in one row.
    pub together: bool,
}

/// Holds seats for a buyer. Returns [`Outcome::Held`](crate::Outcome::Held).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldSeats {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The user.
    pub user: UserId,
    /// The admitted ticket. Ignored if the sale has no queue.
    pub ticket: Option<TicketNumber>,
    /// The name of a sales channel whose reserved seats may also be held.
    pub channel: Option<String>,
    /// The requested seats.
    pub choice: SeatChoice,
}

/// Atomically changes the seats and standing places of a hold that has no order. The hold keeps its id and deadline.
/// Returns [`Outcome::Held`](crate::Outcome::Held).
///
/// The result must satisfy the same rules as a new hold: the per-hold limit, the per-buyer limit and orphan seat
/// prevention. A change that only removes places is allowed even if the limits have since been lowered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeHold {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
    /// The places to add, using the hold's sales channel. The buyer must be admitted, as for a new hold.
    pub add: Option<SeatChoice>,
    /// The places to release. The hold must not end up empty. A best-seat search in `add` may choose these seats again.
    pub remove: Option<SeatChoice>,
}

/// Extends a hold: it ends `hold_ttl` from now, but no later than `hold_total_max` after it was made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtendHold {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
}

/// Releases a hold. A hold with an order is released by cancelling the order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseHold {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
}

/// Blocks seats for everybody, or for everybody but one channel. Refused if any of them is held or sold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockSeats {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The seats, 1 to 10,000.
    pub seats: Vec<SeatId>,
    /// The reason, 1 to 200 bytes.
    pub reason: String,
    /// The sales channel that may still sell the seats, 1 to 100 bytes.
    pub channel: Option<String>,
}

/// Sets how long wheelchair spaces and companion seats are reserved for buyers who need them. The group only stores
/// this setting. The gateway enforces it, because the gateway has the start time and sees which buyers select seats
/// manually.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeepAccessible {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// How many hours before the showtime the reservation ends, at most 8,760. `None` disables the reservation.
    pub hours: Option<u32>,
}

/// Sets whether the per-buyer limit also applies per email address, so that all orders with one address total at most
/// `seats_per_buyer_max` places. Addresses are compared ignoring ASCII case and any `+` suffix before the `@`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountAddresses {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// Whether the limit applies. Existing orders over the limit are unaffected.
    pub counts: bool,
}

/// Changes a standing area's capacity and blocked places for this showtime. The places on sale cannot drop below the
/// number held and sold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SizeArea {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The area.
    pub area: AreaId,
    /// The total capacity. `None` leaves it unchanged.
    pub capacity: Option<u32>,
    /// The number of blocked places. `None` leaves it unchanged.
    #[doc(alias = "blocked")]
    pub kept_back: Option<u32>,
}

/// Unblocks seats. Seats that are held through their channel stay held, and their block does not return when the hold
/// ends. Seats without a block stay unchanged. From level 3 on, this returns
/// [`Outcome::SeatsUnblocked`](crate::Outcome::SeatsUnblocked).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnblockSeats {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The seats, 1 to 10,000.
    pub seats: Vec<SeatId>,
}

/// Joins the waitlist for seats or standing places that become available. An offer of standing places comes from a
/// single area. Wheelchair spaces and companion seats are never offered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinWaitlist {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The user who waits.
    pub user: UserId,
    /// The number of seats or standing places, from 1 to the per-hold limit.
    pub quantity: u32,
    /// Restricts offers to the category with this name.
    pub category: Option<String>,
    /// Whether the seats must be adjacent.
    pub together: bool,
}

/// Leaves the waitlist, declining any pending offer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaveWaitlist {
    /// The entry.
    pub entry: OfferId,
    /// The entry's owner.
    pub user: UserId,
}

/// Records the randomness beacon value for a draw whose entrants are fixed, and opens the queue. The caller must have
/// verified that the value is genuine.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordBeacon {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The round, as planned.
    pub round: u64,
    /// The randomness of that round, 1 to 256 bytes.
    pub randomness: Vec<u8>,
}
