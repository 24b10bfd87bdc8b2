//! A waiting page shows the right count, new prices and its turn behind real caches, and behind a proxy that buffers.

use crate::driver::{Driver, Window};
use crate::support::{Cluster, eventually, free_addresses, http_request, run_serially};
use serde_json::{Value, json};
use std::net::{SocketAddr, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::process::{Child, Command};
use tempfile::TempDir;
use vestibule_servers::find_program;

/// Makes nginx hold back streams, and give browsers Cloudflare's default lifetime of four hours.
const HOSTILE: &str = "proxy_ignore_headers X-Accel-Buffering; proxy_hide_header Cache-Control; \
    map $uri $lifetime { ~/queue$ max-age=14400; default no-store; } add_header Cache-Control $lifetime;";

/// A proxy on loopback. Dropping this stops it.
struct Proxy {
    process: Child,
    address: SocketAddr,
    _directory: TempDir,
}

impl Proxy {
    /// `deploy/nginx.conf` without TLS, and with more settings for its `http` block.
    fn nginx(gateway: SocketAddr, more: &str) -> Option<Self> {
        let program = find_program("nginx", "run `apt-get install nginx`")?;
        let addresses = free_addresses(2);
        let is_kept = |line: &&str| !["user ", "worker_", "ssl_"].iter().any(|it| line.trim_start().starts_with(it));
        let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(|it| format!("{it}_temp_path temp;"));
        let lines: Vec<_> = include_str!("../../deploy/nginx.conf").lines().filter(is_kept).collect();
        let text = with_gateway(&lines.join("\n"), gateway)
            .replace("pid /run/nginx.pid;", "pid pid; daemon off; master_process off;")
            .replace("    access_log off;", &format!("access_log off; {} {more}", temporary.concat()))
            .replace("/var/cache/nginx-vestibule", "cache")
            .replace("listen 80;", &format!("listen {};", addresses[1]))
            .replace("listen 443 ssl http2;", &format!("listen {};", addresses[0]));
        Some(Self::start(Command::new(program).args(["-p", ".", "-e", "stderr", "-c", "config"]), &text, addresses[0]))
    }

    fn varnish(gateway: SocketAddr) -> Option<Self> {
        let mut command = Command::new(find_program("varnishd", "run `apt-get install varnish`")?);
        let address = free_addresses(1)[0];
        command.args(["-F", "-j", "none", "-T", "none", "-a", &address.to_string()]);
        Some(Self::start(&mut command, &with_gateway(include_str!("../../deploy/varnish.vcl"), gateway), address))
    }

    fn start(command: &mut Command, configuration: &str, address: SocketAddr) -> Self {
        let directory = TempDir::new().expect("a temporary directory");
        let path = directory.path();
        std::fs::set_permissions(path, PermissionsExt::from_mode(0o755)).expect("the directory is ours");
        std::fs::write(path.join("config"), configuration).expect("the file can be written");
        if command.get_program().to_string_lossy().ends_with("varnishd") {
            command.arg("-n").arg(path.join("state")).arg("-f").arg(path.join("config"));
        }
        let process = command.current_dir(path).spawn().expect("the proxy starts");
        let proxy = Self { process, address, _directory: directory };
        eventually("the proxy listens", || TcpStream::connect(address).ok());
        proxy
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        // After SIGKILL, Varnish's worker would keep running.
        let _ = Command::new("kill").arg(self.process.id().to_string()).status();
        let _ = self.process.wait();
    }
}

fn with_gateway(sample: &str, gateway: SocketAddr) -> String {
    let host = gateway.ip().to_string();
    sample.replace("10.0.0.11", &host).replace("10.0.0.12", &host).replace("8080", &gateway.port().to_string())
}

fn ahead_on(window: &Window<'_>) -> Option<u64> {
    window.text("h1 [data-ahead]")?.parse().ok()
}

#[test]
fn count_prices_and_turn_arrive_behind_every_proxy() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let gateway = cluster.http_address();
    let (Some(nginx), Some(varnish), Some(buffering)) =
        (Proxy::nginx(gateway, ""), Proxy::varnish(gateway), Proxy::nginx(gateway, HOSTILE))
    else {
        return;
    };
    let call = |token: &str, request: &str, body: &str| -> Value {
        let (method, path) = request.split_once(' ').expect("a method and a path");
        let authorization = if token.is_empty() { String::new() } else { format!("\r\nAuthorization: Bearer {token}") };
        let head = format!("{method} /api/v1{path} HTTP/1.1\r\nContent-Type: application/json{authorization}");
        let answer = http_request(gateway, &head, body);
        assert!(answer.starts_with("HTTP/1.1 20"), "{answer}");
        serde_json::from_str(answer.split_once("\r\n\r\n").expect("a body").1).unwrap_or_default()
    };
    let staff = cluster.token();
    let sale = format!("/showtimes/{}", cluster.sell(&staff, &["--method", "fifo"]));
    call(&staff, &format!("POST {sale}/queue/pause"), "");
    let admit = |count: u64| {
        let admission = json!({"admission": {"maxActive": count, "ratePerMinute": 6_000, "claimSeconds": 600}});
        call(&staff, &format!("PATCH {sale}/sale"), &admission.to_string());
    };
    admit(1);
    let join = |_| {
        let guest = call("", "POST /auth/guest", "")["accessToken"].as_str().expect("a token").to_owned();
        let ticket = call(&guest, &format!("POST {sale}/queue/entries"), "");
        (guest, format!("DELETE {sale}/queue/entries/{}", ticket["ticketId"].as_str().expect("an id")))
    };
    let crowd: Vec<_> = (0..100).map(join).collect();

    let windows = [&nginx, &varnish, &varnish, &buffering].map(|proxy| (proxy.address, driver.window(390, 844)));
    // The second browser behind Varnish gets no stream, so it polls the cache.
    let no_stream = json!({"source": "navigator.locks.request = async (name, _, use) => use(null)"});
    windows[2].1.command("Page.addScriptToEvaluateOnNewDocument", &no_stream);
    for (address, window) in &windows {
        window.open(&format!("http://{address}{sale}"));
        window.click("form[action$='/join'] button");
        window.wait_for("[data-stand=paused]");
    }
    call(&staff, &format!("POST {sale}/queue/resume"), "");
    for (guest, leave) in &crowd[10..90] {
        call(guest, leave, "");
    }
    let category = call("", &format!("GET {sale}/queue"), "")["availability"][0].clone();
    let mut price = category["price"].clone();
    price["amount"] = json!(100);
    let tier =
        json!({"name": "<b>Early</b>", "prices": {category["category"].as_str().expect("a name"): price}, "quota": 5});
    call(&staff, &format!("POST {sale}/ticket-types"), &json!({"version": 0, "items": [tier]}).to_string());

    for ((_, window), truth) in windows.iter().zip(19..) {
        eventually("the count is close", || ahead_on(window).filter(|shown| (truth - 1..=truth + 5).contains(shown)));
        eventually("the tier is shown", || window.text(".price-steps").filter(|it| it.contains("<b>Early</b>")));
        assert_eq!(window.run("return performance.getEntriesByName(location.href, 'resource').length"), 0);
    }
    windows[0].1.screenshot("waiting-behind-proxy");
    admit(100);
    for (_, window) in &windows {
        window.wait_for("[data-stand=called]");
    }
}
