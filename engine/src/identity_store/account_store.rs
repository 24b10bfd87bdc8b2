//! Storage for the accounts and addresses that belong to a group.
//!
//! Both are kept as encoded rows, which takes a third of the memory. They are rarely read.
//!
//! An address lives in the shard that its hash selects, among the groups that existed when the first account was
//! created. A new address is claimed there first, and the account must complete the claim within five minutes.

use super::changes::{begin_session, check_login, check_preferences};
use crate::identity::*;
use crate::protocol::identity::account::consume_quota;
use crate::protocol::validation::{check_capacity, check_email};
use crate::row::{CorruptRow, Row, RowWriter, join_u128, row_value, split_u128};
use crate::storage::memory::{SAMPLES, block_bytes, encoded_bytes, extrapolate, tree_bytes};
use crate::storage::schema::{KeyPrefix, Stored};
use crate::storage::stored_map::StoredMap;
use crate::{
    Denial, Event, Millis, OrganisationId, Outcome, Refusal, RelayJob, Rules, Timestamp, UserId, codec, fingerprint,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

/// The maximum number of accounts per group.
pub(crate) const ACCOUNTS_MAX: usize = 16_000_000;
/// The maximum number of unowned addresses for which a group tracks attempts. Those closest to expiry are evicted
/// first.
const UNOWNED_ADDRESSES_MAX: usize = 1_000_000;
/// The number of expired records that each command evicts. No command adds more than this.
const EVICTED_PER_COMMAND: usize = 4;
const MAILS_PER_HOUR: u64 = 3;

/// The event for the email that a command triggers, if any.
type Mail = Option<Event>;

fn mail_event((user, mail): (UserId, AccountMail)) -> Event {
    Event::JobRequested { organisation: OrganisationId(0), relay_job: Box::new(RelayJob::AccountMail(user, mail)) }
}

fn notice_event(notice: AccountNotice) -> Event {
    Event::AccountNotified { notice: Box::new(notice) }
}

/// The answer to a request for a link to an address that nobody has confirmed. It is never a magic link, which would
/// open an account whose password an attacker may have chosen.
fn newcomer_mail(purpose: Purpose, key: AddressKey, rules: Rules) -> Option<AccountMail> {
    match purpose {
        Purpose::Reset if rules.repeats_confirmations => Some(AccountMail::LinkTo(Purpose::Reset, key)),
        Purpose::Reset => Some(AccountMail::Link(Purpose::Reset)),
        Purpose::SignIn if rules.repeats_confirmations => Some(AccountMail::LinkTo(Purpose::Confirm, key)),
        Purpose::SignIn | Purpose::Confirm | Purpose::Move | Purpose::Grant => None,
    }
}

/// A record that can expire.
pub(crate) trait Expiring: Serialize + DeserializeOwned {
    fn end(&self) -> Option<Timestamp>;
}

impl Expiring for Account {
    fn end(&self) -> Option<Timestamp> {
        self.ends_at()
    }
}

impl Expiring for AddressRecord {
    fn end(&self) -> Option<Timestamp> {
        let newcomer = self.newcomer.map_or(Timestamp(0), |(_, end)| end);
        self.owner.is_none().then(|| newcomer.max(self.tries.whole_at).max(self.mails_whole_at))
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Records<T> {
    rows: BTreeMap<u128, Box<[u8]>>,
    /// Keys by expiry time. Derived.
    expiries: BTreeSet<(Timestamp, u128)>,
    dirty: BTreeSet<u128>,
    kind: PhantomData<T>,
}

impl<T> Default for Records<T> {
    fn default() -> Self {
        Self { rows: BTreeMap::new(), expiries: BTreeSet::new(), dirty: BTreeSet::new(), kind: PhantomData }
    }
}

impl<T: Expiring> Records<T> {
    fn memory_bytes(&self) -> usize {
        // The keys are random, so the first rows are a fair sample.
        let samples = self.rows.values().take(SAMPLES).map(|row| block_bytes(row.len()));
        tree_bytes::<(u128, Box<[u8]>)>(self.rows.len())
            + extrapolate(self.rows.len(), samples)
            + tree_bytes::<(Timestamp, u128)>(self.expiries.len())
    }

    fn stored(&self, key: u128) -> Option<T> {
        self.rows.get(&key).map(|row| codec::decode(&row[1..]).expect("this module encoded the row"))
    }

    fn get(&self, key: u128, now: Timestamp) -> Option<T> {
        self.stored(key).filter(|record| record.end().is_none_or(|end| now < end))
    }

    fn put(&mut self, key: u128, record: Option<&T>) {
        if let Some(end) = self.stored(key).and_then(|before| before.end()) {
            self.expiries.remove(&(end, key));
        }
        self.expiries.extend(record.and_then(T::end).map(|end| (end, key)));
        match record {
            Some(record) => self.rows.insert(key, row_value(record).as_slice().into()),
            None => self.rows.remove(&key),
        };
        self.dirty.insert(key);
    }

    fn sweep(&mut self, now: Timestamp, max: usize) {
        for _ in 0..EVICTED_PER_COMMAND {
            match self.expiries.first() {
                Some(&(end, key)) if end <= now || self.expiries.len() > max => self.put(key, None),
                _ => return,
            }
        }
    }
}

/// The accounts and addresses of one group.
#[derive(Debug, Clone, Default)]
pub(crate) struct AccountStore {
    pub(crate) accounts: Records<Account>,
    pub(crate) addresses: Records<AddressRecord>,
    /// Only accounts that never expire have a row here, so closing an account is the only way to lose it.
    pub(crate) details: StoredMap<[u64; 2], AccountDetails>,
}

impl AccountStore {
    pub(crate) fn memory_bytes(&self) -> usize {
        self.accounts.memory_bytes() + self.addresses.memory_bytes() + self.details.memory_bytes(encoded_bytes)
    }

    pub(crate) fn account(&self, user: UserId, now: Timestamp) -> Option<Account> {
        self.accounts.get(user.0, now)
    }

    pub(crate) fn details(&self, user: UserId) -> AccountDetails {
        self.details.get(&split_u128(user.0)).cloned().unwrap_or_default()
    }

    pub(crate) fn address(&self, key: AddressKey, now: Timestamp) -> AddressRecord {
        let record = self.addresses.get(key.0, now).unwrap_or_default();
        AddressRecord { newcomer: record.newcomer.filter(|(_, end)| now < *end), ..record }
    }

    /// Ends the sessions and single-use links of all accounts.
    pub(crate) fn end_all_sessions(&mut self) {
        for key in self.accounts.rows.keys().copied().collect::<Vec<_>>() {
            if let Some(account) = self.accounts.stored(key) {
                self.accounts.put(key, Some(&Account { sessions: Vec::new(), links: Vec::new(), ..account }));
            }
        }
    }

    /// Executes a command, if it is about accounts.
    pub(crate) fn execute(
        &mut self,
        command: &IdentityCommand,
        now: Timestamp,
        rules: Rules,
    ) -> Option<Result<(Outcome, Mail), Refusal>> {
        let result = match command {
            IdentityCommand::Register(args) => self.register(args, now, rules).map(|mail| (Outcome::Done, mail)),
            IdentityCommand::Change(user, change) => self.change(*user, change, now, rules),
            IdentityCommand::Notify(key, notice) => self.notify(*key, notice, now).map(|mail| (Outcome::Done, mail)),
            IdentityCommand::Address(key, step) => self.apply_address_step(*key, step, now, rules),
            _ => return None,
        };
        if result.is_ok() {
            self.accounts.sweep(now, usize::MAX);
            self.addresses.sweep(now, UNOWNED_ADDRESSES_MAX);
        }
        Some(result)
    }

    fn register(&mut self, args: &Registration, now: Timestamp, rules: Rules) -> Result<Mail, Refusal> {
        check_preferences(&args.wishes)?;
        args.user.home().ok_or_else(|| Refusal::out_of_bounds("user", "it is not the id of an account"))?;
        let (key, email, password, logins) = match &args.origin {
            Origin::Typed(email, password) | Origin::Invited(email, password) => {
                check_email(email)?;
                (AddressKey::of_mail(email), Some(email.clone()), Some(password.clone()), Vec::new())
            }
            Origin::Login(login) => check_login(login).map(|()| (login.key, None, None, vec![login.clone()]))?,
        };
        let mut account = Account {
            email,
            is_confirmed: matches!(args.origin, Origin::Invited(..)),
            new_email: None,
            wishes: args.wishes.clone(),
            created_at: now,
            password,
            authenticator: None,
            passkeys: Vec::new(),
            recovery: Vec::new(),
            code_tries: AttemptThrottle::default(),
            logins,
            sessions: Vec::new(),
            links: Vec::new(),
            formers: Vec::new(),
        };
        begin_session(&mut account, &args.session, AuthLevel::Single, now)?;
        // On success the caller gets tokens for the account, so only a genuine retry may succeed.
        if let Some(known) = self.account(args.user, now) {
            let is_repeated = known.session(args.session.id, now).is_some_and(|it| it.secret == args.session.secret);
            return if is_repeated { Ok(None) } else { Err(Refusal::AlreadyExists) };
        }
        let mut address = self.address(key, now);
        match account.ends_at() {
            Some(end) => address.newcomer = Some((args.user, end)),
            None => address.claim(args.user, now)?,
        }
        check_capacity("accounts", self.accounts.rows.len(), ACCOUNTS_MAX)?;

        let mut mail = None;
        if account.ends_at().is_some() && self.take_confirmation_quota(key, &mut address, now, rules).is_ok() {
            let wanted = address.owner.map(|(owner, _)| (owner, AccountMail::Known));
            mail = Some(wanted.unwrap_or((args.user, AccountMail::Link(Purpose::Confirm))));
        }
        self.accounts.put(args.user.0, Some(&account));
        self.addresses.put(key.0, Some(&address));
        Ok(mail.map(mail_event))
    }

    /// Counts an email that an account asks for in order to get the address. Anybody can cause these, so they do not use
    /// up the quota of the links with which the address's owner signs in. The second quota is the record of a derived key.
    fn take_confirmation_quota(
        &mut self,
        key: AddressKey,
        address: &mut AddressRecord,
        now: Timestamp,
        rules: Rules,
    ) -> Result<(), Denial> {
        if !rules.separates_email_quotas {
            return address.take_email_quota(now);
        }
        let quota_key = AddressKey(fingerprint(&[b"confirmations", &key.0.to_be_bytes()]));
        let mut quota = self.address(quota_key, now);
        quota.take_email_quota(now)?;
        self.addresses.put(quota_key.0, Some(&quota));
        Ok(())
    }

    fn notify(&mut self, key: AddressKey, notice: &AccountNotice, now: Timestamp) -> Result<Mail, Refusal> {
        notice.check()?;
        if let AccountNotice::TicketLinks(_, tickets) = notice {
            let mut address = self.address(key, now);
            address.take_email_quota(now)?;
            self.addresses.put(key.0, Some(&address));
            if tickets.is_empty() {
                return Ok(None);
            }
        }
        Ok(Some(notice_event(notice.clone())))
    }

    fn change(
        &mut self,
        user: UserId,
        change: &AccountChange,
        now: Timestamp,
        rules: Rules,
    ) -> Result<(Outcome, Mail), Refusal> {
        if *change == AccountChange::Close {
            self.accounts.put(user.0, None);
            self.details.remove(split_u128(user.0));
            return Ok((Outcome::Done, None));
        }
        let mut account = self.account(user, now).ok_or(Refusal::NoSuchUser)?;
        let was_confirmed = account.is_confirmed;
        let confirmed_before = account.confirmed().map(str::to_owned);
        let (outcome, mail) = account.change(change, now, rules)?;
        // An account and its registration address have the same home group.
        if !was_confirmed
            && matches!(change, AccountChange::Confirm(_) | AccountChange::Reset(..))
            && let Some(key) = account.confirmed().map(AddressKey::of_mail)
        {
            let mut address = self.address(key, now);
            address.claim(user, now)?;
            self.addresses.put(key.0, Some(&address));
        }
        self.accounts.put(user.0, Some(&account));
        if rules.keeps_account_details {
            let mut details = self.details(user);
            details.update(change, confirmed_before.as_deref(), &account, now);
            if details == AccountDetails::default() {
                self.details.remove(split_u128(user.0));
            } else if self.details.get(&split_u128(user.0)) != Some(&details) {
                self.details.insert(split_u128(user.0), details);
            }
        }
        let event = |mail| match SecurityChange::of(change) {
            Some(what) if rules.names_security_changes => notice_event(AccountNotice::Changed(user, what)),
            _ => mail_event((user, mail)),
        };
        let event = if was_confirmed { mail.map(event) } else { None };
        Ok((outcome, event))
    }

    fn apply_address_step(
        &mut self,
        key: AddressKey,
        step: &AddressStep,
        now: Timestamp,
        rules: Rules,
    ) -> Result<(Outcome, Mail), Refusal> {
        let mut address = self.address(key, now);
        let mut outcome = Outcome::Done;
        let mut mail = None;
        match *step {
            AddressStep::Try => {
                address.tries.record_attempt(now)?;
                outcome = Outcome::Stored { version: address.tries.is_unlocked().into() };
            }
            AddressStep::Passed => address.tries = AttemptThrottle::default(),
            AddressStep::Mail(purpose) => {
                address.take_email_quota(now)?;
                mail = match (address.owner, address.newcomer) {
                    (Some((owner, _)), _) => Some((owner, AccountMail::Link(purpose))),
                    (None, Some((newcomer, _))) => newcomer_mail(purpose, key, rules).map(|mail| (newcomer, mail)),
                    (None, None) => None,
                };
            }
            AddressStep::MailFor(user, purpose) => {
                self.take_confirmation_quota(key, &mut address, now, rules)?;
                mail = Some(match address.owner {
                    Some((owner, _)) if owner != user => (owner, AccountMail::Known),
                    _ if purpose == Purpose::Move && rules.repeats_confirmations => {
                        address.newcomer.get_or_insert((user, now + ACCOUNT_SESSION_TTL));
                        (user, AccountMail::LinkTo(purpose, key))
                    }
                    _ => (user, AccountMail::Link(purpose)),
                });
            }
            AddressStep::Claim(user) => {
                address.claim(user, now)?;
                outcome = Outcome::Stored { version: now.0 };
            }
            AddressStep::Release(user, at) => address.owner = address.owner.filter(|claim| *claim != (user, at)),
        }
        self.addresses.put(key.0, Some(&address));
        Ok((outcome, mail.map(mail_event)))
    }
}

impl AddressRecord {
    /// Whether the claim is too old for the claiming account to complete.
    pub fn has_old_claim(&self, now: Timestamp) -> bool {
        self.owner.is_some_and(|(_, at)| at + Millis(2 * ADDRESS_CLAIM_TTL.0) < now)
    }

    fn claim(&mut self, user: UserId, now: Timestamp) -> Result<(), Denial> {
        if self.owner.is_some_and(|(owner, _)| owner != user) {
            return Err(Denial::Taken);
        }
        self.owner = Some((user, now));
        self.newcomer = self.newcomer.filter(|(newcomer, _)| *newcomer != user);
        Ok(())
    }

    /// Counts an email against the rate limit.
    fn take_email_quota(&mut self, now: Timestamp) -> Result<(), Denial> {
        self.mails_whole_at = consume_quota(self.mails_whole_at, now, MAILS_PER_HOUR)?;
        Ok(())
    }
}

impl<T: Expiring> Stored for Records<T> {
    fn write_all(&self, prefix: KeyPrefix, rows: &mut RowWriter) {
        self.rows.iter().for_each(|(&key, row)| rows.put(prefix.key(&split_u128(key)), row.to_vec()));
    }

    fn write_dirty(&mut self, prefix: KeyPrefix, rows: &mut RowWriter) {
        for key in std::mem::take(&mut self.dirty) {
            match self.rows.get(&key) {
                Some(row) => rows.put(prefix.key(&split_u128(key)), row.to_vec()),
                None => rows.remove(prefix.key(&split_u128(key))),
            }
        }
    }

    fn load(&mut self, prefix: KeyPrefix, row: &Row) -> Result<(), CorruptRow> {
        let key = join_u128(prefix.rest_of(row)?);
        let record = row.decode::<T>()?;
        self.expiries.extend(record.end().map(|end| (end, key)));
        self.rows.insert(key, row.value.as_slice().into());
        Ok(())
    }
}
