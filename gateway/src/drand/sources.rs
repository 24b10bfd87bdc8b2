//! Fetches drand rounds, only from the configured URLs.

use super::chain::{BadRound, Chain};
use crate::common::blocking::BlockingPool;
use std::time::Duration;
use vestibule_outbound::{Address, Answer, Outbound, OutboundError};

/// The timeout for each URL.
const FETCH_TIMEOUT: Duration = Duration::from_secs(5);

/// Base URLs that serve the drand HTTP API.
#[derive(Clone)]
pub(crate) struct DrandSources {
    urls: Vec<String>,
    client: Outbound,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid drand URL {0:?}: expected https://, or http:// on this machine, without ? or #")]
pub(crate) struct InvalidDrandUrl(String);

#[derive(Debug, thiserror::Error)]
enum FetchError {
    #[error("request timed out")]
    TimedOut,
    #[error(transparent)]
    NoAnswer(#[from] OutboundError),
    #[error("HTTP status {0}")]
    Refused(u16),
    #[error("invalid response: {0}")]
    Unreadable(String),
    #[error(transparent)]
    Bad(#[from] BadRound),
}

impl DrandSources {
    pub(crate) fn new(urls: &[String]) -> Result<Self, InvalidDrandUrl> {
        let known = urls.iter().map(|url| parse_base_url(url).ok_or_else(|| InvalidDrandUrl(url.clone())));
        let urls = known.collect::<Result<Vec<_>, _>>()?;
        Ok(Self { urls, client: Outbound::new() })
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.urls.is_empty()
    }

    /// Returns the round's proof from the first URL that serves it, or `None`. Failures are logged.
    pub(crate) async fn fetch(&self, chain: &'static Chain, round: u64, pool: &BlockingPool) -> Option<Vec<u8>> {
        for url in &self.urls {
            let fetched = tokio::time::timeout(FETCH_TIMEOUT, self.fetch_from(url, chain, round, pool)).await;
            match fetched.unwrap_or(Err(FetchError::TimedOut)) {
                Ok(proof) => return Some(proof),
                Err(error) => {
                    tracing::warn!(
                        event = "drand_fetch_failed",
                        url,
                        chain = chain.name,
                        round,
                        %error,
                        "failed to fetch drand round"
                    )
                }
            }
        }
        None
    }

    async fn fetch_from(
        &self,
        url: &str,
        chain: &'static Chain,
        round: u64,
        pool: &BlockingPool,
    ) -> Result<Vec<u8>, FetchError> {
        let unreadable = |error: &dyn std::fmt::Display| FetchError::Unreadable(error.to_string());
        let address = Address::of_operator(&format!("{url}/{}/public/{round}", chain.hash));
        let Answer { status, body: json, .. } = self.client.get(&address.map_err(|error| unreadable(&error))?).await?;
        if status != 200 {
            return Err(FetchError::Refused(status));
        }
        let read = pool.run(move || chain.read(round, &json)).await;
        Ok(read.map_err(|service_error| unreadable(&service_error))??)
    }
}

/// Validates a base URL and strips its trailing slash.
fn parse_base_url(url: &str) -> Option<String> {
    (Address::of_operator(url).is_ok() && !url.contains(['?', '@'])).then(|| url.trim_end_matches('/').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_must_be_https_or_loopback() {
        for good in [
            "https://drand.example",
            "https://drand.example:8443/v1/",
            "http://127.0.0.1:9",
            "http://[::1]:9/",
            "http://localhost",
        ] {
            let url = parse_base_url(good).unwrap_or_else(|| panic!("{good}"));
            assert!(!url.ends_with('/') && good.starts_with(&url));
        }
        for bad in [
            "",
            "drand.example",
            "http://drand.example",
            "http://10.0.0.1",
            "ftp://127.0.0.1",
            "https://a@drand.example",
            "https://drand.example?x",
            "https://",
            "http://127.0.0.1.example",
        ] {
            assert_eq!(parse_base_url(bad), None, "{bad}");
        }
    }
}
