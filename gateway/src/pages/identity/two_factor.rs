//! Two-factor authentication (2FA): verifying and enrolling passkeys and TOTP authenticator apps.

use super::shared::{
    ACCOUNT, PageResult, SIGN_IN, VERIFY, assertion, form_with_error, form_with_values, password, to_credential_error,
    to_field_error, with_next_param,
};
use super::sign_in::sign_out;
use crate::http::account_cookies;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, Attestation, SignedIn};
use crate::tokens::Caller;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::Account;
use vestibule_web::views::{Forms, NewPasskey, Topic};

/// The session to verify: a pending login that awaits its second factor, or else the visitor's current session.
async fn session_to_verify(visit: &Visit, headers: &HeaderMap) -> Result<Option<(Caller, Box<Account>)>, Problem> {
    for caller in [account_cookies::pending_session(&visit.app, headers).await, visit.signed_in()].into_iter().flatten()
    {
        match with_retry(|| visit.app.accounts.get_authenticating_account(caller)).await {
            Ok((_, account)) => return Ok(Some((caller, account))),
            Err(problem) if problem.code() == Code::SessionOver => {}
            Err(problem) => return Err(problem),
        }
    }
    Ok(None)
}

/// `GET /account/verify`
pub(crate) async fn show_verify(visit: Visit, headers: HeaderMap) -> PageResult {
    let next = visit.next_path();
    let Some((caller, account)) = session_to_verify(&visit, &headers).await? else {
        return visit.redirect_to(&with_next_param(SIGN_IN, &next));
    };
    render_verify(visit, caller, &account, Forms::default()).await
}

/// `POST /account/verify`
pub(crate) async fn verify(mut visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    let app = visit.app.clone();
    let next = visit.next_path();
    let Some((caller, account)) = session_to_verify(&visit, &headers).await? else {
        return visit.redirect_to(&with_next_param(SIGN_IN, &next));
    };
    let (proved, refusal) = match form.text("do") {
        "sign-out" => {
            sign_out(&mut visit, &headers).await?;
            return visit.redirect_to(&format!("{SIGN_IN}?done=signed-out"));
        }
        "passkey" => (app.accounts.reauthenticate_by_passkey(caller, &assertion(&form)).await, ("page", "passkey")),
        _ if account.has_factor() => (app.accounts.reauthenticate(caller, form.text("code")).await, ("code", "code")),
        _ => (app.accounts.reauthenticate(caller, &password(&form)).await, ("password", "password")),
    };
    if let Err(error) = proved {
        return render_verify(
            visit,
            caller,
            &account,
            form_with_error(&form, &[], to_credential_error(error.into(), refusal)?),
        )
        .await;
    }
    account_cookies::after_authentication(&app, caller).await?.into_iter().for_each(|cookie| visit.add_cookie(cookie));
    visit.redirect_to(&next)
}

async fn render_verify(visit: Visit, caller: Caller, account: &Account, forms: Forms) -> PageResult {
    let challenge = if account.passkeys.is_empty() {
        None
    } else {
        Some(visit.app.accounts.create_passkey_challenge(Some(caller)).await?)
    };
    let has_app = account.authenticator.is_some();
    let has_password = account.password.is_some();
    visit
        .render_identity_page(
            Topic::Verify { has_factor: account.has_factor(), has_app, has_password, challenge },
            forms,
        )
        .await
}

/// Maps an authentication problem to the path of the step that resolves it. Returns other problems as errors.
pub(super) fn required_auth_step(problem: Problem) -> Result<&'static str, Problem> {
    match problem.code() {
        Code::SignInAgain | Code::SecondFactorRequired => Ok(VERIFY),
        Code::SessionOver => Ok(SIGN_IN),
        _ => Err(problem),
    }
}

/// What a visitor must do before adding a second factor.
enum Precondition {
    /// Complete the step at this path.
    Authenticate(&'static str),
    VerifyEmail,
}

impl Precondition {
    async fn respond(self, visit: Visit) -> PageResult {
        match self {
            Self::Authenticate(step) => visit.redirect_via(step),
            Self::VerifyEmail => {
                let topic = Topic::Step { step: "unverified" };
                visit.render_identity_page_with(StatusCode::FORBIDDEN, topic, Forms::default(), None).await
            }
        }
    }
}

/// Returns the visitor and their account if they may add a second factor.
async fn check_enrolment(visit: &Visit) -> Result<Result<(Caller, Box<Account>), Precondition>, Problem> {
    let Some(caller) = visit.signed_in() else { return Ok(Err(Precondition::Authenticate(SIGN_IN))) };
    match with_retry(|| visit.app.sessions.require_recent_auth(caller)).await {
        Ok(SignedIn { account, .. }) if account.ends_at().is_some() => Ok(Err(Precondition::VerifyEmail)),
        Ok(SignedIn { account, .. }) => Ok(Ok((caller, account))),
        Err(problem) => Ok(Err(Precondition::Authenticate(required_auth_step(problem)?))),
    }
}

/// The name under which devices and authenticator apps list the account.
fn label(account: &Account) -> &str {
    account.email.as_deref().unwrap_or(&account.wishes.name)
}

/// The options for a new passkey. The credential ids to exclude go into `forms`.
pub(super) async fn new_passkey(
    app: &AppState,
    caller: Caller,
    account: &Account,
    forms: &mut Forms,
) -> Result<NewPasskey, Problem> {
    let (user, _) = caller.session()?;
    if !account.passkeys.is_empty() {
        forms.values.insert("credentials".to_owned(), app.accounts.list_credential_ids(user).await?.join(" "));
    }
    let challenge = app.accounts.create_passkey_challenge(Some(caller)).await?;
    Ok(NewPasskey { challenge, user: app.accounts.generate_passkey_user_handle(user), name: label(account).to_owned() })
}

/// Shows new recovery codes, or redirects to the next page if there are none.
pub(super) async fn render_recovery_codes(visit: Visit, codes: Vec<String>) -> PageResult {
    let next = visit.next_param().unwrap_or_else(|| format!("{ACCOUNT}?done=saved"));
    if codes.is_empty() {
        visit.redirect_to(&next)
    } else {
        visit.render_identity_page(Topic::Recovery { codes }, form_with_values(&[("url", &next)])).await
    }
}

/// Registers the passkey submitted in a form. Returns recovery codes if it is the account's first factor.
pub(super) async fn add_passkey(
    app: &AppState,
    caller: Caller,
    headers: &HeaderMap,
    form: &Form,
) -> Result<Vec<String>, Problem> {
    let [challenge, client_data, attestation] = ["challenge", "clientData", "attestation"].map(|name| form.text(name));
    let answer = Attestation { challenge, client_data, attestation };
    with_retry(|| app.accounts.add_passkey(caller, &answer, account_cookies::device(headers), &form.key)).await
}

/// `GET /account/factor`: staff without 2FA choose a factor to enrol.
pub(crate) async fn show_choice(visit: Visit) -> PageResult {
    render_choice(visit, Forms::default()).await
}

/// `POST /account/factor`
pub(crate) async fn choose_passkey(visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    let (caller, _) = match check_enrolment(&visit).await? {
        Ok(fresh) => fresh,
        Err(precondition) => return precondition.respond(visit).await,
    };
    match add_passkey(&visit.app, caller, &headers, &form).await {
        Ok(codes) => render_recovery_codes(visit, codes).await,
        Err(problem) => {
            render_choice(visit, form_with_error(&form, &[], to_credential_error(problem, ("page", "passkey"))?)).await
        }
    }
}

async fn render_choice(visit: Visit, mut forms: Forms) -> PageResult {
    match check_enrolment(&visit).await? {
        Ok((caller, account)) => {
            let passkey = new_passkey(&visit.app, caller, &account, &mut forms).await?;
            visit.render_identity_page(Topic::Factor { passkey }, forms).await
        }
        Err(precondition) => precondition.respond(visit).await,
    }
}

/// `GET /account/authenticator`. The TOTP secret is stored only after the user submits a valid code for it.
pub(crate) async fn show_totp_setup(visit: Visit) -> PageResult {
    let secret = visit.app.accounts.generate_totp_secret();
    match check_enrolment(&visit).await? {
        Ok((_, account)) => render_totp_setup(visit, &account, &secret, Forms::default()).await,
        Err(precondition) => precondition.respond(visit).await,
    }
}

/// `POST /account/authenticator`
pub(crate) async fn enable_totp(visit: Visit, form: Form) -> PageResult {
    let (caller, account) = match check_enrolment(&visit).await? {
        Ok(fresh) => fresh,
        Err(precondition) => return precondition.respond(visit).await,
    };
    let secret = form.text("secret");
    match with_retry(|| visit.app.accounts.set_authenticator(caller, secret, form.text("code"), &form.key)).await {
        Ok(codes) => render_recovery_codes(visit, codes).await,
        Err(problem) => {
            render_totp_setup(visit, &account, secret, form_with_error(&form, &[], to_field_error(problem)?)).await
        }
    }
}

async fn render_totp_setup(visit: Visit, account: &Account, secret: &str, forms: Forms) -> PageResult {
    let site = visit.app.ctx.site();
    let host = site.origin.split(['/', ':']).nth(3).unwrap_or_default();
    let address = vestibule_auth::totp::provisioning_uri(secret, host, label(account));
    visit.render_identity_page(Topic::Authenticator { address, secret: secret.to_owned() }, forms).await
}
