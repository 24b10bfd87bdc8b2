//! Finds text in an email template that looks like a placeholder but would not be filled in.

/// The longest text between delimiters that counts as a placeholder, in bytes.
const NAME_LEN_MAX: usize = 60;
/// The delimiters of other template systems. Any name between them is a mistake.
const FOREIGN_DELIMITERS: [(&str, &str); 8] =
    [("{{", "}}"), ("${", "}"), ("%{", "}"), ("*|", "|*"), ("[[", "]]"), ("<%", "%>"), ("%%", "%%"), ("｛", "｝")];
/// Delimiters that ordinary text has too. They count only outside URLs, around a known name or one like `surname`.
const AMBIGUOUS_DELIMITERS: [(&str, &str); 5] = [("[", "]"), ("%", "%"), ("<<", ">>"), ("«", "»"), ("<", ">")];

/// Every short, single-line text between these delimiters that has a letter or digit.
fn enclosed<'a>(text: &'a str, open: &'a str, close: &'a str) -> impl Iterator<Item = &'a str> {
    text.match_indices(open).filter_map(move |(at, _)| {
        let rest = &text[at + open.len()..];
        let mut ends = rest.char_indices().map(|(end, _)| end).take_while(|&end| end <= NAME_LEN_MAX);
        let name = &rest[..ends.find(|&end| rest[end..].starts_with(close))?];
        (name.contains(char::is_alphanumeric) && !name.contains('\n') && !name.contains(open)).then_some(name)
    })
}

/// The first invalid name between these delimiters, with the delimiters.
fn find(text: &str, (open, close): (&str, &str), is_invalid: impl Fn(&str) -> bool) -> Option<String> {
    enclosed(text, open, close).find(|name| is_invalid(name)).map(|name| format!("{open}{name}{close}"))
}

/// Returns the first mistyped or unknown placeholder, with its delimiters. A valid one is a `known` name in single
/// braces.
pub fn invalid_placeholder(text: &str, known: &[&str]) -> Option<String> {
    let is_variable = |name: &str| {
        let name = name.to_ascii_lowercase();
        let is_identifier = name.bytes().all(|it| it.is_ascii_alphabetic() || it == b'_');
        known.contains(&name.as_str()) || is_identifier && name.ends_with("name")
    };
    let find_ambiguous = |word: &str| AMBIGUOUS_DELIMITERS.into_iter().find_map(|pair| find(word, pair, is_variable));
    let foreign = FOREIGN_DELIMITERS.into_iter().find_map(|pair| find(text, pair, |_| true));
    foreign
        .or_else(|| find(text, ("{", "}"), |name| !known.contains(&name)))
        .or_else(|| text.split_whitespace().filter(|word| !word.contains("://")).find_map(find_ambiguous))
        .or_else(|| unbalanced(text, known))
}

/// Finds a brace next to a word or to a valid placeholder, which means that its partner is missing.
fn unbalanced(text: &str, known: &[&str]) -> Option<String> {
    // Mark the valid placeholders, so that only stray braces remain.
    let marked = known
        .iter()
        .fold(text.to_owned(), |text, name| text.replace(&format!("{{{name}}}"), &format!("\0{name}\u{1}")));
    let is_in_name = |letter: char| letter.is_alphanumeric() || letter <= '\u{1}';
    let is_stray = |word: &&str| {
        let mut pairs = word.chars().zip(word.chars().skip(1));
        pairs.any(|(left, right)| left == '{' && is_in_name(right) || is_in_name(left) && right == '}')
    };
    let word = marked.split_whitespace().find(is_stray)?;
    Some(word.chars().take(NAME_LEN_MAX).collect::<String>().replace('\0', "{").replace('\u{1}', "}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::PLACEHOLDERS;

    #[test]
    fn mistyped_placeholders_are_found() {
        let braces = ["{first_name}", "{{name}}", "{{ name }}", "{ name }", "{Name}", "{0}", "{user.name}", "${name}"];
        let unbalanced = ["{name", "name}", "{name)", "{{name}", "{name}}", "{% if x %}", "｛name｝"];
        let foreign = ["*|FNAME|*", "%name%", "%%first%%", "[name]", "[FIRSTNAME]", "[[x]]", "<<first_name>>"];
        for typed in braces.into_iter().chain(unbalanced).chain(foreign) {
            let found = invalid_placeholder(&format!("For {{show}}: dear {typed} and all"), &PLACEHOLDERS);
            assert_eq!(found.as_deref(), Some(typed));
        }
    }

    #[test]
    fn ordinary_text_is_accepted() {
        for text in [
            "{name}{show} {date}, {venue}: {house} #{order}",
            "[Update] {show} :-} {} <b>10% or 20% off</b> «Hamlet» <ann_lee@example.org> $5",
            "https://a.example/b%C3%BChne%20x",
            "https://v.example/Men%C3%BC_Karte%20neu.pdf https://v.example/?filter[name]=x&order={order}",
            "Use the code [WINTER_SALE] or «EARLY_BIRD»",
        ] {
            assert_eq!(invalid_placeholder(text, &PLACEHOLDERS), None, "{text}");
        }
    }
}
