//! The events of an organisation.

use crate::buyers::events_call;
use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, Event, EventChange, EventId, EventSearch, EventVersion, IdempotencyKey, List, NewEvent, Token,
};
use http::Method;
use serde::Deserialize;
use serde_json::Value;

/// Events. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Creates an event.
    pub async fn create_event(&self, token: &Token, event: &NewEvent, key: &IdempotencyKey) -> Result<EventId, Error> {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Created {
            event_id: EventId,
        }
        let created: Created = self.fetch_json(Call::post("/events").token(token).key(key).json(event)).await?;
        Ok(created.event_id)
    }

    /// Like [`create_event`](Self::create_event), but also returns the version.
    pub async fn add_event(
        &self,
        token: &Token,
        event: &NewEvent,
        key: &IdempotencyKey,
    ) -> Result<EventVersion, Error> {
        self.fetch_json(Call::post("/events").token(token).key(key).json(event)).await
    }

    /// Changes parts of an event.
    pub async fn update_event(&self, token: &Token, event: &EventId, change: &Value) -> Result<Value, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["events", event]).token(token).json(change)).await
    }

    /// Updates an event. If `version` is set, fails unless the event is still at that version.
    pub async fn change_event(
        &self,
        token: &Token,
        event: &EventId,
        change: &EventChange,
        version: Option<u64>,
        key: &IdempotencyKey,
    ) -> Result<Event, Error> {
        self.fetch_json(
            Call::new(Method::PATCH, segments!["events", event]).token(token).key(key).version(version).json(change),
        )
        .await
    }

    /// Deletes an event.
    pub async fn delete_event(&self, token: &Token, event: &EventId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["events", event]).token(token)).await
    }

    /// Deletes an event that has no showtimes. If `version` is set, fails unless the event is still at that version.
    pub async fn remove_event(
        &self,
        token: &Token,
        event: &EventId,
        version: Option<u64>,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(
            Call::new(Method::DELETE, segments!["events", event]).token(token).key(key).version(version),
        )
        .await
    }

    /// The organisation's events, including those that have only drafts.
    pub async fn own_events(&self, token: &Token, search: &EventSearch) -> Result<List<Event>, Error> {
        self.fetch_json(events_call("/seller/events", &search.filter, search.next_first.then_some("next")).token(token))
            .await
    }
}
