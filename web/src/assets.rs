//! Embedded static assets. All share one content hash in their URL, so scripts that import each other by relative path
//! always get the same version.

use rust_embed::RustEmbed;
use sha2::{Digest, Sha256};
use std::{borrow::Cow, fmt::Write, sync::LazyLock};

#[derive(RustEmbed)]
#[folder = "assets"]
struct Files;

/// Pages load one style sheet, concatenated from the files in `SHEET_PARTS`.
const SHEET: &str = "style.css";
const SHEET_PARTS: &str = "css/";

/// The style sheet and its `ETag`.
static WHOLE_SHEET: LazyLock<(Vec<u8>, String)> = LazyLock::new(|| {
    let mut parts: Vec<_> =
        Files::iter().filter(|path| path.starts_with(SHEET_PARTS) && path.ends_with(".css")).collect();
    parts.sort();
    let parts: Vec<_> = parts.iter().filter_map(|path| Files::get(path)).map(|file| file.data).collect();
    let bytes = minify(&String::from_utf8_lossy(&parts.join(&b'\n'))).into_bytes();
    let etag = format!("\"{}\"", hex(&Sha256::digest(&bytes)[..8]));
    (bytes, etag)
});

/// Removes comments and needless white space. No string in the sheet may contain `/*`, or a space next to a
/// brace, `;`, `:`, `,` or `>`.
fn minify(css: &str) -> String {
    let rules: String = css.split("*/").map(|piece| piece.split_once("/*").map_or(piece, |(rules, _)| rules)).collect();
    let rules = rules.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    rules
        .replace(" {", "{")
        .replace("{ ", "{")
        .replace(" }", "}")
        .replace("} ", "}")
        .replace("; ", ";")
        .replace(": ", ":")
        .replace(", ", ",")
        .replace(" > ", ">")
        .replace(";}", "}")
}

/// A static asset.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Asset {
    /// Its content.
    pub bytes: Cow<'static, [u8]>,
    /// Its `Content-Type`.
    pub content_type: &'static str,
    /// Its `ETag`, with quotes.
    pub etag: String,
}

/// Looks up an asset by a path such as `js/page.js`. Assets are served at `/assets/{hash}/{path}`: see [`assets_url`].
pub fn asset(path: &str) -> Option<Asset> {
    let content_type = content_type(path)?;
    if path == SHEET {
        let (bytes, etag) = &*WHOLE_SHEET;
        return Some(Asset { content_type, etag: etag.clone(), bytes: Cow::Borrowed(bytes) });
    }
    let file = Files::get(path)?;
    Some(Asset { content_type, etag: format!("\"{}\"", hex(&file.metadata.sha256_hash()[..8])), bytes: file.data })
}

/// The paths of all files, in order.
pub fn asset_paths() -> Vec<Cow<'static, str>> {
    let files = Files::iter().filter(|path| content_type(path).is_some() && !path.starts_with(SHEET_PARTS));
    let mut paths: Vec<_> = files.chain([SHEET.into()]).collect();
    paths.sort();
    paths
}

/// The base URL of all assets: `/assets/{hash}`. The hash changes whenever an asset does, so browsers may cache them
/// indefinitely.
pub fn assets_url() -> &'static str {
    static URL: LazyLock<String> = LazyLock::new(|| {
        let mut all = Sha256::new();
        for path in asset_paths() {
            if let Some(file) = asset(&path) {
                all.update(path.as_bytes());
                all.update(file.etag);
            }
        }
        format!("/assets/{}", hex(&all.finalize()[..8]))
    });
    &URL
}

/// The content type for a known file extension. Other files, such as editor backups, are not served.
fn content_type(path: &str) -> Option<&'static str> {
    Some(match path.rsplit_once('.')?.1 {
        "css" => "text/css; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "svg" => "image/svg+xml",
        "json" => "application/json",
        _ => return None,
    })
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_have_types_and_hashes() {
        let style = asset("style.css").expect("the style sheet");
        assert_eq!(style.content_type, "text/css; charset=utf-8");
        assert!(style.bytes.trim_ascii_start().starts_with(b":root"));
        assert_eq!(minify("a b { c: d; /* one /* two */ e: f; }\n/**/ g {}"), "a b{c:d;e:f}g{}");
        assert_eq!(style.etag.len(), 18);
        assert_ne!(asset("icon.svg").expect("the icon").etag, style.etag);
        assert_eq!(asset("js/page.js").expect("a script").content_type, "text/javascript; charset=utf-8");
        assert_eq!(assets_url().len(), "/assets/".len() + 16);
    }

    #[test]
    fn unknown_paths_are_not_served() {
        for path in
            ["", "js", "js/", "../Cargo.toml", "js/../style.css", "/style.css", "style.css/", "none.css", "js/tsconfig"]
        {
            assert_eq!(asset(path), None, "{path}");
        }
    }
}
