//! Checks the accessibility of pages with axe-core.

use crate::driver::Window;
use std::sync::OnceLock;

/// Loads axe-core from the path in `VESTIBULE_AXE`. If the script is unavailable, the check is skipped with a message.
fn script() -> Option<&'static str> {
    static SCRIPT: OnceLock<String> = OnceLock::new();
    let Ok(path) = std::env::var("VESTIBULE_AXE") else {
        vestibule_servers::skip_test("only its accessibility check, because VESTIBULE_AXE does not name axe.min.js");
        return None;
    };
    Some(SCRIPT.get_or_init(|| std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))))
}

/// Asserts that axe finds no violations on the current page, in both themes.
#[track_caller]
pub(crate) fn check(window: &Window<'_>, page: &str) {
    let Some(script) = script() else { return };
    let rules = "['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']";
    window.run(&format!("{script}\nwindow.axe = axe;"));
    for theme in ["dark", "light"] {
        window.command(
            "Emulation.setEmulatedMedia",
            &serde_json::json!({"features": [{"name": "prefers-color-scheme", "value": theme}]}),
        );
        window.run("for (const it of document.getAnimations()) if (it instanceof CSSTransition) it.finish();");
        let found = window.run_async(&format!(
        "const done = arguments[arguments.length - 1];
         window.axe.run(document, {{ runOnly: {rules} }}).then(
           (result) => done(result.violations.map((found) => found.id + ': ' + found.nodes.map((node) => node.html).join(' '))),
           (error) => done([String(error)]),
         );"
    ));
        assert_eq!(found, serde_json::json!([]), "on the {theme} page {page}");
    }
}
