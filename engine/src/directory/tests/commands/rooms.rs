//! The command that changes rooms.

use super::*;

fn room_command(organisation: u64, room: u64, change: RoomChange) -> DirectoryCommand {
    let room = RoomId(room);
    let organisation = OrganisationId(organisation);
    DirectoryCommand::ChangeRoom(Box::new(ChangeRoom { room, organisation, change }))
}

fn change_of(kind: &str, name: &str, secret: u8, expected_version: Option<u64>) -> RoomChange {
    let settings = RoomSettings {
        name: name.into(),
        return_urls: vec!["https://a.example/".into()],
        idle_timeout: Some(Millis(300_000)),
        fails_open: true,
        binds_address: false,
    };
    let sale = Sale { closes_at: Some(Timestamp(9_000)), ..Sale::default() };
    let draw_secret = [secret; 32];
    let secret = RoomSecret([secret; 32]);
    match kind {
        "create" => RoomChange::Create { settings, secret, sale, draw_secret },
        "update" => RoomChange::Update { expected_version, settings, sale },
        "rotate" => RoomChange::RotateSecret { secret, keeps_previous: true },
        "revoke" => RoomChange::RotateSecret { secret, keeps_previous: false },
        "run" => RoomChange::StartRun { sale, draw_secret },
        _ => RoomChange::Delete,
    }
}

fn valid(kind: &str, room: u64) -> DirectoryCommand {
    room_command(1, room, change_of(kind, "Shop", 1, None))
}

pub(super) fn entries() -> Vec<Entry> {
    let kinds = ["create", "update", "rotate", "run", "delete"];
    vec![Entry {
        verb: "room",
        read: |words| {
            let name = words.option("name").unwrap_or("Shop".into());
            let secret = words.number("secret").unwrap_or(1);
            room_command(words.id("org"), words.id("r"), change_of(&words.name(), &name, secret, words.version()))
        },
        samples: (480..).zip(kinds.map(|kind| valid(kind, 1))).collect(),
        valid_cases: vec![(valid("create", 1), no_setup)],
        refusal_cases: || {
            const OTHERS: &[&str] = &["OutOfBounds", "NoSuchOrganisation", "AlreadyExists", "NoGroups", "AtCapacity"];
            vec![
                row!(ChangeRoom, "OutOfBounds", |args| args.change = change_of("create", "", 1, None)),
                row!(ChangeRoom, "NoSuchOrganisation", |args| args.organisation = OrganisationId(9)),
                row!(ChangeRoom, "AlreadyExists", |world| run(world, valid("create", 7)), |args| args.room = RoomId(7)),
                exclusive_with(
                    row!(ChangeRoom, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                    &["AlreadyExists", "AtCapacity"],
                ),
                row!(ChangeRoom, "AtCapacity", |world| [7, 8].map(|room| run(world, valid("create", room))), |_ask| {}),
                exclusive_with(row!(ChangeRoom, "NoSuchShowtime", |args| args.change = RoomChange::Delete), OTHERS),
                exclusive_with(
                    row!(ChangeRoom, "VersionMismatch", |world| run(world, valid("create", 1)), |args| args.change =
                        change_of("update", "Shop", 1, Some(9))),
                    &["OutOfBounds", "NoSuchShowtime", "NoSuchOrganisation", "AlreadyExists", "NoGroups", "AtCapacity"],
                ),
            ]
        },
        generate: |dice, model| {
            let kind =
                dice.pick(&["create", "create", "create", "update", "update", "rotate", "revoke", "run", "delete"]);
            let known = model.rooms.get(dice.below(3) as usize).filter(|_| kind != "create");
            let any = (dice.pick(&[1, 1, 1, 2, 9]), dice.below(6));
            let (organisation, room) = known.map_or(any, |room| (room.organisation.0, room.room.0));
            let name = if dice.one_in(15) { "" } else { "Shop" };
            let version = dice.pick(&[None, Some(1), Some(2)]);
            room_command(organisation, room, change_of(kind, name, dice.below(9) as u8, version))
        },
    }]
}
