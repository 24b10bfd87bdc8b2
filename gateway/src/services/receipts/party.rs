//! Validates the seller or the buyer of a document.

use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_name;
use vestibule_engine::BillingAddress;

const ADDRESS_LINES_MAX: usize = 8;

/// Trims the texts and drops the empty lines of the address. Errors call the name `name_field`.
pub(super) fn parse_party(name_field: &str, party: &BillingAddress) -> Result<BillingAddress, ServiceError> {
    let lines: Vec<_> = party.address.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let (name, address, tax_id) = (party.name.trim(), lines.join("\n"), party.tax_id.trim());
    for (field, text, len_min, len_max) in
        [(name_field, name, 1, 200), ("address", &*address, 1, 500), ("taxId", tax_id, 0, 50)]
    {
        if !(len_min..=len_max).contains(&text.chars().count()) {
            return Err(out_of_bounds(field, format!("expected {len_min} to {len_max} characters")));
        }
    }
    if lines.len() > ADDRESS_LINES_MAX {
        return Err(out_of_bounds("address", format!("expected at most {ADDRESS_LINES_MAX} lines")));
    }
    check_name(name_field, name)?;
    lines.iter().try_for_each(|line| check_name("address", line))?;
    check_name("taxId", tax_id)?;
    Ok(BillingAddress { name: name.to_owned(), address, tax_id: tax_id.to_owned() })
}
