//! Ticket delivery end to end: the email on a real server, its PDF, and the code scanned from each page.

use crate::driver::Driver;
use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, eventually, files, http_request, run_serially};
use crate::{DESKTOP, HOLD_TIMER, PHONE, pay, sale_url, wait_for_tickets};
use aws_lc_rs::signature::{ED25519, UnparsedPublicKey};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use mail_parser::MessageParser;
use serde_json::Value;
use std::collections::BTreeSet;
use std::process::Command;
use vestibule_engine::{OrderId, ShowtimeId};
use vestibule_servers::{SmtpServer, find_program};

#[test]
fn emailed_tickets_scan_and_verify() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let Some(_) = find_program("pdftoppm", "run `apt-get install poppler-utils`") else { return };
    let Some(_) = find_program("zbarimg", "run `apt-get install zbar-tools`") else { return };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let Some(smtp) = runtime.block_on(SmtpServer::start()) else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let _relay = Relay::start(&cluster, &mail_table(smtp.port()));

    let laptop = driver.window(DESKTOP.0, DESKTOP.1);
    laptop.open(&sale_url(&cluster, &showtime));
    laptop.click("#best .row button.button");
    laptop.wait_for(HOLD_TIMER);
    laptop.click(".basket button[form=seats]");
    pay(&laptop, 2);
    let page = laptop.url();
    let order =
        page.split(['/', '?', '#']).find_map(|part| part.parse::<OrderId>().ok()).expect("the page of an order");
    drop(laptop);

    let received = eventually("the mail arrives", || smtp.mails().pop());
    assert_eq!(received.recipient, "buyer@example.org");
    let mail = MessageParser::default().parse(&received.raw).expect("a mail");
    assert!(mail.subject().is_some_and(|subject| subject.starts_with("Your tickets")), "{:?}", mail.subject());
    let attached = |end: &str| {
        let found = mail.attachments().find(|part| part.attachment_name().is_some_and(|name| name.ends_with(end)));
        found.unwrap_or_else(|| panic!("no {end} is attached")).decoded()
    };
    assert!(attached(".ics").starts_with(b"BEGIN:VCALENDAR"));

    let answer = http_request(cluster.http_address(), "GET /.well-known/pass-keys.json HTTP/1.1", "");
    let keys: Value = serde_json::from_str(answer.split_once("\r\n\r\n").expect("a body").1).expect("JSON");
    let showtime: ShowtimeId = showtime.parse().expect("an id");
    let mut seats = BTreeSet::new();
    for mut pass in scan(&attached(".pdf")).iter().map(|code| from_base45(code)) {
        assert!(is_signed(&pass, &keys), "{pass:?}");
        assert_eq!(pass[2..18], [showtime.0.to_be_bytes(), order.0.to_be_bytes()].concat());
        seats.insert(pass[18..22].to_vec());
        pass[21] ^= 1;
        assert!(!is_signed(&pass, &keys), "the signature is good for another seat");
    }
    assert_eq!(seats.len(), 2, "each seat has a page");

    // The link needs no cookie.
    let text = mail.body_text(0).expect("a text");
    let start = format!("{}/t/", cluster.urls()[0]);
    let link = text.split_whitespace().find(|word| word.starts_with(&start));
    let link = link.unwrap_or_else(|| panic!("no link in {text}"));
    let html = mail.body_html(0).expect("HTML").replace("&#x2f;", "/");
    assert!(html.contains(&format!("href=\"{link}\"")), "{html}");
    let phone = driver.window(PHONE.0, PHONE.1);
    phone.open(link);
    wait_for_tickets(&phone, 2);
    assert_eq!(smtp.mails().len(), 1);
}

/// Scans the code on each page from a low-resolution greyscale image.
fn scan(pdf: &[u8]) -> Vec<String> {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let printed = |command: &mut Command| {
        let output = command.current_dir(&directory).output().expect("the command runs");
        assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).expect("text").trim_end_matches('\n').to_owned()
    };
    std::fs::write(directory.path().join("tickets.pdf"), pdf).expect("a file");
    printed(Command::new("pdftoppm").args(["-r", "100", "-gray", "-png", "tickets.pdf", "page"]));
    let pages = files(directory.path()).into_iter().filter(|file| file.extension().is_some_and(|end| end == "png"));
    let options = ["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable"];
    pages.map(|page| printed(Command::new("zbarimg").args(options).arg(page))).collect()
}

fn from_base45(code: &str) -> Vec<u8> {
    const LETTERS: &str = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
    let digits: Vec<usize> = code.chars().map(|letter| LETTERS.find(letter).expect("base45")).collect();
    let pairs = digits.chunks(3).map(|three| three.iter().rfold(0, |value, digit| value * 45 + digit));
    pairs.flat_map(|pair| u16::try_from(pair).expect("two bytes").to_be_bytes()).collect()
}

/// Verifies a pass as `docs/api.md` specifies for door scanners.
fn is_signed(pass: &[u8], keys: &Value) -> bool {
    let number = pass[1].to_string();
    let key = keys["keys"]
        .as_array()
        .expect("a list")
        .iter()
        .find(|key| key["kid"] == *number)
        .expect("the signing key is published");
    let point = BASE64_URL_SAFE_NO_PAD.decode(key["x"].as_str().expect("a text")).expect("base64");
    UnparsedPublicKey::new(&ED25519, point).verify(&pass[..24], &pass[24..]).is_ok()
}
