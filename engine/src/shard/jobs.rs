//! `ApplyChanges`, `BookStatementLine`, `BookSeparateTransfer` and `FenceBookings`: commands that carry a job's number
//! as a fencing token.

use super::Shard;
use super::payments::transfers::Pairing;
use crate::group_state::Events;
use crate::{
    ApplyChanges, BookStatementLine, Event, FenceBookings, Outcome, QueueState, Refusal, Sale, ShowtimeChange,
    ShowtimeId,
};
use std::collections::BTreeMap;

/// Enough for all blocks and promo codes of a showtime.
const CHANGES_MAX: usize = 20_000;

impl Shard {
    pub(super) fn apply_changes(&mut self, args: &ApplyChanges, events: &mut Events) -> Result<Outcome, Refusal> {
        if args.changes.len() > CHANGES_MAX {
            return Err(Refusal::out_of_bounds("changes", format!("there are more than {CHANGES_MAX}")));
        }
        self.seated_showtime(args.showtime)?;

        let last_jobs = self.attributes.get_or_default(args.showtime).last_jobs.clone();
        let mut refused = Vec::new();
        let mut is_complete = BTreeMap::new();
        for (change, index) in args.changes.iter().zip(0..) {
            if last_jobs.get(&change.kind()) < Some(&args.job) {
                let result = self.apply_change(args.showtime, change, events);
                *is_complete.entry(change.kind()).or_insert(true) &= result.is_ok();
                refused.extend(result.err().map(|refusal| (index, refusal)));
            }
        }
        // A refused change is tried again, so that every run of the job learns of the refusal.
        let complete =
            is_complete.into_iter().filter_map(|(kind, is_complete)| is_complete.then_some((kind, args.job)));
        let attributes = self.attributes.get_or_default(args.showtime);
        if args.job != ApplyChanges::NO_JOB {
            attributes.last_jobs.extend(complete);
        }
        Ok(Outcome::ChangesApplied { refused })
    }

    pub(super) fn apply_change(
        &mut self,
        id: ShowtimeId,
        change: &ShowtimeChange,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        if let (&ShowtimeChange::SaleEnd(at), QueueState::Closed) = (change, self.showtimes[&id].queue.head.state) {
            // `UpdateSale` refuses this, but a closed sale may be reopened. Until then it has no closing deadline.
            let sale = Sale { closes_at: Some(at), ..self.showtimes[&id].sale().clone() };
            sale.validate()?;
            self.showtime_mut(id).set_sale(sale);
            events.push(id, Event::SaleUpdated);
        } else if let Some(command) = change.to_command(id) {
            self.dispatch(&command, events)?;
        }
        match change {
            ShowtimeChange::PromoCode(promo, uses) => self.inherit_promo_uses(id, &promo.code, *uses),
            ShowtimeChange::Replace => {
                self.attributes.get_or_default(id).is_replaced = true;
                if self.state.rules().ends_abandoned_waitlists {
                    self.expire_waiting_entries(id, events);
                }
                self.schedule_step(id);
            }
            ShowtimeChange::LimitedTicketTypes(version, types) => {
                let all = types.iter().map(|(it, limits)| crate::TypeSettings {
                    ticket_type: it.clone(),
                    limits: *limits,
                    is_tier: None,
                });
                self.set_type_settings(id, *version, &Vec::from_iter(all), events)?
            }
            ShowtimeChange::TypeSettings(version, all) => self.set_type_settings(id, *version, all, events)?,
            ShowtimeChange::InheritedQuotas(all) => self.inherit_quotas(id, all, events)?,
            ShowtimeChange::ShareCodes(former) => self.share_codes(id, *former)?,
            ShowtimeChange::FormerSales(sales) => self.add_former_sales(id, sales)?,
            ShowtimeChange::Phases(name, phases) => self.set_phases(id, name, phases, events)?,
            ShowtimeChange::EntryWindows(windows) => self.set_entry_windows(id, windows, events)?,
            ShowtimeChange::SeatMap(venue, version, map) => {
                self.correct_seat_map(id, (*venue, *version), map, events)?
            }
            &ShowtimeChange::CorrectedStart(starts_at, version) => {
                self.store_start(&crate::SetStart { showtime: id, starts_at, version }, false, events)?;
            }
            ShowtimeChange::RevokeCodes(channel) => self.revoke_channel_codes(id, channel, events)?,
            ShowtimeChange::EssentialMessage(subject, text) => {
                let index = self.notifications.messages_of(id).count() as u32;
                self.write_to_holders(&crate::WriteToHolders {
                    showtime: id,
                    subject: subject.clone(),
                    text: text.clone(),
                })?;
                self.attributes.get_or_default(id).options.essential_messages.insert(index);
            }
            ShowtimeChange::ResetScans => self.reset_scans(id),
            ShowtimeChange::JoinTour => self.join_tour(id, events),
            &ShowtimeChange::PassTerms(terms) => self.set_pass_terms(id, terms, events)?,
            ShowtimeChange::DocumentDetails(details) => self.set_document_details(id, details)?,
            ShowtimeChange::OwnTaxRate(own) => self.set_own_tax_rate(id, own.as_ref())?,
            ShowtimeChange::LimitedPromoCode(promo, limits) => {
                self.put_limited_promo_code(id, promo, limits, events)?
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn book_statement_line(
        &mut self,
        args: &BookStatementLine,
        pairing: Pairing,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        if let Some(&fence) = self.booking_fences.get(&args.organisation).filter(|fence| args.job <= **fence) {
            return Err(Refusal::VersionMismatch { expected: args.job, actual: fence });
        }

        self.record_transfer(&args.transfer, pairing, events)
    }

    pub(super) fn fence_bookings(&mut self, args: &FenceBookings) -> Outcome {
        let fence = self.booking_fences.get_or_default(args.organisation);
        *fence = args.job.max(*fence);
        Outcome::Done
    }
}
