//! Logs in to a Kafka server with SASL.

use super::connection::{Api, Connection};
use super::scram::Scram;
use crate::client::Failure;
use crate::settings::{Mechanism, Sasl};
use crate::wire::{Reader, Writer};
use aws_lc_rs::{hmac, pbkdf2};

const HANDSHAKE: Api = Api { key: 17, version: 1 };
const AUTHENTICATE: Api = Api { key: 36, version: 0 };

pub(super) async fn log_in(connection: &mut Connection, sasl: &Sasl) -> Result<(), Failure> {
    let (name, hashes) = match sasl.mechanism {
        Mechanism::Plain => ("PLAIN", None),
        Mechanism::ScramSha256 => ("SCRAM-SHA-256", Some((hmac::HMAC_SHA256, pbkdf2::PBKDF2_HMAC_SHA256))),
        Mechanism::ScramSha512 => ("SCRAM-SHA-512", Some((hmac::HMAC_SHA512, pbkdf2::PBKDF2_HMAC_SHA512))),
    };
    if Reader(&connection.call(HANDSHAKE, Writer::default().text16(name)).await?).u16()? != 0 {
        return Err(Failure::Broken(format!("Kafka offers no login with {name} on this port")));
    }
    let Some(hashes) = hashes else {
        return say(connection, &format!("\0{}\0{}", sasl.user, sasl.password.0)).await.map(drop);
    };
    let scram = Scram::new(hashes, &sasl.user)?;
    let challenge = say(connection, &scram.greeting()).await?;
    let (proof, expected) = scram.prove(&sasl.password.0, &challenge)?;
    if say(connection, &proof).await?.split(',').next() != Some(&expected) {
        return Err(Failure::Broken("the server cannot prove that it knows the password".to_owned()));
    }
    Ok(())
}

async fn say(connection: &mut Connection, text: &str) -> Result<String, Failure> {
    let answer = connection.call(AUTHENTICATE, Writer::default().bytes32(text)).await?;
    let mut answer = Reader(&answer);
    let (code, _words, len) = (answer.u16()?, answer.text16()?, answer.u32()?);
    let text = String::from_utf8_lossy(answer.take(len as usize)?).into_owned();
    // Some servers refuse in SCRAM's own way. Their words are left out: they might repeat what we said.
    if code != 0 || text.starts_with("e=") {
        return Err(Failure::Broken("Kafka refuses the user or the password".to_owned()));
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::Secret;
    use tokio::io::{AsyncReadExt, AsyncWriteExt, BufReader, duplex};

    #[tokio::test]
    async fn a_plain_login_is_taken_or_refused() {
        let refused = Failure::Broken("Kafka refuses the user or the password".to_owned());
        for (code, expected) in [(0, Ok(())), (58, Err(refused))] {
            let (ours, mut theirs) = duplex(1024);
            theirs.write_all(b"\0\0\0\x11\0\0\0\x01\0\0\0\0\0\x01\0\x05PLAIN").await.unwrap();
            theirs.write_all(&[0, 0, 0, 12, 0, 0, 0, 2, 0, code, 0xff, 0xff, 0, 0, 0, 0]).await.unwrap();
            let sasl = Sasl { mechanism: Mechanism::Plain, user: "ann".to_owned(), password: Secret("pw".to_owned()) };
            assert_eq!(log_in(&mut Connection::new(BufReader::new(Box::new(ours))), &sasl).await, expected);

            let mut heard = Vec::new();
            theirs.read_to_end(&mut heard).await.unwrap();
            let handshake = b"\0\0\0\x1a\0\x11\0\x01\0\0\0\x01\0\x09vestibule\0\x05PLAIN".as_slice();
            let login = b"\0\0\0\x1e\0\x24\0\0\0\0\0\x02\0\x09vestibule\0\0\0\x07\0ann\0pw".as_slice();
            assert_eq!(heard, [handshake, login].concat());
        }
    }
}
