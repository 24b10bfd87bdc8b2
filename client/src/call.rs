//! The builder for a call to any endpoint.
//!
//! This code is compiled for every endpoint that a program uses, so it only serialises and parses. [`RawRequest`] and
//! [`Client::send`] do the rest.

use crate::request::RawRequest;
use crate::response::RawResponse;
use crate::{Client, Connector, Error, IdempotencyKey, Token, Versioned};
use bytes::Bytes;
use futures::future::{BoxFuture, FutureExt};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::{self, Display};
use std::marker::PhantomData;
use vestibule_api::endpoint::{Endpoint, PathValues, Raw};

/// A call that has not been sent yet. [`Client::call`] starts one, and `.await`, [`versioned`](Self::versioned) or
/// [`bytes`](Self::bytes) sends it.
///
/// `Input` is the body that the call still needs. It becomes `()` once the body is set.
#[must_use = "a call is sent only when it is awaited"]
pub struct Call<'a, C, Input, Output> {
    client: &'a Client<C>,
    request: RawRequest,
    bodies: PhantomData<fn(Input) -> Output>,
}

/// The `Input` of a [`Call`] that can be sent: it needs no JSON body, or already has one.
#[diagnostic::on_unimplemented(message = "this call needs a body", label = "add `.json(&body)` with a `{Self}`")]
pub trait ReadyToSend {}

impl ReadyToSend for () {}

impl ReadyToSend for Raw {}

impl<C: Connector> Client<C> {
    /// Starts a call to one of the [`endpoints`](crate::endpoints). `path` has the values in the endpoint's path: `()`,
    /// `&id` or `(&id, &id)`.
    pub fn call<Path: PathValues, Input, Output>(
        &self,
        endpoint: &Endpoint<Path, Input, Output>,
        path: Path::Borrowed<'_>,
    ) -> Call<'_, C, Input, Output> {
        Call { client: self, request: RawRequest::to_endpoint(endpoint, path), bodies: PhantomData }
    }

    fn send_boxed(&self, request: RawRequest) -> BoxFuture<'_, Result<RawResponse, Error>> {
        self.send(request).boxed()
    }
}

impl<'a, C, Input, Output> Call<'a, C, Input, Output> {
    /// Sets the request's body.
    pub fn json(mut self, body: &Input) -> Call<'a, C, (), Output>
    where
        Input: Serialize,
    {
        self.request.set_json(serde_json::to_vec(body));
        self.retyped()
    }

    /// Sends a bearer token.
    pub fn token(self, token: &Token) -> Self {
        self.optional_token(Some(token))
    }

    /// Sends a bearer token, if there is one.
    pub fn optional_token(mut self, token: Option<&Token>) -> Self {
        self.request.token = token.cloned();
        self
    }

    /// Sends an idempotency key, so that the server executes the call once, however often it is retried.
    pub fn key(mut self, key: &IdempotencyKey) -> Self {
        self.request.key = Some(key.clone());
        self
    }

    /// Adds a query parameter, and percent-encodes it.
    pub fn query(mut self, name: &str, value: impl Display) -> Self {
        self.request.add_query(name, &value.to_string());
        self
    }

    /// Adds a query parameter, if it has a value.
    pub fn optional_query(self, name: &str, value: Option<impl Display>) -> Self {
        match value {
            Some(value) => self.query(name, value),
            None => self,
        }
    }

    /// Sets `If-Match`, so that the call fails unless the resource is still at this [version](Self::versioned).
    pub fn if_match(mut self, version: u64) -> Self {
        self.request.if_match = Some(version);
        self
    }

    /// The request, for a caller that reads the response in its own way.
    pub(crate) fn into_request(self) -> RawRequest {
        self.request
    }

    fn retyped(self) -> Call<'a, C, (), Output> {
        Call { client: self.client, request: self.request, bodies: PhantomData }
    }
}

impl<'a, C, Output> Call<'a, C, Raw, Output> {
    /// Sets a file of any kind as the body.
    pub fn file(mut self, file: impl Into<Bytes>) -> Call<'a, C, (), Output> {
        self.request.set_file(file.into());
        self.retyped()
    }

    /// Sets a form as the body, and percent-encodes its names and values.
    pub fn form(
        mut self,
        pairs: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>,
    ) -> Call<'a, C, (), Output> {
        self.request.set_form(pairs);
        self.retyped()
    }
}

impl<C: Connector, Input: ReadyToSend, Output> Call<'_, C, Input, Output> {
    /// Sends the call, and returns the response's body with the version from its `ETag`.
    pub async fn versioned(self) -> Result<Versioned<Output>, Error>
    where
        Output: DeserializeOwned + 'static,
    {
        let response = self.client.send_boxed(self.request).await?;
        Ok(Versioned { value: response.json()?, version: response.version() })
    }

    /// Sends the call, and returns the response's body unparsed. Use this for files.
    pub async fn bytes(self) -> Result<Bytes, Error> {
        Ok(self.client.send_boxed(self.request).await?.body)
    }
}

impl<'a, C: Connector, Input: ReadyToSend, Output: DeserializeOwned + 'static> IntoFuture
    for Call<'a, C, Input, Output>
{
    type Output = Result<Output, Error>;
    type IntoFuture = BoxFuture<'a, Self::Output>;

    fn into_future(self) -> Self::IntoFuture {
        self.client.send_boxed(self.request).map(|response| response?.json()).boxed()
    }
}

impl<C, Input, Output> fmt::Debug for Call<'_, C, Input, Output> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The query, the headers and the body may contain secrets.
        let path = self.request.path.split('?').next().unwrap_or_default();
        f.debug_struct("Call").field("method", &self.request.method).field("path", &path).finish_non_exhaustive()
    }
}
