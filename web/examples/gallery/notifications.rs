//! Sample pages for email and webhook settings, and pages that mention notifications.

use super::details::{add_variant, copy_sample};
use super::{OPENING, Sample, moment, show};
use vestibule_web::Page;
use vestibule_web::views::{
    Awaited, BrandingPage, DeliveryAttemptRow, EnabledChannels, EndpointRow, Forms, LaneRow, MailRow,
    NotificationsPage, OrderNoteView, SinkRow,
};

const KINDS: [&str; 8] = ["turn", "transfer", "lapsed", "tickets", "reminder", "moved", "canceled", "refund"];

fn enabled_channels(mail: bool, sms: bool) -> EnabledChannels {
    EnabledChannels { mail, sms, webhooks: mail, mailbox: mail && sms, ..EnabledChannels::default() }
}

fn forms(values: &[(&str, &str)], wrong: &[(&str, &'static str)], done: Option<&str>) -> Forms {
    let values = values.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
    let mut forms = Forms::default();
    forms.wrong.extend(wrong.iter().map(|&(name, why)| (name.to_owned(), why)));
    forms.values = values;
    forms.done = done.map(str::to_owned);
    forms
}

/// Adds a page. A name ending in `-unsent` simulates having no relay.
fn add(samples: &mut Vec<Sample>, name: &str, page: NotificationsPage) {
    let sample = copy_sample(samples, "home", &format!("post-{name}"));
    let is_sent = !name.ends_with("-unsent");
    sample.page = Page::Notifications(page);
    sample.details.channels = enabled_channels(is_sent, is_sent);
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let promises = |it: &&Sample| {
        let is_named = ["order-tickets-linked", "checkout"].contains(&&*it.name);
        is_named
            || matches!(it.page, Page::ChangeShowtime(_))
            || matches!(it.details.pay.awaited, Some(Awaited::Transfer { .. }))
    };
    for base in samples.iter().filter(promises).map(|it| it.name.clone()).collect::<Vec<_>>() {
        add_variant(samples, &base, "mailed").channels = enabled_channels(true, true);
    }
    for (what, mail, sms) in [("mail", true, false), ("sms", false, true), ("both", true, true)] {
        add_variant(samples, "queue-waiting", what).channels = enabled_channels(mail, sms);
    }
    add_variant(samples, "organiser-evenings", "mail-stalled").channels.is_mail_stalled = true;
    let order = samples
        .iter()
        .find(|it| matches!(&it.page, Page::OrganiserOrder(order) if order.left.is_some()))
        .map(|it| it.name.clone());
    let details = add_variant(samples, &order.expect("an order has tickets"), "bounced");
    details.channels = enabled_channels(true, false);
    details.organiser.order.is_resent = true;
    details.organiser.order.bounce = Some("550 5.1.1 User unknown".to_owned());
    let note = |what: &str| OrderNoteView {
        what: what.to_owned(),
        amount: None,
        text: "buyer@example.org".to_owned(),
        at: moment(OPENING),
        after: 1,
    };
    details.organiser.order.notes = vec![note("resent"), note("bounced")];
    let unpaid = samples.iter().find(|it| !it.details.organiser.order.payee.is_empty()).map(|it| it.name.clone());
    let details = add_variant(samples, &unpaid.expect("an order awaits a transfer"), "resent");
    details.channels = enabled_channels(true, false);
    details.organiser.order.is_resent = true;
    details.organiser.order.notes = vec![note("resent-bank-details")];
    details.organiser.order.is_over_email_limit = true;
    add_email_pages(samples);
    add_webhook_pages(samples);
    add_operator_pages(samples);
}

#[allow(clippy::field_reassign_with_default, reason = "as an example, this file cannot use struct literals")]
fn add_email_pages(samples: &mut Vec<Sample>) {
    let contact = |forms| NotificationsPage::Contact { show: show(), ticket: "ticket_13".to_owned(), forms };
    add(samples, "contact", contact(forms(&[], &[], Some("1"))));
    add(
        samples,
        "contact-wrong",
        contact(forms(&[("email", "a"), ("phone", "0")], &[("email", "own-email"), ("phone", "mobile")], None)),
    );
    let mut saved = forms(&[("email", "buyer@example.org"), ("phone", "+447700900123")], &[], None);
    saved.saved.clone_from(&saved.values);
    add(samples, "contact-saved", contact(saved));

    let kinds = KINDS.map(|kind| (kind, if kind == "tickets" { vec!["en"] } else { Vec::new() })).to_vec();
    add(
        samples,
        "mails-unsent",
        NotificationsPage::Mails { forms: forms(&[("colour", "#7a1f3d")], &[], Some("colour")), kinds },
    );
    let icon = format!("{}/icon.svg", vestibule_web::assets_url());
    for (name, logo, wrong, done) in [
        ("branding", icon.as_str(), &[][..], Some("branding")),
        ("branding-wrong", "", &[("logo", "small"), ("colour", "colour")], None),
    ] {
        let mut page = BrandingPage::default();
        page.forms = forms(&[("colour", "#7a1f3d"), ("logo", logo)], wrong, done);
        copy_sample(samples, "post-mails-unsent", name).page = Page::Branding(page);
    }
    let words = [("subject", "Your tickets for {show}"), ("text", "Hello {name},\n\nthe car park is closed.")];
    for (name, wrong, done) in [
        ("wording", &[][..], "wording"),
        ("wording-reset", &[], "reset"),
        ("wording-wrong", &[("text", "placeholder")], "trial"),
    ] {
        add(
            samples,
            name,
            NotificationsPage::Wording {
                kind: "tickets",
                written_in: "en",
                is_own: true,
                forms: forms(&words, wrong, Some(done)),
            },
        );
    }
    for (name, asks, left) in [("messages", false, 19), ("messages-asks", true, 19), ("messages-none", false, 0)] {
        let sent = vec![(moment(OPENING), words[0].1.to_owned(), words[1].1.to_owned())];
        let forms = forms(&words, &[], (left == 0).then_some("message"));
        add(samples, name, NotificationsPage::Messages { show: show(), forms, orders: 412, asks, sent, left });
    }
    add_variant(samples, "post-messages", "counted").organiser.message_recipients = vec![Some(418)];
    let mail = MailRow {
        id: "1-2".to_owned(),
        from: "Theatre Royal".to_owned(),
        to: "buyer@example.org".to_owned(),
        subject: "Your tickets".to_owned(),
        at: moment(OPENING),
    };
    let open = Some((mail.clone(), "Thank you.".to_owned(), vec!["tickets-1-0001.pdf".to_owned()]));
    add(samples, "mailbox", NotificationsPage::Mailbox { mails: vec![mail], open });
    add(samples, "mailbox-empty", NotificationsPage::Mailbox { mails: Vec::new(), open: None });
}

fn add_webhook_pages(samples: &mut Vec<Sample>) {
    let url = "https://shop.example/hooks/tickets";
    let endpoint = |state| EndpointRow {
        id: "endpoint_1".to_owned(),
        url: url.to_owned(),
        events: vec!["orders.*".to_owned()],
        state,
    };
    let names = [
        "orders.*",
        "payments.*",
        "showtimes.*",
        "inventory.*",
        "queue.*",
        "waitlist.*",
        "passes.*",
        "*",
        "orders.completed",
    ];
    let types = || names.map(|name| (name.to_owned(), name == "orders.*")).to_vec();
    let wrong = forms(&[("url", "ftp://")], &[("url", "url"), ("events", "events")], None);
    add(
        samples,
        "endpoints-unsent",
        NotificationsPage::Endpoints { endpoints: Vec::new(), forms: wrong, types: types(), has_room: true },
    );
    let endpoints = vec![endpoint("on"), endpoint("gone")];
    add(
        samples,
        "endpoints",
        NotificationsPage::Endpoints {
            endpoints,
            forms: forms(&[], &[], Some("removed")),
            types: types(),
            has_room: false,
        },
    );
    let tried = |is_delivered| DeliveryAttemptRow {
        id: "1-42-0".to_owned(),
        event: "5f3a9c01d2e4b687-42".to_owned(),
        kind: "orders.completed".to_owned(),
        at: moment(OPENING),
        took: 84,
        is_delivered,
        said: format!("it answered {}", if is_delivered { 204 } else { 503 }),
    };
    for (done, state) in [
        ("saved", "on"),
        ("tested", "on"),
        ("failed", "gone"),
        ("pending", "failing"),
        ("sending", "on"),
        ("dropped", "byHand"),
    ] {
        let is_new = done == "saved";
        let page = NotificationsPage::Endpoint {
            endpoint: endpoint(state),
            forms: forms(&[("url", url), ("ordering", if is_new { "showtime" } else { "order" })], &[], Some(done)),
            types: types(),
            secret: is_new.then(|| "whsec_c2FtcGxlIG9ubHk=".to_owned()),
            former_until: is_new.then(|| moment(OPENING)),
            waiting: if done == "sending" { 12 } else { 0 },
            next_at: Some(moment(OPENING)),
            log: if is_new { Vec::new() } else { vec![tried(false), tried(true)] },
        };
        add(samples, &format!("endpoint-{done}"), page);
    }
}

fn add_operator_pages(samples: &mut Vec<Sample>) {
    let sink = |name: &str, delay, parked| SinkRow { name: name.to_owned(), delay, parked, given_up: parked / 4 };
    let lane = |len, next_at| LaneRow {
        id: "1-0-1-0-42-0".to_owned(),
        sink: "broker:books".to_owned(),
        about: vec!["showtime_13".to_owned()],
        kind: "orders.completed".to_owned(),
        since: moment(OPENING),
        len,
        why: "it cannot be reached: connection refused".to_owned(),
        next_at,
    };
    for (name, sinks, lanes, done) in [
        (
            "parked",
            vec![sink("broker:books", 0, 4), sink("mail", 1, 0)],
            vec![lane(1, None), lane(3, Some(moment(OPENING)))],
            Some(("retried", 2)),
        ),
        ("late", vec![sink("mail", 600, 0)], Vec::new(), None),
        ("well", vec![sink("mail", 0, 0)], Vec::new(), Some(("dropped", 4))),
        ("none", Vec::new(), Vec::new(), Some(("removed", 1))),
    ] {
        add(
            samples,
            &format!("deliveries-{name}"),
            NotificationsPage::Deliveries { sinks, lanes, silent: u64::from(name == "late"), done },
        );
    }
}
