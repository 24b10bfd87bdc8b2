//! A mail as HTML.

use super::{RenderError, pages};
use crate::views::EmailView;
use minijinja::{context, value::Serde};

/// Renders a mail. It has its styles inline, since mail programs know little else.
pub fn render_email(view: &EmailView) -> Result<String, RenderError> {
    let template = pages(view.language)?.get_template("letter.html").map_err(RenderError::new)?;
    template.render(context! { view => Serde(view) }).map_err(RenderError::new)
}
