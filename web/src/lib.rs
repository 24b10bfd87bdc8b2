//! The pages that buyers, organisers and operators see. The gateway fills a [`View`] and a [`Frame`], and [`render`]
//! turns them into HTML. This crate knows nothing of clusters, requests or cookies, and reads neither clock nor files.
//!
//! ```text
//!   View, Frame ──▶ render ──▶ templates/*.html ──▶ HTML
//!                                  │  texts/*/*.ftl   words, in every language
//!                                  └─ formats         money, times, numbers
//! ```
//!
//! In reading order:
//!
//! - [`views`]: what each page shows, as plain data.
//! - `render`: the template of each view, and the functions that templates can call.
//! - `texts`: the texts of a language; `phrases`: translates English messages of other crates. `formats`, `times`:
//!   numbers, money and times as a language writes them. `codes`: QR codes. [`Words`]: the same as plain text, for mails.
//! - [`Asset`]: the style sheet, the icon and the scripts. Their addresses change with their content.
//!
//! `cargo run -p vestibule-web --example gallery` shows every page in every state.

mod assets;
mod compat;
mod qr;
mod formats;
mod language;
mod phrases;
mod render;
mod texts;
mod times;
pub mod views;
mod plain_text;

pub use assets::{Asset, asset, asset_paths, assets_url};
pub use qr::qr_svg;
pub use formats::minor_digits;
pub use render::email::render_email;
pub use render::queue_banner::render_turns;
pub use render::{CONTENT_SECURITY_POLICY, RenderError, render, render_with, word};
pub use views::{Frame, Language, View};
pub use plain_text::Words;

#[doc(hidden)]
pub use crate::compat::root::*;

#[cfg(test)]
extern crate self as vestibule_web;
#[cfg(test)]
#[path = "../examples/gallery/samples.rs"]
mod samples;
#[cfg(test)]
mod tests;
