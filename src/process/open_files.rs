//! The open file limit (`RLIMIT_NOFILE`): raises the soft limit, and derives the connection limit from it.

use anyhow::ensure;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// File descriptors reserved for node connections, logs and the demo's data files.
const RESERVED_FILES: u64 = 256;

/// A node's maximum need: data files, peers, and one connection per gateway.
const NODE_FILES: u64 = 16_384;

/// Raises the limit to what a node may need, as far as the system allows.
pub(crate) fn raise_for_node() {
    raise(NODE_FILES);
}

/// Returns the connection limit: the requested number, or else the default capped by the open file limit. Raises that
/// limit if needed and allowed.
pub(crate) fn connection_limit(asked: Option<u32>, usual: usize) -> anyhow::Result<usize> {
    let wanted = asked.map_or(usual, |asked| asked as usize);
    let allowed = raise(wanted as u64 + RESERVED_FILES);
    let found = fit_connections(asked, usual, allowed)?;
    if found < wanted / 2 {
        tracing::warn!(
            event = "open_files_limited",
            connections = found,
            open_files = allowed,
            "the open file limit restricts connections: raise it with `ulimit -n`"
        );
    }
    Ok(found)
}

fn fit_connections(asked: Option<u32>, usual: usize, allowed: u64) -> anyhow::Result<usize> {
    let room = usize::try_from(allowed.saturating_sub(RESERVED_FILES).max(allowed / 2)).unwrap_or(usize::MAX);
    let Some(asked) = asked else { return Ok(usual.min(room)) };
    ensure!(
        asked as usize <= room,
        "--connections {asked} needs {} open files, and the system allows this process {allowed}: raise that (`ulimit -n`), \
         or ask for at most {room}",
        u64::from(asked) + RESERVED_FILES
    );
    Ok(asked as usize)
}

/// Raises the soft limit to `needed`, capped by the hard limit. Returns the resulting limit.
fn raise(needed: u64) -> u64 {
    let limit = getrlimit(Resource::Nofile);
    let Some(current) = limit.current else { return u64::MAX };
    let most = limit.maximum.unwrap_or(u64::MAX);
    let raised = needed.min(most);
    if current < raised && setrlimit(Resource::Nofile, Rlimit { current: Some(raised), ..limit }).is_ok() {
        return raised;
    }
    current
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn explicit_limit_must_fit_and_default_is_capped() {
        assert_eq!(fit_connections(None, 20_000, 1 << 20).ok(), Some(20_000));
        assert_eq!(fit_connections(None, 20_000, 4_096).ok(), Some(3_840));
        assert_eq!(fit_connections(None, 20_000, 256).ok(), Some(128));
        assert_eq!(fit_connections(Some(100_000), 20_000, 100_256).ok(), Some(100_000));
        let refusal = fit_connections(Some(100_000), 20_000, 4_096).expect_err("the file limit is too low").to_string();
        assert!(
            refusal.contains("100256 open files") && refusal.contains("4096") && refusal.contains("3840"),
            "{refusal}"
        );
    }
}
