//! No transfer begins while a date's terms forbid it, no order lacks a name that the door checks, and withheld codes are
//! released neither early nor never: each order that was paid by then is told once.
//!
//! In the simulator, terms are set once, before the first order.

use super::{Checker, Observation, accepted_command, applied_changes};
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, EventRecord, GetPublicStatus, OrderId, PassTerms, PassTransferState, ShardCommand, ShowtimeChange,
    ShowtimeId, Timestamp, TransferPolicy,
};

#[derive(Default)]
pub(super) struct PassTermsKept {
    dates: BTreeMap<ShowtimeId, Date>,
}

#[derive(Default)]
struct Date {
    terms: PassTerms,
    starts_at: Option<Timestamp>,
    /// The orders that were paid while their codes were withheld, and have not been told of the release.
    untold: BTreeSet<OrderId>,
    is_due: bool,
}

impl Date {
    fn is_within(&self, hours: u32, at: Timestamp) -> bool {
        self.starts_at.is_some_and(|start| start.0 <= at.0 + u64::from(hours) * 3_600_000)
    }

    fn event(&mut self, record: &EventRecord, command: Option<&ShardCommand>) -> Result<(), String> {
        self.is_due = self.terms.code_hours.is_none_or(|hours| self.is_within(hours, record.at));
        let allows_transfers = match self.terms.transfers {
            TransferPolicy::Always => true,
            TransferPolicy::FromHours(hours) => self.is_within(hours, record.at),
            _ => false,
        };
        match record.event {
            Event::OrderPlaced { order, .. }
                if self.terms.checks_names && !matches!(command, Some(ShardCommand::PlaceNamedOrder(_))) =>
            {
                return Err(format!("{order} has no name"));
            }
            Event::PassTransferChanged { order, state: PassTransferState::Pending, .. } if !allows_transfers => {
                return Err(format!("a pass of {order} was sent while the terms forbid it"));
            }
            Event::OrderCompleted { order, .. } if !self.is_due => _ = self.untold.insert(order),
            Event::TicketsReleased { order } if !self.is_due => return Err(format!("{order} was released early")),
            Event::TicketsReleased { order } if !self.untold.remove(&order) => {
                return Err(format!("{order} was released although nothing of it was withheld"));
            }
            Event::RefundDue { order, .. } => _ = self.untold.remove(&order),
            _ => {}
        }
        Ok(())
    }
}

impl PassTermsKept {
    fn event(&mut self, record: &EventRecord, command: Option<&ShardCommand>) -> Result<(), String> {
        let Some((id, date)) = record.showtime.and_then(|id| Some((id, self.dates.get_mut(&id)?))) else {
            return Ok(());
        };
        date.event(record, command).map_err(|what| format!("event {} of {id}: {what}", record.sequence))
    }

    fn command(&mut self, reported: &CommandResult) -> Result<(), String> {
        for (id, change) in applied_changes(reported) {
            match *change {
                ShowtimeChange::PassTerms(terms) => self.dates.entry(id).or_default().terms = terms,
                ShowtimeChange::Start(at, _) => {
                    self.dates.get_mut(&id).into_iter().for_each(|it| it.starts_at = Some(at))
                }
                _ => {}
            }
        }
        reported.events.iter().try_for_each(|record| self.event(record, accepted_command(reported)))
    }
}

impl Checker for PassTermsKept {
    fn name(&self) -> &'static str {
        "pass-terms"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| {
            played.due.iter().try_for_each(|record| self.event(record, None))?;
            played.commands.iter().try_for_each(|reported| self.command(reported))
        })
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (id, date) in &self.dates {
            if let Some(order) = date.untold.first().filter(|_| date.is_due) {
                return Err(format!("{order} was never told that its codes have appeared"));
            }
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == id.group()) {
                let Some(status) = replica.ask(GetPublicStatus(*id, Timestamp(0)))? else {
                    return Err(format!("{id} is missing"));
                };
                if status.sale.pass_rules.withholds_codes == date.is_due {
                    return Err(format!("node {node} has {:?} for {id}", status.sale.pass_rules));
                }
            }
        }
        Ok(())
    }
}
