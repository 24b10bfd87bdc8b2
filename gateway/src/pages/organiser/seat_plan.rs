//! A printable seat map. All seats in one state share one SVG path, which keeps the page small even for a stadium.

use crate::cache::Layout;
use std::fmt::Write;
use vestibule_engine::SeatRow;
use vestibule_web::views::{PlanText, VenuePlanView};

/// The distance between two seats, in units of the drawing.
const PITCH: f64 = 10.0;
/// The seat states that get their own path. All other states share a third.
const SOLD: u8 = 2;
const FREE: u8 = 0;

/// Draws a venue with its seats in these states; `None` if it has no seats.
pub(super) fn draw(layout: &Layout, states: &[u8]) -> Option<VenuePlanView> {
    let seats = || layout.display_map.seats();
    let left = seats().map(|seat| seat.x).min()?;
    let top = seats().map(|seat| seat.y).min()?;
    let right = seats().map(|seat| seat.x).max()?;
    let bottom = seats().map(|seat| seat.y).max()?;
    let scale = PITCH / pitch(layout);
    // Room for the names above sections and to the left of rows.
    let across = |x: i32| ((f64::from(x) - f64::from(left)) * scale + 3.0 * PITCH).round() as i64;
    let down = |y: i32| ((f64::from(y) - f64::from(top)) * scale + 3.0 * PITCH).round() as i64;
    let mut plan = VenuePlanView {
        width: across(right) + PITCH as i64,
        height: down(bottom) + PITCH as i64,
        sold: String::new(),
        free: String::new(),
        others: String::new(),
        texts: Vec::new(),
    };
    for (seat, &state) in seats().zip(states).filter(|it| !it.0.is_removed()) {
        let path = match state {
            SOLD => &mut plan.sold,
            FREE => &mut plan.free,
            _ => &mut plan.others,
        };
        // A line of length 0 is drawn as a dot. Writing to a string cannot fail.
        let _ = write!(path, "M{} {}h0", across(seat.x), down(seat.y));
    }
    for section in &layout.corrected_map.sections {
        let all = || section.rows.iter().flat_map(|row| &row.seats);
        if let (Some(x), Some(y)) = (all().map(|seat| seat.x).min(), all().map(|seat| seat.y).min()) {
            plan.texts.push(PlanText {
                x: across(x),
                y: down(y) - PITCH as i64,
                text: section.name.clone(),
                is_row: false,
            });
        }
        let named = section.rows.iter().filter(|row| !row.name.is_empty());
        plan.texts.extend(named.filter_map(|row| {
            let first = row.seats.iter().min_by_key(|seat| seat.x)?;
            Some(PlanText {
                x: across(first.x) - PITCH as i64,
                y: down(first.y) + 2,
                text: row.name.clone(),
                is_row: true,
            })
        }));
    }
    Some(plan)
}

/// The usual distance between neighbouring seats.
fn pitch(layout: &Layout) -> f64 {
    let apart = |row: &SeatRow| -> Vec<f64> {
        let pairs = row.seats.windows(2);
        pairs.map(|pair| f64::from(pair[0].x - pair[1].x).hypot(f64::from(pair[0].y - pair[1].y))).collect()
    };
    let mut all: Vec<f64> =
        layout.display_map.sections.iter().flat_map(|section| &section.rows).flat_map(apart).collect();
    all.retain(|distance| *distance > 0.0);
    all.sort_by(f64::total_cmp);
    all.get(all.len() / 4).copied().unwrap_or(1_000.0)
}
