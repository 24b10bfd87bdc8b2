//! What became of the lines of a seat list or a list of access codes.

use vestibule_api::bodies::preview::{LineNumbers, ListLines, SkippedListLines};
use vestibule_seatlist::{LineCounts, LineSet};

/// The counts as the API returns them and a draft stores them.
pub(crate) fn list_lines(counts: &LineCounts) -> ListLines {
    let skipped = counts.skipped.iter().map(|(reason, lines)| SkippedListLines {
        reason: reason.as_str().to_owned(),
        count: lines.count,
        first: lines.first.clone(),
    });
    ListLines {
        total: counts.total,
        read: counts.read,
        skipped: skipped.collect(),
        refused: line_numbers(&counts.refused),
    }
}

pub(crate) fn line_numbers(lines: &LineSet) -> LineNumbers {
    LineNumbers { count: lines.count, first: lines.first.clone() }
}
