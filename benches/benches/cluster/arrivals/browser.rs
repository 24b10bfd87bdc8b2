//! One browser with scripts. Its timing is that of `web/assets/js/queue-place.js`.

use super::site::{Site, place_of};
use crate::full_sale::share;
use crate::http::{Answer, Request};
use http_body_util::BodyExt;
use hyper::body::Incoming;
use serde_json::Value;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const CHROME: &str = "user-agent: Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/141.0.0.0 Mobile Safari/537.36\r\n\
    sec-ch-ua: \"Chromium\";v=\"141\", \"Not?A_Brand\";v=\"8\"\r\nsec-ch-ua-mobile: ?1\r\nsec-ch-ua-platform: \"Android\"\r\n\
    accept-encoding: gzip, deflate, br, zstd\r\nsec-fetch-site: same-origin\r\nx-forwarded-proto: http\r\n";
const NAVIGATION: &str = "accept: text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,*/*;q=0.8\r\n\
    sec-fetch-mode: navigate\r\nsec-fetch-dest: document\r\nsec-fetch-user: ?1\r\nupgrade-insecure-requests: 1\r\n";
const FETCH: &str = "accept: application/vnd.vestibule.seats.compact+json, application/json\r\nsec-fetch-mode: cors\r\nsec-fetch-dest: empty\r\n";
/// Of the cookies, only these outlive the first minute.
const LASTING_COOKIES: [&str; 3] = ["session=", "queues=", "admitted="];

pub(super) struct Browser {
    pub(super) site: Arc<Site>,
    pub(super) id: usize,
    /// The address of the current page.
    page: String,
    cookies: Vec<String>,
    /// The form key of the last page.
    key: String,
    requests: usize,
    stream: Option<Incoming>,
    unread: String,
    /// The status that brought the draw.
    status: Option<Arc<Value>>,
}

#[derive(Clone, Copy)]
pub(super) struct Entrant {
    pub(super) place: u64,
    /// The time from the announced opening until the browser knew its place.
    pub(super) learnt_after: Duration,
    pub(super) has_stream: bool,
}

pub(super) fn attribute<'a>(page: &'a Answer, name: &str) -> &'a str {
    let found = page.body().split_once(name).and_then(|(_, rest)| rest.split('"').nth(1));
    let main = || page.body().split_once("<main").map_or(page.body(), |(_, main)| main);
    found.unwrap_or_else(|| panic!("{} without {name}: {:.500}", page.status, main()))
}

impl Browser {
    pub(super) fn new(site: &Arc<Site>, id: usize) -> Self {
        Self {
            site: site.clone(),
            id,
            page: site.landing_page(id).to_owned(),
            cookies: Vec::new(),
            key: String::new(),
            requests: 0,
            stream: None,
            unread: String::new(),
            status: None,
        }
    }

    pub(super) fn headers(&self, is_page: bool) -> String {
        let kind = if is_page { NAVIGATION } else { FETCH };
        let address = Ipv4Addr::from_bits(0x6440_0000 + self.id as u32);
        let language = if self.id.is_multiple_of(3) { "de-DE,de;q=0.9,en;q=0.8" } else { "en-GB,en;q=0.9" };
        let page = &self.page;
        let cookies = self.cookies.join("; ");
        format!(
            "{CHROME}{kind}accept-language: {language}\r\nx-forwarded-for: {address}\r\nreferer: http://bench{page}\r\ncookie: {cookies}\r\n"
        )
    }

    /// Sends each request to the other gateway. One with a body is a POST.
    pub(super) async fn send(&mut self, step: &'static str, path: String, body: &str, due: Instant) -> Answer {
        self.requests += 1;
        let is_page = !path.starts_with("/api/");
        let mut headers = self.headers(is_page);
        if is_page && !body.is_empty() {
            headers += "content-type: application/x-www-form-urlencoded\r\n";
        }
        let (method, key) =
            if body.is_empty() { ("GET", None) } else { ("POST", (!is_page).then_some(self.requests as u64)) };
        let request = Request { method, path: &path, headers: &headers, key, body };
        // The box keeps a waiting browser's task small.
        let answer =
            Box::pin(self.site.crowd.send(step, self.id + self.requests, due, request)).await.expect("an answer");
        assert!(answer.status < 400 || step == "hold", "{step}: {} {}", answer.status, answer.body());
        self.cookies.extend(answer.headers("set-cookie").filter_map(|it| Some(it.split_once(';')?.0.to_owned())));
        answer
    }

    pub(super) async fn open_page(&mut self, step: &'static str, due: Instant) -> Answer {
        let page = self.send(step, self.page.clone(), "", due).await;
        self.key = attribute(&page, r#"name="key" value="#).to_owned();
        self.cookies.retain(|cookie| LASTING_COOKIES.iter().any(|name| cookie.starts_with(name)));
        page
    }

    pub(super) async fn submit(&mut self, action: &'static str, fields: &str) {
        let (page, _) = self.page.split_once('?').unwrap_or((&self.page, ""));
        let path = format!("{page}/{action}");
        let form = format!("key={}&{fields}", self.key);
        let answer = self.send(action, path, &form, Instant::now()).await;
        self.page = answer.headers("location").next().expect("a form redirects").to_owned();
    }

    pub(super) async fn poll(&mut self) -> Arc<Value> {
        let site = self.site.clone();
        if let Some(cache) = &site.status_cache {
            self.requests += 1;
            return cache.get(&site.api, || self.headers(false), |bytes| site.parse(bytes)).await;
        }
        let answer = self.send("status", format!("{}/queue", site.api), "", Instant::now()).await;
        site.parse(answer.bytes())
    }

    /// The stream's next status, or else a poll's after `delay`.
    async fn next_status(&mut self, delay: Duration) -> Arc<Value> {
        let Some(stream) = &mut self.stream else {
            sleep(delay).await;
            return self.poll().await;
        };
        loop {
            let frame = stream.frame().await.expect("the stream stays open").expect("a frame");
            self.unread += str::from_utf8(frame.data_ref().expect("data")).expect("text");
            if self.unread.ends_with("\n\n") {
                let events = std::mem::take(&mut self.unread);
                if let Some(data) =
                    events.lines().filter_map(|line| line.strip_prefix("data: ")).rfind(|it| *it != "{}")
                {
                    return self.site.parse(data.as_bytes());
                }
            }
        }
    }

    fn poll_delay(&self, status: &Value, ahead: Option<u64>) -> Duration {
        let random = share((self.id * 1_024 + self.requests) as u64);
        let number = |value: &Value| value.as_f64().unwrap_or(1.0);
        let needed = match ahead.map(|ahead| ahead as f64) {
            Some(ahead) => {
                let waiting = (ahead - number(&status["pace"]["freeCapacity"])) / number(&status["pace"]["perMinute"]);
                (waiting.max(ahead / number(&status["ratePerMinute"])) * 15.0).min(ahead / 2.0).max(3.0)
            }
            None => {
                (self.site.opens_at - Instant::now()).as_secs_f64()
                    + 1.3
                    + random * number(&status["joined"]) / 40_000.0
            }
        };
        Duration::from_secs_f64(needed.min(number(&status["refreshIntervalSeconds"]) * (0.8 + 0.4 * random)))
    }

    /// Joins, and waits until the status has the draw.
    pub(super) async fn enter_draw(&mut self, due: Instant) -> Entrant {
        let site = self.site.clone();
        self.open_page("landing page", due).await;
        self.submit("join", "enter=1").await;
        let number = attribute(&self.open_page("waiting page", Instant::now()).await, "data-number=").parse();
        let number = number.expect("a number");
        site.joined.fetch_add(1, Relaxed);
        self.stream = Box::pin(site.stream(self.id, self.headers(false))).await;
        let mut status = self.next_status(Duration::ZERO).await;
        let place = loop {
            match site.shuffle(&status) {
                Some(shuffle) => break place_of(shuffle, number),
                None => status = self.next_status(self.poll_delay(&status, None)).await,
            }
        };
        self.status = Some(status);
        Entrant { place, learnt_after: site.opens_at.elapsed(), has_stream: self.stream.is_some() }
    }

    /// Follows the status until the queue has reached this place.
    pub(super) async fn wait_for_turn(&mut self, place: u64) -> Arc<Value> {
        let mut status = self.status.take().expect("the browser has seen the draw");
        while let Some(ahead) = place.checked_sub(status["cursor"].as_u64().expect("a cursor") + 1) {
            let delay = self.poll_delay(&status, Some(ahead));
            status = self.next_status(delay).await;
        }
        status
    }

    pub(super) fn close_stream(&mut self) {
        self.stream = None;
    }
}
