//! Model of order lines, check-in, transfers and returns. The state of a pass is replayed from a list of all scans.

use super::Model;
use super::notifications::{check_email, check_language};
use super::pricing::ModelPrice;
use super::validation::{bounds, check_text_len};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelPasses {
    pub(super) void: BTreeSet<(OrderId, LineId)>,
    /// The offline check-ins with passes that the showtime does not know.
    pub(super) conflicts: Vec<(ShowtimeId, ScanConflict)>,
    /// The recorded scans of each known pass.
    pub(super) passages: BTreeMap<(OrderId, LineId), Vec<super::visits::Passage>>,
    pub(super) resets: BTreeMap<ShowtimeId, Timestamp>,
    pub(crate) transfers: BTreeMap<OrderId, Vec<PassTransfer>>,
    pub(crate) return_terms: BTreeMap<ShowtimeId, ReturnTerms>,
    /// The lines that the current command has named for a refund.
    pub(super) named: Option<BTreeSet<LineId>>,
    /// One entry for each time that a line got a new code on request.
    reissued: Vec<(OrderId, LineId)>,
}

fn count_in(places: &Places, area: AreaId) -> u32 {
    places.areas.iter().filter(|it| it.0 == area).map(|it| it.1).sum()
}

fn distinct(line_ids: &[LineId]) -> Result<BTreeSet<LineId>, Refusal> {
    match line_ids.len() {
        1..=1_000 => Ok(line_ids.iter().copied().collect()),
        len => Err(bounds("spots", format!("{len} is not between 1 and 1000"))),
    }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_passes(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::RecordScans(args) => self.record_scans(args),
            ShardCommand::TransferPass(args) => self.transfer_pass(args),
            &ShardCommand::AcceptPassTransfer(AcceptPassTransfer { order, transfer }) => {
                self.end_transfer(order, transfer, None)
            }
            &ShardCommand::CancelPassTransfer(CancelPassTransfer { order, transfer, by }) => {
                self.end_transfer(order, transfer, Some(by))
            }
            &ShardCommand::SetReturnTerms(SetReturnTerms { showtime, terms }) => {
                self.seated_show(showtime)?;
                self.passes.return_terms.remove(&showtime);
                self.passes.return_terms.extend(terms.map(|terms| (showtime, terms)));
                Ok(Outcome::Done)
            }
            ShardCommand::ReturnPasses(args) => self.return_passes(args),
            ShardCommand::RefundPasses(args) => self.refund_passes(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// The ids of all lines of an order.
    pub(crate) fn line_ids(&self, order: &OrderView) -> BTreeSet<LineId> {
        let refunded = self.refunded.get(&order.order).cloned().unwrap_or_default();
        let seats = order.places.seats.iter().chain(&refunded.seats).map(|seat| LineId::seat(*seat));
        let standing = order.places.areas.iter().chain(&refunded.areas).flat_map(|&(area, _)| {
            let count = count_in(&order.places, area) + count_in(&refunded, area);
            (0..count as u16).map(move |index| LineId::standing(area, index))
        });
        seats.chain(standing).collect()
    }

    /// The ids of the lines that are not void.
    pub(crate) fn live_line_ids(&self, order: &OrderView) -> Vec<LineId> {
        self.line_ids(order).into_iter().filter(|it| !self.passes.void.contains(&(order.order, *it))).collect()
    }

    pub(super) fn lines(&self, order: &OrderView) -> Vec<OrderLine> {
        self.line_ids(order).into_iter().filter_map(|line_id| self.line(order, line_id)).collect()
    }

    /// Checks that the buyer still has this pass, unused.
    pub(super) fn check_unused(&self, order: &OrderView, line_id: LineId) -> Result<(), PassRefusal> {
        match self.line(order, line_id).ok_or(PassRefusal::NotFound)?.return_refusal {
            None | Some(PassRefusal::ReturnsNotAllowed | PassRefusal::ReturnsClosed | PassRefusal::NobodyWaiting) => {
                Ok(())
            }
            Some(refusal) => Err(refusal),
        }
    }

    fn transfers_of(&self, order: OrderId, line_id: LineId) -> Vec<&PassTransfer> {
        self.passes.transfers.get(&order).into_iter().flatten().filter(|it| it.line_id == line_id).collect()
    }

    fn last_transfer(&self, order: OrderId, line_id: LineId, state: PassTransferState) -> Option<u32> {
        self.transfers_of(order, line_id).iter().rfind(|it| it.state == state).map(|it| it.number)
    }

    pub(super) fn recipients(&self, order: OrderId, line_id: LineId) -> Vec<u32> {
        let states = [PassTransferState::Accepted, PassTransferState::Pending];
        states.into_iter().filter_map(|state| self.last_transfer(order, line_id, state)).collect()
    }

    pub(super) fn generation(&self, order: OrderId, line_id: LineId) -> u16 {
        let reissues = self.passes.reissued.iter().filter(|it| **it == (order, line_id)).count();
        let changes = reissues + self.transfers_of(order, line_id).len();
        1 + self.own_price(order, line_id).map_or(0, |it| it.returns) + changes as u16
    }

    /// Gives the unused passes that the buyer holds new codes. An unpaid order has had codes only if a transfer was reversed.
    pub(super) fn reissue_codes(&mut self, order: &OrderView) {
        let id = order.order;
        for transfer in self.passes.transfers.get(&id).cloned().unwrap_or_default() {
            if self.level >= 7 && !self.passes.void.contains(&(id, transfer.line_id)) {
                // Only a pending transfer of the buyer changes.
                let _ = self.end_transfer(id, transfer.number, Some(PassHolder::Buyer));
            }
        }
        let had_codes = self.level >= 7 && self.transactions(id).iter().any(Transaction::is_reversed);
        for line_id in self.live_line_ids(order) {
            let is_reissued = match order.state {
                OrderState::Completed => self.check_unused(order, line_id).is_ok(),
                _ => had_codes && self.recipients(id, line_id).is_empty() && !self.is_used(id, line_id),
            };
            self.passes.reissued.extend(is_reissued.then_some((id, line_id)));
        }
    }

    /// Whether a guest has come in with one of an order's passes.
    pub(super) fn has_used_pass(&self, order: &OrderView) -> bool {
        self.live_line_ids(order).into_iter().any(|line_id| self.is_used(order.order, line_id))
    }

    pub(crate) fn is_used(&self, order: OrderId, line_id: LineId) -> bool {
        self.visits(order, line_id).iter().any(|it| it.generation == self.generation(order, line_id))
    }

    /// Whether a scanner has admitted somebody with a code of this line that was not valid.
    pub(super) fn has_conflict(&self, order: &OrderView, line_id: LineId) -> bool {
        let is_its_conflict = |(at, it): &(ShowtimeId, ScanConflict)| {
            (*at, it.order, it.line_id) == (order.showtime, order.order, line_id)
        };
        self.passes.conflicts.iter().any(is_its_conflict)
            || self.visits(order.order, line_id).iter().any(|it| it.is_conflict)
    }

    /// A line, if the order has it.
    pub(crate) fn line(&self, order: &OrderView, line_id: LineId) -> Option<OrderLine> {
        let id = order.order;
        let show = &self.shows[&order.showtime];
        let all = self.line_ids(order);
        all.get(&line_id)?;
        let is_void = |line_id: &LineId| self.passes.void.contains(&(id, *line_id));
        let kept = self.kept_after_refund.get(&id).cloned().unwrap_or_default();
        let (category, is_refunded) = match line_id.as_standing() {
            Some((area, _)) => {
                let there = all.iter().filter(|it| !is_void(it) && it.as_standing().is_some_and(|it| it.0 == area));
                let mut refunded = there.take(kept.1.get(&area).copied().unwrap_or(0) as usize);
                (show.seat_map.areas[usize::from(area.0)].category, refunded.any(|it| *it == line_id))
            }
            None => {
                let rows = show.seat_map.sections.iter().flat_map(|it| &it.rows);
                (rows.flat_map(|it| &it.seats).nth(line_id.0 as usize)?.category, kept.0.contains(&SeatId(line_id.0)))
            }
        };
        let visits = self.visits(id, line_id);
        let generation = self.generation(id, line_id);
        let price = self.hold_prices[&order.hold][usize::from(category.0)].amount;
        let own = self.own_price(id, line_id).unwrap_or(ModelPrice { price, is_refunded, ..ModelPrice::default() });
        let named = self.books.sold_types.get(&(id, line_id)).or(self.ticket_type(order.showtime, own.ticket_type));
        let mut line = OrderLine {
            line_id,
            category,
            price: Money { amount: own.price, ..order.total },
            discount: Money { amount: own.discount, ..order.total },
            ticket_type: own.ticket_type,
            type_name: named.map_or(String::new(), |it| it.name.clone()),
            condition: named.map_or(String::new(), |it| it.condition.clone()),
            is_exchanged: own.is_exchanged,
            generation,
            state: match order.state {
                _ if is_void(&line_id) => LineState::Void,
                OrderState::Completed if own.is_refunded => LineState::RefundedButKept,
                OrderState::Completed => LineState::Valid,
                _ => LineState::Unpaid,
            },
            holder: self
                .last_transfer(id, line_id, PassTransferState::Accepted)
                .map_or(PassHolder::Buyer, PassHolder::Recipient),
            pending_transfer: self.last_transfer(id, line_id, PassTransferState::Pending),
            is_used: self.is_used(id, line_id),
            inside: visits
                .iter()
                .find(|it| it.generation == generation && it.is_inside(self.now))
                .map(|it| it.entry.clone()),
            return_refusal: None,
        };
        let terms = self.passes.return_terms.get(&order.showtime);
        let has_begun = show.notifications.start.as_ref().is_some_and(|it| it.starts_at <= self.now);
        line.return_refusal = self.why_not_given_away(order, &line, PassHolder::Buyer).or(match terms {
            _ if self.has_conflict(order, line_id) => Some(PassRefusal::Used),
            None => Some(PassRefusal::ReturnsNotAllowed),
            Some(terms) if terms.until <= self.now || has_begun => Some(PassRefusal::ReturnsClosed),
            Some(terms) if terms.only_with_waitlist && !self.is_wanted(order.showtime, category) => {
                Some(PassRefusal::NobodyWaiting)
            }
            Some(_) => None,
        });
        Some(line)
    }

    fn why_not_given_away(&self, order: &OrderView, line: &OrderLine, by: PassHolder) -> Option<PassRefusal> {
        let reasons = [
            (!line.state.is_valid() || self.require_not_cancelled(order.showtime).is_err(), PassRefusal::NotValid),
            (line.holder != by, PassRefusal::NotHolder),
            (line.pending_transfer.is_some(), PassRefusal::TransferPending),
            (line.is_used, PassRefusal::Used),
        ];
        reasons.into_iter().find(|it| it.0).map(|it| it.1)
    }

    pub(crate) fn order_lines(&self, order: &OrderView) -> OrderLines {
        OrderLines {
            order: order.order,
            showtime: order.showtime,
            lines: self.lines(order),
            transfers: self.passes.transfers.get(&order.order).cloned().unwrap_or_default(),
            returns: self.passes.return_terms.get(&order.showtime).copied(),
            promo_code: self.pricing.order_codes.get(&order.order).cloned(),
            counter: self.counter_history(order),
            rules: PassRules::default(),
        }
    }

    /// The lines that a refund of these places covers.
    pub(super) fn choose_lines(&self, order: &OrderView, back: &Places) -> BTreeSet<LineId> {
        let id = order.order;
        let mut line_ids: BTreeSet<LineId> = back.seats.iter().map(|seat| LineId::seat(*seat)).collect();
        for &(area, count) in &back.areas {
            let is_there = |it: &LineId| it.as_standing().is_some_and(|it| it.0 == area);
            let is_refunded = |line_id| self.own_price(id, line_id).is_some_and(|it| it.is_refunded);
            let mut there: Vec<LineId> = self.live_line_ids(order).into_iter().rev().filter(is_there).collect();
            there.sort_by_key(|&line_id| {
                (is_refunded(line_id), self.is_used(id, line_id), !self.recipients(id, line_id).is_empty())
            });
            line_ids.extend(there.into_iter().take(count as usize));
        }
        self.passes.named.clone().unwrap_or(line_ids)
    }

    /// Voids the lines of the places that an order has just lost.
    pub(super) fn void_lines(&mut self, id: OrderId, back: &Places) {
        let order = self.orders[self.order_index(id).unwrap()].clone();
        let line_ids = self.choose_lines(&order, back);
        self.passes.named = None;
        let voided = line_ids.iter().copied().collect();
        self.emit_for(order.showtime, Event::PassesVoided { order: id, line_ids: voided, places: back.clone() });
        for line_id in line_ids {
            self.passes.void.insert((id, line_id));
            for transfer in self.recipients(id, line_id) {
                let event = match self.require_not_cancelled(order.showtime) {
                    Ok(()) => Event::TransferredPassVoided { order: id, transfer },
                    Err(_) => Event::RecipientInformed { order: id, transfer, news: News::CalledOff },
                };
                self.emit_for(order.showtime, event);
            }
        }
    }

    pub(super) fn inform_recipients(&mut self, id: OrderId, news: News) -> u64 {
        let mut count = 0;
        let order = self.orders[self.order_index(id).unwrap()].clone();
        for line_id in self.line_ids(&order) {
            if !self.passes.void.contains(&(id, line_id)) || self.require_not_cancelled(order.showtime).is_err() {
                for transfer in self.recipients(id, line_id) {
                    self.emit_for(order.showtime, Event::RecipientInformed { order: id, transfer, news });
                    count += 1;
                }
            }
        }
        count
    }

    /// Erases the address of every transfer that `is_meant` selects, and returns their number.
    pub(super) fn erase_recipients(&mut self, is_meant: impl Fn(&OrderView, &PassTransfer) -> bool) -> u64 {
        let mut count = 0;
        for order in &self.orders {
            for transfer in self.passes.transfers.get_mut(&order.order).into_iter().flatten() {
                if transfer.email != ERASED_ADDRESS && is_meant(order, transfer) {
                    transfer.email = ERASED_ADDRESS.into();
                    count += 1;
                }
            }
        }
        count
    }

    fn record_scans(&mut self, args: &RecordScans) -> Result<Outcome, Refusal> {
        check_text_len("door", &args.door, 1, 60)?;
        if !(1..=256).contains(&args.scans.len()) {
            return Err(bounds("scans", format!("{} is not between 1 and 256", args.scans.len())));
        }
        self.seated_show(args.showtime)?;
        let results = args.scans.iter().map(|scan| {
            let is_here = self.orders.iter().any(|it| (it.order, it.showtime) == (scan.order, args.showtime));
            let price = if is_here { self.own_price(scan.order, scan.line_id) } else { None };
            let ticket_type = price.unwrap_or_default().ticket_type;
            ScanResult { ticket_type, ..self.scan(args.showtime, &args.door, *scan) }
        });
        Ok(Outcome::Scanned { results: results.collect() })
    }

    fn scan(&mut self, showtime: ShowtimeId, door: &str, scan: Scan) -> ScanResult {
        let Scan { order, line_id, action, nonce, offline_at, .. } = scan;
        let valid = ScanResult { verdict: ScanVerdict::Valid, earlier: None, ticket_type: TicketTypeId(0) };
        let found = self.order_index(order).ok().map(|index| &self.orders[index]);
        let is_here = found.is_some_and(|it| it.showtime == showtime);
        let line = found.and_then(|found| self.line(found, line_id));
        let check_in = CheckIn { door: door.into(), at: offline_at.unwrap_or(self.now).min(self.now), nonce };
        let logged = if is_here { line.clone() } else { None };
        if Some(&check_in.at) < self.passes.resets.get(&showtime) {
            return valid;
        }
        if let Some(result) = logged.as_ref().and_then(|line| self.repeat_passage(scan, line)) {
            return result;
        }
        let conflict = |nonce| {
            let is_it = |it: &ScanConflict| (it.order, it.line_id, it.scan.nonce) == (order, line_id, nonce);
            self.passes.conflicts.iter().position(|(id, it)| *id == showtime && is_it(it))
        };
        if let (ScanAction::In, Some(index)) = (action, conflict(nonce)) {
            return self.passes.conflicts[index].1.result.clone();
        }
        if let ScanAction::Undo(Some(undone)) = action
            && !(logged.is_some() && self.has_passage(scan, undone))
            && let Some(index) = conflict(undone)
        {
            self.passes.conflicts.remove(index);
            return valid;
        }
        let is_in = action == ScanAction::In;
        let verdict = match &line {
            _ if found.is_none() && order.group() == self.group => ScanVerdict::Unknown,
            _ if !is_here => ScanVerdict::WrongShowtime,
            None => ScanVerdict::Void,
            _ if is_in && self.require_not_cancelled(showtime).is_err() => ScanVerdict::Cancelled,
            Some(line) if is_in && line.state == LineState::Void => ScanVerdict::Void,
            Some(line) if is_in && line.state == LineState::Unpaid => ScanVerdict::Unpaid,
            Some(line) if scan.generation > Some(line.generation) => ScanVerdict::Unknown,
            Some(line) if scan.generation.unwrap_or(line.generation) < line.generation => ScanVerdict::Replaced,
            Some(line) if line.pending_transfer.is_some() => ScanVerdict::Replaced,
            _ => ScanVerdict::Valid,
        };
        if let Some(line) = logged {
            let invalid = (verdict != ScanVerdict::Valid).then_some(verdict);
            return self.pass_door(showtime, scan, check_in, &line, invalid);
        }
        let result = ScanResult { verdict, ..valid };
        if is_in && offline_at.is_some() {
            let scan = check_in.clone();
            let result = result.clone();
            self.passes.conflicts.push((showtime, ScanConflict { order, line_id, scan, result, synced_at: self.now }));
            self.emit_for(showtime, Event::PassScanned { order, line_id, action, verdict, scan: Box::new(check_in) });
        }
        result
    }

    fn transfer_pass(&mut self, args: &TransferPass) -> Result<Outcome, Refusal> {
        check_email(&args.email)?;
        check_language(args.language)?;
        let order = &self.orders[self.order_index(args.order)?];
        let line = self.line(order, args.line_id).ok_or(PassRefusal::NotFound)?;
        let too_many =
            (self.transfers_of(args.order, args.line_id).len() == 10).then_some(PassRefusal::TooManyTransfers);
        let is_allowed = self.allows_transfers(order.showtime) && !self.is_barred_from(order.showtime, order.user);
        let forbidden = (!is_allowed).then_some(PassRefusal::TransfersNotAllowed);
        if let Some(refusal) = self.why_not_given_away(order, &line, args.from).or(forbidden).or(too_many) {
            return Err(refusal.into());
        }
        let TransferPass { order: id, line_id, from, email, language } = args.clone();
        let all = self.passes.transfers.entry(id).or_default();
        let number = all.len() as u32;
        let state = PassTransferState::Pending;
        let transfer =
            PassTransfer { number, line_id, from, email, language, state, sent_at: self.now, changed_at: self.now };
        all.push(transfer.clone());
        self.emit_for(order.showtime, Event::PassTransferChanged { order: id, line_id, transfer: number, state });
        Ok(Outcome::PassTransfer { transfer: Box::new(transfer) })
    }

    /// Takes a transfer back for `sender`, or else accepts it.
    fn end_transfer(&mut self, id: OrderId, number: u32, sender: Option<PassHolder>) -> Result<Outcome, Refusal> {
        let order = self.orders[self.order_index(id)?].clone();
        let found = self.passes.transfers.get(&id).and_then(|all| all.get(number as usize)).cloned();
        let mut transfer = found.filter(|it| sender.is_none_or(|by| by == it.from)).ok_or(PassRefusal::NotFound)?;
        let state = if sender.is_some() { PassTransferState::Cancelled } else { PassTransferState::Accepted };
        let line_id = transfer.line_id;
        let line = self.line(&order, transfer.line_id).unwrap();
        let is_invalid = self.why_not_given_away(&order, &line, transfer.from) == Some(PassRefusal::NotValid);
        match transfer.state {
            before if before == state => return Ok(Outcome::PassTransfer { transfer: Box::new(transfer) }),
            PassTransferState::Accepted => return Err(PassRefusal::TransferAccepted.into()),
            PassTransferState::Cancelled => return Err(PassRefusal::TransferCancelled.into()),
            PassTransferState::Pending if sender.is_none() && is_invalid => return Err(PassRefusal::NotValid.into()),
            PassTransferState::Pending if sender.is_none() && self.is_barred_from(order.showtime, order.user) => {
                return Err(PassRefusal::TransfersNotAllowed.into());
            }
            PassTransferState::Pending => {
                transfer.state = state;
                transfer.changed_at = self.now;
            }
        }
        self.passes.transfers.get_mut(&id).unwrap()[number as usize] = transfer.clone();
        self.emit_for(order.showtime, Event::PassTransferChanged { order: id, line_id, transfer: number, state });
        Ok(Outcome::PassTransfer { transfer: Box::new(transfer) })
    }

    fn return_passes(&mut self, args: &ReturnPasses) -> Result<Outcome, Refusal> {
        let line_ids = distinct(&args.line_ids)?;
        let order = self.orders[self.order_index(args.order)?].clone();
        if order.user != args.user {
            return Err(Refusal::NoSuchOrder);
        }
        for &line_id in &line_ids {
            self.line(&order, line_id).ok_or(PassRefusal::NotFound)?.return_refusal.map_or(Ok(()), Err)?;
        }
        let (outcome, amount) = self.refund_lines(&order, &line_ids, "returned by the buyer")?;
        let line_ids = line_ids.into_iter().collect();
        self.emit_for(order.showtime, Event::PassesReturned { order: args.order, line_ids, amount });
        Ok(outcome)
    }

    fn refund_passes(&mut self, args: &RefundPasses) -> Result<Outcome, Refusal> {
        check_text_len("reason", &args.reason, 0, 200)?;
        let line_ids = distinct(&args.line_ids)?;
        let order = self.orders[self.order_index(args.order)?].clone();
        if order.state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        for &line_id in &line_ids {
            if self.line(&order, line_id).ok_or(PassRefusal::NotFound)?.state == LineState::Void {
                return Err(PassRefusal::NotValid.into());
            }
        }
        let (outcome, amount) = self.refund_lines(&order, &line_ids, &args.reason)?;
        self.report_withdrawal(&order, amount);
        Ok(outcome)
    }

    pub(super) fn refund_lines(
        &mut self,
        order: &OrderView,
        line_ids: &BTreeSet<LineId>,
        reason: &str,
    ) -> Result<(Outcome, Money), Refusal> {
        let mut back = Places::default();
        let mut left = Places::default();
        for line_id in self.live_line_ids(order) {
            let places = if line_ids.contains(&line_id) { &mut back } else { &mut left };
            places.seats.extend(line_id.as_seat());
            if let Some((area, _)) = line_id.as_standing() {
                let count = count_in(places, area) + 1;
                places.areas.retain(|it| it.0 != area);
                places.areas.push((area, count));
            }
        }
        self.passes.named = Some(line_ids.clone());
        self.refund_places(order.order, (back, left), &OrderPart::Whole, false, reason)
    }
}
