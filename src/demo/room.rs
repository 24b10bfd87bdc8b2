//! The demo's waiting room for an outside site. The demo's own home page stands in for that site.

use vestibule_client::bodies::rooms::RoomInput;
use vestibule_client::bodies::sale::AdmissionInput;
use vestibule_client::{Client, Error, Token, endpoints};

/// Creates a room that admits one visitor at a time, so that a second browser has to wait.
pub(crate) async fn create_room(client: &Client, token: &Token, url: &str) -> Result<(), Error> {
    let admission = AdmissionInput { max_active: Some(1), session_seconds: Some(120), ..AdmissionInput::default() };
    let room = RoomInput {
        name: Some("Example Shop".to_owned()),
        return_urls: Some(vec![url.to_owned()]),
        admission: Some(admission),
        idle_seconds: Some(Some(60)),
        ..RoomInput::default()
    };
    client.call(&endpoints::CREATE_ROOM, ()).json(&room).token(token).key(&client.new_key()).await.map(drop)
}
