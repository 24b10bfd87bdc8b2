//! Printing to standard output without panicking on a broken pipe.

/// Replaces the standard `println!`, which panics on a broken pipe, as when piped to `head`.
macro_rules! println {
    () => {
        $crate::print::print(format_args!("\n"))
    };
    ($($what:tt)*) => {
        $crate::print::print(format_args!("{}\n", format_args!($($what)*)))
    };
}

/// Replaces the standard `print!`, which panics on a broken pipe.
macro_rules! print {
    ($($what:tt)*) => {
        $crate::print::print(format_args!($($what)*))
    };
}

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
