//! Maps `rskafka` and Kafka errors to messages for operators.

use crate::client::Failure;
use rskafka::client::error::{Error, ProtocolError};
use rskafka::{BackoffError, ConnectionError};

pub(super) fn failure(error: &Error, topic: &str) -> Failure {
    match error {
        Error::ServerError { protocol_error, .. } => protocol_failure(*protocol_error, topic),
        Error::RetryFailed(BackoffError::DeadlineExceded { source, .. })
        | Error::Connection(ConnectionError::RetryFailed(BackoffError::DeadlineExceded { source, .. })) => {
            source.downcast_ref().map_or_else(|| connection_failure(&source.to_string()), |cause| failure(cause, topic))
        }
        Error::Connection(cause) => connection_failure(&cause.to_string()),
        _ => connection_failure(&error.to_string()),
    }
}

pub(super) fn protocol_failure(error: ProtocolError, topic: &str) -> Failure {
    use ProtocolError as Code;
    let words = match error {
        Code::MessageTooLarge | Code::RecordListTooLarge => {
            return Failure::Final(format!("the message is too large for the topic {topic}"));
        }
        // Kafka lists only the topics that the user is authorised for.
        Code::UnknownTopicOrPartition => "does not exist: create it, or give this user the right to write to it",
        Code::LeaderNotAvailable | Code::NotLeaderOrFollower => "has a partition whose leader is gone or changing",
        Code::RequestTimedOut => "has replicas that did not confirm in time",
        Code::NotEnoughReplicas | Code::NotEnoughReplicasAfterAppend => "has too few replicas in sync",
        Code::TopicAuthorizationFailed | Code::ClusterAuthorizationFailed => {
            "is not open to this user, who needs the right to write"
        }
        Code::InvalidTimestamp => "refuses our time of day: check the clocks",
        Code::KafkaStorageError => "is on a disk that is full or broken",
        _ => "refuses the messages",
    };
    let why = format!("the topic {topic} {words} (Kafka's error {error})");
    match error {
        // A connection caches partition leaders, and these errors can mean that a leader has moved. Reconnecting
        // refreshes them.
        Code::LeaderNotAvailable
        | Code::NotLeaderOrFollower
        | Code::UnknownTopicOrPartition
        | Code::KafkaStorageError => Failure::Broken(why),
        _ => Failure::Refused(why),
    }
}

/// The library gives the reason for a failed connection only as text.
fn connection_failure(text: &str) -> Failure {
    let says = |parts: &[&str]| parts.iter().any(|part| text.contains(part));
    let why = if let Some(rest) = text.strip_prefix("error connecting to broker ") {
        format!("cannot connect to {}", rest.replace('"', "").replace("IO Error: ", ""))
    } else if says(&["UnsupportedSaslMechanism", "unsupported sasl mechanism", "IllegalSaslState"]) {
        "Kafka offers no login with this mechanism on this port".to_owned()
    } else if says(&["Sasl handshake failed"]) && !says(&["Sasl handshake failed: Request error"]) {
        // Omit the server's message, which might echo the credentials.
        "Kafka refuses the user or the password".to_owned()
    } else if says(&["early eof"]) {
        "the broker closed the connection: if that goes on, check the port, and whether it needs TLS or a login"
            .to_owned()
    } else {
        format!("the connection broke: {text}")
    };
    Failure::Broken(why)
}
