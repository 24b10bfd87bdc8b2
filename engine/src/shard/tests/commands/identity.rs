//! The identity command.

use super::*;
use crate::identity_store::tests::{account_id, registration};

pub(super) fn entries() -> Vec<Entry> {
    let qualify =
        IdentityCommand::Qualify { showtime: SHOWTIME, user: USER, credentials: Credentials::default(), joins: false };
    vec![Entry {
        verb: "people",
        read: parse_identity_command,
        samples: vec![(9_900, identity_command(qualify.clone()))],
        valid_cases: vec![(identity_command(qualify), no_setup)],
        refusal_cases: |_| {
            let elsewhere =
                row!(
                    Identity,
                    "NoSuchShowtime",
                    |args| if let IdentityCommand::Qualify { showtime, .. } = &mut **args {
                        *showtime = unknown_showtime();
                    }
                );
            vec![elsewhere, row!(Identity, "Denied", "5s org people gate invited", |_ask| {})]
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: random_identity_command,
    }]
}

/// A random command about identity, mostly for a showtime that exists.
pub(in crate::shard::tests) fn random(dice: &mut SeededRng, model: &Model) -> ShardCommand {
    let showtime = if dice.one_in(40) { unknown_showtime() } else { ShowtimeId::new(GROUP, 1 + dice.below(2)) };
    let of = Targets::pick(dice, model, "", showtime);
    random_identity_command(dice, model, &of)
}

fn identity_command(command: IdentityCommand) -> ShardCommand {
    ShardCommand::Identity(Box::new(command))
}

fn parse_identity_command(Line { words, who, user, showtime, .. }: Line<'_>) -> ShardCommand {
    let gate = |admits| IdentityCommand::SetGate(showtime, Gate { admits, needs_work: words.contains(&"work") });
    let forget =
        |what| IdentityCommand::Forget(showtime, what, value_of(words, "from").map_or(0, |it| it.parse().unwrap()));
    identity_command(match *words {
        ["register"] => IdentityCommand::Register(registration(1, &format!("{who}@example.org"))),
        ["gate", "invited", ..] => gate(SaleAudience::Invited),
        ["gate", "confirmed", ..] => gate(SaleAudience::Confirmed),
        ["gate", ..] => gate(SaleAudience::Anybody),
        ["codes", ..] => IdentityCommand::AddCodes(showtime, words[1..].iter().map(|it| it.parse().unwrap()).collect()),
        ["withdraw", ..] => {
            IdentityCommand::WithdrawCodes(showtime, words[1..].iter().map(|it| it.parse().unwrap()).collect())
        }
        ["release", code] => IdentityCommand::ReleaseCode(showtime, code.parse().expect("a code is a number")),
        ["revoke", code] => IdentityCommand::RevokeCode(showtime, code.parse().expect("a code is a number")),
        ["shared", "none"] => IdentityCommand::SetSharedCode(showtime, None),
        ["shared", code, ..] => {
            let orders_max = value_of(words, "orders").map(|max| max.parse().expect("a limit is a number"));
            let code =
                SharedCode { text: code.into(), fingerprint: code.parse().expect("a code is a number"), orders_max };
            IdentityCommand::SetSharedCode(showtime, Some(code))
        }
        ["qualify", ..] => {
            let credentials = Credentials {
                code: value_of(words, "code").map(|code| code.parse().unwrap()),
                address: value_of(words, "mail").map(AddressKey::of_mail),
                has_worked: words.contains(&"worked"),
                ..Credentials::default()
            };
            IdentityCommand::Qualify { showtime, user, credentials, joins: !words.contains(&"only") }
        }
        ["closed"] => IdentityCommand::WithdrawEntries(user),
        ["adopt", former] => IdentityCommand::Adopt { former: user_id(former), heir: user, showtimes: vec![showtime] },
        ["erase", email, ..] => {
            let organisation = OrganisationId(value_of(words, "org").map_or(1, |it| it.parse().unwrap()));
            let until = Timestamp(value_of(words, "until").map_or(u64::MAX, parse_time));
            IdentityCommand::Erase(organisation, ExactAddress::of(email), until)
        }
        ["forget", "unpaid", ..] => forget(ErasureLevel::Unpaid),
        ["forget", "all", ..] => forget(ErasureLevel::All),
        _ => panic!("not about people: {words:?}"),
    })
}

fn random_identity_command(
    dice: &mut SeededRng,
    model: &Model,
    &Targets { showtime, user, .. }: &Targets,
) -> ShardCommand {
    let other = UserId(1 + u128::from(dice.below(6)));
    let organisation = OrganisationId(if dice.one_in(6) { 2 } else { 1 });
    let email = dice.pick(&["a@b.example", "A+x@b.example", "b@c.example"]);
    let number = u128::from(dice.below(4));
    let key = AddressKey::of_mail(email);
    identity_command(match dice.below(37) {
        0 => IdentityCommand::Register(registration(number, email)),
        1 => IdentityCommand::Address(key, dice.pick(&[AddressStep::Try, AddressStep::Mail(Purpose::Reset)])),
        2 => IdentityCommand::Change(account_id(number), dice.pick(&[AccountChange::SignOut(1), AccountChange::Close])),
        3..5 => {
            let provider = SaleAudience::Provider(dice.pick(&["", "uni", "uni"]).into());
            let open = SaleAudience::Anybody;
            let all = [
                SaleAudience::Invited,
                SaleAudience::Invited,
                SaleAudience::Confirmed,
                SaleAudience::Shop,
                provider,
                open.clone(),
                open,
            ];
            IdentityCommand::SetGate(showtime, Gate { admits: dice.pick(&all), needs_work: dice.one_in(8) })
        }
        5..7 => IdentityCommand::AddCodes(showtime, (0..dice.pick(&[1, 3, 3, 300])).collect()),
        7 => IdentityCommand::WithdrawCodes(showtime, vec![number, number, 200]),
        8..20 => {
            let credentials = Credentials {
                address: (!dice.one_in(6)).then_some(key),
                logins: vec![Login { key: AddressKey(100 + number), provider: dice.pick(&["uni", "uni", "x"]).into() }],
                shop: Some(organisation),
                code: (!dice.one_in(6)).then_some(number),
                has_worked: !dice.one_in(4),
            };
            IdentityCommand::Qualify { showtime, user: dice.pick(&[user, other]), credentials, joins: dice.one_in(2) }
        }
        20..22 => {
            let tickets = vec![TicketRef::Order(OrderId::new(GROUP, 1)); dice.pick(&[0, 1, 1, 1, 51])];
            let closed = AccountNotice::Closed(email.into(), LanguageCode::USUAL, tickets.clone());
            IdentityCommand::Notify(key, dice.pick(&[AccountNotice::TicketLinks(LanguageCode::USUAL, tickets), closed]))
        }
        22..26 => {
            IdentityCommand::Adopt { former: user, heir: other, showtimes: vec![showtime; dice.pick(&[0, 1, 1, 2])] }
        }
        26..29 => {
            IdentityCommand::Erase(organisation, ExactAddress::of(email), Timestamp(model.now.0 / (1 + dice.below(2))))
        }
        32 => IdentityCommand::ReleaseCode(showtime, number),
        33 => IdentityCommand::RevokeCode(showtime, number),
        34..37 => {
            let orders_max = dice.pick(&[None, Some(0), Some(1), Some(1), Some(2)]);
            let code = SharedCode { text: dice.pick(&["", "NEWS", "NEWS", "NEWS"]).into(), fingerprint: 3, orders_max };
            IdentityCommand::SetSharedCode(showtime, (!dice.one_in(6)).then_some(code))
        }
        _ => {
            let what = dice.pick(&[ErasureLevel::Entries, ErasureLevel::Unpaid, ErasureLevel::All]);
            IdentityCommand::Forget(showtime, what, dice.pick(&[0, 0, 0, 1, u64::MAX]))
        }
    })
}
