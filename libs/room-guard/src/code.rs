//! The code that takes an admission from the gateway to the site: `session.expiry.state.signature`.

use crate::session::Session;
use crate::signer::Signer;
use crate::state::State;

/// The path on the protected site that exchanges a code for the session cookie.
pub const CALLBACK_PATH: &str = "/.vestibule/callback";
/// How long a code is valid.
pub const CODE_TTL_SECS: u64 = 60;

const PURPOSE: &str = "code";

/// A verified code, which may have expired.
pub(crate) struct Code {
    pub(crate) session: Session,
    pub(crate) expires_at: u64,
    pub(crate) state: State,
}

impl Code {
    /// Verifies the `code` parameter of a callback's query.
    pub(crate) fn from_query(query: &str, signer: Signer<'_>) -> Option<Self> {
        let signed = query.split('&').find_map(|pair| pair.strip_prefix("code="))?;
        let (session, rest) = Session::decode(signer.verify(PURPOSE, signed, "")?)?;
        let (expires_at, state) = rest.split_once('.')?;
        Some(Self { session, expires_at: expires_at.parse().ok()?, state: State::decode(state)? })
    }
}

impl State {
    /// The URL that gives `session` to the browser that this state came from. `now` is in Unix seconds.
    pub fn callback_url(&self, session: &Session, signer: Signer<'_>, now: u64) -> String {
        let expires_at = now.saturating_add(CODE_TTL_SECS).min(session.expires_at);
        let code = signer.sign(PURPOSE, &format!("{}.{expires_at}.{}", session.encode(), self.encode()), "");
        format!("{}{CALLBACK_PATH}?code={code}", self.url().origin().as_str())
    }
}
