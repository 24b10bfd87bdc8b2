//! `TransferPass`, `AcceptPassTransfer` and `CancelPassTransfer`. The order, its money and its purchase limit stay with
//! the buyer.

use super::{Passes, StoredLines};
use crate::group_state::Events;
use crate::protocol::validation::check_email;
use crate::shard::Shard;
use crate::shard::notifications::check_language;
use crate::{
    AcceptPassTransfer, CancelPassTransfer, ERASED_ADDRESS, Event, ExactAddress, LineId, News, OrderId, OrderState,
    OrderView, Outcome, PassHolder, PassRefusal, PassTransfer, PassTransferState, ReceivedTransfer, Refusal,
    TRANSFERS_PER_PASS_MAX, TransferPass,
};
use std::collections::BTreeSet;

impl Passes {
    pub(super) fn index_recipients(&self) -> BTreeSet<(u128, u64)> {
        let transfers = self.lines.iter().flat_map(|(counter, all)| all.transfers.iter().map(move |it| (it, counter)));
        let named = transfers.filter(|(transfer, _)| transfer.email != ERASED_ADDRESS);
        named.map(|(transfer, counter)| (ExactAddress::of(&transfer.email).0, counter)).collect()
    }
}

impl Shard {
    /// Checks that a pass is valid.
    fn check_valid(&self, order: &OrderView, all: &StoredLines, line_id: LineId) -> Result<(), PassRefusal> {
        let line = all.line(line_id).ok_or(PassRefusal::NotFound)?;
        let is_cancelled = self.showtimes[&order.showtime].require_not_cancelled().is_err();
        if line.is_void || order.state != OrderState::Completed || is_cancelled {
            return Err(PassRefusal::NotValid);
        }
        Ok(())
    }

    /// Checks that this person may give a pass away.
    pub(super) fn check_disposable(
        &self,
        order: &OrderView,
        all: &StoredLines,
        line_id: LineId,
        by: PassHolder,
    ) -> Result<(), PassRefusal> {
        self.check_valid(order, all, line_id)?;
        match () {
            () if all.holder(line_id) != by => Err(PassRefusal::NotHolder),
            () if all.latest(line_id, PassTransferState::Pending).is_some() => Err(PassRefusal::TransferPending),
            () if self.presence(order, line_id).is_used => Err(PassRefusal::Used),
            () => Ok(()),
        }
    }

    /// The passes of a barred buyer stay where they are. The sender or recipient may be innocent, and is not told why.
    fn check_buyer_not_barred(&self, order: &OrderView) -> Result<(), PassRefusal> {
        if self.is_barred_from(order.showtime, order.user) { Err(PassRefusal::TransfersNotAllowed) } else { Ok(()) }
    }

    pub(crate) fn transfer_pass(&mut self, args: &TransferPass, events: &mut Events) -> Result<Outcome, Refusal> {
        check_email(&args.email)?;
        check_language(args.language)?;
        let order = self.order(args.order)?;
        let all = self.lines_of(order);
        self.check_disposable(order, &all, args.line_id, args.from)?;
        self.check_buyer_not_barred(order)?;
        if !self.pass_rules(order.showtime).allows_transfers(self.state.now) {
            return Err(PassRefusal::TransfersNotAllowed.into());
        }
        if all.transfers_of(args.line_id).count() >= TRANSFERS_PER_PASS_MAX {
            return Err(PassRefusal::TooManyTransfers.into());
        }
        self.check_generations_left(args.order)?;

        let number = all.transfers.len() as u32;
        let state = PassTransferState::Pending;
        let sent_at = self.state.now;
        let TransferPass { line_id, from, language, .. } = *args;
        let transfer = PassTransfer {
            number,
            line_id,
            from,
            email: args.email.clone(),
            language,
            state,
            sent_at,
            changed_at: sent_at,
        };
        self.lines_mut(args.order).transfers.push(transfer);
        if args.email != ERASED_ADDRESS {
            self.passes.recipients.insert((ExactAddress::of(&args.email).0, args.order.counter()));
        }
        Ok(self.set_transfer_state(args.order, number, state, events))
    }

    pub(crate) fn accept_pass_transfer(
        &mut self,
        args: &AcceptPassTransfer,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let order = self.order(args.order)?;
        let all = self.lines_of(order);
        let transfer = all.transfers.get(args.transfer as usize).ok_or(PassRefusal::NotFound)?;
        match transfer.state {
            PassTransferState::Accepted => return Ok(Outcome::PassTransfer { transfer: Box::new(transfer.clone()) }),
            PassTransferState::Cancelled => return Err(PassRefusal::TransferCancelled.into()),
            PassTransferState::Pending => self.check_valid(order, &all, transfer.line_id)?,
        }
        self.check_buyer_not_barred(order)?;
        self.check_generations_left(args.order)?;

        Ok(self.set_transfer_state(args.order, args.transfer, PassTransferState::Accepted, events))
    }

    pub(crate) fn cancel_pass_transfer(
        &mut self,
        args: &CancelPassTransfer,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let all = self.lines_of(self.order(args.order)?);
        let transfer = all.transfers.get(args.transfer as usize).filter(|transfer| transfer.from == args.by);
        let transfer = transfer.ok_or(PassRefusal::NotFound)?;
        match transfer.state {
            PassTransferState::Cancelled => Ok(Outcome::PassTransfer { transfer: Box::new(transfer.clone()) }),
            PassTransferState::Accepted => Err(PassRefusal::TransferAccepted.into()),
            PassTransferState::Pending => {
                self.check_generations_left(args.order)?;
                Ok(self.set_transfer_state(args.order, args.transfer, PassTransferState::Cancelled, events))
            }
        }
    }

    /// Takes back the passes that an order's buyer has sent, and that nobody has accepted.
    pub(super) fn cancel_buyers_transfers(&mut self, id: OrderId, events: &mut Events) {
        let Some(all) = self.passes.lines.get(id.counter()) else { return };
        let is_open = |transfer: &&PassTransfer| {
            transfer.state == PassTransferState::Pending
                && transfer.from == PassHolder::Buyer
                && all.line(transfer.line_id).is_some_and(|line| !line.is_void)
        };
        let numbers: Vec<u32> = all.transfers.iter().filter(is_open).map(|transfer| transfer.number).collect();
        for number in numbers {
            self.set_transfer_state(id, number, PassTransferState::Cancelled, events);
        }
    }

    fn set_transfer_state(
        &mut self,
        id: OrderId,
        number: u32,
        state: PassTransferState,
        events: &mut Events,
    ) -> Outcome {
        let showtime = self.order(id).expect("the caller found the order").showtime;
        // The end of a transfer reveals its code, which another ending may have revealed before a restore.
        let now = self.state.now;
        let line_id = self.lines_mut(id).transfers[number as usize].line_id;
        self.skip_lost_generations(id, line_id);
        let transfer = &mut self.lines_mut(id).transfers[number as usize];
        transfer.state = state;
        transfer.changed_at = now;
        events.push(
            showtime,
            Event::PassTransferChanged { order: id, line_id: transfer.line_id, transfer: number, state },
        );
        Outcome::PassTransfer { transfer: Box::new(transfer.clone()) }
    }

    /// Passes an announcement on to the recipients of an order's passes. Void passes count only for a cancelled showtime.
    /// Returns the number of events.
    pub(crate) fn inform_recipients(
        &self,
        order: &OrderView,
        news: News,
        is_cancelled: bool,
        events: &mut Events,
    ) -> u64 {
        let Some(all) = self.passes.lines.get(order.order.counter()) else { return 0 };
        let mut count = 0;
        for line in all.lines.iter().filter(|line| is_cancelled || !line.is_void) {
            for &PassTransfer { number: transfer, .. } in all.live_transfers(line.id) {
                events.push(order.showtime, Event::RecipientInformed { order: order.order, transfer, news });
                count += 1;
            }
        }
        count
    }

    pub(crate) fn transfers_of_order(&self, id: OrderId) -> &[PassTransfer] {
        self.passes.lines.get(id.counter()).map_or(&[], |all| &all.transfers)
    }

    /// The transfers to an address, by ascending order number.
    pub(crate) fn transfers_to(&self, address: ExactAddress) -> impl Iterator<Item = ReceivedTransfer> {
        let counters = self.passes.recipients.range((address.0, 0)..=(address.0, u64::MAX)).map(|it| it.1);
        let found = counters.filter_map(|counter| self.orders.get(counter).zip(self.passes.lines.get(counter)));
        found.flat_map(move |(&OrderView { order, showtime, .. }, all)| {
            let theirs = all.transfers.iter().filter(move |transfer| ExactAddress::of(&transfer.email) == address);
            let is_cancelled = self.showtimes[&showtime].require_not_cancelled().is_err();
            theirs.map(move |transfer| {
                let is_current = all.live_transfers(transfer.line_id).any(|live| live.number == transfer.number)
                    && (is_cancelled || all.line(transfer.line_id).is_some_and(|line| !line.is_void));
                ReceivedTransfer { showtime, order, transfer: transfer.clone(), is_current }
            })
        })
    }

    /// Erases the addresses of those recipients of an order for which `is_meant` holds. Their links keep working.
    pub(crate) fn erase_recipients(&mut self, counter: u64, is_meant: impl Fn(&PassTransfer) -> bool) {
        let is_erased = |transfer: &PassTransfer| transfer.email != ERASED_ADDRESS && is_meant(transfer);
        let Passes { lines, recipients, .. } = &mut self.passes;
        if !lines.get(counter).is_some_and(|all| all.transfers.iter().any(is_erased)) {
            return;
        }
        let transfers = &mut lines.get_mut(counter).expect("the lines were just found").transfers;
        for transfer in transfers.iter_mut().filter(|transfer| is_erased(transfer)) {
            recipients.remove(&(ExactAddress::of(&transfer.email).0, counter));
            ERASED_ADDRESS.clone_into(&mut transfer.email);
        }
        // A later transfer to the same address may remain.
        let named = transfers.iter().filter(|transfer| transfer.email != ERASED_ADDRESS);
        recipients.extend(named.map(|transfer| (ExactAddress::of(&transfer.email).0, counter)));
    }

    /// Tells the recipients of an order's passes that the order is no longer paid, or is paid again.
    pub(crate) fn report_to_recipients(&self, id: OrderId, event: impl Fn(u32) -> Event, events: &mut Events) {
        if !self.state.rules().reversals_keep_seats {
            return;
        }
        let Some(all) = self.passes.lines.get(id.counter()) else { return };
        let showtime = self.order(id).expect("the caller found the order").showtime;
        let transfers = all.lines.iter().filter(|line| !line.is_void).flat_map(|line| all.live_transfers(line.id));
        transfers.for_each(|it| events.push(showtime, event(it.number)));
    }
}
