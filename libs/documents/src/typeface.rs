//! One font, parsed once for the life of the process.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use krilla::text::Font;
use rustybuzz::{Direction, Face, GlyphBuffer, Script, ShapePlan, UnicodeBuffer};

static REGULAR: LazyLock<Typeface> = LazyLock::new(|| built_in(dejavu::sans::regular()));
static BOLD: LazyLock<Typeface> = LazyLock::new(|| built_in(dejavu::sans::bold()));

/// A font, parsed for both the text shaper and the PDF writer.
pub(crate) struct Typeface {
    pub(crate) face: Face<'static>,
    pub(crate) font: Font,
    /// Cached shape plans, at most two per Unicode script. Building a plan is slower than shaping a line.
    plans: Mutex<BTreeMap<(Script, bool), Arc<ShapePlan>>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Weight {
    Regular,
    Bold,
}

impl Typeface {
    pub(crate) fn new(file: &'static [u8], index: u32) -> Option<Self> {
        Some(Self {
            face: Face::from_slice(file, index)?,
            font: Font::new(file.into(), index)?,
            plans: Mutex::default(),
        })
    }

    /// DejaVu Sans, embedded in the binary. It covers Latin, Greek, Cyrillic, Arabic, Hebrew and more.
    pub(crate) fn built_in(weight: Weight) -> &'static Self {
        match weight {
            Weight::Regular => &REGULAR,
            Weight::Bold => &BOLD,
        }
    }

    pub(crate) fn covers(&self, letter: char) -> bool {
        self.face.glyph_index(letter).is_some_and(|glyph| glyph.0 != 0)
    }

    /// The glyphs of a text in one script, from left to right.
    pub(crate) fn shape(&self, text: &str, is_rtl: bool) -> GlyphBuffer {
        let direction = if is_rtl { Direction::RightToLeft } else { Direction::LeftToRight };
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(text);
        buffer.set_direction(direction);
        buffer.guess_segment_properties();
        let script = buffer.script();
        let plan = Arc::clone(
            (self.plans.lock().unwrap_or_else(PoisonError::into_inner).entry((script, is_rtl)))
                .or_insert_with(|| Arc::new(ShapePlan::new(&self.face, direction, Some(script), None, &[]))),
        );
        rustybuzz::shape_with_plan(&self.face, &plan, buffer)
    }
}

fn built_in(file: &'static [u8]) -> Typeface {
    Typeface::new(file, 0).expect("the built-in fonts are valid")
}
