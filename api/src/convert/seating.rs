//! Conversions for [`bodies::seating`](crate::bodies::seating).

use crate::bodies::seating::{AreaBody, PlacesBody, SeatBody};
use crate::money::MoneyBody;
use vestibule_engine::{CategoryId, Money, OrderLine, Places, SeatIndex, SeatMap};

/// The data needed to look up the names and prices of a showtime's seats and areas.
#[derive(Debug, Clone, Copy)]
pub struct Seating<'a> {
    pub map: &'a SeatMap,
    pub index: &'a SeatIndex,
    /// The price of each category, in seat map order.
    pub prices: &'a [Money],
}

impl SeatBody {
    /// Describes a seat, or one standing place if `id` names an area.
    pub fn new(id: &str, category: CategoryId, seating: Seating<'_>) -> Self {
        let name = seating.map.category(category).map(|category| category.name.clone()).unwrap_or_default();
        let price = seating.prices.get(usize::from(category.0)).map(|&price| price.into());
        Self { id: id.to_owned(), category: name, price }
    }
}

impl PlacesBody {
    pub fn new(places: &Places, seating: Seating<'_>) -> Self {
        let seats = places.seats.iter().filter_map(|&seat| {
            Some(SeatBody::new(seating.index.label(seat)?, seating.index.category(seat)?, seating))
        });
        let areas = places.areas.iter().filter_map(|&(id, quantity)| {
            let area = seating.map.area(id)?;
            let SeatBody { id, category, price } = SeatBody::new(&area.name, area.category, seating);
            Some(AreaBody { area: id, quantity, category, price })
        });
        Self { seats: seats.collect(), areas: areas.collect() }
    }

    /// Describes order lines, with their own prices instead of those of `seating`.
    pub fn of_lines<'a>(lines: impl Iterator<Item = &'a OrderLine>, seating: Seating<'_>) -> Self {
        let mut body = Self { seats: Vec::new(), areas: Vec::new() };
        for line in lines {
            let price = Some(MoneyBody::from(line.price));
            let category = seating.map.category(line.category).map(|it| it.name.clone()).unwrap_or_default();
            if let Some(label) = line.line_id.as_seat().and_then(|seat| seating.index.label(seat)) {
                body.seats.push(SeatBody { id: label.to_owned(), category, price });
            } else if let Some(area) = line.line_id.as_standing().and_then(|(area, _)| seating.map.area(area)) {
                match body.areas.iter_mut().find(|it| it.area == area.name && it.price == price) {
                    Some(listed) => listed.quantity += 1,
                    None => body.areas.push(AreaBody { area: area.name.clone(), quantity: 1, category, price }),
                }
            }
        }
        body
    }
}
