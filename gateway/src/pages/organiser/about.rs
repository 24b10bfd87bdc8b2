//! What buyers read of an event, of its venue, and of who sells. The fields are named as in the API, and checked alike.

use super::change::field_of;
use super::edited_fields::{Refused, Wrongs, edited, forms};
use super::planner::local_time::ZONES;
use crate::services::{Desk, EventChange, Kind, OF_EVENT, OF_SELLER, OF_VENUE, VenueChange};
use crate::common::error::Fault;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::view_models::show;
use crate::pages::visit::{FrameSettings, Visit, notice_of, patiently};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use http::StatusCode;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_engine::{EventId, Profile, ProfileOf, ShowtimeId};
use vestibule_picture::Unfit;
use vestibule_web::View;
use vestibule_web::views::DescribeShow;

/// `GET /organiser/showtimes/{id}/about`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    draw(id, caller, visit, query.text("done"), None, None).await
}

/// The texts of a profile that were edited. Notes all that are wrong, and those of the `needed` fields that are empty.
pub(super) fn read(form: &Form, kinds: &[(&str, Kind)], needed: &[&str]) -> (Profile, Wrongs) {
    let empty = needed.iter().filter(|name| form.text(name).is_empty());
    let (mut texts, mut wrong) = (Profile::new(), empty.map(|&name| (name.to_owned(), "needed")).collect::<Wrongs>());
    for &(name, kind) in kinds {
        let why = match kind {
            Kind::Number(_) => "number",
            Kind::Line | Kind::Lines | Kind::Holder => "text",
            Kind::Iban => "iban",
            Kind::Bic => "bic",
            Kind::Email => "email",
            Kind::Phone => "phone",
            Kind::Link => "link",
        };
        match edited(form, name).map(|text| kind.checked(name, &text)) {
            Some(Ok(text)) => texts.extend([(name.to_owned(), text)]),
            Some(Err(_)) => wrong.extend([(name.to_owned(), why)]),
            None => {}
        }
    }
    (texts, wrong)
}

/// `POST /organiser/showtimes/{id}/about/show`
pub(crate) async fn save_show(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    request: Request,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (_, showtime) = patiently(|| desk.own_showtime(caller, id)).await?;
    let (form, file) = Form::with_file(request, &desk).await?;
    let (texts, mut wrong) = read(&form, OF_EVENT, &["title"]);
    let mut saved = Ok(());
    if wrong.is_empty() {
        let stored = patiently(|| store_show(&desk, caller, showtime.info.event, &form, &texts, &file)).await;
        saved = stored.map(|unfit| wrong.extend(unfit.map(|why| ("picture".to_owned(), why))));
    }
    go_on(id, caller, visit, "show", Refused { form: &form, wrong }, saved).await
}

/// Stores what was edited. If the picture is refused, it says why, and the rest is stored all the same.
async fn store_show(
    desk: &Desk,
    caller: Caller,
    event: EventId,
    form: &Form,
    texts: &Profile,
    file: &Bytes,
) -> Result<Option<&'static str>, Fault> {
    let event = desk.own_event(caller, event).await?;
    let [title, description, category] = ["title", "description", "category"].map(|name| edited(form, name));
    let names = |text: String| text.lines().map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect();
    let change =
        EventChange { title, description, category, city: None, performers: edited(form, "performers").map(names) };
    desk.change_event(event, &form.key, None, change).await?;
    if !texts.is_empty() {
        desk.change_facts(event, &form.key.step("facts"), texts).await?;
    }
    let file = Some(file.clone()).filter(|file| !file.is_empty());
    if file.is_none() && !form.has("remove") {
        return Ok(None);
    }
    match desk.put_picture(event, &form.key.step("picture"), file).await {
        Ok(_) => Ok(None),
        Err(Fault::NoPicture(Unfit::Kind | Unfit::Damaged)) => Ok(Some("no-picture")),
        Err(Fault::NoPicture(Unfit::TooLarge)) => Ok(Some("large")),
        Err(Fault::NoPicture(Unfit::TooSmall)) => Ok(Some("small")),
        Err(fault) if fault.code() == Code::AtCapacity => Ok(Some("quota")),
        Err(fault) => Err(fault),
    }
}

/// `POST /organiser/showtimes/{id}/about/venue`
pub(crate) async fn save_venue(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (_, showtime) = patiently(|| desk.own_showtime(caller, id)).await?;
    let (texts, wrong) = read(&form, OF_VENUE, &["name"]);
    let [name, city, time_zone] = ["name", "city", "timeZone"].map(|name| edited(&form, name));
    let change = VenueChange { name, city, time_zone, texts };
    let mut saved = Ok(());
    if wrong.is_empty() {
        saved = patiently(|| desk.change_venue(caller, showtime.info.venue, &form.key, change.clone())).await.map(drop);
    }
    go_on(id, caller, visit, "venue", Refused { form: &form, wrong }, saved).await
}

/// `POST /organiser/showtimes/{id}/about/seller`
pub(crate) async fn save_seller(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (_, showtime) = patiently(|| desk.own_showtime(caller, id)).await?;
    let (texts, wrong) = read(&form, OF_SELLER, &[]);
    let mut saved = Ok(());
    if wrong.is_empty() {
        saved = patiently(|| desk.change_seller(caller, showtime.info.organisation, &form.key, &texts)).await.map(drop);
    }
    go_on(id, caller, visit, "seller", Refused { form: &form, wrong }, saved).await
}

async fn go_on(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    what: &str,
    mut sent: Refused<'_>,
    saved: Result<(), Problem>,
) -> Result<Response, Problem> {
    let problem = match saved {
        Ok(()) if sent.wrong.is_empty() => {
            return visit.go_on(&format!("/organiser/showtimes/{id}/about?done={what}#{what}"), None, None);
        }
        Err(problem) if sent.form.has(field_of(&problem)) => {
            sent.wrong.insert(field_of(&problem).to_owned(), "text");
            None
        }
        saved => saved.err(),
    };
    draw(id, caller, visit, None, Some(sent), problem).await
}

async fn draw(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    done: Option<&str>,
    refused: Option<Refused<'_>>,
    problem: Option<Problem>,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (showtime, bill) = patiently(|| desk.own_show_now(caller, id)).await?;
    visit.path = format!("/organiser/showtimes/{id}/about");
    visit.tell_picture(&bill);
    let (info, details, venue) = (&showtime.info, &bill.event.details, showtime.billing().venue.clone());
    let mut saved: BTreeMap<String, String> = [
        ("title", details.title.clone()),
        ("description", details.description.clone()),
        ("category", details.category.clone()),
        ("performers", details.performers.join("\n")),
        ("name", venue.name),
        ("city", venue.city),
        ("timeZone", bill.zone(info.venue).unwrap_or_default().to_owned()),
    ]
    .map(|(name, text)| (name.to_owned(), text))
    .into();
    let profiles = [
        (ProfileOf::Event(info.event), OF_EVENT),
        (ProfileOf::Venue(info.venue), OF_VENUE),
        (ProfileOf::Organisation(info.organisation), OF_SELLER),
    ];
    for (of, kinds) in profiles {
        saved.extend(
            kinds.iter().map(|&(name, _)| (name.to_owned(), bill.text(of, name).unwrap_or_default().to_owned())),
        );
    }
    let status = match (&problem, &refused) {
        (Some(problem), _) => problem.status(),
        (None, Some(_)) => StatusCode::UNPROCESSABLE_ENTITY,
        (None, None) => StatusCode::OK,
    };
    let view =
        DescribeShow { show: show(&showtime, Some(&bill)), forms: forms(saved, refused, done), zones: ZONES.clone() };
    let (heading, notice) = (Some(bill.seller.clone()), problem.as_ref().and_then(notice_of));
    visit.page(status, &View::DescribeShow(view), FrameSettings { heading, renew_after: None, notice }).await
}
