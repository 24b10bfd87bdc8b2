//! From a link to a session. Opening the link changes nothing, since programs open links too to show a preview. The
//! button uses the link up, on all gateways.

use crate::common::error::Fault;
use crate::http::problem::Problem;
use crate::http::session;
use crate::pages::form::Form;
use crate::pages::identity::sign_in::sign_out;
use crate::pages::visit::{FrameSettings, Visit, patiently};
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use http::request::Parts;
use vestibule_api::Code;
use vestibule_web::View;
use vestibule_web::views::SignIn;

/// `GET /sign-in/{code}`
pub(crate) async fn show(Path(code): Path<String>, visit: Visit) -> Result<Response, Problem> {
    let view = View::SignIn(SignIn { code: Some(code), over: false });
    visit.page(StatusCode::OK, &view, FrameSettings::default()).await
}

/// `GET /sign-in`: explains how to get a link.
pub(crate) async fn explain(mut visit: Visit) -> Result<Response, Problem> {
    visit.details.office.site = visit.desk.site().url("");
    visit.page(StatusCode::OK, &View::SignIn(SignIn { code: None, over: false }), FrameSettings::default()).await
}

/// `POST /sign-in/{code}`
pub(crate) async fn take(Path(code): Path<String>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    match patiently(|| desk.sign_in(&code, &form.key)).await {
        Ok(caller) => {
            let cookie = session::organiser_cookie(&desk, caller, desk.tokens.now_secs()).await?;
            visit.keep(cookie.ok_or(Fault::SignInOver)?);
            visit.go_on(if caller.admin().is_ok() { "/cluster" } else { "/organiser" }, None, None)
        }
        Err(problem) if problem.code() == Code::NoSuchSignIn => {
            let view = View::SignIn(SignIn { code: None, over: true });
            visit.details.office.site = desk.site().url("");
            visit.page(StatusCode::GONE, &view, FrameSettings::default()).await
        }
        Err(problem) => Err(problem),
    }
}

/// `POST /organiser/sign-out`. The session of an account ends too: it would let the next person at this browser back in.
pub(crate) async fn leave(mut visit: Visit, parts: Parts, _: Form) -> Result<Response, Problem> {
    if let Some((caller, _)) = session::organiser(&visit.desk, &parts).await? {
        patiently(|| visit.desk.sign_out(caller)).await?;
    }
    if visit.caller.is_some_and(|caller| caller.session().is_ok()) {
        sign_out(&mut visit, &parts.headers).await?;
    }
    let cookie = session::no_organiser(&visit.desk.site())?;
    visit.keep(cookie);
    visit.go_on("/", None, None)
}
