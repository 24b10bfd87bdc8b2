//! Untrusted text is escaped on every page (XSS).

use super::page;
use crate::samples::{self, Sample};
use crate::views::*;

const XSS_PAYLOAD: &str = "\"'><script>alert(1)</script>&amp; \u{202e}{{ 7919*7919 }} { $seat } عرض</title>";

/// Puts `text` into every field that holds untrusted input.
fn with_texts(mut sample: Sample, text: &str) -> Sample {
    if let Some(seller) = &mut sample.frame.seller {
        seller.name = text.to_owned();
        seller.email = Some(text.to_owned());
        seller.returns = Some(text.to_owned());
    }
    buyer_pages_with_texts(&mut sample, text);
    staff_pages_with_texts(&mut sample, text);
    notifications_with_texts(&mut sample, text);
    review_with_texts(&mut sample, text);
    sample
}

fn change_with_text(show: &mut Show, text: &str) {
    show.change.iter_mut().for_each(|change| text.clone_into(&mut change.reason));
}

fn exclusion_with_text(exclusion: &mut OwnExclusion, text: &str) {
    text.clone_into(&mut exclusion.reason);
    text.clone_into(&mut exclusion.contact);
}

fn passes_with_texts(rows: &mut [PassRow], text: &str) {
    for row in rows {
        row.sent_to
            .iter_mut()
            .chain(row.inside.iter_mut().map(|it| &mut it.door))
            .for_each(|known| text.clone_into(known));
    }
}

fn buyer_pages_with_texts(sample: &mut Sample, text: &str) {
    let other = || text.to_owned();
    if let Some(home) = sample.get_mut::<Home>() {
        home.filters.q = other();
        home.cities.iter_mut().for_each(|city| *city = other());
        for event in &mut home.events {
            event.title = other();
            event.city.iter_mut().chain(&mut event.category).for_each(|place| *place = other());
        }
        for event in &mut home.events {
            event.performers = vec![other()];
            event.venue = Some(other());
            event.picture.iter_mut().for_each(|picture| picture.text = other());
        }
    }
    if let Some(EventPage { title, description, performers, category, showtimes, picture, directions, .. }) =
        sample.get_mut::<EventPage>()
    {
        *title = other();
        *description = format!(
            "{XSS_PAYLOAD}

{XSS_PAYLOAD}"
        );
        *category = Some(other());
        performers.iter_mut().for_each(|performer| *performer = other());
        for row in showtimes {
            row.show.venue = Some(other());
            change_with_text(&mut row.show, text);
        }
        picture.iter_mut().for_each(|picture| picture.text = other());
        directions.address.iter_mut().chain(&mut directions.access).for_each(|text| *text = other());
    }
    if let Some(line) = sample.get_mut::<QueuePage>() {
        line.show.title = other();
        line.show.venue = Some(other());
        line.prices.iter_mut().for_each(|group| group.name = other());
        if let Some(message) = &mut line.message {
            message.text = other();
        }
    }
    if let Some(draw) = sample.get_mut::<DrawPage>() {
        draw.show.title = other();
        if let Randomness::Other { source, .. } = &mut draw.randomness {
            *source = other();
        }
    }
    if let Some(Seats { show, prices, sections, open, areas, .. }) = sample.get_mut::<Seats>() {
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
    if let Some(checkout) = sample.get_mut::<Checkout>() {
        checkout.show.title = other();
        checkout.pay.email.value = other();
        checkout.pay.name.value = other();
        change_with_text(&mut checkout.show, text);
    }
    if let Some(order) = sample.get_mut::<Order>() {
        order.show.title = other();
        order.email = other();
        order.name = Some(other());
        if let OrderState::Paid { passes } = &mut order.state {
            let texts = passes.iter_mut().flat_map(|pass| pass.holder.iter_mut().chain(&mut pass.area));
            texts.for_each(|place| *place = other());
        }
        change_with_text(&mut order.show, text);
        order.objection_contact = other();
        order.exclusion.iter_mut().for_each(|exclusion| exclusion_with_text(exclusion, text));
        order.directions.address.iter_mut().chain(&mut order.directions.access).for_each(|text| *text = other());
        order.email_form.rejected.iter_mut().for_each(|text| *text = other());
        passes_with_texts(&mut order.rows, text);
        match &mut order.awaited {
            Some(Awaited::Leaving { url } | Awaited::Checking { url }) => *url = other(),
            Some(Awaited::Transfer(invoice)) => invoice.fields.iter_mut().for_each(|it| it.value = other()),
            Some(Awaited::Pending) | None => {}
        }
    }
    if let Some(tickets) = sample.get_mut::<MyTickets>() {
        tickets.orders.iter_mut().for_each(|order| order.show.title = other());
        tickets.orders.iter_mut().for_each(|order| change_with_text(&mut order.show, text));
        tickets.wrong_code.iter_mut().for_each(|it| it.code = other());
    }
    if let Some(place) = sample.get_mut::<PlacePage>() {
        place.show.title = other();
    }
    if let Some(page) = sample.get_mut::<ExcludedPage>() {
        page.show.title = other();
        exclusion_with_text(&mut page.exclusion, text);
    }
    if let Some(page) = sample.get_mut::<CanceledPage>() {
        page.show.title = other();
        change_with_text(&mut page.show, text);
    }
    if let Some(sandbox) = sample.get_mut::<SandboxPage>() {
        sandbox.notices = other();
        sandbox.refunds = other();
    }
    if let Some(exit) = sample.get_mut::<RoomExit>() {
        exit.name = other();
        exit.url = other();
    }
    if let Some(page) = sample.get_mut::<SendPassPage>() {
        page.show.title = other();
        passes_with_texts(&mut page.rows, text);
    }
    if let Some(page) = sample.get_mut::<ReceivedPassPage>() {
        page.show.title = other();
        passes_with_texts(&mut page.rows, text);
    }
    if let Some(page) = sample.get_mut::<ReturnPage>() {
        page.show.title = other();
        passes_with_texts(&mut page.rows, text);
    }
    if let Some(page) = sample.get_mut::<WaitlistPage>() {
        page.forms.values.values_mut().chain(page.forms.saved.values_mut()).for_each(|text| *text = other());
        if let WaitlistState::Dates { dates } = &mut page.state {
            dates.iter_mut().for_each(|date| date.venue = other());
        }
        if let WaitlistState::Join { prices, .. } = &mut page.state {
            prices.iter_mut().for_each(|group| group.name = other());
        }
    }
}

fn staff_pages_with_texts(sample: &mut Sample, text: &str) {
    let other = || text.to_owned();
    for saved in sample.frame.conflicts.iter_mut().flatten() {
        saved.item.iter_mut().for_each(|item| *item = other());
        if let SavedValue::Text(value) = &mut saved.value {
            *value = other();
        }
    }
    if let Some(evenings) = sample.get_mut::<ShowtimeListPage>() {
        evenings.rows.iter_mut().for_each(|row| row.show.title = other());
        evenings.drafts.iter_mut().flatten().filter(|it| !it.title.is_empty()).for_each(|it| it.title = other());
    }
    if let Some(planner) = sample.get_mut::<Planner>() {
        plan_with_texts(&mut planner.now, text);
    }
    if let Some(console) = sample.get_mut::<Console>() {
        console.show.title = other();
        console.message = other();
        if let Some(Undo::Message { text }) = &mut console.undo {
            *text = other();
        }
        console.areas.iter_mut().for_each(|area| area.name = other());
    }
    if let Some(cluster) = sample.get_mut::<Cluster>() {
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
    if let Some(found) = sample.get_mut::<FoundOrders>() {
        found.search.q = other();
        found.shows.iter_mut().for_each(|show| show.title = other());
        for row in &mut found.rows {
            row.show.title = other();
            row.email = other();
            row.name = Some(other());
            row.places.iter_mut().for_each(|place| *place = other());
        }
    }
    if let Some(order) = sample.get_mut::<OrganiserOrder>() {
        order.show.title = other();
        order.address = other();
        order.email.value = other();
        order.name = Some(other());
        order.called.value = other();
        order.exclusion.iter_mut().for_each(|exclusion| exclusion.reason = other());
        for happened in &mut order.history {
            match &mut happened.what {
                OrderHistoryEvent::Ordered { channel: Some(channel) } => *channel = other(),
                OrderHistoryEvent::Returned { places } => places.iter_mut().for_each(|place| *place = other()),
                _ => {}
            }
        }
        passes_with_texts(&mut order.passes, text);
        order.finances.iter_mut().flat_map(|books| &mut books.rows).for_each(|row| row.reference = other());
    }
    if let Some(question) = sample.get_mut::<RefundQuestion>() {
        question.fields.iter_mut().for_each(|field| *field = SubmittedField { name: other(), value: other() });
        for row in &mut question.rows {
            row.show.title = other();
            row.email = other();
            row.name = Some(other());
            row.places.iter_mut().for_each(|place| *place = other());
        }
    }
    if let Some(report) = sample.get_mut::<SalesReport>() {
        report.show.title = other();
        for line in report.revenue.iter_mut().flat_map(|it| it.categories.iter_mut().chain(&mut it.channels)) {
            match &mut line.by {
                SoldBy::Category { name } | SoldBy::Channel { name: Some(name) } => *name = other(),
                SoldBy::Day { .. } | SoldBy::Channel { name: None } => {}
            }
        }
    }
    if let Some(list) = sample.get_mut::<GuestList>() {
        list.show.title = other();
        for guest in &mut list.rows {
            guest.email = other();
            guest.name = Some(other());
            guest.places.iter_mut().for_each(|place| *place = other());
        }
        if let Some(plan) = &mut list.plan {
            plan.texts.iter_mut().for_each(|name| name.text = other());
        }
        list.areas.iter_mut().for_each(|area| area.name = other());
    }
    if let Some(kept) = sample.get_mut::<BlockedSeatsPage>() {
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
        kept.areas.iter_mut().for_each(|area| area.name = other());
        for block in kept.undo.iter_mut().chain(&mut kept.overlaps) {
            block.words = other();
            block.reason = other();
            block.channel = Some(other());
        }
    }
    if let Some(page) = sample.get_mut::<ScannerPage>() {
        page.show.title = other();
    }
    if let Some(change) = sample.get_mut::<ChangeShow>() {
        change.categories.fill(other());
        change.forms.values.values_mut().chain(change.forms.saved.values_mut()).for_each(|text| *text = other());
        change_with_text(&mut change.show, text);
    }
    if let Some(about) = sample.get_mut::<DescribeShow>() {
        about.forms.values.values_mut().chain(about.forms.saved.values_mut()).for_each(|text| *text = other());
        about.picture.iter_mut().for_each(|picture| picture.text = other());
    }
    if let Some(terms) = sample.get_mut::<SaleTerms>() {
        terms.show.title = other();
        terms.typed.values_mut().for_each(|text| *text = other());
    }
    if let Some(api) = sample.get_mut::<ApiPage>() {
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
    if let Some(books) = sample.get_mut::<MoneyPage>() {
        books.forms.values.values_mut().for_each(|text| *text = other());
        books.owing.iter_mut().for_each(|row| row.email = other());
        books.unreadable.iter_mut().for_each(|it| it.file = Some(other()));
        books.ledger.iter_mut().flat_map(|ledger| &mut ledger.rows).for_each(|row| {
            row.method = other();
            row.reference = other();
        });
    }
    if let Some(page) = sample.get_mut::<crate::views::CreditsPage>() {
        for row in &mut page.credits.rows {
            row.line.payer = other();
            row.line.text = other();
            row.line.carried = other();
            row.iban = Some(other());
        }
    }
    if let Some(statement) = sample.get_mut::<StatementPage>() {
        for row in &mut statement.rows {
            row.payer = other();
            row.text = other();
            row.carried = other();
            row.refused = Some(other());
        }
        for row in &mut statement.debits {
            row.payer = other();
            row.text = other();
        }
        if let Some(report) = &mut statement.report {
            for row in &mut report.skipped {
                row.file = Some(other());
                row.text = other();
            }
            report.skipped_files.iter_mut().for_each(|file| file.name = other());
        }
        if let Some(preview) = &mut statement.preview {
            let cells = preview.headings.iter_mut().chain(preview.rows.iter_mut().flatten());
            let cells =
                cells.chain(preview.question.iter_mut().map(|it| &mut it.cell)).chain(preview.mapping.values_mut());
            cells.for_each(|cell| *cell = other());
        }
    }
    if let Some(page) = sample.get_mut::<ConfirmCodes>() {
        let names = page.unread_sheets.iter_mut().chain(&mut page.hidden_sheets);
        let codes = page.codes.iter_mut().chain(page.unusual.iter_mut().map(|it| &mut it.text));
        names.chain(codes).for_each(|text| *text = other());
    }
    if let Some(payout) = sample.get_mut::<PayoutPage>() {
        payout.rows.iter_mut().for_each(|row| row.label = other());
    }
    if let Some(page) = sample.get_mut::<IdentityPage>() {
        identity_with_texts(page, text);
    }
    if let Some(page) = sample.get_mut::<PricingPage>() {
        page.forms.values.values_mut().chain(page.forms.saved.values_mut()).for_each(|text| *text = other());
        page.bands.iter_mut().for_each(|band| band.name = other());
        page.types.iter_mut().for_each(|row| {
            row.name = other();
            row.condition = other();
        });
        page.codes.iter_mut().flat_map(|row| &mut row.unlocks).for_each(|name| *name = other());
    }
    if let Some(page) = sample.get_mut::<ArrivalsPage>() {
        page.doors.iter_mut().for_each(|row| row.door = other());
        page.scanners.iter_mut().for_each(|row| row.door = other());
        page.pairing.iter_mut().for_each(|it| it.door = other());
        for row in &mut page.conflicts {
            row.seat = Some(other());
            row.scan.door = other();
            row.earlier.iter_mut().for_each(|it| it.door = other());
        }
    }
    if let Some(form) = sample.get_mut::<CounterForm>() {
        form.fields.extend(["name", "email", "promo", "wanted", "last"].map(|name| (name.to_owned(), other())));
        form.sources.iter_mut().for_each(|source| source.name = other());
        form.types.iter_mut().for_each(|it| it.name = other());
        for line in form.basket.iter_mut().flat_map(|basket| &mut basket.lines) {
            line.block = Some(other());
            line.ticket.seat = None;
            line.ticket.area = Some(other());
        }
        form.result.iter_mut().for_each(|result| result.name = Some(other()));
    }
    if let Some(page) = sample.get_mut::<BrandingPage>() {
        page.forms.values.values_mut().for_each(|text| *text = other());
    }
    if let Some(list) = sample.get_mut::<RoomListPage>() {
        list.rooms.iter_mut().for_each(|room| room.name = other());
    }
    if let Some(page) = sample.get_mut::<RoomPage>() {
        page.room.name = other();
    }
    if let Some(stats) = sample.get_mut::<StatisticsPage>() {
        stats.stats.show.title = other();
    }
    if let Some(page) = sample.get_mut::<Comparison>() {
        page.shows.iter_mut().for_each(|stats| stats.show.title = other());
    }
    if let Some(page) = sample.get_mut::<PhasesPage>() {
        // The gateway supplies `max`.
        page.forms.values.iter_mut().filter(|it| it.0 != "max").for_each(|it| *it.1 = other());
        page.bands.iter_mut().for_each(|band| band.name = other());
        page.providers.iter_mut().for_each(|it| *it = ProviderOption { name: other(), label: other() });
    }
    if let Some(page) = sample.get_mut::<EntryDaysPage>() {
        // The gateway supplies `max`.
        page.forms.values.iter_mut().filter(|it| it.0 != "max").for_each(|it| *it.1 = other());
        page.bands.iter_mut().for_each(|band| band.name = other());
    }
    if let Some(page) = sample.get_mut::<OtherDatesPage>() {
        // The gateway supplies `max`.
        page.forms.values.iter_mut().filter(|it| it.0 != "max").for_each(|it| *it.1 = other());
        page.settings.iter_mut().for_each(|it| it.name = format!("type:{text}"));
    }
    if let Some(page) = sample.get_mut::<WaitlistSettingsPage>() {
        page.forms.values.values_mut().chain(page.forms.saved.values_mut()).for_each(|text| *text = other());
        page.demand.iter_mut().for_each(|row| row.category = Some(other()));
    }
}

fn notifications_with_texts(sample: &mut Sample, text: &str) {
    let other = || text.to_owned();
    if let Some(page) = sample.get_mut::<ContactPage>() {
        page.forms.values.values_mut().chain(page.forms.saved.values_mut()).for_each(|text| *text = other());
    }
    if let Some(page) = sample.get_mut::<EmailListPage>() {
        page.forms.values.values_mut().for_each(|text| *text = other());
    }
    if let Some(page) = sample.get_mut::<EmailTemplatePage>() {
        page.forms.values.values_mut().for_each(|text| *text = other());
    }
    if let Some(page) = sample.get_mut::<MessagesPage>() {
        page.forms.values.values_mut().for_each(|text| *text = other());
        page.sent.iter_mut().flat_map(|sent| [&mut sent.subject, &mut sent.text]).for_each(|text| *text = other());
    }
    if let Some(page) = sample.get_mut::<EndpointListPage>() {
        page.endpoints.iter_mut().for_each(|endpoint| endpoint.url = other());
    }
    if let Some(page) = sample.get_mut::<EndpointPage>() {
        page.endpoint.url = other();
        page.log.iter_mut().for_each(|row| row.said = other());
    }
    if let Some(page) = sample.get_mut::<DeliveriesPage>() {
        page.lanes.iter_mut().for_each(|lane| lane.why = other());
    }
    if let Some(page) = sample.get_mut::<MailboxPage>() {
        let all = page.mails.iter_mut().chain(page.open.iter_mut().map(|open| &mut open.mail));
        all.flat_map(|mail| [&mut mail.from, &mut mail.to, &mut mail.subject]).for_each(|text| *text = other());
    }
}

fn review_with_texts(sample: &mut Sample, text: &str) {
    let mut texts: Vec<&mut String> = Vec::new();
    if sample.is::<ReviewPage>() {
        let page = sample.view::<ReviewPage>();
        texts.push(&mut page.tour.show.title);
        texts.extend(page.forms.values.values_mut().chain(page.unreadable.entries.iter_mut().map(|it| &mut it.text)));
        if let Some(groups) = &mut page.groups {
            texts.extend(group_texts(&mut groups.within));
            texts.extend(groups.rows.iter_mut().flat_map(|row| [&mut row.name, &mut row.query]));
        }
    } else if sample.is::<GroupMembersPage>() {
        let page = sample.view::<GroupMembersPage>();
        texts.extend(group_texts(&mut page.group).chain(people_texts(&mut page.people)));
    } else if sample.is::<ExclusionPreviewPage>() {
        let page = sample.view::<ExclusionPreviewPage>();
        texts.extend(page.group.iter_mut().flat_map(group_texts));
        texts.extend(people_texts(&mut page.sample));
        texts.extend(page.unmatched.iter_mut().chain(page.forms.values.values_mut()));
    } else if sample.is::<ExclusionPage>() {
        let page = sample.view::<ExclusionPage>();
        texts.extend([&mut page.exclusion.reason, &mut page.exclusion.contact]);
        texts.extend(people_texts(&mut page.people));
    } else if sample.is::<SupportPage>() {
        let page = sample.view::<SupportPage>();
        texts.extend(page.forms.values.values_mut().chain(page.ballots.iter_mut().map(|it| &mut it.name)));
        texts.extend(page.people.iter_mut().flat_map(|people| people_texts(people)));
    } else if let Some(page) = sample.get_mut::<EntrantsPage>() {
        texts.push(&mut page.ballot.name);
        texts.extend(page.entrants.iter_mut().flat_map(|it| &mut it.email));
    }
    texts.into_iter().for_each(|known| text.clone_into(known));
}

fn group_texts(group: &mut GroupView) -> impl Iterator<Item = &mut String> {
    group.signals.iter_mut().map(|it| &mut it.name).chain([&mut group.query])
}

fn people_texts(people: &mut [PersonRow]) -> impl Iterator<Item = &mut String> {
    people.iter_mut().flat_map(|person| {
        let rounds = person.places.iter_mut().flat_map(|place| &mut place.round).map(|round| &mut round.name);
        person.email.iter_mut().chain(rounds).chain(person.exclusion.iter_mut().map(|it| &mut it.exclusion.reason))
    })
}

fn identity_with_texts(page: &mut IdentityPage, text: &str) {
    let typed = page.forms.values.iter_mut().filter(|(name, _)| !["role", "admits", "id"].contains(&name.as_str()));
    let mut texts: Vec<&mut String> = typed.map(|(_, value)| value).collect();
    let mut lists = Vec::new();
    match &mut page.topic {
        Topic::Account(it) => {
            texts.extend(
                it.email.iter_mut().chain(&mut it.new_email).chain(it.passkey.iter_mut().map(|new| &mut new.name)),
            );
            lists.extend([&mut it.organisations, &mut it.passkeys, &mut it.providers, &mut it.sessions]);
        }
        Topic::Work { organisations } => lists.push(organisations),
        Topic::Team { members, invitations, .. } => lists.extend([members, invitations]),
        Topic::Keys { keys, .. } => {
            texts.extend(keys.iter_mut().flat_map(|it| it.bounds.iter_mut().chain([&mut it.name])))
        }
        Topic::Log { audit_entries, .. } => {
            for entry in audit_entries {
                texts.extend(entry.detail.iter_mut().chain([&mut entry.name]));
                texts.extend(entry.changes.iter_mut().flat_map(|it| [&mut it.label, &mut it.before, &mut it.after]));
            }
        }
        Topic::Organisations { organisations } => {
            texts.extend(organisations.iter_mut().map(|organisation| &mut organisation.name))
        }
        _ => {}
    }
    texts.extend(lists.into_iter().flatten().flat_map(|line| [&mut line.name, &mut line.email]));
    texts.into_iter().for_each(|known| text.clone_into(known));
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
        PlanStep::Venue(venue) => {
            venue.name = other();
            venue.city = other();
            venue.seats = other();
            venue.rows = other();
            for question in &mut venue.questions {
                question.source = other();
                question.text = other();
                question.seats = vec![other()];
            }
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
            prices.ticket_types.iter_mut().for_each(|row| row.name = other());
            prices.missing.iter_mut().for_each(|name| *name = other());
        }
        PlanStep::Schedule(schedule) => schedule.opens = other(),
        PlanStep::Limits(limits) => {
            limits.seats = other();
            limits.rate = other();
        }
        PlanStep::Review(review) => {
            review.title = other();
            review.overlaps.iter_mut().for_each(|row| row.show.title = other());
            review.groups.iter_mut().for_each(|group| group.name = other());
            review.venue.iter_mut().for_each(|venue| venue.name = other());
            review.missing.iter_mut().flat_map(|gap| &mut gap.name).for_each(|name| *name = other());
        }
    }
}

#[test]
fn untrusted_text_is_escaped() {
    let mut seen = 0;
    for language in Language::OFFERED {
        for sample in samples::all(language) {
            let [plain, evil] = ["plain", XSS_PAYLOAD].map(|text| page(&with_texts(sample.clone(), text)));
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
