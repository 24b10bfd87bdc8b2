//! Proof of work using ALTCHA version 2. A challenge is bound to one buyer and one sale, so others cannot reuse its
//! solution.

use altcha::{ChallengeParameters, HmacAlgorithm, Payload, VerifySolutionOptions};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;

/// PBKDF2 iterations per attempt. Verifying a solution costs one attempt.
const COST: u32 = 1_000;
/// One attempt in 4,096 yields a key with this prefix.
const PREFIX: &str = "000";

/// Creates a challenge as JSON. `secret` is known only to gateways and is specific to the buyer and the sale.
pub fn challenge(secret: &str, random: [u128; 2], until_secs: u64) -> Option<Value> {
    let mut parameters = ChallengeParameters {
        algorithm: "PBKDF2/SHA-256".to_owned(),
        cost: COST,
        // Avoid `expires_at`, which the library would compare with the system clock.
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

/// Verifies a base64 payload that contains a challenge and its solution. Takes about 0.25 ms.
pub fn is_solved(secret: &str, payload: &str, now_secs: u64) -> bool {
    let check = || {
        let bytes = BASE64_STANDARD.decode(Some(payload).filter(|payload| payload.len() <= 2_048)?).ok()?;
        let Payload { challenge, solution } = serde_json::from_slice(&bytes).ok()?;
        challenge.parameters.data.as_ref()?.get("until")?.as_u64().filter(|until| now_secs < *until)?;
        altcha::verify_solution(VerifySolutionOptions::new(&challenge, &solution, secret)).ok()
    };
    check().is_some_and(|result| result.verified)
}

/// Solves a challenge, for API clients. Takes about a second.
pub fn solve(challenge: &Value) -> Option<String> {
    let challenge = serde_json::from_value(challenge.clone()).ok()?;
    let solution = altcha::solve_challenge(altcha::SolveChallengeOptions::new(&challenge)).ok()??;
    Some(BASE64_STANDARD.encode(serde_json::to_vec(&Payload { challenge, solution }).ok()?))
}
