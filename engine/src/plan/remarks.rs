//! Interprets free-form seat remarks in imported files. Recognised remarks become flags. Each kind of unrecognised
//! remark becomes a question for the user, because a seat that is already taken must not be sold.

use super::keywords::{ColumnKind, is_null_value, parse_remark, parse_yes_no, words};
use super::problems::{PlanProblems, excerpt};
use crate::seat_map::{SEAT_BLOCKED, SEAT_COMPANION, SEAT_RESTRICTED_VIEW, SEAT_WHEELCHAIR};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;

/// The maximum number of questions per file. The last one covers all remaining remarks.
const QUESTIONS_MAX: usize = 40;
/// A column with more distinct values than this has them grouped into one question.
const DISTINCT_VALUES_MAX: usize = 12;
/// The maximum number of columns or JSON fields tracked separately.
const SOURCES_MAX: usize = 100;
/// The placeholder for omitted values.
const OTHERS: &str = "…";

/// How to treat the seats of a [`Question`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Answer {
    /// Block the seats.
    KeepBack,
    /// Sell as ordinary seats.
    Sell,
    /// Sell as wheelchair spaces.
    Wheelchair,
    /// Sell as companion seats.
    Companion,
    /// Sell as restricted-view seats.
    RestrictedView,
}

/// Answers by the number of the question, from 1. The same file always has the same questions.
pub type Answers = BTreeMap<usize, Answer>;

impl Answer {
    const ALL: [(Self, &'static str, u8); 5] = [
        (Self::KeepBack, "keepBack", SEAT_BLOCKED),
        (Self::Sell, "sell", 0),
        (Self::Wheelchair, "wheelchair", SEAT_WHEELCHAIR),
        (Self::Companion, "companion", SEAT_COMPANION),
        (Self::RestrictedView, "restrictedView", SEAT_RESTRICTED_VIEW),
    ];

    /// Its name.
    pub fn as_str(self) -> &'static str {
        Self::ALL[self as usize].1
    }

    /// Parses an answer name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|(_, known, _)| *known == name).map(|(answer, ..)| answer)
    }

    /// Reads answers like `1:sell,2:wheelchair`.
    pub fn list(text: &str) -> Result<Answers, String> {
        let one = |text: &str| text.split_once(':').and_then(|(at, name)| Some((at.parse().ok()?, Self::named(name)?)));
        let names = Self::ALL.map(|(_, name, _)| name).join(", ");
        let wrong = |text| format!("{:?} is not the number of a question, a colon, and one of {names}", excerpt(text));
        text.split_terminator(',').map(|text| one(text.trim()).ok_or_else(|| wrong(text))).collect()
    }
}

/// An unrecognised seat remark for the user to resolve.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Question {
    /// The column title or JSON field name.
    pub source: String,
    /// The remark, or the first few if there are many distinct values.
    pub text: String,
    /// The number of affected seats.
    pub count: usize,
    /// The affected seats, by row: `Stalls A 1–12, 15`.
    pub seats: Vec<String>,
    /// The answer applied. The default is to block the seats, unless the column has the same value for every seat or a
    /// different value for each.
    pub answer: Answer,
}

/// Seats by their positions in the file.
type Seats = Vec<Range<usize>>;

struct RemarkColumn {
    title: String,
    sense: ColumnKind,
    values: BTreeMap<String, Seats>,
    last: Range<usize>,
}

struct UnresolvedRemark {
    source: String,
    text: String,
    seats: Seats,
    default_answer: Answer,
}

/// Collects the seat remarks of a file.
#[derive(Default)]
pub struct Remarks {
    sources: Vec<RemarkColumn>,
}

impl Remarks {
    /// Records a column's or JSON field's value for these seats.
    pub fn note(&mut self, title: &str, text: &str, seats: Range<usize>) {
        self.add(title, ColumnKind::of, text, seats);
    }

    /// Records a remark found in an unexpected position.
    pub fn note_aside(&mut self, title: &str, text: &str, seats: Range<usize>) {
        self.add(title, |_| ColumnKind::Notes, text, seats);
    }

    /// Records the seats' section, row or category name, which may contain a remark: “Wheelchair”, “Balcony (closed)”.
    pub fn note_name(&mut self, title: &str, text: &str, seats: Range<usize>) {
        self.add(title, |_| ColumnKind::Names, text, seats);
    }

    fn add(&mut self, title: &str, classify: fn(&str) -> ColumnKind, text: &str, seats: Range<usize>) {
        if is_null_value(text) || seats.is_empty() {
            return;
        }
        // Two columns may have the same title.
        let is_it = |source: &RemarkColumn| source.title == title && source.last != seats;
        let at = self.sources.iter().position(is_it).unwrap_or(self.sources.len()).min(SOURCES_MAX);
        let (title, text) = if at == SOURCES_MAX { (OTHERS, OTHERS) } else { (title, text) };
        if at == self.sources.len() {
            let classify = if at == SOURCES_MAX { ColumnKind::Notes } else { classify(title) };
            self.sources.push(RemarkColumn {
                title: title.to_owned(),
                sense: classify,
                values: BTreeMap::new(),
                last: 0..0,
            });
        }
        let source = &mut self.sources[at];
        if std::mem::replace(&mut source.last, seats.clone()) != seats {
            source.values.entry(text.to_owned()).or_default().push(seats);
        }
    }

    /// Returns the flags of all `count` seats, and the questions. `name` returns a seat's section, row and number. Each
    /// unanswered question also produces a warning.
    pub fn finish<'a>(
        self,
        count: usize,
        name: impl Fn(usize) -> [&'a str; 3],
        answers: &Answers,
        warnings: &mut PlanProblems,
    ) -> (Vec<u8>, Vec<Question>) {
        let mut flags = vec![0; count];
        let mut unresolved: Vec<UnresolvedRemark> =
            self.sources.into_iter().flat_map(|source| source.read(&mut flags)).collect();
        // Skip questions about seats that are blocked anyway.
        unresolved.retain(|doubt| seat_indexes(&doubt.seats).any(|seat| flags[seat] & SEAT_BLOCKED == 0));
        if unresolved.len() > QUESTIONS_MAX {
            let seats = unresolved.drain(QUESTIONS_MAX - 1..).flat_map(|doubt| doubt.seats).collect();
            unresolved.push(UnresolvedRemark {
                source: OTHERS.into(),
                text: OTHERS.into(),
                seats,
                default_answer: Answer::KeepBack,
            });
        }
        let mut questions = Vec::new();
        for (UnresolvedRemark { source, text, seats, default_answer: usual }, number) in unresolved.into_iter().zip(1..)
        {
            let answer = answers.get(&number).copied().unwrap_or(usual);
            let mut seats: Vec<usize> = seat_indexes(&seats).collect();
            seats.sort_unstable();
            seats.dedup();
            seats.iter().for_each(|&seat| flags[seat] |= Answer::ALL[answer as usize].2);
            let count = seats.len();
            let seats = format_by_row(seats.into_iter().map(&name).collect());
            if !answers.contains_key(&number) {
                let fate = if answer == Answer::Sell { "on sale" } else { "blocked" };
                let more = if seats.len() > 3 { "; …" } else { "" };
                let some = excerpt(&seats[..seats.len().min(3)].join("; "));
                let message = format!("“{text}” under “{source}” is not understood; {fate}: {some}{more}");
                warnings.push("questions".into(), format!("question {number}"), message);
            }
            questions.push(Question { source, text, count, seats, answer });
        }
        (flags, questions)
    }
}

fn seat_indexes(seats: &Seats) -> impl Iterator<Item = usize> {
    seats.iter().cloned().flatten()
}

impl RemarkColumn {
    /// The flags that a value stands for, and whether it is understood.
    fn interpret_value(&self, text: &str) -> (u8, bool) {
        match (self.sense, parse_yes_no(text)) {
            (ColumnKind::Mark(_), Some(false)) => (0, true),
            (ColumnKind::Mark(flag), is_yes) => {
                (flag, is_yes.is_some() || flag == SEAT_BLOCKED || parse_remark(text) == (flag, true))
            }
            // An “x” is ambiguous: it may mean either available or crossed out.
            (ColumnKind::ForSale, _) if text.eq_ignore_ascii_case("x") => (0, false),
            (ColumnKind::ForSale, Some(is_yes)) => (if is_yes { 0 } else { SEAT_BLOCKED }, true),
            (ColumnKind::Names, _) => match parse_remark(text) {
                // “Reserved” is also what some venues call numbered seats, and a row may be called HC.
                (flags, _) if flags == 0 || text.len() <= 2 => (0, true),
                (flags, true) if flags & SEAT_BLOCKED == 0 => (flags, true),
                _ => (0, false),
            },
            _ => parse_remark(text),
        }
    }

    /// Sets the flags of recognised remarks and returns the unrecognised ones.
    fn read(mut self, flags: &mut [u8]) -> Vec<UnresolvedRemark> {
        let mut is_silent = vec![true; flags.len()];
        let mut kinds = BTreeMap::<_, (String, Seats)>::new();
        let mut has_ordinary = false;
        let mut has_marks = false;
        for (text, seats) in std::mem::take(&mut self.values) {
            let (flag, is_understood) = self.interpret_value(&text);
            seat_indexes(&seats).for_each(|seat| {
                flags[seat] |= flag;
                is_silent[seat] = false;
            });
            has_ordinary |=
                is_understood && flag == 0 || parse_yes_no(&text) == Some(true) && self.sense == ColumnKind::ForSale;
            has_marks |= flag != 0;
            if !is_understood {
                let kind = Some(words(&text).concat()).filter(|kind| kind.len() > 2).unwrap_or_else(|| text.clone());
                kinds.entry(kind).or_insert_with(|| (excerpt(&text), Vec::new())).1.extend(seats);
            }
        }
        let mut kinds: Vec<(String, Seats)> = kinds.into_values().collect();
        kinds.sort_by_key(|(_, seats)| seats[0].start);
        if kinds.len() > DISTINCT_VALUES_MAX {
            // In a column of ticket numbers, 0 may mean no ticket.
            let commonest = (0..kinds.len()).max_by_key(|&at| kinds[at].1.len()).filter(|&at| kinds[at].1.len() > 1);
            let is_blank =
                |(text, _): &(String, Seats)| parse_yes_no(text) == Some(false) && !kinds.iter().any(|it| it.0 == "1");
            let apart = kinds.iter().position(is_blank).or(commonest).map(|at| kinds.remove(at));
            let text = format!("{}, {}, {OTHERS}", kinds[0].0, kinds[1].0);
            kinds =
                [(text, kinds.into_iter().flat_map(|(_, seats)| seats).collect())].into_iter().chain(apart).collect();
        }
        let silent: Seats = (0..flags.len()).filter(|&seat| is_silent[seat]).map(|seat| seat..seat + 1).collect();
        let is_of_all =
            self.sense == ColumnKind::Unknown && kinds.len() == 1 && silent.is_empty() && !has_ordinary && !has_marks;
        if self.sense == ColumnKind::ForSale && has_ordinary && !silent.is_empty() {
            kinds.push(("–".to_owned(), silent));
        }
        let usual = if is_of_all { Answer::Sell } else { Answer::KeepBack };
        kinds
            .into_iter()
            .map(|(text, seats)| UnresolvedRemark { source: excerpt(&self.title), text, seats, default_answer: usual })
            .collect()
    }
}

/// Formats seats by row, with consecutive numbers as ranges.
fn format_by_row(seats: Vec<[&str; 3]>) -> Vec<String> {
    let number = |seat: &[&str; 3]| seat[2].parse::<u32>().ok().map(u64::from);
    let write = |row: &[[&str; 3]]| {
        let mut line = format!("{} {}", row[0][0], row[0][1]).trim_end().to_owned();
        let runs = row.chunk_by(|one, next| number(one).is_some_and(|one| Some(one + 1) == number(next)));
        for (at, run) in runs.enumerate() {
            // Writing to a string cannot fail.
            let _ = write!(line, "{} {}", if at == 0 { "" } else { "," }, run[0][2]);
            if let [_, .., last] = run {
                let _ = write!(line, "–{}", last[2]);
            }
        }
        line.trim_end().to_owned()
    };
    seats.chunk_by(|one, next| one[..2] == next[..2]).map(write).collect()
}
