//! Random runs with identity commands and queries.

use super::{CommandGenerator, Coverage, GROUP, MachineAndModel, run};
use crate::identity_store::tests::account_id;
use crate::testing::precedence::name_of;
use crate::*;

impl MachineAndModel {
    pub(super) fn compare_identity(
        &mut self,
        command: &ShardCommand,
        reply: &Reply,
        tally: &mut Coverage,
    ) -> Result<(), String> {
        let name = if let ShardCommand::Identity(args) = command { name_of(args) } else { name_of(command) };
        self.has_identity |= matches!(command, ShardCommand::Identity(_));
        if !self.has_identity {
            return Ok(());
        }
        tally.identity_outcomes.insert(match &reply.result {
            Err(Refusal::Denied(denial)) => format!("{name} {}", name_of(denial)),
            Ok(Outcome::DeadLettersResolved { count: 1.., .. }) => format!("{name} some"),
            Ok(Outcome::DeadLettersResolved { has_more: true, .. }) => format!("{name} later"),
            Ok(_) => name,
            Err(_) => String::new(),
        });
        let mut queries =
            vec![IdentityQuery::Unforgotten(Vec::new()), IdentityQuery::Unforgotten(vec![OrganisationId(1)])];
        for email in ["a@b.example", "a+x@b.example", "b@c.example", ERASED_ADDRESS] {
            queries.extend([
                IdentityQuery::Orders(ExactAddress::of(email)),
                IdentityQuery::Address(AddressKey::of_mail(email)),
            ]);
        }
        queries.push(IdentityQuery::ConfirmedAddresses((0..6).map(account_id).collect()));
        let showtimes = [1, 2, 9].map(|number| ShowtimeId::new(GROUP, number));
        for id in self.model.shows.keys().copied().filter(|id| id.tour().is_some()).chain(showtimes) {
            queries.extend([
                IdentityQuery::Gate(id),
                IdentityQuery::SharedCode(id),
                IdentityQuery::UnusedCodes(id, 1, 3),
            ]);
            queries.extend((0..3).map(|code| IdentityQuery::AccessCode(id, code)));
        }
        for number in 1..=6 {
            let user = UserId(number.into());
            queries.extend([IdentityQuery::Traces(user), IdentityQuery::Account(account_id(user.0 - 1))]);
            let ticket = ResourceId::Ticket(TicketId { queue: showtimes[0].own_queue(), number: TicketNumber(number) });
            let things =
                [ticket, ResourceId::Hold(HoldId::new(GROUP, number)), ResourceId::Order(OrderId::new(GROUP, number))];
            queries.extend(
                showtimes.map(ResourceId::Showtime).into_iter().chain(things).map(|it| IdentityQuery::Acting(user, it)),
            );
        }
        queries.into_iter().try_for_each(|query| {
            let wanted = ShardAnswer::Identity(self.model.answer_identity(&query));
            self.compare_query(ShardQuery::Identity(query), wanted)
        })
    }
}

#[test]
fn machine_and_model_agree_on_identity() {
    let mut tally = Coverage::default();
    // The skipped seeds start with long lists of unrelated commands.
    for seed in (0..).filter(|seed| (2..198).contains(&(seed % 200))).take(super::command_count(20_000) as usize / 400)
    {
        let mut maker =
            CommandGenerator { favours_identity: true, favours_relays: None, ..CommandGenerator::new(seed) };
        maker.planned.push(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
        run(maker, seed, 250, &mut tally);
    }
    let wanted = "Register,Change,Address,Adopt,Qualify,Qualify NotEligible,Qualify NoSuchCode,Qualify Used,Qualify HasPlace,\
        JoinQueue NotEligible,JoinQueue HasPlace,HoldSeats NotEligible,JoinWaitlist NotEligible,Erase some,Erase later,Forget some,\
        ReleaseCode,RevokeCode,SetSharedCode";
    let missing: Vec<_> = wanted.split(',').filter(|it| !tally.identity_outcomes.contains(*it)).collect();
    assert!(missing.is_empty() || super::command_count(20_000) < 20_000, "these outcomes never occurred: {missing:?}");
}
