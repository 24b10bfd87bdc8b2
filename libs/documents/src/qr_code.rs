//! The entry code as a QR code.

use qrcode::{Color, EcLevel, QrCode};

use crate::{CODE_LEN_MAX, DocumentError};

/// The white margin that scanners need on each side, in modules. A module is one small square.
pub(crate) const QUIET_MODULES: usize = 4;

/// The maximum image width. The actual width is the largest that gives a whole number of pixels per module.
const PICTURE_PIXELS_MAX: usize = 500;

/// A square of dark and light modules, without the margin.
pub(crate) struct Code(QrCode);

impl Code {
    /// Uses the strongest error correction, which tolerates 30% damage, because printouts get streaks and creases. A
    /// typical code then has 53 modules per side, each 1.3 mm wide on paper.
    pub(crate) fn new(code: &str) -> Result<Self, DocumentError> {
        if !(1..=CODE_LEN_MAX).contains(&code.len()) {
            return Err(DocumentError::CodeLength(code.len()));
        }
        QrCode::with_error_correction_level(code, EcLevel::H).map(Self).map_err(DocumentError::unwritable)
    }

    pub(crate) fn modules(&self) -> usize {
        self.0.width()
    }

    /// Returns each horizontal run of dark modules as column, row and length.
    pub(crate) fn dark_runs(&self) -> Vec<(usize, usize, usize)> {
        let mut bars = Vec::new();
        for (row, colours) in self.0.to_colors().chunks(self.modules()).enumerate() {
            let mut column = 0;
            for stretch in colours.chunk_by(|left, right| left == right) {
                if stretch[0] == Color::Dark {
                    bars.push((column, row, stretch.len()));
                }
                column += stretch.len();
            }
        }
        bars
    }
}

/// Renders the code for emails, as a black and white PNG about 490 pixels wide. The image includes the white margin, so
/// it also scans on a dark background.
pub fn code_png(code: &str) -> Result<Vec<u8>, DocumentError> {
    encode_png(&Code::new(code)?)
}

/// Like [`code_png`], for the EPC payload of a bank transfer. That standard requires error correction level M.
pub fn payment_code_png(payload: &str) -> Result<Vec<u8>, DocumentError> {
    encode_png(&QrCode::with_error_correction_level(payload, EcLevel::M).map(Code).map_err(DocumentError::unwritable)?)
}

fn encode_png(code: &Code) -> Result<Vec<u8>, DocumentError> {
    let modules = code.modules() + 2 * QUIET_MODULES;
    let scale = PICTURE_PIXELS_MAX / modules;
    let side = modules * scale;
    let row_len = side.div_ceil(8);
    let pixel = |module: usize| (module + QUIET_MODULES) * scale;

    let mut bits = vec![0xff_u8; row_len * side];
    for (column, row, len) in code.dark_runs() {
        for y in pixel(row)..pixel(row + 1) {
            for x in pixel(column)..pixel(column + len) {
                bits[y * row_len + x / 8] &= !(0x80 >> (x % 8));
            }
        }
    }

    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, side as u32, side as u32);
    encoder.set_color(png::ColorType::Grayscale);
    encoder.set_depth(png::BitDepth::One);
    let mut writer = encoder.write_header().map_err(DocumentError::unwritable)?;
    writer.write_image_data(&bits).and_then(|()| writer.finish()).map_err(DocumentError::unwritable)?;
    Ok(file)
}
