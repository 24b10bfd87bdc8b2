//! Path extractor for an email template's kind and language.

use super::problem::Problem;
use axum::extract::{FromRequestParts, Path};
use http::request::Parts;
use vestibule_api::Code;
use vestibule_notifications::EmailKind;
use vestibule_web::Language;

/// `…/{kind}/{language}`
pub(crate) struct EmailPath(pub(crate) (EmailKind, Language));

impl<S: Send + Sync> FromRequestParts<S> for EmailPath {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let missing = || Problem::new(Code::NotFound, "unknown email kind or language");
        let Path((kind, language)) =
            Path::<(String, String)>::from_request_parts(parts, state).await.map_err(|_| missing())?;
        let language = Language::OFFERED.into_iter().find(|offered| offered.code() == language);
        EmailKind::named(&kind).zip(language).map(Self).ok_or_else(missing)
    }
}
