//! What `ctl status` says about shards that approach their limit on showtimes.

use vestibule_engine::GroupUsage;

const REMEDY: &str = "add shards with `vestibule ctl groups`";

/// The problem if no shard takes a new sale.
pub(super) fn describe_full_shards(usage: &[GroupUsage]) -> Option<String> {
    (!usage.is_empty() && usage.iter().all(GroupUsage::is_full))
        .then(|| format!("every shard has reached its limit on performances, so new ones are refused: {REMEDY}"))
}

/// The notice if that will soon be so. One full shard needs no action while others have room.
pub(super) fn describe_filling_shards(usage: &[GroupUsage]) -> Option<String> {
    (usage.iter().all(GroupUsage::is_nearly_full) && !usage.iter().all(GroupUsage::is_full))
        .then(|| format!("every shard has used 90 % of its limit on performances: {REMEDY}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::GroupId;

    #[test]
    fn shards_are_reported_once_none_has_room() {
        let reported = |used: &[u64]| {
            let usage: Vec<_> = used.iter().map(|&used| GroupUsage { group: GroupId(1), used, max: 100 }).collect();
            (describe_filling_shards(&usage).is_some(), describe_full_shards(&usage).is_some())
        };
        assert_eq!(reported(&[]), (false, false));
        assert_eq!(reported(&[100, 89]), (false, false));
        assert_eq!(reported(&[100, 90]), (true, false));
        assert_eq!(reported(&[100, 101]), (false, true));
    }
}
