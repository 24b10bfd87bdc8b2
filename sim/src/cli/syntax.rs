//! `vestibule-sim syntax`: prints the scenario syntax.

use crate::power::EDGES;
use crate::scenario::settings::SETTINGS;
use crate::sentence::list::{
    ACTS, ALIASES, DEMANDS, FACTS, FAULTS, ORGANISER_ACTS, OTHER_FAULTS, PLACEHOLDERS, TRIGGERS,
};
use std::process::ExitCode;

pub(super) fn main() -> ExitCode {
    fn list<T>(title: &str, patterns: &[(T, &str)]) {
        say!("{title}");
        patterns.iter().for_each(|(_, pattern)| say!("  {pattern}"));
        say!("");
    }
    list(
        "Faults: `at 3 s: …`. Parts in brackets are optional; the seed chooses any that are omitted. `its disk` is `the disk of it`.",
        FAULTS,
    );
    list("Pauses and outages: `at 3 s: …`", OTHER_FAULTS);
    list("Named buyers: `at 3 s: …`", ACTS);
    list("The organiser: `at 3 s: …`", ORGANISER_ACTS);
    list(
        "Events: `when …: `, `2 s after …: `, `within 2 s after …: expect`. `ann's hold` is `the hold of ann`.",
        TRIGGERS,
    );
    list("Facts: `at 3 s: expect …`, `by 3 s: expect …`, `in the end: expect …`", FACTS);
    list("Facts of the whole sale: `in the end: expect …`", DEMANDS);
    list("Other accepted wordings", ALIASES);
    say!("Placeholders");
    PLACEHOLDERS.iter().for_each(|(blank, what)| say!("  {blank:<12} {what}"));
    let edges: Vec<&str> = EDGES.iter().map(|(_, name)| *name).collect();
    say!(
        "  {:<12} {}",
        "CRASH_POINT",
        edges.chunks(6).map(|some| some.join(", ")).collect::<Vec<_>>().join(&format!(",\n{:15}", ""))
    );
    say!("\nSettings, with their defaults in a scenario without `like`");
    for setting in SETTINGS {
        say!(
            "  {:<26} {}",
            format!("{} = {}", setting.name, if setting.plain.is_empty() { "…" } else { setting.plain }),
            setting.about
        );
    }
    ExitCode::SUCCESS
}
