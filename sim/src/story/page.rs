//! Self-contained HTML reports for a run and for a sweep folder.

use super::{TraceIndex, brief};
use crate::trace::{Annotation, Trace};
use minijinja::{AutoEscape, Environment, Value, context};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

const TEMPLATES: [(&str, &str); 3] = [
    ("shell", include_str!("../../page/shell.html")),
    ("run", include_str!("../../page/run.html")),
    ("folder", include_str!("../../page/folder.html")),
];
const SCRIPT: &str = include_str!("../../page/run.js");
const STYLE: &str = include_str!("../../page/page.css");

/// The organisation's and the simulator's background clients, which share one lane of the timeline.
const STAFF: [&str; 14] = [
    "accounts",
    "caretaker",
    "clerk-",
    "closer-",
    "correspondent",
    "inspector",
    "offender",
    "organiser",
    "promoter",
    "promoter-",
    "reader-",
    "registrar",
    "sink",
    "treasurer",
];

/// The heading above the timeline.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Heading {
    /// A title such as `Seed 7`, or the scenario's name.
    pub(crate) name: String,
    pub(crate) about: String,
    pub(crate) options: String,
    pub(crate) commit: &'static str,
    pub(crate) replay: String,
}

/// The data that the page's script renders. Times are in milliseconds.
#[derive(Default, Serialize)]
struct TimelineData {
    end: u64,
    lanes: Vec<String>,
    /// Time, lane, host and text.
    lines: Vec<(u64, usize, String, String)>,
    stories: BTreeMap<String, BTreeSet<usize>>,
    faults: Vec<Bar>,
    /// Periods of leadership, each labelled with its group.
    leads: Vec<Bar>,
    downs: Vec<Bar>,
    stages: Vec<(u64, &'static str)>,
    /// The line of the failure, which is the last, and the checker's message.
    broken: Option<(usize, String)>,
    /// The earlier line that the checker's message refers to.
    related: Option<usize>,
}

/// An interval on the timeline, and the trace line at which it begins.
#[derive(Serialize)]
struct Bar {
    from: u64,
    to: u64,
    lanes: Vec<usize>,
    text: String,
    line: usize,
}

/// Renders the report of a finished run, including its failure, if any.
pub(crate) fn render_run(heading: &Heading, trace: &Trace, failure: Option<&str>) -> Result<String, minijinja::Error> {
    let failure = failure.map(brief);
    let drawing = draw(trace, failure.as_deref());
    let seconds = drawing.end as f64 / 1e3;
    let events = drawing.lines.len();
    let faults = drawing.faults.len();
    let elections = drawing.leads.len();
    // Escape `<` so that no text can close the enclosing element.
    let data = serde_json::to_string(&drawing).unwrap_or_default().replace('<', "\\u003c");
    let data = Value::from_safe_string(data);
    let script = Value::from_safe_string(SCRIPT.to_owned());
    let run = Value::from(minijinja::value::Serde(heading));
    let seconds = format!("{seconds:.1}");
    render("run", context! { run, failure, seconds, events, faults, elections, data, script })
}

/// Renders the report of a sweep folder from its records.
pub(crate) fn render_folder(folder: &impl Serialize) -> Result<String, minijinja::Error> {
    render("folder", Value::from(minijinja::value::Serde(folder)))
}

fn render(name: &str, context: Value) -> Result<String, minijinja::Error> {
    let mut pages = Environment::new();
    pages.set_auto_escape_callback(|_| AutoEscape::Html);
    let product = vestibule_web::asset("style.css").map(|file| String::from_utf8_lossy(&file.bytes).into_owned());
    pages.add_global("style", Value::from_safe_string(product.unwrap_or_default() + STYLE));
    pages.add_filter("grouped", grouped);
    TEMPLATES.iter().try_for_each(|(name, text)| pages.add_template(name, text))?;
    pages.get_template(name)?.render(context)
}

/// Formats a number with thousands separators.
fn grouped(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", grouped(number / 1_000), number % 1_000),
    }
}

fn draw(trace: &Trace, failure: Option<&str>) -> TimelineData {
    let telling = TraceIndex::new(trace.lines());
    let millis = |index: usize| telling.lines[index].at.as_millis() as u64;
    let names: BTreeSet<_> = telling.lines.iter().map(|line| lane(&line.host)).map(|name| (rank(name), name)).collect();
    let lanes: Vec<String> = names.into_iter().map(|(_, name)| name.to_owned()).collect();
    let lane_of = |host: &str| lanes.iter().position(|name| name == lane(host));
    let end = (0..telling.lines.len()).map(millis).max().unwrap_or_default();
    let mut drawing = TimelineData { end, ..TimelineData::default() };
    for (line, mark) in trace.marks() {
        let at = millis(line);
        let host = &telling.lines[line].host;
        let bar = |to, hosts: &[String], text| Bar {
            from: at,
            to,
            lanes: hosts.iter().filter_map(|host| lane_of(host)).collect(),
            text,
            line,
        };
        let close = |bars: &mut [Bar], host: &str, text: &str| {
            let is_it = |bar: &&mut Bar| bar.lanes.first().copied() == lane_of(host) && bar.text == text;
            bars.iter_mut().rev().find(is_it).into_iter().for_each(|bar| bar.to = at);
        };
        match mark {
            Annotation::Fault { hosts, sentence, lasts, .. } => {
                drawing.faults.push(bar(if lasts { end } else { at }, &hosts, sentence))
            }
            Annotation::FaultEnded { number, .. } => {
                drawing.faults.get_mut(number).into_iter().for_each(|bar| bar.to = at)
            }
            Annotation::ProcessState { host, is_up: false } => drawing.downs.push(bar(end, &[host], String::new())),
            Annotation::ProcessState { host, is_up: true } => close(&mut drawing.downs, &host, ""),
            Annotation::Leadership { group, leads: true } => {
                drawing.leads.push(bar(end, std::slice::from_ref(host), group.to_string()))
            }
            Annotation::Leadership { group, leads: false } => close(&mut drawing.leads, host, &group.to_string()),
            Annotation::Stage(name) => drawing.stages.push((at, name)),
        }
    }
    let last = telling.lines.len().saturating_sub(1);
    drawing.broken = failure.map(|word| (last, word.to_owned()));
    drawing.related = failure.and_then(|word| telling.line_for(word)).filter(|line| *line != last);
    let lines = telling.lines.into_iter();
    drawing.lines = lines
        .map(|line| (line.at.as_millis() as u64, lane_of(&line.host).unwrap_or(0), line.host, line.what))
        .collect();
    TimelineData { lanes, stories: telling.stories, ..drawing }
}

fn lane(host: &str) -> &str {
    if STAFF.iter().any(|name| host.strip_prefix(name).is_some_and(|rest| rest.is_empty() || name.ends_with('-'))) {
        "staff"
    } else {
        host
    }
}

/// A lane's sort key: nodes first, then the replicated log, and unnamed buyers last.
fn rank(name: &str) -> (u8, usize) {
    let sorts = [
        ("world", 0),
        ("node-", 1),
        ("g", 2),
        ("gateway-", 3),
        ("provider", 5),
        ("operator", 5),
        ("staff", 6),
        ("visitor-", 7),
        ("buyer-", 8),
    ];
    let is_of = |sort: &str| name.strip_prefix(sort).is_some_and(|rest| rest.chars().all(|sign| sign.is_ascii_digit()));
    sorts.iter().find(|(sort, _)| is_of(sort)).map_or((4, 0), |(_, rank)| (*rank, name.len()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;
    use vestibule_engine::GroupId;

    #[test]
    fn intervals_are_rendered_as_bars() {
        let trace = Trace::default();
        let hosts = || vec!["node-1".to_owned()];
        let marks = [
            ("node-1", Annotation::Leadership { group: GroupId(1), leads: true }),
            (
                "world",
                Annotation::Fault {
                    number: 0,
                    hosts: hosts(),
                    sentence: "node 1 hangs for 2 s".to_owned(),
                    lasts: true,
                },
            ),
            ("node-1", Annotation::Leadership { group: GroupId(1), leads: false }),
            ("world", Annotation::FaultEnded { number: 0, hosts: hosts() }),
            (
                "world",
                Annotation::Fault {
                    number: 1,
                    hosts: hosts(),
                    sentence: "node 1 hangs for 9 s".to_owned(),
                    lasts: true,
                },
            ),
            ("buyer-100", Annotation::Stage("sale")),
        ];
        for (second, (host, mark)) in (0..).zip(marks) {
            trace.set_now(Duration::from_secs(second));
            trace.mark(host, "", mark);
        }
        let drawing = draw(&trace, Some("wrong"));
        let spans = |bars: &[Bar]| bars.iter().map(|bar| (bar.from, bar.to, bar.lanes.clone())).collect::<Vec<_>>();
        assert_eq!(drawing.lanes, ["world", "node-1", "buyer-100"]);
        assert_eq!(spans(&drawing.leads), [(0, 2_000, vec![1])]);
        assert_eq!(spans(&drawing.faults), [(1_000, 3_000, vec![1]), (4_000, 5_000, vec![1])]);
    }

    #[test]
    fn failure_is_marked_when_it_was_found() {
        let trace = Trace::default();
        let failure = "Order(g1.4) is not paid";
        trace.set_now(Duration::from_secs(2));
        trace.note("g1", "event 9: OrderPlaced { order: Order(g1.4) }");
        trace.set_now(Duration::from_secs(7));
        trace.note_failure(failure);
        let drawing = draw(&trace, Some(failure));
        let time = |line: Option<usize>| line.map(|line| drawing.lines[line].0);
        assert_eq!(
            (time(drawing.broken.as_ref().map(|(line, _)| *line)), time(drawing.related)),
            (Some(7_000), Some(2_000))
        );
    }

    #[test]
    fn text_is_escaped() {
        let trace = Trace::default();
        let bad = "</script><img src=x>";
        trace.note(bad, bad);
        let text = || bad.to_owned();
        let heading = Heading { name: text(), about: text(), options: text(), commit: "abc", replay: text() };
        let page = render_run(&heading, &trace, Some(bad)).expect("the page renders");
        assert!(!page.contains("<img") && page.matches("</script>").count() == 2, "{page}");
    }
}
