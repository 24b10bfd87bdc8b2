//! Options of `vestibule check-config`.

use clap::Args;
use std::ffi::OsString;

#[derive(Debug, Args)]
pub(crate) struct CheckConfigArgs {
    /// The command to check, with any further options, such as `node --id 1`. By default, each of `node`, `gateway`,
    /// `relay` and `ctl backup` that has a section in the file.
    #[arg(trailing_var_arg = true)]
    pub(crate) command: Vec<OsString>,
}
