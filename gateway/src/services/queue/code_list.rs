//! Reads access codes that were pasted from a spreadsheet or a CSV file. Only hashes are stored, so nobody would notice a
//! misread list before the sale. Anything unclear is therefore refused.

use super::entry_gate::has_valid_length;
use vestibule_engine::fold_code;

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

fn is_title(cell: &str) -> bool {
    let folded: String = fold_code(cell).filter(|it| it.is_alphanumeric()).collect();
    TITLE_ENDINGS.iter().filter_map(|end| folded.strip_suffix(end)).any(|start| TITLE_BEGINNINGS.contains(&start))
}

fn is_code(cell: &str) -> bool {
    // A spreadsheet shows a long number as `1.23457E+11`.
    let is_name_with_email = cell.contains('@') && cell.contains(' ');
    has_valid_length(cell)
        && !cell.contains("E+")
        && !cell.contains(['\t', '\n', ';', ',', '|', '"', '\u{fffd}'])
        && !is_title(cell)
        && !is_name_with_email
}

/// Returns the codes, or the number of the first line that is unclear.
pub(crate) fn parse_code_list(text: &str) -> Result<Vec<String>, usize> {
    let delimiter = b"\t;,".iter().copied().find(|it| text.as_bytes().contains(it)).unwrap_or(b',');
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\u{feff}', "");
    let numbers = text.lines().zip(1..).filter(|(line, _)| !line.is_empty()).map(|(_, number)| number);
    let reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .trim(csv::Trim::All)
        .from_reader(text.as_bytes());
    let mut rows = Vec::new();
    for (row, number) in reader.into_records().zip(numbers) {
        let row = row.map_err(|_| number)?;
        rows.extend(row.iter().any(|cell| fold_code(cell).next().is_some()).then_some((number, row)));
    }
    let Some((first_number, first)) = rows.first() else { return Ok(Vec::new()) };
    let titles: Vec<usize> = (0..first.len()).filter(|&at| is_title(&first[at])).collect();
    // Without a title, the other columns may hold only email addresses and short numbers.
    let is_other = |cell: &str| cell.contains('@') || cell.len() < 7 && cell.bytes().all(|it| it.is_ascii_digit());
    let code_in = |(number, row): &(usize, csv::StringRecord)| {
        let cells: Vec<&str> = match titles.is_empty() {
            true => row.iter().filter(|cell| row.len() == 1 || !is_other(cell)).collect(),
            false => titles
                .iter()
                .filter_map(|&at| row.get(at))
                .chain(row.iter().skip(first.len()).filter(|it| !it.is_empty()))
                .collect(),
        };
        match cells[..] {
            [code] if is_code(code) => Ok(code.to_owned()),
            _ => Err(*number),
        }
    };
    let codes: Vec<String> = rows.iter().skip(titles.len().min(1)).map(code_in).collect::<Result<_, _>>()?;
    // A word in mixed case above codes that all have digits is probably an unknown title.
    let has_digit = |code: &String| code.contains(|it: char| it.is_ascii_digit());
    match &codes[..] {
        [top, rest @ ..]
            if titles.is_empty()
                && !rest.is_empty()
                && !has_digit(top)
                && top.contains(char::is_lowercase)
                && rest.iter().all(has_digit) =>
        {
            Err(*first_number)
        }
        _ => Ok(codes),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spreadsheet_columns_are_read() {
        for text in [
            "Voucher code\r\nSPRING-71\r\n\r\nSPRING-72",
            "SPRING-71\ta@b.example\nSPRING-72\tc@b.example",
            "1,SPRING-71\n2,SPRING-72",
            "\u{feff}\"Postcode\";\"Zugangscode\"\n\"AB1; 2CD\";\"SPRING-71\"\n;SPRING-72\n;",
        ] {
            assert_eq!(parse_code_list(text).unwrap(), ["SPRING-71", "SPRING-72"], "{text}");
        }
    }

    #[test]
    fn unclear_line_is_named() {
        for (text, line) in [
            ("SPRING-71, SPRING-72", 1),
            ("SPRING-71\n\nshort", 3),
            ("Code\n1.23457E+11", 2),
            ("Membership\nSPRING-71", 1),
        ] {
            assert_eq!(parse_code_list(text), Err(line), "{text}");
        }
    }
}
