//! The command line of `vestibule rush`.

use super::settling::SETTLE_MAX;
use super::{
    Absences, Percent, RedirectReport, Redirects, RushOptions, RushReport, TOUT_BUYERS_MAX, progress_bar,
    run_with_redirects,
};
use crate::{Client, endpoints, entropy_seed};
use futures::future::BoxFuture;
use indicatif::ProgressBar;
use std::time::Duration;

/// Load-tests a showtime with simulated buyers, then checks that sales and payments are consistent.
#[derive(Debug, Clone, clap::Args)]
pub struct RushArgs {
    /// URL of a gateway; with several, buyers fail over from one to the next.
    #[arg(long = "url", required = true, env = "VESTIBULE_URL", value_delimiter = ',')]
    pub urls: Vec<String>,
    /// Id of the showtime.
    #[arg(long, env = "VESTIBULE_SHOWTIME")]
    pub showtime: String,
    /// Number of buyers.
    #[arg(long, default_value_t = 2_000)]
    pub buyers: u32,
    /// Number of further buyers who belong to a tout, so that staff can practise finding and excluding him. The showtime
    /// must be a date of a tour with review. Networks show only if this machine is a trusted proxy of the gateways. Implies
    /// `--allow-other-buyers`.
    #[arg(long, value_name = "BUYERS", default_value_t = 0)]
    #[arg(value_parser = clap::value_parser!(u32).range(..=i64::from(TOUT_BUYERS_MAX)))]
    pub tout: u32,
    /// Maximum requests in flight; buyers waiting in the queue do not count.
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u32).range(1..=20_000))]
    pub concurrency: u32,
    /// Share of buyers who give up their seats: half release them, half leave them to expire.
    #[arg(long, value_name = "PERCENT", default_value = "10%")]
    pub abandon: Percent,
    /// Share of buyers whose card is declined: half try another card, half cancel.
    #[arg(long, value_name = "PERCENT", default_value = "5%")]
    pub decline: Percent,
    /// Seed for all random choices; the same seed gives the same buyer behaviour. If omitted, a random seed is used and
    /// reported.
    #[arg(long)]
    pub seed: Option<u64>,
    /// Seconds to wait for held seats to become free again, while buying and at the end; 0 does not wait.
    #[arg(long, default_value_t = 90)]
    pub wait_expiry: u64,
    /// Seconds after which unfinished buyers are stopped.
    #[arg(long, default_value_t = 1_800)]
    pub time_limit: u64,
    /// Allow for concurrent purchases and refunds by others: their seat changes are not violations.
    #[arg(long = "allow-other-buyers")]
    pub not_alone: bool,
    /// Print the report as one JSON object and hide the progress bar.
    #[arg(long)]
    pub json: bool,
}

impl RushArgs {
    /// The options for [`run`](super::run).
    pub fn options(&self) -> RushOptions {
        RushOptions {
            buyers: self.buyers,
            tout: self.tout,
            concurrency: self.concurrency,
            abandon: self.abandon.share(),
            decline: self.decline.share(),
            seed: self.seed.unwrap_or_else(|| entropy_seed() >> 16),
            wait_expiry: Duration::from_secs(self.wait_expiry),
            time_limit: Duration::from_secs(self.time_limit),
            not_alone: self.not_alone,
            ..RushOptions::new(self.showtime.as_str().into())
        }
    }

    /// Runs the load test over TCP, with a progress bar unless `json` is set. Returns `Err` if it could not start.
    pub async fn execute(&self) -> Result<RushReport, Box<dyn std::error::Error + Send + Sync>> {
        self.execute_with(Absences::default()).await
    }

    /// Like [`execute`](Self::execute), with buyers who drop out or miss their turn.
    pub async fn execute_with(
        &self,
        absences: Absences,
    ) -> Result<RushReport, Box<dyn std::error::Error + Send + Sync>> {
        Ok(self.execute_with_redirects(absences, Redirects::default()).await?.rush)
    }

    /// Like [`execute_with`](Self::execute_with), with buyers who pay on the provider's page.
    pub async fn execute_with_redirects(
        &self,
        absences: Absences,
        redirects: Redirects,
    ) -> Result<RedirectReport, Box<dyn std::error::Error + Send + Sync>> {
        // An `async fn` is compiled in the crate that awaits it. Boxing the future here keeps that work in this crate.
        fn boxed(args: &RushArgs, absences: Absences, redirects: Redirects) -> BoxFuture<'_, RushResult> {
            Box::pin(args.run(absences, redirects))
        }
        boxed(self, absences, redirects).await
    }

    async fn run(&self, absences: Absences, redirects: Redirects) -> RushResult {
        let options = self.options();
        let client = Client::new(&self.urls, options.client_settings(), options.seed)?;
        if options.tout > 0 {
            let tour = client.call(&endpoints::GET_LINE, &options.showtime).await?.tour;
            if !tour.is_some_and(|tour| tour.review) {
                return Err("--tout needs a date of a tour that has review switched on".into());
            }
        }
        let progress = if self.json { ProgressBar::hidden() } else { progress_bar(options.all_buyers()) };
        let settling = if redirects.is_enabled() { SETTLE_MAX } else { Duration::ZERO };
        let limit = options.time_limit + settling + options.wait_expiry + FINAL_CHECKS_TIMEOUT;
        match tokio::time::timeout(limit, run_with_redirects(client, options, absences, redirects, progress)).await {
            Ok(report) => Ok(report?),
            Err(_) => {
                Err(format!("the load test timed out after {} s, so nothing could be checked", limit.as_secs()).into())
            }
        }
    }
}

type RushResult = Result<RedirectReport, Box<dyn std::error::Error + Send + Sync>>;

/// The timeout for the final checks after the last buyer finishes.
const FINAL_CHECKS_TIMEOUT: Duration = Duration::from_secs(180);
