//! The keys that sign the codes of passes.

use super::state::Desk;
use crate::ground::fault::Fault;
use crate::passes::PassKeys;
use vestibule_cluster::Consistency;
use vestibule_engine::{DirectoryCommand, Outcome, PassKey, PutPassKeys, RequestId};

impl Desk {
    /// The pass keys. If the cluster has none yet, this makes them.
    pub(crate) async fn pass_keys(&self) -> Result<PassKeys, Fault> {
        PassKeys::new(&self.stored_pass_keys().await?)
    }

    pub(super) async fn stored_pass_keys(&self) -> Result<Vec<PassKey>, Fault> {
        for consistency in [Consistency::AppliedMin(0), Consistency::Linearizable] {
            let keys = self.cluster.pass_keys(consistency).await?;
            if !keys.is_empty() {
                return Ok(keys);
            }
        }
        let mut seed = [0; 32];
        seed[..16].copy_from_slice(&self.ids.draw().to_be_bytes());
        seed[16..].copy_from_slice(&self.ids.draw().to_be_bytes());
        let keys = vec![PassKey { number: 1, seed, created_at: self.clock.now() }];
        let command = DirectoryCommand::PutPassKeys(PutPassKeys { keys });
        match self.cluster.directory(RequestId(self.ids.draw()), command).await?.outcome()? {
            Outcome::PassKeys { keys } => Ok(keys),
            other => Err(Fault::internal(format!("installing pass keys gave {other:?}"))),
        }
    }
}
