//! The resume cursor of event feeds.

use std::fmt;
use std::str::FromStr;
use vestibule_engine::Sequence;

/// The last event that a client has seen: `{history}-{sequence}`, or the sequence alone.
///
/// A restored cluster continues from its backup's sequence numbers, so one number can refer to different events before
/// and after the restore. The history id distinguishes them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Since {
    /// The history id. `None` if the client sent only a sequence number.
    history: Option<u64>,
    /// The event's sequence number.
    pub sequence: Sequence,
}

impl Since {
    /// Creates a cursor from a history id and a sequence number.
    pub fn new(history: u64, sequence: Sequence) -> Self {
        Self { history: Some(history), sequence }
    }

    /// Whether the cursor is valid in `history`. A cursor without a history id is always valid. A cursor with the
    /// history id 0 (unknown) is never valid.
    pub fn is_of(&self, history: u64) -> bool {
        self.history.is_none_or(|named| named == history && history != 0)
    }
}

/// Formats a history id as hex, because JavaScript numbers cannot hold 64 bits.
pub fn history_name(history: u64) -> String {
    format!("{history:016x}")
}

impl fmt::Display for Since {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.history {
            Some(history) => write!(f, "{}-{}", history_name(history), self.sequence),
            None => write!(f, "{}", self.sequence),
        }
    }
}

impl FromStr for Since {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (history, sequence) = match text.split_once('-') {
            Some((name, sequence)) if name.len() == 16 && name.bytes().all(|digit| digit.is_ascii_hexdigit()) => {
                (Some(u64::from_str_radix(name, 16).map_err(drop)?), sequence)
            }
            Some(_) => return Err(()),
            None => (None, text),
        };
        Ok(Self { history, sequence: sequence.parse().map_err(drop)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cursor_round_trips() {
        let last = Since::new(0x9f2c, 5_012);
        assert_eq!(last.to_string(), "0000000000009f2c-5012");
        assert_eq!("0000000000009f2c-5012".parse(), Ok(last));
        assert_eq!("5012".parse(), Ok(Since { history: None, sequence: 5_012 }));
        for nonsense in ["", "-", "-5", "9f2c-5012", "0000000000009f2c-", "000000000000zf2c-1", "0000000000009f2c-1-2"]
        {
            assert_eq!(nonsense.parse::<Since>(), Err(()), "{nonsense:?}");
        }
    }

    #[test]
    fn cursor_matches_only_its_history() {
        assert!(Since::new(7, 1).is_of(7));
        assert!(!Since::new(7, 1).is_of(8));
        assert!(!Since::new(0, 1).is_of(0), "an unnamed history matches no history");
        let bare: Since = "1".parse().expect("a number");
        assert!(bare.is_of(0) && bare.is_of(7));
    }
}
