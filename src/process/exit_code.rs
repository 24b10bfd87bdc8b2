//! Exit codes that tell a supervisor not to restart the process. Every other failure exits with 1.

use std::process::ExitCode;
use vestibule_raft::data::DataDirError;
use vestibule_raft::node::{Expulsion, StartError};
use vestibule_raft::wal::OpenError;

/// The settings are invalid. clap uses the same code.
const CONFIG: u8 = 2;
const REMOVED: u8 = 3;
/// The data belongs to another node, or is lost, rolled back or damaged.
const DATA: u8 = 4;
/// The program is too old for the data or the cluster.
const OUTDATED: u8 = 5;

/// Marks an error as one in the settings.
pub(crate) fn invalid_config(error: anyhow::Error) -> anyhow::Error {
    StartError::Config(format!("{error:#}")).into()
}

pub(crate) fn of_error(error: &anyhow::Error) -> ExitCode {
    ExitCode::from(match (error.downcast_ref(), error.downcast_ref()) {
        (Some(StartError::Config(_)), _) => CONFIG,
        (Some(StartError::Log(OpenError::OtherFormat { .. })), _) | (_, Some(DataDirError::Newer { .. })) => OUTDATED,
        (Some(StartError::Log(OpenError::Io(_))), _)
        | (_, Some(DataDirError::Io { .. } | DataDirError::InUse(_) | DataDirError::Checkpoints(_))) => 1,
        (Some(StartError::Log(_) | StartError::ForeignCheckpoints(_)), _) | (_, Some(_)) => DATA,
        _ => 1,
    })
}

pub(crate) fn of_expulsion(expulsion: Option<Expulsion>) -> ExitCode {
    ExitCode::from(match expulsion {
        Some(Expulsion::Removed) => REMOVED,
        Some(Expulsion::WrongData) => DATA,
        Some(Expulsion::Outdated) => OUTDATED,
        _ => 1,
    })
}
