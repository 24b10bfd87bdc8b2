//! Model of eligibility, guest merging, erasure and retention. Accounts use the production store, which
//! `identity/tests` covers.

use super::Model;
use super::show::{ModelShowtime, ModelTicketState};
use super::validation::{bounds, check_len};
use crate::identity_store::account_store::AccountStore;
use crate::*;
use std::collections::BTreeMap;

/// The most orders or rows that one command changes.
const BATCH_LEN_MAX: usize = 256;

/// The marketing consent that a buyer gave with an order.
#[derive(Debug, Clone)]
pub(crate) struct ModelConsent {
    pub(crate) given_at: Timestamp,
    pub(crate) text: String,
}

#[derive(Debug, Clone, Default)]
pub(super) struct ModelIdentity {
    pub(super) consents: BTreeMap<OrderId, ModelConsent>,
    register: AccountStore,
    pub(super) gates: BTreeMap<ShowtimeId, GateView>,
    /// The user who used each code, mailbox or login. `None` for an unused code.
    pub(super) claims: BTreeMap<(ShowtimeId, u128), Option<UserId>>,
    /// The version of the eligibility rules that each user has met.
    pub(super) passed: BTreeMap<(ShowtimeId, u128), u64>,
    /// The sale whose codes each replacement uses.
    pub(super) code_owners: BTreeMap<ShowtimeId, ShowtimeId>,
    pub(super) codes: super::access_codes::ModelAccessCodes,
    /// Merged guests with their accounts, in merge order.
    merged_guests: Vec<(UserId, UserId)>,
    /// The latest notes of each order.
    notes: BTreeMap<OrderId, Vec<OrderNote>>,
    /// All completed retention purges.
    pub(super) purges: Vec<(ShowtimeId, ErasureLevel)>,
}

fn is_open(order: &OrderView) -> bool {
    order.state == OrderState::PendingPayment || super::money::has_refund_due(order)
}

fn limit_refusal(what: &str) -> Refusal {
    Refusal::AtCapacity { what: what.into() }
}

impl ModelShowtime {
    /// The number and state of the queue ticket that a user last got, or got back.
    pub(crate) fn last_ticket(&self, user: UserId) -> Option<(u64, &ModelTicketState)> {
        let number = self.preferred.get(&user).copied().or_else(|| self.newest_ticket(user))?;
        Some((number, &self.tickets[number as usize - 1].at))
    }

    pub(super) fn has_queue_position(&self, user: UserId) -> bool {
        self.last_ticket(user).is_some_and(|(number, _)| self.tickets[number as usize - 1].is_live())
    }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_identity(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let ShardCommand::Identity(args) = command else { return Ok(None) };
        let result = match **args {
            IdentityCommand::Register(_)
            | IdentityCommand::Change(..)
            | IdentityCommand::Address(..)
            | IdentityCommand::Notify(..) => {
                let (outcome, mail) = self.identity.register.execute(args, self.now, Rules::at(self.level)).unwrap()?;
                if let Some(event) = mail {
                    self.emit(None, event);
                }
                Ok(outcome)
            }
            IdentityCommand::SetGate(id, ref gate) => self.set_gate(self.queue_of(id), gate),
            IdentityCommand::AddCodes(id, ref codes) => self.add_codes(self.queue_of(id), codes),
            IdentityCommand::WithdrawCodes(id, ref codes) => self.withdraw_codes(self.queue_of(id), codes),
            IdentityCommand::ReleaseCode(id, code) => self.release_code(self.queue_of(id), code),
            IdentityCommand::RevokeCode(id, code) => {
                let id = self.queue_of(id);
                self.release_code(id, code).and_then(|_| self.withdraw_codes(id, &[code]))
            }
            IdentityCommand::SetSharedCode(id, ref code) => self.set_shared_code(self.queue_of(id), code),
            IdentityCommand::Qualify { showtime, user, ref credentials, joins } => {
                self.qualify(self.queue_of(showtime), user, credentials, joins)
            }
            IdentityCommand::Adopt { former, heir, ref showtimes } => self.merge_guest(former, heir, showtimes),
            IdentityCommand::Erase(organisation, address, until) => Ok(self.erase(organisation, address, until)),
            IdentityCommand::WithdrawEntries(user) => Ok(self.withdraw_entries(user)),
            IdentityCommand::Forget(id, what, from) => self.purge_showtime(id, what, from),
        };
        result.map(Some)
    }

    pub(super) fn gate(&self, id: ShowtimeId) -> GateView {
        self.identity.gates.get(&id).cloned().unwrap_or_default()
    }

    fn set_gate(&mut self, id: ShowtimeId, gate: &Gate) -> Result<Outcome, Refusal> {
        if let SaleAudience::Provider(name) = &gate.admits {
            check_len("provider", name, 1, 40)?;
        }
        self.permanent_show(id)?;
        if self.ballots.contains_key(&id) {
            crate::protocol::tours::check_ballot_gate(gate)?;
        }
        let before = self.gate(id);
        if before.gate != *gate {
            self.identity.gates.insert(id, GateView { gate: gate.clone(), version: before.version + 1, ..before });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn code_owner(&self, id: ShowtimeId) -> ShowtimeId {
        *self.identity.code_owners.get(&id).unwrap_or(&id)
    }

    pub(super) fn share_codes(&mut self, id: ShowtimeId, former: ShowtimeId) -> Result<Outcome, Refusal> {
        self.seated_show(former)?;
        if self.tour_of(id).or(self.tour_of(former)).is_some() {
            return Ok(Outcome::Done);
        }
        let owner = self.code_owner(former);
        let has_codes = self.gate(self.code_owner(id)).codes > 0 || self.shared_code(id) != SharedCodeView::default();
        let has_sharers = self.identity.code_owners.iter().any(|(&sale, &it)| it == id && sale != id);
        if owner != self.code_owner(id) && (has_codes || has_sharers) {
            return Err(Refusal::InUse);
        }
        self.identity.code_owners.insert(id, owner);
        Ok(Outcome::Done)
    }

    fn add_codes(&mut self, id: ShowtimeId, codes: &[u128]) -> Result<Outcome, Refusal> {
        if codes.len() > 10_000 {
            return Err(bounds("codes", "there are more than 10000"));
        }
        self.permanent_show(id)?;
        let id = self.code_owner(id);
        if self.gate(id).codes as usize + codes.len() > 2_000_000 {
            return Err(limit_refusal("invitation codes"));
        }
        let before = self.identity.claims.len();
        codes.iter().for_each(|code| _ = self.identity.claims.entry((id, *code)).or_default());
        self.identity.gates.entry(id).or_default().codes += (self.identity.claims.len() - before) as u64;
        Ok(Outcome::Done)
    }

    pub(super) fn withdraw_codes(&mut self, id: ShowtimeId, codes: &[u128]) -> Result<Outcome, Refusal> {
        if codes.len() > 10_000 {
            return Err(bounds("codes", "there are more than 10000"));
        }
        self.show(id)?;
        let id = self.code_owner(id);
        let before = self.identity.claims.len();
        self.identity.claims.retain(|(of, code), user| *of != id || user.is_some() || !codes.contains(code));
        let withdrawn = (before - self.identity.claims.len()) as u64;
        self.identity.gates.entry(id).and_modify(|view| view.codes = view.codes.saturating_sub(withdrawn));
        Ok(Outcome::Done)
    }

    pub(super) fn is_eligible(&self, id: ShowtimeId, user: UserId) -> bool {
        let GateView { gate, version, .. } = self.gate(id);
        let has_passed =
            self.linked_users(user).iter().any(|it| self.identity.passed.get(&(id, it.0)) == Some(&version));
        let is_used_up = self.has_only_shared_code(id, user) && !self.is_shared_code_available(id);
        gate == Gate::default() || has_passed && !is_used_up
    }

    fn qualify(&mut self, id: ShowtimeId, user: UserId, shown: &Credentials, joins: bool) -> Result<Outcome, Refusal> {
        let show = self.show(id)?;
        self.require_not_barred(id, user)?;
        if !show.has_queue_position(user) && self.are_credentials_barred(id, shown) {
            return Err(Refusal::Excluded);
        }
        let GateView { gate, version, .. } = self.gate(id);
        let is_asked = !(self.is_eligible(id, user) || joins && show.has_queue_position(user));
        let (claim, is_enough) = match &gate.admits {
            SaleAudience::Anybody => (None, true),
            SaleAudience::Shop => (None, shown.shop == Some(show.created.organisation)),
            SaleAudience::Confirmed => (shown.address.map(|address| address.0), false),
            SaleAudience::Invited => (shown.code, false),
            SaleAudience::Provider(name) => {
                (shown.logins.iter().find(|it| it.provider == *name).map(|it| it.key.0), false)
            }
        };
        let owner = if gate.admits == SaleAudience::Invited { self.code_owner(id) } else { id };
        let shared = self.shared_code(id).code.map(|it| it.fingerprint);
        let is_shared = gate.admits == SaleAudience::Invited && shared.is_some() && shared == claim;
        let claim = if is_shared { None } else { claim };
        let is_enough = is_enough || is_shared;
        let before = claim.and_then(|claim| self.identity.claims.get(&(owner, claim)).copied());
        let other = before.flatten().filter(|other| !self.linked_users(user).contains(other));
        if is_asked {
            if claim.is_none() && !is_enough || gate.needs_work && !shown.has_worked {
                return Err(Denial::NotEligible.into());
            }
            if is_shared && !self.is_shared_code_available(id) {
                return Err(Denial::SharedCodeUsedUp.into());
            }
            if gate.admits == SaleAudience::Invited && before.is_none() && !is_shared {
                return Err(Denial::NoSuchCode.into());
            }
            let may_move = gate.admits == SaleAudience::Invited;
            let is_freed =
                |other: UserId| self.is_level_7_ballot(id) && !self.identity.passed.contains_key(&(id, other.0));
            if other.is_some_and(|other| !is_freed(other) && (!may_move || self.code_use(id, other).is_in_use())) {
                return Err(Denial::Used.into());
            }
        }
        let outcome = if joins { self.join(&JoinQueue { showtime: id, user }, true)? } else { Outcome::Done };
        if is_asked {
            other.into_iter().for_each(|other| self.disqualify(id, other));
            self.identity.codes.mark(id, user, is_shared);
            if let Some(code) = claim.filter(|&code| self.identity.codes.released_orders.contains_key(&(owner, code))) {
                self.identity.codes.with_released.insert((id, user.0), code);
            }
            self.identity.claims.extend(claim.map(|claim| ((owner, claim), Some(user))));
            self.identity.passed.insert((id, user.0), version);
            if before == Some(None) {
                self.identity.gates.entry(owner).or_default().codes_used += 1;
            }
        }
        Ok(outcome)
    }

    pub(crate) fn owning_account(&self, user: UserId) -> UserId {
        self.identity.merged_guests.iter().find(|(former, _)| *former == user).map_or(user, |(_, heir)| *heir)
    }

    /// A user and the guests merged into that user.
    pub(super) fn with_merged_guests(&self, user: UserId) -> Vec<UserId> {
        let formers = self.identity.merged_guests.iter().filter(|(_, heir)| *heir == user).map(|(former, _)| *former);
        [user].into_iter().chain(formers).collect()
    }

    pub(crate) fn linked_users(&self, user: UserId) -> Vec<UserId> {
        self.with_merged_guests(self.owning_account(user))
    }

    /// The places in `sale` that count towards a limit of the sale `id`.
    pub(super) fn taken_towards_limit(&self, id: ShowtimeId, sale: ShowtimeId, user: UserId) -> u32 {
        let own: u32 = self.linked_users(user).into_iter().map(|user| self.taken(sale, user)).sum();
        own + self.taken_by_former_holders(id, sale, user)
    }

    /// An account's user ids, with the most relevant one for this showtime first.
    fn users_by_relevance(&self, id: ShowtimeId, heir: UserId) -> Vec<UserId> {
        let show = &self.shows[&id];
        let mut selves = self.with_merged_guests(heir);
        selves.sort_by_key(|&user| {
            let ticket = show.last_ticket(user);
            let buyer = self.buyer_view(id, user);
            let at = ticket.map(|(_, at)| at);
            let reasons = [
                matches!(at, Some(ModelTicketState::Shopping(_))),
                matches!(at, Some(ModelTicketState::Called(_))),
                !buyer.holds.is_empty(),
                matches!(at, Some(ModelTicketState::InLine | ModelTicketState::Requeued)),
                at == Some(&ModelTicketState::Missed),
                !buyer.orders.is_empty(),
                true,
            ];
            let place = ticket.map(|(number, _)| show.position_of(number).map_or((1, number), |place| (0, place)));
            (reasons.iter().position(|reason| *reason), place)
        });
        selves
    }

    fn merge_guest(&mut self, former: UserId, heir: UserId, showtimes: &[ShowtimeId]) -> Result<Outcome, Refusal> {
        if former == heir || self.owning_account(heir) != heir || showtimes.len() > 200 {
            return Err(bounds("heir", "it is a former self, or the showtimes are too many"));
        }
        let barred_before = self.tours_that_bar(heir);
        if self.owning_account(former) == former {
            let coming = self.with_merged_guests(former);
            if self.with_merged_guests(heir).len() - 1 + coming.len() > 64 {
                return Err(limit_refusal("former selves of the account"));
            }
            self.identity.merged_guests.retain(|(_, other)| *other != former);
            self.identity.merged_guests.extend(coming.into_iter().map(|user| (user, heir)));
        }
        if self.owning_account(former) != heir {
            return Ok(Outcome::Done);
        }
        for &id in showtimes {
            let Some(show) = self.shows.get(&id).cloned() else { continue };
            for user in
                self.users_by_relevance(id, heir).into_iter().filter(|user| show.has_queue_position(*user)).skip(1)
            {
                if let Some((number, ModelTicketState::InLine | ModelTicketState::Requeued)) = show.last_ticket(user) {
                    self.leave(&LeaveQueue { showtime: id, user, ticket: TicketNumber(number) }).unwrap();
                }
            }
        }
        self.apply_bars_after_merge(heir, &barred_before);
        Ok(Outcome::Done)
    }

    /// Adds a note to an order. A bounce that repeats the last note is ignored.
    pub(super) fn note_change(&mut self, order: OrderId, change: OrderChanged) {
        let notes = self.identity.notes.entry(order).or_default();
        let is_repeated =
            matches!(change, OrderChanged::Bounced { .. }) && notes.last().is_some_and(|it| it.change == change);
        if !is_repeated {
            notes.push(OrderNote { at: self.now, change });
        }
        if notes.len() > 20 {
            notes.remove(0);
        }
    }

    pub(super) fn free_text_to_store(&self, order: OrderId, text: &str) -> String {
        let is_erased = self.orders.iter().any(|it| it.order == order && it.email == ERASED_ADDRESS);
        if is_erased { String::new() } else { text.to_owned() }
    }

    pub(super) fn notes_of(&self, order: OrderId) -> &[OrderNote] {
        self.identity.notes.get(&order).map_or(&[], Vec::as_slice)
    }

    fn erase_free_text(&mut self, order: OrderId, until: Timestamp) {
        let transactions = self.payment_history.get_mut(&order).into_iter().flat_map(|it| &mut it.transactions);
        transactions.filter(|it| it.is_manual() && it.begun_at <= until).for_each(|it| it.memo.clear());
        for note in self.identity.notes.entry(order).or_default() {
            match &mut note.change {
                OrderChanged::Refunded { reason, .. } if note.at <= until => reason.clear(),
                _ => {}
            }
        }
    }

    fn has_free_text(&self, order: OrderId) -> bool {
        let mut transactions = self.payment_history.get(&order).into_iter().flat_map(|it| &it.transactions);
        transactions.any(|it| it.is_manual() && !it.memo.is_empty())
            || self.notes_of(order).iter().any(|note| match &note.change {
                OrderChanged::Refunded { reason, .. } => !reason.is_empty(),
                _ => true,
            })
    }

    fn erase_from_history(&mut self, order: OrderId, address: ExactAddress) {
        let mut changed_at = None;
        let notes = self.identity.notes.entry(order).or_default();
        for note in notes.extract_if(.., |note| names_address(note, address)) {
            changed_at = if let OrderChanged::Readdressed { .. } = note.change { Some(note.at) } else { changed_at };
        }
        if let Some(until) = changed_at {
            notes.retain(|note| !matches!(note.change, OrderChanged::Renamed { .. }));
            self.erase_free_text(order, until);
        }
    }

    pub(crate) fn consent(&self, order: OrderId) -> Option<&ModelConsent> {
        self.identity.consents.get(&order)
    }

    fn anonymise_order(&mut self, index: usize) {
        let OrderView { order, showtime, user, .. } = self.orders[index];
        self.orders[index].email = ERASED_ADDRESS.into();
        self.names.remove(&order);
        self.shop_data.remove(&order);
        self.identity.consents.remove(&order);
        self.review.cards.remove(&order);
        self.counter.reasons.remove(&order);
        if self.has_unused_billing_address(order) {
            self.receipts.invoices.remove(&order);
        }
        self.identity
            .notes
            .entry(order)
            .or_default()
            .retain(|note| matches!(note.change, OrderChanged::Refunded { .. }));
        self.erase_free_text(order, Timestamp(u64::MAX));
        self.show_mut(showtime).notifications.contacts.remove(&user);
        for round in self.tour_of(showtime).map(|tour| self.rounds(tour)).unwrap_or_default() {
            self.show_mut(round).notifications.contacts.remove(&user);
        }
        self.blank_signals_in_tour_of(showtime, user);
    }

    fn blank_signals_in_tour_of(&mut self, id: ShowtimeId, user: UserId) {
        for round in self.tour_of(id).map(|tour| self.rounds(tour)).unwrap_or_default() {
            self.blank_signals(round, user);
        }
    }

    fn erase(&mut self, organisation: OrganisationId, address: ExactAddress, until: Timestamp) -> Outcome {
        let is_meant = |model: &Self, index: usize| {
            let order = &model.orders[index];
            let is_of_organisation = model.shows[&order.showtime].created.organisation == organisation;
            let is_named =
                has_address(order, address) || model.notes_of(order.order).iter().any(|it| names_address(it, address));
            is_of_organisation && is_named && order.placed_at <= until
        };
        let all = 0..self.orders.len();
        let must_wait = |order: &OrderView| is_open(order) || has_address(order, address) && self.is_name_needed(order);
        let found = Vec::from_iter(
            all.clone().filter(|&it| is_meant(self, it) && !must_wait(&self.orders[it])).take(BATCH_LEN_MAX),
        );
        for &index in &found {
            match has_address(&self.orders[index], address) {
                true => self.anonymise_order(index),
                false => self.erase_from_history(self.orders[index].order, address),
            }
        }
        let has_more = all.into_iter().any(|index| is_meant(self, index));
        let theirs = self.shows.iter().filter(|it| it.1.created.organisation == organisation);
        let theirs: Vec<ShowtimeId> = theirs.map(|it| *it.0).collect();
        let recipients = self.erase_recipients(|order, it| {
            theirs.contains(&order.showtime) && ExactAddress::of(&it.email) == address && it.sent_at <= until
        });
        let entries = self.erase_entries(organisation, address, until);
        let mut contacts = 0;
        for id in theirs {
            let notifications = &mut self.show_mut(id).notifications;
            let times = &notifications.contact_times;
            let erased = notifications.contacts.extract_if(.., |user, contact| {
                contact.email.as_deref().map(ExactAddress::of) == Some(address)
                    && times.get(user).is_none_or(|at| *at <= until)
            });
            for user in Vec::from_iter(erased.map(|(user, _)| user)) {
                self.blank_signals_in_tour_of(id, user);
                contacts += 1;
            }
        }
        Outcome::DeadLettersResolved { count: (found.len() + contacts) as u64 + recipients + entries, has_more }
    }

    fn purge_showtime(&mut self, id: ShowtimeId, what: ErasureLevel, from: u64) -> Result<Outcome, Refusal> {
        self.show(id)?;
        // A tour's cards and exclusions go with its first round.
        let tour = self.tour_of(id).filter(|tour| tour.first_round() == id);
        if tour.is_some_and(|tour| self.has_running_exclusion(tour)) {
            return Ok(Outcome::DeadLettersResolved { count: from, has_more: false });
        }
        self.delete_signals(id);
        let has_cards = tour.is_some_and(|tour| self.delete_cards(tour, BATCH_LEN_MAX));
        let has_excluded = tour.is_some_and(|tour| self.forget_exclusions(tour, BATCH_LEN_MAX));
        let ModelIdentity { claims, passed, codes, .. } = &mut self.identity;
        let marked: std::collections::BTreeSet<_> =
            codes.with_shared.union(&codes.revoked).chain(codes.with_released.keys()).collect();
        let all = claims.keys().chain(passed.keys()).chain(marked).chain(codes.released_orders.keys());
        let keys = Vec::from_iter(all.copied().filter(|key| key.0 == id).take(BATCH_LEN_MAX));
        codes.with_shared.retain(|key| !keys.contains(key));
        codes.revoked.retain(|key| !keys.contains(key));
        codes.with_released.retain(|key, _| !keys.contains(key));
        codes.released_orders.retain(|key, _| !keys.contains(key));
        claims.retain(|key, _| !keys.contains(key));
        passed.retain(|key, _| !keys.contains(key));
        let erased = if id.is_round() { self.bounds.ended_per_step } else { 0 };
        let contacts = &mut self.show_mut(id).notifications.contacts;
        *contacts = std::mem::take(contacts).into_iter().skip(erased).collect();
        if keys.len() == BATCH_LEN_MAX || id.is_round() && !contacts.is_empty() || has_cards || has_excluded {
            return Ok(Outcome::DeadLettersResolved { count: from, has_more: true });
        }
        let is_of_show = |index: &usize| self.orders[*index].showtime == id && what > ErasureLevel::Entries;
        let all: Vec<usize> = (0..self.orders.len()).filter(is_of_show).collect();
        for &index in all.iter().skip(from as usize).take(BATCH_LEN_MAX) {
            let id = self.orders[index].order;
            self.erase_recipients(|order, _| order.order == id && what == ErasureLevel::All);
            let order = &self.orders[index];
            let is_unpaid =
                matches!(order.state, OrderState::Canceled | OrderState::Expired) && order.captured.amount == 0;
            let is_personal = order.email != ERASED_ADDRESS
                || self.names.contains_key(&order.order)
                || self.shop_data.contains_key(&order.order)
                || self.counter.reasons.contains_key(&order.order)
                || self.has_unused_billing_address(order.order)
                || self.has_free_text(order.order);
            let is_anonymous = order.user.is_counter_customer() && order.email == ERASED_ADDRESS;
            let waits = if is_anonymous { order.state == OrderState::PendingPayment } else { is_open(order) };
            if is_personal && !waits && (is_unpaid || what == ErasureLevel::All) {
                self.anonymise_order(index);
            }
        }
        let count = from.saturating_add(BATCH_LEN_MAX as u64).min(all.len() as u64);
        let has_more = count < all.len() as u64;
        let is_held = what > ErasureLevel::Entries && self.holds.values().any(|hold| hold.showtime == id);
        let is_left = what == ErasureLevel::All && all.iter().any(|index| self.orders[*index].email != ERASED_ADDRESS);
        if !has_more && !is_held && !is_left {
            self.identity.purges.push((id, what));
        }
        Ok(Outcome::DeadLettersResolved { count, has_more })
    }

    /// Tests never have enough traces or orders for an answer to be truncated.
    pub(crate) fn answer_identity(&self, query: &IdentityQuery) -> IdentityAnswer {
        let ModelIdentity { register, gates, passed, purges: forgotten, .. } = &self.identity;
        match *query {
            IdentityQuery::Account(user) => IdentityAnswer::Account(register.account(user, self.now).map(Box::new)),
            IdentityQuery::Address(key) => IdentityAnswer::Address(register.address(key, self.now)),
            IdentityQuery::AccountDetails(user) => IdentityAnswer::AccountDetails(register.details(user)),
            IdentityQuery::ConfirmedAddresses(ref accounts) => {
                let address = |&user: &UserId| register.account(user, self.now)?.confirmed().map(str::to_owned);
                IdentityAnswer::ConfirmedAddresses(accounts.iter().take(1_000).map(address).collect())
            }
            IdentityQuery::Gate(id) => {
                let id = self.queue_of(id);
                let GateView { codes, codes_used, .. } = self.gate(self.code_owner(id));
                IdentityAnswer::Gate(GateView { codes, codes_used, ..self.gate(id) })
            }
            IdentityQuery::UnusedCodes(id, from, count) => {
                let id = self.code_owner(self.queue_of(id));
                let rest = Vec::from_iter(self.identity.claims.iter().filter(|(key, _)| key.0 == id && key.1 >= from));
                let unused = rest.iter().take(count as usize).filter(|(_, user)| user.is_none());
                let next = rest.get(count as usize).map(|(key, _)| key.1);
                IdentityAnswer::UnusedCodes(unused.map(|(key, _)| key.1).collect(), next)
            }
            IdentityQuery::AccessCode(id, code) => {
                let id = self.queue_of(id);
                let holder = self.identity.claims.get(&(self.code_owner(id), code));
                let view = holder.map(|holder| holder.map(|it| self.code_use(id, it)).unwrap_or_default());
                IdentityAnswer::AccessCode(view.map(Box::new))
            }
            IdentityQuery::SharedCode(id) => IdentityAnswer::SharedCode(self.shared_code(self.queue_of(id))),
            IdentityQuery::Acting(user, thing) => {
                let owner = match thing {
                    ResourceId::Showtime(id) => self.shows.get(&id).map(|_| self.users_by_relevance(id, user)[0]),
                    ResourceId::Ticket(TicketId { queue, number }) => {
                        let showtime = queue.showtime();
                        let index = (number.0 as usize).wrapping_sub(1);
                        self.shows.get(&showtime).and_then(|show| show.tickets.get(index)).map(|ticket| ticket.user)
                    }
                    ResourceId::Hold(id) => self.holder(id).map(|holder| holder.user),
                    ResourceId::Order(id) => self.orders.iter().find(|order| order.order == id).map(|order| order.user),
                };
                IdentityAnswer::Acting(
                    owner.filter(|owner| self.with_merged_guests(user).contains(owner)).unwrap_or(user),
                )
            }
            IdentityQuery::Traces(user) => {
                let knows = |id: ShowtimeId, user: UserId| {
                    let buyer = self.buyer_view(id, user);
                    self.shows[&id].last_ticket(user).is_some()
                        || buyer.holds.len() + buyer.orders.len() > 0
                        || passed.contains_key(&(id, user.0))
                        || self.entries.iter().any(|entry| (entry.showtime, entry.user) == (id, user))
                };
                let is_known = |id: &ShowtimeId| self.with_merged_guests(user).into_iter().any(|user| knows(*id, user));
                IdentityAnswer::Traces(self.shows.keys().copied().filter(is_known).collect())
            }
            IdentityQuery::Orders(address) => {
                let orders = self.orders.iter().rev().filter(|order| has_address(order, address));
                IdentityAnswer::Orders(orders.map(|order| (order.clone(), self.link_generation(order.order))).collect())
            }
            IdentityQuery::Unforgotten(ref organisations) => {
                let unforgotten = |(&id, show): (&ShowtimeId, &ModelShowtime)| {
                    let organisation =
                        Some(show.created.organisation).filter(|organisation| organisations.contains(organisation));
                    let done = forgotten.iter().filter(|(of, _)| *of == id).map(|(_, what)| *what).max();
                    let is_due = organisation.is_some() && done < Some(ErasureLevel::All)
                        || gates.contains_key(&id) && done.is_none();
                    is_due.then_some((id, organisation, done))
                };
                IdentityAnswer::Unforgotten(self.shows.iter().filter_map(unforgotten).collect())
            }
        }
    }
}

pub(super) fn has_address(order: &OrderView, address: ExactAddress) -> bool {
    let hashes = [ExactAddress::of(&order.email), ExactAddress::of_spelling(&order.email)];
    order.email != ERASED_ADDRESS && hashes.contains(&address)
}

fn names_address(note: &OrderNote, address: ExactAddress) -> bool {
    match &note.change {
        OrderChanged::Readdressed { from: email }
        | OrderChanged::Resent { to: email }
        | OrderChanged::Bounced { address: email, .. } => email != ERASED_ADDRESS && ExactAddress::of(email) == address,
        _ => false,
    }
}
