//! Multilingual keywords for recognising seat remarks and column titles.

use crate::seat_map::{SEAT_BLOCKED, SEAT_COMPANION, SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE, SEAT_WHEELCHAIR};
use crate::text_folding::plain;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Keywords per flag in English, German, French, Dutch, Spanish, Italian and Polish, normalised by [`words`] and joined
/// without spaces. An ordinary seat has no flag.
const FLAG_KEYWORDS: [(u8, &str); 6] = [
    (
        SEAT_WHEELCHAIR,
        "wheelchair wheelchairs wheelchairspace wheelchairuser wheelchairaccessible accessible ada handicap handicapped hc \
         rollstuhl rollstuhlplatz rollstuhlplatze rollstuhlfahrer rolli rolliplatz rollstuhlstellplatz behindertenplatz \
         fauteuilroulant pmr ufr rolstoel rolstoelplaats silladeruedas movilidadreducida sediaarotelle carrozzina \
         disabili wozek wozekinwalidzki",
    ),
    (
        SEAT_COMPANION,
        "companion carer wheelchaircompanion adacompanion begleitung begleiter begleitperson begleitplatz \
         begleitpersonplatz rollstuhlbegleitung accompagnateur begeleider acompanante accompagnatore opiekun",
    ),
    (
        SEAT_RESTRICTED_VIEW,
        "restrictedview restricted limitedview obstructedview obstructed partialview sichtbehinderung sichtbehindert \
         sichteinschrankung eingeschranktesicht sichteingeschrankt sichtbehinderterplatz horplatz visibilitereduite \
         beperktzicht visibilidadreducida visibilitaridotta ograniczonawidocznosc",
    ),
    (SEAT_STEP_FREE, "stepfree nosteps stufenlos stufenfrei barrierefrei ebenerdig"),
    (
        SEAT_BLOCKED,
        "blocked locked keptback held hold reserved sold booked taken occupied unavailable notforsale notavailable \
         houseseat houseseats sponsor press presse staff killed kill broken damaged closed inactive deleted removed maintenance outoforder \
         gesperrt sperrung sperre gesperrterplatz reserviert verkauft belegt besetzt gebucht defekt nichtverkaufbar \
         nichtimverkauf nichtbuchbar nichtverfugbar dienstplatz technik bloque vendu occupe indisponible verkocht \
         gereserveerd geblokkeerd bezet vendido vendida reservado reservada bloqueado bloqueada ocupado ocupada venduto \
         riservato prenotato bloccato occupato sprzedane zarezerwowane zablokowane zajete",
    ),
    (
        0,
        "available free open active unsold vacant forsale onsale normal standard regular ordinary seat aisle frei verfugbar \
         buchbar verkaufbar sitzplatz sitz platz libre disponible vrij beschikbaar libero disponibile wolne",
    ),
];
const NEGATIONS: &str = "not no non never un nicht kein keine ohne pas niet geen nie";
const YES: &str = "x y yes j ja 1 10 t true wahr oui si tak";
const NO: &str = "n no nein 0 00 f false falsch non nee nie";
/// Common spellings of a missing value.
const NULL: &str = "null none nan undefined";
/// Titles of remark columns.
const NOTES: &str = "notes note flags flag remark remarks comment comments hinweis hinweise bemerkung bemerkungen anmerkung \
    merkmal merkmale eigenschaft eigenschaften status state zustand art typ type kind attribute attributes tags info \
    remarque statut etat opmerking opmerkingen estado observaciones tipo stato uwagi";
/// Titles of columns in which “yes” means that the seat is for sale.
const FOR_SALE: &str = "available availability free active enabled bookable sellable salable saleable selectable forsale \
    onsale frei verfugbar buchbar verkaufbar verkauflich aktiv disponible libre beschikbaar disponibile";
/// A column whose title ends in one of these words describes a seat's position or appearance.
const LAYOUT_TITLES: &str = "x y z cx cy uuid guid index position radius rotation angle width height spacing direction label gate \
    entrance door eingang tur currency wahrung";

static FLAGS_BY_KEYWORD: LazyLock<BTreeMap<&str, u8>> = LazyLock::new(|| {
    FLAG_KEYWORDS.iter().flat_map(|(flag, words)| words.split_whitespace().map(|word| (word, *flag))).collect()
});

/// Splits a text into words, removing case, accents and punctuation. `seatRow` and `seat_row` are two words each.
pub fn words(text: &str) -> Vec<String> {
    let mut parted = String::with_capacity(text.len());
    for letter in text.chars() {
        if letter.is_uppercase() && parted.ends_with(char::is_lowercase) {
            parted.push(' ');
        }
        parted.push(letter);
    }
    let plain = plain(&parted);
    plain.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

fn is_keyword_in(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

/// The meaning of a column or JSON field, inferred from its title.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ColumnKind {
    /// Free-form remarks.
    Notes,
    /// A yes/no column in which “yes” sets this flag.
    Mark(u8),
    /// A yes/no column in which “no” means that the seat is not for sale.
    ForSale,
    /// Section or category names, which only occasionally contain a remark.
    Names,
    Unknown,
}

impl ColumnKind {
    pub(super) fn of(title: &str) -> Self {
        let mut words = words(title);
        words.retain(|word| !is_keyword_in(word, "is has ist seat platz sitz"));
        let title = words.concat();
        match FLAGS_BY_KEYWORD.get(&*title) {
            _ if is_keyword_in(&title, FOR_SALE) => Self::ForSale,
            Some(&flag) if flag != 0 => Self::Mark(flag),
            Some(_) if title == "aisle" => Self::Names,
            _ if words.last().is_some_and(|last| is_keyword_in(last, NOTES)) => Self::Notes,
            _ if title == "id" || words.last().is_some_and(|last| is_keyword_in(last, LAYOUT_TITLES)) => Self::Names,
            _ => Self::Unknown,
        }
    }
}

/// Whether this is the title of a column with remarks or flags.
pub fn is_about_seats(title: &str) -> bool {
    !matches!(ColumnKind::of(title), ColumnKind::Names | ColumnKind::Unknown)
}

/// Whether a text contains a flag keyword: “sold”, “(Rollstuhl)”.
pub fn is_mark(text: &str) -> bool {
    parse_remark(text).0 != 0
}

pub(super) fn is_null_value(text: &str) -> bool {
    text.chars().all(|letter| matches!(letter, '-' | '–' | '—' | ' ')) || is_keyword_in(&text.to_lowercase(), NULL)
}

/// Parses a yes or no value. `None` if it is neither.
pub(super) fn parse_yes_no(text: &str) -> Option<bool> {
    let word = words(text).concat();
    if matches!(text, "✓" | "✔" | "☑") || is_keyword_in(&word, YES) && !text.starts_with('-') {
        Some(true)
    } else {
        is_keyword_in(&word, NO).then_some(false)
    }
}

/// Returns the flags that a remark implies, and whether the whole remark was recognised.
pub(super) fn parse_remark(text: &str) -> (u8, bool) {
    let words = words(text);
    let mut flags = 0;
    let mut is_understood = true;
    let mut rest = &words[..];
    let mut has_known = text.contains('♿');
    flags |= if has_known { SEAT_WHEELCHAIR } else { 0 };
    while let Some(word) = rest.first() {
        let longest =
            (1..=rest.len().min(3)).rev().find_map(|len| Some((len, *FLAGS_BY_KEYWORD.get(&*rest[..len].concat())?)));
        match longest {
            Some((_, flag)) => {
                flags |= flag;
                has_known = true;
            }
            None if is_keyword_in(word, NEGATIONS) => return (0, false),
            // A short number next to a keyword just enumerates such seats: “Rollstuhlplatz (R1)”.
            None => is_understood &= word.len() <= 3 && word.ends_with(|letter: char| letter.is_ascii_digit()),
        }
        rest = &rest[longest.map_or(1, |(len, _)| len)..];
    }
    // A blocking keyword decides the result, even if other words are unrecognised.
    (flags, has_known && is_understood || flags & SEAT_BLOCKED != 0)
}

/// A key that is equal for different spellings of one seat: `01` and `1`, `a1` and `A-1`, or seats `A1` and `1` in row
/// A.
pub fn normalised_seat_key(section: &str, row: &str, number: &str) -> [String; 3] {
    let [section, row, number] = [section, row, number].map(|name| {
        let mut bare = String::with_capacity(name.len());
        let name = name.to_lowercase();
        let mut letters = name.chars().peekable();
        while let Some(letter) = letters.next() {
            let after_digit = bare.ends_with(|letter: char| letter.is_ascii_digit());
            let before_digit = letters.peek().is_some_and(char::is_ascii_digit);
            let is_padding =
                before_digit && (letter == '0' && !after_digit || letter == '-' && bare.ends_with(char::is_alphabetic));
            if !is_padding && (!letter.is_whitespace() || after_digit && before_digit) {
                bare.push(letter);
            }
        }
        bare
    });
    let is_number = |rest: &&str| row.ends_with(char::is_alphabetic) && rest.parse::<u32>().is_ok();
    let short = number.strip_prefix(&row).filter(is_number).map(str::to_owned);
    [section, row, short.unwrap_or(number)]
}
