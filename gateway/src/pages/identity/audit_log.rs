//! The audit log page of an organisation, with its filter and export.

use super::shared::PageResult;
use crate::common::audit_notes::{self, Note};
use crate::common::spreadsheet::{Cell, Table, headers};
use crate::common::time_zones;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::{load_event, load_queue_event};
use crate::pages::shared::view_models::{moment, money, order_number};
use crate::pages::shared::visit::Visit;
use crate::routes::{export_response, parse_format};
use crate::services::AppState;
use crate::tokens::Caller;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::Code;
use vestibule_api::rights::Scope;
use vestibule_engine::{
    Actor, AuditEntry, EventId, OrderId, OrganisationId, RoomId, ShowtimeId, Timestamp, TourId, UserId, VenueId, plain,
};
use vestibule_web::views::{AuditChange, AuditEntryRow, AuditSubject, Forms, Topic};
use vestibule_web::{Language, Words};

const PAGE_LEN: usize = 50;
/// The engine's limit on the entries in one answer.
const QUERY_LEN: u32 = 200;
/// The maximum number of queries for one page. If they do not fill it, the page links to the older entries.
const PAGE_QUERIES_MAX: usize = 25;
/// Enough queries for the longest log that the engine keeps.
const EXPORT_QUERIES_MAX: usize = 1_001;
/// Maximum number of subjects listed for an entry on the page.
const SUBJECTS_MAX: usize = 5;
/// Timeout for looking up names, since a group may be down. After it, the remaining showtimes are shown by id.
const NAME_LOOKUP_TIMEOUT: Duration = Duration::from_secs(2);
/// The query parameters of the filter.
const FILTER_FIELDS: [&str; 4] = ["category", "user", "from", "to"];
/// The actions of each category. All others are in `settings`.
const CATEGORIES: [(&str, &str); 3] = [
    (
        "orders",
        "refund transfer reversal sync cancel-order readdress link resend statement statement-undo resolve-payment \
         credits credits-return credits-dismiss credits-reopen credits-erase credits-delete \
         complimentary void exchange counter-payment write-off undo-scan read-codes \
         exclude exclusion-undo readmit restore-turn export-entrants",
    ),
    (
        "events",
        "event draft publish move prices cancel-show sale queue message block unblock code area entry room room-secret \
         room-run room-delete ticket-types promo-code other-dates phases entry-days correct-plan release-code \
         revoke-code shared-code tour round round-remove",
    ),
    (
        "team",
        "invite withdraw join role role-change remove leave sign-out reset-factors add-key confirm-key remove-key",
    ),
];
/// The fields of notes that state a fact. All others are settings, which have an old and a new value.
const FACT_FIELDS: [&str; 9] =
    ["refund", "payment", "given-away", "retained", "reason", "copied", "promo-code", "people", "more"];

/// Builds an entry's row, without its subjects and with its time in `zone`.
pub(crate) fn row(audit_entry: AuditEntry, zone: Option<&str>) -> AuditEntryRow {
    let (actor, name) = match audit_entry.by {
        Actor::Person(_, name) => ("person", name),
        Actor::Key(_, name) if audit_entry.action == "undo-scan" => ("scanner", name),
        Actor::Key(_, name) => ("key", name),
        Actor::Operator => ("operator", String::new()),
    };
    let AuditEntry { at, action, subjects, detail, is_done, .. } = audit_entry;
    let notes = audit_notes::texts(&subjects);
    let exact = notes.iter().map(|it| Note::parse(it)).rfind(|note| note.field == audit_notes::ACTION);
    let action = exact.map_or(action, |note| note.after.to_owned());
    let action = match action.strip_suffix("-key") {
        Some(verb) if detail.get(1).is_some_and(|kind| kind == "scanner") => format!("{verb}-scanner"),
        _ => action,
    };
    AuditEntryRow {
        at: moment(at, zone),
        actor,
        name,
        action,
        detail,
        subjects: Vec::new(),
        more: 0,
        is_done,
        changes: Vec::new(),
    }
}

/// The amounts and changed values of an entry, formatted for the reader.
fn changes(audit_entry: &AuditEntry, words: Words, zone: &str) -> Vec<AuditChange> {
    let value = |field: &str, text: &str| {
        let formatted = match field {
            _ if text.is_empty() => (!FACT_FIELDS.contains(&field)).then(|| words.word("log-not-set")),
            "price" | "phase-price" | "amount-off" | "refund" | "payment" | "given-away" | "retained" => {
                audit_notes::parse_money(text).map(|amount| words.money(&money(amount)))
            }
            "starts" | "prequeue" | "opens" | "closes" | "until" | "transfers-until" | "returns-until"
            | "phase-starts" | "entry-from" | "entry-until" => {
                text.parse().ok().map(|at| words.date(&moment(Timestamp(at), Some(zone))))
            }
            "role" => Some(words.word(&format!("role-{text}"))),
            _ if matches!(text, "on" | "off") => Some(words.word(&format!("edit-conflict-{text}"))),
            _ => None,
        };
        formatted.unwrap_or_else(|| text.to_owned())
    };
    let texts = audit_notes::texts(&audit_entry.subjects);
    let notes = texts.iter().map(|text| Note::parse(text));
    let changes = notes.filter(|note| note.field != audit_notes::ACTION).map(|note| AuditChange {
        field: note.field.to_owned(),
        is_known: field_name(note.field, words).is_some(),
        label: note.label.to_owned(),
        before: value(note.field, note.before),
        after: value(note.field, note.after),
    });
    let (reasons, mut changes): (Vec<AuditChange>, Vec<_>) = changes.partition(|it| it.field == "reason");
    if let Some(mut reason) = reasons.first().cloned() {
        reason.label = String::new();
        reason.after = reasons.into_iter().map(|it| it.label).collect();
        changes.push(reason);
    }
    changes
}

/// `None` for a field that a later release has written.
fn field_name(field: &str, words: Words) -> Option<String> {
    let key = format!("audit-field-{field}");
    Some(words.word(&key)).filter(|name| *name != key)
}

struct Filter {
    category: Option<String>,
    /// A part of the actor's name, without case and accents.
    user: Option<String>,
    from: Option<Date>,
    to: Option<Date>,
    zone: TimeZone,
}

impl Filter {
    fn is_too_old(&self, entry: &AuditEntry) -> bool {
        self.from.is_some_and(|from| time_zones::day(entry.at, &self.zone) < from)
    }

    fn matches(&self, entry: &AuditEntry) -> bool {
        let category = CATEGORIES.iter().find(|(_, actions)| actions.split(' ').any(|action| action == entry.action));
        let name = match &entry.by {
            Actor::Person(_, name) | Actor::Key(_, name) => name.as_str(),
            Actor::Operator => "",
        };
        self.category.as_deref().is_none_or(|wanted| wanted == category.map_or("settings", |(name, _)| *name))
            && self.user.as_deref().is_none_or(|user| plain(name).contains(user))
            && self.to.is_none_or(|to| time_zones::day(entry.at, &self.zone) <= to)
    }
}

/// Finds up to `len_max` matching entries, newest first. Also returns the number below which the search continues.
async fn search(
    app: &AppState,
    organisation: OrganisationId,
    filter: &Filter,
    mut before: Option<u64>,
    (len_max, queries_max): (usize, usize),
) -> Result<(Vec<AuditEntry>, Option<u64>), Problem> {
    let mut found = Vec::new();
    for _ in 0..queries_max {
        let entries =
            with_retry(move || app.organisations.list_audit_entries(organisation, before, None, QUERY_LEN)).await?;
        let is_last = entries.len() < QUERY_LEN as usize;
        for (number, entry) in entries {
            if filter.is_too_old(&entry) {
                return Ok((found, None));
            }
            if filter.matches(&entry) {
                if found.len() == len_max {
                    return Ok((found, before));
                }
                found.push(entry);
            }
            before = Some(number);
        }
        if is_last {
            return Ok((found, None));
        }
    }
    Ok((found, before))
}

/// `GET /organiser/log`, or with `format` all matching entries as a file.
pub(crate) async fn show(caller: Caller, visit: Visit, query: Query) -> PageResult {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let format = parse_format(&query)?;
    let zone = with_retry(|| app.ctx.organisation_time_zone(organisation)).await?.unwrap_or_else(|| "UTC".to_owned());
    let filter = Filter {
        category: query.text("category").map(str::to_owned),
        user: query.text("user").map(|user| plain(user.trim())),
        from: query.day("from")?,
        to: query.day("to")?,
        zone: time_zones::named(Some(&zone)),
    };
    let (limits, subjects_max) = match format {
        Some(_) => ((usize::MAX, EXPORT_QUERIES_MAX), usize::MAX),
        None => ((PAGE_LEN, PAGE_QUERIES_MAX), SUBJECTS_MAX),
    };
    let (found, next) = search(&app, organisation, &filter, query.parsed("before")?, limits).await?;

    if format.is_some() && next.is_some() {
        return Err(Problem::new(Code::LimitReached, "the audit log is too long for one file: choose fewer days"));
    }

    let language = visit.language;
    let until = Instant::now() + NAME_LOOKUP_TIMEOUT;
    let words = Words::of(language);
    let mut rows = Vec::new();
    let mut known = BTreeMap::new();
    for audit_entry in found {
        let ids: Vec<String> = audit_entry.subjects.iter().filter(|id| audit_notes::is_id(id)).cloned().collect();
        let tour = ids.iter().find_map(|id| id.parse::<TourId>().ok());
        let mut subjects = Vec::new();
        for id in ids.iter().take(subjects_max) {
            if let Some(exclusion) = tour.and_then(|tour| exclusion_subject(caller, words, tour, id)) {
                subjects.push(exclusion);
                continue;
            }
            if !known.contains_key(id) {
                let named =
                    tokio::time::timeout_at(until, resolve_subject(&app, caller, organisation, words, id)).await;
                known.insert(id.clone(), named.unwrap_or_else(|_| AuditSubject { name: id.clone(), url: None }));
            }
            subjects.extend(known.get(id).cloned());
        }
        let changes = changes(&audit_entry, words, &zone);
        let more = ids.len().saturating_sub(subjects_max) as u64;
        rows.push(AuditEntryRow { subjects, more, changes, ..row(audit_entry, Some(&zone)) });
    }
    if let Some(format) = format {
        return export_response(&app, move || table(rows, &zone, language), format, "audit-log").await;
    }

    let fields: Vec<_> = FILTER_FIELDS.into_iter().filter_map(|name| Some((name, query.text(name)?))).collect();
    let mut forms = Forms::default();
    forms.values.extend(fields.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())));
    let encoded = form_urlencoded::Serializer::new(String::new()).extend_pairs(&fields).finish();
    let url = if encoded.is_empty() { "/organiser/log?".to_owned() } else { format!("/organiser/log?{encoded}&") };
    let older = next.map(|before| format!("{url}before={before}"));
    visit.render_identity_page(Topic::Log { audit_entries: rows, older, time_zone: zone, url }, forms).await
}

/// Builds the export. Programs should read the action's identifier, because its description may be reworded.
fn table(entries: Vec<AuditEntryRow>, zone: &str, language: Language) -> Table {
    let words = Words::of(language);
    let time_zone = time_zones::named(Some(zone));
    let rows = entries.into_iter().map(|row| {
        let at = Timestamp(u64::try_from(row.at.millis).unwrap_or_default());
        let at = time_zones::local(at, &time_zone).unwrap_or_default();
        let what = row.detail.first().map_or("", String::as_str);
        let role = row.detail.get(1).map(|role| words.word(&format!("role-{role}"))).unwrap_or_default();
        let suffix = if row.action == "retention" && what == "0" { "-off" } else { "" };
        let description = words.say(&format!("audit-{}{suffix}", row.action), &[("what", what), ("role", &role)]);
        let changes = row.changes.into_iter().map(|AuditChange { field, label, before, after, .. }| {
            let name = field_name(&field, words).unwrap_or_else(|| field.clone());
            let name = match field.as_str() {
                _ if label.is_empty() => name,
                "price" => label,
                _ => format!("{name} ({label})"),
            };
            if before.is_empty() { format!("{name}: {after}") } else { format!("{name}: {before} → {after}") }
        });
        vec![
            Cell::Day(at.date()),
            Cell::Text(format!("{:02}:{:02}:{:02}", at.hour(), at.minute(), at.second())),
            Cell::Text(zone.to_owned()),
            Cell::Text(if row.actor == "operator" { words.word("audit-by-operator") } else { row.name }),
            Cell::Text(row.action),
            Cell::Text(description),
            Cell::Text(row.subjects.into_iter().map(|it| it.name).collect::<Vec<_>>().join("; ")),
            Cell::Text(changes.collect::<Vec<_>>().join("; ")),
            Cell::Text(if row.is_done { String::new() } else { words.word("audit-unknown") }),
        ]
    });
    let heads = headers("audit", "day time zone user action description subjects changes remark", language);
    Table { heads, rows: rows.collect(), language }
}

/// The subject with this id, if it is an exclusion. Each tour numbers its own, so the id alone does not identify one.
fn exclusion_subject(caller: Caller, words: Words, tour: TourId, id: &str) -> Option<AuditSubject> {
    let number = audit_notes::parse_exclusion(id)?.0.to_string();
    let may_open = caller.require_scope(Scope::Sales).is_ok();
    Some(AuditSubject {
        name: words.say("exclude-number", &[("number", number.as_str())]),
        url: may_open.then(|| format!("/organiser/tours/{tour}/exclusions/{number}")),
    })
}

/// Resolves a subject's id to its display name and the path of its page.
async fn resolve_subject(
    app: &AppState,
    caller: Caller,
    organisation: OrganisationId,
    words: Words,
    id: &str,
) -> AuditSubject {
    if let Ok(order) = id.parse::<OrderId>() {
        return AuditSubject { name: order_number(order), url: Some(format!("/organiser/orders/{order}")) };
    }
    if let Ok(showtime) = id.parse::<ShowtimeId>()
        && let Ok(showtime) = app.ctx.cache.showtime(showtime).await
        && showtime.info.organisation == organisation
        && let Some(cached_event) = load_event(app, &showtime).await
    {
        let date = words.date(&moment(showtime.starts_at(), cached_event.zone(showtime.info.venue)));
        // Every role that can read the audit log can also see the report.
        return AuditSubject {
            name: format!("{}, {date}", cached_event.event.details.title),
            url: Some(format!("/organiser/showtimes/{id}/report")),
        };
    }
    if let Ok(tour) = id.parse::<TourId>()
        && let Ok(first_round) = app.queue.get_own_gated(caller, tour.first_round()).await
        && let Some(cached_event) = load_queue_event(app, &first_round).await
    {
        return AuditSubject { name: cached_event.event.details.title.clone(), url: None };
    }
    if let Ok(event) = id.parse::<EventId>()
        && let Ok(cached_event) = app.ctx.cached_event(event).await
        && cached_event.event.organisation == organisation
    {
        return AuditSubject { name: cached_event.event.details.title.clone(), url: None };
    }
    if let Ok(venue) = id.parse::<VenueId>()
        && let Ok(venues) = app.catalogue.list_own_venues(caller).await
        && let Some(details) = venues.into_iter().find(|details| details.venue == venue)
    {
        return AuditSubject { name: details.name, url: None };
    }
    if let Ok(room) = id.parse::<RoomId>()
        && let Ok(room) = app.rooms.get_room(caller, room).await
    {
        return AuditSubject { name: room.record.settings.name.clone(), url: None };
    }
    if let Ok(user) = id.parse::<UserId>()
        && let Ok(mut team) = app.organisations.get_team(caller).await
        && let Some(member) = team.members.remove(&user)
    {
        return AuditSubject { name: member.name, url: None };
    }
    AuditSubject { name: id.to_owned(), url: None }
}
