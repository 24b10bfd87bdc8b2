//! The colours of text and borders.

pub(crate) const INK: [u8; 3] = [0x15, 0x17, 0x1c];
pub(crate) const GREY: [u8; 3] = [0x53, 0x57, 0x5f];
pub(crate) const BORDER_GREY: [u8; 3] = [0xc4, 0xc7, 0xcd];
pub(crate) const WHITE: [u8; 3] = [0xff; 3];

/// Near-black or white, whichever has more contrast with `colour` by the measure of WCAG 2.
pub fn text_colour_on(colour: [u8; 3]) -> [u8; 3] {
    if contrast(colour, INK) >= contrast(colour, WHITE) { INK } else { WHITE }
}

fn contrast(one: [u8; 3], other: [u8; 3]) -> f32 {
    let one = luminance(one) + 0.05;
    let other = luminance(other) + 0.05;
    one.max(other) / one.min(other)
}

fn luminance(colour: [u8; 3]) -> f32 {
    let [red, green, blue] = colour.map(|channel| {
        let share = f32::from(channel) / 255.0;
        if share <= 0.04045 { share / 12.92 } else { ((share + 0.055) / 1.055).powf(2.4) }
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_dark_on_light_and_light_on_dark() {
        assert_eq!([[0xff, 0xc7, 0x2c], WHITE, [0, 0xff, 0]].map(text_colour_on), [INK; 3]);
        assert_eq!([[0x7a, 0x10, 0x30], INK, [0, 0, 0xff]].map(text_colour_on), [WHITE; 3]);
    }
}
