//! The currency of a venue.

use vestibule_engine::VenueDetails;

/// Currencies with the countries that use them, and their time zones in case the country is not known.
const CURRENCY_REGIONS: [(&str, &str, &str); 34] = [
    ("GBP", "GB UK GG IM JE", "Europe/London Europe/Belfast Europe/Jersey Europe/Guernsey Europe/Isle_of_Man"),
    ("CHF", "CH LI", "Europe/Zurich Europe/Vaduz Europe/Busingen"),
    ("PLN", "PL", "Europe/Warsaw"),
    ("CZK", "CZ", "Europe/Prague"),
    ("HUF", "HU", "Europe/Budapest"),
    ("DKK", "DK FO GL", "Europe/Copenhagen Atlantic/Faroe Atlantic/Faeroe"),
    ("SEK", "SE", "Europe/Stockholm"),
    ("NOK", "NO", "Europe/Oslo"),
    ("ISK", "IS", "Atlantic/Reykjavik"),
    ("RON", "RO", "Europe/Bucharest"),
    ("RSD", "RS", "Europe/Belgrade"),
    ("UAH", "UA", "Europe/Kyiv Europe/Kiev Europe/Uzhgorod Europe/Zaporozhye"),
    ("TRY", "TR", "Europe/Istanbul Asia/Istanbul"),
    (
        "EUR",
        "AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC ME MT NL PT SI SK SM VA XK",
        "Europe/Amsterdam Europe/Andorra Europe/Athens Europe/Berlin Europe/Bratislava Europe/Brussels Europe/Dublin \
         Europe/Helsinki Europe/Lisbon Europe/Ljubljana Europe/Luxembourg Europe/Madrid Europe/Malta Europe/Mariehamn \
         Europe/Monaco Europe/Nicosia Asia/Nicosia Europe/Paris Europe/Podgorica Europe/Riga Europe/Rome Europe/San_Marino \
         Europe/Sofia Europe/Tallinn Europe/Vatican Europe/Vienna Europe/Vilnius Europe/Zagreb Atlantic/Azores \
         Atlantic/Canary Atlantic/Madeira",
    ),
    (
        "USD",
        "US PR",
        "America/New_York America/Chicago America/Denver America/Los_Angeles America/Phoenix America/Anchorage \
         America/Detroit America/Boise America/Indianapolis America/Louisville America/Puerto_Rico Pacific/Honolulu",
    ),
    (
        "CAD",
        "CA",
        "America/Toronto America/Montreal America/Vancouver America/Edmonton America/Winnipeg America/Halifax \
         America/Regina America/St_Johns America/Moncton",
    ),
    ("MXN", "MX", "America/Mexico_City America/Monterrey America/Tijuana America/Cancun America/Merida"),
    ("BRL", "BR", "America/Sao_Paulo America/Bahia America/Fortaleza America/Manaus America/Recife"),
    ("ARS", "AR", "America/Buenos_Aires America/Argentina/Buenos_Aires America/Argentina/Cordoba"),
    ("CLP", "CL", "America/Santiago"),
    ("COP", "CO", "America/Bogota"),
    ("PEN", "PE", "America/Lima"),
    (
        "AUD",
        "AU",
        "Australia/Sydney Australia/Melbourne Australia/Brisbane Australia/Perth Australia/Adelaide Australia/Hobart \
         Australia/Darwin Australia/Canberra",
    ),
    ("NZD", "NZ", "Pacific/Auckland"),
    ("JPY", "JP", "Asia/Tokyo"),
    ("KRW", "KR", "Asia/Seoul"),
    ("CNY", "CN", "Asia/Shanghai Asia/Chongqing"),
    ("HKD", "HK", "Asia/Hong_Kong"),
    ("TWD", "TW", "Asia/Taipei"),
    ("SGD", "SG", "Asia/Singapore"),
    ("INR", "IN", "Asia/Kolkata Asia/Calcutta"),
    ("ILS", "IL", "Asia/Jerusalem Asia/Tel_Aviv"),
    ("AED", "AE", "Asia/Dubai"),
    ("ZAR", "ZA", "Africa/Johannesburg"),
];

fn contains_word(words: &str, word: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

/// The currency of a venue, from its country or else its time zone.
pub(super) fn of_venue(venue: Option<&VenueDetails>, zone: Option<&str>) -> Option<&'static str> {
    let country = venue.map(|venue| venue.country.trim().to_uppercase()).unwrap_or_default();
    let by_country = CURRENCY_REGIONS.iter().find(|(_, countries, _)| contains_word(countries, &country));
    let by_zone = || CURRENCY_REGIONS.iter().find(|(_, _, zones)| zone.is_some_and(|zone| contains_word(zones, zone)));
    by_country.or_else(by_zone).map(|(code, ..)| *code)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pages::shared::local_time::ZONES;
    use vestibule_api::money::currencies;

    #[test]
    fn currency_follows_country_then_time_zone() {
        let organisation = vestibule_engine::OrganisationId(1);
        let venue = vestibule_engine::VenueId(1);
        let of = |country: &str, zone: &str| {
            let name = String::new();
            let city = String::new();
            let country = country.to_owned();
            of_venue(Some(&VenueDetails { venue, organisation, name, city, country, time_zone: None }), Some(zone))
        };
        assert_eq!(of("", "Europe/London"), Some("GBP"));
        assert_eq!(of("ch", "Europe/London"), Some("CHF"), "the country is known");
        assert_eq!(of("Austria", "Europe/Vienna"), Some("EUR"));
        assert_eq!(of("", "Antarctica/Troll"), None);
        for (code, _, zones) in CURRENCY_REGIONS {
            assert!(currencies().any(|known| known == code), "{code}");
            let is_known = |zone: &&str| ZONES.iter().any(|known| known == zone);
            assert!(zones.split_whitespace().any(|zone| is_known(&zone)), "{code} has no known time zone");
        }
    }
}
