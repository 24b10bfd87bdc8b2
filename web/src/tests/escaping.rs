//! Untrusted text is escaped on every page (XSS).

use super::*;

const XSS_PAYLOAD: &str = "\"'><script>alert(1)</script>&amp; \u{202e}{{ 7919*7919 }} { $seat } عرض</title>";

/// Puts `text` into every field that holds untrusted input.
fn with_texts(mut view: Page, text: &str) -> Page {
    let other = || text.to_owned();
    match &mut view {
        Page::Home(home) => {
            home.filters.q = other();
            home.cities.iter_mut().for_each(|city| *city = other());
            for event in &mut home.events {
                event.title = other();
                event.city.iter_mut().chain(&mut event.category).for_each(|place| *place = other());
            }
        }
        Page::Event(EventPage { title, description, performers, category, showtimes, .. }) => {
            *title = other();
            *description = format!(
                "{XSS_PAYLOAD}

{XSS_PAYLOAD}"
            );
            *category = Some(other());
            performers.iter_mut().for_each(|performer| *performer = other());
            for row in showtimes {
                row.show.venue = Some(other());
            }
        }
        Page::Queue(line) => {
            line.show.title = other();
            line.show.venue = Some(other());
            line.prices.iter_mut().for_each(|group| group.name = other());
            if let Some(message) = &mut line.message {
                message.text = other();
            }
        }
        Page::Draw(draw) => {
            draw.show.title = other();
            if let Randomness::Other { source, .. } = &mut draw.randomness {
                *source = other();
            }
        }
        Page::Seats(Seats { show, prices, sections, open, areas, .. }) => {
            show.title = other();
            prices.iter_mut().for_each(|group| group.name = other());
            sections.iter_mut().for_each(|section| section.name = other());
            areas.iter_mut().for_each(|area| area.name = other());
            if let Some(open) = open {
                open.name = other();
                for row in &mut open.rows {
                    row.name = other();
                    row.seats.iter_mut().for_each(|seat| {
                        seat.id = other();
                        seat.label = other();
                    });
                }
            }
        }
        Page::Checkout(checkout) => {
            checkout.show.title = other();
            checkout.pay.email.value = other();
            checkout.pay.name.value = other();
        }
        Page::Order(order) => {
            order.show.title = other();
            order.email = other();
            order.name = Some(other());
            if let OrderState::Paid { passes } = &mut order.state {
                let texts = passes.iter_mut().flat_map(|pass| pass.holder.iter_mut().chain(&mut pass.area));
                texts.for_each(|place| *place = other());
            }
        }
        Page::Tickets(tickets) => tickets.orders.iter_mut().for_each(|order| order.show.title = other()),
        Page::DeviceTransfer(place) => place.show.title = other(),
        Page::ShowtimeList(evenings) => {
            evenings.rows.iter_mut().for_each(|row| row.show.title = other());
            evenings.drafts.iter_mut().flatten().filter(|it| !it.title.is_empty()).for_each(|it| it.title = other());
        }
        Page::Planner(planner) => {
            plan_with_texts(&mut planner.now, text);
            for field in
                planner.theirs.iter_mut().flatten().filter(|it| it.field != "method" && it.field != "no-single")
            {
                field.value = other();
                field.group.iter_mut().for_each(|group| *group = other());
            }
        }
        Page::Console(console) => {
            console.show.title = other();
            console.message = other();
            if let Some(Undo::Message { text }) = &mut console.undo {
                *text = other();
            }
        }
        Page::Cluster(cluster) => {
            for node in &mut cluster.nodes {
                node.address = other();
                node.figures.iter_mut().for_each(|figures| figures.version = other());
            }
            for trouble in &mut cluster.troubles {
                if let ClusterIssue::Obstacle { what } = trouble {
                    *what = other();
                }
            }
            if let Some(ClusterRefusal::Other { why }) = &mut cluster.refused {
                *why = other();
            }
        }
        Page::OrderList(found) => {
            found.search.q = other();
            found.shows.iter_mut().for_each(|show| show.title = other());
            for row in &mut found.rows {
                row.show.title = other();
                row.email = other();
                row.name = Some(other());
                row.places.iter_mut().for_each(|place| *place = other());
            }
        }
        Page::OrganiserOrder(order) => {
            order.show.title = other();
            order.address = other();
            order.email.value = other();
            order.name = Some(other());
            order.called.value = other();
            for happened in &mut order.history {
                match &mut happened.what {
                    OrderHistoryEvent::Ordered { channel: Some(channel) } => *channel = other(),
                    OrderHistoryEvent::Returned { places } => places.iter_mut().for_each(|place| *place = other()),
                    _ => {}
                }
            }
        }
        Page::RefundConfirmation(question) => {
            question.fields.iter_mut().for_each(|field| *field = (other(), other()));
            for row in &mut question.rows {
                row.show.title = other();
                row.email = other();
                row.name = Some(other());
                row.places.iter_mut().for_each(|place| *place = other());
            }
        }
        Page::SalesReport(report) => {
            report.show.title = other();
            for line in report.categories.iter_mut().chain(&mut report.channels) {
                match &mut line.by {
                    SoldBy::Category { name } | SoldBy::Channel { name: Some(name) } => *name = other(),
                    SoldBy::Day { .. } | SoldBy::Channel { name: None } => {}
                }
            }
        }
        Page::GuestList(list) => {
            list.show.title = other();
            for guest in &mut list.rows {
                guest.email = other();
                guest.name = Some(other());
                guest.places.iter_mut().for_each(|place| *place = other());
            }
            if let Some(plan) = &mut list.plan {
                plan.texts.iter_mut().for_each(|name| name.text = other());
            }
        }
        Page::BlockedSeats(kept) => {
            kept.show.title = other();
            kept.typed.words = other();
            kept.typed.reason = other();
            kept.typed.channel = other();
            kept.typed.wrong.iter_mut().for_each(|line| *line = other());
            kept.code.iter_mut().for_each(|code| code.code = other());
            for block in &mut kept.blocks {
                block.seat = other();
                block.reason = other();
                block.channel.iter_mut().chain(&mut block.places).for_each(|text| *text = other());
            }
        }
        Page::Canceled(show) | Page::Scanner(show) | Page::Pass(show, _) => show.title = other(),
        Page::ChangeShowtime(change) => {
            change.categories.fill(other());
            change.forms.values.values_mut().chain(change.forms.saved.values_mut()).for_each(|text| *text = other());
        }
        Page::EventDetails(about) => {
            about.forms.values.values_mut().chain(about.forms.saved.values_mut()).for_each(|text| *text = other());
        }
        Page::SaleSettings(terms) => {
            terms.show.title = other();
            terms.opens = other();
            terms.closes = other();
            terms.seats = other();
            terms.minutes = other();
        }
        Page::ApiReference(api) => {
            api.version = other();
            api.rules.iter_mut().for_each(|rule| {
                rule.name = other();
                rule.about = other();
            });
            for call in api.groups.iter_mut().flat_map(|group| &mut group.calls) {
                call.id = other();
                call.path = other();
                call.summary = other();
                call.example = other();
                call.parameters.iter_mut().for_each(|member| {
                    member.name = other();
                    member.about = other();
                });
            }
        }
        Page::Sandbox(sandbox) => {
            sandbox.notices = other();
            sandbox.refunds = other();
        }
        Page::Finance(books) => {
            books.forms.values.values_mut().for_each(|text| *text = other());
            books.owing.iter_mut().for_each(|row| row.email = other());
            books.ledger.iter_mut().flat_map(|ledger| &mut ledger.rows).for_each(|row| {
                row.way = other();
                row.reference = other();
            });
        }
        Page::Statement(statement) => {
            for row in &mut statement.rows {
                row.payer = other();
                row.text = other();
                row.carried = other();
                row.refused = Some(other());
            }
        }
        Page::Payout(payout) => payout.rows.iter_mut().for_each(|row| row.label = other()),
        Page::Notifications(page) => notifications_with_texts(page, text),
        Page::Identity(page) => identity_with_texts(page, text),
        Page::Pricing(view, page) => {
            view.forms.values.values_mut().chain(view.forms.saved.values_mut()).for_each(|text| *text = other());
            page.bands.iter_mut().for_each(|band| band.0 = other());
            page.types.iter_mut().for_each(|row| {
                row.name = other();
                row.condition = other();
            });
            page.codes.iter_mut().flat_map(|row| &mut row.unlocks).for_each(|name| *name = other());
        }
        // The gateway's tests render these with their real view models.
        Page::View(_) => {}
        Page::Phases(view, page) | Page::EntryDays(view, page) | Page::OtherDates(view, page) => {
            // The gateway supplies `max`.
            view.forms.values.iter_mut().filter(|it| it.0 != "max").for_each(|it| *it.1 = other());
            page.bands.iter_mut().for_each(|band| band.0 = other());
            page.providers.iter_mut().for_each(|it| *it = (other(), other()));
            page.settings.iter_mut().for_each(|it| it.name = format!("type:{text}"));
        }
        Page::Waitlist(view, page) => {
            view.forms.values.values_mut().chain(view.forms.saved.values_mut()).for_each(|text| *text = other());
            match page {
                WaitlistPage::Join { prices, .. } => prices.iter_mut().for_each(|group| group.name = other()),
                WaitlistPage::Organiser { demand, .. } => {
                    demand.iter_mut().for_each(|row| row.category = Some(other()))
                }
                _ => {}
            }
        }
        Page::CheckIn(page) => {
            page.doors.iter_mut().for_each(|row| row.door = other());
            page.scanners.iter_mut().for_each(|row| row.door = other());
            page.pairing.iter_mut().for_each(|(door, _)| *door = other());
            for row in &mut page.conflicts {
                row.seat = Some(other());
                row.scan.0 = other();
                row.earlier.iter_mut().for_each(|(door, _)| *door = other());
            }
        }
        Page::Counter(CounterPage::Sale(form)) => {
            form.fields.extend(["name", "email", "promo", "wanted", "last"].map(|name| (name.to_owned(), other())));
            form.sources.iter_mut().for_each(|source| source.name = other());
            form.types.iter_mut().for_each(|(_, name)| *name = other());
            for line in form.basket.iter_mut().flat_map(|basket| &mut basket.lines) {
                line.block = Some(other());
                line.ticket.seat = None;
                line.ticket.area = Some(other());
            }
            form.result.iter_mut().for_each(|result| result.name = Some(other()));
        }
        Page::Branding(page) => page.forms.values.values_mut().for_each(|text| *text = other()),
        Page::RoomExit(exit) => {
            exit.name = other();
            exit.url = other();
        }
        Page::RoomList(list) => list.rooms.iter_mut().for_each(|room| room.name = other()),
        Page::Room(page) => page.room.name = other(),
        Page::Statistics(stats) => stats.show.title = other(),
        Page::Comparison(page) => page.shows.iter_mut().for_each(|stats| stats.show.title = other()),
        Page::Counter(_)
        | Page::CashUp(_)
        | Page::Settings(_)
        | Page::SignIn(_)
        | Page::Problem(_)
        | Page::PaymentReturn(_) => {}
    }
    view
}

fn notifications_with_texts(page: &mut crate::views::NotificationsPage, text: &str) {
    use crate::views::NotificationsPage::{
        Contact, Deliveries, Endpoint, Endpoints, Mailbox, Mails, Messages, Wording,
    };
    let mut texts: Vec<&mut String> = Vec::new();
    match page {
        Contact { forms, .. } => texts.extend(forms.values.values_mut().chain(forms.saved.values_mut())),
        Mails { forms, .. } | Wording { forms, .. } => texts.extend(forms.values.values_mut()),
        Messages { forms, sent, .. } => {
            texts.extend(forms.values.values_mut().chain(sent.iter_mut().flat_map(|sent| [&mut sent.1, &mut sent.2])));
        }
        Endpoints { endpoints, .. } => texts.extend(endpoints.iter_mut().map(|endpoint| &mut endpoint.url)),
        Endpoint { endpoint, log, .. } => {
            texts.extend(log.iter_mut().map(|row| &mut row.said).chain([&mut endpoint.url]))
        }
        Deliveries { lanes, .. } => texts.extend(lanes.iter_mut().map(|lane| &mut lane.why)),
        Mailbox { mails, open } => {
            let all = mails.iter_mut().chain(open.iter_mut().map(|open| &mut open.0));
            texts.extend(all.flat_map(|mail| [&mut mail.from, &mut mail.to, &mut mail.subject]));
        }
    }
    texts.into_iter().for_each(|known| text.clone_into(known));
}

fn identity_with_texts(page: &mut crate::views::IdentityPage, text: &str) {
    use crate::views::Topic;
    let typed = page.forms.values.iter_mut().filter(|(name, _)| !["role", "admits", "id"].contains(&name.as_str()));
    let mut texts: Vec<&mut String> = typed.map(|(_, value)| value).collect();
    let mut lists = Vec::new();
    match &mut page.topic {
        Topic::Account(it) => {
            texts.extend(
                it.email.iter_mut().chain(&mut it.new_email).chain(it.passkey.iter_mut().map(|new| &mut new.name)),
            );
            lists.extend([&mut it.houses, &mut it.passkeys, &mut it.providers, &mut it.sessions]);
        }
        Topic::Work { houses: organisations } => lists.push(organisations),
        Topic::Team { members, invitations, .. } => lists.extend([members, invitations]),
        Topic::Keys { keys, .. } => {
            texts.extend(keys.iter_mut().flat_map(|it| it.bounds.iter_mut().chain([&mut it.name])))
        }
        Topic::Log { deeds: audit_entries, .. } => {
            texts.extend(audit_entries.iter_mut().flat_map(|it| it.detail.iter_mut().chain([&mut it.name])))
        }
        Topic::Organisations { houses: organisations } => {
            texts.extend(organisations.iter_mut().map(|organisation| &mut organisation.name))
        }
        _ => {}
    }
    texts.extend(lists.into_iter().flatten().flat_map(|line| [&mut line.name, &mut line.email]));
    texts.into_iter().for_each(|known| text.clone_into(known));
}

fn details_with_texts(mut details: crate::views::PageDetails, text: &str) -> crate::views::PageDetails {
    let other = || text.to_owned();
    let about = &mut details.about;
    about.changes.values_mut().for_each(|change| change.reason = other());
    about.cards.values_mut().for_each(|card| {
        card.performers = vec![other()];
        card.venue = Some(other());
    });
    about.pictures.values_mut().for_each(|picture| picture.text = other());
    about.way.address.iter_mut().chain(&mut about.way.access).for_each(|text| *text = other());
    if let Some(seller) = &mut about.seller {
        seller.name = other();
        seller.email = Some(other());
        seller.returns = Some(other());
    }
    details.organiser.planner.ticket_types.iter_mut().for_each(|row| row.name = other());
    details.pay.email_form.rejected.iter_mut().for_each(|email| *email = other());
    details.ticket.wrong_code.iter_mut().for_each(|(code, _)| *code = other());
    for row in &mut details.ticket.passes.rows {
        row.sent_to.iter_mut().chain(row.inside.iter_mut().map(|it| &mut it.0)).for_each(|text| *text = other());
    }
    match &mut details.pay.awaited {
        Some(Awaited::Leaving { url } | Awaited::Checking { url }) => *url = other(),
        Some(Awaited::Transfer(invoice)) => invoice.fields.iter_mut().for_each(|(_, text)| *text = other()),
        Some(Awaited::Pending) | None => {}
    }
    details
        .organiser
        .order
        .finances
        .iter_mut()
        .flat_map(|books| &mut books.rows)
        .for_each(|row| row.reference = other());
    let statement = &mut details.organiser.statement;
    statement.debits.iter_mut().for_each(|row| {
        row.payer = other();
        row.text = other();
    });
    if let Some(preview) = &mut statement.preview {
        let cells = preview.headings.iter_mut().chain(preview.rows.iter_mut().flatten());
        let cells = cells.chain(preview.question.iter_mut().map(|it| &mut it.cell)).chain(preview.mapping.values_mut());
        cells.for_each(|cell| *cell = other());
    }
    details.areas.iter_mut().for_each(|area| area.name = other());
    for block in details.organiser.blocked_seats.undo.iter_mut().chain(&mut details.organiser.blocked_seats.overlaps) {
        block.words = other();
        block.reason = other();
        block.channel = Some(other());
    }
    for question in &mut details.organiser.planner.questions {
        question.source = other();
        question.text = other();
        question.seats = vec![other()];
    }
    details.form.conflicts.iter_mut().flatten().for_each(|saved| saved.value = other());
    details.organiser.planner.overlaps.iter_mut().for_each(|row| row.show.title = other());
    details
}

fn plan_with_texts(step: &mut PlanStep, text: &str) {
    let other = || text.to_owned();
    match step {
        PlanStep::Show(show) => {
            show.known.iter_mut().for_each(|title| *title = other());
            show.title = other();
            show.category = other();
            show.city = other();
            show.description = other();
        }
        PlanStep::House(venue) => {
            venue.name = other();
            venue.city = other();
            venue.seats = other();
            venue.rows = other();
            venue.venues.iter_mut().for_each(|venue| venue.name = other());
            venue.notes.iter_mut().for_each(|note| {
                note.place = other();
                note.message = other();
            });
            if let Some(taken) = &mut venue.taken {
                taken.name = other();
                taken.parts.iter_mut().for_each(|part| part.name = other());
            }
        }
        PlanStep::Prices(prices) => {
            prices.groups.iter_mut().for_each(|group| {
                group.name = other();
                group.price = other();
            });
            prices.missing.iter_mut().for_each(|name| *name = other());
        }
        PlanStep::Schedule(schedule) => schedule.opens = other(),
        PlanStep::Limits(limits) => {
            limits.seats = other();
            limits.rate = other();
        }
        PlanStep::Review(review) => {
            review.title = other();
            review.groups.iter_mut().for_each(|group| group.name = other());
            review.house.iter_mut().for_each(|venue| venue.name = other());
            review.missing.iter_mut().flat_map(|gap| &mut gap.name).for_each(|name| *name = other());
        }
    }
}

#[test]
fn untrusted_text_is_escaped() {
    let mut seen = 0;
    for language in Language::OFFERED {
        for sample in samples::all(language) {
            let [plain, evil] = ["plain", XSS_PAYLOAD].map(|text| {
                let view = with_texts(sample.page.clone(), text);
                let details = details_with_texts(sample.details.clone(), text);
                page(&Sample { page: view, details, ..sample.clone() })
            });
            assert!(!evil.contains("<script>"), "{}", sample.name);
            assert!(!evil.contains("62710561"), "{}: a text was run as a template", sample.name);
            // Untrusted text must not add or remove any element or attribute.
            for mark in ["<", ">", "\""] {
                assert_eq!(evil.matches(mark).count(), plain.matches(mark).count(), "{}: {mark}", sample.name);
            }
            seen += usize::from(evil.contains("&lt;script&gt;"));
        }
    }
    assert!(seen > 150, "{seen} pages had such a text");
}
