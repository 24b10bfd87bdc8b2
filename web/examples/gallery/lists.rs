//! Samples of pasted and uploaded lists: their confirmation, and their refusals.

use super::sample::{add_variant, copy_sample};
use super::{Sample, show};
use vestibule_web::views::{
    ConfirmCodes, Console, IdentityPage, ListErrorView, ListLinesView, Problem, Topic, UnreadLines, UnusualCode,
    VenuePage,
};

const REASONS: &str = "stray-quote extra-cell amount currency no-seats no-section no-row ambiguous-seats seat-columns seat-lines \
    seat-title repeated-seats seat-numbers seat-exists seat-count \
    code-length code-text code-shortened code-columns code-shape code-above-header code-count";

/// The counts of a list that has one line for each reason.
fn list_lines(read: u64, reasons: &[&str]) -> ListLinesView {
    let group = |(line, reason): (u64, &&str)| UnreadLines {
        reason: (*reason).to_owned(),
        count: 1,
        numbers: line.to_string(),
    };
    ListLinesView { total: read + reasons.len() as u64, read, unread: (1..).zip(reasons).map(group).collect() }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for (at, reason) in REASONS.split_whitespace().enumerate() {
        let sample = copy_sample(samples, "identity-gate", &format!("list-{reason}"));
        let text = if reason == "code-length" { "" } else { "Ann Byrne" };
        let forms = &mut sample.view::<IdentityPage>().forms;
        forms.list_error =
            Some(ListErrorView { line: 14, column: (at % 2 == 0).then_some(2), text: text.to_owned(), reason });
        forms.wrong.insert("codes".to_owned(), "codes");
    }
    for why in ["codes-twice", "codes-unreadable"] {
        copy_sample(samples, "identity-gate", &format!("list-{why}"))
            .view::<IdentityPage>()
            .forms
            .wrong
            .insert("file".to_owned(), why);
    }
    if let Topic::Gate { imported_count, .. } = add_variant(samples, "identity-gate", "imported").topic() {
        *imported_count = Some(8);
    }
    let forms = &mut copy_sample(samples, "settings-venue", "list-too-long").view::<VenuePage>().forms;
    forms.values.insert("access".to_owned(), "Step-free. ".repeat(100));
    forms.wrong.insert("access".to_owned(), "text");
    add_variant(samples, "organiser-live-early", "long-message").view::<Console>().is_message_rejected = true;

    let lines = list_lines(32, &["header", "sectionHeading", "remark", "totals", "refused"]);
    add_variant(samples, "plan-venue-wrong", "lines").venue_step().lines = Some(lines);
    add_variant(samples, "plan-venue-taken", "lines").venue_step().lines = Some(list_lines(32, &["header", "totals"]));

    let view = ConfirmCodes {
        show: show(),
        codes: (1..=8).map(|number| format!("FAN7K2M9X{number}")).collect(),
        lines: list_lines(8, &["title", "header", "duplicate", "hidden", "continuation", "blank"]),
        lacks_digits: true,
        unusual: Some(UnusualCode { line: 14, text: "FAN7K2M9".to_owned() }),
        reformatted_lines: "9, 10".to_owned(),
        struck_out_lines: "11".to_owned(),
        hidden_row_count: 1,
        hidden_columns: vec!["C".to_owned()],
        unread_sheets: vec!["Notes".to_owned()],
        hidden_sheets: vec!["Last year".to_owned()],
        is_for_all_dates: true,
    };
    copy_sample(samples, "identity-gate", "list-confirm").page = Box::new(view);
    copy_sample(samples, "problem-refused", "problem-too-large").page = Box::new(Problem::TooLarge { detail: None });
}
