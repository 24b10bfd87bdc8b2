//! A shop behind a waiting room. Create a room whose return URL is `http://127.0.0.1:3000/`, then run:
//!
//! ```sh
//! GATEWAY=http://localhost:8080 ROOM=… ROOM_SECRET=… cargo run --example guarded_shop
//! ```

use axum::routing::get;
use axum::{Extension, Router};
use vestibule_room_guard::{RoomGuardLayer, Session};

const ADDRESS: &str = "127.0.0.1:3000";

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let variable = |name: &str| std::env::var(name).map_err(|_| format!("set the environment variable {name}"));
    let gateway = variable("GATEWAY")?.parse()?;
    let site = format!("http://{ADDRESS}").parse()?;
    let guard = RoomGuardLayer::new(gateway, site, variable("ROOM")?, variable("ROOM_SECRET")?);
    let shop = Router::new().route("/", get(welcome)).layer(guard);

    let listener = tokio::net::TcpListener::bind(ADDRESS).await?;
    println!("Open http://{ADDRESS}/");
    Ok(axum::serve(listener, shop).await?)
}

async fn welcome(Extension(session): Extension<Session>) -> String {
    format!("Welcome to the shop. Your queue ticket is {}.", session.ticket)
}
