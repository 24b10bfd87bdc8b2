//! Single sign-on (SSO): login through an identity provider, OAuth consent for API clients, and handover from an
//! organisation's own shop.

use super::shared::{PageResult, SIGN_IN, form_with_values};
use crate::common::idempotency::IdempotencyKey;
use crate::http::body::read_body;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::{account_cookies, session};
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::path_of;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, SignInContext};
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Redirect};
use http::{HeaderMap, StatusCode};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_auth::provider::name_of_apple_user;
use vestibule_web::views::{Forms, Topic};

/// The maximum size of a posted callback, in bytes.
const CALLBACK_LEN_MAX: usize = 16 << 10;

/// `GET /account/with/{provider}`
pub(crate) async fn start_login(Path(provider): Path<String>, mut visit: Visit) -> PageResult {
    match visit.app.sso.begin_external_login(&provider, &visit.next_path(), None).await {
        Ok((url, kept)) => {
            visit.add_cookie(account_cookies::login_state_cookie(&visit.app, &kept)?);
            visit.redirect_to(&url)
        }
        Err(error) => render_login_error(visit, error.into()).await,
    }
}

/// `GET /account/with/{provider}/back`: the OAuth callback. It is valid only in the browser that started the login.
pub(crate) async fn handle_callback(
    Path(provider): Path<String>,
    mut visit: Visit,
    headers: HeaderMap,
    query: Query,
) -> PageResult {
    let app = visit.app.clone();
    let kept = session::cookie(&headers, "login", &app.ctx.site()).unwrap_or_default();
    let key = IdempotencyKey::new(Some("login".to_owned()));
    let arrival = SignInContext {
        language: visit.language,
        ..account_cookies::sign_in_context(&app, &headers, key, true).await?
    };
    visit.add_cookie(account_cookies::login_state_cookie(&app, "")?);
    match app.sso.finish_external_login(&provider, &kept, |name| query.text(name), &arrival).await {
        Ok((Some(entered), next)) => visit.complete_login(&entered, &next).await,
        Ok((None, next)) => visit.redirect_to(&next),
        Err(error) => render_login_error(visit, error.into()).await,
    }
}

/// `POST /account/with/{provider}/back`: the callback of a provider that uses `form_post`, such as Apple. A cross-site
/// POST has no `SameSite=Lax` cookies, so this redirects to the GET, which has them. It changes nothing, and therefore
/// needs no CSRF check.
pub(crate) async fn redirect_posted_callback(State(app): State<Arc<AppState>>, request: Request) -> PageResult {
    let path = request.uri().path().to_owned();
    let body = read_body(request, &app, CALLBACK_LEN_MAX).await?;
    let mut query = form_urlencoded::Serializer::new(String::new());
    for (name, value) in form_urlencoded::parse(&body) {
        if ["state", "code", "iss", "error", "error_description"].contains(&&*name) {
            query.append_pair(&name, &value);
        } else if name == "user" {
            query.append_pair("name", &name_of_apple_user(&value).unwrap_or_default());
        }
    }
    Ok(Redirect::to(&format!("{path}?{}", query.finish())).into_response())
}

async fn render_login_error(mut visit: Visit, problem: Problem) -> PageResult {
    let step = match problem.code() {
        Code::AddressTaken => "taken",
        Code::WrongOrganisation => "no-house",
        Code::WrongCredentials | Code::NoSuchSignIn | Code::SessionOver => "failed",
        _ => return Err(problem),
    };
    SIGN_IN.clone_into(&mut visit.path);
    visit.render_identity_page_with(StatusCode::FORBIDDEN, Topic::Step { step }, Forms::default(), None).await
}

/// `GET /account/authorize`
pub(crate) async fn show_consent(visit: Visit, query: Query) -> PageResult {
    let asked = visit.app.organisations.parse_authorization_request(|name| query.text(name)).await?;
    if asked.error.is_some() {
        let url = visit.app.organisations.authorization_redirect_url(&asked, None).await?;
        return visit.redirect_to(&url);
    }
    let Some(caller) = visit.signed_in() else { return visit.redirect_via(SIGN_IN) };
    let email = with_retry(|| visit.app.sessions.get_own_account(caller)).await?.account.email.unwrap_or_default();
    visit
        .render_step(
            "authorize",
            form_with_values(&[("program", &asked.client_name), ("house", &asked.organisation), ("email", &email)]),
        )
        .await
}

/// `POST /account/authorize`. The CSP forbids a form from redirecting to another site, so this renders an interstitial
/// page.
pub(crate) async fn submit_consent(visit: Visit, query: Query, form: Form) -> PageResult {
    let asked = visit.app.organisations.parse_authorization_request(|name| query.text(name)).await?;
    let Some(caller) = visit.signed_in() else { return visit.redirect_via(SIGN_IN) };
    let url =
        visit.app.organisations.authorization_redirect_url(&asked, (!form.has("refuse")).then_some(caller)).await?;
    visit.render_step("leaving", form_with_values(&[("url", &url)])).await
}

/// `GET /vouched/{token}`
pub(crate) async fn show_shop_handover(Path(token): Path<String>, visit: Visit) -> PageResult {
    match visit.app.organisations.open_shop_handover(&token).await {
        Ok(_) => visit.render_step("vouched", Forms::default()).await,
        Err(error) => visit.render_expired_link(error).await,
    }
}

/// `POST /vouched/{token}`
pub(crate) async fn accept_shop_handover(Path(token): Path<String>, mut visit: Visit, _: Form) -> PageResult {
    match visit.app.organisations.open_shop_handover(&token).await {
        Ok((buyer, showtime)) => {
            visit.add_cookie(session::buyer_cookie(&visit.app, buyer).await?);
            visit.redirect_to(&showtime.map_or_else(|| "/".to_owned(), path_of))
        }
        Err(error) => visit.render_expired_link(error).await,
    }
}
