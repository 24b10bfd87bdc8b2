//! Detects the meaning of each column from its header.

use crate::line::{Cell, Line};
use unicode_normalization::UnicodeNormalization;
use vestibule_engine::plan::{is_about_seats, words};

/// The meaning of a column.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Field {
    /// A part of the venue that has sections.
    Level,
    Section,
    Row,
    Seat,
    /// The last of the seats that begin with [`Field::Seat`].
    LastSeat,
    /// The number of the seats that begin with [`Field::Seat`].
    SeatCount,
    /// The standing capacity.
    Capacity,
    Category,
    Price,
}

/// What the title of the seat column says about its cells.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SeatTitle {
    /// They name all seats of their line.
    Plain,
    /// They name the first seat.
    First,
    /// They count the seats, and no other column numbers them.
    Count,
}

/// A column of the list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Column {
    pub(crate) at: usize,
    pub(crate) title: String,
    /// `None` for remarks, flags and unrecognised columns.
    pub(crate) field: Option<Field>,
    /// How well the title matches the field. Among several columns for one field, the highest score wins.
    score: u8,
    /// Whether its first cells are only 0 and 1, under a title that names no price.
    has_marks: bool,
    seat_title: SeatTitle,
}

/// The columns of a list, best match first.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Columns(Vec<Column>);

/// Strong and ambiguous header keywords for each field, in normalised form.
const WORDS: [(Field, &str, &str); 7] = [
    (Field::Level, "level tier ebene floor stand tribune saalteil hausteil etage niveau planta", ""),
    (
        Field::Section,
        "section block sector sektor bloc secteur seccion settore vak blok sec sect",
        "bereich area zone zona",
    ),
    (
        Field::Row,
        "row rows reihe reihen sitzreihe rowname rownumber reihennummer reihennr rangee fila rij rad rzad",
        "rang",
    ),
    (
        Field::Seat,
        "seat seats platz platze sitz sitze sitzplatz sitzplatze seatnumber seatno platznummer platznr sitznummer sitznr siege \
         asiento butaca posto stoel miejsce",
        "col column place",
    ),
    (Field::Capacity, "stehplatze standingplaces staanplaatsen", "capacity kapazitat"),
    (
        Field::Category,
        "category categories kategorie cat kat pk preiskategorie platzkategorie preisgruppe platzgruppe preisklasse pricecategory \
         pricegroup priceband pricelevel pricezone pricetier categorie categoria kategoria",
        "class klasse grade preiscode",
    ),
    (
        Field::Price,
        "price preis einzelpreis ticketpreis ticketprice kartenpreis prix precio prezzo prijs cena",
        "baseprice cost",
    ),
];

/// Header words for seats, which the next three lists qualify.
const SEAT_WORDS: &str = "seat seats platz platze sitz sitze sitzplatz sitzplatze";
const FIRST: &str = "first from start starting lowest von ab erster";
const LAST: &str = "last to end ending highest bis letzter";
const COUNT: &str = "count qty quantity anzahl";
/// Header words that indicate human-readable labels.
const NAMES: &str = "nr no num number numero nummer name label letter bezeichnung";
/// Header words that indicate machine identifiers.
const IDS: &str = "id code index";
/// Prefixes of header words that indicate a reduced price.
const REDUCED: &str = "ermaßig ermassig ermaessig reduziert reduced concession discount reduit";
/// Header words that name the people who pay a reduced price.
const REDUCED_FOR: &str = "child children kids junior youth student students senior seniors kinder kinderpreis \
                           jugend schuler studenten studierende senioren";
/// Header words that are ignored.
const FILLERS: &str = "der the of in inkl incl brutto gross mwst vat eur euro chf usd gbp";
/// Titles of the full price. They count only above amounts, because “Adult” or “Standard” may also mark seats.
const FULL: &str = "full fullprice adult adults standard regular normal normalpreis vollpreis vollzahler voll regularer \
    standardpreis grundpreis erwachsene erwachsener erw";
const PRICE_WORDS: &str = "price prices preis preise prix kinderpreis";
/// The other words that the title of a price can have.
const QUALIFIERS: &str =
    "ticket tickets rate tarif karte karten and und for fur under over unter bis ab to years jahre";

/// Lower-cases the text, strips accents, and replaces everything but letters and digits with spaces.
pub(crate) fn normalise(text: &str) -> String {
    let letters = text.nfkd().flat_map(char::to_lowercase).filter(|letter| !('\u{300}'..='\u{36f}').contains(letter));
    letters.map(|letter| if letter.is_alphanumeric() { letter } else { ' ' }).collect()
}

pub(crate) fn is_in(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

/// Returns the significant part of a title. For `seat_row` and `rowSeat`, that is `row`.
fn title_keyword(title: &str) -> String {
    let mut words = words(title);
    words.retain(|word| ![NAMES, IDS, FILLERS].iter().any(|words| is_in(word, words)));
    if words == ["row", "seat"] && title.chars().all(|letter| letter.is_alphabetic() || letter == '_') {
        words.pop();
    }
    let is_of_seat = words.len() > 1 && is_in(&words[0], "seat seating platz sitz");
    words[usize::from(is_of_seat)..].concat()
}

/// Whether a column title is a plural word for seats.
pub(crate) fn is_plural(title: &str) -> bool {
    normalise(title).split_whitespace().any(|word| matches!(word, "seats" | "platze" | "sitze" | "sitzplatze"))
}

/// Recognises titles such as “First seat”, “Seat to” and “Number of seats”.
fn span_field(title: &[String]) -> Option<(Field, SeatTitle)> {
    let rest: Vec<&String> = title.iter().filter(|word| !is_in(word, FILLERS) && !is_in(word, NAMES)).collect();
    let qualifier = match rest[..] {
        [word, seat] | [seat, word] if is_in(seat, SEAT_WORDS) => word.as_str(),
        [word] if word == "seats" && is_in(&title[0], "num number no nr") => "count",
        [word] if is_in(word, "numseats seatcount platzanzahl sitzanzahl sitzplatzanzahl") => "count",
        [word] => word.strip_suffix("seat")?,
        _ => return None,
    };
    let kinds = [
        (FIRST, Field::Seat, SeatTitle::First),
        (LAST, Field::LastSeat, SeatTitle::Plain),
        (COUNT, Field::SeatCount, SeatTitle::Count),
    ];
    kinds.into_iter().find(|(words, ..)| is_in(qualifier, words)).map(|(_, field, kind)| (field, kind))
}

impl Column {
    pub(crate) fn names_price(&self) -> bool {
        words(&self.title).iter().any(|word| is_in(word, PRICE_WORDS))
    }

    /// Whether the title has such a word, and otherwise only words that belong to a price. “Reduced view” has another.
    fn is_titled(&self, is_meant: impl Fn(&str) -> bool) -> bool {
        let title = normalise(&self.title);
        let fits = |word: &str| {
            is_meant(word)
                || word.contains(char::is_numeric)
                || [FILLERS, PRICE_WORDS, QUALIFIERS].iter().any(|it| is_in(word, it))
        };
        !self.has_marks && title.split_whitespace().any(&is_meant) && title.split_whitespace().all(fits)
    }

    /// The ticket type of a column with reduced prices: “Child” for “Child price (€)”. `None` if the column may hold
    /// the amounts taken off instead of prices.
    pub(crate) fn ticket_type_name(&self) -> Option<String> {
        let is_name = |word: &&str| {
            let plain = normalise(word);
            plain.split_whitespace().any(|it| !is_in(it, FILLERS) && !is_in(it, "price prices preis preise prix"))
        };
        let name = self.title.split([' ', '_']).filter(is_name).collect::<Vec<_>>().join(" ");
        let title = normalise(&self.title);
        let has = |words: &str| title.split_whitespace().any(|word| is_in(word, words));
        let is_deduction = has("discount discounts ermaßigung ermassigung ermaessigung") && !has("price preis");
        (!is_deduction && !self.title.contains('%')).then_some(name)
    }

    fn new(at: usize, title: &str) -> Self {
        let all = words(title);
        if let Some((field, seat_title)) = span_field(&all) {
            return Self { at, title: title.to_owned(), field: Some(field), score: 7, has_marks: false, seat_title };
        }
        let keyword = title_keyword(title);
        let has = |words: &str| all.iter().any(|word| is_in(word, words));
        let found =
            WORDS.iter().find_map(|&(field, good, weak)| match (is_in(&keyword, good), is_in(&keyword, weak)) {
                (false, false) => None,
                // Ticketing systems call a category its price code.
                _ if field == Field::Price && has("code") => Some((Field::Category, 2)),
                _ if has(IDS) => Some((field, 1)),
                (true, _) => Some((field, 4 + u8::from(has(NAMES)) + u8::from(has("number nummer nr no")))),
                (false, true) => Some((field, 3)),
            });
        let is_number = matches!(&all[..], [word] if is_in(word, "number nummer numero"));
        let (field, score) = found.or(is_number.then_some((Field::Seat, 2))).unzip();
        let score = score.unwrap_or_default();
        Self { at, title: title.to_owned(), field, score, has_marks: false, seat_title: SeatTitle::Plain }
    }
}

impl Columns {
    /// Parses the line as a header, which needs at least a seat or standing capacity column. `below` holds the first
    /// lines after it.
    pub(crate) fn find(line: &Line, below: &[Line]) -> Option<Self> {
        Some(Self::of(line, below)).filter(Self::has_places)
    }

    /// Parses the titles of a line, even if they are no complete header.
    pub(crate) fn of(line: &Line, below: &[Line]) -> Self {
        let titles =
            line.filled().filter_map(|(at, cell)| if let Cell::Text(title) = cell { Some((at, title)) } else { None });
        let mut columns = Self(titles.map(|(at, title)| Column::new(at, title)).collect());
        // “Block” can also mean "block this seat". Such a column has tick marks, or has gaps while another section
        // column has none.
        let cells =
            |at: usize| below.iter().filter(|line| line.filled().count() > 1).map(move |line| line.cell(at).text());
        let sections: Vec<usize> =
            columns.0.iter().filter(|it| it.field == Some(Field::Section)).map(|it| it.at).collect();
        let is_full = |at: usize| cells(at).all(|text| !text.is_empty());
        for column in columns.0.iter_mut().filter(|column| words(&column.title) == ["block"]) {
            let has_ticks =
                cells(column.at).any(|text| text == "x" || is_in(&text.to_lowercase(), "yes ja true false"));
            if has_ticks || !is_full(column.at) && sections.iter().any(|&other| is_full(other)) {
                column.field = None;
            }
        }
        // “End seat” may also mark the seats at an aisle.
        for column in
            columns.0.iter_mut().filter(|it| it.field == Some(Field::LastSeat) || it.seat_title == SeatTitle::First)
        {
            let is_mark = |text: &str| is_in(&text.to_lowercase(), "x y yes no ja nein true false");
            let has_numbers =
                cells(column.at).any(|text| text.contains(char::is_numeric) && text != "0" && text != "1");
            let has_zeros = column.field == Some(Field::LastSeat) && cells(column.at).any(|text| text == "0");
            if !has_numbers && (has_zeros || cells(column.at).any(|text| is_mark(&text))) {
                column.field = None;
            }
        }
        columns.pair_seat_columns();
        for column in columns.0.iter_mut().filter(|column| column.field.is_none()) {
            let numbers: Vec<_> = cells(column.at).filter(|text| text.contains(char::is_numeric)).collect();
            column.has_marks =
                !column.names_price() && !numbers.is_empty() && numbers.iter().all(|it| it == "0" || it == "1");
            if !numbers.is_empty() && column.is_titled(|word| is_in(word, FULL)) {
                column.field = Some(Field::Price);
                column.score = 3;
            }
        }
        columns.0.sort_by_key(|column| std::cmp::Reverse(column.score));
        // An area that contains blocks is a level. “Rang” means row in French, but level in German.
        let is_above = |column: &Column| {
            let best = column.field.and_then(|field| columns.at(field));
            let own = title_keyword(&column.title);
            (column.field == Some(Field::Section) || own == "rang")
                && best.is_some_and(|best| title_keyword(&best.title) != own)
        };
        if let Some(above) = columns.0.iter().position(is_above).filter(|_| columns.at(Field::Level).is_none()) {
            columns.0[above].field = Some(Field::Level);
        }
        if columns.at(Field::Section).is_none()
            && let Some(level) = columns.0.iter_mut().rfind(|column| column.field == Some(Field::Level))
        {
            level.field = Some(Field::Section);
        }
        columns
    }

    /// Settles the titles whose meaning depends on the other seat columns.
    fn pair_seat_columns(&mut self) {
        let only = |columns: &Self, titles: &str| {
            columns.0.iter().position(|column| matches!(&words(&column.title)[..], [word] if is_in(word, titles)))
        };
        if self.at(Field::Seat).is_none()
            && let Some(first) = only(self, "from von")
        {
            if let Some(last) = only(self, "to bis") {
                self.0[first].field = Some(Field::Seat);
                self.0[first].seat_title = SeatTitle::First;
                self.0[last].field = Some(Field::LastSeat);
            }
        } else if self.0.iter().any(|it| it.field == Some(Field::Seat) && it.seat_title == SeatTitle::First) {
            for (titles, field) in [("to bis", Field::LastSeat), ("seats platze sitze anzahl", Field::SeatCount)] {
                if self.at(field).is_none()
                    && let Some(at) = only(self, titles)
                {
                    self.0[at].field = Some(field);
                }
            }
        }
        if self.at(Field::Seat).is_none()
            && self.at(Field::LastSeat).is_none()
            && let Some(count) = self.0.iter_mut().find(|column| column.field == Some(Field::SeatCount))
        {
            count.field = Some(Field::Seat);
        }
    }

    /// Whether there is a column of seats or of standing places.
    pub(crate) fn has_places(&self) -> bool {
        self.at(Field::Seat).is_some() || self.at(Field::Capacity).is_some_and(|it| it.score > 3)
    }

    /// The number of columns with a field.
    pub(crate) fn field_count(&self) -> usize {
        self.0.iter().filter(|column| column.field.is_some()).count()
    }

    /// Whether a column says where a line's seats end.
    pub(crate) fn has_span_end(&self) -> bool {
        self.at(Field::LastSeat).or(self.at(Field::SeatCount)).is_some()
    }

    pub(crate) fn seat_title(&self) -> SeatTitle {
        self.at(Field::Seat).map_or(SeatTitle::Plain, |column| column.seat_title)
    }

    /// A line's text for a field, which is empty if there is no such column. A count is read without its number format.
    pub(crate) fn text(&self, line: &Line, field: Field) -> String {
        match self.at(field).map(|column| line.cell(column.at)) {
            Some(Cell::Formatted { value, .. }) if matches!(field, Field::Capacity | Field::SeatCount) => {
                value.to_string()
            }
            Some(cell) => cell.text().into_owned(),
            None => String::new(),
        }
    }

    /// The place of a cell, for messages.
    pub(crate) fn location(&self, line: u64, field: Field) -> String {
        match self.at(field) {
            Some(column) => format!("line {line}, column {}", column.title),
            None => format!("line {line}"),
        }
    }

    /// The first column that is read, but that a repeated header titles as another field.
    pub(crate) fn moved_in(&self, header: &Line) -> Option<&Column> {
        let repeated = Self::of(header, &[]);
        self.0.iter().find(|own| {
            let is_replaced = repeated.titled(own.at).is_none_or(|it| it.field != own.field && it.title != own.title);
            let is_elsewhere = repeated.0.iter().any(|it| it.title == own.title);
            own.field.is_some()
                && is_replaced
                && (is_elsewhere || repeated.titled(own.at).is_some_and(|it| it.field.is_some()))
        })
    }

    /// The number of recognised titles.
    pub(crate) fn recognised_count(&self) -> usize {
        self.0.iter().filter(|column| column.field.is_some() || is_about_seats(&column.title)).count()
    }

    /// The column that is read for a field.
    pub(crate) fn at(&self, field: Field) -> Option<&Column> {
        self.0.iter().find(|column| column.field == Some(field))
    }

    /// The column at this position, if it has a title.
    pub(crate) fn titled(&self, at: usize) -> Option<&Column> {
        self.0.iter().find(|column| column.at == at)
    }

    /// The column that names a seat's hall or show.
    pub(crate) fn hall_column(&self) -> Option<&Column> {
        let halls =
            "hall saal room screen auditorium theatre theater cinema venue event show showtime screening vorstellung";
        self.0.iter().find(|column| is_in(&title_keyword(&column.title), halls))
    }

    /// Columns with reduced prices.
    pub(crate) fn reduced_price_columns(&self) -> impl Iterator<Item = &Column> {
        // “Kind” means child only in German.
        let is_german = self
            .at(Field::Price)
            .is_some_and(|price| ["preis", "erw", "voll"].iter().any(|it| normalise(&price.title).contains(it)));
        let is_reduced = move |word: &str| {
            word == "erm"
                || is_german && word == "kind"
                || is_in(word, REDUCED_FOR)
                || REDUCED.split(' ').any(|stem| word.starts_with(stem))
        };
        self.0.iter().filter(move |column| column.field.is_none() && column.is_titled(is_reduced))
    }

    /// Columns that are unused because another column matches their field better.
    pub(crate) fn superseded(&self) -> impl Iterator<Item = &Column> {
        self.0.iter().filter(|column| column.field.is_some_and(|field| self.at(field) != Some(column)))
    }
}
