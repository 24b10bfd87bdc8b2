//! Renders a rehearsal as one self-contained HTML page.

use super::chart::{Chart, Series, position, time_axis_end};
use super::supervisor::EventKind;
use super::verdict::{Run, Verdict, duration_text, errors, grouped, request_name};
use crate::cli::VERSION;
use minijinja::value::Serde;
use minijinja::{AutoEscape, Environment, Value};
use serde_json::json;
use std::time::Duration;
use vestibule_client::rush::{Outcome, RushReport, Step};
use vestibule_engine::{Method, Timestamp};

const TEMPLATE: &str = include_str!("report.html");

const QUEUE: [Series; 2] =
    [("99th percentile", "first", |it| Some(it.queue?.p99_ms)), ("Median", "second", |it| Some(it.queue?.p50_ms))];
const CHECKOUT: [Series; 2] = [
    ("99th percentile", "first", |it| Some(it.checkout?.p99_ms)),
    ("Median", "second", |it| Some(it.checkout?.p50_ms)),
];
const REQUESTS: [Series; 2] = [
    ("Sent", "first", |it| Some(it.requests as f64)),
    ("Rejected or unanswered", "errors", |it| Some(it.errors as f64)),
];
const SEATS: [Series; 2] =
    [("Sold", "first", |it| Some(it.seats.sold as f64)), ("Held", "second", |it| Some(it.seats.held as f64))];
const GENERATOR: [Series; 2] = [
    ("Waiting for a request slot", "first", |it| Some(it.slot_wait_max.as_secs_f64() * 1e3)),
    ("Waiting for the processor", "second", |it| Some(it.timer_lag_max.as_secs_f64() * 1e3)),
];

pub(super) fn render(run: &Run<'_>, verdict: &Verdict) -> anyhow::Result<String> {
    let Run { args, rehearsal, seconds, .. } = run;
    let sale = &rehearsal.copy.sale;
    let end = time_axis_end(seconds);
    let events = run.events.iter().map(|event| {
        let label = match event.kind {
            EventKind::Draw => "Draw",
            EventKind::Transfer | EventKind::FailedTransfer => "Transfer",
            EventKind::Exclusion(_) | EventKind::FailedExclusion => "Exclusion",
        };
        json!({ "at": duration_text(event.at), "x": position(event.at, seconds), "label": label, "text": event.text })
    });
    let charts = [
        Chart::new("Queue latency in milliseconds", seconds, &QUEUE),
        Chart::new("Checkout latency in milliseconds", seconds, &CHECKOUT),
        Chart::new("Requests per second", seconds, &REQUESTS),
        Chart::new("Seats", seconds, &SEATS),
    ];
    let times = [Duration::ZERO, end / 2, end].map(|at| duration_text(at).replace(".0", ""));
    let charts = &charts[usize::from(sale.method == Method::Passthrough)..];
    let context = json!({
        "verdict": verdict,
        "showtime": args.showtime.to_string(),
        "venue": rehearsal.venue,
        "warnings": run.warnings,
        "title": rehearsal.title,
        "starts_at": date_text(rehearsal.starts_at),
        "started": date_text(rehearsal.planned_at),
        "version": VERSION,
        "buyers": args.all_buyers(),
        "ramp": args.ramp_seconds,
        "concurrency": args.concurrency,
        "p99_limit": args.p99_limit,
        "gateways": args.urls,
        "group": rehearsal.id.group().to_string(),
        "neighbours": rehearsal.neighbours,
        "method": match sale.method {
            Method::Draw => "Draw",
            Method::Fifo => "First come, first served",
            Method::Passthrough | Method::Reject => "No queue",
        },
        "admission": (sale.method != Method::Passthrough)
            .then(|| json!({ "rate": sale.admission.rate_per_minute, "active": sale.admission.active_max })),
        "has_areas": !rehearsal.copy.seat_map.areas.is_empty(),
        "is_purged": run.is_purged,
        "sold_out": run.time_to_sell_out().map(duration_text),
        "has_seconds": !seconds.is_empty(),
        "times": times,
        "is_draw": rehearsal.is_draw(),
        "charts": charts,
        "generator_chart": Chart::new("Longest delay in the load generator, in milliseconds", seconds, &GENERATOR),
        "events": events.collect::<Vec<_>>(),
        "exclusion": run.exclusion(),
        "totals": run.ended.as_ref().ok().map(totals),
    });
    let mut environment = Environment::new();
    environment.set_auto_escape_callback(|_| AutoEscape::Html);
    environment.add_filter("grouped", grouped);
    Ok(environment.render_str(TEMPLATE, Value::from(Serde(context)))?)
}

/// The results of a load test that ran to its end.
fn totals(report: &RushReport) -> serde_json::Value {
    let steps = report.steps.iter().filter_map(|(step, stats)| {
        let [p50, p99, max] = [stats.p50_ms, stats.p99_ms, stats.max_ms].map(|ms| ms.round() as u64);
        Some(json!({ "name": request_name(*step)?, "count": stats.count, "p50": p50, "p99": p99, "max": max }))
    });
    let wait = report.steps.get(&Step::Line).map(|wait| duration_text(Duration::from_millis(wait.max_ms as u64)));
    // A check without observations proves nothing.
    let checks = report.checks.iter().filter(|check| check.looked_at > 0);
    json!({
        "duration": duration_text(Duration::from_secs_f64(report.buying_seconds)),
        "requests": report.http.attempts,
        "errors": errors(report),
        "orders": report.orders_paid,
        "sold": report.seats.after.sold,
        "on_sale": report.seats.before.available,
        "longest_wait": wait,
        "steps": steps.collect::<Vec<_>>(),
        "outcomes": report.outcomes.iter().map(|(outcome, count)| (outcome_name(*outcome), count)).collect::<Vec<_>>(),
        "checks": checks.clone().count(),
        "checks_passed": checks.filter(|check| check.violations == 0).count(),
        "violations": report.violations,
        "tout": report.tout,
    })
}

const fn outcome_name(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Bought => "Paid",
        Outcome::BoughtAfterDecline => "Paid with a second card",
        Outcome::Canceled => "Cancelled after a declined card",
        Outcome::Released => "Released their seats",
        Outcome::Vanished => "Abandoned their seats",
        Outcome::SoldOut => "Found the show sold out",
        Outcome::GaveUp => "Gave up because others took their seats",
        Outcome::Missed => "Missed their turn",
        Outcome::SessionOver => "Ran out of shopping time",
        Outcome::HoldRanOut => "Lost their seats before paying",
        Outcome::Unfinished => "Had not finished at the time limit",
        Outcome::Failed => "Got an error or no response",
        Outcome::Gone | Outcome::Left => "Left the queue",
        Outcome::Excluded => "Were excluded before they had bought",
    }
}

/// Formats a time as `29 December 2026, 22:48 UTC`.
fn date_text(at: Timestamp) -> String {
    let at = i64::try_from(at.0).ok().and_then(|millis| jiff::Timestamp::from_millisecond(millis).ok());
    at.map(|at| at.strftime("%-d %B %Y, %H:%M UTC").to_string()).unwrap_or_default()
}
