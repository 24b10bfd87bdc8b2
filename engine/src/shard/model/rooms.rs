//! Model of the runs of rooms and of rehearsals, and of their purge.

use super::validation::bounds;
use super::{Model, ModelShowtime};
use crate::*;

#[derive(Debug, Clone)]
pub(super) struct ModelRun {
    organisation: OrganisationId,
    pub(super) idle_timeout: Option<Millis>,
    pub(super) purge_at: Timestamp,
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_rooms(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            ShardCommand::PutRoomRun(args) => {
                if args.idle_timeout.is_some_and(|timeout| timeout.0 < 60_000 || timeout.0 > 3_600_000) {
                    return Err(bounds("idleSeconds", "must be 60 to 3600"));
                }
                args.sale.validate_for_room()?;
                if args.purge_at <= self.now {
                    return Err(bounds("closesAt", "the run has ended"));
                }
                self.put_run(&args.as_showtime(), args.idle_timeout, args.purge_at)?;
            }
            ShardCommand::PutRehearsal(args) => {
                if args.showtime.counter() < 1 << 47 {
                    return Err(bounds("showtimeId", "it is not the id of a rehearsal"));
                }
                if args.purge_after.0 == 0 || args.purge_after.0 > 3_600_000 {
                    return Err(bounds("purgeAfter", "must be more than 0 and at most one hour"));
                }
                self.put_run(&args.as_showtime(), Some(Millis(60_000)), self.now + args.purge_after)?;
                self.join_tour(args.showtime);
            }
            ShardCommand::PurgeShowtime(args) => {
                self.show(args.showtime)?;
                self.runs.get(&args.showtime).ok_or(Refusal::InUse)?;
                self.purge_batch(args.showtime);
            }
            _ => return Ok(None),
        }
        Ok(Some(Outcome::Done))
    }

    fn put_run(&mut self, args: &CreateShowtime, idle_timeout: Option<Millis>, at: Timestamp) -> Result<(), Refusal> {
        if !self.shows.contains_key(&args.showtime) {
            self.create_beside(self.runs.len(), args)?;
        } else if self.runs.get(&args.showtime).is_none_or(|run| run.organisation != args.organisation) {
            return Err(Refusal::AlreadyExists);
        }
        self.runs.insert(args.showtime, ModelRun { organisation: args.organisation, idle_timeout, purge_at: at });
        Ok(())
    }

    pub(super) fn seated_show(&self, id: ShowtimeId) -> Result<&ModelShowtime, Refusal> {
        if id.is_round() { Err(Refusal::NoSuchShowtime) } else { self.permanent_show(id) }
    }

    pub(super) fn permanent_show(&self, id: ShowtimeId) -> Result<&ModelShowtime, Refusal> {
        if self.runs.contains_key(&id) { Err(Refusal::NoSuchShowtime) } else { self.show(id) }
    }

    /// Deletes a showtime's newest order, or else its oldest hold.
    fn delete_one(&mut self, id: ShowtimeId) {
        let Some(index) = self.orders.iter().rposition(|order| order.showtime == id) else {
            let hold = self.holds.iter().find(|(_, hold)| hold.showtime == id).map(|(&hold, _)| hold);
            return hold.into_iter().for_each(|hold| drop(self.end_hold(hold)));
        };
        let OrderView { order, hold, state, .. } = self.orders[index];
        if state == OrderState::PendingPayment {
            self.end_hold(hold);
        }
        self.orders.remove(index);
        self.pending_payments.remove(&order);
        self.due_refunds.remove(&order);
        self.payment_history.remove(&order);
        self.reminders.remove(&order);
        self.shop_data.remove(&order);
        self.review.cards.remove(&order);
        self.passes.transfers.remove(&order);
        self.counter.entries.retain(|entry| entry.order != order);
    }

    pub(super) fn purge_batch(&mut self, id: ShowtimeId) {
        for _ in 0..self.bounds.purged_orders_per_step {
            self.delete_one(id);
        }
        if self.orders.iter().any(|it| it.showtime == id) || self.holds.values().any(|it| it.showtime == id) {
            self.runs.get_mut(&id).unwrap().purge_at = self.now + Millis(20);
            return;
        }
        let unfinished = self.purges.remove(&id).map(|(_, left)| left);
        let tickets = unfinished.or(self.shows.remove(&id).map(|show| show.tickets.len())).unwrap();
        self.runs.remove(&id);
        self.transfers.remove(&id);
        self.identity.purges.retain(|(showtime, _)| *showtime != id);
        let left = tickets.saturating_sub(self.bounds.purged_pages_per_step * 1_024);
        if left > 0 {
            self.purges.insert(id, (self.now + Millis(20), left));
        }
    }
}
