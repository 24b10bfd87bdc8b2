//! The commands about the cluster: groups, keys, nodes and placements.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        set_groups_entry(),
        put_token_keys_entry(),
        rotate_token_key_entry(),
        put_pass_keys_entry(),
        register_node_entry(),
        register_named_node_entry(),
        set_node_state_entry(),
        retire_node_entry(),
        set_placement_entry(),
    ]
}

fn set_groups_entry() -> Entry {
    Entry {
        verb: "groups",
        read: |words| {
            DirectoryCommand::SetGroups(SetGroups {
                expected_version: words.version(),
                count: words.name().parse().unwrap(),
            })
        },
        samples: vec![(102, DirectoryCommand::SetGroups(SetGroups { expected_version: Some(0), count: 2 }))],
        valid_cases: vec![(DirectoryCommand::SetGroups(SetGroups { expected_version: Some(2), count: 3 }), no_setup)],
        refusal_cases: || {
            vec![
                row!(SetGroups, "OutOfBounds", |args| args.count = 1),
                row!(SetGroups, "VersionMismatch", |args| args.expected_version = Some(1)),
            ]
        },
        generate: |dice, model| {
            let count = match dice.below(40) {
                0 => dice.pick(&[0, 1_025, 1_024]),
                1..5 => dice.below(4) as u32,
                _ => (model.groups + dice.below(2) as u32).clamp(1, 5),
            };
            let expected_version = dice.version(Some(model.groups.into()));
            DirectoryCommand::SetGroups(SetGroups { expected_version, count })
        },
    }
}

fn put_token_keys_entry() -> Entry {
    Entry {
        verb: "install",
        read: |words| {
            DirectoryCommand::PutTokenKeys(PutTokenKeys {
                keys: words.plain.iter().map(|word| script::key(word)).collect(),
            })
        },
        samples: vec![(
            106,
            DirectoryCommand::PutTokenKeys(PutTokenKeys {
                keys: vec![sample_key("r1", KeyAlgorithm::Rs256), sample_key("e1", KeyAlgorithm::Ed25519)],
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::PutTokenKeys(PutTokenKeys { keys: vec![key("a", KeyAlgorithm::Rs256)] }),
            no_setup,
        )],
        refusal_cases: || vec![row!(PutTokenKeys, "OutOfBounds", |args| args.keys.clear())],
        generate: |dice, _| {
            let count = dice.pick(&[0, 1, 2, 2, 2, 3, 16, 16, 17]);
            let mut keys: Vec<TokenKey> = (0..count).map(|_| dice.key()).collect();
            if !dice.one_in(8) {
                keys.iter_mut().zip(0..).for_each(|(key, number)| key.kid = format!("k{number}"));
            }
            DirectoryCommand::PutTokenKeys(PutTokenKeys { keys })
        },
    }
}

fn rotate_token_key_entry() -> Entry {
    Entry {
        verb: "rotate",
        read: |words| {
            DirectoryCommand::RotateTokenKey(RotateTokenKey {
                expected_version: words.version(),
                add: words.option("add").map(|text| script::key(&text)),
                retire: words.option("retire"),
            })
        },
        samples: vec![(
            107,
            DirectoryCommand::RotateTokenKey(RotateTokenKey {
                expected_version: Some(1),
                add: Some(sample_key("e2", KeyAlgorithm::Ed25519)),
                retire: Some("e1".into()),
            }),
        )],
        valid_cases: vec![(rotate(Some(key("r2", KeyAlgorithm::Rs256))), put_keys)],
        refusal_cases: || {
            vec![
                row!(RotateTokenKey, "OutOfBounds", |args| args.add.as_mut().unwrap().der.clear()),
                row!(RotateTokenKey, "AlreadyExists", |args| {
                    let key = args.add.as_mut().unwrap();
                    key.kid = "r1".into();
                    key.algorithm = KeyAlgorithm::Ed25519;
                }),
                row!(RotateTokenKey, "VersionMismatch", |args| args.expected_version = Some(99)),
                // Retires the only key of its algorithm while the other keys fill the limit.
                row!(RotateTokenKey, "InUse", |args| args.retire = Some("e1".into())),
                exclusive_with(
                    row!(
                        RotateTokenKey,
                        "AtCapacity",
                        |world| fill_to_limit(world, |number| rotate(Some(key(
                            &number.to_string(),
                            KeyAlgorithm::Rs256
                        )))),
                        |_ask| {}
                    ),
                    &[],
                ),
            ]
        },
        generate: |dice, model| {
            let known = |dice: &mut SeededRng| (!model.keys.is_empty()).then(|| dice.pick(&model.keys));
            let add = match dice.below(8) {
                0 => known(dice),
                1..5 => Some(dice.key()),
                _ => None,
            };
            let retire = match dice.below(8) {
                0 => Some(dice.key().kid),
                1..4 => known(dice).map(|key| key.kid),
                _ => None,
            };
            let expected_version = dice.version(Some(model.keys_version));
            DirectoryCommand::RotateTokenKey(RotateTokenKey { expected_version, add, retire })
        },
    }
}

fn put_pass_keys_entry() -> Entry {
    Entry {
        verb: "stamp",
        read: |words| {
            // `stamp 1/a 2/b` stores keys 1 and 2, each given as one character.
            let keys = words.plain.iter().map(|word| {
                let (number, letter) = word.split_once('/').expect("a pass key is like 1/a");
                PassKey { number: number.parse().unwrap(), seed: [letter.as_bytes()[0]; 32], created_at: Timestamp(1) }
            });
            DirectoryCommand::PutPassKeys(PutPassKeys { keys: keys.collect() })
        },
        samples: vec![(
            203,
            DirectoryCommand::PutPassKeys(PutPassKeys {
                keys: vec![PassKey { number: 1, seed: [7; 32], created_at: Timestamp(9) }],
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::PutPassKeys(PutPassKeys {
                keys: vec![PassKey { number: 1, seed: [1; 32], created_at: Timestamp(1) }],
            }),
            no_setup,
        )],
        refusal_cases: || vec![row!(PutPassKeys, "OutOfBounds", |args| args.keys.clear())],
        generate: |dice, _| {
            let count = dice.pick(&[0, 1, 1, 1, 1, 2, 2, 16, 17]);
            let first = if count <= 2 { dice.below(9) as u8 } else { 1 };
            let mut keys: Vec<PassKey> = (first..first + count)
                .map(|number| PassKey { number, seed: [dice.below(3) as u8; 32], created_at: Timestamp(1) })
                .collect();
            if let (Some(key), true) = (keys.last_mut(), dice.one_in(6)) {
                key.number = first;
            }
            DirectoryCommand::PutPassKeys(PutPassKeys { keys })
        },
    }
}

fn register_node_entry() -> Entry {
    Entry {
        verb: "register",
        read: |words| {
            DirectoryCommand::RegisterNode(RegisterNode {
                node: words.node(),
                expected_version: words.version(),
                address: words.option("at").unwrap_or("a:1".into()),
                incarnation: words.number("data").unwrap_or(1),
            })
        },
        samples: vec![(125, sample_node(1, "a:1")), (126, sample_node(2, "b:1"))],
        valid_cases: vec![(node(4), no_setup)],
        refusal_cases: || {
            vec![
                row!(RegisterNode, "OutOfBounds", |args| args.address.clear()),
                exclusive_with(
                    row!(
                        RegisterNode,
                        "AlreadyExists",
                        |world| run(world, node_state(3, NodeState::Removed)).unwrap(),
                        |args| args.node = NodeNumber(3)
                    ),
                    &["AtCapacity"],
                ),
                row!(RegisterNode, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(RegisterNode, "AtCapacity", |world| fill_to_limit(world, node), |_ask| {}),
            ]
        },
        generate: |dice, model| {
            let node = dice.node(model);
            let actual = model.nodes.get(&node);
            DirectoryCommand::RegisterNode(RegisterNode {
                node,
                expected_version: dice.version(Some(actual.map_or(0, |record| record.version))),
                address: dice.text(1, 300),
                incarnation: if dice.one_in(10) { 1 } else { 0 },
            })
        },
    }
}

fn named(node: NodeNumber, name: &str, incarnation: u128) -> DirectoryCommand {
    DirectoryCommand::RegisterNamedNode(RegisterNamedNode {
        node,
        name: name.into(),
        address: "a:1".into(),
        incarnation,
    })
}

fn register_named_node_entry() -> Entry {
    Entry {
        verb: "name",
        read: |words| named(words.node(), &words.option("as").unwrap(), words.number("data").unwrap_or(1)),
        samples: vec![(471, named(NodeNumber(7), "pod-0", 5))],
        valid_cases: vec![(named(NodeNumber(4), "pod-0", 1), no_setup)],
        refusal_cases: || {
            vec![
                row!(RegisterNamedNode, "OutOfBounds", |args| args.name = "7".into()),
                row!(
                    RegisterNamedNode,
                    "AlreadyExists",
                    |world| run(world, named(NodeNumber(3), "pod-0", 1)).unwrap(),
                    |_ask| {}
                ),
                row!(RegisterNamedNode, "AtCapacity", |world| fill_to_limit(world, node), |_ask| {}),
            ]
        },
        generate: |dice, model| {
            let node = dice.node(model);
            let known = model.nodes.get(&node).filter(|_| !dice.one_in(10));
            let incarnation = known.map_or_else(|| u128::from(dice.below(4)), |record| record.incarnation);
            named(node, dice.pick(&["pod-0", "pod-0", "pod-0", "pod-1", "pod-1", "Pod"]), incarnation)
        },
    }
}

fn set_node_state_entry() -> Entry {
    Entry {
        verb: "turn",
        read: |words| {
            DirectoryCommand::SetNodeState(SetNodeState {
                node: words.node(),
                expected_version: words.version(),
                state: script::state(words.plain.last().expect("a state")),
            })
        },
        samples: vec![(
            127,
            DirectoryCommand::SetNodeState(SetNodeState {
                expected_version: None,
                node: NodeNumber(2),
                state: NodeState::Draining,
            }),
        )],
        valid_cases: vec![(node_state(2, NodeState::Draining), no_setup)],
        refusal_cases: || {
            vec![
                row!(SetNodeState, "NoSuchNode", |args| args.node = NodeNumber(9)),
                // A removed node cannot be part of a placement.
                exclusive_with(
                    row!(
                        SetNodeState,
                        "AlreadyExists",
                        |world| run(world, node_state(3, NodeState::Removed)).unwrap(),
                        |args| args.node = NodeNumber(3)
                    ),
                    &["InUse", "NoSuchNode"],
                ),
                row!(SetNodeState, "VersionMismatch", |args| args.expected_version = Some(9)),
                exclusive_with(
                    row!(SetNodeState, "InUse", |args| {
                        args.node = NodeNumber(1);
                        args.state = NodeState::Removed;
                    }),
                    &["NoSuchNode"],
                ),
            ]
        },
        generate: |dice, model| {
            let node = dice.node(model);
            let expected_version = dice.version(model.nodes.get(&node).map(|record| record.version));
            let states = [NodeState::Active, NodeState::Active, NodeState::Draining, NodeState::Leaving];
            let state = if dice.one_in(4) { NodeState::Removed } else { dice.pick(&states) };
            DirectoryCommand::SetNodeState(SetNodeState { node, expected_version, state })
        },
    }
}

fn retire_node_entry() -> Entry {
    Entry {
        verb: "retire",
        read: |words| {
            DirectoryCommand::RetireNode(RetireNode {
                node: words.node(),
                expected_version: words.version(),
                state: script::state(words.plain.last().expect("a state")),
                active_min: words.number("min").unwrap_or(0),
            })
        },
        samples: vec![(
            131,
            DirectoryCommand::RetireNode(RetireNode {
                expected_version: None,
                node: NodeNumber(2),
                state: NodeState::Draining,
                active_min: 3,
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::RetireNode(RetireNode {
                node: NodeNumber(2),
                expected_version: Some(1),
                state: NodeState::Draining,
                active_min: 1,
            }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(RetireNode, "OutOfBounds", |args| args.state = NodeState::Removed),
                row!(RetireNode, "NoSuchNode", |args| args.node = NodeNumber(9)),
                // A node that is removed is not active.
                exclusive_with(
                    row!(
                        RetireNode,
                        "AlreadyExists",
                        |world| run(world, node_state(3, NodeState::Removed)).unwrap(),
                        |args| args.node = NodeNumber(3)
                    ),
                    &["NoSuchNode"],
                ),
                row!(RetireNode, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(RetireNode, "TooFewNodes", |args| args.active_min = 9),
            ]
        },
        generate: |dice, model| {
            let node = dice.node(model);
            let expected_version = dice.version(model.nodes.get(&node).map(|record| record.version));
            let states = [NodeState::Draining, NodeState::Leaving];
            let state = if dice.one_in(10) { NodeState::Removed } else { dice.pick(&states) };
            let active_min = dice.pick(&[0, 1, 3]);
            DirectoryCommand::RetireNode(RetireNode { node, expected_version, state, active_min })
        },
    }
}

fn set_placement_entry() -> Entry {
    Entry {
        verb: "place",
        read: |words| {
            let group = GroupId(words.id("g") as u32);
            DirectoryCommand::SetPlacement(SetPlacement {
                group,
                expected_version: words.version(),
                voters: words.nodes(),
            })
        },
        samples: vec![(
            128,
            DirectoryCommand::SetPlacement(SetPlacement {
                group: GroupId(1),
                expected_version: Some(0),
                voters: vec![NodeNumber(1)],
            }),
        )],
        valid_cases: vec![(placement_command(1, &[1, 2]), no_setup)],
        refusal_cases: || {
            vec![
                row!(SetPlacement, "OutOfBounds", |args| args.voters.push(args.voters[0])),
                row!(SetPlacement, "NoSuchNode", |args| args.voters.push(NodeNumber(9))),
                row!(SetPlacement, "NoSuchGroup", |args| args.group = GroupId(9)),
                dependent(row!(
                    SetPlacement,
                    "OutOfBounds",
                    |world| run(world, node_state(3, NodeState::Draining)).unwrap(),
                    |args| args.voters.push(NodeNumber(3))
                )),
                row!(SetPlacement, "VersionMismatch", |args| args.expected_version = Some(9)),
            ]
        },
        generate: |dice, model| {
            let group = GroupId(dice.below(u64::from(model.groups) + 2) as u32);
            let nodes: Vec<NodeNumber> = match dice.one_in(4) {
                true => (1..=14).map(NodeNumber).collect(),
                false => {
                    let is_active = |record: &&NodeRecord| record.state == NodeState::Active;
                    model.nodes.values().filter(is_active).map(|record| record.node).chain([NodeNumber(1)]).collect()
                }
            };
            let mut voters: Vec<NodeNumber> =
                (0..dice.pick(&[0, 1, 1, 2, 3, 3, 10])).map(|_| dice.pick(&nodes)).collect();
            if !dice.one_in(4) {
                voters.sort();
                voters.dedup();
                voters.reverse();
            }
            let version = model.placements.get(&group).map_or(0, |placement| placement.version);
            let expected_version = dice.version(Some(version));
            DirectoryCommand::SetPlacement(SetPlacement { group, expected_version, voters })
        },
    }
}

fn node_state(node: u64, state: NodeState) -> DirectoryCommand {
    let node = NodeNumber(node);
    DirectoryCommand::SetNodeState(SetNodeState { node, expected_version: None, state })
}

fn rotate(add: Option<TokenKey>) -> DirectoryCommand {
    DirectoryCommand::RotateTokenKey(RotateTokenKey { expected_version: None, add, retire: None })
}

fn put_keys(directory: &mut Directory) {
    let keys = vec![key("r1", KeyAlgorithm::Rs256), key("e1", KeyAlgorithm::Ed25519)];
    run(directory, DirectoryCommand::PutTokenKeys(PutTokenKeys { keys })).unwrap();
}

fn sample_key(kid: &str, algorithm: KeyAlgorithm) -> TokenKey {
    TokenKey { kid: kid.into(), algorithm, der: vec![1, 2], created_at: Timestamp(9) }
}

fn sample_node(node: u64, address: &str) -> DirectoryCommand {
    let node = NodeNumber(node);
    let incarnation = 0x0123_4567_89ab_cdef;
    DirectoryCommand::RegisterNode(RegisterNode { expected_version: None, node, address: address.into(), incarnation })
}

fn key(kid: &str, algorithm: KeyAlgorithm) -> TokenKey {
    TokenKey { kid: kid.into(), algorithm, der: vec![1], created_at: Timestamp(1) }
}
