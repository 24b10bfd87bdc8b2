//! The endpoints of a house for webhooks, each with its log.
//!
//! A form that makes a secret answers with the page itself, and not with a redirect: no address may show a secret twice.

use super::{forms, page};
use crate::services::{EndpointChange, Logged};
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::edited_fields::Wrongs;
use crate::pages::view_models::moment;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use axum::extract::Path;
use axum::response::Response;
use vestibule_api::events::EVENT_TYPES;
use vestibule_engine::Remedy;
use vestibule_notifications::{ENDPOINTS_MAX, Endpoint, Off, endpoint_name};
use vestibule_web::views::{EndpointRow, PostPage, TryRow};

const PATH: &str = "/organiser/webhooks";
/// What is offered before single types.
const FAMILIES: [&str; 7] = ["orders.*", "payments.*", "showtimes.*", "inventory.*", "queue.*", "waitlist.*", "*"];
const DONE: [&str; 6] = ["saved", "tested", "failed", "pending", "sending", "dropped"];

/// What a page shows besides its endpoint.
#[derive(Default)]
struct Extras<'a> {
    done: Option<&'a str>,
    shows_secret: bool,
    refused: Option<(&'a Form, Wrongs)>,
}

fn row(endpoint: &Endpoint) -> EndpointRow {
    let (url, events) = (endpoint.url.clone(), endpoint.events.clone());
    EndpointRow { id: endpoint_name(endpoint.id), url, events, state: endpoint.off.map_or("on", Off::name) }
}

/// All that can be ticked, and whether it is. A pattern that only the API can set ticks the types that it stands for.
fn types(ticked: &[String]) -> Vec<(String, bool)> {
    let offered: Vec<&str> = FAMILIES.into_iter().chain(EVENT_TYPES).collect();
    let is_ticked = |name: &str| {
        ticked.iter().any(|pattern| match pattern.strip_suffix('*').filter(|_| !offered.contains(&pattern.as_str())) {
            Some(start) => name.starts_with(start),
            None => pattern == name,
        })
    };
    offered.iter().map(|&name| (name.to_owned(), is_ticked(name))).collect()
}

/// The field that a problem is about.
fn wrong_of(problem: Problem) -> Result<Wrongs, Problem> {
    let field = ["url", "events"].into_iter().find(|name| problem.member("field").is_some_and(|field| field == name));
    field.map(|name| Wrongs::from([(name.to_owned(), name)])).ok_or(problem)
}

/// `GET /organiser/webhooks`
pub(crate) async fn list(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    draw_all(caller, visit, Extras { done: query.text("done"), ..Extras::default() }).await
}

/// `POST /organiser/webhooks`
pub(crate) async fn add(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    match patiently(|| visit.desk.add_endpoint(caller, &form.key, form.text("url"), form.all("events"))).await {
        Ok(done) => draw(&done.value, caller, visit, Extras { shows_secret: true, ..Extras::default() }).await,
        Err(problem) => {
            draw_all(caller, visit, Extras { refused: Some((&form, wrong_of(problem)?)), ..Extras::default() }).await
        }
    }
}

/// `GET /organiser/webhooks/{id}`
pub(crate) async fn show_one(
    Path(name): Path<String>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let endpoint = patiently(|| visit.desk.see_endpoint(caller, &name)).await?;
    draw(
        &endpoint,
        caller,
        visit,
        Extras { done: query.text("done").filter(|it| DONE.contains(it)), ..Extras::default() },
    )
    .await
}

/// `POST /organiser/webhooks/{id}`: all of its buttons.
pub(crate) async fn act(
    Path(name): Path<String>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (desk, name, key) = (visit.desk.clone(), name.as_str(), &form.key);
    let change = async |change: EndpointChange| patiently(|| desk.change_endpoint(caller, name, change.clone())).await;
    let done = match form.text("do") {
        "save" => match change(EndpointChange {
            url: Some(form.text("url").to_owned()),
            events: Some(form.all("events")),
            is_on: None,
        })
        .await
        {
            Ok(_) => "saved",
            Err(problem) => {
                let (refused, endpoint) = (Some((&form, wrong_of(problem)?)), desk.see_endpoint(caller, name).await?);
                return draw(&endpoint, caller, visit, Extras { refused, ..Extras::default() }).await;
            }
        },
        what @ ("on" | "off") => {
            change(EndpointChange { is_on: Some(what == "on"), ..EndpointChange::default() }).await.map(|_| "saved")?
        }
        "retry" => patiently(|| desk.mend_endpoint(caller, name, Remedy::Retry)).await.map(|_| "sending")?,
        "drop" => patiently(|| desk.mend_endpoint(caller, name, Remedy::Drop)).await.map(|_| "dropped")?,
        "test" => match desk.try_endpoint(caller, name, key).await?.value {
            Some(logged) if logged.tried.is_delivered => "tested",
            Some(_) => "failed",
            None => "pending",
        },
        "secret" => {
            let done = patiently(|| desk.renew_secret(caller, name, key, form.has("leaked"))).await?;
            return draw(&done.value, caller, visit, Extras { shows_secret: true, ..Extras::default() }).await;
        }
        "remove" => {
            patiently(|| desk.remove_endpoint(caller, name)).await?;
            return visit.go_on(&format!("{PATH}?done=removed"), None, None);
        }
        _ => patiently(|| desk.redeliver(caller, name, form.text("replay"), key)).await.map(|_| "sending")?,
    };
    visit.go_on(&format!("{PATH}/{name}?done={done}"), None, None)
}

async fn draw_all(caller: Caller, visit: Visit, extras: Extras<'_>) -> Result<Response, Problem> {
    let (house, (form, wrong)) = (patiently(|| visit.desk.own_house(caller)).await?, extras.refused.unzip());
    let view = PostPage::Endpoints {
        endpoints: house.endpoints.iter().map(row).collect(),
        forms: forms([("url", form.map_or("", |form| form.text("url")))], wrong.unwrap_or_default(), extras.done),
        types: types(&form.map_or_else(|| vec![FAMILIES[0].to_owned()], |form| form.all("events"))),
        has_room: house.endpoints.len() < ENDPOINTS_MAX,
    };
    page(visit, &house, PATH.to_owned(), form.is_some(), view).await
}

async fn draw(endpoint: &Endpoint, caller: Caller, visit: Visit, extras: Extras<'_>) -> Result<Response, Problem> {
    let (desk, (form, wrong)) = (visit.desk.clone(), extras.refused.unzip());
    let (house, (log, lanes)) =
        (patiently(|| desk.own_house(caller)).await?, patiently(|| desk.see_deliveries(endpoint)).await?);
    let tried = |Logged { name, event, kind, tried }| {
        let (at, took, is_delivered) = (moment(tried.at, None), tried.took, tried.is_delivered);
        TryRow { id: name, event, kind: kind.to_owned(), at, took, is_delivered, said: tried.said }
    };
    let view = PostPage::Endpoint {
        endpoint: row(endpoint),
        forms: forms(
            [("url", form.map_or(&endpoint.url, |form| form.text("url")))],
            wrong.unwrap_or_default(),
            extras.done,
        ),
        types: types(&form.map_or_else(|| endpoint.events.clone(), |form| form.all("events"))),
        secret: extras.shows_secret.then(|| endpoint.secret.0.clone()),
        former_until: endpoint.former_until(desk.clock.now()).map(|at| moment(at, None)),
        waiting: lanes.iter().map(|lane| lane.len).sum(),
        next_at: lanes.iter().filter_map(|lane| lane.setback.next_at).min().map(|at| moment(at, None)),
        log: log.into_iter().map(tried).collect(),
    };
    page(visit, &house, format!("{PATH}/{}", endpoint_name(endpoint.id)), form.is_some(), view).await
}
