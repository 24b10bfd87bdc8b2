//! How many files and connections a process may have open. The system limits them, and lets a process raise its limit up
//! to another one.

use anyhow::ensure;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Open files besides the connections of buyers: those to nodes, logs, and of a demo the data of its nodes.
const RESERVED_FILES: u64 = 256;

/// What a node needs at most: its data, other nodes, and a connection of each gateway.
const NODE_FILES: u64 = 16_384;

/// Lets a node open as many files as it may need, or as the system allows.
pub(crate) fn raise_for_node() {
    raise(NODE_FILES);
}

/// The number of connections to allow: as many as asked for, or else as many as usual or as the system allows. Raises the
/// limit of this process if needed, as far as the system lets it.
pub(crate) fn connection_limit(asked: Option<u32>, usual: usize) -> anyhow::Result<usize> {
    let wanted = asked.map_or(usual, |asked| asked as usize);
    let allowed = raise(wanted as u64 + RESERVED_FILES);
    let found = fit_connections(asked, usual, allowed)?;
    if found < wanted / 2 {
        tracing::warn!(
            connections = found,
            "the system allows this process {allowed} open files: raise that (`ulimit -n`) for more connections"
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

/// Makes this process able to have so many open files, if the system lets it. Returns how many it can have.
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
        let refusal = fit_connections(Some(100_000), 20_000, 4_096).expect_err("they do not fit").to_string();
        assert!(
            refusal.contains("100256 open files") && refusal.contains("4096") && refusal.contains("3840"),
            "{refusal}"
        );
    }
}
