//! The commands about users, their roles, and signing in.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        create_user_entry(),
        update_user_entry(),
        grant_role_entry(),
        revoke_role_entry(),
        put_sign_in_entry(),
        take_sign_in_entry(),
    ]
}

fn create_user_entry() -> Entry {
    Entry {
        verb: "enrol",
        read: |words| {
            DirectoryCommand::CreateUser(CreateUser {
                user: words.user(),
                email: words.option("email").unwrap_or_else(|| format!("{}@example.org", words.name())),
                password_hash: words.option("hash").unwrap_or_default(),
                name: words.option("name").unwrap_or_default(),
            })
        },
        samples: vec![(
            120,
            DirectoryCommand::CreateUser(CreateUser {
                user: SAMPLE_USER,
                email: "Ann@b.example".into(),
                password_hash: "salted".into(),
                name: "Ann".into(),
            }),
        )],
        valid_cases: vec![(user(12), no_setup)],
        refusal_cases: || {
            vec![
                row!(CreateUser, "OutOfBounds", |args| args.name = text_of_len(201)),
                row!(CreateUser, "AlreadyExists", |args| args.email = "U10@example.org".into()),
                row!(CreateUser, "AtCapacity", |world| fill_to_limit(world, |number| user(number.into())), |_ask| {}),
            ]
        },
        generate: |dice, _| {
            DirectoryCommand::CreateUser(CreateUser {
                user: UserId(dice.below(9).into()),
                email: dice.email(),
                password_hash: dice.text(0, 500),
                name: dice.text(0, 200),
            })
        },
    }
}

fn update_user_entry() -> Entry {
    Entry {
        verb: "change",
        read: |words| {
            DirectoryCommand::UpdateUser(UpdateUser {
                user: words.user(),
                expected_version: words.version(),
                email: words.option("email"),
                password_hash: words.option("hash"),
                name: words.option("name"),
                is_active: words.option("active").map(|text| text == "yes"),
            })
        },
        samples: vec![(
            121,
            DirectoryCommand::UpdateUser(UpdateUser {
                user: SAMPLE_USER,
                expected_version: Some(1),
                email: None,
                password_hash: Some("salted again".into()),
                name: None,
                is_active: Some(false),
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::UpdateUser(UpdateUser {
                user: UserId(10),
                expected_version: Some(1),
                email: None,
                password_hash: None,
                name: Some("Ann".into()),
                is_active: None,
            }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(UpdateUser, "OutOfBounds", |args| args.password_hash = Some(text_of_len(501))),
                row!(UpdateUser, "NoSuchUser", |args| args.user = UserId(9)),
                row!(UpdateUser, "AlreadyExists", |args| args.email = Some("u11@EXAMPLE.org".into())),
                row!(UpdateUser, "VersionMismatch", |args| args.expected_version = Some(9)),
            ]
        },
        generate: |dice, model| {
            let user = dice.user(model);
            let actual = model.users.iter().find(|record| record.user == user);
            DirectoryCommand::UpdateUser(UpdateUser {
                user,
                expected_version: dice.version(actual.map(|record| record.version)),
                email: dice.one_in(2).then(|| dice.email()),
                password_hash: dice.one_in(2).then(|| dice.text(0, 500)),
                name: dice.one_in(2).then(|| dice.text(0, 200)),
                is_active: dice.one_in(2).then(|| dice.one_in(2)),
            })
        },
    }
}

fn grant_role_entry() -> Entry {
    Entry {
        verb: "grant",
        read: |words| {
            DirectoryCommand::GrantRole(GrantRole {
                by: ADMIN,
                user: words.user(),
                expected_version: words.version(),
                organisation: words.find_id("org").map(OrganisationId),
                role: script::role(words.plain.last().expect("a role")),
            })
        },
        samples: vec![
            (
                122,
                DirectoryCommand::GrantRole(GrantRole {
                    expected_version: None,
                    by: ADMIN,
                    user: SAMPLE_USER,
                    organisation: Some(OrganisationId(1)),
                    role: Role::Staff,
                }),
            ),
            (
                123,
                DirectoryCommand::GrantRole(GrantRole {
                    expected_version: None,
                    by: ADMIN,
                    user: SAMPLE_USER,
                    organisation: None,
                    role: Role::Admin,
                }),
            ),
        ],
        valid_cases: vec![(
            DirectoryCommand::GrantRole(GrantRole {
                by: ADMIN,
                user: UserId(10),
                expected_version: None,
                organisation: None,
                role: Role::Admin,
            }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(GrantRole, "OutOfBounds", |args| args.role = Role::Guest),
                exclusive_with(
                    row!(GrantRole, "NoSuchOrganisation", |args| args.organisation = Some(OrganisationId(99))),
                    &[],
                ),
                row!(GrantRole, "NoSuchUser", |args| args.user = UserId(9)),
                row!(GrantRole, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(
                    GrantRole,
                    "AtCapacity",
                    |world| (1..=3).for_each(|id| {
                        let _ = run(world, organisation("Ballet"));
                        run(world, grant(id)).unwrap();
                    }),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            let user = dice.user(model);
            let actual = model.users.iter().find(|record| record.user == user);
            DirectoryCommand::GrantRole(GrantRole {
                by: ADMIN,
                user,
                expected_version: dice.version(actual.map(|record| record.version)),
                organisation: (!dice.one_in(4)).then(|| OrganisationId(dice.number(model.organisations.len() as u64))),
                role: match dice.below(10) {
                    0 => dice.pick(&[Role::Guest, Role::Customer]),
                    _ => dice.pick(&[Role::Staff, Role::Organizer, Role::Admin]),
                },
            })
        },
    }
}

fn revoke_role_entry() -> Entry {
    Entry {
        verb: "revoke",
        read: |words| {
            DirectoryCommand::RevokeRole(RevokeRole {
                by: ADMIN,
                user: words.user(),
                expected_version: words.version(),
                organisation: words.find_id("org").map(OrganisationId),
            })
        },
        samples: vec![(
            124,
            DirectoryCommand::RevokeRole(RevokeRole {
                expected_version: None,
                by: ADMIN,
                user: SAMPLE_USER,
                organisation: None,
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::RevokeRole(RevokeRole {
                by: ADMIN,
                user: UserId(10),
                expected_version: Some(1),
                organisation: None,
            }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(RevokeRole, "NoSuchUser", |args| args.user = UserId(9)),
                row!(RevokeRole, "VersionMismatch", |args| args.expected_version = Some(9)),
            ]
        },
        generate: |dice, model| {
            let user = dice.user(model);
            let actual = model.users.iter().find(|record| record.user == user);
            let roles: Vec<_> = actual.into_iter().flat_map(|record| record.roles.keys().copied()).collect();
            DirectoryCommand::RevokeRole(RevokeRole {
                by: ADMIN,
                user,
                expected_version: dice.version(actual.map(|record| record.version)),
                organisation: match roles.is_empty() || dice.one_in(3) {
                    true => Some(OrganisationId(dice.below(4))),
                    false => dice.pick(&roles),
                },
            })
        },
    }
}

fn put_sign_in_entry() -> Entry {
    Entry {
        verb: "invite",
        // `invite u1 org=1 secret=7 ends=5s` lets a person sign in with the secret 7.
        read: |words| {
            DirectoryCommand::PutSignIn(PutSignIn {
                secret_hash: words.number("secret").unwrap_or(7),
                user: words.user(),
                role: script::role(&words.option("role").unwrap_or("organizer".into())),
                organisation: words.number("org").map(OrganisationId),
                ends_at: Timestamp(words.option("ends").map_or(5_000, |text| script::millis(&text))),
            })
        },
        samples: vec![(204, put_sign_in(7)), (205, put_sign_in(8))],
        valid_cases: vec![(put_sign_in(7), no_setup)],
        refusal_cases: || {
            vec![
                row!(PutSignIn, "OutOfBounds", |args| args.role = Role::Guest),
                row!(PutSignIn, "NoSuchOrganisation", |args| args.organisation = Some(OrganisationId(9))),
                row!(PutSignIn, "AlreadyExists", |world| run(world, put_sign_in(1_000)), |args| {
                    args.secret_hash = 1_000;
                    args.user = UserId(99);
                }),
                row!(
                    PutSignIn,
                    "AtCapacity",
                    |world| fill_to_limit(world, |number| put_sign_in(number.into())),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            DirectoryCommand::PutSignIn(PutSignIn {
                secret_hash: dice.below(6).into(),
                user: UserId(dice.below(2).into()),
                role: dice.pick(&[Role::Customer, Role::Staff, Role::Organizer, Role::Organizer, Role::Admin]),
                organisation: (!dice.one_in(6)).then(|| OrganisationId(dice.number(model.organisations.len() as u64))),
                ends_at: model.now
                    + Millis(dice.pick(&[0, 1, 2_000, 600_000, 604_800_000, 604_800_000, 604_800_000, 604_800_001])),
            })
        },
    }
}

fn take_sign_in_entry() -> Entry {
    Entry {
        verb: "enter",
        read: |words| DirectoryCommand::TakeSignIn(TakeSignIn { secret_hash: words.name().parse().unwrap() }),
        samples: vec![(206, DirectoryCommand::TakeSignIn(TakeSignIn { secret_hash: 8 }))],
        valid_cases: vec![(DirectoryCommand::TakeSignIn(TakeSignIn { secret_hash: 7 }), |directory| {
            run(directory, put_sign_in(7)).unwrap();
        })],
        refusal_cases: || vec![row!(TakeSignIn, "NoSuchSignIn", |args| args.secret_hash = 9)],
        generate: |dice, model| {
            // Usually pick an unexpired sign-in link.
            let good = model.sign_ins.values().filter(|sign_in| sign_in.ends_at > model.now);
            let good: Vec<u128> = good.map(|sign_in| sign_in.secret_hash).collect();
            let any = good.is_empty() || dice.one_in(6);
            let secret_hash = if any { dice.below(6).into() } else { dice.pick(&good) };
            DirectoryCommand::TakeSignIn(TakeSignIn { secret_hash })
        },
    }
}

fn grant(organisation: u64) -> DirectoryCommand {
    DirectoryCommand::GrantRole(GrantRole {
        by: ADMIN,
        user: UserId(10),
        expected_version: None,
        organisation: Some(OrganisationId(organisation)),
        role: Role::Staff,
    })
}

fn put_sign_in(secret_hash: u128) -> DirectoryCommand {
    let user = ADMIN;
    let role = Role::Organizer;
    let organisation = Some(OrganisationId(1));
    DirectoryCommand::PutSignIn(PutSignIn { secret_hash, user, role, organisation, ends_at: Timestamp(5_000) })
}

const SAMPLE_USER: UserId = UserId(0x0102_0304_0506_0708_090a_0b0c_0d0e_0f10);
