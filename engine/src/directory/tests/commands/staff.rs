//! The command that changes teams and keys.

use super::*;
use crate::identity_store::tests::{api_key, key_rotation, unmatched_credit, unmatched_payment};

pub(super) fn entries() -> Vec<Entry> {
    let erasure = Erasure::Account(ADMIN);
    let begin = TeamChange::Begin("refund".into(), vec!["o1".into()]);
    vec![Entry {
        verb: "staff",
        read: |words| match words.number("months") {
            Some(months) => team(words.id("org"), TeamChange::SetRetention(Some(months))),
            None => staff(StaffCommand::FixAccountGroups),
        },
        samples: vec![
            (397, team(1, TeamChange::Invite(1, "a@b.example".into(), MemberRole::Door, LanguageCode::USUAL))),
            (397, team(1, begin)),
            (397, staff(StaffCommand::FixAccountGroups)),
            (397, staff(StaffCommand::NoteErasure(erasure, Timestamp(5), false))),
        ],
        valid_cases: vec![(team(1, TeamChange::SetRetention(Some(6))), no_setup)],
        refusal_cases: || {
            let bound = row!(Staff, "OutOfBounds", |args| if let StaffCommand::Team(.., change) = &mut **args {
                *change = TeamChange::SetRetention(Some(0));
            });
            let organisation =
                row!(Staff, "NoSuchOrganisation", |args| if let StaffCommand::Team(organisation, ..) = &mut **args {
                    organisation.0 = 9;
                });
            vec![dependent(bound), organisation]
        },
        generate: random_staff_command,
    }]
}

fn staff(command: StaffCommand) -> DirectoryCommand {
    DirectoryCommand::Staff(Box::new(command))
}

fn team(organisation: u64, change: TeamChange) -> DirectoryCommand {
    staff(StaffCommand::Team(OrganisationId(organisation), Actor::Operator, change))
}

fn random_staff_command(dice: &mut SeededRng, model: &Model) -> DirectoryCommand {
    let id = dice.below(2);
    let user = UserId(dice.below(2).into());
    let rank = dice.pick(&[MemberRole::Door, MemberRole::Admin]);
    let email = format!("u{id}@example.org");
    let change = match dice.below(26) {
        0 => return staff(StaffCommand::FixAccountGroups),
        1 => return staff(StaffCommand::NoteErasure(Erasure::Account(user), Timestamp(id), dice.one_in(2))),
        2 | 3 => {
            let overlap = dice.pick(&[None, Some(Millis(1_000))]);
            let args = key_rotation(dice.below(6), overlap);
            return staff(StaffCommand::RotateKeys(RotateKeys { expected_version: model.keys_version + id, ..args }));
        }
        4..7 => TeamChange::Invite(id, email, rank, LanguageCode::USUAL),
        7..10 => TeamChange::Seal(id, 1),
        10..14 => TeamChange::Accept(id, 1, email),
        14 => TeamChange::SetRank(user, rank),
        15 if id == 0 => TeamChange::Remove(user),
        15 => TeamChange::RemoveKeepingKeys(user),
        16 => TeamChange::AddKey(id, api_key(model.now + Millis(5_000))),
        17 => TeamChange::RemoveKey(id),
        18 => TeamChange::SetClosed(dice.one_in(4)),
        19..22 => TeamChange::Begin("refund".into(), vec![id.to_string()]),
        22 => TeamChange::ConfirmKey(id),
        23 => {
            let organisation = OrganisationId(1 + id);
            let payment = unmatched_payment();
            return staff(match dice.below(4) {
                3 => StaffCommand::SetSuppressed(Suppression::Bounced(ExactAddress(id.into())), user.0 == 0),
                0 => StaffCommand::Resume(PausedActivity::Email),
                1 => StaffCommand::ResolveUnmatchedPayment(organisation, payment.id()),
                _ => StaffCommand::RecordUnmatchedPayment(organisation, payment),
            });
        }
        24 if let Some(job) = model.jobs.last() => {
            let line = dice.below(3).into();
            let number = job.number + u64::from(dice.one_in(8));
            let credit = UnmatchedCredit { is_open: id == 0, is_erased: dice.one_in(4), ..unmatched_credit(line) };
            return staff(match dice.below(4) {
                0 => StaffCommand::DeleteCredits(job.organisation, number, vec![line]),
                1 if id == 0 => StaffCommand::EraseCredits(job.organisation, vec![line]),
                _ => StaffCommand::SaveCredits(job.organisation, number, vec![credit]),
            });
        }
        _ => TeamChange::Conclude(dice.below(9), dice.pick(&[None, Some(vec![email])])),
    };
    let is_own = matches!(change, TeamChange::Accept(..)) || dice.one_in(5);
    let by = if is_own { Actor::Person(user, "Ann".into()) } else { Actor::Operator };
    staff(StaffCommand::Team(OrganisationId(if dice.one_in(10) { 2 } else { 1 }), by, change))
}
