//! Checks with poppler and zbar that tickets can be read, printed and scanned.
//!
//! To inspect the documents, set `KEEP_PAPER` to an output directory.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::process::Command;

use vestibule_documents::{DocumentError, Ticket, TicketDocument, code_png, pdf};

#[test]
fn pdf_is_small_tagged_and_deterministic() {
    let file = print("usual", &sample_document());
    assert!(file.len() < 60_000, "{} bytes", file.len());
    assert_eq!(file, pdf(&sample_document(), &Default::default()).unwrap());
    assert!(String::from_utf8_lossy(&file).contains("pdfuaid:part"));
    assert!(String::from_utf8_lossy(&file).contains("/Alt(Entry code)"));
}

#[test]
#[ignore = "needs poppler: just integration"]
fn a_pdf_reader_finds_title_pages_and_tags() {
    let file = pdf(&sample_document(), &Default::default()).unwrap();
    let Some(info) = text(&file, "pdfinfo", &["FILE"]) else { return };
    for expected in ["Title: Your tickets", "Tagged: yes", "Pages: 2", "595 x 792"] {
        assert!(info.contains(expected), "{expected} is not in {info}");
    }
    let tags = text(&file, "pdfinfo", &["-struct-text", "FILE"]).unwrap();
    for expected in ["H1", "The Tempest", "H2", "Stalls, row H, seat 7", "Figure"] {
        assert!(tags.contains(expected), "{expected} is not in {tags}");
    }
}

#[test]
#[ignore = "needs poppler and zbar: just integration"]
fn names_can_be_extracted_as_text() {
    let names = [
        "Zoë Þórsdóttir",
        "Nguyễn Thị Hằng",
        "Νίκος Παππάς",
        "Юлия Щербак",
        "محمد حسن",
        "שרה כהן",
        "李小龍",
        "\u{e000}",
    ];
    let mut sheets =
        TicketDocument {
            colour: [0x7a, 0x10, 0x30], show: "שלום (Shalom) 2027: 暴風雨".into(), ..sample_document()
        };
    sheets.tickets[0].facts = names.map(|name| ("Name".to_owned(), name.to_owned())).into();
    let others = ["प्रिया शर्मा", "สมชาย ใจดี", "عائشہ چوہدری", "김민준", "عَبْدُ السَّلَام (Abdul) 12", "Zoë 李"];
    sheets.tickets[1].facts = others.map(|name| ("Name".to_owned(), name.to_owned())).into();
    let Some(found) = text(&print("names", &sheets), "pdftotext", &["FILE", "-"]) else { return };
    for name in names {
        assert!(found.contains(name), "{name} is not in {found}");
    }
}

#[test]
#[ignore = "needs poppler and zbar: just integration"]
fn a_poor_print_scans() {
    let file = pdf(&sample_document(), &Default::default()).unwrap();
    let Some(mut page) = Picture::of(&file, 75) else { return };
    let mut random = Random(1);
    for (at, pixel) in page.pixels.iter_mut().enumerate() {
        let is_streak = (at / page.width) % 47 == 0;
        let ink = if is_streak { 255 } else { *pixel };
        let ink = if random.below(200) == 0 { 255 - ink } else { ink };
        *pixel = 110 + ink / 3 + random.below(10) as u8;
    }
    let header = format!("P5\n{} {}\n255\n", page.width, page.pixels.len() / page.width);
    assert_scans(&[header.as_bytes(), &page.pixels].concat(), &code(7));
}

#[test]
#[ignore = "needs poppler and zbar: just integration"]
fn qr_png_is_small_and_scans() {
    let file = code_png(&code(7)).unwrap();
    assert!(file.len() < 1_500, "{} bytes", file.len());
    assert_eq!(file[16..25], [0, 0, 1, 232, 0, 0, 1, 232, 1], "488 by 488 pixels of one bit");
    assert_scans(&file, &code(7));
}

#[test]
#[ignore = "needs poppler and zbar: just integration"]
fn oversized_text_does_not_overlap_code_or_margins() {
    let Some(plain) = Picture::of(&pdf(&sample_document(), &Default::default()).unwrap(), 72) else { return };
    for (name, word) in [("long", "Wolfgang Amadeus "), ("wide", "W"), ("arabic", "محمد حسن ")] {
        let long: String = word.chars().cycle().take(200).collect();
        let mut sheets = filled_with(&long, 12);
        sheets.notes = vec![long.repeat(50); 3];
        let file = print(name, &sheets);
        let page = Picture::of(&file, 72).unwrap();
        for (at, (pixel, expected)) in page.pixels.iter().zip(&plain.pixels).enumerate() {
            let x = at % page.width;
            let y = at / page.width;
            let is_margin = !(34..562).contains(&x) || !(34..758).contains(&y);
            let is_code = x > 335 && y < 260;
            assert!(pixel == expected || !(is_margin || is_code), "{name} drew at {x}, {y}");
        }
        assert!(text(&file, "pdftotext", &["FILE", "-"]).unwrap().contains('…'));
    }
}

#[test]
#[ignore = "needs poppler and zbar: just integration"]
fn name_and_title_of_200_characters_are_not_truncated() {
    let mut sheets = TicketDocument { show: "Q".repeat(200), notes: Vec::new(), ..sample_document() };
    sheets.tickets.truncate(1);
    sheets.tickets[0].facts[0].1 = "W".repeat(200);
    let Some(found) = text(&print("whole", &sheets), "pdftotext", &["FILE", "-"]) else { return };
    assert_eq!((found.matches('Q').count(), found.matches('W').count()), (200, 200));
}

#[test]
fn unusual_text_never_causes_an_error() {
    let piled = format!("a{}", "\u{301}".repeat(500));
    let invisible =
        ["", " ", "\u{a0}", "\0\r\n\t\u{7f}\u{85}", "\u{feff}", "\u{fffe}\u{ffff}", "\u{200d}", "\u{202e}\u{2067}"];
    let odd =
        ["\u{301}", " \u{94d}", "\u{e000}\u{10ffff}", "👩‍👩‍👧 🇮🇪 ❤️", "\u{202e}abc", "<a>&)\\", "\u{378}", "﷽", &piled];
    for awkward in invisible.into_iter().chain(odd) {
        let sheets = TicketDocument { made_at_millis: u64::MAX, ..filled_with(awkward, 1) };
        assert_eq!(pdf(&sheets, &Default::default()).err(), None, "{awkward:?}");
    }
}

#[test]
fn any_mix_of_characters_prints() {
    let mut random = Random(2);
    for _ in 0..8 {
        let mix: String = (0..60).filter_map(|_| char::from_u32(random.below(0x3100))).collect();
        assert_eq!(pdf(&filled_with(&mix, 1), &Default::default()).err(), None, "{mix:?}");
    }
}

#[test]
fn tickets_and_codes_are_bounded() {
    for count in [0, 1_001] {
        assert_eq!(
            pdf(&TicketDocument { tickets: vec![ticket(7); count], ..sample_document() }, &Default::default()),
            Err(DocumentError::TicketCount(count))
        );
    }
    for len in [0, 257] {
        let code = "A".repeat(len);
        assert_eq!(code_png(&code), Err(DocumentError::CodeLength(len)));
        assert_eq!(
            pdf(
                &TicketDocument { tickets: vec![Ticket { code, ..ticket(7) }], ..sample_document() },
                &Default::default()
            ),
            Err(DocumentError::CodeLength(len))
        );
    }
    assert!(code_png("A").is_ok() && code_png(&"é".repeat(128)).is_ok());
}

fn sample_document() -> TicketDocument {
    TicketDocument {
        language: "en".into(),
        title: "Your tickets".into(),
        organiser: "Theatre Royal".into(),
        colour: [0xff, 0xc7, 0x2c],
        show: "The Tempest".into(),
        when: "Sat 13 March 2027, 19:30".into(),
        lines: vec!["Doors and bar open at 18:30".into(), "Theatre Royal".into(), "Harbour Street 4, Cork".into()],
        tickets: vec![ticket(7), ticket(8)],
        notes: vec![
            "Show this code at the door, on paper or on your phone. It lets one person in, once.".into(),
            "Questions? Write to box-office@example.org.".into(),
        ],
        made_at_millis: 1_798_761_600_000,
    }
}

fn ticket(seat: u32) -> Ticket {
    let facts = [("Name", "Ann Byrne"), ("Price", "€45"), ("Order", "1-0001")];
    Ticket {
        count: format!("Ticket {} of 2", seat - 6),
        place: format!("Stalls, row H, seat {seat}"),
        facts: facts.map(|(label, value)| (label.into(), value.into())).into(),
        code: code(seat),
        code_text: "Entry code".into(),
    }
}

/// One ticket with `text` in every field and `count` items in every list.
fn filled_with(text: &str, count: usize) -> TicketDocument {
    let text = || text.to_owned();
    let ticket =
        Ticket { count: text(), place: text(), facts: vec![(text(), text()); count], code: code(7), code_text: text() };
    TicketDocument {
        language: text(),
        title: text(),
        organiser: text(),
        show: text(),
        when: text(),
        lines: vec![text(); count],
        tickets: vec![ticket],
        notes: vec![text(); count],
        ..sample_document()
    }
}

fn code(seed: u32) -> String {
    let mut random = Random(seed.into());
    (0..132).map(|_| char::from(b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:"[random.below(45) as usize])).collect()
}

fn print(name: &str, sheets: &TicketDocument) -> Vec<u8> {
    let file = pdf(sheets, &Default::default()).unwrap();
    if let Some(directory) = std::env::var_os("KEEP_PAPER") {
        std::fs::write(std::path::Path::new(&directory).join(format!("{name}.pdf")), &file).unwrap();
    }
    file
}

fn assert_scans(picture: &[u8], code: &str) {
    if let Some(found) =
        run(picture, "zbarimg", &["--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", "FILE"])
    {
        assert_eq!(String::from_utf8_lossy(&found), format!("{code}\n"));
    }
}

/// Returns the program's output with whitespace normalised.
fn text(file: &[u8], program: &str, arguments: &[&str]) -> Option<String> {
    Some(String::from_utf8_lossy(&run(file, program, arguments)?).split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Runs a program with the file in place of the argument `FILE`. `None` if the program is not installed.
fn run(file: &[u8], program: &str, arguments: &[&str]) -> Option<Vec<u8>> {
    let path = tempfile::NamedTempFile::new().unwrap().into_temp_path();
    std::fs::write(&path, file).unwrap();
    let arguments =
        arguments.iter().map(|&argument| if argument == "FILE" { path.as_os_str() } else { argument.as_ref() });
    let Ok(output) = Command::new(program).args(arguments).output() else {
        vestibule_servers::skip_test(format!("{program} is not installed"));
        return None;
    };
    assert!(output.status.success(), "{program}: {}", String::from_utf8_lossy(&output.stderr));
    Some(output.stdout)
}

/// The first page in shades of grey.
struct Picture {
    width: usize,
    pixels: Vec<u8>,
}

impl Picture {
    fn of(file: &[u8], dots_per_inch: u32) -> Option<Self> {
        let picture = run(file, "pdftoppm", &["-gray", "-l", "1", "-r", &dots_per_inch.to_string(), "FILE"])?;
        let parts: Vec<_> = picture.splitn(5, u8::is_ascii_whitespace).collect();
        Some(Self { width: String::from_utf8_lossy(parts[1]).parse().unwrap(), pixels: parts[4].to_vec() })
    }
}

struct Random(u64);

impl Random {
    fn below(&mut self, bound: u32) -> u32 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as u32 % bound
    }
}
