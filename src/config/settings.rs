//! Reads the payment, sign-in or relay settings, from their own file or from a section of the configuration file.

use super::document::{read_text, render};
use super::file::{ConfigFile, SETTINGS_SECTIONS};
use anyhow::Context;
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;

/// Returns settings as TOML. `FILE#SECTION` names a section of a configuration file, which is how that file sets an
/// option such as `--payments`.
pub(crate) fn read_settings(path: &Path) -> anyhow::Result<String> {
    let split = |section| Some((path.as_os_str().as_bytes().strip_suffix(format!("#{section}").as_bytes())?, section));
    let Some((file, section)) = SETTINGS_SECTIONS.into_iter().find_map(split).filter(|_| !path.exists()) else {
        return read_text(path);
    };
    let file = ConfigFile::load(OsStr::from_bytes(file).as_ref())?;
    render(file.settings.get(section).context("the section is missing, or the file cannot be read twice")?)
}
