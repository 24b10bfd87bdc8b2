//! Samples of what buyers see of a tour's review: its notice, their reference, and an exclusion.

use super::sample::{add_variant, copy_sample};
use super::{DAY, OPENING, Sample, moment, show};
use vestibule_web::views::{ExcludedPage, Notice, Order, OwnExclusion, Preserialised, QueuePage, Seller, TourView};

pub(super) const REFERENCE: &str = "B-8F3K2-7Q";

fn add_notices(samples: &mut Vec<Sample>) {
    let waiting = add_variant(samples, "tour-waiting", "reference");
    waiting.view::<QueuePage>().reference = Some(REFERENCE.to_owned());
    let tour = waiting.frame.tour.as_ref().expect("the sample is of a tour");
    let tour = Preserialised::new(TourView { has_review: true, ..TourView::clone(tour) });
    for base in ["queue-outside", "ballot-open", "checkout"] {
        add_variant(samples, base, "reviewed").frame.tour = Some(tour.clone());
    }
    let refused = &mut add_variant(samples, "queue-outside-reviewed", "refused").frame;
    refused.notice = Some(Notice::Excluded);
    refused.seller.get_or_insert_with(Seller::default).email = Some("fans@example.com".to_owned());
}

fn add_exclusions(samples: &mut Vec<Sample>) {
    let without_tickets = OwnExclusion {
        reason: "You joined with several accounts, which the terms of sale forbid.".to_owned(),
        contact: "fans@example.com".to_owned(),
        reference: Some(REFERENCE.to_owned()),
        ..OwnExclusion::default()
    };
    let refunded = OwnExclusion { concerns_tickets: true, ..without_tickets.clone() };
    let awaiting_refund = OwnExclusion { refund_at: Some(moment(OPENING + 2 * DAY)), ..refunded.clone() };
    add_variant(samples, "order-tickets", "excluded").view::<Order>().exclusion = Some(awaiting_refund);
    add_variant(samples, "order-tickets-excluded", "by-link").view::<Order>().by_link = true;
    for (name, exclusion) in [("excluded", without_tickets), ("excluded-refunded", refunded)] {
        copy_sample(samples, "tour-canceled", name).page = Box::new(ExcludedPage { show: show(), exclusion });
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_notices(samples);
    add_exclusions(samples);
}
