//! A bare axum server: the baseline cost of an HTTP request.

use crate::servers::{Server, free_address};
use axum::Router;
use axum::routing::{get, post};
use axum::serve::ListenerExt;
use bytes::Bytes;
use std::net::SocketAddr;
use std::process::Command;
use std::sync::OnceLock;

/// A body about the size of a queue status response.
static STATUS: [u8; 780] = [b' '; 780];

/// The page that was posted to `/page`.
static PAGE: OnceLock<Vec<u8>> = OnceLock::new();

/// Re-executes this binary as the bare server.
pub(crate) async fn start() -> (Server, SocketAddr) {
    let address = free_address();
    let mut command = Command::new(std::env::current_exe().expect("the path of this executable is known"));
    (Server::start(command.args(["bare", &address.to_string()]), address).await, address)
}

/// Serves until the process is ended.
pub(crate) async fn serve(address: SocketAddr) {
    let page = get(async || PAGE.get().map(Vec::as_slice).unwrap_or_default())
        .post(async |body: Bytes| drop(PAGE.set(body.into())));
    let router = Router::new()
        .route("/page", page)
        .route("/echo", post(async |body: Bytes| body))
        .route("/status", get(async || &STATUS[..]));
    let listener = tokio::net::TcpListener::bind(address).await.expect("the port is free");
    axum::serve(listener.tap_io(|stream| drop(stream.set_nodelay(true))), router).await.expect("the server runs");
}
