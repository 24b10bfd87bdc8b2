//! Tests for all pages: they render, and all messages exist.

mod escaping;
mod form_errors;

use crate::{
    Frame, Language, render_page,
    samples::{self, Sample},
    texts::{Texts, used},
    views::{EventPage, QueuePage, QueueViewState, Seats, ShowtimeState},
};
use std::{io::Write, time::Instant};

fn page(sample: &Sample) -> String {
    render_page(&*sample.page, &sample.frame).expect("a page").replace("&#x2f;", "/")
}

/// Unescapes slashes, to keep URLs in assertions readable.
fn html(page: &QueuePage, frame: &Frame) -> String {
    render_page(page, frame).expect("a page").replace("&#x2f;", "/")
}

/// The text between two delimiters.
fn between<'a>(page: &'a str, from: &str, to: &str) -> &'a str {
    let (_, rest) = page.split_once(from).unwrap_or_else(|| panic!("no {from} in {page}"));
    rest.split_once(to).unwrap_or_else(|| panic!("no {to} after {from}")).0
}

fn waiting(language: Language, state: QueueViewState) -> String {
    let mut frame = Frame::new(language, "/showtimes/showtime_13", "key-1");
    frame.renew_after = Some(5);
    html(&samples::queue_page(state), &frame)
}

#[test]
fn every_text_is_used_and_every_language_has_it() {
    let _ = used::take();
    for language in [Language::English, Language::German] {
        for sample in samples::all(language) {
            page(&sample);
        }
    }
    // The samples do not use all months, weekdays and durations.
    let mut seen = used::take();
    let english = Texts::ids(Language::English);
    seen.extend((1..=12).map(|month| format!("month-{month}")));
    seen.extend((1..=7).flat_map(|day| [format!("weekday-{day}"), format!("weekday-short-{day}")]));
    seen.extend(["span-hours".to_owned(), "span-seconds".to_owned(), "clock-utc".to_owned()]);
    assert!(!seen.iter().any(|id| id.starts_with("export-")), "a page uses a frozen text of the exports");
    seen.extend(english.iter().filter(|id| id.starts_with("export-")).cloned());
    // Emails are composed and tested in `vestibule-notifications`.
    seen.extend(english.iter().filter(|id| id.starts_with("email-")).cloned());
    assert_eq!(seen.difference(&english).collect::<Vec<_>>(), Vec::<&String>::new(), "used, but missing");
    assert_eq!(english.difference(&seen).collect::<Vec<_>>(), Vec::<&String>::new(), "exists, but is never used");
    assert_eq!(english.symmetric_difference(&Texts::ids(Language::German)).collect::<Vec<_>>(), Vec::<&String>::new());
}

#[test]
fn untranslated_language_falls_back_to_english() {
    assert_eq!(waiting(Language::Arabic, samples::waiting()), waiting(Language::English, samples::waiting()));
}

#[test]
fn pages_comply_with_csp() {
    for language in Language::OFFERED {
        for sample in samples::all(language) {
            let name = &sample.name;
            let page = page(&sample);
            assert!(!page.contains(" style=") && !page.contains("<style"), "{name} has a style of its own");
            let handlers =
                page.split(" on").skip(1).filter(|rest| rest.trim_start_matches(char::is_alphabetic).starts_with('='));
            assert_eq!(handlers.count(), 0, "{name} has an inline handler");
            for script in page.split("<script").skip(1) {
                assert!(script.starts_with(r#" type="module" src="/assets/"#), "{name}: {script:.60}");
            }
            assert!(!between(&page, "<title>", "</title>").contains('<'), "{name} has tags in its title");
            // The content of a `<template>` is shown later, replacing other content.
            let shown =
                page.split("<template").map(|part| part.split_once("</template>").map_or(part, |(_, rest)| rest));
            assert_eq!(shown.map(|part| part.matches("<h1").count()).sum::<usize>(), 1, "{name} has one headline");
            assert!(page.matches("<main").count() == 1 && page.ends_with("</html>"), "{name}");
            for form in page.split("<form").skip(1).filter(|form| form.contains(r#"method="post""#)) {
                let form = form.split("</form>").next().unwrap_or_default();
                assert!(
                    form.contains(r#"name="key" value="key-1""#) || name.starts_with("place"),
                    "{name}: a form without key: {form:.80}"
                );
            }
        }
    }
}

#[test]
fn no_field_cuts_pasted_text() {
    for sample in samples::all(Language::English) {
        assert!(!page(&sample).contains("maxlength"), "{}: use `length_limit`", sample.name);
    }
}

#[test]
fn waiting_page_has_one_number_and_a_full_bar_for_the_next_buyer() {
    let place = crate::views::Place { place: 842, ahead: 0, called: 841, number: None };
    let page = waiting(Language::English, QueueViewState::Waiting { place, eta_seconds: None, claim_seconds: 120 });
    assert!(page.contains(r#"value="842" max="842""#) && !page.contains(">842<") && !page.contains(">841<"), "{page}");
}

#[test]
fn seat_map_tells_scripts_the_decimals_of_its_currency() {
    let mut sample =
        samples::all(Language::English).into_iter().find(|sample| sample.name == "seats").expect("a sample");
    for (currency, unit) in [("EUR", 100), ("JPY", 1), ("KWD", 1_000)] {
        let seats = sample.view::<Seats>();
        seats.prices.iter_mut().flat_map(|group| &mut group.price).for_each(|it| it.currency = currency.to_owned());
        assert!(page(&sample).contains(&format!(r#"data-currency="{currency}" data-unit="{unit}""#)), "{currency}");
    }
}

#[test]
fn price_chips_name_their_bands_where_prices_or_colours_could_be_confused() {
    let mut sample =
        samples::all(Language::English).into_iter().find(|sample| sample.name == "seats").expect("a sample");
    let mut chips = |amounts: &[i64]| {
        let seats = sample.view::<Seats>();
        let mut band = seats.prices[0].clone();
        seats.prices.clear();
        for (number, &amount) in amounts.iter().enumerate() {
            band.name = format!("Band {number}");
            band.price.as_mut().expect("the sample has prices").amount = amount;
            seats.prices.push(band.clone());
        }
        page(&sample).lines().filter(|line| line.contains(r#"<label class="chip">"#)).collect::<String>()
    };
    assert!(chips(&[9_000, 7_500, 6_000, 5_000]).contains(r#"<bdi class="sr-only">Band 1</bdi>"#));
    assert!(chips(&[9_000, 7_500, 7_500, 5_000]).contains("<bdi>Band 1</bdi>"));
    let twelve = chips(&Vec::from_iter(1..=12));
    for number in 0..12 {
        assert!(twelve.contains(&format!("<bdi>Band {number}</bdi>")));
        assert!(twelve.contains(&format!(r#""swatch c{}""#, number + 1)));
    }
}

fn sample_named(name: &str) -> Sample {
    samples::all(Language::English).into_iter().find(|sample| sample.name == name).expect("a sample")
}

#[test]
fn dates_with_only_their_state_in_common_each_show_it() {
    let mut sample = sample_named("event");
    let dates = &mut sample.view::<EventPage>().showtimes;
    dates.retain(|date| matches!(date.state, ShowtimeState::Open));
    assert!(dates.len() == 2 && dates[0].prices != dates[1].prices);
    for date in dates {
        date.left = None;
        date.schedule = None;
        date.has_reduced_prices = false;
    }
    let page = page(&sample);
    assert!(!between(&page, r#"data-live="dates""#, r#"<ul class="dates">"#).contains("On sale"), "{page}");
    assert_eq!(between(&page, r#"<ul class="dates">"#, "</ul>").matches(">On sale<").count(), 2, "{page}");
}

#[test]
fn seat_list_marks_a_restricted_view_with_an_asterisk() {
    assert!(samples::all(Language::English).iter().any(|sample| page(sample).contains(">* restricted view<")));
}

#[test]
fn each_scheme_has_twelve_distinct_band_colours() {
    let sheet = String::from_utf8(crate::asset("style.css").expect("a sheet").bytes.into_owned()).expect("text");
    for scheme in 1..=2 {
        let colour = |band| {
            let hex = &sheet.split(&format!("--c{band}:#")).nth(scheme).expect("the band has a colour")[..6];
            u32::from_str_radix(hex, 16).expect("a colour").to_be_bytes()
        };
        let colours: Vec<[u8; 4]> = (1..=12).map(colour).collect();
        for (band, one) in colours.iter().enumerate() {
            for other in &colours[..band] {
                let distance: u32 = one.iter().zip(other).map(|(a, b)| u32::from(a.abs_diff(*b))).sum();
                assert!(distance >= 60, "{one:?} and {other:?}");
            }
        }
    }
}

#[test]
fn seat_map_links_to_standing_tickets() {
    let pages = samples::all(Language::English).into_iter().filter(|sample| {
        sample.get().is_some_and(|seats: &Seats| seats.open.is_some() && !seats.areas.is_empty() && seats.max_seats > 0)
    });
    let pages: Vec<String> = pages.map(|sample| page(&sample)).collect();
    assert!(!pages.is_empty());
    for page in pages {
        assert!(page.contains("href=\"#standing\"") && page.contains("id=\"standing\""), "{page}");
    }
}

#[test]
fn counts_have_their_plural_forms() {
    let ahead = |language, ahead| {
        let place = crate::views::Place { place: 842, ahead, called: 842 - ahead, number: None };
        let page = waiting(language, QueueViewState::Waiting { place, eta_seconds: None, claim_seconds: 120 });
        let head = between(&page, r#"<h1 data-live="head"><span data-free>"#, "<span data-full").to_owned();
        head.replace(r#"<span class="number" data-ahead>"#, "").replace("</span>", "")
    };
    let all = |language| [0, 1, 2, 800].map(|count| ahead(language, count));
    let people = "people ahead of you";
    assert_eq!(
        all(Language::English),
        ["You’re next".into(), "1 person ahead of you".into(), format!("2 {people}"), format!("800 {people}")]
    );
    let people = "Personen vor Ihnen";
    assert_eq!(
        all(Language::German),
        [
            "Gleich sind Sie an der Reihe".into(),
            "1 Person vor Ihnen".into(),
            format!("2 {people}"),
            format!("800 {people}")
        ]
    );
}

#[test]
fn draw_page_shows_entry_closing_date() {
    let draw = samples::all(Language::English).into_iter().find(|sample| sample.name == "draw-open").expect("a sample");
    assert!(page(&draw).contains("Mon 11 January 2027, 10:00"));
}

#[test]
fn queue_page_auto_refreshes_without_scripts_unless_disabled() {
    let mut frame = Frame::new(Language::English, "/showtimes/showtime_13?lang=en", "key-1");
    frame.renew_after = Some(5);
    let view = samples::queue_page(samples::waiting());
    let moving = html(&view, &frame);
    assert!(moving.contains(
        r#"<noscript><meta http-equiv="refresh" content="5;url=/showtimes/showtime_13?lang=en"></noscript>"#
    ));
    assert!(
        moving.contains(r#" data-renew="5">"#)
            && moving.contains(r#"href="/showtimes/showtime_13?lang=en&amp;still=1""#)
    );
    frame.still = true;
    let still = html(&view, &frame);
    assert!(!still.contains("http-equiv") && !still.contains("data-renew") && !still.contains("data-then"));
    assert!(still.contains("This page doesn’t refresh automatically."));
}

#[test]
fn standing_page_auto_refreshes_without_scripts_and_cannot_discard_input() {
    let find = |name: &str| {
        let sample = samples::all(Language::English).into_iter().find(|sample| sample.name == name);
        sample.expect("a sample")
    };
    let mut standing = find("seats-standing");
    let refreshing = page(&standing);
    assert!(refreshing.contains(r#"<noscript><meta http-equiv="refresh" content="30;url=/showtimes/"#));
    assert!(refreshing.contains(r#"form="area-0-quantity" name="quantity" value="1""#));
    assert!(refreshing.contains(r#"<div class="row js-only">"#) && refreshing.contains(r#"class="rows js-only""#));

    standing.frame.still = true;
    let still = page(&standing);
    assert!(!still.contains("http-equiv") && !still.contains("area-0-quantity") && !still.contains("row js-only"));
    for name in ["seats-free-choice", "seats-first"] {
        assert!(!page(&find(name)).contains("http-equiv"), "{name}");
    }
}

#[test]
fn page_path_cannot_link_to_another_host() {
    for path in ["//evil.example/", "/\\evil.example", "https://evil.example", "javascript:alert(1)", ""] {
        let mut frame = Frame::new(Language::English, path, "key-1");
        frame.renew_after = Some(5);
        let page = html(&samples::queue_page(samples::waiting()), &frame);
        assert!(page.contains(r#"content="5;url=/""#) && page.contains(r#"href="/?lang=de""#), "{path}");
        assert!(!page.contains("evil") && !page.contains("javascript:"), "{path}");
    }
}

#[test]
fn large_venue_seat_list_is_paginated() {
    let arena =
        samples::all(Language::English).into_iter().find(|sample| sample.name == "seats-arena").expect("a sample");
    let page = page(&arena);
    assert!(page.matches(r#"<label class="seat"#).count() == 1_500);
    assert!(page.contains(r#"href="/showtimes/showtime_13?section=Block%20112&amp;row="#));
    assert!(page.contains("has more seats than this list can show"));
    assert!(page.matches("?section=").count() <= 64);
}

#[test]
fn the_waiting_page_is_small_and_cheap() {
    for language in Language::OFFERED {
        let page = waiting(language, samples::waiting());
        let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::default());
        gzip.write_all(page.as_bytes()).expect("compressing into memory succeeds");
        let size = gzip.finish().expect("compressing into memory succeeds").len();
        println!("{}: {} bytes, {size} compressed", language.code(), page.len());
        assert!(size < 14_000, "{size} bytes");
    }
    // The timing is not asserted, because it depends on the machine.
    let started = Instant::now();
    for _ in 0..200 {
        waiting(Language::English, samples::waiting());
    }
    println!("{} µs a page", started.elapsed().as_micros() / 200);
}
