//! A bare axum server: the baseline cost of an HTTP request.

use super::servers::{Server, free_address};
use axum::Router;
use axum::routing::{get, post};
use axum::serve::ListenerExt;
use bytes::Bytes;
use std::net::SocketAddr;
use std::process::Command;

/// A body about the size of a queue status response.
static STATUS: [u8; 780] = [b' '; 780];

/// Re-executes this binary as the bare server.
pub(super) async fn start() -> (Server, SocketAddr) {
    let address = free_address();
    let mut command = Command::new(std::env::current_exe().expect("the path of this executable is known"));
    (Server::start(command.args(["bare", &address.to_string()]), address).await, address)
}

/// Serves until the process is ended.
pub(crate) async fn serve(address: SocketAddr) {
    let router =
        Router::new().route("/echo", post(async |body: Bytes| body)).route("/status", get(async || &STATUS[..]));
    let listener = tokio::net::TcpListener::bind(address).await.expect("the port is free");
    axum::serve(listener.tap_io(|stream| drop(stream.set_nodelay(true))), router).await.expect("the server runs");
}
