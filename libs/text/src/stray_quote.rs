//! Detects quotation marks that would turn the lines below them into the text of one cell.

use std::fmt;

/// A quotation mark that begins a cell, but is not meant to quote it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StrayQuote {
    /// The line of the mark, counted from 1.
    pub line: usize,
    /// The line of another stray mark that ends the quotation. `None` if it is still open at the end of the file.
    pub closed_in: Option<usize>,
}

impl fmt::Display for StrayQuote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = self.line;
        match self.closed_in {
            None => write!(f, "line {line}: a quotation mark is never closed: remove it, or add the closing one"),
            Some(last) => write!(
                f,
                "line {line}: a quotation mark joins the lines up to line {last} into one cell: remove the mark, or the cell's line breaks"
            ),
        }
    }
}

impl std::error::Error for StrayQuote {}

/// A record as the file has it.
pub(crate) struct RawRecord<'a> {
    pub(crate) text: &'a str,
    pub(crate) line: usize,
    pub(crate) delimiter: char,
    /// The numbers of cells in this record and in the one before it. The table's rows probably have one of them.
    pub(crate) widths: [usize; 2],
}

impl RawRecord<'_> {
    /// The `csv` crate accepts any quoting, and does not report how a quotation ended.
    pub(crate) fn check_quotes(&self) -> Result<(), StrayQuote> {
        let mut rest = self.text;
        let mut line = self.line;
        let mut joining = None;
        loop {
            if let Some(quoted) = rest.strip_prefix('"') {
                let end = closing_quote(quoted).ok_or(StrayQuote { line, closed_in: None })?;
                let last = line + quoted[..end].matches('\n').count();
                rest = &quoted[end + 1..];
                if last > line {
                    let stray = StrayQuote { line, closed_in: Some(last) };
                    // A mark with text behind it begins another cell, and was not meant to end this one.
                    if !rest.split(self.delimiter).next().unwrap_or_default().trim().is_empty() {
                        return Err(stray);
                    }
                    joining = joining.or(Some(stray));
                }
                line = last;
            }
            let Some((_, next)) = rest.split_once(self.delimiter) else { break };
            rest = next;
        }
        match joining {
            Some(stray) if self.looks_like_rows() => Err(stray),
            _ => Ok(()),
        }
    }

    /// Whether its lines would be rows of the table without the quotation marks. This is the only sign of two stray
    /// marks that happen to be valid CSV, such as ditto marks.
    fn looks_like_rows(&self) -> bool {
        // A comma before a space is punctuation, as in an address, unless the file separates its cells in that way.
        let is_spaced = self.text.split_once(self.delimiter).is_some_and(|(_, rest)| rest.starts_with(' '));
        let width =
            |line: &str| 1 + line.split(self.delimiter).skip(1).filter(|it| is_spaced || !it.starts_with(' ')).count();
        let widths = || self.text.lines().filter(|line| !line.is_empty()).map(width);
        let fits = |width: usize| widths().filter(|other| *other == width).count() * 3 > widths().count() * 2;
        self.widths.into_iter().any(|width| width > 1 && fits(width))
    }
}

/// The index of the first quotation mark that is not doubled.
fn closing_quote(text: &str) -> Option<usize> {
    let mut from = 0;
    loop {
        let at = from + text[from..].find('"')?;
        if !text[at + 1..].starts_with('"') {
            return Some(at);
        }
        from = at + 2;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_of_two_lines_is_no_pair_of_rows() {
        let check = |text| RawRecord { text, line: 2, delimiter: ',', widths: [2, 2] }.check_quotes();
        assert_eq!(check("SPRING-70,\"2 Main Street\nLondon, UK\""), Ok(()));
        assert_eq!(check("SPRING-70,\"\nSPRING-71,\""), Err(StrayQuote { line: 2, closed_in: Some(3) }));
    }
}
