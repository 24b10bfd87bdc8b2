//! Parses and formats scenario sentences using their patterns.

use super::list::{ALIASES, patterns};
use super::words::{Span, join, millis, plural, split};
use super::{Meaning, Sentence, Who};
use crate::power::EDGES;
use std::fmt;
use std::time::Duration;
use vestibule_engine::GroupId;

/// Reserved words, which cannot be used as names.
const RESERVED: [&str; 10] = ["a", "all", "expect", "gateway", "it", "its", "leader", "node", "nodes", "the"];
/// The maximum length of a name.
const NAME_LEN_MAX: usize = 24;
/// How many patterns are suggested when a sentence matches none.
const SUGGESTED: usize = 3;

impl Sentence {
    /// Parses a sentence whose meaning passes `is_wanted`. `it` is the target of the last fault.
    pub(crate) fn read(text: &str, it: Option<&Who>, is_wanted: fn(Meaning) -> bool) -> Result<Self, String> {
        let mut words = split(text);
        // Rewrite "its disk" as "the disk of it", and "ann's hold" as "the hold of ann".
        let possessive = words.iter().enumerate().find_map(|(at, word)| {
            let owner =
                word.strip_suffix("'s").or(word.strip_suffix("’s")).or((at == 0 && word == "its").then_some("it"));
            Some((at, ["the", words.get(at + 1)?, "of", owner?].map(str::to_owned)))
        });
        if let Some((at, whole)) = possessive {
            words.splice(at..at + 2, whole);
        }
        let words: Vec<&str> = words.iter().map(|word| if word == "seat" { "seats" } else { word }).collect();
        let wanted = || patterns().chain(ALIASES.iter().copied()).filter(|(meaning, _)| is_wanted(*meaning));
        let mut forms = wanted().flat_map(|(meaning, pattern)| forms(pattern).map(move |form| (meaning, form)));
        forms.find_map(|(meaning, form)| fill(Self::open(meaning), &form, &words, it)).ok_or_else(|| {
            if it.is_none() && Self::read(text, Some(&Who::AnyNode), is_wanted).is_ok() {
                return "`it` means the target of the last fault with the same event, but no earlier fault names one machine".to_owned();
            }
            if let Some(it) = it.filter(|it| !it.is_node() && Self::read(text, Some(&Who::AnyNode), is_wanted).is_ok())
            {
                return format!("this applies only to a node, and `it` is {it} here");
            }
            let mut near: Vec<&str> = wanted().map(|(_, pattern)| pattern).collect();
            near.sort_by_key(|pattern| std::cmp::Reverse(similarity(pattern, &words)));
            format!(
                "`{}` is not understood. The nearest sentences are:\n    {}",
                text.trim(),
                near[..SUGGESTED].join("\n    ")
            )
        })
    }

    /// Formats the sentence in this form, if the form's placeholders match the sentence's values exactly.
    fn write(&self, form: &[&str]) -> Option<String> {
        let mut left = self.clone();
        let mut words = Vec::new();
        for (at, word) in form.iter().enumerate() {
            words.push(match *word {
                "NODE" | "GATEWAY" | "NAME" | "SERVICE" | "MACHINE" | "MACHINES" => {
                    let who = left.who.take().or_else(|| left.other.take())?;
                    (who == Who::It || fits(word, &who)).then(|| who.to_string())?
                }
                "GROUP" => left.group.take()?.to_string(),
                "CRASH_POINT" => left.edge.take()?.to_string(),
                "TIME" => Span(left.span.take()?).to_string(),
                "DELAY" | "OFFSET" => {
                    let amount = left.amount.take()?;
                    let sign = if amount < 0 { "-" } else { "" };
                    format!("{sign}{}", Span(Duration::from_millis(amount.unsigned_abs())))
                }
                "PERCENT" => format!("{} %", left.amount.take()?),
                "COUNT" => left.amount.take()?.to_string(),
                "SEATS" => join(&Some(std::mem::take(&mut left.seats)).filter(|seats| !seats.is_empty())?),
                "seats" if self.seats.len() == 1 || self.amount == Some(1) && form[0] == "NAME" => "seat".to_owned(),
                "are" if self.seats.len() == 1 => "is".to_owned(),
                verb if at == 1 && is_placeholder(form[0]) && matches!(self.who, Some(Who::List(_))) => {
                    plural(verb).to_owned()
                }
                word => word.to_owned(),
            });
        }
        (left == Self::open(self.meaning)).then(|| words.join(" "))
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let own = patterns().filter(|(meaning, _)| *meaning == self.meaning);
        match own.flat_map(|(_, pattern)| forms(pattern)).find_map(|form| self.write(&form)) {
            Some(text) => f.write_str(&text),
            None => write!(f, "{:?}", self.meaning),
        }
    }
}

/// Expands a pattern into its forms: word lists with and without each optional part.
fn forms(pattern: &str) -> impl Iterator<Item = Vec<&str>> {
    // Every second part was in brackets.
    let parts: Vec<&str> = pattern.split(['[', ']']).collect();
    (0..1_u32 << (parts.len() / 2)).map(move |taken| {
        let kept = parts.iter().enumerate().filter(|(index, _)| index % 2 == 0 || taken >> (index / 2) & 1 == 1);
        kept.flat_map(|(_, part)| part.split_whitespace()).collect()
    })
}

/// Fills a form's placeholders from the words. Returns `None` if the words do not match the form.
fn fill(mut sentence: Sentence, form: &[&str], mut words: &[&str], it: Option<&Who>) -> Option<Sentence> {
    for blank in form {
        let len = match (*blank, words) {
            ("NODE" | "GATEWAY" | "NAME" | "SERVICE" | "MACHINE" | "MACHINES", _) => {
                let (who, len) = who(words)?;
                fits(blank, if who == Who::It { it? } else { &who }).then_some(())?;
                *(if sentence.who.is_none() { &mut sentence.who } else { &mut sentence.other }) = Some(who);
                len
            }
            ("GROUP", [word, ..]) => {
                sentence.group = Some(group(word)?);
                1
            }
            ("CRASH_POINT", [word, ..]) => {
                sentence.edge = Some(EDGES.iter().find(|(_, name)| name == word)?.0);
                1
            }
            ("TIME", [number, unit, ..]) => {
                sentence.span = Some(Duration::from_millis(u64::try_from(millis(number, unit)?).ok()?));
                2
            }
            ("DELAY" | "OFFSET", [number, unit, ..]) => {
                sentence.amount = Some(millis(number, unit).filter(|millis| *millis >= 0 || *blank == "OFFSET")?);
                2
            }
            ("PERCENT", [number, "%", ..]) | ("COUNT", [number, ..]) => {
                sentence.amount = Some(number.parse::<u32>().ok()?.into());
                if *blank == "PERCENT" { 2 } else { 1 }
            }
            ("SEATS", _) => {
                let (seats, len) = list(words, |words| Some((seat(words.first()?)?, 1)))?;
                sentence.seats = seats;
                len
            }
            (_, [word, ..]) if word == blank => 1,
            ("are", ["is", ..]) if sentence.seats.len() == 1 => 1,
            (_, [word, ..]) if *word == plural(blank) && matches!(sentence.who, Some(Who::List(_))) => 1,
            _ => return None,
        };
        words = &words[len..];
    }
    words.is_empty().then_some(sentence)
}

fn is_placeholder(word: &str) -> bool {
    word.starts_with(|sign: char| sign.is_ascii_uppercase())
}

/// Parses one or more items that are separated by `and`. Also returns the number of words consumed.
fn list<T>(words: &[&str], item: impl Fn(&[&str]) -> Option<(T, usize)>) -> Option<(Vec<T>, usize)> {
    let (first, mut len) = item(words)?;
    let mut items = vec![first];
    while let ["and", rest @ ..] = &words[len..]
        && let Some((next, next_len)) = item(rest)
    {
        items.push(next);
        len += 1 + next_len;
    }
    Some((items, len))
}

/// Parses a seat name: a row in letters, and a number.
fn seat(word: &str) -> Option<String> {
    let number = word.trim_start_matches(|sign: char| sign.is_ascii_lowercase());
    (number.len() < word.len() && number.parse::<u16>().is_ok()).then(|| word.to_uppercase())
}

/// Parses a target or a list of targets from the leading words. Also returns the number of words consumed.
fn who(words: &[&str]) -> Option<(Who, usize)> {
    let (mut members, len) = match words {
        ["nodes", numbers @ ..] => list(numbers, |words| Some((Who::Node(words.first()?.parse().ok()?), 1)))
            .map(|(all, len)| (all, len + 1))?,
        _ => list(words, one_target)?,
    };
    match members[..] {
        [_] => Some((members.pop()?, len)),
        _ if members.iter().any(|member| matches!(member, Who::It | Who::Others)) => None,
        _ => Some((Who::List(members), len)),
    }
}

fn one_target(words: &[&str]) -> Option<(Who, usize)> {
    Some(match words {
        ["node", number, ..] => (Who::Node(number.parse().ok()?), 2),
        ["gateway", number, ..] => (Who::Gateway(number.parse().ok()?), 2),
        ["the", "leader", "of", name, ..] => (Who::Leader(group(name)?), 4),
        ["a", "follower", "of", name, ..] => (Who::Follower(group(name)?), 4),
        ["the", "leader", ..] => (Who::Leader(GroupId(1)), 2),
        ["a", "node", ..] => (Who::AnyNode, 2),
        ["a", "leader", ..] => (Who::AnyLeader, 2),
        ["a" | "the", "gateway", ..] => (Who::AnyGateway, 2),
        ["the" | "all", "others", ..] => (Who::Others, 2),
        ["all", ..] => (Who::Others, 1),
        ["it", ..] => (Who::It, 1),
        [name, ..] if is_name(name) => (Who::Named((*name).to_owned()), 1),
        _ => return None,
    })
}

/// Whether a word is a valid host name.
pub(crate) fn is_name(word: &str) -> bool {
    word.len() <= NAME_LEN_MAX
        && word.starts_with(|sign: char| sign.is_ascii_lowercase())
        && word.chars().all(|sign| sign.is_ascii_lowercase() || sign.is_ascii_digit() || sign == '-')
        && !RESERVED.contains(&word)
        && group(word).is_none()
}

fn group(word: &str) -> Option<GroupId> {
    word.strip_prefix('g')?.parse().ok().map(GroupId)
}

/// Whether a target is valid for a placeholder.
fn fits(blank: &str, who: &Who) -> bool {
    who.members().iter().all(|who| match blank {
        "NODE" => who.is_node(),
        "GATEWAY" => who.is_gateway(),
        "NAME" | "SERVICE" => matches!(who, Who::Named(_)),
        "MACHINE" => *who != Who::Others,
        _ => true,
    })
}

/// Scores a pattern's similarity to the words by their common prefixes. Longer matches count more.
fn similarity(pattern: &str, words: &[&str]) -> usize {
    let own: Vec<String> = pattern.split([' ', '[', ']']).map(str::to_lowercase).collect();
    let shared = |word: &&str| {
        let same =
            own.iter().map(|other| word.chars().zip(other.chars()).take_while(|(one, other)| one == other).count());
        same.max().filter(|len| *len >= word.len().min(3)).map_or(0, |len| len * len)
    };
    words.iter().filter(|word| !RESERVED.contains(word)).map(shared).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kind::{KINDS, Kind};

    fn read(text: &str) -> Result<Sentence, String> {
        Sentence::read(text, Some(&Who::Node(1)), |_| true)
    }

    /// A sentence for every form of these patterns.
    fn samples(patterns: impl Iterator<Item = (Meaning, &'static str)>) -> Vec<(Meaning, String)> {
        let sample = |word| match word {
            "NODE" => "a follower of g2",
            "GATEWAY" => "gateway 2",
            "NAME" | "SERVICE" | "MACHINE" => "ann",
            "MACHINES" => "the others",
            "GROUP" => "g1",
            "CRASH_POINT" => "frame-sync",
            "TIME" => "1.5 s",
            "DELAY" => "20 ms",
            "OFFSET" => "-3 s",
            "PERCENT" => "10 %",
            "COUNT" => "2",
            "SEATS" => "A1 and B2",
            word => word,
        };
        let text = |form: Vec<&'static str>| form.into_iter().map(sample).collect::<Vec<_>>().join(" ");
        patterns.flat_map(|(meaning, pattern)| forms(pattern).map(move |form| (meaning, text(form)))).collect()
    }

    #[test]
    fn every_pattern_form_round_trips() {
        for (meaning, text) in samples(patterns()) {
            let sentence = Sentence::read(
                &text,
                None,
                if meaning.is_expectation() { Meaning::is_expectation } else { |it| !it.is_expectation() },
            );
            assert_eq!(sentence.map(|it| (it.meaning, it.to_string())), Ok((meaning, text)));
        }
    }

    #[test]
    fn every_alias_is_printed_in_the_standard_wording() {
        for (meaning, text) in samples(ALIASES.iter().copied()) {
            let is_event = matches!(meaning, Meaning::Trigger(_));
            let read = |text: &str| {
                if is_event { Sentence::read(text, None, |it| matches!(it, Meaning::Trigger(_))) } else { read(text) }
            };
            let sentence = read(&text).expect("the alias parses");
            assert_eq!(sentence.meaning, meaning, "{text}");
            assert_ne!(sentence.to_string(), text);
            assert_eq!(read(&sentence.to_string()), Ok(sentence));
        }
    }

    #[test]
    fn lists_and_seats_are_parsed_and_printed() {
        for (text, printed) in [
            ("node 1, node 2 are cut off from node 3", "node 1 and node 2 are partitioned from node 3"),
            ("partition nodes 1, 2, and 4 from all", "node 1, node 2 and node 4 are partitioned from the others"),
            ("nodes 1 and 2 crash for 3 s", "node 1 and node 2 are killed for 3 s"),
            ("ann and bob hold seat a1", "ann and bob hold seat A1"),
            ("seat A1 is sold", "seat A1 is sold"),
            ("ann's charge reaches the provider", "the charge of ann reaches the provider"),
        ] {
            assert_eq!(read(text).map(|sentence| sentence.to_string()).as_deref(), Ok(printed));
        }
        for wrong in ["node 1 and it crash", "node 1 and gateway 1 crash", "nodes crash", "ann holds seat 1"] {
            read(wrong).expect_err(wrong);
        }
    }

    #[test]
    fn every_kind_of_fault_has_a_sentence() {
        for (kind, name, _) in KINDS {
            assert!(patterns().any(|(meaning, _)| meaning == Meaning::Fault(*kind)), "{name}");
        }
    }

    #[test]
    fn natural_spelling_variants_are_accepted() {
        assert_eq!(read("Node-2 is killed for 3s."), read("node 2 is killed for 3000 ms"));
        assert_eq!(read("its disk is slow"), read("the disk of it is slow"));
        let cut = read("the leader of g1 is cut off from all for 3 s").expect("the sentence parses");
        assert_eq!((cut.who, cut.other), (Some(Who::Leader(GroupId(1))), Some(Who::Others)));
    }

    #[test]
    fn it_refers_to_last_fault_target() {
        let kind = |it: Option<Who>| Sentence::read("it is killed", it.as_ref(), |_| true).map(|it| it.kind());
        assert_eq!(kind(Some(Who::AnyLeader)), Ok(Some(Kind::Kill)));
        assert_eq!(kind(Some(Who::Gateway(1))), Ok(Some(Kind::GatewayDeath)));
        assert!(kind(None).is_err_and(|error| error.contains("no earlier fault")));
    }

    #[test]
    fn unknown_sentence_gets_suggestions() {
        for text in ["node 2 gets cut off", "node 2 gets partitioned"] {
            let error = read(text).expect_err("an unknown sentence must be rejected");
            assert!(error.contains("MACHINE is cut off") || error.contains("MACHINE is partitioned"), "{error}");
        }
        for wrong in ["", "its", "ann holds -1 seats", "node 2 hangs for", "näme orders", "node 1 hangs for -3 s"] {
            read(wrong).expect_err(wrong);
        }
    }
}
