//! The trait of all pages.

use super::{Frame, Language};
use minijinja::{Value, value::Serde};
use serde::Serialize;
use std::any::Any;

/// The view model of a page. Its template reads it as `view`, and the [`Frame`] as `frame`.
///
/// ```
/// use vestibule_web::{Frame, Language, PageView, render_page};
///
/// #[derive(PartialEq, serde::Serialize)]
/// struct PaidElsewhere {
///     number: &'static str,
///     state: &'static str,
/// }
///
/// impl PageView for PaidElsewhere {
///     fn template(&self) -> &'static str {
///         "paid-elsewhere.html"
///     }
/// }
///
/// let view = PaidElsewhere { number: "1-0042", state: "paid" };
/// let html = render_page(&view, &Frame::new(Language::English, "/", "form-key"))?;
/// assert!(html.contains("1-0042"));
/// # Ok::<(), vestibule_web::RenderError>(())
/// ```
pub trait PageView: ViewData {
    /// The template's path below `web/templates/`.
    fn template(&self) -> &'static str;

    /// Whether the page shows a buyer's status in other queues.
    fn has_queue_banner(&self) -> bool {
        false
    }

    /// Whether many visitors get the same page at a URL without a query, so that caching it pays.
    fn is_public(&self) -> bool {
        false
    }

    /// Whether rendering takes so long that it would delay other requests.
    fn is_slow_to_render(&self) -> bool {
        false
    }

    fn compression(&self) -> Compression {
        Compression::Never
    }

    fn language(&self, frame: &Frame) -> Language {
        frame.language
    }

    /// How the page reloads when scripts are disabled.
    fn auto_refresh(&self, frame: &Frame) -> Option<AutoRefresh<'_>> {
        frame.renew_after.map(AutoRefresh::after)
    }

    /// A list that is computed from the fields and the page's path. The template reads it as `view.list`.
    fn derived_list(&self, _path: &str) -> Option<Value> {
        None
    }
}

/// `Serialize` and `PartialEq` for a `dyn PageView`. Every type that has both implements it.
pub trait ViewData: Any + Send + Sync {
    fn to_value(&self) -> Value;

    /// Whether `other` has the same type and is equal.
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: Serialize + PartialEq + Any + Send + Sync> ViewData for T {
    fn to_value(&self) -> Value {
        Serde(self).into()
    }

    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

/// When a visitor's own page may be compressed. The compressed length could reveal a secret that stands beside reflected
/// input (BREACH).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Compression {
    Never,
    /// The page has secrets, but reflects only its query and rejected forms.
    UnlessReflecting,
    /// The page has no secrets.
    Always,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AutoRefresh<'a> {
    pub seconds: u32,
    /// The page to load instead of this one.
    pub path: Option<&'a str>,
}

impl AutoRefresh<'_> {
    pub const fn after(seconds: u32) -> Self {
        Self { seconds, path: None }
    }
}
