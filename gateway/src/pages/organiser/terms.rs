//! The settings of a sale that can be changed later: when it opens and ends, how much one person can buy, and the time
//! for choosing and paying. The form is turned into the body of `PATCH /showtimes/{id}/sale`, so both have the same
//! checks.

use super::edited_fields::Refused;
use super::fields::{Wrongs, number, typed};
use super::planner::local_time::Clock;
use super::edit_conflicts::{Field, marks, take_in};
use super::transfer_terms;
use crate::services::{Desk, Hindrance, OwnGroup, SaleChange, Way};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::cache::{OnTheBill, Showtime, Status};
use crate::pages::form::Form;
use crate::pages::showtime_context::bill_of;
use crate::pages::view_models::{moment, show};
use crate::pages::visit::{FrameSettings, Visit, notice_of, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use futures::stream::{self, StreamExt};
use http::StatusCode;
use serde_json::{Map, Value, json};
use vestibule_api::bodies::sale::SaleInput;
use vestibule_api::time::Time;
use vestibule_engine::{Method, Millis, QueueState, SEATS_PER_HOLD_MAX, Sale, SalePatch, ShowtimeId, Timestamp};
use vestibule_web::View;
use vestibule_web::views::{Fixed, Rush, SaleTerms, SavedField, Wrong};

const MINUTE: u64 = 60_000;
/// The most minutes for choosing seats: a day.
const CHOOSE_MAX: u32 = 1_440;
/// The most minutes for paying. Buyers can ask for more time ten times, as WCAG 2.2.1 requires, within a day in all.
const PAY_MAX: u32 = 120;
const TIMES: u32 = 11;
/// The most other dates that get the same limits, and how many are changed at the same time.
const DATES_MAX: usize = 200;
const AT_ONCE: usize = 4;

/// For each field of the API, the field of the form that shows its errors.
const FIELDS: [(&str, &str, Wrong); 9] = [
    ("prequeueAt", "opens", Wrong::Order),
    ("opensAt", "opens", Wrong::Order),
    ("beacon", "opens", Wrong::Order),
    ("closesAt", "closes", Wrong::Order),
    ("maxSeatsPerHold", "seats", Wrong::Number),
    ("maxSeatsPerBuyer", "seats", Wrong::Number),
    ("admission.sessionSeconds", "choose", Wrong::Number),
    ("holdSeconds", "minutes", Wrong::Number),
    ("holdTotalSeconds", "minutes", Wrong::Number),
];

/// `GET /organiser/showtimes/{id}/sale`
pub(crate) async fn show_terms(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    visit.details.office.is_for_all_dates = query.text("done") == Some("all");
    visit.details.office.has_moved = query.text("moved").is_some();
    let extras = Extras { is_offer_saved: query.text("transfers").is_some(), ..Extras::default() };
    draw(id, caller, visit, query.text("done").is_some(), extras).await
}

/// What a page shows besides the settings, if its form was refused.
#[derive(Default)]
struct Extras<'a> {
    form: Option<&'a Form>,
    wrong: Wrongs,
    problem: Option<Problem>,
    /// What somebody else has changed since the page was opened.
    theirs: Option<Vec<SavedField>>,
    /// The form for transfers, if that was refused.
    offer: Option<Refused<'a>>,
    is_offer_saved: bool,
}

/// `POST /organiser/showtimes/{id}/sale`
pub(crate) async fn change(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (_, showtime) = patiently(|| desk.own_showtime(caller, id)).await?;
    let status = patiently(|| showtime.status_now()).await?;
    let bill = bill_of(&desk, &showtime).await;
    let clock = Clock::of(bill.as_deref().and_then(|bill| bill.zone(showtime.info.venue)));
    let mut wrong = Wrongs::new();
    let mut both = form.clone();
    let theirs = take_in(fields(&status, &clock), &mut both);
    let body = read(&both, &showtime, &status, &clock, desk.clock.now(), &mut wrong);
    // If nothing else was edited, there is nothing to decide.
    let theirs = Some(theirs).filter(|theirs| !theirs.is_empty() && !body.is_empty());
    if !wrong.is_empty() || theirs.is_some() {
        return draw(id, caller, visit, false, Extras { form: Some(&both), wrong, theirs, ..Extras::default() }).await;
    }
    if body.is_empty() {
        return conclude(&showtime, caller, visit, &form, (&status.view.sale, None)).await;
    }
    let input: SaleInput = serde_json::from_value(Value::Object(body)).map_err(Problem::internal)?;
    let changed = match SaleChange::from(input).patch(&status.view.sale) {
        Ok(patch) => patiently(|| desk.change_sale(caller, id, &form.key, patch.clone())).await,
        Err(fault) => Err(fault.into()),
    };
    match changed {
        Ok(sale) => conclude(&showtime, caller, visit, &form, (&sale.value, Some(sale.index))).await,
        Err(problem) => {
            let field = problem.member("field").and_then(Value::as_str).unwrap_or_default();
            let of_form = FIELDS.iter().filter(|(name, _, _)| *name == field);
            let wrong = of_form.map(|(_, name, wrong)| ((*name).to_owned(), *wrong)).collect();
            let extras = Extras { form: Some(&both), wrong, problem: Some(problem), ..Extras::default() };
            draw(id, caller, visit, false, extras).await
        }
    }
}

/// Gives the limits of a sale to the other dates of its show, if the form asks for it. Those that fail are named.
async fn conclude(
    showtime: &Showtime,
    caller: Caller,
    mut visit: Visit,
    form: &Form,
    (sale, index): (&Sale, Option<u64>),
) -> Result<Response, Problem> {
    let (desk, id) = (visit.desk.clone(), showtime.id());
    let path = |done| format!("/organiser/showtimes/{id}/sale?done={done}");
    let written = index.map(|index| (id.group(), index));
    if form.text("all").is_empty() {
        return visit.go_on(&path("1"), written, None);
    }
    let bill = patiently(|| desk.on_the_bill(showtime.info.event)).await?;
    let (desk, bill) = (&desk, &bill);
    let failed = stream::iter(other_dates(desk, id, bill)).map(async |other| {
        let key = form.key.step(&other.to_string());
        let changed = patiently(|| desk.change_sale(caller, other, &key, limits_of(sale))).await;
        let record = bill.on_offer().find(|record| record.showtime == other).filter(|_| changed.is_err())?;
        Some(moment(record.starts_at, bill.zone(record.venue)))
    });
    let failed: Vec<_> = failed.buffered(AT_ONCE).collect().await;
    visit.details.office.failed_dates = failed.into_iter().flatten().collect();
    if visit.details.office.failed_dates.is_empty() {
        return visit.go_on(&path("all"), written, None);
    }
    draw(id, caller, visit, false, Extras::default()).await
}

/// The other dates of a show that have not begun.
fn other_dates(desk: &Desk, id: ShowtimeId, bill: &OnTheBill) -> Vec<ShowtimeId> {
    let now = desk.clock.now();
    let others = bill.on_offer().filter(|other| other.showtime != id && other.starts_at > now);
    others.map(|other| other.showtime).take(DATES_MAX).collect()
}

/// What the page has under "Each buyer".
fn limits_of(sale: &Sale) -> SalePatch {
    let has_line = matches!(sale.method, Method::Draw | Method::Fifo);
    SalePatch {
        seats_per_hold_max: Some(sale.seats_per_hold_max),
        seats_per_buyer_max: Some(sale.seats_per_buyer_max),
        hold_ttl: Some(sale.hold_ttl),
        hold_total_max: Some(sale.hold_total_max),
        session_ttl: has_line.then_some(sale.admission.session_ttl),
        ..SalePatch::default()
    }
}

/// `POST /organiser/showtimes/{id}/sale/addresses`: whether the limit for a person holds for each address too.
pub(crate) async fn count_addresses(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (desk, counts) = (visit.desk.clone(), Some(form.text("count") == "yes"));
    match patiently(|| desk.change_limit_by_address(caller, id, &form.key, counts)).await {
        Ok(_) => visit.go_on(&format!("/organiser/showtimes/{id}/sale?done=1"), None, None),
        Err(problem) => draw(id, caller, visit, false, Extras { problem: Some(problem), ..Extras::default() }).await,
    }
}

/// `POST /organiser/showtimes/{id}/sale/rush`: whether the sale has a group of the cluster for itself.
pub(crate) async fn expect_rush(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (desk, own) = (visit.desk.clone(), form.text("rush") == "yes");
    match patiently(|| desk.choose_own_group(caller, id, &form.key, own)).await {
        Ok(OwnGroup { showtime, .. }) => {
            let did = if showtime == id { "done" } else { "moved" };
            visit.go_on(&format!("/organiser/showtimes/{showtime}/sale?{did}=1"), None, None)
        }
        Err(problem) => draw(id, caller, visit, false, Extras { problem: Some(problem), ..Extras::default() }).await,
    }
}

fn rush(group: OwnGroup, zone: Option<&str>) -> Rush {
    let way = match group.way {
        Ok(Way::Stays) => "stays",
        Ok(Way::Moves) => "moves",
        Err(Hindrance::Live) => "live",
        Err(Hindrance::NotSelling) => "not-selling",
        Err(Hindrance::OtherPlan) => "other-plan",
        Err(Hindrance::NoneLeft) => "none-left",
    };
    Rush { until: group.until.map(|until| moment(until, zone)), others: group.others, way }
}

/// `POST /organiser/showtimes/{id}/sale/transfers`: offers transfers, or with `stop` no longer.
pub(crate) async fn offer_transfers(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (showtime, bill) = patiently(|| desk.own_show_now(caller, id)).await?;
    let clock = Clock::of(bill.zone(showtime.info.venue));
    let terms = (!form.has("stop")).then(|| transfer_terms::read(&form, &showtime, &clock, desk.clock.now()));
    let extras = match terms.transpose() {
        Ok(terms) => match patiently(|| desk.offer_transfer(caller, id, &form.key, terms)).await {
            Ok(_) => return visit.go_on(&format!("/organiser/showtimes/{id}/sale?transfers=1#transfers"), None, None),
            Err(problem) => Extras { problem: Some(problem), ..Extras::default() },
        },
        Err(wrong) => Extras { offer: Some(Refused { form: &form, wrong }), ..Extras::default() },
    };
    draw(id, caller, visit, false, extras).await
}

/// The changed settings, as the API names them. Fields that were not edited are left out: they show whole minutes, and
/// a setting may be more precise.
fn read(
    form: &Form,
    showtime: &Showtime,
    status: &Status,
    clock: &Clock,
    now: Timestamp,
    wrong: &mut Wrongs,
) -> Map<String, Value> {
    let (sale, before) = (&status.view.sale, terms(status, clock));
    let is_new = |name: &str, before: &str| form.text(name) != before;
    let mut body = Map::new();
    let mut time = |name: &str, before: &str, is_fixed: bool| {
        if is_fixed || !is_new(name, before) {
            return None;
        }
        let at = clock.read(form.text(name), form.text(&format!("{name}-which")), &[]);
        let fault = match at {
            _ if form.text(name).is_empty() => None,
            Err(fault) => Some(fault),
            Ok(at) => (at <= now).then_some(Wrong::Passed),
        };
        wrong.extend(fault.map(|fault| (name.to_owned(), fault)));
        Some(at.ok())
    };
    let opens = time("opens", &before.opens, are_places_fixed(status));
    let closes = time("closes", &before.closes, status.view.state == QueueState::Closed);
    // A sale without an end closes when the show begins.
    let closes = closes.map(|at| at.unwrap_or(showtime.starts_at()));
    let (opens_at, closes_at) = (opens.unwrap_or(sale.opens_at), closes.or(sale.closes_at));
    if (opens.is_some() || closes.is_some()) && opens_at.zip(closes_at).is_some_and(|(opens, closes)| opens >= closes) {
        wrong.entry(if closes.is_some() { "closes" } else { "opens" }.to_owned()).or_insert(Wrong::Order);
    }
    if let Some(opens) = opens {
        body.insert("opensAt".to_owned(), json!(opens.map(Time)));
        // People can join as long before the opening as before.
        if let (QueueState::Scheduled, Some(joins), Some(old), Some(new)) =
            (status.view.state, sale.prequeue_at, sale.opens_at, opens)
        {
            let joins = Timestamp(new.0.saturating_sub((old - joins).0));
            body.insert("prequeueAt".to_owned(), json!(Time(joins)));
        }
    }
    if let Some(closes) = closes {
        body.insert("closesAt".to_owned(), json!(Time(closes)));
    }
    if is_new("seats", &before.seats) {
        let seats = number(form, "seats", SEATS_PER_HOLD_MAX, wrong);
        body.insert("maxSeatsPerHold".to_owned(), json!(seats));
        body.insert("maxSeatsPerBuyer".to_owned(), json!(seats));
    }
    if before.choose.as_ref().is_some_and(|before| is_new("choose", before)) {
        let secs = number(form, "choose", CHOOSE_MAX, wrong) * 60;
        body.insert("admission".to_owned(), json!({"sessionSeconds": secs}));
    }
    if is_new("minutes", &before.minutes) {
        let secs = number(form, "minutes", PAY_MAX, wrong) * 60;
        body.insert("holdSeconds".to_owned(), json!(secs));
        body.insert("holdTotalSeconds".to_owned(), json!(secs * TIMES));
    }
    body
}

/// Whether the opening can no longer be changed: it has passed, or entrants of a draw rely on it.
fn are_places_fixed(status: &Status) -> bool {
    let (view, sale) = (&status.view, &status.view.sale);
    let is_ahead = matches!(view.state, QueueState::Scheduled | QueueState::Prequeue);
    let has_plan = sale.method == Method::Draw && sale.beacon.is_some();
    !is_ahead || has_plan && (view.joined > 0 || view.entrants > 0)
}

/// The fields with the current settings.
struct Terms {
    opens: String,
    closes: String,
    seats: String,
    choose: Option<String>,
    minutes: String,
}

fn terms(status: &Status, clock: &Clock) -> Terms {
    let sale = &status.view.sale;
    let write = |at: Option<Timestamp>| at.map(|at| clock.write(at)).unwrap_or_default();
    let minutes = |span: Millis| span.0.div_ceil(MINUTE).to_string();
    let has_line = matches!(sale.method, Method::Draw | Method::Fifo);
    Terms {
        opens: write(sale.opens_at),
        closes: write(sale.closes_at),
        seats: sale.seats_per_buyer_max.to_string(),
        choose: has_line.then(|| minutes(sale.admission.session_ttl)),
        minutes: minutes(sale.hold_ttl),
    }
}

/// The fields that can still be changed, as they are now.
fn fields(status: &Status, clock: &Clock) -> Vec<Field> {
    let now = terms(status, clock);
    let mut fields = vec![Field::new("seats", &now.seats), Field::new("minutes", &now.minutes)];
    fields.extend((!are_places_fixed(status)).then(|| Field::time("opens", &now.opens)));
    fields.extend((status.view.state != QueueState::Closed).then(|| Field::time("closes", &now.closes)));
    fields.extend(now.choose.map(|choose| Field::new("choose", &choose)));
    fields
}

async fn draw(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    done: bool,
    Extras { form, wrong, problem, theirs, offer, is_offer_saved }: Extras<'_>,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    visit.path = format!("/organiser/showtimes/{id}/sale");
    let (_, showtime) = patiently(|| desk.own_showtime(caller, id)).await?;
    let status = patiently(|| showtime.status_now()).await?;
    if let Some(path) = super::cancelled::instead(&showtime).await {
        return visit.go_on(&path, None, None);
    }
    let bill = bill_of(&desk, &showtime).await;
    let zone = bill.as_deref().and_then(|bill| bill.zone(showtime.info.venue));
    let clock = Clock::of(zone);
    let (sale, now) = (&status.view.sale, terms(&status, &clock));
    let fixed = |is_fixed: bool, at: Option<Timestamp>| is_fixed.then(|| Fixed { at: at.map(|at| moment(at, zone)) });
    let status_code = match &problem {
        Some(problem) => problem.status(),
        None if theirs.is_some() => StatusCode::PRECONDITION_FAILED,
        None if wrong.is_empty() && offer.is_none() => StatusCode::OK,
        None => StatusCode::UNPROCESSABLE_ENTITY,
    };
    let view = SaleTerms {
        show: show(&showtime, bill.as_deref()),
        zone: zone.unwrap_or("UTC").to_owned(),
        opens: typed(form, "opens", || now.opens),
        opens_fixed: fixed(are_places_fixed(&status), sale.opens_at),
        closes: typed(form, "closes", || now.closes),
        closes_fixed: fixed(status.view.state == QueueState::Closed, sale.closes_at),
        seats: typed(form, "seats", || now.seats),
        choose: now.choose.map(|now| typed(form, "choose", || now)),
        minutes: typed(form, "minutes", || now.minutes),
        wrong,
        done,
    };
    visit.details.office.other_dates = bill.as_deref().map_or(0, |bill| other_dates(&desk, id, bill).len() as u64);
    visit.details.office.is_for_all_dates |= form.is_some_and(|form| !form.text("all").is_empty());
    let (offered, has_account) = patiently(|| desk.see_transfer_terms(caller, id)).await?;
    let transfers = transfer_terms::fields(offered, (&showtime, &clock), offer, is_offer_saved);
    visit.details.office.transfers = Some((transfers, has_account));
    // The page works without it, during an upgrade for example.
    visit.details.office.rush = desk.see_own_group(caller, id).await.ok().map(|group| rush(group, zone));
    visit.details.by_address = patiently(|| desk.limits_by_address(id)).await?;
    (visit.details.seen, visit.details.theirs) = (marks(&fields(&status, &clock)), theirs);
    let notice = problem.as_ref().filter(|_| view.wrong.is_empty()).and_then(notice_of);
    let heading = desk.house_name(showtime.info.organisation).await;
    visit.page(status_code, &View::SaleTerms(view), FrameSettings { heading, notice, ..FrameSettings::default() }).await
}
