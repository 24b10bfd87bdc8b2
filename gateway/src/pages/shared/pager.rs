//! Pagination of the lists of events and performances, which `pager.html` renders.
//!
//! The parameter `cursor` is the position of a page's first item. Without it, `date` names the day at which the page begins.

use crate::cache::CalendarDate;
use crate::http::language::pairs;
use jiff::civil::Date;
use std::ops::Range;
use vestibule_engine::Timestamp;
use vestibule_web::views::{DateForm, PagerView, Parameter};

/// The number of items on a page.
const PAGE_LEN: usize = 50;
/// How many past dates precede the upcoming ones in a list that has both.
const RECENT_DATES: usize = 10;

/// The page of a list that a URL asks for.
pub(crate) struct Pager {
    path: String,
    /// The parameters that other pages of the list keep.
    filters: Vec<Parameter>,
    cursor: Option<usize>,
    day: Option<Date>,
}

/// The items of one page.
pub(crate) struct ListPage<'a, T> {
    pub(crate) items: &'a [T],
    /// `None` if the page shows the whole list.
    pub(crate) pager: Option<PagerView>,
}

impl Pager {
    /// An invalid `cursor` or `date` is ignored.
    pub(crate) fn of(url: &str) -> Self {
        let (path, query) = url.split_once('?').unwrap_or((url, ""));
        let mut pager = Self { path: path.to_owned(), filters: Vec::new(), cursor: None, day: None };
        for (name, value) in pairs(query) {
            match &*name {
                "cursor" => pager.cursor = value.parse().ok(),
                "date" => pager.day = value.parse().ok(),
                // A confirmation is shown only once.
                "done" => {}
                _ => pager.filters.push(Parameter { name: name.into_owned(), value: value.into_owned() }),
            }
        }
        pager
    }

    /// Whether the URL names a page.
    pub(crate) fn is_requested(&self) -> bool {
        self.cursor.is_some() || self.day.is_some()
    }

    /// Begins shortly before `now`, unless the URL names a page. The dates are sorted by their start.
    pub(crate) fn or_start_near(mut self, dates: &[CalendarDate], now: Timestamp) -> Self {
        if !self.is_requested() {
            let start = dates.partition_point(|it| it.time.start < now).saturating_sub(RECENT_DATES);
            self.cursor = Some(start.min(dates.len().saturating_sub(PAGE_LEN)));
        }
        self
    }

    /// A page of a list that is sorted by date. `position_of` finds the first item of a day, or the length if there is none.
    pub(crate) fn by_date<'a, T>(&self, items: &'a [T], position_of: impl FnOnce(Date) -> usize) -> ListPage<'a, T> {
        let wanted = self.cursor.or_else(|| self.day.map(position_of)).unwrap_or(0);
        let is_beyond_end = wanted >= items.len();
        let start = if is_beyond_end { items.len().saturating_sub(PAGE_LEN) } else { wanted };
        let form = DateForm {
            filters: self.filters.clone(),
            day: self.day.map(|it| it.to_string()).unwrap_or_default(),
            is_beyond_end: is_beyond_end && self.day.is_some(),
        };
        self.page(items, start..items.len().min(start + PAGE_LEN), start.saturating_sub(PAGE_LEN), Some(form))
    }

    /// A page of dates that are sorted by their start.
    pub(crate) fn by_calendar<'a>(&self, dates: &'a [CalendarDate]) -> ListPage<'a, CalendarDate> {
        self.by_date(dates, |day| dates.iter().position(|it| it.last_day >= day).unwrap_or(dates.len()))
    }

    /// A page that also ends once its items have a total `weight` of `weight_max`.
    pub(crate) fn by_weight<'a, T>(
        &self,
        items: &'a [T],
        weight_max: usize,
        weight: impl Fn(&T) -> usize,
    ) -> ListPage<'a, T> {
        let mut previous = 0;
        let mut shown = 0..0;
        while shown.end < items.len() && shown.end <= self.cursor.unwrap_or(0) {
            previous = shown.start;
            shown.start = shown.end;
            let mut total = 0;
            while shown.end < items.len() && shown.len() < PAGE_LEN && total < weight_max {
                total += weight(&items[shown.end]);
                shown.end += 1;
            }
        }
        self.page(items, shown, previous, None)
    }

    fn page<'a, T>(
        &self,
        items: &'a [T],
        shown: Range<usize>,
        previous: usize,
        date_form: Option<DateForm>,
    ) -> ListPage<'a, T> {
        let view = PagerView {
            first: shown.start + 1,
            last: shown.end,
            total: items.len(),
            previous: (shown.start > 0).then(|| self.url_at(previous)),
            next: (shown.end < items.len()).then(|| self.url_at(shown.end)),
            date_form,
        };
        let pager = (shown.len() < items.len()).then_some(view);
        ListPage { items: &items[shown], pager }
    }

    fn url_at(&self, position: usize) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        query.extend_pairs(self.filters.iter().map(|it| (&it.name, &it.value)));
        query.append_pair("cursor", &position.to_string());
        format!("{}?{}", self.path, query.finish())
    }
}
