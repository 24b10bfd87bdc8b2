//! Listeners of any kind.
//!
//! Their type is erased at the door. Otherwise the server would be compiled again in each program that serves a gateway.

use axum::serve::Listener;
use futures::future::BoxFuture;
use std::any::Any;
use std::net::SocketAddr;
use tokio::io::{AsyncRead, AsyncWrite};

pub(super) trait Io: AsyncRead + AsyncWrite + Unpin + Send {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send> Io for T {}

pub(super) trait AnyListener: Send {
    /// The next connection, and from where it comes. Listeners such as those of Unix sockets have no such addresses.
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
