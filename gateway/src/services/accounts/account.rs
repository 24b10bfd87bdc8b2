//! Account self-service: preferences, email confirmation and change, password reset and order history.

use super::service::AccountService;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation;
use crate::services::context::user_orders::complete_orders;
use crate::services::sessions::SessionService;
use crate::services::sessions::account_store::{extract_number, parse_link_token};
use crate::services::sessions::authentication::SignedIn;
use crate::services::sessions::login::language_code;
use crate::tokens::{AuthSource, Caller};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    Account, AccountChange, AddressKey, AddressRecords, AddressStep, Denial, ExactAddress, OrderView, Patch,
    PreferenceValue, Purpose, ReceivedTransfer, Timestamp, UserId,
};
use vestibule_notifications::links::received_pass_path;
use vestibule_web::Language;

/// An order of an account.
pub(crate) struct AccountOrderEntry {
    pub(crate) order: OrderView,
    /// The ticket link code, as emailed to the buyer. Set only for orders matched by email address alone.
    pub(crate) code: Option<String>,
}

/// The tickets of an account's confirmed email address.
#[derive(Default)]
pub(crate) struct AddressTickets {
    pub(crate) orders: Vec<AccountOrderEntry>,
    /// The tickets that others have sent, each with the path of its page.
    pub(crate) received: Vec<(ReceivedTransfer, String)>,
    /// Whether all groups responded.
    pub(crate) is_complete: bool,
}

impl AccountService {
    /// Updates the name, language and notification preferences. `None` values are unchanged.
    pub(crate) async fn update_preferences(
        &self,
        caller: Caller,
        name: Option<&str>,
        language: Option<Language>,
        [reminders, messages]: [Option<bool>; 2],
    ) -> Result<(), ServiceError> {
        let SignedIn { user, account, .. } = self.sessions.get_own_account(caller).await?;
        let values = [
            name.map(validation::parse_buyer_name).transpose()?.map(PreferenceValue::Name),
            language.map(language_code).map(PreferenceValue::Language),
            reminders.map(PreferenceValue::Reminders),
            messages.map(PreferenceValue::Messages),
        ];
        let patch = Patch::new(values.into_iter().flatten());
        let change = if self.ctx.level.supports(Feature::SettingsPatches).await? {
            AccountChange::PatchPreferences(patch)
        } else {
            AccountChange::Wish(patch.apply(&account.wishes)?)
        };
        self.sessions.change_account(user, change).await.map(drop)
    }

    /// Sends the confirmation link again: that of a pending change of address, or else that of the account's address.
    pub(crate) async fn resend_confirmation_email(&self, caller: Caller) -> Result<(), ServiceError> {
        let SignedIn { user, account, .. } = self.sessions.get_own_account(caller).await?;
        match (&account.new_email, &account.email) {
            (Some(email), _) => send_confirmation_link(&self.sessions, user, email, Purpose::Move).await,
            (None, Some(email)) if !account.is_confirmed => {
                send_confirmation_link(&self.sessions, user, email, Purpose::Confirm).await
            }
            (None, _) => Err(out_of_bounds("email", "the account has no unconfirmed email address")),
        }
    }

    /// Confirms the address of a new account, or a change of address. The link alone is not enough, because a stranger
    /// may have entered the address: the caller also needs a session of the account or its password.
    pub(crate) async fn confirm_email(
        &self,
        token: &str,
        caller: Option<Caller>,
        password: Option<&str>,
    ) -> Result<(), ServiceError> {
        let (user, secret) = parse_link_token(token)?;
        let account = self.sessions.read_account(user).await?.ok_or(ServiceError::SignInLinkExpired)?;
        let has_link = |purpose| account.has_link(purpose, secret, self.ctx.clock.now());
        let is_change = has_link(Purpose::Move);
        if !is_change && !has_link(Purpose::Confirm) {
            return Err(ServiceError::SignInLinkExpired);
        }
        if caller.and_then(|caller| caller.session().ok()).is_none_or(|(own, _)| own != user) {
            self.verify_account_password(&account, password.ok_or(Denial::Credentials)?).await?;
        }
        if is_change {
            return take_new_address(&self.sessions, user, &account, token).await;
        }
        self.sessions.change_account(user, AccountChange::Confirm(secret)).await?;
        self.sessions.evict_cached_sessions(user, &account);
        Ok(())
    }

    pub(super) async fn verify_account_password(&self, account: &Account, password: &str) -> Result<(), ServiceError> {
        let turn = self.sessions.password_pool().turn()?;
        let key = AddressKey::of_mail(account.email.as_deref().ok_or(Denial::Credentials)?);
        let is_attempt_allowed = extract_number(self.sessions.send_address_step(key, AddressStep::Try).await?)? == 1;
        turn.find(password, [account.password.clone().filter(|_| is_attempt_allowed)])
            .await?
            .ok_or(Denial::Credentials)?;
        if account.is_confirmed {
            self.sessions.reset_login_throttle(account).await;
        }
        Ok(())
    }

    /// Sets a password through an emailed reset link and revokes all sessions. Returns the email address.
    pub(crate) async fn reset_password(&self, token: &str, password: &str) -> Result<String, ServiceError> {
        let (user, account) = self.sessions.verify_email_link(token, Purpose::Reset).await?;
        let email = account.email.clone().unwrap_or_default();
        self.sessions.check_password_policy(password, &[&email, &account.wishes.name])?;
        self.sessions
            .change_account(
                user,
                AccountChange::Reset(parse_link_token(token)?.1, self.sessions.hash_password(password).await?),
            )
            .await?;
        self.sessions.evict_cached_sessions(user, &account);
        self.sessions.reset_login_throttle(&account).await;
        Ok(email)
    }

    /// Sets the caller's password, and ends their other sessions.
    pub(crate) async fn set_password(&self, caller: Caller, password: &str) -> Result<(), ServiceError> {
        let SignedIn { user, session, account } = self.sessions.require_recent_auth(caller).await?;
        let email = account
            .email
            .as_deref()
            .ok_or_else(|| out_of_bounds("email", "add an email address before setting a password"))?;
        self.sessions.check_password_policy(password, &[email, &account.wishes.name])?;
        self.sessions
            .change_account(user, AccountChange::SetPassword(self.sessions.hash_password(password).await?, session))
            .await?;
        self.sessions.evict_cached_sessions(user, &account);
        Ok(())
    }

    /// Emails a confirmation link to the caller's new address. The response does not reveal whether the address is
    /// taken.
    pub(crate) async fn request_email_change(&self, caller: Caller, email: &str) -> Result<(), ServiceError> {
        let SignedIn { user, account, .. } = self.sessions.require_recent_auth(caller).await?;
        validation::parse_email(email)?;
        if account.ends_at().is_some() && !self.ctx.level.supports(Feature::AddressCorrection).await? {
            return Err(CallError::Upgrading.into());
        }
        let email = self.ctx.cluster.account_spelling(email).await?;
        let key = AddressKey::of_mail(&email);
        self.notifications.require_email_relay(self.sessions.address_home_group(key).await?).await?;
        self.sessions.change_account(user, AccountChange::WantAddress(email.clone())).await?;
        send_confirmation_link(&self.sessions, user, &email, Purpose::Move).await
    }

    /// Changes the account's email to the address that received this link. Only the account that requested the change
    /// can use the link, so a stranger who opens it does not give away their address.
    pub(crate) async fn confirm_email_change(&self, caller: Caller, token: &str) -> Result<(), ServiceError> {
        let (user, account) = self.sessions.verify_email_link(token, Purpose::Move).await?;
        if self.sessions.get_own_account(caller).await?.user != user {
            return Err(Denial::OtherAddress.into());
        }
        take_new_address(&self.sessions, user, &account, token).await
    }

    /// The orders placed with the caller's confirmed email address, and the tickets sent to it. Former addresses count
    /// up to the time at which the account gave them up.
    pub(crate) async fn list_tickets_by_email(&self, caller: Caller) -> Result<AddressTickets, ServiceError> {
        let SignedIn { user, account, .. } = self.sessions.get_own_account(caller).await?;
        self.sessions.merge_guests(user, &account).await;
        let mut found = AddressTickets { is_complete: true, ..AddressTickets::default() };
        let Some(current) = account.confirmed().map(ExactAddress::of_confirmed) else { return Ok(found) };
        let mut addresses = self.sessions.read_account_details(user).await?.former_addresses;
        addresses.retain(|(address, _)| *address != current);
        addresses.push((current, Timestamp(u64::MAX)));
        for (address, until) in addresses {
            self.add_address_tickets(&mut found, address, until).await?;
        }
        Ok(found)
    }

    /// Adds the tickets that an address received up to a given time. Each group is asked once.
    pub(super) async fn add_address_tickets(
        &self,
        found: &mut AddressTickets,
        address: ExactAddress,
        until: Timestamp,
    ) -> Result<(), ServiceError> {
        let groups = self.ctx.all_groups().await?.collect();
        for (_, records) in self.query_address_records(groups, address, Consistency::AppliedMin(0)).await {
            found.is_complete &= records.is_ok();
            let AddressRecords { orders, transfers, .. } = records.unwrap_or_default();
            for (order, generation) in orders.into_iter().filter(|(order, _)| order.placed_at <= until) {
                let code = Some(self.ctx.link_key().await?.code(order.order, generation));
                found.orders.push(AccountOrderEntry { code, order });
            }
            for received in transfers.into_iter().filter(|it| it.is_current && it.transfer.sent_at <= until) {
                let token = self.ctx.link_key().await?.transfer_token(received.order, &received.transfer);
                let path = received_pass_path(received.order, received.transfer.line_id, &token);
                found.received.push((received, path));
            }
        }
        Ok(())
    }

    /// Loads the buyer name and showtime of an account's order.
    pub(crate) async fn load_account_order(
        &self,
        own: AccountOrderEntry,
    ) -> Result<crate::services::context::orders::OrderWithShowtime, ServiceError> {
        Ok(self.ctx.find_order_with_showtime(own.order.order).await?.0)
    }

    /// Like [`Self::load_account_order`], but without the buyer's name, which takes a query for each order.
    pub(crate) async fn load_order_summary(
        &self,
        own: AccountOrderEntry,
    ) -> Result<crate::services::context::orders::OrderWithShowtime, ServiceError> {
        self.ctx.with_showtime(Box::new(own.order), None).await
    }

    /// The orders placed by the caller or with their confirmed email address, newest first, and whether the list is
    /// complete.
    pub(crate) async fn list_own_orders(&self, caller: Caller) -> Result<(Vec<AccountOrderEntry>, bool), ServiceError> {
        self.list_own_tickets(caller).await.map(|found| (found.orders, found.is_complete))
    }

    /// Like [`Self::list_own_orders`], with the tickets that others have sent.
    pub(super) async fn list_own_tickets(&self, caller: Caller) -> Result<AddressTickets, ServiceError> {
        let AddressTickets { mut orders, received, is_complete: has_all } = match caller.via {
            // A shop's buyer has no account, and so no confirmed address.
            AuthSource::Shop(_) => AddressTickets { is_complete: true, ..AddressTickets::default() },
            _ => self.list_tickets_by_email(caller).await?,
        };
        let (own, has_own) = self.ctx.get_buyer_holdings(caller).await?;
        let mut placed = BTreeMap::new();
        for listed in own.orders.chunk_by(|one, other| one.order.group() == other.order.group()) {
            let all = complete_orders(&self.ctx, listed[0].order.group(), caller.user, listed.to_vec()).await?;
            placed.extend(all.into_iter().filter(|it| caller.covers_showtime(it.showtime)).map(|it| (it.order, it)));
        }
        orders.retain(|found| !placed.contains_key(&found.order.order));
        orders.extend(placed.into_values().map(|order| AccountOrderEntry { order, code: None }));
        orders.sort_by_key(|found| Reverse((found.order.placed_at, found.order.order)));
        Ok(AddressTickets { orders, received, is_complete: has_all && has_own })
    }
}

/// Emails the link with which an account confirms this address.
async fn send_confirmation_link(
    sessions: &SessionService,
    user: UserId,
    email: &str,
    purpose: Purpose,
) -> Result<(), ServiceError> {
    let key = AddressKey::of_mail(email);
    sessions.find_address_owner(key).await?;
    sessions.send_address_step(key, AddressStep::MailFor(user, purpose)).await.map(drop)
}

/// Gives an account the new address that this link confirms, and releases its old one.
async fn take_new_address(
    sessions: &SessionService,
    user: UserId,
    account: &Account,
    token: &str,
) -> Result<(), ServiceError> {
    let email = account.new_email.clone().ok_or(ServiceError::SignInLinkExpired)?;
    let claimed_at = sessions.claim_address(AddressKey::of_mail(&email), user).await?;
    sessions
        .change_account(user, AccountChange::TakeAddress(email, claimed_at, Some(parse_link_token(token)?.1)))
        .await?;
    sessions.evict_cached_sessions(user, account);
    if let Some(old) = account.confirmed() {
        sessions.release_address(AddressKey::of_mail(old), user).await;
    }
    Ok(())
}
