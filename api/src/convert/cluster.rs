//! Conversions for [`bodies::cluster`](crate::bodies::cluster).

use crate::bodies::cluster::WantedNode;
use vestibule_engine::NodeRecord;

impl From<NodeRecord> for WantedNode {
    fn from(record: NodeRecord) -> Self {
        Self { id: record.node.0, state: record.state.into(), address: record.address }
    }
}
