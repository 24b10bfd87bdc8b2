//! Parses prices and integers in local notations, for seat lists and forms.

use crate::columns::Column;
use crate::line::{Cell, Line};
use std::fmt;
use unicode_normalization::UnicodeNormalization;

/// An amount of money.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Price {
    /// The amount in thousandths of the currency unit: 45.50 is 45500.
    pub thousandths: i64,
    /// The ISO 4217 currency code, if the list specifies one.
    pub currency: Option<String>,
}

impl fmt::Display for Price {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let whole = self.thousandths / 1_000;
        let part = self.thousandths % 1_000;
        if part % 10 == 0 {
            write!(f, "{whole}.{:02}", part / 10)?
        } else {
            write!(f, "{whole}.{part:03}")?
        }
        self.currency.as_ref().map_or(Ok(()), |currency| write!(f, " {currency}"))
    }
}

/// The highest price, in thousandths.
const PRICE_MAX: i64 = 1_000_000_000_000;

/// Currency symbols and names, in upper case and without dots. One symbol can denote several currencies.
const CURRENCY_SYMBOLS: [(&str, &str); 24] = [
    ("€ EURO EUROS", "EUR"),
    ("£", "GBP"),
    ("FR SFR", "CHF"),
    ("$", "USD CAD AUD NZD HKD SGD TWD MXN ARS CLP COP"),
    ("US$", "USD"),
    ("C$ CA$", "CAD"),
    ("A$ AU$", "AUD"),
    ("NZ$", "NZD"),
    ("HK$", "HKD"),
    ("R$", "BRL"),
    ("KR", "DKK SEK NOK ISK"),
    ("ZŁ", "PLN"),
    ("KČ", "CZK"),
    ("FT", "HUF"),
    ("LEI", "RON"),
    ("₴ ГРН", "UAH"),
    ("₺ TL", "TRY"),
    ("₪", "ILS"),
    ("₹ RS", "INR"),
    ("¥", "JPY CNY"),
    ("円", "JPY"),
    ("元", "CNY TWD"),
    ("₩ 원", "KRW"),
    ("R", "ZAR"),
];

/// Why a price cannot be parsed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PriceError {
    /// The text is not an amount of money.
    Unclear,
    /// The separator could mark decimals or thousands: `1.250`.
    Ambiguous,
    /// The text specifies a different currency.
    Currency,
}

impl Price {
    /// Converts to the minor units of a currency with this many decimals, rounding half up as spreadsheets do.
    pub fn minor_units(&self, decimals: u32) -> i64 {
        self.thousandths.saturating_mul(10_i64.pow(decimals)).saturating_add(500) / 1_000
    }

    /// Whether the amounts are equal, and the currencies too if both are known.
    pub(crate) fn agrees_with(&self, other: &Self) -> bool {
        let mut currencies = self.currency.iter().zip(&other.currency);
        self.thousandths == other.thousandths && currencies.all(|(own, other)| own == other)
    }

    /// Parses user input as a price in the currency `code`, and returns minor units.
    pub fn typed(text: &str, code: &str, decimals: u32) -> Result<i64, PriceError> {
        let price = read(text, Some((code, decimals)))?;
        let is_exact = price.thousandths * 10_i64.pow(decimals) % 1_000 == 0;
        is_exact.then(|| price.minor_units(decimals)).ok_or(PriceError::Unclear)
    }
}

/// Parses an integer with optional thousands separators: `1204`, `1,204`, `1.204`, `1 204`.
pub fn whole_number(text: &str) -> Option<u32> {
    strip_grouping(&to_ascii_digits(text))?.parse().ok()
}

/// The currencies that a sign or a code stands for.
fn currencies(sign: &str) -> Option<&'static str> {
    CURRENCY_SYMBOLS.iter().find_map(|(signs, codes)| match signs.split(' ').any(|known| known == sign) {
        true => Some(*codes),
        false => codes.split(' ').find(|code| *code == sign),
    })
}

/// The currencies that the literal text of a number format stands for, separated by spaces.
pub(crate) fn currency_of_sign(sign: &str) -> Option<&'static str> {
    currencies(sign.to_uppercase().trim_end_matches('.'))
}

/// Returns the currency in a column title, if it is unambiguous.
pub(crate) fn currency_of_title(title: &str) -> Option<&'static str> {
    let title = title.to_uppercase().replace('€', " € ").replace('£', " £ ");
    title.split([' ', '(', ')', '[', ']', '/', '_', '.']).filter_map(currencies).find(|codes| codes.len() == 3)
}

/// Upper-cases the text and converts the digits and separators of other scripts to ASCII.
fn to_ascii_digits(text: &str) -> String {
    let usual = |letter: char| {
        // Arabic, Persian, Devanagari, Bengali and Thai.
        let zeros = [0x660, 0x6f0, 0x966, 0x9e6, 0xe50].into_iter();
        let digit =
            zeros.filter_map(|zero| u32::from(letter).checked_sub(zero)).find_map(|digit| char::from_digit(digit, 10));
        digit.unwrap_or(match letter {
            '٫' => '.',
            '٬' | '’' | '\'' => ' ',
            other => other,
        })
    };
    text.trim().nfkc().map(usual).flat_map(char::to_uppercase).collect()
}

/// Validates and removes an integer's thousands separators. Also accepts Indian grouping, where higher groups have two
/// digits.
fn strip_grouping(text: &str) -> Option<String> {
    let groups: Vec<&str> = text.split([',', '.', ' ']).collect();
    let are_groups = match &groups[..] {
        [first, middle @ .., last] => {
            let all = |len| middle.iter().all(|group| group.len() == len);
            (1..=3).contains(&first.len()) && (all(3) || all(2) && !text.contains('.')) && last.len() == 3
        }
        _ => !text.is_empty(),
    };
    Some(groups.concat()).filter(|digits| are_groups && digits.bytes().all(|digit| digit.is_ascii_digit()))
}

/// Parses a price. `known` is the required currency's code and number of decimals.
fn read(text: &str, known: Option<(&str, u32)>) -> Result<Price, PriceError> {
    let text = to_ascii_digits(text);
    if matches!(text.as_str(), "FREI" | "FREE" | "GRATIS" | "KOSTENLOS") {
        return Ok(Price { thousandths: 0, currency: None });
    }
    let is_digit = |letter: char| letter.is_ascii_digit();
    let (first, last) = text.find(is_digit).zip(text.rfind(is_digit)).ok_or(PriceError::Unclear)?;
    let number = &text[first..=last];
    let mut currency = None;
    // `35,-` has no cents.
    let behind = text[last + 1..].trim_start_matches([',', '.', ':', '-', '–', '—']);
    for sign in [&text[..first], behind].map(str::trim).into_iter().filter(|sign| !sign.is_empty()) {
        let sign = sign.strip_suffix('.').filter(|rest| rest.ends_with(char::is_alphabetic)).unwrap_or(sign);
        match (currencies(sign), known) {
            (_, Some((code, _))) if sign == code => {}
            (None, _) => return Err(PriceError::Unclear),
            (Some(codes), Some((code, _))) if !codes.contains(code) => return Err(PriceError::Currency),
            (Some(codes), _) => currency = Some(codes.to_owned()).filter(|code| code.len() == 3).or(currency),
        }
    }
    let separators: Vec<char> = number.chars().filter(|letter| matches!(letter, '.' | ',')).collect();
    let has_no_cents = text.contains(['¥', '円', '₩', '원']) || text.contains(",-") || text.contains(".-");
    let (whole, part) = match (number.rsplit_once(['.', ',']), &separators[..]) {
        (None, _) => (number, ""),
        (Some(both @ (_, part)), [_]) if part.len() == 3 && !number.starts_with('0') => match known {
            Some((_, 3..)) => both,
            Some((_, 0)) => (number, ""),
            _ if has_no_cents => (number, ""),
            _ => return Err(PriceError::Ambiguous),
        },
        // A repeated separator groups thousands (1.234.567). Otherwise the last one marks the decimals (1.234,50).
        (_, [first, .., last]) if first == last => (number, ""),
        (Some(both), _) => both,
    };
    let whole = strip_grouping(whole).filter(|_| part.len() <= 3).ok_or(PriceError::Unclear)?;
    let thousandths = format!("{whole}{part:0<3}").parse().ok().filter(|&price| price <= PRICE_MAX);
    Ok(Price { thousandths: thousandths.ok_or(PriceError::Unclear)?, currency })
}

/// Whether a cell contains something other than a price.
pub(crate) fn has_no_price(text: &str) -> bool {
    read(text, None) == Err(PriceError::Unclear)
}

/// Parses the price in a cell. The error explains why it is invalid or ambiguous.
pub(crate) fn price(text: &str) -> Result<Price, String> {
    read(text, None).map_err(|fault| {
        let digits: String = to_ascii_digits(text).chars().filter(char::is_ascii_digit).collect();
        match digits.len().checked_sub(3).filter(|_| fault == PriceError::Ambiguous) {
            Some(at) => {
                format!("“{text}” may be {digits} or {}.{}: write one of these", &digits[..at], &digits[at..at + 2])
            }
            None => format!("“{text}” is not a price"),
        }
    })
}

/// A line's price in a column, whose title may name the currency. `None` if the cell is empty.
pub(crate) fn of_cell(column: &Column, line: &Line) -> Option<Result<Price, String>> {
    let found = match line.cell(column.at) {
        Cell::Empty | Cell::Formula => return None,
        Cell::Number(number) => of_number(*number),
        Cell::Formatted { value, currency, .. } => {
            of_number(*value).map(|price| Price { currency: currency.map(str::to_owned), ..price })
        }
        Cell::Date(date) => Err(format!("“{date}” is a date, not a price")),
        Cell::Text(text) => price(text),
    };
    let of_column = || currency_of_title(&column.title).map(str::to_owned);
    Some(found.map(|Price { thousandths, currency }| Price { thousandths, currency: currency.or_else(of_column) }))
}

/// The name of the category that a line's price forms. A cell's number format does not change it.
pub(crate) fn category_name(column: &Column, line: &Line, price: &Price) -> String {
    let mut price = price.clone();
    if matches!(line.cell(column.at), Cell::Formatted { .. }) {
        price.currency = currency_of_title(&column.title).map(str::to_owned);
    }
    price.to_string()
}

/// Converts a numeric cell, which has no separators, to a price.
pub(crate) fn of_number(number: f64) -> Result<Price, String> {
    // Truncate here. The price is rounded only once, when the currency is known.
    let thousandths = (number * 1_000.0 + 1e-4).floor();
    let is_price = (0.0..=PRICE_MAX as f64).contains(&thousandths);
    let price = is_price.then_some(Price { thousandths: thousandths as i64, currency: None });
    price.ok_or_else(|| format!("“{number}” is not a price"))
}
