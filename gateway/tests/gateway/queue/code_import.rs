//! The import of an organiser's own access codes, and other long input.

use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, Page, signed_in};
use crate::support::shop::ORGANISATION;
use serde_json::{Value, json};

struct Sale {
    world: World,
    path: String,
}

impl Sale {
    async fn new() -> Self {
        let world = World::new().with_public_url(ORIGIN);
        let path = format!("/showtimes/{}", world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await);
        Self { world, path }
    }

    /// Sends the multipart form of the page. Each part has its name, which may be followed by a file name.
    async fn send(&self, parts: &[(&str, &[u8])]) -> Page {
        let mut body = Vec::new();
        for (name, content) in parts {
            body.extend(format!("--x\r\nContent-Disposition: form-data; name={name}\r\n\r\n").bytes());
            body.extend(*content);
            body.extend(b"\r\n");
        }
        body.extend(b"--x--");
        let call = self.world.plain("POST", &self.form()).token(&self.world.organizer().await);
        let answer = call.header("content-type", "multipart/form-data; boundary=x").body(body).send().await;
        let html = String::from_utf8(answer.body.to_vec()).unwrap();
        Page { status: answer.status.as_u16(), html, headers: answer.headers }
    }

    fn form(&self) -> String {
        format!("/organiser{}/entry", self.path)
    }

    async fn paste(&self, text: &str) -> Page {
        self.send(&[("key", b"1"), ("do", b"add"), ("codes", text.as_bytes())]).await
    }

    async fn upload(&self, file: &[u8]) -> Page {
        self.send(&[("key", b"1"), ("do", b"add"), ("file; filename=\"codes\"", file)]).await
    }

    async fn confirm(&self, page: &Page) -> Page {
        let fields = page.form(&self.form());
        self.send(&Vec::from_iter(fields.iter().map(|(name, value)| (name.as_str(), value.as_bytes())))).await
    }

    async fn total(&self) -> Value {
        let call = format!("GET {}/invitation-codes", self.path);
        self.world.ok(&self.world.organizer().await, &call, Value::Null).await["total"].clone()
    }

    async fn staff(&self) -> Browser<'_> {
        signed_in(&self.world, ORGANISATION).await
    }
}

#[tokio::test(start_paused = true)]
async fn codes_are_shown_and_not_stored_before_the_confirmation() {
    let sale = Sale::new().await;
    let page = sale.paste("FAN7K2M9XQ\r\nFAN4H8Q3ZT").await;
    assert!(page.contains("Import 2 access codes?") && page.contains("<bdi>FAN4H8Q3ZT</bdi>"), "{}", page.html);
    assert_eq!(sale.total().await, 0);
}

#[tokio::test(start_paused = true)]
async fn ten_thousand_pasted_rows_are_imported_whole() {
    let sale = Sale::new().await;
    let rows: String = (0..10_000).map(|at| format!("FAN{at:05}K2M9\tguest{at}@example.org\r\n")).collect();
    let done = sale.confirm(&sale.paste(&format!("Code\tEmail\r\n{rows}")).await).await;
    assert_eq!(sale.total().await, 10_000);
    let location = done.headers["location"].to_str().unwrap();
    assert!(sale.staff().await.open(location).await.contains("imported 10,000 codes"));
}

#[tokio::test(start_paused = true)]
async fn code_from_a_workbook_admits_a_buyer() {
    let sale = Sale::new().await;
    let world = &sale.world;
    let mut workbook = rust_xlsxwriter::Workbook::new();
    let sheet = workbook.add_worksheet();
    sheet.write_row(0, 0, ["Name", "Code"]).unwrap();
    sheet.write(1, 0, "Ann Example").unwrap().write(1, 1, 123_456_789_012.0).unwrap();
    workbook.add_worksheet().set_name("Notes").unwrap().write(0, 0, "Sent in January").unwrap();
    let page = sale.upload(&workbook.save_to_buffer().unwrap()).await;
    assert!(page.contains("only one sheet"), "{}", page.html);
    sale.confirm(&page).await;

    let entry = format!("{}/entry", sale.path);
    world.ok(&world.organizer().await, &format!("PATCH {entry}"), json!({"admits": "invited"})).await;
    let answer = world.api(&world.guest().await, &format!("POST {entry}"), json!({"code": "123456789012"})).await;
    assert_eq!(answer.status, 204);
}

/// Four codes in number formats. A filter hides the second, and the third is struck out.
fn filtered_workbook() -> Vec<u8> {
    let mut workbook = rust_xlsxwriter::Workbook::new();
    let sheet = workbook.add_worksheet();
    let zeros = rust_xlsxwriter::Format::new().set_num_format("0000000000");
    sheet.write_row(0, 0, ["Code", "Note"]).unwrap();
    sheet.write_with_format(1, 0, 123_456_781, &zeros).unwrap();
    sheet.write_with_format(2, 0, 123_456_782, &zeros).unwrap();
    sheet.write_with_format(3, 0, 123_456_783, &zeros.set_font_strikethrough()).unwrap();
    sheet.write_with_format(4, 0, 1_234_567_840, &rust_xlsxwriter::Format::new().set_num_format("#,##0")).unwrap();
    sheet.set_row_hidden(2).unwrap().set_column_hidden(1).unwrap();
    workbook.add_worksheet().set_name("Old").unwrap().set_hidden(true).write(0, 0, "FAN7K2M9XQ").unwrap();
    workbook.save_to_buffer().unwrap()
}

#[tokio::test(start_paused = true)]
async fn workbook_is_imported_as_its_sheet_shows_it() {
    let sale = Sale::new().await;
    let page = sale.upload(&filtered_workbook()).await;
    for text in ["<bdi>0123456781</bdi>", "is hidden or filtered out", "hidden columns", "hidden sheets", "struck out"]
    {
        assert!(page.contains(text), "{text}: {}", page.html);
    }
    assert!(page.contains("another format") && page.contains("All lines") && !page.contains("123456782"));
    sale.confirm(&page).await;
    assert_eq!(sale.total().await, 3);
}

#[tokio::test(start_paused = true)]
async fn api_previews_a_list_and_accounts_for_its_lines() {
    let sale = Sale::new().await;
    let token = sale.world.organizer().await;
    let path = format!("{}/invitation-codes/preview", sale.path);
    let preview = sale.world.post(&path).token(&token).body(filtered_workbook()).send().await.json();
    let skipped =
        [json!({"reason": "header", "count": 1, "first": [1]}), json!({"reason": "hidden", "count": 1, "first": [3]})];
    let wanted = json!({
        "codes": ["0123456781", "0123456783", "1234567840"],
        "lines": {"total": 5, "read": 3, "skipped": skipped, "refused": {"count": 0, "first": []}},
        "unusualLine": null, "lacksDigits": false,
        "reformatted": {"count": 1, "first": [5]}, "struckOut": {"count": 1, "first": [4]},
        "unreadSheets": [], "hiddenSheets": ["Old"], "hiddenColumns": ["B"],
    });
    assert_eq!(preview, wanted);
    assert_eq!(sale.total().await, 0);
}

#[tokio::test(start_paused = true)]
async fn open_quotation_mark_refuses_the_list() {
    let sale = Sale::new().await;
    let list = "Code,Name\nFAN7K2M901,Ann\nFAN7K2M902,\"Bob\nFAN7K2M903,Cem\n";
    let page = sale.upload(list.as_bytes()).await;
    assert!(page.status == 422 && page.contains("Line 3:") && page.contains("A quotation mark"), "{}", page.html);

    let call = sale.world.post(&format!("{}/invitation-codes/preview", sale.path)).token(&sale.world.organizer().await);
    let problem = call.body(list.to_owned()).send().await.expect_problem(422, "out_of_bounds");
    assert_eq!([&problem["line"], &problem["text"]], [&json!(3), &json!("FAN7K2M902,\"Bob")]);
    assert!(problem["detail"].as_str().unwrap().contains("line 3: A quotation mark"), "{problem}");
}

#[tokio::test(start_paused = true)]
async fn refusal_names_the_line_the_column_and_its_text() {
    let sale = Sale::new().await;
    let page = sale.upload(b"\n104233;Ann Example").await;
    assert_eq!(page.status, 422);
    assert!(page.contains("Line 2, column 2:") && page.contains("<bdi>Ann Example</bdi>"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn form_above_the_size_limit_is_refused_for_its_size() {
    let sale = Sale::new().await;
    let mut staff = sale.staff().await;
    let page = staff.send("POST", &sale.form(), format!("key=1&do=add&codes={}", "A".repeat(300_000))).await;
    assert!(page.status == 413 && page.contains("too much to send at once"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn refused_queue_message_is_shown_again() {
    let sale = Sale::new().await;
    let mut staff = sale.staff().await;
    let console = format!("/organiser{}", sale.path);
    staff.open(&console).await;
    let message = "a".repeat(501);
    let page = staff.submit(&format!("{console}/message"), &[("text", &message)]).await;
    assert!(page.contains("This is too long") && page.contains(&message), "{}", page.html);
}
