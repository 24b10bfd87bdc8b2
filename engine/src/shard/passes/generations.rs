//! The generation of a pass, which is signed into its entry code.

use super::{StoredLine, StoredLines, line_key};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{
    ERASED_ADDRESS, LineId, OrderId, OrderState, OrderView, Outcome, Refusal, RenewLink, ResendTickets, Transaction,
};

/// The rest of the 16 bits is left for transfers and exchanges.
const SKIPPED_MAX: u16 = 65_000;

impl Shard {
    pub(super) fn generation(&self, id: OrderId, all: &StoredLines, line_id: LineId) -> u16 {
        let returns = all.line(line_id).map_or(0, |line| line.exchanges.saturating_sub(line.is_exchanged.into()));
        let skipped = self.passes.attributes.get(&line_key(id, line_id)).map_or(0, |it| it.skipped_generations.count);
        skipped.saturating_add(1 + u16::from(returns) + all.transfers_of(line_id).count() as u16)
    }

    /// Replaces an order's link and entry codes, and emails the new tickets.
    pub(in crate::shard) fn reissue_tickets(&mut self, id: OrderId, events: &mut Events) -> Result<Outcome, Refusal> {
        let outcome = self.renew_link_and_codes(id, events)?;
        let order = self.order(id)?;
        let has_email = order.state == OrderState::Completed || self.is_emailed_while_unpaid(order);
        if self.state.rules().reissues_tickets && has_email && order.email != ERASED_ADDRESS {
            self.resend_tickets(&ResendTickets { order: id }, events)?;
        }
        Ok(outcome)
    }

    /// The lines whose codes only the buyer has. A used pass keeps its code, because a new one would admit a second person.
    fn reissuable_lines(&self, order: &OrderView) -> Vec<LineId> {
        let all = self.lines_of(order);
        // An order whose transfer was reversed has had codes, which work again once it is paid.
        let had_codes = self.state.rules().reissues_tickets
            && self.transactions.of(order.order).is_some_and(|it| it.transactions.iter().any(Transaction::is_reversed));
        let is_reissuable = |line: &&StoredLine| match order.state {
            OrderState::Completed => self.check_unused(order, &[line.id]).is_ok(),
            _ => {
                had_codes
                    && !line.is_void
                    && all.live_transfers(line.id).next().is_none()
                    && !self.presence(order, line.id).is_used
            }
        };
        all.lines.iter().filter(is_reissuable).map(|line| line.id).collect()
    }

    /// Whether a guest has come in with one of an order's passes.
    pub(in crate::shard) fn has_used_pass(&self, order: &OrderView) -> bool {
        self.lines_of(order).lines.iter().any(|line| !line.is_void && self.presence(order, line.id).is_used)
    }

    /// Whether any of an order's codes was replaced without a transfer or an exchange.
    pub(in crate::shard) fn has_reissued_codes(&self, id: OrderId) -> bool {
        self.passes.attributes.with_prefix(&[id.counter()]).any(|(_, it)| it.skipped_generations.count > 0)
    }

    pub(in crate::shard) fn renew_link_and_codes(
        &mut self,
        id: OrderId,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        self.order(id)?;
        self.check_generations_left(id)?;
        let outcome = self.renew_link(&RenewLink { order: id })?;
        if self.state.rules().reissues_tickets {
            // Anybody who had the old link may have sent a pass to themselves.
            self.cancel_buyers_transfers(id, events);
        }
        for line_id in self.reissuable_lines(self.order(id)?) {
            self.lines_mut(id);
            self.skip_lost_generations(id, line_id);
            self.passes.attributes.get_or_default(line_key(id, line_id)).skipped_generations.count += 1;
        }
        self.mark_changed(id);
        Ok(outcome)
    }

    /// Refuses a new code for an order that has a line without room for another jump.
    pub(in crate::shard) fn check_generations_left(&self, id: OrderId) -> Result<(), Refusal> {
        let Some(epoch) = self.restore_epoch() else { return Ok(()) };
        let mut lines = self.passes.attributes.with_prefix(&[id.counter()]).map(|(_, it)| it.skipped_generations);
        match lines.any(|skipped| {
            skipped.epoch != epoch.since && skipped.count.saturating_add(epoch.generation_jump) > SKIPPED_MAX
        }) {
            true => Err(Refusal::AtCapacity { what: "entry codes of the order".into() }),
            false => Ok(()),
        }
    }

    /// Call this when a line gets a new code. The first one after a restore skips the generations that may have been
    /// issued after the backup.
    pub(in crate::shard) fn skip_lost_generations(&mut self, id: OrderId, line_id: LineId) {
        self.begin_restore_epoch();
        if let Some(epoch) = self.restore_epoch().filter(|epoch| id.counter() <= epoch.last_order) {
            let skipped = &mut self.passes.attributes.get_or_default(line_key(id, line_id)).skipped_generations;
            if skipped.epoch != epoch.since {
                skipped.epoch = epoch.since;
                skipped.count = skipped.count.saturating_add(epoch.generation_jump);
            }
        }
    }
}
