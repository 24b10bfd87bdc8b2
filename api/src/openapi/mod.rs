//! The OpenAPI 3.1 document, generated from the [`endpoints`] and their bodies.
//!
//! The gateway's tests validate every response against this document, and compare it with a snapshot.

mod operation;
mod path_parameters;
mod problems;
#[cfg(test)]
mod tests;
mod webhook_events;

pub use crate::schemas::{description, is_nullable, name_of};
pub use problems::{COMMON, GENERAL};

use crate::endpoint::Spec;
use crate::endpoints;
use crate::schemas::Schemas;
use utoipa::openapi::path::{HttpMethod, Parameter};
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

/// The query parameters of an endpoint.
pub fn query_parameters(spec: &Spec) -> Vec<Parameter> {
    spec.parameters().filter(|parameter| !parameter.is_header).map(operation::parameter).collect()
}

/// Builds the OpenAPI document.
pub fn document() -> OpenApi {
    let specs = endpoints::specs();
    let mut schemas = Schemas::default();
    let mut paths = Paths::new();
    for spec in &specs {
        paths.add_path_operation(spec.right.path, vec![http_method(spec)], operation::operation(spec, &mut schemas));
    }
    let mut tags: Vec<_> = specs
        .iter()
        .map(|spec| TagBuilder::new().name(spec.tag.name).description(Some(spec.tag.about)).build())
        .collect();
    tags.dedup();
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
        .security_scheme(
            operation::TOKEN,
            SecurityScheme::Http(HttpBuilder::new().scheme(HttpAuthScheme::Bearer).build()),
        )
        .security_scheme(
            operation::BUYER,
            cookie("session", "A buyer's session cookie. Prefixed with `__Host-` on HTTPS."),
        )
        .security_scheme(
            operation::ORGANISER,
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

fn http_method(spec: &Spec) -> HttpMethod {
    match spec.right.method {
        "POST" => HttpMethod::Post,
        "PATCH" => HttpMethod::Patch,
        "DELETE" => HttpMethod::Delete,
        _ => HttpMethod::Get,
    }
}

fn cookie(name: &str, about: &str) -> SecurityScheme {
    SecurityScheme::ApiKey(ApiKey::Cookie(ApiKeyValue::with_description(name, about)))
}
