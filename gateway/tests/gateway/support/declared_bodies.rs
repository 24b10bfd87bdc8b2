//! Checks that a client can read and write the JSON of a call with the types that its endpoint declares.

use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use vestibule_api::endpoint::{Endpoint, PathValues, Payload, Visitor};

type RoundTrip = fn(&[u8]) -> Option<serde_json::Result<Value>>;

struct Bodies {
    request: RoundTrip,
    response: RoundTrip,
}

/// The bodies of each endpoint, by operation id.
#[derive(Default)]
struct Declared(BTreeMap<String, Bodies>);

impl Visitor for Declared {
    fn endpoint<P: PathValues, I: Payload, O: Payload>(&mut self, endpoint: &'static Endpoint<P, I, O>) {
        let id = endpoint.spec().operation_id();
        let has_body = std::any::type_name::<I>() != "()";
        assert_eq!(endpoint.spec().has_request_body(), has_body, "{id} must document its body with `takes`");
        self.0.insert(id, Bodies { request: I::round_trip, response: O::round_trip });
    }
}

static DECLARED: LazyLock<Declared> = LazyLock::new(|| {
    let mut declared = Declared::default();
    vestibule_api::endpoints::visit(&mut declared);
    declared
});

/// Fails unless the response type reads all of this JSON.
pub fn check_response(operation_id: &str, json: &[u8]) -> Result<(), String> {
    let Some(read) = (DECLARED.0[operation_id].response)(json) else { return Ok(()) };
    let sent: Value = serde_json::from_slice(json).unwrap();
    let read = read.map_err(|error| format!("a client cannot read {sent}: {error}"))?;
    if read == sent { Ok(()) } else { Err(format!("a client reads {sent} as {read}")) }
}

/// Fails unless a client that holds this accepted request in the request type sends one that is read alike.
pub fn check_request(operation_id: &str, json: &[u8]) -> Result<(), String> {
    let round_trip = DECLARED.0[operation_id].request;
    let Some(written) = round_trip(json) else { return Ok(()) };
    let written = written.map_err(|error| format!("the request type cannot hold the request: {error}"))?;
    match round_trip(written.to_string().as_bytes()) {
        Some(Ok(again)) if again == written => Ok(()),
        again => Err(format!("a client sends {written}, which is read as {again:?}")),
    }
}
