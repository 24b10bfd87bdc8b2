//! The banner with the visitor's queue status, as an HTML fragment.

use super::{RenderError, environment_for};
use crate::Frame;
use minijinja::{context, value::Serde};

/// Renders only the banner for `frame.turns`. Scripts use it to replace the page's banner.
pub fn render_queue_banner(frame: &Frame) -> Result<String, RenderError> {
    let template = environment_for(frame.language)?.get_template("queue-banner.html").map_err(RenderError::new)?;
    template.render(context! { frame => Serde(frame)}).map_err(RenderError::new)
}
