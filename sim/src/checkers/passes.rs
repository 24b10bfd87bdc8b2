//! Pass invariants, recomputed from the log. A pass admits one person at a time, and only by its newest code. A
//! refunded pass admits nobody. A pass that has admitted somebody is neither returned nor transferred, and its buyer
//! cannot return a pass that was given away. The same holds for exchanges and voided sales.

use super::{Checker, Observation, refunded_in_tour, taken_back};
use crate::history::Ask;
use crate::order_query::GetOrder;
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    CheckIn, Event, LineId, OrderId, Outcome, PassTransferState, RefundPasses, ReturnPasses, Scan, ScanAction,
    ScanVerdict, ShardCommand, order_part,
};

#[derive(Debug, Default)]
struct Pass {
    /// How often the code was replaced: by a transfer, or because an exchanged seat returned to its order.
    renewals: u16,
    is_pending: bool,
    is_given_away: bool,
    is_void: bool,
    is_inside: bool,
    /// Check-ins that were not undone.
    check_ins: u32,
    /// The nonces of all recorded check-ins.
    nonces: BTreeSet<u64>,
    latest_nonce: u64,
    undone: BTreeSet<u64>,
    /// The nonces of offline check-ins that would have been refused.
    conflicts: BTreeSet<u64>,
    has_offline_scan: bool,
    /// Whether a check-out or an undo was sent.
    has_exit: bool,
}

impl Pass {
    /// Whether presence depends on the times of the scans. The comparison with the model checks it for such a pass.
    const fn is_reordered(&self) -> bool {
        self.has_offline_scan && self.has_exit
    }

    /// Whether the log agrees about who is inside. That can be a guest whom an offline door admitted wrongly.
    fn allows(&self, inside: Option<&CheckIn>) -> bool {
        self.is_reordered()
            || inside.is_some() == self.is_inside
            || inside.is_some_and(|check_in| self.conflicts.contains(&check_in.nonce))
    }

    /// Whether the buyer still has the pass, unused.
    fn is_returnable(&self) -> bool {
        (self.is_reordered() || self.check_ins == 0 && self.conflicts.is_empty())
            && !(self.is_pending || self.is_given_away || self.is_void)
    }

    fn record(&mut self, scan: &Scan) -> Result<(), &'static str> {
        if self.is_reordered() && scan.action != ScanAction::In {
            return Ok(());
        }
        if scan.generation.is_some_and(|generation| generation != self.renewals + 1) || self.is_pending {
            return Err("a code that is not the newest was accepted");
        }
        match scan.action {
            ScanAction::In if self.is_void => return Err("a refunded pass was admitted"),
            ScanAction::In if self.is_inside && !self.is_reordered() => return Err("a second person was admitted"),
            ScanAction::In if !self.nonces.insert(scan.nonce) => return Err("a repeated scan was recorded again"),
            ScanAction::In => {
                self.check_ins += 1;
                self.latest_nonce = scan.nonce;
            }
            _ if !self.is_inside => return Err("a check-in that does not exist was ended"),
            ScanAction::Undo(_) => {
                self.check_ins -= 1;
                self.undone.insert(self.latest_nonce);
            }
            ScanAction::Out => {}
        }
        self.is_inside = scan.action == ScanAction::In;
        Ok(())
    }
}

/// Checks that a pass admits one person, by its newest code, and is not both used and returned.
#[derive(Default)]
pub struct Passes {
    passes: BTreeMap<(OrderId, LineId), Pass>,
}

impl Passes {
    fn command(&mut self, reported: &CommandResult) -> Result<(), String> {
        let (Ask::Shard(command), Ok(outcome)) = (&reported.ask, &reported.reply.result) else { return Ok(()) };
        if reported.reply.replayed {
            return Ok(());
        }
        let scans = if let ShardCommand::RecordScans(request) = &**command { &request.scans[..] } else { &[] };
        for scan in scans {
            let pass = self.passes.entry((scan.order, scan.line_id)).or_default();
            pass.has_offline_scan |= scan.offline_at.is_some();
            pass.has_exit |= scan.action != ScanAction::In;
        }
        for record in &reported.events {
            self.event(&record.event, scans).map_err(|what| format!("event {}: {what}", record.sequence))?;
        }
        match (&**command, outcome) {
            (_, Outcome::Scanned { results }) => {
                for (scan, result) in scans.iter().zip(results) {
                    let pass = self.passes.entry((scan.order, scan.line_id)).or_default();
                    pass.conflicts.retain(|nonce| scan.action != ScanAction::Undo(Some(*nonce)));
                    let is_in_effect = pass.nonces.contains(&scan.nonce) && !pass.undone.contains(&scan.nonce);
                    if scan.action == ScanAction::In
                        && !pass.is_reordered()
                        && (result.verdict == ScanVerdict::Valid) != is_in_effect
                    {
                        return Err(format!("the verdict {:?} on {scan:?} contradicts the log", result.verdict));
                    }
                }
            }
            (ShardCommand::ReturnPasses(ReturnPasses { order, line_ids, .. }), _)
            | (ShardCommand::RefundPasses(RefundPasses { order, line_ids, .. }), _) => {
                self.void(*order, line_ids.clone())
            }
            (command, _) => {
                if let Some((order, Some(seats))) = taken_back(command) {
                    self.void(order, seats.into_iter().map(LineId::seat).collect());
                }
            }
        }
        Ok(())
    }

    fn void(&mut self, order: OrderId, line_ids: Vec<LineId>) {
        line_ids.into_iter().for_each(|line_id| self.passes.entry((order, line_id)).or_default().is_void = true);
    }

    fn event(&mut self, event: &Event, scans: &[Scan]) -> Result<(), &'static str> {
        match event {
            Event::PassScanned { order, line_id, verdict: ScanVerdict::Valid, scan, .. } => {
                let scan = scans.iter().find(|it| it.nonce == scan.nonce).ok_or("no door sent this scan")?;
                self.passes.entry((*order, *line_id)).or_default().record(scan)?;
            }
            Event::PassScanned { order, line_id, scan, .. } => {
                self.passes.entry((*order, *line_id)).or_default().conflicts.insert(scan.nonce);
            }
            &Event::PassTransferChanged { order, line_id, state, .. } => {
                let pass = self.passes.entry((order, line_id)).or_default();
                let is_sent = state == PassTransferState::Pending;
                if is_sent == pass.is_pending {
                    return Err("a pass was sent twice at once, or its transfer ended twice");
                }
                if is_sent && (pass.check_ins > 0 && !pass.is_reordered() || pass.is_void) {
                    return Err("a used or refunded pass was transferred");
                }
                pass.is_pending = is_sent;
                pass.renewals += u16::from(is_sent);
                pass.is_given_away |= state == PassTransferState::Accepted;
            }
            Event::PassesReturned { order, line_ids, .. } | Event::SeatsExchanged { order, voided: line_ids, .. }
                if !line_ids
                    .iter()
                    .filter_map(|line_id| self.passes.get(&(*order, *line_id)))
                    .all(Pass::is_returnable) =>
            {
                return Err("a used, transferred or refunded pass was returned or exchanged");
            }
            Event::SeatsExchanged { order, voided, added, .. } => {
                self.void(*order, voided.clone());
                for &line_id in added {
                    let pass = self.passes.entry((*order, line_id)).or_default();
                    pass.renewals += u16::from(std::mem::take(&mut pass.is_void));
                }
            }
            &Event::SaleVoided { order } => {
                let all = self.passes.range((order, LineId(0))..=(order, LineId(u32::MAX)));
                if !all.map(|(_, pass)| pass).all(Pass::is_returnable) {
                    return Err("a sale with a used, transferred or refunded pass was voided");
                }
            }
            _ => {}
        }
        Ok(())
    }
}

impl Checker for Passes {
    fn name(&self) -> &'static str {
        "passes"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            // An exclusion refunds passes without a command.
            for record in played.due.iter().filter(|record| refunded_in_tour(record).is_some()) {
                if let Event::PassesVoided { order, line_ids, .. } = &record.event {
                    self.void(*order, line_ids.clone());
                }
            }
            played.commands.iter().try_for_each(|reported| self.command(reported))?;
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for ((node, group), replica) in &last.replicas {
            for (&(order, line_id), pass) in self.passes.iter().filter(|((order, _), _)| order.group() == *group) {
                let Some(all) = replica.ask(GetOrder(order, order_part::Lines))? else {
                    return Err(format!("node {node}: {order} has no lines"));
                };
                let stored = all.lines.iter().find(|line| line.line_id == line_id);
                if stored.is_some_and(|it| it.generation != pass.renewals + 1 || !pass.allows(it.inside.as_ref())) {
                    return Err(format!("node {node}: {stored:?} of {order} differs from the log: {pass:?}"));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{PRICE, Stage, joined};
    use super::*;
    use vestibule_engine::{
        AcceptPassTransfer, LanguageCode, PassHolder, RecordScans, ReturnTerms, SeatId, SetReturnTerms, Timestamp,
        TransferPass, UserId,
    };

    const LINE_ID: LineId = LineId::seat(SeatId(0));

    /// What the checker sees when these commands follow the sale of one seat.
    fn after_sale(commands: impl Fn(&Stage, OrderId) -> Vec<ShardCommand>) -> Observation {
        let mut stage = Stage::without_queue();
        stage.open();
        stage.hold(UserId(7), &[SeatId(0)]);
        stage.place(UserId(7), 1);
        stage.pay(1, 1, PRICE.amount);
        let terms = Some(ReturnTerms { until: Timestamp(u64::MAX), only_with_waitlist: false });
        stage.run(ShardCommand::SetReturnTerms(SetReturnTerms { showtime: stage.showtime(), terms }));
        let commands = commands(&stage, OrderId::new(stage.group(), 1));
        joined(commands.into_iter().map(|command| stage.run(command)))
    }

    fn scan(stage: &Stage, order: OrderId, nonce: u64) -> ShardCommand {
        let scan =
            Scan { order, line_id: LINE_ID, generation: Some(1), action: ScanAction::In, nonce, offline_at: None };
        ShardCommand::RecordScans(RecordScans { showtime: stage.showtime(), door: "North".into(), scans: vec![scan] })
    }

    /// Each history is valid alone. Joined, they show an engine that overlooked the first.
    #[test]
    fn overlooked_transfers_scans_and_returns_are_noticed() {
        let transferred = after_sale(|_, order| {
            vec![
                ShardCommand::TransferPass(TransferPass {
                    order,
                    line_id: LINE_ID,
                    from: PassHolder::Buyer,
                    email: "bob@example.org".into(),
                    language: LanguageCode::USUAL,
                }),
                ShardCommand::AcceptPassTransfer(AcceptPassTransfer { order, transfer: 0 }),
            ]
        });
        let scanned = |nonce| after_sale(|stage, order| vec![scan(stage, order, nonce), scan(stage, order, nonce)]);
        let returned = after_sale(|_, order| {
            vec![ShardCommand::ReturnPasses(ReturnPasses { order, user: UserId(7), line_ids: vec![LINE_ID] })]
        });
        for (first, second, wanted) in [
            (&transferred, &scanned(1), "not the newest"),
            (&scanned(1), &returned, "was returned"),
            (&transferred, &returned, "was returned"),
            (&returned, &scanned(1), "a refunded pass was admitted"),
            (&scanned(1), &scanned(2), "a second person"),
            (&scanned(1), &transferred, "was transferred"),
        ] {
            let mut checker = Passes::default();
            checker.observe(first).expect("one history is valid");
            let violation = checker.observe(second).expect_err(wanted);
            assert!(violation.contains(wanted), "{violation}");
        }
    }
}
