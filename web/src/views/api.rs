//! The API reference page, built from the OpenAPI document and therefore always in English. Text between backticks is
//! rendered as code.

use super::{Frame, Language, PageView};
use serde::Serialize;

/// The API reference.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ApiPage {
    pub version: String,
    /// Conventions that apply to all operations.
    pub rules: Vec<ApiRule>,
    /// The operations, by tag.
    pub groups: Vec<ApiGroup>,
    /// Errors that any operation can return.
    pub general: Vec<ApiProblem>,
}

impl PageView for ApiPage {
    fn template(&self) -> &'static str {
        "api.html"
    }

    fn language(&self, _: &Frame) -> Language {
        Language::English
    }
}

/// An API convention.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ApiRule {
    /// The heading.
    pub name: String,
    /// The explanation.
    pub about: String,
}

/// Operations that share an OpenAPI tag.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ApiGroup {
    pub id: String,
    /// Its heading.
    pub name: String,
    pub about: String,
    /// The operations.
    pub calls: Vec<ApiCall>,
}

/// One API operation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ApiCall {
    pub id: String,
    /// The label in the table of contents.
    pub name: String,
    /// The HTTP method, such as `GET`.
    pub method: String,
    /// The path, such as `/api/v1/events/{event}`.
    pub path: String,
    pub summary: String,
    /// The long description. May be empty.
    pub about: String,
    /// The permitted callers.
    pub who: String,
    /// Path, query and header parameters.
    pub parameters: Vec<ApiMember>,
    pub bodies: Vec<Vec<ApiMember>>,
    /// The responses.
    pub answers: Vec<ApiAnswer>,
    /// Errors specific to this operation.
    pub problems: Vec<ApiProblem>,
    /// An example `curl` command.
    pub example: String,
}

/// A parameter or body field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ApiMember {
    /// The path of the enclosing object: `sale.admission.`
    pub within: String,
    pub name: String,
    /// The type and its constraints.
    pub kind: String,
    pub required: bool,
    /// The description. May be empty.
    pub about: String,
}

/// A response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ApiAnswer {
    pub status: String,
    pub about: String,
    /// The body's non-JSON media types.
    pub media: Vec<String>,
    pub bodies: Vec<Vec<ApiMember>>,
}

/// An error response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ApiProblem {
    pub status: u16,
    pub code: String,
    pub about: String,
}
