//! A cache of public pages, rendered and compressed once per change.
//!
//! A cached page is used only if all its inputs are equal, so it is never stale. Only the form key differs between
//! visitors, and a placeholder replaces it in the cached text.

use crate::common::shared_body::SharedBody;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use vestibule_web::views::PageDetails;
use vestibule_web::{Frame, Page, RenderError};

/// How many pages are kept.
const PAGES_MAX: NonZeroUsize = NonZeroUsize::new(256).expect("the constant is not zero");
/// The maximum size of a cached page, in bytes.
const LEN_MAX: usize = 256 << 10;

/// The latest page for each path and language.
pub(crate) struct PageCache {
    /// Random, so that it cannot occur in user content.
    placeholder: String,
    pages: Mutex<LruCache<(String, &'static str), Arc<CachedPage>>>,
}

struct CachedPage {
    page: Page,
    frame: Frame,
    details: PageDetails,
    text: Text,
}

enum Text {
    Whole(SharedBody),
    /// The page, split at its form keys.
    AroundKeys(Vec<String>),
}

/// A page to be sent.
pub(crate) enum PageBody {
    /// Contains no secret, and may be compressed.
    Public(SharedBody),
    Private(String),
}

impl PageCache {
    pub(crate) fn new(mark: u128) -> Self {
        Self { placeholder: format!("key-{mark:032x}"), pages: Mutex::new(LruCache::new(PAGES_MAX)) }
    }

    /// Renders a page, unless that was done before.
    pub(crate) fn render(&self, page: &Page, mut frame: Frame, details: &PageDetails) -> Result<PageBody, RenderError> {
        // The query string appears in the page's links, and may differ for each visitor.
        if !is_cacheable(page, details) || frame.path.contains('?') {
            return page.render(&frame, details).map(PageBody::Private);
        }
        let key = std::mem::replace(&mut frame.key, self.placeholder.clone());
        let name = (frame.path.clone(), frame.language.code());
        let known = self.pages.lock().get(&name).cloned();
        if let Some(known) =
            known.filter(|known| (&known.page, &known.frame, &known.details) == (page, &frame, details))
        {
            return Ok(known.text.with_key(&key));
        }
        let html = page.render(&frame, details)?;
        let len = html.len() + frame.path.len();
        let text = match html.contains(&self.placeholder) {
            true => Text::AroundKeys(html.split(&self.placeholder).map(str::to_owned).collect()),
            false => Text::Whole(SharedBody::new(html)),
        };
        let rendered = text.with_key(&key);
        if len <= LEN_MAX {
            self.pages
                .lock()
                .put(name, Arc::new(CachedPage { page: page.clone(), frame, details: details.clone(), text }));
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

/// Whether the page has no visitor-specific content.
fn is_cacheable(page: &Page, details: &PageDetails) -> bool {
    let is_public = match page {
        Page::Home(_) | Page::Event(_) | Page::Canceled(_) => true,
        Page::Queue(queue) => queue.ticket.is_none() && queue.link.is_none() && details.waitlist.position.is_none(),
        _ => false,
    };
    is_public
        && details.pay.bought.is_none()
        && details.pay.unpaid.is_none()
        && details.queue.turns.as_ref().is_none_or(Vec::is_empty)
}
