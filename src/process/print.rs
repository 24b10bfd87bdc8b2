//! Printing to standard output without panicking on a broken pipe, and printing a fatal error.

/// Replaces the standard `println!`, which panics on a broken pipe, as when piped to `head`.
macro_rules! println {
    () => {
        $crate::process::print::print(format_args!("\n"))
    };
    ($($what:tt)*) => {
        $crate::process::print::print(format_args!("{}\n", format_args!($($what)*)))
    };
}

/// Replaces the standard `print!`, which panics on a broken pipe.
macro_rules! print {
    ($($what:tt)*) => {
        $crate::process::print::print(format_args!($($what)*))
    };
}

use super::systemd::LogOutput;
use crate::cli::LogFormat;
use std::fmt::Arguments;
use std::io::{self, ErrorKind, Write};

/// Prints to standard output, ignoring a broken pipe. Any other error, such as a full disk, exits the process because
/// the output is incomplete.
pub(crate) fn print(what: Arguments<'_>) {
    match write!(io::stdout().lock(), "{what}") {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            eprintln!("vestibule: standard output cannot be written: {error}");
            std::process::exit(1);
        }
        _ => {}
    }
}

/// Prints the error that ends the process, in the format of the logs. No log filter applies to it. Clap's help, and its
/// usage errors in plain text, end the process here.
pub(crate) fn error(error: &anyhow::Error, format: LogFormat) {
    let message = match error.downcast_ref::<clap::Error>() {
        Some(usage) if format == LogFormat::Text || !usage.use_stderr() => usage.exit(),
        Some(usage) => summarise(usage),
        None => format!("{error:#}"),
    };
    let line = match format {
        LogFormat::Text => format!("vestibule: {message}\n"),
        LogFormat::Json => {
            let timestamp = format!("{:.6}", jiff::Timestamp::now());
            let fields = serde_json::json!({ "event": "fatal_error", "message": message });
            let line = serde_json::json!({ "timestamp": timestamp, "level": "ERROR", "fields": fields, "target": "vestibule" });
            format!("{line}\n")
        }
    };
    let _ = LogOutput::detect().at(tracing::Level::ERROR).write_all(line.as_bytes());
}

/// The first paragraph of a usage error, as one line.
pub(crate) fn summarise(usage: &clap::Error) -> String {
    let text = usage.to_string();
    let first = text.trim_start_matches("error: ").split("\n\n").next().unwrap_or_default();
    first.split_whitespace().collect::<Vec<_>>().join(" ")
}
