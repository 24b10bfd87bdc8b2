//! Writes every page in every state to a file, so that it can be looked at without a cluster:
//!
//! ```text
//! cargo run -p vestibule-web --example gallery -- target/gallery
//! python3 -m http.server --bind 127.0.0.1 --directory target/gallery
//! ```
//!
//! Links and forms do not work: there is no server.

mod samples;

use std::{env, error::Error, fmt::Write, fs, path::PathBuf};
use vestibule_web::{Language, asset, asset_paths, assets_url, render_page};

fn main() -> Result<(), Box<dyn Error>> {
    let folder = PathBuf::from(env::args().nth(1).unwrap_or_else(|| "target/gallery".to_owned()));
    let mut index = String::from("<!doctype html><meta charset=utf-8><title>Gallery</title><h1>Gallery</h1>");
    for language in Language::OFFERED {
        let code = language.code();
        fs::create_dir_all(folder.join(code))?;
        write!(index, "<h2>{}</h2><ul>", language.name())?;
        for sample in samples::all(language) {
            fs::write(
                folder.join(code).join(format!("{}.html", sample.name)),
                render_page(&*sample.page, &sample.frame)?,
            )?;
            write!(index, "<li><a href=\"{code}/{0}.html\">{0}</a>", sample.name)?;
        }
        index.push_str("</ul>");
    }
    fs::write(folder.join("index.html"), index)?;
    for path in asset_paths() {
        let Some(asset) = asset(&path) else { continue };
        let file = folder.join(assets_url().trim_start_matches('/')).join(&*path);
        fs::create_dir_all(file.parent().ok_or("a file without a folder")?)?;
        fs::write(file, asset.bytes)?;
    }
    println!("{}", folder.join("index.html").display());
    Ok(())
}
