//! The staff of a tour with a tout. They exclude the largest group, readmit a fan, may undo it all, and give turns back.

use super::Tour;
use super::cast::{Buyer, INVITED, LATECOMER, NEIGHBOUR, NEWCOMERS, TOUTS, user_id};
use crate::dice::Dice;
use std::collections::{BTreeMap, BTreeSet};
use tokio::time::sleep;
use vestibule_engine::{
    AddressKey, EXCLUSION_GROUP_LEN_MAX, ExclusionNumber, ExclusionTarget, GetExcludedPeople, GetExclusionImpact,
    GetGroupMembers, GetParticipants, GetReviewCutoff, GetReviewedOrders, GetSignals, Millis, NewExclusion, Outcome,
    PlaceRecord, ReviewCutoff, ScanCursor, SignalFilter, SignalKind, TourChange, UserId,
};

/// How often staff try their first exclusion while faults get in the way.
const ATTEMPTS_MAX: usize = 3;
/// Small enough for the tout's group to need several pages.
const PAGE_LEN: u32 = 20;

/// A group as staff have seen it.
struct Preview {
    filter: SignalFilter,
    cutoff: ReviewCutoff,
    people: Vec<UserId>,
}

impl Preview {
    /// Usually either the size or the cutoff alone decides whom a group's exclusion bars.
    fn into_target(self, dice: &mut Dice) -> ExclusionTarget {
        let Self { filter, cutoff, people } = self;
        let size = people.len() as u32;
        let people_max = match dice.within(0..=4) {
            0 => return ExclusionTarget::People(people),
            1 => size,
            2 => (size - 1).max(1),
            _ => EXCLUSION_GROUP_LEN_MAX,
        };
        ExclusionTarget::Group { filter, cutoff, people_max }
    }
}

fn most_frequent(values: Vec<u64>) -> Option<u64> {
    let mut counts = BTreeMap::<u64, usize>::new();
    for value in values {
        *counts.entry(value).or_default() += 1;
    }
    counts.into_iter().max_by_key(|&(_, count)| count).map(|(value, _)| value)
}

impl Tour {
    pub(super) async fn review(&self, is_undone: bool, mut dice: Dice) {
        sleep(dice.millis(2_200..=4_500)).await;
        for _ in 0..ATTEMPTS_MAX {
            let kind = *dice.pick(&[SignalKind::Network, SignalKind::MailDomain, SignalKind::Label]);
            let Some(preview) = self.preview(kind).await else { continue };
            let member = *dice.pick(&preview.people);
            self.send(Buyer::new(LATECOMER, self.has_ballot).join(self.id.round(1), true)).await;
            let Some(number) = self.exclude(preview.into_target(&mut dice), &mut dice).await else { continue };

            let readmissions = self.readmit(number, [user_id(NEIGHBOUR), member], Dice::new(dice.number(), "appeals"));
            let second_thoughts = self.think_again(number, is_undone, Dice::new(dice.number(), "second thoughts"));
            futures::join!(self.bar_addresses(number), readmissions, second_thoughts);
            return;
        }
    }

    /// The largest group of one signal. `None` if it has nobody who can be excluded, or a query has failed.
    async fn preview(&self, kind: SignalKind) -> Option<Preview> {
        let tour = self.id;
        let everybody = SignalFilter::default();
        let start = ScanCursor::default();
        let mut values = Vec::new();
        if kind == SignalKind::Card {
            let page = self.client.query(GetReviewedOrders { tour, filter: everybody, from: start }, false).await?;
            values.extend(page.orders.iter().filter_map(|order| order.value(kind)));
        } else {
            values = self.client.query(GetSignals { tour, kind, filter: everybody, from: start }, false).await?.values;
        }
        let filter = everybody.with(kind, most_frequent(values)?);

        let cutoff = self.client.query(GetReviewCutoff(tour), true).await??;
        let mut people = BTreeSet::new();
        let mut next = Some(start);
        while let Some(from) = next {
            let query = GetGroupMembers { tour, filter, cutoff: Some(cutoff.clone()), from, limit: PAGE_LEN };
            let page = self.client.query(query, true).await?;
            people.extend(page.people);
            next = page.next;
        }
        let people = Vec::from_iter(people);
        let impact = self.client.query(GetExclusionImpact(tour, people.clone()), true).await?;
        (impact.people > 0).then_some(Preview { filter, cutoff, people })
    }

    async fn exclude(&self, target: ExclusionTarget, dice: &mut Dice) -> Option<ExclusionNumber> {
        let refund_delay = Millis(if dice.percent(20) { 0 } else { dice.within(800..=2_000) });
        let reason = "many accounts of one buyer".to_owned();
        let contact = "appeals@example.org".to_owned();
        match self.change(TourChange::Exclude(NewExclusion { target, reason, contact, refund_delay })).await? {
            Outcome::ExclusionBegun { exclusion } => Some(exclusion),
            _ => None,
        }
    }

    /// Stands in for the relay, which bars an account's own address when it writes to it. The crowd gets no emails.
    async fn bar_addresses(&self, exclusion: ExclusionNumber) {
        let query = GetExcludedPeople { tour: self.id, exclusion, after: None, limit: PAGE_LEN };
        let Some(people) = self.client.query(query, true).await else { return };
        for number in INVITED {
            let buyer = Buyer::new(number, self.has_ballot);
            if people.contains(&buyer.user) {
                self.change(TourChange::BarAddress(buyer.user, AddressKey::of_inbox(&buyer.email))).await;
            }
        }
    }

    /// Some of these readmissions come before the refunds, and some after them.
    async fn readmit(&self, number: ExclusionNumber, people: [UserId; 2], mut dice: Dice) {
        for user in people {
            sleep(dice.millis(0..=1_200)).await;
            self.change(TourChange::Readmit(number, user)).await;
        }
    }

    /// Either undoes the exclusion and excludes by card instead, or adds a list that overlaps with it.
    async fn think_again(&self, number: ExclusionNumber, is_undone: bool, mut dice: Dice) {
        if is_undone {
            // An immediate undo interrupts the barring.
            if dice.percent(75) {
                sleep(dice.millis(0..=3_000)).await;
            }
            self.change(TourChange::UndoExclusion(number)).await;
            sleep(dice.millis(0..=1_000)).await;
            if let Some(preview) = self.preview(SignalKind::Card).await {
                self.exclude(preview.into_target(&mut dice), &mut dice).await;
            }
        } else {
            sleep(dice.millis(2_000..=4_000)).await;
            let people = vec![user_id(TOUTS.start), user_id(NEWCOMERS.start), user_id(NEWCOMERS.start + 1)];
            self.exclude(ExclusionTarget::People(people), &mut dice).await;
        }
    }

    /// Answers buyers who say that they were thrown out. Staff sometimes try although their page names an obstacle.
    pub(super) async fn give_turns_back(&self, mut dice: Dice) {
        while !self.is_over() {
            sleep(dice.millis(100..=400)).await;
            let user = user_id(dice.index(INVITED.len()) as u8);
            let Some(found) = self.client.query(GetParticipants(self.id, vec![user]), false).await else { continue };
            let is_stubborn = dice.percent(10);
            // Turns that are given back go first, so too many would keep everybody else waiting.
            let is_deserving = |place: &PlaceRecord| place.obstacle.is_none() && place.restored_turns.is_empty();
            let places = found.iter().flat_map(|participant| &participant.places);
            let tickets = places.filter(|it| is_stubborn || is_deserving(it)).map(|it| it.ticket.id());
            let tickets = Vec::from_iter(tickets);
            if !tickets.is_empty() {
                self.change(TourChange::RestoreTurn(*dice.pick(&tickets))).await;
            }
        }
    }
}
