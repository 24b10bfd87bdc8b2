//! Account and invitation emails, composed from the current cluster state.
//!
//! Link secrets are generated here, and only their fingerprints enter the Raft log. These emails never contain a
//! person's name, because the user who entered the name may not own the address.

use crate::composer::{Composer, language_of};
use crate::email::Email;
use crate::error::ComposeError;
use crate::organisation::OrganisationSettings;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AccountChange, AccountMail, Actor, AddressKey, GetTeam, IdentityCommand, Invitation, OrganisationId, Outcome,
    Profile, Purpose, StaffCommand, TeamChange, UserId, fingerprint,
};
use vestibule_web::views::{EmailButton, EmailView, Moment};
use vestibule_web::{Language, Words};

/// Whether the secret's fingerprint was stored. The engine refuses it if the link's target no longer exists.
fn is_stored(answer: Result<Outcome, CallError>) -> Result<bool, CallError> {
    match answer {
        Err(CallError::Refused { .. }) => Ok(false),
        answer => answer.map(|_| true),
    }
}

/// Builds an email from the Fluent messages for `name`. The `said` part is the highlighted text.
fn view(
    organisation: &OrganisationSettings,
    language: Language,
    name: &str,
    values: &[(&str, &str)],
    link: String,
) -> EmailView {
    let say = |part| Words::of(language).say(&format!("email-{name}-{part}"), values);
    EmailView {
        head: say("head"),
        paragraphs: vec![vec![say("text")]],
        said: vec![say("said")],
        button: Some(EmailButton { label: say("button"), url: link }),
        notes: vec![say("note")],
        ..crate::email::blank_view(organisation, language, say("subject"))
    }
}

impl Composer {
    /// Composes an email to an account's owner. Each call generates a new link.
    pub async fn about_account(&self, user: UserId, mail: &AccountMail) -> Result<Option<Email>, ComposeError> {
        let account = self.cluster().account(user, Consistency::Linearizable).await?;
        let Some((home, account)) = user.home().zip(account) else { return Ok(None) };
        let email = account.email.as_deref();
        let confirmed = account.confirmed();
        let new_email = account.new_email.as_deref();
        let mail = match *mail {
            AccountMail::LinkTo(_, key) if new_email.map(AddressKey::of_mail) == Some(key) => {
                &AccountMail::LinkTo(Purpose::Move, key)
            }
            _ => mail,
        };
        let (name, path, to) = match mail {
            AccountMail::Link(purpose) | AccountMail::LinkTo(purpose, _) => match purpose {
                Purpose::Confirm if account.is_confirmed => return Ok(None),
                Purpose::Confirm => ("confirm", "confirm", email),
                Purpose::SignIn => ("sign-in", "link", confirmed),
                Purpose::Reset => ("reset", "reset", email),
                Purpose::Move => ("move", "move", new_email),
                Purpose::Grant => return Ok(None),
            },
            AccountMail::Known => ("known", "sign-in", confirmed),
            AccountMail::Moved(old) => ("left", "sign-in", Some(old.as_str()).filter(|old| Some(*old) != email)),
            AccountMail::Changed => ("changed", "reset", confirmed),
        };
        let Some(to) = to else { return Ok(None) };
        if matches!(*mail, AccountMail::LinkTo(_, key) if key != AddressKey::of_mail(to)) {
            return Ok(None);
        }
        let mut path = format!("/account/{path}");
        if let AccountMail::Link(purpose) | AccountMail::LinkTo(purpose, _) = *mail {
            let (token, secret) = self.generate_token(&user.0.to_be_bytes());
            let change =
                IdentityCommand::Change(user, AccountChange::PutLink(purpose, secret, AddressKey::of_mail(to)));
            if !is_stored(self.cluster().identity(home, self.request(), change).await)? {
                return Ok(None);
            }
            path = format!("{path}/{token}");
        }
        let language = language_of(account.wishes.language);
        let site = self.site().await?;
        self.site_email(&site, &self.site_view(&site, language, name, &path), to).map(Some)
    }

    /// Builds an email of the site itself from the `email-account-{name}` messages. Its button opens `path`.
    pub(crate) fn site_view(
        &self,
        site: &OrganisationSettings,
        language: Language,
        name: &str,
        path: &str,
    ) -> EmailView {
        let url = |path: &str| self.url(&format!("{path}?lang={}", language.code()));
        let values = [("site", site.name.as_str()), ("reset", &url("/account/reset"))];
        view(site, language, &format!("account-{name}"), &values, url(path))
    }

    pub(crate) fn site_email(
        &self,
        site: &OrganisationSettings,
        view: &EmailView,
        to: &str,
    ) -> Result<Email, ComposeError> {
        // An account belongs to the site, so replies about it do not go to the seller's staff.
        let mut email = Email::from_view(view, site, to.to_owned(), self.now())?;
        email.reply_to = None;
        Ok(email)
    }

    /// The name and branding of the site, as on its pages: those of its only seller, or else the product's.
    pub(crate) async fn site(&self) -> Result<Arc<OrganisationSettings>, ComposeError> {
        Ok(self.reader().sole_organisation().await?.unwrap_or_else(|| {
            let name = Words::of(Language::default()).word("product-name");
            Arc::new(OrganisationSettings::new(OrganisationId::SITE, name, Profile::default(), &BTreeMap::new()))
        }))
    }

    /// Returns the invitation if it is still pending.
    pub async fn invitation(&self, organisation: OrganisationId, id: u64) -> Result<Option<Invitation>, ComposeError> {
        let mut team = self.cluster().read(GetTeam(organisation)).await?;
        Ok(team.invitations.remove(&id).filter(|it| self.now() < it.ends_at))
    }

    /// Composes the email for a pending invitation. Each call generates a new link.
    pub async fn invite(
        &self,
        organisation: OrganisationId,
        id: u64,
        invitation: Invitation,
    ) -> Result<Option<Email>, ComposeError> {
        let sender = self.reader().organisation(organisation).await?;
        let (token, secret) = self.generate_token(&[organisation.0.to_be_bytes(), id.to_be_bytes()].concat());
        let seal = StaffCommand::Team(organisation, Actor::Operator, TeamChange::Seal(id, secret));
        if !is_stored(self.cluster().staff(self.request(), seal).await)? {
            return Ok(None);
        }
        let language = language_of(invitation.language);
        let words = Words::of(language);
        let end = Moment { millis: i64::try_from(invitation.ends_at.0).unwrap_or(i64::MAX), zone: None };
        let role = words.word(&format!("email-role-{}", invitation.rank.as_str()));
        let when = words.date(&end);
        let values = [("organisation", sender.name.as_str()), ("site", self.host()), ("role", &role), ("when", &when)];
        let link = self.url(&format!("/invitations/{token}?lang={}", language.code()));
        let view = view(&sender, language, "invitation", &values, link);
        Email::from_view(&view, &sender, invitation.email, self.now()).map(Some)
    }

    /// Returns a token that ends in a new secret, and the secret's fingerprint.
    fn generate_token(&self, head: &[u8]) -> (String, u128) {
        let secret = self.reader().ids.draw().to_be_bytes();
        (BASE64_URL_SAFE_NO_PAD.encode([head, &secret].concat()), fingerprint(&[&secret]))
    }
}
