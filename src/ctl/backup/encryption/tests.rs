use super::*;
use age::secrecy::ExposeSecret;
use base64::prelude::*;
use std::io::{BufReader, Cursor};

/// The example key pair of the specification.
const PRIVATE: &str = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";
const PUBLIC: &str = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj";
/// The length of the tag after each chunk, in bytes.
const TAG_LEN: usize = 16;

fn key_pair() -> (Recipient, Identities) {
    let identity = x25519::Identity::generate();
    (Recipient(identity.to_public()), Identities::parse(identity.to_string().expose_secret()).unwrap())
}

fn encrypted(content: &[u8], recipients: &[Recipient]) -> Vec<u8> {
    let mut file = Vec::new();
    encrypt(content, recipients).unwrap().read_to_end(&mut file).unwrap();
    file
}

fn decrypted(file: &[u8], identities: &Identities) -> anyhow::Result<Vec<u8>> {
    let mut content = Vec::new();
    identities.decrypt(Cursor::new(file.to_vec()))?.read_to_end(&mut content)?;
    Ok(content)
}

/// A replay skips a file that fails with this kind of error.
#[track_caller]
fn assert_damaged(file: &[u8], identities: &Identities, reason: &str) {
    let error: io::Error = decrypted(file, identities).unwrap_err().downcast().unwrap();
    assert_eq!(error.kind(), io::ErrorKind::InvalidData);
    assert_eq!(error.to_string(), reason);
}

/// Version 0.6.0 had its own implementation of the format.
#[test]
fn decrypts_a_backup_of_version_0_6_0() {
    let file = include_bytes!("../../../../tests/released/3fdb85d/empty.backup.age");
    assert!(decrypted(file, &Identities::parse(PRIVATE).unwrap()).unwrap().starts_with(b"VESTBKUP"));
}

#[test]
fn decrypts_a_file_of_the_age_program() {
    let file = BASE64_STANDARD.decode(concat!(
        "YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBYaVFxclF3eWRqbEJleXc1cGpkM0ViMXdSSk5lNWg0TTFEQmQzbmpPbGdV",
        "CjFmL1hQOGdpYXVmZzNmRi9YdUJtLzdScEY5ZWMvbUZHMDFBRlIvbGpYWEUKLS0tIHBkTjFkU21XbkZsM0lmS2dHNGhyZjQvV0tr",
        "UnZGZzhFSUpHc3dQOTZ6ckEKMM7BYlzDPxlvQY2u20PaevY4+MlWSgdnN7LfttOGo7heJmuJ4BU=",
    ));
    let keys = Identities::parse(&format!("# public key: {PUBLIC}\r\n\r\n  {PRIVATE} \r\n")).unwrap();
    assert_eq!(decrypted(&file.unwrap(), &keys).unwrap(), b"hello\n");
}

#[test]
fn content_survives_at_every_chunk_boundary() {
    let recipients = [Recipient::parse(PUBLIC).unwrap()];
    let keys = Identities::parse(PRIVATE).unwrap();
    for len in [0, 1, CHUNK_LEN - 1, CHUNK_LEN, CHUNK_LEN + 1, 2 * CHUNK_LEN] {
        let content: Vec<u8> = (0..len).map(|at| (at % 251) as u8).collect();
        assert!(decrypted(&encrypted(&content, &recipients), &keys).unwrap() == content, "{len}");
    }
}

#[test]
fn unreadable_content_fails_the_encryption() {
    let unreadable = BufReader::new(std::fs::File::open("/").unwrap());
    let mut file = encrypt(b"hello".chain(unreadable), &[key_pair().0]).unwrap();
    assert!(file.read_to_end(&mut Vec::new()).is_err());
}

#[test]
fn only_recipients_can_decrypt() {
    let (first, first_keys) = key_pair();
    let (second, second_keys) = key_pair();
    let file = encrypted(b"hello", &[first, second]);
    assert_eq!(decrypted(&file, &first_keys).unwrap(), b"hello");
    assert_eq!(decrypted(&file, &second_keys).unwrap(), b"hello");
    assert_damaged(&file, &key_pair().1, "it is encrypted for another key");
}

#[test]
fn every_modification_is_detected() {
    let (recipient, keys) = key_pair();
    let recipients = [recipient, key_pair().0];
    let file = encrypted(b"hello", &recipients);
    for at in 0..file.len() {
        let mut changed = file.clone();
        changed[at] ^= 1;
        assert!(decrypted(&changed, &keys).is_err(), "changed at {at}");
        assert!(decrypted(&file[..at], &keys).is_err(), "truncated at {at}");
    }
    let file = encrypted(&vec![0; 2 * CHUNK_LEN], &recipients);
    assert!(decrypted(&file[..file.len() - CHUNK_LEN - TAG_LEN], &keys).is_err(), "the last chunk is missing");
    assert!(decrypted(&[&file[..], &[0]].concat(), &keys).is_err(), "a byte is appended");
}

#[test]
fn truncated_header_and_zero_secret_are_damage() {
    let keys = Identities::parse(PRIVATE).unwrap();
    let file = format!("age-encryption.org/v1\n-> X25519 {0}\n{0}\n--- {0}\n{0}", "A".repeat(43));
    assert_damaged(file.as_bytes(), &keys, "its encryption header is damaged");
    assert_damaged(&file.as_bytes()[..40], &keys, "its encryption header is damaged");
}

#[test]
fn invalid_keys_are_rejected() {
    let swapped = PUBLIC.replace("zvky", "zvyk");
    for text in ["", "age1", "age1pq1qqqq", PRIVATE, &swapped, &PUBLIC[..61], &PUBLIC.to_uppercase()] {
        let error = Recipient::parse(text).err().expect(text).to_string();
        assert!(error.starts_with("expected a public key") && error.contains("post-quantum"), "{error}");
    }
    for text in ["", "# only a comment", PUBLIC, &PRIVATE.replace("4EGAEX", "4EGAXE")] {
        assert!(Identities::parse(text).err().expect(text).to_string().starts_with("expected private keys"));
    }
    assert!(encrypt(&b""[..], &[]).is_err());
}

/// Anyone could decrypt such a file. `age-keygen` never creates this key.
#[test]
#[should_panic = "all-zero"]
fn nothing_is_encrypted_for_a_point_of_low_order() {
    encrypted(b"", &[Recipient::parse("age1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq5cu47z").unwrap()]);
}
