//! Runs the JavaScript tests in `web/tests/browser`.

use crate::DESKTOP;
use crate::driver::Driver;
use axum::Router;
use axum::extract::Path;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::get;
use std::path::PathBuf;

/// A file of `web/`, with its media type.
async fn file(Path(path): Path<String>) -> impl IntoResponse {
    let kind = match path.rsplit('.').next() {
        Some("js") => "text/javascript",
        Some("html") => "text/html",
        Some("css") => "text/css",
        _ => "application/octet-stream",
    };
    let whole = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("web").join(&path);
    match std::fs::read(whole) {
        Ok(bytes) => (StatusCode::OK, [(header::CONTENT_TYPE, kind)], bytes),
        Err(_) => (StatusCode::NOT_FOUND, [(header::CONTENT_TYPE, kind)], Vec::new()),
    }
}

#[test]
fn javascript_tests_pass() {
    let Some(driver) = Driver::start() else { return };
    let runtime =
        tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a runtime");
    let listener = runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0")).expect("a port is free");
    let address = listener.local_addr().expect("an address");
    runtime.spawn(async move { axum::serve(listener, Router::new().route("/{*path}", get(file))).await });
    let window = driver.window(DESKTOP.0, DESKTOP.1);
    window.open(&format!("http://{address}/tests/browser/index.html"));
    window.wait_for("html[data-result]");
    let result = window.run("return document.documentElement.dataset.result");
    assert!(result.as_str().is_some_and(|result| result.starts_with("passed")), "{}", window.wait_for("#report"));
}
