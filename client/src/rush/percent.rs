//! A share of the buyers, as the command line gives it.

use std::fmt;
use std::str::FromStr;

/// A percentage from 0 to 100. The `%` sign is optional.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Percent(f64);

impl Percent {
    /// The percentage as a fraction from 0 to 1.
    pub(super) fn share(self) -> f64 {
        self.0 / 100.0
    }
}

impl FromStr for Percent {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let share: f64 = text.trim_end_matches('%').parse().map_err(|_| format!("{text:?} is not a share like 10%"))?;
        if (0.0..=100.0).contains(&share) { Ok(Self(share)) } else { Err("a share is from 0% to 100%".to_owned()) }
    }
}

impl fmt::Display for Percent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}%", self.0)
    }
}
