//! Fixtures of released versions: stored data, recorded API responses and binaries, and the last release's interface
//! snapshots.
//!
//! The stored data is in `tests/released`, one directory per release, compressed with zstd. The binaries are too large
//! for the repository. They are in the directory `VESTIBULE_SHARED`, which defaults to `../shared` beside the
//! repository.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{File, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use vestibule_engine::Level;

/// A release, by its commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Release(&'static str);

/// Version 0.1, at cluster level 1.
pub(crate) const FIRST: Release = Release("273088d");
/// Version 0.2, at cluster level 2.
pub(crate) const SECOND: Release = Release("ccc2cee");
/// A later release of version 0.2, at cluster level 3.
pub(crate) const THIRD: Release = Release("4620d53");
/// Version 0.4, at cluster level 4.
pub(crate) const FOURTH: Release = Release("e017737");
/// Version 0.5, at cluster level 5.
pub(crate) const FIFTH: Release = Release("bab4449");
/// Version 0.6, at cluster level 6.
pub(crate) const SIXTH: Release = Release("3fdb85d");
pub(crate) const ALL: [Release; 6] = [FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH];
pub(crate) const LAST: Release = ALL[ALL.len() - 1];

/// The first two releases store each response in its own file. This lists the files with their API paths. `SHOWTIME`
/// stands for an id.
const ANSWER_FILES: [(&str, &str); 6] = [
    ("showtime", "/showtimes/SHOWTIME"),
    ("queue", "/showtimes/SHOWTIME/queue"),
    ("seats", "/showtimes/SHOWTIME/seats"),
    ("report", "/showtimes/SHOWTIME/report"),
    ("orders", "/orders?showtimeId=SHOWTIME"),
    ("drafts", "/drafts"),
];

impl Release {
    /// Every release has raised the level by one.
    pub(crate) fn level(self) -> Level {
        (1..).zip(ALL).find_map(|(level, release)| (release == self).then_some(level)).expect("a listed release")
    }

    fn file(self, name: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released").join(self.0).join(name)
    }

    /// The content of a compressed file.
    fn decompressed(self, name: &str) -> impl io::Read {
        let packed = File::open(self.file(name)).expect("the file is in the repository");
        zstd::stream::read::Decoder::new(packed).expect("the file is compressed with zstd")
    }

    /// A recorded API response, or `None` if it was not recorded.
    pub(crate) fn recorded_response(self, name: &str) -> Option<Value> {
        let text = std::fs::read(self.file(&format!("{name}.json"))).ok()?;
        Some(serde_json::from_slice(&text).expect("JSON"))
    }

    /// The recorded API responses to the organiser, by path.
    pub(crate) fn recorded_responses(self) -> BTreeMap<String, Value> {
        if let Some(mut answers) = self.recorded_response("answers") {
            return serde_json::from_value(answers["asOrganiser"].take()).expect("answers by path");
        }
        let showtime = self.recorded_response("showtime").expect("every release recorded the showtime response");
        let id = showtime["showtimeId"].as_str().expect("an id");
        ANSWER_FILES
            .iter()
            .filter_map(|(name, path)| Some((path.replace("SHOWTIME", id), self.recorded_response(name)?)))
            .collect()
    }

    /// The release's OpenAPI document.
    pub(crate) fn openapi(self) -> Value {
        serde_json::from_reader(io::BufReader::new(self.decompressed("openapi.json.zst"))).expect("JSON")
    }

    /// The lines of the release's snapshot `NAME.txt`.
    pub(crate) fn lines(self, name: &str) -> BTreeSet<String> {
        let file = self.file(&format!("{name}.txt"));
        let text = std::fs::read_to_string(&file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        assert!(!text.is_empty(), "{} is empty", file.display());
        text.lines().map(str::to_owned).collect()
    }

    /// With `UPDATE_EXPECT`, writes a snapshot that is missing. An existing snapshot is never replaced.
    pub(crate) fn record_if_missing(self, name: &str, lines: &BTreeSet<String>) {
        let file = self.file(&format!("{name}.txt"));
        if std::env::var_os("UPDATE_EXPECT").is_some() && !file.exists() {
            std::fs::write(file, lines.iter().map(|line| format!("{line}\n")).collect::<String>()).expect("a file");
        }
    }

    /// Fails unless the snapshot has exactly these lines.
    pub(crate) fn assert_snapshot(self, name: &str, lines: &BTreeSet<String>) {
        self.record_if_missing(name, lines);
        let snapshot = self.lines(name);
        assert_eq!(snapshot.symmetric_difference(lines).collect::<Vec<_>>(), [""; 0], "{name} of {}", self.0);
    }

    /// Fails on any breaking change, except the intended ones that `known-changes.txt` lists.
    #[track_caller]
    pub(crate) fn assert_compatible(self, interface: &str, changes: Vec<String>) {
        let known = if self.file("known-changes.txt").exists() { self.lines("known-changes") } else { BTreeSet::new() };
        let changes = changes.into_iter().map(|change| format!("{interface}: {change}"));
        let new: Vec<String> = changes.filter(|change| !known.contains(change)).collect();
        let file = format!("tests/released/{}/known-changes.txt", self.0);
        assert!(
            new.is_empty(),
            "this breaks released programs. If that is intended, add to {file}:\n{}",
            new.join("\n")
        );
    }

    /// Extracts the release's binary into a directory, and returns the path. Skips the test if the binary is
    /// unavailable.
    pub(crate) fn program(self, directory: &Path) -> Option<PathBuf> {
        program(self, directory).map_err(vestibule_servers::skip_test).ok()
    }

    /// Writes the release's backup into a directory, and returns the path.
    pub(crate) fn backup(self, directory: &Path) -> PathBuf {
        let path = directory.join("backup");
        let mut file = File::create(&path).expect("a file");
        io::copy(&mut self.decompressed("backup.zst"), &mut file).expect("the backup can be decompressed");
        path
    }

    /// Extracts the data of the release's three nodes into a directory. Returns the parent of the node directories.
    pub(crate) fn data(self, directory: &Path) -> PathBuf {
        self.extract("data.tar.zst", directory)
    }

    /// Like [`Self::data`], for the cluster that was killed during a sale. It also extracts that cluster's `backup`.
    pub(crate) fn killed_data(self, directory: &Path) -> PathBuf {
        self.extract("killed.tar.zst", directory)
    }

    fn extract(self, name: &str, directory: &Path) -> PathBuf {
        let mut command = Command::new("tar");
        let mut tar = command.arg("--extract").current_dir(directory).stdin(Stdio::piped()).spawn().expect("tar runs");
        let mut archive = tar.stdin.take().expect("tar's stdin is piped");
        io::copy(&mut self.decompressed(name), &mut archive).expect("tar reads the whole archive");
        drop(archive);
        assert!(tar.wait().expect("the process exits").success(), "tar cannot read the archive");
        directory.join("data")
    }
}

fn program(release: Release, directory: &Path) -> Result<PathBuf, String> {
    if !cfg!(all(target_os = "linux", target_arch = "x86_64")) {
        return Err("the released program is for x86-64 Linux".to_owned());
    }
    let mut unpacking = decompress_command(release)?;
    let program = directory.join("vestibule");
    let status = unpacking.stdout(File::create(&program).expect("a file")).status();
    assert!(status.expect("the decompressor runs").success(), "{unpacking:?}");
    // A program that is still open for writing cannot be started.
    drop(unpacking);
    std::fs::set_permissions(&program, Permissions::from_mode(0o755)).expect("the file is ours");
    let runs = Command::new(&program).arg("--version").output().is_ok_and(|output| output.status.success());
    if runs { Ok(program) } else { Err("the released program does not run here".to_owned()) }
}

/// A command that decompresses a released binary from xz to standard output.
fn decompress_command(release: Release) -> Result<Command, String> {
    const PYTHON: &str = "import lzma, shutil, sys; shutil.copyfileobj(lzma.open(sys.argv[1]), sys.stdout.buffer)";
    let beside = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared");
    let shared = std::env::var_os("VESTIBULE_SHARED").map_or_else(beside, PathBuf::from);
    let packed = shared.join("data/released").join(release.0).join("vestibule.xz");
    if !packed.is_file() {
        return Err(format!("{} is not there", packed.display()));
    }
    let tools: [(&str, &[&str]); 2] = [("xz", &["--decompress", "--stdout"]), ("python3", &["-c", PYTHON])];
    let is_there =
        |tool: &str| Command::new(tool).arg("--version").output().is_ok_and(|output| output.status.success());
    let (tool, args) = tools.into_iter().find(|(tool, _)| is_there(tool)).ok_or("neither xz nor python3 is here")?;
    let mut command = Command::new(tool);
    command.args(args).arg(packed);
    Ok(command)
}
