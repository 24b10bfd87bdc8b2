//! A cache of public pages and waiting pages, rendered once per change.
//!
//! A cached page is used only if all its inputs are equal, so it is never stale. Placeholders stand for the values that
//! differ between visitors: the form key, a queue page's query string, and a visitor's ticket, reference and position.

use crate::common::shared_body::SharedBody;
use lru::LruCache;
use parking_lot::Mutex;
use std::any::Any;
use std::num::NonZeroUsize;
use std::sync::Arc;
use vestibule_web::views::QueuePage;
use vestibule_web::{Frame, PageView, RenderError, render_page};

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
    view: Box<dyn PageView>,
    frame: Frame,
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

    /// Renders a page, unless that was done before.
    pub(crate) fn render(&self, mut view: Box<dyn PageView>, mut frame: Frame) -> Result<PageBody, RenderError> {
        let is_shared = match as_queue(&*view) {
            // Other pages show what their query string asks for. A queue page only repeats it in its links.
            Some(queue) => {
                queue.offer.is_none()
                    && queue.hints.waitlist_position.is_none()
                    && query_of(&frame).is_none_or(is_form_encoded)
            }
            None => view.is_public() && query_of(&frame).is_none(),
        };
        if !is_shared || has_personal_notice(&frame) {
            return render_page(&*view, &frame).map(PageBody::Private);
        }
        let Some(queue) = (&mut *view as &mut dyn Any).downcast_mut::<QueuePage>() else {
            return self.render_shared(view, frame, None, Vec::new());
        };
        // This makes every test that opens a queue page a test of the placeholders.
        let expected = cfg!(debug_assertions).then(|| render_page(queue, &frame)).transpose()?;
        let body = if queue.ticket.is_some() || queue.reference.is_some() {
            let values = queue.personal_values(&frame)?;
            match queue.anonymise(&mut frame, self.secret) {
                None => return render_page(queue, &frame).map(PageBody::Private),
                variant => self.render_shared(view, frame, variant, values)?,
            }
        } else {
            self.render_shared(view, frame, None, Vec::new())?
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
        view: Box<dyn PageView>,
        mut frame: Frame,
        variant: Option<u8>,
        mut values: Vec<String>,
    ) -> Result<PageBody, RenderError> {
        values.push(std::mem::replace(&mut frame.key, self.placeholder.clone()));
        values.push(self.take_query(&mut frame));
        let name = (frame.path.clone(), frame.language.code(), variant);
        let known = self.pages.lock().get(&name).cloned();
        if let Some(known) = known
            && known.view.equals(&*view)
            && known.frame == frame
        {
            return Ok(known.text.fill(&values));
        }
        let mut placeholders = match (as_queue(&*view), variant) {
            (Some(queue), Some(_)) => queue.personal_values(&frame)?,
            _ => Vec::new(),
        };
        placeholders.push(self.placeholder.clone());
        placeholders.push(self.query_placeholder.clone());
        let html = render_page(&*view, &frame)?;
        let len = html.len() + frame.path.len();
        let text = Text::split(html, &placeholders);
        let rendered = text.fill(&values);
        if len <= LEN_MAX {
            self.pages.lock().put(name, Arc::new(CachedPage { view, frame, text }));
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

fn as_queue(view: &dyn PageView) -> Option<&QueuePage> {
    (view as &dyn Any).downcast_ref()
}

fn query_of(frame: &Frame) -> Option<&str> {
    frame.path.split_once('?').map(|(_, query)| query)
}

/// Whether `&` is the only character of a query string that HTML must escape.
fn is_form_encoded(query: &str) -> bool {
    query.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"*-._+%=&".contains(&byte))
}

/// Whether the page mentions the visitor's orders or other queues.
fn has_personal_notice(frame: &Frame) -> bool {
    frame.bought.is_some()
        || frame.unpaid.is_some()
        || frame.has_more_queues
        || frame.turns.as_ref().is_some_and(|turns| !turns.is_empty())
}
