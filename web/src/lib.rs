//! HTML pages for buyers, organisers and operators. The gateway fills a page's [`PageView`] and a [`Frame`], and
//! [`render_page`] turns them into HTML. This crate does not depend on clusters, requests or cookies, and reads neither
//! the clock nor files.
//!
//! ```text
//!   view, Frame ──▶ render ──▶ templates/*.html ──▶ HTML
//!                                  │  texts/*/*.ftl   Fluent translations
//!                                  └─ formats         money, times, numbers
//! ```
//!
//! In reading order:
//!
//! - [`views`]: the view model of each page, as plain data.
//! - `render`: the template context, and the functions that templates can call.
//! - `texts`: Fluent messages. `phrases`: translations of other crates' English messages.
//! - `formats`, `times`: locale-aware numbers, money and times. `qr`: QR codes.
//! - [`Words`]: messages and formats as plain text, for emails.
//! - [`Asset`]: the style sheet, icon and scripts, with content-hashed URLs. `brand`: a seller's colour.
//!
//! `cargo run -p vestibule-web --example gallery` shows every page in every state.

mod assets;
mod brand;
mod formats;
mod language;
mod phrases;
mod plain_text;
mod qr;
mod render;
mod texts;
mod times;
pub mod views;

pub use assets::{Asset, asset, asset_paths, assets_url};
pub use brand::{brand_sheet, brand_sheet_path};
pub use formats::{minor_digits, round_cash, round_cash_after};
pub use plain_text::Words;
pub use qr::qr_svg;
pub use render::email::render_email;
pub use render::queue_banner::render_queue_banner;
pub use render::{CONTENT_SECURITY_POLICY, RenderError, render_page, word};
pub use views::{Frame, Language, PageView};

#[cfg(test)]
extern crate self as vestibule_web;
#[cfg(test)]
#[path = "../examples/gallery/samples.rs"]
mod samples;
#[cfg(test)]
mod tests;
