//! Checks of a command's text, counts and prices, which both state machines share.

use crate::{Money, PRICE_MAX, Refusal, Rules, SeatMap, TRANSFER_DAYS_MAX, TransferTerms};

/// Refuses a text that is not `min` to `max` bytes long.
pub(crate) fn check_text(field: &str, text: &str, min: usize, max: usize) -> Result<(), Refusal> {
    if (min..=max).contains(&text.len()) {
        Ok(())
    } else {
        Err(Refusal::out_of_bounds(field, format!("{} bytes are not between {min} and {max}", text.len())))
    }
}

/// Checks the length of user-entered text. The unit is characters under [`Rules::counts_characters`], and bytes
/// otherwise.
pub(crate) fn check_user_text(rules: Rules, field: &str, text: &str, min: usize, max: usize) -> Result<(), Refusal> {
    match text.chars().count() {
        _ if !rules.counts_characters => check_text(field, text, min, max),
        len if (min..=max).contains(&len) => Ok(()),
        len => Err(Refusal::out_of_bounds(field, format!("{len} characters are not between {min} and {max}"))),
    }
}

/// Requires an email address: 3 to 254 bytes with an `@` inside, without white space or control characters.
pub(crate) fn check_email(email: &str) -> Result<(), Refusal> {
    check_text("email", email, 3, 254)?;
    let is_address =
        email.trim_matches('@').contains('@') && !email.chars().any(|c| c.is_control() || c.is_whitespace());
    if is_address { Ok(()) } else { Err(Refusal::out_of_bounds("email", "it is no address")) }
}

/// Refuses a new item if there are already `max`.
pub(crate) fn check_capacity(what: &str, len: usize, max: usize) -> Result<(), Refusal> {
    if len < max { Ok(()) } else { Err(Refusal::AtCapacity { what: what.to_owned() }) }
}

/// Refuses a price list that does not fit the seat map.
pub(crate) fn check_prices(seat_map: &SeatMap, prices: &[Money]) -> Result<(), Refusal> {
    let count = prices.len();
    let wanted = seat_map.categories.len();
    if count != wanted {
        return Err(Refusal::out_of_bounds("prices", format!("{count} prices for {wanted} categories")));
    }
    check_each_price(prices)
}

/// Validates each price's currency and amount.
pub(crate) fn check_each_price(prices: &[Money]) -> Result<(), Refusal> {
    let refuse = |reason: String| Err(Refusal::out_of_bounds("prices", reason));
    for price in prices {
        if !price.currency.is_valid() || price.currency != prices[0].currency {
            return refuse("one ISO 4217 currency for all prices".into());
        }
        if !(0..=PRICE_MAX).contains(&price.amount) {
            return refuse(format!("{} is not between 0 and {PRICE_MAX}", price.amount));
        }
    }
    Ok(())
}

pub(crate) fn check_transfer_terms(terms: Option<TransferTerms>) -> Result<(), Refusal> {
    match terms.map(|terms| terms.days).filter(|days| !(1..=TRANSFER_DAYS_MAX).contains(days)) {
        Some(days) => Err(Refusal::out_of_bounds("days", format!("{days} is not between 1 and {TRANSFER_DAYS_MAX}"))),
        None => Ok(()),
    }
}

/// The maximum reservation period: one year.
const ACCESSIBLE_HOURS_MAX: u32 = 8_760;

/// Refuses more hours than allowed.
pub(crate) fn check_accessible_hours(hours: u32) -> Result<(), Refusal> {
    if hours <= ACCESSIBLE_HOURS_MAX {
        return Ok(());
    }
    let reason = format!("{hours} is not between 0 and {ACCESSIBLE_HOURS_MAX}");
    Err(Refusal::out_of_bounds("accessibleOpensHours", reason))
}
