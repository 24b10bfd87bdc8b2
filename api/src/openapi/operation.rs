//! Builds the OpenAPI operation of an endpoint. Path parameters, security and common errors follow from its declaration.

use super::path_parameters::{path_param, path_param_names};
use super::problems;
use crate::code::Code;
use crate::endpoint::{self, IdempotencyKey, ParameterType, RequestSpec, Spec};
use crate::endpoints::GET_USER_INFO;
use crate::rights::{Right, Who};
use crate::schemas::{Schemas, one_of, text};
use crate::words::OrderState;
use std::collections::BTreeMap;
use utoipa::PartialSchema;
use utoipa::openapi::extensions::{Extensions, ExtensionsBuilder};
use utoipa::openapi::path::{Operation, OperationBuilder, Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::request_body::{RequestBody, RequestBodyBuilder};
use utoipa::openapi::schema::{ObjectBuilder, Schema, Type};
use utoipa::openapi::{ContentBuilder, Object, RefOr, Required, ResponseBuilder, SecurityRequirement};

/// The names of the security schemes.
pub(super) const TOKEN: &str = "token";
pub(super) const BUYER: &str = "buyerCookie";
pub(super) const ORGANISER: &str = "organiserCookie";

pub(super) fn operation(spec: &Spec, schemas: &mut Schemas) -> Operation {
    let mut paragraphs = spec.paragraphs();
    let summary = paragraphs.next();
    let description = paragraphs.reduce(|text, paragraph| format!("{text}\n\n{paragraph}"));
    let mut operation = OperationBuilder::new()
        .tag(spec.tag.name)
        .operation_id(Some(spec.operation_id()))
        .summary(summary)
        .description(description)
        .extensions(Some(caller_extensions(spec)))
        .request_body(spec.request.map(|request| request_body(request, schemas)));
    let in_path = path_param_names(spec.right.path).map(|name| path_parameter(name, spec.right.path));
    let key = spec.idempotency_key.map(idempotency_key);
    for parameter in in_path.chain(key).chain(spec.parameters().map(parameter)) {
        operation = operation.parameter(parameter);
    }
    for (status, response) in successes(spec, schemas) {
        operation = operation.response(status.to_string(), response.build());
    }
    for (status, response) in problems::responses(&error_codes(spec)) {
        operation = operation.response(status, response);
    }
    // That handler checks its token itself. An empty list marks an operation as public.
    let schemes = if spec.right == GET_USER_INFO.spec().right { &[TOKEN] } else { security_schemes(spec.right.who) };
    operation.securities(Some(schemes.iter().map(|scheme| SecurityRequirement::new(*scheme, [""; 0])))).build()
}

/// `x-who` and `x-scope`.
fn caller_extensions(spec: &Spec) -> Extensions {
    let callers = describe_callers(spec.right.who);
    let Some((scope, _)) = spec.scope else { return ExtensionsBuilder::new().add("x-who", callers).build() };
    let callers = callers.replace("the required scope", &format!("the scope `{}`", scope.as_str()));
    ExtensionsBuilder::new().add("x-who", callers).add("x-scope", scope.as_str()).build()
}

fn path_parameter(name: &str, path: &str) -> Parameter {
    let param = path_param(name, path);
    let schema_type = if param.is_number { Type::Integer } else { Type::String };
    ParameterBuilder::new()
        .name(name)
        .parameter_in(ParameterIn::Path)
        .required(Required::True)
        .description(Some(param.about))
        .schema(Some(ObjectBuilder::new().schema_type(schema_type).examples([param.example])))
        .build()
}

fn idempotency_key(key: IdempotencyKey) -> Parameter {
    ParameterBuilder::new()
        .name("Idempotency-Key")
        .parameter_in(ParameterIn::Header)
        .required(required(key == IdempotencyKey::Required))
        .description(Some("Makes retries safe: requests with the same key are executed once."))
        .schema(Some(ObjectBuilder::new().schema_type(Type::String).min_length(Some(1)).max_length(Some(255))))
        .build()
}

pub(super) fn parameter(declared: &endpoint::Parameter) -> Parameter {
    let schema: RefOr<Schema> = match declared.value {
        ParameterType::Text => text().into(),
        ParameterType::Flag => Object::with_type(Type::Boolean).into(),
        ParameterType::Number(min, max) => {
            let number = ObjectBuilder::new().schema_type(Type::Integer);
            number.minimum(Some(f64::from(min))).maximum(Some(f64::from(max))).into()
        }
        ParameterType::OneOf(names) => one_of(names).into(),
        ParameterType::OrderState => OrderState::schema(),
    };
    ParameterBuilder::new()
        .name(declared.name)
        .parameter_in(if declared.is_header { ParameterIn::Header } else { ParameterIn::Query })
        .required(Required::False)
        .description(Some(declared.about))
        .schema(Some(schema))
        .build()
}

fn request_body(request: RequestSpec, schemas: &mut Schemas) -> RequestBody {
    let example = request.example.map(|example| example());
    let content = ContentBuilder::new().schema(Some((request.schema)(schemas))).example(example).build();
    RequestBodyBuilder::new().required(Some(required(request.is_required))).content(request.media, content).build()
}

const fn required(is_required: bool) -> Required {
    if is_required { Required::True } else { Required::False }
}

/// The responses that are not errors, by status.
fn successes(spec: &Spec, schemas: &mut Schemas) -> BTreeMap<u16, ResponseBuilder> {
    let mut responses = BTreeMap::new();
    for declared in spec.responses() {
        let mut response =
            responses.remove(&declared.status).unwrap_or_else(|| ResponseBuilder::new().description(declared.about));
        if let Some(media) = declared.media {
            let schema = declared.schema.map(|schema| schema(schemas));
            if let Some(schema) = &schema
                && spec.is_paged
            {
                schemas.mark_paged(schema);
            }
            response = response.content(media, ContentBuilder::new().schema(schema).build());
        }
        responses.insert(declared.status, response);
    }
    responses
}

/// The operation's error codes, excluding the [general errors](problems::GENERAL) that any operation can return.
fn error_codes(spec: &Spec) -> Vec<Code> {
    let Right { method, path, who } = spec.right;
    let is_change = method != "GET";
    let mut codes: Vec<Code> = spec.errors().collect();
    if is_change {
        codes.extend([Code::MalformedRequest, Code::UnknownField, Code::BodyTooLarge, Code::BodyTooSlow]);
    }
    if spec.parameters().next().is_some() || !matches!(who, Who::Anybody | Who::Owner) {
        codes.push(Code::MalformedRequest);
    }
    match spec.idempotency_key {
        Some(IdempotencyKey::Required) => {
            codes.extend([Code::IdempotencyKeyRequired, Code::InvalidIdempotencyKey, Code::IdempotencyKeyReused]);
        }
        Some(IdempotencyKey::Optional) => codes.extend([Code::InvalidIdempotencyKey, Code::IdempotencyKeyReused]),
        None => {}
    }
    codes.extend(path_param_names(path).filter_map(|name| path_param(name, path).not_found_code));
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
