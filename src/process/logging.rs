//! Installs the process's logger.

use super::systemd::LogOutput;
use crate::cli::LogFormat;
use std::fmt::Debug;
use std::io::IsTerminal;
use tracing::field::Field;
use tracing::{Event, Subscriber};
use tracing_subscriber::layer::{Context, SubscriberExt};
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{EnvFilter, Layer};

pub(crate) fn start(filter: &str, format: LogFormat) -> anyhow::Result<()> {
    let filter = EnvFilter::try_new(filter)?;
    // Colours are only for terminals: in a file or pipe they would appear as control codes.
    let has_colours = std::io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none_or(|set| set.is_empty());
    let logs =
        tracing_subscriber::fmt().with_env_filter(filter).with_ansi(has_colours).with_writer(LogOutput::detect());
    match format {
        LogFormat::Text => logs.finish().with(SledSyncFilter).init(),
        LogFormat::Json => logs.json().finish().with(SledSyncFilter).init(),
    }
    Ok(())
}

/// Drops sled's warning that the program `sync` is missing, as it is in the image. The node syncs sled's files itself.
struct SledSyncFilter;

impl<S: Subscriber> Layer<S> for SledSyncFilter {
    fn event_enabled(&self, event: &Event<'_>, _: Context<'_, S>) -> bool {
        let mut is_wanted = true;
        // Records of the crate `log` all have this target.
        if event.metadata().target() == "log" {
            event.record(&mut |_: &Field, value: &dyn Debug| {
                is_wanted &= !format!("{value:?}").starts_with("sync command before recovery failed");
            });
        }
        is_wanted
    }
}
