//! Parsers for node addresses.

use std::collections::BTreeMap;
use std::str::FromStr;
use vestibule_raft::seams::check_address;

/// The addresses of nodes, by number.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Peers(pub(crate) BTreeMap<u64, String>);

impl FromStr for Peers {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut peers = BTreeMap::new();
        for part in text.split(',') {
            let (id, address) =
                part.split_once('=').ok_or_else(|| format!("{part:?} is not of the form id=host:port"))?;
            let id: u64 = id.trim().parse().map_err(|_| format!("{id:?} is not a node's number"))?;
            if id == 0 {
                return Err(format!("{part:?} is not of the form id=host:port with an id from 1"));
            }
            let address =
                self::address(address).map_err(|why| format!("{part:?} is not of the form id=host:port: {why}"))?;
            if peers.insert(id, address).is_some() {
                return Err(format!("node {id} is named twice"));
            }
        }
        Ok(Self(peers))
    }
}

/// The addresses of nodes; may be empty.
#[derive(Debug, Clone, Default)]
pub(crate) struct Addresses(pub(crate) Vec<String>);

impl FromStr for Addresses {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parts = text.split(',').filter(|part| !part.trim().is_empty());
        parts.map(address).collect::<Result<_, _>>().map(Self)
    }
}

/// Checks the name of a node.
pub(super) fn node_name(text: &str) -> Result<String, String> {
    vestibule_engine::check_node_name(text).map(|()| text.to_owned()).map_err(str::to_owned)
}

/// Checks the address of a node.
pub(super) fn address(text: &str) -> Result<String, String> {
    let text = text.trim();
    check_address(text).map(|()| text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn peers_parse_or_fail_with_a_reason() {
        let peers: Peers = "1=127.0.0.1:7101, 2=node-2:7102".parse().expect("two peers");
        assert_eq!(peers.0, BTreeMap::from([(1, "127.0.0.1:7101".to_owned()), (2, "node-2:7102".to_owned())]));
        for (bad, says) in [
            ("", "not of the form"),
            ("1", "not of the form"),
            ("0=a:1", "from 1"),
            ("x=a:1", "not a node's number"),
            ("1=a", "not of the form"),
            ("1=a:99999", "not of the form"),
            ("1=a:1,1=b:2", "twice"),
        ] {
            let error = bad.parse::<Peers>().expect_err(bad);
            assert!(error.contains(says), "{bad}: {error}");
        }
    }
}
