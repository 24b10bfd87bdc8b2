//! Stores one batch of records in one partition.

use super::connection::{Api, Connection};
use super::refusal::check;
use crate::client::Failure;
use crate::message::{CONTENT_TYPE, Message};
use crate::pool::PATIENCE;
use crate::wire::{Reader, Writer};
use std::time::{SystemTime, UNIX_EPOCH};

/// The first version whose records have headers.
const PRODUCE: Api = Api { key: 0, version: 3 };
/// The format of batches that goes with it.
const MAGIC: u8 = 2;
/// On the wire this is -1: every replica that is in sync must have the batch.
const ACKS_ALL: u16 = u16::MAX;

pub(super) async fn produce(
    leader: &mut Connection,
    topic: &str,
    partition: u32,
    messages: &[&Message],
) -> Result<(), Failure> {
    // Half, so that the leader's own word on slow replicas arrives in time.
    let (no_transaction, timeout_ms) = (u16::MAX, PATIENCE.as_millis() as u32 / 2);
    let request = Writer::default().u16(no_transaction).u16(ACKS_ALL).u32(timeout_ms);
    let request = request.u32(1).text16(topic).u32(1).u32(partition).bytes32(batch(messages));

    let answer = leader.call(PRODUCE, request).await?;
    let mut answer = Reader(&answer);
    if (answer.u32()?, answer.text16()?.as_str(), answer.u32()?, answer.u32()?) != (1, topic, 1, partition) {
        return Err(Failure::rubbish());
    }
    check(answer.u16()?, topic)
}

fn batch(messages: &[&Message]) -> Writer {
    let count = messages.len() as u32;
    let now_ms = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis() as u64;
    // All bits set is -1, for "none": the producer's id (8 bytes), its epoch (2) and its sequence number (4).
    let (uncompressed, no_producer) = (0, [0xff; 14]);
    let head = Writer::default().u16(uncompressed).u32(count.saturating_sub(1)).u64(now_ms).u64(now_ms);
    let head = head.raw(no_producer).u32(count);
    let checked = messages.iter().enumerate().fold(head, |all, (index, message)| sized(all, record(index, message)));

    let (first_offset, no_leader_epoch) = (0, u32::MAX);
    let rest = Writer::default().u32(no_leader_epoch).u8(MAGIC).u32(crc32c::crc32c(&checked.0)).raw(checked);
    Writer::default().u64(first_offset).bytes32(rest)
}

fn record(index: usize, message: &Message) -> Writer {
    let (attributes, time_delta, header_count) = (0, 0, 1);
    let record = varint(Writer::default().u8(attributes).u8(time_delta), index);
    let record = sized(sized(record, &message.key), &message.body);
    sized(sized(varint(record, header_count), "content-type"), CONTENT_TYPE)
}

fn sized(writer: Writer, bytes: impl AsRef<[u8]>) -> Writer {
    varint(writer, bytes.as_ref().len()).raw(bytes)
}

/// Seven bits a byte, the lowest first. The very lowest is the sign.
fn varint(mut writer: Writer, number: usize) -> Writer {
    let mut rest = number << 1;
    while rest >= 0x80 {
        writer = writer.u8(rest as u8 | 0x80);
        rest >>= 7;
    }
    writer.u8(rest as u8)
}
