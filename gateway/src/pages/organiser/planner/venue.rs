//! The venue: an existing one, or a new one from a file or from a few numbers.

use super::local_time::{Clock, ZONES};
use super::context::Scene;
use super::{currency, drawing, questions};
use crate::services::{Desk, NewVenue, VenueFile, understand};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::fields::{Wrongs, number, typed};
use bytes::Bytes;
use futures::future::join_all;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::plan::{Answers, ExtraArea, ListedSeat, PlanProblems, Question, lay_out_with_areas};
use vestibule_engine::{
    AREA_CAPACITY_MAX, Currency, Money, SEAT_KEPT_BACK, SEAT_RESTRICTED_VIEW, SEAT_WHEELCHAIR, SeatMap, VenueDetails,
    VenueId,
};
use vestibule_seatlist::CategoryPrice;
use vestibule_web::minor_digits;
use vestibule_web::views::{Details, Drawing, HousePart, HouseStep, PlanNote, TakenHouse, VenueChoice, Wrong};

/// The most seats of a venue that is made from numbers.
const SEATS_MAX: u32 = 20_000;
/// For how many venues the page shows the number of seats.
const COUNTED_MAX: usize = 20;
/// How many warnings about a file are saved.
const NOTES_MAX: usize = 20;

pub(super) async fn read(
    scene: &mut Scene,
    form: &Form,
    file: Bytes,
    (seen, details): (&mut HouseStep, &mut Details),
) -> Result<Wrongs, Problem> {
    details.standing = form.text("standing").to_owned();
    let mut wrong = Wrongs::new();
    let way = match form.text("house") {
        // Filling in one of the options selects it.
        "" if !file.is_empty() => "file",
        "" if !form.text("seats").is_empty() || !details.standing.is_empty() => "made",
        way => way,
    };
    let before = scene.clock();
    let made = match way {
        "file" if form.has("carried") => {
            let (carried, answers) = (form.text("carried").to_owned(), questions::answers(form));
            scene.desk.file_work.run(move || look_at(&questions::unpack(&carried)?, &answers)).await??
        }
        "file" if file.is_empty() => {
            wrong.insert("file".to_owned(), Wrong::Needed);
            return Ok(wrong);
        }
        "file" => scene.desk.file_work.run(move || look_at(&file, &Answers::new())).await??,
        "made" => match (area_of(form, &mut wrong), rows_of(form, &mut wrong)) {
            (area, Some(seats)) => {
                let name = form.text(if form.text("name").is_empty() { "part" } else { "name" }).to_owned();
                let plan = move || lay_out_with_areas(&name, &seats, area.as_slice());
                scene.desk.file_work.run(move || look_at(plan().as_bytes(), &Answers::new())).await??
            }
            (_, None) => return Ok(wrong),
        },
        venue => {
            let venue = scene.venues.iter().find(|known| known.venue.to_string() == venue).map(|known| known.venue);
            match venue {
                Some(venue) => {
                    scene.outline.notes.clear();
                    take(scene, venue, &before).await?;
                }
                None => drop(wrong.insert("house".to_owned(), Wrong::Needed)),
            }
            return Ok(wrong);
        }
    };
    let FileContent { map, notes, drawing, prices, open } = made;
    let Some(map) = map else {
        (seen.notes, seen.drawing) = (notes, drawing);
        wrong.insert("file".to_owned(), Wrong::File);
        return Ok(wrong);
    };
    let name = Some(form.text("name")).filter(|name| !name.is_empty()).unwrap_or(&map.name).to_owned();
    let zone = Some(form.text("zone").to_owned()).filter(|zone| ZONES.contains(zone));
    for (field, is_missing) in [("name", name.is_empty()), ("zone", zone.is_none())] {
        if is_missing {
            wrong.insert(field.to_owned(), Wrong::Needed);
        }
    }
    let mut new = NewVenue { name, city: form.text("place").to_owned(), country: String::new(), time_zone: zone };
    if new.check().is_err() || new.name.chars().count() > 200 || new.city.chars().count() > 200 {
        wrong.entry("name".to_owned()).or_insert(Wrong::Text);
    }
    if !wrong.is_empty() {
        return Ok(wrong);
    }
    if let Some((asked, file)) = open {
        (details.questions, details.carried) = (asked.into_iter().map(questions::view).collect(), file);
        return Ok(wrong);
    }
    let venue = match same(scene, &new, &map).await? {
        Some(venue) => venue,
        None => {
            let key = form.key.step("venue");
            let venue = scene.desk.make_venue(scene.caller, &key, new, Arc::new(map)).await?.value.0;
            scene.venues = scene.desk.own_venues(scene.caller).await?;
            venue
        }
    };
    scene.outline.notes = notes.into_iter().map(|note| [note.place, note.message]).collect();
    take(scene, venue, &before).await?;
    set_prices(scene, &prices);
    Ok(wrong)
}

/// The number of seats and places for sale in each venue. Only for the newest venues, since each must be loaded.
async fn count_seats(desk: &Desk, venues: &[VenueDetails]) -> BTreeMap<VenueId, u64> {
    let asked = venues.iter().rev().take(COUNTED_MAX).map(|venue| async {
        // If this fails, the page lacks a number.
        let layout = desk.mirror.layout(venue.venue).await.ok()?;
        Some((venue.venue, seats_by_category(&layout.map).iter().sum()))
    });
    join_all(asked).await.into_iter().flatten().collect()
}

/// Sets the venue. Planned times keep their local hour in its time zone.
async fn take(scene: &mut Scene, venue: VenueId, before: &Clock) -> Result<(), Problem> {
    let layout = scene.desk.mirror.layout(venue).await?;
    scene.outline.take_venue(venue, &layout);
    scene.layout = Some(layout);
    let clock = scene.clock();
    let outline = &mut scene.outline;
    let times =
        [&mut outline.sale.prequeue_at, &mut outline.sale.opens_at, &mut outline.sale.closes_at].into_iter().flatten();
    times.chain(&mut outline.dates).for_each(|at| *at = clock.same_as(before, *at));
    Ok(())
}

/// An identical venue with this name, so that uploading a file twice does not make two.
async fn same(scene: &Scene, new: &NewVenue, map: &SeatMap) -> Result<Option<VenueId>, Problem> {
    let is_alike = |venue: &&VenueDetails| {
        venue.name == new.name && (venue.city == new.city || new.city.is_empty()) && venue.time_zone == new.time_zone
    };
    for venue in scene.venues.iter().filter(is_alike) {
        if *scene.desk.mirror.layout(venue.venue).await?.map == *map {
            return Ok(Some(venue.venue));
        }
    }
    Ok(None)
}

/// Takes over the prices of a seat list, in place of earlier ones, and notes which have changed. If it names no currency,
/// that of the draft or of the venue is used.
fn set_prices(scene: &mut Scene, prices: &[CategoryPrice]) {
    let venue = scene.venues.iter().find(|venue| Some(venue.venue) == scene.outline.venue);
    let usual = currency::of_venue(venue, scene.outline.zone_among(&scene.venues)).and_then(Currency::new);
    let named = prices.iter().find_map(|it| Currency::new(it.price.as_ref()?.currency.as_ref()?));
    let outline = &mut scene.outline;
    let Some(currency) = named.or(outline.currency).or(usual).filter(|_| !prices.is_empty()) else { return };
    let (code, before) = (currency.to_string(), outline.prices.clone());
    outline.currency = Some(currency);
    outline.prices.retain(|_, price| price.currency == currency);
    for CategoryPrice { category, price, .. } in prices {
        let is_sold =
            scene.layout.iter().flat_map(|layout| &layout.map.categories).any(|known| known.name == *category);
        // Where the list contradicts itself, the next step asks.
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
    drawing: Option<Drawing>,
    prices: Vec<CategoryPrice>,
    /// Its questions and the file itself, packed, unless all are answered.
    open: Option<(Vec<Question>, String)>,
}

fn look_at(file: &[u8], answers: &Answers) -> Result<FileContent, Problem> {
    let VenueFile { map, prices, problems, warnings, plan, questions: asked } = understand(file, false, answers)?;
    if problems.is_empty() {
        let is_answered = (1..=asked.len()).all(|number| answers.contains_key(&number));
        let open = if is_answered { None } else { Some((asked, questions::pack(file)?)) };
        return Ok(FileContent { map, notes: notes_of(&warnings), drawing: None, prices, open });
    }
    let drawing = plan.and_then(|plan| drawing::of_plan(plan.get(), &problems));
    Ok(FileContent { map: None, notes: notes_of(&problems), drawing, prices, open: None })
}

fn notes_of(problems: &PlanProblems) -> Vec<PlanNote> {
    let named = problems.named.iter().take(NOTES_MAX);
    let mut notes: Vec<PlanNote> =
        named.map(|it| PlanNote { place: it.place.clone(), message: it.message.clone() }).collect();
    let more = problems.named.len().saturating_sub(NOTES_MAX) + problems.more;
    notes.extend((more > 0).then(|| PlanNote { place: "elsewhere".to_owned(), message: format!("{more} more") }));
    notes
}

/// The places for standing of a venue that is made from numbers. They have a price of their own.
fn area_of(form: &Form, wrong: &mut Wrongs) -> Option<ExtraArea> {
    let name = Some(form.text("area")).filter(|name| !name.is_empty()).unwrap_or("Standing");
    let capacity =
        (!matches!(form.text("standing"), "" | "0")).then(|| number(form, "standing", AREA_CAPACITY_MAX, wrong))?;
    Some(ExtraArea { name: name.to_owned(), capacity, category: name.to_owned() })
}

/// The seats of a venue that is made from numbers: rows of equal length, and any remainder in the first rows.
fn rows_of(form: &Form, wrong: &mut Wrongs) -> Option<Vec<ListedSeat>> {
    if matches!(form.text("seats"), "" | "0") && !matches!(form.text("standing"), "" | "0") {
        return wrong.is_empty().then(Vec::new);
    }
    let seats = number(form, "seats", SEATS_MAX, wrong);
    let rows = match form.text("rows") {
        // Makes the venue a little wider than deep.
        "" => (f64::from(seats) / 1.6).sqrt().ceil() as u32,
        _ => number(form, "rows", SEATS_MAX, wrong),
    };
    if rows > seats {
        wrong.insert("rows".to_owned(), Wrong::Number);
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
pub(super) fn taken(scene: &Scene) -> Option<TakenHouse> {
    let layout = scene.layout.as_ref()?;
    let map = &layout.map;
    let with = |flag: u8| map.seats().filter(|seat| seat.flags & flag != 0).count() as u64;
    let sections = map.sections.iter().map(|section| HousePart {
        name: section.name.clone(),
        rows: Some(section.rows.len() as u64),
        seats: section.rows.iter().map(|row| row.seats.len() as u64).sum(),
    });
    let areas =
        map.areas.iter().map(|area| HousePart { name: area.name.clone(), rows: None, seats: area.capacity.into() });
    let parts: Vec<HousePart> = sections.chain(areas).collect();
    Some(TakenHouse {
        name: layout.name.clone(),
        city: layout.city.clone(),
        seats: parts.iter().map(|part| part.seats).sum(),
        parts,
        wheelchairs: with(SEAT_WHEELCHAIR),
        restricted: with(SEAT_RESTRICTED_VIEW),
        kept_back: with(SEAT_KEPT_BACK),
    })
}

/// Seats and places by category, in the order of the layout.
pub(super) fn seats_by_category(map: &SeatMap) -> Vec<u64> {
    let mut counts: BTreeMap<u16, u64> = BTreeMap::new();
    map.seats().for_each(|seat| *counts.entry(seat.category.0).or_default() += 1);
    map.areas.iter().for_each(|area| *counts.entry(area.category.0).or_default() += u64::from(area.capacity));
    (0..map.categories.len()).map(|at| counts.get(&(at as u16)).copied().unwrap_or_default()).collect()
}

/// The venues that can be chosen. Those with the same name are numbered.
pub(super) async fn choices(scene: &Scene) -> Vec<VenueChoice> {
    let seats = count_seats(&scene.desk, &scene.venues).await;
    let choice = |(at, venue): (usize, &VenueDetails)| {
        let is_namesake = |other: &&VenueDetails| other.name.to_lowercase() == venue.name.to_lowercase();
        let namesakes = scene.venues.iter().filter(is_namesake).count();
        VenueChoice {
            venue: venue.venue.to_string(),
            name: venue.name.clone(),
            city: venue.city.clone(),
            seats: seats.get(&venue.venue).copied(),
            // Venues are in the order in which they were made.
            number: (namesakes > 1).then(|| scene.venues[..=at].iter().filter(is_namesake).count() as u64),
        }
    };
    scene.venues.iter().enumerate().map(choice).collect()
}

pub(super) fn view(scene: &Scene, form: Option<&Form>, seen: HouseStep) -> HouseStep {
    // Errors in the last file are more important than the chosen venue.
    let is_refused = !seen.notes.is_empty();
    let map = scene.layout.as_ref().filter(|_| !is_refused).map(|layout| &layout.map);
    let kept =
        scene.outline.notes.iter().map(|[place, message]| PlanNote { place: place.clone(), message: message.clone() });
    let taken = if is_refused { None } else { taken(scene) };
    let zone = scene.outline.zone_among(&scene.venues).unwrap_or_default().to_owned();
    HouseStep {
        notes: if is_refused { seen.notes } else { kept.collect() },
        drawing: seen.drawing.or_else(|| drawing::of_map(map?)),
        taken,
        // Added by `choices`, which has to count them.
        venues: Vec::new(),
        way: typed(form, "house", || scene.outline.venue.map(|venue| venue.to_string()).unwrap_or_default()),
        name: typed(form, "name", String::new),
        city: typed(form, "place", || scene.outline.event.city.clone()),
        zone: typed(form, "zone", || zone),
        zones: ZONES.clone(),
        seats: typed(form, "seats", String::new),
        rows: typed(form, "rows", String::new),
    }
}
