//! A group as a URL selects it and a page names it.

use super::context::TourContext;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::services::{format_signal, parse_signal_filter};
use std::collections::BTreeMap;
use vestibule_api::words;
use vestibule_engine::{SignalFilter, SignalKind};
use vestibule_web::views::{GroupSignal, GroupView};

/// The parameter that carries the name of a mail domain, whose value is only a hash.
const DOMAIN: &str = "domain";
/// How many characters of its value stand for a signal that has no name.
const SHORT_VALUE_LEN: usize = 6;
/// A label's hash is two bytes shorter than a network's, so its value begins with this many zeros.
const LABEL_PADDING_LEN: usize = 4;

/// The people who have some signals in common. The default is everybody.
#[derive(Clone, Default)]
pub(super) struct Group {
    pub(super) filter: SignalFilter,
    names: BTreeMap<SignalKind, String>,
}

pub(super) fn signal_word(kind: SignalKind) -> &'static str {
    words::SignalKind::from(kind).as_str()
}

impl Group {
    /// A domain's name is kept only if it fits the value, so that no link can mislabel a group.
    pub(super) async fn of_query(tour: &TourContext, query: &Query) -> Result<Self, Problem> {
        let filter = parse_signal_filter(|name| query.text(name))?;
        let mut group = Self::default();
        for kind in SignalKind::ALL {
            let Some(value) = filter.value(kind) else { continue };
            let name = with_retry(|| tour.app.review.name_signal(tour.id, kind, value, query.text(DOMAIN))).await?;
            group = group.with(kind, value, name);
        }
        Ok(group)
    }

    /// Those of its members who also have this signal.
    pub(super) fn with(mut self, kind: SignalKind, value: u64, name: Option<String>) -> Self {
        self.filter = self.filter.with(kind, value);
        self.names.extend(name.map(|name| (kind, name)));
        self
    }

    pub(super) fn is_everybody(&self) -> bool {
        self.filter == SignalFilter::default()
    }

    /// The first signal by which it can be divided further.
    pub(super) fn next_signal(&self) -> Option<SignalKind> {
        SignalKind::ALL.into_iter().find(|&kind| self.filter.value(kind).is_none())
    }

    /// What pages call one of its signals.
    pub(super) fn name(&self, kind: SignalKind) -> Option<String> {
        let value = self.filter.value(kind)?;
        let padding_len = if kind == SignalKind::Label { LABEL_PADDING_LEN } else { 0 };
        let short_value = || format_signal(kind, value).chars().skip(padding_len).take(SHORT_VALUE_LEN).collect();
        Some(self.names.get(&kind).cloned().unwrap_or_else(short_value))
    }

    /// The query string that [`Self::of_query`] reads.
    pub(super) fn query(&self) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        for kind in SignalKind::ALL {
            query.extend_pairs(self.filter.value(kind).map(|value| (signal_word(kind), format_signal(kind, value))));
        }
        query.extend_pairs(self.names.get(&SignalKind::MailDomain).map(|name| (DOMAIN, name)));
        query.finish()
    }

    pub(super) fn view(&self) -> GroupView {
        let signal = |kind| Some(GroupSignal { kind: signal_word(kind), name: self.name(kind)? });
        GroupView { signals: SignalKind::ALL.into_iter().filter_map(signal).collect(), query: self.query() }
    }
}
