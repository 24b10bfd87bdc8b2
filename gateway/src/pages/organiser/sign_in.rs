//! Sign-in links for organisers and operators. A GET changes nothing, because link previewers also open links.
//! Submitting the form redeems the link, which invalidates it on all gateways.

use crate::common::error::ServiceError;
use crate::http::problem::Problem;
use crate::http::session;
use crate::pages::identity::sign_in::{clear_browser_storage, sign_out};
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use http::request::Parts;
use vestibule_api::Code;
use vestibule_web::views::SignIn;

/// `GET /sign-in/{code}`
pub(crate) async fn show(Path(code): Path<String>, visit: Visit) -> Result<Response, Problem> {
    let page = SignIn { code: Some(code), over: false, site_url: String::new() };
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}

/// `GET /sign-in`: explains how to get a link.
pub(crate) async fn show_instructions(visit: Visit) -> Result<Response, Problem> {
    let site_url = visit.app.ctx.site().url("");
    visit.render(StatusCode::OK, SignIn { code: None, over: false, site_url }, FrameSettings::default()).await
}

/// `POST /sign-in/{code}`
pub(crate) async fn redeem_link(Path(code): Path<String>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    match with_retry(|| app.sessions.redeem_sign_in_link(&code, &form.key)).await {
        Ok(caller) => {
            let cookie = session::organiser_cookie(&app, caller, app.ctx.tokens.now_secs()).await?;
            visit.add_cookie(cookie.ok_or(ServiceError::SignInLinkExpired)?);
            visit.redirect(if caller.admin().is_ok() { "/cluster" } else { "/organiser" }, None, None)
        }
        Err(problem) if problem.code() == Code::NoSuchSignIn => {
            let page = SignIn { code: None, over: true, site_url: app.ctx.site().url("") };
            visit.render(StatusCode::GONE, page, FrameSettings::default()).await
        }
        Err(problem) => Err(problem),
    }
}

/// `POST /organiser/sign-out`. Also ends the account session, which would otherwise let the next user of this browser
/// back in.
pub(crate) async fn sign_out_organiser(mut visit: Visit, parts: Parts, _: Form) -> Result<Response, Problem> {
    if let Some((caller, _)) = session::organiser(&visit.app, &parts).await? {
        with_retry(|| visit.app.sessions.sign_out(caller)).await?;
    }
    if visit.caller.is_some_and(|caller| caller.session().is_ok()) {
        sign_out(&mut visit, &parts.headers).await?;
    } else {
        clear_browser_storage(&mut visit, &parts.headers)?;
    }
    let cookie = session::clear_organiser_cookie(&visit.app.ctx.site())?;
    visit.add_cookie(cookie);
    visit.redirect("/", None, None)
}
