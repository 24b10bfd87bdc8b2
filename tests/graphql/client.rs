//! GraphQL clients for HTTP and for WebSockets.

use crate::support::{Call, World};
use futures::{SinkExt, StreamExt};
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tokio_tungstenite::tungstenite::{self, ClientRequestBuilder, Message};
use tokio_tungstenite::{WebSocketStream, client_async};

const TEST_TIMEOUT: Duration = Duration::from_secs(60);

impl World {
    pub(crate) fn with_graphql(self) -> Self {
        self.with_protocol(vestibule_graphql::routes, vestibule_graphql::render_problem)
    }

    pub(crate) fn graphql(&self) -> Call<'_> {
        self.plain("POST", "/graphql")
    }
}

impl Call<'_> {
    /// Returns the whole result. `'` stands for `"`.
    pub(crate) async fn query(self, document: &str) -> Value {
        self.json(json!({"query": document.replace('\'', "\"")})).send().await.expect(http::StatusCode::OK)
    }

    /// Asserts that there are no errors, and returns the data.
    pub(crate) async fn data(self, document: &str) -> Value {
        let mut result = self.query(document).await;
        assert_eq!(result["errors"], Value::Null, "{document}");
        result["data"].take()
    }
}

/// A gateway on a loopback port.
pub(crate) struct Server {
    address: SocketAddr,
    pub(crate) stop: oneshot::Sender<()>,
    pub(crate) stopped: JoinHandle<()>,
}

impl Server {
    pub(crate) async fn start(world: &World) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let (stop, shutdown) = oneshot::channel();
        let stopped = tokio::spawn(vestibule_gateway::serve(listener, world.gateway.clone(), async {
            let _ = shutdown.await;
        }));
        Self { address, stop, stopped }
    }

    pub(crate) async fn open(&self) -> Result<Socket, tungstenite::Error> {
        let request = ClientRequestBuilder::new(format!("ws://{}/graphql", self.address).parse().unwrap());
        let stream = TcpStream::connect(self.address).await.unwrap();
        Ok(Socket(client_async(request.with_sub_protocol("graphql-transport-ws"), stream).await?.0))
    }

    /// Opens and initialises a socket.
    pub(crate) async fn connect(&self, token: Option<&str>) -> Socket {
        let mut socket = self.open().await.unwrap();
        let payload = json!({"Authorization": token.map(|token| format!("Bearer {token}"))});
        socket.send(json!({"type": "connection_init", "payload": payload})).await;
        assert_eq!(socket.receive().await.unwrap()["type"], "connection_ack");
        socket
    }
}

pub(crate) struct Socket(WebSocketStream<TcpStream>);

impl Socket {
    pub(crate) async fn send(&mut self, message: Value) {
        self.0.send(Message::text(message.to_string())).await.unwrap();
    }

    /// The next message, or the close code.
    pub(crate) async fn receive(&mut self) -> Result<Value, u16> {
        loop {
            match tokio::time::timeout(TEST_TIMEOUT, self.0.next()).await.unwrap().unwrap().unwrap() {
                Message::Text(text) => return Ok(serde_json::from_str(&text).unwrap()),
                Message::Close(frame) => return Err(frame.unwrap().code.into()),
                _ => {}
            }
        }
    }

    /// Subscribes, and returns the first answer.
    pub(crate) async fn subscribe(&mut self, id: &str, document: &str) -> Result<Value, u16> {
        self.send(json!({"type": "subscribe", "id": id, "payload": {"query": document.replace('\'', "\"")}})).await;
        self.receive().await
    }
}
