//! Notification commands.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        set_language(),
        put_contact(),
        set_start(),
        write_to_holders(),
        resend_tickets(),
        note_mail_bounce(),
        ask_job(),
    ]
}

const GERMAN: LanguageCode = LanguageCode(*b"de");
const NO_LANGUAGE: LanguageCode = LanguageCode(*b"D1");
const DAY: u64 = 86_400_000;

/// The order that a line names first, such as `o1`.
fn order_in(words: &[&str]) -> OrderId {
    OrderId::new(GROUP, words[0][1..].parse().unwrap())
}

fn any_language(dice: &mut SeededRng) -> LanguageCode {
    if dice.one_in(15) { NO_LANGUAGE } else { dice.pick(&[GERMAN, LanguageCode::USUAL]) }
}

fn any_email(dice: &mut SeededRng) -> String {
    if dice.one_in(8) { dice.pick(&["", "@bc", "ab@", "a b@c", "a@b\n", "a@@b"]) } else { "a@b.example" }.into()
}

/// A random text within the length limit, or occasionally empty or too long.
fn any_text(dice: &mut SeededRng, max: usize) -> String {
    match dice.below(30) {
        0 => String::new(),
        1 => long(max),
        2 => long(max + 1),
        3 => "é".repeat(max),
        _ => text(),
    }
}

fn spoken(order: OrderId, language: LanguageCode) -> ShardCommand {
    ShardCommand::SetLanguage(SetLanguage { order, language })
}

fn set_language() -> Entry {
    Entry {
        verb: "language",
        read: |Line { words, .. }| spoken(order_in(words), LanguageCode(words[1].as_bytes().try_into().unwrap())),
        samples: vec![(8_300, spoken(ORDER, GERMAN))],
        granted: vec![(spoken(ORDER, GERMAN), nothing)],
        refused: |_| {
            vec![
                row!(SetLanguage, "OutOfBounds", |ask| ask.language = NO_LANGUAGE),
                row!(SetLanguage, "NoSuchOrder", |ask| ask.order = OrderId::new(GROUP, 9)),
            ]
        },
        weight: 2,
        may_matter: |model, _| !model.orders.is_empty(),
        draw: |dice, _, of| spoken(of.order.0, any_language(dice)),
    }
}

fn reached_by(showtime: ShowtimeId, user: UserId, contact: Option<Contact>) -> ShardCommand {
    ShardCommand::PutContact(PutContact { showtime, user, contact })
}

fn put_contact() -> Entry {
    let contact = || {
        Some(Contact {
            language: GERMAN,
            email: Some("a@b.example".into()),
            phone: Some("+1".into()),
            push: Some(text()),
            place_code: "abc".into(),
        })
    };
    Entry {
        verb: "contact",
        read: |Line { words, showtime, user, .. }| {
            let [email, phone, push] = ["email", "phone", "push"].map(|way| value_of(words, way).map(str::to_owned));
            reached_by(
                showtime,
                user,
                (words != ["none"]).then_some(Contact {
                    language: GERMAN,
                    email,
                    phone,
                    push,
                    place_code: String::new(),
                }),
            )
        },
        samples: vec![(8_310, reached_by(SHOWTIME, USER, contact()))],
        granted: vec![(reached_by(SHOWTIME, user_id("bob"), contact()), nothing)],
        refused: |_| {
            vec![
                row!(PutContact, "OutOfBounds", |ask| ask.contact.as_mut().unwrap().phone = Some(long(21))),
                row!(PutContact, "NoSuchShowtime", |ask| ask.showtime = another()),
                row!(PutContact, "NoSuchTicket", |ask| ask.user = user_id("zoe")),
                row!(PutContact, "AtCapacity", "5s repeat 6 u{} join; 5s repeat 6 u{} contact phone=1", |_ask| {}),
            ]
        },
        weight: 6,
        may_matter: |_, show| !show.tickets.is_empty(),
        draw: |dice, _, of| {
            let contact = (!dice.one_in(6)).then(|| Contact {
                language: any_language(dice),
                email: (!dice.one_in(4)).then(|| any_email(dice)),
                phone: dice.one_in(2).then(|| any_text(dice, 20)),
                push: dice.one_in(2).then(|| any_text(dice, 500)),
                place_code: any_text(dice, 200),
            });
            reached_by(of.showtime, of.user, contact)
        },
    }
}

fn starting(showtime: ShowtimeId, starts_at: u64, version: u64) -> ShardCommand {
    ShardCommand::SetStart(SetStart { showtime, starts_at: Timestamp(starts_at), version })
}

fn set_start() -> Entry {
    Entry {
        verb: "start",
        read: |Line { words, showtime, .. }| starting(showtime, parse_time(words[0]), words[1][1..].parse().unwrap()),
        samples: vec![(8_320, starting(SHOWTIME, 2 * DAY, 2))],
        granted: vec![(starting(SHOWTIME, 2 * DAY, 2), nothing)],
        refused: |_| vec![row!(SetStart, "NoSuchShowtime", |ask| ask.showtime = another())],
        weight: 5,
        may_matter: |_, _| true,
        draw: |dice, model, of| {
            let known = model.shows.get(&of.showtime).and_then(|show| show.post.start.as_ref());
            let (before, version) = known.map_or((0, 0), |start| (start.starts_at.0, start.version));
            let soon = model.now.0 + dice.pick(&[0, 1, 10, 300, 2_000]);
            let starts_at = dice.pick(&[before, 0, soon.saturating_sub(DAY), soon + DAY, soon + DAY, u64::MAX]);
            starting(of.showtime, starts_at, (version + dice.below(6)).saturating_sub(1))
        },
    }
}

fn written(showtime: ShowtimeId, subject: &str, text: &str) -> ShardCommand {
    ShardCommand::WriteToHolders(WriteToHolders { showtime, subject: subject.into(), text: text.into() })
}

fn write_to_holders() -> Entry {
    Entry {
        verb: "write",
        read: |Line { words, showtime, .. }| written(showtime, words[0], &words[1..].join(" ")),
        samples: vec![(8_330, written(SHOWTIME, "Doors", "some text"))],
        granted: vec![(written(SHOWTIME, "Doors", "They open at six."), nothing)],
        refused: |_| {
            vec![
                row!(WriteToHolders, "OutOfBounds", |ask| ask.subject = long(151)),
                row!(WriteToHolders, "OutOfBounds", |ask| ask.text = long(5_001)),
                row!(WriteToHolders, "NoSuchShowtime", |ask| ask.showtime = another()),
                row!(WriteToHolders, "AtCapacity", "5s repeat 20 org write Doors {}", |_ask| {}),
            ]
        },
        weight: 3,
        may_matter: |model, _| !model.orders.is_empty(),
        draw: |dice, _, of| written(of.showtime, &any_text(dice, 150), &any_text(dice, 5_000)),
    }
}

fn resent(order: OrderId) -> ShardCommand {
    ShardCommand::ResendTickets(ResendTickets { order })
}

fn resend_tickets() -> Entry {
    Entry {
        verb: "resend",
        read: |Line { words, .. }| resent(order_in(words)),
        samples: vec![(8_340, resent(ORDER))],
        granted: vec![(resent(ORDER), |world| script(world, "5s eve pay o1 p1 ok 10000"))],
        refused: |_| {
            vec![
                row!(ResendTickets, "NoSuchOrder", |ask| ask.order = OrderId::new(GROUP, 9)),
                row!(ResendTickets, "WrongOrderState", "5s org refund o1", |_ask| {}),
            ]
        },
        weight: 3,
        may_matter: |model, _| model.orders.iter().any(|order| order.state == OrderState::Completed),
        draw: |_, _, of| resent(of.order.0),
    }
}

fn bounced(order: OrderId, address: Option<String>, why: &str) -> ShardCommand {
    ShardCommand::NoteMailBounce(NoteMailBounce { order, address, why: why.into() })
}

fn note_mail_bounce() -> Entry {
    Entry {
        verb: "undelivered",
        read: |Line { words, .. }| bounced(order_in(words), value_of(words, "to").map(str::to_owned), words[1]),
        samples: vec![(8_350, bounced(ORDER, Some("a@b.example".into()), "full"))],
        granted: vec![(bounced(ORDER, None, "full"), nothing)],
        refused: |_| {
            vec![
                row!(NoteMailBounce, "OutOfBounds", |ask| ask.why = long(301)),
                row!(NoteMailBounce, "OutOfBounds", |ask| ask.address = Some(long(255))),
                row!(NoteMailBounce, "NoSuchOrder", |ask| ask.order = OrderId::new(GROUP, 9)),
            ]
        },
        weight: 2,
        may_matter: |model, _| !model.orders.is_empty(),
        draw: |dice, _, of| bounced(of.order.0, dice.one_in(2).then(|| any_text(dice, 254)), &any_text(dice, 300)),
    }
}

fn asked(job: RelayJob) -> ShardCommand {
    ShardCommand::AskErrand(AskErrand { organisation: OrganisationId(1), errand: job })
}

fn trial(kind: &str, language: LanguageCode, to: &str) -> ShardCommand {
    asked(RelayJob::TrialMail { kind: kind.into(), language, to: to.into() })
}

fn ask_job() -> Entry {
    Entry {
        verb: "errand",
        read: |Line { words, .. }| trial(words[0], GERMAN, words[1]),
        samples: vec![
            (8_360, trial("tickets", GERMAN, "a@b.example")),
            (8_361, asked(RelayJob::TrialWebhook(3))),
            (8_362, asked(RelayJob::EndpointOff(3))),
        ],
        granted: vec![(trial("tickets", GERMAN, "a@b.example"), nothing)],
        refused: |_| {
            vec![row!(AskErrand, "OutOfBounds", |ask| {
                ask.errand = RelayJob::TrialMail { kind: long(41), language: GERMAN, to: "a@b.example".into() };
            })]
        },
        weight: 2,
        may_matter: |_, _| true,
        draw: |dice, _, _| match dice.below(4) {
            0 => asked(RelayJob::TrialWebhook(dice.below(3))),
            1 => asked(RelayJob::EndpointOff(dice.below(3))),
            _ => trial(&any_text(dice, 40), any_language(dice), &any_email(dice)),
        },
    }
}
