//! Reads access codes that were pasted or uploaded. Only hashes are stored, so nobody would notice a misread list before
//! the sale. Anything unclear is therefore refused, and the organiser confirms the rest.

use super::entry_gate::has_valid_length;
use crate::common::list_error::ListError;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{CODES_AT_ONCE_MAX, fold_code};
use vestibule_seatlist::{Appearance, LineCounts, LineSet, SkipReason, Table, TableError, TableRow, UnreadParts};

/// The number of rows searched for the header.
const HEADER_SEARCH_ROWS: usize = 50;
/// The longest group of a code that is printed with spaces, such as `K7QM 2XPD 9RTW`.
const GROUP_LEN_MAX: usize = 5;
/// The maximum number of digits of a list's or member's number beside a code.
const LIST_NUMBER_LEN_MAX: usize = 6;
/// The title of the column with the codes ends with one of these words.
const TITLE_ENDINGS: [&str; 9] =
    ["CODE", "CODES", "VOUCHER", "VOUCHERS", "COUPON", "GUTSCHEIN", "GUTSCHEINE", "PASSWORD", "PASSWORT"];
/// The words that may come before such an ending. A code such as `SECRETCODE` is no title.
const TITLE_BEGINNINGS: [&str; 15] = [
    "",
    "ACCESS",
    "VOUCHER",
    "INVITATION",
    "INVITE",
    "PRESALE",
    "PROMO",
    "COUPON",
    "DISCOUNT",
    "GUTSCHEIN",
    "ZUGANGS",
    "EINLADUNGS",
    "AKTIONS",
    "RABATT",
    "VORVERKAUFS",
];

/// The codes of a list, and what the organiser should know before importing them.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct CodeList {
    /// The distinct codes, in the order of the list.
    pub(crate) codes: Vec<String>,
    pub(crate) lines: LineCounts,
    /// The first code whose length differs from that of most others.
    pub(crate) unusual: Option<ListedCode>,
    /// The lines whose code the sheet shows in another format.
    pub(crate) reformatted: LineSet,
    pub(crate) struck_out: LineSet,
    pub(crate) unread: UnreadParts,
}

impl CodeList {
    /// A list without any digit may be a list of names.
    pub(crate) fn lacks_digits(&self) -> bool {
        !self.codes.iter().any(|code| code.contains(char::is_numeric))
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ListedCode {
    pub(crate) line: u64,
    column: Option<usize>,
    pub(crate) text: String,
    appearances: Vec<Appearance>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum CodeListError {
    /// The file is no table. The reason is in English.
    Unreadable(String),
    Empty,
    Line(ListError),
}

impl From<ListError> for CodeListError {
    fn from(error: ListError) -> Self {
        Self::Line(error)
    }
}

/// Reads pasted text, or a CSV or XLSX file.
pub(crate) fn parse_code_list(file: &[u8]) -> Result<CodeList, CodeListError> {
    // Any row beyond these is preceded by more codes than can be imported.
    let rows_max = HEADER_SEARCH_ROWS + CODES_AT_ONCE_MAX + 1;
    let table = Table::read_titled(file, rows_max, is_title).map_err(|error| match error {
        TableError::StrayQuote(quote) => ListError::stray_quote(quote, file).into(),
        TableError::Unreadable(reason) => CodeListError::Unreadable(reason),
    })?;
    let header = find_header(&table.rows);
    let listed = match header {
        Some(at) => codes_below_header(&table.rows, at)?,
        None => table.rows.iter().map(only_code).collect::<Result<_, _>>()?,
    };
    if listed.is_empty() {
        return Err(CodeListError::Empty);
    }
    if let Some(code) = listed.get(CODES_AT_ONCE_MAX) {
        return Err(code.error("code-count").into());
    }
    if let Some(code) = find_other_shape(&listed) {
        return Err(code.error("code-shape").into());
    }
    let mut list = CodeList {
        codes: Vec::new(),
        lines: table.lines,
        unusual: find_unusual_length(&listed).cloned(),
        reformatted: LineSet::default(),
        struck_out: LineSet::default(),
        unread: table.unread,
    };
    if let Some(at) = header {
        table.rows[..at].iter().for_each(|row| list.lines.skip(SkipReason::Title, row.line));
        list.lines.skip(SkipReason::Header, table.rows[at].line);
    }
    let mut seen = BTreeSet::new();
    for code in listed {
        for appearance in &code.appearances {
            match appearance {
                Appearance::Decorated | Appearance::Different => list.reformatted.push(code.line),
                Appearance::StruckOut => list.struck_out.push(code.line),
            }
        }
        if seen.insert(String::from_iter(fold_code(&code.text))) {
            list.lines.read += 1;
            list.codes.push(code.text);
        } else {
            list.lines.skip(SkipReason::Duplicate, code.line);
        }
    }
    Ok(list)
}

/// The index of the header. A lone “Presale codes” above another header is the list's title.
fn find_header(rows: &[TableRow]) -> Option<usize> {
    let candidates = rows.iter().enumerate().take(HEADER_SEARCH_ROWS);
    let mut titled = candidates.filter(|(_, row)| row.cells.iter().any(|cell| is_title(cell)));
    let (first, row) = titled.next()?;
    match titled.next() {
        Some((second, _)) if row.cells.len() == 1 => Some(second),
        _ => Some(first),
    }
}

fn codes_below_header(rows: &[TableRow], at: usize) -> Result<Vec<ListedCode>, ListError> {
    let header = &rows[at];
    let mut titled = (0..header.cells.len()).filter(|&column| is_title(header.cell(column)));
    let column = titled.next().expect("the header was found by its title");
    if let Some(second) = titled.next() {
        return Err(ListedCode::at(header, second).error("code-columns"));
    }
    let mut above = rows[..at].iter().filter_map(|row| ListedCode::at(row, column).checked().ok());
    if let Some(code) = above.find(|code| has_digit(&code.text)) {
        return Err(code.error("code-above-header"));
    }
    let read = |row: &TableRow| {
        if row.cells.len() > header.cells.len() {
            return Err(ListedCode::at(row, row.cells.len() - 1).error("extra-cell"));
        }
        ListedCode::at(row, column).checked()
    };
    rows[at + 1..].iter().map(read).collect()
}

/// The code in a row of a list without a header. Other cells may hold only an email address or a short number.
fn only_code(row: &TableRow) -> Result<ListedCode, ListError> {
    let filled: Vec<usize> = (0..row.cells.len()).filter(|&column| !row.cell(column).is_empty()).collect();
    if let [column] = filled[..] {
        return ListedCode::at(row, column).checked();
    }
    let is_other = |cell: &str| cell.contains('@') || is_list_number(cell);
    let candidates: Vec<usize> = filled.into_iter().filter(|&column| !is_other(row.cell(column))).collect();
    match candidates[..] {
        // Without a digit, the cell may be a name, and the number or address beside it the code.
        [column] if has_digit(row.cell(column)) => ListedCode::at(row, column).checked(),
        _ => Err(ListedCode::at(row, candidates.last().copied().unwrap_or_default()).error("code-columns")),
    }
}

impl ListedCode {
    fn at(row: &TableRow, column: usize) -> Self {
        let has_columns = column > 0 || row.cells.len() > 1;
        let appearances = row.appearances.iter().filter(|(at, _)| *at == column).map(|(_, it)| *it).collect();
        Self {
            line: row.line,
            column: has_columns.then_some(column + 1),
            text: row.cell(column).to_owned(),
            appearances,
        }
    }

    fn error(&self, reason: &'static str) -> ListError {
        ListError::new(self.line, self.column, &self.text, reason)
    }

    /// Refuses a cell that is not exactly one code.
    fn checked(self) -> Result<Self, ListError> {
        let text = self.text.as_str();
        // A spreadsheet shows a long number as `1.23457E+11`.
        if text.contains("E+") {
            return Err(self.error("code-shortened"));
        }
        let is_foreign = |letter: char| letter.is_control() || matches!(letter, ';' | ',' | '|' | '"' | '\u{fffd}');
        if text.contains(is_foreign) || has_several_words(text) || starts_with_list_number(text) || is_title(text) {
            return Err(self.error("code-text"));
        }
        if !has_valid_length(text) {
            return Err(self.error("code-length"));
        }
        Ok(self)
    }

    /// The length without spaces and dashes.
    fn folded_len(&self) -> usize {
        fold_code(&self.text).count()
    }
}

/// The first email address among other codes, or the first word that differs from codes with digits in length or case.
/// Random codes may lack digits by chance, so that alone is no difference.
fn find_other_shape(codes: &[ListedCode]) -> Option<&ListedCode> {
    let is_address = |code: &ListedCode| code.text.contains('@') && code.text.contains('.');
    let has_lower_case = |code: &ListedCode| code.text.contains(char::is_lowercase);
    let are_addresses = codes.iter().filter(|code| is_address(code)).count() * 2 > codes.len();
    if are_addresses {
        return codes.iter().find(|code| !is_address(code));
    }
    let with_digits: Vec<&ListedCode> = codes.iter().filter(|code| has_digit(&code.text)).collect();
    let have_digits = with_digits.len() * 2 >= codes.len();
    let have_lower_case = with_digits.iter().copied().any(has_lower_case);
    let lengths: BTreeSet<usize> = with_digits.iter().map(|code| code.folded_len()).collect();
    let is_word = |code: &ListedCode| {
        !has_digit(&code.text) && (!lengths.contains(&code.folded_len()) || has_lower_case(code) && !have_lower_case)
    };
    codes.iter().find(|code| is_address(code) || have_digits && is_word(code))
}

/// The first code with another length than most codes have. It may have lost characters, such as leading zeros.
fn find_unusual_length(codes: &[ListedCode]) -> Option<&ListedCode> {
    let mut counts = BTreeMap::<usize, usize>::new();
    for code in codes {
        *counts.entry(code.folded_len()).or_default() += 1;
    }
    let (usual, _) = counts.into_iter().find(|(_, count)| count * 2 > codes.len())?;
    codes.iter().find(|code| code.folded_len() != usual)
}

fn has_digit(text: &str) -> bool {
    text.contains(|letter: char| letter.is_ascii_digit())
}

fn is_list_number(text: &str) -> bool {
    (1..=LIST_NUMBER_LEN_MAX).contains(&text.len()) && text.bytes().all(|digit| digit.is_ascii_digit())
}

/// Whether the text begins like `1.CODE` or `1)CODE`.
fn starts_with_list_number(text: &str) -> bool {
    text.split_once(['.', ')']).is_some_and(|(number, rest)| is_list_number(number) && !rest.contains('.'))
}

/// Whether the text has spaces, other than between a code's equal groups.
fn has_several_words(text: &str) -> bool {
    let lengths: Vec<usize> = text.split(' ').map(|word| word.chars().count()).collect();
    let [first, middle @ .., last] = &lengths[..] else { return false };
    let are_groups = *first <= GROUP_LEN_MAX && middle.iter().all(|len| len == first) && last <= first;
    !are_groups || text.contains(char::is_lowercase)
}

fn is_title(cell: &str) -> bool {
    let folded: String = fold_code(cell).filter(|it| it.is_alphanumeric()).collect();
    TITLE_ENDINGS.iter().filter_map(|end| folded.strip_suffix(end)).any(|start| TITLE_BEGINNINGS.contains(&start))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> CodeList {
        parse_code_list(text.as_bytes()).unwrap()
    }

    #[track_caller]
    fn assert_refused(text: &str, line: u64, column: Option<usize>, cell: &str, reason: &'static str) {
        assert_eq!(parse_code_list(text.as_bytes()), Err(ListError::new(line, column, cell, reason).into()));
    }

    #[test]
    fn spreadsheet_columns_are_read() {
        for text in [
            "Voucher code\r\nSPRING-71\r\n\r\nSPRING-72",
            "SPRING-71\ta@b.example\nSPRING-72\tc@b.example",
            "1,SPRING-71\n2,SPRING-72",
            "\u{feff}\"Postcode\";\"Zugangscode\"\n\"AB1; 2CD\";\"SPRING-71\"\n;SPRING-72\n;",
        ] {
            assert_eq!(parse(text).codes, ["SPRING-71", "SPRING-72"], "{text}");
        }
    }

    #[test]
    fn title_rows_above_the_header_are_skipped() {
        let list = parse("Presale codes\nExported on 4 January, 10:00\n\nName,Code\nAnn Example,SPRING-71");
        assert_eq!(list.codes, ["SPRING-71"]);
        assert_eq!(
            list.lines.to_string(),
            "5 lines: 1 read, 4 skipped, 0 refused\n  title: 1, 2\n  header: 4\n  blank: 3"
        );
    }

    #[test]
    fn code_above_the_header_is_refused() {
        assert_refused("SPRING-71\nCode\nSPRING-72", 1, None, "SPRING-71", "code-above-header");
    }

    #[test]
    fn line_with_more_than_a_code_is_refused() {
        for text in ["Presale codes 2027", "1. FAN7K2M9XQ", "1)FAN7K2M9XQ", "FAN7K2M9XQ Ann Example"] {
            assert_refused(&format!("FAN4H8Q3ZT\n\n{text}"), 3, None, text, "code-text");
        }
    }

    #[test]
    fn unclear_column_is_refused() {
        assert_refused("104233\tAnnabelle", 1, Some(2), "Annabelle", "code-columns");
        assert_refused("SPRING-71, SPRING-72", 1, Some(2), "SPRING-72", "code-columns");
        assert_refused("Code,Promo code\nSPRING-71,SPRING-72", 1, Some(2), "Promo code", "code-columns");
        assert_refused("Name,Code\nExample, Annabelle2,SPRING-71", 2, Some(3), "SPRING-71", "extra-cell");
    }

    #[test]
    fn line_of_another_shape_is_refused() {
        for text in ["Membership", "MEMBERSHIPS", "ann2@example.org"] {
            assert_refused(&format!("{text}\nFAN4H8Q3ZT\nFAN7K2M9XQ"), 1, None, text, "code-shape");
        }
    }

    #[test]
    fn damaged_code_is_refused() {
        assert_refused("SPRING-71\nshort", 2, None, "short", "code-length");
        assert_refused("Code\n1.23457E+11", 2, None, "1.23457E+11", "code-shortened");
    }

    #[test]
    fn codes_in_groups_or_without_digits_are_read() {
        assert_eq!(parse("K7QM 2XPD 9RTW\nKAQM XXPD BRTW").codes.len(), 2);
    }

    #[test]
    fn duplicates_are_counted() {
        let list = parse("SPRING-71\nspring71");
        assert_eq!(list.codes, ["SPRING-71"]);
        assert_eq!(list.lines.skipped[&SkipReason::Duplicate].first, [2]);
    }

    #[test]
    fn stray_quotation_mark_is_refused() {
        for last in ["Cem", "\"Cem", "Cem\""] {
            let text = format!("Code,Name\nSPRING-70,Ann\nSPRING-71,\"Bob\nSPRING-72,{last}\nSPRING-73,Dora\n");
            assert_refused(&text, 3, None, "SPRING-71,\"Bob", "stray-quote");
        }
    }

    /// Tries every sequence of five lines of these kinds.
    #[test]
    fn counts_add_up_to_the_lines_of_the_file() {
        let kinds = ["SPRING-7#,Ann", "SPRING-70,Ann", "", " , ", "SPRING-8#,\"Ann\nExample\""];
        for sequence in 0..kinds.len().pow(5) {
            let kind =
                |at: u32| kinds[sequence / kinds.len().pow(at) % kinds.len()].replace('#', &(at + 1).to_string());
            let text =
                format!("Members\n\nCode,Name\nSPRING-70,Ann\n{}\n", Vec::from_iter((0..5).map(kind)).join("\n"));
            let CodeList { codes, lines, .. } = parse(&text);
            assert_eq!(lines.total, text.matches('\n').count() as u64, "{text}");
            assert_eq!(lines.read + lines.skipped_count(), lines.total, "{text}");
            assert_eq!(lines.read, codes.len() as u64, "{text}");
        }
    }

    #[test]
    fn unusual_length_is_pointed_out() {
        assert_eq!(parse("1234567890\n234567891\n3456789012").unusual.unwrap().line, 2);
    }

    #[test]
    fn first_code_beyond_the_limit_is_named() {
        let text: String = (0..20_000).map(|number| format!("FAN{number:05}\n")).collect();
        assert_refused(&text, 10_001, None, "FAN10000", "code-count");
    }
}
