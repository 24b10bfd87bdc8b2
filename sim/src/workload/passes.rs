//! What buyers and doors do with paid passes: scan, transfer, take back and return them, often at the same time.

use super::buyers::Buyer;
use crate::order_query::GetOrder;
use vestibule_engine::{
    AcceptPassTransfer, CancelPassTransfer, LanguageCode, OrderLine, OrderView, Outcome, PassHolder, RecordScans,
    RefundPasses, ReturnPasses, ReturnTerms, Scan, ScanAction, SetReturnTerms, ShardCommand, Timestamp, TransferPass,
    order_part,
};

impl Buyer {
    /// Uses one pass of a completed order. Refunds that become due are paid when the run closes.
    pub(super) async fn use_pass(&mut self, order: &OrderView) {
        let id = order.order;
        let group = order.order.group();
        let Some(Some(all)) = self.client.query(GetOrder(id, order_part::Lines), true).await else {
            return;
        };
        let line = self.dice.pick(&all.lines).clone();
        if all.returns.is_none() {
            let terms = Some(ReturnTerms { until: Timestamp(u64::MAX), only_with_waitlist: false });
            let request = SetReturnTerms { showtime: order.showtime, terms };
            self.client.shard(group, ShardCommand::SetReturnTerms(request)).await;
        }
        let line_ids = vec![line.line_id];
        let give_back =
            ShardCommand::ReturnPasses(ReturnPasses { order: id, user: order.user, line_ids: line_ids.clone() });
        let refund = ShardCommand::RefundPasses(RefundPasses { order: id, line_ids, reason: "ill".to_owned() });
        let scan = self.scan(order, &line, ScanAction::In);
        let rival = match self.dice.within(0..=9) {
            0..=3 => return self.transfer_pass(order, &line).await,
            4..=6 => give_back.clone(),
            7 => refund,
            _ => self.scan(order, &line, ScanAction::In),
        };
        self.race(order, scan.clone(), rival).await;
        let action = *self.dice.pick(&[ScanAction::In, ScanAction::Out, ScanAction::Undo(None)]);
        let next = self.scan(order, &line, action);
        self.client.shard(group, next).await;
        // A door that missed the verdict repeats its scan under a new request id.
        let last = if self.dice.percent(50) { scan } else { give_back };
        self.client.shard(group, last).await;
    }

    /// Sends a pass, takes it back while the recipient accepts, and scans the old and the new code.
    async fn transfer_pass(&mut self, order: &OrderView, line: &OrderLine) {
        let id = order.order;
        let group = order.order.group();
        let from = PassHolder::Buyer;
        let email = "friend@example.org".to_owned();
        let language = LanguageCode::USUAL;
        let request =
            ShardCommand::TransferPass(TransferPass { order: id, line_id: line.line_id, from, email, language });
        let Some(Ok(Outcome::PassTransfer { transfer })) = self.client.shard(group, request).await else { return };
        let transfer = transfer.number;
        let accept = ShardCommand::AcceptPassTransfer(AcceptPassTransfer { order: id, transfer });
        let cancel = ShardCommand::CancelPassTransfer(CancelPassTransfer { order: id, transfer, by: from });
        self.race(order, accept, cancel).await;
        let mut renewed = line.clone();
        renewed.generation += 1;
        let old = self.scan(order, line, ScanAction::In);
        let new = self.scan(order, &renewed, ScanAction::In);
        self.race(order, old, new).await;
    }

    /// Sends two commands at once, in random order.
    async fn race(&mut self, order: &OrderView, one: ShardCommand, other: ShardCommand) {
        let (first, second) = if self.dice.percent(50) { (one, other) } else { (other, one) };
        let group = order.order.group();
        futures::join!(self.client.shard(group, first), self.client.shard(group, second));
    }

    fn scan(&mut self, order: &OrderView, line: &OrderLine, action: ScanAction) -> ShardCommand {
        let generation = Some(line.generation);
        let nonce = self.dice.number();
        let offline_at = self.dice.percent(25).then_some(order.placed_at);
        let scans = vec![Scan { order: order.order, line_id: line.line_id, generation, action, nonce, offline_at }];
        let door = (*self.dice.pick(&["North", "South", "East"])).to_owned();
        ShardCommand::RecordScans(RecordScans { showtime: order.showtime, door, scans })
    }
}
