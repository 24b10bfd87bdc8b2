//! What an endpoint declares, without its types.

use super::Parameter;
use crate::code::Code;
use crate::rights::{Right, ScopeRequirement};
use crate::schemas::SchemaOf;
use serde_json::Value;

/// The declaration of an endpoint.
pub struct Spec {
    /// The method, the path and the permitted callers.
    pub right: Right,
    /// The scope and the audit log action, if organisations may call the endpoint.
    pub scope: ScopeRequirement,
    pub(crate) tag: &'static Tag,
    /// The name of the Rust item.
    pub(super) name: &'static str,
    pub(super) operation_id: Option<&'static str>,
    /// The doc comment, with its line breaks.
    pub(super) doc: &'static str,
    pub(crate) idempotency_key: Option<IdempotencyKey>,
    pub(super) parameters: ShortList<&'static [Parameter]>,
    pub(crate) request: Option<RequestSpec>,
    pub(super) responses: ShortList<ResponseSpec>,
    pub(super) errors: ShortList<&'static [Code]>,
    /// Whether the response has `nextCursor` if the request has `limit`.
    pub(crate) is_paged: bool,
}

/// An OpenAPI tag, which groups operations.
pub(crate) struct Tag {
    pub(crate) name: &'static str,
    pub(crate) about: &'static str,
}

/// Whether a request needs an `Idempotency-Key`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum IdempotencyKey {
    Optional,
    Required,
}

#[derive(Clone, Copy)]
pub(crate) struct RequestSpec {
    pub(crate) media: &'static str,
    pub(crate) schema: SchemaOf,
    pub(crate) is_required: bool,
    pub(crate) example: Option<fn() -> Value>,
}

#[derive(Clone, Copy)]
pub(crate) struct ResponseSpec {
    pub(crate) status: u16,
    pub(crate) about: &'static str,
    /// `None` for a response without a body.
    pub(crate) media: Option<&'static str>,
    pub(crate) schema: Option<SchemaOf>,
}

impl Spec {
    /// The OpenAPI operation id.
    pub fn operation_id(&self) -> String {
        if let Some(id) = self.operation_id {
            return id.to_owned();
        }
        let mut words = self.name.split('_');
        let mut id = words.next().unwrap_or_default().to_lowercase();
        for (initial, rest) in words.filter_map(|word| word.split_at_checked(1)) {
            id.push_str(initial);
            id.push_str(&rest.to_lowercase());
        }
        id
    }

    /// Whether the endpoint documents a request body.
    pub const fn has_request_body(&self) -> bool {
        self.request.is_some()
    }

    /// The paragraphs of the doc comment, each on one line.
    pub(crate) fn paragraphs(&self) -> impl Iterator<Item = String> {
        self.doc.split("\n\n").map(|paragraph| paragraph.lines().map(str::trim).collect::<Vec<_>>().join(" "))
    }

    pub(crate) fn parameters(&self) -> impl Iterator<Item = &'static Parameter> {
        self.parameters.iter().flatten()
    }

    pub(crate) fn responses(&self) -> impl Iterator<Item = ResponseSpec> {
        self.responses.iter()
    }

    /// The declared error codes. The OpenAPI document adds those that follow from the rest of the declaration.
    pub(crate) fn errors(&self) -> impl Iterator<Item = Code> {
        self.errors.iter().flatten().copied()
    }
}

/// A list that a `const fn` can extend. One item too many is a compile error.
pub(super) struct ShortList<T>([Option<T>; 5]);

impl<T: Copy> ShortList<T> {
    pub(super) const EMPTY: Self = Self([None; _]);

    pub(super) const fn push(&mut self, item: T) {
        let mut index = 0;
        while self.0[index].is_some() {
            index += 1;
        }
        self.0[index] = Some(item);
    }

    fn iter(&self) -> impl Iterator<Item = T> {
        self.0.iter().flatten().copied()
    }
}
