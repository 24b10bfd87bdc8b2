//! Warns where a seat list is read differently from what its file shows.

use crate::columns::Columns;
use crate::line::{Appearance, COLUMNS_MAX, Line};
use crate::line_counts::{LineCounts, LineSet, SkipReason};

/// The number of sheets that a warning names.
const NAMED_MAX: usize = 10;

/// The lines whose cells are not all read as they appear.
#[derive(Default)]
pub(crate) struct Differences {
    formatted: LineSet,
    struck_out: LineSet,
    too_wide: LineSet,
}

impl Differences {
    pub(crate) fn record(&mut self, line: &Line, columns: &Columns) {
        let is_read = |at: usize| {
            columns.titled(at).is_some_and(|it| it.field.is_some())
                || columns.reduced_price_columns().any(|it| it.at == at)
        };
        if line.appearances.iter().any(|&(at, appearance)| appearance == Appearance::Different && is_read(at)) {
            self.formatted.push(line.number);
        }
        if line.appearances.iter().any(|(_, appearance)| *appearance == Appearance::StruckOut) {
            self.struck_out.push(line.number);
        }
        if line.has_more_columns {
            self.too_wide.push(line.number);
        }
    }

    pub(crate) fn warnings(&self, counts: &LineCounts) -> Vec<String> {
        let too_wide = format!("only the first {COLUMNS_MAX} columns are read, but these lines have more");
        let all = [
            (
                "the lines with these numbers are hidden or filtered out, and are not read",
                counts.skipped.get(&SkipReason::Hidden),
            ),
            ("a number format shows another value than the one that is read, in these lines", Some(&self.formatted)),
            ("struck-out text is read like any other, in these lines", Some(&self.struck_out)),
            (&too_wide, Some(&self.too_wide)),
        ];
        let message =
            |(text, lines): (&str, Option<&LineSet>)| Some(format!("{text}: {}", lines.filter(|it| !it.is_empty())?));
        all.into_iter().filter_map(message).collect()
    }
}

/// The first few names of sheets, in quotation marks.
pub(crate) fn quoted(names: &[String]) -> String {
    let mut quoted: Vec<String> = names.iter().take(NAMED_MAX).map(|name| format!("“{name}”")).collect();
    if names.len() > NAMED_MAX {
        quoted.push(format!("… (+{})", names.len() - NAMED_MAX));
    }
    quoted.join(", ")
}
