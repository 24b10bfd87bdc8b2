//! One's own account, and all of its buttons.

use super::two_factor::{add_passkey, new_passkey, recovery, step_for};
use super::shared::{
    ACCOUNT, Answer, SIGN_IN, done, filled, language_in, marked, no_such_button, password, providers, towards,
    wrong_proof,
};
use super::sign_in::sign_out;
use crate::services::Desk;
use crate::services::identity::FactorName;
use crate::common::error::Fault;
use crate::http::account_cookies;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::view_models::moment;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use http::HeaderMap;
use std::cmp::Reverse;
use vestibule_engine::{OrganisationId, Rank, Strength};
use vestibule_web::views::{AccountView, Forms, Listed, Topic};

/// What a button has done.
enum Did {
    /// What the account's page then says.
    Said(&'static str),
    Codes(Vec<String>),
    /// The address of another service, and what the browser keeps meanwhile.
    Left(String, String),
    Closed,
}

pub(super) fn house_line((id, name, rank): (OrganisationId, String, Rank)) -> Listed {
    Listed { id: id.to_string(), name, role: rank.as_str(), ..Listed::default() }
}

/// `GET /account`
pub(crate) async fn show(visit: Visit, query: Query) -> Answer {
    draw(visit, done(&query)).await
}

/// `POST /account`
pub(crate) async fn act(mut visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let desk = visit.desk.clone();
    if form.text("do") == "sign-out" {
        sign_out(&mut visit, &headers).await?;
        return visit.lead(&format!("{SIGN_IN}?done=signed-out"));
    }
    let Some(caller) = visit.signed_in() else { return visit.lead(SIGN_IN) };
    match change(&desk, caller, &headers, &form).await.map_err(step_for) {
        Ok(Did::Said(done)) => visit.lead(&format!("{ACCOUNT}?done={done}")),
        Ok(Did::Codes(codes)) => recovery(visit, codes).await,
        Ok(Did::Left(url, kept)) => {
            visit.keep(account_cookies::login(&desk, &kept)?);
            // After a form, browsers follow no redirect to another site.
            visit.step("leaving", filled(&[("url", &url)])).await
        }
        Ok(Did::Closed) => {
            super::sign_in::forget_owner(&mut visit)?;
            visit.step("closed", Forms::default()).await
        }
        Err(Ok(step)) => visit.lead(&towards(step, &format!("{ACCOUNT}?done=proved"))),
        Err(Err(problem)) => {
            let refusal = ("page", if form.text("do") == "link" { "provider" } else { "passkey" });
            let kept: Vec<_> = ["name", "email"].into_iter().filter(|name| form.has(name)).collect();
            draw(visit, marked(&form, &kept, wrong_proof(problem, refusal)?)).await
        }
    }
}

async fn change(desk: &Desk, caller: Caller, headers: &HeaderMap, form: &Form) -> Result<Did, Problem> {
    let (id, saved, removed) = (form.text("id"), Did::Said("saved"), Did::Said("removed"));
    let (changed, did): (Result<(), Fault>, _) = match form.text("do") {
        "wishes" => {
            let mails = ["reminders", "messages"].map(|name| Some(form.has(name)));
            (desk.change_wishes(caller, Some(form.text("name")), language_in(form), mails).await, saved)
        }
        "resend" => (desk.ask_confirmation(caller).await, Did::Said("mailed")),
        "email" => (desk.want_address(caller, form.text("email")).await, Did::Said("mailed")),
        "password" => (desk.set_password(caller, &password(form)).await, Did::Said("password")),
        "passkey" => return add_passkey(desk, caller, headers, form).await.map(Did::Codes),
        "recovery" => return Ok(Did::Codes(desk.renew_recovery(caller, &form.key).await?)),
        "remove-passkey" => {
            let passkey = FactorName::Passkey(form.parsed("id").ok_or_else(no_such_button)?);
            (desk.remove_factor(caller, passkey).await, removed)
        }
        "remove-app" => (desk.remove_factor(caller, FactorName::Authenticator).await, removed),
        "link" => {
            let (url, kept) = desk.begin_login(id, &format!("{ACCOUNT}?done=saved"), Some(caller)).await?;
            return Ok(Did::Left(url, kept));
        }
        "unlink" => {
            for login in desk.own_account(caller).await?.2.logins.iter().filter(|login| login.provider == id) {
                desk.remove_login(caller, login.key).await?;
            }
            (Ok(()), removed)
        }
        "end" => {
            let session = form.parsed("id").ok_or_else(no_such_button)?;
            (desk.end_session(caller, Some(session)).await, Did::Said("signed-out"))
        }
        "end-others" => (desk.end_other_sessions(caller).await, Did::Said("signed-out")),
        "leave" => (desk.leave_house(caller, form.parsed("id").ok_or_else(no_such_button)?).await, Did::Said("left")),
        "close" => (desk.close_account(caller).await, Did::Closed),
        _ => return Err(no_such_button()),
    };
    Ok(changed.map(|()| did)?)
}

async fn draw(mut visit: Visit, mut forms: Forms) -> Answer {
    let desk = visit.desk.clone();
    visit.path = ACCOUNT.to_owned();
    let Some(caller) = visit.signed_in() else { return visit.lead(SIGN_IN) };
    let (user, own, mut account) = match patiently(|| desk.own_account(caller)).await {
        Ok(found) => found,
        Err(problem) => return visit.lead(step_for(problem)?),
    };
    let wishes = &account.wishes;
    let tick = |is_ticked| if is_ticked { "1" } else { "" };
    let stored = [("reminders", tick(wishes.reminders)), ("messages", tick(wishes.messages))];
    for (name, value) in [("name", &*wishes.name), ("language", wishes.language.as_str())].into_iter().chain(stored) {
        forms.values.entry(name.to_owned()).or_insert_with(|| value.to_owned());
    }
    account.sessions.retain(|session| session.strength != Strength::Half);
    account.sessions.sort_by_key(|session| (session.id != own, Reverse(session.used_at)));
    let line = |id: String, name: &str, at, is_marked| Listed {
        id,
        name: name.to_owned(),
        at: Some(moment(at, None)),
        is_marked,
        ..Listed::default()
    };
    let provider = |(id, name): (String, String)| {
        let is_marked = account.logins.iter().any(|login| login.provider == id);
        Listed { id, name, is_marked, ..Listed::default() }
    };
    let view = AccountView {
        email: account.email.clone(),
        is_confirmed: account.is_confirmed,
        new_email: account.new_email.clone(),
        has_password: account.password.is_some(),
        has_app: account.authenticator.is_some(),
        recovery: account.recovery.len() as u64,
        houses: patiently(|| desk.memberships(user)).await?.into_iter().map(house_line).collect(),
        passkeys: account
            .passkeys
            .iter()
            .map(|key| line(key.id.to_string(), &key.device, key.added_at, false))
            .collect(),
        // A device that has made a passkey keeps it, so the proof has to come before.
        passkey: match desk.fresh_account(caller).await {
            Ok(_) => Some(new_passkey(&desk, caller, &account).await?),
            Err(_) => None,
        },
        providers: providers(&desk).into_iter().map(provider).collect(),
        sessions: account
            .sessions
            .iter()
            .map(|it| line(it.id.to_string(), &it.device, it.used_at, it.id == own))
            .collect(),
    };
    visit.sheet(Topic::Account(Box::new(view)), forms).await
}
