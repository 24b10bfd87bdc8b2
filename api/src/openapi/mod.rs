//! The OpenAPI 3.1 document, generated from the body types that the handlers use.
//!
//! Permissions are defined only in the gateway's route tables, so [`document`] takes them as input. The gateway's tests
//! validate its routes and every response against this document.
//!
//! `buyers`, `waitlist`, `organisers`, `amend`, `money`, `notifications`, `identity` and `operators` list the operations. `call` is
//! their builder, `problems` builds error responses, and `schemas` collects the component schemas.

mod amend;
mod buyers;
mod call;
mod check_in;
mod counter;
mod identity;
mod money;
mod notifications;
mod operators;
mod organisers;
mod pass_transfers;
mod pricing;
mod problems;
mod receipts;
mod rooms;
mod runs;
mod schemas;
mod scopes;
mod settings;
#[cfg(test)]
mod tests;
mod tours;
mod waitlist;
mod webhook_events;

use crate::rights::Right;
use call::{Call, Group};
pub use problems::{COMMON, GENERAL};
use schemas::Schemas;
pub use schemas::{description, is_nullable, name_of};
pub use scopes::add_scopes;
use utoipa::openapi::path::Parameter;
use utoipa::openapi::security::{ApiKey, ApiKeyValue, HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::tag::TagBuilder;
use utoipa::openapi::{ComponentsBuilder, InfoBuilder, License, OpenApi, OpenApiBuilder, Paths, Server};

/// Conventions that apply to all operations, as pairs of heading and text.
pub const RULES: &[(&str, &str)] = &[
    (
        "Buying a seat",
        "`POST /api/v1/auth/guest` returns an access token. Use it to join the queue (`joinLine`), \
         poll the queue ticket until it is called (`getTicket`), and claim the ticket (`claimTicket`). \
         Hold seats with the returned `admissionToken` (`holdSeats`). Then order and pay with the access \
         token (`placeOrder`, `payOrder`), and get the passes (`getPasses`). In a sale without a queue, \
         start by holding seats with the access token.",
    ),
    (
        "Tokens",
        "Send a token or API key as `Authorization: Bearer`. Access tokens come from \
         `POST /api/v1/auth/guest`, from signing in, or from `vestibule ctl token` for organisers and \
         operators. A signed-in browser sends a cookie instead. Other users' resources return 404.",
    ),
    (
        "Idempotency",
        "Send an `Idempotency-Key` of 1 to 255 printable ASCII characters with a mutating request. \
         A retry with the same key and body, on any gateway, returns the original response with \
         `Idempotency-Replayed: true`. Keys expire after 24 hours.",
    ),
    (
        "Problems",
        "Errors are `application/problem+json` (RFC 9457). `code` is stable, `detail` is human-readable, \
         and `requestId` also appears in the logs. After a 429 or 503, wait for `Retry-After` and retry \
         with the same idempotency key.",
    ),
    (
        "Values",
        "Times are in RFC 3339 and UTC. Money is `{\"amount\": 12050, \"currency\": \"EUR\"}`, in minor \
         units: this is 120.50 EUR. Ids are opaque. String lengths are counted in UTF-8 bytes. Responses \
         may gain new fields; unknown fields in requests are rejected.",
    ),
    (
        "Lists",
        "For pagination, send `limit`, and a list's `nextCursor` as `cursor`. On the last page it is `null`. \
         A request by staff or with an API key gets 400 if a query parameter is unknown, repeated or invalid. Public \
         and buyers' routes ignore unknown parameters.",
    ),
];

const GROUPS: &[&[Group]] = &[
    buyers::GROUPS,
    waitlist::GROUPS,
    organisers::GROUPS,
    amend::GROUPS,
    pricing::GROUPS,
    runs::GROUPS,
    tours::GROUPS,
    settings::GROUPS,
    rooms::GROUPS,
    pass_transfers::GROUPS,
    check_in::GROUPS,
    counter::GROUPS,
    money::GROUPS,
    receipts::GROUPS,
    notifications::GROUPS,
    identity::GROUPS,
    operators::GROUPS,
];

fn calls() -> impl Iterator<Item = Call> {
    GROUPS.iter().copied().flatten().flat_map(|group| (group.calls)())
}

/// The method and path of every documented operation.
pub fn routes() -> Vec<(&'static str, String)> {
    calls().map(|call| (call.method, call.path())).collect()
}

/// The method, path and query parameters of every documented operation.
pub fn query_parameters() -> Vec<(&'static str, String, Vec<Parameter>)> {
    calls().map(|call| (call.method, call.path(), call.query_parameters())).collect()
}

/// Builds the OpenAPI document for a gateway with these routes.
pub fn document(rights: &[Right]) -> OpenApi {
    let mut schemas = Schemas::default();
    let mut paths = Paths::new();
    let mut tags = Vec::new();
    for group in GROUPS.iter().copied().flatten() {
        tags.push(TagBuilder::new().name(group.name).description(Some(group.about)).build());
        for call in (group.calls)() {
            // An operation without a route has no permissions and is skipped. A test catches this.
            let right = rights.iter().find(|right| right.method == call.method && right.path == call.path());
            if let Some(right) = right {
                paths.add_path_operation(
                    right.path,
                    vec![call.http_method()],
                    call.operation(group.name, right, &mut schemas),
                );
            }
        }
    }
    let rules = RULES.iter().map(|(name, text)| format!("## {name}\n\n{text}\n"));
    let mut license = License::new("Apache-2.0");
    license.identifier = Some("Apache-2.0".to_owned());
    let info = InfoBuilder::new()
        .title("Vestibule")
        .version(env!("CARGO_PKG_VERSION"))
        .description(Some(rules.collect::<Vec<_>>().join("\n")))
        .license(Some(license));
    let components = ComponentsBuilder::new()
        .schemas_from_iter(schemas.finish())
        .schemas_from_iter(webhook_events::schemas())
        .security_scheme(call::TOKEN, SecurityScheme::Http(HttpBuilder::new().scheme(HttpAuthScheme::Bearer).build()))
        .security_scheme(call::BUYER, cookie("session", "A buyer's session cookie. Prefixed with `__Host-` on HTTPS."))
        .security_scheme(
            call::ORGANISER,
            cookie("organiser", "An organiser's or operator's session cookie. Prefixed with `__Host-` on HTTPS."),
        );
    let mut document = OpenApiBuilder::new()
        .info(info)
        .servers(Some([Server::new("/")]))
        .paths(paths)
        .components(Some(components.build()))
        .tags(Some(tags))
        .build();
    // utoipa has no field for this section, but writes extensions at the top level.
    document.extensions.get_or_insert_default().insert("webhooks".to_owned(), webhook_events::section());
    document
}

fn cookie(name: &str, about: &str) -> SecurityScheme {
    SecurityScheme::ApiKey(ApiKey::Cookie(ApiKeyValue::with_description(name, about)))
}
