//! Amounts and times as text.

/// The number of decimals of a currency by ISO 4217, from its code in upper case.
pub(crate) fn decimals(currency: &str) -> u32 {
    match currency {
        "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX" | "VND" | "VUV"
        | "XAF" | "XOF" | "XPF" => 0,
        "BHD" | "JOD" | "KWD" | "OMR" | "TND" => 3,
        _ => 2,
    }
}

/// Formats minor units as a decimal, such as `-95.50`.
pub(crate) fn decimal(amount: i64, currency: &str) -> String {
    let width = decimals(currency) as usize;
    let digits = format!("{:01$}", amount.unsigned_abs(), width + 1);
    let (whole, fraction) = digits.split_at(digits.len() - width);
    format!("{}{whole}{}{fraction}", if amount < 0 { "-" } else { "" }, if width > 0 { "." } else { "" })
}

/// Formats a time in UTC, such as `2026-12-26 08:17:36`.
pub(crate) fn time(millis: u64) -> String {
    let is_leap = |year: u64| year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    let mut day = millis / 86_400_000;
    let secs = millis / 1_000 % 86_400;
    let mut year = 1970;
    let mut month = 1;
    while day >= 365 + u64::from(is_leap(year)) {
        day -= 365 + u64::from(is_leap(year));
        year += 1;
    }
    for len in [31, 28 + u64::from(is_leap(year)), 31, 30, 31, 30, 31, 31, 30, 31, 30] {
        if day < len {
            break;
        }
        day -= len;
        month += 1;
    }
    format!("{year}-{month:02}-{:02} {:02}:{:02}:{:02}", day + 1, secs / 3_600, secs / 60 % 60, secs % 60)
}

/// Whether the text is a valid redirect URL.
pub(crate) fn is_url(text: &str) -> bool {
    let uri = text.parse::<http::Uri>();
    uri.is_ok_and(|uri| matches!(uri.scheme_str(), Some("http" | "https")) && uri.host().is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_and_times_are_formatted() {
        assert_eq!([decimal(-7, "EUR"), decimal(500, "JPY"), decimal(1_230, "KWD")], ["-0.07", "500", "1.230"]);
        assert_eq!([time(1_700_000_000_000), time(1_709_164_800_000)], ["2023-11-14 22:13:20", "2024-02-29 00:00:00"]);
    }
}
