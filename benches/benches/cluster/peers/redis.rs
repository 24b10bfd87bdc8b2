//! One Redis that syncs every write before it answers. A hold sets a seat's key unless it exists; a release deletes it.

use crate::load::{Client, timed};
use crate::servers::{Server, find, free_address};
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

pub(super) struct Redis {
    address: SocketAddr,
    _server: Server,
}

impl Redis {
    /// Starts the server. Returns `None` if Redis is not installed.
    pub(super) async fn start(directory: &Path) -> Option<Self> {
        let address = free_address();
        let mut command = Command::new(find("redis-server")?);
        command.args(["--bind", "127.0.0.1", "--port", &address.port().to_string(), "--save", ""]);
        command.args(["--appendonly", "yes", "--appendfsync", "always", "--dir"]).arg(directory);
        Some(Self { address, _server: Server::start(&mut command, address).await })
    }

    /// Creates buyers with one connection each.
    pub(super) async fn buyers(&self, count: u32) -> Vec<Buyer> {
        let mut buyers = Vec::new();
        for number in 0..count {
            let stream = TcpStream::connect(self.address).await.expect("Redis accepts the connection");
            stream.set_nodelay(true).expect("TCP_NODELAY can be set");
            let hold = format!("SET seat/{number} {number} NX EX 3600\r\n");
            let release = format!("DEL seat/{number}\r\n");
            buyers.push(Buyer { stream: BufReader::new(stream), hold, release });
        }
        buyers
    }
}

pub(super) struct Buyer {
    stream: BufReader<TcpStream>,
    hold: String,
    release: String,
}

impl Client for Buyer {
    async fn round(&mut self, times: &mut Vec<Duration>) {
        for (command, expected) in [(&self.hold, "+OK\r\n"), (&self.release, ":1\r\n")] {
            let mut answer = String::new();
            let asked = async {
                self.stream.write_all(command.as_bytes()).await?;
                self.stream.read_line(&mut answer).await
            };
            timed(times, asked).await.expect("Redis answers");
            assert_eq!(answer, expected);
        }
    }
}
