//! The account settings page and its actions.

use super::shared::{
    ACCOUNT, PageResult, SIGN_IN, form_with_confirmation, form_with_error, form_with_values, parse_language, password,
    providers, to_credential_error, to_email_error, to_field_error, unknown_action, with_next_param,
};
use super::sign_in::sign_out;
use super::two_factor::{add_passkey, new_passkey, render_recovery_codes, required_auth_step};
use crate::common::error::ServiceError;
use crate::http::account_cookies;
use crate::http::extract::Query;
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::pages::buyer::orders::order_path;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, Membership, SecondFactorId, SignedIn};
use crate::tokens::Caller;
use futures::FutureExt;
use http::HeaderMap;
use std::cmp::Reverse;
use vestibule_api::Code;
use vestibule_engine::{AccountPreferences, AuthLevel, OrderId};
use vestibule_notifications::links::order_number;
use vestibule_web::views::{AccountView, Forms, Listed, ProviderOption, Topic};

/// The result of an action on the account page.
enum ActionOutcome {
    /// The confirmation message to show on the account page.
    Message(&'static str),
    RecoveryCodes(Vec<String>),
    /// The URL of an identity provider, and the login state to keep in a cookie.
    ProviderRedirect(String, String),
    /// The account is still open, because it has these unpaid orders. Some have a ticket link code.
    ConfirmClosure(Vec<(OrderId, Option<String>)>),
    Closed {
        is_emailed: bool,
    },
    /// The action needs a verified email address.
    Unverified,
}

pub(super) fn membership_row(Membership { organisation, organisation_name, role }: Membership) -> Listed {
    Listed { id: organisation.to_string(), name: organisation_name, role: role.as_str(), ..Listed::default() }
}

/// `GET /account`
pub(crate) async fn show(visit: Visit, query: Query) -> PageResult {
    render_page(visit, form_with_confirmation(&query), None).await
}

/// `POST /account`
pub(crate) async fn handle_action(mut visit: Visit, headers: HeaderMap, form: Form) -> PageResult {
    let app = visit.app.clone();
    if form.text("do") == "sign-out" {
        sign_out(&mut visit, &headers).await?;
        return visit.redirect_to(&format!("{SIGN_IN}?done=signed-out"));
    }
    let Some(caller) = visit.signed_in() else { return visit.redirect_to(SIGN_IN) };
    match change(&app, caller, &headers, &form).await.map_err(required_auth_step) {
        Ok(ActionOutcome::Message(done)) => visit.redirect_to(&format!("{ACCOUNT}?done={done}")),
        Ok(ActionOutcome::RecoveryCodes(codes)) => render_recovery_codes(visit, codes).await,
        Ok(ActionOutcome::ProviderRedirect(url, kept)) => {
            visit.add_cookie(account_cookies::login_state_cookie(&app, &kept)?);
            // The CSP forbids a form from redirecting to another site, so use an interstitial page.
            visit.render_step("leaving", form_with_values(&[("url", &url)])).await
        }
        Ok(ActionOutcome::ConfirmClosure(unpaid)) => {
            let orders = unpaid.into_iter().map(|(order, code)| {
                (order_number(order), code.map_or_else(|| order_path(order), |code| short_link(&code)))
            });
            visit.render_identity_page(Topic::CloseUnpaid { orders: orders.collect() }, Forms::default()).await
        }
        Ok(ActionOutcome::Closed { is_emailed }) => {
            super::sign_in::clear_browser_data(&mut visit, &headers)?;
            visit.render_step("closed", form_with_values(&[("emailed", if is_emailed { "1" } else { "" })])).await
        }
        Ok(ActionOutcome::Unverified) => {
            render_page(visit, form_with_error(&form, &[], ("page", "unverified")), None).await
        }
        Err(Ok(step)) => visit.redirect_to(&with_next_param(step, &format!("{ACCOUNT}?done=proved"))),
        Err(Err(problem)) if problem.code() == Code::VersionMismatch => {
            visit.note_conflict(problem)?;
            render_page(visit, Forms::default(), Some(&form)).await
        }
        Err(Err(problem)) => {
            let error = match form.text("do") {
                "resend" | "email" => to_email_error(problem),
                "link" => to_credential_error(problem, ("page", "provider")),
                "passkey" => to_credential_error(problem, ("page", "passkey")),
                _ => to_field_error(problem),
            };
            let kept: Vec<_> = ["name", "email"].into_iter().filter(|name| form.has(name)).collect();
            let forms = form_with_error(&form, &kept, error?);
            render_page(visit, forms, (form.text("do") == "wishes").then_some(&form)).await
        }
    }
}

async fn change(app: &AppState, caller: Caller, headers: &HeaderMap, form: &Form) -> Result<ActionOutcome, Problem> {
    let id = form.text("id");
    let saved = ActionOutcome::Message("saved");
    let removed = ActionOutcome::Message("removed");
    let account = async || app.sessions.get_own_account(caller).await.map(|own| own.account);
    let (changed, did): (Result<(), ServiceError>, _) = match form.text("do") {
        "passkey" | "recovery" | "remove-passkey" | "remove-app" | "link" if account().await?.ends_at().is_some() => {
            return Ok(ActionOutcome::Unverified);
        }
        // The link was opened on another device, while this page still offered to resend it.
        "resend" if account().await.is_ok_and(|it| it.is_confirmed && it.new_email.is_none()) => {
            return Ok(ActionOutcome::Message("confirmed"));
        }
        "wishes" => {
            let form =
                form.merged_with(&preference_fields(&app.sessions.get_own_account(caller).await?.account.wishes))?;
            let reader = FormReader::new(&form);
            let name = reader.edited_text("name");
            let language = if form.is_edited("language") { parse_language(&form) } else { None };
            let mails = ["reminders", "messages"].map(|name| reader.edited_checkbox(name));
            (app.accounts.update_preferences(caller, name.as_deref(), language, mails).await, saved)
        }
        "resend" => (app.accounts.resend_confirmation_email(caller).await, ActionOutcome::Message("mailed")),
        "email" => {
            (app.accounts.request_email_change(caller, form.text("email")).await, ActionOutcome::Message("mailed"))
        }
        "password" => (app.accounts.set_password(caller, &password(form)).await, ActionOutcome::Message("password")),
        "passkey" => return add_passkey(app, caller, headers, form).await.map(ActionOutcome::RecoveryCodes),
        "recovery" => {
            return Ok(ActionOutcome::RecoveryCodes(app.accounts.regenerate_recovery_codes(caller, &form.key).await?));
        }
        "remove-passkey" => {
            let passkey = SecondFactorId::Passkey(form.parsed("id").ok_or_else(unknown_action)?);
            (app.accounts.remove_factor(caller, passkey).await, removed)
        }
        "remove-app" => (app.accounts.remove_factor(caller, SecondFactorId::Authenticator).await, removed),
        "link" => {
            let (url, kept) = app.sso.begin_external_login(id, &format!("{ACCOUNT}?done=saved"), Some(caller)).await?;
            return Ok(ActionOutcome::ProviderRedirect(url, kept));
        }
        "unlink" => {
            for login in
                app.sessions.get_own_account(caller).await?.account.logins.iter().filter(|login| login.provider == id)
            {
                app.sso.unlink_external_login(caller, login.key).await?;
            }
            (Ok(()), removed)
        }
        "end" => {
            let session = form.parsed("id").ok_or_else(unknown_action)?;
            (app.sessions.end_session(caller, Some(session)).await, ActionOutcome::Message("signed-out"))
        }
        "end-others" => (app.sessions.end_other_sessions(caller).await, ActionOutcome::Message("signed-out")),
        "leave" => (
            app.organisations.leave_organisation(caller, form.parsed("id").ok_or_else(unknown_action)?).await,
            ActionOutcome::Message("left"),
        ),
        "close" => {
            let unpaid = app.accounts.list_unpaid_orders(caller).boxed().await?;
            if !unpaid.is_empty() && id != "unpaid" {
                return Ok(ActionOutcome::ConfirmClosure(unpaid));
            }
            return Ok(ActionOutcome::Closed { is_emailed: app.accounts.close_account(caller).await? });
        }
        _ => return Err(unknown_action()),
    };
    Ok(changed.map(|()| did)?)
}

fn preference_fields(saved: &AccountPreferences) -> [Field; 4] {
    [
        Field::text("name", &saved.name).labelled("identity-name"),
        Field::text("language", saved.language.as_str()).labelled("account-language"),
        Field::checkbox("reminders", saved.reminders).labelled("account-reminders"),
        Field::checkbox("messages", saved.messages).labelled("account-messages"),
    ]
}

/// `preferences` is that form, if it was not saved.
async fn render_page(mut visit: Visit, mut forms: Forms, preferences: Option<&Form>) -> PageResult {
    let app = visit.app.clone();
    visit.path = ACCOUNT.to_owned();
    let Some(caller) = visit.signed_in() else { return visit.redirect_to(SIGN_IN) };
    let SignedIn { user, session: own, mut account } = match with_retry(|| app.sessions.get_own_account(caller)).await {
        Ok(found) => found,
        Err(problem) => return visit.redirect_to(required_auth_step(problem)?),
    };
    let fields = preference_fields(&account.wishes);
    visit.mark_seen(&fields);
    forms.values.extend(match preferences {
        Some(form) => visit.merge(form, &fields).to_resend(),
        None => fields.iter().flat_map(Field::inputs).cloned().collect(),
    });
    account.sessions.retain(|session| session.strength != AuthLevel::Half);
    account.sessions.sort_by_key(|session| (session.id != own, Reverse(session.used_at)));
    let line = |id: String, name: &str, at, is_marked| Listed {
        id,
        name: name.to_owned(),
        at: Some(moment(at, None)),
        is_marked,
        ..Listed::default()
    };
    let provider = |ProviderOption { name: id, label: name }| {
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
        organisations: with_retry(|| app.organisations.list_memberships(user))
            .await?
            .into_iter()
            .map(membership_row)
            .collect(),
        passkeys: account
            .passkeys
            .iter()
            .map(|key| line(key.id.to_string(), &key.device, key.added_at, false))
            .collect(),
        // Require reauthentication first: a device keeps a passkey that it created even if the server then rejects it.
        passkey: match app.sessions.require_recent_auth(caller).await {
            Ok(_) => Some(new_passkey(&app, caller, &account, &mut forms).await?),
            Err(_) => None,
        },
        providers: providers(&app).into_iter().map(provider).collect(),
        sessions: account
            .sessions
            .iter()
            .map(|it| line(it.id.to_string(), &it.device, it.used_at, it.id == own))
            .collect(),
    };
    visit.render_identity_page(Topic::Account(Box::new(view)), forms).await
}
