//! Proof of work by version 2 of ALTCHA. A challenge is for one buyer in one sale, so its solution helps nobody else.

use altcha::{ChallengeParameters, HmacAlgorithm, Payload, VerifySolutionOptions};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;

/// The rounds of one try. Checking a solution is one try.
const COST: u32 = 1_000;
/// One try in 4,096 gives a key that begins so.
const PREFIX: &str = "000";

/// A challenge as JSON. `secret` is known to gateways only, and belongs to the buyer and the sale.
pub fn challenge(secret: &str, random: [u128; 2], until_secs: u64) -> Option<Value> {
    let mut parameters = ChallengeParameters {
        algorithm: "PBKDF2/SHA-256".to_owned(),
        cost: COST,
        // The library would compare `expires_at` with the clock of the machine.
        data: Some([("until".to_owned(), until_secs.into())].into()),
        expires_at: None,
        key_length: 32,
        key_prefix: PREFIX.to_owned(),
        key_signature: None,
        memory_cost: None,
        nonce: format!("{:032x}", random[0]),
        parallelism: None,
        salt: format!("{:032x}", random[1]),
    };
    serde_json::to_value(altcha::sign_challenge(&HmacAlgorithm::Sha256, &mut parameters, None, secret, None).ok()?).ok()
}

/// Whether this is base64 of such a challenge with its solution. It takes about a quarter of a millisecond.
pub fn is_solved(secret: &str, payload: &str, now_secs: u64) -> bool {
    let check = || {
        let bytes = BASE64_STANDARD.decode(Some(payload).filter(|payload| payload.len() <= 2_048)?).ok()?;
        let Payload { challenge, solution } = serde_json::from_slice(&bytes).ok()?;
        challenge.parameters.data.as_ref()?.get("until")?.as_u64().filter(|until| now_secs < *until)?;
        altcha::verify_solution(VerifySolutionOptions::new(&challenge, &solution, secret)).ok()
    };
    check().is_some_and(|result| result.verified)
}

/// Solves a challenge, for programs. It takes about a second.
pub fn solve(challenge: &Value) -> Option<String> {
    let challenge = serde_json::from_value(challenge.clone()).ok()?;
    let solution = altcha::solve_challenge(altcha::SolveChallengeOptions::new(&challenge)).ok()??;
    Some(BASE64_STANDARD.encode(serde_json::to_vec(&Payload { challenge, solution }).ok()?))
}
