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
fn parse_order(words: &[&str]) -> OrderId {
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
        1 => text_of_len(max),
        2 => text_of_len(max + 1),
        3 => "é".repeat(max),
        _ => text(),
    }
}

fn set_language_command(order: OrderId, language: LanguageCode) -> ShardCommand {
    ShardCommand::SetLanguage(SetLanguage { order, language })
}

fn set_language() -> Entry {
    Entry {
        verb: "language",
        read: |Line { words, .. }| {
            set_language_command(parse_order(words), LanguageCode(words[1].as_bytes().try_into().unwrap()))
        },
        samples: vec![(8_300, set_language_command(ORDER, GERMAN))],
        valid_cases: vec![(set_language_command(ORDER, GERMAN), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(SetLanguage, "OutOfBounds", |args| args.language = NO_LANGUAGE),
                row!(SetLanguage, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
            ]
        },
        weight: 2,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| set_language_command(of.order.0, any_language(dice)),
    }
}

fn put_contact_command(showtime: ShowtimeId, user: UserId, contact: Option<Contact>) -> ShardCommand {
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
            let [email, phone, push] =
                ["email", "phone", "push"].map(|medium| value_of(words, medium).map(str::to_owned));
            put_contact_command(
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
        samples: vec![(8_310, put_contact_command(SHOWTIME, USER, contact()))],
        valid_cases: vec![(put_contact_command(SHOWTIME, user_id("bob"), contact()), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(PutContact, "OutOfBounds", |args| args.contact.as_mut().unwrap().phone = Some(text_of_len(21))),
                row!(PutContact, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(PutContact, "NoSuchTicket", |args| args.user = user_id("zoe")),
                row!(PutContact, "AtCapacity", "5s repeat 6 u{} join; 5s repeat 6 u{} contact phone=1", |_ask| {}),
            ]
        },
        weight: 6,
        may_have_effect: |_, show| !show.tickets.is_empty(),
        generate: |dice, _, of| {
            let contact = (!dice.one_in(6)).then(|| Contact {
                language: any_language(dice),
                email: (!dice.one_in(4)).then(|| any_email(dice)),
                phone: dice.one_in(2).then(|| any_text(dice, 20)),
                push: dice.one_in(2).then(|| any_text(dice, 500)),
                place_code: any_text(dice, 200),
            });
            put_contact_command(of.showtime, of.user, contact)
        },
    }
}

fn set_start_command(showtime: ShowtimeId, starts_at: u64, version: u64) -> ShardCommand {
    ShardCommand::SetStart(SetStart { showtime, starts_at: Timestamp(starts_at), version })
}

fn set_start() -> Entry {
    Entry {
        verb: "start",
        read: |Line { words, showtime, .. }| {
            set_start_command(showtime, parse_time(words[0]), words[1][1..].parse().unwrap())
        },
        samples: vec![(8_320, set_start_command(SHOWTIME, 2 * DAY, 2))],
        valid_cases: vec![(set_start_command(SHOWTIME, 2 * DAY, 2), no_setup)],
        refusal_cases: |_| vec![row!(SetStart, "NoSuchShowtime", |args| args.showtime = unknown_showtime())],
        weight: 5,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            let known = model.shows.get(&of.showtime).and_then(|show| show.notifications.start.as_ref());
            let (before, version) = known.map_or((0, 0), |start| (start.starts_at.0, start.version));
            let soon = model.now.0 + dice.pick(&[0, 1, 10, 300, 2_000]);
            let starts_at = dice.pick(&[before, 0, soon.saturating_sub(DAY), soon + DAY, soon + DAY, u64::MAX]);
            set_start_command(of.showtime, starts_at, (version + dice.below(6)).saturating_sub(1))
        },
    }
}

fn announcement_command(showtime: ShowtimeId, subject: &str, text: &str) -> ShardCommand {
    ShardCommand::WriteToHolders(WriteToHolders { showtime, subject: subject.into(), text: text.into() })
}

fn write_to_holders() -> Entry {
    Entry {
        verb: "write",
        read: |Line { words, showtime, .. }| announcement_command(showtime, words[0], &words[1..].join(" ")),
        samples: vec![(8_330, announcement_command(SHOWTIME, "Doors", "some text"))],
        valid_cases: vec![(announcement_command(SHOWTIME, "Doors", "They open at six."), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(WriteToHolders, "OutOfBounds", |args| args.subject = text_of_len(151)),
                row!(WriteToHolders, "OutOfBounds", |args| args.text = text_of_len(5_001)),
                row!(WriteToHolders, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(WriteToHolders, "AtCapacity", "5s repeat 20 org write Doors {}", |_ask| {}),
            ]
        },
        weight: 3,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| announcement_command(of.showtime, &any_text(dice, 150), &any_text(dice, 5_000)),
    }
}

fn resend_command(order: OrderId) -> ShardCommand {
    ShardCommand::ResendTickets(ResendTickets { order })
}

fn resend_tickets() -> Entry {
    Entry {
        verb: "resend",
        read: |Line { words, .. }| resend_command(parse_order(words)),
        samples: vec![(8_340, resend_command(ORDER))],
        valid_cases: vec![(resend_command(ORDER), |world| script(world, "5s eve pay o1 p1 ok 10000"))],
        refusal_cases: |_| {
            vec![
                row!(ResendTickets, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
                row!(ResendTickets, "WrongOrderState", "5s org refund o1", |_ask| {}),
            ]
        },
        weight: 3,
        may_have_effect: |model, _| model.orders.iter().any(|order| order.state == OrderState::Completed),
        generate: |_, _, of| resend_command(of.order.0),
    }
}

fn bounce_command(order: OrderId, address: Option<String>, why: &str) -> ShardCommand {
    ShardCommand::NoteMailBounce(NoteMailBounce { order, address, why: why.into() })
}

fn note_mail_bounce() -> Entry {
    Entry {
        verb: "undelivered",
        read: |Line { words, .. }| {
            bounce_command(parse_order(words), value_of(words, "to").map(str::to_owned), words[1])
        },
        samples: vec![(8_350, bounce_command(ORDER, Some("a@b.example".into()), "full"))],
        valid_cases: vec![(bounce_command(ORDER, None, "full"), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(NoteMailBounce, "OutOfBounds", |args| args.why = text_of_len(301)),
                row!(NoteMailBounce, "OutOfBounds", |args| args.address = Some(text_of_len(255))),
                row!(NoteMailBounce, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
            ]
        },
        weight: 2,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| {
            bounce_command(of.order.0, dice.one_in(2).then(|| any_text(dice, 254)), &any_text(dice, 300))
        },
    }
}

fn job_command(job: RelayJob) -> ShardCommand {
    ShardCommand::RequestJob(RequestJob { organisation: OrganisationId(1), relay_job: job })
}

fn test_email_command(kind: &str, language: LanguageCode, to: &str) -> ShardCommand {
    job_command(RelayJob::TrialMail { kind: kind.into(), language, to: to.into() })
}

fn ask_job() -> Entry {
    Entry {
        verb: "job",
        read: |Line { words, .. }| test_email_command(words[0], GERMAN, words[1]),
        samples: vec![
            (8_360, test_email_command("tickets", GERMAN, "a@b.example")),
            (8_361, job_command(RelayJob::TrialWebhook(3))),
            (8_362, job_command(RelayJob::EndpointOff(3))),
        ],
        valid_cases: vec![(test_email_command("tickets", GERMAN, "a@b.example"), no_setup)],
        refusal_cases: |_| {
            vec![row!(RequestJob, "OutOfBounds", |args| {
                args.relay_job =
                    RelayJob::TrialMail { kind: text_of_len(41), language: GERMAN, to: "a@b.example".into() };
            })]
        },
        weight: 2,
        may_have_effect: |_, _| true,
        generate: |dice, _, _| match dice.below(4) {
            0 => job_command(RelayJob::TrialWebhook(dice.below(3))),
            1 => job_command(RelayJob::EndpointOff(dice.below(3))),
            _ => test_email_command(&any_text(dice, 40), any_language(dice), &any_email(dice)),
        },
    }
}
