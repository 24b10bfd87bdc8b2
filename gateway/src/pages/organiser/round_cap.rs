//! A round's cap on the pages: a number, and a unit that says whether it counts tickets or per cent.

use crate::pages::shared::edits::Field;
use crate::pages::shared::form_reader::{FormReader, positive, text_of};
use vestibule_engine::RoundCap;
use vestibule_web::views::CapView;

/// `None` unless the text is a valid cap. A typed per cent sign overrides the unit.
pub(super) fn parse_cap(text: &str, unit: &str) -> Option<RoundCap> {
    let number = positive(text.trim_end_matches('%').trim_end())?;
    let cap = if unit == "tickets" && !text.ends_with('%') {
        RoundCap::Tickets(number)
    } else {
        RoundCap::Percent(u8::try_from(number).ok()?)
    };
    cap.validate().is_ok().then_some(cap)
}

pub(super) const fn cap_view(cap: RoundCap) -> CapView {
    match cap {
        RoundCap::Tickets(count) => CapView { count, unit: "tickets" },
        RoundCap::Percent(percent) => CapView { count: percent as u32, unit: "percent" },
    }
}

pub(super) fn cap_fields(suffix: &str, cap: Option<RoundCap>) -> [Field; 2] {
    let view = cap.map(cap_view);
    let unit = view.map_or("percent", |it| it.unit);
    [
        Field::text(&format!("cap-{suffix}"), &text_of(view.map(|it| it.count))).labelled("round-cap"),
        Field::text(&format!("unit-{suffix}"), unit)
            .labelled("round-cap-unit")
            .shown_as_key(&format!("round-cap-{unit}")),
    ]
}

/// The cap, if its number or its unit was edited.
pub(super) fn read_cap(reader: &mut FormReader<'_>, suffix: &str) -> Option<Option<RoundCap>> {
    let number = format!("cap-{suffix}");
    let unit = format!("unit-{suffix}");
    reader.edited_text(&number).or_else(|| reader.edited_text(&unit))?;
    let unit = reader.text(&unit);
    Some(reader.optional(&number, "round-cap", |text| parse_cap(text, unit)))
}
