//! Every operation of the API, with one file for each tag of the OpenAPI document.
//!
//! An endpoint's name is its operation id in upper snake case: `renameRound` is [`RENAME_ROUND`].

mod accounting;
mod accounts;
mod bank_transfers;
mod blocked_seats;
mod box_office;
mod catalogue;
mod check_in;
mod cluster;
mod corrections;
mod counter;
mod dead_letters;
mod emails;
mod entry_rules;
mod events;
mod exclusions;
mod health;
mod holds;
mod oauth;
mod orders;
mod organisations;
mod pass_transfers;
mod pricing;
mod profiles;
mod providers;
mod queue;
mod queue_control;
mod receipts;
mod reports;
mod returns;
mod rooms;
mod runs;
mod sessions;
mod settings;
mod short_links;
mod showtimes;
mod support;
mod teams;
mod ticket_files;
mod tokens;
mod tours;
mod venues;
mod waitlist;
mod webhooks;

pub use accounting::*;
pub use accounts::*;
pub use bank_transfers::*;
pub use blocked_seats::*;
pub use box_office::*;
pub use catalogue::*;
pub use check_in::*;
pub use cluster::*;
pub use corrections::*;
pub use counter::*;
pub use dead_letters::*;
pub use emails::*;
pub use entry_rules::*;
pub use events::*;
pub use exclusions::*;
pub use health::*;
pub use holds::*;
pub use oauth::*;
pub use orders::*;
pub use organisations::*;
pub use pass_transfers::*;
pub use pricing::*;
pub use profiles::*;
pub use providers::*;
pub use queue::*;
pub use queue_control::*;
pub use receipts::*;
pub use reports::*;
pub use returns::*;
pub use rooms::*;
pub use runs::*;
pub use sessions::*;
pub use settings::*;
pub use short_links::*;
pub use showtimes::*;
pub use support::*;
pub use teams::*;
pub use ticket_files::*;
pub use tokens::*;
pub use tours::*;
pub use venues::*;
pub use waitlist::*;
pub use webhooks::*;

use crate::endpoint::{Endpoint, PathValues, Payload, Spec, Visitor};

/// Passes each endpoint to the visitor, in the order of the OpenAPI document.
pub fn visit(visitor: &mut impl Visitor) {
    catalogue::visit(visitor);
    queue::visit(visitor);
    holds::visit(visitor);
    orders::visit(visitor);
    waitlist::visit(visitor);
    venues::visit(visitor);
    events::visit(visitor);
    showtimes::visit(visitor);
    queue_control::visit(visitor);
    blocked_seats::visit(visitor);
    box_office::visit(visitor);
    reports::visit(visitor);
    corrections::visit(visitor);
    profiles::visit(visitor);
    short_links::visit(visitor);
    pricing::visit(visitor);
    runs::visit(visitor);
    tours::visit(visitor);
    exclusions::visit(visitor);
    support::visit(visitor);
    settings::visit(visitor);
    rooms::visit(visitor);
    pass_transfers::visit(visitor);
    returns::visit(visitor);
    check_in::visit(visitor);
    counter::visit(visitor);
    bank_transfers::visit(visitor);
    accounting::visit(visitor);
    providers::visit(visitor);
    receipts::visit(visitor);
    ticket_files::visit(visitor);
    emails::visit(visitor);
    webhooks::visit(visitor);
    dead_letters::visit(visitor);
    sessions::visit(visitor);
    accounts::visit(visitor);
    teams::visit(visitor);
    oauth::visit(visitor);
    entry_rules::visit(visitor);
    organisations::visit(visitor);
    tokens::visit(visitor);
    cluster::visit(visitor);
    health::visit(visitor);
}

/// The declarations of all endpoints, in the order of the OpenAPI document.
pub fn specs() -> Vec<&'static Spec> {
    let mut specs = Vec::new();
    visit(&mut specs);
    specs
}

impl Visitor for Vec<&'static Spec> {
    fn endpoint<P: PathValues, I: Payload, O: Payload>(&mut self, endpoint: &'static Endpoint<P, I, O>) {
        self.push(endpoint.spec());
    }
}
