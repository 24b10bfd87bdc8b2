//! Staff access to an organisation: accepting an invitation, and the daily sign-in with two factors.

use super::account::membership_row;
use super::shared::{
    PageResult, SIGN_IN, VERIFY, form_with_error, form_with_values, password, to_registration_error, with_next_param,
};
use super::sign_in::sign_out;
use super::two_factor::required_auth_step;
use crate::common::validation::is_same_mailbox;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::session;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{Membership, SignedIn, VerifiedInvitation};
use axum::extract::Path;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::OrganisationId;
use vestibule_web::views::{Forms, Topic};

const STAFF_ACCESS_PATH: &str = "/account/work";

fn staff_access_url(organisation: OrganisationId) -> String {
    format!("{STAFF_ACCESS_PATH}?house={organisation}")
}

/// `GET /account/work`. Changes no server state: the cookie that it sets is derived from the visitor's session.
pub(crate) async fn show(visit: Visit, query: Query) -> PageResult {
    start_staff_session(visit, query.parsed("house").ok().flatten()).await
}

/// `POST /account/work`: selects one of the user's organisations.
pub(crate) async fn choose(mut visit: Visit, form: Form) -> PageResult {
    let organisation = form.parsed("id");
    visit.path = organisation.map_or_else(|| STAFF_ACCESS_PATH.to_owned(), staff_access_url);
    start_staff_session(visit, organisation).await
}

async fn start_staff_session(mut visit: Visit, wanted: Option<OrganisationId>) -> PageResult {
    let app = visit.app.clone();
    let Some(caller) = visit.signed_in() else { return visit.redirect_via(SIGN_IN) };
    let SignedIn { user, account, .. } = match with_retry(|| app.sessions.get_own_account(caller)).await {
        Ok(found) => found,
        Err(problem) => return visit.redirect_via(required_auth_step(problem)?),
    };
    let mut organisations = with_retry(|| app.organisations.list_memberships(user)).await?;
    organisations.retain(|Membership { organisation, .. }| wanted.is_none_or(|wanted| wanted == *organisation));
    let organisation = match organisations[..] {
        [] => {
            return visit
                .render_identity_page_with(
                    StatusCode::FORBIDDEN,
                    Topic::Step { step: "no-house" },
                    Forms::default(),
                    None,
                )
                .await;
        }
        [Membership { organisation, .. }] => organisation,
        _ => {
            return visit
                .render_identity_page(
                    Topic::Work { organisations: organisations.into_iter().map(membership_row).collect() },
                    Forms::default(),
                )
                .await;
        }
    };
    let cookie = match with_retry(|| app.organisations.begin_staff_session(caller, organisation)).await {
        Ok((member, signed_in_at)) => session::organiser_cookie(&app, member, signed_in_at).await?,
        Err(problem) if problem.code() == Code::SecondFactorRequired && !account.has_factor() => {
            return visit.redirect_via("/account/factor");
        }
        Err(problem) => return visit.redirect_via(required_auth_step(problem)?),
    };
    let Some(cookie) = cookie else { return visit.redirect_via(VERIFY) };
    visit.add_cookie(cookie);
    let next = visit.next_param().unwrap_or_else(|| "/organiser".to_owned());
    visit.redirect_to(&next)
}

/// Selects the invitation page that applies to this visitor.
async fn invitation_step(visit: &Visit, invited: &VerifiedInvitation) -> Result<&'static str, Problem> {
    let Some(caller) = visit.signed_in() else {
        return Ok(if invited.has_account { "invited-known" } else { "invited-new" });
    };
    let SignedIn { account, .. } = with_retry(|| visit.app.sessions.get_own_account(caller)).await?;
    let is_theirs = account.confirmed().is_some_and(|email| is_same_mailbox(email, &invited.invitation.email));
    Ok(if is_theirs { "invited" } else { "invited-other" })
}

/// `GET /invitations/{token}`
pub(crate) async fn show_invitation(Path(token): Path<String>, visit: Visit) -> PageResult {
    match with_retry(|| visit.app.organisations.get_invitation(&token)).await {
        Ok(invited) => render_invitation(visit, &invited, Forms::default()).await,
        Err(problem) => visit.render_expired_link(problem).await,
    }
}

/// `POST /invitations/{token}`
pub(crate) async fn accept(Path(token): Path<String>, mut visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    let app = visit.app.clone();
    let here = visit.path.clone();
    let invited = match with_retry(|| app.organisations.get_invitation(&token)).await {
        Ok(invited) => invited,
        Err(problem) => return visit.render_expired_link(problem).await,
    };
    let refused = match (invitation_step(&visit, &invited).await?, visit.signed_in()) {
        ("invited", Some(caller)) => match app.organisations.accept_invitation(caller, &token).await {
            Ok(_) => return visit.redirect_to(&staff_access_url(invited.organisation)),
            Err(error) => error,
        },
        ("invited-new", _) => {
            let arrival = visit.login_context(&headers, &form).await?;
            match app
                .organisations
                .accept_invitation_with_new_account(&token, form.text("name"), &password(&form), &arrival)
                .await
            {
                Ok(entered) => return visit.complete_login(&entered, &staff_access_url(invited.organisation)).await,
                Err(error) => error,
            }
        }
        ("invited-other", _) => return sign_out(&mut visit, &headers).await.and_then(|()| visit.redirect_to(&here)),
        _ => return visit.redirect_to(&with_next_param(SIGN_IN, &here)),
    };
    let error = match Problem::from(refused) {
        problem if problem.code() == Code::AlreadyExists && visit.signed_in().is_some() => ("page", "member"),
        problem => to_registration_error(problem)?,
    };
    render_invitation(visit, &invited, form_with_error(&form, &["name"], error)).await
}

async fn render_invitation(visit: Visit, invited: &VerifiedInvitation, mut forms: Forms) -> PageResult {
    let step = invitation_step(&visit, invited).await?;
    let here = visit.path.clone();
    let invitation = &invited.invitation;
    let reported =
        [("house", &*invited.organisation_name), ("email", &invitation.email), ("role", invitation.rank.as_str())];
    forms.values.extend(form_with_values(&reported).values);
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    visit.render_identity_page_with(status, Topic::Step { step }, forms, Some(&here)).await
}
