//! The addresses of a tour's accounts, which other shards store.

use crate::common::error::{ServiceError, no_such_showtime};
use crate::services::context::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::BTreeMap;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{AddressKey, GetConfirmedAddresses, GroupId, InGroup, PEOPLE_PER_QUERY_MAX, UserId};

/// How many groups are queried concurrently.
const GROUP_CONCURRENCY: usize = 16;

/// The confirmed address of each of these people who has one. Guests and closed accounts have none.
pub(super) async fn confirmed_addresses(
    ctx: &Context,
    people: Vec<UserId>,
) -> Result<BTreeMap<UserId, String>, ServiceError> {
    let mut by_home = BTreeMap::<GroupId, Vec<UserId>>::new();
    for user in people {
        if let Some(home) = user.home() {
            by_home.entry(home).or_default().push(user);
        }
    }
    let mut reads = Vec::new();
    for (home, accounts) in by_home {
        for chunk in accounts.chunks(PEOPLE_PER_QUERY_MAX) {
            reads.push(read_addresses(ctx, home, chunk.to_vec()));
        }
    }
    let found = stream::iter(reads).buffered(GROUP_CONCURRENCY).try_concat().await?;
    Ok(found.into_iter().collect())
}

async fn read_addresses(
    ctx: &Context,
    home: GroupId,
    accounts: Vec<UserId>,
) -> Result<Vec<(UserId, String)>, ServiceError> {
    match ctx.cache.check_group(home, no_such_showtime).await {
        Err(error) if error.is_not_found() => return Ok(Vec::new()),
        checked => checked?,
    }
    let addresses = ctx.cluster.read(InGroup(home, GetConfirmedAddresses(accounts.clone()))).await?;
    Ok(accounts.into_iter().zip(addresses).filter_map(|(user, address)| Some((user, address?))).collect())
}

/// The account that owns an address.
pub(super) async fn find_account(cluster: &ClusterCalls, email: &str) -> Result<Option<UserId>, ServiceError> {
    let key = AddressKey::of_mail(&cluster.account_spelling(email).await?);
    let record = cluster.address(key).await?;
    Ok(cluster.owner(key, &record).await?.map(|(user, _)| user))
}
