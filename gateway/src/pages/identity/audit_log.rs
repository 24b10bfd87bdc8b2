//! The audit log page of an organisation.

use super::shared::PageResult;
use crate::http::extract::Query;
use crate::pages::showtime_context::load_event;
use crate::pages::view_models::{moment, order_number};
use crate::pages::visit::{Visit, with_retry};
use crate::services::AppState;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{Actor, AuditEntry, OrderId, OrganisationId, ShowtimeId};
use vestibule_web::views::{AuditEntryRow, Forms, Topic};

const PAGE_LEN: usize = 50;
/// Maximum number of subjects listed for an entry.
const SUBJECTS_MAX: usize = 5;
/// Timeout for looking up names, since a group may be down. After it, the remaining showtimes are shown by id.
const NAME_LOOKUP_TIMEOUT: Duration = Duration::from_secs(2);

/// Builds an entry's row, without its subjects and with its time in `zone`.
pub(crate) fn row(audit_entry: AuditEntry, zone: Option<&str>) -> AuditEntryRow {
    let (actor, name) = match audit_entry.by {
        Actor::Person(_, name) => ("person", name),
        Actor::Key(_, name) => ("key", name),
        Actor::Operator => ("operator", String::new()),
    };
    let AuditEntry { at, action, detail, is_done, .. } = audit_entry;
    AuditEntryRow { at: moment(at, zone), actor, name, action, detail, subjects: Vec::new(), more: 0, is_done }
}

/// `GET /organiser/log`
pub(crate) async fn show(caller: Caller, visit: Visit, query: Query) -> PageResult {
    let (app, organisation, before) = (visit.app.clone(), caller.organiser()?.organisation()?, query.parsed("before")?);
    let mut found =
        with_retry(|| app.organisations.list_audit_entries(organisation, before, None, PAGE_LEN as u32 + 1)).await?;
    let older = (found.len() > PAGE_LEN).then(|| format!("/organiser/log?before={}", found[PAGE_LEN - 1].0));
    found.truncate(PAGE_LEN);
    let until = Instant::now() + NAME_LOOKUP_TIMEOUT;
    let (mut audit_entries, mut known) = (Vec::new(), BTreeMap::new());
    for (_, mut audit_entry) in found {
        let (ids, mut subjects) = (std::mem::take(&mut audit_entry.subjects), Vec::new());
        for id in ids.iter().take(SUBJECTS_MAX) {
            if !known.contains_key(id) {
                let named = tokio::time::timeout_at(until, resolve_subject(&app, caller, organisation, id)).await;
                known.insert(id.clone(), named.unwrap_or_else(|_| (id.clone(), None)));
            }
            subjects.extend(known.get(id).cloned());
        }
        audit_entries.push(AuditEntryRow {
            subjects,
            more: ids.len().saturating_sub(SUBJECTS_MAX) as u64,
            ..row(audit_entry, None)
        });
    }
    visit.render_identity_page(Topic::Log { deeds: audit_entries, older }, Forms::default()).await
}

/// Resolves a subject's id to its display name and the path of its page.
async fn resolve_subject(
    app: &AppState,
    caller: Caller,
    organisation: OrganisationId,
    id: &str,
) -> (String, Option<String>) {
    if let Ok(order) = id.parse::<OrderId>() {
        return (order_number(order), Some(format!("/organiser/orders/{order}")));
    }
    if let Ok(showtime) = id.parse::<ShowtimeId>()
        && let Ok(showtime) = app.ctx.cache.showtime(showtime).await
        && showtime.info.organisation == organisation
        && let Some(cached_event) = load_event(app, &showtime).await
    {
        // Every role that can read the audit log can also see the report.
        return (cached_event.event.details.title.clone(), Some(format!("/organiser/showtimes/{id}/report")));
    }
    if let Ok(user) = id.parse::<vestibule_engine::UserId>()
        && let Ok(mut team) = app.organisations.get_team(caller).await
        && let Some(member) = team.members.remove(&user)
    {
        return (member.name, None);
    }
    (id.to_owned(), None)
}
