//! Validates the seller or the buyer of a document.

use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_name;
use vestibule_engine::{BillingAddress, PostalAddress};

const ADDRESS_LINES_MAX: usize = 8;

/// Trims the texts and drops the empty lines of the address. Errors call the name `name_field`.
pub(super) fn parse_party(name_field: &str, party: &BillingAddress) -> Result<BillingAddress, ServiceError> {
    let lines: Vec<_> = party.address.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let name = party.name.trim();
    let address = lines.join("\n");
    let tax_id = party.tax_id.trim();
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

/// The codes of ISO 3166-1, and XK for Kosovo.
const COUNTRIES: &str = "\
    AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY \
    BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK \
    FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR \
    IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK \
    ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM \
    PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF \
    TG TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW";

/// Validates an address in fields, if there is one, and writes its lines to `text`.
pub(super) fn parse_postal_address(
    fields: Option<PostalAddress>,
    text: &mut String,
) -> Result<Option<PostalAddress>, ServiceError> {
    let Some(mut it) = fields else { return Ok(None) };
    for (field, value, len_min) in [
        ("line1", &mut it.line1, 1),
        ("line2", &mut it.line2, 0),
        ("postalCode", &mut it.postal_code, 0),
        ("city", &mut it.city, 1),
    ] {
        *value = value.trim().to_owned();
        check_name(field, value)?;
        if !(len_min..=100).contains(&value.chars().count()) {
            return Err(out_of_bounds(field, format!("expected {len_min} to 100 characters")));
        }
    }
    it.country = it.country.trim().to_ascii_uppercase().replace("UK", "GB");
    if !COUNTRIES.split(' ').any(|code| code == it.country) {
        return Err(out_of_bounds("country", "expected an ISO 3166-1 alpha-2 code, such as DE"));
    }
    *text = address_text(&it);
    Ok(Some(it))
}

fn address_text(PostalAddress { line1, line2, postal_code, city, country, .. }: &PostalAddress) -> String {
    let town = match country.as_str() {
        "GB" | "IE" | "US" | "CA" | "AU" | "NZ" => format!("{city} {postal_code}"),
        _ => format!("{postal_code} {city}"),
    };
    format!("{line1}\n{line2}\n{town}\n{country}")
}

/// A caller that edits only the `text` of an address may send the `stored` fields back. They must not undo the edit.
pub(super) fn drop_echoed_fields(fields: &mut Option<PostalAddress>, stored: Option<&PostalAddress>, text: &str) {
    fields.take_if(|it| {
        Some(&*it) == stored
            && !text.trim().is_empty()
            && !address_text(it).split_whitespace().eq(text.split_whitespace())
    });
}
