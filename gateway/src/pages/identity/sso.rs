//! Other services: signing in at one, telling a program who one is, and coming from the shop of a house.

use super::shared::{Answer, SIGN_IN, filled};
use crate::services::identity::Arrival;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::{account_cookies, session};
use crate::pages::form::Form;
use crate::pages::showtime_context::path_of;
use crate::pages::visit::{Visit, patiently};
use axum::extract::Path;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_web::views::{Forms, Topic};

/// `GET /account/with/{provider}`
pub(crate) async fn leave(Path(provider): Path<String>, mut visit: Visit) -> Answer {
    match visit.desk.begin_login(&provider, &visit.next(), None).await {
        Ok((url, kept)) => {
            visit.keep(account_cookies::login(&visit.desk, &kept)?);
            visit.lead(&url)
        }
        Err(fault) => failed(visit, fault.into()).await,
    }
}

/// `GET /account/with/{provider}/back`. It counts only in the browser that has left from here.
pub(crate) async fn come_back(
    Path(provider): Path<String>,
    mut visit: Visit,
    headers: HeaderMap,
    query: Query,
) -> Answer {
    let desk = visit.desk.clone();
    let kept = session::cookie(&headers, "login", &desk.site()).unwrap_or_default();
    let key = IdempotencyKey::new(Some("login".to_owned()));
    let arrival = Arrival { language: visit.language, ..account_cookies::arrival(&desk, &headers, key, true).await? };
    visit.keep(account_cookies::login(&desk, "")?);
    match desk.finish_login(&provider, &kept, ["state", "code", "iss"].map(|name| query.text(name)), &arrival).await {
        Ok((Some(entered), next)) => visit.enter(&entered, &next).await,
        Ok((None, next)) => visit.lead(&next),
        Err(fault) => failed(visit, fault.into()).await,
    }
}

async fn failed(mut visit: Visit, problem: Problem) -> Answer {
    let step = match problem.code() {
        Code::AddressTaken => "taken",
        Code::WrongOrganisation => "no-house",
        Code::WrongCredentials | Code::NoSuchSignIn | Code::SessionOver => "failed",
        _ => return Err(problem),
    };
    SIGN_IN.clone_into(&mut visit.path);
    visit.sheet_as(StatusCode::FORBIDDEN, Topic::Step { step }, Forms::default(), None).await
}

/// `GET /account/authorize`
pub(crate) async fn ask(visit: Visit, query: Query) -> Answer {
    let asked = visit.desk.read_authorization(|name| query.text(name)).await?;
    if asked.error.is_some() {
        let url = visit.desk.answer_authorization(&asked, None).await?;
        return visit.lead(&url);
    }
    let Some(caller) = visit.signed_in() else { return visit.detour(SIGN_IN) };
    let email = patiently(|| visit.desk.own_account(caller)).await?.2.email.unwrap_or_default();
    visit.step("authorize", filled(&[("program", &asked.program), ("house", &asked.house), ("email", &email)])).await
}

/// `POST /account/authorize`. After a form, browsers follow no redirect to another site, so a page leads there.
pub(crate) async fn answer(visit: Visit, query: Query, form: Form) -> Answer {
    let asked = visit.desk.read_authorization(|name| query.text(name)).await?;
    let Some(caller) = visit.signed_in() else { return visit.detour(SIGN_IN) };
    let url = visit.desk.answer_authorization(&asked, Some(caller).filter(|_| !form.has("refuse"))).await?;
    visit.step("leaving", filled(&[("url", &url)])).await
}

/// `GET /vouched/{token}`
pub(crate) async fn show_vouched(Path(token): Path<String>, visit: Visit) -> Answer {
    match visit.desk.handed_over(&token).await {
        Ok(_) => visit.step("vouched", Forms::default()).await,
        Err(fault) => visit.over(fault).await,
    }
}

/// `POST /vouched/{token}`
pub(crate) async fn take_vouched(Path(token): Path<String>, mut visit: Visit, _: Form) -> Answer {
    match visit.desk.handed_over(&token).await {
        Ok((buyer, showtime)) => {
            visit.keep(session::buyer_cookie(&visit.desk, buyer).await?);
            visit.lead(&showtime.map_or_else(|| "/".to_owned(), path_of))
        }
        Err(fault) => visit.over(fault).await,
    }
}
