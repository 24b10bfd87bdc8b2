//! The generation of a pass, which is signed into its entry code.

use super::{StoredLines, line_key};
use crate::shard::Shard;
use crate::{LineId, OrderId, Refusal};

/// The rest of the 16 bits is left for transfers and exchanges.
const SKIPPED_MAX: u16 = 65_000;

impl Shard {
    pub(super) fn generation(&self, id: OrderId, all: &StoredLines, line_id: LineId) -> u16 {
        let returns = all.line(line_id).map_or(0, |line| line.exchanges.saturating_sub(line.is_exchanged.into()));
        let skipped = self.passes.attributes.get(&line_key(id, line_id)).map_or(0, |it| it.skipped_generations.count);
        skipped.saturating_add(1 + u16::from(returns) + all.transfers_of(line_id).count() as u16)
    }

    /// A used pass keeps its code, because a new one would admit a second person.
    pub(in crate::shard) fn renew_link_and_codes(&mut self, id: OrderId) -> Result<crate::Outcome, Refusal> {
        let order = self.order(id)?;
        let mut line_ids: Vec<LineId> = self.lines_of(order).lines.iter().map(|it| it.id).collect();
        line_ids.retain(|&line_id| self.check_unused(order, &[line_id]).is_ok());
        self.check_generations_left(id)?;
        let outcome = self.renew_link(&crate::RenewLink { order: id })?;
        for line_id in line_ids {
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
