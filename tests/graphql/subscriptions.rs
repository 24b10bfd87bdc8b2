//! The WebSocket protocol, over real sockets.

use crate::client::Server;
use crate::support::World;
use serde_json::{Value, json};
use tokio_tungstenite::tungstenite::Error;

fn watch(showtime: &str) -> String {
    format!("subscription {{ queue(showtimeId: '{showtime}') {{ message }} }}")
}

fn error_code(answer: Result<Value, u16>) -> Value {
    let mut answer = answer.unwrap();
    assert_eq!(answer["type"], "error", "{answer}");
    answer["payload"][0]["extensions"]["code"].take()
}

#[tokio::test]
async fn subscription_sends_changes_until_shutdown() {
    let world = World::new().with_graphql();
    let show = world.open_sale("passthrough").await;
    let server = Server::start(&world).await;
    let mut socket = server.connect(None).await;
    let next = |text: Value| Ok(json!({"type": "next", "id": "1", "payload": {"data": {"queue": {"message": text}}}}));
    assert_eq!(socket.subscribe("1", &watch(&show)).await, next(Value::Null));
    let call = format!("POST /showtimes/{show}/queue/message");
    world.ok(&world.organizer().await, &call, json!({"text": "Doors: 7\ndata: 8"})).await;
    assert_eq!(socket.receive().await, next(json!("Doors: 7\ndata: 8")));
    drop(server.stop);
    assert_eq!(socket.receive().await, Err(1012));
    drop(socket);
    server.stopped.await.unwrap();
}

#[tokio::test]
async fn refused_subscription_leaves_the_socket_open() {
    let world = World::new().with_graphql();
    let show = world.open_sale("passthrough").await;
    let server = Server::start(&world).await;
    let mut socket = server.connect(None).await;
    assert_eq!(error_code(socket.subscribe("1", &watch("../events")).await), "no_such_showtime");
    assert_eq!(error_code(socket.subscribe("1", "mutation { createGuest { expiresIn } }").await), "malformed_request");
    assert_eq!(error_code(socket.subscribe("1", &"[".repeat(5_000)).await), "malformed_request");
    for id in 1..=8 {
        assert_eq!(socket.subscribe(&id.to_string(), &watch(&show)).await.unwrap()["type"], "next");
    }
    assert_eq!(error_code(socket.subscribe("9", &watch(&show)).await), "too_many_streams");
    socket.send(json!({"type": "complete", "id": "1"})).await;
    assert_eq!(socket.subscribe("9", &watch(&show)).await.unwrap()["type"], "next");
}

#[tokio::test]
async fn protocol_violations_close_the_socket() {
    let world = World::new().with_graphql();
    let show = world.open_sale("passthrough").await;
    let server = Server::start(&world).await;
    assert_eq!(server.open().await.unwrap().subscribe("1", &watch(&show)).await, Err(4401));
    for (message, code) in [(json!({"type": "connection_init"}), 4429), (json!({"type": "other"}), 4400)] {
        let mut socket = server.connect(None).await;
        socket.send(message).await;
        assert_eq!(socket.receive().await, Err(code));
    }
    let mut socket = server.connect(None).await;
    socket.subscribe("1", &watch(&show)).await.unwrap();
    assert_eq!(socket.subscribe("1", &watch(&show)).await, Err(4409));
    let mut socket = server.connect(None).await;
    for _ in 0..64 {
        socket.send(json!({"type": "pong"})).await;
    }
    assert_eq!(socket.receive().await, Err(1008));
}

#[tokio::test]
async fn sockets_count_as_streams() {
    let world = World::new();
    let world = World { gateway: world.gateway.with_streams(1), ..world }.with_graphql();
    let server = Server::start(&world).await;
    let _only = server.connect(None).await;
    assert!(matches!(server.open().await, Err(Error::Http(response)) if response.status() == 503));
}
