//! The values that differ between the visitors of one queue page. With placeholders for them, the page is rendered once for
//! everybody. The placeholders are large random numbers, so that templates can format them and compute with them.
//!
//! A template may branch on a personal value only if [`QueuePage::anonymise`] preserves the condition.

use super::{RenderError, texts_for};
use crate::views::{Place, QueuePage, QueueViewState};
use crate::{Frame, formats, times};
use minijinja::HtmlEscape;

/// Below this wait, `queue/waiting.html` shows no range.
const SOON_SECS: u64 = 48;
/// Placeholders have fifteen digits, the most that Fluent's floating-point numbers hold exactly.
const UNIT: u64 = 100_000_000_000_000;
/// The variant for the visitors whose place has ended. Their pages differ only in the reference.
const ENDED_PLACE_VARIANT: u8 = 64;

impl QueuePage {
    /// The personal values as they appear in the HTML, always in the same order. Those that the page lacks are empty.
    pub fn personal_values(&self, frame: &Frame) -> Result<Vec<String>, RenderError> {
        let (place, number, eta) = match self.status {
            QueueViewState::Before { number, .. } => (None, Some(number), None),
            QueueViewState::Waiting { place, eta_seconds, .. } => (Some(place), None, eta_seconds),
            QueueViewState::Paused { place } => (Some(place), None, None),
            QueueViewState::Returns { place, .. } => (place, None, None),
            _ => (None, None, None),
        };
        let texts = texts_for(frame.language)?;
        let link = self.link.as_ref();
        let position = place.map(|it| it.place).or(self.place);
        let ahead = place.map(|it| it.ahead);
        let escaped = [
            self.ticket.as_ref(),
            self.reference.as_ref(),
            link.map(|it| &it.url),
            link.and_then(|it| it.picture.as_ref()),
        ];
        let plain = [
            number,
            position,
            ahead,
            place.map(|it| it.place.saturating_sub(it.ahead)),
            frame.renew_after.map(|it| it.max(1).into()),
        ];
        let values = escaped
            .into_iter()
            .map(|text| text.map(|text| HtmlEscape(text).to_string()))
            .chain(plain.map(|number| number.map(|number| number.to_string())))
            .chain(
                [number, position, ahead]
                    .map(|number| number.map(|number| formats::number(number as i64, texts.language))),
            )
            .chain([eta.filter(|secs| *secs >= SOON_SECS).map(|secs| times::format_wait(secs, texts))]);
        Ok(values.map(Option::unwrap_or_default).collect())
    }

    /// Replaces the personal values with placeholders, which users cannot guess without `secret`. Returns a number for the
    /// variant of the page, or `None` for one that few visitors get, which stays as it is.
    pub fn anonymise(&mut self, frame: &mut Frame, secret: u64) -> Option<u8> {
        let random = |digit: u64| digit * UNIT + (secret ^ digit).wrapping_mul(0x9e37_79b9_7f4a_7c15) % UNIT;
        let replace = |place: &mut Place| {
            // The first two in the queue have their own plural forms.
            (place.ahead >= 2 && place.called < place.place).then(|| {
                let number = place.number.filter(|number| *number != place.place).map(|_| 1);
                *place = Place { place: random(6), ahead: random(2), called: 0, number };
                u8::from(number.is_some())
            })
        };
        let variant = match &mut self.status {
            QueueViewState::Before { number, late, .. } => {
                *number = random(8);
                u8::from(*late) + 2 * u8::from(self.place.is_some())
            }
            QueueViewState::Waiting { place, eta_seconds, .. } => {
                let variant = replace(place)?;
                *eta_seconds = eta_seconds.map(|secs| if secs < SOON_SECS { 0 } else { random(1) });
                variant + 2 * u8::from(*eta_seconds == Some(0))
            }
            QueueViewState::Paused { place } | QueueViewState::Returns { place: Some(place), .. } => replace(place)?,
            _ if self.ticket.is_none() => ENDED_PLACE_VARIANT,
            _ => return None,
        };
        self.place = self.place.map(|_| random(6));
        frame.renew_after = frame.renew_after.map(|_| random(5) as u32 | 1 << 31);
        self.ticket = self.ticket.as_ref().map(|_| format!("ticket-{secret:x}"));
        self.reference = self.reference.as_ref().map(|_| format!("reference-{secret:x}"));
        if let Some(link) = &mut self.link {
            link.url = format!("link-{secret:x}");
            link.picture = link.picture.as_ref().map(|_| format!("picture-{secret:x}"));
        }
        let chance = self.chances.map_or(0, |it| 1 + it.chance as u8);
        Some(variant + 4 * u8::from(self.is_rough_count) + 8 * chance)
    }
}
