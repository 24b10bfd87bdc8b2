//! The accept loop: connection and header limits, read and write timeouts, and graceful shutdown.

mod final_response;
mod first_bytes;
mod listener;
mod write_timeout;

use super::gateway::Gateway;
use super::header_limits::{HEAD_LEN_MAX, HEADERS_MAX, HTTP2_HEAD_LEN_MAX};
use crate::http::connection::Connection;
use crate::services::monitor_clock_skew;
use axum::extract::ConnectInfo;
use axum::serve::Listener;
use final_response::{DrainedBody, FinalResponse};
use first_bytes::FirstBytes;
use futures::future::{BoxFuture, Either, ready};
use http::Request;
use hyper::body::Incoming;
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use hyper_util::server::graceful::GracefulShutdown;
use listener::AnyListener;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::sync::oneshot;
use tokio::task::JoinSet;
use tower::Service;
use write_timeout::with_write_timeout;

/// The maximum number of concurrent requests per HTTP/2 connection.
const STREAMS_MAX: u32 = 256;
/// Idle HTTP/2 connections are pinged after this time.
const KEEP_ALIVE: Duration = Duration::from_secs(20);

/// Serves `gateway` on `listener` until `shutdown` completes, then shuts down gracefully: stops accepting, asks stream
/// clients to reconnect, gives in-flight requests [`drain_timeout`](crate::GatewayConfig::drain_timeout) to finish, and
/// aborts the rest.
pub async fn serve<L: Listener>(listener: L, gateway: Gateway, shutdown: impl Future<Output = ()>) {
    let (stop, stopped) = oneshot::channel::<()>();
    let ends = async move {
        shutdown.await;
        drop(stop);
    };
    futures::join!(ends, boxed(Box::new(listener), gateway, stopped));
}

/// An `async fn` is compiled in the crate that awaits it. Boxing makes it compile once, in this crate.
fn boxed(listener: Box<dyn AnyListener>, gateway: Gateway, shutdown: oneshot::Receiver<()>) -> BoxFuture<'static, ()> {
    Box::pin(serve_until(listener, gateway, shutdown))
}

async fn serve_until(mut listener: Box<dyn AnyListener>, gateway: Gateway, mut shutdown: oneshot::Receiver<()>) {
    let config = Arc::clone(&gateway.app.ctx.config);
    let router = gateway.router();
    gateway.load_keys();
    gateway.spawn_drand_fetcher();
    // Background tasks may be aborted at any point: another gateway resumes their work.
    let mut background = JoinSet::new();
    let tasks: [fn(Gateway) -> BoxFuture<'static, ()>; 7] = [
        |gateway| Box::pin(async move { gateway.reconcile_payments().await }),
        |gateway| Box::pin(async move { gateway.report_presence().await }),
        |gateway| Box::pin(async move { gateway.finish_jobs().await }),
        |gateway| Box::pin(async move { gateway.watch_readiness().await }),
        |gateway| Box::pin(async move { gateway.keep_rooms_open().await }),
        |gateway| Box::pin(async move { gateway.app.accounts.run_data_retention().await }),
        |gateway| Box::pin(async move { gateway.app.organisations.run_key_reviews().await }),
    ];
    for task in tasks {
        let gateway = gateway.clone();
        background.spawn(async move {
            // With a wrong clock, these would end payments and erase data early.
            gateway.app.operations.wait_for_clock_check().await;
            task(gateway).await;
        });
    }
    background.spawn(monitor_clock_skew(Arc::downgrade(&gateway.app.operations)));
    let permits = Arc::new(Semaphore::new(config.connections_max.min(Semaphore::MAX_PERMITS)));
    let mut builder = Builder::new(TokioExecutor::new());
    builder
        .http1()
        .timer(TokioTimer::new())
        .header_read_timeout(config.head_timeout)
        .max_headers(HEADERS_MAX)
        .max_buf_size(HEAD_LEN_MAX);
    builder
        .http2()
        .timer(TokioTimer::new())
        .max_header_list_size(HTTP2_HEAD_LEN_MAX)
        .max_concurrent_streams(STREAMS_MAX)
        // A proxy multiplexes many buyers over one connection, and they may all cancel at once.
        .max_pending_accept_reset_streams(STREAMS_MAX as usize)
        .keep_alive_interval(KEEP_ALIVE);
    let graceful = GracefulShutdown::new();
    // Dropping the set aborts connections that are still open after `drain_timeout`.
    let mut connections = JoinSet::new();

    loop {
        let permit = tokio::select! {
            permit = Arc::clone(&permits).acquire_owned() => permit,
            _ = &mut shutdown => break,
        };
        let Ok(permit) = permit else { break };
        let (io, peer) = tokio::select! {
            accepted = listener.next() => accepted,
            _ = &mut shutdown => break,
        };
        let connection = Connection { _taken: Arc::new((gateway.app.ctx.metrics.connected(), permit)) };
        let io = FirstBytes::new(with_write_timeout(io, config.write_timeout));
        let protocol_known = io.flag();
        let io = FinalResponse::new(io, Arc::clone(&gateway.edge));
        let edge = Arc::clone(&gateway.edge);
        let router = router.clone();
        let carried = connection.clone();
        let service = service_fn(move |mut request: Request<Incoming>| {
            if let Some(response) = edge.try_fast_path(&request, peer) {
                return Either::Left(ready(Ok(response)));
            }
            request.extensions_mut().insert(carried.clone());
            if let Some(peer) = peer {
                request.extensions_mut().insert(ConnectInfo(peer));
            }
            // A router is always ready.
            Either::Right(
                router.clone().call(request.map(|body| DrainedBody::new(body, edge.app.ctx.config.body_timeout))),
            )
        });
        let head_timeout = config.head_timeout;
        let silent = async move {
            tokio::time::sleep(head_timeout).await;
            if protocol_known.load(Ordering::Relaxed) {
                // From here on hyper's own timeouts apply.
                std::future::pending::<()>().await;
            }
        };
        let served = builder.serve_connection_with_upgrades(TokioIo::new(io), service);
        let served = graceful.watch(served.into_owned());
        while connections.try_join_next().is_some() {}
        connections.spawn(async move {
            tokio::select! {
                biased;
                ended = served => {
                    if let Err(error) = ended {
                        tracing::debug!(error, "a connection ended with an error");
                    }
                }
                () = silent => tracing::debug!("a connection sent no request in time"),
            }
            drop(connection);
        });
    }
    drop(listener);
    drop(background);
    let streams = &gateway.app.streams;
    streams.stop();
    let ended = async {
        tokio::join!(graceful.shutdown(), streams.ended());
        gateway.edge.detached.finished().await;
    };
    if tokio::time::timeout(config.drain_timeout, ended).await.is_err() {
        tracing::warn!(event = "drain_timeout_expired", "drain timeout expired with requests still in flight");
    }
    drop(connections);
}
