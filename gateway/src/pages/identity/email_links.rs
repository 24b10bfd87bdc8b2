//! Pages for emailed links: email confirmation, magic link, password reset and email change. A GET changes nothing,
//! because link scanners also open links.

use super::shared::{ACCOUNT, PageResult, SIGN_IN, form_with_error, password, to_credential_error};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use axum::extract::Path;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::{Account, Purpose, UserId};
use vestibule_web::views::{Forms, Topic};

const CONFIRMED: &str = "/account?done=confirmed";

fn is_own(visit: &Visit, user: UserId) -> bool {
    visit.caller.is_some_and(|caller| caller.session().is_ok_and(|(own, _)| own == user))
}

/// The address that a link of this purpose was sent to.
fn recipient(account: &Account, purpose: Purpose) -> String {
    if purpose == Purpose::Move { &account.new_email } else { &account.email }.clone().unwrap_or_default()
}

/// Shows the step of a link, or reports that the link has expired.
async fn show(token: &str, purpose: Purpose, visit: Visit, mut forms: Forms) -> PageResult {
    let (user, account) = match with_retry(|| visit.app.sessions.verify_email_link(token, purpose)).await {
        Ok(found) => found,
        Err(problem) => return visit.render_expired_link(problem).await,
    };
    let step = match (purpose, is_own(&visit, user)) {
        (Purpose::Confirm, true) => "confirm",
        (Purpose::Confirm, false) => "confirm-password",
        (Purpose::Move, true) => "move",
        (Purpose::Move, false) if account.password.is_some() => "move-password",
        (Purpose::Move, false) => "move-sign-in",
        (Purpose::Reset, _) => "reset",
        (Purpose::SignIn | Purpose::Grant, _) => "link",
    };
    forms.values.insert("email".to_owned(), recipient(&account, purpose));
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let here = visit.path.clone();
    visit.render_identity_page_with(status, Topic::Step { step }, forms, Some(&here)).await
}

/// Shows a step again with its error.
async fn show_error(token: &str, purpose: Purpose, visit: Visit, form: &Form, problem: Problem) -> PageResult {
    if problem.code() == Code::NoSuchSignIn {
        return visit.render_expired_link(problem).await;
    }
    let error = to_credential_error(problem, ("password", "password"))?;
    show(token, purpose, visit, form_with_error(form, &[], error)).await
}

/// `GET /account/confirm/{token}`
pub(crate) async fn show_confirm(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::Confirm, visit, Forms::default()).await
}

/// `POST /account/confirm/{token}`
pub(crate) async fn confirm(Path(token): Path<String>, visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    confirm_address(&token, Purpose::Confirm, visit, &headers, &form).await
}

/// A user who confirms an address with their password is also signed in.
async fn confirm_address(
    token: &str,
    purpose: Purpose,
    mut visit: Visit,
    headers: &HeaderMap,
    form: &Form,
) -> PageResult {
    let app = visit.app.clone();
    let (user, account) = match with_retry(|| app.sessions.verify_email_link(token, purpose)).await {
        Ok(found) => found,
        Err(problem) => return visit.render_expired_link(problem).await,
    };
    let is_own = is_own(&visit, user);
    // The session has ended since the page was loaded, so its form did not ask for the password.
    if !is_own && !form.has("password") {
        let forms = form_with_error(form, &[], ("page", "signed-out"));
        return show(token, purpose, visit, forms).await;
    }
    if let Err(error) = app.accounts.confirm_email(token, visit.caller, Some(&password(form))).await {
        return show_error(token, purpose, visit, form, error.into()).await;
    }
    if is_own {
        let next = visit.take_remembered_next(headers)?;
        return visit.redirect_to(next.as_deref().unwrap_or(CONFIRMED));
    }
    sign_in(visit, headers, form, &recipient(&account, purpose), "confirmed").await
}

/// Signs in with the password just submitted. If that fails, the form's change remains in effect.
async fn sign_in(mut visit: Visit, headers: &HeaderMap, form: &Form, email: &str, written: &str) -> PageResult {
    let arrival = visit.login_context(headers, form).await?;
    match visit.app.sessions.log_in_by_password(email, &password(form), None, &arrival).await {
        Ok(entered) => {
            let next = visit.take_remembered_next(headers)?;
            visit.complete_login(&entered, &next.unwrap_or_else(|| format!("{ACCOUNT}?done={written}"))).await
        }
        Err(_) => visit.redirect_to(&format!("{SIGN_IN}?done={written}")),
    }
}

/// `GET /account/link/{token}`
pub(crate) async fn show_magic_link(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::SignIn, visit, Forms::default()).await
}

/// `POST /account/link/{token}`
pub(crate) async fn redeem_magic_link(
    Path(token): Path<String>,
    mut visit: Visit,
    headers: HeaderMap,
    form: Form,
) -> PageResult {
    let app = visit.app.clone();
    let arrival = visit.login_context(&headers, &form).await?;
    match with_retry(|| app.sessions.log_in_by_magic_link(&token, None, &arrival)).await {
        Ok(entered) => {
            let next = visit.take_remembered_next(&headers)?;
            visit.complete_login(&entered, next.as_deref().unwrap_or(ACCOUNT)).await
        }
        Err(problem) => visit.render_expired_link(problem).await,
    }
}

/// `GET /account/reset/{token}`
pub(crate) async fn show_reset(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::Reset, visit, Forms::default()).await
}

/// `POST /account/reset/{token}`
pub(crate) async fn reset(Path(token): Path<String>, visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    match visit.app.accounts.reset_password(&token, &password(&form)).await {
        Ok(email) => sign_in(visit, &headers, &form, &email, "password").await,
        Err(error) => show_error(&token, Purpose::Reset, visit, &form, error.into()).await,
    }
}

/// `GET /account/move/{token}`
pub(crate) async fn show_email_change(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::Move, visit, Forms::default()).await
}

/// `POST /account/move/{token}`
pub(crate) async fn confirm_email_change(
    Path(token): Path<String>,
    visit: Visit,
    headers: HeaderMap,
    form: Form,
) -> PageResult {
    confirm_address(&token, Purpose::Move, visit, &headers, &form).await
}
