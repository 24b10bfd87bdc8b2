use crate::payload::CHUNK_LEN;
use crate::primitives::TAG_LEN;
use crate::*;
use base64::prelude::*;
use std::io::Read;

/// The example key pair of the specification.
const PRIVATE: &str = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";
const PUBLIC: &str = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj";

fn encrypted(content: &[u8], recipients: &[Recipient]) -> Vec<u8> {
    let mut file = Vec::new();
    encrypt(content, recipients).unwrap().read_to_end(&mut file).unwrap();
    file
}

fn decrypted(file: &[u8], identities: &[Identity]) -> Result<Vec<u8>, Error> {
    let mut content = Vec::new();
    decrypt(file, identities)?.read_to_end(&mut content)?;
    Ok(content)
}

#[test]
fn decrypts_a_file_of_the_age_program() {
    let file = BASE64_STANDARD.decode(concat!(
        "YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBYaVFxclF3eWRqbEJleXc1cGpkM0ViMXdSSk5lNWg0TTFEQmQzbmpPbGdV",
        "CjFmL1hQOGdpYXVmZzNmRi9YdUJtLzdScEY5ZWMvbUZHMDFBRlIvbGpYWEUKLS0tIHBkTjFkU21XbkZsM0lmS2dHNGhyZjQvV0tr",
        "UnZGZzhFSUpHc3dQOTZ6ckEKMM7BYlzDPxlvQY2u20PaevY4+MlWSgdnN7LfttOGo7heJmuJ4BU=",
    ));
    let keys = Identity::parse_file(&format!("# public key: {PUBLIC}\n\n{PRIVATE}\n")).unwrap();
    assert_eq!(keys[0].recipient(), PUBLIC.parse().unwrap());
    assert_eq!(decrypted(&file.unwrap(), &keys).unwrap(), b"hello\n");
}

#[test]
fn content_survives_at_every_chunk_boundary() {
    let keys = [Identity::generate().unwrap()];
    for len in [0, 1, CHUNK_LEN - 1, CHUNK_LEN, CHUNK_LEN + 1, 2 * CHUNK_LEN] {
        let content: Vec<u8> = (0..len).map(|at| (at % 251) as u8).collect();
        assert!(decrypted(&encrypted(&content, &[keys[0].recipient()]), &keys).unwrap() == content, "{len}");
    }
}

#[test]
fn only_recipients_can_decrypt() {
    let [first, second, other] = [(); 3].map(|()| Identity::generate().unwrap());
    let file = encrypted(b"hello", &[first.recipient(), second.recipient()]);
    assert_eq!(decrypted(&file, &[first]).unwrap(), b"hello");
    assert_eq!(decrypted(&file, &[second]).unwrap(), b"hello");
    assert!(matches!(decrypted(&file, &[other]), Err(Error::NoMatchingKey)));
}

#[test]
fn every_modification_is_detected() {
    let keys = [Identity::generate().unwrap()];
    let file = encrypted(b"hello", &[keys[0].recipient(), PUBLIC.parse().unwrap()]);
    for at in 0..file.len() {
        let mut changed = file.clone();
        changed[at] ^= 1;
        assert!(decrypted(&changed, &keys).is_err(), "changed at {at}");
        assert!(decrypted(&file[..at], &keys).is_err(), "truncated at {at}");
    }
    let file = encrypted(&vec![0; 2 * CHUNK_LEN], &[keys[0].recipient()]);
    assert!(decrypted(&file[..file.len() - CHUNK_LEN - TAG_LEN], &keys).is_err(), "the last chunk is missing");
    assert!(decrypted(&[&file[..], &[0]].concat(), &keys).is_err(), "a byte is appended");
}

#[test]
fn invalid_keys_are_rejected() {
    for text in ["", "age1", PRIVATE, &PUBLIC.replace("zvky", "zvyk"), &PUBLIC[..61], &PUBLIC.to_uppercase()] {
        assert!(text.parse::<Recipient>().is_err(), "{text}");
    }
    for text in ["", "# only a comment", PUBLIC, &PRIVATE.replace("4EGAEX", "4EGAXE")] {
        assert!(Identity::parse_file(text).is_err(), "{text}");
    }
    assert!(encrypt(&b""[..], &[]).is_err());
    assert!(encrypt(&b""[..], &[Recipient([0; 32])]).is_err(), "anyone could decrypt with a point of low order");
}

#[test]
fn post_quantum_key_and_zero_secret_are_refused_with_their_cause() {
    assert!(matches!("age1pq1qqqq".parse::<Recipient>(), Err(Error::UnsupportedRecipient)));
    let file = format!("{MAGIC}-> X25519 {0}\n{0}\n--- {0}\n", "A".repeat(43));
    assert!(matches!(decrypt(file.as_bytes(), &Identity::parse_file(PRIVATE).unwrap()), Err(Error::InvalidHeader)));
}
