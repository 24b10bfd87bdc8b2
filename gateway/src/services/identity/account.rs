//! What people do with their account.

use super::sessions::language_code;
use super::account_store::{number, read_link};
use crate::services::state::Desk;
use crate::common::error::{Fault, out_of_bounds};
use crate::common::validation;
use crate::tokens::Caller;
use std::cmp::Reverse;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Account, AccountChange, AddressKey, AddressStep, Denial, ExactAddress, Millis, OrderView, PeopleAnswer,
    PeopleQuery, Purpose, Strength, UserId, Wishes,
};
use vestibule_web::Language;

/// For so long after its owner has shown a factor, a session may change how the account is entered.
const FRESH: Millis = Millis::from_secs(10 * 60);

/// An order of an account.
pub(crate) struct OwnOrder {
    pub(crate) order: OrderView,
    /// Set if it is found only by its address: the code of its link, as in the mail to that address.
    pub(crate) code: Option<String>,
}

impl Desk {
    /// The caller's account as of now, with its id and that of their session.
    pub(crate) async fn own_account(&self, caller: Caller) -> Result<(UserId, u64, Box<Account>), Fault> {
        let ((user, id), now) = (caller.session()?, self.clock.now());
        let mut account = self.read_account(user).await?.ok_or(Denial::SessionOver)?;
        if account.session(id, now).ok_or(Denial::SessionOver)?.strength == Strength::Half {
            return Err(Fault::SecondFactor);
        }
        account.sessions.retain(|session| now < session.ends_at());
        Ok((user, id, account))
    }

    /// The same, if they have just shown all that the account asks for.
    pub(crate) async fn fresh_account(&self, caller: Caller) -> Result<(UserId, u64, Box<Account>), Fault> {
        let ((user, id, account), now) = (self.own_account(caller).await?, self.clock.now());
        let session = account.session(id, now).ok_or(Denial::SessionOver)?;
        let is_fresh =
            now <= session.proved_at + FRESH && (session.strength == Strength::Double || !account.has_factor());
        if is_fresh { Ok((user, id, account)) } else { Err(Fault::SignInAgain) }
    }

    /// Changes name, language, and whether reminders and messages are wanted. What is `None` stays.
    pub(crate) async fn change_wishes(
        &self,
        caller: Caller,
        name: Option<&str>,
        language: Option<Language>,
        [reminders, messages]: [Option<bool>; 2],
    ) -> Result<(), Fault> {
        let (user, _, account) = self.own_account(caller).await?;
        let before = account.wishes;
        let wishes = Wishes {
            name: name.map(validation::buyer).transpose()?.unwrap_or(before.name),
            language: language.map_or(before.language, language_code),
            reminders: reminders.unwrap_or(before.reminders),
            messages: messages.unwrap_or(before.messages),
        };
        self.change_account(user, AccountChange::Wish(wishes)).await.map(drop)
    }

    /// Has the link mailed again that confirms the caller's address.
    pub(crate) async fn ask_confirmation(&self, caller: Caller) -> Result<(), Fault> {
        let (user, _, account) = self.own_account(caller).await?;
        let email = account.email.as_deref().filter(|_| !account.is_confirmed);
        let key = AddressKey::of_mail(email.ok_or_else(|| out_of_bounds("email", "there is none to confirm"))?);
        self.owner_of(key).await?;
        self.step(key, AddressStep::MailFor(user, Purpose::Confirm)).await.map(drop)
    }

    /// Confirms an address by its link. A stranger may have registered with it, so the link is not enough: this needs a session
    /// of the account, or its password.
    pub(crate) async fn confirm(
        &self,
        token: &str,
        caller: Option<Caller>,
        password: Option<&str>,
    ) -> Result<(), Fault> {
        let (user, account) = self.see_link(token, Purpose::Confirm).await?;
        if caller.and_then(|caller| caller.session().ok()).is_none_or(|(own, _)| own != user) {
            self.check_own_password(&account, password.ok_or(Denial::Credentials)?).await?;
        }
        self.change_account(user, AccountChange::Confirm(read_link(token)?.1)).await?;
        self.forget_sessions(user, &account);
        Ok(())
    }

    pub(super) async fn check_own_password(&self, account: &Account, password: &str) -> Result<(), Fault> {
        let (turn, key) =
            (self.people.pool().turn()?, AddressKey::of_mail(account.email.as_deref().ok_or(Denial::Credentials)?));
        let may_guess = number(self.step(key, AddressStep::Try).await?)? == 1;
        turn.find(password, [account.password.clone().filter(|_| may_guess)]).await?.ok_or(Denial::Credentials)?;
        if account.is_confirmed {
            self.forget_tries(account).await;
        }
        Ok(())
    }

    /// Sets a password by a mailed link, and ends all sessions. Gives the address.
    pub(crate) async fn reset_password(&self, token: &str, password: &str) -> Result<String, Fault> {
        let (user, account) = self.see_link(token, Purpose::Reset).await?;
        let email = account.email.clone().unwrap_or_default();
        self.check_password(password, &[&email, &account.wishes.name])?;
        self.change_account(user, AccountChange::Reset(read_link(token)?.1, self.hash_password(password).await?))
            .await?;
        self.forget_sessions(user, &account);
        self.forget_tries(&account).await;
        Ok(email)
    }

    /// Sets the caller's password, and ends their other sessions.
    pub(crate) async fn set_password(&self, caller: Caller, password: &str) -> Result<(), Fault> {
        let (user, session, account) = self.fresh_account(caller).await?;
        let email = account.email.as_deref().ok_or_else(|| out_of_bounds("email", "a password needs an address"))?;
        self.check_password(password, &[email, &account.wishes.name])?;
        self.change_account(user, AccountChange::SetPassword(self.hash_password(password).await?, session)).await?;
        self.forget_sessions(user, &account);
        Ok(())
    }

    /// Has a link mailed to the address that the caller wants. The answer is the same if somebody else has it.
    pub(crate) async fn want_address(&self, caller: Caller, email: &str) -> Result<(), Fault> {
        let ((user, ..), email) = (self.fresh_account(caller).await?, validation::address(email)?);
        let key = AddressKey::of_mail(&email);
        self.must_mail(self.home_of(key).await?).await?;
        self.change_account(user, AccountChange::WantAddress(email)).await?;
        self.owner_of(key).await?;
        self.step(key, AddressStep::MailFor(user, Purpose::Move)).await.map(drop)
    }

    /// Gives the caller's account the address to which this link was mailed. Anybody else who opens the link gives nothing away.
    pub(crate) async fn take_address(&self, caller: Caller, token: &str) -> Result<(), Fault> {
        let (user, account) = self.see_link(token, Purpose::Move).await?;
        if self.own_account(caller).await?.0 != user {
            return Err(Denial::OtherAddress.into());
        }
        let email = account.new_email.clone().ok_or(Fault::SignInOver)?;
        let claimed_at = self.claim_address(AddressKey::of_mail(&email), user).await?;
        self.change_account(user, AccountChange::TakeAddress(email, claimed_at, Some(read_link(token)?.1))).await?;
        self.forget_sessions(user, &account);
        if let Some(old) = account.confirmed() {
            self.release_address(AddressKey::of_mail(old), user).await;
        }
        Ok(())
    }

    /// The orders that have the caller's confirmed address, and whether all groups have answered.
    pub(crate) async fn orders_by_address(&self, caller: Caller) -> Result<(Vec<OwnOrder>, bool), Fault> {
        let (user, _, account) = self.own_account(caller).await?;
        self.gather(user, &account).await;
        let Some(email) = account.confirmed() else { return Ok((Vec::new(), true)) };
        let (answers, is_complete) =
            self.ask_all(&PeopleQuery::Orders(ExactAddress::of(email)), Consistency::AppliedMin(0)).await?;
        let mut orders = Vec::new();
        for (_, answer) in answers {
            let PeopleAnswer::Orders(found) = answer else { continue };
            for (order, generation) in found {
                orders.push(OwnOrder { code: Some(self.link_key().await?.code(order.order, generation)), order });
            }
        }
        Ok((orders, is_complete))
    }

    /// One of them with its buyer's name, and its showtime.
    pub(crate) async fn with_name(&self, own: OwnOrder) -> Result<crate::services::orders::OrderHere, Fault> {
        Ok(self.find_here(own.order.order).await?.0)
    }

    /// Those and the orders that they have made, the newest first.
    pub(crate) async fn own_orders(&self, caller: Caller) -> Result<(Vec<OwnOrder>, bool), Fault> {
        let ((mut orders, has_all), (own, has_own)) =
            (self.orders_by_address(caller).await?, self.see_everything(caller).await?);
        orders.retain(|found| own.orders.iter().all(|order| order.order != found.order.order));
        orders.extend(own.orders.into_iter().map(|order| OwnOrder { order, code: None }));
        orders.sort_by_key(|found| Reverse((found.order.placed_at, found.order.order)));
        Ok((orders, has_all && has_own))
    }
}
