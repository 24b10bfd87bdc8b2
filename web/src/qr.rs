//! Renders QR codes as SVG. A single path draws all dark modules (the squares of the code).

use qrcode::{Color, EcLevel, QrCode};
use std::fmt::Write;

/// The quiet zone around a code: scanners need four modules. For inline codes, the style sheet adds it.
const MARGIN: usize = 4;

/// A QR code of a text, as `image/svg+xml`. `None` if the text is too long for a code (about 2,900 bytes).
pub fn qr_svg(text: &str) -> Option<String> {
    let (size, path) = path(text, EcLevel::L)?;
    let whole = size + 2 * MARGIN;
    Some(format!(
        r##"<svg xmlns="http://www.w3.org/2000/svg" viewBox="-{MARGIN} -{MARGIN} {whole} {whole}" shape-rendering="crispEdges"><path fill="#fff" d="M-{MARGIN}-{MARGIN}h{whole}v{whole}h-{whole}z"/><path d="{path}"/></svg>"##
    ))
}

/// The number of modules per side, and an SVG path of the dark modules.
pub(crate) fn path(text: &str, level: EcLevel) -> Option<(usize, String)> {
    let code = QrCode::with_error_correction_level(text, level).ok()?;
    let size = code.width();
    let colors = code.to_colors();
    let mut path = String::new();
    for (y, row) in colors.chunks(size).enumerate() {
        let mut x = 0;
        for run in row.chunk_by(|a, b| a == b) {
            if run[0] == Color::Dark {
                let _ = write!(path, "M{x} {y}h{0}v1h-{0}z", run.len());
            }
            x += run.len();
        }
    }
    Some((size, path))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The finder pattern, a ring of 7 by 7 modules, is in three corners.
    #[test]
    fn has_finder_patterns() {
        let (size, path) = path("https://tickets.example/place/abc", EcLevel::L).expect("the URL fits in a QR code");
        assert_eq!(size, 29);
        assert!(path.starts_with("M0 0h7v1h-7z"));
        assert!(path.contains("M22 0h7v1h-7z") && path.contains("M0 28h7v1h-7z") && path.contains("M2 3h3v1h-3z"));
    }

    #[test]
    fn oversized_text_is_rejected() {
        assert!(qr_svg(&"a".repeat(2_900)).is_some());
        assert_eq!(qr_svg(&"a".repeat(3_000)), None);
    }
}
