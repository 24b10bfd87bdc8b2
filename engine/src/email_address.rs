//! The canonical form of an email address. Addresses are stored in this form, and compared in it ignoring ASCII case.
//!
//! Releases before 0.4.0 stored addresses as they were typed, so a stored address must be canonicalised before it is
//! compared. Replicas do that too. [`canonical_email`] therefore depends only on what Unicode keeps stable: the
//! normalisation of assigned characters, and the case pairs of the oldest blocks.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Longer text is no address, and is not converted: Punycode takes quadratic time.
const INPUT_LEN_MAX: usize = 1_024;
const ACE_PREFIX: &str = "xn--";
const QUOTES: [char; 16] = ['"', '\'', '“', '”', '„', '‟', '‚', '«', '»', '‹', '›', '「', '」', '『', '』', '`'];

/// Converts an address to its canonical form, without validating it.
///
/// This removes invisible characters, a display name and surrounding quotes, replaces typographic and full-width
/// punctuation, and encodes an international domain as Punycode. A plain ASCII address is returned unchanged.
///
/// ```
/// use vestibule_engine::canonical_email;
///
/// assert_eq!(canonical_email("“o’neill@Müller.example”"), "o'neill@xn--mller-kva.example");
/// ```
pub fn canonical_email(text: &str) -> String {
    if is_plain(text) || text.len() > INPUT_LEN_MAX {
        return text.to_owned();
    }
    let text = clean(text);
    let address = unwrap(&text);
    let Some((local, domain)) = address.rsplit_once('@') else { return address.to_owned() };
    let local =
        local.strip_prefix('"').and_then(|it| it.strip_suffix('"')).filter(|it| is_local_part(it)).unwrap_or(local);
    let local: String = local.nfc().collect();
    let has_capital = local.chars().any(|letter| !letter.is_ascii() && lowercase(letter) != letter);
    let local = if has_capital { lowercase_local_part(&local) } else { local };
    format!("{local}@{}", encode_domain(domain))
}

/// Returns the canonical form of a valid address: RFC 5322 without quoted local parts and domain literals, and with
/// the letters of all scripts (RFC 6532).
pub fn parse_email_address(text: &str) -> Option<String> {
    if text.len() > INPUT_LEN_MAX {
        return None;
    }
    let address = canonical_email(text);
    let (local, domain) = address.rsplit_once('@')?;
    let is_label = |label: &str| is_word(label, "-") && !label.starts_with('-') && !label.ends_with('-');
    let is_valid = is_local_part(local)
        && domain.is_ascii()
        && domain.contains('.')
        && domain.split('.').all(|label| label.len() <= 63 && is_label(label))
        && decode_domain(domain)?.split('.').all(is_label);
    is_valid.then_some(address)
}

/// Whether two addresses have the same canonical form.
pub fn is_same_email(one: &str, other: &str) -> bool {
    canonical_email(one).eq_ignore_ascii_case(&canonical_email(other))
}

/// The spellings under which a release before 0.4.0 may have stored an address, for records that can only be found by
/// a hash. The first is the text as typed. No two differ only in ASCII case, so a plain address has one spelling.
pub fn email_spellings(text: &str) -> Vec<String> {
    let canonical = canonical_email(text);
    let mut all = vec![text.trim().to_owned()];
    if let Some((local, domain)) = canonical.rsplit_once('@')
        && text.len() <= INPUT_LEN_MAX
    {
        let unicode = decode_domain(domain).unwrap_or_else(|| domain.to_owned());
        let domains = [domain.to_owned(), unicode.clone(), unicode.to_uppercase(), capitalise(&unicode)];
        for local in [local.to_owned(), local.to_uppercase(), capitalise(local), local.replace('\'', "’")] {
            all.extend(domains.iter().map(|domain| format!("{local}@{domain}")));
        }
        all.push(format!("{local}@{unicode}").nfd().collect());
    }
    let mut distinct: Vec<String> = Vec::new();
    for spelling in all {
        // Upper case is not always reversible: `ß` becomes `SS`, which is another address.
        if is_same_email(&spelling, &canonical) && !distinct.iter().any(|it| it.eq_ignore_ascii_case(&spelling)) {
            distinct.push(spelling);
        }
    }
    distinct
}

/// The address without its subaddress, if it has one: `ann@…` for `ann+tickets@…`.
pub fn without_subaddress(email: &str) -> Option<String> {
    let (local, domain) = email.rsplit_once('@')?;
    let (name, _) = local.split_once('+').filter(|(name, _)| !name.is_empty())?;
    Some(format!("{name}@{domain}"))
}

/// For searches: the canonical form of an address that is stored in another, or the decoded form of an international one.
pub(crate) fn other_spelling(email: &str) -> Option<String> {
    if !is_plain(email) {
        return Some(canonical_email(email));
    }
    let (local, domain) = email.rsplit_once('@').filter(|(_, domain)| domain.contains(ACE_PREFIX))?;
    Some(format!("{local}@{}", decode_domain(domain)?))
}

/// Whether the canonical form names the host that email to the address as written goes to. It does not if punctuation in
/// the domain was corrected: with an en dash, `my–office.example` is a domain of its own.
pub(crate) fn keeps_domain(text: &str) -> bool {
    let canonical = canonical_email(text);
    let (Some((_, written)), Some((_, corrected))) = (unwrap(text).rsplit_once('@'), canonical.rsplit_once('@')) else {
        return false;
    };
    // IDNA ignores invisible characters other than joiners, and accepts ideographic full stops.
    let is_ignored = |letter: char| is_invisible(letter) && !matches!(letter, '\u{200c}' | '\u{200d}');
    let written = written.replace(is_ignored, "").replace(['。', '｡'], ".");
    text.len() <= INPUT_LEN_MAX && encode_domain(&written).eq_ignore_ascii_case(corrected)
}

/// Whether the text is certainly in canonical form already.
pub(crate) fn is_plain(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'"') && !text.ends_with(['>', '\'', '`'])
}

/// Removes invisible characters, and replaces variants of ASCII characters.
fn clean(text: &str) -> String {
    let mut cleaned = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            // Joiners are part of the spelling in Arabic and Indic scripts.
            '\u{200c}' | '\u{200d}' if cleaned.ends_with(|it| ('\u{620}'..='\u{dff}').contains(&it)) => {
                cleaned.push(letter)
            }
            _ if is_invisible(letter) => {}
            '‘' | '’' | '‛' | 'ʼ' | '´' | '′' => cleaned.push('\''),
            '\u{2010}'..='\u{2013}' | '\u{2212}' => cleaned.push('-'),
            '。' | '｡' => cleaned.push('.'),
            // Full-width and small forms, and the ligatures that text from a PDF file contains.
            '！'..='～' | '\u{fe50}'..='\u{fe6b}' | '\u{fb00}'..='\u{fb06}' | '\u{2024}' => {
                cleaned.extend(std::iter::once(letter).nfkc());
            }
            _ => cleaned.push(letter),
        }
    }
    cleaned
}

/// Unicode's default ignorable code points, except for the right-to-left override: with it, an address is displayed in
/// another order than it is stored, so the address is refused.
fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}' | '\u{180b}'..='\u{180f}'
            | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202d}' | '\u{2060}'..='\u{206f}' | '\u{3164}'
            | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}' | '\u{e0000}'..='\u{e0fff}'
    )
}

/// Removes surrounding white space and quotes, and the display name in `Ann <ann@example.org>`.
fn unwrap(text: &str) -> &str {
    fn unquote(text: &str) -> &str {
        let text = text.trim();
        text.strip_prefix(QUOTES).and_then(|it| it.strip_suffix(QUOTES)).map_or(text, str::trim)
    }
    let text = unquote(text);
    text.strip_suffix('>').and_then(|named| named.split_once('<')).map_or(text, |(_, address)| unquote(address))
}

/// Lowercases Latin, Greek, Cyrillic and Armenian letters.
fn lowercase(letter: char) -> char {
    let mut lower = letter.to_lowercase();
    match (letter, lower.next(), lower.next()) {
        ('\0'..='\u{556}' | '\u{1e00}'..='\u{1fff}', Some(lower), None) => lower,
        _ => letter,
    }
}

/// Lowercases a local part. Unlike in a domain, `Σ` becomes `ς` at the end of a word.
fn lowercase_local_part(local: &str) -> String {
    let letters: Vec<char> = local.chars().collect();
    let is_greek = |at: usize| matches!(letters.get(at), Some('\u{386}'..='\u{3ce}' | '\u{1f00}'..='\u{1fff}'));
    let is_final_sigma = |at: usize| letters[at] == 'Σ' && at > 0 && is_greek(at - 1) && !is_greek(at + 1);
    letters.iter().enumerate().map(|(at, &it)| if is_final_sigma(at) { 'ς' } else { lowercase(it) }).nfc().collect()
}

fn capitalise(text: &str) -> String {
    text.chars().take(1).flat_map(char::to_uppercase).chain(text.chars().skip(1)).collect()
}

fn encode_domain(domain: &str) -> String {
    if domain.is_ascii() {
        return domain.to_owned();
    }
    // The lower case of `İ` has two characters.
    let domain: String = domain.replace('İ', "i\u{307}").nfkc().map(lowercase).nfc().collect();
    let encode = |label: &str| match idna::punycode::encode_str(label) {
        Some(encoded) if !label.is_ascii() => format!("{ACE_PREFIX}{encoded}"),
        _ => label.to_owned(),
    };
    domain.split('.').map(encode).collect::<Vec<_>>().join(".")
}

/// Decodes a domain, unless it is invalid under IDNA.
fn decode_domain(domain: &str) -> Option<String> {
    let (unicode, result) = idna::domain_to_unicode(domain);
    result.ok().map(|()| unicode)
}

fn is_local_part(text: &str) -> bool {
    text.split('.').all(|word| is_word(word, "!#$%&'*+-/=?^_`{|}~"))
}

/// Whether the text consists of letters, digits and `signs`.
fn is_word(word: &str, signs: &str) -> bool {
    // IDNA allows these marks inside words: RFC 5892, appendix A.
    let is_contextual = |letter| matches!(letter, '·' | '・' | '׳' | '״' | '\u{200c}' | '\u{200d}');
    let is_allowed = |letter: char| {
        letter.is_alphanumeric() || signs.contains(letter) || is_combining_mark(letter) || is_contextual(letter)
    };
    !word.is_empty() && word.chars().all(is_allowed)
}

#[cfg(test)]
mod tests {
    use super::{canonical_email, email_spellings, keeps_domain, parse_email_address};

    #[test]
    fn spellings_of_an_address_have_one_canonical_form() {
        let cases: [(&str, &[&str]); 7] = [
            (
                "ann@example.org",
                &[
                    "\u{202a}ann@example.org\u{202c}",
                    "\u{202d}a\u{ad}nn@\u{200b}example.org\u{202c}\u{a0}",
                    "\u{2068}ann\u{200d}@example.org\u{fe0f}\u{2069}",
                    "“ann@example.org”",
                    "« ann@example.org »",
                    "'ann@example.org'",
                    "\"ann\"@example.org",
                    "\"Example, Ann\" <ann@example.org>",
                    "ａｎｎ＠example。org",
                ],
            ),
            ("o'neill@my-office.example", &["o’neill@my–oﬃce.example", "o´neill@my\u{2011}office.example"]),
            ("ann@xn--mller-kva.example", &["ann@müller.example", "ann@MÜLLER.example", "ann@mu\u{308}ller.example"]),
            ("özlem@example.org", &["Özlem@example.org", "O\u{308}zlem@example.org", "o\u{308}zlem@example.org"]),
            ("νικος.σασσος@example.org", &["ΝΙΚΟΣ.ΣΑΣΣΟΣ@example.org", "Νικος.Σασσος@example.org"]),
            ("ann@xn--strae-oqa.example", &["ann@straße.example"]),
            ("Ann+Tickets@Example.org", &[" Ann+Tickets@Example.org\n"]),
        ];
        for (canonical, spellings) in cases {
            for typed in spellings.iter().chain([&canonical]) {
                assert_eq!(parse_email_address(typed).as_deref(), Some(canonical), "{typed:?}");
            }
        }
    }

    #[test]
    fn domains_are_encoded_as_idna_does() {
        for domain in
            ["ПРИМЕР.рф", "例え.テスト", "İzmir.example", "ΟΔΟΣ.example", "उदाहरण.भारत", "col·legi.cat", "مثال.مصر"]
        {
            let expected = format!("ann@{}", idna::domain_to_ascii(domain).unwrap());
            assert_eq!(parse_email_address(&format!("ann@{domain}")), Some(expected));
        }
    }

    #[test]
    fn punctuation_that_cannot_be_corrected_is_refused() {
        let wrong = [
            "“ann@example.org",
            "ann@example.org”",
            "\"ann example\"@example.org",
            "ann@my—office.example",
            "ann…@example.org",
            "•ann@example.org",
            "ann@exam\u{a0}ple.org",
            "ann@xn--a.example",
            "a\u{202e}b@example.org",
        ];
        wrong.iter().for_each(|typed| assert_eq!(parse_email_address(typed), None, "{typed:?}"));
        let long = format!("ann@{}.example", "ü".repeat(1_000));
        assert_eq!((parse_email_address(&long), canonical_email(&long)), (None, long));
    }

    #[test]
    fn former_spellings_are_listed_for_the_same_address_only() {
        assert_eq!(email_spellings("Ann@example.org"), ["Ann@example.org"]);
        let spellings = email_spellings("ann@xn--mller-kva.example");
        assert_eq!(spellings[..3], ["ann@xn--mller-kva.example", "ann@müller.example", "ann@MÜLLER.EXAMPLE"]);
        assert_eq!(email_spellings("ann@straße.example"), ["ann@straße.example", "ann@xn--strae-oqa.example"]);
        for stored in ["ann@Öko-büro.example", "Иван@example.org", "Иван@Пример.рф"] {
            assert!(email_spellings(&canonical_email(stored)).iter().any(|it| it == stored), "{stored}");
        }
    }

    #[test]
    fn corrected_punctuation_changes_the_domain() {
        for same in ["o’neill@MÜLLER.example", "\"ann\"@example.org", "ann@ｅxample。org\u{200b}"] {
            assert!(keeps_domain(same), "{same}");
        }
        for other in ["bob@my–office.example", "bob@my\u{2010}office.example", "bob@my\u{200d}office.example"] {
            assert!(!keeps_domain(other), "{other}");
        }
    }
}
