//! Serves a fake of Stripe or Mollie on this machine, and prints the settings file for it. It moves no money.
//!
//! ```text
//! cargo run -p vestibule-fakes --example fake -- stripe > payments.toml
//! ```

use axum::Router;
use axum::extract::{Path, State};
use axum::response::{Html, IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use bytes::Bytes;
use http::{HeaderMap, Method, StatusCode, Uri};
use std::error::Error;
use std::net::{IpAddr, Ipv4Addr};
use std::process::ExitCode;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use vestibule_fakes::{Fake, Sent, Service};
use vestibule_outbound::{Address, Outbound};
use vestibule_payments::Transport;

const USAGE: &str = "usage: fake stripe|mollie [--port 12111] [--notices URL]";
const STRIPE_WEBHOOK_URL: &str = "http://127.0.0.1:8080/api/v1/webhooks/payments/stripe";
/// How long the bank takes after "pay later".
const SETTLES_AFTER: Duration = Duration::from_secs(15);
/// The delay before each webhook attempt, in seconds.
const PAUSES_SECS: [u64; 9] = [0, 1, 2, 5, 10, 30, 60, 300, 900];

#[derive(Clone)]
struct ServerState {
    fake: Fake,
    service: Service,
    base: String,
    /// The webhook URL. Defaults to the URL given with each payment.
    webhook_url: Option<String>,
}

#[tokio::main]
async fn main() -> ExitCode {
    let Err(error) = serve().await else { return ExitCode::SUCCESS };
    eprintln!("{error}");
    ExitCode::FAILURE
}

async fn serve() -> Result<(), Box<dyn Error>> {
    let mut args = std::env::args().skip(1);
    let name = args.next().ok_or(USAGE)?;
    let (service, mut notices) = match &*name {
        "stripe" => (Service::Stripe, Some(STRIPE_WEBHOOK_URL.to_owned())),
        "mollie" => (Service::Mollie, None),
        _ => return Err(USAGE.into()),
    };
    let mut port: u16 = 12111;
    while let Some(flag) = args.next() {
        match (&*flag, args.next()) {
            ("--port", Some(value)) => port = value.parse().map_err(|_| USAGE)?,
            ("--notices", Some(url)) if loopback(&url).is_some() => notices = Some(url),
            ("--notices", Some(_)) => return Err("--notices: the address has to be on this machine".into()),
            _ => return Err(USAGE.into()),
        }
    }
    let listener = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await;
    let listener = listener.map_err(|error| format!("cannot listen on port {port}: {error}"))?;
    let base = format!("http://{}", listener.local_addr()?);
    let fake = Fake::new(service, &base, now_millis);
    print!("{}", fake.settings(&name));
    eprintln!("A fake of {name} is at {base}. Its payout list is {base}/payout.csv");
    let served = ServerState { fake, service, base, webhook_url: notices };
    tokio::spawn(send_webhooks(served.clone()));
    let routes = Router::new()
        .route("/pay/{reference}", get(page))
        .route("/pay/{reference}/{button}", post(handle_button))
        .route("/payout.csv", get(payout))
        .fallback(call);
    Ok(axum::serve(listener, routes.with_state(served)).await?)
}

async fn call(
    State(served): State<ServerState>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let url = format!("{}{}", served.base, uri.path_and_query().map_or("/", |target| target.as_str()));
    match served.fake.send(method, url, headers, body).await {
        Ok(reply) => {
            let status = StatusCode::from_u16(reply.status).unwrap_or(StatusCode::BAD_GATEWAY);
            (status, reply.headers, reply.body).into_response()
        }
        Err(reason) => (StatusCode::BAD_GATEWAY, reason).into_response(),
    }
}

async fn payout(State(served): State<ServerState>) -> impl IntoResponse {
    ([("content-type", "text/csv; charset=utf-8")], served.fake.payout_csv())
}

async fn page(State(served): State<ServerState>, Path(reference): Path<String>) -> Response {
    render_page(&served, &reference, "")
}

async fn handle_button(
    State(served): State<ServerState>,
    Path((reference, button)): Path<(String, String)>,
) -> Response {
    let fake = served.fake.clone();
    let Some(page) = fake.page(&reference) else { return render_page(&served, &reference, "") };
    match &*button {
        "back" => return Redirect::to(&page.cancel_url).into_response(),
        "pay" if fake.pay(&reference) => {}
        "decline" if fake.decline(&reference) => {
            if served.service == Service::Stripe {
                return render_page(&served, &reference, "The card was declined. Try again, or go back.");
            }
        }
        "later" if fake.pay_later(&reference) => {
            tokio::spawn(async move {
                tokio::time::sleep(SETTLES_AFTER).await;
                fake.settle(&reference, true);
            });
        }
        _ => return render_page(&served, &reference, ""),
    }
    Redirect::to(&page.return_url).into_response()
}

/// The page on which the buyer pays.
fn render_page(served: &ServerState, reference: &str, note: &str) -> Response {
    let Some(page) = served.fake.page(reference) else {
        return (StatusCode::NOT_FOUND, "There is no such payment.").into_response();
    };
    let all = [("pay", "Pay"), ("decline", "Decline"), ("later", "Pay later"), ("back", "Back")];
    let (note, offered) =
        if served.fake.is_open(reference) { (note, &all[..]) } else { ("This payment is no longer open.", &all[3..]) };
    let service = served.service;
    let reference = escaped(reference);
    let title = escaped(&page.title);
    let price = escaped(&page.price);
    let button = |(name, label): &(&str, &str)| {
        format!("<form method=\"post\" action=\"/pay/{reference}/{name}\"><p><button>{label}</button></p></form>")
    };
    let buttons = offered.iter().map(button).collect::<Vec<_>>().join("\n");
    Html(format!(
        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width\"><title>Fake {service:?}</title>\n\
         <h1>Fake {service:?}</h1><p>No money moves here.</p>\n<p>{title}: <b>{price}</b></p><p>{note}</p>\n{buttons}</html>\n"
    ))
    .into_response()
}

async fn send_webhooks(served: ServerState) {
    let outbound = Outbound::new();
    loop {
        tokio::time::sleep(Duration::from_millis(200)).await;
        for sent in served.fake.take_notices() {
            let own = || served.fake.page(std::str::from_utf8(&sent.body).ok()?.strip_prefix("id=")?)?.notice_url;
            let url = served.webhook_url.clone().or_else(own).unwrap_or_default();
            if loopback(&url).is_some() {
                tokio::spawn(deliver(served.clone(), outbound.clone(), url, sent));
            } else {
                eprintln!("A notice is dropped: {url:?} is not on this machine.");
            }
        }
    }
}

async fn deliver(served: ServerState, outbound: Outbound, url: String, mut sent: Sent) {
    let Some(address) = loopback(&url) else { return };
    for pause in PAUSES_SECS {
        tokio::time::sleep(Duration::from_secs(pause)).await;
        if served.service == Service::Stripe {
            sent = served.fake.signed(&sent.body, now_millis());
        }
        let headers: HeaderMap =
            sent.headers.iter().filter_map(|(name, value)| Some((name.parse().ok()?, value.parse().ok()?))).collect();
        match outbound.send(Method::POST, &address, headers, Bytes::from(sent.body.clone())).await {
            Ok(answer) if (200..300).contains(&answer.status) => return,
            Ok(answer) => eprintln!("A notice to {url} got the status {}.", answer.status),
            Err(error) => eprintln!("A notice to {url} got no answer: {error}"),
        }
    }
    eprintln!("A notice to {url} is given up.");
}

/// Parses the URL if it is a loopback address.
fn loopback(url: &str) -> Option<Address> {
    let uri: Uri = url.parse().ok()?;
    let host = uri.host()?.trim_matches(['[', ']']);
    let is_here = host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
    Address::of_operator(url).ok().filter(|_| is_here)
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

fn now_millis() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis() as u64
}
