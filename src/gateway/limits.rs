//! Applies the stream limit, proxies, rate limits and CORS options to a gateway.

use crate::cli::LimitArgs;
use vestibule_gateway::Gateway;

pub(crate) fn apply_limits(gateway: Gateway, args: &LimitArgs) -> anyhow::Result<Gateway> {
    let gateway = match args.streams {
        Some(count) => gateway.with_streams(count),
        None => gateway,
    };
    let gateway = if args.subject_limit > 0 { gateway.with_subject_limit(args.subject_limit) } else { gateway };
    let gateway =
        if args.organisation_limit > 0 { gateway.with_organisation_limit(args.organisation_limit) } else { gateway };
    let origins: Vec<&String> = args.cors_origins.iter().filter(|origin| !origin.trim().is_empty()).collect();
    let gateway = gateway.with_cors_origins(&origins)?;
    let gateway = apply_address_limits(gateway, args)?;
    Ok(match args.review_label_header.as_deref().map(str::trim) {
        None | Some("") => gateway,
        Some(name) => gateway.with_review_label_header(name)?,
    })
}

fn apply_address_limits(gateway: Gateway, args: &LimitArgs) -> anyhow::Result<Gateway> {
    let named: Vec<&String> = args.trusted_proxies.iter().filter(|proxy| !proxy.trim().is_empty()).collect();
    let proxies = match named[..] {
        [] => None,
        [only] if only == "none" => Some(&[][..]),
        _ => Some(&named[..]),
    };
    let gateway = gateway.with_failed_sign_in_limit(args.failed_sign_in_limit);
    match (proxies, args.address_limit) {
        (None, 0) => Ok(gateway),
        (None, _) => {
            tracing::info!(
                event = "address_limit_disabled",
                "only guesses are limited per address: to limit all requests, set --trusted-proxies to the proxies \
                 and the CDN in front of this gateway, or to `none`"
            );
            Ok(gateway.with_guess_limits())
        }
        (Some(proxies), 0) => Ok(gateway.with_trusted_proxies(proxies)?),
        (Some(proxies), per_minute) => Ok(gateway.with_address_limit(per_minute, proxies)?),
    }
}
