//! A connection to one Kafka server, with one request under way at most.

use crate::client::Failure;
use crate::endpoint::Stream;
use crate::wire::Writer;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

/// The longest answer, in bytes. It is enough for a topic with 100,000 partitions.
const ANSWER_LEN_MAX: u32 = 8 << 20;

/// A kind of request, as the protocol guide numbers it.
pub(super) struct Api {
    pub(super) key: u16,
    pub(super) version: u16,
}

pub(super) struct Connection {
    stream: Stream,
    correlation_id: u32,
}

impl Connection {
    pub(super) fn new(stream: Stream) -> Self {
        Self { stream, correlation_id: 0 }
    }

    /// Sends the body of a request, and gives that of its answer.
    pub(super) async fn call(&mut self, api: Api, body: Writer) -> Result<Vec<u8>, Failure> {
        self.correlation_id = self.correlation_id.wrapping_add(1);
        let request = Writer::default().u16(api.key).u16(api.version).u32(self.correlation_id).text16("vestibule");
        self.stream.write_all(&Writer::default().bytes32(request.raw(body)).0).await?;
        self.stream.flush().await?;

        let len = self.stream.read_u32().await?;
        if !(4..=ANSWER_LEN_MAX).contains(&len) || self.stream.read_u32().await? != self.correlation_id {
            return Err(Failure::rubbish());
        }
        let mut answer = vec![0; len as usize - 4];
        self.stream.read_exact(&mut answer).await?;
        Ok(answer)
    }
}
