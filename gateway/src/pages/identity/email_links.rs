//! The pages behind the links in mails. Opening one changes nothing, since programs open links too.

use super::shared::{ACCOUNT, Answer, SIGN_IN, marked, password, wrong_proof};
use crate::http::problem::Problem;
use crate::http::{account_cookies, session};
use crate::pages::form::Form;
use crate::pages::showtime_context::path_of;
use crate::pages::visit::{Visit, patiently};
use axum::extract::Path;
use http::HeaderMap;
use vestibule_api::Code;
use vestibule_engine::{Purpose, UserId};
use vestibule_web::views::Forms;

const CONFIRMED: &str = "/account?done=confirmed";

fn is_own(visit: &Visit, user: UserId) -> bool {
    visit.caller.is_some_and(|caller| caller.session().is_ok_and(|(own, _)| own == user))
}

async fn show(token: &str, purpose: Purpose, visit: Visit) -> Answer {
    let user = match patiently(|| visit.desk.see_link(token, purpose)).await {
        Ok((user, _)) => user,
        Err(problem) => return visit.over(problem).await,
    };
    let step = match (purpose, is_own(&visit, user)) {
        (Purpose::Confirm, true) => "confirm",
        (Purpose::Confirm, false) => "confirm-password",
        (Purpose::Move, true) => "move",
        (Purpose::Move, false) => return visit.detour(SIGN_IN),
        (Purpose::Reset, _) => "reset",
        (Purpose::SignIn | Purpose::Grant, _) => "link",
    };
    visit.step(step, Forms::default()).await
}

/// Shows a step again with what is wrong, or says that its link is over.
async fn again(visit: Visit, step: &'static str, form: &Form, problem: Problem) -> Answer {
    if problem.code() == Code::NoSuchSignIn {
        return visit.over(problem).await;
    }
    visit.step(step, marked(form, &[], wrong_proof(problem, ("password", "password"))?)).await
}

/// `GET /account/confirm/{token}`
pub(crate) async fn show_confirm(Path(token): Path<String>, visit: Visit) -> Answer {
    show(&token, Purpose::Confirm, visit).await
}

/// `POST /account/confirm/{token}`. Whoever shows the password for it is signed in too.
pub(crate) async fn confirm(Path(token): Path<String>, mut visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let (desk, password) = (visit.desk.clone(), password(&form));
    let (user, account) = match patiently(|| desk.see_link(&token, Purpose::Confirm)).await {
        Ok(found) => found,
        Err(problem) => return visit.over(problem).await,
    };
    let is_own = is_own(&visit, user);
    if let Err(fault) = desk.confirm(&token, visit.caller, Some(&password)).await {
        return again(visit, if is_own { "confirm" } else { "confirm-password" }, &form, fault.into()).await;
    }
    if is_own {
        let sale = session::cookie(&headers, "wanted", &desk.site()).and_then(|sale| sale.parse().ok());
        visit.keep(account_cookies::wanted(&desk, None)?);
        return visit.lead(&sale.map_or_else(|| CONFIRMED.to_owned(), path_of));
    }
    sign_in(visit, &headers, &form, &account.email.unwrap_or_default(), "confirmed").await
}

/// Signs in with the password that a form has just used. If that fails, what the form has done still stands.
async fn sign_in(visit: Visit, headers: &HeaderMap, form: &Form, email: &str, done: &str) -> Answer {
    let arrival = visit.arrival(headers, form).await?;
    match visit.desk.log_in_by_password(email, &password(form), None, &arrival).await {
        Ok(entered) => visit.enter(&entered, &format!("{ACCOUNT}?done={done}")).await,
        Err(_) => visit.lead(&format!("{SIGN_IN}?done={done}")),
    }
}

/// `GET /account/link/{token}`
pub(crate) async fn show_link(Path(token): Path<String>, visit: Visit) -> Answer {
    show(&token, Purpose::SignIn, visit).await
}

/// `POST /account/link/{token}`
pub(crate) async fn take_link(Path(token): Path<String>, visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let (desk, arrival) = (visit.desk.clone(), visit.arrival(&headers, &form).await?);
    match patiently(|| desk.log_in_by_link(&token, None, &arrival)).await {
        Ok(entered) => visit.enter(&entered, ACCOUNT).await,
        Err(problem) => visit.over(problem).await,
    }
}

/// `GET /account/reset/{token}`
pub(crate) async fn show_reset(Path(token): Path<String>, visit: Visit) -> Answer {
    show(&token, Purpose::Reset, visit).await
}

/// `POST /account/reset/{token}`
pub(crate) async fn reset(Path(token): Path<String>, visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    match visit.desk.reset_password(&token, &password(&form)).await {
        Ok(email) => sign_in(visit, &headers, &form, &email, "password").await,
        Err(fault) => again(visit, "reset", &form, fault.into()).await,
    }
}

/// `GET /account/move/{token}`
pub(crate) async fn show_move(Path(token): Path<String>, visit: Visit) -> Answer {
    show(&token, Purpose::Move, visit).await
}

/// `POST /account/move/{token}`
pub(crate) async fn take_address(Path(token): Path<String>, visit: Visit, form: Form) -> Answer {
    let Some(caller) = visit.signed_in() else { return visit.detour(SIGN_IN) };
    match visit.desk.take_address(caller, &token).await.map_err(Problem::from) {
        Ok(()) => visit.lead(CONFIRMED),
        Err(problem) if problem.code() == Code::OtherAddress => visit.detour(SIGN_IN),
        Err(problem) => again(visit, "move", &form, problem).await,
    }
}
