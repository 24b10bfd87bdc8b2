//! The metrics of every process: its version, and Prometheus' standard `process_*` metrics, which need Linux's `/proc`.

use crate::cli::VERSION;
use rustix::process::{Resource, getrlimit};
use std::fs::{read_dir, read_to_string};

/// The unit of times in `/proc`, which Linux fixes for programs (`USER_HZ`).
const TICKS_PER_SECOND: f64 = 100.0;

/// Renders the metrics in the OpenMetrics text format, without `# EOF`. A value that cannot be read is left out.
pub(crate) fn render() -> String {
    let [stat, status, system] =
        ["/proc/self/stat", "/proc/self/status", "/proc/stat"].map(|path| read_to_string(path).unwrap_or_default());
    let seconds = |field| Some(stat_field(&stat, field)? / TICKS_PER_SECOND);
    let cpu = seconds(14).zip(seconds(15)).map(|(user, kernel)| user + kernel);
    let started = keyed_value(&system, "btime ").zip(seconds(22)).map(|(boot, since_boot)| boot + since_boot);
    let bytes = |key| Some(keyed_value(&status, key)? * 1024.0);
    let open_files = read_dir("/proc/self/fd").ok().map(|files| files.count() as f64);
    let open_files_max = getrlimit(Resource::Nofile).current.map(|limit| limit as f64);

    let version = format!("{{version=\"{VERSION}\"}}");
    let metrics = [
        ("vestibule_build_info", "gauge", version.as_str(), "Always 1, by the program's `version`", Some(1.0)),
        ("process_cpu_seconds", "counter", "_total", "User and system CPU time", cpu),
        ("process_start_time_seconds", "gauge", "", "Unix time at which the process started", started),
        ("process_resident_memory_bytes", "gauge", "", "Resident memory", bytes("VmRSS:")),
        ("process_virtual_memory_bytes", "gauge", "", "Virtual memory", bytes("VmSize:")),
        ("process_threads", "gauge", "", "Operating system threads", keyed_value(&status, "Threads:")),
        ("process_open_fds", "gauge", "", "Open file descriptors", open_files),
        ("process_max_fds", "gauge", "", "The limit of open file descriptors", open_files_max),
    ];
    let families = metrics.into_iter().filter_map(|(name, kind, suffix, help, value)| {
        Some(format!("# HELP {name} {help}.\n# TYPE {name} {kind}\n{name}{suffix} {}\n", value?))
    });
    families.collect()
}

/// A field of `/proc/self/stat`, numbered as in proc(5). Field 2 is the program's name, which may contain anything.
fn stat_field(stat: &str, number: usize) -> Option<f64> {
    stat.rsplit_once(')')?.1.split_whitespace().nth(number - 3)?.parse().ok()
}

/// The first number on the line that starts with `key`.
fn keyed_value(text: &str, key: &str) -> Option<f64> {
    text.lines().find_map(|line| line.strip_prefix(key))?.split_whitespace().next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stat_fields_are_found_after_any_program_name() {
        let stat = "7 (a) b) S 1 7 7 0 -1 4194304 90 0 0 0 140 15 0 0 20 0 4 0 2200";
        assert_eq!(
            [14, 15, 22, 23].map(|field| stat_field(stat, field)),
            [Some(140.0), Some(15.0), Some(2200.0), None]
        );
    }
}
