//! Asks where the messages of a key go.

use super::connection::{Api, Connection};
use super::partition::partition_of;
use super::refusal::{LEADER_NOT_AVAILABLE, UNKNOWN_TOPIC, check, refusal};
use crate::client::Failure;
use crate::endpoint::Endpoint;
use crate::wire::{Reader, Writer};
use std::collections::BTreeMap;
use std::num::NonZeroU32;

/// The first version that can forbid the server to create the topic.
const METADATA: Api = Api { key: 3, version: 4 };

pub(super) struct Route {
    pub(super) partition: u32,
    pub(super) leader: Endpoint,
}

pub(super) async fn route(guide: &mut Connection, topic: &str, key: &str) -> Result<Route, Failure> {
    let (topic_count, may_create) = (1, 0);
    let answer = guide.call(METADATA, Writer::default().u32(topic_count).text16(topic).u8(may_create)).await?;
    let mut answer = Reader(&answer);

    let _throttle_ms = answer.u32()?;
    let mut servers = BTreeMap::new();
    for _ in 0..answer.u32()? {
        let (id, host, port, _rack) = (answer.u32()?, answer.text16()?, answer.u32()?, answer.text16()?);
        servers.insert(id, Endpoint { host, port: port.try_into().map_err(|_| Failure::rubbish())? });
    }
    let (_cluster, _controller, _topic_count) = (answer.text16()?, answer.u32()?, answer.u32()?);
    check(answer.u16()?, topic)?;
    let (_name, _is_internal) = (answer.text16()?, answer.take(1)?);

    let partition_count = NonZeroU32::new(answer.u32()?).ok_or_else(|| refusal(UNKNOWN_TOPIC, topic))?;
    let partition = partition_of(key.as_bytes(), partition_count);
    loop {
        // A partition's error may be about a follower. All that matters here is whether it has a leader.
        let (_error, index, leader) = (answer.u16()?, answer.u32()?, answer.u32()?);
        if index == partition {
            let leader = servers.remove(&leader).ok_or_else(|| refusal(LEADER_NOT_AVAILABLE, topic))?;
            return Ok(Route { partition, leader });
        }
        for _list in ["replicas", "in sync"] {
            let count = answer.u32()? as usize;
            answer.take(count.saturating_mul(4))?;
        }
    }
}
