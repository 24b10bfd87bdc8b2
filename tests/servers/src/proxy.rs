//! A fault-injecting TCP proxy on loopback.

use crate::faults::Trouble;
use std::io;
use std::net::Ipv4Addr;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};

const GARBAGE: &[u8] = b"HTTP/1.1 400 Bad Request\r\n\r\n<h1>\xff\x00 This is somebody else.</h1>\r\n";

/// Forwards TCP connections to a server, and closes them on drop.
pub struct Proxy {
    port: u16,
    trouble: watch::Sender<Option<Trouble>>,
    task: JoinHandle<()>,
}

impl Proxy {
    /// Listens on a free port, for the server on `server_port`.
    pub async fn start(server_port: u16) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("loopback has a free port");
        let port = listener.local_addr().expect("a listener has an address").port();
        let (trouble, troubles) = watch::channel(None);
        let task = tokio::spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((client, _)) = listener.accept().await {
                while connections.try_join_next().is_some() {}
                connections.spawn(serve(client, server_port, troubles.clone()));
            }
        });
        Self { port, trouble, task }
    }

    /// Where clients connect.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// Sets or clears the fault, for existing and new connections. Only a server can be [`Trouble::Full`]: the proxy
    /// then forwards everything.
    pub fn trouble(&self, trouble: Option<Trouble>) {
        self.trouble.send_replace(trouble);
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(
    mut client: TcpStream,
    server_port: u16,
    mut trouble: watch::Receiver<Option<Trouble>>,
) -> io::Result<()> {
    let passing = forward(&mut client, server_port, trouble.clone());
    let is_wrong = tokio::select! {
        // Check for a fault first, so that no byte is forwarded after it starts.
        biased;
        now = trouble.wait_for(|now| matches!(now, Some(Trouble::Killed | Trouble::Wrong))) => {
            now.is_ok_and(|now| *now == Some(Trouble::Wrong))
        }
        ended = passing => return ended,
    };
    if is_wrong {
        client.write_all(GARBAGE).await?;
        // Closing with unread bytes would reset the connection, and the client might never see the invalid response.
        client.shutdown().await?;
        tokio::io::copy(&mut client, &mut tokio::io::sink()).await?;
    }
    Ok(())
}

async fn forward(
    client: &mut TcpStream,
    server_port: u16,
    mut trouble: watch::Receiver<Option<Trouble>>,
) -> io::Result<()> {
    let mut server = TcpStream::connect((Ipv4Addr::LOCALHOST, server_port)).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (mut from_client, mut to_client) = client.split();
    let (mut from_server, mut to_server) = server.split();
    let answers = async {
        let mut buffer = vec![0; 16 << 10];
        loop {
            let len = from_server.read(&mut buffer).await?;
            let is_open = trouble.wait_for(|now| *now != Some(Trouble::Slow)).await.is_ok();
            if len == 0 || !is_open {
                return Ok(());
            }
            to_client.write_all(&buffer[..len]).await?;
        }
    };
    tokio::select! {
        ended = tokio::io::copy(&mut from_client, &mut to_server) => ended.map(drop),
        ended = answers => ended,
    }
}
