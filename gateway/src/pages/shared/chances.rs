//! A queue's supply and a waiting buyer's chances, as pages show them. Scripts show later changes from the status.

use super::tour::{later_round, shortage_word};
use crate::cache::Status;
use vestibule_engine::{Chance, QueueState, TicketState, TicketView};
use vestibule_web::views::{self, ChancesView, SupplyView};

pub(crate) fn supply_view(status: &Status) -> SupplyView {
    let supply = &status.sale.supply;
    // Only a tour takes requests before its queue has opened.
    let is_open = status.tour().is_some() || matches!(status.view.state, QueueState::Open | QueueState::Paused);
    SupplyView {
        shortage: shortage_word(supply),
        takes_wheelchair_requests: is_open && supply.reserved > 0 && later_round(status).is_none(),
    }
}

/// `None` unless the ticket waits in a queue that sells seats.
pub(crate) fn chances_view(status: &Status, ticket: &TicketView) -> Option<ChancesView> {
    if ticket.state != TicketState::Waiting {
        return None;
    }
    let chance = match status.sale.chances?.of(ticket.place?) {
        Chance::Likely => views::Chance::Likely,
        Chance::Uncertain => views::Chance::Uncertain,
        Chance::TooEarly => views::Chance::TooEarly,
        Chance::VeryUnlikely => views::Chance::VeryUnlikely,
    };
    // A ballot's open tickets may all be promised to its invited winners.
    let tickets = if status.ballot().is_some() { 0 } else { status.sale.supply.open };
    Some(ChancesView { chance, tickets })
}
