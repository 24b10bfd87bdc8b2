//! Samples of pasted and uploaded lists: their confirmation, and their refusals.

use super::details::{add_variant, copy_sample};
use super::{Sample, show};
use serde::Serialize;
use serde_json::{Value, json};
use vestibule_web::views::{Forms, SerialisedView, SettingsPage};
use vestibule_web::{Page, PageView};

const REASONS: &str = "extra-cell amount currency no-seats no-section no-row ambiguous-seats seat-columns seat-lines \
    seat-title repeated-seats seat-numbers seat-exists seat-count \
    code-length code-text code-shortened code-columns code-shape code-above-header code-count";

#[derive(Serialize)]
struct ConfirmCodes(Value);

impl PageView for ConfirmCodes {
    const TEMPLATE: &'static str = "identity/confirm-codes.html";
}

#[derive(Serialize)]
struct TooLarge(Value);

impl PageView for TooLarge {
    const TEMPLATE: &'static str = "problem.html";
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for (at, reason) in REASONS.split_whitespace().enumerate() {
        let sample = copy_sample(samples, "identity-gate", &format!("list-{reason}"));
        let text = if reason == "code-length" { "" } else { "Ann Byrne" };
        let error = json!({"line": 14, "column": (at % 2 == 0).then_some(2), "text": text, "reason": reason});
        sample.details.form.list_error = Some(SerialisedView::part(&error));
        forms(sample).wrong.insert("codes".to_owned(), "codes");
    }
    for why in ["codes-twice", "codes-unreadable"] {
        forms(copy_sample(samples, "identity-gate", &format!("list-{why}"))).wrong.insert("file".to_owned(), why);
    }
    add_variant(samples, "identity-gate", "imported").form.imported_count = Some(8);
    if let Page::Settings(SettingsPage::Venue { forms, .. }) =
        &mut copy_sample(samples, "settings-venue", "list-too-long").page
    {
        forms.values.insert("access".to_owned(), "Step-free. ".repeat(100));
        forms.wrong.insert("access".to_owned(), "text");
    }
    add_variant(samples, "organiser-live-early", "long-message").organiser.console.is_message_rejected = true;

    let view = json!({
        "show": show(),
        "codes": Vec::from_iter((1..=8).map(|number| format!("FAN7K2M9X{number}"))),
        "duplicates": 2,
        "lacks_digits": true,
        "header_line": 3,
        "unusual": {"line": 14, "text": "FAN7K2M9"},
        "unread_sheets": ["Notes"],
        "is_for_all_dates": true,
    });
    copy_sample(samples, "identity-gate", "list-confirm").page = Page::from_view(&ConfirmCodes(view));
    copy_sample(samples, "problem-refused", "problem-too-large").page =
        Page::from_view(&TooLarge(json!({"problem": "too_large"})));
}

fn forms(sample: &mut Sample) -> &mut Forms {
    let Page::Identity(page) = &mut sample.page else { unreachable!("the sample is a copy of an identity page") };
    &mut page.forms
}
