//! Payments on the demo: a load test through the sandbox's payment page, and a bank transfer. Elsewhere the sandbox is off.

use crate::support::{Cluster, Process, clean_report, http_request};
use serde_json::{Value, json};
use vestibule_client::bodies::money::{ArrivedInput, PaymentProgress, PaymentResult, State};
use vestibule_client::bodies::orders::{PaymentInput, PaymentMethod};
use vestibule_client::{BestSeats, Client, HoldRequest, OrderState, Settings, Token, endpoints};

struct Demo {
    _process: Process,
    url: String,
    showtime: String,
    token: Token,
    client: Client,
}

fn demo(method: &str) -> Demo {
    let args = ["demo", "--ephemeral", "--http", "127.0.0.1:0", "--json", "--hold-seconds", "5", "--method", method];
    let mut process = Process::start("demo", &args);
    let line: Value = serde_json::from_str(&process.first_line()).expect("one line of JSON");
    let [url, showtime, token] =
        ["url", "showtimeId", "organizerToken"].map(|key| line[key].as_str().expect("a text").to_owned());
    let client = Client::new([&url], Settings::default(), 1).expect("a client");
    Demo { _process: process, url, showtime, token: Token::new(token), client }
}

fn block_on<T>(future: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime").block_on(future)
}

#[test]
#[ignore = "long: just long"]
fn long_rush_with_redirect_payments_leaves_consistent_records() {
    let Demo { url, showtime, token, .. } = &demo("fifo");
    let mut args = vec!["rush", "--url", url, "--showtime", showtime, "--token", token.as_str()];
    let crowd = "--buyers 150 --concurrency 30 --seed 7 --json --wait-expiry 0 --decline 20% --redirect 80% \
                 --webhooks-late 20% --webhooks-twice 20% --webhooks-out-of-order 20% --walk-away 10% --never-return 30%";
    args.extend(crowd.split_whitespace());
    let report = clean_report(Process::start("rush", &args).finish());

    let figure = |name: &str| report["redirects"][name].as_u64().expect("a number");
    for name in ["declined", "walkedAway", "twoTabs", "neverBack", "noticesLate", "noticesTwice", "noticesOutOfOrder"] {
        assert!(figure(name) > 0, "{name}: {report}");
    }
    assert_eq!(figure("withTickets"), figure("paid"), "{report}");
    assert!(report["ordersPaid"].as_u64() > Some(figure("paid")), "some pay with a token: {report}");
    let checks = report["checks"].as_array().expect("a list");
    let ledger = checks.iter().find(|check| check["check"] == "the ledger adds up to the report").expect("a check");
    assert_eq!(ledger["lookedAt"], report["ordersPaid"], "{report}");
}

#[test]
fn demo_accepts_bank_transfers() {
    let Demo { showtime, token, client, .. } = &demo("passthrough");
    block_on(async {
        for event in client.call(&endpoints::LIST_EVENTS, ()).await?.items {
            // The sold-out performance takes no transfers, so that a waitlist offer is paid at once.
            let days = (event.title != "Eight Chairs").then_some(7);
            for listed in client.call(&endpoints::GET_EVENT, &event.event_id).await?.showtimes {
                let terms = client.call(&endpoints::GET_TRANSFER_TERMS, &listed.showtime_id).token(token).await?;
                assert_eq!(terms.days, days);
            }
        }
        let access = &client.guest().await?.access_token;
        let best = HoldRequest::Best { best: BestSeats { quantity: 2, ..BestSeats::default() } };
        let hold = client.hold(access, &showtime.as_str().into(), &best, &client.new_key()).await?;
        let order = &client.order(access, &hold.hold_id, "ann@example.org", &client.new_key()).await?.order_id;

        let payment = PaymentInput { method: PaymentMethod::Transfer {}, return_url: None };
        let pay = client.call(&endpoints::PAY_ORDER, order).json(&payment).token(access).key(&client.new_key());
        let PaymentResult::UnderWay(open) = pay.await? else {
            panic!("a transfer takes its time");
        };
        assert_eq!(open.status, PaymentProgress::AwaitingTransfer);
        let transfer = open.transfer.expect("the buyer is told what to send");
        assert_eq!((&*transfer.account_holder, &*transfer.iban), ("Demo House", "DE89370400440532013000"));

        let arrived = ArrivedInput { amount: transfer.amount.clone().into(), ..ArrivedInput::default() };
        let paid =
            client.call(&endpoints::CONFIRM_TRANSFER, order).json(&arrived).token(token).key(&client.new_key()).await?;
        assert_eq!(paid.state, OrderState::Completed);
        let transactions = client.call(&endpoints::LIST_TRANSACTIONS, order).token(access).await?.items;
        assert_eq!(transactions.iter().map(|it| it.state).collect::<Vec<_>>(), [State::Done]);
        let mut lines = client.call(&endpoints::GET_LEDGER, ()).token(token).await?.items;
        lines.retain(|line| line.order_id == *order);
        assert_eq!(lines.iter().map(|it| (&*it.way, &it.amount)).collect::<Vec<_>>(), [("transfer", &transfer.amount)]);
        let file = client.call(&endpoints::GET_LEDGER, ()).query("format", "csv").token(token).bytes().await?;
        assert!(!file.is_empty());
        Ok::<_, vestibule_client::Error>(())
    })
    .expect("every call is answered");
}

#[test]
fn gateway_on_loopback_has_no_sandbox_without_its_flag() {
    let cluster = Cluster::start_with_gateway_args(1, 1, &[]);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let guest = cluster.call("", "POST", "/auth/guest", &Value::Null);
    let guest = guest["accessToken"].as_str().expect("a token");
    let hold = cluster.call(guest, "POST", &format!("/showtimes/{showtime}/holds"), &json!({"best": {"quantity": 1}}));
    let head = format!(
        "POST /api/v1/orders HTTP/1.1\r\nAuthorization: Bearer {guest}\r\nContent-Type: application/json\r\nIdempotency-Key: o"
    );
    let order = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    let answer = http_request(cluster.http_address(), &head, &order.to_string());
    assert!(answer.contains("no_payment_provider"), "{answer}");
}
