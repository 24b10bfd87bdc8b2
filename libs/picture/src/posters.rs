//! The demo's posters and logo, drawn procedurally so that they need no third-party licence.

use image::codecs::jpeg::JpegEncoder;
use image::{Rgb, RgbImage};

const WIDTH: u32 = 1_280;
const HEIGHT: u32 = 720;

type Colour = [f32; 3];

const INK: Colour = [21.0, 23.0, 28.0];
const LIGHT: Colour = [255.0, 199.0, 44.0];
const CREAM: Colour = [243.0, 238.0, 222.0];

/// A poster's subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Motif {
    /// The sun rises over hills.
    Sunrise,
    /// Beams of light cross above a crowd.
    Beams,
    /// The moon above a town with some lit windows.
    Moon,
    /// Northern lights above mountains.
    Aurora,
}

/// Draws a poster as a JPEG file.
pub fn draw(motif: Motif) -> Vec<u8> {
    let colour = match motif {
        Motif::Sunrise => sunrise,
        Motif::Beams => beams,
        Motif::Moon => moon,
        Motif::Aurora => aurora,
    };
    encode(WIDTH, HEIGHT, colour)
}

/// Draws a poster of a lit stage between curtains, as a JPEG file.
pub fn draw_stage() -> Vec<u8> {
    encode(WIDTH, HEIGHT, stage)
}

/// Draws the logo, a lit doorway, as a JPEG file.
pub fn draw_logo() -> Vec<u8> {
    encode(256, 256, |x, y| {
        let arch = |radius| in_circle(x, y.min(120.0), (128.0, 120.0), radius).min(204.0 - y);
        mix(mix([28.0, 22.0, 72.0], CREAM, arch(68.0)), [255.0, 138.0, 76.0], arch(46.0))
    })
}

fn encode(width: u32, height: u32, colour: fn(f32, f32) -> Colour) -> Vec<u8> {
    let picture = RgbImage::from_fn(width, height, |x, y| Rgb(colour(x as f32, y as f32).map(|part| part as u8)));
    let mut file = Vec::new();
    JpegEncoder::new_with_quality(&mut file, 95).encode_image(&picture).expect("encoding into memory cannot fail");
    file
}

/// Blends `over` onto `under` with opacity `share`.
fn mix(under: Colour, over: Colour, share: f32) -> Colour {
    let share = share.clamp(0.0, 1.0);
    [0, 1, 2].map(|part| under[part] + (over[part] - under[part]) * share)
}

/// How far a point lies inside a circle, in pixels. Used as an opacity, this anti-aliases the edge.
fn in_circle(x: f32, y: f32, (centre_x, centre_y): (f32, f32), radius: f32) -> f32 {
    radius - (x - centre_x).hypot(y - centre_y)
}

/// A deterministic pseudo-random number from 0 to 1.
fn pseudo_random(seed: f32) -> f32 {
    let mixed = (seed as u32).wrapping_add(7).wrapping_mul(0x9e37_79b1).rotate_left(13).wrapping_mul(0x85eb_ca6b);
    (mixed >> 16) as f32 / 65_536.0
}

fn sunrise(x: f32, y: f32) -> Colour {
    let sun = in_circle(x, y, (700.0, 450.0), 170.0);
    let ring = (-sun / 120.0).ceil().max(0.0);
    let mut colour = mix(mix([244.0, 140.0, 70.0], [58.0, 48.0, 96.0], ring / 7.0), LIGHT, sun);
    for (hill, shade) in [(0.0, [150.0, 58.0, 62.0]), (1.0, [84.0, 38.0, 62.0]), (2.0, INK)] {
        let ridge = 500.0 + 70.0 * hill + 34.0 * (x / (190.0 + 40.0 * hill) + 2.1 * hill + 3.0).sin();
        colour = mix(colour, shade, y - ridge);
    }
    colour
}

fn beams(x: f32, y: f32) -> Colour {
    let mut colour = mix([14.0, 16.0, 40.0], [52.0, 24.0, 84.0], y / 720.0);
    let pink = [238.0, 84.0, 130.0];
    let teal = [70.0, 200.0, 210.0];
    let lamps =
        [(120.0, 0.6, teal), (380.0, -0.2, pink), (640.0, 0.0, LIGHT), (900.0, 0.2, pink), (1_160.0, -0.6, teal)];
    for (lamp, lean, tint) in lamps {
        let inside = 10.0 + 0.17 * y - (x - lamp - lean * y).abs();
        colour = mix(colour, tint, inside.clamp(0.0, 1.0) * (0.85 - y / 1_300.0));
    }
    for person in [-1.0, 0.0, 1.0].map(|beside| (x / 58.0).floor() + 1.0 + beside) {
        let centre = person * 58.0 - 29.0;
        let top = 590.0 + 40.0 * pseudo_random(person);
        colour = mix(
            colour,
            INK,
            in_circle(x, y, (centre, top), 22.0).max(in_circle(x, y.min(top + 66.0), (centre, top + 66.0), 46.0)),
        );
    }
    colour
}

fn moon(x: f32, y: f32) -> Colour {
    let sickle = in_circle(x, y, (740.0, 220.0), 130.0).min(-in_circle(x, y, (690.0, 190.0), 118.0));
    let sky = mix(mix([16.0, 34.0, 62.0], [44.0, 104.0, 128.0], y / 720.0), CREAM, sickle);
    let roof = 400.0 + 40.0 * (pseudo_random(x / 128.0) * 5.0).floor();
    let column = (x / 32.0).floor();
    let floor = (y / 40.0).floor();
    let is_window = (10.0..22.0).contains(&(x % 32.0)) && y % 40.0 >= 20.0;
    match y >= roof {
        true if is_window && pseudo_random(column * 31.0 + floor) > 0.86 => LIGHT,
        true => INK,
        false => sky,
    }
}

fn aurora(x: f32, y: f32) -> Colour {
    let mut colour = mix([8.0, 12.0, 36.0], [16.0, 58.0, 78.0], y / 620.0);
    let cell = (x / 40.0).floor() + 32.0 * (y / 40.0).floor();
    let star = (4.0 + 32.0 * pseudo_random(cell), 4.0 + 32.0 * pseudo_random(cell + 1_000.0));
    colour = mix(colour, CREAM, in_circle(x % 40.0, y % 40.0, star, 5.0 * pseudo_random(cell + 2_000.0) - 3.0));
    for (band, tint) in [(0.0, [168.0, 96.0, 226.0]), (1.0, [64.0, 204.0, 214.0]), (2.0, [104.0, 246.0, 160.0])] {
        let hem = 230.0 + 95.0 * band + 70.0 * (x / 210.0 + 1.3 * band).sin() + 22.0 * (x / 83.0 + 2.0 * band).sin();
        let rays = 95.0 + 22.0 * (x / 9.0 + 3.0 * (x / 47.0 + band).sin()).sin();
        let glow = if y < hem { (y - hem) / rays } else { (hem - y) / 7.0 };
        colour = mix(colour, tint, 0.85 * glow.exp());
    }
    for (range, shade) in [(0.0, [26.0, 44.0, 66.0]), (1.0, INK)] {
        let peaks = |width: f32| ((x / width + 0.37 * range + 0.2).fract() - 0.5).abs();
        colour =
            mix(colour, shade, y - 490.0 - 90.0 * range - 170.0 * peaks(430.0 + 130.0 * range) - 44.0 * peaks(137.0));
    }
    colour
}

fn stage(x: f32, y: f32) -> Colour {
    let aside = (x - 640.0).abs();
    let mut colour = mix([18.0, 40.0, 44.0], [58.0, 40.0, 34.0], y - 560.0);
    let pool = 250.0 - aside.hypot((y - 620.0) * 5.0);
    let beam = (40.0 + 0.34 * y - aside).min(620.0 - y);
    colour = mix(mix(colour, LIGHT, beam.clamp(0.0, 1.0) * (0.8 - y / 1_500.0)), CREAM, pool);
    // The chair: its legs, the posts of its back, the seat and two rails.
    let is_post = (48.0..60.0).contains(&aside) && (380.0..630.0).contains(&y);
    let is_rail = aside < 60.0 && ((390.0..416.0).contains(&y) || (446.0..460.0).contains(&y));
    if is_post || is_rail || aside < 72.0 && (516.0..536.0).contains(&y) {
        colour = INK;
    }
    let folds = mix([96.0, 16.0, 36.0], [186.0, 40.0, 58.0], 0.5 + 0.5 * (aside / (11.0 - y / 240.0)).sin());
    mix(colour, folds, aside - 250.0 - 210.0 * (y / 460.0).min(1.0).powi(2))
}
