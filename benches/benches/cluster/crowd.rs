//! Open-loop load generator: browsers arrive on schedule, regardless of earlier responses.

use crate::buyers::next_request;
use crate::gateway::{Gateway, OnSale};
use crate::http::{Answer, Proxy, Request};
use crate::processes::TIMEOUT;
use crate::{millis, quantile};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until};

/// The connection pool size per gateway.
const CONNECTIONS: usize = 2_048;
/// The headers of a same-origin browser request.
pub(crate) const FROM_A_PAGE: &str = "sec-fetch-site: same-origin\r\naccept-encoding: gzip\r\n";

/// Connection pools to the gateways, and request statistics.
pub(crate) struct Crowd {
    proxies: Vec<Proxy>,
    steps: Mutex<BTreeMap<&'static str, Step>>,
}

/// Statistics for one kind of request.
#[derive(Default)]
struct Step {
    /// Latencies, from the scheduled send time to the final response.
    times: Vec<Duration>,
    /// Response counts by HTTP status. Status 0 means a broken connection.
    statuses: BTreeMap<u16, usize>,
}

/// One simulated browser user.
pub(crate) struct Person {
    pub(crate) number: usize,
    /// The headers sent with each request.
    pub(crate) headers: String,
}

impl Crowd {
    pub(crate) fn new(gateways: &[Gateway]) -> Arc<Self> {
        Self::with_servers(gateways.iter().map(|gateway| gateway.address))
    }

    pub(crate) fn with_servers(addresses: impl IntoIterator<Item = SocketAddr>) -> Arc<Self> {
        let proxies = addresses.into_iter().map(|address| Proxy::new(address, CONNECTIONS)).collect();
        Arc::new(Self { proxies, steps: Mutex::default() })
    }

    /// Sends a request scheduled for `due`, and retries while the gateway requests a retry. Returns `None` after
    /// [`TIMEOUT`].
    pub(crate) async fn send(
        &self,
        step: &'static str,
        by: usize,
        due: Instant,
        request: Request<'_>,
    ) -> Option<Answer> {
        loop {
            let asked = self.proxies[by % self.proxies.len()].send(request);
            let answer =
                tokio::time::timeout_at(due + TIMEOUT, asked).await.ok().and_then(Result::ok).unwrap_or_default();
            let is_answered = !matches!(answer.status, 0 | 503);
            let is_last = is_answered || due.elapsed() >= TIMEOUT;
            self.record(step, answer.status, is_last.then(|| due.elapsed()));
            if is_last {
                return is_answered.then_some(answer);
            }
            let pause = answer.headers("retry-after").find_map(|secs| secs.parse().ok()).unwrap_or(1);
            sleep(Duration::from_secs(pause)).await;
        }
    }

    fn record(&self, step: &'static str, status: u16, took: Option<Duration>) {
        let mut steps = self.steps.lock().expect("no holder of this lock panics");
        let step = steps.entry(step).or_default();
        *step.statuses.entry(status).or_default() += 1;
        step.times.extend(took);
    }

    /// Submits the queue's join form for `count` new users at `per_second`. Returns the users who got a cookie and a
    /// queue position.
    pub(crate) async fn arrive(self: &Arc<Self>, sale: &OnSale, count: usize, per_second: f64) -> Vec<Person> {
        let path: Arc<str> = format!("/showtimes/{}/join", sale.showtime).into();
        let begun = Instant::now();
        let mut joins = Vec::with_capacity(count);
        for number in 0..count {
            let due = begun + Duration::from_secs_f64(number as f64 / per_second);
            if due > Instant::now() {
                sleep_until(due).await;
            }
            let crowd = self.clone();
            let path = path.clone();
            joins.push(tokio::spawn(async move { crowd.join(&path, number, due).await }));
        }
        let mut people = Vec::with_capacity(count);
        for join in joins {
            people.extend(join.await.expect("the task does not panic"));
        }
        people
    }

    async fn join(&self, path: &str, number: usize, due: Instant) -> Option<Person> {
        let headers = format!("{FROM_A_PAGE}content-type: application/x-www-form-urlencoded\r\n");
        let form = format!("key={:032x}", next_request().0);
        let answer = self.send("join", number, due, Request::post(path, &headers, &form)).await?;
        let cookie = answer.headers("set-cookie").find(|cookie| cookie.starts_with("session="))?.split(';').next()?;
        (answer.status == 303).then(|| Person { number, headers: format!("{FROM_A_PAGE}cookie: {cookie}\r\n") })
    }

    /// A step's median, p99 and maximum latency, and a summary of its responses.
    pub(crate) fn statistics(&self, step: &str) -> ([Duration; 3], String) {
        let mut steps = self.steps.lock().expect("no holder of this lock panics");
        let Some(step) = steps.get_mut(step) else { return Default::default() };
        step.times.sort_unstable();
        let answers = step.statuses.iter().map(|(status, count)| match status {
            0 => format!("{count} × no answer"),
            status => format!("{count} × {status}"),
        });
        ([0.5, 0.99, 1.0].map(|share| quantile(&step.times, share)), answers.collect::<Vec<_>>().join(", "))
    }

    /// Whether the step ran and always returned `status`, ignoring responses that request a retry.
    pub(crate) fn is_always(&self, step: &str, status: u16) -> bool {
        let steps = self.steps.lock().expect("no holder of this lock panics");
        steps.get(step).is_some_and(|step| step.statuses.get(&status) == Some(&step.times.len()))
    }

    /// Formats the [`statistics`](Self::statistics) as a table row under [`HEADING`].
    pub(crate) fn table_row(&self, step: &str) -> String {
        let (times, answers) = self.statistics(step);
        let [p50, p99, max] = times.map(millis);
        format!("{p50:>9.1} {p99:>9.1} {max:>9.1}  {answers}")
    }
}

pub(crate) const HEADING: &str = "   p50 ms    p99 ms    max ms  answers";
