//! The style sheet that sets a seller's brand colour. Every derived colour keeps the contrast that WCAG 2.2 AA demands.

use crate::assets_url;

type Colour = [u8; 3];

const BLACK: Colour = [0; 3];
const WHITE: Colour = [0xff; 3];
/// The backgrounds of `1-base.css` that have the least contrast with text, in the light and in the dark scheme.
const LIGHT_GROUND: Colour = [0xe6, 0xe6, 0xea];
const DARK_GROUND: Colour = [0x38, 0x3a, 0x41];
const TEXT_CONTRAST: f32 = 4.5;
const CONTROL_CONTRAST: f32 = 3.0;

/// The path of the style sheet for a colour.
pub fn brand_sheet_path(colour: [u8; 3]) -> String {
    format!("{}/brand/{}.css", assets_url(), hex(colour))
}

/// Generates the style sheet for an asset path such as `brand/7a1f3d.css`.
pub fn brand_sheet(path: &str) -> Option<String> {
    let digits = path.strip_prefix("brand/")?.strip_suffix(".css")?;
    let [_, red, green, blue] = u32::from_str_radix(digits, 16).ok()?.to_be_bytes();
    let colour = Some([red, green, blue]).filter(|&colour| hex(colour) == digits)?;
    let light = properties(colour, LIGHT_GROUND);
    // A dark colour would disappear on a dark page.
    let dark = properties(with_contrast(colour, DARK_GROUND, CONTROL_CONTRAST), DARK_GROUND);
    Some(format!(":root {{ {light} }}\n@media screen and (prefers-color-scheme: dark) {{ :root {{ {dark} }} }}\n"))
}

fn properties(accent: Colour, ground: Colour) -> String {
    let border = with_contrast(accent, ground, CONTROL_CONTRAST);
    let text = with_contrast(accent, ground, TEXT_CONTRAST);
    let [accent, on_accent, border, text] = [accent, opposite(accent), border, text].map(hex);
    format!("--accent: #{accent}; --on-accent: #{on_accent}; --accent-border: #{border}; --accent-text: #{text};")
}

/// Black or white, whichever has more contrast with the colour. That contrast is always above 4.5.
fn opposite(colour: Colour) -> Colour {
    if contrast(colour, BLACK) >= contrast(colour, WHITE) { BLACK } else { WHITE }
}

/// Darkens or lightens a colour as little as possible to reach this contrast with `ground`.
fn with_contrast(colour: Colour, ground: Colour, wanted: f32) -> Colour {
    const STEPS: u16 = 50;
    let goal = opposite(ground);
    let mix = |step: u16| {
        [0, 1, 2].map(|at| ((u16::from(colour[at]) * (STEPS - step) + u16::from(goal[at]) * step) / STEPS) as u8)
    };
    (0..STEPS).map(mix).find(|&mixed| contrast(mixed, ground) >= wanted).unwrap_or(goal)
}

fn contrast(one: Colour, other: Colour) -> f32 {
    let one = luminance(one) + 0.05;
    let other = luminance(other) + 0.05;
    one.max(other) / one.min(other)
}

fn luminance(colour: Colour) -> f32 {
    let [red, green, blue] = colour.map(|channel| {
        let share = f32::from(channel) / 255.0;
        if share <= 0.04045 { share / 12.92 } else { ((share + 0.055) / 1.055).powf(2.4) }
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

fn hex([red, green, blue]: Colour) -> String {
    format!("{red:02x}{green:02x}{blue:02x}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_colour_gives_readable_text() {
        let levels = [0, 60, 119, 128, 200, 255];
        for colour in (0..216).map(|at| [levels[at / 36], levels[at / 6 % 6], levels[at % 6]]) {
            assert!(contrast(colour, opposite(colour)) >= TEXT_CONTRAST, "{colour:?}");
            for ground in [LIGHT_GROUND, DARK_GROUND] {
                assert!(contrast(with_contrast(colour, ground, TEXT_CONTRAST), ground) >= TEXT_CONTRAST, "{colour:?}");
            }
        }
    }

    #[test]
    fn only_canonical_paths_have_a_sheet() {
        let sheet = brand_sheet("brand/7a1f3d.css").expect("a sheet");
        assert!(sheet.starts_with(":root { --accent: #7a1f3d; --on-accent: #ffffff;"), "{sheet}");
        for path in ["brand/7A1F3D.css", "brand/+a1f3d.css", "brand/007a1f3d.css", "brand/.css", "7a1f3d.css"] {
            assert_eq!(brand_sheet(path), None, "{path}");
        }
    }
}
