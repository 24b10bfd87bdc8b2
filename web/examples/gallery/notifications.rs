//! Sample pages for email and webhook settings, and pages that mention notifications.

use super::sample::{add_variant, copy_sample, find_name, form_state};
use super::{OPENING, Sample, moment, show};
use vestibule_web::PageView;
use vestibule_web::views::{
    Awaited, BrandingPage, ChangeShow, ContactPage, DeliveriesDone, DeliveriesPage, DeliveryAttemptRow, EmailKindRow,
    EmailListPage, EmailTemplatePage, EnabledChannels, EndpointListPage, EndpointPage, EndpointRow, EventTypeOption,
    LaneRow, MailRow, MailboxPage, MessagesPage, OpenMail, Order, OrderNoteView, OrganiserOrder, SentMessage, SinkRow,
};

const KINDS: [&str; 8] = ["turn", "transfer", "lapsed", "tickets", "reminder", "moved", "canceled", "refund"];

fn enabled_channels(mail: bool, sms: bool) -> EnabledChannels {
    EnabledChannels { mail, sms, webhooks: mail, mailbox: mail && sms, ..EnabledChannels::default() }
}

/// Adds a page. A name ending in `-unsent` simulates having no relay.
fn add(samples: &mut Vec<Sample>, name: &str, page: impl PageView + Clone) {
    let sample = copy_sample(samples, "home", &format!("post-{name}"));
    let is_sent = !name.ends_with("-unsent");
    sample.page = Box::new(page);
    sample.frame.channels = enabled_channels(is_sent, is_sent);
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let promises = |it: &&Sample| {
        let is_named = ["order-tickets-linked", "checkout"].contains(&&*it.name);
        is_named
            || it.is::<ChangeShow>()
            || it.get().is_some_and(|order: &Order| matches!(order.awaited, Some(Awaited::Transfer { .. })))
    };
    for base in samples.iter().filter(promises).map(|it| it.name.clone()).collect::<Vec<_>>() {
        add_variant(samples, &base, "mailed").frame.channels = enabled_channels(true, true);
    }
    for (what, mail, sms) in [("mail", true, false), ("sms", false, true), ("both", true, true)] {
        add_variant(samples, "queue-waiting", what).frame.channels = enabled_channels(mail, sms);
    }
    add_variant(samples, "organiser-evenings", "mail-stalled").frame.channels.is_mail_stalled = true;
    let paid = find_name(samples, |it: &OrganiserOrder| it.left.is_some());
    let sample = add_variant(samples, &paid, "bounced");
    sample.frame.channels = enabled_channels(true, false);
    let order = sample.view::<OrganiserOrder>();
    order.is_resent = true;
    order.bounce = Some("550 5.1.1 User unknown".to_owned());
    let note = |what: &str| OrderNoteView {
        what: what.to_owned(),
        amount: None,
        text: "buyer@example.org".to_owned(),
        at: moment(OPENING),
        after: 1,
    };
    order.notes = vec![note("resent"), note("bounced"), note("payment-barred")];
    let unpaid = find_name(samples, |it: &OrganiserOrder| !it.payee.is_empty());
    let sample = add_variant(samples, &unpaid, "resent");
    sample.frame.channels = enabled_channels(true, false);
    let order = sample.view::<OrganiserOrder>();
    order.is_resent = true;
    order.notes = vec![note("resent-bank-details")];
    order.is_over_email_limit = true;
    add_email_pages(samples);
    add_webhook_pages(samples);
    add_operator_pages(samples);
}

#[allow(clippy::field_reassign_with_default, reason = "as an example, this file cannot use struct literals")]
fn add_email_pages(samples: &mut Vec<Sample>) {
    let contact = |forms| ContactPage { show: show(), ticket: "ticket_13".to_owned(), forms };
    add(samples, "contact", contact(form_state(&[], &[], Some("1"))));
    add(
        samples,
        "contact-wrong",
        contact(form_state(&[("email", "a"), ("phone", "0")], &[("email", "own-email"), ("phone", "mobile")], None)),
    );
    let mut saved = form_state(&[("email", "buyer@example.org"), ("phone", "+447700900123")], &[], None);
    saved.saved.clone_from(&saved.values);
    add(samples, "contact-saved", contact(saved));

    let kinds = KINDS
        .map(|kind| EmailKindRow { kind, custom_languages: if kind == "tickets" { vec!["en"] } else { Vec::new() } })
        .to_vec();
    add(
        samples,
        "mails-unsent",
        EmailListPage { forms: form_state(&[("colour", "#7a1f3d")], &[], Some("colour")), kinds },
    );
    let icon = format!("{}/icon.svg", vestibule_web::assets_url());
    for (name, logo, wrong, done) in [
        ("branding", icon.as_str(), &[][..], Some("branding")),
        ("branding-wrong", "", &[("logo", "small"), ("colour", "colour")], None),
    ] {
        let mut page = BrandingPage::default();
        page.forms = form_state(&[("colour", "#7a1f3d"), ("logo", logo)], wrong, done);
        copy_sample(samples, "post-mails-unsent", name).page = Box::new(page);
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
            EmailTemplatePage {
                kind: "tickets",
                written_in: "en",
                is_own: true,
                forms: form_state(&words, wrong, Some(done)),
            },
        );
    }
    for (name, asks, left) in [("messages", false, 19), ("messages-asks", true, 19), ("messages-none", false, 0)] {
        let sent = vec![SentMessage {
            at: moment(OPENING),
            subject: words[0].1.to_owned(),
            text: words[1].1.to_owned(),
            recipients: None,
        }];
        let forms = form_state(&words, &[], (left == 0).then_some("message"));
        add(samples, name, MessagesPage { show: show(), forms, orders: 412, asks, sent, left });
    }
    add_variant(samples, "post-messages", "counted").view::<MessagesPage>().sent[0].recipients = Some(418);
    let mail = MailRow {
        id: "1-2".to_owned(),
        from: "Theatre Royal".to_owned(),
        to: "buyer@example.org".to_owned(),
        subject: "Your tickets".to_owned(),
        at: moment(OPENING),
    };
    let open = Some(OpenMail {
        mail: mail.clone(),
        text: "Thank you.".to_owned(),
        attachment_names: vec!["tickets-1-0001.pdf".to_owned()],
    });
    add(samples, "mailbox", MailboxPage { mails: vec![mail], open });
    add(samples, "mailbox-empty", MailboxPage { mails: Vec::new(), open: None });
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
    let types =
        || names.map(|name| EventTypeOption { name: name.to_owned(), is_selected: name == "orders.*" }).to_vec();
    let wrong = form_state(&[("url", "ftp://")], &[("url", "url"), ("events", "events")], None);
    add(
        samples,
        "endpoints-unsent",
        EndpointListPage { endpoints: Vec::new(), forms: wrong, types: types(), has_room: true },
    );
    let endpoints = vec![endpoint("on"), endpoint("gone")];
    add(
        samples,
        "endpoints",
        EndpointListPage { endpoints, forms: form_state(&[], &[], Some("removed")), types: types(), has_room: false },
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
        let page = EndpointPage {
            endpoint: endpoint(state),
            forms: form_state(
                &[("url", url), ("ordering", if is_new { "showtime" } else { "order" })],
                &[],
                Some(done),
            ),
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
            Some(DeliveriesDone { action: "retried", count: 2 }),
        ),
        ("late", vec![sink("mail", 600, 0)], Vec::new(), None),
        ("well", vec![sink("mail", 0, 0)], Vec::new(), Some(DeliveriesDone { action: "dropped", count: 4 })),
        ("none", Vec::new(), Vec::new(), Some(DeliveriesDone { action: "removed", count: 1 })),
    ] {
        add(
            samples,
            &format!("deliveries-{name}"),
            DeliveriesPage { sinks, lanes, silent: u64::from(name == "late"), done },
        );
    }
}
