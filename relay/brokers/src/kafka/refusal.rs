//! Kafka's error codes, in words for operators.

use crate::client::Failure;

pub(super) const UNKNOWN_TOPIC: u16 = 3;
pub(super) const LEADER_NOT_AVAILABLE: u16 = 5;

/// Passes if the code is that of success.
pub(super) fn check(code: u16, topic: &str) -> Result<(), Failure> {
    if code == 0 { Ok(()) } else { Err(refusal(code, topic)) }
}

pub(super) fn refusal(code: u16, topic: &str) -> Failure {
    let words = match code {
        10 | 18 => return Failure::Final(format!("the message is too large for the topic {topic}")),
        UNKNOWN_TOPIC => "does not exist: create it",
        LEADER_NOT_AVAILABLE | 6 => "has a partition whose leader is gone or changing",
        7 => "has replicas that did not confirm in time",
        19 | 20 => "has too few replicas in sync",
        29 | 31 => "is not open to this user, who needs the right to write",
        32 => "refuses our time of day: check the clocks",
        56 => "is on a disk that is full or broken",
        _ => "refuses the messages",
    };
    let why = format!("the topic {topic} {words} (Kafka's error {})", code as i16);
    // A server that is cut off from its cluster knows no leaders, or old ones. A new link may ask another server.
    if matches!(code, LEADER_NOT_AVAILABLE | 6) { Failure::Broken(why) } else { Failure::Refused(why) }
}
