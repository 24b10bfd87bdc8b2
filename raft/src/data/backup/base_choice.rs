//! Chooses the full backup from which a replay begins, by how far the data then reaches.
//!
//! A backup's date only decides the order of the attempts, because version 0.5.0 took it from the backup machine's clock.

use super::Replayed;
use vestibule_engine::Timestamp;

/// How many backups with a date after the target are tried.
const LATER_MAX: usize = 8;
/// How many earlier backups may fail to improve on a replay that has a gap.
const MISSES_MAX: u32 = 3;

/// Returns the best result of `replay`, which gets an index into `dates`, and returns `None` for a backup that it cannot use.
///
/// `dates` are sorted. `log_end` is the time of the newest log object. Usually only one backup is replayed.
pub async fn best_replay<T, E>(
    dates: &[Timestamp],
    log_end: Timestamp,
    until: Option<Timestamp>,
    mut replay: impl AsyncFnMut(usize) -> Result<Option<(Replayed, T)>, E>,
) -> Result<Option<(Replayed, T)>, E> {
    let first_later = dates.partition_point(|date| *date <= until.unwrap_or(log_end));
    let earlier = (0..first_later).rev();
    let later = first_later..dates.len();
    let order: Vec<usize> = match until {
        Some(_) => earlier.chain(later.take(LATER_MAX)).collect(),
        None => later.rev().take(LATER_MAX).chain(earlier).collect(),
    };

    let mut best: Option<(Replayed, T)> = None;
    let mut misses = 0;
    for index in order {
        let is_later = index >= first_later;
        if let Some((best, _)) = &best {
            let is_covered = best.complete_until >= dates[index] && !best.has_gap();
            if is_covered || misses == MISSES_MAX || is_later && until.is_some() {
                break;
            }
        }
        match (replay(index).await?, &best) {
            (Some((new, _)), Some((old, _))) if reach(&new) <= reach(old) => misses += u32::from(!is_later),
            (Some(better), _) => best = Some(better),
            (None, _) => misses += u32::from(best.is_some() && !is_later),
        }
    }
    Ok(best)
}

fn reach(replayed: &Replayed) -> (Timestamp, bool) {
    (replayed.complete_until, replayed.incomplete.is_empty())
}
