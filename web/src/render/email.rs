//! HTML rendering of emails.

use super::{RenderError, environment_for};
use crate::views::{EmailImages, EmailView};
use minijinja::{context, value::Serde};

/// Renders an email as HTML. Styles are inline, since email clients support little else.
pub fn render_email(view: &EmailView, images: &EmailImages) -> Result<String, RenderError> {
    let template = environment_for(view.language)?.get_template("email.html").map_err(RenderError::new)?;
    template.render(context! { view => Serde(view), images => Serde(images) }).map_err(RenderError::new)
}
