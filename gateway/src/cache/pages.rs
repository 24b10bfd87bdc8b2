//! Pages that are the same for everybody: rendered once for each change, and compressed once.
//!
//! A page is taken from here only if all that it is made from is equal. So it is never older than one that is rendered
//! anew. The key of its forms is the one thing that differs between visitors: a mark stands in its place.

use crate::common::shared_body::SharedBody;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use vestibule_web::views::Details;
use vestibule_web::{Frame, RenderError, View};

/// How many pages are kept.
const PAGES_MAX: NonZeroUsize = NonZeroUsize::new(256).expect("it is not 0");
/// Longer pages are not kept, in bytes.
const LEN_MAX: usize = 256 << 10;

/// The newest page for each address and language.
pub(crate) struct PageCache {
    /// Random, so that it stands in nobody's text.
    placeholder: String,
    pages: Mutex<LruCache<(String, &'static str), Arc<CachedPage>>>,
}

struct CachedPage {
    view: View,
    frame: Frame,
    details: Details,
    text: Text,
}

enum Text {
    Whole(SharedBody),
    /// What stands before, between and after the keys.
    AroundKeys(Vec<String>),
}

/// A page to be sent.
pub(crate) enum PageBody {
    /// It has no secret, and may be compressed.
    Public(SharedBody),
    Private(String),
}

impl PageCache {
    pub(crate) fn new(mark: u128) -> Self {
        Self { placeholder: format!("key-{mark:032x}"), pages: Mutex::new(LruCache::new(PAGES_MAX)) }
    }

    /// Renders a page, unless that was done before.
    pub(crate) fn render(&self, view: &View, mut frame: Frame, details: &Details) -> Result<PageBody, RenderError> {
        // The query stands in the links of a page, and may differ for each visitor.
        if !is_cacheable(view, details) || frame.path.contains('?') {
            return vestibule_web::render_with(view, &frame, details).map(PageBody::Private);
        }
        let key = std::mem::replace(&mut frame.key, self.placeholder.clone());
        let name = (frame.path.clone(), frame.language.code());
        let known = self.pages.lock().get(&name).cloned();
        if let Some(known) =
            known.filter(|known| (&known.view, &known.frame, &known.details) == (view, &frame, details))
        {
            return Ok(known.text.with_key(&key));
        }
        let page = vestibule_web::render_with(view, &frame, details)?;
        let len = page.len() + frame.path.len();
        let text = match page.contains(&self.placeholder) {
            true => Text::AroundKeys(page.split(&self.placeholder).map(str::to_owned).collect()),
            false => Text::Whole(SharedBody::new(page)),
        };
        let rendered = text.with_key(&key);
        if len <= LEN_MAX {
            self.pages
                .lock()
                .put(name, Arc::new(CachedPage { view: view.clone(), frame, details: details.clone(), text }));
        }
        Ok(rendered)
    }
}

impl Text {
    fn with_key(&self, key: &str) -> PageBody {
        match self {
            Self::Whole(body) => PageBody::Public(body.clone()),
            Self::AroundKeys(parts) => PageBody::Private(parts.join(key)),
        }
    }
}

/// Whether nothing on the page is about its visitor.
fn is_cacheable(view: &View, details: &Details) -> bool {
    let is_public = match view {
        View::Home(_) | View::Event(_) | View::Canceled(_) => true,
        View::Line(line) => line.ticket.is_none() && line.link.is_none(),
        _ => false,
    };
    is_public && details.pay.bought.is_none() && details.line.turns.as_ref().is_none_or(Vec::is_empty)
}
