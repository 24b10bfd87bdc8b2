//! Error pages: what went wrong, and what to do next.

use super::html::html;
use super::queue_banner::load_queue_statuses;
use crate::http::language;
use crate::http::problem::Problem;
use crate::http::session::{JoinedQueues, Session, is_former_member};
use crate::services::AppState;
use axum::response::Response;
use http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use serde_json::Value;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_web::views::{Forms, IdentityPage, Problem as Shown, RefusalInfo, SignIn, Topic};
use vestibule_web::{Frame, PageView, render_page};

/// Path prefixes that always return JSON errors, regardless of the `Accept` header.
const MACHINE_PATHS: [&str; 5] = ["/api", "/guard", "/health", "/metrics", "/.well-known"];

/// Content negotiation: whether the client should get HTML.
pub(crate) fn wants_html(uri: &Uri, headers: &HeaderMap) -> bool {
    let path = uri.path();
    let of_machines =
        |prefix: &&str| path.strip_prefix(*prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    let accepted = headers.get_all(header::ACCEPT).iter().filter_map(|value| value.to_str().ok());
    !MACHINE_PATHS.iter().any(of_machines)
        && accepted.flat_map(|value| value.split(',')).any(|kind| {
            let kind = kind.split(';').next().unwrap_or_default().trim();
            kind.eq_ignore_ascii_case("text/html")
        })
}

/// Renders a problem as an error page. `None` if rendering fails.
pub(crate) async fn render_error_page(
    app: &AppState,
    problem: &Problem,
    uri: &Uri,
    headers: &HeaderMap,
    request_id: &str,
) -> Option<Response> {
    let site = app.ctx.site();
    let is_for_organisers = uri.path().starts_with("/organiser") || uri.path().starts_with("/cluster");
    let needs_sign_in = is_for_organisers
        && match problem.status() {
            StatusCode::UNAUTHORIZED => true,
            StatusCode::FORBIDDEN => problem.member("scope").is_none() && problem.code() == Code::WrongRole,
            _ => false,
        };
    // Load the queue banner only for client errors, to avoid extra work on an overloaded or failing gateway.
    let mut has_banner = false;
    let step = |step| IdentityPage { topic: Topic::Step { step }, forms: Forms::default(), onward: String::new() };
    let may_be_member = needs_sign_in && uri.path().starts_with("/organiser");
    let view: Box<dyn PageView> = if may_be_member && is_former_member(app, headers).await {
        Box::new(step("former-member"))
    } else if needs_sign_in {
        Box::new(SignIn { code: None, over: false, site_url: site.url("") })
    } else if problem.status() == StatusCode::FORBIDDEN && problem.member("scope").is_some() {
        Box::new(step("no-scope"))
    } else {
        let shown = problem_view(problem, request_id);
        has_banner =
            !is_for_organisers && matches!(shown, Shown::NotFound | Shown::Gone { .. } | Shown::Refused { .. });
        Box::new(shown)
    };
    let query = uri.query().unwrap_or_default();
    let language = language::negotiate(query, headers, &site);
    let key = hex(&app.ctx.ids.draw().to_be_bytes());
    let mut frame = Frame::new(language, language::without_settings(uri.path(), query), key);
    if has_banner {
        let turns = load_queue_statuses(
            app,
            &Session::read(headers, &site),
            &JoinedQueues::read(headers, &site).showtimes,
            None,
        )
        .await;
        frame.turns = Some(turns.into_iter().flatten().collect());
    }
    if !is_for_organisers {
        // Only "not found" may reload the brand, for the same reason.
        let is_missing = problem.status() == StatusCode::NOT_FOUND;
        frame.brand = if is_missing { app.catalogue.get_site_brand().await } else { app.ctx.site_brand.peek() };
        frame.organisation_name.clone_from(&frame.brand.name);
    }
    match render_page(&*view, &frame) {
        Ok(text) => {
            let mut response = html(problem.status(), text, site.is_https());
            if let Some(secs) = problem.retry_after_secs() {
                response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(secs));
            }
            if needs_sign_in && let Some(again) = same_site_refresh(uri, headers) {
                response.headers_mut().insert(header::REFRESH, again);
            }
            Some(response)
        }
        Err(error) => {
            tracing::error!(event = "error_page_failed", %error, "failed to render the error page");
            None
        }
    }
}

/// Builds a `Refresh` header that reloads the URL from this site. A cross-site link, as in an email or chat, arrives
/// without the organiser's `SameSite` cookie.
fn same_site_refresh(uri: &Uri, headers: &HeaderMap) -> Option<HeaderValue> {
    let is_link = headers.get("sec-fetch-site")? == "cross-site" && !headers.contains_key(header::ORIGIN);
    let query = uri.query().map(|query| format!("{query}&")).unwrap_or_default();
    let again = HeaderValue::try_from(format!("0; url={}?{query}again=1", uri.path()).into_bytes());
    again.ok().filter(|_| is_link && !query.contains("again=1"))
}

fn problem_view(problem: &Problem, request_id: &str) -> Shown {
    let retry_after = problem.retry_after_secs().unwrap_or(5);
    match problem.status() {
        StatusCode::PAYLOAD_TOO_LARGE => Shown::TooLarge { detail: Some(problem.detail().to_owned()) },
        _ if problem.code() == Code::ShortOfMemory => Shown::ShortOfMemory,
        _ if problem.code() == Code::LinkOver => Shown::LinkOver,
        StatusCode::NOT_FOUND => Shown::NotFound,
        StatusCode::GONE => Shown::Gone { show: None },
        StatusCode::TOO_MANY_REQUESTS => Shown::TooMany { retry_after },
        StatusCode::SERVICE_UNAVAILABLE => Shown::Unavailable { retry_after },
        status if status.is_client_error() => Shown::Refused { detail: Some(problem.detail().to_owned()) },
        _ => Shown::Broken { request: Some(request_id.to_owned()) },
    }
}

/// Converts a problem into the error view that pages display.
pub(crate) fn error_view(problem: &Problem) -> RefusalInfo {
    let number = |name| problem.member(name).and_then(Value::as_u64);
    let small = |name| number(name).map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let seats = problem.member("seats").and_then(Value::as_array).into_iter().flatten();
    RefusalInfo {
        code: problem.code().to_string(),
        seats: seats.filter_map(Value::as_str).map(str::to_owned).collect(),
        max: small("max"),
        taken: small("taken"),
        ahead: number("ahead"),
        available: small("available"),
    }
}
