//! The invariants of order lines.

use super::{StoredLine, StoredLines};
use crate::shard::Shard;
use crate::shard::orders::CAPTURED_MAX;
use crate::{OrderView, PassHolder, PassTransferState, Places, ShowtimeId, TRANSFERS_PER_PASS_MAX};
use std::collections::BTreeMap;

impl Shard {
    pub(crate) fn audit_passes(&self) -> Result<(), String> {
        let mut counts: BTreeMap<u64, (u64, u64)> = BTreeMap::new();
        for (counter, all) in self.passes.lines.iter() {
            let order = self.orders.get(counter).ok_or_else(|| format!("order {counter} has lines and is missing"))?;
            self.audit_lines(order, all).map_err(|reason| format!("the lines of {} {reason}", order.order))?;
            let (arrived, inside) = counts.entry(order.showtime.0).or_default();
            for presence in all.lines.iter().map(|line| self.presence(order, line.id)) {
                *arrived += u64::from(presence.has_arrived);
                *inside += presence.people;
            }
        }
        let passes = &self.passes;
        let ids = passes.attendance.keys().chain(passes.return_terms.keys()).map(|key| key[0]);
        for id in ids.chain(passes.conflicts.keys().map(|key| key[0])).chain(counts.keys().copied()) {
            self.showtime(ShowtimeId(id)).map_err(|_| format!("{} has passes and is missing", ShowtimeId(id)))?;
            let stored = passes.attendance.get(&[id]).map(|it| (it.arrived, it.inside)).unwrap_or_default();
            if stored != counts.get(&id).copied().unwrap_or_default() {
                return Err(format!("the arrivals at {} do not match its passes", ShowtimeId(id)));
            }
        }
        if passes.recipients != passes.index_recipients() {
            return Err("the index of recipients does not match the transfers".into());
        }
        Ok(())
    }

    fn audit_lines(&self, order: &OrderView, all: &StoredLines) -> Result<(), &'static str> {
        let places = |is_void| all.lines.iter().filter(|it| it.is_void == is_void).map(|it| it.id).collect::<Places>();
        let refunded = self.refunded.get(order.order.counter()).cloned().unwrap_or_default();
        if !all.lines.is_sorted_by(|a, b| a.id < b.id) || places(false) != order.places || places(true) != refunded {
            return Err("do not match its places");
        }
        if all.lines.iter().any(|line| line.inside.is_some() && line.check_ins == 0) {
            return Err("have a holder who is inside without a check-in");
        }
        let types = self.pricing.types_of(order.showtime).len();
        let is_valid = |line: &StoredLine| match line.price {
            Some(it) => {
                let are_amounts = [it.price, it.discount].iter().all(|amount| (0..=CAPTURED_MAX).contains(amount));
                are_amounts && usize::from(it.ticket_type.0) <= types && (line.is_void || !line.is_exchanged)
            }
            None => !line.is_exchanged && line.exchanges == 0 && all.promo.is_none(),
        };
        if !all.lines.iter().all(|line| line.price.is_some() == all.is_priced() && is_valid(line)) {
            return Err("have invalid prices");
        }
        let is_kept = |line: &&StoredLine| !line.is_void && line.price.is_some_and(|price| price.is_refunded);
        let kept: Places = all.lines.iter().filter(is_kept).map(|line| line.id).collect();
        if all.is_priced() && kept != self.refunded_but_kept.get(order.order.counter()).cloned().unwrap_or_default() {
            return Err("do not match the places that were refunded but kept");
        }
        if all.transfers.iter().zip(0..).any(|(it, number)| it.number != number || all.line(it.line_id).is_none()) {
            return Err("do not match its transfers");
        }
        for &StoredLine { id: line_id, .. } in &all.lines {
            let mut holder = PassHolder::Buyer;
            let mut is_pending = false;
            for (index, transfer) in all.transfers_of(line_id).enumerate() {
                if transfer.from != holder || is_pending || index >= TRANSFERS_PER_PASS_MAX {
                    return Err("have a transfer that its sender could not make");
                }
                match transfer.state {
                    PassTransferState::Pending => is_pending = true,
                    PassTransferState::Accepted => holder = PassHolder::Recipient(transfer.number),
                    PassTransferState::Cancelled => {}
                }
            }
        }
        Ok(())
    }
}
