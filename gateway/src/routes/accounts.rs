//! API handlers for the caller's account.

use super::address_records::records_body;
use super::orders::{order_bodies_with, shop_order_bodies};
use super::pagination::Page;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::language;
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, accepted, json, no_content};
use crate::services::{AppState, SecondFactorId, SignedIn};
use crate::tokens::Caller;
use axum::extract::Path;
use axum::extract::State;
use http::StatusCode;
use http::{HeaderMap, HeaderValue, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::accounts::{
    AccountPatch, AddressInput, AuthenticatorInput, MembershipBody, MembershipList, OwnOrderBody, OwnOrderList,
    PasskeyBody, PasswordInput, ProofInput, RecoveryBody, SessionBody, SessionList, TokenInput, UserBody,
};
use vestibule_api::bodies::address_records::{AccountExportBody, AddressRecordsBody};
use vestibule_api::bodies::receipts::BillingAddressBody;
use vestibule_api::time::Time;
use vestibule_engine::{Account, AuthLevel, OrganisationId, Session, UserId};
use vestibule_web::Language;

pub(super) fn user_body(user: UserId, account: &Account) -> UserBody {
    UserBody {
        user_id: user.into(),
        email: account.email.clone(),
        email_confirmed: account.is_confirmed,
        new_email: account.new_email.clone(),
        name: account.wishes.name.clone(),
        language: account.wishes.language.as_str().to_owned(),
        reminders: account.wishes.reminders,
        messages: account.wishes.messages,
        has_password: account.password.is_some(),
        has_authenticator: account.authenticator.is_some(),
        passkeys: account
            .passkeys
            .iter()
            .map(|it| PasskeyBody { device: it.device.clone(), added_at: Time::from(it.added_at) })
            .collect(),
        providers: account.logins.iter().map(|login| login.provider.clone()).collect(),
        created_at: Time::from(account.created_at),
    }
}

fn session_bodies(account: &Account, own: u64) -> Vec<SessionBody> {
    let body = |session: &Session| SessionBody {
        session_id: format!("{:016x}", session.id).into(),
        device: session.device.clone(),
        current: session.id == own,
        two_factors: session.strength == AuthLevel::Double,
        began_at: Time::from(session.began_at),
        used_at: Time::from(session.used_at),
    };
    account.sessions.iter().map(body).collect()
}

async fn membership_bodies(app: &AppState, user: UserId) -> Result<Vec<MembershipBody>, ServiceError> {
    let organisations = app.organisations.list_memberships(user).await?.into_iter();
    Ok(organisations
        .map(|membership| MembershipBody {
            organisation_id: membership.organisation.into(),
            name: membership.organisation_name,
            role: membership.role.as_str().to_owned(),
        })
        .collect())
}

async fn order_list(
    app: &AppState,
    caller: Caller,
    is_summary: bool,
    page: &mut Page,
) -> Result<OwnOrderList, ServiceError> {
    let (mut orders, complete) = app.accounts.list_own_orders(caller).await?;
    page.select(&mut orders, |own| own.order.order.to_string());
    let mut loaded = Vec::new();
    let mut links = Vec::new();
    for own in orders {
        links.push(own.code.as_deref().map(|code| app.ctx.site().url(&short_link(code))));
        let order = if is_summary {
            app.accounts.load_order_summary(own).await?
        } else {
            app.accounts.load_account_order(own).await?
        };
        loaded.push(order);
    }
    let bodies = match is_summary {
        true => order_bodies_with(app, &loaded, Default::default()).await?,
        false => shop_order_bodies(app, &loaded).await?,
    };
    let items = bodies.into_iter().zip(links);
    Ok(OwnOrderList {
        items: items.map(|(order, link)| OwnOrderBody { order, tickets_url: link }).collect(),
        complete,
        next_cursor: None,
    })
}

pub(super) async fn show(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<UserBody> {
    let SignedIn { user, account, .. } = app.sessions.get_own_account(caller).await?;
    json(StatusCode::OK, &user_body(user, &account))
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<AccountPatch>,
) -> ApiResult<UserBody> {
    let named = |code: String| {
        Language::OFFERED
            .into_iter()
            .find(|it| it.code() == code)
            .ok_or_else(|| out_of_bounds("language", "expected en or de"))
    };
    app.accounts
        .update_preferences(
            caller,
            input.name.as_deref(),
            input.language.map(named).transpose()?,
            [input.reminders, input.messages],
        )
        .await?;
    show(State(app), caller).await
}

pub(super) async fn close(State(app): State<Arc<AppState>>, caller: Caller, _: NoBody) -> ApiResult<()> {
    Ok(app.accounts.close_account(caller).await.map(|_| no_content())?)
}

pub(super) async fn orders(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<OwnOrderList> {
    let is_summary = query.text("view") == Some("summary");
    let mut page = Page::of(&query);
    let list = order_list(&app, caller, is_summary, &mut page).await?;
    page.respond(&list)
}

pub(super) async fn find_tickets(
    State(app): State<Arc<AppState>>,
    headers: HeaderMap,
    Body(input): Body<AddressInput>,
) -> ApiResult<()> {
    let language = language::negotiate("", &headers, &app.ctx.site());
    app.accounts.email_ticket_links(&input.email, language).await?;
    Ok(accepted())
}

pub(super) async fn export(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<AccountExportBody> {
    let SignedIn { user, session: own, account } = app.sessions.get_own_account(caller).await?;
    let orders = order_list(&app, caller, false, &mut Page::default()).await?;
    if !orders.complete {
        return Err(Problem::new(
            Code::Unavailable,
            "part of the cluster is unavailable, so the export would be incomplete",
        ));
    }
    let records = app.accounts.list_own_records(caller).await?;
    if records.is_cut || records.are_orders_cut {
        return Err(super::address_records::too_many_records());
    }
    let ids = app.accounts.list_own_orders(caller).await?.0.iter().map(|own| own.order.order).collect();
    let addresses = app.receipts.list_billing_addresses(ids).await?;
    let AddressRecordsBody { waitlist_entries, received_transfers } = records_body(&records);
    let body = AccountExportBody {
        user: user_body(user, &account),
        sessions: session_bodies(&account, own),
        memberships: membership_bodies(&app, user).await?,
        orders: orders.items,
        queues: app.ctx.get_buyer_holdings(caller).await?.0.places.iter().map(Into::into).collect(),
        waitlist_entries,
        received_transfers,
        billing_addresses: addresses.into_iter().map(|(order, it)| BillingAddressBody::new(order, it)).collect(),
    };
    let mut response = json(StatusCode::OK, &body)?;
    response
        .headers_mut()
        .insert(header::CONTENT_DISPOSITION, HeaderValue::from_static("attachment; filename=\"account.json\""));
    Ok(response)
}

pub(super) async fn sessions(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<SessionList> {
    let SignedIn { session: own, account, .. } = app.sessions.get_own_account(caller).await?;
    json(StatusCode::OK, &SessionList { items: session_bodies(&account, own) })
}

pub(super) async fn end_session(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    match u64::from_str_radix(&name, 16) {
        Ok(id) => app.sessions.end_session(caller, Some(id)).await?,
        Err(_) if name == "others" => app.sessions.end_other_sessions(caller).await?,
        Err(_) => return Err(Problem::new(Code::NotFound, "there is no such session")),
    }
    Ok(no_content())
}

pub(super) async fn request_confirmation(State(app): State<Arc<AppState>>, caller: Caller, _: NoBody) -> ApiResult<()> {
    Ok(app.accounts.resend_confirmation_email(caller).await.map(|()| accepted())?)
}

pub(super) async fn set_password(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<PasswordInput>,
) -> ApiResult<()> {
    Ok(app.accounts.set_password(caller, &input.password).await.map(|()| no_content())?)
}

pub(super) async fn request_email_change(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<AddressInput>,
) -> ApiResult<()> {
    Ok(app.accounts.request_email_change(caller, &input.email).await.map(|()| accepted())?)
}

pub(super) async fn confirm_email_change(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<TokenInput>,
) -> ApiResult<UserBody> {
    app.accounts.confirm_email_change(caller, &input.token).await?;
    show(State(app), caller).await
}

pub(super) async fn reauthenticate(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<ProofInput>,
) -> ApiResult<()> {
    Ok(app.accounts.reauthenticate(caller, &input.secret).await.map(|()| no_content())?)
}

pub(super) async fn set_authenticator(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<AuthenticatorInput>,
) -> ApiResult<RecoveryBody> {
    json(
        StatusCode::OK,
        &RecoveryBody {
            recovery_codes: app.accounts.set_authenticator(caller, &input.secret, &input.code, &key).await?,
        },
    )
}

pub(super) async fn remove_authenticator(State(app): State<Arc<AppState>>, caller: Caller, _: NoBody) -> ApiResult<()> {
    Ok(app.accounts.remove_factor(caller, SecondFactorId::Authenticator).await.map(|()| no_content())?)
}

pub(super) async fn memberships(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<MembershipList> {
    json(StatusCode::OK, &MembershipList { items: membership_bodies(&app, caller.session()?.0).await? })
}

pub(super) async fn accept_invitation(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<TokenInput>,
) -> ApiResult<MembershipBody> {
    let invited = app.organisations.accept_invitation(caller, &input.token).await?;
    let organisation_id = invited.organisation.into();
    let role = invited.invitation.rank.as_str().to_owned();
    json(StatusCode::CREATED, &MembershipBody { organisation_id, name: invited.organisation_name, role })
}

pub(super) async fn leave_organisation(
    State(app): State<Arc<AppState>>,
    Id(organisation): Id<OrganisationId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    Ok(app.organisations.leave_organisation(caller, organisation).await.map(|()| no_content())?)
}
