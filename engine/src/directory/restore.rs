//! What a restore from a backup changes in a directory.

use super::Directory;
use super::rows::Dirty;

impl Directory {
    /// Leaves out so many ids of each kind, which the old cluster may have given out after its backup. A token or a link
    /// with one of them must not come to mean something else. Not a command.
    pub fn skip_ids(&mut self, count: u64) {
        let super::Counters { organisation, venue, event, showtime } = &mut self.counters;
        for counter in [organisation, venue, event, showtime] {
            *counter += count;
        }
        self.dirty.insert(Dirty::Cluster);
    }

    /// Turns this into the directory of a new cluster that continues an old one.
    ///
    /// Nodes and placements belonged to the old cluster. The new one registers its own, as on its first start. The
    /// backup of a group may be a little younger than that of the directory, so no new showtime gets an id up to
    /// `last_showtime`, the highest counter of any group's showtimes.
    ///
    /// This is not a command: the events, and with them the chain, stay as they were.
    pub fn refound(&mut self, last_showtime: u64) {
        let nodes = std::mem::take(&mut self.nodes).into_keys().map(Dirty::Node);
        let placements = std::mem::take(&mut self.placements).into_keys().map(Dirty::Placement);
        self.dirty.extend(nodes.chain(placements));
        if last_showtime > self.counters.showtime {
            self.counters.showtime = last_showtime;
            self.dirty.insert(Dirty::Cluster);
        }
    }
}
