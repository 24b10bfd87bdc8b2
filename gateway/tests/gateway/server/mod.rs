//! Tests of what every request passes through: connections, limits, tokens and caches.

mod abuse_protection;
mod page_conventions;
mod pages;
mod rate_limits;
mod response_cache;
mod serve;
mod shop_limits;
mod tokens;
mod upload_budget;
