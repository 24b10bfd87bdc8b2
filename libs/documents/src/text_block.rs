//! Fits text into a box by wrapping, then shrinking, and finally truncating it.

use krilla::text::KrillaGlyph;
use unicode_bidi::BidiInfo;
use unicode_script::{Script, UnicodeScript};

use crate::paragraph::{Cluster, Fonts, Paragraph};
use crate::typeface::{Typeface, Weight};

/// The maximum number of paragraphs laid out. No box has room for this many lines.
const PARAGRAPHS_MAX: usize = 40;

/// A text style. Sizes are in points.
#[derive(Clone, Copy)]
pub(crate) struct Style {
    pub(crate) weight: Weight,
    pub(crate) size: f32,
    pub(crate) size_min: f32,
    /// The line height, in ems.
    pub(crate) leading: f32,
}

/// Lines of text, ready to be drawn. Measures are in points, from the block's top left corner.
pub(crate) struct Block {
    pub(crate) paragraphs: Vec<Lines>,
    pub(crate) size: f32,
    pub(crate) width: f32,
    pub(crate) height: f32,
}

/// One paragraph of a block.
pub(crate) struct Lines {
    pub(crate) text: String,
    pub(crate) pieces: Vec<GlyphRun>,
}

/// Glyphs of one font and direction on one line, from left to right.
pub(crate) struct GlyphRun {
    pub(crate) x: f32,
    pub(crate) baseline: f32,
    pub(crate) typeface: &'static Typeface,
    pub(crate) glyphs: Vec<KrillaGlyph>,
}

impl Block {
    /// Lays out each text as a paragraph, at the largest size that fits the box.
    pub(crate) fn fit(texts: &[impl AsRef<str>], style: Style, width: f32, height: f32, fonts: Fonts) -> Self {
        let paragraphs =
            texts.iter().take(PARAGRAPHS_MAX).map(|text| Paragraph::new(text.as_ref(), style.weight, fonts));
        let paragraphs: Vec<_> = paragraphs.filter(|paragraph| !paragraph.clusters.is_empty()).collect();
        let lines_max = |size: f32| ((height / (size * style.leading)) as usize).max(1);

        let mut size = style.size;
        let mut wrapped = loop {
            let wrapped: Vec<_> = paragraphs.iter().map(|paragraph| wrap(&paragraph.clusters, width / size)).collect();
            let fits = wrapped.iter().map(|(lines, _)| lines.len()).sum::<usize>() <= lines_max(size);
            // Prefer shrinking to breaking a word, down to 60% of the normal size.
            let breaks_a_word = size > style.size * 0.6 && wrapped.iter().any(|&(_, breaks_a_word)| breaks_a_word);
            if (fits && !breaks_a_word) || size <= style.size_min {
                break wrapped;
            }
            size = (size * 0.94).max(style.size_min);
        }
        .into_iter()
        .zip(&paragraphs)
        .peekable();

        let mut block = Self { paragraphs: Vec::new(), size, width: 0.0, height: 0.0 };
        let mut lines_left = lines_max(size);
        while lines_left > 0
            && let Some(((lines, _), paragraph)) = wrapped.next()
        {
            let is_cut = lines.len() > lines_left || (lines.len() == lines_left && wrapped.peek().is_some());
            let mut lines: Vec<_> = lines.into_iter().take(lines_left).map(<[Cluster]>::to_vec).collect();
            if is_cut && let Some(last) = lines.last_mut() {
                while width_of(last) + paragraph.ellipsis.width > width / size && last.pop().is_some() {}
                last.pop_if(|cluster| cluster.first == ' ');
                last.push(paragraph.ellipsis.clone());
            }
            lines_left -= lines.len();
            block.push(paragraph, &lines, style.leading);
        }
        block
    }

    fn push(&mut self, paragraph: &Paragraph, lines: &[Vec<Cluster>], leading: f32) {
        let size = self.size;
        let widest = lines.iter().map(|line| width_of(line)).fold(0.0, f32::max);
        let mut pieces = Vec::new();
        for line in lines {
            let mut levels: Vec<_> = line.iter().map(|cluster| cluster.level).collect();
            // The space at the end of a line goes to the outer edge, whatever the direction of the last word.
            if line.last().is_some_and(|last| last.first == ' ') {
                levels[line.len() - 1] = paragraph.level;
            }
            let visual: Vec<_> = BidiInfo::reorder_visual(&levels).into_iter().map(|at| &line[at]).collect();
            let mut x = if paragraph.level.is_rtl() {
                widest - line.iter().map(|cluster| cluster.width).sum::<f32>()
            } else {
                0.0
            };
            // Centres capital letters vertically in the line.
            let baseline = self.height + size * (leading / 2.0 + 0.36);
            for piece in
                visual.chunk_by(|left, right| std::ptr::eq(left.typeface, right.typeface) && left.level == right.level)
            {
                let glyphs = piece.iter().flat_map(|cluster| cluster.glyphs.iter().cloned()).collect();
                pieces.push(GlyphRun { x: x * size, baseline, typeface: piece[0].typeface, glyphs });
                x += piece.iter().map(|cluster| cluster.width).sum::<f32>();
            }
            self.height += size * leading;
        }
        self.width = self.width.max(widest * size);
        self.paragraphs.push(Lines { text: paragraph.text.clone(), pieces });
    }
}

/// Wraps text at a width in ems. Returns the lines and whether a word had to be broken.
fn wrap(mut rest: &[Cluster], width: f32) -> (Vec<&[Cluster]>, bool) {
    let mut lines = Vec::new();
    let mut breaks_a_word = false;
    while !rest.is_empty() {
        let mut used = 0.0;
        let overflow = rest.iter().position(|cluster| {
            used += cluster.width;
            used > width && cluster.first != ' '
        });
        let end = overflow.map_or(rest.len(), |overflow| {
            let breaks = (1..=overflow).rev().filter(|&at| may_break(&rest[at - 1], &rest[at]));
            // Prefer breaking after a comma near the end of the line, which keeps "seat 7" together.
            let after_comma = breaks.clone().find(|&at| at >= 2 && at + 8 >= overflow && rest[at - 2].first == ',');
            after_comma.or(breaks.clone().next()).unwrap_or_else(|| {
                breaks_a_word = true;
                overflow.max(1)
            })
        });
        lines.push(&rest[..end]);
        rest = &rest[end..];
    }
    (lines, breaks_a_word)
}

fn may_break(before: &Cluster, after: &Cluster) -> bool {
    let needs_no_spaces = || matches!(after.first.script(), Script::Han | Script::Hiragana | Script::Katakana);
    after.first != ' ' && (matches!(before.first, ' ' | '-') || needs_no_spaces())
}

/// The width without trailing spaces. Lines keep those spaces so that screen readers separate the words.
fn width_of(line: &[Cluster]) -> f32 {
    line.iter().rev().skip_while(|cluster| cluster.first == ' ').map(|cluster| cluster.width).sum()
}
