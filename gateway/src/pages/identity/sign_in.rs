//! Signing in and out, registering, and asking for a new password.

use super::shared::{Answer, assertion, done, filled, marked, password, providers, wrong_of, wrong_proof};
use crate::http::account_cookies;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::visit::{Visit, patiently};
use http::HeaderMap;
use vestibule_engine::Purpose;
use vestibule_web::views::{Forms, Topic};

/// `GET /account/sign-in`
pub(crate) async fn show(visit: Visit, query: Query) -> Answer {
    draw(visit, done(&query)).await
}

/// `POST /account/sign-in`
pub(crate) async fn take(visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let (desk, email, next) = (visit.desk.clone(), form.text("email"), visit.next());
    let (arrival, password) = (visit.arrival(&headers, &form).await?, password(&form));
    let (entered, refusal) = match form.text("do") {
        "link" => match desk.ask_link(email, Purpose::SignIn).await {
            Ok(()) => return visit.step("mailed", filled(&[("email", email)])).await,
            Err(fault) => (Err(fault), ("email", "own-email")),
        },
        "passkey" => (desk.log_in_by_passkey(&assertion(&form), arrival).await, ("page", "passkey")),
        _ if password.is_empty() => return draw(visit, marked(&form, &["email"], ("password", "needed"))).await,
        _ => (desk.log_in_by_password(email, &password, None, &arrival).await, ("page", "credentials")),
    };
    match entered {
        Ok(entered) => visit.enter(&entered, &next).await,
        Err(fault) => draw(visit, marked(&form, &["email"], wrong_proof(fault.into(), refusal)?)).await,
    }
}

async fn draw(visit: Visit, forms: Forms) -> Answer {
    let topic =
        Topic::SignIn { challenge: visit.desk.passkey_challenge(None).await?, providers: providers(&visit.desk) };
    visit.sheet(topic, forms).await
}

/// `GET /account/register`
pub(crate) async fn show_register(visit: Visit) -> Answer {
    visit.step("register", Forms::default()).await
}

/// `POST /account/register`
pub(crate) async fn register(mut visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let (desk, email, password) = (visit.desk.clone(), form.text("email"), password(&form));
    let (arrival, next) = (visit.arrival(&headers, &form).await?, visit.next());
    match patiently(|| desk.register(email, &password, form.text("name"), &arrival)).await {
        Ok(entered) => {
            visit.keep_session(&entered).await?;
            if let Some(sale) =
                next.strip_prefix("/showtimes/").and_then(|rest| rest.split(['/', '?']).next()?.parse().ok())
            {
                visit.keep(account_cookies::wanted(&desk, Some(sale))?);
            }
            visit.step("mailed", filled(&[("email", email), ("url", &next)])).await
        }
        Err(problem) => visit.step("register", marked(&form, &["name", "email"], wrong_of(problem)?)).await,
    }
}

/// `GET /account/reset`
pub(crate) async fn show_forgotten(visit: Visit) -> Answer {
    visit.step("forgotten", Forms::default()).await
}

/// `POST /account/reset`
pub(crate) async fn ask_reset(visit: Visit, form: Form) -> Answer {
    match visit.desk.ask_link(form.text("email"), Purpose::Reset).await {
        Ok(()) => visit.step("mailed", filled(&[("email", form.text("email"))])).await,
        Err(fault) => visit.step("forgotten", marked(&form, &["email"], wrong_of(fault.into())?)).await,
    }
}

/// Ends the sessions of this browser, and removes all that it keeps of their owner.
pub(crate) async fn sign_out(visit: &mut Visit, headers: &HeaderMap) -> Result<(), Problem> {
    let desk = visit.desk.clone();
    for caller in [visit.signed_in(), account_cookies::pending(&desk, headers).await].into_iter().flatten() {
        patiently(|| desk.end_session(caller, None)).await?;
    }
    forget_owner(visit)
}

/// Removes what this browser keeps of whoever was signed in.
pub(super) fn forget_owner(visit: &mut Visit) -> Result<(), Problem> {
    account_cookies::signed_out(&visit.desk)?.into_iter().for_each(|cookie| visit.keep(cookie));
    visit.clears_storage = true;
    Ok(())
}
