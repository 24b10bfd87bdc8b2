//! Exercises every client call. A call with optional fields is made once with all of them and once with none.

use super::comparison::{CallFn, Comparison};
use super::macros::{debug_result, define_calls, record_argument, with};
use bytes::Bytes;
use serde_json::json;
use serde_json::value::RawValue;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use time::OffsetDateTime;
use vestibule_client::*;

pub(super) async fn run_all(comparison: &mut Comparison<'_>) {
    let client = &comparison.client.clone();
    let arguments = &RefCell::new(BTreeSet::new());
    define_calls!($, comparison, client, arguments);
    let token = &Token::new("secret");
    let key = &client.new_key();
    let venue = &VenueId::from("venue_1");
    let event = &EventId::from("event_1");
    let showtime = &ShowtimeId::from("showtime_1");
    let ticket = &TicketId::from("ticket_1");
    let hold = &HoldId::from("hold_1");
    let order = &OrderId::from("order_1");
    let text = || "a b&c".to_owned();
    let seats = &[text()][..];
    let time = OffsetDateTime::UNIX_EPOCH;
    let money = || Money { amount: 5, currency: "EUR".to_owned() };

    let filter = EventFilter {
        q: Some(text()),
        city: Some(text()),
        category: Some(text()),
        from: Some(text()),
        to: Some(text()),
        limit: Some(1),
        cursor: Some(text()),
    };
    calls! {
        events(&EventFilter::default());
        events(&filter);
        search_events(&EventSearch::default());
        search_events(&with!(EventSearch::default(), filter: filter.clone(), next_first: true));
        event(event);
        event_details(event);
        showtime(showtime);
        showtime_details(showtime);
        seat_map(token, venue);
        seat_map_details(venue);
        seat_map_version(venue, 2);
        seats(showtime, None);
        seats(showtime, Some(1));
        seats_bytes(showtime, Some(1));
        seats_details(showtime, None);
        seats_details(showtime, Some("ab-1"));
    }

    let choices = || vec![TicketChoice::seat(text(), 1), TicketChoice::area(text(), 2, 1)];
    let basket = CounterBasket::new(hold.clone());
    let named = HoldRequest::Seats { seats: seats.to_vec() };
    let typed = with!(basket.clone(), tickets: choices());
    let discounted = with!(typed.clone(), promo_code: Some(text()));
    let invoiced = CounterSale::new(discounted.clone(), money(), CounterSaleMethod::Invoice);
    let exchange = Exchange::new(vec![PassId::from("pass_1")], hold.clone());
    calls! {
        hold_at_counter(token, showtime, &HoldChoice::new(named.clone()), key);
        change_counter_hold(token, hold, Some(&HoldChoice::new(named.clone())), Some(&named), key);
        counter_hold(token, hold);
        release_counter_hold(token, hold, key);
        quote_at_counter(token, showtime, &basket);
        quote_at_counter(token, showtime, &discounted);
        sell_at_counter(token, showtime, &CounterSale::new(basket.clone(), money(), CounterSaleMethod::Cash), key);
        sell_at_counter(token, showtime, &CounterSale::new(basket.clone(), money(), CounterSaleMethod::Terminal), key);
        sell_at_counter(token, showtime, &with!(invoiced.clone(), pay_by: Some(time), email: Some(text()), name: Some(text())), key);
        give_complimentary(token, showtime, &ComplimentarySale::new(basket.clone(), money(), text()), key);
        give_complimentary(token, showtime, &with!(ComplimentarySale::new(typed.clone(), money(), text()), email: Some(text()), name: Some(text())), key);
        void_sale(token, order, key);
        quote_exchange(token, order, &exchange);
        quote_exchange(token, order, &with!(exchange.clone(), tickets: choices()));
        exchange_seats(token, order, &with!(exchange.clone(), tickets: choices()), &money(), ExchangeSettlement::Cash, key);
        exchange_seats(token, order, &exchange, &money(), ExchangeSettlement::Terminal, key);
        exchange_seats(token, order, &exchange, &money(), ExchangeSettlement::Refund, key);
        exchange_seats(token, order, &with!(exchange.clone(), reason: Some(text())), &money(), ExchangeSettlement::Waive, key);
        order_balance(token, order);
        pay_at_counter(token, order, &money(), CounterTender::Cash, key);
        pay_at_counter(token, order, &money(), CounterTender::Terminal, key);
        recall_transfer(token, order, &"pay_0000000000007".into(), "recalled");
        write_off_shortfall(token, order, &money(), "uncollectable", key);
        counter_settings(token);
        refund_settings(token);
        change_refund_settings(token, &with!(RefundSettings::default(), require_idempotency_key: true));
        change_counter_settings(token, &CounterSettings::default(), key);
        change_counter_settings(token, &with!(CounterSettings::default(), limit: Some(2), reduction_limit: Some(Some(1))), key);
        showtime_tax(token, showtime);
        change_showtime_tax(token, showtime, &ShowtimeTax::default(), key);
        change_showtime_tax(token, showtime, &with!(ShowtimeTax::default(), rate: Some("0".to_owned()), exemption_note: text()), key);
        cancellation_tasks(token, showtime);
    }

    let entry = &EntryId::from("entry_1");
    let contact = with!(Contact::default(), email: Some(text()), phone: Some(text()), push: Some(text()));
    let new_entry = &with!(NewWaitlistEntry::new(1), category: Some(text()), together: true, contact: contact);
    let waitlist_change = &with!(WaitlistChange::default(), offer_seconds: Some(60), open_early: Some(true));
    calls! {
        guest();
        renew_guest(token);
        join(token, showtime);
        ticket(token, showtime, ticket);
        ticket_details(token, showtime, ticket);
        claim(token, showtime, ticket);
        extend_ticket(token, showtime, ticket, key);
        link_ticket(token, showtime, ticket);
        leave(token, showtime, ticket);
        receipt(token, showtime, ticket);
        receipt_details(token, showtime, ticket);
        queue_status(showtime);
        queue_details(showtime);
        draw(showtime);
        draw_details(showtime);
        join_waitlist(token, showtime, &WaitlistRequest { quantity: 1, category: Some(text()), together: true }, key);
        waitlist_entry(token, showtime, entry);
        leave_waitlist(token, showtime, entry);
        enter_waitlist(token, showtime, &NewWaitlistEntry::new(1), key);
        enter_waitlist(token, showtime, new_entry, key);
        waitlist_entry_details(token, showtime, entry);
        waitlist(token, showtime);
        change_waitlist(token, showtime, &WaitlistChange::default(), key);
        change_waitlist(token, showtime, waitlist_change, key);
    }

    let room = &RoomId::from("room_1");
    let room_settings = &with!(
        RoomSettings::new(text(), text()),
        method: Some(RoomMethod::Draw),
        prequeue_at: Some(Some(time)),
        opens_at: Some(time),
        closes_at: Some(Some(time)),
        admission: Some(AdmissionSettings {
            rate_per_minute: Some(1),
            max_active: Some(1),
            claim_seconds: Some(1),
            session_seconds: Some(1),
        }),
        session_total_seconds: Some(1),
        idle_seconds: Some(Some(60)),
        fail_open: Some(true),
        bind_address: Some(true),
        enabled: Some(true),
        renew_on_activity: Some(true),
        cross_site_cookie: Some(true),
        auto_admit: Some(true),
    );
    let room_run = &with!(
        NewRoomRun::default(),
        method: Some(RoomMethod::Fifo),
        prequeue_at: Some(time),
        opens_at: Some(time),
        closes_at: Some(time),
    );
    calls! {
        create_room(token, &RoomSettings::new(text(), text()), key);
        create_room(token, room_settings, key);
        rooms(token);
        room(token, room);
        change_room(token, room, &RoomSettings::default(), None, key);
        change_room(token, room, room_settings, Some(1), key);
        delete_room(token, room);
        pause_room(token, room, key);
        resume_room(token, room, key);
        is_room_enabled(room);
        rotate_room_secret(token, room, true, key);
        start_room_run(token, room, &NewRoomRun::default(), key);
        start_room_run(token, room, room_run, key);
        end_room_session(token, room, ticket);
    }

    let named = &HoldRequest::Seats { seats: seats.to_vec() };
    let any = BestSeats { quantity: 1, ..BestSeats::default() };
    let best = BestSeats {
        quantity: 1,
        category: Some(text()),
        section: Some(text()),
        accessible: Some(true),
        companion: Some(true),
        together: Some(true),
    };
    let choice =
        &with!(HoldChoice::new(named.clone()), code: Some(text()), channel: Some(text()), accessible: Some(true));
    calls! {
        hold(token, showtime, named, key);
        hold(token, showtime, &HoldRequest::Best { best: any.clone() }, key);
        hold(token, showtime, &HoldRequest::Best { best: best.clone() }, key);
        hold(token, showtime, &HoldRequest::Area { area: text(), quantity: 1 }, key);
        hold_with(token, showtime, &HoldChoice::new(named.clone()), key);
        hold_with(token, showtime, choice, key);
        get_hold(token, hold);
        hold_details(token, hold);
        extend_hold(token, hold, key);
        change_hold(token, hold, None, None, key);
        change_hold(token, hold, Some(named), Some(named), key);
        change_hold_with(token, hold, None, None, key);
        change_hold_with(token, hold, Some(choice), Some(named), key);
        release_hold(token, hold);
        order(token, hold, "ann@example.org", key);
        place_order(token, &NewOrder::new(hold.clone(), text()), key);
        place_order(token, &with!(NewOrder::new(hold.clone(), text()), name: Some(text()), external_reference: Some(text())), key);
        quote_hold(token, hold, &[vestibule_client::TicketChoice::seat(text(), 1), vestibule_client::TicketChoice::area(text(), 2, 1)], Some("SPRING"));
        place_order(token, &with!(NewOrder::new(hold.clone(), text()), tickets: vec![vestibule_client::TicketChoice::seat(text(), 1), vestibule_client::TicketChoice::area(text(), 2, 1)], promo_code: Some(text()), expected_total: Some(money()), marketing_consent: Some(text())), key);
        get_order(token, order);
        order_details(token, order);
        passes(token, order);
        passes_details(token, order);
        cancel_order(token, order, key);
        pay(token, order, "tok_ok", key);
        pay_order(token, order, "tok_ok", key);
    }

    let pass = &PassId::from("pass_1");
    let return_terms = with!(ReturnTermsChange::default(), until: Some(Some(time)), only_with_waitlist: Some(true));
    calls! {
        order_passes(token, order);
        transfer_pass(token, pass, "bob@example.org", key);
        cancel_pass_transfer(token, pass, key);
        accept_pass(pass, "link", key);
        forward_pass(pass, "link", "cy@example.org", key);
        cancel_pass_forward(pass, "link", key);
        quote_return(token, order, std::slice::from_ref(pass));
        return_passes(token, order, std::slice::from_ref(pass), key);
        refund_passes(token, order, std::slice::from_ref(pass), "Ill", key);
        return_terms(token, showtime);
        change_return_terms(token, showtime, &ReturnTermsChange::default(), key);
        change_return_terms(token, showtime, &return_terms, key);
        change_return_terms(token, showtime, &with!(ReturnTermsChange::default(), until: Some(None)), key);
    }

    let bare_type = TicketTypeSettings::new("Child", BTreeMap::from([(text(), money())]));
    let full_type = with!(bare_type.clone(), condition: text(), max_per_order: Some(2), tax_rate: Some("7".to_owned()), retired: true, quota: Some(5), ends_at: Some(time), tier: Some(true));
    let promo = with!(PromoCodeSettings::new("FRIENDS"), percent_off: Some(10), amount_off: Some(money()),
        unlocks_ticket_type: Some(1), max_uses: Some(5), ends_at: Some(time), max_tickets: Some(2), excluded_ticket_types: vec![1]);
    calls! {
        ticket_types(token, showtime);
        set_ticket_types(token, showtime, 1, std::slice::from_ref(&bare_type), key);
        set_ticket_types(token, showtime, 1, std::slice::from_ref(&full_type), key);
        promo_codes(token, showtime);
        save_promo_code(token, showtime, &PromoCodeSettings::new("FRIENDS"), key);
        save_promo_code(token, showtime, &promo, key);
    }

    let bare_phase = vestibule_client::NewPhase::new("General sale", time);
    let hall = &VenueId::from("venue_1");
    let rules = with!(vestibule_client::EntryRulesChange::default(), admits: Some(vestibule_client::Audience::Provider), provider: Some(text()), proof_of_work: Some(true));
    let phase = with!(bare_phase.clone(), entry: Some(rules), prices: BTreeMap::from([(text(), money())]), max_seats_per_buyer: Some(2), rate_per_minute: Some(5));
    let added = with!(vestibule_client::AddedSeats::default(), section: text(), row: text(), numbers: vec![text()]);
    calls! {
        repeat_dates(token, showtime, &[2], "2027-04-03", key);
        differences(token, showtime);
        repeat_times(token, showtime, &BTreeMap::from([("19:30".to_owned(), vec![2])]), "2027-04-03", key);
        differences_page(token, showtime, Some(50), Some("cursor"));
        copy_settings_from_page(token, showtime, &BTreeMap::from([(text(), text())]), None, Some(50), Some("cursor"));
        copy_settings(token, showtime, &BTreeMap::from([(text(), text())]), std::slice::from_ref(showtime));
        phases(showtime);
        set_phases(token, showtime, "Presale", &[bare_phase.clone(), phase.clone()]);
        entry_windows(showtime);
        set_entry_windows(token, showtime, &[vestibule_client::EntryWindow::new(time, time, vec![text()])]);
        correct_plan(token, hall, &vestibule_client::PlanCorrection::default());
        correct_plan(token, hall, &with!(vestibule_client::PlanCorrection::default(), seats: vec![text()], remove: true, add: Some(added.clone()), category: Some(text()), accessibility: Some(vec![text()])));
        correct_time_zone(token, hall, "Europe/London");
        revoke_channel_codes(token, showtime, "channel_1", key);
        export_person(token, "ann@example.org");
    }

    let position = json!({"x": 1, "y": 1});
    let flags = json!({"wheelchair": true, "companion": true, "restrictedView": true, "stepFree": true, "gapAfter": true, "keptBack": true});
    let seat =
        json!({"seat_guid": "1", "seat_number": "1", "position": position, "category": "A", "x-vestibule": flags});
    let zone = json!({
        "name": "Stalls", "position": position, "rows": [{"row_number": "A", "position": position, "seats": [seat]}],
        "areas": [{"x-vestibule": {"name": "Floor", "capacity": 1, "category": "A"}}],
    });
    let plan = json!({"name": "Hall", "categories": [{"name": "A", "color": "#8b1a1a"}], "zones": [zone]});
    let plan = &RawValue::from_string(plan.to_string()).unwrap();
    let bare_venue = NewVenue { name: "Royal", city: "London", country: "GB", plan, areas: &[] };
    let areas = &[NewArea { name: text(), capacity: 1, category: text() }];
    let new_venue = &NewVenue { areas, ..bare_venue };
    let new_event =
        &NewEvent { title: text(), description: text(), category: text(), city: text(), performers: vec![text()] };
    let event_change = &with!(
        EventChange::default(),
        title: Some(text()),
        description: Some(text()),
        category: Some(text()),
        city: Some(text()),
        performers: Some(vec![text()]),
    );
    calls! {
        venues(token, None, None);
        venues(token, Some(1), Some("next"));
        create_venue(token, &bare_venue, key);
        create_venue(token, new_venue, key);
        create_venue_in_zone(token, new_venue, "Europe/London", key);
        add_venue(token, &bare_venue, None, key);
        add_venue(token, new_venue, Some("Europe/London"), key);
        preview_venue(token, "row,seat");
        preview_details(token, Bytes::from("row,seat"), &[][..]);
        preview_details(token, Bytes::from("row,seat"), &[(1, "sell"), (2, "wheelchair")][..]);
        create_event(token, new_event, key);
        add_event(token, new_event, key);
        update_event(token, event, &json!({}));
        change_event(token, event, &EventChange::default(), None, key);
        change_event(token, event, event_change, Some(1), key);
        delete_event(token, event);
        remove_event(token, event, None, key);
        remove_event(token, event, Some(1), key);
    }

    let admission = AdmissionSettings {
        rate_per_minute: Some(1),
        max_active: Some(1),
        claim_seconds: Some(1),
        session_seconds: Some(1),
    };
    let sale = Sale {
        method: Some("draw".to_owned()),
        prequeue_at: Some(time),
        opens_at: Some(time),
        closes_at: Some(time),
        admission: Some(admission.clone()),
        hold_seconds: Some(1),
        hold_total_seconds: Some(1),
        payment_seconds: Some(1),
        max_seats_per_hold: Some(1),
        max_seats_per_buyer: Some(1),
        prevent_orphans: Some(true),
        waitlist: Some(false),
    };
    let sale_change = with!(
        SaleChange::default(),
        method: Some(SaleMethod::Draw),
        prequeue_at: Some(Some(time)),
        opens_at: Some(Some(time)),
        closes_at: Some(Some(time)),
        admission: Some(admission),
        hold_seconds: Some(1),
        hold_total_seconds: Some(1),
        payment_seconds: Some(1),
        max_seats_per_hold: Some(1),
        max_seats_per_buyer: Some(1),
        prevent_orphans: Some(true),
        waitlist: Some(false),
        beacon: Some(Some(with!(NewBeacon::new("drand"), round: Some(1)))),
        accessible_opens_hours: Some(Some(1)),
        limit_by_address: Some(true),
    );
    let cleared = with!(
        SaleChange::default(),
        prequeue_at: Some(None),
        opens_at: Some(None),
        closes_at: Some(None),
        admission: Some(AdmissionSettings::default()),
        beacon: Some(None),
        accessible_opens_hours: Some(None),
    );
    let any_round = with!(SaleChange::default(), beacon: Some(Some(NewBeacon::new("drand"))));
    let prices = BTreeMap::from([(text(), money())]);
    let others = || vec![showtime.clone()];
    let new_showtime = &NewShowtime {
        event_id: event.clone(),
        venue_id: venue.clone(),
        starts_at: time,
        prices: prices.clone(),
        sale: sale.clone(),
    };
    let bare_request = ShowtimeRequest::new(event.clone(), venue.clone(), time, prices.clone());
    let request = with!(bare_request.clone(), sale: Some(sale_change.clone()), alongside: Some(others()), replaces: others(), expected_buyers: Some(50_000), own_group: Some(true));
    let draft = with!(
        DraftChange::default(),
        event_id: Some(event.clone()),
        event: Some(new_event.clone()),
        venue_id: Some(venue.clone()),
        starts_at: vec![time],
        prices: Some(prices),
        sale: Some(sale_change.clone()),
        expected_buyers: Some(50_000),
        own_group: Some(true),
    );
    let publication = with!(Publication::default(), open_now: true, alongside: Some(others()), replaces: others());
    calls! {
        create_showtime(token, new_showtime, key);
        own_group(token, showtime);
        choose_own_group(token, showtime, true, key);
        create_showtime_among(token, new_showtime, &OtherShowtimes::default(), key);
        create_showtime_among(token, new_showtime, &OtherShowtimes { alongside: others(), replaces: others() }, key);
        put_on_sale(token, &bare_request, key);
        put_on_sale(token, &request, key);
        update_sale(token, showtime, &Sale::default());
        update_sale(token, showtime, &sale);
        change_sale(token, showtime, &SaleChange::default(), None, key);
        change_sale(token, showtime, &sale_change, Some(1), key);
        change_sale(token, showtime, &cleared, None, key);
        change_sale(token, showtime, &any_round, None, key);
        create_draft(token, &DraftChange::default(), key);
        create_draft(token, &draft, key);
        drafts(token, None, None);
        drafts(token, Some(1), Some("next"));
        draft(token, showtime);
        change_draft(token, showtime, &DraftChange::default(), None, key);
        change_draft(token, showtime, &draft, Some(1), key);
        discard_draft(token, showtime, key);
        publish_draft(token, showtime, &Publication::default(), None, key);
        publish_draft(token, showtime, &publication, Some(1), key);
        copy_showtime(token, showtime, &[time][..], key);
        order_queue(token, showtime, QueueOrder::Open, key);
        order_queue(token, showtime, QueueOrder::Pause, key);
        order_queue(token, showtime, QueueOrder::Resume, key);
        order_queue(token, showtime, QueueOrder::Close, key);
        await_opening(token, showtime, key);
        queue_message(token, showtime, "Doors open at seven.", key);
        clear_queue_message(token, showtime, key);
        record_beacon(token, showtime, 1, &[0xb0][..], key);
    }

    let block = NewBlock::new(seats.to_vec(), text());
    let order_filter = with!(
        OrderFilter::default(),
        showtime_id: Some(showtime.clone()),
        q: Some(text()),
        state: Some(OrderState::RefundDue),
        old_codes: true,
        user_id: Some(text()),
        external_reference: Some(text()),
        limit: Some(1),
        cursor: Some(text()),
    );
    let places = RefundPart::Places { area: text(), quantity: 1 };
    calls! {
        blocks(token, showtime);
        block_seats(token, showtime, seats, "Press", key);
        create_block(token, showtime, &block, key);
        create_block(token, showtime, &with!(block.clone(), channel: Some(text()), only_free: true), key);
        unblock_seats(token, showtime, seats);
        release_seats(token, showtime, seats, key);
        create_code(token, showtime, "channel_1", None);
        create_code(token, showtime, "channel_1", Some(time));
        areas(token, showtime);
        change_area(token, showtime, &AreaChange::new(text()), key);
        change_area(token, showtime, &with!(AreaChange::new(text()), capacity: Some(1), kept_back: Some(1)), key);
        orders(token, &OrderFilter::default());
        orders(token, &order_filter);
        order_changes(token, &ChangesFrom::Start, None);
        order_changes(token, &ChangesFrom::Time(OffsetDateTime::UNIX_EPOCH), Some(10));
        order_changes(token, &ChangesFrom::Cursor(text()), None);
        change_order(token, order, &OrderChange::default(), key);
        change_order(token, order, &with!(OrderChange::default(), email: Some(text()), name: Some(text()), keep_codes: true), key);
        link_order(token, order);
        refund(token, order, None, "Ill", key);
        refund(token, order, Some(seats), "Ill", key);
        refund_part(token, order, &RefundPart::Seats(seats.to_vec()), true, "Ill", key);
        refund_part(token, order, &RefundPart::Amount(money()), false, "Ill", key);
        refund_order(token, order, &NewRefund::new("Ill"), key);
        refund_order(token, order, &with!(NewRefund::new("Ill"), part: Some(places.clone()), keep_seats: true), key);
        report(token, showtime);
        report_details(token, showtime);
        sales(token, showtime);
        sales_breakdown(token, showtime);
        sales_file(token, showtime, FileFormat::Csv);
        showtime_figures(token, showtime);
        showtime_figures_file(token, showtime, FileFormat::Xlsx);
        compare_figures(token, std::slice::from_ref(showtime));
        figures_file(token, std::slice::from_ref(showtime), FileFormat::Csv);
        guests(token, showtime);
        guests_file(token, showtime, FileFormat::Xlsx);
        guests_file_with_blocks(token, showtime, FileFormat::Csv);
    }

    let scan = NewScan::new(text(), text(), text());
    let undo = with!(NewScan::by_pass_id(text(), PassId::from("pass_1"), text()),
        action: ScanAction::Undo, undo_nonce: Some(text()), offline_at: Some(time));
    let scanner = &ScannerId::from("scanner_1");
    calls! {
        record_scan(token, showtime, &scan);
        record_scan(token, showtime, &undo);
        record_scans(token, showtime, std::slice::from_ref(&scan));
        arrivals(token, showtime);
        offline_list(token, showtime);
        search_passes(token, showtime, "Ann");
        pair_scanner(token, showtime, "North", key);
        scanners(token, showtime);
        revoke_scanner(token, showtime, scanner);
    }

    let played = with!(
        SandboxChoice::new(SandboxAction::Later),
        notices: Some(SandboxNotices::OutOfOrder),
        refunds: Some(SandboxRefunds::Bounce),
    );
    let arrived = with!(ArrivedTransfer::new(money()), day: Some(text()), note: Some(text()), line_id: Some(text()));
    let mapped = with!(
        StatementOptions::default(),
        dry_run: true,
        currency: Some(text()),
        date_column: Some(1),
        amount_column: Some(1),
        debit_column: Some(1),
        sign_column: Some(1),
        currency_column: Some(1),
        text_column: Some(1),
        payer_column: Some(1),
        iban_column: Some(1),
        credit_values: Some(text()),
        date_format: Some("mdy".to_owned()),
        decimal_separator: Some("comma".to_owned()),
    );
    let own_refund = with!(OwnRefund::new(money(), OwnWay::Cash), day: Some(text()), reference: Some(text()));
    let span = with!(
        LedgerFilter::default(),
        from: Some(text()),
        to: Some(text()),
        time_zone: Some(text()),
        way: Some(text()),
        limit: Some(1),
        cursor: Some(text()),
    );
    calls! {
        pay_by_redirect(token, order, key);
        pay_and_return_to(token, order, "https://shop.example/done", key);
        pay_by_transfer(token, order, key);
        transactions(token, order);
        play_sandbox("reference_1", &SandboxChoice::new(SandboxAction::Pay));
        play_sandbox("reference_1", &played);
        transfer_terms(token, showtime);
        offer_transfer(token, showtime, &TransferOffer::new(7, time), key);
        stop_transfers(token, showtime, key);
        confirm_transfer(token, order, &ArrivedTransfer::new(money()), key);
        confirm_transfer(token, order, &arrived, key);
        load_statement(token, Bytes::from_static(b"file"), None);
        load_statement(token, Bytes::from_static(b"file"), Some("CHF"));
        import_statement(token, Bytes::from_static(b"file"), &mapped);
        book_own_refund(token, order, &OwnRefund::new(money(), OwnWay::Transfer), key);
        book_own_refund(token, order, &own_refund, key);
        sync_order(token, order);
        reverse_entry(token, order, &"pay_0000000000007".into(), "mistake");
        ledger(token, &LedgerFilter::default());
        ledger(token, &span);
        cash_up(token, &CashUpFilter::default());
        cash_up(token, &with!(CashUpFilter::default(), start_hour: Some(6), day: Some("2027-01-31".to_owned()), limit: Some(5), cursor: Some(text())));
        cash_up_file(token, &CashUpFilter::default(), FileFormat::Csv);
        refund_at_counter(token, order, &CounterRefund::new(money(), CounterRefundMethod::Cash), key);
        refund_at_counter(token, order, &with!(CounterRefund::new(money(), CounterRefundMethod::Terminal), reference: Some(text())), key);
        balance(token);
        resolve_unmatched_payment(token, "5f3a9c01d2e4b687");
        ledger_file(token, &span, FileFormat::Xlsx);
        compare_payout(token, Bytes::from_static(b"file"));
    }

    let days = with!(ReceiptFilter::default(), from: Some(text()), to: Some(text()), time_zone: Some(text()), limit: Some(5), cursor: Some(text()));
    let tax = TaxTerms::new("Theatre Royal Ltd", "1 King Street", "TR", "9");
    let billing = NewBillingAddress::new("Acme Ltd", "2 Mill Lane");
    let address = Some(with!(PostalAddress::new("2 Mill Lane", "T12", "Cork", "IE"), line2: text()));
    let full_tax = with!(tax.clone(), tax_id: text(), postal_address: address.clone(), exemption_note: Some(text()));
    let full_billing = with!(billing.clone(), tax_id: Some(text()), postal_address: address);
    calls! {
        tax_settings(token);
        set_tax_terms(token, &tax, key);
        set_tax_terms(token, &full_tax, key);
        receipts(token, &ReceiptFilter::default());
        receipts(token, &days);
        receipts_file(token, &days, FileFormat::Csv);
        order_receipts(token, order);
        receipts_pdf(token, order);
        set_billing_address(token, order, &billing, key);
        set_billing_address(token, order, &full_billing, key);
    }

    let contact = with!(Contact::default(), email: Some(text()), phone: Some(text()), push: Some(text()));
    let wording = &NewWording::new(text(), text());
    calls! {
        passes_pdf(token, order, false);
        passes_pdf(token, order, true);
        calendar(token, order);
        contact(token, showtime, ticket);
        set_contact(token, showtime, ticket, &Contact::default(), key);
        set_contact(token, showtime, ticket, &contact, key);
        mails(token);
        set_colour(token, "#7a1f3d", key);
        set_wording(token, "kind_1", "language_1", wording, key);
        reset_wording(token, "kind_1", "language_1", key);
        test_mail(token, "kind_1", "language_1", "ann@example.org", key);
        messages(token, showtime);
        write_to_holders(token, showtime, wording, key);
        send_notice(token, showtime, wording, key);
        resend_tickets(token, order, key);
        bounces(token, order);
    }

    let endpoint = &EndpointId::from("endpoint_1");
    let delivery = &DeliveryId::from("delivery_1");
    let change = with!(EndpointChange::default(), url: Some(text()), events: Some(vec![text()]), enabled: Some(true));
    calls! {
        add_endpoint(token, &NewEndpoint::new(text(), vec![text()]), key);
        endpoints(token);
        endpoint(token, endpoint);
        change_endpoint(token, endpoint, &EndpointChange::default());
        change_endpoint(token, endpoint, &change);
        flow_control(token, endpoint);
        set_flow_control(token, endpoint, &FlowControl::default());
        set_flow_control(token, endpoint, &with!(FlowControl::default(), ordering: Some("order".to_owned()), per_second: Some(1), max_connections: Some(1)));
        remove_endpoint(token, endpoint);
        renew_secret(token, endpoint, true, key);
        test_endpoint(token, endpoint, key);
        deliveries(token, endpoint);
        replay_delivery(token, endpoint, delivery, key);
        sinks(token);
        retry_or_drop_dead_letters(token, "sink_1", None, DeadLetterAction::Retry);
        retry_or_drop_dead_letters(token, "sink_1", Some(&LaneId::from("lane_1")), DeadLetterAction::Skip);
        remove_sink(token, "sink_1");
    }

    calls! {
        cluster(token);
        add_node(token, 4, "node4.internal:7000");
        remove_node(token, 4, false);
        remove_node(token, 4, true);
        drain_node(token, 4, false);
        drain_node(token, 4, true);
        activate_node(token, 4);
        rebalance(token);
        transfer_leader(token, 1, 4);
        move_showtime(token, showtime, &NewStart::new(time), key);
        move_showtime(token, showtime, &with!(NewStart::new(time), reason: Some(text()), alongside: true), key);
        move_showtime(token, showtime, &with!(NewStart::new(time), reset_check_ins: Some(true)), key);
        jobs(token);
        change_prices(token, showtime, &BTreeMap::from([(text(), money())]), key);
        cancel_showtime(token, showtime, "Storm", key);
        repayment(token, showtime);
        set_facts(token, event, &Facts::default(), key);
        set_facts(token, event, &with!(Facts::default(), length_minutes: Some(1), interval_minutes: Some(1),
            doors_minutes: Some(1), age_min: Some(1), picture_text: Some(text())), key);
        set_picture(token, event, Bytes::from_static(b"file"), key);
        remove_picture(token, event, key);
        change_venue(token, venue, &VenueChange::default(), key);
        change_venue(token, venue, &with!(VenueChange::default(), name: Some(text()), city: Some(text()),
            time_zone: Some(text()), address: Some(text()), access: Some(text())), key);
        change_seller(token, &SellerChange::default(), key);
        change_seller(token, &with!(SellerChange::default(), consent_text: Some(text()), consent_text_de: Some(text()), email: Some(text()), phone: Some(text()),
            returns: Some(text()), terms_url: Some(text()), imprint_url: Some(text()), privacy_url: Some(text()),
            accessibility_url: Some(text()), account_holder: Some(text()), iban: Some(text()), bic: Some(text()), time_zone: Some(text()), currency: Some(text())), key);
        about(event);
        short_link(token, order);
        renew_short_link(token, order, key);
        reissue_passes(token, order, key);
        health_live();
        health_ready();
        health_serving();
        health_accepting();
        health_details();
        token_keys();
        pass_keys();
        openapi();
    }

    let facts = with!(FactsChange::default(), length_minutes: Some(Some(1)), interval_minutes: Some(Some(1)),
        doors_minutes: Some(Some(1)), age_min: Some(Some(1)), picture_text: Some(Some(text())));
    let wording_change = &with!(WordingChange::default(), subject: Some(text()), text: Some(text()));
    let transfer_change = &with!(TransferTermsChange::default(), days: Some(7), until: Some(time));
    let limit = Some(1);
    let cursor = Some("next");
    calls! {
        venue_settings(token, venue);
        change_venue_if(token, venue, &VenueChange::default(), 1, key);
        add_standing_venue(token, "Club", "Ulm", "DE", &areas[..], key);
        seller_settings(token);
        sale_settings(token, showtime);
        prices(token, showtime);
        change_prices_if(token, showtime, &BTreeMap::from([(text(), money())]), 1, key);
        move_showtime_if(token, showtime, &NewStart::new(time), 1, key);
        facts(token, event);
        change_facts(token, event, &facts, key);
        change_facts(token, event, &with!(FactsChange::default(), age_min: Some(None)), key);
        picture(token, event);
        change_transfer_terms(token, showtime, &TransferTermsChange::default(), key);
        change_transfer_terms(token, showtime, transfer_change, key);
        wording(token, "kind_1", "language_1");
        change_wording(token, "kind_1", "language_1", wording_change, key);
        preview_email(token, "kind_1", "language_1", &WordingChange::default());
        preview_message(token, showtime, wording);
        own_showtimes(token, limit, cursor);
        own_events(token, &with!(EventSearch::default(), filter: filter.clone(), next_first: true));
        sales_page(token, showtime, limit, cursor);
        guests_page(token, showtime, limit, cursor);
        blocks_page(token, showtime, limit, cursor);
        balance_page(token, limit, cursor);
        refund_orders(token, std::slice::from_ref(order), "Storm", key);
        watch_queue(showtime, Some(token));
        watch_seats(showtime, Some("ab-1"), None);
        metrics();
        forward_payment_webhook("provider_1", &[][..], Bytes::from_static(b"file"));
    }
    arguments.take().iter().for_each(|printed| comparison.argument(printed));
}
