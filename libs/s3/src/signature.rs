//! AWS Signature Version 4.

use aws_lc_rs::{digest, hmac};
use std::collections::BTreeMap;

/// The access key that signs requests, and the region for which they are signed.
pub(crate) struct Signer {
    pub(crate) access_key_id: String,
    pub(crate) secret_access_key: String,
    pub(crate) region: String,
}

impl Signer {
    /// Adds `x-amz-date`, `x-amz-content-sha256` and `authorization` to `headers`, whose names are in lower case.
    /// `path` and `query` must be in canonical form: percent-encoded, with the parameters sorted.
    pub(crate) fn sign(
        &self,
        method: &str,
        (path, query): (&str, &str),
        headers: &mut BTreeMap<&'static str, String>,
        body: &[u8],
        now: jiff::Timestamp,
    ) {
        let (time, body_hash) = (now.strftime("%Y%m%dT%H%M%SZ").to_string(), sha256(body));
        headers.extend([("x-amz-date", time.clone()), ("x-amz-content-sha256", body_hash.clone())]);
        let names = headers.keys().copied().collect::<Vec<_>>().join(";");
        let lines: String = headers.iter().map(|(name, value)| format!("{name}:{}\n", value.trim())).collect();
        let request = format!("{method}\n{path}\n{query}\n{lines}\n{names}\n{body_hash}");

        let scope = format!("{}/{}/s3/aws4_request", now.strftime("%Y%m%d"), self.region);
        let key =
            scope.split('/').fold(format!("AWS4{}", self.secret_access_key).into_bytes(), |key, it| mac(&key, it));
        let signature = hex(&mac(&key, &format!("AWS4-HMAC-SHA256\n{time}\n{scope}\n{}", sha256(request.as_bytes()))));
        let id = &self.access_key_id;
        headers.insert(
            "authorization",
            format!("AWS4-HMAC-SHA256 Credential={id}/{scope}, SignedHeaders={names}, Signature={signature}"),
        );
    }
}

fn mac(key: &[u8], text: &str) -> Vec<u8> {
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), text.as_bytes()).as_ref().to_vec()
}

fn sha256(bytes: &[u8]) -> String {
    hex(digest::digest(&digest::SHA256, bytes).as_ref())
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signatures_match_the_examples_of_aws() {
        let signer = Signer {
            access_key_id: "AKIAIOSFODNN7EXAMPLE".to_owned(),
            secret_access_key: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY".to_owned(),
            region: "us-east-1".to_owned(),
        };
        for (target, range, signature) in [
            (("/test.txt", ""), Some("bytes=0-9"), "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"),
            (("/", "max-keys=2&prefix=J"), None, "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"),
        ] {
            let mut headers = BTreeMap::from([("host", "examplebucket.s3.amazonaws.com".to_owned())]);
            headers.extend(range.map(|range| ("range", range.to_owned())));
            signer.sign("GET", target, &mut headers, b"", "2013-05-24T00:00:00Z".parse().unwrap());
            assert!(headers["authorization"].ends_with(signature), "{headers:?}");
        }
    }
}
