//! Rooms: waiting rooms for outside sites.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, IdempotencyKey, NewRoomRun, Room, RoomId, RoomSettings, TicketId, Token};
use http::Method;
use serde::Deserialize;
use serde_json::json;

/// Room management. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Creates a room and starts its first run.
    pub async fn create_room(
        &self,
        token: &Token,
        settings: &RoomSettings,
        key: &IdempotencyKey,
    ) -> Result<Room, Error> {
        self.fetch_json(Call::post(segments!["rooms"]).token(token).key(key).json(settings)).await
    }

    /// Lists the organisation's rooms by name.
    pub async fn rooms(&self, token: &Token) -> Result<Vec<Room>, Error> {
        #[derive(Deserialize)]
        struct List {
            rooms: Vec<Room>,
        }
        Ok(self.fetch_json::<List>(Call::get(segments!["rooms"]).token(token)).await?.rooms)
    }

    /// Fetches a room with its secret.
    pub async fn room(&self, token: &Token, room: &RoomId) -> Result<Room, Error> {
        self.fetch_json(Call::get(segments!["rooms", room]).token(token)).await
    }

    /// Changes a room and its current run. With a `version`, the call fails if the room has changed since.
    pub async fn change_room(
        &self,
        token: &Token,
        room: &RoomId,
        change: &RoomSettings,
        version: Option<u64>,
        key: &IdempotencyKey,
    ) -> Result<Room, Error> {
        let call = Call::new(Method::PATCH, segments!["rooms", room]);
        self.fetch_json(call.token(token).key(key).version(version).json(change)).await
    }

    /// Deletes a room and purges its run.
    pub async fn delete_room(&self, token: &Token, room: &RoomId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["rooms", room]).token(token)).await
    }

    /// Replaces a room's secret. Unless `revoke_previous` is set, the old one stays valid for a day.
    pub async fn rotate_room_secret(
        &self,
        token: &Token,
        room: &RoomId,
        revoke_previous: bool,
        key: &IdempotencyKey,
    ) -> Result<Room, Error> {
        let call = Call::post(segments!["rooms", room, "secret"]).token(token).key(key);
        self.fetch_json(call.json(&json!({"revokePrevious": revoke_previous}))).await
    }

    /// Starts a run with an empty queue, and purges the previous one.
    pub async fn start_room_run(
        &self,
        token: &Token,
        room: &RoomId,
        run: &NewRoomRun,
        key: &IdempotencyKey,
    ) -> Result<Room, Error> {
        self.fetch_json(Call::post(segments!["rooms", room, "runs"]).token(token).key(key).json(run)).await
    }

    /// Pauses admissions.
    pub async fn pause_room(&self, token: &Token, room: &RoomId, key: &IdempotencyKey) -> Result<Room, Error> {
        self.fetch_json(Call::post(segments!["rooms", room, "pause"]).token(token).key(key)).await
    }

    /// Resumes admissions.
    pub async fn resume_room(&self, token: &Token, room: &RoomId, key: &IdempotencyKey) -> Result<Room, Error> {
        self.fetch_json(Call::post(segments!["rooms", room, "resume"]).token(token).key(key)).await
    }

    /// Whether the room is switched on. This call needs no token.
    pub async fn is_room_enabled(&self, room: &RoomId) -> Result<bool, Error> {
        #[derive(Deserialize)]
        struct Status {
            enabled: bool,
        }
        self.fetch_json(Call::get(segments!["rooms", room, "status"])).await.map(|status: Status| status.enabled)
    }

    /// Ends a visitor's session early, so that the next visitor is admitted.
    pub async fn end_room_session(&self, token: &Token, room: &RoomId, ticket: &TicketId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["rooms", room, "sessions", ticket]).token(token)).await
    }
}
