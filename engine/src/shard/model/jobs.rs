//! Model of the commands of jobs, and of the commands that combine several changes to one order.

use super::Model;
use super::identity::ModelConsent;
use super::notifications::{check_email, check_language};
use super::validation::{bounds, check_text_len};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelJobs {
    /// Every kind of change that a job has completed.
    done: Vec<(ShowtimeId, u8, u64)>,
    fences: Vec<FenceBookings>,
    pub(super) replaced: BTreeSet<ShowtimeId>,
    pub(super) inherited_uses: BTreeMap<(ShowtimeId, String), u32>,
    pub(super) kept_waitlists: BTreeSet<ShowtimeId>,
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_jobs(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::ApplyChanges(args) => self.apply_changes(args),
            ShardCommand::CreateOrder(args) => self.create_order(args),
            ShardCommand::CorrectEmail(args) => self.correct_email(args),
            ShardCommand::AmendOrder(args) => {
                let mut after = self.clone();
                after.amend_order(args).inspect(|_| *self = after)
            }
            ShardCommand::BookStatementLine(args) | ShardCommand::BookSeparateTransfer(args) => {
                match self.jobs.fences.iter().filter(|it| it.organisation == args.organisation).map(|it| it.job).max() {
                    Some(actual) if actual >= args.job => Err(Refusal::VersionMismatch { expected: args.job, actual }),
                    _ => {
                        let may_pair = matches!(command, ShardCommand::BookStatementLine(_));
                        let mut after = self.clone();
                        after.record_transfer(&args.transfer, may_pair).inspect(|_| *self = after)
                    }
                }
            }
            ShardCommand::FenceBookings(args) => {
                self.jobs.fences.push(args.clone());
                Ok(Outcome::Done)
            }
            _ => return Ok(None),
        };
        result.map(Some)
    }

    fn apply_changes(
        &mut self,
        &ApplyChanges { showtime: id, job, ref changes }: &ApplyChanges,
    ) -> Result<Outcome, Refusal> {
        if changes.len() > 20_000 {
            return Err(bounds("changes", "there are more than 20000"));
        }
        self.seated_show(id)?;
        let mut refused = Vec::new();
        for (change, index) in changes.iter().zip(0..) {
            if self.jobs.done.iter().any(|it| (it.0, it.1) == (id, change.kind()) && it.2 >= job) {
                continue;
            }
            refused.extend(self.apply_change(id, change).err().map(|refusal| (index, refusal)));
        }
        for kind in changes.iter().map(ShowtimeChange::kind) {
            if job != ApplyChanges::NO_JOB && refused.iter().all(|(index, _)| changes[*index as usize].kind() != kind) {
                self.jobs.done.push((id, kind, job));
            }
        }
        Ok(Outcome::ChangesApplied { refused })
    }

    pub(super) fn apply_change(&mut self, id: ShowtimeId, change: &ShowtimeChange) -> Result<(), Refusal> {
        let result = match *change {
            ShowtimeChange::SaleEnd(at) if self.shows[&id].state == QueueState::Closed => {
                Some(self.move_closed_end(id, at))
            }
            ShowtimeChange::LimitedTicketTypes(version, ref types) => {
                Some(self.set_limited_types(id, version, types, Vec::new()))
            }
            ShowtimeChange::TypeSettings(version, ref all) => {
                let types = Vec::from_iter(all.iter().map(|it| (it.ticket_type.clone(), it.limits)));
                let tiers = all.iter().enumerate().filter_map(|(index, it)| Some((index, it.is_tier?)));
                Some(self.set_limited_types(id, version, &types, tiers.collect()))
            }
            ShowtimeChange::InheritedQuotas(ref all) => {
                self.show_mut(id).options.inherited_quotas.clone_from(all);
                self.emit_for(id, Event::PricingChanged);
                None
            }
            ShowtimeChange::PassTerms(terms) => Some(self.set_pass_terms(id, terms)),
            ShowtimeChange::ShareCodes(former) => Some(self.share_codes(id, former)),
            ShowtimeChange::FormerSales(ref sales) => Some(self.add_former_sales(id, sales)),
            ShowtimeChange::OwnTaxRate(ref own) => Some(self.set_own_tax(id, own.as_ref())),
            ShowtimeChange::LimitedPromoCode(ref promo, ref limits) => {
                Some(self.put_limited_promo_code(id, promo, limits))
            }
            ShowtimeChange::Phases(ref name, ref phases) => Some(self.set_phases(id, name, phases)),
            ShowtimeChange::EntryWindows(ref windows) => Some(self.set_entry_windows(id, windows)),
            ShowtimeChange::SeatMap(venue, version, ref map) => Some(self.correct_seat_map(id, venue, version, map)),
            _ => change.to_command(id).map(|command| self.execute(&command)),
        };
        match (result, change) {
            (Some(Err(refusal)), _) => return Err(refusal),
            (_, ShowtimeChange::PromoCode(promo, uses)) if self.tour_with_shared_limits(id).is_none() => {
                self.jobs.inherited_uses.remove(&(id, promo.code.clone()));
                let left = promo.uses_max.map_or(u32::MAX / 2, |max| max - self.uses(id, &promo.code));
                self.jobs.inherited_uses.insert((id, promo.code.clone()), left.min(*uses));
            }
            (_, ShowtimeChange::Replace) => {
                self.jobs.replaced.insert(id);
                if self.level >= 7 {
                    self.end_waiting(id);
                }
            }
            (_, ShowtimeChange::ResetScans) => self.reset_scans(id),
            (_, ShowtimeChange::JoinTour) => self.join_tour(id),
            _ => {}
        }
        Ok(())
    }

    fn move_closed_end(&mut self, id: ShowtimeId, at: Timestamp) -> Result<Outcome, Refusal> {
        Sale { closes_at: Some(at), ..self.shows[&id].sale.clone() }.validate()?;
        self.show_mut(id).sale.closes_at = Some(at);
        self.emit_for(id, Event::SaleUpdated);
        Ok(Outcome::Done)
    }

    fn create_order(&mut self, args: &CreateOrder) -> Result<Outcome, Refusal> {
        let mut language = None;
        let mut payment = None;
        let mut consent = None;
        for option in &args.options {
            match option {
                OrderOption::Language(code) => language = Some(*code),
                OrderOption::CompleteIfFree(id) => payment = Some(*id),
                OrderOption::MarketingConsent(text) => {
                    check_text_len("marketingConsent", text, 1, 1_000)?;
                    consent = Some(text.clone());
                }
                // The placement has these.
                OrderOption::Name(_) | OrderOption::Reference(_) | OrderOption::Priced(..) => {}
            }
        }
        language.map_or(Ok(()), check_language)?;
        self.execute(&args.placement())?;
        let OrderView { order, total: amount, .. } = *self.orders.last().expect("the order was just placed");
        if let Some(language) = language {
            self.execute(&ShardCommand::SetLanguage(SetLanguage { order, language }))
                .expect("the language was validated");
        }
        if let Some(text) = consent {
            self.identity.consents.insert(order, ModelConsent { given_at: self.now, text });
        }
        if let (Some(payment), 0) = (payment, amount.amount) {
            let outcome = PaymentOutcome::Succeeded;
            self.execute(&ShardCommand::RecordPayment(RecordPayment { order, payment, outcome, amount }))
                .expect("a new order accepts a payment");
        }
        Ok(self.ordered(order))
    }

    /// Takes the steps on a copy, which it keeps unless one is refused.
    fn correct_email(&mut self, args: &CorrectEmail) -> Result<Outcome, Refusal> {
        check_email(&args.email)?;
        let order = args.order;
        let mut copy = self.clone();
        let mut rename = None;
        let mut is_by_buyer = false;
        let mut keeps_codes = false;
        for option in args.options.clone() {
            match option {
                CorrectionOption::Name(name) => rename = Some(ShardCommand::RenameOrder(RenameOrder { order, name })),
                CorrectionOption::ByBuyer => is_by_buyer = true,
                CorrectionOption::KeepCodes => keeps_codes = true,
            }
        }
        rename.as_ref().map(|rename| self.clone().execute(rename)).transpose()?;
        let before = self.orders[self.order_index(order)?].clone();
        let is_new = before.email != args.email;
        let changes = self.notes_of(order).iter().filter(|it| matches!(it.change, OrderChanged::Readdressed { .. }));
        let is_final = before.state != OrderState::PendingPayment || changes.count() >= 3;
        if self.level >= 7 && is_new && is_by_buyer && is_final {
            return Err(bounds("order", "only the box office can change this order's email address"));
        }
        let readdress = ShardCommand::ReaddressOrder(ReaddressOrder { order, email: args.email.clone() });
        self.clone().execute(&readdress)?;
        let is_other_mailbox = !before.email.eq_ignore_ascii_case(&args.email);
        let ends_links = self.level >= 7 && is_other_mailbox && before.email != ERASED_ADDRESS;
        if ends_links || is_new && is_by_buyer {
            copy.execute(&ShardCommand::RenewLink(RenewLink { order }))?;
        }
        if ends_links && !keeps_codes {
            copy.reissue_codes(&before);
        }
        copy.execute(&readdress)?;
        if is_new && (before.state == OrderState::PendingPayment || self.level >= 7) {
            let _ = copy.execute(&ShardCommand::ResendTickets(ResendTickets { order }));
        }
        rename.map(|rename| copy.execute(&rename)).transpose()?;
        *self = copy;
        Ok(self.ordered(order))
    }
}
