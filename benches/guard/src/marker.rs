//! The marker call that separates callgrind profiles.

/// A libc function that only [`mark`] calls. Our own functions cannot serve as markers, because release builds have no
/// symbols, and callgrind's client requests need unsafe code.
pub(crate) const MARK: &str = "getppid";

/// Ends one profile and begins the next. Without callgrind it has no effect.
pub(crate) fn mark() {
    std::hint::black_box(std::os::unix::process::parent_id());
}
