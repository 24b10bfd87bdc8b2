//! A builder for OpenAPI operations. Path parameters, security and common errors are derived from the route.

use super::problems;
use super::schemas::Schemas;
use crate::code::Code;
use crate::ids::PathId;
use crate::pass_id::PassId;
use crate::rights::{Right, Who};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use utoipa::ToSchema;
use utoipa::openapi::extensions::ExtensionsBuilder;
use utoipa::openapi::path::{HttpMethod, Operation, OperationBuilder, Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::schema::{KnownFormat, ObjectBuilder, Schema, SchemaFormat, Type};
use utoipa::openapi::{ContentBuilder, Object, RefOr, Required, ResponseBuilder, SecurityRequirement};
use vestibule_engine::{EventId, HoldId, OrderId, ShowtimeId, TicketId, VenueId};

/// The names of the security schemes.
pub(super) const TOKEN: &str = "token";
pub(super) const BUYER: &str = "buyerCookie";
pub(super) const ORGANISER: &str = "organiserCookie";

pub(super) const JSON: &str = "application/json";

/// Registers a body's schemas in the document and returns the schema or a reference to it.
pub(super) type SchemaOf = fn(&mut Schemas) -> RefOr<Schema>;

/// Operations that share an OpenAPI tag.
pub(super) struct Group {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    pub(super) calls: fn() -> Vec<Call>,
}

/// The description of one API operation.
pub(super) struct Call {
    pub(super) id: &'static str,
    pub(super) method: &'static str,
    /// The path relative to `/api/v1`. Well-known, health and metrics paths are relative to the root.
    short_path: &'static str,
    summary: &'static str,
    about: &'static str,
    key: Option<Required>,
    parameters: Vec<Parameter>,
    body: Option<(SchemaOf, &'static str, Required, Value)>,
    responses: Vec<ResponseSpec>,
    problems: Vec<Code>,
    /// Whether the response has `nextCursor` if the request has `limit`.
    is_paged: bool,
}

struct ResponseSpec {
    status: u16,
    about: &'static str,
    media: &'static str,
    schema: Option<SchemaOf>,
}

/// Starts an operation from its id, `METHOD /path` and one-sentence summary.
pub(super) fn call(id: &'static str, route: &'static str, summary: &'static str) -> Call {
    let (method, short_path) = route.split_once(' ').unwrap_or_default();
    Call {
        id,
        method,
        short_path,
        summary,
        about: "",
        key: None,
        parameters: Vec::new(),
        body: None,
        responses: Vec::new(),
        problems: Vec::new(),
        is_paged: false,
    }
}

impl Call {
    /// Sets the long description.
    pub(super) fn about(self, about: &'static str) -> Self {
        Self { about, ..self }
    }

    /// Declares an optional `Idempotency-Key`.
    pub(super) fn takes_idempotency_key(self) -> Self {
        Self { key: Some(Required::False), ..self }
    }

    /// Declares a required `Idempotency-Key`.
    pub(super) fn requires_idempotency_key(self) -> Self {
        Self { key: Some(Required::True), ..self }
    }

    /// Declares a required JSON request body.
    pub(super) fn takes<T: ToSchema>(self, example: Value) -> Self {
        self.takes_as(JSON, Schemas::request::<T>, example)
    }

    /// Declares an optional JSON request body.
    pub(super) fn takes_optional<T: ToSchema>(self, example: Value) -> Self {
        Self { body: Some((Schemas::request::<T>, JSON, Required::False, example)), ..self }
    }

    pub(super) fn takes_as(self, media: &'static str, schema: SchemaOf, example: Value) -> Self {
        Self { body: Some((schema, media, Required::True, example)), ..self }
    }

    /// Declares a JSON response.
    pub(super) fn returns<T: ToSchema>(self, status: u16, about: &'static str) -> Self {
        self.returns_as(status, JSON, Some(Schemas::response::<T>), about)
    }

    /// Declares a response without a body.
    pub(super) fn returns_empty(self, status: u16, about: &'static str) -> Self {
        self.returns_as(status, "", None, about)
    }

    pub(super) fn returns_as(
        mut self,
        status: u16,
        media: &'static str,
        schema: Option<SchemaOf>,
        about: &'static str,
    ) -> Self {
        self.responses.push(ResponseSpec { status, about, media, schema });
        self
    }

    /// Declares a query parameter.
    pub(super) fn query(self, name: &'static str, schema: impl Into<RefOr<Schema>>, about: &'static str) -> Self {
        self.parameter(ParameterIn::Query, name, schema, about)
    }

    /// Declares optional pagination. `about` describes `limit`.
    pub(super) fn paged_as(self, about: &'static str) -> Self {
        let cursor = "The `nextCursor` of the previous page.";
        Self { is_paged: true, ..self }.query("limit", number(0, u32::MAX), about).query("cursor", text(), cursor)
    }

    /// Declares optional pagination of `items`.
    pub(super) fn paged(self) -> Self {
        self.paged_as("The page size. If omitted or 0, all items are returned.")
    }

    /// Makes the declared request body optional.
    pub(super) fn with_optional_body(self) -> Self {
        Self { body: self.body.map(|(schema, media, _, example)| (schema, media, Required::False, example)), ..self }
    }

    /// The declared query parameters.
    pub(super) fn query_parameters(self) -> Vec<Parameter> {
        self.parameters.into_iter().filter(|it| matches!(it.parameter_in, ParameterIn::Query)).collect()
    }

    /// Declares a request header.
    pub(super) fn header(self, name: &'static str, about: &'static str) -> Self {
        self.parameter(ParameterIn::Header, name, text(), about)
    }

    /// Declares `If-Match`, for optimistic concurrency control.
    pub(super) fn takes_if_match(self) -> Self {
        let about = "The `ETag` that you read. The request fails if the resource has changed since.";
        self.header("If-Match", about).errors(&[Code::VersionMismatch, Code::MalformedRequest])
    }

    fn parameter(
        mut self,
        place: ParameterIn,
        name: &str,
        schema: impl Into<RefOr<Schema>>,
        about: &'static str,
    ) -> Self {
        let parameter = ParameterBuilder::new().name(name).parameter_in(place).required(Required::False);
        self.parameters.push(parameter.description(Some(about)).schema(Some(schema)).build());
        self
    }

    /// Declares error codes beyond those derived from the route and parameters.
    pub(super) fn errors(mut self, codes: &[Code]) -> Self {
        self.problems.extend(codes);
        self
    }

    /// The full path, including any `/api/v1` prefix.
    pub(super) fn path(&self) -> String {
        let is_fixed = ["/.well-known", "/health", "/metrics"].iter().any(|base| self.short_path.starts_with(base));
        if is_fixed { self.short_path.to_owned() } else { format!("/api/v1{}", self.short_path) }
    }

    pub(super) fn http_method(&self) -> HttpMethod {
        match self.method {
            "POST" => HttpMethod::Post,
            "PATCH" => HttpMethod::Patch,
            "DELETE" => HttpMethod::Delete,
            _ => HttpMethod::Get,
        }
    }

    /// Builds the OpenAPI operation.
    pub(super) fn operation(self, tag: &str, right: &Right, schemas: &mut Schemas) -> Operation {
        let codes = self.codes(right.who);
        let mut operation = OperationBuilder::new()
            .tag(tag)
            .operation_id(Some(self.id))
            .summary(Some(self.summary))
            .description((!self.about.is_empty()).then_some(self.about))
            .extensions(Some(ExtensionsBuilder::new().add("x-who", describe_callers(right.who)).build()));
        for name in path_param_names(self.short_path) {
            let part = path_param(name, self.short_path);
            let parameter = ParameterBuilder::new().name(name).parameter_in(ParameterIn::Path).required(Required::True);
            let schema = ObjectBuilder::new().schema_type(if part.is_number { Type::Integer } else { Type::String });
            let schema = schema.examples([part.example]);
            operation = operation.parameter(parameter.description(Some(part.about)).schema(Some(schema)));
        }
        if let Some(needed) = self.key {
            let key =
                ParameterBuilder::new().name("Idempotency-Key").parameter_in(ParameterIn::Header).required(needed);
            let schema = ObjectBuilder::new().schema_type(Type::String).min_length(Some(1)).max_length(Some(255));
            let about = "Makes retries safe: requests with the same key are executed once.";
            operation = operation.parameter(key.description(Some(about)).schema(Some(schema)));
        }
        for parameter in self.parameters {
            operation = operation.parameter(parameter);
        }
        if let Some((schema, media, needed, example)) = self.body {
            let content = ContentBuilder::new().schema(Some(schema(schemas)));
            let example = (!example.is_null()).then_some(example);
            let body =
                RequestBodyBuilder::new().required(Some(needed)).content(media, content.example(example).build());
            operation = operation.request_body(Some(body.build()));
        }
        let mut responses = BTreeMap::<u16, ResponseBuilder>::new();
        for answer in self.responses {
            let response =
                responses.remove(&answer.status).unwrap_or_else(|| ResponseBuilder::new().description(answer.about));
            let response = match answer.schema {
                Some(schema) => {
                    let schema = schema(schemas);
                    if self.is_paged {
                        schemas.mark_paged(&schema);
                    }
                    response.content(answer.media, ContentBuilder::new().schema(Some(schema)).build())
                }
                None if answer.media.is_empty() => response,
                None => response.content(answer.media, ContentBuilder::new().build()),
            };
            responses.insert(answer.status, response);
        }
        for (status, response) in responses {
            operation = operation.response(status.to_string(), response.build());
        }
        for (status, response) in problems::responses(&codes) {
            operation = operation.response(status, response);
        }
        // That handler checks its token itself. An empty list marks an operation as public.
        let schemes = if self.short_path == "/auth/userinfo" { &[TOKEN] } else { security_schemes(right.who) };
        operation = operation.securities(Some(schemes.iter().map(|scheme| SecurityRequirement::new(*scheme, [""; 0]))));
        operation.build()
    }

    /// The operation's error codes, excluding the [general errors](problems::GENERAL) that any operation can return.
    pub(super) fn codes(&self, who: Who) -> Vec<Code> {
        let is_change = self.method != "GET";
        let mut codes = self.problems.clone();
        if is_change {
            codes.extend([Code::MalformedRequest, Code::UnknownField, Code::BodyTooLarge, Code::BodyTooSlow]);
        }
        if !self.parameters.is_empty() || !matches!(who, Who::Anybody | Who::Owner) {
            codes.push(Code::MalformedRequest);
        }
        match self.key {
            Some(Required::True) => {
                codes.extend([Code::IdempotencyKeyRequired, Code::InvalidIdempotencyKey, Code::IdempotencyKeyReused]);
            }
            Some(Required::False) => codes.extend([Code::InvalidIdempotencyKey, Code::IdempotencyKeyReused]),
            None => {}
        }
        codes.extend(
            path_param_names(self.short_path).filter_map(|name| path_param(name, self.short_path).not_found_code),
        );
        if who != Who::Anybody {
            codes.extend([Code::TokenRequired, Code::TokenExpired, Code::InvalidToken, Code::GuestsNotAllowed]);
            codes.extend([Code::SessionOver, Code::OrganisationClosed]);
            if is_change {
                codes.push(Code::ForeignOrigin);
            }
        }
        match who {
            Who::Anybody => {}
            Who::Owner => codes.extend([Code::WrongToken]),
            Who::OwnerOrOrganisation => codes.extend([Code::WrongToken, Code::WrongRole]),
            Who::Organisation => codes.extend([Code::WrongRole, Code::WrongOrganisation]),
            Who::Admin => codes.extend([Code::WrongRole]),
        }
        codes.sort_by_key(|code| code.as_str());
        codes.dedup();
        codes
    }
}

/// Describes the permitted callers, for `x-who`.
const fn describe_callers(who: Who) -> &'static str {
    match who {
        Who::Anybody => "Anybody, without a token",
        Who::Owner => "Any authenticated caller, for their own resources",
        Who::OwnerOrOrganisation => {
            "The buyer who owns the resource, and its organisation's members and API keys with the required scope"
        }
        Who::Organisation => "Members and API keys with the required scope, for their own organisation",
        Who::Admin => "Operators of the cluster",
    }
}

const fn security_schemes(who: Who) -> &'static [&'static str] {
    match who {
        Who::Anybody => &[],
        Who::Owner => &[TOKEN, BUYER],
        Who::OwnerOrOrganisation => &[TOKEN, BUYER, ORGANISER],
        Who::Organisation | Who::Admin => &[TOKEN, ORGANISER],
    }
}

/// The names of the `{…}` parameters in a path.
fn path_param_names(path: &'static str) -> impl Iterator<Item = &'static str> {
    path.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'))
}

struct PathParam {
    about: &'static str,
    example: Value,
    /// The error code for an unknown value.
    not_found_code: Option<Code>,
    is_number: bool,
}

fn path_param(name: &str, path: &str) -> PathParam {
    let id = |about, example: &str, absent| PathParam {
        about,
        example: example.into(),
        not_found_code: Some(absent),
        is_number: false,
    };
    match name {
        ShowtimeId::PARAM => id("The showtime.", "showtime_0008000000001", ShowtimeId::ABSENT),
        TicketId::PARAM => id("The queue ticket.", "ticket_00080000000010000000000001", TicketId::ABSENT),
        HoldId::PARAM => id("The hold.", "hold_0008000000003", HoldId::ABSENT),
        "room" => id("The room.", "room5f3a9c01d2e4b", Code::NoSuchRoom),
        "tour" => id("The tour.", "tour_000c000002000", Code::NotFound),
        "entry" => id("The waitlist entry.", "offer_0008000000006", Code::NoSuchEntry),
        OrderId::PARAM => id("The order.", "order_0008000000005", OrderId::ABSENT),
        PassId::PARAM => id("The pass.", "pass_000800000000500000007", PassId::ABSENT),
        VenueId::PARAM => id("The venue.", "venue_0000000000001", VenueId::ABSENT),
        EventId::PARAM => id("The event.", "event_0000000000002", EventId::ABSENT),
        "provider" => id("The provider account's name in the gateway configuration.", "stripe", Code::NotFound),
        "endpoint" => id("The endpoint.", "endpoint_5f3a9c01d2e4b687", Code::NoSuchEndpoint),
        "delivery" => id("The `deliveryId` of an attempt.", "1-42-0", Code::NoSuchDelivery),
        "member" => id("The member.", "user_00000000000000000000000001", Code::NoSuchUser),
        "organisation" => id("The organisation.", "org_0000000000001", Code::NoSuchOrganisation),
        "invitation" => id("The invitation.", "5f3a9c01d2e4b687", Code::NoSuchSignIn),
        "session" => id("The session, or `others` for all but the current one.", "5f3a9c01d2e4b687", Code::NotFound),
        "key" => id("The API key.", "key_00000000000000015f3a9c01d2e4b687", Code::NoSuchKey),
        "scanner" => id("The paired device.", "key_00000000000000015f3a9c01d2e4b687", Code::NoSuchKey),
        "sink" => id("The name of the sink.", "mail", Code::NoSuchSink),
        "kind" => id(
            "`turn`, `transfer`, `lapsed`, `tickets`, `reminder`, `moved`, `canceled` or `refund`.",
            "tickets",
            Code::NotFound,
        ),
        "language" => id("`en` or `de`.", "en", Code::NotFound),
        "reference" => {
            id("The last part of the `redirectUrl`.", "order_0008000000005-pay_0000000000001", Code::NotFound)
        }
        "channel" => PathParam {
            about: "The name of the channel.",
            example: json!("press"),
            not_found_code: None,
            is_number: false,
        },
        _ if path.contains("/groups/") => {
            let about = "The Raft group id.";
            PathParam { about, example: json!(3), not_found_code: Some(Code::NoSuchGroup), is_number: true }
        }
        _ => {
            let about = "The node id.";
            PathParam { about, example: json!(2), not_found_code: Some(Code::NoSuchNode), is_number: true }
        }
    }
}

/// A string schema.
pub(super) fn text() -> Object {
    Object::with_type(Type::String)
}

/// An integer schema with inclusive bounds.
pub(super) fn number(min: u32, max: u32) -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::Integer).minimum(Some(f64::from(min))).maximum(Some(f64::from(max)))
}

/// A string enum schema.
pub(super) fn one_of(names: &[&str]) -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(names.iter().copied()))
}

/// A boolean schema.
pub(super) fn flag() -> Object {
    Object::with_type(Type::Boolean)
}

/// The schema of a file or other non-JSON body.
pub(super) fn file(_: &mut Schemas) -> RefOr<Schema> {
    let binary = SchemaFormat::KnownFormat(KnownFormat::Binary);
    ObjectBuilder::new().schema_type(Type::String).format(Some(binary)).into()
}
