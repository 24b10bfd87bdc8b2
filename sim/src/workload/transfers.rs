//! Buyers who pay by bank transfer: in full or in parts, too little, too much or too late. The organisation refunds
//! them manually.

use super::buyers::Buyer;
use super::closing::due;
use vestibule_engine::{
    AwaitTransfer, BY_TRANSFER, CompareAndSwapMemo, Millis, Money, NoteWithdrawal, OfferTransfer, OrderId, OrderView,
    Outcome, PaymentId, RecordOwnRefund, RecordTransfer, ShardCommand, Timestamp, TransactionKind, TransactionState,
    TransferTerms,
};

/// The engine replaces a future timestamp with its current time.
const NOW: Timestamp = Timestamp(u64::MAX);

impl Buyer {
    pub(super) async fn pay_by_transfer(&mut self, order: &OrderView) {
        let id = order.order;
        let group = order.order.group();
        let total = order.total.amount;
        // A payment deadline of days is too long for a run, so act as if the show begins soon.
        let latest = order.pay_by + Millis(self.dice.within(0..=3_000));
        let terms = self.dice.percent(90).then_some(TransferTerms { days: 1, until: latest + Millis(60_000) });
        self.client.shard(group, ShardCommand::OfferTransfer(OfferTransfer { showtime: order.showtime, terms })).await;
        let request = AwaitTransfer { order: id, user: self.user, latest };
        let Some(Ok(_)) = self.client.shard(group, ShardCommand::AwaitTransfer(request)).await else { return };
        let third = total / 3;
        let parts = [vec![total], vec![third, total - third], vec![third, total], vec![third], vec![total + 100]];
        let mut owed = Vec::new();
        for amount in self.dice.pick(&parts).clone() {
            let pause_max = if self.dice.percent(20) { 5_000 } else { 300 };
            tokio::time::sleep(self.dice.millis(0..=pause_max)).await;
            owed = self.transfer(id, Money { amount, ..order.total }).await;
        }
        for amount in owed {
            let refund = PaymentId(self.dice.number());
            let payment_method = BY_TRANSFER.to_owned();
            let request = RecordOwnRefund { order: id, refund, amount, payment_method, at: NOW, memo: String::new() };
            self.client.shard(group, ShardCommand::RecordOwnRefund(request)).await;
        }
    }

    /// Records one line of a bank statement. Returns the refunds then due for the order.
    pub(super) async fn transfer(&mut self, order: OrderId, amount: Money) -> Vec<Money> {
        let group = order.group();
        let payment = PaymentId(self.dice.number());
        let request =
            RecordTransfer { order, payment, amount, at: NOW, line: payment.to_string(), memo: String::new() };
        let booked = self.client.shard(group, ShardCommand::RecordTransfer(request.clone())).await;
        if self.dice.percent(30) {
            // Simulate importing the statement twice.
            self.client.shard(group, ShardCommand::RecordTransfer(request)).await;
        }
        if self.dice.percent(30) {
            // Neither a memo nor a dispute changes the order.
            let request = CompareAndSwapMemo { order, id: payment, from: String::new(), to: "Ann Byrne".to_owned() };
            self.client.shard(group, ShardCommand::CompareAndSwapMemo(request)).await;
            let id = PaymentId(self.dice.number());
            let kind = TransactionKind::Dispute;
            let state = TransactionState::Pending;
            let request = NoteWithdrawal { order, id, of: payment, kind, state, amount, reference: id.to_string() };
            self.client.shard(group, ShardCommand::NoteWithdrawal(request)).await;
        }
        match booked {
            Some(Ok(Outcome::Ordered { order })) => due(&order),
            _ => Vec::new(),
        }
    }
}
