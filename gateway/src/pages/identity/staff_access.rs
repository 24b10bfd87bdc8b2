//! The way into a house: by an invitation once, and with two factors every day.

use super::account::house_line;
use super::two_factor::step_for;
use super::shared::{Answer, SIGN_IN, VERIFY, filled, marked, password, towards, wrong_of};
use super::sign_in::sign_out;
use crate::services::identity::Invited;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::session;
use crate::pages::form::Form;
use crate::pages::visit::{Visit, patiently};
use axum::extract::Path;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::{AddressKey, OrganisationId};
use vestibule_web::views::{Forms, Topic};

const WORK: &str = "/account/work";

fn way_into(house: OrganisationId) -> String {
    format!("{WORK}?house={house}")
}

/// `GET /account/work`. It stores nothing: the cookie that it sets follows from the visitor's session.
pub(crate) async fn show(visit: Visit, query: Query) -> Answer {
    enter(visit, query.parsed("house").ok().flatten()).await
}

/// `POST /account/work`: one house of several.
pub(crate) async fn choose(mut visit: Visit, form: Form) -> Answer {
    let house = form.parsed("id");
    visit.path = house.map_or_else(|| WORK.to_owned(), way_into);
    enter(visit, house).await
}

async fn enter(mut visit: Visit, wanted: Option<OrganisationId>) -> Answer {
    let desk = visit.desk.clone();
    let Some(caller) = visit.signed_in() else { return visit.detour(SIGN_IN) };
    let (user, _, account) = match patiently(|| desk.own_account(caller)).await {
        Ok(found) => found,
        Err(problem) => return visit.detour(step_for(problem)?),
    };
    let mut houses = patiently(|| desk.memberships(user)).await?;
    houses.retain(|(house, ..)| wanted.is_none_or(|wanted| wanted == *house));
    let house = match houses[..] {
        [] => {
            return visit
                .sheet_as(StatusCode::FORBIDDEN, Topic::Step { step: "no-house" }, Forms::default(), None)
                .await;
        }
        [(house, ..)] => house,
        _ => {
            return visit
                .sheet(Topic::Work { houses: houses.into_iter().map(house_line).collect() }, Forms::default())
                .await;
        }
    };
    let cookie = match patiently(|| desk.begin_work(caller, house)).await {
        Ok((member, signed_in_at)) => session::organiser_cookie(&desk, member, signed_in_at).await?,
        Err(problem) if problem.code() == Code::SecondFactorRequired && !account.has_factor() => {
            return visit.detour("/account/factor");
        }
        Err(problem) => return visit.detour(step_for(problem)?),
    };
    let Some(cookie) = cookie else { return visit.detour(VERIFY) };
    visit.keep(cookie);
    let next = visit.asked_next().unwrap_or_else(|| "/organiser".to_owned());
    visit.lead(&next)
}

/// The step that an invitation is for this visitor.
async fn step_of(visit: &Visit, invited: &Invited) -> Result<&'static str, Problem> {
    let Some(caller) = visit.signed_in() else {
        return Ok(if invited.has_account { "invited-known" } else { "invited-new" });
    };
    let (.., account) = patiently(|| visit.desk.own_account(caller)).await?;
    let is_theirs =
        account.confirmed().map(AddressKey::of_mail) == Some(AddressKey::of_mail(&invited.invitation.email));
    Ok(if is_theirs { "invited" } else { "invited-other" })
}

/// `GET /invitations/{token}`
pub(crate) async fn show_invitation(Path(token): Path<String>, visit: Visit) -> Answer {
    match patiently(|| visit.desk.see_invitation(&token)).await {
        Ok(invited) => draw(visit, &invited, Forms::default()).await,
        Err(problem) => visit.over(problem).await,
    }
}

/// `POST /invitations/{token}`
pub(crate) async fn accept(Path(token): Path<String>, mut visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let (desk, here) = (visit.desk.clone(), visit.path.clone());
    let invited = match patiently(|| desk.see_invitation(&token)).await {
        Ok(invited) => invited,
        Err(problem) => return visit.over(problem).await,
    };
    let refused = match (step_of(&visit, &invited).await?, visit.signed_in()) {
        ("invited", Some(caller)) => match desk.accept_invitation(caller, &token).await {
            Ok(_) => return visit.lead(&way_into(invited.house)),
            Err(fault) => fault,
        },
        ("invited-new", _) => {
            let arrival = visit.arrival(&headers, &form).await?;
            match desk.accept_as_newcomer(&token, form.text("name"), &password(&form), &arrival).await {
                Ok(entered) => return visit.enter(&entered, &way_into(invited.house)).await,
                Err(fault) => fault,
            }
        }
        ("invited-other", _) => return sign_out(&mut visit, &headers).await.and_then(|()| visit.lead(&here)),
        _ => return visit.lead(&towards(SIGN_IN, &here)),
    };
    draw(visit, &invited, marked(&form, &["name"], wrong_of(refused.into())?)).await
}

async fn draw(visit: Visit, invited: &Invited, mut forms: Forms) -> Answer {
    let (step, here, invitation) = (step_of(&visit, invited).await?, visit.path.clone(), &invited.invitation);
    let told = [("house", &*invited.house_name), ("email", &invitation.email), ("role", invitation.rank.as_str())];
    forms.values.extend(filled(&told).values);
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    visit.sheet_as(status, Topic::Step { step }, forms, Some(&here)).await
}
