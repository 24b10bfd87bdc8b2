//! The sample nginx, which caches the queue's status for the browsers that poll.

use crate::crowd::Crowd;
use crate::gateway::Gateway;
use crate::http::Request;
use crate::servers::{Server, find, free_address};
use serde_json::Value;
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::Instant;

const SAMPLE: &str = include_str!("../../../../deploy/nginx.conf");
/// For how long polls may exceed their rate after a quiet period.
const BURST: Duration = Duration::from_millis(100);

pub(super) struct StatusCache {
    pub(super) crowd: Arc<Crowd>,
    /// The time between two polls at the highest rate.
    interval: Duration,
    latest: Mutex<Latest>,
    _nginx: Server,
}

struct Latest {
    status: Option<Arc<Value>>,
    next_poll_at: Instant,
}

/// The sample, on loopback and without TLS, with its files in `directory`.
fn configuration(directory: &Path, listen: &str, gateways: &[Gateway; 2]) -> String {
    let directory = directory.display();
    let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let temporary = temporary.map(|kind| format!("{kind}_temp_path {directory}/nginx-{kind};\n")).concat();
    let changes = [
        // Only root has this directive applied, and only root can then read the directory.
        ("user www-data;", "user root;".to_owned()),
        ("/run/nginx.pid", format!("{directory}/nginx.pid")),
        ("worker_rlimit_nofile 65536;", String::new()),
        ("/var/cache/nginx-vestibule", format!("{directory}/nginx-cache")),
        ("    access_log off;", format!("access_log off;\n{temporary}")),
        ("10.0.0.11:8080", gateways[0].address.to_string()),
        ("10.0.0.12:8080", gateways[1].address.to_string()),
        ("listen 80;", format!("listen {};", free_address())),
        ("listen 443 ssl http2;", format!("listen {listen};")),
        (" ssl_", " # ssl_".to_owned()),
    ];
    changes.iter().fold(SAMPLE.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "the sample has no `{old}`");
        text.replace(old, new)
    })
}

impl StatusCache {
    pub(super) async fn start(directory: &Path, gateways: &[Gateway; 2], polls_per_second: u32) -> Self {
        let address = free_address();
        let file = directory.join("nginx.conf");
        std::fs::write(&file, configuration(directory, &address.to_string(), gateways)).expect("a file");
        let mut command = Command::new(find("nginx").expect("nginx is on the PATH"));
        command.args(["-g", "daemon off;", "-e"]).arg(directory.join("nginx.log")).arg("-c").arg(file);
        Self {
            crowd: Crowd::with_servers([address]),
            interval: Duration::from_secs(1) / polls_per_second,
            latest: Mutex::new(Latest { status: None, next_poll_at: Instant::now() }),
            _nginx: Server::start(&mut command, address).await,
        }
    }

    /// Polls for a browser. Above the rate, it gets the answer that nginx last gave to another, and builds no request.
    pub(super) async fn get(
        &self,
        api: &str,
        headers: impl FnOnce() -> String,
        parse: impl FnOnce(&[u8]) -> Arc<Value>,
    ) -> Arc<Value> {
        let now = Instant::now();
        {
            let mut latest = self.latest.lock().expect("no holder of this lock panics");
            match &latest.status {
                Some(status) if latest.next_poll_at > now + BURST => return status.clone(),
                _ => latest.next_poll_at = latest.next_poll_at.max(now) + self.interval,
            }
        }
        let path = format!("{api}/queue");
        let headers = headers();
        let request = Request { headers: &headers, ..Request::get(&path) };
        let answer = Box::pin(self.crowd.send("status", 0, now, request)).await.expect("an answer");
        assert_eq!(answer.status, 200, "{}", answer.body());
        let status = parse(answer.bytes());
        self.latest.lock().expect("no holder of this lock panics").status = Some(status.clone());
        status
    }
}
