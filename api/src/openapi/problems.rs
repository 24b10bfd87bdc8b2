//! The error responses of an OpenAPI operation.

use crate::code::Code;
use crate::schemas::public_ref;
use std::collections::BTreeMap;
use utoipa::openapi::extensions::ExtensionsBuilder;
use utoipa::openapi::{ContentBuilder, RefOr, Response, ResponseBuilder};

/// Errors that any operation can return. They are not listed per operation.
pub const GENERAL: &[Code] = &[
    Code::Overloaded,
    Code::Unavailable,
    Code::NoLeader,
    Code::OutcomeUnknown,
    Code::Upgrading,
    Code::KeySuspended,
    Code::DiskFull,
    Code::ShortOfMemory,
    Code::AtCapacity,
    Code::LimitReached,
    Code::CommandTooLarge,
    Code::HeadTooLarge,
    Code::TooManyRequests,
    Code::Internal,
];

/// Errors implied by an operation's inputs. The API reference page lists them once.
pub const COMMON: &[Code] = &[
    Code::MalformedRequest,
    Code::UnknownField,
    Code::BodyTooLarge,
    Code::BodyTooSlow,
    Code::IdempotencyKeyRequired,
    Code::InvalidIdempotencyKey,
    Code::IdempotencyKeyReused,
    Code::TokenRequired,
    Code::TokenExpired,
    Code::InvalidToken,
    Code::GuestsNotAllowed,
    Code::WrongToken,
    Code::WrongRole,
    Code::WrongOrganisation,
    Code::ForeignOrigin,
];

/// Builds one response per status for these codes, plus the `default` response.
pub(super) fn responses(codes: &[Code]) -> impl Iterator<Item = (String, Response)> {
    let mut by_status = BTreeMap::<u16, Vec<&str>>::new();
    for code in codes {
        by_status.entry(code.status()).or_default().push(code.as_str());
    }
    let listed = by_status.into_iter().map(|(status, codes)| {
        let names: Vec<_> = codes.iter().map(|code| format!("`{code}`")).collect();
        let codes = ExtensionsBuilder::new().add("x-codes", codes).build();
        (status.to_string(), response(&names.join(", ")).extensions(Some(codes)).build())
    });
    let general =
        ExtensionsBuilder::new().add("x-codes", GENERAL.iter().map(|code| code.as_str()).collect::<Vec<_>>()).build();
    listed.chain([("default".to_owned(), response("Any other problem").extensions(Some(general)).build())])
}

fn response(about: &str) -> ResponseBuilder {
    let problem = public_ref("Problem");
    ResponseBuilder::new()
        .description(about)
        .content("application/problem+json", ContentBuilder::new().schema(Some(RefOr::Ref(problem))).build())
}
