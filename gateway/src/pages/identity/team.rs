//! Organisation admin pages: team members, API keys, and retention and erasure of personal data.

use super::shared::{
    PageResult, form_with_confirmation, form_with_error, form_with_values, parse_language, to_field_error,
    to_invitation_error, unknown_action,
};
use crate::common::error::out_of_bounds;
use crate::common::{time_zones, validation};
use crate::http::extract::{Query, day};
use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{moment, order_number, show};
use crate::pages::shared::visit::Visit;
use crate::services::{ApiKeyParams, AppState, KeyId};
use crate::tokens::Caller;
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{ApiKey, KeyOwner, MemberRole, TeamChange, Timestamp, UserId};
use vestibule_web::views::{AddressRecord, CreatedKey, Forms, KeyRow, Listed, RoleOption, ScopeOption, Topic};

const TEAM: &str = "/organiser/team";
const KEYS: &str = "/organiser/keys";
const PRIVACY: &str = "/organiser/privacy";
/// The privacy page while no erasure awaits confirmation.
const NO_ERASURE: Topic =
    Topic::Privacy { asks: false, order_numbers: None, records: Vec::new(), related_addresses: Vec::new() };
/// Default lifetime of an API key, in milliseconds. The key expires at the end of its last day, which makes up a year.
const DEFAULT_KEY_TTL_MS: u64 = 364 * 24 * 60 * 60 * 1_000;

/// `GET /organiser/team`
pub(crate) async fn show_team(caller: Caller, visit: Visit, query: Query) -> PageResult {
    render_team(caller, visit, form_with_confirmation(&query)).await
}

/// `POST /organiser/team`
pub(crate) async fn change_team(caller: Caller, mut visit: Visit, form: Form) -> PageResult {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let rank = || MemberRole::named(form.text("role")).ok_or_else(unknown_action);
    let member = || form.parsed("id").ok_or_else(unknown_action);
    let change = async |change: TeamChange| with_retry(|| app.organisations.change_team(caller, change.clone())).await;
    let (changed, written) = match form.text("do") {
        "invite" => {
            let whom = (form.text("email"), rank()?);
            let language = parse_language(&form).unwrap_or(visit.language);
            (
                with_retry(|| app.organisations.invite_member(caller, organisation, whom, language, &form.key))
                    .await
                    .map(drop),
                "invited",
            )
        }
        "withdraw" => (change(TeamChange::Withdraw(form.parsed("id").ok_or_else(unknown_action)?)).await, "removed"),
        "role" => {
            let user = member()?;
            let rank = rank()?;
            let team = with_retry(|| app.organisations.get_team(caller)).await?;
            let merged = visit.merge(&form, team.members.get(&user).map(|it| role_field(user, it.rank)).as_slice());
            if visit.has_conflicts() {
                return render_team(caller, visit, form_with_values(&[(&user.to_string(), rank.as_str())])).await;
            }
            let is_edited = merged.is_edited(&user.to_string());
            (if is_edited { change(TeamChange::SetRank(user, rank)).await } else { Ok(()) }, "saved")
        }
        "sign-out" => (change(TeamChange::SignOut(member()?)).await, "signed-out"),
        "reset-factors" => {
            (app.accounts.reset_member_factors(caller, member()?).await.map_err(Problem::from), "factors-reset")
        }
        "remove" => (
            app.organisations.remove_member(caller, member()?, form.has("keep")).await.map_err(Problem::from),
            "removed",
        ),
        _ => return Err(unknown_action()),
    };
    match changed {
        // An admin who demoted themselves can no longer see this page.
        Ok(())
            if member().is_ok_and(|user| user == caller.user) && rank().is_ok_and(|rank| rank != MemberRole::Admin) =>
        {
            visit.redirect_to("/organiser")
        }
        Ok(()) => visit.redirect_to(&format!("{TEAM}?done={written}")),
        // The member or invitation was removed concurrently.
        Err(problem) if matches!(problem.code(), Code::NoSuchUser | Code::NoSuchSignIn) => visit.redirect_to(TEAM),
        Err(problem) if problem.code() == Code::WrongRole && form.text("do") == "reset-factors" => {
            render_team(caller, visit, form_with_error(&form, &[], ("page", "other-teams"))).await
        }
        Err(problem) => {
            let kept: &[&str] = if form.has("email") { &["email", "role", "language"] } else { &[] };
            render_team(caller, visit, form_with_error(&form, kept, to_invitation_error(problem)?)).await
        }
    }
}

/// Each member has a form whose input is `role`, so the field has the member's id as its name.
fn role_field(user: UserId, role: MemberRole) -> Field {
    Field::list(&user.to_string(), &["role"], vec![("role".to_owned(), role.as_str().to_owned())], String::new())
        .labelled("team-role")
        .shown_as_key(&format!("role-{}", role.as_str()))
}

async fn render_team(caller: Caller, mut visit: Visit, forms: Forms) -> PageResult {
    let team = *with_retry(|| visit.app.organisations.get_team(caller)).await?;
    let mut member_keys = BTreeMap::<_, Vec<String>>::new();
    for (id, owner) in with_retry(|| visit.app.organisations.key_owners(caller)).await? {
        if let (KeyOwner::Member(user), Some(key)) = (owner, team.keys.get(&id)) {
            member_keys.entry(user).or_default().push(key.name.clone());
        }
    }
    visit.mark_seen(&Vec::from_iter(team.members.iter().map(|(&user, member)| role_field(user, member.rank))));
    let members = team.members.into_iter().map(|(user, member)| {
        let typed = forms.values.get(&user.to_string()).and_then(|name| MemberRole::named(name));
        let role = typed.unwrap_or(member.rank).as_str();
        let is_marked = user == caller.user;
        let key_names = member_keys.remove(&user).unwrap_or_default();
        Listed { id: user.to_string(), name: member.name, email: member.email, role, at: None, is_marked, key_names }
    });
    let invitations = team.invitations.into_iter().map(|(id, it)| {
        let role = it.rank.as_str();
        let at = Some(moment(it.ends_at, None));
        Listed { id: id.to_string(), email: it.email, role, at, ..Listed::default() }
    });
    let [mut members, mut invitations]: [Vec<_>; 2] = [members.collect(), invitations.collect()];
    members.sort_by_cached_key(|member| member.name.to_lowercase());
    invitations.sort_by(|a, b| a.email.cmp(&b.email));
    let roles =
        MemberRole::ALL.map(|rank| RoleOption { name: rank.as_str(), scopes: Scopes::of(rank).names() }).to_vec();
    TEAM.clone_into(&mut visit.path);
    visit.render_identity_page(Topic::Team { members, invitations, roles }, forms).await
}

/// `GET /organiser/keys`
pub(crate) async fn show_keys(caller: Caller, visit: Visit, query: Query) -> PageResult {
    render_keys(caller, visit, form_with_confirmation(&query), &[], None).await
}

/// `POST /organiser/keys`
pub(crate) async fn change_keys(caller: Caller, visit: Visit, form: Form) -> PageResult {
    let app = visit.app.clone();
    if form.text("do") == "remove" {
        return match with_retry(|| app.organisations.revoke_api_key(caller, form.text("id"))).await {
            Err(problem) if problem.code() != Code::NoSuchKey => Err(problem),
            _ => visit.redirect_to(&format!("{KEYS}?done=removed")),
        };
    }
    if form.text("do") == "confirm" {
        for id in form.all("id") {
            match with_retry(|| app.organisations.confirm_api_key(caller, &id)).await {
                Err(problem) if problem.code() != Code::NoSuchKey => return Err(problem),
                _ => {}
            }
        }
        return visit.redirect_to(&format!("{KEYS}?done=saved"));
    }
    let made = async {
        let new = parse_new_key(&form)?;
        with_retry(|| app.organisations.create_api_key(caller, new.clone(), &form.key)).await
    };
    match made.await {
        Ok((id, secret)) => {
            render_keys(caller, visit, Forms::default(), &[], Some(CreatedKey { id: id.to_string(), secret })).await
        }
        Err(problem) if problem.code() == Code::SignInAgain => {
            visit.redirect_to(&format!("/account/verify?next={KEYS}"))
        }
        Err(problem) => {
            let forms =
                form_with_error(&form, &["name", "expiresAt", "showtimeIds", "redirectUris"], to_field_error(problem)?);
            render_keys(caller, visit, forms, &form.all("scopes"), None).await
        }
    }
}

fn parse_new_key(form: &Form) -> Result<ApiKeyParams, Problem> {
    let end = day("expiresAt", form.text("expiresAt"))?.at(23, 59, 59, 0);
    let ends_at = time_zones::instant(end, &TimeZone::UTC).unwrap_or(Timestamp(0));
    let showtimes = form.text("showtimeIds").split([',', ' ', '\r', '\n']).filter(|id| !id.is_empty()).map(str::parse);
    Ok(ApiKeyParams {
        name: form.text("name").to_owned(),
        scopes: form.all("scopes"),
        showtimes: showtimes
            .collect::<Result<_, _>>()
            .map_err(|_| out_of_bounds("showtimeIds", "expected showtime ids separated by commas or spaces"))?,
        redirect_uris: form.text("redirectUris").split_whitespace().map(str::to_owned).collect(),
        ends_at,
    })
}

async fn render_keys(
    caller: Caller,
    mut visit: Visit,
    mut forms: Forms,
    ticked: &[String],
    made: Option<CreatedKey>,
) -> PageResult {
    let organisation = caller.organiser()?.organisation()?;
    let team = *with_retry(|| visit.app.organisations.get_team(caller)).await?;
    let owners = with_retry(|| visit.app.organisations.key_owners(caller)).await?;
    let row = |(id, key): (u64, ApiKey)| KeyRow {
        review: match owners.get(&id) {
            Some(KeyOwner::Former) => Some("former"),
            Some(KeyOwner::Unknown) => Some("unknown"),
            Some(KeyOwner::Member(_)) | None => None,
        },
        id: KeyId(organisation, id).to_string(),
        name: key.name,
        scopes: Scopes(key.scopes).names(),
        bounds: key.showtimes.iter().map(ToString::to_string).chain(key.redirect_uris).collect(),
        ends_at: moment(key.ends_at, None),
        used_at: key.used_at.map(|at| moment(at, None)),
    };
    let mut keys: Vec<_> = team.keys.into_iter().map(row).collect();
    keys.sort_by_cached_key(|key| key.name.to_lowercase());
    let suspended = with_retry(|| visit.app.organisations.list_restored_keys(caller)).await?;
    let suspended = suspended.iter().map(ToString::to_string);
    let suspended_keys = suspended.filter(|id| keys.iter().any(|key| key.id == *id)).collect();
    let offered = Scope::all().filter(|scope| *scope != Scope::Team).map(Scope::as_str);
    let scopes = offered.map(|name| ScopeOption { name, is_selected: ticked.iter().any(|it| it == name) }).collect();
    let end = time_zones::day(Timestamp(visit.app.ctx.clock.now().0 + DEFAULT_KEY_TTL_MS), &TimeZone::UTC);
    forms.values.entry("expiresAt".to_owned()).or_insert_with(|| end.to_string());
    KEYS.clone_into(&mut visit.path);
    visit.render_identity_page(Topic::Keys { keys, scopes, made, suspended_keys }, forms).await
}

/// `GET /organiser/privacy`
pub(crate) async fn show_privacy(caller: Caller, visit: Visit, query: Query) -> PageResult {
    render_privacy(caller, visit, form_with_confirmation(&query), NO_ERASURE).await
}

/// `POST /organiser/privacy`
pub(crate) async fn set_retention(caller: Caller, mut visit: Visit, form: Form) -> PageResult {
    let saved = with_retry(|| visit.app.organisations.get_team(caller)).await?.retention_months;
    let form = visit.merge(&form, &[Field::text("months", &months_text(saved))]);
    if visit.has_conflicts() {
        return render_privacy(caller, visit, form_with_values(&[("months", form.text("months"))]), NO_ERASURE).await;
    }
    if !form.is_edited("months") {
        return visit.redirect_to(&format!("{PRIVACY}?done=saved"));
    }
    // Treat non-numeric input as 0, which is rejected as out of bounds.
    let months = (!form.text("months").is_empty()).then(|| form.parsed("months").unwrap_or(0));
    match with_retry(|| visit.app.organisations.change_team(caller, TeamChange::SetRetention(months))).await {
        Ok(()) => visit.redirect_to(&format!("{PRIVACY}?done=saved")),
        Err(problem) => {
            render_privacy(caller, visit, form_with_error(&form, &["months"], to_field_error(problem)?), NO_ERASURE)
                .await
        }
    }
}

/// `POST /organiser/privacy/erase`: erases a person's data after confirmation.
pub(crate) async fn erase(caller: Caller, visit: Visit, form: Form) -> PageResult {
    match validation::parse_stored_email(form.text("email")).map_err(Problem::from) {
        Ok(email) if form.has("sure") => {
            let erased = with_retry(|| visit.app.accounts.erase_person(caller, &email)).await?;
            let written = if !erased.is_complete {
                "erasing"
            } else if erased.count == 0 {
                "nobody"
            } else {
                "erased"
            };
            visit.redirect_to(&format!("{PRIVACY}?done={written}"))
        }
        Ok(email) => {
            // The erasure is offered even if its orders cannot be listed.
            let orders = visit.app.back_office.list_orders_of(caller, &email).await.ok();
            let question = Topic::Privacy {
                asks: true,
                order_numbers: orders.map(|orders| orders.iter().map(|it| order_number(it.order.order)).collect()),
                records: address_records(&visit.app, caller, &email).await,
                related_addresses: visit.app.accounts.find_related_addresses(caller, &email).await.unwrap_or_default(),
            };
            render_privacy(caller, visit, form_with_values(&[("email", &email)]), question).await
        }
        Err(problem) => {
            render_privacy(caller, visit, form_with_error(&form, &["email"], to_field_error(problem)?), NO_ERASURE)
                .await
        }
    }
}

/// `POST /organiser/privacy/export`
pub(crate) async fn export(caller: Caller, visit: Visit, form: Form) -> PageResult {
    with_retry(|| crate::routes::address_records::export_person(&visit.app, caller, form.text("email"))).await
}

/// A person's waitlist entries and received tickets. Empty if a group is unavailable, which must not prevent an erasure.
async fn address_records(app: &AppState, caller: Caller, email: &str) -> Vec<AddressRecord> {
    let found = app.accounts.find_personal_records(caller, email).await.unwrap_or_default();
    let mut records = Vec::new();
    for showtime in found.entries.iter().map(|it| &it.showtime) {
        records.push(AddressRecord::Entry(show(showtime, load_event(app, showtime).await.as_deref())));
    }
    for (_, showtime) in &found.transfers {
        records.push(AddressRecord::Transfer(show(showtime, load_event(app, showtime).await.as_deref())));
    }
    records
}

fn months_text(months: Option<u16>) -> String {
    months.map(|months| months.to_string()).unwrap_or_default()
}

async fn render_privacy(caller: Caller, mut visit: Visit, mut forms: Forms, topic: Topic) -> PageResult {
    let months = months_text(with_retry(|| visit.app.organisations.get_team(caller)).await?.retention_months);
    visit.mark_seen(&[Field::text("months", &months)]);
    forms.values.entry("months".to_owned()).or_insert(months);
    PRIVACY.clone_into(&mut visit.path);
    visit.render_identity_page(topic, forms).await
}
