//! Registering, signing in, and the sessions that come of it.
//!
//! A refresh token is the account, the secret of its family, and a secret of its own. The id of the session follows from that
//! of the family, so only somebody who has had one of its tokens can end it by showing an old one.

use super::account_store::{is_refusal, number, read_link, read_token, stored, write_token};
use crate::services::state::Desk;
use crate::common::error::Fault;
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::tokens::{Caller, Grant, Via};
use std::time::Duration;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Account, AccountChange, AddressKey, AddressStep, Denial, Factor, LanguageCode, NewSession, Origin, PasswordHash,
    PeopleAnswer, PeopleCommand, PeopleQuery, Proof, Purpose, Refusal, Registration, Role, Strength, UserId, Wishes,
    fingerprint,
};
use vestibule_auth::password;
use vestibule_web::Language;

/// How long a sign-in waits for all groups to adopt who its owner was. The rest is done later.
const GATHER_PATIENCE: Duration = Duration::from_secs(3);

/// How somebody comes to sign in.
pub(crate) struct Arrival {
    pub(crate) key: IdempotencyKey,
    /// Browser and system.
    pub(crate) device: String,
    pub(crate) language: Language,
    /// Who they were until now.
    pub(crate) before: Option<Caller>,
    /// Whether a session may begin that still waits for its code. If not, the code has to come along.
    pub(crate) may_be_half: bool,
}

/// A session that has begun, or goes on.
pub(crate) struct Entered {
    pub(crate) user: UserId,
    pub(crate) session: u64,
    pub(crate) refresh_token: String,
    pub(crate) account: Box<Account>,
    pub(crate) strength: Strength,
}

impl Entered {
    /// Its owner as a buyer.
    pub(crate) fn caller(&self) -> Caller {
        let grant = Grant::Access { role: Role::Customer, organisation: None };
        Caller { via: Via::Session(self.user, self.session), ..Caller::plain(self.user, grant, false) }
    }
}

pub(super) fn language_code(language: Language) -> LanguageCode {
    LanguageCode::new(language.code()).unwrap_or(LanguageCode::USUAL)
}

fn session_of(family: u128) -> u64 {
    stored(family) as u64
}

impl Desk {
    /// Makes an account whose address is not confirmed yet. The answer is the same if somebody has that address.
    pub(crate) async fn register(
        &self,
        email: &str,
        password: &str,
        name: &str,
        arrival: &Arrival,
    ) -> Result<Entered, Fault> {
        let (email, name) = (validation::address(email)?, validation::buyer(name)?);
        self.check_password(password, &[&email, &name])?;
        self.must_mail(self.home_of(AddressKey::of_mail(&email)).await?).await?;
        let hash = self.hash_password(password).await?;
        self.make_account(Origin::Typed(email, hash), name, password, arrival).await
    }

    /// `shown` is a secret that its owner has shown: a retry with it gets the same account.
    pub(super) async fn make_account(
        &self,
        origin: Origin,
        name: String,
        shown: &str,
        arrival: &Arrival,
    ) -> Result<Entered, Fault> {
        let key = match &origin {
            Origin::Typed(email, _) | Origin::Invited(email, _) => AddressKey::of_mail(email),
            Origin::Login(login) => login.key,
        };
        let parts: &[&[u8]] = &[b"register", &key.0.to_be_bytes(), shown.as_bytes()];
        let (home, [random, _]) = (self.home_of(key).await?, self.secrets(&arrival.key.step("user"), parts).await?);
        let user = UserId::of_account(home, random);
        let (session, token) = self.new_session(user, parts, arrival).await?;
        let (id, wishes) =
            (session.id, Wishes { name, language: language_code(arrival.language), reminders: true, messages: true });
        self.send_people(home, PeopleCommand::Register(Registration { user, wishes, origin, session })).await?;
        self.entered(user, id, token).await
    }

    /// Signs in with a password, and with the code if the account has an authenticator.
    pub(crate) async fn log_in_by_password(
        &self,
        email: &str,
        password: &str,
        code: Option<&str>,
        arrival: &Arrival,
    ) -> Result<Entered, Fault> {
        let key = AddressKey::of_mail(&validation::address(email).map_err(|_| Denial::Credentials)?);
        let turn = self.people.pool().turn()?;
        let may_guess = number(self.step(key, AddressStep::Try).await?)? == 1;
        let record = self.cluster.address(key).await?;
        // Both are always looked for and hashed: how long it takes must not tell whether somebody has the address.
        let nobody = UserId::of_account(self.home_of(key).await?, 0);
        let [owner, newcomer] = [record.owner, record.newcomer].map(|it| it.map_or(nobody, |(user, _)| user));
        let (of_owner, of_newcomer) = futures::try_join!(self.read_account(owner), self.read_account(newcomer))?;
        let has_it = |account: &Account| may_guess && account.email.as_deref().map(AddressKey::of_mail) == Some(key);
        let mut found =
            [(owner, of_owner), (newcomer, of_newcomer)].map(|(user, it)| Some((user, it.filter(|it| has_it(it))?)));
        let hashes = [0, 1].map(|at| found[at].as_ref().and_then(|(_, account)| account.password.clone()));
        let at = turn.find(password, hashes).await?.ok_or(Denial::Credentials)?;
        let (user, account) = found[at].take().ok_or(Denial::Credentials)?;
        // Anybody can register with an address. That must not give them new tries of its owner's password.
        if at == 0 || record.owner.is_none() {
            self.step(key, AddressStep::Passed).await?;
        }
        let proof = Proof::Password(account.password.as_ref().ok_or(Denial::Credentials)?.salt);
        let factor = self.factor_of(user, &account, code, arrival).await?;
        self.open_session(user, (proof, factor), password, arrival).await
    }

    /// Has a link for signing in or for a new password mailed, if somebody has the address.
    pub(crate) async fn ask_link(&self, email: &str, purpose: Purpose) -> Result<(), Fault> {
        let key = AddressKey::of_mail(&validation::address(email)?);
        // It takes no hash, but counts as one: that bounds what a storm can ask of the groups.
        let _turn = self.people.pool().turn()?;
        self.must_mail(self.home_of(key).await?).await?;
        self.step(key, AddressStep::Mail(purpose)).await.map(drop)
    }

    /// The account of a mailed link that still works.
    pub(crate) async fn see_link(&self, token: &str, purpose: Purpose) -> Result<(UserId, Box<Account>), Fault> {
        let (user, secret) = read_link(token)?;
        let account =
            self.read_account(user).await?.filter(|account| account.has_link(purpose, secret, self.clock.now()));
        Ok((user, account.ok_or(Fault::SignInOver)?))
    }

    /// Signs in with a mailed link.
    pub(crate) async fn log_in_by_link(
        &self,
        token: &str,
        code: Option<&str>,
        arrival: &Arrival,
    ) -> Result<Entered, Fault> {
        let (user, secret) = read_link(token)?;
        let account = self.read_account(user).await?.ok_or(Fault::SignInOver)?;
        let works = account.has_link(Purpose::SignIn, secret, self.clock.now());
        // If it does not, this may be a retry: the engine knows.
        let factor = if works { self.factor_of(user, &account, code, arrival).await? } else { None };
        let entered = self.open_session(user, (Proof::Link(secret), factor), token, arrival).await?;
        self.forget_tries(&account).await;
        Ok(entered)
    }

    /// The second factor that comes with a sign-in.
    async fn factor_of(
        &self,
        user: UserId,
        account: &Account,
        code: Option<&str>,
        arrival: &Arrival,
    ) -> Result<Option<Factor>, Fault> {
        match code.filter(|_| account.has_factor()) {
            Some(code) => self.read_code(user, account, code).await.map(Some),
            None if account.authenticator.is_some() && !arrival.may_be_half => Err(Fault::SecondFactor),
            None => Ok(None),
        }
    }

    /// Its owner has come in by another way, and may try passwords again.
    pub(super) async fn forget_tries(&self, account: &Account) {
        if let Some(email) = account.email.as_deref() {
            let _ = self.step(AddressKey::of_mail(email), AddressStep::Passed).await;
        }
    }

    pub(super) async fn open_session(
        &self,
        user: UserId,
        (proof, factor): (Proof, Option<Factor>),
        shown: &str,
        arrival: &Arrival,
    ) -> Result<Entered, Fault> {
        let (session, token) =
            self.new_session(user, &[b"sign-in", &user.0.to_be_bytes(), shown.as_bytes()], arrival).await?;
        let id = session.id;
        self.change_account(user, AccountChange::SignIn(proof, factor, session)).await?;
        self.entered(user, id, token).await
    }

    async fn new_session(
        &self,
        user: UserId,
        parts: &[&[u8]],
        arrival: &Arrival,
    ) -> Result<(NewSession, String), Fault> {
        let [family, secret] = self.secrets(&arrival.key, parts).await?;
        let former = match arrival.before.filter(|before| matches!(before.grant, Grant::Access { .. })) {
            Some(Caller { user, is_guest: true, .. }) => Some(user),
            // An account that was never confirmed is no more than a guest.
            Some(Caller { via: Via::Session(other, id), .. }) if other != user => {
                self.live(other, id, true).await.is_ok_and(|live| live.is_provisional).then_some(other)
            }
            _ => None,
        };
        let session =
            NewSession { id: session_of(family), secret: stored(secret), device: arrival.device.clone(), former };
        Ok((session, write_token(&[user.0, family, secret])))
    }

    async fn entered(&self, user: UserId, session: u64, refresh_token: String) -> Result<Entered, Fault> {
        let account = self.read_account(user).await?.ok_or(Denial::SessionOver)?;
        let strength = account.session(session, self.clock.now()).ok_or(Denial::SessionOver)?.strength;
        if strength != Strength::Half {
            self.gather(user, &account).await;
        }
        Ok(Entered { user, session, refresh_token, account, strength })
    }

    /// Has every group adopt who the owner of an account was before. What fails stays in the account, for the next time.
    pub(super) async fn gather(&self, heir: UserId, account: &Account) {
        let one = async |former: UserId| {
            let (answers, mut is_complete) =
                self.ask_all(&PeopleQuery::Traces(former), Consistency::Linearizable).await?;
            for (group, answer) in answers {
                if let PeopleAnswer::Traces(showtimes) = answer
                    && !showtimes.is_empty()
                {
                    let adopted = self.send_people(group, PeopleCommand::Adopt { former, heir, showtimes }).await;
                    is_complete &= !adopted.is_err_and(|fault| !matches!(fault, Fault::Refused { .. }));
                }
            }
            if is_complete { self.change_account(heir, AccountChange::Adopted(former)).await.map(drop) } else { Ok(()) }
        };
        let all = futures::future::join_all(account.formers.iter().map(|former| one(*former)));
        let _ = tokio::time::timeout(GATHER_PATIENCE + self.config.read_patience, all).await;
    }

    /// The session of a refresh token, as it is before the token is used.
    pub(crate) async fn see_refresh(&self, token: &str) -> Result<Caller, Fault> {
        let [user, family, _] = read_token(token).ok_or(Denial::SessionOver)?;
        let (user, grant) = (UserId(user), Grant::Access { role: Role::Customer, organisation: None });
        let account = self.read_account(user).await?.ok_or(Denial::SessionOver)?;
        let session = account.session(session_of(family), self.clock.now()).ok_or(Denial::SessionOver)?;
        Ok(Caller { via: Via::Session(user, session.id), ..Caller::plain(user, grant, false) })
    }

    /// Exchanges a refresh token for its successor. One that was used before ends its session, unless the key is the same.
    pub(crate) async fn refresh(&self, token: &str, key: &IdempotencyKey) -> Result<Entered, Fault> {
        let (user, session) = self.see_refresh(token).await?.session()?;
        let [_, family, used] = read_token(token).ok_or(Denial::SessionOver)?;
        // Not from the keys of tokens, which may turn before a retry.
        let next =
            key.required().map_or_else(|_| self.ids.draw(), |key| fingerprint(&[token.as_bytes(), key.as_bytes()]));
        let change = AccountChange::Refresh { session, used: stored(used), next: stored(next) };
        if number(self.change_account(user, change).await?)? == 0 {
            self.people.sessions.forget(&(user, session));
            tracing::info!(%user, "a refresh token was used twice: its session is ended");
            return Err(Denial::SessionOver.into());
        }
        self.entered(user, session, write_token(&[user.0, family, next])).await
    }

    /// Ends a session of the caller's account: this one, or with `None` their own.
    pub(crate) async fn end_session(&self, caller: Caller, which: Option<u64>) -> Result<(), Fault> {
        let (user, own) = caller.session()?;
        if which.is_some() {
            self.own_account(caller).await?;
        }
        let id = which.unwrap_or(own);
        match self.change_account(user, AccountChange::SignOut(id)).await {
            Err(fault) if !is_refusal(&fault, Denial::SessionOver) => return Err(fault),
            _ => self.people.sessions.forget(&(user, id)),
        }
        Ok(())
    }

    /// Ends all other sessions of the caller's account.
    pub(crate) async fn end_other_sessions(&self, caller: Caller) -> Result<(), Fault> {
        let (user, own, account) = self.own_account(caller).await?;
        self.change_account(user, AccountChange::SignOutOthers(Some(own))).await?;
        self.forget_sessions(user, &account);
        Ok(())
    }

    /// Ends all sessions of the account with an address. For operators.
    pub(crate) async fn end_sessions_of(&self, email: &str) -> Result<(), Fault> {
        let (user, account) =
            self.owner_of(AddressKey::of_mail(&validation::address(email)?)).await?.ok_or(Refusal::NoSuchUser)?;
        self.change_account(user, AccountChange::SignOutOthers(None)).await?;
        self.forget_sessions(user, &account);
        Ok(())
    }

    pub(super) fn forget_sessions(&self, user: UserId, account: &Account) {
        account.sessions.iter().for_each(|session| self.people.sessions.forget(&(user, session.id)));
    }

    pub(super) fn check_password(&self, password: &str, names: &[&str]) -> Result<(), Fault> {
        let site = self.site();
        let host = site.origin.split(['/', ':']).nth(3).unwrap_or_default();
        Ok(password::check(password, &[names, &[host], &host.split('.').collect::<Vec<_>>()].concat())?)
    }

    pub(super) async fn hash_password(&self, password: &str) -> Result<PasswordHash, Fault> {
        Ok(self.people.pool().turn()?.hash(password, self.ids.draw().to_be_bytes()).await?)
    }
}
