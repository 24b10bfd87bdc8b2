//! The notification of a waitlist offer, and the signed link in it.

use crate::booking_details::{BookingDetails, Show, format_money, place_names};
use crate::composer::{Composer, TurnNotification, language_of, link_for_sms};
use crate::email::{Email, blank_view};
use crate::error::ComposeError;
use crate::links::LinkKey;
use crate::reader::ShowtimeSeats;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetHold, GetWaitlistEntry, HoldAnswer, HoldId, HoldView, LineId, OfferId, ShowtimeId, UserId};
use vestibule_web::views::{EmailButton, EmailView};

/// The length of the truncated HMAC, in bytes.
const MAC_LEN: usize = 14;
/// The longest title in an SMS or push notification, in characters.
pub(crate) const SHORT_TITLE_LEN: usize = 40;

/// The contents of the link to an offer. It names the buyer, because entry and hold ids can repeat after a backup is
/// restored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OfferLink {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The waitlist entry.
    pub entry: OfferId,
    /// The hold with the offered seats.
    pub hold: HoldId,
    /// The buyer.
    pub user: UserId,
}

impl OfferLink {
    fn code(&self, key: &LinkKey) -> String {
        let mut bytes = [self.showtime.0, self.entry.0, self.hold.0].map(u64::to_be_bytes).concat();
        bytes.extend(self.user.0.to_be_bytes());
        let mac = key.sign_offer(&bytes);
        bytes.extend(mac.as_ref().iter().take(MAC_LEN));
        BASE64_URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Verifies the code of a link. The offer may have ended.
    pub fn verify(code: &str, key: &LinkKey) -> Option<Self> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(code).ok()?;
        let (payload, mac) = bytes.split_last_chunk::<MAC_LEN>()?;
        verify_slices_are_equal(key.sign_offer(payload).as_ref().get(..MAC_LEN)?, mac).ok()?;
        let (showtime, rest) = payload.split_first_chunk()?;
        let (entry, rest) = rest.split_first_chunk()?;
        let (hold, user) = rest.split_first_chunk()?;
        Some(Self {
            showtime: ShowtimeId(u64::from_be_bytes(*showtime)),
            entry: OfferId(u64::from_be_bytes(*entry)),
            hold: HoldId(u64::from_be_bytes(*hold)),
            user: UserId(u128::from_be_bytes(user.try_into().ok()?)),
        })
    }
}

impl Composer {
    /// Composes the notification of a waitlist offer, if the offer still stands.
    pub async fn waitlist_offer(&self, id: OfferId) -> Result<Option<TurnNotification>, ComposeError> {
        let (entry, position) =
            self.cluster().ask_with_position(GetWaitlistEntry(id), Consistency::Linearizable).await?;
        let Some(entry) = entry else { return Ok(None) };
        let Some((hold, contact)) = entry.view.hold.zip(entry.contact) else { return Ok(None) };
        let answer = self.cluster().ask(GetHold(hold), Consistency::AppliedMin(position.index)).await?;
        let HoldAnswer::Live(hold) = answer else { return Ok(None) };

        let reader = self.reader();
        let language = language_of(contact.language);
        let seating = reader.showtime_seats(hold.showtime).await?;
        let link = OfferLink { showtime: hold.showtime, entry: id, hold: hold.hold, user: hold.user };
        let link = self.url(&format!("/offer/{}", link.code(&reader.keys().await?.1)));
        let info = reader.showtime_info(hold.showtime).await?;
        let category_of = |line_id: LineId| match line_id.as_seat() {
            Some(seat) => seating.index.category(seat),
            None => Some(seating.map.area(line_id.as_standing()?.0)?.category),
        };
        let places: Vec<_> = hold.places.line_ids().into_iter().filter_map(|it| Some((it, category_of(it)?))).collect();
        let status =
            self.cluster().public_status(hold.showtime, self.now(), Consistency::AppliedMin(position.index)).await?;
        let prices = status.map(|(status, _)| status.sale.prices).unwrap_or_default();
        let mut total = hold.total;
        if !prices.tiers.is_empty() {
            let priced = prices.price_places(places.clone(), info.terms.prices_of(hold.hold), &[]);
            total.amount = priced.iter().map(|(_, it)| it.price.amount).sum();
        }
        let organisation = reader.organisation(seating.organisation).await?;
        let show = Show::new(&info, String::new()).for_places(&info, places.iter().map(|(_, category)| *category));
        let booking = BookingDetails::without_order(organisation, language, self.now(), show, &link);
        if booking.show.is_canceled {
            return Ok(None);
        }
        let words = booking.words();
        let link = link_for_sms(&link, language);
        let deadline = words.zoned_date(&booking.local_time(hold.expires_at));
        let title: String = booking.show.title.chars().take(SHORT_TITLE_LEN).collect();
        let text = words.say("email-offer-short", &[("show", &title), ("when", &deadline), ("link", &link)]);
        let view = email_view(&booking, &HoldView { total, ..*hold }, &seating, &deadline);
        let email = contact.email.clone().map(|to| Email::about_booking(&view, &booking, to, None));
        Ok(Some(TurnNotification { contact, letter: email.transpose()?, title: view.head, text, link }))
    }
}

fn email_view(booking: &BookingDetails, hold: &HoldView, seating: &ShowtimeSeats, deadline: &str) -> EmailView {
    let words = booking.words();
    let show = &booking.show;
    let subject = words.say("email-offer-subject", &[("show", &show.title)]);
    let total = format_money(hold.total, booking.language);
    let about_show = [show.title.clone(), booking.date(), show.location.clone()];
    EmailView {
        head: words.word("email-offer-head"),
        paragraphs: vec![vec![words.word("email-offer-text")]],
        said: vec![words.say("email-offer-by", &[("amount", &total), ("when", deadline)])],
        show: about_show.into_iter().chain(place_names(&hold.places, seating, words)).collect(),
        button: Some(EmailButton { label: words.word("email-offer-button"), url: booking.link.clone() }),
        notes: vec![words.word("email-offer-decline"), words.word("email-offer-secret")],
        foot: booking.contact_sentence().into_iter().collect(),
        ..blank_view(&booking.organisation, booking.language, subject)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{PassKey, Timestamp};

    #[test]
    fn offer_code_round_trips_and_tampering_is_rejected() {
        let [key, other] =
            [7, 8].map(|seed| LinkKey::new(&PassKey { number: 1, seed: [seed; 32], created_at: Timestamp(0) }));
        let link = OfferLink { showtime: ShowtimeId(1), entry: OfferId(2), hold: HoldId(3), user: UserId(4) };
        let code = link.code(&key);
        assert_eq!([OfferLink::verify(&code, &key), OfferLink::verify(&code, &other)], [Some(link), None]);
        for (at, letter) in code.char_indices() {
            let changed = format!("{}{}{}", &code[..at], if letter == 'A' { 'B' } else { 'A' }, &code[at + 1..]);
            assert_eq!([OfferLink::verify(&changed, &key), OfferLink::verify(&code[..at], &key)], [None; 2]);
        }
    }
}
