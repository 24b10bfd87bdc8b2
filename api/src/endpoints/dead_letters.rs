//! The endpoints for dead letters.

use crate::bodies::webhooks::{DeadLetterActionBody, DeadLetterActionInput, DeadLettersBody};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Dead letters", about: "Messages that relays could not deliver." };

endpoints!(
    /// Returns outbox progress and the dead-letter queue.
    pub static GET_SINKS: Endpoint<(), (), DeadLettersBody> =
        Endpoint::get("/api/v1/admin/sinks").for_operators().returns(200, "The current status");

    /// Retries or drops dead letters.
    pub static RESOLVE_DEAD_LETTERS: Endpoint<String, DeadLetterActionInput, DeadLetterActionBody> =
        Endpoint::post("/api/v1/admin/sinks/{sink}/dead-letters")
            .for_operators()
            .with_operation_id("mendSink")
            .takes(|| json!({"action": "retry"}))
            .returns(200, "The result")
            .errors(&[Code::OutOfBounds, Code::NoSuchDelivery]);

    /// Removes a sink that is no longer served by a relay.
    ///
    /// A sink is the outbox for one kind of receiver. Until an unused sink is removed, the cluster retains its events,
    /// and pages announce notifications that are never sent. Drop the sink's dead letters before removing it.
    pub static REMOVE_SINK: Endpoint<String, (), ()> = Endpoint::delete("/api/v1/admin/sinks/{sink}")
        .for_operators()
        .returns_empty(204, "Removed")
        .errors(&[Code::InUse]);
);
