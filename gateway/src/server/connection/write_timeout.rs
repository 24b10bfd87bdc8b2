//! Write timeout: closes connections whose clients stop reading.
//!
//! Unread data fills the socket buffers and blocks further writes. hyper waits indefinitely, so the connection would
//! hold its permit until shutdown. The timeout applies only to writes that make no progress, not to long responses.

use std::pin::Pin;
use std::time::Duration;
use tokio::io::AsyncWrite;
use tokio_io_timeout::TimeoutWriter;

/// Wraps `io` so that writes fail after `limit` without progress.
pub(super) fn with_write_timeout<Io: AsyncWrite>(io: Io, limit: Duration) -> Pin<Box<TimeoutWriter<Io>>> {
    let mut io = TimeoutWriter::new(io);
    io.set_timeout(Some(limit));
    Box::pin(io)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io;
    use tokio::io::{AsyncReadExt, AsyncWriteExt, BufWriter, duplex};
    use tokio::time::{Instant, sleep, timeout};

    const LIMIT: Duration = Duration::from_secs(30);
    /// Bounds a test that would otherwise hang.
    const FOR_EVER: Duration = Duration::from_secs(3_600);

    /// Asserts that `write` fails when the limit is reached, and no earlier.
    async fn times_out(write: impl Future<Output = io::Result<()>>) {
        let start = Instant::now();
        let error = timeout(FOR_EVER, write).await.expect("the write ends").expect_err("the stalled write times out");
        assert_eq!(error.kind(), io::ErrorKind::TimedOut);
        let waited = start.elapsed();
        assert!(waited >= LIMIT && waited < LIMIT + Duration::from_secs(1), "after {waited:?}");
    }

    #[tokio::test(start_paused = true)]
    async fn stalled_write_times_out() {
        let (mut near, _far) = duplex(16);
        near.write_all(&[0; 16]).await.expect("there is room");
        let mut connection = with_write_timeout(near, LIMIT);
        // Idle time with nothing to write does not count.
        sleep(LIMIT * 2).await;
        times_out(connection.write_all(&[0; 16])).await;
    }

    #[tokio::test(start_paused = true)]
    async fn stalled_flush_or_shutdown_times_out() {
        let full = || {
            let (near, far) = duplex(16);
            (with_write_timeout(BufWriter::new(near), LIMIT), far)
        };
        let (mut connection, _far) = full();
        connection.write_all(&[0; 64]).await.expect("there is room");
        times_out(connection.flush()).await;
        let (mut connection, _far) = full();
        connection.write_all(&[0; 64]).await.expect("there is room");
        times_out(connection.shutdown()).await;
    }

    #[tokio::test(start_paused = true)]
    async fn slow_reader_does_not_time_out() {
        let (near, mut far) = duplex(16);
        let mut connection = with_write_timeout(near, LIMIT);
        let reader = async {
            for _ in 0..16 {
                sleep(LIMIT - Duration::from_secs(1)).await;
                far.read_exact(&mut [0; 4]).await?;
            }
            Ok(())
        };
        tokio::try_join!(connection.write_all(&[0; 64]), reader).expect("a progressing write does not time out");
    }
}
