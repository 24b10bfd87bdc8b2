//! The commands of earlier levels that the parts of newer commands stand for.

use crate::{
    BlockSeats, BlockView, CancelShowtime, CloseQueue, CountAddresses, CreateOrder, DirectoryCommand, FirstCommand,
    KeepAccessible, OfferTransfer, OrderOption, PlaceNamedOrder, PlacePricedOrder, PlaceReferencedOrder, PutPromoCode,
    SalePatch, SetQueueMessage, SetReturnTerms, SetStart, SetTaxTerms, SetTicketTypes, SetWaitlistTerms, ShardCommand,
    ShowtimeChange, ShowtimeId, SizeArea, UpdateSale,
};

impl FirstCommand {
    /// The command on its own.
    pub fn to_command(&self) -> DirectoryCommand {
        match self.clone() {
            Self::ScheduleShowtime(args) => DirectoryCommand::ScheduleShowtime(args),
            Self::PublishDraft(args) => DirectoryCommand::PublishDraft(args),
            Self::ScheduleAccessible(args) => DirectoryCommand::ScheduleAccessible(args),
            Self::ScheduleOverlapping(args) => DirectoryCommand::ScheduleOverlapping(args),
            Self::MoveShowtime(args) => DirectoryCommand::MoveShowtime(args),
            Self::MoveShowtimeFrom(args) => DirectoryCommand::MoveShowtimeFrom(args),
            Self::PutSetting(args) => DirectoryCommand::PutSetting(args),
            Self::UpdateEvent(args) => DirectoryCommand::UpdateEvent(args),
            Self::UpdateVenue(args) => DirectoryCommand::UpdateVenue(args),
            Self::AmendVenue(args) => DirectoryCommand::AmendVenue(args),
            Self::ChangeProfile(args) => DirectoryCommand::ChangeProfile(args),
            Self::AmendProfile(args) => DirectoryCommand::AmendProfile(args),
            Self::CreateTour(args) => DirectoryCommand::CreateTour(args),
            Self::ScheduleInTour(args) => DirectoryCommand::ScheduleInTour(args),
        }
    }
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
            Self::Prices(prices) => ShardCommand::SetPrices(crate::SetPrices { showtime, prices }),
            Self::Sale(change) => ShardCommand::AmendSale(crate::AmendSale { showtime, expected_digest: None, change }),
            Self::Gate(gate) => ShardCommand::Identity(Box::new(crate::IdentityCommand::SetGate(showtime, gate))),
            Self::SharedCode(code) => {
                ShardCommand::Identity(Box::new(crate::IdentityCommand::SetSharedCode(showtime, code)))
            }
            Self::NoTransfers => ShardCommand::OfferTransfer(OfferTransfer { showtime, terms: None }),
            Self::NoReturns => ShardCommand::SetReturnTerms(SetReturnTerms { showtime, terms: None }),
            Self::NoQueueMessage => ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text: None }),
            Self::Unblock(seats) => ShardCommand::UnblockSeats(crate::UnblockSeats { showtime, seats }),
            Self::LimitedTicketTypes(..)
            | Self::TypeSettings(..)
            | Self::InheritedQuotas(_)
            | Self::ShareCodes(_)
            | Self::FormerSales(_)
            | Self::JoinTour
            | Self::PassTerms(_)
            | Self::Phases(..)
            | Self::EntryWindows(_)
            | Self::SeatMap(..)
            | Self::CorrectedStart(..)
            | Self::RevokeCodes(_)
            | Self::EssentialMessage(..)
            | Self::ResetScans
            | Self::DocumentDetails(_)
            | Self::OwnTaxRate(_)
            | Self::LimitedPromoCode(..) => {
                return None;
            }
        })
    }
}

impl crate::AmendSale {
    /// The command that changes the same settings, but moves no phases. `None` if this one moves none.
    pub(crate) fn without_phases(&self) -> Option<ShardCommand> {
        let crate::SaleAmendment::SettingsAndPhases { patch, accessible_hours, counts_addresses, .. } =
            self.change.clone()
        else {
            return None;
        };
        if self.expected_digest.is_none() && accessible_hours.is_none() && counts_addresses.is_none() {
            return Some(ShardCommand::UpdateSale(UpdateSale { showtime: self.showtime, patch: *patch }));
        }
        let change = crate::SaleAmendment::Settings { patch, accessible_hours, counts_addresses };
        Some(ShardCommand::AmendSale(Self { change, ..self.clone() }))
    }
}

impl crate::JoinRound {
    /// The command that only joins. A retry is recognised by it, because the retry may come from another network.
    pub fn without_signals(&self) -> ShardCommand {
        let &Self { showtime, user, .. } = self;
        match self.credentials.clone() {
            Some(credentials) => ShardCommand::Identity(Box::new(crate::IdentityCommand::Qualify {
                showtime,
                user,
                credentials,
                joins: true,
            })),
            None => ShardCommand::JoinQueue(crate::JoinQueue { showtime, user }),
        }
    }
}

impl CreateOrder {
    /// The command of an earlier level that places the same order, without its language and payment. A retry is
    /// recognised by that command, so that it also replays across an upgrade.
    pub fn placement(&self) -> ShardCommand {
        let order = self.order.clone();
        let mut name = None;
        let mut reference = None;
        let mut priced = None;
        for option in self.options.iter().cloned() {
            match option {
                OrderOption::Name(text) => name = Some(text),
                OrderOption::Reference(text) => reference = Some(text),
                OrderOption::Priced(selection, total) => priced = Some((selection, total)),
                OrderOption::Language(_) | OrderOption::MarketingConsent(_) | OrderOption::CompleteIfFree(_) => {}
            }
        }
        match (priced, reference, name) {
            (Some((selection, expected_total)), reference, name) => {
                ShardCommand::PlacePricedOrder(Box::new(PlacePricedOrder {
                    order,
                    name,
                    reference,
                    selection,
                    expected_total,
                }))
            }
            (None, Some(reference), name) => {
                ShardCommand::PlaceReferencedOrder(Box::new(PlaceReferencedOrder { order, name, reference }))
            }
            (None, None, Some(name)) => ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order, name }),
            (None, None, None) => ShardCommand::PlaceOrder(order),
        }
    }
}
