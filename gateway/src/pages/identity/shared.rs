//! Helpers shared by the identity pages: form state, validation errors and redirects.

use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::{account_cookies, language};
use crate::pages::shared::form::Form;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, Assertion, IssuedSession, SignInContext};
use axum::response::Response;
use futures::future::BoxFuture;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::{AuthLevel, GroupId};
use vestibule_web::Language;
use vestibule_web::views::{Forms, IdentityPage, ProviderOption, Topic};

pub(super) const ACCOUNT: &str = "/account";
pub(super) const SIGN_IN: &str = "/account/sign-in";
pub(super) const VERIFY: &str = "/account/verify";
/// The accepted values of `?done=`.
const DONE: [&str; 15] = [
    "released",
    "revoked",
    "factors-reset",
    "saved",
    "removed",
    "mailed",
    "confirmed",
    "password",
    "signed-out",
    "proved",
    "left",
    "invited",
    "erased",
    "erasing",
    "nobody",
];
/// Maximum length of the `?next=` redirect target.
const NEXT_LEN_MAX: usize = 2_000;

pub(super) type PageResult = Result<Response, Problem>;

/// Whether a redirect target stays on this site. Prevents open redirects.
fn is_local_path(path: &str) -> bool {
    let is_plain = path.len() <= NEXT_LEN_MAX && path.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    is_plain && path.starts_with('/') && !path.starts_with("//")
}

/// Appends `next` to a path as its `?next=` parameter.
pub(super) fn with_next_param(path: &str, next: &str) -> String {
    format!("{path}?next={}", form_urlencoded::byte_serialize(next.as_bytes()).collect::<String>())
}

/// Builds form state with these values.
pub(super) fn form_with_values(values: &[(&str, &str)]) -> Forms {
    Forms {
        values: values.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect(),
        ..Forms::default()
    }
}

/// Builds empty form state with the confirmation message from `?done=`.
pub(super) fn form_with_confirmation(query: &Query) -> Forms {
    Forms { done: query.text("done").filter(|written| DONE.contains(written)).map(str::to_owned), ..Forms::default() }
}

/// Builds form state with the submitted values of the `kept` fields and one error. An error of the whole form has the
/// field name `page`.
pub(super) fn form_with_error(form: &Form, kept: &[&str], (field, why): (&str, &'static str)) -> Forms {
    let mut forms = form_with_values(&kept.iter().map(|&name| (name, form.text(name))).collect::<Vec<_>>());
    forms.wrong.insert(field.to_owned(), why);
    forms
}

/// Maps a problem to a field name and an error key. Returns the problem itself if no form can display it.
pub(super) fn to_field_error(problem: Problem) -> Result<(&'static str, &'static str), Problem> {
    let reason = problem.member("reason").and_then(|value| value.as_str()).unwrap_or_default();
    Ok(match (problem.code(), problem.field().unwrap_or_default()) {
        (Code::WeakPassword, _) => {
            ("password", ["short", "long"].into_iter().find(|why| *why == reason).unwrap_or("common"))
        }
        (Code::TooManyTries, _) => ("page", "often"),
        (Code::AddressTaken, _) => ("page", "in-use"),
        (Code::LastWay, _) => ("page", "last-way"),
        (Code::LastAdmin, _) => ("page", "last-admin"),
        (Code::AtCapacity | Code::LimitReached, _) => ("page", "full"),
        (Code::NotRelayed, _) => ("page", "no-mail"),
        (Code::InUse, _) => ("page", "has-shows"),
        (Code::NoSuchInvitationCode, _) => ("invitation", "invitation"),
        (Code::AlreadyUsed, _) => ("page", "used"),
        (Code::SharedCodeUsedUp, _) => ("invitation", "code-used-up"),
        (Code::ProofOfWorkRequired, _) => ("page", "needs-work"),
        (Code::NotEligible, _) => ("page", "entry"),
        (Code::OutOfBounds, "admits") => ("page", "ballot-gate"),
        (_, "email") => ("email", "own-email"),
        (_, "name") => ("name", "name"),
        (_, "code") => ("code", "code"),
        (_, "scopes") => ("scopes", "events"),
        (_, "expiresAt") => ("expiresAt", "within-year"),
        (_, "showtimeIds") => ("showtimeIds", "showtimes"),
        (_, "redirectUris") => ("redirectUris", "link"),
        (_, "months") => ("months", "months"),
        (_, "count") => ("count", "count"),
        (_, "codes") => ("codes", "codes"),
        (_, "dates") => ("page", "code-dates"),
        _ => return Err(problem),
    })
}

/// Like [`to_field_error`], for a form that has an address emailed. The error is the same with and without an account.
pub(super) fn to_email_error(problem: Problem) -> Result<(&'static str, &'static str), Problem> {
    if problem.code() == Code::TooManyTries { Ok(("page", "mail-quota")) } else { to_field_error(problem) }
}

/// Like [`to_field_error`], for a form that creates an account.
pub(super) fn to_registration_error(problem: Problem) -> Result<(&'static str, &'static str), Problem> {
    match problem.code() {
        Code::AlreadyExists => Ok(("page", "registered")),
        Code::AtCapacity => Ok(("page", "no-room")),
        _ => to_field_error(problem),
    }
}

/// Like [`to_field_error`], for a form that invites a member.
pub(super) fn to_invitation_error(problem: Problem) -> Result<(&'static str, &'static str), Problem> {
    if problem.code() == Code::AlreadyExists { Ok(("email", "member")) } else { to_field_error(problem) }
}

/// Like [`to_field_error`], for a form that submits a password, code or passkey. `refusal` is the error for rejected
/// credentials.
pub(super) fn to_credential_error(
    problem: Problem,
    refusal: (&'static str, &'static str),
) -> Result<(&'static str, &'static str), Problem> {
    if matches!(problem.code(), Code::WrongCredentials | Code::NoSuchSignIn) {
        Ok(refusal)
    } else {
        to_field_error(problem)
    }
}

/// The submitted password. Leading and trailing spaces are preserved.
pub(super) fn password(form: &Form) -> String {
    form.all("password").into_iter().next().unwrap_or_default()
}

pub(super) fn parse_language(form: &Form) -> Option<Language> {
    Language::OFFERED.into_iter().find(|language| language.code() == form.text("language"))
}

pub(super) fn assertion(form: &Form) -> Assertion<'_> {
    let [challenge, id, client_data, authenticator_data, signature, user] =
        ["challenge", "id", "clientData", "authenticatorData", "signature", "user"].map(|name| form.text(name));
    Assertion { challenge, id, client_data, authenticator_data, signature, user }
}

/// Lists the identity providers as pairs of URL name and display label.
pub(super) fn providers(app: &AppState) -> Vec<ProviderOption> {
    app.sessions
        .providers()
        .iter()
        .map(|provider| ProviderOption { name: provider.name.clone(), label: provider.label.clone() })
        .collect()
}

/// The error for a missing or unknown form action.
pub(super) fn unknown_action() -> Problem {
    Problem::malformed("missing or unknown form action").with("field", "do")
}

impl Visit {
    /// The `?next=` redirect target, if it is present and local.
    pub(super) fn next_param(&self) -> Option<String> {
        let (_, next) = language::pairs(self.path.split_once('?')?.1).find(|(name, _)| name == "next")?;
        is_local_path(&next).then(|| next.into_owned())
    }

    /// The `?next=` redirect target, or the account page by default.
    pub(super) fn next_path(&self) -> String {
        self.next_param().unwrap_or_else(|| ACCOUNT.to_owned())
    }

    /// Remembers the `?next=` target until an emailed link is opened in this browser.
    pub(super) fn remember_next(&mut self) -> Result<(), Problem> {
        let next = self.next_param();
        // A sale's entry page has nothing left to ask once the link is opened, or else the sale leads back to it.
        let sale =
            next.as_deref().filter(|path| path.starts_with("/showtimes/")).and_then(|it| it.strip_suffix("/entry"));
        self.add_cookie(account_cookies::return_path_cookie(&self.app, sale.or(next.as_deref()))?);
        Ok(())
    }

    /// Returns and forgets the target of [`Self::remember_next`].
    pub(super) fn take_remembered_next(&mut self, headers: &HeaderMap) -> Result<Option<String>, Problem> {
        self.add_cookie(account_cookies::return_path_cookie(&self.app, None)?);
        Ok(account_cookies::return_path(&self.app, headers).filter(|path| is_local_path(path)))
    }

    /// Redirects without a confirmation message.
    pub(super) fn redirect_to(self, path: &str) -> PageResult {
        self.redirect(path, None, None)
    }

    /// Redirects to another step, which then returns to this page.
    pub(super) fn redirect_via(self, step: &str) -> PageResult {
        let path = with_next_param(step, &self.path);
        self.redirect_to(&path)
    }

    /// Builds the login context for the visitor who submitted this form.
    pub(super) async fn login_context(&self, headers: &HeaderMap, form: &Form) -> Result<SignInContext, Problem> {
        let arrival = account_cookies::sign_in_context(&self.app, headers, form.key.clone(), true).await?;
        Ok(SignInContext { language: self.language, ..arrival })
    }

    /// Sets the cookies of a new session.
    pub(super) async fn set_session_cookies(&mut self, entered: &IssuedSession) -> Result<(), Problem> {
        account_cookies::after_sign_in(&self.app, entered)
            .await?
            .into_iter()
            .for_each(|cookie| self.add_cookie(cookie));
        Ok(())
    }

    /// Sets the session cookies and redirects to `next`, via 2FA verification if the session requires it.
    pub(super) async fn complete_login(mut self, entered: &IssuedSession, next: &str) -> PageResult {
        self.set_session_cookies(entered).await?;
        if entered.strength == AuthLevel::Half {
            self.redirect_to(&with_next_param(VERIFY, next))
        } else {
            self.redirect_to(next)
        }
    }

    /// Renders an identity page.
    pub(super) async fn render_identity_page(self, topic: Topic, forms: Forms) -> PageResult {
        let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
        let next = self.next_param();
        self.render_identity_page_with(status, topic, forms, next.as_deref()).await
    }

    /// Renders an identity page with this status. Its links carry `next`.
    pub(super) fn render_identity_page_with(
        mut self,
        status: StatusCode,
        topic: Topic,
        forms: Forms,
        next: Option<&str>,
    ) -> BoxFuture<'_, PageResult> {
        Box::pin(async move {
            let mut settings = FrameSettings::default();
            let organisation = self.staff_caller.and_then(|caller| caller.organiser().ok()?.organisation().ok());
            if let Some(organisation) = organisation {
                settings.heading = self.app.ctx.organisation_name(organisation).await;
            }
            if matches!(
                topic,
                Topic::Step { step: "mailed" | "found" }
                    | Topic::Account(_)
                    | Topic::Team { .. }
                    | Topic::Organisations { .. }
            ) {
                // Relays serve all groups, so checking any one group is enough.
                self.frame.channels = self.app.notifications.cached_relay_capabilities(GroupId(1)).await;
            }
            let onward = next.map(|next| with_next_param("", next)).unwrap_or_default();
            self.render(status, IdentityPage { topic, forms, onward }, settings).await
        })
    }

    /// Renders a page of one step.
    pub(super) async fn render_step(self, step: &'static str, forms: Forms) -> PageResult {
        self.render_identity_page(Topic::Step { step }, forms).await
    }

    /// Renders the page for a used or expired link. Returns any other problem as an error.
    pub(super) async fn render_expired_link(self, problem: impl Into<Problem>) -> PageResult {
        match problem.into() {
            problem if problem.code() != Code::NoSuchSignIn => Err(problem),
            _ => {
                self.render_identity_page_with(StatusCode::GONE, Topic::Step { step: "over" }, Forms::default(), None)
                    .await
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::is_local_path;

    #[test]
    fn redirect_target_must_be_local() {
        assert!(is_local_path("/") && is_local_path("/showtimes/showtime_1/entry?invitation=a%20b"));
        for path in ["", "https://example.org", "//example.org", "/\\example.org", "/\t/example.org", "/ä", "a"] {
            assert!(!is_local_path(path), "{path}");
        }
    }
}
