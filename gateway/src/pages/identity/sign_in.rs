//! Sign-in, sign-out, registration and password reset requests.

use super::shared::{
    PageResult, assertion, form_with_confirmation, form_with_error, form_with_values, password, providers,
    to_credential_error, to_email_error, to_registration_error,
};
use crate::common::error::ServiceError;
use crate::http::account_cookies;
use crate::http::extract::{PasswordsThrottled, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use axum::Extension;
use http::{HeaderMap, StatusCode, header};
use vestibule_engine::Purpose;
use vestibule_web::views::{Forms, Topic};

/// The time that a full queue of password checks takes.
const BUSY_RETRY_SECS: u64 = 5;

/// `GET /account/sign-in`
pub(crate) async fn show(visit: Visit, query: Query) -> PageResult {
    render_page(visit, form_with_confirmation(&query)).await
}

/// `POST /account/sign-in`
pub(crate) async fn submit(
    visit: Visit,
    throttled: Option<Extension<PasswordsThrottled>>,
    headers: HeaderMap,
    form: Form,
) -> PageResult {
    let app = visit.app.clone();
    let email = form.text("email");
    let next = visit.next_path();
    if let Some(Extension(PasswordsThrottled { wait })) = throttled
        && !matches!(form.text("do"), "link" | "passkey")
    {
        app.ctx.metrics.record_rate_limited();
        let mut response = render_page(visit, form_with_error(&form, &["email"], ("page", "network"))).await?;
        *response.status_mut() = StatusCode::TOO_MANY_REQUESTS;
        response.headers_mut().insert(header::RETRY_AFTER, (wait.as_secs() + 1).into());
        return Ok(response);
    }
    let arrival = visit.login_context(&headers, &form).await?;
    let password = password(&form);
    let (entered, refusal) = match form.text("do") {
        "link" => match app.sessions.request_email_link(email, Purpose::SignIn).await {
            Ok(()) => return render_link_sent(visit, email).await,
            Err(error) => {
                return render_page(visit, form_with_error(&form, &["email"], to_email_error(error.into())?)).await;
            }
        },
        "passkey" => (app.accounts.log_in_by_passkey(&assertion(&form), arrival).await, ("page", "passkey")),
        _ if password.is_empty() => {
            return render_page(visit, form_with_error(&form, &["email"], ("password", "needed"))).await;
        }
        _ => (app.sessions.log_in_by_password(email, &password, None, &arrival).await, ("page", "credentials")),
    };
    match entered {
        Ok(entered) => visit.complete_login(&entered, &next).await,
        // Show the form again, because its other two ways to sign in still work.
        Err(ServiceError::Busy(_)) => {
            let mut response =
                render_page(visit, form_with_error(&form, &["email"], ("page", "passwords-busy"))).await?;
            *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
            response.headers_mut().insert(header::RETRY_AFTER, BUSY_RETRY_SECS.into());
            Ok(response)
        }
        Err(error) => {
            render_page(visit, form_with_error(&form, &["email"], to_credential_error(error.into(), refusal)?)).await
        }
    }
}

async fn render_page(visit: Visit, forms: Forms) -> PageResult {
    let topic = Topic::SignIn {
        challenge: visit.app.accounts.create_passkey_challenge(None).await?,
        providers: providers(&visit.app),
    };
    visit.render_identity_page(topic, forms).await
}

async fn render_link_sent(mut visit: Visit, email: &str) -> PageResult {
    visit.remember_next()?;
    visit.render_step("mailed", form_with_values(&[("email", email)])).await
}

/// `GET /account/register`
pub(crate) async fn show_register(visit: Visit) -> PageResult {
    visit.render_step("register", Forms::default()).await
}

/// `POST /account/register`
pub(crate) async fn register(mut visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    let app = visit.app.clone();
    let email = form.text("email");
    let password = password(&form);
    let arrival = visit.login_context(&headers, &form).await?;
    let next = visit.next_path();
    match with_retry(|| app.sessions.register_account(email, &password, form.text("name"), &arrival)).await {
        Ok(entered) => {
            visit.set_session_cookies(&entered).await?;
            visit.remember_next()?;
            visit.render_step("mailed", form_with_values(&[("email", email), ("url", &next)])).await
        }
        Err(problem) => {
            visit
                .render_step("register", form_with_error(&form, &["name", "email"], to_registration_error(problem)?))
                .await
        }
    }
}

/// `GET /account/reset`
pub(crate) async fn show_forgot_password(visit: Visit) -> PageResult {
    visit.render_step("forgotten", Forms::default()).await
}

/// `POST /account/reset`
pub(crate) async fn request_password_reset(visit: Visit, form: Form) -> PageResult {
    match visit.app.sessions.request_email_link(form.text("email"), Purpose::Reset).await {
        Ok(()) => render_link_sent(visit, form.text("email")).await,
        Err(error) => {
            visit.render_step("forgotten", form_with_error(&form, &["email"], to_email_error(error.into())?)).await
        }
    }
}

/// Ends this browser's sessions and clears its stored user data.
pub(crate) async fn sign_out(visit: &mut Visit, headers: &HeaderMap) -> Result<(), Problem> {
    let app = visit.app.clone();
    for caller in [visit.signed_in(), account_cookies::pending_session(&app, headers).await].into_iter().flatten() {
        with_retry(|| app.sessions.end_session(caller, None)).await?;
    }
    clear_browser_data(visit, headers)
}

/// Clears the signed-in user's cookies and browser storage.
pub(super) fn clear_browser_data(visit: &mut Visit, headers: &HeaderMap) -> Result<(), Problem> {
    for cookie in account_cookies::signed_out(&visit.app, &visit.shared_sales())? {
        visit.add_cookie(cookie);
    }
    clear_browser_storage(visit, headers)
}

/// Clears what scripts have stored. `Clear-Site-Data` would also delete unsynced scans, so a browser that has opened the
/// scanner runs `sign-out.js` instead.
pub(crate) fn clear_browser_storage(visit: &mut Visit, headers: &HeaderMap) -> Result<(), Problem> {
    match account_cookies::storage_cleanup_cookie(&visit.app, headers)? {
        Some(cookie) => visit.add_cookie(cookie),
        None => visit.clears_storage = true,
    }
    Ok(())
}
