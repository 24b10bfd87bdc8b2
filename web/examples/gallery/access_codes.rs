//! Samples of the pages about access codes.

use super::sample::{copy_sample, find_name, form_state};
use super::{Sample, show};
use vestibule_web::views::{AccessCodesPage, CodeUse, IdentityPage, OrderLink, Topic};

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let gate = find_name(samples, |it: &IdentityPage| matches!(it.topic, Topic::Gate { .. }));
    let cases = [
        ("unknown", None, "revoked"),
        ("unused", None, "released"),
        ("entered", None, "saved"),
        ("inUse", None, "saved"),
        ("inUse", Some(412), "saved"),
        ("shared", None, "saved"),
    ];
    for (number, (state, position, done)) in cases.into_iter().enumerate() {
        let orders = vec![OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() }];
        let found = Some(CodeUse { state, has_place: true, position, has_hold: true, is_on_waitlist: true, orders });
        let wrong: &[_] =
            if number == 2 { &[("sharedCode", "shared-code"), ("maxOrders", "shared-orders")] } else { &[] };
        let forms = form_state(&[("code", "7Q2M-X9AB-CDEF"), ("sharedCode", "NEWSLETTER")], wrong, Some(done));
        let view = AccessCodesPage {
            show: show(),
            path: "/access-codes".to_owned(),
            forms,
            needs_code: number > 0,
            found,
            shared_orders: number as u32,
            other_dates: number as u64,
        };
        copy_sample(samples, &gate, &format!("codes-{number}")).page = Box::new(view);
    }
    let entry = find_name(samples, |it: &IdentityPage| matches!(it.topic, Topic::Entry { lacks: None, .. }));
    for (field, error) in [
        ("invitation", "code-in-use"),
        ("invitation", "code-used-up"),
        ("page", "code-lost"),
        ("page", "needs-work"),
        ("page", "code-dates"),
    ] {
        let page = copy_sample(samples, &entry, error).view::<IdentityPage>();
        page.forms.wrong.insert(field.to_owned(), error);
    }
    let page = copy_sample(samples, &entry, "accepted").view::<IdentityPage>();
    page.forms.done = Some("accepted".to_owned());
}
