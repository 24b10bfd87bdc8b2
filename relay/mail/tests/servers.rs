//! Sends to aiosmtpd and to a fake server with injected faults, and reads from Dovecot.
#![cfg(test)]

use futures::FutureExt;
use mail_parser::MessageParser;
use parking_lot::Mutex;
use std::time::Duration;
use tempfile::NamedTempFile;
use vestibule_mail::{Bounce, Inbox, Mail, MailError, Part, Smtp, SmtpSettings, Unsent};
use vestibule_servers::{FakeSmtp, ImapServer, Received, SmtpServer, Trouble};

const PLAIN: &str = "security = 'none'";

fn smtp(port: u16, more: &str) -> Smtp {
    let table = format!("host = '127.0.0.1'\nport = {port}\nfrom = 'tickets@venue.example'\n{more}");
    Smtp::new(&toml::from_str(&table).unwrap()).unwrap()
}

fn inbox(port: u16, password: &str, more: &str) -> Inbox {
    let table = format!("host = '127.0.0.1'\nport = {port}\nuser = 'bounces'\npassword = '{password}'\n{more}");
    Inbox::new(&toml::from_str(&table).unwrap()).unwrap()
}

fn mail(to: &str) -> Mail {
    Mail {
        id: "order.1".into(),
        tag: Some("o-1".into()),
        date_secs: 1_800_000_000,
        language: "de".into(),
        from_name: "Bühne am Fluss".into(),
        reply_to: Some("kasse@bühne.example".into()),
        to_name: Some("Ann \"Annie\" Lee".into()),
        to: to.into(),
        subject: "Ihre Karten für „Die Zauberflöte“ am Sonnabend, 魔笛 🎭".into(),
        text: format!("Grüße\n.\n{}", "long ".repeat(500).trim()),
        html: "<img src=\"cid:code.png\">".into(),
        inline: vec![Part { name: "code.png".into(), media_type: "image/png", bytes: (0..=255).collect() }],
        attachments: vec![Part { name: "Flöte 1.ics".into(), media_type: "text/calendar", bytes: b"a\rb\n".into() }],
    }
}

/// A certificate for loopback, its key, and a file that holds the certificate.
fn certificate() -> (String, String, NamedTempFile) {
    let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
    let file = NamedTempFile::new().unwrap();
    std::fs::write(&file, made.cert.pem()).unwrap();
    (made.cert.pem(), made.signing_key.serialize_pem(), file)
}

fn assert_safe_lines(raw: &[u8]) {
    for line in str::from_utf8(raw).unwrap().split("\r\n") {
        assert!(line.len() <= 998 && line.chars().all(|c| matches!(c, ' '..='~' | '\t')), "{line:?}");
    }
}

/// Returns the number of processed messages and the bounces passed to the callback.
async fn read(inbox: &Inbox, is_noted: bool) -> (usize, Vec<Bounce>) {
    let offered = Mutex::new(Vec::new());
    let note = |bounce| {
        offered.lock().push(bounce);
        async move { is_noted }
    };
    // `boxed` takes only a future that is `Send`.
    let count = inbox.read(note).boxed().await.unwrap();
    (count, offered.into_inner())
}

#[tokio::test]
#[ignore = "needs mail servers: just integration"]
async fn email_arrives_intact() {
    let Some(server) = SmtpServer::start().await else { return };
    let mail = mail("ann@bücher.example");
    smtp(server.port(), &format!("{PLAIN}\nbounces_to = 'back@venue.example'")).send(&mail).boxed().await.unwrap();
    smtp(server.port(), PLAIN).send(&mail).await.unwrap();

    let [got, untagged] = &server.mails()[..] else { panic!("two were sent") };
    assert_eq!((&*got.sender, &*got.recipient), ("back+o-1@venue.example", "ann@xn--bcher-kva.example"));
    assert_eq!(untagged.sender, "tickets@venue.example");
    assert_safe_lines(&got.raw);
    let message = MessageParser::default().parse(&got.raw).unwrap();
    assert_eq!(message.message_id(), Some("order.1@venue.example"));
    assert_eq!(message.date().unwrap().to_timestamp(), 1_800_000_000);
    assert_eq!(message.subject(), Some(&*mail.subject));
    assert_eq!(message.from().unwrap().first().unwrap().name(), Some(&*mail.from_name));
    assert_eq!(message.to().unwrap().first().unwrap().name(), mail.to_name.as_deref());
    assert_eq!(message.reply_to().unwrap().first().unwrap().address(), Some("kasse@xn--bhne-0ra.example"));
    assert_eq!(message.headers().get("Auto-Submitted").unwrap().raw_value().trim_ascii(), b"auto-generated");
    assert_eq!(message.body_text(0).unwrap().replace("\r\n", "\n"), mail.text);
    assert_eq!(message.body_html(0).unwrap(), "<img src=\"cid:code.png.order.1@venue.example\">");
    let [picture, file] = message.attachments().collect::<Vec<_>>()[..] else { panic!("two parts were sent") };
    assert_eq!(
        (picture.content_id(), &*picture.decoded()),
        (Some("code.png.order.1@venue.example"), &*mail.inline[0].bytes)
    );
    assert_eq!((file.attachment_name(), &*file.decoded()), (Some("Flöte 1.ics"), &*mail.attachments[0].bytes));
}

#[tokio::test]
#[ignore = "needs mail servers: just integration"]
async fn user_input_cannot_inject_headers_or_recipients() {
    let Some(server) = SmtpServer::start().await else { return };
    let smtp = smtp(server.port(), PLAIN);
    let long = ["\"".repeat(3000), "🎭".repeat(3000)];
    let short = ["a\r\nBcc: b@mail.example", "é\" <b@mail.example>, \"", "=?utf-8?Q?=0D=0A?=", "a\r.\r\0\r\n\n\\", ""];
    for text in long.iter().map(String::as_str).chain(short) {
        let mut mail = mail("ann@mail.example");
        for field in [&mut mail.subject, &mut mail.from_name, &mut mail.text, &mut mail.attachments[0].name] {
            *field = text.to_owned();
        }
        mail.to_name = Some(text.to_owned());
        mail.reply_to = Some(text.to_owned());
        smtp.send(&mail).await.unwrap();

        let got = server.mails().pop().unwrap();
        assert_safe_lines(&got.raw);
        let message = MessageParser::default().parse(&got.raw).unwrap();
        assert_eq!(message.headers().len(), 10, "{text:?}");
        assert!(!message.subject().unwrap_or_default().contains(char::is_control));
        let recipients: Vec<_> = message.to().unwrap().mailboxes().map(|to| to.address()).collect();
        assert_eq!(recipients, [Some("ann@mail.example")], "{text:?}");

        let refused = smtp.send(&Mail { id: text.to_owned(), ..mail.clone() }).await;
        assert!(matches!(refused, Err(Unsent::Refused(_))), "{text:?}");
        let bounced = smtp.send(&Mail { to: text.to_owned(), ..mail }).await;
        assert!(matches!(bounced, Err(Unsent::Bounced(_))), "{text:?}");
    }
}

#[tokio::test]
#[ignore = "needs mail servers: just integration"]
async fn smtp_rejections_are_classified() {
    let Some(server) = SmtpServer::start().await else { return };
    let smtp = smtp(server.port(), PLAIN);
    let unsent = async |to| smtp.send(&mail(to)).await.unwrap_err();
    assert_eq!(unsent("nobody@mail.example").await, Unsent::Bounced("550 5.1.1 No such user".into()));
    assert_eq!(unsent("busy@mail.example").await, Unsent::Later("450 4.2.0 Try again later".into()));
    assert_eq!(unsent("foreign@mail.example").await, Unsent::Later("550 5.7.1 Relaying denied".into()));
    assert_eq!(unsent("picky@mail.example").await, Unsent::Refused("554 5.6.0 Content refused".into()));
    assert!(matches!(unsent("jörg@mail.example").await, Unsent::Bounced(why) if why.contains("SMTPUTF8")));
    assert_eq!(server.mails(), []);
}

#[tokio::test]
#[ignore = "needs mail servers: just integration"]
async fn tls_needs_a_trusted_server_and_the_right_password() {
    let (certificate, key, file) = certificate();
    let Some(server) = SmtpServer::start_secured(&certificate, &key).await else { return };
    let mail = mail("jörg@mail.example");
    let trust = format!("ca_file = {:?}", file.path());
    for (port, security) in [(server.port(), "starttls"), (server.tls_port(), "tls")] {
        let send = async |password: &str, trust: &str| {
            let more = format!("security = '{security}'\nuser = '{}'\npassword = '{password}'\n{trust}", server.user());
            smtp(port, &more).send(&mail).await
        };
        assert_eq!(send(server.password(), &trust).await, Ok(()));
        assert!(matches!(send("wrong", &trust).await, Err(Unsent::Later(why)) if why.contains("535")));
        assert!(matches!(send(server.password(), "").await, Err(Unsent::Later(why)) if why.contains("certificate")));
    }
    assert_eq!(server.mails().iter().map(|got| &got.recipient).collect::<Vec<_>>(), [&mail.to; 2]);

    let plain = FakeSmtp::start().await;
    assert_eq!(
        smtp(plain.port(), "").send(&mail).await,
        Err(Unsent::Later("the server does not offer STARTTLS".into()))
    );
}

#[test]
fn settings_are_checked_before_anything_is_sent() {
    let parse =
        |more: &str| toml::from_str::<SmtpSettings>(&format!("host = 'mx.example'\nfrom = 'a@b.example'\n{more}"));
    assert!(parse("pasword = 'x'").is_err());
    assert_eq!(Smtp::new(&parse(PLAIN).unwrap()).unwrap().connections(), 4);
    for (more, wrong) in [
        ("security = 'none'\nuser = 'a'\npassword = 'secret'", "security"),
        ("password = 'secret'", "user"),
        ("connections = 65", "connections"),
        ("hello = 'a b'", "hello"),
        ("bounces_to = 'Back <back@b.example>'", "bounces_to"),
    ] {
        let settings = parse(more).unwrap();
        assert!(!format!("{settings:?}").contains("secret"));
        assert!(matches!(Smtp::new(&settings), Err(MailError::Setting { key, .. }) if key == wrong), "{more}");
    }
}

#[tokio::test]
async fn server_failures_are_retryable() {
    let server = FakeSmtp::start().await;
    let smtp = smtp(server.port(), PLAIN);
    let mail = mail("ann@mail.example");
    for trouble in [Trouble::Killed, Trouble::Full, Trouble::Wrong, Trouble::Wrong, Trouble::Wrong] {
        smtp.send(&mail).await.unwrap();
        server.trouble(Some(trouble));
        assert!(matches!(smtp.send(&mail).await, Err(Unsent::Later(_))), "{trouble:?}");
        server.trouble(None);
    }
    assert_eq!(server.mails().len(), 5);
    assert_eq!(server.mails()[0].message_id, "order.1@venue.example");

    server.trouble(Some(Trouble::Slow));
    tokio::time::pause();
    assert_eq!(smtp.send(&mail).await, Err(Unsent::Later("the server did not answer in time".into())));
}

#[tokio::test]
async fn reply_to_the_message_may_take_minutes() {
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let smtp = smtp(listener.local_addr().unwrap().port(), PLAIN);
    let mail = mail("ann@mail.example");
    let server = async {
        let mut lines = BufReader::new(listener.accept().await.unwrap().0).lines();
        for reply in ["220 Hello", "250 EHLO", "250 MAIL", "250 RCPT", "354 DATA"] {
            lines.get_mut().write_all(format!("{reply}\r\n").as_bytes()).await.unwrap();
            lines.next_line().await.unwrap();
        }
        while lines.next_line().await.unwrap().unwrap() != "." {}
        tokio::time::pause();
        tokio::time::sleep(Duration::from_secs(9 * 60)).await;
        tokio::time::resume();
        lines.get_mut().write_all(b"250 OK\r\n").await.unwrap();
    };
    assert_eq!(tokio::join!(smtp.send(&mail), server).0, Ok(()));
}

#[tokio::test]
async fn closed_idle_connection_is_replaced() {
    let server = FakeSmtp::start().await;
    let smtp = smtp(server.port(), PLAIN);
    let mail = mail("ann@mail.example");
    smtp.send(&mail).await.unwrap();
    assert!(server.is_connected());
    server.trouble(Some(Trouble::Killed));
    let cut = async {
        while server.is_connected() {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(Duration::from_secs(10), cut).await.expect("the connection is cut");
    server.trouble(None);
    smtp.send(&mail).await.unwrap();
    assert_eq!(server.mails().len(), 2);
}

#[tokio::test]
async fn reply_to_cancelled_send_is_not_reused() {
    let server = FakeSmtp::start().await;
    let smtp = smtp(server.port(), PLAIN);
    let first = mail("ann@mail.example");
    smtp.send(&first).await.unwrap();
    server.trouble(Some(Trouble::Slow));
    tokio::time::timeout(Duration::from_millis(50), smtp.send(&first)).await.unwrap_err();
    server.trouble(None);
    assert!(matches!(smtp.send(&mail("nobody@mail.example")).await, Err(Unsent::Bounced(_))));
    assert_eq!(server.mails().len(), 1);
}

#[tokio::test]
#[ignore = "needs mail servers: just integration"]
async fn bounce_is_retried_until_recorded_and_other_email_stays_unread() {
    let (Some(sent), Some(server)) = (SmtpServer::start().await, ImapServer::start().await) else { return };
    let mut mail = mail("ann@mail.example");
    mail.attachments[0].bytes = vec![7; 300_000];
    smtp(sent.port(), PLAIN).send(&mail).await.unwrap();
    server.deliver(&sent.mails()[0].bounce());
    for _ in 0..205 {
        server.deliver(b"From: bob@mail.example\r\nSubject: A question\r\n\r\nIs there a lift?\r\n");
    }
    let bounce =
        Bounce { tag: "o-1".into(), address: Some("ann@mail.example".into()), why: "550 5.1.1 User unknown".into() };

    let first = inbox(server.port(), server.password(), PLAIN);
    assert_eq!(read(&first, false).await, (199, vec![bounce.clone()]));
    assert_eq!(read(&first, false).await, (6, vec![]));
    assert_eq!(server.unseen(), 206);
    assert_eq!(read(&first, true).await, (1, vec![bounce]));
    assert_eq!(read(&first, true).await, (0, vec![]));
    assert_eq!(read(&inbox(server.port(), server.password(), PLAIN), true).await, (0, vec![]));
    assert_eq!(server.unseen(), 205);
}

#[tokio::test]
#[ignore = "needs mail servers: just integration"]
async fn the_mailbox_is_read_over_tls() {
    let (certificate, key, file) = certificate();
    let Some(server) = ImapServer::start_secured(&certificate, &key).await else { return };
    let trust = format!("ca_file = {:?}", file.path());
    let got = Received { sender: "back+o-2@venue.example".into(), recipient: "ann@mail.example".into(), raw: vec![] };
    for (port, security) in [(server.port(), "security = 'starttls'"), (server.tls_port(), "security = 'tls'")] {
        server.deliver(&got.bounce());
        inbox(port, server.password(), security).read(|_| async { true }).await.unwrap_err();
        assert_eq!(read(&inbox(port, server.password(), &format!("{security}\n{trust}")), true).await.1[0].tag, "o-2");
    }
    let refused = inbox(server.port(), "wrong", &trust).read(|_| async { true }).await;
    assert_eq!(refused, Err(MailError::Unreadable("the server refused the user and password".into())));
}
