//! Diagnostics of an unhealthy cluster: logs, `ctl status`, metrics and health checks.

use crate::metrics::scrape_metrics;
use crate::support::{Cluster, GROUPS, Process, eventually, free_addresses, http_request, refusal, vestibule};
use http_body_util::{BodyExt, Full};
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Output, Stdio};
use std::time::{Duration, Instant};
use tonic::codegen::Service;
use tonic::transport::Endpoint;

/// A log filter that keeps node status messages and omits request logs.
const LOG: &str = "warn,vestibule=info,openraft=off";

/// The lines of node 1's log that have this level and at least these fields.
fn logged(cluster: &Cluster, level: &str, fields: &Value) -> Vec<Value> {
    let log = std::fs::read_to_string(cluster.node_log(1)).expect("a log");
    let lines = log.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let fields = fields.as_object().expect("an object");
    let has_fields = |line: &Value| fields.iter().all(|(name, value)| line["fields"][name] == *value);
    lines.filter(|line| line["level"] == level && has_fields(line)).collect()
}

fn wait_for_log(cluster: &Cluster, level: &str, fields: Value) -> Value {
    eventually(&format!("node 1 logs {fields}"), || logged(cluster, level, &fields).pop())
}

/// Whether a node or gateway is ready, or why not. The answer must come within a second.
fn readiness(address: SocketAddr) -> Result<(), String> {
    let begun = Instant::now();
    let answer = http_request(address, "GET /health/ready HTTP/1.1", "");
    assert!(begun.elapsed() < Duration::from_secs(1), "after {:?}: {answer}", begun.elapsed());
    if answer.starts_with("HTTP/1.1 200") { Ok(()) } else { Err(answer) }
}

fn text(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr)
}

#[test]
fn quorum_loss_is_reported_everywhere() {
    let mut cluster = Cluster::start_logging(3, LOG);
    cluster.token();
    cluster.applied_indexes();
    wait_for_log(&cluster, "INFO", json!({ "event": "node_started", "nodes": 3 }));
    wait_for_log(&cluster, "WARN", json!({ "event": "founding_without_init" }));
    eventually("all processes are ready", || {
        let all = (1..=3).map(|id| cluster.metrics_address(id)).chain([cluster.http_address()]);
        all.map(readiness).all(|ready| ready.is_ok()).then_some(())
    });

    cluster.kill_node(2);
    let second = cluster.node_address(2);
    let third = cluster.node_address(3);
    let line = wait_for_log(&cluster, "WARN", json!({ "event": "peer_unreachable", "peer": 2, "address": second }));
    assert!(line["fields"]["error"].to_string().contains("the connection is refused"), "{line}");
    let sample = |cluster: &Cluster, id, name: &str| {
        scrape_metrics(cluster.metrics_address(id)).value_of(&format!("vestibule_node_{name}"))
    };
    eventually("each group counts as under-replicated once", || {
        let sum: f64 = [1, 3].map(|id| sample(&cluster, id, "groups_under_replicated")).iter().sum();
        (sum == (GROUPS + 1) as f64).then_some(())
    });
    let names = ["peer_up{peer=\"2\"}", "peer_up{peer=\"3\"}", "groups_without_quorum"];
    assert_eq!(names.map(|name| sample(&cluster, 1, name)), [0.0, 1.0, 0.0]);
    cluster.kill_node(3);
    wait_for_log(&cluster, "WARN", json!({ "event": "peer_unreachable", "peer": 3, "address": third }));
    wait_for_log(&cluster, "ERROR", json!({ "event": "quorum_lost", "reachable": 1, "nodes": 3 }));
    assert_eq!(sample(&cluster, 1, "groups_without_quorum"), (GROUPS + 1) as f64);

    // `ctl status`, metrics and health checks all report that no group has a leader.
    let output = cluster.ctl(&["status"]).output().expect("the binary runs");
    let status = text(&output);
    assert!(!output.status.success(), "{status}");
    assert!(status.contains("2 of 3 nodes do not answer, and 5 of 5 groups have no leader"), "{status}");
    let reports = cluster.status();
    let groups = reports.iter().filter_map(|report| report["groups"].as_array()).flatten();
    assert_eq!(groups.filter(|group| group["leader"] == 0).count() as u64, GROUPS + 1, "{reports:?}");
    let figures = http_request(cluster.metrics_address(1), "GET /metrics HTTP/1.1", "");
    for group in 0..=GROUPS {
        for name in ["leader", "leads"] {
            let figure = format!("vestibule_node_group_{name}{{group=\"{group}\"}} 0");
            assert!(figures.lines().any(|line| line == figure), "{figure} is not in {figures}");
        }
    }
    let reason = readiness(cluster.metrics_address(1)).expect_err("readiness fails without a leader");
    assert!(reason.contains("5 of 5 groups here have no leader") && reason.contains(&second), "{reason}");
    let reason = readiness(cluster.http_address()).expect_err("readiness fails without a leader");
    // The gateway's background queries may have opened the circuit breaker already.
    let causes =
        ["not ready: the metadata group did not respond within 800 ms", "not ready: group g0 has given no answer"];
    assert!(causes.iter().any(|cause| reason.contains(cause)), "{reason}");

    cluster.start_node(2);
    wait_for_log(&cluster, "INFO", json!({ "event": "peer_reachable", "peer": 2, "address": second }));
    wait_for_log(&cluster, "INFO", json!({ "event": "quorum_restored", "reachable": 2 }));
    // Each change was logged only once.
    for (level, event, count) in
        [("WARN", "peer_unreachable", 2), ("ERROR", "quorum_lost", 1), ("INFO", "node_started", 1)]
    {
        let lines = logged(&cluster, level, &json!({ "event": event }));
        assert_eq!(lines.len(), count, "{lines:?}");
    }
}

#[test]
fn unreachable_cluster_logs_addresses_and_causes() {
    let addresses = free_addresses(4);
    let [node, absent, http, figures] = addresses[..] else { panic!("four addresses") };
    let root = tempfile::tempdir().expect("a temporary directory");
    let logged = |name: &str, args: &[&str]| {
        let log = root.path().join(name);
        let file = std::fs::File::create(&log).expect("a file");
        let mut command = vestibule(args);
        command.env("VESTIBULE_LOG", LOG).stderr(file);
        (Process::spawn(name, command), log)
    };
    let said = |log: &Path, parts: &[&str]| {
        eventually(&format!("the log says {parts:?}"), || {
            let text = std::fs::read_to_string(log).expect("a log");
            assert!(!text.contains('\u{1b}'), "the log file contains colour codes: {text}");
            text.lines().find(|line| parts.iter().all(|part| line.contains(part))).map(str::to_owned)
        })
    };
    let peers = format!("1={node},2={absent}");
    let data = root.path().join("data");
    let data = data.to_str().expect("the path is UTF-8");
    let listen = node.to_string();
    let metrics = figures.to_string();
    let args = ["node", "--id", "1", "--listen", &listen, "--peers", &peers, "--data", data, "--metrics", &metrics];
    let (_node, log) = logged("node", &args);
    said(&log, &["ERROR", "reaches none of the others", &format!("node 2 at {absent}: the connection is refused")]);

    let nodes = absent.to_string();
    let (_gateway, log) = logged("gateway", &["gateway", "--http", &http.to_string(), "--nodes", &nodes]);
    said(&log, &["ERROR", "none of the cluster's nodes", &format!("{absent}: the connection is refused")]);
    // The gateway's readiness check is public, so it must not reveal node addresses.
    let reason = readiness(http).expect_err("there is no cluster");
    assert!(reason.contains("none of the cluster's nodes can be reached") && reason.contains("is refused"), "{reason}");
    assert!(!reason.contains(&nodes), "{reason}");
    let answer = http_request(http, "GET /api/v1/events HTTP/1.1", "");
    assert!(answer.starts_with("HTTP/1.1 503") && answer.contains("none of the cluster's nodes"), "{answer}");
    assert!(!answer.contains(&nodes), "{answer}");

    // `ctl` is for operators, so it does show the addresses.
    let stderr = refusal(&["ctl", "token", "--nodes", &nodes]);
    assert!(stderr.contains(&format!("{nodes}: the connection is refused")), "{stderr}");
}

#[test]
fn ctl_reports_missing_or_unexpected_certificates() {
    let secured = Cluster::start_secured(1, 0);
    secured.token();
    let plain = Cluster::start(1, 0);
    plain.token();
    // Retry, because the connection occasionally breaks before the cause is known.
    eventually("the tool says that the nodes ask for certificates", || {
        let bare = vestibule(&["ctl", "status", "--nodes", &secured.node_list()]).output().expect("the binary runs");
        let stderr = text(&bare);
        assert!(!bare.status.success(), "{stderr}");
        (stderr.contains("the node requires TLS") && stderr.contains("--tls-ca")).then_some(())
    });
    eventually("another command reports that TLS is required", || {
        let stderr = refusal(&["ctl", "token", "--nodes", &secured.node_list()]);
        stderr.contains("the node requires TLS").then_some(())
    });

    let mut args = vec!["ctl".to_owned(), "status".to_owned(), "--nodes".to_owned(), plain.node_list()];
    args.extend(secured.tls_args("operator"));
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let dressed = vestibule(&args).output().expect("the binary runs");
    let stderr = text(&dressed);
    assert!(!dressed.status.success() && stderr.contains("the node uses plain text"), "{stderr}");
}

#[test]
fn command_exits_quietly_on_a_broken_pipe() {
    // Simulate piping into `head`, which exits first.
    for (args, code) in [(&["plan", "arena"][..], 0), (&["ctl", "status", "--nodes", "127.0.0.1:1"], 1)] {
        let mut command = vestibule(args);
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the binary starts");
        drop(child.stdout.take());
        let output = child.wait_with_output().expect("the process exits");
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!((output.status.code(), stderr.as_str()), (Some(code), ""), "{args:?}");
    }
}

#[test]
fn logs_in_files_have_no_colours() {
    for format in ["text", "json"] {
        let [http] = free_addresses(1)[..] else { panic!("one address") };
        let args = ["gateway", "--http", &http.to_string(), "--nodes", "127.0.0.1:1", "--log-format", format];
        let mut command = vestibule(&args);
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        command.env("VESTIBULE_LOG", "info").stderr(file.reopen().expect("the file exists")).stdout(Stdio::null());
        let mut gateway = command.spawn().expect("the binary starts");
        let log = eventually("the gateway logs its start", || {
            std::fs::read_to_string(file.path()).ok().filter(|log| log.contains("the gateway is up"))
        });
        gateway.kill().expect("the gateway can be killed");
        gateway.wait().expect("the gateway has exited");
        assert!(!log.contains('\u{1b}'), "{log:?}");
    }
}

/// Sends a request over cleartext HTTP/2, and returns the response.
async fn over_http2(address: SocketAddr, headers: usize, body: Vec<u8>) -> (u16, String, String) {
    let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("an address");
    let mut channel = endpoint.connect().await.expect("the gateway listens");
    let mut request = axum::http::Request::post(format!("http://{address}/api/v1/auth/guest"));
    for number in 0..headers {
        request = request.header(format!("x-{number}"), "x".repeat(1_000));
    }
    let body = tonic::body::Body::new(Full::new(body.into()).map_err(|never| match never {}));
    std::future::poll_fn(|cx| channel.poll_ready(cx)).await.expect("the channel is ready");
    let answer = channel.call(request.body(body).expect("a request")).await.expect("an answer");
    let kind = answer.headers().get("content-type").and_then(|kind| kind.to_str().ok()).unwrap_or_default().to_owned();
    let status = answer.status().as_u16();
    let body = answer.into_body().collect().await.expect("a whole answer").to_bytes();
    (status, kind, String::from_utf8_lossy(&body).into_owned())
}

#[tokio::test]
async fn oversized_http2_request_gets_a_problem_response() {
    let [http] = free_addresses(1)[..] else { panic!("one address") };
    let _gateway = Process::start("gateway", &["gateway", "--http", &http.to_string(), "--nodes", "127.0.0.1:1"]);
    eventually("the gateway listens", || std::net::TcpStream::connect(http).ok());
    for (headers, len, status, code) in [(100, 0, 431, "head_too_large"), (0, 8 << 20, 413, "body_too_large")] {
        let (found, kind, body) = over_http2(http, headers, vec![b'x'; len]).await;
        assert_eq!((found, kind.as_str()), (status, "application/problem+json"), "{body}");
        assert!(body.contains(code), "{body}");
    }
}
