//! The reference of problem codes.

use super::{Page, code_list};
use vestibule_api::Code;
use vestibule_api::openapi::GENERAL;

#[test]
fn page_is_current() {
    let mut page = Page::new("Error codes");
    page.text(
        "The [API](../api.md) returns errors as `application/problem+json` (RFC 9457). Programs should match on \
         `code`, because `detail` is written for people. Codes may be added but are never renamed.",
    );
    page.text(&format!("Any operation can return these codes: {}.", code_list(GENERAL)));
    let mut codes = Code::ALL.to_vec();
    codes.sort_by_key(|code| (code.status(), code.as_str()));
    let row = |code: Code| [code.status().to_string(), format!("`{code}`"), code.meaning().to_owned()];
    page.table(["Status", "Code", "Meaning"], codes.into_iter().map(row));
    page.check("errors.md");
}
