//! [`Endpoint`]: the one declaration of an API operation, which the router, the OpenAPI document and the client use.

mod builder;
mod parameter;
mod path;
mod spec;

pub(crate) use parameter::{Parameter, ParameterType, header, query};
pub use path::{PathValue, PathValues, percent_encode};
pub use spec::Spec;
pub(crate) use spec::{IdempotencyKey, RequestSpec, Tag};

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::marker::PhantomData;

/// An API operation, typed by the values in its path, its request body and its response body.
///
/// A body is `()` if there is none, and [`Raw`] if it is not JSON. [`endpoints`](crate::endpoints) has all operations.
pub struct Endpoint<Path, Input, Output> {
    spec: Spec,
    types: PhantomData<fn(Path, Input) -> Output>,
}

/// Stands for a body that is not JSON: a file, a form, a stream or a redirect.
#[derive(Debug)]
pub enum Raw {}

impl<Path: PathValues, Input, Output> Endpoint<Path, Input, Output> {
    /// The declaration without its types.
    pub const fn spec(&self) -> &Spec {
        &self.spec
    }

    /// The HTTP method, in upper case.
    pub const fn method(&self) -> &'static str {
        self.spec.right.method
    }

    /// The path with these values in place of its parameters.
    pub fn path(&self, values: Path::Borrowed<'_>) -> String {
        path::fill(self.spec.right.path, &Path::texts(values))
    }
}

/// The type of an endpoint's request or response.
pub trait Payload {
    /// Reads JSON as this type, and writes it again. `None` if the type is [`Raw`].
    fn round_trip(json: &[u8]) -> Option<serde_json::Result<serde_json::Value>>;
}

impl<T: Serialize + DeserializeOwned> Payload for T {
    fn round_trip(json: &[u8]) -> Option<serde_json::Result<serde_json::Value>> {
        Some(serde_json::from_slice::<T>(json).and_then(serde_json::to_value))
    }
}

impl Payload for Raw {
    fn round_trip(_: &[u8]) -> Option<serde_json::Result<serde_json::Value>> {
        None
    }
}

/// Receives each endpoint with its types from [`endpoints::visit`](crate::endpoints::visit).
pub trait Visitor {
    /// Called once for each endpoint.
    fn endpoint<P: PathValues, I: Payload, O: Payload>(&mut self, endpoint: &'static Endpoint<P, I, O>);
}

/// Declares the endpoints of the module's `TAG`. The first paragraph of a doc comment is the operation's summary in the
/// OpenAPI document, and the rest is its description. The operation id is the name in camel case.
macro_rules! endpoints {
    ($($(#[doc = $doc:literal])+ pub static $name:ident: $type:ty = $endpoint:expr;)+) => {
        $(
            $(#[doc = $doc])+
            pub static $name: $type = $endpoint.named(&TAG, stringify!($name), concat!($($doc, "\n"),+));
        )+

        pub(super) fn visit(visitor: &mut impl $crate::endpoint::Visitor) {
            $(visitor.endpoint(&$name);)+
        }
    };
}
pub(crate) use endpoints;
