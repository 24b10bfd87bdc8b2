//! Configures `object_store` for a bucket.

use crate::Error;
use crate::transport::Transport;
use object_store::aws::{AmazonS3, AmazonS3Builder, AmazonS3ConfigKey, Checksum};
use object_store::{BackoffConfig, RetryConfig};
use std::time::Duration;
use vestibule_outbound::{Address, Outbound};

const RETRY: RetryConfig = RetryConfig {
    backoff: BackoffConfig { init_backoff: Duration::from_millis(250), max_backoff: Duration::from_secs(4), base: 4.0 },
    max_retries: 4,
    retry_timeout: Duration::from_secs(600),
};
/// The variables through which a platform provides a role.
const ROLE_VARIABLES: [(&str, AmazonS3ConfigKey); 8] = [
    ("AWS_WEB_IDENTITY_TOKEN_FILE", AmazonS3ConfigKey::WebIdentityTokenFile),
    ("AWS_ROLE_ARN", AmazonS3ConfigKey::RoleArn),
    ("AWS_ROLE_SESSION_NAME", AmazonS3ConfigKey::RoleSessionName),
    ("AWS_ENDPOINT_URL_STS", AmazonS3ConfigKey::StsEndpoint),
    ("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", AmazonS3ConfigKey::ContainerCredentialsRelativeUri),
    ("AWS_CONTAINER_CREDENTIALS_FULL_URI", AmazonS3ConfigKey::ContainerCredentialsFullUri),
    ("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", AmazonS3ConfigKey::ContainerAuthorizationTokenFile),
    ("AWS_EC2_METADATA_SERVICE_ENDPOINT", AmazonS3ConfigKey::MetadataEndpoint),
];

/// How to reach the object storage. It holds secrets, so it has no `Debug`.
#[derive(Default, Clone)]
pub struct Settings {
    /// The server's URL, without a path. `None` is Amazon S3.
    pub endpoint: Option<String>,
    /// The bucket's region, such as `eu-central-1`.
    pub region: String,
    /// The id of the access key.
    pub access_key_id: String,
    /// The secret of the access key.
    pub secret_access_key: String,
    /// The session token of temporary credentials.
    pub session_token: Option<String>,
    /// CA certificates (PEM) to trust instead of the public ones.
    pub ca: Option<Vec<u8>>,
    /// Whether a non-loopback endpoint may use plain HTTP.
    pub allows_http: bool,
    /// Whether a role replaces the access key: a web identity or a container role from the standard `AWS_` variables, or else
    /// the instance's role.
    pub uses_role: bool,
    /// Whether the bucket is part of the host name. By default it is only for Amazon S3.
    pub is_virtual_hosted: Option<bool>,
    /// Whether uploads leave out `x-amz-checksum-sha256`, which Object Lock requires and some servers refuse.
    pub omits_checksums: bool,
}

impl Settings {
    fn bucket_url(&self, bucket: &str) -> Result<String, Error> {
        for (what, name) in [("bucket", bucket), ("region", &self.region)] {
            if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)) {
                return Err(Error::Settings(format!("invalid {what} {name:?}: expected letters, digits and hyphens")));
            }
        }
        let amazon = format!("https://s3.{}.amazonaws.com", self.region);
        let origin = self.endpoint.as_ref().unwrap_or(&amazon).trim_end_matches('/');
        let is_refused_http = origin.starts_with("http://") && !self.allows_http;
        let hint =
            if is_refused_http { ". On a private network, VESTIBULE_S3_ALLOW_HTTP=true allows HTTP" } else { "" };
        let invalid = |why: &dyn std::fmt::Display| Error::Settings(format!("invalid S3 endpoint: {why}{hint}"));
        let parse = if self.allows_http { Address::of_operator_allowing_http } else { Address::of_operator };
        parse(origin).map_err(|error| invalid(&error))?;
        if origin.matches('/').count() != 2 || origin.contains('?') {
            return Err(invalid(&"expected a URL without a path"));
        }
        // Amazon's wildcard certificate does not match a bucket name with a dot.
        if !self.is_virtual_hosted.unwrap_or(self.endpoint.is_none() && !bucket.contains('.')) {
            return Ok(format!("{origin}/{bucket}"));
        }
        let host = origin.split(['/', ':']).nth(3).unwrap_or_default();
        if host.starts_with('[') || host.parse::<std::net::Ipv4Addr>().is_ok() {
            return Err(invalid(&"virtual-hosted addressing needs a host name"));
        }
        Ok(origin.replacen("://", &format!("://{bucket}."), 1))
    }

    /// With `only_creates`, the server refuses to replace an object.
    pub(crate) fn build(&self, bucket: &str, only_creates: bool) -> Result<AmazonS3, Error> {
        let bucket_url = self.bucket_url(bucket)?;
        // The library panics if it cannot put these into a header.
        if self.session_token.iter().chain([&self.access_key_id]).any(|it| it.contains(char::is_control)) {
            return Err(Error::Settings("the S3 credentials have a control character".to_owned()));
        }
        let outbound = self.ca.as_ref().map_or_else(|| Some(Outbound::new()), |pem| Outbound::with_ca(pem));
        let outbound = outbound.ok_or_else(|| Error::Settings("the S3 CA file has no certificate".to_owned()))?;
        let mut builder = AmazonS3Builder::new()
            .with_bucket_name(bucket)
            .with_region(&self.region)
            // In this style, the library takes the endpoint as the bucket's URL.
            .with_virtual_hosted_style_request(true)
            .with_endpoint(&bucket_url)
            .with_disable_bulk_delete(true)
            .with_retry(RETRY)
            .with_http_connector(Transport {
                outbound,
                bucket_url,
                only_creates,
                is_response_lost: Default::default(),
            });
        if !self.omits_checksums {
            builder = builder.with_checksum_algorithm(Checksum::SHA256);
        }
        if self.uses_role {
            for (name, key) in ROLE_VARIABLES {
                if let Some(value) = std::env::var(name).ok().filter(|it| !it.is_empty()) {
                    builder = builder.with_config(key, value.trim_end_matches('/'));
                }
            }
        } else {
            builder = builder.with_access_key_id(&self.access_key_id).with_secret_access_key(&self.secret_access_key);
            builder = self.session_token.iter().fold(builder, AmazonS3Builder::with_token);
        }
        builder.build().map_err(|error| Error::Settings(error.to_string()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_determine_the_url_of_the_bucket() {
        let url = |bucket: &str, endpoint: Option<&str>, allows_http| {
            let endpoint = endpoint.map(str::to_owned);
            Settings { endpoint, region: "eu-west-1".to_owned(), allows_http, ..Settings::default() }
                .bucket_url(bucket)
                .unwrap_or_else(|error| error.to_string())
        };
        assert_eq!(url("books", None, false), "https://books.s3.eu-west-1.amazonaws.com");
        assert_eq!(url("my.books", None, false), "https://s3.eu-west-1.amazonaws.com/my.books");
        assert_eq!(url("books", Some("http://s3.example:9000/"), true), "http://s3.example:9000/books");
        assert!(url("books", Some("http://s3.example:9000"), false).contains("VESTIBULE_S3_ALLOW_HTTP"));
        assert!(url("books", Some("https://s3.example/books"), false).contains("without a path"));
        assert!(url("books?", None, false).starts_with("invalid bucket"));
    }
}
