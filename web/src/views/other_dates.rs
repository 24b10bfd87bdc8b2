//! The page that applies a performance's settings to other dates.

use super::{Forms, Moment, Money, PageView, PagerView, Show};
use serde::Serialize;

/// The preview from which staff apply settings to other dates.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OtherDatesPage {
    pub show: Show,
    pub forms: Forms,
    /// The event's other dates.
    pub dates: Vec<DateOption>,
    /// The settings in which those differ.
    pub settings: Vec<SettingPreview>,
    /// The form returns these.
    pub previewed: Vec<String>,
    /// The number of all other dates.
    pub total: usize,
    pub is_running: bool,
    pub omitted_count: usize,
    pub shows_omitted: bool,
    pub pager: Option<PagerView>,
}

impl PageView for OtherDatesPage {
    fn template(&self) -> &'static str {
        "organiser/dates.html"
    }
}

/// A setting that can be applied to other dates.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SettingPreview {
    /// The kind, and after a colon the name of the band, type, code, hold or area.
    pub name: String,
    /// The version that is shown.
    pub version: String,
    /// Whether it is ticked.
    pub is_chosen: bool,
    pub changes: Vec<ChangeGroup>,
}

/// What would happen to a setting.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SettingChange {
    /// The labelled parts of the current and of the new value.
    pub parts: [Vec<LabelledPart>; 2],
    /// A warning, or the reason why nothing happens.
    pub conflict: Option<&'static str>,
    /// False if the conflict prevents it.
    pub is_possible: bool,
}

/// One part of a setting's value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", content = "value", rename_all = "snake_case")]
pub enum SettingPart {
    Text(String),
    /// A count.
    Number(u32),
    /// An amount.
    Money(Money),
    /// An instant.
    Time(Moment),
    /// A duration in seconds.
    Span(u64),
    /// The key of a translated text.
    Word(&'static str),
}

/// A date that settings can be applied to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DateOption {
    pub id: String,
    pub starts_at: Moment,
    pub is_chosen: bool,
}

/// A change, with the dates that would get it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChangeGroup {
    pub change: SettingChange,
    pub dates: Vec<Moment>,
}

/// One part of a setting's value, with its label.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LabelledPart {
    pub label: &'static str,
    pub part: SettingPart,
}
