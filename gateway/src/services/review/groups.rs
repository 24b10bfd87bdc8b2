//! The groups of a tour's places and orders, and their members.

use super::filter::{domain_value, label_names, require_signal};
use super::group_counts::{Grouping, SignalGroups};
use super::people::{PersonPage, describe_people};
use super::service::{ReviewService, page_len, parse_cursor};
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{GetGroupMembers, PARTICIPANTS_PER_ANSWER_MAX, ScanCursor, SignalFilter, SignalKind, TourId};

impl ReviewService {
    /// The largest groups of one signal among the places and orders that match `filter`.
    pub(crate) async fn list_groups(
        &self,
        caller: Caller,
        tour: TourId,
        by: SignalKind,
        filter: SignalFilter,
    ) -> Result<Arc<SignalGroups>, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        self.groups.get(Grouping { tour, by, filter }).await
    }

    /// The name of a group, without counting anything. A mail domain has the `claimed` name only if that has its value.
    /// Ownership of the tour must already have been checked.
    pub(crate) async fn name_signal(
        &self,
        tour: TourId,
        kind: SignalKind,
        value: u64,
        claimed: Option<&str>,
    ) -> Result<Option<String>, ServiceError> {
        match (kind, claimed) {
            (SignalKind::Label, _) => {
                let key = self.ctx.link_key().await?.signal_key(tour);
                Ok(label_names(&key).remove(&value))
            }
            (SignalKind::MailDomain, Some(domain)) => {
                let key = self.ctx.link_key().await?.signal_key(tour);
                Ok((domain_value(&key, domain) == Some(value)).then(|| domain.to_lowercase()))
            }
            (SignalKind::MailDomain, None) | (SignalKind::Network | SignalKind::Card, _) => Ok(None),
        }
    }

    /// The members of a group who are not excluded. A person with several places can appear on several pages.
    pub(crate) async fn list_members(
        &self,
        caller: Caller,
        tour: TourId,
        filter: SignalFilter,
        cursor: Option<&str>,
        limit: usize,
    ) -> Result<PersonPage, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        require_signal(&filter)?;
        let len = page_len(limit, PARTICIPANTS_PER_ANSWER_MAX);
        let cluster = self.ctx.cluster.with_read_barrier();
        let mut members = Vec::new();
        let mut next = Some(parse_cursor(cursor)?.map(ScanCursor).unwrap_or_default());
        // The shard ends a page after a number of places, of which none may match.
        while let Some(from) = next
            && members.len() < len
        {
            let limit = (len - members.len()) as u32;
            let page = cluster.read(GetGroupMembers { tour, filter, cutoff: None, from, limit }).await?;
            for user in page.people {
                if !members.contains(&user) {
                    members.push(user);
                }
            }
            next = page.next;
        }
        let people = describe_people(&self.ctx, tour, members).await?;
        Ok(PersonPage { people, next: next.map(|cursor| cursor.0.to_string()) })
    }
}
