//! How much a gateway takes, and from whom.

use clap::Args;
use vestibule_gateway::Gateway;

/// How much a gateway takes, in all and from each who asks.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct LimitArgs {
    /// Connections open at once; more have to wait. Each is an open file. By default 20,000, or fewer if the system allows
    /// fewer open files.
    #[arg(long, env = "VESTIBULE_CONNECTIONS", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) connections: Option<u32>,
    /// Live streams open at once, of pages that wait or show seats; more have to poll. By default four for five
    /// connections.
    #[arg(long, env = "VESTIBULE_STREAMS", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) streams: Option<u32>,
    /// Proxies in front of the gateway, as addresses and networks: `10.0.0.7,10.1.0.0/16`; or `none`. Only they are
    /// believed for whom they ask (`X-Forwarded-For`, or else `Forwarded`). Requests are not limited by address until
    /// this is given: behind an unknown proxy everybody would count as one.
    #[arg(long, env = "VESTIBULE_TRUSTED_PROXIES", value_name = "ADDRESSES", value_delimiter = ',')]
    pub(crate) trusted_proxies: Vec<String>,
    /// Requests that one address may send in a minute; 0 is no limit. An IPv6 network of 64 bits is one address, and a
    /// request that changes something counts as ten. Many people may share an address.
    #[arg(long, env = "VESTIBULE_ADDRESS_LIMIT", value_name = "REQUESTS", default_value_t = ADDRESS_LIMIT)]
    pub(crate) address_limit: u32,
    /// Requests that one buyer may send in a minute, by any of their tokens and cookies; 0 is no limit. A request that
    /// changes something counts as ten.
    #[arg(long, env = "VESTIBULE_SUBJECT_LIMIT", value_name = "REQUESTS", default_value_t = SUBJECT_LIMIT)]
    pub(crate) subject_limit: u32,
    /// The same for all staff of one house together, and for each API key.
    #[arg(long, env = "VESTIBULE_HOUSE_LIMIT", value_name = "REQUESTS", default_value_t = ORGANISATION_LIMIT)]
    pub(crate) house_limit: u32,
    /// Other sites whose scripts may use the API: `https://shop.example,https://app.example`. They need tokens; cookies
    /// do not count.
    #[arg(long, env = "VESTIBULE_CORS_ORIGINS", value_name = "ORIGINS", value_delimiter = ',')]
    pub(crate) cors_origins: Vec<String>,
}

/// A school of 1,500, all of whom join a line and open its page within the same minute, sends half of it.
const ADDRESS_LIMIT: u32 = 30_000;
/// Five changes a second, for ever: no person clicks so fast.
const SUBJECT_LIMIT: u32 = 3_000;
/// A shop's server can vouch for 500 buyers a second.
const ORGANISATION_LIMIT: u32 = 300_000;

/// Applies the options.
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
                "requests are not limited by address: name the proxies in front of this gateway with --trusted-proxies, or \
                 say `none`"
            );
            Ok(gateway)
        }
        [only] if only == "none" => Ok(gateway.with_address_limit::<&str>(args.address_limit, &[])?),
        _ => Ok(gateway.with_address_limit(args.address_limit, &named)?),
    }
}
