//! The demo's waiting room for an outside site. The demo's own home page stands in for that site.

use vestibule_client::{AdmissionSettings, Client, Error, RoomSettings, Token};

/// Creates a room that admits one visitor at a time, so that a second browser has to wait.
pub(crate) async fn create_room(client: &Client, token: &Token, url: &str) -> Result<(), Error> {
    let mut settings = RoomSettings::new("Example Shop", url);
    settings.admission =
        Some(AdmissionSettings { max_active: Some(1), session_seconds: Some(120), ..AdmissionSettings::default() });
    settings.idle_seconds = Some(Some(60));
    client.create_room(token, &settings, &client.new_key()).await.map(drop)
}
