//! Pages for emailed links: email confirmation, magic link, password reset and email change. A GET changes nothing,
//! because link scanners also open links.

use super::shared::{ACCOUNT, PageResult, SIGN_IN, form_with_error, password, to_credential_error};
use crate::http::problem::Problem;
use crate::http::{account_cookies, session};
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::path_of;
use crate::pages::shared::visit::Visit;
use axum::extract::Path;
use http::HeaderMap;
use vestibule_api::Code;
use vestibule_engine::{Purpose, UserId};
use vestibule_web::views::Forms;

const CONFIRMED: &str = "/account?done=confirmed";

fn is_own(visit: &Visit, user: UserId) -> bool {
    visit.caller.is_some_and(|caller| caller.session().is_ok_and(|(own, _)| own == user))
}

async fn show(token: &str, purpose: Purpose, visit: Visit) -> PageResult {
    let user = match with_retry(|| visit.app.sessions.verify_email_link(token, purpose)).await {
        Ok((user, _)) => user,
        Err(problem) => return visit.render_expired_link(problem).await,
    };
    let step = match (purpose, is_own(&visit, user)) {
        (Purpose::Confirm, true) => "confirm",
        (Purpose::Confirm, false) => "confirm-password",
        (Purpose::Move, true) => "move",
        (Purpose::Move, false) => return visit.redirect_via(SIGN_IN),
        (Purpose::Reset, _) => "reset",
        (Purpose::SignIn | Purpose::Grant, _) => "link",
    };
    visit.render_step(step, Forms::default()).await
}

/// Shows a step again with its error, or reports that the link has expired.
async fn render_step_error(visit: Visit, step: &'static str, form: &Form, problem: Problem) -> PageResult {
    if problem.code() == Code::NoSuchSignIn {
        return visit.render_expired_link(problem).await;
    }
    visit.render_step(step, form_with_error(form, &[], to_credential_error(problem, ("password", "password"))?)).await
}

/// `GET /account/confirm/{token}`
pub(crate) async fn show_confirm(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::Confirm, visit).await
}

/// `POST /account/confirm/{token}`. A user who confirms with their password is also signed in.
pub(crate) async fn confirm(Path(token): Path<String>, mut visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    let app = visit.app.clone();
    let password = password(&form);
    let (user, account) = match with_retry(|| app.sessions.verify_email_link(&token, Purpose::Confirm)).await {
        Ok(found) => found,
        Err(problem) => return visit.render_expired_link(problem).await,
    };
    let is_own = is_own(&visit, user);
    if let Err(error) = app.accounts.confirm_email(&token, visit.caller, Some(&password)).await {
        return render_step_error(visit, if is_own { "confirm" } else { "confirm-password" }, &form, error.into())
            .await;
    }
    if is_own {
        let sale = session::cookie(&headers, "wanted", &app.ctx.site()).and_then(|sale| sale.parse().ok());
        visit.add_cookie(account_cookies::intended_sale_cookie(&app, None)?);
        return visit.redirect_to(&sale.map_or_else(|| CONFIRMED.to_owned(), path_of));
    }
    sign_in(visit, &headers, &form, &account.email.unwrap_or_default(), "confirmed").await
}

/// Signs in with the password just submitted. If that fails, the form's change remains in effect.
async fn sign_in(visit: Visit, headers: &HeaderMap, form: &Form, email: &str, written: &str) -> PageResult {
    let arrival = visit.login_context(headers, form).await?;
    match visit.app.sessions.log_in_by_password(email, &password(form), None, &arrival).await {
        Ok(entered) => visit.complete_login(&entered, &format!("{ACCOUNT}?done={written}")).await,
        Err(_) => visit.redirect_to(&format!("{SIGN_IN}?done={written}")),
    }
}

/// `GET /account/link/{token}`
pub(crate) async fn show_magic_link(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::SignIn, visit).await
}

/// `POST /account/link/{token}`
pub(crate) async fn redeem_magic_link(
    Path(token): Path<String>,
    visit: Visit,
    headers: HeaderMap,
    form: Form,
) -> PageResult {
    let app = visit.app.clone();
    let arrival = visit.login_context(&headers, &form).await?;
    match with_retry(|| app.sessions.log_in_by_magic_link(&token, None, &arrival)).await {
        Ok(entered) => visit.complete_login(&entered, ACCOUNT).await,
        Err(problem) => visit.render_expired_link(problem).await,
    }
}

/// `GET /account/reset/{token}`
pub(crate) async fn show_reset(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::Reset, visit).await
}

/// `POST /account/reset/{token}`
pub(crate) async fn reset(Path(token): Path<String>, visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    match visit.app.accounts.reset_password(&token, &password(&form)).await {
        Ok(email) => sign_in(visit, &headers, &form, &email, "password").await,
        Err(error) => render_step_error(visit, "reset", &form, error.into()).await,
    }
}

/// `GET /account/move/{token}`
pub(crate) async fn show_email_change(Path(token): Path<String>, visit: Visit) -> PageResult {
    show(&token, Purpose::Move, visit).await
}

/// `POST /account/move/{token}`
pub(crate) async fn confirm_email_change(Path(token): Path<String>, visit: Visit, form: Form) -> PageResult {
    let Some(caller) = visit.signed_in() else { return visit.redirect_via(SIGN_IN) };
    match visit.app.accounts.confirm_email_change(caller, &token).await.map_err(Problem::from) {
        Ok(()) => visit.redirect_to(CONFIRMED),
        Err(problem) if problem.code() == Code::OtherAddress => visit.redirect_via(SIGN_IN),
        Err(problem) => render_step_error(visit, "move", &form, problem).await,
    }
}
