//! Type-erased listeners.
//!
//! Without type erasure, the server would be compiled again in every binary that serves a gateway.

use axum::serve::Listener;
use futures::future::BoxFuture;
use std::any::Any;
use std::net::SocketAddr;
use tokio::io::{AsyncRead, AsyncWrite};

pub(super) trait Io: AsyncRead + AsyncWrite + Unpin + Send {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send> Io for T {}

pub(super) trait AnyListener: Send {
    /// Accepts a connection and returns its peer address, if any. Unix sockets, for example, have none.
    fn next(&mut self) -> BoxFuture<'_, (Box<dyn Io>, Option<SocketAddr>)>;
}

impl<L: Listener> AnyListener for L {
    fn next(&mut self) -> BoxFuture<'_, (Box<dyn Io>, Option<SocketAddr>)> {
        Box::pin(async {
            let (io, address) = self.accept().await;
            (Box::new(io) as Box<dyn Io>, (&address as &dyn Any).downcast_ref().copied())
        })
    }
}
