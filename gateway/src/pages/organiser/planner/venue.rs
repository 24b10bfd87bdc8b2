//! The venue step: choose an existing venue, upload a file, or generate a layout from seat and row counts.

use super::context::PlannerContext;
use super::{currency, drawing, questions, ticket_types};
use crate::cache::Layout;
use crate::http::problem::Problem;
use crate::pages::organiser::fields::{PlannerErrors, parse_number_field, submitted_or_saved};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::local_time::{VenueTimeZone, ZONES};
use crate::pages::shared::view_models::{list_lines_view, moment};
use crate::services::{AppState, ListedPrices, NewVenue, VenueFile, parse_venue_file};
use crate::tokens::Caller;
use bytes::Bytes;
use futures::future::join_all;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::bodies::preview::ListLines;
use vestibule_engine::plan::{Answers, ExtraArea, ListedSeat, PlanProblems, Question, lay_out_with_areas};
use vestibule_engine::{
    AREA_CAPACITY_MAX, Currency, Money, SEAT_BLOCKED, SEAT_RESTRICTED_VIEW, SEAT_WHEELCHAIR, SeatMap, VenueDetails,
    VenueId,
};
use vestibule_seatlist::CategoryPrice;
use vestibule_web::minor_digits;
use vestibule_web::views::{
    ChosenVenue, Drawing, Moment, PlanNote, PlannerFieldError, VenueChoice, VenuePart, VenueStep,
};

/// Maximum number of seats in a generated layout.
const SEATS_MAX: u32 = 20_000;
/// Maximum number of venues whose seat count or creation time is shown.
const COUNTED_MAX: usize = 20;
/// How many warnings about a file are saved.
const NOTES_MAX: usize = 20;

/// The other inputs describe a new venue, and have no saved values.
pub(super) fn field(saved: &PlannerContext) -> Field {
    let venue = saved.outline.venue.map(|venue| venue.to_string()).unwrap_or_default();
    let name = saved.layout.as_ref().map(|layout| layout.name.clone()).unwrap_or_default();
    Field::text("house", &venue).labelled("plan-house").shown_as(name)
}

/// The id of a venue, `file` or `made`. Filling in one of the options selects it.
pub(super) fn chosen_source<'a>(form: &'a Form, file: &[u8]) -> &'a str {
    match form.text("house") {
        "" if !file.is_empty() => "file",
        "" if !form.text("seats").is_empty() || !form.text("standing").is_empty() => "made",
        source => source,
    }
}

pub(super) async fn apply_form(
    context: &mut PlannerContext,
    form: &Form,
    file: Bytes,
    page: &mut VenueStep,
) -> Result<PlannerErrors, Problem> {
    let mut wrong = PlannerErrors::new();
    let before = context.clock();
    let known = context.venues.iter().map(|known| known.venue).find(|venue| venue.to_string() == form.text("house"));
    if let Some(venue) = known {
        if context.outline.venue != Some(venue) {
            context.outline.notes.clear();
            context.outline.list_lines = None;
            set_venue(context, venue, &before).await?;
            let listed = context.app.catalogue.get_listed_prices(context.caller, venue).await?;
            suggest_prices(context, listed);
        }
        return Ok(wrong);
    }
    let Some(mut parsed) = parse_new_venue(&context.app, form, file, page, &mut wrong).await? else { return Ok(wrong) };
    let venue = find_or_create(&context.app, context.caller, form, &context.venues, &mut parsed).await?;
    context.venues = context.app.catalogue.list_own_venues(context.caller).await?;
    context.outline.notes = parsed.notes.into_iter().map(|note| [note.place, note.message]).collect();
    context.outline.list_lines = parsed.lines;
    set_venue(context, venue, &before).await?;
    set_prices(context, &parsed.prices.full_prices);
    ticket_types::import(context, &parsed.prices.ticket_types);
    Ok(wrong)
}

/// A new venue as a form describes it.
pub(in crate::pages::organiser) struct ParsedVenue {
    details: NewVenue,
    map: Arc<SeatMap>,
    /// Warnings about its file.
    pub(in crate::pages::organiser) notes: Vec<PlanNote>,
    pub(in crate::pages::organiser) lines: Option<ListLines>,
    prices: ListedPrices,
}

/// Reads a new venue from a file or from seat counts. Returns `None` after recording errors in `wrong`, or questions
/// about the file in `seen`.
pub(in crate::pages::organiser) async fn parse_new_venue(
    app: &AppState,
    form: &Form,
    file: Bytes,
    seen: &mut VenueStep,
    wrong: &mut PlannerErrors,
) -> Result<Option<ParsedVenue>, Problem> {
    seen.standing_capacity = form.text("standing").to_owned();
    let source = chosen_source(form, &file);
    let pool = &app.ctx.file_pool;
    let made = match source {
        "file" if form.has("carried") => {
            let carried = form.text("carried").to_owned();
            let answers = questions::parse_answers(form);
            pool.run(move || inspect_upload(&questions::decode_file(&carried)?, &answers)).await??
        }
        "file" if file.is_empty() => {
            wrong.insert("file".to_owned(), PlannerFieldError::Needed);
            return Ok(None);
        }
        "file" => pool.run(move || inspect_upload(&file, &Answers::new())).await??,
        "made" => match (generate_standing_area(form, wrong), generate_rows(form, wrong)) {
            (area, Some(seats)) => {
                let name = form.text(if form.text("name").is_empty() { "part" } else { "name" }).to_owned();
                let plan = move || lay_out_with_areas(&name, &seats, area.as_slice());
                pool.run(move || inspect_upload(plan().as_bytes(), &Answers::new())).await??
            }
            (_, None) => return Ok(None),
        },
        _ => {
            wrong.insert("house".to_owned(), PlannerFieldError::Needed);
            return Ok(None);
        }
    };
    let FileContent { map, notes, lines, drawing, prices, unanswered: open } = made;
    let Some(map) = map else {
        seen.notes = notes;
        seen.lines = lines.as_ref().map(list_lines_view);
        seen.drawing = drawing;
        wrong.insert("file".to_owned(), PlannerFieldError::File);
        return Ok(None);
    };
    let name = Some(form.text("name")).filter(|name| !name.is_empty()).unwrap_or(&map.name).to_owned();
    let zone = Some(form.text("zone").to_owned()).filter(|zone| ZONES.contains(zone));
    for (field, is_missing) in [("name", name.is_empty()), ("zone", zone.is_none())] {
        if is_missing {
            wrong.insert(field.to_owned(), PlannerFieldError::Needed);
        }
    }
    let mut new = NewVenue { name, city: form.text("place").to_owned(), country: String::new(), time_zone: zone };
    if new.check().is_err() || new.name.chars().count() > 200 || new.city.chars().count() > 200 {
        wrong.entry("name".to_owned()).or_insert(PlannerFieldError::Text);
    }
    if !wrong.is_empty() {
        return Ok(None);
    }
    if let Some((asked, file)) = open {
        seen.questions = asked.into_iter().map(questions::view).collect();
        seen.encoded_file = file;
        return Ok(None);
    }
    Ok(Some(ParsedVenue { details: new, map: Arc::new(map), notes, lines, prices }))
}

/// The number of seats and places for sale in each venue. Only for the newest venues, since each must be loaded.
async fn count_seats(app: &AppState, venues: &[VenueDetails]) -> BTreeMap<VenueId, u64> {
    let asked = venues.iter().rev().take(COUNTED_MAX).map(|venue| async {
        // If this fails, the page only omits the count.
        let layout = app.ctx.cache.layout(venue.venue).await.ok()?;
        Some((venue.venue, seats_by_category(&layout.corrected_map).iter().sum()))
    });
    join_all(asked).await.into_iter().flatten().collect()
}

/// The city of the chosen venue.
fn venue_city(context: &PlannerContext) -> &str {
    context.venues.iter().find(|it| Some(it.venue) == context.outline.venue).map_or("", |venue| venue.city.as_str())
}

/// Sets the venue. Planned times keep their local hour in its time zone, and an event without a city of its own gets the
/// venue's.
async fn set_venue(context: &mut PlannerContext, venue: VenueId, before: &VenueTimeZone) -> Result<(), Problem> {
    let layout = context.app.ctx.cache.layout(venue).await?;
    let follows_venue = context.outline.event.city.is_empty() || context.outline.event.city == venue_city(context);
    context.outline.set_venue(venue, &layout);
    let city = venue_city(context).to_owned();
    if follows_venue && !city.is_empty() {
        context.outline.event.city = city;
    }
    context.layout = Some(layout);
    let clock = context.clock();
    let outline = &mut context.outline;
    let times =
        [&mut outline.sale.prequeue_at, &mut outline.sale.opens_at, &mut outline.sale.closes_at].into_iter().flatten();
    times.chain(&mut outline.dates).for_each(|at| *at = clock.same_wall_time(before, *at));
    Ok(())
}

/// Creates the venue unless an identical one is `known`, so that uploading a file twice creates no duplicate. Either
/// way, the venue gets the file's prices.
pub(in crate::pages::organiser) async fn find_or_create(
    app: &AppState,
    caller: Caller,
    form: &Form,
    known: &[VenueDetails],
    parsed: &mut ParsedVenue,
) -> Result<VenueId, Problem> {
    if let Some(message) = app.catalogue.drop_unsupported_shapes(&mut parsed.map).await? {
        parsed.notes.push(PlanNote { place: "the file".to_owned(), message });
    }
    let venue = match find_identical(app, known, parsed).await? {
        Some(venue) => venue,
        None => {
            let map = Arc::clone(&parsed.map);
            app.catalogue.create_venue(caller, &form.key.step("venue"), parsed.details.clone(), map).await?.value.0
        }
    };
    if !app.catalogue.set_listed_prices(caller, &form.key.step("prices"), venue, &parsed.prices).await? {
        let message = "there are too many prices to suggest them for later events".to_owned();
        parsed.notes.push(PlanNote { place: "the file".to_owned(), message });
    }
    Ok(venue)
}

async fn find_identical(
    app: &AppState,
    known: &[VenueDetails],
    parsed: &ParsedVenue,
) -> Result<Option<VenueId>, Problem> {
    let new = &parsed.details;
    for venue in known {
        let is_in_city = venue.city == new.city || new.city.is_empty();
        let is_alike = venue.name == new.name && is_in_city && venue.time_zone == new.time_zone;
        if is_alike && app.ctx.cache.layout(venue.venue).await?.map == parsed.map {
            return Ok(Some(venue.venue));
        }
    }
    Ok(None)
}

/// Fills in the prices of the venue's seat list that the draft lacks. Only a draft without any prices gets its concessions.
fn suggest_prices(context: &mut PlannerContext, mut listed: ListedPrices) {
    let outline = &context.outline;
    let is_unpriced = outline.prices.is_empty() && outline.ticket_types.is_empty();
    if !is_unpriced {
        let code = outline.price_currency().map(|currency| currency.to_string());
        listed.full_prices.retain(|it| {
            let is_in_currency = it.price.as_ref().is_some_and(|it| it.currency.is_none() || it.currency == code);
            is_in_currency && !outline.prices.contains_key(&it.category)
        });
    }
    set_prices(context, &listed.full_prices);
    if is_unpriced {
        ticket_types::import(context, &listed.ticket_types);
    }
}

/// Replaces the draft's prices with those of a seat list, and records the changes. If the list names no currency, the
/// draft's or the venue's is used.
fn set_prices(context: &mut PlannerContext, prices: &[CategoryPrice]) {
    let venue = context.venues.iter().find(|venue| Some(venue.venue) == context.outline.venue);
    let usual = currency::of_venue(venue, context.outline.effective_time_zone(&context.venues)).and_then(Currency::new);
    let named = prices.iter().find_map(|it| Currency::new(it.price.as_ref()?.currency.as_ref()?));
    let outline = &mut context.outline;
    let Some(currency) = named.or(outline.currency).or(usual).filter(|_| !prices.is_empty()) else { return };
    let code = currency.to_string();
    let before = outline.prices.clone();
    outline.currency = Some(currency);
    outline.prices.retain(|_, price| price.currency == currency);
    for CategoryPrice { category, price, .. } in prices {
        let is_sold = context
            .layout
            .iter()
            .flat_map(|layout| &layout.corrected_map.categories)
            .any(|known| known.name == *category);
        // If the list has conflicting prices, leave the price empty for the next step.
        match price.as_ref().filter(|price| is_sold && price.currency.as_ref().is_none_or(|named| *named == code)) {
            Some(price) => outline
                .prices
                .insert(category.clone(), Money { amount: price.minor_units(minor_digits(&code)), currency }),
            None => outline.prices.remove(category),
        };
    }
    let write = |price: &Money| format!("{} {}", crate::common::spreadsheet::decimal(*price), price.currency);
    let changed =
        before.iter().filter_map(|(name, old)| Some((name, old, outline.prices.get(name).filter(|new| *new != old)?)));
    let note =
        |(name, old, new)| ["the file".to_owned(), format!("“{name}” now costs {}, not {}", write(new), write(old))];
    outline.notes.extend(changed.take(NOTES_MAX).map(note));
}

/// The content of a file, as the page shows it.
struct FileContent {
    map: Option<SeatMap>,
    notes: Vec<PlanNote>,
    lines: Option<ListLines>,
    drawing: Option<Drawing>,
    prices: ListedPrices,
    /// The file's questions and the compressed file, unless all questions are answered.
    unanswered: Option<(Vec<Question>, String)>,
}

fn inspect_upload(file: &[u8], answers: &Answers) -> Result<FileContent, Problem> {
    let VenueFile { map, prices, ticket_types, problems, warnings, lines, plan, questions: asked } =
        parse_venue_file(file, false, answers)?;
    let prices = ListedPrices { full_prices: prices, ticket_types };
    if problems.is_empty() {
        let is_answered = (1..=asked.len()).all(|number| answers.contains_key(&number));
        let open = if is_answered { None } else { Some((asked, questions::encode_file(file)?)) };
        return Ok(FileContent { map, notes: notes_of(&warnings), lines, drawing: None, prices, unanswered: open });
    }
    let drawing = plan.and_then(|plan| drawing::draw_invalid_plan(plan.get(), &problems));
    Ok(FileContent { map: None, notes: notes_of(&problems), lines, drawing, prices, unanswered: None })
}

fn notes_of(problems: &PlanProblems) -> Vec<PlanNote> {
    let named = problems.named.iter().take(NOTES_MAX);
    let mut notes: Vec<PlanNote> =
        named.map(|it| PlanNote { place: it.place.clone(), message: it.message.clone() }).collect();
    let more = problems.named.len().saturating_sub(NOTES_MAX) + problems.more;
    notes.extend((more > 0).then(|| PlanNote { place: "elsewhere".to_owned(), message: format!("{more} more") }));
    notes
}

/// The standing area of a generated layout. It has its own price category.
fn generate_standing_area(form: &Form, wrong: &mut PlannerErrors) -> Option<ExtraArea> {
    let name = Some(form.text("area")).filter(|name| !name.is_empty()).unwrap_or("Standing");
    let capacity = (!matches!(form.text("standing"), "" | "0"))
        .then(|| parse_number_field(form, "standing", AREA_CAPACITY_MAX, wrong))?;
    Some(ExtraArea { name: name.to_owned(), capacity, category: name.to_owned() })
}

/// The seats of a generated layout: rows of equal length, with any remainder in the first rows.
fn generate_rows(form: &Form, wrong: &mut PlannerErrors) -> Option<Vec<ListedSeat>> {
    if matches!(form.text("seats"), "" | "0") && !matches!(form.text("standing"), "" | "0") {
        return wrong.is_empty().then(Vec::new);
    }
    let seats = parse_number_field(form, "seats", SEATS_MAX, wrong);
    let rows = match form.text("rows") {
        // Makes the venue a little wider than deep.
        "" => (f64::from(seats) / 1.6).sqrt().ceil() as u32,
        _ => parse_number_field(form, "rows", SEATS_MAX, wrong),
    };
    if rows > seats {
        wrong.insert("rows".to_owned(), PlannerFieldError::Number);
    }
    if !wrong.is_empty() {
        return None;
    }
    let part = Some(form.text("part")).filter(|part| !part.is_empty()).unwrap_or("Hall");
    let seat = |row: u32, number: u32| ListedSeat {
        section: part.to_owned(),
        row: (row + 1).to_string(),
        number: (number + 1).to_string(),
        category: part.to_owned(),
        flags: 0,
    };
    let len_of = |row: u32| seats / rows + u32::from(row < seats % rows);
    Some(
        (0..rows)
            .flat_map(|row| (0..len_of(row)).map(move |number| (row, number)))
            .map(|(row, at)| seat(row, at))
            .collect(),
    )
}

/// The details of the chosen venue.
pub(super) fn selected_venue(context: &PlannerContext) -> Option<ChosenVenue> {
    context.layout.as_deref().map(summarise)
}

/// Counts a venue's seats by section and kind.
pub(in crate::pages::organiser) fn summarise(layout: &Layout) -> ChosenVenue {
    let map = &layout.corrected_map;
    let with = |flag: u8| map.seats().filter(|seat| seat.flags & flag != 0).count() as u64;
    let sections = map.sections.iter().map(|section| VenuePart {
        name: section.name.clone(),
        rows: Some(section.rows.len() as u64),
        seats: section.rows.iter().map(|row| row.seats.len() as u64).sum(),
    });
    let areas =
        map.areas.iter().map(|area| VenuePart { name: area.name.clone(), rows: None, seats: area.capacity.into() });
    let parts: Vec<VenuePart> = sections.chain(areas).collect();
    ChosenVenue {
        name: layout.name.clone(),
        city: layout.city.clone(),
        seats: parts.iter().map(|part| part.seats).sum(),
        parts,
        wheelchairs: with(SEAT_WHEELCHAIR),
        restricted: with(SEAT_RESTRICTED_VIEW),
        blocked: with(SEAT_BLOCKED),
    }
}

/// Seats and places by category, in the order of the layout.
pub(super) fn seats_by_category(map: &SeatMap) -> Vec<u64> {
    let mut counts: BTreeMap<u16, u64> = BTreeMap::new();
    map.seats().for_each(|seat| *counts.entry(seat.category.0).or_default() += 1);
    map.areas.iter().for_each(|area| *counts.entry(area.category.0).or_default() += u64::from(area.capacity));
    (0..map.categories.len()).map(|at| counts.get(&(at as u16)).copied().unwrap_or_default()).collect()
}

/// The venues that can be chosen. Those with the same name are numbered, in case they have no [`creation_dates`].
pub(in crate::pages::organiser) async fn choices(app: &AppState, venues: &[VenueDetails]) -> Vec<VenueChoice> {
    let seats = count_seats(app, venues).await;
    let choice = |(at, venue): (usize, &VenueDetails)| {
        let is_namesake = |other: &&VenueDetails| other.name.to_lowercase() == venue.name.to_lowercase();
        let namesakes = venues.iter().filter(is_namesake).count();
        VenueChoice {
            venue: venue.venue.to_string(),
            name: venue.name.clone(),
            city: venue.city.clone(),
            seats: seats.get(&venue.venue).copied(),
            // Venues are in the order in which they were made.
            number: (namesakes > 1).then(|| venues[..=at].iter().filter(is_namesake).count() as u64),
        }
    };
    venues.iter().enumerate().map(choice).collect()
}

/// When the venues that share their name with another were created, by venue id. `choices` is in the order of `venues`.
pub(in crate::pages::organiser) async fn creation_dates(
    app: &AppState,
    venues: &[VenueDetails],
    choices: &[VenueChoice],
) -> BTreeMap<String, Moment> {
    let namesakes = venues.iter().zip(choices).filter(|(_, choice)| choice.number.is_some());
    let ids: Vec<VenueId> = namesakes.rev().take(COUNTED_MAX).map(|(venue, _)| venue.venue).collect();
    // If this fails, the page numbers the venues instead.
    let times = app.catalogue.get_venue_creation_times(&ids).await.unwrap_or_default();
    let date = |venue: &VenueDetails| {
        Some((venue.venue.to_string(), moment(*times.get(&venue.venue)?, venue.time_zone.as_deref())))
    };
    venues.iter().filter_map(date).collect()
}

pub(super) fn view(context: &PlannerContext, form: Option<&Form>, seen: VenueStep) -> VenueStep {
    // Errors in the last file are more important than the chosen venue.
    let is_refused = !seen.notes.is_empty();
    let kept = context
        .outline
        .notes
        .iter()
        .map(|[place, message]| PlanNote { place: place.clone(), message: message.clone() });
    let taken = if is_refused { None } else { selected_venue(context) };
    let zone = context.outline.effective_time_zone(&context.venues).unwrap_or_default().to_owned();
    // The city that an event has from one venue says nothing about another.
    let city = Some(&context.outline.event.city).filter(|city| *city != venue_city(context));
    VenueStep {
        notes: if is_refused { seen.notes } else { kept.collect() },
        lines: if is_refused { seen.lines } else { context.outline.list_lines.as_ref().map(list_lines_view) },
        drawing: seen.drawing,
        standing_capacity: seen.standing_capacity,
        questions: seen.questions,
        encoded_file: seen.encoded_file,
        taken,
        source: submitted_or_saved(form, "house", || {
            context.outline.venue.map(|venue| venue.to_string()).unwrap_or_default()
        }),
        // `render_page` adds the list of venues and the drawing of the chosen one, which need further queries.
        ..new_venue_fields(form, city.cloned().unwrap_or_default(), zone)
    }
}

/// The form for a new venue, with the submitted values or with this city and time zone.
pub(in crate::pages::organiser) fn new_venue_fields(form: Option<&Form>, city: String, zone: String) -> VenueStep {
    VenueStep {
        source: submitted_or_saved(form, "house", String::new),
        name: submitted_or_saved(form, "name", String::new),
        city: submitted_or_saved(form, "place", || city),
        zone: submitted_or_saved(form, "zone", || zone),
        zones: ZONES.clone(),
        seats: submitted_or_saved(form, "seats", String::new),
        rows: submitted_or_saved(form, "rows", String::new),
        ..VenueStep::default()
    }
}
