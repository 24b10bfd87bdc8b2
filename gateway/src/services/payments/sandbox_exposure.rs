//! Notices when the public can reach a sandbox that is on only by default.

use std::sync::OnceLock;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;

/// Empty unless it is watched. It becomes true with the first forwarded request.
#[derive(Default)]
pub(crate) struct SandboxExposure(OnceLock<AtomicBool>);

impl SandboxExposure {
    pub(crate) fn watch(&self) {
        self.0.get_or_init(Default::default);
    }

    pub(crate) fn check(&self, is_forwarded: impl FnOnce() -> bool) {
        if self.0.get().is_some_and(|it| !it.load(Relaxed) && is_forwarded() && !it.swap(true, Relaxed)) {
            tracing::warn!(
                event = "sandbox_payments_exposed",
                "a request came through a proxy while sandbox payments are on, so anybody may get tickets without paying: \
                 set --public-url or --no-sandbox-payments, or confirm with --sandbox-payments"
            );
        }
    }

    pub(crate) fn is_exposed(&self) -> bool {
        self.0.get().is_some_and(|it| it.load(Relaxed))
    }
}
