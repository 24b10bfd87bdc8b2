//! The `links` cookie: ticket codes, and the paths of received tickets and waitlist entries, for *My tickets*.

use crate::http::problem::Problem;
use crate::http::session::{cookie, set_cookie};
use crate::pages::shared::visit::Visit;
use http::HeaderMap;
use vestibule_api::pass_id::PassId;
use vestibule_engine::ShowtimeId;

const COOKIE: &str = "links";
const COOKIE_SECS: u64 = 400 * 24 * 60 * 60;
/// The oldest link is dropped beyond this number.
const LINKS_MAX: usize = 12;
const LINK_LEN_MAX: usize = 160;

/// The links that were opened in this browser, newest first. They are untrusted.
pub(super) struct SavedLinks(Vec<String>);

impl SavedLinks {
    pub(super) fn read(visit: &Visit, headers: &HeaderMap) -> Self {
        let site = visit.app.ctx.site();
        let links = cookie(headers, COOKIE, &site).unwrap_or_default();
        let is_valid = |link: &&str| {
            (1..=LINK_LEN_MAX).contains(&link.len())
                && link.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_/".contains(&byte))
        };
        Self(links.split('.').filter(is_valid).take(LINKS_MAX).map(str::to_owned).collect())
    }

    pub(super) fn add(visit: &mut Visit, headers: &HeaderMap, link: &str) -> Result<(), Problem> {
        let others = Self::read(visit, headers).0.into_iter().filter(|other| other != link);
        let all: Vec<_> = std::iter::once(link.to_owned()).chain(others).take(LINKS_MAX).collect();
        visit.add_cookie(set_cookie(COOKIE, &all.join("."), COOKIE_SECS, &visit.app.ctx.site())?);
        Ok(())
    }

    pub(super) fn codes(&self) -> Vec<&String> {
        self.0.iter().filter(|link| !link.starts_with('/')).collect()
    }

    /// The received tickets, each with its token.
    pub(super) fn passes(&self) -> Vec<(PassId, &str)> {
        let parts = self.0.iter().filter_map(|link| link.strip_prefix("/passes/")?.split_once('/'));
        parts.filter_map(|(pass, token)| Some((pass.parse().ok()?, token))).collect()
    }

    pub(super) fn waitlists(&self) -> Vec<ShowtimeId> {
        self.0
            .iter()
            .filter_map(|link| link.strip_prefix("/showtimes/")?.strip_suffix("/waitlist")?.parse().ok())
            .collect()
    }
}
