//! A cache of public pages and waiting pages, rendered once per change.
//!
//! A cached page is used only if all its inputs are equal, so it is never stale. Placeholders stand for the values that
//! differ between visitors: the form key, and a waiting visitor's ticket and position.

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

/// The latest page for each path, language and variant.
pub(crate) struct PageCache {
    /// Random, so that it cannot occur in user content.
    placeholder: String,
    secret: u64,
    pages: Mutex<LruCache<Name, Arc<CachedPage>>>,
}

type Name = (String, &'static str, Option<u8>);

struct CachedPage {
    page: Page,
    frame: Frame,
    details: PageDetails,
    text: Text,
}

enum Text {
    Whole(SharedBody),
    /// The page, split at its placeholders. Each part is followed by the value with this index.
    Parts(Vec<(String, Option<usize>)>),
}

/// A page to be sent.
pub(crate) enum PageBody {
    /// Contains no secret, and may be compressed.
    Public(SharedBody),
    Private(String),
}

impl PageCache {
    pub(crate) fn new(mark: u128) -> Self {
        Self {
            placeholder: format!("key-{mark:032x}"),
            secret: (mark as u64).wrapping_mul(0xd6e8_feb8_6659_fd93),
            pages: Mutex::new(LruCache::new(PAGES_MAX)),
        }
    }

    /// Renders a page, unless that was done before. This may leave placeholders in `details`.
    pub(crate) fn render(
        &self,
        page: &Page,
        mut frame: Frame,
        details: &mut PageDetails,
    ) -> Result<PageBody, RenderError> {
        // The query string appears in the page's links, and may differ for each visitor.
        let is_shared = !frame.path.contains('?') && !has_personal_notice(details);
        match page {
            Page::Queue(queue) if is_shared && queue.ticket.is_some() => {
                // This makes every test that opens a waiting page a test of the placeholders.
                let expected = cfg!(debug_assertions).then(|| page.render(&frame, details)).transpose()?;
                let values = queue.personal_values(&frame, &details.queue)?;
                let mut shared = queue.clone();
                if let variant @ Some(_) = shared.anonymise(&mut frame, &mut details.queue, self.secret) {
                    let body = self.render_shared(&Page::Queue(shared), frame, details, variant, values)?;
                    debug_assert!(
                        matches!(&body, PageBody::Private(text) if Some(text) == expected.as_ref()),
                        "the cached page differs"
                    );
                    return Ok(body);
                }
            }
            Page::Home(_) | Page::Event(_) | Page::Canceled(_) | Page::Queue(_) if is_shared => {
                return self.render_shared(page, frame, details, None, Vec::new());
            }
            _ => {}
        }
        page.render(&frame, details).map(PageBody::Private)
    }

    fn render_shared(
        &self,
        page: &Page,
        mut frame: Frame,
        details: &PageDetails,
        variant: Option<u8>,
        mut values: Vec<String>,
    ) -> Result<PageBody, RenderError> {
        values.push(std::mem::replace(&mut frame.key, self.placeholder.clone()));
        let name = (frame.path.clone(), frame.language.code(), variant);
        let known = self.pages.lock().get(&name).cloned();
        if let Some(known) =
            known.filter(|known| (&known.page, &known.frame, &known.details) == (page, &frame, details))
        {
            return Ok(known.text.fill(&values));
        }
        let mut placeholders = match (page, variant) {
            (Page::Queue(queue), Some(_)) => queue.personal_values(&frame, &details.queue)?,
            _ => Vec::new(),
        };
        placeholders.push(self.placeholder.clone());
        let html = page.render(&frame, details)?;
        let len = html.len() + frame.path.len();
        let text = Text::split(html, &placeholders);
        let rendered = text.fill(&values);
        if len <= LEN_MAX {
            self.pages
                .lock()
                .put(name, Arc::new(CachedPage { page: page.clone(), frame, details: details.clone(), text }));
        }
        Ok(rendered)
    }
}

impl Text {
    fn split(html: String, placeholders: &[String]) -> Self {
        let used = placeholders.iter().enumerate().filter(|(_, text)| !text.is_empty());
        let mut found: Vec<_> =
            used.flat_map(|(index, text)| html.match_indices(text).map(move |(at, _)| (at, index))).collect();
        if found.is_empty() {
            return Self::Whole(SharedBody::new(html));
        }
        found.sort_unstable();
        let mut parts = Vec::new();
        let mut from = 0;
        for (at, index) in found {
            // A match inside another placeholder has no range.
            if let Some(part) = html.get(from..at) {
                parts.push((part.to_owned(), Some(index)));
                from = at + placeholders[index].len();
            }
        }
        parts.push((html[from..].to_owned(), None));
        Self::Parts(parts)
    }

    fn fill(&self, values: &[String]) -> PageBody {
        match self {
            Self::Whole(body) => PageBody::Public(body.clone()),
            Self::Parts(parts) => {
                let value = |index: Option<usize>| index.and_then(|index| values.get(index)).map_or("", String::as_str);
                PageBody::Private(
                    parts.iter().flat_map(|(part, index)| [part, value(*index)]).collect::<Vec<_>>().concat(),
                )
            }
        }
    }
}

/// Whether the page mentions the visitor's orders, waitlist entry or other queues.
fn has_personal_notice(details: &PageDetails) -> bool {
    details.pay.bought.is_some()
        || details.pay.unpaid.is_some()
        || details.waitlist.position.is_some()
        || details.queue.has_more_queues
        || details.queue.turns.as_ref().is_some_and(|turns| !turns.is_empty())
}
