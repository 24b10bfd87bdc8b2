//! Accounts for every line of an imported list.

use crate::line::Line;
use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

/// The number of lines that a [`LineSet`] names.
const NAMED_MAX: usize = 10;

/// What became of a file's lines. The read, skipped and refused lines add up to the total.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LineCounts {
    /// The lines of a text file, or the rows of a sheet up to the last one with a value.
    pub total: u64,
    /// The number of lines that gave seats or codes.
    pub read: u64,
    /// The lines that were left out, by reason.
    pub skipped: BTreeMap<SkipReason, LineSet>,
    /// The lines with an error.
    pub refused: LineSet,
    /// The last line that the reader has passed.
    passed: u64,
}

/// Why a line gave no seats or codes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SkipReason {
    /// It is above the header.
    Title,
    /// It is the header, or repeats it.
    Header,
    /// It names the section of the seats below it.
    SectionHeading,
    /// It has only a text, and no seats follow it.
    Remark,
    /// It sums up other lines.
    Totals,
    /// It repeats an earlier code.
    Duplicate,
    /// The sheet does not show it.
    Hidden,
    /// It continues a quoted cell of the line above.
    Continuation,
    /// It has no text.
    Blank,
}

/// Any number of lines, of which the first few are known.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LineSet {
    /// The number of lines.
    pub count: u64,
    /// The numbers of the first ten.
    pub first: Vec<u64>,
}

impl SkipReason {
    /// Its name in the API and in the keys of texts.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Title => "title",
            Self::Header => "header",
            Self::SectionHeading => "sectionHeading",
            Self::Remark => "remark",
            Self::Totals => "totals",
            Self::Duplicate => "duplicate",
            Self::Hidden => "hidden",
            Self::Continuation => "continuation",
            Self::Blank => "blank",
        }
    }
}

impl LineCounts {
    pub(crate) fn new(total: u64) -> Self {
        Self { total, ..Self::default() }
    }

    /// Counts a line as skipped.
    pub fn skip(&mut self, reason: SkipReason, line: u64) {
        self.skipped.entry(reason).or_default().push(line);
    }

    /// The number of lines that were skipped for any reason.
    pub fn skipped_count(&self) -> u64 {
        self.skipped.values().map(|lines| lines.count).sum()
    }

    /// Counts the lines that readers do not yield: the empty ones before this line, and those that continue it. The
    /// caller counts the line itself.
    pub(crate) fn pass(&mut self, line: &Line) {
        self.skip_all(SkipReason::Blank, self.passed + 1..line.number);
        self.passed = line.number + line.line_breaks;
        self.skip_all(SkipReason::Continuation, line.number + 1..self.passed + 1);
    }

    /// Counts the empty lines at the end of the file.
    pub(crate) fn pass_end(&mut self) {
        self.skip_all(SkipReason::Blank, self.passed + 1..self.total + 1);
        self.passed = self.total;
    }

    fn skip_all(&mut self, reason: SkipReason, lines: Range<u64>) {
        if !lines.is_empty() {
            let set = self.skipped.entry(reason).or_default();
            set.count += lines.end - lines.start;
            set.first.extend(lines.take(NAMED_MAX - set.first.len()));
        }
    }
}

impl LineSet {
    /// Adds a line.
    pub fn push(&mut self, line: u64) {
        self.count += 1;
        if self.first.len() < NAMED_MAX {
            self.first.push(line);
        }
    }

    /// Whether it has no line.
    pub fn is_empty(&self) -> bool {
        self.count == 0
    }
}

/// Writes `3, 4, 9`, with an ellipsis if there are more.
impl fmt::Display for LineSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.first.iter().map(u64::to_string).collect::<Vec<_>>().join(", "))?;
        if self.count > self.first.len() as u64 { f.write_str(", …") } else { Ok(()) }
    }
}

/// Writes `5 lines: 3 read, 2 skipped, 0 refused`, and a line for each reason.
impl fmt::Display for LineCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { total, read, refused, .. } = self;
        write!(f, "{total} lines: {read} read, {} skipped, {} refused", self.skipped_count(), refused.count)?;
        self.skipped.iter().try_for_each(|(reason, lines)| write!(f, "\n  {}: {lines}", reason.as_str()))
    }
}
