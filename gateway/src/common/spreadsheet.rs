//! CSV and XLSX exports, with protection against formula injection.

use super::error::ServiceError;
use jiff::civil::Date;
use rust_xlsxwriter::{DocProperties, ExcelDateTime, Format, Workbook, XlsxError, cell_autofit_width};
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{Money, TaxRate, Timestamp};
use vestibule_web::{Language, minor_digits};

/// The widest column that Excel accepts, in pixels.
const COLUMN_WIDTH_MAX: u32 = 1_790;

/// The content of one cell.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Cell {
    Text(String),
    Number(i64),
    Money(Money),
    /// In percent.
    Rate(TaxRate),
    Day(Date),
}

impl Cell {
    /// The pixels that the cell needs as it is displayed. A number or date that does not fit shows as `###`, so those get
    /// room for a wider font.
    fn width(&self) -> u32 {
        let shown = match self {
            Self::Text(text) => return text.lines().map(cell_autofit_width).max().unwrap_or(0),
            Self::Number(number) => number.to_string(),
            Self::Money(money) => decimal(*money),
            Self::Rate(rate) => TaxPercent::from(*rate).to_string(),
            Self::Day(day) => day.to_string(),
        };
        9 * shown.len() as u32 + 12
    }
}

/// A table with column headers.
#[derive(Debug, Clone)]
pub(crate) struct Table {
    pub(crate) heads: Vec<String>,
    pub(crate) rows: Vec<Vec<Cell>>,
    /// The reader's language.
    pub(crate) language: Language,
}

/// The file formats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExportFormat {
    Csv,
    Xlsx,
}

impl ExportFormat {
    /// The extension of the file's name.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Csv => "csv",
            Self::Xlsx => "xlsx",
        }
    }

    pub(crate) const fn content_type(self) -> &'static str {
        match self {
            Self::Csv => "text/csv; charset=utf-8",
            Self::Xlsx => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        }
    }
}

impl Table {
    /// The whole file. `now` is stored in it as its creation time.
    pub(crate) fn write(&self, kind: ExportFormat, now: Timestamp) -> Result<Vec<u8>, ServiceError> {
        match kind {
            ExportFormat::Csv => csv_part(Some(&self.heads), &self.rows, self.language),
            ExportFormat::Xlsx => self.xlsx(now).map_err(ServiceError::internal),
        }
    }

    fn xlsx(&self, now: Timestamp) -> Result<Vec<u8>, XlsxError> {
        let mut workbook = Workbook::new();
        let made_at = ExcelDateTime::from_timestamp(i64::try_from(now.0 / 1_000).unwrap_or_default())?;
        workbook.set_properties(&DocProperties::new().set_creation_datetime(&made_at));
        let bold = Format::new().set_bold();
        let day = Format::new().set_num_format("yyyy-mm-dd");
        let money = [0, 1, 2, 3, 4].map(|digits| {
            let format = if digits == 0 { "0".to_owned() } else { format!("0.{}", "0".repeat(digits)) };
            Format::new().set_num_format(format)
        });
        let sheet = workbook.add_worksheet();
        for (column, head) in (0..).zip(&self.heads) {
            sheet.write_string_with_format(0, column, head, &bold)?;
        }
        for (row, cells) in (1..).zip(&self.rows) {
            for (column, cell) in (0..).zip(cells) {
                match cell {
                    Cell::Text(text) => sheet.write_string(row, column, text)?,
                    Cell::Number(number) => sheet.write_number(row, column, *number as f64)?,
                    Cell::Money(amount) => {
                        let digits = minor_digits(&amount.currency.to_string());
                        let value = amount.amount as f64 / 10_f64.powi(digits as i32);
                        sheet.write_number_with_format(row, column, value, &money[digits as usize % money.len()])?
                    }
                    Cell::Rate(rate) => sheet.write_number(row, column, f64::from(rate.0) / 1_000.0)?,
                    Cell::Day(date) => {
                        let date =
                            ExcelDateTime::from_ymd(date.year().unsigned_abs(), date.month() as u8, date.day() as u8)?;
                        sheet.write_datetime_with_format(row, column, &date, &day)?
                    }
                };
            }
        }
        // The library's `autofit` ignores number formats.
        for (column, head) in (0_u16..).zip(&self.heads) {
            let cells = self.rows.iter().filter_map(|row| row.get(usize::from(column)));
            let bold_width = cell_autofit_width(head) * 9 / 8;
            let width = cells.map(Cell::width).fold(bold_width, u32::max);
            sheet.set_column_width_pixels(column, width.min(COLUMN_WIDTH_MAX))?;
        }
        workbook.save_to_buffer()
    }
}

/// Some rows of a CSV file. The part with the column headers begins the file.
pub(crate) fn csv_part(
    heads: Option<&[String]>,
    rows: &[Vec<Cell>],
    language: Language,
) -> Result<Vec<u8>, ServiceError> {
    // Spreadsheets in countries with a decimal comma split cells at semicolons.
    let (delimiter, point) = if language == Language::German { (b';', ",") } else { (b',', ".") };
    let mut writer = csv::WriterBuilder::new();
    writer.delimiter(delimiter);
    let writer = writer.terminator(csv::Terminator::CRLF).quote_style(csv::QuoteStyle::NonNumeric);
    // The byte order mark tells spreadsheets that this is UTF-8.
    let start = if heads.is_some() { "\u{feff}" } else { "" };
    let mut writer = writer.from_writer(start.as_bytes().to_vec());
    if let Some(heads) = heads {
        writer.write_record(heads).map_err(ServiceError::internal)?;
    }
    for row in rows {
        let cells = row.iter().map(|cell| match cell {
            Cell::Text(text) => escape_formulas(text, char::from(delimiter)),
            Cell::Number(number) => number.to_string(),
            Cell::Money(money) => decimal(*money).replace('.', point),
            Cell::Rate(rate) => TaxPercent::from(*rate).to_string().replace('.', point),
            Cell::Day(day) => day.to_string(),
        });
        writer.write_record(cells).map_err(ServiceError::internal)?;
    }
    writer.into_inner().map_err(ServiceError::internal)
}

/// The text `export-{export}-{key}` of `web/texts/*/export.ftl`. Those texts are frozen, unlike the wording of pages.
pub(crate) fn export_text(export: &str, key: &str, language: Language) -> String {
    let id = format!("export-{export}-{key}");
    vestibule_web::word(&id, language).unwrap_or(id)
}

/// The column headers of an export, from keys separated by spaces. A new column goes last.
pub(crate) fn headers(export: &str, keys: &str, language: Language) -> Vec<String> {
    keys.split_whitespace().map(|key| export_text(export, key, language)).collect()
}

/// Inserts an apostrophe wherever a spreadsheet could see the start of a formula. One that expects another separator
/// than the file's `delimiter` ignores the quotes, so a cell may also begin after that separator or a line break.
fn escape_formulas(text: &str, delimiter: char) -> String {
    let is_separator = |letter: char| letter != delimiter && matches!(letter, ',' | ';' | '\t' | '\r' | '\n');
    let mut escaped = String::with_capacity(text.len());
    for part in text.split_inclusive(is_separator) {
        let first = part.trim_start_matches([' ', '\u{a0}', '"']).chars().next();
        // In Chinese and Japanese locales, the full-width forms also start a formula.
        let is_sign = matches!(first, Some('=' | '+' | '-' | '@' | '＝' | '＋' | '－' | '＠'));
        if is_sign || escaped.is_empty() && matches!(first, Some('\t' | '\r' | '\n')) {
            escaped.push('\'');
        }
        escaped.push_str(part);
    }
    escaped
}

/// `95.50`, with as many digits as the currency has.
pub(crate) fn decimal(money: Money) -> String {
    let digits = minor_digits(&money.currency.to_string()) as usize;
    let unit = 10_u64.pow(digits as u32);
    let amount = money.amount.unsigned_abs();
    let sign = if money.amount < 0 { "-" } else { "" };
    match digits {
        0 => format!("{sign}{amount}"),
        _ => format!("{sign}{}.{:0digits$}", amount / unit, amount % unit),
    }
}
