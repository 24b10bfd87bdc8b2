//! Notification pages: `branding`, templates for `emails`, `announcements` to ticket holders, and `webhooks`.

pub(crate) mod announcements;
pub(crate) mod branding;
pub(crate) mod emails;
pub(crate) mod webhooks;

use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::validate_email_template;
use axum::response::Response;
use http::StatusCode;
use vestibule_notifications::{EmailKind, EmailTemplate, OrganisationSettings, invalid_placeholder};
use vestibule_web::PageView;
use vestibule_web::views::Forms;

/// Parses and validates the subject and text in a form.
fn parse_template(form: &Form, kind: Option<EmailKind>) -> Result<EmailTemplate, FieldErrors> {
    validate_email_template(kind, form.text("subject"), form.text("text")).map_err(|_| {
        let why = |text: &str| match invalid_placeholder(text, &EmailKind::placeholders(kind)) {
            _ if text.is_empty() => "needed",
            Some(_) => "placeholder",
            None => "text",
        };
        // Validate each field with a valid dummy for the other, so that both errors are reported together.
        let alone = [("subject", form.text("subject"), "-"), ("text", "-", form.text("text"))];
        let wrong =
            alone.into_iter().filter(|(_, subject, text)| validate_email_template(kind, subject, text).is_err());
        wrong.map(|(name, ..)| (name.to_owned(), why(form.text(name)))).collect()
    })
}

/// Reads the subject and text without validation, for a preview. Both are truncated to their length limits.
fn unvalidated_template(form: &Form) -> EmailTemplate {
    let cut = |name, max| form.text(name).chars().take(max).collect();
    EmailTemplate {
        subject: cut("subject", vestibule_engine::SUBJECT_LEN_MAX),
        text: cut("text", vestibule_engine::MESSAGE_LEN_MAX),
    }
}

/// Builds the state of a form that changes no saved record.
fn form_with_values<const N: usize>(values: [(&str, &str); N], wrong: FieldErrors, written: Option<&str>) -> Forms {
    Forms {
        values: values.map(|(name, value)| (name.to_owned(), value.to_owned())).into(),
        wrong,
        done: written.map(str::to_owned),
        ..Forms::default()
    }
}

/// Renders a notification page or the branding page.
async fn render_notifications_page(
    mut visit: Visit,
    organisation: &OrganisationSettings,
    path: String,
    is_refused: bool,
    page: impl PageView,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    visit.path = path;
    visit.frame.channels =
        app.notifications.fetch_relay_capabilities(app.ctx.organisation_home_group(organisation.id).await?).await?;
    let status = if is_refused { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    visit
        .render(status, page, FrameSettings { heading: Some(organisation.name.clone()), ..FrameSettings::default() })
        .await
}
