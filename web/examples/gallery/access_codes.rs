//! Samples of the pages about access codes.

use super::details::copy_sample;
use super::{Sample, show};
use serde::Serialize;
use serde_json::{Value, json};
use vestibule_web::views::Topic;
use vestibule_web::{Page, PageView};

#[derive(Serialize)]
struct AccessCodes(Value);

impl PageView for AccessCodes {
    const TEMPLATE: &'static str = "identity/access-codes.html";
}

fn name_of(samples: &[Sample], is_wanted: fn(&Topic) -> bool) -> String {
    let found = samples.iter().find(|it| matches!(&it.page, Page::Identity(page) if is_wanted(&page.topic)));
    found.expect("a sample of the topic").name.clone()
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let gate = name_of(samples, |it| matches!(it, Topic::Gate { .. }));
    let cases = [
        ("unknown", None, "revoked"),
        ("unused", None, "released"),
        ("entered", None, "saved"),
        ("inUse", None, "saved"),
        ("inUse", Some(412), "saved"),
        ("shared", None, "saved"),
    ];
    for (number, (state, position, done)) in cases.into_iter().enumerate() {
        let orders = json!([{"id": "order_8F3K22", "number": "1-0042"}]);
        let found = json!({"state": state, "has_place": true, "position": position, "has_hold": true, "is_on_waitlist": true, "orders": orders});
        let wrong =
            if number == 0 { json!({"sharedCode": "shared-code", "maxOrders": "shared-orders"}) } else { json!({}) };
        let forms = json!({"values": {"code": "7Q2M-X9AB-CDEF", "sharedCode": "NEWSLETTER"}, "saved": {}, "wrong": wrong, "done": done});
        let view = json!({"show": show(), "path": "/access-codes", "forms": forms, "needs_code": number > 0, "found": found, "shared_orders": number});
        copy_sample(samples, &gate, &format!("codes-{number}")).page = Page::from_view(&AccessCodes(view));
    }
    let entry = name_of(samples, |it| matches!(it, Topic::Entry { lacks: None, .. }));
    for (field, error) in [
        ("invitation", "code-in-use"),
        ("invitation", "code-used-up"),
        ("page", "code-lost"),
        ("page", "needs-work"),
        ("page", "code-dates"),
    ] {
        if let Page::Identity(page) = &mut copy_sample(samples, &entry, error).page {
            page.forms.wrong.insert(field.to_owned(), error);
        }
    }
    if let Page::Identity(page) = &mut copy_sample(samples, &entry, "accepted").page {
        page.forms.done = Some("accepted".to_owned());
    }
}
