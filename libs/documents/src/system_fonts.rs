//! Fallback to system fonts, for characters that the built-in fonts lack.
//!
//! The font directories are scanned once, at the first missing character. Only each font's character coverage is kept,
//! so a character that no font covers causes no I/O. A font is loaded on first use and stays in memory.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::{LazyLock, Mutex, OnceLock, PoisonError};

use fontdb::{Database, FaceInfo, Source, Style};
use rustybuzz::ttf_parser::{Face, Permissions};

use crate::typeface::{Typeface, Weight};

/// The maximum number of fonts considered.
const FONTS_MAX: usize = 1_000;

/// The memory budget for font files, in bytes. A font that would exceed it is treated as missing.
const LOADED_LEN_MAX: usize = 128 << 20;

/// The system fonts, in order of preference.
static FONTS: LazyLock<Vec<SystemFont>> = LazyLock::new(scan);

/// The loaded font files. Several fonts can share one file.
static LOADED: Mutex<BTreeMap<PathBuf, &'static [u8]>> = Mutex::new(BTreeMap::new());

struct SystemFont {
    name: String,
    path: PathBuf,
    index: u32,
    weight: Weight,
    /// The covered code points, in ascending order.
    coverage: Vec<RangeInclusive<u32>>,
    typeface: OnceLock<Option<Typeface>>,
}

/// Finds a font that covers all these characters, preferably in this weight. Han characters have regional forms, so a font
/// whose name contains `region` comes first.
pub(crate) fn typeface_with(letters: &[char], weight: Weight, region: Option<&str>) -> Option<&'static Typeface> {
    let same = FONTS.iter().filter(|font| font.weight == weight);
    let regional = same.clone().filter(|font| region.is_some_and(|region| font.name.contains(region)));
    let other = FONTS.iter().filter(|font| font.weight != weight);
    regional
        .chain(same)
        .chain(other)
        .filter(|font| letters.iter().all(|&letter| font.covers(letter)))
        .find_map(SystemFont::typeface)
}

impl SystemFont {
    fn new(database: &Database, info: &FaceInfo) -> Option<Self> {
        let Source::File(path) = &info.source else { return None };
        let letters = database.with_face_data(info.id, |file, index| {
            Face::parse(file, index).ok().filter(can_be_embedded).map(|face| coverage_of(&face))
        })??;
        let weight = if info.weight >= fontdb::Weight::SEMIBOLD { Weight::Bold } else { Weight::Regular };
        Some(Self {
            name: info.post_script_name.clone(),
            path: path.clone(),
            index: info.index,
            weight,
            coverage: letters,
            typeface: OnceLock::new(),
        })
    }

    fn covers(&self, letter: char) -> bool {
        let letter = u32::from(letter);
        let at = self.coverage.partition_point(|range| *range.end() < letter);
        self.coverage.get(at).is_some_and(|range| range.contains(&letter))
    }

    fn typeface(&self) -> Option<&Typeface> {
        self.typeface.get_or_init(|| Typeface::new(self.load()?, self.index)).as_ref()
    }

    fn load(&self) -> Option<&'static [u8]> {
        let mut loaded = LOADED.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(file) = loaded.get(&self.path) {
            return Some(file);
        }
        let room = LOADED_LEN_MAX - loaded.values().map(|file| file.len()).sum::<usize>();
        let file: &[u8] = std::fs::read(&self.path).ok().filter(|file| file.len() <= room)?.leak();
        loaded.insert(self.path.clone(), file);
        Some(file)
    }
}

fn scan() -> Vec<SystemFont> {
    let mut database = Database::new();
    database.load_system_fonts();
    // A "last resort" font claims every letter, and draws placeholders.
    let is_plain = |info: &&FaceInfo| {
        info.style == Style::Normal
            && (400..=700).contains(&info.weight.0)
            && !info.post_script_name.contains("LastResort")
    };
    let mut infos: Vec<_> = database.faces().filter(is_plain).collect();
    // Prefer fonts that resemble the built-in one. Break ties by name, because directory order is not deterministic.
    infos.sort_by_key(|&info| {
        let name = &info.post_script_name;
        (!name.starts_with("NotoSans"), name.contains("Serif"), name.contains("Mono"), name)
    });
    infos.into_iter().take(FONTS_MAX).filter_map(|info| SystemFont::new(&database, info)).collect()
}

/// Whether the font has plain outlines (unlike colour emoji fonts) and its licence permits embedding.
fn can_be_embedded(face: &Face<'_>) -> bool {
    let tables = face.tables();
    let has_outlines = tables.glyf.is_some() || tables.cff.is_some();
    let has_colour = tables.colr.is_some() || tables.svg.is_some() || tables.sbix.is_some() || tables.cbdt.is_some();
    has_outlines && !has_colour && face.permissions() != Some(Permissions::Restricted)
}

fn coverage_of(face: &Face<'_>) -> Vec<RangeInclusive<u32>> {
    let mut letters = Vec::new();
    for table in face.tables().cmap.iter().flat_map(|cmap| cmap.subtables).filter(|table| table.is_unicode()) {
        table.codepoints(|letter| letters.push(letter));
    }
    letters.sort();
    letters.dedup();
    letters.chunk_by(|low, high| low + 1 == *high).map(|row| row[0]..=row[row.len() - 1]).collect()
}
