//! The real [`MemoryMeter`], which reads Linux's `/proc` and cgroup files.

use crate::seams::{MemoryMeter, MemoryUse};
use std::path::{Path, PathBuf};

/// The memory of this process.
#[derive(Debug, Clone)]
pub struct ProcessMemory {
    /// The limit that the operator has set, if any.
    configured_limit: Option<u64>,
    /// The root of the file system; another directory in tests.
    root: PathBuf,
}

impl ProcessMemory {
    /// Creates a meter with the operator's limit in bytes. A lower container or machine limit takes precedence.
    pub fn new(configured_limit: Option<u64>) -> Self {
        Self { configured_limit, root: PathBuf::from("/") }
    }

    /// The container's memory limit, or else the machine's total memory. `None` if neither is known.
    pub fn available_bytes(&self) -> Option<u64> {
        let machine = self.read_kib_field("proc/meminfo", "MemTotal:");
        // cgroups v1 reports "unlimited" as a huge number.
        self.container_limits().into_iter().chain(machine).min()
    }

    /// The data of all programs that the machine has yet to write to its disks, or 0 if that is unknown.
    pub(crate) fn unwritten_bytes(&self) -> u64 {
        ["Dirty:", "Writeback:"].into_iter().filter_map(|name| self.read_kib_field("proc/meminfo", name)).sum()
    }

    fn read_text(&self, path: impl AsRef<Path>) -> String {
        std::fs::read_to_string(self.root.join(path)).unwrap_or_default()
    }

    /// Reads a field such as `VmRSS:   1234 kB` and converts it to bytes.
    fn read_kib_field(&self, path: &str, name: &str) -> Option<u64> {
        let text = self.read_text(path);
        let line = text.lines().find_map(|line| line.strip_prefix(name))?;
        Some(line.split_whitespace().next()?.parse::<u64>().ok()? << 10)
    }

    /// The limits of the control groups that this process is in, from its own up to the outermost. Within a container,
    /// its own group is the outermost one that can be seen.
    fn container_limits(&self) -> Vec<u64> {
        let mut limits = Vec::new();
        for line in self.read_text("proc/self/cgroup").lines() {
            let mut parts = line.splitn(3, ':').skip(1);
            let (Some(controllers), Some(path)) = (parts.next(), parts.next()) else { continue };
            let (mount, names): (_, &[&str]) = match controllers {
                // Above `memory.high`, the kernel throttles the process almost to a halt.
                "" => ("sys/fs/cgroup", &["memory.max", "memory.high"]),
                _ if controllers.split(',').any(|controller| controller == "memory") => {
                    ("sys/fs/cgroup/memory", &["memory.limit_in_bytes"])
                }
                _ => continue,
            };
            for group in Path::new(path.trim_start_matches('/')).ancestors() {
                let texts = names.iter().map(|name| self.read_text(Path::new(mount).join(group).join(name)));
                limits.extend(texts.filter_map(|text| text.trim().parse::<u64>().ok()));
            }
        }
        limits
    }
}

impl MemoryMeter for ProcessMemory {
    /// Excludes the page cache, although containers count it, because the kernel reclaims it when memory is needed.
    fn read(&self) -> MemoryUse {
        let status = "proc/self/status";
        let used = self.read_kib_field(status, "RssAnon:").or_else(|| self.read_kib_field(status, "VmRSS:"));
        let limit = self.available_bytes().into_iter().chain(self.configured_limit).min();
        MemoryUse { used_bytes: used.unwrap_or_default(), limit_bytes: limit.unwrap_or_default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    /// Measures memory on a fake file system that contains these files.
    fn read(configured_limit: Option<u64>, files: &[(&str, &str)]) -> MemoryUse {
        let root = tempfile::tempdir().expect("a temporary directory");
        for (path, text) in files {
            let path = root.path().join(path);
            std::fs::create_dir_all(path.parent().expect("the path has a parent")).expect("a directory");
            std::fs::write(path, text).expect("a file");
        }
        ProcessMemory { configured_limit, root: root.path().into() }.read()
    }

    #[test]
    fn the_lowest_limit_counts() {
        let machine = ("proc/meminfo", "MemTotal:        8388608 kB\nMemFree:          1024 kB\n");
        let status = ("proc/self/status", "Name:\tvestibule\nVmRSS:\t  300000 kB\nRssAnon:\t  204800 kB\n");
        let v2 = ("proc/self/cgroup", "0::/system.slice/vestibule.service\n");
        let v1 = ("proc/self/cgroup", "9:name=systemd:/\n4:cpu,memory:/docker/0a1b\n0::/\n");
        let in_container = ("proc/self/cgroup", "0::/\n");
        let unlimited = "9223372036854771712\n";
        let mib = |configured_limit: Option<u64>, files: &[_]| {
            let MemoryUse { used_bytes, limit_bytes } = read(configured_limit, &[&[machine, status], files].concat());
            assert_eq!(used_bytes, 200 * MIB, "the page cache is not counted");
            limit_bytes / MIB
        };
        assert_eq!(mib(None, &[]), 8_192, "the default limit is the machine's memory");
        assert_eq!(mib(Some(512 * MIB), &[]), 512);
        assert_eq!(mib(Some(1 << 40), &[]), 8_192, "the limit is capped at the machine's memory");

        let own = ("sys/fs/cgroup/system.slice/vestibule.service/memory.max", "max\n");
        let high = ("sys/fs/cgroup/system.slice/vestibule.service/memory.high", "1073741824\n");
        let slice = ("sys/fs/cgroup/system.slice/memory.max", "2147483648\n");
        assert_eq!(mib(None, &[v2, own]), 8_192);
        assert_eq!(mib(None, &[v2, own, slice]), 2_048, "the parent cgroup's limit applies");
        assert_eq!(mib(None, &[v2, own, slice, high]), 1_024);
        assert_eq!(mib(None, &[in_container, ("sys/fs/cgroup/memory.max", "419430400\n")]), 400);

        assert_eq!(mib(None, &[v1, ("sys/fs/cgroup/memory/docker/0a1b/memory.limit_in_bytes", unlimited)]), 8_192);
        // A container sees its own group at the top.
        assert_eq!(mib(None, &[v1, ("sys/fs/cgroup/memory/memory.limit_in_bytes", "419430400\n")]), 400);
        assert_eq!(mib(Some(300 * MIB), &[v1, ("sys/fs/cgroup/memory/memory.limit_in_bytes", "419430400\n")]), 300);
    }

    #[test]
    fn missing_files_mean_no_limit() {
        assert_eq!(read(None, &[]), MemoryUse::default());
    }

    #[test]
    fn this_process_uses_memory() {
        let MemoryUse { used_bytes, limit_bytes } = ProcessMemory::new(None).read();
        assert!(used_bytes > 0 && used_bytes < limit_bytes, "{used_bytes} of {limit_bytes}");
    }
}
