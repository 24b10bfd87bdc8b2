//! Samples of the organiser's ticket types and promo codes.

use super::sample::add_variant;
use super::{OPENING, Sample, euros, moment, show};
use vestibule_web::views::{
    Forms, PlanStep, PlannedTypeRow, Planner, PriceBand, PricingPage, PromoCodeRow, TicketTypeRow,
};

fn full_page() -> PricingPage {
    let row = |name: &str, audience, prices: [Option<i64>; 2]| TicketTypeRow {
        name: name.to_owned(),
        prices: prices.map(|price| price.map(euros)).into(),
        audience,
        ..TicketTypeRow::default()
    };
    let code =
        |code: &str, uses, uses_max| PromoCodeRow { code: code.to_owned(), uses, uses_max, ..Default::default() };
    PricingPage {
        show: show(),
        bands: vec![
            PriceBand { name: "Stalls".to_owned(), price: euros(72) },
            PriceBand { name: "Circle".to_owned(), price: euros(48) },
        ],
        currency: "EUR".to_owned(),
        types: vec![
            TicketTypeRow {
                condition: "Student ID".to_owned(),
                per_order_max: Some(4),
                tax_percent: Some("5.5".to_owned()),
                ..row("Concession", "anybody", [Some(54), Some(36)])
            },
            row("Companion", "companion", [Some(0), Some(0)]),
            row("Member", "code", [Some(60), None]),
            TicketTypeRow { is_retired: true, ..row("School class", "counter", [None, Some(12)]) },
        ],
        codes: vec![
            PromoCodeRow { percent: Some(10), ..code("FRIENDS10", 37, Some(100)) },
            PromoCodeRow { unlocks: Some("Member".to_owned()), ..code("MEMBERS", 20, Some(20)) },
            PromoCodeRow {
                amount: Some(euros(5)),
                until: Some(moment(OPENING)),
                has_ended: true,
                ..code("RADIO", 8, None)
            },
        ],
        other_dates: 3,
        ..PricingPage::default()
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let editor = |editor, edited: &str| PricingPage { editor, edited: edited.to_owned(), ..full_page() };
    let type_errors = [
        ("type-name", "type-name"),
        ("type-price-0", "type-prices"),
        ("type-tax", "type-tax"),
        ("type-tier", "type-tier"),
    ];
    let code_errors = [("promo-code", "promo-code"), ("promo-value", "promo-percent"), ("promo-max", "promo-max")];
    let pages: [(_, _, &[_]); 8] = [
        ("empty", PricingPage { types: Vec::new(), codes: Vec::new(), ..full_page() }, &[]),
        ("ticket-type", full_page(), &[]),
        ("promo-code", PricingPage { shares_uses: true, ..full_page() }, &[]),
        ("promo-ended", full_page(), &[]),
        ("new-type", editor("type", ""), &type_errors),
        ("edit-type", editor("type", "1"), &[]),
        ("new-code", editor("code", ""), &code_errors),
        (
            "edit-code",
            PricingPage { shares_uses: true, ..editor("code", "FRIENDS10") },
            &[("promo-value", "promo-unlock")],
        ),
    ];
    for (name, page, errors) in pages {
        let mut forms = Forms::default();
        let mut frame = samples[0].frame.clone();
        forms.wrong.extend(errors.iter().map(|&(field, error)| (field.to_owned(), error)));
        forms.done = Some(name.to_owned());
        frame.path = format!("/organiser/showtimes/{}/pricing", show().showtime);
        let page = Box::new(PricingPage { forms, ..page });
        samples.push(Sample { name: format!("pricing-{name}"), page, frame });
    }
    let row = |name: &str, price: &str| PlannedTypeRow {
        name: name.to_owned(),
        prices: vec![price.to_owned(); 3],
        ..PlannedTypeRow::default()
    };
    if let PlanStep::Prices(step) = &mut add_variant(samples, "plan-prices-all", "types").view::<Planner>().now {
        step.ticket_types = vec![row("Concession", "36.00"), row("", ""), row("", "")];
    }
}
