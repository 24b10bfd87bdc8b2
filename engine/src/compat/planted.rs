//! Names of the bugs that version 0.1.0 could inject (plant) to test the simulator, kept for compatibility. The engine
//! ignores them, because bugs are now injected into a copy of the code: see `sim/planted`.

/// A bug, with its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Known {
    /// The bug.
    pub bug: Bug,
    /// The name on the command line.
    pub name: &'static str,
    /// A pointer to the bug's description.
    pub what: &'static str,
}

macro_rules! bugs {
    ($($bug:ident = $name:literal,)*) => {
        /// A bug that could be planted.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[allow(missing_docs, reason = "each is described in `sim/planted/bugs`")]
        pub enum Bug {
            $($bug,)*
        }

        /// Every bug that version 0.1.0 could inject.
        pub const BUGS: &[Known] = &[$(Known { bug: Bug::$bug, name: $name, what: "see sim/planted/bugs" },)*];
    };
}

bugs! {
    SkipSync = "skip-sync",
    IgnoreSyncError = "ignore-sync-error",
    AcknowledgeEarly = "acknowledge-early",
    SkipDirectorySync = "skip-directory-sync",
    VouchForCache = "vouch-for-cache",
    ForgetVote = "forget-vote",
    TruncateLess = "truncate-less",
    ForgetPosition = "forget-position",
    PurgeEarly = "purge-early",
    IgnoreChecksums = "ignore-checksums",
    LeaveLedger = "leave-ledger",
    ReadWithoutIndex = "read-without-index",
    ForgetReplies = "forget-replies",
    ReleaseForeign = "release-foreign",
    VoteAfterLog = "vote-after-log",
    IgnoreLogChecksums = "ignore-log-checksums",
    HalfQuorum = "half-quorum",
    ReuseNode = "reuse-node",
    ExpireByTimer = "expire-by-timer",
    KeepRows = "keep-rows",
    KeepState = "keep-state",
    ResetAdmissions = "reset-admissions",
    IgnoreRoom = "ignore-room",
    CallTooFast = "call-too-fast",
    PlaceByArrival = "place-by-arrival",
    LateOvertake = "late-overtake",
    DrawWithoutLast = "draw-without-last",
    HoldUncalled = "hold-uncalled",
    OfferToLast = "offer-to-last",
    ExpireSilently = "expire-silently",
    CompleteExpired = "complete-expired",
    CompleteTwice = "complete-twice",
    KeepExcess = "keep-excess",
    RefundTwice = "refund-twice",
    HoldAfterSale = "hold-after-sale",
    DropEvents = "drop-events",
    IgnoreKeys = "ignore-keys",
    PayUnrecorded = "pay-unrecorded",
    DenyUnheard = "deny-unheard",
    AwaitSilent = "await-silent",
    ChangesWithoutFirst = "changes-without-first",
    StampStepped = "stamp-stepped",
    SkipEvent = "skip-event",
}

#[cfg(feature = "planted")]
static PLANTED: std::sync::atomic::AtomicUsize = std::sync::atomic::AtomicUsize::new(usize::MAX);

/// Switches a bug on, for the whole process.
#[cfg(feature = "planted")]
pub fn plant(bug: Bug) {
    PLANTED.store(bug as usize, std::sync::atomic::Ordering::SeqCst);
}

/// The enabled bug, if any.
#[cfg(feature = "planted")]
pub fn planted() -> Option<&'static Known> {
    BUGS.iter().find(|known| is(known.bug))
}

/// Whether a bug is switched on.
#[cfg(feature = "planted")]
pub fn is(bug: Bug) -> bool {
    PLANTED.load(std::sync::atomic::Ordering::SeqCst) == bug as usize
}

/// Always `false` without the `planted` feature.
#[cfg(not(feature = "planted"))]
pub const fn is(_bug: Bug) -> bool {
    false
}

/// Always `None` without the `planted` feature.
#[cfg(not(feature = "planted"))]
pub const fn planted() -> Option<&'static Known> {
    None
}
