//! [`Call`], one request to the JSON API.

use axum::http::Method;
use serde_json::Value;

/// Longer than every id.
const ID_LEN_MAX: usize = 64;
/// Replaces a malformed id. No resource has this id, so the route gives its usual error.
const MALFORMED_ID: &str = "_";

/// A request to the JSON API. Its path is a template below `/api/v1`, in which each `{}` stands for one of the `ids`.
#[derive(Debug, Clone)]
#[must_use]
pub struct Call {
    pub(crate) method: Method,
    pub(crate) target: String,
    pub(crate) body: Option<Value>,
    pub(crate) idempotency_key: Option<String>,
}

impl Call {
    /// A `GET` request.
    pub fn get(path: &'static str, ids: &[&str]) -> Self {
        Self::new(Method::GET, fill_path(path, ids))
    }

    /// A `POST` request.
    pub fn post(path: &'static str, ids: &[&str]) -> Self {
        Self::new(Method::POST, fill_path(path, ids))
    }

    /// A `DELETE` request.
    pub fn delete(path: &'static str, ids: &[&str]) -> Self {
        Self::new(Method::DELETE, fill_path(path, ids))
    }

    /// The gateway's readiness probe.
    pub fn readiness() -> Self {
        Self::new(Method::GET, "/health/ready".to_owned())
    }

    /// The probe for load balancers, which passes while the gateway reaches any node.
    pub fn serving() -> Self {
        Self::new(Method::GET, "/health/serving".to_owned())
    }

    fn new(method: Method, target: String) -> Self {
        Self { method, target, body: None, idempotency_key: None }
    }

    /// Adds a query parameter, if it has a value.
    pub fn query(mut self, name: &'static str, value: Option<&str>) -> Self {
        if let Some(value) = value {
            self.target.push(if self.target.contains('?') { '&' } else { '?' });
            self.target.extend([name, "="].into_iter().chain(form_urlencoded::byte_serialize(value.as_bytes())));
        }
        self
    }

    /// Sets the body. Fields that are `null` are omitted.
    pub fn body(self, mut body: Value) -> Self {
        remove_nulls(&mut body);
        Self { body: Some(body), ..self }
    }

    /// Sets an idempotency key, which takes precedence over the outer request's header.
    pub fn idempotency_key(self, idempotency_key: Option<String>) -> Self {
        Self { idempotency_key, ..self }
    }
}

fn fill_path(template: &str, ids: &[&str]) -> String {
    let mut path = "/api/v1".to_owned();
    let mut ids = ids.iter().copied();
    for segment in template.split('/').skip(1) {
        path.push('/');
        path.push_str(if segment == "{}" {
            ids.next().filter(|id| is_id(id)).unwrap_or(MALFORMED_ID)
        } else {
            segment
        });
    }
    path
}

/// Whether a caller's text can only be read as an id. Every id has an underscore, which no fixed segment of a path has.
fn is_id(text: &str) -> bool {
    text.len() <= ID_LEN_MAX && text.contains('_') && text.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
}

fn remove_nulls(value: &mut Value) {
    if let Value::Object(fields) = value {
        fields.retain(|_, field| !field.is_null());
        fields.values_mut().for_each(remove_nulls);
    }
}
