//! The banner that says where a visitor stands, without a page around it.

use super::{RenderError, pages};
use crate::{Frame, views::Details};
use minijinja::{context, value::Serde};

/// Renders only the banner with `details.line.turns`. Scripts put it in place of the one that came with their page.
pub fn render_turns(frame: &Frame, details: &Details) -> Result<String, RenderError> {
    let template = pages(frame.language)?.get_template("turn.html").map_err(RenderError::new)?;
    template.render(context! { frame => Serde(frame), details => Serde(details) }).map_err(RenderError::new)
}
