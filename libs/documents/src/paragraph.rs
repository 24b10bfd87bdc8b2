//! Text shaping: converts text to glyphs, independently of the font size.

use std::ops::Range;

use krilla::text::{GlyphId, KrillaGlyph};
use unicode_bidi::{BidiClass, Level, ParagraphBidiInfo, bidi_class};
use unicode_script::{Script, UnicodeScript};
use unicode_segmentation::UnicodeSegmentation;

use crate::system_fonts;
use crate::typeface::{Typeface, Weight};

/// The maximum number of characters in a text. An ellipsis replaces the rest.
const CHARS_MAX: usize = 1_000;

/// The maximum number of characters in a grapheme. More combining marks would overlap other lines.
const GRAPHEME_CHARS_MAX: usize = 10;

/// The placeholder for a character that no font covers. PDF/UA forbids the `.notdef` glyph.
const BOX: &str = "□";

/// A text with its glyphs. Widths are in ems: multiply them by the size.
pub(crate) struct Paragraph {
    /// The text followed by an ellipsis. Glyphs index into it, so that PDF readers can extract the text.
    pub(crate) text: String,
    /// The glyph clusters, in logical (reading) order.
    pub(crate) clusters: Vec<Cluster>,
    /// Appended if the paragraph is truncated.
    pub(crate) ellipsis: Cluster,
    /// The paragraph's base direction.
    pub(crate) level: Level,
}

/// Glyphs that a line break must not separate: a letter with its accents, or a ligature.
#[derive(Clone)]
pub(crate) struct Cluster {
    pub(crate) first: char,
    pub(crate) typeface: &'static Typeface,
    pub(crate) level: Level,
    pub(crate) glyphs: Vec<KrillaGlyph>,
    pub(crate) width: f32,
}

/// Where glyphs may come from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fonts {
    All,
    BuiltIn,
}

/// A run of text that is shaped as a unit. If it has no typeface, a placeholder box is drawn.
struct Run {
    range: Range<usize>,
    typeface: Option<&'static Typeface>,
    script: Script,
    level: Level,
}

impl Paragraph {
    pub(crate) fn new(text: &str, weight: Weight, fonts: Fonts) -> Self {
        let mut text = without_missing_emoji(sanitise(text), weight, fonts);
        let bidi = ParagraphBidiInfo::new(&text, None);
        let level = bidi.paragraph_level;
        let runs = runs(&text, &bidi.levels, weight, fonts);
        let clusters = runs.iter().flat_map(|run| run.shape(&text, weight)).collect();
        let end = text.len();
        text.push('…');
        let ellipsis = Cluster::substitute("…", '…', end..text.len(), weight, level);
        Self { text, clusters, ellipsis, level }
    }

    pub(crate) fn width(&self) -> f32 {
        self.clusters.iter().map(|cluster| cluster.width).sum()
    }
}

/// Wraps a right-to-left name in Unicode isolates, so that it does not reorder the line that it is inserted into.
pub fn isolate(name: String) -> String {
    let is_rtl = |letter| matches!(bidi_class(letter), BidiClass::R | BidiClass::AL | BidiClass::AN);
    if name.contains(is_rtl) { format!("\u{2068}{name}\u{2069}") } else { name }
}

/// Removes the emoji that no font covers. They are decoration, so a placeholder box would only look like a fault.
fn without_missing_emoji(text: String, weight: Weight, fonts: Fonts) -> String {
    let is_emoji = |letter: char| {
        matches!(letter, '\u{20e3}' | '\u{2300}'..='\u{23ff}' | '\u{2600}'..='\u{27bf}' | '\u{2b00}'..='\u{2bff}')
            || matches!(letter, '\u{1f000}'..='\u{1faff}')
    };
    if !text.contains(is_emoji) {
        return text;
    }
    let is_kept =
        |grapheme: &&str| !grapheme.contains(is_emoji) || typeface_for(grapheme, weight, fonts, None).is_some();
    sanitise(&text.graphemes(true).filter(is_kept).collect::<String>())
}

/// Reduces text to one line of bounded length, without characters that are invalid in a PDF.
pub(crate) fn sanitise(text: &str) -> String {
    let mut letters = text.chars();
    let mut kept: String = (letters.by_ref().take(CHARS_MAX))
        .filter(|letter| !matches!(letter, '\u{ad}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}'))
        .map(|letter| if letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}') { ' ' } else { letter })
        .collect();
    kept.extend(letters.next().map(|_| '…'));
    let words: Vec<_> = kept.split(' ').filter(|word| !word.is_empty()).collect();
    words.join(" ").graphemes(true).flat_map(|grapheme| grapheme.chars().take(GRAPHEME_CHARS_MAX)).collect()
}

impl Cluster {
    /// A symbol from the built-in font, drawn instead of the text in `range`.
    fn substitute(sign: &str, first: char, range: Range<usize>, weight: Weight, level: Level) -> Self {
        let typeface = Typeface::built_in(weight);
        let glyphs =
            glyphs(typeface, sign, false).into_iter().map(|glyph| KrillaGlyph { text_range: range.clone(), ..glyph });
        Self::new(first, typeface, level, glyphs.collect())
    }

    fn new(first: char, typeface: &'static Typeface, level: Level, glyphs: Vec<KrillaGlyph>) -> Self {
        Self { first, typeface, level, width: glyphs.iter().map(|glyph| glyph.x_advance).sum(), glyphs }
    }
}

impl Run {
    fn shape(&self, text: &str, weight: Weight) -> Vec<Cluster> {
        let first = |range: &Range<usize>| text[range.clone()].chars().next().unwrap_or(' ');
        let boxed = |range: Range<usize>| Cluster::substitute(BOX, first(&range), range, weight, self.level);
        let Some(typeface) = self.typeface else { return vec![boxed(self.range.clone())] };

        let glyphs = glyphs(typeface, &text[self.range.clone()], self.level.is_rtl());
        let mut groups: Vec<_> = glyphs.chunk_by(|left, right| left.text_range == right.text_range).collect();
        groups.sort_by_key(|group| group[0].text_range.start);
        let starts: Vec<_> = groups.iter().map(|group| self.range.start + group[0].text_range.start).collect();
        let mut clusters = Vec::new();
        for (at, group) in groups.iter().enumerate() {
            let range = starts[at]..starts.get(at + 1).copied().unwrap_or(self.range.end);
            if text[range.clone()].chars().all(is_invisible) {
                continue;
            }
            if group.iter().any(|glyph| glyph.glyph_id.to_u32() == 0) {
                clusters.push(boxed(range));
            } else {
                let glyphs = group.iter().map(|glyph| KrillaGlyph { text_range: range.clone(), ..glyph.clone() });
                clusters.push(Cluster::new(first(&range), typeface, self.level, glyphs.collect()));
            }
        }
        clusters
    }

    /// Merges the next run into this one, if the two can be shaped together.
    fn try_merge(&mut self, next: &Self) -> bool {
        let is_same_typeface =
            self.typeface.zip(next.typeface).is_some_and(|(ours, theirs)| std::ptr::eq(ours, theirs));
        let is_same =
            is_same_typeface && self.level == next.level && [self.script, Script::Common].contains(&next.script);
        if is_same {
            self.range.end = next.range.end;
        }
        is_same
    }
}

/// Splits the text where its font, script or direction changes.
fn runs(text: &str, levels: &[Level], weight: Weight, fonts: Fonts) -> Vec<Run> {
    let graphemes: Vec<_> = (text.grapheme_indices(true))
        .map(|(at, grapheme)| {
            (at..at + grapheme.len(), grapheme.chars().next().map_or(Script::Common, |c| c.script()), levels[at])
        })
        .collect();
    let region = graphemes.iter().find_map(|(_, script, _)| match script {
        Script::Hiragana | Script::Katakana => Some("CJKjp"),
        Script::Hangul => Some("CJKkr"),
        _ => None,
    });
    let mut runs = Vec::new();
    for word in graphemes.chunk_by(|left, right| left.1 == right.1 && left.1 != Script::Common) {
        // Letters join only within one font, so prefer a font that covers the whole word to per-letter fallback.
        let whole = typeface_for(&text[word[0].0.start..word[word.len() - 1].0.end], weight, fonts, region);
        for (range, script, level) in word.iter().cloned() {
            let typeface = whole.or_else(|| typeface_for(&text[range.clone()], weight, fonts, region));
            runs.push(Run { range, typeface, script, level });
        }
    }
    runs.dedup_by(|next, run| run.try_merge(next));
    runs
}

fn typeface_for(text: &str, weight: Weight, fonts: Fonts, region: Option<&str>) -> Option<&'static Typeface> {
    let letters: Vec<_> = text.chars().filter(|&letter| !is_invisible(letter)).collect();
    // A font's glyph for a private-use character is unrelated to what the author meant.
    if letters.iter().any(|letter| matches!(letter, '\u{e000}'..='\u{f8ff}' | '\u{f0000}'..)) {
        return None;
    }
    let built_in = [weight, Weight::Regular].map(Typeface::built_in);
    let found = built_in.into_iter().find(|typeface| letters.iter().all(|&letter| typeface.covers(letter)));
    found.or_else(|| (fonts == Fonts::All).then(|| system_fonts::typeface_with(&letters, weight, region))?)
}

/// Shapes text into glyphs. Each glyph's text range is empty and marks the start of its cluster.
fn glyphs(typeface: &Typeface, text: &str, is_rtl: bool) -> Vec<KrillaGlyph> {
    let shaped = typeface.shape(text, is_rtl);
    let ems = |units: i32| units as f32 / typeface.font.units_per_em();
    (shaped.glyph_infos().iter().zip(shaped.glyph_positions()))
        .map(|(info, position)| KrillaGlyph {
            glyph_id: GlyphId::new(info.glyph_id),
            text_range: info.cluster as usize..info.cluster as usize,
            x_advance: ems(position.x_advance),
            x_offset: ems(position.x_offset),
            y_offset: ems(position.y_offset),
            y_advance: 0.0,
            location: None,
        })
        .collect()
}

/// Joiners, direction marks and variation selectors, which affect adjacent characters and need no glyph.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{34f}' | '\u{61c}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}')
        || matches!(letter, '\u{fe00}'..='\u{fe0f}' | '\u{e0000}'..='\u{e0fff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paragraph(text: &str) -> Paragraph {
        Paragraph::new(text, Weight::Regular, Fonts::BuiltIn)
    }

    #[test]
    fn isolated_name_does_not_set_the_direction_of_its_line() {
        let line = |section: String| paragraph(&format!("{section}, row 2, seat 7")).level.is_rtl();
        assert_eq!([line("الصالة".into()), line(isolate("الصالة".into()))], [true, false]);
        assert_eq!(isolate("Stalls".into()), "Stalls");
    }

    #[test]
    #[ignore = "needs fonts-noto-cjk: just integration"]
    fn name_with_kana_gets_japanese_letter_forms() {
        let text = "渡辺さくら";
        let runs = runs(text, &vec![Level::ltr(); text.len()], Weight::Regular, Fonts::All);
        let is_japanese = |it: &Typeface| {
            it.face.names().into_iter().any(|name| name.to_string().is_some_and(|it| it.contains("CJKjp")))
        };
        assert_eq!(runs.iter().map(|run| run.typeface.is_some_and(is_japanese)).collect::<Vec<_>>(), [true, true]);
    }

    #[test]
    fn emoji_without_a_glyph_are_omitted() {
        assert_eq!(paragraph("🎄 Carols 🇮🇪 ♥ 李").text, "Carols ♥ 李…");
    }
}
