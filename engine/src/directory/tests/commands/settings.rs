//! The command that stores an organisation setting.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![put_setting_entry()]
}

fn put(organisation: u64, name: &str, expected_version: Option<u64>, value: Option<String>) -> DirectoryCommand {
    let organisation = OrganisationId(organisation);
    let value = value.map(Secret);
    DirectoryCommand::PutSetting(PutSetting { organisation, name: name.into(), expected_version, value })
}

fn put_setting_entry() -> Entry {
    Entry {
        verb: "set",
        read: |words| put(words.id("org"), &words.plain[1], words.version(), words.option("to")),
        samples: vec![(392, put(1, "sender", Some(0), Some("Opera".into())))],
        valid_cases: vec![(put(1, "sender", Some(0), Some("Opera".into())), no_setup)],
        refusal_cases: || {
            vec![
                row!(PutSetting, "OutOfBounds", |args| args.name = text_of_len(41)),
                row!(PutSetting, "OutOfBounds", |args| args.value = Some(Secret(text_of_len(SETTING_LEN_MAX + 1)))),
                row!(PutSetting, "NoSuchOrganisation", |args| args.organisation = OrganisationId(9)),
                row!(PutSetting, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(
                    PutSetting,
                    "AtCapacity",
                    |world| fill_to_limit(world, |number| put(1, &number.to_string(), None, Some(text_of_len(1)))),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            // Occasionally fill the first organisation's settings to the limit.
            if dice.one_in(2) {
                return put(1, &dice.below(40).to_string(), None, Some(text_of_len(SETTING_LEN_MAX)));
            }
            let organisation = dice.number(model.organisations.len() as u64);
            let name = dice.text(1, 40);
            let version = model.settings(OrganisationId(organisation)).get(&name).map_or(0, |setting| setting.version);
            put(
                organisation,
                &name,
                dice.version(Some(version)),
                (!dice.one_in(4)).then(|| dice.text(1, SETTING_LEN_MAX)),
            )
        },
    }
}
