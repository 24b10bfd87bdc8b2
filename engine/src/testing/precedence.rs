//! Test harness that checks the documented precedence of refusals, for both state machines.
//!
//! A command has one row per possible refusal, which sets up its cause. Each row alone must produce its refusal, and
//! any two together must produce the one with the lower [`precedence`](Refusal::precedence). `RequestIdReused` takes
//! precedence over all others.

use crate::{Outcome, Refusal, RequestId};
use serde::de::{DeserializeOwned, Deserializer, Error, Visitor, value};
use std::collections::BTreeSet;
use std::fmt::Debug;

/// One reason to refuse a command.
pub(crate) struct Row<W, C> {
    /// The name of the refusal.
    pub(crate) wanted: &'static str,
    /// Sets up the cause in the state.
    pub(crate) setup: fn(&mut W),
    /// Sets up the cause in the command.
    pub(crate) mutate: fn(&mut C),
    /// Whether the limit can be checked only after a referenced entity has been looked up.
    pub(crate) is_dependent: bool,
    /// Rows that cannot be true at the same time.
    pub(crate) incompatible_with: &'static [&'static str],
}

/// A valid command, and every way to make it fail.
pub(crate) struct Case<W, C> {
    pub(crate) command: C,
    /// Sets up the state that the command needs to succeed.
    pub(crate) prepare: fn(&mut W),
    pub(crate) rows: Vec<Row<W, C>>,
}

/// The name of a value's variant.
pub(crate) fn name_of(value: &impl Debug) -> String {
    format!("{value:?}").chars().take_while(|letter| letter.is_alphanumeric()).collect()
}

/// Every command with every reason to refuse it, by name.
pub(crate) fn reasons<W, C: Debug>(cases: &[Case<W, C>]) -> Vec<(String, String)> {
    let of_case = |case: &Case<W, C>| {
        let name = name_of(&case.command);
        case.rows.iter().map(|row| (name.clone(), row.wanted.to_owned())).collect::<Vec<_>>()
    };
    cases.iter().flat_map(of_case).collect()
}

/// The observed refusals that no row covers. `RequestIdReused` is expected for every command.
pub(crate) fn unknown(observed: &BTreeSet<(String, String)>, rows: &[(String, String)]) -> Vec<(String, String)> {
    let is_known = |reason: &&(String, String)| reason.1 == "RequestIdReused" || rows.contains(reason);
    observed.iter().filter(|reason| !is_known(reason)).cloned().collect()
}

/// The sort key of a refusal. A dependent limit comes after all not-found refusals.
fn precedence_key(refusal: &Refusal, is_dependent: bool) -> (u16, bool) {
    if is_dependent { (Refusal::NoSuchSink.precedence(), true) } else { (refusal.precedence(), false) }
}

/// The names of an enumeration's variants, in the order in which they are numbered when stored.
pub(crate) fn variants<T: DeserializeOwned>() -> &'static [&'static str] {
    let mut names = VariantNames::default();
    T::deserialize(&mut names).map(drop).expect_err("it is only asked for its variants");
    names.0
}

/// Pairs entries with their command names, in variant order. Each command must have exactly one entry.
pub(crate) fn in_order<E, C: Debug + DeserializeOwned>(
    entries: impl Iterator<Item = E>,
    command: fn(&E) -> &C,
) -> Vec<(&'static str, E)> {
    let mut left: Vec<E> = entries.collect();
    let take = |&name: &&'static str| {
        let at = left.iter().position(|entry| name_of(command(entry)) == name);
        (name, left.remove(at.unwrap_or_else(|| panic!("{name} has no entry in tests/commands"))))
    };
    let named = variants::<C>().iter().map(take).collect();
    assert!(left.is_empty(), "{:?} has a second entry", command(&left[0]));
    named
}

/// The sample commands, sorted by their sequence numbers.
pub(crate) fn sorted_samples<'a, C: Clone + 'a>(samples: impl Iterator<Item = &'a (u32, C)>) -> Vec<C> {
    let mut samples: Vec<_> = samples.collect();
    samples.sort_by_key(|(turn, _)| turn);
    samples.into_iter().map(|(_, command)| command.clone()).collect()
}

/// A deserializer that captures an enum's variant names and then fails.
#[derive(Default)]
struct VariantNames(&'static [&'static str]);

impl<'de> Deserializer<'de> for &mut VariantNames {
    type Error = value::Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, value::Error> {
        Err(value::Error::custom("it is no enumeration"))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, value::Error> {
        self.0 = variants;
        self.deserialize_any(visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}

/// Applies a command to a state machine at its current log time.
type ApplyFn<W, C> = fn(&mut W, Option<RequestId>, C) -> Result<Outcome, Refusal>;

/// Checks each row on its own, and each pair of rows for the same command. The `harmless` commands must change nothing.
pub(crate) fn check<W, C>(cases: Vec<Case<W, C>>, harmless: [C; 2], base: fn() -> W, apply_command: ApplyFn<W, C>)
where
    C: Clone + Debug + DeserializeOwned,
{
    const USED: RequestId = RequestId(1);
    let mut covered = BTreeSet::new();
    let mut failures = Vec::new();
    for Case { command, prepare, rows } in cases {
        let name = name_of(&command);
        let another = harmless.iter().find(|other| name_of(other) != name).expect("the two are of two kinds");
        let play = |chosen: &[&Row<W, C>], request: Option<RequestId>| {
            let mut world = base();
            let mut command = command.clone();
            apply_command(&mut world, Some(USED), another.clone()).expect("it is harmless");
            prepare(&mut world);
            for row in chosen {
                (row.setup)(&mut world);
                (row.mutate)(&mut command);
            }
            apply_command(&mut world, request, command)
        };
        if let Err(refusal) = play(&[], None) {
            failures.push(format!("{name} as it stands: {refusal:?}"));
        }
        for row in rows.iter().map(Some).chain([None]) {
            let reply = play(row.as_slice(), Some(USED));
            if reply != Err(Refusal::RequestIdReused) {
                let wanted = row.map_or("nothing else", |row| row.wanted);
                failures.push(format!("{name} under a used request id with {wanted}: {reply:?}"));
            }
        }
        let mut placed = Vec::new();
        for row in &rows {
            match play(&[row], None) {
                Err(refusal) if name_of(&refusal) == row.wanted => {
                    placed.push((precedence_key(&refusal, row.is_dependent), row))
                }
                other => failures.push(format!("{name} with {}: {other:?}", row.wanted)),
            }
        }
        placed.sort_by_key(|(place, _)| *place);
        for (index, (first_place, first)) in placed.iter().enumerate() {
            for (second_place, second) in &placed[index + 1..] {
                let are_apart = first.incompatible_with.contains(&second.wanted)
                    || second.incompatible_with.contains(&first.wanted);
                if first_place == second_place || are_apart {
                    continue;
                }
                for chosen in [[*first, *second], [*second, *first]] {
                    let reply = play(&chosen, None);
                    if reply.as_ref().map_err(name_of).err().as_deref() != Some(first.wanted) {
                        failures.push(format!("{name} with {} and {}: {reply:?}", first.wanted, second.wanted));
                    }
                }
            }
        }
        covered.insert(name);
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert_eq!(covered.len(), variants::<C>().len(), "commands with rows: {covered:?}");
}

#[test]
fn refusal_precedences_are_unique() {
    let places: BTreeSet<u16> = super::transcript::refusals().map(|refusal| refusal.precedence()).collect();
    assert_eq!(places.len(), variants::<Refusal>().len());
}
