//! A cache of public pages and waiting pages, rendered once per change.
//!
//! A cached page is used only if all its inputs are equal, so it is never stale. Placeholders stand for the values that
//! differ between visitors: the form key, a queue page's query string, and a waiting visitor's ticket and position.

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
    query_placeholder: String,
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

impl PageBody {
    fn bytes(&self) -> &[u8] {
        match self {
            Self::Public(body) => body.plain(),
            Self::Private(text) => text.as_bytes(),
        }
    }
}

impl PageCache {
    pub(crate) fn new(mark: u128) -> Self {
        Self {
            placeholder: format!("key-{mark:032x}"),
            query_placeholder: format!("query-{mark:032x}"),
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
        let is_shared = match page {
            // Other pages show what their query string asks for. A queue page only repeats it in its links.
            Page::Queue(_) => query_of(&frame).is_none_or(is_form_encoded),
            Page::Home(_) | Page::Event(_) | Page::Canceled(_) => query_of(&frame).is_none(),
            _ => false,
        };
        if !is_shared || has_personal_notice(details) {
            return page.render(&frame, details).map(PageBody::Private);
        }
        let Page::Queue(queue) = page else { return self.render_shared(page, frame, details, None, Vec::new()) };
        // This makes every test that opens a queue page a test of the placeholders.
        let expected = cfg!(debug_assertions).then(|| page.render(&frame, details)).transpose()?;
        let body = if queue.ticket.is_some() {
            let values = queue.personal_values(&frame, &details.queue)?;
            let mut shared = queue.clone();
            match shared.anonymise(&mut frame, &mut details.queue, self.secret) {
                None => return page.render(&frame, details).map(PageBody::Private),
                variant => self.render_shared(&Page::Queue(shared), frame, details, variant, values)?,
            }
        } else {
            self.render_shared(page, frame, details, None, Vec::new())?
        };
        debug_assert!(expected.is_some_and(|text| text.as_bytes() == body.bytes()), "the cached page differs");
        Ok(body)
    }

    /// Puts a placeholder in place of the frame's query string, and returns that as HTML.
    fn take_query(&self, frame: &mut Frame) -> String {
        let Some((path, query)) = frame.path.split_once('?') else { return String::new() };
        let html = query.replace('&', "&amp;");
        frame.path = format!("{path}?{}", self.query_placeholder);
        html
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
        values.push(self.take_query(&mut frame));
        let name = (frame.path.clone(), frame.language.code(), variant);
        let known = self.pages.lock().get(&name).cloned();
        if let Some(known) = known
            && known.page == *page
            && known.frame == frame
            && known.details.is_same_for_buyers(details)
        {
            return Ok(known.text.fill(&values));
        }
        let mut placeholders = match (page, variant) {
            (Page::Queue(queue), Some(_)) => queue.personal_values(&frame, &details.queue)?,
            _ => Vec::new(),
        };
        placeholders.push(self.placeholder.clone());
        placeholders.push(self.query_placeholder.clone());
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

fn query_of(frame: &Frame) -> Option<&str> {
    frame.path.split_once('?').map(|(_, query)| query)
}

/// Whether `&` is the only character of a query string that HTML must escape.
fn is_form_encoded(query: &str) -> bool {
    query.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"*-._+%=&".contains(&byte))
}

/// Whether the page mentions the visitor's orders, waitlist entry or other queues.
fn has_personal_notice(details: &PageDetails) -> bool {
    details.pay.bought.is_some()
        || details.pay.unpaid.is_some()
        || details.waitlist.position.is_some()
        || details.queue.has_more_queues
        || details.queue.turns.as_ref().is_some_and(|turns| !turns.is_empty())
}
