//! The simulator's HTML report.

use crate::driver::Driver;
use crate::support::{PROGRAM, run_serially};
use crate::{DESKTOP, axe};
use std::path::Path;
use std::process::Command;

const SCENARIO: &str = "
at 0 s: ann buys 2 seats
at 1 s: the leader of g1 is cut off from all for 1 s
at 3 s: expect ann has no tickets";

#[test]
fn html_report_opens_at_the_failure_and_shows_histories() {
    let _turn = run_serially();
    let simulator = Path::new(PROGRAM).with_file_name("vestibule-sim");
    if !simulator.exists() {
        return vestibule_servers::skip_test("the simulator is not built; run `cargo build --bins`");
    }
    let Some(driver) = Driver::start() else { return };
    let folder = tempfile::tempdir().expect("a folder");
    std::fs::write(folder.path().join("it.txt"), SCENARIO).expect("the file can be written");
    let mut explain = Command::new(simulator);
    explain.args(["explain", "--scenario", "it.txt", "--html", "run.html"]).current_dir(folder.path());
    assert!(!explain.output().expect("the simulator runs").status.success(), "ann has tickets");

    let window = driver.window(DESKTOP.0, DESKTOP.1);
    window.open(&format!("file://{}", folder.path().join("run.html").display()));
    assert_eq!(window.wait_for("h1"), "Scenario it failed");
    assert!(window.wait_for("#story .broken").contains("`at 3 s: expect ann has no tickets` does not hold"));
    window.wait_for("#rows .broken");
    let rows = window.run("return document.querySelectorAll('#rows > *').length").as_u64();
    assert!(rows.is_some_and(|rows| rows < 40), "only visible rows are rendered: {rows:?}");
    axe::check(&window, "the page of a run");

    window.click("#story .broken .id:last-of-type");
    assert!(window.wait_for("#story h2").starts_with("History of Order(g1."));
    let story = window.run("return document.querySelector('#story').textContent");
    for words in ["SeatsHeld", "OrderPlaced", "provider", "OrderCompleted"] {
        assert!(story.as_str().is_some_and(|story| story.contains(words)), "{words}: {story}");
    }
}
