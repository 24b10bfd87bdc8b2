//! Finds the people of a tour by what staff know of them, and describes them.

use super::addresses::{confirmed_addresses, find_account};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::parse_stored_email;
use crate::services::back_office::box_office::parse_order_id;
use crate::services::context::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    ERASED_ADDRESS, EXCLUSION_LIST_LEN_MAX, ExactAddress, FindPeople, GetParticipants, PEOPLE_PER_QUERY_MAX,
    Participant, PersonKey, TourId, UserId, order_part,
};

/// How many accounts are looked up concurrently.
const LOOK_UP_CONCURRENCY: usize = 32;
/// How many of a list's unreadable entries its error repeats.
const QUOTES_MAX: usize = 20;
/// How many characters of an unreadable entry its error repeats.
const QUOTE_LEN_MAX: usize = 60;
const EXPECTED: &str = "expected a reference of this tour, an order number, an email address or a user id";

/// A person of a tour.
pub(crate) struct Person {
    pub(crate) participant: Participant,
    /// The account's confirmed address, or else that of their latest order.
    pub(crate) email: Option<String>,
}

pub(crate) struct PersonPage {
    pub(crate) people: Vec<Person>,
    /// The cursor of the next page.
    pub(crate) next: Option<String>,
}

/// The people whom a list names.
#[derive(Default)]
pub(super) struct Matches {
    pub(super) people: BTreeSet<UserId>,
    /// The entries that name nobody who has taken part.
    pub(super) unmatched: Vec<String>,
}

/// Something that staff have typed to name a person.
enum Entry {
    Key(PersonKey),
    Address(String),
}

impl Entry {
    fn parse(tour: TourId, text: &str) -> Option<Self> {
        let key = tour.parse_reference(text).map(PersonKey::Ticket);
        let key = key.or_else(|| parse_order_id(text).map(PersonKey::Order));
        let key = key.or_else(|| text.parse().ok().map(PersonKey::User));
        key.map(Self::Key).or_else(|| parse_stored_email(text).ok().map(Self::Address))
    }

    /// What the tour's shard can look up. An address also stands for the account that owns it.
    async fn into_keys(self, cluster: &ClusterCalls) -> Result<Vec<PersonKey>, ServiceError> {
        match self {
            Self::Key(key) => Ok(vec![key]),
            Self::Address(email) => {
                let mut keys = vec![PersonKey::Address(ExactAddress::of(&email))];
                keys.extend(find_account(cluster, &email).await?.map(PersonKey::User));
                Ok(keys)
            }
        }
    }
}

/// The entries of a list whose form cannot name a person of its tour.
pub(crate) struct UnreadableEntries {
    /// The number and the beginning of the first of them.
    pub(crate) quotes: Vec<(u64, String)>,
    /// How many others there are.
    pub(crate) more: usize,
}

impl UnreadableEntries {
    /// Each entry comes with the number by which staff find it, such as that of its line.
    pub(crate) fn find<'a>(tour: TourId, entries: impl Iterator<Item = (u64, &'a str)>) -> Self {
        let mut unreadable = entries.filter(|(_, text)| Entry::parse(tour, text.trim()).is_none());
        let quote = |(number, text): (u64, &str)| (number, text.chars().take(QUOTE_LEN_MAX).collect::<String>());
        let quotes = unreadable.by_ref().take(QUOTES_MAX).map(quote).collect();
        Self { quotes, more: unreadable.count() }
    }

    fn to_error(&self) -> ServiceError {
        let mut parts: Vec<_> = self.quotes.iter().map(|(number, text)| format!("entry {number}, {text:?}")).collect();
        if self.more > 0 {
            parts.push(format!("and {} more", self.more));
        }
        out_of_bounds("people", format!("cannot read {}: {EXPECTED}", parts.join("; ")))
    }
}

/// The people whom a search names, sorted.
pub(super) async fn resolve_search(ctx: &Context, tour: TourId, text: &str) -> Result<Vec<UserId>, ServiceError> {
    let entry = Entry::parse(tour, text.trim()).ok_or_else(|| out_of_bounds("q", EXPECTED))?;
    Ok(resolve(ctx, tour, vec![entry]).await?.into_iter().flatten().collect())
}

/// Finds the people of a pasted list. An unreadable entry refuses the whole list, because it was meant for somebody.
pub(super) async fn resolve_list(ctx: &Context, tour: TourId, list: &[String]) -> Result<Matches, ServiceError> {
    let texts: Vec<&str> = list.iter().map(|text| text.trim()).filter(|text| !text.is_empty()).collect();
    if !(1..=EXCLUSION_LIST_LEN_MAX).contains(&texts.len()) {
        let reason = format!("expected 1 to {EXCLUSION_LIST_LEN_MAX} entries, but there are {}", texts.len());
        return Err(out_of_bounds("people", reason));
    }
    let Some(entries) = texts.iter().map(|text| Entry::parse(tour, text)).collect::<Option<Vec<_>>>() else {
        return Err(UnreadableEntries::find(tour, (1_u64..).zip(texts.iter().copied())).to_error());
    };
    let found = resolve(ctx, tour, entries).await?;
    let mut matches = Matches::default();
    for (text, people) in texts.into_iter().zip(found) {
        if people.is_empty() {
            matches.unmatched.push(text.to_owned());
        }
        matches.people.extend(people);
    }
    Ok(matches)
}

/// The people of each entry.
async fn resolve(ctx: &Context, tour: TourId, entries: Vec<Entry>) -> Result<Vec<BTreeSet<UserId>>, ServiceError> {
    let cluster = ctx.cluster.with_read_barrier();
    let reads: Vec<_> = entries.into_iter().map(|entry| entry.into_keys(&cluster)).collect();
    let keys: Vec<Vec<PersonKey>> = stream::iter(reads).buffered(LOOK_UP_CONCURRENCY).try_collect().await?;
    let all_keys = keys.concat();
    let mut answers = Vec::new();
    for chunk in all_keys.chunks(PEOPLE_PER_QUERY_MAX) {
        answers.extend(cluster.read(FindPeople(tour, chunk.to_vec())).await?);
    }
    let mut answers = answers.into_iter();
    Ok(keys.iter().map(|own_keys| answers.by_ref().take(own_keys.len()).flatten().collect()).collect())
}

/// Describes up to [`PARTICIPANTS_PER_ANSWER_MAX`](vestibule_engine::PARTICIPANTS_PER_ANSWER_MAX) people.
pub(super) async fn describe_people(
    ctx: &Context,
    tour: TourId,
    ids: Vec<UserId>,
) -> Result<Vec<Person>, ServiceError> {
    let participants = ctx.cluster.read(GetParticipants(tour, ids)).await?;
    let accounts = participants.iter().map(|it| it.user).collect();
    let addresses = confirmed_addresses(ctx, accounts).await?;
    let latest_orders = participants
        .iter()
        .filter(|it| !addresses.contains_key(&it.user))
        .filter_map(|it| it.orders.last().copied())
        .collect();
    let orders = ctx.cluster.orders(latest_orders, order_part::View, Consistency::Linearizable).await?;
    let order_addresses: BTreeMap<_, _> =
        orders.into_iter().map(|(id, order)| (id, order.email)).filter(|(_, email)| email != ERASED_ADDRESS).collect();
    let describe = |participant: Participant| {
        let of_order = participant.orders.last().and_then(|order| order_addresses.get(order));
        Person { email: addresses.get(&participant.user).or(of_order).cloned(), participant }
    };
    Ok(participants.into_iter().map(describe).collect())
}
