//! Errors and warnings of a plan import, with their locations.

use std::fmt;

/// How many problems of a plan are listed; the others are counted.
pub const PROBLEMS_MAX: usize = 100;
/// The maximum number of listed problems with the same message, which leaves room for different problems.
const SAME_MESSAGE_MAX: usize = 10;

/// An error or warning about a plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanProblem {
    /// The JSON path, like `zones[2].rows[0].seats[14].category`, or `plan` for the whole file.
    pub path: String,
    /// The readable location, like `zone 3 (Balcony), row 1 (A), seat 15`.
    pub place: String,
    /// A description of the problem.
    pub message: String,
}

impl fmt::Display for PlanProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.place, self.message)
    }
}

/// The first hundred problems of a plan in file order, and a count of the rest.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PlanProblems {
    /// The listed problems, at most [`PROBLEMS_MAX`], and no more than ten with the same message.
    pub named: Vec<PlanProblem>,
    /// The number of problems not listed.
    pub more: usize,
}

impl PlanProblems {
    /// Whether there are no problems.
    pub fn is_empty(&self) -> bool {
        self.named.is_empty()
    }

    /// Appends a problem, or only counts it if a limit is reached.
    pub fn push(&mut self, path: String, place: String, message: String) {
        let alike = self.named.iter().filter(|problem| problem.message == message).count();
        if self.named.len() < PROBLEMS_MAX && alike < SAME_MESSAGE_MAX {
            self.named.push(PlanProblem { path, place, message });
        } else {
            self.more += 1;
        }
    }
}

impl fmt::Display for PlanProblems {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines: Vec<String> = self.named.iter().map(PlanProblem::to_string).collect();
        f.write_str(&lines.join("\n"))?;
        if self.more > 0 { write!(f, "\nand {} more", self.more) } else { Ok(()) }
    }
}

impl std::error::Error for PlanProblems {}

/// Truncates a text, so that an error message never quotes megabytes of input.
pub(super) fn excerpt(text: &str) -> String {
    text.chars().take(100).collect()
}
