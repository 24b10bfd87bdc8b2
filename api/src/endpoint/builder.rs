//! The methods that declare an endpoint. They run at compile time.

use super::ParameterType::{Number, Text};
use super::path::count_parameters;
use super::spec::{ResponseSpec, ShortList};
use super::{Endpoint, IdempotencyKey, Parameter, PathValues, Raw, RequestSpec, Spec, Tag, header, query};
use crate::code::Code;
use crate::media::JSON;
use crate::rights::{Right, Scope, Who};
use crate::schemas::{SchemaOf, Schemas, file_schema, free_form_schema};
use serde_json::Value;
use std::marker::PhantomData;
use utoipa::ToSchema;

const CURSOR: &[Parameter] = &[query("cursor", Text, "The `nextCursor` of the previous page.")];
const LIMIT: &[Parameter] =
    &[query("limit", Number(0, u32::MAX), "The page size. If omitted or 0, all items are returned.")];
const IF_MATCH: &[Parameter] =
    &[header("If-Match", "The `ETag` that you read. The request fails if the resource has changed since.")];

impl<P: PathValues, I, O> Endpoint<P, I, O> {
    /// Only operators may call it, until a `for_…` method permits others.
    const fn new(method: &'static str, path: &'static str) -> Self {
        assert!(count_parameters(path) == P::COUNT, "the endpoint's first type must have a value for each `{{…}}`");
        let spec = Spec {
            right: Right { method, path, who: Who::Admin },
            scope: None,
            tag: &Tag { name: "", about: "" },
            name: "",
            operation_id: None,
            doc: "",
            idempotency_key: None,
            parameters: ShortList::EMPTY,
            request: None,
            responses: ShortList::EMPTY,
            errors: ShortList::EMPTY,
            is_paged: false,
        };
        Self { spec, types: PhantomData }
    }

    pub(crate) const fn get(path: &'static str) -> Self {
        Self::new("GET", path)
    }

    pub(crate) const fn post(path: &'static str) -> Self {
        Self::new("POST", path)
    }

    pub(crate) const fn patch(path: &'static str) -> Self {
        Self::new("PATCH", path)
    }

    pub(crate) const fn delete(path: &'static str) -> Self {
        Self::new("DELETE", path)
    }
}

/// The callers.
impl<P, I, O> Endpoint<P, I, O> {
    const fn permit(mut self, who: Who) -> Self {
        self.spec.right.who = who;
        self
    }

    pub(crate) const fn for_anybody(self) -> Self {
        self.permit(Who::Anybody)
    }

    pub(crate) const fn for_owner(self) -> Self {
        self.permit(Who::Owner)
    }

    pub(crate) const fn for_operators(self) -> Self {
        self.permit(Who::Admin)
    }

    pub(crate) const fn for_organisation(mut self, scope: Scope) -> Self {
        self.spec.scope = Some((scope, None));
        self.permit(Who::Organisation)
    }

    pub(crate) const fn for_owner_or_organisation(self, scope: Scope) -> Self {
        self.for_organisation(scope).permit(Who::OwnerOrOrganisation)
    }

    /// Writes each call by staff to the audit log, under this action.
    pub(crate) const fn audited_as(mut self, action: &'static str) -> Self {
        let (scope, _) = self.spec.scope.expect("only an organisation has an audit log");
        self.spec.scope = Some((scope, Some(action)));
        self
    }
}

/// The request.
impl<P, I, O> Endpoint<P, I, O> {
    pub(crate) const fn takes_idempotency_key(mut self) -> Self {
        self.spec.idempotency_key = Some(IdempotencyKey::Optional);
        self
    }

    pub(crate) const fn requires_idempotency_key(mut self) -> Self {
        self.spec.idempotency_key = Some(IdempotencyKey::Required);
        self
    }

    /// Declares `If-Match`, for optimistic concurrency control.
    pub(crate) const fn takes_if_match(self) -> Self {
        self.parameters(IF_MATCH).errors(&[Code::VersionMismatch, Code::MalformedRequest])
    }

    pub(crate) const fn parameters(mut self, parameters: &'static [Parameter]) -> Self {
        self.spec.parameters.push(parameters);
        self
    }

    /// Declares `limit` and `cursor`, and the response's `nextCursor`.
    pub(crate) const fn paged(self) -> Self {
        self.parameters(LIMIT).with_cursor()
    }

    /// Like [`paged`](Self::paged), for an endpoint that describes its own `limit`.
    pub(crate) const fn with_cursor(mut self) -> Self {
        self.spec.is_paged = true;
        self.parameters(CURSOR)
    }

    /// Documents the JSON request body with an example.
    pub(crate) const fn takes(self, example: fn() -> Value) -> Self
    where
        I: ToSchema,
    {
        self.takes_as(JSON, Schemas::request::<I>, Some(example))
    }

    /// Documents a request body whose schema is not derived.
    pub(crate) const fn takes_as(
        mut self,
        media: &'static str,
        schema: SchemaOf,
        example: Option<fn() -> Value>,
    ) -> Self {
        self.spec.request = Some(RequestSpec { media, schema, is_required: true, example });
        self
    }

    /// Lets a caller omit the body.
    pub(crate) const fn or_no_body(mut self) -> Self {
        self.spec.request.as_mut().expect("the body is declared first").is_required = false;
        self
    }
}

impl<P, O> Endpoint<P, Raw, O> {
    pub(crate) const fn takes_file(self) -> Self {
        self.takes_as("application/octet-stream", file_schema, None)
    }

    pub(crate) const fn takes_form(self, example: fn() -> Value) -> Self {
        self.takes_as("application/x-www-form-urlencoded", free_form_schema, Some(example))
    }
}

/// The responses. Where several have one status, the first describes it.
impl<P, I, O> Endpoint<P, I, O> {
    pub(crate) const fn returns(self, status: u16, about: &'static str) -> Self
    where
        O: ToSchema,
    {
        self.returns_variant::<O>(status, about)
    }

    /// Documents the body that an enum, an `Option` or another wrapper has with this status.
    pub(crate) const fn returns_variant<T: ToSchema>(self, status: u16, about: &'static str) -> Self {
        self.returns_as(status, JSON, Some(Schemas::response::<T>), about)
    }

    pub(crate) const fn returns_file(self, media: &'static str, about: &'static str) -> Self {
        self.returns_as(200, media, Some(file_schema), about)
    }

    /// Documents a response of another media type, or one whose schema is not derived.
    pub(crate) const fn returns_as(
        mut self,
        status: u16,
        media: &'static str,
        schema: Option<SchemaOf>,
        about: &'static str,
    ) -> Self {
        self.spec.responses.push(ResponseSpec { status, about, media: Some(media), schema });
        self
    }

    pub(crate) const fn returns_empty(mut self, status: u16, about: &'static str) -> Self {
        self.spec.responses.push(ResponseSpec { status, about, media: None, schema: None });
        self
    }

    /// Declares error codes beyond those that follow from the path, the callers and the parameters.
    pub(crate) const fn errors(mut self, codes: &'static [Code]) -> Self {
        self.spec.errors.push(codes);
        self
    }
}

/// The names.
impl<P, I, O> Endpoint<P, I, O> {
    /// Keeps a published operation id that differs from the endpoint's name.
    pub(crate) const fn with_operation_id(mut self, id: &'static str) -> Self {
        self.spec.operation_id = Some(id);
        self
    }

    /// Adds what [`endpoints!`](super::endpoints) takes from the item.
    pub(crate) const fn named(mut self, tag: &'static Tag, name: &'static str, doc: &'static str) -> Self {
        self.spec.tag = tag;
        self.spec.name = name;
        self.spec.doc = doc;
        self
    }
}
