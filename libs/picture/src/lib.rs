//! Sanitises and resizes uploaded event images. The format is detected from the content, and the image is decoded
//! within limits and re-encoded as JPEG in two sizes. Only the pixels are ever served, never scripts or metadata such
//! as GPS location.
//!
//! [`posters`] draws the demo's images.

pub mod posters;

use image::codecs::jpeg::JpegEncoder;
use image::{DynamicImage, ImageDecoder, ImageFormat, ImageReader, Limits, Rgb, RgbImage};
use std::io::Cursor;

/// The maximum file size, in bytes.
pub const FILE_LEN_MAX: usize = 5 << 20;
/// The maximum number of pixels.
pub(crate) const PIXELS_MAX: u64 = 25_000_000;
/// The minimum width and height, in pixels.
pub(crate) const SIDE_MIN: u32 = 100;

/// The maximum side length in pixels, and the maximum file size in bytes.
const LARGE: (u32, usize) = (1_280, 128 << 10);
const SMALL: (u32, usize) = (400, 24 << 10);
/// The JPEG qualities to try before scaling the image down further.
const QUALITIES: [u8; 3] = [85, 72, 58];

/// A picture as two JPEG files.
#[derive(Clone, PartialEq, Eq)]
pub struct Prepared {
    /// The thumbnail: at most 400 pixels per side and 24 KiB.
    pub small: Vec<u8>,
    /// The full image: at most 1,280 pixels per side and 128 KiB.
    pub large: Vec<u8>,
}

/// Why an image is rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ImageError {
    /// The format is not supported.
    #[error("expected JPEG, PNG or WebP")]
    Kind,
    /// The file size or pixel count exceeds the limit.
    #[error("expected at most 5 MiB and 25 megapixels")]
    TooLarge,
    /// The width or height is below the minimum.
    #[error("width and height must be at least 100 pixels")]
    TooSmall,
    /// The file has an image signature but cannot be decoded.
    #[error("the file is damaged")]
    Damaged,
}

/// Produces both sizes from a file. The largest images take up to a second and 300 MB of memory.
pub fn prepare(file: &[u8]) -> Result<Prepared, ImageError> {
    let picture = decode(file)?;
    let large = flatten_onto_white(shrink_to_fit(picture, LARGE.0));
    Ok(Prepared { small: encode_jpeg(large.clone(), SMALL)?, large: encode_jpeg(large, LARGE)? })
}

fn decode(file: &[u8]) -> Result<DynamicImage, ImageError> {
    if file.len() > FILE_LEN_MAX {
        return Err(ImageError::TooLarge);
    }
    let is_supported =
        |format: &ImageFormat| matches!(format, ImageFormat::Jpeg | ImageFormat::Png | ImageFormat::WebP);
    let format = image::guess_format(file).ok().filter(is_supported).ok_or(ImageError::Kind)?;
    let mut reader = ImageReader::with_format(Cursor::new(file), format);
    let mut limits = Limits::default();
    limits.max_alloc = Some(PIXELS_MAX * 10);
    reader.limits(limits);
    let to_error =
        |error| if matches!(error, image::ImageError::Limits(_)) { ImageError::TooLarge } else { ImageError::Damaged };
    let mut decoder = reader.into_decoder().map_err(to_error)?;
    let (width, height) = decoder.dimensions();
    if u64::from(width) * u64::from(height) > PIXELS_MAX {
        return Err(ImageError::TooLarge);
    }
    if width.min(height) < SIDE_MIN {
        return Err(ImageError::TooSmall);
    }
    // Phones store photos in sensor orientation and record the rotation in Exif.
    let orientation = decoder.orientation().map_err(to_error)?;
    let mut picture = shrink_to_fit(DynamicImage::from_decoder(decoder).map_err(to_error)?, LARGE.0);
    picture.apply_orientation(orientation);
    Ok(picture)
}

/// Scales the image down if a side is longer than `side`.
fn shrink_to_fit(picture: DynamicImage, side: u32) -> DynamicImage {
    if picture.width().max(picture.height()) > side { picture.thumbnail(side, side) } else { picture }
}

/// Flattens the image onto white. JPEG has no transparency, and transparent pixels are usually black underneath.
fn flatten_onto_white(picture: DynamicImage) -> DynamicImage {
    let picture = picture.into_rgba8();
    let flat = RgbImage::from_fn(picture.width(), picture.height(), |x, y| {
        let [red, green, blue, alpha] = picture.get_pixel(x, y).0.map(u32::from);
        Rgb([red, green, blue].map(|part| ((part * alpha + 255 * (255 - alpha)) / 255) as u8))
    });
    flat.into()
}

/// Encodes the best-quality JPEG that fits in `len_max` bytes.
fn encode_jpeg(mut picture: DynamicImage, (mut side, len_max): (u32, usize)) -> Result<Vec<u8>, ImageError> {
    // Each iteration roughly halves the pixel count, so even noise soon fits.
    loop {
        picture = shrink_to_fit(picture, side);
        for quality in QUALITIES {
            let mut file = Vec::new();
            picture
                .write_with_encoder(JpegEncoder::new_with_quality(&mut file, quality))
                .map_err(|_| ImageError::Damaged)?;
            if file.len() <= len_max {
                return Ok(file);
            }
        }
        side = picture.width().max(picture.height()) * 3 / 4;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use image::{GenericImageView, GrayImage, RgbaImage};

    fn file(picture: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
        let mut file = Cursor::new(Vec::new());
        picture.into().write_to(&mut file, format).unwrap();
        file.into_inner()
    }

    fn opened(file: &[u8]) -> DynamicImage {
        image::load_from_memory_with_format(file, ImageFormat::Jpeg).unwrap()
    }

    #[test]
    fn noise_fits_the_size_limits() {
        let hash = |x: u32, y: u32| (x ^ y << 11).wrapping_mul(0x9e37_79b1).rotate_left(15).wrapping_mul(0x85eb_ca6b);
        let noise = GrayImage::from_fn(1_400, 1_000, |x, y| [(hash(x, y) >> 24) as u8].into());
        let made = prepare(&file(noise, ImageFormat::Png)).unwrap();
        assert!(made.large.len() <= LARGE.1 && made.small.len() <= SMALL.1);
        let (width, height) = opened(&made.large).dimensions();
        assert!(width > 400 && (width * 10 / 14).abs_diff(height) <= 2, "{width} by {height}");
    }

    #[test]
    fn transparency_becomes_white() {
        for format in [ImageFormat::Png, ImageFormat::WebP] {
            let made = opened(&prepare(&file(RgbaImage::new(120, 100), format)).unwrap().large);
            assert_eq!((made.dimensions(), made.get_pixel(5, 5).0), ((120, 100), [255; 4]));
        }
    }

    #[test]
    fn exif_orientation_is_applied_and_metadata_stripped() {
        let plain = file(RgbImage::new(200, 100), ImageFormat::Jpeg);
        // Exif with one entry: rotate by 90 degrees.
        let exif = b"\xff\xe1\0\x22Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
        let made = prepare(&[&plain[..2], exif, &plain[2..]].concat()).unwrap();
        assert_eq!(opened(&made.large).dimensions(), (100, 200));
        assert!(!made.large.windows(4).any(|bytes| bytes == b"Exif"));
    }

    #[test]
    fn invalid_images_report_the_reason() {
        let png = file(GrayImage::new(100, 100), ImageFormat::Png);
        let mut giant = file(GrayImage::new(100, 100), ImageFormat::Jpeg);
        let frame = giant.windows(2).position(|bytes| bytes == [0xff, 0xc0]).unwrap();
        giant[frame + 5..frame + 9].copy_from_slice(&[0x20, 0, 0x20, 0]);
        for (file, why) in [
            (Vec::new(), ImageError::Kind),
            (b"<svg xmlns='http://www.w3.org/2000/svg'/>".to_vec(), ImageError::Kind),
            (b"GIF89a\x01\0\x01\0".to_vec(), ImageError::Kind),
            (png[..png.len() / 2].to_vec(), ImageError::Damaged),
            (file(GrayImage::new(500, 99), ImageFormat::Png), ImageError::TooSmall),
            (giant, ImageError::TooLarge),
            ([png, vec![0; FILE_LEN_MAX]].concat(), ImageError::TooLarge),
        ] {
            assert_eq!(prepare(&file).err(), Some(why));
        }
    }
}
