//! Gateway options for connection limits, rate limits and CORS.

use clap::Args;
use vestibule_gateway::Gateway;

/// Connection limits, rate limits and CORS.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct LimitArgs {
    /// Maximum open connections; further clients wait. Each uses a file descriptor. By default 20,000, or fewer if the
    /// open file limit is lower.
    #[arg(long, env = "VESTIBULE_CONNECTIONS", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) connections: Option<u32>,
    /// Maximum open live streams for queue and seat pages; further clients poll. By default 80% of the connection
    /// limit.
    #[arg(long, env = "VESTIBULE_STREAMS", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) streams: Option<u32>,
    /// Trusted proxies in front of the gateway, as addresses and networks (`10.0.0.7,10.1.0.0/16`), or `none`.
    /// `X-Forwarded-For`, or else `Forwarded`, is accepted only from them. Rate limiting by address is off until this
    /// is set, because all clients behind an unknown proxy would share one quota.
    #[arg(long, env = "VESTIBULE_TRUSTED_PROXIES", value_name = "ADDRESSES", value_delimiter = ',')]
    pub(crate) trusted_proxies: Vec<String>,
    /// Rate limit per IP address, in requests per minute; 0 is no limit. An IPv6 /64 counts as one address, and a
    /// mutating request counts as ten. Many buyers may share an address.
    #[arg(long, env = "VESTIBULE_ADDRESS_LIMIT", value_name = "REQUESTS", default_value_t = ADDRESS_LIMIT)]
    pub(crate) address_limit: u32,
    /// Rate limit per buyer, in requests per minute across all their tokens and cookies; 0 is no limit. A mutating
    /// request counts as ten.
    #[arg(long, env = "VESTIBULE_SUBJECT_LIMIT", value_name = "REQUESTS", default_value_t = SUBJECT_LIMIT)]
    pub(crate) subject_limit: u32,
    /// Rate limit for all staff of an organisation together, and for each API key, in requests per minute; 0 is no
    /// limit. A mutating request counts as ten.
    #[arg(long, env = "VESTIBULE_HOUSE_LIMIT", value_name = "REQUESTS", default_value_t = ORGANISATION_LIMIT)]
    pub(crate) house_limit: u32,
    /// Origins allowed to call the API from scripts (CORS): `https://shop.example,https://app.example`. They must use
    /// tokens, not cookies.
    #[arg(long, env = "VESTIBULE_CORS_ORIGINS", value_name = "ORIGINS", value_delimiter = ',')]
    pub(crate) cors_origins: Vec<String>,
}

/// Twice the traffic of a school of 1,500 who all join a queue and open its page within one minute.
const ADDRESS_LIMIT: u32 = 30_000;
/// Five mutating requests per second, sustained: faster than anyone clicks.
const SUBJECT_LIMIT: u32 = 3_000;
/// Lets a shop's server authenticate 500 buyers per second.
const ORGANISATION_LIMIT: u32 = 300_000;

pub(crate) fn apply_limits(gateway: Gateway, args: &LimitArgs) -> anyhow::Result<Gateway> {
    let gateway = match args.streams {
        Some(count) => gateway.with_streams(count),
        None => gateway,
    };
    let gateway = if args.subject_limit > 0 { gateway.with_subject_limit(args.subject_limit) } else { gateway };
    let gateway = if args.house_limit > 0 { gateway.with_organisation_limit(args.house_limit) } else { gateway };
    let origins: Vec<&String> = args.cors_origins.iter().filter(|origin| !origin.trim().is_empty()).collect();
    let gateway = gateway.with_cors_origins(&origins)?;
    let named: Vec<&String> = args.trusted_proxies.iter().filter(|proxy| !proxy.trim().is_empty()).collect();
    if args.address_limit == 0 {
        return Ok(gateway);
    }
    match named[..] {
        [] => {
            tracing::warn!(
                "requests are not limited by address: set --trusted-proxies to the proxies in front of \
                 this gateway, or to `none`"
            );
            Ok(gateway)
        }
        [only] if only == "none" => Ok(gateway.with_address_limit::<&str>(args.address_limit, &[])?),
        _ => Ok(gateway.with_address_limit(args.address_limit, &named)?),
    }
}
