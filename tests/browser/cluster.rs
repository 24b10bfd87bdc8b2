//! An operator monitors the nodes, drains one and reactivates it, using only the keyboard.

use crate::driver::Driver;
use crate::driver::ENTER;
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, axe, focus_and_press, sign_in};
use serde_json::json;

#[test]
fn cluster_page_is_keyboard_operable() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let mut cluster = Cluster::start(4, 1);
    let window = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&window, &cluster, &["--admin"]);
    let drain = "button[name=drain][value='4']";
    window.wait_for(drain);
    axe::check(&window, "cluster");
    window.screenshot("cluster-desktop");

    // The statistics refresh without moving the focus.
    window.run(&format!("document.querySelector(\"{drain}\").focus()"));
    let first = window.text("[data-live=at]");
    eventually("the page refreshes its figures", || (window.text("[data-live=at]") != first).then_some(()));
    assert_eq!(window.run(&format!("return document.activeElement.matches(\"{drain}\")")), json!(true));
    window.send_keys([ENTER]);
    window.wait_for(".toast");
    axe::check(&window, "cluster with a node that is drained");
    focus_and_press(&window, ".toast button", ENTER);
    window.wait_for(drain);

    // A dead node is reported without a reload.
    cluster.kill_node(2);
    eventually("the page reports the dead node", || {
        let troubles = window.text("[data-live=troubles]")?;
        troubles.contains("Node 2 cannot be reached; every group still has a majority").then_some(())
    });
    axe::check(&window, "cluster with a dead node");
    window.screenshot("cluster-dead-node-desktop");
}
