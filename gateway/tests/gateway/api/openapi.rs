//! The OpenAPI document and the API reference page.

use crate::support::World;
use crate::support::openapi_validation::{DOCUMENT, validate};
use http::StatusCode;
use serde_json::Value;

#[tokio::test(start_paused = true)]
async fn document_is_served_with_etag() {
    let world = World::new();
    let answer = world.plain("GET", "/api/v1/openapi.json").send().await;
    assert_eq!((answer.status, answer.header("content-type")), (StatusCode::OK, "application/json"));
    let document = answer.json();
    assert_eq!(document, *DOCUMENT);
    assert_eq!(document["openapi"], "3.1.0");
    assert_eq!(document["info"]["version"], env!("CARGO_PKG_VERSION"));
    let again = world.plain("GET", "/api/v1/openapi.json").header("if-none-match", answer.header("etag")).send().await;
    assert_eq!((again.status, again.body.len()), (StatusCode::NOT_MODIFIED, 0));
}

/// Every call with its method and path.
fn calls() -> impl Iterator<Item = (String, &'static Value)> {
    let paths = DOCUMENT["paths"].as_object().unwrap().iter();
    paths.flat_map(|(path, item)| {
        item.as_object().unwrap().iter().map(move |(method, call)| (format!("{method} {path}"), call))
    })
}

#[test]
fn examples_fit_their_schemas() {
    for (name, call) in calls() {
        for content in call["requestBody"]["content"].as_object().into_iter().flat_map(|content| content.values()) {
            if let Some(example) = content.get("example") {
                validate(&content["schema"], example, false).unwrap_or_else(|fault| panic!("{name}: {fault}"));
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn the_page_shows_every_call() {
    let world = World::new();
    let answer = world.plain("GET", "/api/docs").header("accept", "text/html").send().await;
    assert_eq!((answer.status, answer.header("content-type")), (StatusCode::OK, "text/html; charset=utf-8"));
    assert!(answer.header("content-security-policy").starts_with("default-src 'none'"));
    let page = String::from_utf8(answer.body.to_vec()).unwrap();
    assert!(!page.contains("<script") && !page.contains(" style="));
    for (name, call) in calls() {
        let id = call["operationId"].as_str().unwrap();
        assert!(page.contains(&format!("<article class=\"call\" id=\"{id}\">")), "{name} is missing");
        assert_eq!(page.matches(&format!(" id=\"{id}\"")).count(), 1, "{id} is the anchor of something else too");
    }
}
