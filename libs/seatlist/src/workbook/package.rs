//! Opens the ZIP archive of a workbook, within limits on what it takes to read it.

use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::io::{BufReader, Cursor, Read, copy, sink};
use zip::ZipArchive;

/// The maximum decompressed size of the sheets, in bytes. A list of 100,000 seats needs about half.
pub(super) const SHEETS_LEN_MAX: u64 = 64 << 20;
/// The maximum decompressed size of the other parts, whose strings are kept in memory.
const OTHERS_LEN_MAX: u64 = SHEETS_LEN_MAX / 4;
/// The maximum number of files in the archive.
const FILES_MAX: usize = 1_000;
/// The maximum number of cell formats, named styles, fonts, fills and borders. Excel allows 65,490 cell formats.
const STYLES_MAX: usize = 200_000;
/// The maximum length of the element with a font's name or a number format, in bytes. Excel allows 255 characters.
const STYLE_TEXT_LEN_MAX: usize = 1_024;

pub(super) const NO_WORKBOOK: &str = "is not a readable XLSX workbook: save it as XLSX or CSV, without a password";
pub(super) const TOO_LARGE: &str = "the workbook is too large once it is unpacked";

/// The parts of a workbook, for reading what calamine does not report.
pub(super) struct Package<'a> {
    archive: ZipArchive<Cursor<&'a [u8]>>,
    /// The index of each part, by its [`normalised`] name.
    parts: BTreeMap<String, usize>,
    /// The index of each sheet's part, by the sheet's name.
    sheets: BTreeMap<String, usize>,
}

pub(super) fn broken(why: impl Display) -> String {
    format!("the workbook is broken: {why}")
}

/// An attribute's value, whatever its namespace.
pub(super) fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut attributes = element.attributes();
    let found = attributes.with_checks(false).map_while(Result::ok).find(|it| it.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

impl<'a> Package<'a> {
    pub(super) fn open(file: &'a [u8]) -> Result<Self, String> {
        let archive = ZipArchive::new(Cursor::new(file)).map_err(|_| NO_WORKBOOK)?;
        let mut package = Self { archive, parts: BTreeMap::new(), sheets: BTreeMap::new() };
        package.list_parts()?;
        let mut main = None;
        package.scan(package.part("_rels/.rels")?, |element, _| {
            if attribute(element, "Type").is_some_and(|kind| kind.ends_with("/relationships/officeDocument")) {
                main = attribute(element, "Target");
            }
            Ok(())
        })?;
        let main = main.ok_or(NO_WORKBOOK)?;
        let main = main.strip_prefix('/').unwrap_or(&main);
        let (folder, name) = main.split_at(main.rfind('/').map_or(0, |at| at + 1));
        package.check_styles(folder)?;
        package.list_sheets(folder, name)?;
        Ok(package)
    }

    /// Calls `visit` with each element of a sheet and its depth, which is 0 for the root.
    pub(super) fn scan_sheet(
        &mut self,
        name: &str,
        visit: impl FnMut(&BytesStart<'_>, usize) -> Result<(), String>,
    ) -> Result<(), String> {
        self.scan(*self.sheets.get(name).ok_or(NO_WORKBOOK)?, visit)
    }

    /// Guards against ZIP bombs by decompressing and discarding everything, because declared sizes may be false.
    fn list_parts(&mut self) -> Result<(), String> {
        if self.archive.len() > FILES_MAX {
            return Err(format!("the workbook has more than {FILES_MAX} parts"));
        }
        let mut sheets = SHEETS_LEN_MAX;
        let mut others = OTHERS_LEN_MAX;
        for index in 0..self.archive.len() {
            let mut part = self.archive.by_index(index).map_err(broken)?;
            let name = normalised(&String::from_utf8_lossy(part.name_raw()));
            // Parts may have any name, so all of them count.
            let room = if name.contains("worksheets/") || name.contains("media/") { &mut sheets } else { &mut others };
            let len = copy(&mut part.by_ref().take(*room + 1), &mut sink()).map_err(broken)?;
            *room = room.checked_sub(len).ok_or(TOO_LARGE)?;
            self.parts.insert(name, index);
        }
        Ok(())
    }

    /// calamine copies a font and a number format into every cell format that uses them.
    fn check_styles(&mut self, folder: &str) -> Result<(), String> {
        let Ok(styles) = self.part(&format!("{folder}styles.xml")) else { return Ok(()) };
        let mut count = 0;
        self.scan(styles, |element, _| {
            let is_too_large = match element.local_name().as_ref() {
                "xf" | "font" | "fill" | "border" => {
                    count += 1;
                    count > STYLES_MAX
                }
                "numFmt" | "name" | "rFont" | "family" => element.len() > STYLE_TEXT_LEN_MAX,
                _ => false,
            };
            if is_too_large { Err(TOO_LARGE.to_owned()) } else { Ok(()) }
        })
    }

    fn list_sheets(&mut self, folder: &str, main: &str) -> Result<(), String> {
        let mut targets = BTreeMap::new();
        self.scan(self.part(&format!("{folder}_rels/{main}.rels"))?, |element, _| {
            targets.extend(attribute(element, "Id").zip(attribute(element, "Target")));
            Ok(())
        })?;
        let mut listed = Vec::new();
        self.scan(self.part(&format!("{folder}{main}"))?, |element, _| {
            if element.local_name().as_ref() == "sheet" {
                listed.push(attribute(element, "name").zip(attribute(element, "id")).ok_or(NO_WORKBOOK)?);
            }
            if listed.len() > FILES_MAX { Err(NO_WORKBOOK.to_owned()) } else { Ok(()) }
        })?;
        for (name, id) in listed {
            let Some(target) = targets.get(&id) else { continue };
            let path = target.strip_prefix('/').map_or_else(|| format!("{folder}{target}"), str::to_owned);
            let Ok(part) = self.part(&path) else { continue };
            // Sheets that shared a part would multiply the work that the limits allow.
            if self.sheets.values().any(|known| *known == part) || self.sheets.insert(name, part).is_some() {
                return Err(NO_WORKBOOK.to_owned());
            }
        }
        Ok(())
    }

    fn part(&self, path: &str) -> Result<usize, &'static str> {
        self.parts.get(&normalised(path)).copied().ok_or(NO_WORKBOOK)
    }

    fn scan(
        &mut self,
        part: usize,
        mut visit: impl FnMut(&BytesStart<'_>, usize) -> Result<(), String>,
    ) -> Result<(), String> {
        let mut xml = Reader::from_reader(BufReader::new(self.archive.by_index(part).map_err(broken)?));
        xml.config_mut().check_end_names = false;
        let mut buffer = Vec::new();
        let mut depth = 0_usize;
        loop {
            buffer.clear();
            match xml.read_event_into(&mut buffer).map_err(broken)? {
                Event::Start(element) => {
                    visit(&element, depth)?;
                    depth += 1;
                }
                Event::Empty(element) => visit(&element, depth)?,
                Event::End(_) => depth = depth.saturating_sub(1),
                Event::Eof => return Ok(()),
                _ => {}
            }
        }
    }
}

/// A part's name as calamine looks it up.
fn normalised(path: &str) -> String {
    path.to_ascii_lowercase().replace('\\', "/")
}
