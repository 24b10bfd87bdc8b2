//! The commands of a shard.

use super::Sender;
use crate::{
    AcceptPassTransfer, AcknowledgeEvents, AcknowledgeLeased, AcquirePollLease, AwaitOpening, AwaitTransfer,
    AwaitTransferUntil, BeginPayment, BlockSeats, CancelOrder, CancelPassTransfer, CancelShowtime, ChangeHold,
    ClaimAdmission, CloseQueue, CloseUnused, CompareAndSwapMemo, CountAddresses, CreateShowtime, EnterWaitlist,
    ExtendHold, ExtendSession, GiveUpPayment, Growth, HoldSeats, JoinQueue, JoinWaitlist, KeepAccessible, LeaseSink,
    LeaveQueue, LeaveWaitlist, Needs, NoteMailBounce, NoteTransaction, NoteWithdrawal, OfferTransfer, OpenPayment,
    OpenQueue, OpenRefund, ParkDeliveries, ParkRefund, PauseQueue, PlaceNamedOrder, PlaceOrder, PutContact, PutPicture,
    RaiseLevel, ReaddressOrder, RecordBeacon, RecordOwnRefund, RecordPayment, RecordRefund, RecordScans,
    RecordTransfer, Redeliver, RefundOrder, RefundPart, RefundPasses, RegisterSink, ReleaseHold, RemoveSink,
    RenameOrder, RenewLink, ReportPresence, RequestJob, ResendTickets, ResolveDeadLetters, ResumeQueue, ReturnPasses,
    ReverseEntry, SetLanguage, SetLimits, SetPrices, SetQueueMessage, SetReturnTerms, SetStart, SetTransferDeadline,
    SetWaitlistTerms, SizeArea, TransferPass, UnblockSeats, UpdateSale, WriteToHolders,
};
use serde::{Deserialize, Serialize};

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
    /// See [`CompareAndSwapMemo`].
    CompareAndSwapMemo(CompareAndSwapMemo),
    /// See [`NoteWithdrawal`].
    NoteWithdrawal(NoteWithdrawal),
    /// See [`AcquirePollLease`].
    AcquirePollLease(AcquirePollLease),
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
    /// See [`ResolveDeadLetters`].
    ResolveDeadLetters(ResolveDeadLetters),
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
    /// See [`RequestJob`].
    RequestJob(RequestJob),
    /// See [`CloseUnused`].
    CloseUnused(CloseUnused),
    /// See [`IdentityCommand`](crate::IdentityCommand).
    Identity(Box<crate::IdentityCommand>),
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
    /// See [`ApplyChanges`](crate::ApplyChanges).
    ApplyChanges(crate::ApplyChanges),
    /// See [`CreateOrder`](crate::CreateOrder).
    CreateOrder(crate::CreateOrder),
    /// See [`CorrectEmail`](crate::CorrectEmail).
    CorrectEmail(crate::CorrectEmail),
    /// See [`BookStatementLine`](crate::BookStatementLine).
    BookStatementLine(Box<crate::BookStatementLine>),
    /// See [`FenceBookings`](crate::FenceBookings).
    FenceBookings(crate::FenceBookings),
    /// See [`AmendOrder`](crate::AmendOrder).
    AmendOrder(Box<crate::AmendOrder>),
    /// See [`RefundOnce`](crate::RefundOnce).
    RefundOnce(Box<crate::RefundOnce>),
    /// See [`ChangeTour`](crate::ChangeTour).
    ChangeTour(Box<crate::ChangeTour>),
    /// See [`ChangeSettings`](crate::ChangeSettings).
    ChangeSettings(Box<crate::ChangeSettings>),
    /// Like [`BookStatementLine`](crate::BookStatementLine), but the line is a payment of its own even if staff have
    /// recorded a transfer of the same amount by hand.
    BookSeparateTransfer(Box<crate::BookStatementLine>),
    /// Like [`EnterWaitlist`], but for one wheelchair space with adjacent seats for companions. The quantity counts both.
    ///
    /// The buyer needs a place in the queue, or in a tour's last round, and is otherwise refused with
    /// [`NotAdmitted`](crate::Refusal::NotAdmitted). Spaces are offered whenever that queue has nothing open, even if the
    /// sale's waitlist is off.
    RequestWheelchairSpace(Box<EnterWaitlist>),
    /// See [`JoinRound`](crate::JoinRound).
    JoinRound(Box<crate::JoinRound>),
    /// See [`RecordCardPayment`](crate::RecordCardPayment).
    RecordCardPayment(Box<crate::RecordCardPayment>),
}

impl ShardCommand {
    /// Whether the command changes the group's limits or level, or starts a rehearsal. Only operators may send it.
    pub fn is_for_operators(&self) -> bool {
        self.requirements().0 == Sender::Operator
    }

    /// The permanent state that the command adds, unless it is a retry: a queue ticket, contact, account or picture.
    pub fn growth(&self) -> Option<Growth> {
        match self {
            Self::JoinQueue(_)
            | Self::JoinRound(_)
            | Self::EnterWaitlist(_)
            | Self::RequestWheelchairSpace(_)
            | Self::PutContact(PutContact { contact: Some(_), .. }) => Some(Growth::Line),
            Self::PutPicture(PutPicture { picture: Some(_), .. }) => Some(Growth::Catalogue),
            Self::Identity(args) => args.growth(),
            _ => None,
        }
    }

    /// The minimum rules level that the command requires.
    pub fn needs(&self) -> Needs {
        self.requirements().1
    }

    /// The online order that this command places without a name.
    pub(crate) fn unnamed_order(&self) -> Option<&crate::PlaceOrder> {
        match self {
            Self::PlaceOrder(order) => Some(order),
            Self::PlaceReferencedOrder(args) if args.name.is_none() => Some(&args.order),
            Self::PlacePricedOrder(args) if args.name.is_none() => Some(&args.order),
            _ => None,
        }
    }

    /// The part of the command by which a retry is recognised, unless that is all of it.
    pub(crate) fn fingerprinted_part(&self) -> Option<Self> {
        match self {
            Self::CreateOrder(args) => Some(args.placement()),
            Self::JoinRound(args) => Some(args.without_signals()),
            Self::RecordCardPayment(args) => Some(Self::RecordPayment(args.payment.clone())),
            Self::BookStatementLine(args) | Self::BookSeparateTransfer(args) => {
                Some(Self::RecordTransfer(args.transfer.clone()))
            }
            // A retry finds the phases moved, and so sends the command without them.
            Self::AmendSale(args) => args.without_phases(),
            Self::ChangeSettings(args) => Some(Self::ChangeSettings(Box::new(args.without_expectations()))),
            Self::ChangeTour(args) => {
                let without_secret =
                    |round: &crate::NewRound| crate::NewRound { draw_secret: [0; 32], ..round.clone() };
                let change = match &args.change {
                    crate::TourChange::AddRound(round) => crate::TourChange::AddRound(without_secret(round)),
                    crate::TourChange::AddCappedRound(new) => crate::TourChange::AddCappedRound(crate::CappedRound {
                        round: without_secret(&new.round),
                        cap: new.cap,
                    }),
                    _ => return None,
                };
                Some(Self::ChangeTour(Box::new(crate::ChangeTour { tour: args.tour, change })))
            }
            _ => None,
        }
    }

    /// Who may send the command, and from which level. There is no wildcard arm, so a new command must state both.
    fn requirements(&self) -> (Sender, Needs) {
        match self {
            Self::AmendSale(crate::AmendSale { change: crate::SaleAmendment::SettingsAndPhases { .. }, .. }) => {
                (Sender::Any, Needs::level(6))
            }
            Self::RaiseLevel(args) => (Sender::Operator, args.needs()),
            Self::SetLimits(_) => (Sender::Operator, Needs::level(1)),
            Self::PutRehearsal(args) if !args.seat_map.shapes.is_empty() => (Sender::Operator, args.seat_map.needs()),
            Self::PutRehearsal(_) => (Sender::Operator, Needs::level(4)),
            Self::CreateShowtime(args) => (Sender::Any, args.seat_map.needs()),
            Self::CorrectEmail(args) if args.options.contains(&crate::CorrectionOption::KeepCodes) => {
                (Sender::Any, Needs::level(7))
            }
            Self::Identity(args) if args.is_level_7() => (Sender::Any, Needs::level(7)),
            Self::Identity(args) if args.is_level_6() => (Sender::Any, Needs::level(6)),
            Self::AmendOrder(args) if args.amendment.is_level_6() => (Sender::Any, Needs::level(6)),
            Self::Identity(args) if args.is_level_5() => (Sender::Any, Needs::level(5)),
            Self::Identity(args) if args.is_level_4() => (Sender::Any, Needs::level(4)),
            Self::Tick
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
            | Self::RemoveSink(_) => (Sender::Any, Needs::level(1)),
            Self::ChangeHold(_)
            | Self::BeginPayment(_)
            | Self::GiveUpPayment(_)
            | Self::KeepAccessible(_)
            | Self::RefundPart(_)
            | Self::ReaddressOrder(_)
            | Self::PlaceNamedOrder(_)
            | Self::RenameOrder(_)
            | Self::AwaitOpening(_) => (Sender::Any, Needs::level(2)),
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
            | Self::CompareAndSwapMemo(_)
            | Self::NoteWithdrawal(_)
            | Self::AcquirePollLease(_)
            | Self::OfferTransfer(_)
            | Self::AwaitTransfer(_)
            | Self::RecordTransfer(_)
            | Self::RecordOwnRefund(_)
            | Self::LeaseSink(_)
            | Self::AcknowledgeLeased(_)
            | Self::ParkDeliveries(_)
            | Self::ResolveDeadLetters(_)
            | Self::Redeliver(_)
            | Self::SetLanguage(_)
            | Self::PutContact(_)
            | Self::SetStart(_)
            | Self::WriteToHolders(_)
            | Self::ResendTickets(_)
            | Self::NoteMailBounce(_)
            | Self::RequestJob(_)
            | Self::Identity(_)
            | Self::CloseUnused(_) => (Sender::Any, Needs::level(3)),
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
            | Self::RefundPasses(_) => (Sender::Any, Needs::level(4)),
            Self::ApplyChanges(args) if args.changes.iter().any(crate::ShowtimeChange::needs_level_7) => {
                (Sender::Any, Needs::level(7))
            }
            Self::ApplyChanges(args) if args.changes.iter().any(crate::ShowtimeChange::needs_level_6) => {
                (Sender::Any, Needs::level(6))
            }
            Self::ApplyChanges(_)
            | Self::CreateOrder(_)
            | Self::CorrectEmail(_)
            | Self::AmendOrder(_)
            | Self::BookStatementLine(_)
            | Self::FenceBookings(_) => (Sender::Any, Needs::level(5)),
            Self::ChangeTour(args) if args.change.needs_level_7() => (Sender::Any, Needs::level(7)),
            Self::ChangeTour(args) if args.tour.first_round().is_rehearsal() => (Sender::Operator, Needs::level(6)),
            Self::RefundOnce(_) | Self::ChangeTour(_) => (Sender::Any, Needs::level(6)),
            Self::ChangeSettings(_)
            | Self::BookSeparateTransfer(_)
            | Self::RequestWheelchairSpace(_)
            | Self::JoinRound(_)
            | Self::RecordCardPayment(_) => (Sender::Any, Needs::level(7)),
        }
    }
}
