//! `PutTokenKeys`, `RotateTokenKey`, `PutPassKeys`: the keys of the cluster.

use super::{Directory, check_version};
use crate::group_state::Events;
use crate::protocol::validation::check_text;
use crate::{Event, Outcome, PutPassKeys, PutTokenKeys, Refusal, RotateTokenKey, TokenKey};
use std::collections::BTreeSet;

/// The limit on the number of token keys. It also limits the pass keys in one command.
pub(crate) const KEYS_MAX: usize = 16;
/// The longest token key, in bytes.
const KEY_LEN_MAX: usize = 8 << 10;

impl Directory {
    pub(super) fn put_token_keys(&mut self, args: &PutTokenKeys, events: &mut Events) -> Result<Outcome, Refusal> {
        if self.keys.is_empty() {
            if !(1..=KEYS_MAX).contains(&args.keys.len()) {
                return Err(Refusal::out_of_bounds(
                    "keys",
                    format!("{} is not between 1 and {KEYS_MAX}", args.keys.len()),
                ));
            }
            for (index, key) in args.keys.iter().enumerate() {
                check_key(key)?;
                if args.keys[..index].iter().any(|other| other.kid == key.kid) {
                    return Err(Refusal::out_of_bounds("kid", "two keys of one name"));
                }
            }

            self.store_keys(args.keys.clone(), events);
        }
        Ok(self.token_keys())
    }

    pub(super) fn rotate_token_key(&mut self, args: &RotateTokenKey, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut keys = self.keys.clone();
        if let Some(key) = &args.add
            && !keys.contains(key)
        {
            check_key(key)?;
            if keys.iter().any(|other| other.kid == key.kid) {
                return Err(Refusal::AlreadyExists);
            }
            keys.push(key.clone());
        }
        check_version(args.expected_version, self.keys_version)?;
        if let Some(kid) = &args.retire
            && let Some(index) = keys.iter().position(|key| key.kid == *kid)
        {
            let retired = keys.remove(index);
            if !keys.iter().any(|key| key.algorithm == retired.algorithm) {
                return Err(Refusal::InUse);
            }
        }
        if keys.len() > KEYS_MAX {
            return Err(Refusal::AtCapacity { what: "token keys".into() });
        }

        if keys != self.keys {
            self.store_keys(keys, events);
        }
        Ok(self.token_keys())
    }

    pub(super) fn put_pass_keys(&mut self, args: &PutPassKeys) -> Result<Outcome, Refusal> {
        if !(1..=KEYS_MAX).contains(&args.keys.len()) {
            return Err(Refusal::out_of_bounds("keys", format!("{} is not between 1 and {KEYS_MAX}", args.keys.len())));
        }
        let numbers: BTreeSet<u8> = args.keys.iter().map(|key| key.number).collect();
        if numbers.contains(&0) || numbers.len() < args.keys.len() {
            return Err(Refusal::out_of_bounds("number", "keys are numbered from 1, each number once"));
        }

        for key in &args.keys {
            if !self.pass_keys.contains_key(&key.number) {
                self.pass_keys.insert(key.number, key.clone());
            }
        }
        Ok(Outcome::PassKeys { keys: self.pass_keys.values().cloned().collect() })
    }

    /// Stores keys as a new version.
    pub(super) fn store_keys(&mut self, keys: Vec<TokenKey>, events: &mut Events) {
        self.keys = keys;
        self.keys_version += 1;
        self.cluster_dirty = true;
        events.push_group(Event::TokenKeysInstalled);
    }

    fn token_keys(&self) -> Outcome {
        Outcome::TokenKeys { version: self.keys_version, keys: self.keys.clone() }
    }
}

/// Refuses a key outside its bounds.
fn check_key(key: &TokenKey) -> Result<(), Refusal> {
    check_text("kid", &key.kid, 1, 64)?;
    if key.der.is_empty() || key.der.len() > KEY_LEN_MAX {
        return Err(Refusal::out_of_bounds("der", format!("not between 1 and {KEY_LEN_MAX} bytes")));
    }
    Ok(())
}
